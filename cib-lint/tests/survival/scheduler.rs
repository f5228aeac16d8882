//! Asks `crm_simulate` what Pacemaker does in one state of a cluster.

use std::collections::BTreeMap;
use std::fs;

use cib_tests::run::Invocation;

use crate::cib_xml::{cib, lines};
use crate::cluster::{Cluster, Node, SERVICE};

/// A resource that only the simulation has. It can start whenever the partition has quorum or ignores its loss. It
/// comes with a fence device that no node uses, because the scheduler starts nothing in a cluster without one.
const WITNESS: &str = r#"<primitive id="witness" class="ocf" provider="pacemaker" type="Dummy">
<meta_attributes id="witness-meta"><nvpair id="witness-requires" name="requires" value="quorum"/></meta_attributes>
</primitive><primitive id="witness-device" class="stonith" type="fence_dummy"/></resources>"#;

const WITNESS_LOCATION: &str =
    r#"<rsc_location id="witness-location" rsc="witness" node="node1" score="1"/></constraints>"#;

/// The state of a cluster, as one partition sees it.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct State<'s> {
    pub(crate) lost: &'s [Node],
    /// A node that has not joined since the cluster started.
    pub(crate) unseen: Option<Node>,
    pub(crate) has_quorum: bool,
}

/// The decisions of the scheduler.
#[derive(Debug, Default)]
pub(crate) struct Transition {
    fenced: Vec<String>,
    started: Vec<String>,
    /// The score for each resource and node. An opt-in cluster has none without a constraint.
    scores: BTreeMap<(String, String), i32>,
    /// The devices that a node may lack in spite of its score, because its fencer still obeys an expired ban.
    unregistered: Vec<(String, Node)>,
}

impl Transition {
    pub(crate) fn fences(&self, node: Node) -> bool {
        self.fenced.contains(&node.to_string())
    }

    /// Returns whether the service starts although a lost node is not fenced.
    pub(crate) fn recovers_without_fencing(&self, lost: Node) -> bool {
        self.starts(SERVICE) && !self.fences(lost)
    }

    /// Returns whether the partition has quorum, or continues without it.
    pub(crate) fn may_act(&self) -> bool {
        self.starts("witness")
    }

    fn starts(&self, resource: &str) -> bool {
        self.started.iter().any(|started| started == resource)
    }

    pub(crate) fn score(&self, resource: &str, node: Node) -> i32 {
        let score = self.scores.get(&(resource.to_owned(), node.to_string()));
        score.copied().unwrap_or(i32::MIN)
    }

    /// Returns whether the fencer of a node can use a device.
    pub(crate) fn allows(&self, device: &str, node: Node) -> bool {
        self.score(device, node) >= 0 && !self.unregistered.contains(&(device.to_owned(), node))
    }
}

/// Runs the scheduler at a time. No resource is active, so the scores come from the constraints alone.
pub(crate) fn schedule(cluster: &Cluster, time: &str, state: State<'_>) -> Transition {
    // Loading the schema would take most of the time.
    let root = format!(
        r#"validate-with="none" have-quorum="{}""#,
        u8::from(state.has_quorum)
    );
    let input = cib(cluster)
        .replace(r#"validate-with="pacemaker-3.9""#, &root)
        .replace("</resources>", WITNESS)
        .replace("</constraints>", WITNESS_LOCATION)
        .replace("<status/>", &status(cluster, state));
    let ran = Invocation::new("crm_simulate")
        .args(["--xml-pipe", "--run", "--show-scores"])
        .args(["--set-datetime", time])
        .env("TZ", "UTC")
        .stdin(input)
        .run()
        .unwrap();
    assert_eq!(ran.code, 0, "{ran:?}");
    let mut transition = parse(&ran.stdout);

    // The node gets the device back only if it starts there, which is certain only if it can run nowhere else.
    for ban in cluster.expired_bans(time) {
        let mut others = cluster.nodes_except(&[ban.node]).into_iter();
        if others.any(|node| transition.score(&ban.resource, node) >= 0) {
            transition
                .unregistered
                .push((ban.resource.clone(), ban.node));
        }
    }
    transition
}

/// Starts a pair, lets a node fail, and returns whether the graph delays its fencing because of its priority.
pub(crate) fn has_priority_delay(cluster: &Cluster, time: &str, lost: Node) -> bool {
    let folder = tempfile::tempdir().unwrap();
    fs::write(folder.path().join("cib.xml"), cib(cluster)).unwrap();
    for arguments in [
        &[
            "--xml-file=cib.xml",
            "--node-up=node1",
            "--node-up=node2",
            "--simulate",
            "--save-output=started.xml",
        ][..],
        &[
            "--xml-file=started.xml",
            "--run",
            "--save-graph=graph.xml",
            "--node-fail",
            &lost.to_string(),
        ],
    ] {
        let ran = Invocation::new("crm_simulate")
            .args(["--quorum=1", "--set-datetime", time])
            .args(arguments)
            .env("TZ", "UTC")
            .current_dir(folder.path())
            .run()
            .unwrap();
        assert_eq!(ran.code, 0, "{ran:?}");
    }
    let graph = fs::read_to_string(folder.path().join("graph.xml")).unwrap();
    graph.contains(r#"priority_fencing_delay="15""#)
}

fn status(cluster: &Cluster, state: State<'_>) -> String {
    let nodes = lines(cluster.nodes_except(state.unseen.as_slice()), |node| {
        let membership = if state.lost.contains(&node) {
            r#"in_ccm="false" crmd="offline" join="down""#
        } else {
            r#"in_ccm="true" crmd="online" join="member""#
        };
        let id = node.0;
        format!(r#"<node_state id="{id}" uname="{node}" {membership} expected="member"/>"#)
    });
    format!("<status>{nodes}</status>")
}

fn parse(output: &str) -> Transition {
    let mut transition = Transition::default();
    for line in output.lines() {
        let words: Vec<_> = line
            .trim_start_matches([' ', '*'])
            .split_whitespace()
            .collect();
        match words[..] {
            // Fence (reboot) node2 'peer is no longer part of the cluster'
            ["Fence", _, node, ..] => transition.fenced.push(node.to_owned()),
            // Start witness ( node1 ) due to no quorum (blocked)
            ["Start", resource, ..] if !line.contains("blocked") => {
                transition.started.push(resource.to_owned());
            }
            // pcmk__primitive_assign: fence-node1 allocation score on node2: 0
            [_, resource, "allocation", "score", "on", node, score] => {
                let score = match score {
                    "INFINITY" => i32::MAX,
                    "-INFINITY" => i32::MIN,
                    number => number.parse().unwrap(),
                };
                let node = node.trim_end_matches(':').to_owned();
                transition.scores.insert((resource.to_owned(), node), score);
            }
            _ => {}
        }
    }
    assert!(!transition.scores.is_empty(), "no scores in:\n{output}");
    transition
}
