//! Promotion scores, and promotions that are missing or in progress.

use cib_tests::text::Assertions as _;

use super::verdicts::assert_says;
use super::{edited, run};
use crate::support::running_cib::running;
use crate::support::sandbox::Sandbox;

const CLONE: &str =
    "primitive db ocf:pacemaker:Stateful\nclone all db meta promotable=true clone-max=2\n";
const BUNDLE: &str = r#"xml <bundle id="all"><podman image="db" promoted-max="1"/><network control-port="3122"/> \
    <meta_attributes id="m"><nvpair id="t" name="container-attribute-target" value="host"/></meta_attributes> \
    <primitive id="db" class="ocf" provider="pacemaker" type="Stateful"/></bundle>
"#;

fn drill_failure_of_n1(cib: &str) -> String {
    Sandbox::new(&[])
        .feed(&["drill", "-", "--event", "n1 fails"], cib.as_bytes())
        .stdout
}

#[test]
fn only_score_in_effect_allows_promotion() {
    let of_clone = |n1| running(CLONE, &[("n1", n1), ("n2", "sbd db")]);
    let of_bundle = |n1, n2| running(BUNDLE, &[("n1", n1), ("n2", n2), ("all-0", "db")]);
    for (cib, has_score) in [
        (of_clone("db master-db=5"), true),
        (of_clone("db master-db="), true),
        (of_clone("db master-db=high"), true),
        (of_clone("db master-db=-1"), false),
        (of_clone("db master-db:1=5"), false),
        (of_bundle("sbd all-podman-0 master-db=5", "all-0"), true),
        (of_bundle("sbd all-podman-0", "all-0 master-db=5"), false),
    ] {
        let text = run(&cib, &[]).stdout;
        assert_eq!(text.contains("allows no promotion"), !has_score, "{text}");
    }
}

#[test]
fn spare_node_does_not_replace_outdated_replica() {
    let services = format!("node 3: n3\n{CLONE}");
    let cib = |n2| {
        running(
            &services,
            &[("n1", "db+ master-db=1001"), ("n2", n2), ("n3", "sbd")],
        )
    };
    let check = |n2| run(&cib(n2), &["--format", "nagios"]);
    assert_says(
        &check("db master-db=1000"),
        0,
        "services_without_failover=0",
    );
    assert_says(&check("db master-db=-1000"), 1, "no takeover");
    assert_says(&check("db"), 1, "no takeover");

    let text = drill_failure_of_n1(&cib("db master-db=-1000"));
    assert_eq!(
        text.matches("an assumed promotion score").count(),
        1,
        "{text}"
    );
}

#[test]
fn promotion_in_progress_is_not_done() {
    let done = running(
        CLONE,
        &[("n1", "db+ master-db=10"), ("n2", "sbd db master-db=5")],
    );
    assert_says(&run(&done, &[]), 0, "no pending actions");

    let begun = edited(
        &done,
        r#""promote" call-id="2" rc-code="0" op-status="0""#,
        r#""promote" call-id="-1" rc-code="193" op-status="-1""#,
    );
    let result = run(&begun, &[]);
    assert_says(&result, 1, "its promotion on n1 is in progress");
    assert_says(&result, 1, "the action promote of db is in progress");
}

#[test]
fn outage_by_drbd_constraint_warns_against_removing_it() {
    let services = format!(
        "{CLONE}location drbd-fence-by-handler-r0-all all rule $role=Promoted -inf: #uname ne n1\n"
    );
    let cib = running(
        &services,
        &[("n1", "standby=on"), ("n2", "sbd db master-db=5")],
    );
    let result = run(&cib, &[]);
    assert_says(&result, 1, "DRBD has marked the data on n2 as outdated");
    assert_says(&result, 1, "must stay until a resync removes it");
}

#[test]
fn dependent_follows_promoted_replica_of_bundle() {
    let services = edited(BUNDLE, "<podman ", r#"<podman replicas="3" "#)
        + "node 3: n3\nprimitive vip ocf:pacemaker:Dummy\ncolocation with-db inf: vip all:Promoted\n";
    let cib = running(
        &services,
        &[
            ("n1", "all-podman-0 all-0 vip master-db=20"),
            ("n2", "all-podman-1 all-1 master-db=10"),
            ("n3", "all-podman-2 all-2 sbd master-db=5"),
            ("all-0", "db+"),
            ("all-1", "db"),
            ("all-2", "db"),
        ],
    );
    let text = drill_failure_of_n1(&cib);
    text.assert_has("which is promoted on n2");
    text.assert_has("the remote node is not connected");
    text.assert_lacks("nowhere");
}

/// Checked with `crm_simulate` of both releases.
#[test]
fn release_decides_which_host_gives_moving_replica_its_score() {
    let services = edited(BUNDLE, "<podman ", r#"<podman replicas="2" "#) + "node 3: n3\n";
    let cib = running(
        &services,
        &[
            ("n1", "all-podman-0 all-0 master-db=20 standby=on"),
            ("n2", "all-podman-1 all-1 master-db=10"),
            ("n3", "sbd"),
            ("all-0", "db+"),
            ("all-1", "db"),
        ],
    );
    for (release, node) in [("2.1.5", "all-0"), ("3.0.0", "all-1")] {
        let text = run(&cib, &["--pacemaker", release]).stdout;
        text.assert_has(&format!("promotes db on {node}"));
    }
}
