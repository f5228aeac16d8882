//! The drill of a failure after which the remaining nodes have no quorum.

use cib_tests::text::Assertions as _;

use crate::support::sandbox::Sandbox;

/// Drills two nodes, of which only `n1` may run `vip`.
fn drill(two_node: u8, options: &[&str]) -> String {
    let cib = crate::support::running_cib::running(
        "primitive vip Dummy op monitor interval=10s\nlocation pin vip -inf: n2\n",
        &[("n1", "vip"), ("n2", "sbd")],
    );
    let [n1, n2] = [1, 2]
        .map(|id| format!("node {{\nring0_addr: 192.0.2.{id}\nname: n{id}\nnodeid: {id}\n}}\n"));
    let corosync = format!(
        "totem {{\nversion: 2\n}}\nnodelist {{\n{n1}{n2}}}\nquorum {{\nprovider: corosync_votequorum\ntwo_node: {two_node}\n}}\n"
    );

    let sandbox = Sandbox::new(&[
        ("cib.xml", cib.as_bytes()),
        ("corosync.conf", corosync.as_bytes()),
    ]);
    sandbox
        .run(&[&["drill", "cib.xml", "corosync.conf"], options].concat())
        .stdout
}

#[test]
fn blames_quorum_whichever_node_fails() {
    for event in ["n1 fails", "n2 fails"] {
        let text = drill(0, &["--event", event]);
        text.assert_has("vip STAYS DOWN");
        text.assert_has("because quorum is lost");
    }
}

#[test]
fn blames_the_ban_if_quorum_remains() {
    let text = drill(1, &["--event", "n1 fails"]);
    text.assert_has("because of `pin`");
}

#[test]
fn table_ends_with_the_result() {
    let text = drill(0, &[]);
    assert!(
        text.lines()
            .last()
            .unwrap()
            .starts_with("Result: an outage"),
        "{text}"
    );
}

#[test]
fn offline_node_can_only_return() {
    let cib = crate::fix::repair::cluster::without_n2(&crate::fix::repair::cluster::xml(&[]));
    let text = Sandbox::new(&[])
        .feed(&["drill", "-"], cib.as_bytes())
        .stdout;
    text.assert_has("n2 returns");
    text.assert_lacks("n2 fails");
}

/// Runs a command without `corosync.conf` on a cluster with this number of nodes, of which the last few are offline.
fn without_votes(command: &str, (nodes, offline): (usize, usize), options: &str) -> String {
    let names: Vec<_> = (1..=nodes).map(|id| format!("n{id}")).collect();
    let more: Vec<_> = (3..=nodes)
        .map(|id| format!("node {id}: n{id}\n"))
        .collect();
    let mut states: Vec<_> = names.iter().map(|name| (&**name, "")).collect();
    states[0].1 = "vip sbd";
    let services = format!(
        "{}primitive vip Dummy op monitor interval=10s\n{options}",
        more.concat()
    );
    let mut cib = crate::support::running_cib::running(&services, &states);
    for name in &names[nodes - offline..] {
        cib = cib.replace(
            &format!(r#""{name}" in_ccm="true" crmd="online" join="member" expected="member""#),
            &format!(r#""{name}" in_ccm="false" crmd="offline" join="down" expected="down""#),
        );
    }

    let ran = Sandbox::new(&[("cib.xml", cib.as_bytes())]).run(&[command, "cib.xml"]);
    (ran.stdout + &ran.stderr)
        .split_whitespace()
        .collect::<Vec<_>>()
        .join(" ")
}

#[test]
fn three_or_more_nodes_have_one_vote_each() {
    for (cluster, loses_quorum) in [
        ((3, 0), false),
        ((3, 1), true),
        ((4, 1), true),
        ((5, 1), false),
        ((5, 2), true),
    ] {
        let drill = without_votes("drill", cluster, "");
        assert_eq!(drill.contains("Result: an outage"), loses_quorum, "{drill}");
        drill.assert_has("Assumes that each node has one vote");

        let status = without_votes("status", cluster, "");
        assert_eq!(
            status.contains("the cluster loses quorum"),
            loses_quorum,
            "{status}"
        );
        status.assert_has("assumed: each node has one vote");
    }
}

#[test]
fn votes_are_not_assumed_against_the_evidence() {
    // A pair, a minority that has quorum, and a cluster that needs none.
    for (cluster, options) in [
        ((2, 0), ""),
        ((4, 2), ""),
        ((3, 1), "property no-quorum-policy=ignore\n"),
    ] {
        for command in ["drill", "status"] {
            let text = without_votes(command, cluster, options);
            text.assert_lacks("one vote");
            text.assert_lacks("loses quorum");
        }
    }
}
