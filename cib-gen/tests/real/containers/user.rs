//! Helpers that operate and observe a live cluster as an administrator would.

use std::fmt::Write as _;
use std::path::{Path, PathBuf};
use std::time::Duration;

use cib_tests::cluster::Containers;
use cib_tests::run::RunOutput;
use cib_tests::skip::skip_unless_required;

const CIB_GEN: &str = env!("CARGO_BIN_EXE_cib-gen");

/// The time limit for a replace, a transition or a fencing. The slowest normally takes half a minute.
pub(crate) const LIMIT: Duration = Duration::from_mins(20);

/// Runs a shell script on a node.
pub(crate) fn shell(cluster: &Containers, node: &str, script: &str, stdin: &str) -> RunOutput {
    let shell = cluster.on(node, "sh").args(["-c", script]).stdin(stdin);
    shell.limit(LIMIT).run().unwrap()
}

/// Applies the specification to the running cluster as the manual describes, and asserts that nothing is left to
/// change.
pub(crate) fn apply_spec(cluster: &Containers, node: &str, spec: &str) {
    let generated = format!("{CIB_GEN} --live --allow-insecure -");
    let pipe = format!("{generated} | cibadmin --replace --xml-pipe");
    let ran = shell(cluster, node, &pipe, spec);
    assert_eq!(ran.code, 0, "{ran:?}");
    let devices = super::page::plan(spec).devices.len();
    wait_for(cluster, "every device is started", |cluster| {
        started_devices(cluster, node).len() == devices && cluster.is_whole().unwrap()
    });
    // Wait for pending monitors: their results would be lost if the next change registered the device again.
    cluster.settle().unwrap();
    assert_unchanged(cluster, node, spec);
}

/// Asserts that cib-gen finds nothing to change.
pub(crate) fn assert_unchanged(cluster: &Containers, node: &str, spec: &str) {
    let diff = format!("{CIB_GEN} --live --diff --allow-insecure -");
    let ran = shell(cluster, node, &diff, spec);
    assert_eq!((ran.code, &*ran.stdout), (0, ""), "{ran:?}");
    ran.assert_stderr_has("nothing to change");
}

/// Returns the path of `cib-lint`, or skips the check if it was not built.
pub(crate) fn require_cib_lint() -> Option<PathBuf> {
    let cib_lint = Path::new(CIB_GEN).with_file_name("cib-lint");
    if !cib_lint.exists() {
        skip_unless_required("cib-lint on the live cluster", "`cargo build -p cib-lint`");
        return None;
    }
    Some(cib_lint)
}

/// Asserts that `cib-lint --live` and its fencing report pass. The test hypervisor is reached over plain TCP.
pub(crate) fn assert_lint_passes(cluster: &Containers, node: &str) {
    let Some(cib_lint) = require_cib_lint() else {
        return;
    };
    for arguments in [
        "--live --ignore hypervisor-uri-unencrypted",
        "fencing --live",
    ] {
        let ran = shell(
            cluster,
            node,
            &format!("{} {arguments}", cib_lint.display()),
            "",
        );
        assert_eq!(ran.code, 0, "{ran:?}");
    }
}

/// Returns each started fence device with the node that runs it.
pub(crate) fn started_devices(cluster: &Containers, node: &str) -> Vec<[String; 2]> {
    let status = cluster.status(node).unwrap();
    let lines = status.lines().filter(|line| line.contains("(stonith:"));
    let pair = |line: &str| {
        let (id, rest) = line.trim_start_matches(['*', ' ']).split_once('\t')?;
        let (_, on) = rest.split_once("Started ")?;
        // A pending action may follow the node name.
        let on = on.split(' ').next()?;
        Some([id.to_owned(), on.to_owned()])
    };
    lines.filter_map(pair).collect()
}

/// Returns the node and resource lists of `crm_mon -1`, without the header, whose times and versions vary.
pub(crate) fn crm_mon_lists(cluster: &Containers, node: &str) -> String {
    let ran = shell(cluster, node, "crm_mon -1", "");
    let (_, lists) = ran.stdout.split_once("Node List:\n").unwrap();
    format!("Node List:\n{}\n", lists.replace('\t', " ").trim_end())
}

/// Returns the domain id and init process id of a node. Both change when the node restarts.
pub(crate) fn boot_identity(cluster: &Containers, node: &str) -> Option<[String; 2]> {
    let domain = cluster.life(node).unwrap()?.to_string();
    let host = cluster.hypervisor_of(node);
    let child = cluster.on_host(&host, "pgrep").args(["--parent", &domain]);
    let init = child.run().unwrap().stdout.trim().to_owned();
    (!init.is_empty()).then_some([domain, init])
}

/// Kills corosync on a node, and waits until its container has restarted and the cluster has recovered.
pub(crate) fn crash(cluster: &Containers, node: &str, witness: &str, devices: usize) {
    let before = boot_identity(cluster, node).unwrap();
    let killed = cluster
        .on(node, "pkill")
        .args(["-KILL", "--exact", "corosync"]);
    assert_eq!(killed.run().unwrap().code, 0);
    wait_for(cluster, "the container has another life", |cluster| {
        boot_identity(cluster, node).is_some_and(|now| now[0] != before[0] && now[1] != before[1])
    });
    wait_for(
        cluster,
        "all nodes are back, all devices started",
        |cluster| cluster.is_whole().unwrap() && started_devices(cluster, witness).len() == devices,
    );
}

/// Fences `target` from `node`, and waits until the cluster has recovered.
pub(crate) fn fence(cluster: &Containers, node: &str, target: &str, devices: usize) {
    let before = boot_identity(cluster, target);
    let asked = cluster.on(node, "stonith_admin").args(["--reboot", target]);
    let ran = asked.limit(LIMIT).run().unwrap();
    assert_eq!(ran.code, 0, "{ran:?}");
    assert_ne!(boot_identity(cluster, target), before);
    wait_for_all(cluster, node, devices);
}

/// Waits until all nodes are online and this many devices are started.
pub(crate) fn wait_for_all(cluster: &Containers, witness: &str, devices: usize) {
    wait_for(
        cluster,
        "all nodes are back, all devices started",
        |cluster| cluster.is_whole().unwrap() && started_devices(cluster, witness).len() == devices,
    );
}

/// Waits until the condition is true. On timeout, panics with the `crm_mon` output of every node.
#[track_caller]
pub(crate) fn wait_for(cluster: &Containers, what: &str, holds: impl Fn(&Containers) -> bool) {
    let held = cluster.wait_until(what, LIMIT, |cluster| Ok(holds(cluster)));
    let mut seen = String::new();
    for node in cluster.nodes().filter(|_| held.is_err()) {
        let status = cluster.status(node).unwrap();
        let _ = write!(seen, "--- crm_mon in {node}\n{status}");
    }
    let error = held.as_ref().err().map(ToString::to_string);
    assert!(held.is_ok(), "{}\n{seen}", error.unwrap_or_default());
}
