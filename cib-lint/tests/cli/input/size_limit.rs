//! crm and pcs text beyond the size limit is refused wherever it is found, and other large files are not.

use crate::support::sample::healthy;
use crate::support::sandbox::Sandbox;

const NODES: &str = "node 1: ash\nnode 2: elm\n";
const WHOLE_CLUSTER: (&str, &[u8]) = ("cib-lint.toml", b"whole-cluster = true\n");

/// Returns comment lines of a little more than this many MiB.
fn padding(mib: usize) -> String {
    format!("# {}\n", "x".repeat(1022)).repeat(mib << 10)
}

#[test]
fn large_commands_are_never_skipped() {
    let crm = padding(2) + "property stonith-enabled=false\n";
    let script = format!(
        "#!/bin/sh\n{}pcs property set stonith-enabled=false\n",
        padding(2)
    );
    for (name, text) in [("new/b.crm", &crm), ("new/setup.sh", &script)] {
        let sandbox = Sandbox::new(&[
            WHOLE_CLUSTER,
            ("old/a.crm", NODES.as_bytes()),
            ("new/a.crm", NODES.as_bytes()),
            (name, text.as_bytes()),
        ]);
        for arguments in [&[name][..], &["new"], &["diff", "old", "new"]] {
            let result = sandbox.run(arguments);
            let all = format!("{}{}", result.stdout, result.stderr);
            assert!(
                all.contains("larger than the 2 MiB"),
                "{arguments:?}: {all}"
            );
            assert_eq!(result.code, 2, "{arguments:?}");
        }
    }
}

#[test]
fn limit_applies_to_each_file_of_a_cluster() {
    let sandbox = Sandbox::new(&[
        WHOLE_CLUSTER,
        ("a.crm", (padding(1) + NODES).as_bytes()),
        (
            "b.crm",
            (padding(1) + "property stonith-enabled=false\n").as_bytes(),
        ),
    ]);
    let result = sandbox.run(&["."]);
    result.assert_stdout_has("[fencing-disabled]");
}

#[test]
#[ignore = "slow: large input"]
fn large_xml_and_logs_are_not_refused() {
    let cib = format!("{}<!-- {} -->", healthy(), padding(2));
    let line = "Jan 05 10:00:01 ash pacemaker-controld[12] (crm_update_peer) info: Node elm is now member\n";
    let log = line.repeat((2 << 20) / line.len() + 1);
    let sandbox = Sandbox::new(&[
        ("cib.xml", cib.as_bytes()),
        ("pacemaker.log", log.as_bytes()),
    ]);
    let result = sandbox.run(&["."]);
    assert_eq!(result.code, 0, "{}", result.stderr);
}
