//! A help that lets both sides of a split continue begins with working fencing.

use std::collections::BTreeSet;

use cib_lint::{Config, Linter, Safety};
use cib_model::SourceFile;
use cib_rules::{ALL, Area, Example};
use cib_tests::cases::{self, unmark, whole_document};
use cib_tests::lint::ReportOnly as _;
use cib_tests::text::Assertions as _;

use crate::examples::config;
use crate::safe_steps::corosync_conf;

const ENABLE: &str = "first enable fencing with a working device for every node";
const NODES: &str = "node 1: a\nnode 2: b\nproperty cib-bootstrap-options: dc-version=2.1.5";

fn device(node: &str, uri: &str) -> String {
    format!(
        "\nprimitive fence-{node} stonith:external/libvirt params hostlist={node} hypervisor_uri=\"{uri}\"
location ban-{node} fence-{node} -inf: {node}"
    )
}

/// Returns a pair in which `a` has a working device, and `b` one with this URI.
fn pair(uri: &str) -> String {
    format!(
        "{NODES}{}{}",
        device("a", "qemu+ssh://kvm1/system"),
        device("b", uri)
    )
}

fn help(rule: &str, crm: Option<&str>, conf: &str) -> String {
    let mut sources = Vec::from_iter(crm.map(|crm| SourceFile::new("cib.crm", crm)));
    sources.push(SourceFile::new("corosync.conf", conf));
    let report = Linter::new(Config::default()).report_only(&sources);
    let finding = report.findings().find(|finding| finding.rule.id == rule);
    finding.unwrap().help.clone().unwrap()
}

#[test]
fn two_node_comes_after_working_fencing() {
    let for_b = "first make fencing work for `b`; then set `two_node: 1`";
    for (crm, start) in [
        (format!("{NODES} stonith-enabled=false"), ENABLE),
        (
            format!("{NODES}{}", device("a", "qemu+ssh://kvm1/system")),
            for_b,
        ),
        // Only a rule knows that this device asks the guest itself.
        (pair("qemu:///system"), for_b),
    ] {
        let help = help("two-node-missing", Some(&crm), &corosync_conf("", ""));
        help.assert_starts(start);
    }
}

#[test]
fn missing_quorum_alone_needs_no_first_step() {
    let crm = pair("qemu+ssh://kvm2/system");
    let conf = corosync_conf("", "");
    let without_provider = conf.replace("provider: corosync_votequorum", "");
    for conf in [conf, without_provider] {
        let help = help("two-node-missing", Some(&crm), &conf);
        help.assert_starts("set `two_node: 1`");
    }
}

#[test]
fn corosync_conf_alone_gets_a_short_condition() {
    let help = help("two-node-missing", None, &corosync_conf("", ""));
    let start = "first make sure that fencing works; then set `two_node: 1`";
    help.assert_starts(start);
}

#[test]
fn indirect_ways_to_two_node_come_after_fencing() {
    let crm = format!("{NODES} stonith-enabled=false");
    for (rule, quorum, needs_fencing) in [
        ("corosync-setting-unknown", "two_nod: 1", true),
        ("corosync-setting-unknown", "two_nod: 0", false),
        ("corosync-value-refused", "two_node: yes", true),
        (
            "quorum-setting-ignored",
            "two_node: 1\nauto_tie_breaker: 1",
            true,
        ),
        ("wait-for-all-off", "two_node: 1\nwait_for_all: 0", false),
    ] {
        let help = help(rule, Some(&crm), &corosync_conf("", quorum));
        assert_eq!(help.starts_with(ENABLE), needs_fencing, "{help}");
    }
}

/// Returns the files of an example with fencing disabled, or `None` if it decides about fencing itself.
fn without_fencing(example: &Example) -> Option<Vec<SourceFile>> {
    const SET: &str = r#"<crm_config><cluster_property_set id="disabled" score="INFINITY">
<nvpair id="disabled-fencing" name="stonith-enabled" value="false"/></cluster_property_set>"#;
    let xml = match unmark(example.xml).0 {
        xml if xml.is_empty() => "<crm_config/>".to_owned(),
        xml if xml.starts_with('<') => xml,
        _ => return None,
    };
    let xml = whole_document(&xml)
        .0
        .replace("<crm_config/>", "<crm_config></crm_config>")
        .replace(r#"-enabled" value="true""#, r#"-enabled" value="false""#)
        .replace("<crm_config>", SET);

    let mut sources = vec![SourceFile::new("cib.xml", xml)];
    let files = example.texts().filter(|(_, text)| *text != example.xml);
    sources.extend(files.map(|(name, text)| SourceFile::new(name, unmark(text).0)));
    Some(sources)
}

#[test]
#[ignore = "slow: many combinations"]
fn no_example_gets_quorum_before_fencing() {
    const RISKY: [&str; 3] = [
        "`two_node: 1`",
        "set `no-quorum-policy=ignore`",
        "mean `no-quorum-policy=ignore`",
    ];
    let mut advising = BTreeSet::new();
    for rule in ALL {
        let is_selected = matches!(rule.area, Area::Quorum | Area::Corosync)
            || ["sbd", "watchdog", "libvirt", "timeout-chain"]
                .iter()
                .any(|word| rule.id.contains(word));
        for example in cases::all(rule).filter(|_| is_selected) {
            let Some(sources) = without_fencing(example) else {
                continue;
            };
            let report = Linter::new(config(ALL, example)).report_only(&sources);
            for finding in report.findings() {
                let help = finding.help.as_deref().unwrap_or_default();
                if RISKY.iter().any(|advice| help.contains(advice)) {
                    let first_step = help.trim_start_matches("first ");
                    assert!(
                        first_step.starts_with("enable fencing"),
                        "{}: {help}",
                        finding.rule.id
                    );
                    advising.insert(finding.rule.id);
                }
            }
        }
    }
    assert!(advising.len() >= 5, "{advising:?}");
}

#[test]
fn quorum_is_ignored_only_with_working_fencing() {
    let options = "cluster-infrastructure=cman no-quorum-polcy=ignore";
    let device = "primitive f stonith:fence_xvm params pcmk_delay_max=15s pcmk_host_map";
    for (map, has_command) in [("a:vm1;b:vm2", true), ("a:vm1", false)] {
        let crm = format!("{NODES} {options}\n{device}=\"{map}\"\n");
        let help = help(
            "option-misspelt",
            Some(&crm),
            &corosync_conf("", "two_node: 1"),
        );
        assert_eq!(
            help.contains("no-quorum-policy=ignore"),
            has_command,
            "{help}"
        );
        assert_eq!(
            help.starts_with("first make fencing work for `b`"),
            !has_command,
            "{help}"
        );

        let source = SourceFile::new("cib.crm", crm);
        let fixed = Linter::new(Config::default())
            .fix_in_cluster(&source, [], Safety::Unsafe)
            .unwrap();
        assert!(has_command || !fixed.source.text().contains("no-quorum-policy"));
    }
}

/// Returns the file of a pair, with a third node `c`.
fn with_third_node() -> String {
    let third = "nodelist {\nnode {\nname: c\nnodeid: 3\nring0_addr: 192.0.2.13\n}";
    corosync_conf("", "").replace("nodelist {", third)
}

#[test]
fn new_node_gets_its_device_first_and_keeps_it() {
    let before = pair("qemu+ssh://kvm2/system");
    let prepared = before.clone() + &device("c", "qemu+ssh://kvm3/system");
    let conf = with_third_node();
    for (crm, start) in [
        (&before, "add a fence device"),
        (&prepared, "start the cluster"),
    ] {
        let help = help("corosync-node-not-in-cib", Some(crm), &conf);
        help.assert_starts(start);
    }

    for rule in ["fence-target-unknown", "location-node-unknown"] {
        for (conf, is_new) in [(&conf, true), (&corosync_conf("", "two_node: 1"), false)] {
            let help = help(rule, Some(&prepared), conf);
            assert_eq!(
                help.starts_with("keep this if you are adding `c`"),
                is_new,
                "{help}"
            );
        }
    }
}

#[test]
fn removing_a_third_node_needs_fencing_for_the_pair() {
    let unseen = |targets: &str| {
        let online = r#"in_ccm="true" crmd="online" join="member" expected="member""#;
        let cib = format!(
            r#"<cib have-quorum="1"><configuration><crm_config/><constraints/>
<nodes><node id="1" uname="a"/><node id="2" uname="b"/><node id="3" uname="c"/></nodes>
<resources><primitive id="xvm" class="stonith" type="fence_xvm"><instance_attributes id="set">
<nvpair id="list" name="pcmk_host_list" value="{targets}"/></instance_attributes></primitive></resources></configuration>
<status><node_state id="1" uname="a" {online}/><node_state id="2" uname="b" {online}/></status></cib>"#
        );
        let sources = [
            SourceFile::new("cib.xml", cib),
            SourceFile::new("corosync.conf", with_third_node()),
        ];
        let mut config = Config::default();
        config.rules = vec![cib_rules::find("node-unclean").unwrap()];
        let report = Linter::new(config).review(&sources).report;
        report.findings().next().unwrap().help.clone().unwrap()
    };
    for (targets, needs_step) in [("a c", true), ("a b", false)] {
        let help = unseen(targets);
        help.assert_has("two_node");
        assert_eq!(
            help.contains("first make fencing work"),
            needs_step,
            "{help}"
        );
    }
}

#[test]
fn provider_that_starts_two_node_comes_after_fencing() {
    let crm = format!("{NODES} stonith-enabled=false");
    for (votes, needs_step) in [("two_node: 1", true), ("", false)] {
        let conf = corosync_conf("", votes).replace("provider: corosync_votequorum", "");
        let help = help("quorum-provider-missing", Some(&crm), &conf);
        assert_eq!(help.starts_with(ENABLE), needs_step, "{help}");
    }
}

#[test]
fn node_without_quorum_first_looks_at_its_lost_peer() {
    for (is_enabled, expected, start) in [
        (false, "member", "`b` may still be running the services"),
        (true, "member", "`b` may still be running the services"),
        // A node that was shut down is not fenced.
        (true, "down", "set `two_node: 1`"),
    ] {
        let cib = format!(
            r#"<cib have-quorum="0"><configuration><constraints/>
<crm_config><cluster_property_set id="o"><nvpair id="e" name="stonith-enabled" value="{is_enabled}"/></cluster_property_set></crm_config>
<nodes><node id="1" uname="a"/><node id="2" uname="b"/></nodes>
<resources><primitive id="xvm" class="stonith" type="fence_xvm"><instance_attributes id="set">
<nvpair id="list" name="pcmk_host_list" value="a b"/></instance_attributes></primitive></resources></configuration>
<status><node_state id="1" uname="a" in_ccm="true" crmd="online" join="member" expected="member"/>
<node_state id="2" uname="b" in_ccm="false" crmd="offline" join="down" expected="{expected}"/></status></cib>"#
        );
        let help = help("two-node-missing", Some(&cib), &corosync_conf("", ""));
        help.assert_starts(start);
        help.assert_lacks("at once");
    }
}

#[test]
fn delay_of_zero_is_no_delay() {
    for (delay, is_advised) in [("0", true), ("10s", false)] {
        let delayed = format!("hostlist=a pcmk_delay_base={delay}");
        let crm = pair("qemu+ssh://kvm2/system").replace("hostlist=a", &delayed);
        let help = help("two-node-missing", Some(&crm), &corosync_conf("", ""));
        assert_eq!(help.contains("add a fencing delay"), is_advised, "{help}");
    }
}
