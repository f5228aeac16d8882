//! Runs plans for chosen changes with the real pcs and crm, and makes these fail at each command.

use std::fs;

use cib_model::diff::changes_between;
use cib_model::plan::{Plan, PlanFormat, PlanOptions};
use cib_model::{Cluster, SourceFile, parse};
use cib_tests::cib_file::CibFile;
use cib_tests::run::Invocation;
use cib_tests::skip;
use cib_tests::tools::Tool;

use super::script;

const OLD: &str = r#"<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" admin_epoch="0" epoch="7" num_updates="0">
<configuration><crm_config/><nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes><resources>
<primitive id="fence" class="stonith" type="fence_virsh"><instance_attributes id="fence-p">
 <nvpair id="fence-ip" name="ip" value="192.0.2.1"/><nvpair id="fence-u" name="username" value="root"/>
 <nvpair id="fence-s" name="password" value="Kq81zzp"/></instance_attributes></primitive>
<primitive id="db" class="ocf" provider="pacemaker" type="Dummy"><operations><op id="db-m" name="monitor" interval="10s"/></operations></primitive>
<primitive id="shop" class="ocf" provider="pacemaker" type="Dummy"><instance_attributes id="s-p"><nvpair id="s-f" name="fake" value="one"/></instance_attributes>
 <operations><op id="s-m" name="monitor" interval="11s"/></operations></primitive>
<primitive id="blog" class="ocf" provider="pacemaker" type="Dummy"><operations><op id="blog-m" name="monitor" interval="12s"/></operations></primitive>
<clone id="data"><meta_attributes id="data-m"><nvpair id="data-p" name="promotable" value="true"/></meta_attributes>
 <primitive id="replica" class="ocf" provider="pacemaker" type="Stateful"/></clone>
</resources><constraints><rsc_colocation id="near" rsc="blog" with-rsc="data" score="10"/></constraints>
</configuration><status/></cib>"#;

const END: &str = "</constraints>";
/// Ten changes, each as replacements in [`OLD`]. The first three take two steps.
const CHANGES: [&[(&str, &str)]; 10] = [
    &[(r#""shop""#, r#""store""#)],
    &[(r#""db""#, r#""base""#), (r#""one""#, r#""two""#)],
    &[
        (r#""shop""#, r#""store""#),
        (
            END,
            r#"<rsc_order id="o" first="db" then="apps"/></constraints><tags><tag id="apps"><obj_ref id="store"/></tag></tags>"#,
        ),
    ],
    &[(r#""one""#, r#""two""#), ("192.0.2.1", "192.0.2.2")],
    &[
        ("10s", "15s"),
        (r#"score="10""#, r#"with-rsc-role="Promoted" score="10""#),
    ],
    &[(
        END,
        r#"<rsc_location id="l" rsc="data" role="Promoted" node="n1" score="5"/><rsc_order id="o" first="data" first-action="promote" then="db"/></constraints>"#,
    )],
    &[
        (
            "<crm_config/>",
            r#"<crm_config><cluster_property_set id="cib-bootstrap-options"><nvpair id="b" name="batch-limit" value="5"/></cluster_property_set></crm_config>"#,
        ),
        (
            END,
            r#"</constraints><rsc_defaults><meta_attributes id="d"><nvpair id="d-s" name="resource-stickiness" value="1"/></meta_attributes></rsc_defaults>"#,
        ),
    ],
    &[(
        r#""Kq81zzp"/></instance_attributes>"#,
        r#""Kq81zzp"/><nvpair id="fence-d" name="pcmk_delay_max" value="5s"/></instance_attributes><operations><op id="fence-t" name="start" interval="0" timeout="40s"/></operations>"#,
    )],
    &[(
        r#""fence" class="stonith" type="fence_virsh""#,
        r#""other" class="stonith" type="fence_ipmilan""#,
    )],
    &[(
        "</resources>",
        r#"<primitive id="far" class="ocf" provider="pacemaker" type="remote"/></resources>"#,
    )],
];

/// Constraints and alerts, each with a part of its definition for crm.
const DEFINITIONS: [(&str, &str); 12] = [
    (
        r#"<rsc_ticket id="c1" rsc="data" rsc-role="Promoted" ticket="site-a" loss-policy="demote"/>"#,
        "rsc_ticket c1 site-a: data:Promoted loss-policy=demote",
    ),
    (
        r#"<rsc_ticket id="c2" ticket="site-b"><resource_set id="c2-s"><resource_ref id="db"/></resource_set></rsc_ticket>"#,
        "site-b: ( db sequential=true )",
    ),
    (
        r#"<rsc_order id="c3" kind="Optional"><resource_set id="c3-a"><resource_ref id="db"/><resource_ref id="shop"/></resource_set><resource_set id="c3-b"><resource_ref id="blog"/></resource_set><resource_set id="c3-c" sequential="false" require-all="false" action="promote"><resource_ref id="data"/></resource_set></rsc_order>"#,
        "db shop ( blog sequential=true ) [ data:promote ]",
    ),
    (
        r#"<rsc_colocation id="c4" score="5"><resource_set id="c4-s" sequential="false"><resource_ref id="db"/><resource_ref id="shop"/></resource_set></rsc_colocation>"#,
        "colocation c4 5: ( db shop )",
    ),
    (
        r#"<rsc_location id="c5" rsc-pattern="^(db|shop)$" node="n1" score="5"/>"#,
        r#"location c5 "/^(db|shop)$/" 5: n1"#,
    ),
    (
        r#"<rsc_location id="c6" node="n2" score="5"><resource_set id="c6-s"><resource_ref id="db"/><resource_ref id="shop"/><resource_ref id="blog"/></resource_set></rsc_location>"#,
        "{ db shop blog } 5: n2",
    ),
    (
        r#"<rsc_location id="c7" rsc="data"><rule id="c7-r" role="Promoted" score-attribute="pingd"><expression id="c7-e" attribute="pingd" operation="defined"/></rule></rsc_location>"#,
        "rule $role=Promoted pingd: defined pingd",
    ),
    (
        r#"<rsc_location id="c8" rsc="db"><rule id="c8-r" score="5" boolean-op="or"><date_expression id="c8-a" operation="lt" end="2030-01-01 10:00:00Z"/><date_expression id="c8-b" operation="date_spec"><date_spec id="c8-s" hours="9-16"/></date_expression><date_expression id="c8-c" operation="in_range" start="2030-01-01"><duration id="c8-d" months="1"/></date_expression></rule></rsc_location>"#,
        "or date spec hours=9-16 or date in start=2030-01-01 months=1",
    ),
    (
        r#"<rsc_location id="c9" rsc="db"><rule id="c9-r" score="5"><rule id="c9-i" score="0"><expression id="c9-e" attribute="site" operation="eq" value="a"/></rule></rule></rsc_location>"#,
        r#"xml <rsc_location id="c9""#,
    ),
    (
        r#"<rsc_colocation id="c10" rsc="shop" with-rsc="db" score="5" influence="false"/>"#,
        r#"xml <rsc_colocation id="c10""#,
    ),
    (
        r#"<alert id="a1" path="/bin/true" description="to all"><select><select_fencing/><select_attributes><attribute id="a1-a" name="standby"/></select_attributes></select><meta_attributes id="a1-m"><nvpair id="a1-t" name="timeout" value="9s"/></meta_attributes><recipient id="a1-r" value="root"><instance_attributes id="a1-i"><nvpair id="a1-d" name="debug" value="1"/></instance_attributes></recipient></alert>"#,
        "select fencing attributes { standby }",
    ),
    (
        r#"<alert id="a2" path="/bin/true"><recipient id="a2-r" value="root" description="on call"/></alert>"#,
        r#"xml <alert id="a2""#,
    ),
];

fn plan(new: &str, format: PlanFormat) -> String {
    let mut options = PlanOptions::default();
    options.prune = true;
    let sources = [OLD, new].map(|text| SourceFile::new("cib.xml", text));
    let [old, wanted] = sources.each_ref().map(|source| parse(source).unwrap());
    Plan::new(&old, &wanted, format, &options).unwrap().text
}

/// Runs a plan without `--force`, and asserts that it gives the new configuration.
fn assert_applies(plan: &str, new: &str) {
    let file = CibFile::with(OLD.as_bytes()).unwrap();
    let ran = script(plan, &file).run().unwrap();
    assert_eq!(ran.code, 0, "{ran:?}\n{plan}");
    let sources = [&file.text().unwrap(), new].map(|text| SourceFile::new("cib.xml", text));
    let [result, wanted] = sources.each_ref().map(|source| parse(source).unwrap());
    let left = changes_between(&Cluster::new(&result, None), &Cluster::new(&wanted, None));
    assert_eq!(left, [], "{plan}");
}

#[test]
#[ignore = "crm-pcs: needs crm and pcs"]
fn failure_of_any_command_changes_nothing() {
    if !skip::require(
        "plans whose tool fails",
        &[Tool::Crm, Tool::Pcs, Tool::FenceVirsh],
    ) {
        return;
    }
    let plans = CHANGES
        .iter()
        .flat_map(|edits| [(edits, PlanFormat::Pcs), (edits, PlanFormat::Crm)]);
    let (mut count, mut failures) = (0, 0);
    for (edits, format) in plans {
        let new = edits
            .iter()
            .fold(OLD.to_owned(), |text, (from, to)| text.replace(from, to));
        let plan = plan(&new, format);
        assert_applies(&plan, &new);
        let steps = plan.find("\n# Step").unwrap();
        let end = plan.find("\n# Run this plan").unwrap();
        // The end of a step comes just before its result becomes a patch.
        let starts = ["\n  pcs ", "\n  CIB_file=", "\n}\n"];
        for (at, _) in starts
            .iter()
            .flat_map(|start| plan[steps..end].match_indices(start))
        {
            // The real tool refuses a file that is no CIB.
            let (before, after) = plan.split_at(steps + at);
            let broken = format!("{before}\necho broken >\"$copy\"{after}");
            let (file, folder) = (
                CibFile::with(OLD.as_bytes()).unwrap(),
                tempfile::tempdir().unwrap(),
            );
            let ran = script(&broken, &file)
                .env("TMPDIR", folder.path())
                .run()
                .unwrap();
            assert!(
                ran.code != 0 && ran.stderr.contains("has changed nothing"),
                "{ran:?}"
            );
            assert_eq!(file.text().unwrap(), OLD);
            assert_eq!(fs::read_dir(folder.path()).unwrap().count(), 0);
            failures += 1;
        }
        count += 1;
    }
    println!("{count} plans, {failures} failures");
    assert!(failures >= 2 * count);
}

#[test]
#[ignore = "crm-pcs: needs crm and pcs"]
fn unknown_argument_changes_nothing() {
    if !skip::require("plans with an argument", &[Tool::Crm, Tool::Pcs]) {
        return;
    }
    let new = OLD.replace(r#" score="10""#, r#" score="20""#);
    for format in [PlanFormat::Pcs, PlanFormat::Crm] {
        let plan = plan(&new, format);
        for arguments in [&["--dry-run"][..], &["-f", "a.xml"], &["--force", "-n"]] {
            let file = CibFile::with(OLD.as_bytes()).unwrap();
            let ran = script(&plan, &file).args(arguments).run().unwrap();
            assert_eq!(file.text().unwrap(), OLD, "{arguments:?}");
            assert!(ran.code == 1 && ran.stderr.contains("CIB_file"), "{ran:?}");
        }
        assert_applies(&plan, &new);
    }
}

#[test]
#[ignore = "crm-pcs: needs crm and pcs"]
fn plan_changes_a_shadow_and_keeps_its_status() {
    if !skip::require("plans on a shadow", &[Tool::Crm, Tool::Pcs]) {
        return;
    }
    let old = OLD
        .replacen("<cib ", r#"<cib have-quorum="0" "#, 1)
        .replace(
            "<status/>",
            r#"<status><node_state id="1" uname="n1"/></status>"#,
        );
    for format in [PlanFormat::Pcs, PlanFormat::Crm] {
        let plan = plan(&OLD.replace(r#" score="10""#, r#" score="20""#), format);
        let (file, folder) = (
            CibFile::with(OLD.as_bytes()).unwrap(),
            tempfile::tempdir().unwrap(),
        );
        let shadow = folder.path().join("shadow.next");
        fs::write(&shadow, &old).unwrap();
        let run = script(&plan, &file).env("CIB_shadow", "next");
        let ran = run.env("CIB_shadow_dir", folder.path()).run().unwrap();
        let result = fs::read_to_string(shadow).unwrap();
        assert!(
            ran.code == 0 && result.contains(r#"score="20""#) && result.contains("<node_state"),
            "{ran:?}"
        );
        assert_eq!(file.text().unwrap(), OLD);
    }
}

/// Stand-ins answer for corosync and for the status. That of `cibadmin` uses a file, unless the plan names another.
#[test]
#[ignore = "crm-pcs: needs pcs"]
fn plan_changes_a_running_cluster_only_with_quorum() {
    if !skip::require("plans without quorum", &[Tool::Pcs]) {
        return;
    }
    let plan = plan(
        &OLD.replace(r#" score="10""#, r#" score="20""#),
        PlanFormat::Pcs,
    );
    let stand_ins = r#"cib=$CIB_file; [ -n "${ON_FILE-}" ] || unset CIB_file
        cibadmin() { env CIB_file="${CIB_file:-$cib}" cibadmin "$@"; }
        crm_mon() { :; }
        crm_resource() { :; }
        alias corosync-quorumtool='echo "Quorate:          $QUORATE"'
    "#;
    for (quorate, have_quorum, variable, argument, is_applied) in [
        ("No", 1, "NONE", "", false),
        ("No", 1, "NONE", "--force", false),
        ("No", 0, "NONE", "--missing-nodes-are-off", true),
        ("No", 0, "ON_FILE", "", true),
        ("Yes", 0, "NONE", "", true),
        ("", 0, "NONE", "", false),
        ("", 1, "NONE", "", true),
    ] {
        let old = OLD.replacen("<cib ", &format!(r#"<cib have-quorum="{have_quorum}" "#), 1);
        let file = CibFile::with(old.as_bytes()).unwrap();
        let run = script(&format!("{stand_ins}\n{plan}"), &file).arg(argument);
        let ran = run
            .env("QUORATE", quorate)
            .env(variable, "1")
            .run()
            .unwrap();
        let case = format!("{quorate} {have_quorum} {variable} {argument}: {ran:?}");
        assert_eq!(file.text().unwrap() != old, is_applied, "{case}");
        assert_eq!(ran.code, i32::from(!is_applied), "{case}");
        assert_eq!(
            ran.stderr.contains("--missing-nodes-are-off"),
            !is_applied,
            "{case}"
        );
    }
}

#[test]
#[ignore = "crm-pcs: needs crm"]
fn crm_accepts_tickets_alerts_sets_and_rules() {
    if !skip::require("definitions for crm", &[Tool::Crm, Tool::FenceVirsh]) {
        return;
    }
    let [constraints, alerts] = ["<rsc_", "<alert"].map(|start| {
        let elements = DEFINITIONS.iter().map(|(xml, _)| *xml);
        elements
            .filter(|xml| xml.starts_with(start))
            .collect::<String>()
    });
    let by_node = r##"<instance_attributes id="s-n" score="2"><rule id="s-r" score="INFINITY"><expression id="s-e" attribute="#uname" operation="eq" value="n1"/></rule><nvpair id="s-g" name="fake" value="two"/></instance_attributes><instance_attributes id="s-p">"##;
    let new = OLD
        .replace(END, &format!("{constraints}{END}<alerts>{alerts}</alerts>"))
        .replace(r#"<instance_attributes id="s-p">"#, by_node);
    let plan = plan(&new, PlanFormat::Crm);
    for (_, definition) in DEFINITIONS {
        assert!(
            plan.replace(" \\\n  ", " ").contains(definition),
            "{definition}\n{plan}"
        );
    }
    assert_applies(&plan, &new);
}

#[test]
#[ignore = "crm-pcs: needs crm and pcs"]
fn new_clone_gets_only_its_own_settings() {
    if !skip::require(
        "plans for a new clone",
        &[Tool::Crm, Tool::Pcs, Tool::FenceVirsh],
    ) {
        return;
    }
    let member = r#"<primitive id="cache" class="ocf" provider="pacemaker" type="Dummy"><operations><op id="c-m" name="monitor" interval="10s"/></operations></primitive>"#;
    let limit = r#"<meta_attributes id="c-s"><nvpair id="c-max" name="clone-max" value="1"/></meta_attributes>"#;

    for (settings, format) in [
        ("", PlanFormat::Crm),
        (limit, PlanFormat::Crm),
        ("", PlanFormat::Pcs),
    ] {
        let clone = format!(r#"<clone id="cache-clone">{settings}{member}</clone></resources>"#);
        let new = OLD.replace("</resources>", &clone);
        assert_applies(&plan(&new, format), &new);
    }
}

#[test]
#[ignore = "offline: needs shellcheck"]
fn plans_pass_shellcheck() {
    if !skip::require("the shell code of plans", &[Tool::Shellcheck]) {
        return;
    }
    for format in [PlanFormat::Pcs, PlanFormat::Crm] {
        let plan = plan(&OLD.replace(r#""shop""#, r#""store""#), format);
        let ran = Invocation::new("shellcheck")
            .args(["--severity=warning", "-"])
            .stdin(plan)
            .run()
            .unwrap();
        assert_eq!(ran.code, 0, "{}", ran.stdout);
    }
}
