//! Does on a live cluster what a help text says, and nothing else. Then a node crashes.

use cib_tests::cluster::{Containers, Site};
use std::time::Duration;

use super::user::{shell, wait_for};

/// The file of the running corosync. On the node `a`, it is also `/etc/corosync/corosync.conf`.
const COROSYNC_CONF: &str = "/run/cib-tests/corosync.conf";

/// A quorum device on the hypervisor.
pub(super) const DEVICE: &str =
    "device {\nmodel: net\nvotes: 1\nnet {\nhost: 10.77.0.1\ntls: off\nalgorithm: ffsplit\n}\n}";

/// Starts a cluster without fencing, whose service `db` runs on `b`.
pub(super) fn start(site: Site) -> Option<Containers> {
    let site = site.with_token(Duration::from_secs(5));
    let cluster = Containers::require_site("the advice on a live cluster", site)?;
    run(
        &cluster,
        &format!("mount --bind {COROSYNC_CONF} /etc/corosync/corosync.conf"),
    );
    run(
        &cluster,
        r#"crm_attribute --name stonith-enabled --update false
        cibadmin --create --scope resources --xml-text '<primitive id="db" class="ocf" provider="heartbeat" type="Dummy"/>'
        cibadmin --create --scope constraints --xml-text '<rsc_location id="l" rsc="db" node="b" score="9"/>'"#,
    );
    wait_for_service(&cluster, "b");
    Some(cluster)
}

/// Runs a script on the node `a`, and returns its output.
#[track_caller]
pub(super) fn run(cluster: &Containers, script: &str) -> String {
    run_on(cluster, "a", script, "")
}

#[track_caller]
pub(super) fn run_on(cluster: &Containers, node: &str, script: &str, stdin: &str) -> String {
    let ran = shell(cluster, node, &format!("set -e; {script}"), stdin);
    assert_eq!(ran.code, 0, "{script}: {ran:?}");
    ran.stdout + &ran.stderr
}

pub(super) fn wait_for_service(cluster: &Containers, node: &str) {
    wait_for(cluster, "the service runs", |cluster| {
        let ran = shell(cluster, "a", "crm_resource --locate --resource db", "");
        ran.stdout.contains(&format!("running on: {node}"))
    });
    cluster.settle().unwrap();
}

/// Crashes `b`, and waits until it is fenced and its service has moved to another node.
pub(super) fn assert_fails_over(cluster: &Containers) {
    wait_for_service(cluster, "b");
    // Otherwise, the service would move back before the test has seen it.
    let stickiness = "crm_attribute --type rsc_defaults --name resource-stickiness";
    run(cluster, &format!("{stickiness} --update 100"));
    let life = cluster.life("b").unwrap();
    run_on(cluster, "b", "pkill -KILL --exact corosync", "");

    wait_for(
        cluster,
        "`b` is fenced, and the service has moved",
        |cluster| {
            let place = run(cluster, "crm_resource --locate --resource db");
            cluster.life("b").unwrap() != life
                && place.contains("running on")
                && !place.contains("on: b")
        },
    );
    run(cluster, &format!("{stickiness} --delete"));
}

/// Changes `corosync.conf` on the node `a`.
pub(super) fn edit_conf(cluster: &Containers, edit: impl FnOnce(String) -> String) {
    let text = edit(run(cluster, &format!("cat {COROSYNC_CONF}")));
    run_on(cluster, "a", &format!("cat >{COROSYNC_CONF}"), &text);
}

/// Returns a `corosync.conf` with other settings in its section `quorum`.
pub(super) fn with_quorum(conf: &str, settings: &str) -> String {
    let (before, rest) = conf.split_once("corosync_votequorum").unwrap();
    let (_, after) = rest.split_once("system {").unwrap();
    format!("{before}corosync_votequorum\n{settings}\n}}\nsystem {{{after}")
}

/// Returns a `corosync.conf` without the entry of a node.
pub(super) fn without_node(conf: &str, node: &str) -> String {
    let name = conf.find(&format!("name: {node}\n")).unwrap();
    let start = conf[..name].rfind("node {").unwrap();
    let end = name + conf[name..].find('}').unwrap() + 1;
    format!("{}{}", &conf[..start], &conf[end..])
}

/// Returns the nodes on which corosync runs.
fn running_members(cluster: &Containers) -> Vec<&str> {
    let runs = |node: &&str| shell(cluster, node, "pgrep --exact corosync", "").code == 0;
    cluster.nodes().filter(runs).collect()
}

pub(super) fn copy_conf(cluster: &Containers) {
    let text = run(cluster, &format!("cat {COROSYNC_CONF}"));
    for node in running_members(cluster) {
        run_on(cluster, node, &format!("cat >{COROSYNC_CONF}"), &text);
    }
}

/// Stops the cluster software on these nodes, and starts it again on those in `started`.
pub(super) fn restart_software(cluster: &Containers, nodes: &[&str], started: &[&str]) {
    for node in nodes {
        cluster.stop_pacemaker(node).unwrap();
    }
    for node in nodes {
        run_on(
            cluster,
            node,
            "pkill -x corosync; while pgrep -x corosync; do sleep 0.2; done",
            "",
        );
    }
    for node in started {
        let script = format!("corosync -c {COROSYNC_CONF}; setsid --fork pacemakerd");
        run_on(cluster, node, &detached(&script), "");
    }
    wait_for(cluster, "the nodes are back", |cluster| {
        let status = cluster.status(started[0]).unwrap();
        let online = status
            .lines()
            .find(|line| line.contains("* Online: "))
            .unwrap_or_default();
        !status.contains("DC: NONE")
            && started
                .iter()
                .all(|node| online.contains(&format!(" {node} ")))
    });
}

pub(super) fn start_qnetd(cluster: &Containers) {
    let script = detached("mkdir -p /run/corosync-qnetd; corosync-qnetd -s off");
    let ran = cluster.on_hypervisor("sh").args(["-c", &script]).run();
    assert_eq!(ran.unwrap().code, 0);
}

/// Starts the daemon of the quorum device where it does not run, and waits for its vote.
pub(super) fn start_qdevice(cluster: &Containers, nodes: &[&str]) {
    let script = "mkdir -p /run/corosync-qdevice; pgrep -x corosync-qdevic || corosync-qdevice";
    for node in nodes {
        run_on(cluster, node, &detached(script), "");
        wait_for(cluster, "the quorum device votes", |cluster| {
            let votes = shell(cluster, "a", "corosync-quorumtool -s", "").stdout;
            votes.contains(&format!("A,V,NMW {node}"))
        });
    }
}

/// Keeps the daemons that a script starts from holding its pipes open.
fn detached(script: &str) -> String {
    format!("exec </dev/null >/dev/null 2>&1; {script}")
}

/// Takes the steps of a help text in their order. `gone` is a node that will never return, which selects among the
/// alternatives.
#[track_caller]
pub(super) fn follow(cluster: &Containers, help: &str, gone: Option<&str>) {
    follow_on(cluster, "a", help, gone);
}

/// Like [`follow`], and runs the commands on this node.
#[track_caller]
pub(super) fn follow_on(cluster: &Containers, here: &str, help: &str, gone: Option<&str>) {
    let (help, _) = help.split_once("; if it should be").unwrap_or((help, ""));
    let mut has_acted = false;
    // The node whose console the user has checked.
    let mut checked = None;
    for step in help.split("; ").flat_map(|part| part.split(", and ")) {
        if step.contains("first check its console") {
            checked = quoted_after(step, "");
            has_acted = true;
        }
        if let Some(node) = quoted_after(step, "only if you find ") {
            let is_on = || cluster.life(node).unwrap().is_some();
            if step.contains("after a failed attempt") {
                wait_for(cluster, "the node is on, or its fencing has failed", |_| {
                    is_on() || cluster.status(here).unwrap().contains("Failed Fencing")
                });
            }
            if is_on() {
                continue;
            }
        }
        let is_stopped = |node: &&str| {
            step == "if the cluster is stopped there, start it"
                && (cluster.life(node).unwrap().is_none()
                    || !running_members(cluster).contains(node))
        };
        if let Some(node) =
            quoted_after(step, "start the cluster on ").or(checked.filter(is_stopped))
            && gone.is_none()
        {
            cluster.restart(node).unwrap();
            return wait_for(cluster, "the node is back", |cluster| {
                cluster.is_whole().unwrap()
            });
        }
        // No node of these clusters has two names.
        if step.starts_with("if the CIB has another name") {
            continue;
        }
        has_acted |= take_step(cluster, here, step, gone);
    }
    assert!(has_acted, "no step to take in: {help}");
}

/// Returns whether the text is a step.
fn take_step(cluster: &Containers, here: &str, step: &str, gone: Option<&str>) -> bool {
    const PROGRAMS: [&str; 6] = [
        "cibadmin ",
        "corosync-cfgtool ",
        "corosync-cmapctl ",
        "crm_node ",
        "crm_resource ",
        "stonith_admin ",
    ];
    let is_command = |part: &&str| PROGRAMS.iter().any(|program| part.starts_with(program));

    if let Some(command) = step.split('`').find(is_command) {
        run_on(cluster, here, &format!("{command}; sleep 2"), "");
    } else if step.contains("set `two_node: 1`") {
        edit_conf(cluster, |conf| {
            conf.replace("votequorum\n", "votequorum\ntwo_node: 1\n")
        });
    } else if let Some(key) = quoted_after(step, "remove ") {
        edit_conf(cluster, |conf| {
            let lines = conf.split_inclusive('\n');
            lines
                .filter(|line| !line.trim_start().starts_with(&format!("{key}:")))
                .collect()
        });
    } else if step.contains("remove it from `nodelist`") || step.contains("remove its entry") {
        edit_conf(cluster, |conf| without_node(&conf, gone.unwrap()));
    } else if step.contains("copy corosync.conf to all nodes") {
        copy_conf(cluster);
    } else if step.contains("restart the whole cluster") {
        let nodes = running_members(cluster);
        restart_software(cluster, &nodes, &nodes);
    } else if step.contains("on each remaining node in turn") {
        for node in running_members(cluster) {
            restart_software(cluster, &[node], &[node]);
            cluster.settle().unwrap();
        }
    } else if step.contains("`corosync-qdevice`") {
        let named = |node: &&str| step.contains("each node") || step.contains(&format!("`{node}`"));
        start_qdevice(cluster, &cluster.nodes().filter(named).collect::<Vec<_>>());
    } else if let Some(node) = quoted_after(step, "start `pacemaker_remote` on ") {
        cluster.restart(node).unwrap();
        wait_for(cluster, "the remote daemon runs", |cluster| {
            shell(cluster, node, "ss -ltn | grep 3121", "").code == 0
        });
    } else {
        return false;
    }
    true
}

/// Returns `b` for the phrase "on " in "start it on `b` first".
fn quoted_after<'s>(step: &'s str, phrase: &str) -> Option<&'s str> {
    let (_, rest) = step.split_once(&format!("{phrase}`"))?;
    rest.split('`').next()
}
