//! A change is also judged by what follows when the maintenance ends, and when all nodes are back.

use cib_tests::text::Assertions as _;
use cib_tests::xml::ONLINE;

use super::approval::diff;
use super::cluster::{COROSYNC, xml};
use super::review::assert_held_back;
use crate::support::sandbox::Sandbox;

const MAINTENANCE_MODE: (&str, &str) = ("stonith-timeout", "maintenance-mode=true stonith-timeout");
const MAINTENANCES: [(&str, &str); 5] = [
    MAINTENANCE_MODE,
    (
        "migration-threshold=3",
        "migration-threshold=3 maintenance=true",
    ),
    (
        "migration-threshold=3",
        "migration-threshold=3 is-managed=false",
    ),
    ("rsc_defaults", "rsc_defaults is-managed=false"),
    (
        "n1\nnode 2: n2",
        "n1 attributes maintenance=on\nnode 2: n2 attributes maintenance=on",
    ),
];
const DORMANT_BAN: (&str, &str) = ("order", "location old shop -inf: n2.example.com\norder");
const BAN: (&str, &str) = ("order", "location old shop -inf: n2\norder");

/// Adds a status in which `n1` is online with this history, and `n2` has this membership.
fn with_status(cib: &str, history: &str, n2: &str) -> String {
    let status = format!(
        r#"<status><node_state id="1" uname="n1" {ONLINE}>{history}</node_state><node_state id="2" uname="n2" {n2}/></status>"#
    );
    cib.replace("<status/>", &status)
        .replace("<cib ", r#"<cib have-quorum="1" dc-uuid="1" "#)
}

#[test]
#[ignore = "slow: many combinations"]
fn deferred_actions_have_their_own_heading() {
    let bans = (
        "order",
        "location l1 web -inf: n1\nlocation l2 web -inf: n2\norder",
    );
    for maintenance in MAINTENANCES {
        let [old, new] = [xml(&[maintenance]), xml(&[maintenance, bans])];
        assert_eq!(diff(&old, &new, "text").code, 1);
        for (format, heading) in [
            ("text", "\nWhen the maintenance ends:"),
            ("markdown", "# When the maintenance ends"),
            ("pcs", "# When the maintenance ends:"),
            ("json", "after_maintenance"),
        ] {
            let text = diff(&old, &new, format).stdout;
            let (_, actions) = text.split_once(heading).unwrap();
            assert!(
                actions.contains("stop") && text.contains("nowhere when the maintenance ends"),
                "{text}"
            );
        }
    }
}

#[test]
fn harmless_change_passes_in_maintenance() {
    let edit = ("interval=63s", "interval=64s");
    for maintenance in MAINTENANCES {
        let ran = diff(&xml(&[maintenance]), &xml(&[maintenance, edit]), "text");
        assert_eq!(ran.code, 0, "{ran:?}");
        ran.assert_stdout_has("affects no services");
    }
    diff(&xml(&[]), &xml(&[edit]), "text").assert_stdout_lacks("maintenance");
}

#[test]
fn undone_preference_moves_nothing_back() {
    let history = r#"<lrm id="1"><lrm_resources><lrm_resource id="job" class="systemd" type="job">
<lrm_rsc_op id="job_last_0" operation="start" transition-key="7:1:0:x" call-id="7" rc-code="0" op-status="0" interval="0"/>
</lrm_resource></lrm_resources></lrm>"#;
    let [here, there] = ["n1", "n2"].map(|node| {
        let job = format!("primitive job systemd:job\nlocation l job inf: {node}\norder");
        with_status(&xml(&[MAINTENANCE_MODE, ("order", &job)]), history, ONLINE)
    });
    diff(&here, &there, "text").assert_stdout_has("job from n1 to n2");
    diff(&there, &here, "text").assert_stdout_lacks("job from");
}

#[test]
fn failover_is_checked_with_all_nodes_back() {
    let in_standby = |ban| xml(&[ban, ("node 2: n2", "node 2: n2 attributes standby=on")]);
    let shut_down = |ban| {
        with_status(
            &xml(&[ban]),
            "",
            r#"in_ccm="false" crmd="offline" join="down" expected="down""#,
        )
    };
    for [old, new] in [
        [DORMANT_BAN, BAN].map(in_standby),
        [DORMANT_BAN, BAN].map(shut_down),
    ] {
        assert_held_back(&old, "when all nodes are back");
        assert_eq!(diff(&old, &new, "text").code, 1);
        let plan = diff(&old, &new, "pcs").stdout;
        plan.assert_has("with all nodes back: if n1 fails");
    }
}

#[test]
#[ignore = "slow: many combinations"]
fn failover_is_checked_with_the_maintenance_ended() {
    for maintenance in MAINTENANCES {
        assert_held_back(
            &xml(&[maintenance, DORMANT_BAN]),
            "when the maintenance ends",
        );
    }
    let text = diff(&xml(&[MAINTENANCE_MODE]), &xml(&[BAN]), "text").stdout;
    text.assert_has("  if n1 fails");
}

/// Compares two clusters that have the same `corosync.conf`.
fn diff_with_votes([old, new]: [String; 2], corosync: &str) -> String {
    let sandbox = Sandbox::new(&[]);
    sandbox.write("old/cib.xml", old);
    sandbox.write("old/corosync.conf", corosync);
    sandbox.write("new.xml", new);
    sandbox
        .run(&["diff", "--format", "json", "old", "new.xml"])
        .stdout
}

#[test]
fn node_that_corosync_lacks_does_not_come_back() {
    let nodes = ("node 2: n2", "node 2: n2 attributes standby=on\nnode 3: n3");
    let sides = [DORMANT_BAN, BAN]
        .map(|ban| with_status(&xml(&[nodes, ban, ("clone-max=2 ", "")]), "", ONLINE));
    let text = diff_with_votes(sides, COROSYNC);
    text.assert_has("with all nodes back: if n1 fails");
}

#[test]
fn quorum_is_counted_without_the_offline_nodes() {
    let corosync =
        "totem {\nversion: 2\n}\nquorum {\nprovider: corosync_votequorum\nexpected_votes: 3\n}\n";
    let sides = ["ignore", "stop"].map(|policy| {
        let option = format!("no-quorum-policy={policy} stonith-timeout");
        xml(&[
            ("node 2: n2", "node 2: n2\nnode 3: n3"),
            ("stonith-timeout", &option),
        ])
    });
    diff_with_votes(sides.clone(), corosync).assert_lacks("has no quorum");
    let text = diff_with_votes(sides.map(|cib| with_status(&cib, "", ONLINE)), corosync);
    text.assert_has("has no quorum without `n3`");
}
