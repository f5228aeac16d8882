//! A node that a change adds to `corosync.conf` counts as a member, although the CIB does not have it yet.

use super::verdicts::{CLUSTER, COROSYNC, change, review, without};
use crate::support::sandbox::Sandbox;

const THIRD: &str = " node {\n name: c\n nodeid: 3\n ring0_addr: 198.51.100.3\n }\n";

fn pair_conf() -> String {
    COROSYNC
        .replace(THIRD, "")
        .replace("votequorum", "votequorum\n two_node: 1")
}

/// Adds a delay, as two nodes need it.
fn delayed(text: &str) -> String {
    text.replace("list=a", "list=a pcmk_delay_base=10s")
}

/// Returns the cluster without the node `c`, but with its device.
fn unjoined() -> String {
    delayed(&without(CLUSTER, "node 3"))
}

fn pair() -> String {
    without(&unjoined(), "fence-c")
}

fn step([old, new]: [(&str, &str); 2]) -> Sandbox {
    let sandbox = change(old.0, new.0);
    sandbox.write("old/corosync.conf", old.1);
    sandbox.write("new/corosync.conf", new.1);
    sandbox
}

#[test]
fn states_of_the_recipes_pass() {
    let (pair, pair_conf, unjoined) = (pair(), pair_conf(), unjoined());
    let [two, prepared, three] = [
        (&*pair, &*pair_conf),
        (&unjoined, COROSYNC),
        (CLUSTER, COROSYNC),
    ];
    for (sides, words) in [
        ([two, prepared], "adds node `c`"),
        ([prepared, three], "adds node `c`"),
        ([two, three], "adds node `c`"),
        ([three, two], "removes node `c`"),
    ] {
        let ran = review(&step(sides), "text");
        let line = ran.stdout.lines().last().unwrap();
        assert!(
            ran.code == 0 && line.contains("caution") && line.contains(words),
            "{ran:?}"
        );
    }
}

#[test]
fn new_node_without_working_device_fails() {
    let (pair, pair_conf) = (pair(), pair_conf());
    for new in [
        pair.clone(),
        unjoined().replace("list=c", "list=d"),
        unjoined().replace("list=c", "list=c meta target-role=Stopped"),
        unjoined() + "location away-a fence-c -inf: a\nlocation away-b fence-c -inf: b\n",
    ] {
        let ran = review(&step([(&pair, &pair_conf), (&new, COROSYNC)]), "text");
        let line = ran.stdout.lines().last().unwrap();
        assert!(ran.code == 1 && line.contains("`c`"), "{ran:?}");
    }
}

#[test]
fn node_that_leaves_only_one_file_fails() {
    let (pair_conf, unjoined) = (pair_conf(), unjoined());
    for new in [(&*delayed(CLUSTER), &*pair_conf), (&unjoined, COROSYNC)] {
        let ran = review(&step([(CLUSTER, COROSYNC), new]), "text");
        assert_eq!(ran.code, 1, "{ran:?}");
    }
}
