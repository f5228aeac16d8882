//! A harmful patch is withheld, because a pipe applies it before anyone reads the warning.

use cib_tests::text::Assertions as _;

use crate::support::sandbox::{RunOutput, Sandbox};

const OLD: &str = r#"<cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="9" num_updates="0" have-quorum="1">
<configuration>
<crm_config><cluster_property_set id="options"><nvpair id="on" name="stonith-enabled" value="true"/></cluster_property_set></crm_config>
<nodes><node id="1" uname="ash"/><node id="2" uname="elm"/></nodes>
<resources>
<primitive id="power" class="stonith" type="fence_apc"><instance_attributes id="power-params">
  <nvpair id="power-ip" name="ip" value="192.0.2.9"/><nvpair id="power-user" name="username" value="ha"/>
  <nvpair id="power-script" name="password_script" value="/bin/secret"/>
  <nvpair id="power-map" name="pcmk_host_map" value="ash:1;elm:2"/>
</instance_attributes></primitive>
<primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
  <instance_attributes id="vip-params"><nvpair id="vip-ip" name="ip" value="192.0.2.10"/></instance_attributes>
  <meta_attributes id="vip-meta"><nvpair id="vip-role" name="target-role" value="Started"/></meta_attributes>
</primitive>
</resources>
<constraints/>
</configuration>
<status>
<node_state id="1" uname="ash" in_ccm="true" crmd="online" join="member" expected="member"/>
<node_state id="2" uname="elm" in_ccm="true" crmd="online" join="member" expected="member"/>
</status></cib>"#;

type Edit<'a> = (&'a str, &'a str);

const RESTART: Edit<'_> = ("192.0.2.10", "192.0.2.11");
const NO_FENCING: Edit<'_> = (r#"enabled" value="true""#, r#"enabled" value="false""#);
const LOST_NODE: Edit<'_> = (
    r#"elm" in_ccm="true" crmd="online" join="member""#,
    r#"elm" in_ccm="false" crmd="offline" join="down""#,
);
const NO_QUORUM: Edit<'_> = (r#"have-quorum="1""#, r#"have-quorum="0""#);

fn edited(text: &str, edits: &[Edit<'_>]) -> String {
    edits.iter().fold(text.to_owned(), |text, (from, to)| {
        text.assert_has(from);
        text.replace(from, to)
    })
}

fn plan(old: &str, edits: &[Edit<'_>], arguments: &str) -> RunOutput {
    let new = edited(old, edits);
    let sandbox = Sandbox::new(&[("old", old.as_bytes()), ("new", new.as_bytes())]);
    let command = format!("diff old new {arguments}");
    let ran = sandbox.run(&command.split(' ').collect::<Vec<_>>());
    assert!(
        ran.code == 0 || sandbox.names() == ["new", "old"],
        "{ran:?}"
    );
    ran
}

#[track_caller]
fn assert_written(old: &str, edits: &[Edit<'_>], arguments: &str, code: i32) {
    let ran = plan(old, edits, format!("--format=patch {arguments}").trim());
    assert!(ran.code == code && ran.stdout.contains("<diff"), "{ran:?}");
}

#[track_caller]
fn assert_withheld(old: &str, edits: &[Edit<'_>], harm: &str) {
    for arguments in ["", "--exit-zero", "--fail-on=change", "-o patch.xml"] {
        let ran = plan(old, edits, format!("--format=patch {arguments}").trim());
        assert_eq!((ran.code, &*ran.stdout), (1, ""), "{ran:?}");
        let last = ran.stderr.lines().last().unwrap_or_default();
        assert!(
            last.contains(harm) && last.contains("`--fail-on never`"),
            "{ran:?}"
        );
    }
    assert_written(old, edits, "--fail-on=never", 0);
    let script = plan(old, edits, "--format=pcs");
    assert_eq!(script.code, 0, "{script:?}");
    script.assert_stdout_has("pcs");
}

#[test]
fn withholds_outage_and_lost_fencing() {
    let bans = r#"<constraints><rsc_location id="l1" rsc="vip" node="ash" score="-INFINITY"/>
        <rsc_location id="l2" rsc="vip" node="elm" score="-INFINITY"/></constraints>"#;
    assert_withheld(OLD, &[("<constraints/>", bans)], "vip runs nowhere");
    assert_withheld(OLD, &[NO_FENCING], "can no longer be fenced");
}

#[test]
fn withholds_fencing_of_a_node() {
    let old = edited(OLD, &[LOST_NODE]);
    assert_withheld(
        &old,
        &[("192.0.2.9", "192.0.2.7")],
        "the fencing of elm is pending",
    );
}

#[test]
fn refused_plan_stays_refused() {
    let old = edited(OLD, &[NO_FENCING, LOST_NODE]);
    let ran = plan(
        &old,
        &[(NO_FENCING.1, NO_FENCING.0)],
        "--format=patch --fail-on=never",
    );
    assert_eq!((ran.code, &*ran.stdout), (2, ""), "{ran:?}");
}

#[test]
fn withholds_change_without_quorum() {
    let old = edited(OLD, &[NO_QUORUM, LOST_NODE]);
    assert_withheld(&old, &[RESTART], "`elm` is missing");
    let unchanged = plan(&old, &[], "--format=patch");
    assert_eq!(unchanged.code, 0, "{unchanged:?}");
}

#[test]
fn other_gates_warn_of_a_side_without_quorum() {
    let limit = (
        "</cluster_property_set>",
        r#"<nvpair id="limit" name="batch-limit" value="9"/></cluster_property_set>"#,
    );
    for (state, warns) in [(&[NO_QUORUM, LOST_NODE][..], true), (&[LOST_NODE], false)] {
        let old = edited(OLD, state);
        let new = edited(&old, &[limit]);
        let sandbox = Sandbox::new(&[("old", old.as_bytes()), ("new", new.as_bytes())]);
        for command in [
            "diff old new",
            "diff --format=json old new",
            "diff --format=pcs old new",
            "--format=markdown --baseline old new",
        ] {
            let ran = sandbox.run(&command.split(' ').collect::<Vec<_>>());
            let has_warning = ran
                .stdout
                .contains("this side of the cluster has no quorum");
            assert_eq!((ran.code, has_warning), (0, warns), "{command}: {ran:?}");
        }
        sandbox
            .run(&["diff", "old", "old"])
            .assert_stdout_lacks("quorum");
    }
}

const BAD_ADDRESS: Edit<'_> = ("192.0.2.10", "192.0.2.800");

#[test]
fn withholds_new_error() {
    assert_withheld(OLD, &[BAD_ADDRESS], "[agent-requirement-unmet]");
    assert_withheld(
        &edited(OLD, &[BAD_ADDRESS]),
        &[("2.800", "2.900")],
        "`192.0.2.900`",
    );
}

#[test]
fn writes_patch_with_older_or_accepted_error() {
    assert_written(
        &edited(OLD, &[BAD_ADDRESS]),
        &[("Started", "Stopped")],
        "",
        0,
    );
    let allow = (
        r#"<primitive id="vip""#,
        r#"<!-- cib-lint: allow(agent-requirement-unmet) a test --><primitive id="vip""#,
    );
    assert_written(OLD, &[BAD_ADDRESS, allow], "", 0);

    let command = "pcs resource create second ocf:heartbeat:IPaddr2 ip=192.0.2.800\n";
    for (comment, code) in [
        ("", 1),
        ("# cib-lint: allow(agent-requirement-unmet) a test\n", 0),
    ] {
        let script = format!("{comment}{command}");
        let sandbox = Sandbox::new(&[("old", OLD.as_bytes()), ("add.sh", script.as_bytes())]);
        let ran = sandbox.run(&["diff", "--format=patch", "old", "add.sh"]);
        assert_eq!(ran.code, code, "{ran:?}");
    }
}

#[test]
fn warning_counts_as_an_error_only_if_its_consequence_is_new() {
    let other_name = ("elm:2", "elm.example.com:2");
    assert_withheld(OLD, &[other_name], "[fence-target-unknown]");
    assert_written(
        &edited(OLD, &[(";elm:2", "")]),
        &[("ash:1", "ash:1;elm.example.com:2")],
        "",
        0,
    );
}

#[test]
fn patch_and_baseline_agree_on_the_settings() {
    let password = ("password_script", "password");
    let standby = (
        r#"uname="elm"/>"#,
        r#"uname="elm"><instance_attributes id="elm"><nvpair id="elm-standby" name="standby" value="on"/></instance_attributes></node>"#,
    );
    for (edit, settings, code) in [
        (BAD_ADDRESS, "", 1),
        (
            BAD_ADDRESS,
            "[[allow]]\nrule = 'agent-requirement-unmet'\nsubject = 'vip'\nreason = 'a test'",
            0,
        ),
        (
            BAD_ADDRESS,
            "[severity]\nagent-requirement-unmet = 'warning'",
            0,
        ),
        (password, "", 0),
        (standby, "", 0),
        (standby, "[severity]\nnode-in-standby = 'error'", 1),
    ] {
        let new = edited(OLD, &[edit]);
        let sandbox = Sandbox::new(&[
            ("old", OLD.as_bytes()),
            ("new", new.as_bytes()),
            ("cib-lint.toml", settings.as_bytes()),
        ]);
        let patch = sandbox.run(&["diff", "--format=patch", "old", "new"]);
        let review = sandbox.run(&["--fail-on=error", "--baseline", "old", "new"]);
        assert_eq!(
            [patch.code, review.code],
            [code; 2],
            "{settings}: {patch:?} {review:?}"
        );
    }
}

#[test]
fn writes_patch_that_may_switch_another_machine() {
    let switch = r#"<nvpair id="power-switch" name="switch" value="2"/><nvpair id="power-map""#;
    assert_written(OLD, &[(r#"<nvpair id="power-map""#, switch)], "", 0);
    let jump = (
        r#"<nvpair id="power-map""#,
        r#"<nvpair id="power-ssh" name="ssh_options" value="-J gate"/><nvpair id="power-map""#,
    );
    plan(OLD, &[jump], "--format=text").assert_stdout_has("may be fenced through another machine");
    assert_written(OLD, &[jump], "", 0);
}

#[test]
fn withholds_machine_of_another_node() {
    assert_withheld(
        OLD,
        &[("ash:1;elm:2", "ash:2;elm:1")],
        "outlet `2` on `192.0.2.9`",
    );
    assert_written(OLD, &[("ash:1;elm:2", "ash:3;elm:2")], "", 0);

    let board = |node: &str, port: &str| {
        format!(
            r#"<primitive id="{node}-bmc" class="stonith" type="fence_ipmilan"><instance_attributes id="{node}-params">
            <nvpair id="{node}-ip" name="ip" value="192.0.2.8"/><nvpair id="{node}-port" name="ipport" value="{port}"/>
            <nvpair id="{node}-list" name="pcmk_host_list" value="{node}"/></instance_attributes></primitive>"#
        )
    };
    let boards = board("ash", "6231") + &board("elm", "6232") + "</resources>";
    let old = edited(OLD, &[("</resources>", &boards)]);
    assert_withheld(
        &old,
        &[("6232", "6233"), ("6231", "6232")],
        "BMC `192.0.2.8`",
    );
    assert_written(&old, &[("6232", "6233")], "", 0);
}

#[test]
fn writes_intended_restarts_stops_and_new_warnings() {
    let password = ("password_script", "password");
    for edit in [RESTART, ("Started", "Stopped"), password] {
        assert_written(OLD, &[edit], "", 0);
    }
}

#[test]
fn writes_change_that_cannot_be_predicted() {
    let group = r#"<group id="g"><meta_attributes id="g-meta"><nvpair id="g-o" name="ordered" value="false"/></meta_attributes>
        <primitive id="web" class="systemd" type="web"/></group></resources>"#;
    let old = edited(OLD, &[("</resources>", group)]);
    assert_written(&old, &[RESTART], "", 0);
    let ran = plan(&old, &[RESTART], "--format=patch --fail-on=unknown");
    assert_eq!((ran.code, &*ran.stdout), (1, ""), "{ran:?}");
}

#[test]
fn explicit_gate_withholds_patch_except_for_change() {
    let ran = plan(
        OLD,
        &[("Started", "Stopped")],
        "--format=patch --fail-on=disruption",
    );
    assert_eq!((ran.code, &*ran.stdout), (1, ""), "{ran:?}");
    assert_written(OLD, &[RESTART], "--fail-on=change", 1);
    assert_written(OLD, &[RESTART], "--fail-on=regression", 0);
}

#[test]
fn patch_notes_an_outdated_file() {
    let note = "exported at version 0.7";
    let older = (r#" epoch="9""#, r#" epoch="7""#);
    plan(OLD, &[RESTART, older], "--format=patch").assert_stderr_has(note);
    plan(OLD, &[RESTART], "--format=patch").assert_stderr_lacks("exported");
}

/// The CIB of a node that has just started has no node states, and its old `have-quorum`.
#[test]
fn running_votes_show_missing_quorum_before_the_status() {
    let (configuration, _) = OLD.split_once("<status>").unwrap();
    let old = format!("{configuration}<status/></cib>");
    let new = edited(&old, &[RESTART]);
    for (flag, code) in [("", 1), ("Quorate", 0)] {
        let votes = format!(
            "Quorum information\nExpected votes: 2\nHighest expected: 2\nFlags: 2Node {flag} WaitForAll\n\n\
             Membership information\nNodeid Votes Name\n1 1 192.0.2.1 (local)\n"
        );
        let sandbox = Sandbox::new(&[
            ("old/cib.xml", old.as_bytes()),
            ("old/corosync-quorumtool.txt", votes.as_bytes()),
            ("new.xml", new.as_bytes()),
        ]);
        let ran = sandbox.run(&["diff", "--format=patch", "old", "new.xml"]);
        assert_eq!(ran.code, code, "{ran:?}");
        assert_eq!(
            ran.stderr.contains(", and `elm` is missing"),
            code == 1,
            "{ran:?}"
        );
    }
}
