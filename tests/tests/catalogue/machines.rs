//! Checks the findings and the verdict for mistakes with the common fence agents, and for their healthy look-alikes.

use std::collections::BTreeSet;
use std::fmt::Write as _;

use cib_lint::fencing::{Coverage, FencingCheck};
use cib_lint::{Config, Linter, Report, Severity};
use cib_model::{SourceFile, facts};
use cib_rules::Category;
use cib_tests::lint::ReportOnly as _;
use cib_tests::text::Assertions as _;
use cib_tests::xml::PrimitiveXml;

/// Rules about the cluster as a whole, or about a consequence.
const IGNORED_RULES: [&str; 3] = [
    "fence-race",
    "fence-shared-hypervisor",
    "node-without-fencing",
];

/// Returns the cluster for the devices of a line in `machines.txt`.
fn document(devices: &str) -> SourceFile {
    let (mut resources, mut bans, mut levels) = (String::new(), String::new(), String::new());
    let mut build = "2.1.5-a3f44794f94";
    for (number, device) in (1..).zip(devices.split(" + ")) {
        let (agent, words) = device.split_once(' ').unwrap();
        let address = format!("192.0.2.{number}");
        let mut id = format!("fence{number}");
        let mut parameters = Vec::new();
        for word in words.split(' ') {
            match word.split_once('=').unwrap() {
                ("id", value) => value.clone_into(&mut id),
                ("build", value) => build = value,
                ("ban", node) => write!(bans, r#"<rsc_location id="ban-{id}" rsc="{id}" node="{node}" score="-INFINITY"/>"#).unwrap(),
                ("level", node) => write!(levels, r#"<fencing-level id="{id}-{node}" target="{node}" index="{number}" devices="{id}"/>"#).unwrap(),
                ("list", value) => parameters.push(("pcmk_host_list", value)),
                ("map", value) => parameters.push(("pcmk_host_map", value)),
                pair => parameters.push(pair),
            }
        }
        add_login(agent, &address, &mut parameters);
        let mut device = PrimitiveXml::new(&id, &format!("stonith:{agent}"));
        if matches!(agent, "fence_mpath" | "fence_scsi") {
            device = device.meta(&[("provides", "unfencing")]);
        }
        let device = device.parameters(&parameters).monitor(r#"interval="60s""#);
        resources += &device.to_string().replace('␣', " ");
    }
    let xml = format!(
        r#"<configuration>
<crm_config><cluster_property_set id="options"><nvpair id="build" name="dc-version" value="{build}"/></cluster_property_set></crm_config>
<nodes><node id="1" uname="db1"/><node id="2" uname="db2"/></nodes>
<resources>{resources}</resources><constraints>{bans}</constraints><fencing-topology>{levels}</fencing-topology>
</configuration>"#
    );
    SourceFile::new("cib.xml", xml)
}

/// Adds the address and the credentials that the agent requires.
fn add_login<'p>(agent: &str, address: &'p str, parameters: &mut Vec<(&'p str, &'p str)>) {
    let Some(agent) = facts::agent(&format!("stonith:{agent}")) else {
        return;
    };
    for (name, value) in [
        ("ip", address),
        ("ipaddr", address),
        ("username", "fence@site"),
        ("userid", "fence"),
        ("password_script", "/etc/password"),
        ("passwd", "****"),
        ("VI_CREDSTORE", "/etc/store.xml"),
    ] {
        let missing = agent.missing(parameters.iter().map(|(name, _)| *name));
        if missing.concat().contains(&name) {
            parameters.push((name, value));
        }
    }
}

fn lint(devices: &str) -> Report {
    Linter::new(Config::default()).report_only(&[document(devices)])
}

#[test]
#[ignore = "slow: many combinations"]
fn reports_rule_and_verdict_of_each_case() {
    let mut unneeded = BTreeSet::from(IGNORED_RULES);
    let mut wrong = Vec::new();
    for line in include_str!("machines.txt").lines() {
        if line.is_empty() || line.starts_with('#') {
            continue;
        }
        let (expected, devices) = line.split_once(" | ").unwrap();
        let fencing = FencingCheck::new(&[document(devices)], &Config::standard())
            .unwrap()
            .report;
        let verdicts = fencing.nodes.iter().map(|node| match node.coverage {
            Coverage::Covered => 'Y',
            Coverage::Undecided => '?',
            _ => 'N',
        });
        let mut rules = BTreeSet::new();
        for finding in lint(devices).findings() {
            if finding.severity > Severity::Info && finding.rule.category != Category::Security {
                rules.insert(finding.rule.id);
            }
        }
        unneeded.retain(|rule| !rules.contains(rule));
        rules.retain(|rule| !IGNORED_RULES.contains(rule));
        let rules = if rules.is_empty() {
            "-".to_owned()
        } else {
            Vec::from_iter(rules).join(",")
        };
        let found = format!("{} {rules}", verdicts.collect::<String>());
        if found != expected {
            wrong.push(format!("{found}, not {line}"));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    assert!(unneeded.is_empty(), "no longer needed: {unneeded:?}");
}

#[test]
fn blames_host_list_if_id_address_and_ban_agree() {
    for list in ["db2", "db1-ipmi"] {
        let report = lint(&format!(
            "fence_ipmilan id=ipmi-db1 ip=db1-ipmi lanplus=1 list={list} ban=db1"
        ));
        let mut findings = report
            .findings()
            .filter(|finding| finding.subject.id == "ipmi-db1");
        let finding = findings.next().unwrap();
        assert!(findings.next().is_none(), "{list}");
        let help = finding.help.as_deref().unwrap();
        help.assert_has("`db1`");
        help.assert_has("`pcmk_host_list`");
        assert_eq!(finding.severity, Severity::Warning);
        assert!(finding.fix.is_none());
    }
}
