//! A healthy cluster as crm text and `corosync.conf`, for tests that change one thing in it.

use std::fmt::Write as _;

use serde_json::Value;

use crate::support::sandbox::Sandbox;

/// Returns the nodes `n1`, `n2` and so on, and the cluster options.
pub(crate) fn nodes(size: usize, options: &str) -> String {
    let mut text = format!(
        "property cib-bootstrap-options: dc-version=2.1.5 cluster-infrastructure=corosync {options}\n"
    );
    for id in 1..=size {
        let _ = writeln!(text, "node {id}: n{id}");
    }
    text
}

/// Like [`nodes`], with a BMC for each node.
pub(crate) fn with_bmcs(size: usize, options: &str) -> String {
    let mut text = nodes(size, options);
    for id in 1..=size {
        let _ = writeln!(
            text,
            "primitive st{id} stonith:fence_ipmilan params ip=198.51.100.{id} lanplus=1 username=fencer password_script=/bin/pw pcmk_host_list=n{id} op monitor interval=60s
location ban{id} st{id} -inf: n{id}"
        );
    }
    text
}

/// Creates a folder with the files of a cluster. `quorum` has further lines for that section.
pub(crate) fn files(cib: &str, size: usize, quorum: &str) -> Sandbox {
    let mut conf = "totem {\nversion: 2\ncluster_name: lab\n}\nnodelist {\n".to_owned();
    for id in 1..=size {
        let _ = writeln!(
            conf,
            "node {{\nring0_addr: 192.0.2.{id}\nname: n{id}\nnodeid: {id}\n}}"
        );
    }
    let _ = writeln!(
        conf,
        "}}\nquorum {{\nprovider: corosync_votequorum\n{quorum}\n}}"
    );
    Sandbox::new(&[
        ("cib.crm", cib.as_bytes()),
        ("corosync.conf", conf.as_bytes()),
    ])
}

/// Returns one property of each element of a list in the report on all files.
fn column(sandbox: &Sandbox, command: &str, list: &str, property: &str) -> Vec<String> {
    let mut command = sandbox.command(&[command, "--format=json"]);
    let output = command.args(sandbox.names()).output().unwrap();
    let report: Value = serde_json::from_slice(&output.stdout).unwrap();
    let elements = report[list].as_array().unwrap().iter();
    elements
        .map(|element| element[property].as_str().unwrap().to_owned())
        .collect()
}

/// Returns the results of fencing, self-fencing, connections and quorum.
pub(crate) fn checks(sandbox: &Sandbox) -> Vec<String> {
    column(sandbox, "check", "core_checks", "result")
}

pub(crate) fn verdicts(sandbox: &Sandbox) -> Vec<String> {
    column(sandbox, "fencing", "verdicts", "verdict")
}

pub(crate) fn reports(sandbox: &Sandbox, rule: &str) -> bool {
    column(sandbox, "check", "findings", "rule")
        .iter()
        .any(|id| id == rule)
}
