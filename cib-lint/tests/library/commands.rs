//! Commands in the help of findings. They use the tool that the input was written for, unless another is requested.

use cib_lint::{Config, Linter};
use cib_model::change::{Change, ChangeTarget, Commands};
use cib_model::text::Language;
use cib_model::{Cluster, SourceFile, parse};
use cib_tests::text::Assertions as _;

/// Returns the help text of the rule's first finding.
fn help(rule: &str, text: &str, commands: Option<Language>) -> Option<String> {
    let mut config = Config::default();
    config.rules.retain(|known| known.id == rule);
    config.commands = commands;
    let report = Linter::new(config)
        .review(&[SourceFile::new("text", text)])
        .report;
    report.findings().next()?.help.clone()
}

const XML: &str = r#"<configuration>
  <crm_config>
    <cluster_property_set id="options">
      <nvpair id="o" name="no_quorum-policy" value="freeze"/>
    </cluster_property_set>
  </crm_config>
  <resources>
    <primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
      <instance_attributes id="vip-params">
        <nvpair id="vip-ip" name="ip" value="192.0.2.1"/>
      </instance_attributes>
    </primitive>
    <primitive id="f" class="stonith" type="fence_virsh">
      <instance_attributes id="f-params">
        <nvpair id="f-ip" name="ip" value="h"/>
        <nvpair id="f-ip-2" name="ip" value="i"/>
      </instance_attributes>
      <instance_attributes id="f-more">
        <nvpair id="f-port" name="plug" value="v"/>
      </instance_attributes>
    </primitive>
  </resources>
</configuration>"#;

#[test]
fn help_uses_syntax_of_the_input() {
    let rule = "resource-without-monitor";
    let add = "add a recurring monitor to `vip`:";
    let crm = "primitive vip IPaddr2 params ip=192.0.2.1\n";
    let by_crm = format!("{add}\n`crm configure monitor vip 10s:20s`");
    assert_eq!(help(rule, crm, None).as_ref(), Some(&by_crm));
    let pcs = "Resources:
  Resource: vip (class=ocf provider=heartbeat type=IPaddr2)
    Attributes: vip-params
      ip=192.0.2.1
";
    let by_pcs = format!("{add}\n`pcs resource op add vip monitor interval=10s timeout=20s`");
    assert_eq!(help(rule, pcs, None).as_ref(), Some(&by_pcs));
    let element = format!("{add} `<op name=\"monitor\" interval=\"10s\" timeout=\"20s\" .../>`");
    assert_eq!(help(rule, XML, None).as_ref(), Some(&element));
    for (text, language, expected) in [
        (XML, Language::Crm, &by_crm),
        (XML, Language::Pcs, &by_pcs),
        (crm, Language::Pcs, &by_pcs),
        (pcs, Language::Xml, &element),
    ] {
        assert_eq!(help(rule, text, Some(language)).as_ref(), Some(expected));
    }
}

#[test]
fn xml_fix_is_also_offered_as_command() {
    let by_pcs = help("option-misspelt", XML, Some(Language::Pcs)).unwrap_or_default();
    let expected =
        "\n`pcs property set no-quorum-policy=freeze && pcs property unset no_quorum-policy`";
    by_pcs.assert_ends(expected);
}

#[test]
fn no_command_is_offered_for_a_secret() {
    let text = "primitive f stonith:fence_ipmilan params ip=192.0.2.1 pasword=hunter2\n";
    for language in [Language::Crm, Language::Pcs] {
        let help = help("parameter-unknown", text, Some(language)).expect("a finding");
        help.assert_lacks("\n");
    }
}

#[test]
fn advises_only_agents_that_the_release_has() {
    let advice = |version: &str| {
        let text = format!("primitive vg ocf:heartbeat:LVM\nproperty dc-version={version}\n");
        help("agent-replaced", &text, None).unwrap_or_default()
    };
    assert_eq!(advice("1.1.12"), "");
    assert_eq!(
        advice("2.0.5"),
        "switch `vg` to `ocf:heartbeat:LVM-activate`"
    );
}

#[test]
fn commands_are_safe_to_copy() {
    let source = SourceFile::new("cib.xml", XML);
    let parsed = parse(&source).expect("this is XML");
    let cluster = Cluster::new(&parsed, None);
    let device = || ChangeTarget::Parameters("f".to_owned());
    let resource = || ChangeTarget::Parameters("vip".to_owned());
    for (change, by_crm, by_pcs) in [
        (
            Change::set(resource(), "nic", "a b$c"),
            Some("crm resource param vip set nic 'a b$c'"),
            Some("pcs resource update vip 'nic=a b$c'"),
        ),
        (
            Change::set(device(), "password", "hunter2"),
            Some("crm resource param f set password PASSWORD"),
            Some("pcs stonith update f password=PASSWORD"),
        ),
        // The value was masked in the input.
        (Change::set(resource(), "nic", "****"), None, None),
        (Change::set(resource(), "nic", "a`b"), None, None),
        (Change::set(resource(), "nic", "a\nb"), None, None),
        (Change::set(resource(), "nic", "a\u{202e}b"), None, None),
        (Change::set(resource(), "nic", ""), None, None),
        // crmsh would reject or alter these values.
        (
            Change::set(resource(), "nic", r"a\b"),
            None,
            Some(r"pcs resource update vip 'nic=a\b'"),
        ),
        (
            Change::set(resource(), "nic", "it's"),
            None,
            Some(r"pcs resource update vip 'nic=it'\''s'"),
        ),
        // A parameter that is repeated in a set, one in the second set, and one that does not exist.
        (Change::set(device(), "ip", "i"), None, None),
        (Change::unset(device(), "plug"), None, None),
        (Change::unset(resource(), "nic"), None, None),
        (
            Change::unset(ChangeTarget::Parameters("x".to_owned()), "nic"),
            None,
            None,
        ),
    ] {
        let command =
            |language| Commands::new(&cluster, language).of(std::slice::from_ref(&change));
        assert_eq!(command(Language::Crm).as_deref(), by_crm, "{change:?}");
        assert_eq!(command(Language::Pcs).as_deref(), by_pcs, "{change:?}");
        assert_eq!(command(Language::Xml), None, "{change:?}");
    }
}

#[test]
fn cluster_with_sbd_gets_no_command_for_ipmi() {
    for (rule, is_enabled) in [("no-fence-device", true), ("fencing-disabled", false)] {
        for has_sbd in [true, false] {
            let text = format!(
                "node 1: n1\nnode 2: n2\nprimitive d ocf:pacemaker:Dummy\n\
                 property cib-bootstrap-options: dc-version=2.1.5 have-watchdog={has_sbd} stonith-enabled={is_enabled}\n"
            );
            let help = help(rule, &text, None).unwrap();
            assert_eq!(help.contains("fence_ipmilan"), !has_sbd, "{help}");
        }
    }
}
