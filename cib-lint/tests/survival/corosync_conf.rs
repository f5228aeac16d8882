//! Writes the `corosync.conf` of a generated cluster.

use std::fmt::Write as _;

use crate::cluster::{Algorithm, Corosync, Node, TieBreaker};

/// Returns the file. `node1` has the address 192.0.2.1, and the quorum device 192.0.2.200.
pub(crate) fn corosync_conf(corosync: &Corosync) -> String {
    let mut nodes = String::new();
    for node in corosync.listed_nodes() {
        let id = node.0;
        let _ = writeln!(
            nodes,
            "  node {{\n    name: {node}\n    nodeid: {id}\n    ring0_addr: 192.0.2.{id}"
        );
        if let (Node(1), Some(votes)) = (node, corosync.first_node_votes) {
            let _ = writeln!(nodes, "    quorum_votes: {votes}");
        }
        nodes += "  }\n";
    }

    let quorum = quorum_settings(corosync);
    format!(
        "totem {{
  version: 2
  cluster_name: lab
  transport: knet
  crypto_cipher: aes256
  crypto_hash: sha256
}}
nodelist {{
{nodes}}}
quorum {{
  provider: corosync_votequorum
{quorum}}}
"
    )
}

fn quorum_settings(corosync: &Corosync) -> String {
    let mut settings = String::new();
    if let Some(votes) = corosync.expected_votes {
        let _ = writeln!(settings, "  expected_votes: {votes}");
    }
    if corosync.two_node {
        settings += "  two_node: 1\n";
    }
    settings += match corosync.tie_breaker {
        None => "",
        Some(TieBreaker::Lowest) => "  auto_tie_breaker: 1\n",
        Some(TieBreaker::Highest) => "  auto_tie_breaker: 1\n  auto_tie_breaker_node: highest\n",
    };

    let (votes, algorithm) = match corosync.device {
        None => return settings,
        Some(Algorithm::Ffsplit) => ("    votes: 1\n", "ffsplit"),
        Some(Algorithm::FfsplitWithoutVotes) => ("", "ffsplit"),
        Some(Algorithm::Lms) if corosync.first_node_votes.is_none() => ("", "lms"),
        Some(Algorithm::Lms) => panic!("corosync cannot compute the votes of this device"),
    };
    format!(
        "{settings}  device {{
    model: net
{votes}    net {{
      host: 192.0.2.200
      algorithm: {algorithm}
    }}
  }}
"
    )
}
