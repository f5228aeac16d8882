//! The drill of a failure after which the remaining nodes have no quorum.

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
        assert!(text.contains("vip STAYS DOWN"), "{text}");
        assert!(text.contains("because quorum is lost"), "{text}");
    }
}

#[test]
fn blames_the_ban_if_quorum_remains() {
    let text = drill(1, &["--event", "n1 fails"]);
    assert!(text.contains("because of `pin`"), "{text}");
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
    assert!(
        text.contains("n2 returns") && !text.contains("n2 fails"),
        "{text}"
    );
}
