//! Suggestions say what they do to the running cluster, and harmful ones have no command.

use cib_tests::text::Assertions as _;
use serde_json::{Value, json};

use crate::support::sandbox::{RunOutput, Sandbox};

const NETMASK: (&str, &str) = (
    "<!--vip-->",
    r#"<nvpair id="mask" name="netmask" value="24"/>"#,
);
const IGNORED_ACTION: (&str, &str) = (
    "<!--fence-->",
    r#"<nvpair id="action" name="action" value="reboot"/>"#,
);
const UNFENCING: (&str, &str) = (
    "<!--fence-meta-->",
    r#"<nvpair id="provides" name="provides" value="unfencing"/>"#,
);

/// A cluster with a group of two services. Its comments mark the places for further settings.
const CIB: &str = r#"<cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0"><configuration>
<crm_config><cluster_property_set id="cib-bootstrap-options"><nvpair id="v" name="dc-version" value="2.1.5"/><!--option--></cluster_property_set></crm_config>
<nodes><node id="1" uname="a"/><node id="2" uname="b"><!--b--></node><node id="3" uname="c"/></nodes>
<resources>
<primitive id="fence" class="stonith" type="fence_xvm">
  <instance_attributes id="f-p"><nvpair id="f-l" name="pcmk_host_list" value="a b c"/><!--fence--></instance_attributes>
  <meta_attributes id="f-m"><!--fence-meta--></meta_attributes>
  <operations><op id="f-o" name="monitor" interval="30s" timeout="60s"/></operations>
</primitive>
<group id="shop"><meta_attributes id="shop-m"><!--shop--></meta_attributes>
<primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
  <instance_attributes id="vip-p"><nvpair id="ip" name="ip" value="192.0.2.10"/><!--vip--></instance_attributes>
  <meta_attributes id="vip-m"><!--vip-meta--></meta_attributes>
  <operations><op id="vip-o" name="monitor" interval="30s" timeout="60s"/></operations>
</primitive>
<primitive id="db" class="systemd" type="postgresql"><operations><op id="db-o" name="monitor" interval="60s" timeout="100s"/></operations></primitive>
</group><!--resource-->
</resources>
<constraints></constraints></configuration><status/></cib>
"#;

fn cib(edits: &[(&str, &str)]) -> String {
    edits.iter().fold(CIB.to_owned(), |text, (old, new)| {
        text.assert_has(old);
        text.replace(old, new)
    })
}

fn run(text: &str, args: &[&str]) -> RunOutput {
    Sandbox::new(&[("cib.xml", text.as_bytes())]).run(&[args, &["cib.xml"]].concat())
}

#[expect(clippy::expect_used, reason = "a helper of the tests")]
fn findings(text: &str, rule: &str, tool: &str) -> Vec<Value> {
    let report: Value =
        serde_json::from_str(&run(text, &["--format", "json", "--commands", tool]).stdout)
            .expect("JSON");
    let findings = report["findings"].as_array().into_iter().flatten();
    findings.filter(|it| it["rule"] == rule).cloned().collect()
}

/// Returns the summary of the effect and the command of a rule's first finding.
fn suggestion(text: &str, rule: &str, tool: &str) -> [String; 2] {
    let finding = &findings(text, rule, tool)[0];
    let command = finding["help"].as_str().and_then(|it| it.split_once('\n'));
    let command = command.map(|(_, command)| command.trim_matches('`'));
    [finding["effect"]["summary"].as_str(), command].map(|it| it.unwrap_or_default().to_owned())
}

#[test]
fn every_format_with_a_command_has_its_effect() {
    let text = cib(&[NETMASK]);
    let terminal = run(
        &text,
        &["--format", "text", "--verbose", "--commands", "pcs"],
    )
    .stdout;
    let expected = "  run: pcs resource update vip cidr_netmask=24 netmask=\n  effect: restarts `vip` and `db`\n";
    terminal.assert_has(expected);
    for format in [
        "json", "sarif", "github", "gitlab", "junit", "markdown", "html",
    ] {
        let output = run(&text, &["--format", format, "--commands", "pcs"]).stdout;
        let output = output.replace("<code>", "`").replace("</code>", "`");
        assert_eq!(
            output.contains("cidr_netmask=24"),
            output.contains("restarts `vip` and `db`"),
            "{format}"
        );
    }
    let effect = &findings(&text, "parameter-deprecated", "crm")[0]["effect"];
    assert_eq!(effect["reason"], Value::Null);
    assert_eq!(
        effect["actions"][1],
        json!({"action": "restart", "resource": "db", "from": "b", "to": "b"})
    );
}

#[test]
fn says_nothing_if_nothing_happens() {
    let stopped = (
        "<!--shop-->",
        r#"<nvpair id="r" name="target-role" value="Stopped"/>"#,
    );
    let text = cib(&[NETMASK, stopped]);
    assert_eq!(suggestion(&text, "parameter-deprecated", "pcs")[0], "");
    assert_eq!(
        suggestion(&text, "resource-stopped", "pcs"),
        [
            "starts `vip` and `db`",
            "pcs resource meta shop target-role="
        ]
    );
}

#[test]
fn announces_restart_after_maintenance() {
    let maintenance = (
        "<!--option-->",
        r#"<nvpair id="m" name="maintenance-mode" value="true"/>"#,
    );
    let [effect, _] = suggestion(&cib(&[NETMASK, maintenance]), "parameter-deprecated", "pcs");
    assert_eq!(effect, "restarts `vip` and `db` when the maintenance ends");
}

#[test]
fn fragment_gets_the_effect_of_the_edit() {
    let text = "primitive vip IPaddr2 params ip=192.0.2.10 netmask=24\n";
    let finding = &findings(text, "parameter-deprecated", "crm")[0];
    assert_eq!(
        finding["effect"]["summary"],
        "restarts `vip`, and what depends on it"
    );
    assert!(finding["effect"]["reason"].is_string());
    assert_eq!(suggestion(text, "resource-without-monitor", "crm")[0], "");
}

/// Returns addresses with a deprecated parameter, each after `comment`.
fn addresses(numbers: std::ops::Range<u8>, comment: &str) -> String {
    let address = |at| {
        format!(
            r#"{comment}<primitive id="r{at}" class="ocf" provider="heartbeat" type="IPaddr2"><instance_attributes id="p{at}">
<nvpair id="i{at}" name="ip" value="192.0.2.{at}"/><nvpair id="n{at}" name="netmask" value="24"/></instance_attributes></primitive>"#
        )
    };
    numbers.map(address).collect::<Vec<_>>().concat()
}

#[test]
fn hidden_findings_leave_the_budget_to_others() {
    let with = |resources: String| cib(&[("<!--resource-->", &resources)]);
    let allow = "<!-- cib-lint: allow(parameter-deprecated) later -->";
    let files = [
        ("old.xml", with(addresses(100..140, ""))),
        ("new.xml", with(addresses(100..141, ""))),
        (
            "allowed.xml",
            with(addresses(100..140, allow) + &addresses(140..141, "")),
        ),
    ];
    let sandbox = Sandbox::new(
        &files
            .each_ref()
            .map(|(name, text)| (*name, text.as_bytes())),
    );
    for args in [&["--baseline", "old.xml", "new.xml"][..], &["allowed.xml"]] {
        let output = sandbox.run(&[&["--format", "json", "--commands", "pcs"], args].concat());
        let report: Value = serde_json::from_str(&output.stdout).expect("JSON");
        let mut found = report["findings"].as_array().into_iter().flatten();
        let finding = found.find(|it| it["rule"] == "parameter-deprecated");
        assert_eq!(
            finding.expect("a finding")["effect"]["summary"],
            "restarts `r140`"
        );
    }
}

#[test]
fn invalid_boolean_counts_as_false() {
    let invalid = (
        "<!--shop-->",
        r#"<nvpair id="m" name="is-managed" value="ture"/>"#,
    );
    let [effect, _] = suggestion(&cib(&[invalid]), "meta-attribute-value-invalid", "pcs");
    assert_eq!(effect, "starts `vip` and `db`");
}

#[test]
fn intended_stop_is_announced() {
    let dormant = (
        "<!--vip-->",
        r#"<nvpair id="r" name="target-role" value="Stopped"/>"#,
    );
    let [effect, command] = suggestion(&cib(&[dormant]), "setting-in-wrong-set", "pcs");
    assert_eq!(effect, "stops `vip` and `db`");
    command.assert_starts("pcs resource meta vip target-role=Stopped");
}

#[test]
fn command_that_stops_a_service_is_withheld() {
    let strategy = (
        "<!--option-->",
        r#"<nvpair id="s" name="placement_strategy" value="balanced"/>"#,
    );
    let demand = (
        r#"<meta_attributes id="vip-m">"#,
        r#"<utilization id="u"><nvpair id="cpu" name="cpu" value="2"/></utilization><meta_attributes id="vip-m">"#,
    );
    let text = cib(&[strategy, demand]);
    let expected = "would leave `vip` and `db` running nowhere, so there is no command";
    assert_eq!(suggestion(&text, "option-misspelt", "pcs"), [expected, ""]);
    assert_eq!(
        findings(&text, "option-misspelt", "crm")[0]["effect"]["withheld"],
        true
    );
}

#[test]
fn command_that_causes_an_error_is_withheld() {
    let misspelt = (
        "<!--option-->",
        r#"<nvpair id="s" name="stonith-enabeld" value="false"/>"#,
    );
    let expected = "would cause a worse problem (`fencing-disabled`), so there is no command";
    assert_eq!(
        suggestion(&cib(&[misspelt]), "option-misspelt", "pcs"),
        [expected, ""]
    );
}

#[test]
fn removal_changes_only_the_named_resource() {
    let outer = (
        "<!--shop-->",
        r#"<nvpair id="m1" name="is-managed" value="false"/>"#,
    );
    let inner = (
        "<!--vip-meta-->",
        r#"<nvpair id="m2" name="is-managed" value="true"/>"#,
    );
    for (tool, command) in [
        ("pcs", "pcs resource meta vip is-managed="),
        ("crm", "crm resource meta vip delete is-managed"),
    ] {
        assert_eq!(
            suggestion(&cib(&[outer, inner]), "outer-setting-overridden", tool)[1],
            command
        );
    }
}

#[test]
fn ending_maintenance_of_an_offline_node_fences_it() {
    let maintenance = (
        "<!--b-->",
        r#"<instance_attributes id="b-p"><nvpair id="b-m" name="maintenance" value="on"/></instance_attributes>"#,
    );
    let status = (
        "<status/>",
        r#"<status><node_state id="1" uname="a" in_ccm="true" crmd="online" join="member" expected="member"/>
<node_state id="3" uname="c" in_ccm="true" crmd="online" join="member" expected="member"/>
<node_state id="2" uname="b" in_ccm="false" crmd="offline" join="down" expected="down"><lrm id="2"><lrm_resources>
<lrm_resource id="vip" class="ocf" provider="heartbeat" type="IPaddr2"><lrm_rsc_op id="vip_last_0" operation="start" call-id="5" rc-code="0" op-status="0" interval="0"/></lrm_resource>
</lrm_resources></lrm></node_state></status>"#,
    );
    let old = cib(&[maintenance, status]);
    let [effect, _] = suggestion(&old, "node-in-maintenance", "pcs");
    effect.assert_starts("fences `b`; starts `vip`");
    let sandbox = Sandbox::new(&[("old.xml", old.as_bytes()), ("new.xml", CIB.as_bytes())]);
    let diff = sandbox.run(&["diff", "old.xml", "new.xml"]).stdout;
    diff.assert_has("Pacemaker fences");
}

#[test]
fn disruptive_safe_fix_needs_unsafe_fixes() {
    let text = cib(&[IGNORED_ACTION, UNFENCING]);
    let sandbox = Sandbox::new(&[
        ("cib.xml", text.as_bytes()),
        ("cib-lint.toml", b"select = ['fence-parameter-ignored']"),
    ]);
    let report = sandbox.run(&["--format", "json", "cib.xml"]).stdout;
    report.assert_has(r#""safety": "unsafe""#);

    let refused = sandbox.run(&["--fix", "cib.xml"]).stderr;
    refused.assert_has(
        "this restarts `vip` and `db`; unfences `a`, `b` and `c`; it needs --unsafe-fixes",
    );
    assert_eq!(sandbox.read("cib.xml"), text);
    sandbox.run(&["--fix", "--unsafe-fixes", "cib.xml"]);
    sandbox.read("cib.xml").assert_lacks("reboot");
}

#[test]
fn diff_ends_with_the_effect_of_all_fixes() {
    let text = cib(&[IGNORED_ACTION, NETMASK]);
    for (args, effect) in [
        (&["--diff"][..], "no services are affected"),
        (
            &["--diff", "--unsafe-fixes", "--select=parameter-deprecated"],
            "this restarts `vip` and `db`",
        ),
    ] {
        let messages = run(&text, args).stderr;
        messages.assert_ends(&format!("cib-lint: cib.xml: {effect}\n"));
    }
}
