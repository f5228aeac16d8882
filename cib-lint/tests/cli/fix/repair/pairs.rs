//! If each of two mistakes is repaired alone, both are repaired together.

use cib_tests::sample_size::{one_in, sweep};

use super::cluster::{COROSYNC, xml};
use crate::support::sandbox::Sandbox;

const MISTAKES: [(&str, &str); 20] = [
    ("pcmk_host_list=n2", "pcmk_host_list=n2.example.com"),
    (r#""n1""#, r#""n1;""#),
    ("qemu+ssh", "kvm+ssh"),
    ("/system", "/sytem"),
    (" pcmk_delay_base=10s", ""),
    ("f1 -inf: n1", "f1 100: n1"),
    (" op monitor interval=62s", ""),
    ("fence_ipmilan", "fence_impilan"),
    (
        "cluster-name=demo",
        "cluster-name=demo no-quorum-policy=ignore",
    ),
    ("stonith-timeout", "stonith_timeout"),
    (" notify=true", ""),
    (" op monitor interval=29s role=Promoted", ""),
    ("shop disk:Promoted", "shop disk"),
    ("disk:promote", "disk:start"),
    ("IPaddr2", "IPadrr2"),
    ("cidr_netmask", "cidr_netmsk"),
    (" op monitor interval=22s", ""),
    ("0 timeout=120s", "0 timeout=10s"),
    ("migration-threshold", "migration_threshold"),
    ("resource-stickiness", "resource-stickyness"),
];

/// Lints a cluster with these mistakes, and returns its errors and warnings.
fn problems(mistakes: &[(&str, &str)], flags: &[&str]) -> Vec<String> {
    let sandbox = Sandbox::new(&[
        ("cib.xml", xml(mistakes).as_bytes()),
        ("corosync.conf", COROSYNC.as_bytes()),
    ]);
    // Only a second fence device would end this warning.
    let ran = sandbox.run(
        &[
            flags,
            &[
                "--ignore=fence-shared-hypervisor",
                "--format=concise",
                "cib.xml",
                "corosync.conf",
            ],
        ]
        .concat(),
    );
    assert_ne!(ran.code, 2, "{ran:?}");

    let is_serious = |line: &&str| line.contains(": error") || line.contains(": warning");
    ran.stdout
        .lines()
        .filter(is_serious)
        .map(str::to_owned)
        .collect()
}

const FIX: [&str; 2] = ["--fix", "--unsafe-fixes"];

#[test]
#[ignore = "slow: many combinations"]
fn repairs_each_mistake_alone() {
    assert_eq!(problems(&[], &[]), [""; 0]);
    for mistake in MISTAKES {
        assert_ne!(problems(&[mistake], &[]), [""; 0], "{mistake:?}");
        assert_eq!(problems(&[mistake], &FIX), [""; 0], "{mistake:?}");
    }
}

#[test]
fn repairs_pairs_of_mistakes() {
    let pairs = (0..MISTAKES.len())
        .flat_map(|second| (0..second).map(move |first| [MISTAKES[first], MISTAKES[second]]));

    let mut left = Vec::new();
    let name = |pair: &_| format!("{pair:?}");
    for pair in sweep(one_in(6, pairs, name), name) {
        left.extend(
            problems(&pair, &FIX)
                .into_iter()
                .map(|problem| (pair, problem)),
        );
    }
    assert_eq!(left, []);
}
