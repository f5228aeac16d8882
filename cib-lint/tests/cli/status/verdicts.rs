//! An all-clear means that the services run, and would after the failure of a node.

use super::{edited, fixture, run, with_constraints, with_option};
use crate::support::sandbox::{RunOutput, Sandbox};

const SCORE: &str = r#"name="master-db" value="-INFINITY""#;
const DRBD: &str = r##"<rsc_location id="drbd-fence-by-handler-r0-db-clone" rsc="db-clone"><rule id="r" role="Promoted" score="-INFINITY"><expression id="e" attribute="#uname" operation="ne" value="n1"/></rule></rsc_location>"##;

fn state(name: &str) -> String {
    fixture(&format!("verdicts/{name}"))
}

/// Returns a database and its address on `n1`, with this attribute on the replica's node `n2`.
fn with_replica(attribute: &str) -> String {
    edited(&state("replica-out-of-sync"), SCORE, attribute)
}

fn healthy() -> String {
    with_replica(r#"name="master-db" value="100""#)
}

#[track_caller]
pub(crate) fn assert_says(result: &RunOutput, code: i32, text: &str) {
    let words = result
        .stdout
        .split_whitespace()
        .collect::<Vec<_>>()
        .join(" ");
    assert!(
        result.code == code && words.contains(text),
        "{text}: {}\n{}{}",
        result.code,
        result.stdout,
        result.stderr
    );
}

fn gate(cib: &str, script: &str) -> RunOutput {
    Sandbox::new(&[("old", cib.as_bytes()), ("new.sh", script.as_bytes())]).run(&[
        "diff",
        "--fail-on",
        "regression",
        "old",
        "new.sh",
    ])
}

#[test]
fn monitoring_names_what_prevents_a_takeover() {
    let expired = r##"<rsc_location id="cli-ban-vip-on-n2" rsc="vip"><rule id="r" score="-INFINITY"><expression id="e" attribute="#uname" operation="eq" value="n2"/><date_expression id="d" operation="lt" end="2020-01-01"/></rule></rsc_location>"##;
    let pin =
        r#"<rsc_location id="pin" rsc="db-clone" node="n2" role="Promoted" score="-INFINITY"/>"#;
    let red = with_option(
        &with_replica(r##"name="#health-disk" value="red""##),
        "node-health-strategy",
        "migrate-on-red",
    );
    for (cib, code, text) in [
        (healthy(), 0, "OK"),
        (with_constraints(&healthy(), expired), 0, "OK"),
        (
            with_constraints(&healthy(), pin),
            0,
            "no other node for 2 services",
        ),
        (
            edited(
                &healthy(),
                r#"with-rsc-role="Promoted" score="INFINITY""#,
                r#"with-rsc-role="Promoted" score="-INFINITY""#,
            ),
            1,
            "vip cannot run anywhere",
        ),
        (
            edited(&state("hana-out-of-sync"), "-INFINITY", "100"),
            1,
            "SFAIL",
        ),
        (
            state("replica-out-of-sync"),
            1,
            "no takeover: the agent does not allow promotion on n2",
        ),
        (
            with_replica(r#"name="other" value="1""#),
            1,
            "if n1 fails, db cannot be promoted",
        ),
        (
            state("hana-out-of-sync"),
            1,
            "no takeover: the replica on prdhana02 is not in sync (SFAIL)",
        ),
        (
            with_constraints(&healthy(), DRBD),
            1,
            "must stay until a resync",
        ),
        (state("failure-ignored"), 1, "on-fail=ignore"),
        (state("standby-on-fail"), 1, "nodes_unavailable=1"),
        (red, 1, "nodes_unavailable=1"),
        (state("promoted-twice"), 2, "promoted on n1 and n2"),
        (state("no-recovery"), 2, "ban"),
        (state("ping-disabled"), 2, "is disabled"),
        (state("unprobed"), 3, "is not known"),
    ] {
        assert_says(&run(&cib, &["--format", "nagios"]), code, text);
    }
}

#[test]
fn outage_is_a_regression_unless_it_is_requested() {
    assert_says(
        &gate(&healthy(), "pcs resource disable vip"),
        0,
        "Afterwards: vip runs nowhere, as requested",
    );
    assert_says(
        &gate(&healthy(), "pcs resource disable db-clone"),
        1,
        "Afterwards: vip runs nowhere, as a side effect",
    );
    let standby = gate(&state("hana-out-of-sync"), "crm node standby prdhana01");
    assert_says(
        &standby,
        1,
        "Afterwards: rsc_SAPHana_PRD_HDB00 is promoted nowhere",
    );
    assert!(
        standby.stdout.find("  demote ").unwrap() < standby.stdout.find("  stop ").unwrap(),
        "{}",
        standby.stdout
    );
    let unprotected = gate(
        &with_constraints(&healthy(), DRBD),
        "pcs constraint remove drbd-fence-by-handler-r0-db-clone",
    );
    assert_says(&unprotected, 1, "outdated data can be promoted");
}

#[test]
fn changes_and_suggestions_respect_lost_quorum() {
    let cib = state("quorum-ignored");
    assert_says(
        &gate(&cib, "pcs property unset no-quorum-policy"),
        1,
        "vip runs nowhere",
    );
    let lint = Sandbox::new(&[("cib.xml", cib.as_bytes())]).run(&[
        "--exit-zero",
        "--format",
        "text",
        "--commands",
        "pcs",
        "cib.xml",
    ]);
    assert_says(&lint, 0, "would leave `vip` running nowhere");
}

#[test]
fn drill_counts_the_votes() {
    let cib = healthy();
    for (option, code, text) in [
        ("two_node: 1", 0, "db is promoted on n2"),
        ("", 1, "QUORUM"),
    ] {
        let nodes = [1, 2]
            .map(|id| format!("node {{\nring0_addr: 192.0.2.{id}\nnodeid: {id}\n}}\n"))
            .concat();
        let conf = format!(
            "totem {{\nversion: 2\n}}\nnodelist {{\n{nodes}}}\nquorum {{\nprovider: corosync_votequorum\n{option}\n}}\n"
        );
        let sandbox = Sandbox::new(&[
            ("cib.xml", cib.as_bytes()),
            ("corosync.conf", conf.as_bytes()),
        ]);
        let result = sandbox.run(&[
            "drill",
            "--fail-on",
            "outage",
            "--event",
            "n1 fails",
            "cib.xml",
            "corosync.conf",
        ]);
        assert_says(&result, code, text);
        result.assert_stdout_lacks("quorum holds");
    }
}

#[test]
fn drill_knows_the_intent_of_sap_clusters() {
    let drill = |text: &str, event| {
        Sandbox::new(&[("crm.txt", text.as_bytes())]).run(&[
            "drill",
            "--fail-on",
            "harm",
            "--event",
            event,
            "crm.txt",
        ])
    };
    assert_says(
        &drill(
            include_str!("../../status/verdicts/ascs.crm"),
            "s4app01 returns",
        ),
        0,
        "S4P_ERS",
    );
    let hana = include_str!("../../status/verdicts/hana.crm").to_owned()
        + "location cli-prefer-db msl_SAPHana_PRD_HDB00 role=Master inf: prdhana01\n";
    drill(&hana, "rsc_ip_PRD_HDB00 fails").assert_stdout_has("RUNS ON ANOTHER NODE");
}
