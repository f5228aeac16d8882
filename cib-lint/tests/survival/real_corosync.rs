//! Checks the counting of [`crate::votes`] against corosync and its quorum device, with one network namespace for each node.

use std::collections::BTreeSet;
use std::fs;

use cib_tests::run::Invocation;
use cib_tests::sample_size::one_in;
use cib_tests::skip::{require, skip_unless_required};
use cib_tests::tools::Tool;

use crate::cluster::{Corosync, Node};
use crate::corosync_conf::corosync_conf;
use crate::generator::generate;
use crate::parallel;
use crate::votes::Others;

const WHAT: &str = "the counting of votes with corosync";

/// The settings that corosync needs in a container.
pub(crate) const UNPRIVILEGED: &str = "system {\n  move_to_root_cgroup: no\n  sched_rr: no\n}\nlogging {\n  to_stderr: yes\n  to_syslog: no\n}\n";

/// Makes the quorum device notice a lost node in seconds, and work without certificates.
const QUICK_DEVICE: &str = "    timeout: 4000\n    net {\n      tls: off\n";

/// The partitions that exist at one time. The other nodes are down.
type State = Vec<Vec<Node>>;

/// Returns the states that the truth asks about: the loss of the first and of the last node, and a split in the middle.
fn states(corosync: &Corosync) -> Vec<State> {
    let nodes = corosync.nodes();
    if nodes.len() == 1 {
        return vec![vec![nodes]];
    }
    let (first, second) = nodes.split_at(nodes.len() / 2);
    vec![
        vec![corosync.nodes_except(&[Node(1)])],
        vec![corosync.nodes_except(&[Node(corosync.size)])],
        vec![first.to_vec(), second.to_vec()],
    ]
}

/// Returns a state as the script takes it, such as `1,2/3,4`.
fn argument(state: &State) -> String {
    let partition = |nodes: &Vec<Node>| {
        let ids: Vec<_> = nodes.iter().map(|node| node.0.to_string()).collect();
        ids.join(",")
    };
    state.iter().map(partition).collect::<Vec<_>>().join("/")
}

/// Returns the line that the script should print for a state, such as `1=Yes 2=No`.
fn counted(corosync: &Corosync, state: &State) -> String {
    let others = match state.len() {
        1 => Others::Down,
        _ => Others::Running,
    };
    let mut answers = Vec::new();
    for partition in state {
        let has_quorum = corosync.has_quorum(partition, others);
        let answer = if has_quorum { "Yes" } else { "No" };
        answers.extend(partition.iter().map(|node| format!("{}={answer}", node.0)));
    }
    answers.join(" ")
}

/// Returns the lines of the script, or `None` if the machine denies namespaces.
fn observed(corosync: &Corosync) -> Option<Vec<String>> {
    let folder = tempfile::tempdir().unwrap();
    let conf = corosync_conf(corosync).replace("    net {\n", QUICK_DEVICE) + UNPRIVILEGED;
    fs::write(folder.path().join("corosync.conf"), conf).unwrap();
    let ran = Invocation::new("unshare")
        .args(["--mount", "--propagation=private", "--net", "--ipc"])
        .args(["--pid", "--fork", "--kill-child", "--mount-proc"])
        .args(["bash", "-c", include_str!("partitions.sh"), "partitions.sh"])
        .arg(corosync.size.to_string())
        .args(states(corosync).iter().map(argument))
        .current_dir(folder.path())
        .run()
        .unwrap_or_else(|error| panic!("{corosync:?}: {error}"));
    if ran.code == 77 || ran.stderr.starts_with("unshare: ") {
        return None;
    }
    assert_eq!(ran.code, 0, "{corosync:?}: {ran:?}");
    Some(ran.stdout.lines().map(str::to_owned).collect())
}

#[test]
#[ignore = "live: needs corosync, its quorum device, and namespaces"]
fn counted_votes_agree_with_corosync() {
    let tools = [
        Tool::Corosync,
        Tool::Qdevice,
        Tool::Qnetd,
        Tool::Ip,
        Tool::Nsenter,
        Tool::Unshare,
    ];
    if !require(WHAT, &tools) {
        return;
    }
    let generated = (0..2000).map(|number| generate(number).0.corosync);
    let distinct: BTreeSet<_> = generated.collect();
    // Two nodes are the usual case, and have the most exceptions.
    let (mut sample, others): (Vec<_>, Vec<_>) = distinct
        .into_iter()
        .partition(|corosync| corosync.size == 2);
    sample.extend(one_in(6, others, |corosync| format!("{corosync:?}")));

    // The clusters mostly wait for timeouts.
    let results = parallel::map(6, &sample, observed);
    let (mut compared, mut differences) = (0, Vec::new());
    for (corosync, lines) in sample.iter().zip(results) {
        let Some(lines) = lines else {
            return skip_unless_required(WHAT, "namespaces");
        };
        let states = states(corosync);
        assert_eq!(lines.len(), states.len());
        for (state, line) in states.iter().zip(lines) {
            compared += 1;
            let counted = counted(corosync, state);
            if line != counted {
                let state = argument(state);
                differences.push(format!("{corosync:?} in {state}: {line}, not {counted}"));
            }
        }
    }
    println!("{} configurations, {compared} states", sample.len());
    assert!(differences.is_empty(), "{}", differences.join("\n"));
}
