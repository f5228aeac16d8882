//! Tests the second level with Pacemaker's tools and a live fencer.
//!
//! Tested with Pacemaker 2.1.5 on Debian 12.

#![expect(
    clippy::unwrap_used,
    reason = "clippy sees tests only in the functions marked so, and this file is nothing else"
)]

use std::time::{Duration, Instant};

use cib_gen::{ClusterContext, Encryption, Spec};
use cib_tests::cib_file::CibFile;
use cib_tests::cluster::OneNodeCluster;
use cib_tests::run::RunOutput;
use cib_tests::skip::require;
use cib_tests::text::Assertions as _;
use cib_tests::tools::{self, Tool};

use crate::bases::{TWO_HOSTS, generate};

/// Two unreachable hosts with RFC 5737 addresses: the first fails at once, the second hangs. The test replaces the
/// agent of their second level with `fence_dummy`, which only writes a file, and which cib-gen refuses.
const UNREACHABLE_HOSTS: &str = r#"
delay = "3s"
[[hypervisor]]
uri = "lxc+tcp://192.0.2.1/"
guests = ["a"]
second-level = { agent = "fence_site", parameters = { status_file = "/run/h1" } }
[[hypervisor]]
uri = "lxc+tcp://198.51.100.7/"
guests = ["b"]
second-level = { agent = "fence_site", parameters = { status_file = "/run/h2" } }
"#;

fn document(spec: &str) -> String {
    let spec = Spec::from_toml(spec, Encryption::Optional).unwrap();
    generate(&spec, &ClusterContext::default())
        .unwrap()
        .document
}

#[test]
#[ignore = "offline: needs cibadmin, crm_simulate, crm_verify, Pacemaker's schemas and xmllint"]
fn pacemaker_accepts_levels_and_honours_bans() {
    let tools = [
        Tool::CrmVerify,
        Tool::Xmllint,
        Tool::Schemas,
        Tool::Cibadmin,
        Tool::CrmSimulate,
    ];
    if !require("a second level with Pacemaker's tools", &tools) {
        return;
    }
    let fresh = document(TWO_HOSTS);
    let verified = tools::crm_verify(fresh.as_str()).unwrap();
    assert_eq!((verified.code, &*verified.stderr), (0, ""), "{fresh}");
    for schema in ["pacemaker-3.9", "pacemaker-2.10", "pacemaker-1.2"] {
        let ran = tools::relax_ng(fresh.as_str(), schema).unwrap();
        assert_eq!(ran.code, 0, "{schema}: {ran:?}");
    }
    let file = CibFile::empty().unwrap();
    assert_eq!(file.replace(fresh.as_str()).unwrap().code, 0);
    let up = ["a", "b", "c", "d"]
        .map(|node| ["--node-up", node])
        .concat();
    let ran = tools::crm_simulate(fresh.as_str(), &[&["--quorum", "1"][..], &up].concat()).unwrap();
    let after = ran.stdout.rsplit("Revised Cluster Status").next().unwrap();
    for (device, [one, other]) in [("fence-host-h1", ["c", "d"]), ("fence-host-h2", ["a", "b"])] {
        let line = after.lines().find(|line| line.contains(device)).unwrap();
        let right = [one, other]
            .iter()
            .any(|node| line.ends_with(&format!("Started {node}")));
        assert!(right, "{line}");
    }
}

/// Returns the devices that the fencer requested for a target, in order, from its log.
fn requested_devices(logs: &str, target: &str) -> Vec<String> {
    let wanted = format!("targeting {target} using ");
    let asked = logs
        .lines()
        .filter(|line| line.contains("(request_peer_fencing)"));
    let asked = asked.filter(|line| !line.contains("'on' action"));
    let rest = asked.filter_map(|line| Some(line.split_once(&wanted)?.1));
    rest.filter_map(|rest| Some(rest.split_whitespace().next()?.to_owned()))
        .collect()
}

#[test]
#[ignore = "live: needs a cluster"]
fn the_second_level_takes_over_when_the_host_is_down() {
    if !require("a second level", &[Tool::Stonith]) {
        return;
    }
    let seed = document(UNREACHABLE_HOSTS).replace("fence_site", "fence_dummy");
    let Some(cluster) = OneNodeCluster::require("a second level with a live fencer", Some(&seed))
    else {
        return;
    };
    let fence = |node: &str| -> (RunOutput, Duration) {
        let start = Instant::now();
        let args = ["--reboot", node, "--timeout", "12"];
        let ran = cluster
            .invocation("stonith_admin")
            .args(args)
            .limit(Duration::from_mins(20))
            .run();
        (ran.unwrap(), start.elapsed())
    };
    if cluster.is_isolated() {
        // Create a network that silently drops all packets.
        for line in [
            "link add silent type veth peer name lost",
            "address add 198.51.100.1/24 dev silent",
            "link set silent up",
            "link set lost up",
            "neighbour add 198.51.100.7 lladdr 02:00:00:00:00:07 dev silent",
        ] {
            let args: Vec<_> = line.split(' ').collect();
            let ran = cluster.run("ip", &args, "").unwrap();
            assert_eq!(ran.code, 0, "{line}: {ran:?}");
        }
    }
    // Both levels delay the fencing of the protected guest.
    let (ran, took) = fence("a");
    assert_eq!(ran.code, 0, "{ran:?}");
    let logs = cluster.logs().unwrap();
    assert_eq!(
        requested_devices(&logs, "a"),
        ["fence-a", "fence-host-192.0.2.1"]
    );
    assert!(took >= Duration::from_secs(6), "{took:?}");
    if !cluster.is_isolated() {
        return;
    }
    // A hanging agent is killed at its timeout, and the next level gets its own time.
    let (ran, took) = fence("b");
    assert_eq!(ran.code, 0, "{ran:?}");
    let logs = cluster.logs().unwrap();
    assert_eq!(
        requested_devices(&logs, "b"),
        ["fence-b", "fence-host-198.51.100.7"]
    );
    assert!(took >= Duration::from_secs(12), "{took:?}");
}

/// A specification with diskless SBD.
const WATCHDOG: &str = r#"
[sbd]
watchdog-timeout = "5s"
[[hypervisor]]
uri = "qemu+tcp://192.0.2.1/system"
guests = ["a", "b"]
"#;

/// A script that starts a dummy process, which Pacemaker mistakes for the SBD daemon.
const FAKE_SBD: &str = "mkdir /run/sbd && cp /bin/sleep /run/sbd/sbd \
    && mount -t overlay overlay -o lowerdir=/run/sbd:/usr/sbin /usr/sbin \
    && { setsid setpriv --reuid=hacluster /usr/sbin/sbd 300 </dev/null >/dev/null 2>&1 & } \
    && sleep 1 && pidof sbd >/run/sbd.pid";

#[test]
#[ignore = "live: needs a cluster"]
fn guest_counts_as_fenced_after_watchdog_timeout() {
    let whole = document(WATCHDOG);
    whole.assert_has(r#"target="a" index="2" devices="watchdog""#);
    let option = whole
        .lines()
        .find(|line| line.contains("stonith-watchdog-timeout"))
        .unwrap();
    // The daemons look for SBD only once the option is set, so set it last.
    let rest = r#"<nvpair id="rest" name="maintenance-mode" value="true"/>"#;
    let seed = whole.replace(option, rest);
    let what = "the watchdog as a level with a live fencer";
    let Some(cluster) = OneNodeCluster::require(what, Some(&seed)) else {
        return;
    };
    if !cluster.is_isolated() {
        cib_tests::skip::announce(what, "namespaces of its own");
        return;
    }
    let ran = cluster.run("sh", &["-c", FAKE_SBD], "").unwrap();
    assert_eq!(ran.code, 0, "{ran:?}");
    let limit = Duration::from_secs(600);
    let fencer_knows = |device: &str| {
        let wait = |cluster: &OneNodeCluster| {
            let ran = cluster.run("stonith_admin", &["--list-registered"], "")?;
            Ok(ran.code == 0 && ran.stdout.contains(device))
        };
        let what = format!("the fencer knows {device}");
        cluster.wait_until(&what, limit, wait).unwrap();
    };
    fencer_knows("fence-a");
    let args = ["--name", "stonith-watchdog-timeout", "--update", "5s"];
    assert_eq!(cluster.run("crm_attribute", &args, "").unwrap().code, 0);
    fencer_knows("watchdog");
    let invocation = cluster
        .invocation("stonith_admin")
        .args(["--reboot", "a", "--timeout", "20"]);
    let ran = invocation.limit(limit).run().unwrap();
    let logs = cluster.logs().unwrap();
    assert_eq!(ran.code, 0, "{ran:?}\n{logs}");
    assert_eq!(requested_devices(&logs, "a"), ["fence-a"]);
    logs.assert_has("Waiting 5s for a to self-fence");
}
