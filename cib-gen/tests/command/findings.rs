//! Tests that a merge keeps the user's additions to a device, and reports their mistakes.

use std::fmt::Write as _;

use cib_gen::{ClusterContext, Encryption, Spec};
use cib_lint::{Config, Linter, Severity};
use cib_model::SourceFile;
use cib_tests::run::RunOutput;
use cib_tests::sample_size::sweep_size;
use cib_tests::text::Assertions as _;
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::{select, subsequence};

use crate::bases::generate;
use crate::common::{URI, cib_gen, refused};

/// Builds a two-node base with cib-gen's device for `b`, plus the given additions.
fn base(options: &str, more: &str, monitor: &str, constraints: &str, defaults: &str) -> String {
    format!(
        r#"<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1" admin_epoch="0" epoch="5" num_updates="7"><configuration>
<crm_config><cluster_property_set id="cib-bootstrap-options"><nvpair id="on" name="stonith-enabled" value="true"/>{options}</cluster_property_set></crm_config>
<nodes><node id="1" uname="a"/><node id="2" uname="b"/></nodes>
<resources><primitive id="fence-b" class="stonith" type="external/libvirt"><instance_attributes id="fence-b-params"><nvpair id="h" name="hostlist" value="b"/><nvpair id="u" name="hypervisor_uri" value="{URI}"/>{more}</instance_attributes>
<operations><op id="m" name="monitor" interval="60s" timeout="60s" {monitor}/></operations></primitive></resources>
<constraints><rsc_location id="fence-b-ban" rsc="fence-b" node="b" score="-INFINITY"/>{constraints}</constraints>{defaults}</configuration><status/></cib>"#
    )
}

fn merge(base: &str) -> RunOutput {
    cib_gen(&["--base", "-", "--uri", URI, "a", "b"], base)
}

fn pair(name: &str, value: &str) -> String {
    format!(r#"<nvpair id="u-{name}" name="{name}" value="{value}"/>"#)
}

#[track_caller]
fn assert_warns(base: &str, rule: &str) {
    for base in [base.to_owned(), merge(base).stdout] {
        let ran = merge(&base);
        assert_eq!(ran.code, 0, "{ran:?}");
        let mut lines = ran.stderr.lines();
        let told = lines.any(|line| {
            line.starts_with("warning: ")
                && line.ends_with(&format!("({rule})"))
                && line.contains("`fence-b`")
        });
        assert!(told, "{rule}: {ran:?}");
    }
}

#[test]
fn refuses_device_with_error() {
    let reboot = pair("reset_method", "reboot");
    refused(
        &merge(&base("", &reboot, "", "", "")),
        &["(reset-method-reboot)", "help: set `reset_method`"],
    );
    let role = pair("target-role", "Stopped");
    let own = format!(r#"<meta_attributes id="d">{role}</meta_attributes></primitive>"#);
    let stopped = base("", "", "", "", "").replace("</primitive>", &own);
    refused(
        &merge(&stopped),
        &["fencing `b` would fail", "`fence-b` is disabled"],
    );
}

#[test]
fn warns_about_user_additions_on_every_run() {
    let off = r#"enabled="false""#;
    assert_warns(&base("", "", off, "", ""), "fence-device-without-monitor");
    let clean = merge(&merge(&base("", "", "", "", "")).stdout);
    clean.assert_stderr_lacks("warning");
}

#[test]
fn reports_quorum_findings_with_location() {
    let without_addresses = |quorum: &str| {
        format!(
            "totem {{\n  version: 2\n}}\nnodelist {{\n  node {{\n    name: a\n    nodeid: 1\n  }}\n  node {{\n    name: b\n    nodeid: 2\n  }}\n}}\nquorum {{\n  provider: corosync_votequorum\n{quorum}}}\n"
        )
    };
    let conf = |quorum: &str| {
        without_addresses(quorum)
            .replace("nodeid: 1", "nodeid: 1\nring0_addr: 192.0.2.11")
            .replace("nodeid: 2", "nodeid: 2\nring0_addr: 192.0.2.12")
    };
    let beside = |corosync: &str, base: &str| {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("base.xml");
        std::fs::write(&path, base).unwrap();
        let path = path.to_str().unwrap();
        let ran = cib_gen(
            &[
                "-q",
                "--corosync",
                "-",
                "--base",
                path,
                "--uri",
                URI,
                "a",
                "b",
            ],
            corosync,
        );
        assert_eq!(ran.code, 0, "{ran:?}");
        ran.stderr
    };
    let plain = base("", "", "", "", "");
    let ignoring = base(&pair("no-quorum-policy", "ignore"), "", "", "", "");
    let two_node = conf("  two_node: 1\n");
    assert_eq!(beside(&two_node, &plain), "");
    assert_eq!(
        beside(&conf(""), &plain),
        "warning: `two_node` is not set: if either node fails, the other loses quorum (two-node-missing); `a`, `b` cannot be fenced\n --> <stdin>:16:1\n  help: set `two_node: 1` in the `quorum` section; then copy corosync.conf to all nodes, and run `corosync-cfgtool -R`\n"
    );
    let told = beside(&without_addresses("  two_node: 1\n"), &plain);
    told.assert_has("(corosync-node-without-address)");
    let told = beside(&two_node, &ignoring);
    told.assert_starts("warning: quorum loss is ignored");
    told.assert_has(
        "(no-quorum-ignored)\n  help: run `crm_attribute --name no-quorum-policy --update stop`",
    );
    let other = two_node.replace("name: b", "name: elsewhere");
    let told = beside(&other, &plain);
    told.assert_has("elsewhere");
    told.assert_has(" --> <stdin>:");

    let nameless = two_node
        .replace("    name: a\n", "")
        .replace("    name: b\n", "");
    let told = beside(&nameless, &plain);
    told.assert_has("corosync-node-without-name");
    told.assert_lacks("warning");
    let of_old = "totem {\n  version: 2\n}\nservice {\n  name: pacemaker\n  ver: 0\n}\n";
    let told = beside(of_old, &plain);
    told.assert_has("written for corosync 1");

    // An explicitly requested policy is written, but still gets the warning.
    let spec = format!(
        "no-quorum-policy = \"ignore\"\n[[hypervisor]]\nuri = \"{URI}\"\nguests = [\"a\", \"b\"]\n"
    );
    let ran = cib_gen(&["-"], &spec);
    ran.assert_stdout_has(r#"name="no-quorum-policy" value="ignore""#);
    ran.assert_stderr_has("(no-quorum-ignored)");
}

#[test]
fn warns_only_of_the_finding_that_fails_a_check() {
    let options = pair("no-quorum-polcy", "ignore") + &pair("cluster-recheck-intervall", "5min");
    let stderr = merge(&base(&options, "", "", "", "")).stderr;
    stderr.assert_has("`no-quorum-polcy`");
    stderr.assert_lacks("`cluster-recheck-intervall`");
}

#[test]
fn json_has_the_safety_and_the_ids_of_the_warnings() {
    let ignoring = base(&pair("no-quorum-policy", "ignore"), "", "", "", "");
    let ran = cib_gen(
        &["--format=json", "--base", "-", "--uri", URI, "a", "b"],
        &ignoring,
    );
    let plan: serde_json::Value = serde_json::from_str(&ran.stdout).unwrap();
    assert_eq!(plan["safety"], "harmless", "{plan}");
    let mut notes = plan["notes"].as_array().unwrap().iter();
    let warning = notes
        .find(|note| note["rules"][0] == "no-quorum-ignored")
        .unwrap();
    assert_eq!(warning["severity"], "warning");
    let mut notes = plan["notes"].as_array().unwrap().iter();
    assert!(
        notes.any(|note| note["rules"][0] == "fence-shared-hypervisor"),
        "{plan}"
    );
    assert!(
        ran.stderr.contains(warning["help"].as_str().unwrap()),
        "{ran:?}"
    );
}

prop_compose! {
    fn random_base()(
        symmetric in select(vec!["", "true", "false"]),
        more in subsequence(vec![
            ("reset_method", "reboot"), ("reset_method ", "off"), ("pcmk_delay_max", "5s"), ("pcmk_host_check", "none"),
            ("pcmk_host_list", "a"), ("pcmk_host_map", "b:x"), ("reboot_method", "reboot"), ("pcmk_delay_base", "a:5s;b:1s"),
        ], 0..4),
        monitor in select(vec!["", "enabled=\"false\"", "on-fail=\"ignore\"", "role=\"Stopped\""]),
        locations in vec((
            select(vec!["rsc=\"fence-b\"", "rsc-pattern=\"fence-.*\"", "rsc-pattern=\"!x\"", "rsc-pattern=\"^fence-a$\""]),
            select(vec!["a", "b", "c"]),
            select(vec!["-INFINITY", "INFINITY", "0", "100", "-100"]),
        ), 0..4),
        role in select(vec!["", "Stopped", "Started"]),
    ) -> String {
        let options = if symmetric.is_empty() { String::new() } else { pair("symmetric-cluster", symmetric) };
        let more: String = more.iter().map(|(name, value)| pair(name.trim(), value)).collect();
        let mut constraints = String::new();
        for (at, (what, node, score)) in locations.iter().enumerate() {
            let _ = write!(constraints, r#"<rsc_location id="l{at}" {what} node="{node}" score="{score}"/>"#);
        }
        let defaults = if role.is_empty() { String::new() } else {
            format!(r#"<rsc_defaults><meta_attributes id="d">{}</meta_attributes></rsc_defaults>"#, pair("target-role", role))
        };
        base(&options, &more, monitor, &constraints, &defaults)
    }
}

#[test]
fn warns_about_option_that_defeats_device() {
    let off = pair("stonith-action", "off");
    assert_warns(&base(&off, "", "", "", ""), "libvirt-off-unverified");
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(sweep_size(128)))]

    #[test]
    fn device_findings_are_fatal_or_reported(base in random_base()) {
        let ran = merge(&base);
        if ran.code == 2 {
            prop_assert_eq!(ran.stdout, "");
            return Ok(());
        }
        prop_assert_eq!(ran.code, 0);
        let spec = Spec::new(URI, ["a", "b"], Encryption::Required).unwrap();
        let plan = generate(&spec, &ClusterContext::of(&SourceFile::new("t", base))).unwrap().plan;
        let report = Linter::new(Config::default()).review(&[SourceFile::new("t", ran.stdout)]).report;
        for finding in report.findings().filter(|finding| finding.severity > Severity::Info) {
            let planned = plan.devices.iter().any(|device| device.id == finding.subject.id);
            let told = format!("warning: {} ({})\n", finding.message, finding.rule.id);
            prop_assert!(!planned || ran.stderr.contains(&told), "{}\n{}", told, ran.stderr);
        }
    }
}
