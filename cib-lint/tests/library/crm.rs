//! Configurations in crmsh syntax, including damaged and partial ones.

use std::collections::BTreeSet;

use cib_lint::{Config, Linter, Report};
use cib_model::SourceFile;
use cib_tests::sample_size::in_turn;

/// Output of `crm configure show`, with a problem in each command.
const CRM_OUTPUT: &str = "node 1: node1 \\
\tattributes standby=on
node 2: node2
primitive fence stonith:external/libvirt \\
\tparams hostlist=\"node1 node2\" hypervisor_uri=\"lxc+tcp://hv/\" \\
\top monitor interval=60
primitive vip IPaddr2 \\
\tparams ip=192.0.2.1 adress=x
location cli-ban-vip-on-node1 vip role=Started -inf: node1
property cib-bootstrap-options: \\
\tdc-version=2.1.5 \\
\tcluster-infrastructure=corosync \\
\tno-quorum-policy=ignore
";

fn lint(text: &str) -> (SourceFile, Report) {
    let source = SourceFile::new("crm", text);
    let report = Linter::new(Config::default())
        .review(std::slice::from_ref(&source))
        .report;
    (source, report)
}

/// Returns the rule id and the marked text of each finding.
fn findings(text: &str) -> BTreeSet<(&'static str, String)> {
    let (source, report) = lint(text);
    let place = |finding: &cib_lint::ReportedFinding| {
        let words = source.slice(finding.primary.span).to_owned();
        (finding.rule.id, words)
    };
    report.findings().map(place).collect()
}

#[test]
fn findings_point_into_crm_text() {
    let expected = [
        ("hypervisor-uri-unencrypted", "tcp"),
        ("location-left-by-move", "cli-ban-vip-on-node1"),
        ("no-quorum-ignored", "ignore"),
        ("node-in-standby", "on"),
        ("parameter-unknown", "adress"),
        ("resource-without-monitor", "vip"),
    ];
    let found = findings(CRM_OUTPUT);
    for (rule, place) in expected {
        assert!(
            found.contains(&(rule, place.to_owned())),
            "{rule}: {found:#?}"
        );
    }
}

#[test]
fn damaged_text_has_the_same_findings() {
    let lines = |change: &dyn Fn(usize, &str) -> String| -> String {
        let lines = CRM_OUTPUT.lines().enumerate();
        lines
            .map(|(at, line)| change(at + 1, line) + "\n")
            .collect()
    };
    let whole = findings(CRM_OUTPUT);
    for (title, text, is_reported) in [
        ("backslashes gone", CRM_OUTPUT.replace(" \\\n", "\n"), true),
        ("mail", lines(&|_, line| format!("> {line}")), true),
        (
            "numbers",
            lines(&|at, line| format!("{at:3}. {line}")),
            true,
        ),
        ("indented", lines(&|_, line| format!("    {line}")), false),
        (
            "blanks behind",
            lines(&|_, line| format!("{line}  ")),
            false,
        ),
        ("CRLF", CRM_OUTPUT.replace('\n', "\r\n"), false),
        ("mark", format!("\u{feff}{CRM_OUTPUT}"), false),
        ("HTML", CRM_OUTPUT.replace('"', "&quot;"), true),
        (
            "typographic quotes",
            CRM_OUTPUT.replace("\"node1 node2\"", "“node1 node2”"),
            true,
        ),
        ("dash", CRM_OUTPUT.replace("-inf:", "–inf:"), true),
        (
            "no-break spaces",
            CRM_OUTPUT.replace('\t', "\u{a0}\u{a0}"),
            false,
        ),
        (
            "colours",
            CRM_OUTPUT.replace("primitive", "\u{1b}[32mprimitive\u{1b}[0m"),
            false,
        ),
        (
            "messages",
            format!("\u{1b}[33mWARNING\u{1b}[0m: unrecognized CIB element\n{CRM_OUTPUT}"),
            false,
        ),
        (
            "prompts",
            format!("root@node1:~# crm configure show\n{CRM_OUTPUT}root@node1:~#\n"),
            false,
        ),
        (
            "typed",
            CRM_OUTPUT
                .replace("\nprimitive", "\ncrm(live)configure# primitive")
                .replace("\n\t", "\n   > "),
            false,
        ),
        (
            "code fence",
            format!("It does not fail over:\n\n```\n{CRM_OUTPUT}```\n\nAny ideas?\n"),
            false,
        ),
    ] {
        let mut found = findings(&text);
        let count = found.len();
        found.retain(|(rule, _)| *rule != "text-damaged");
        let decoded: BTreeSet<_> = found
            .into_iter()
            .map(|(rule, words)| (rule, words.replace('–', "-")))
            .collect();
        assert_eq!(decoded, whole, "{title}");
        assert_eq!(count > whole.len(), is_reported, "{title}");
    }
}

#[test]
fn omitted_parts_cause_no_findings() {
    for text in [
        "primitive vip IPaddr2 params ip=192.0.2.1 op monitor interval=10s\n",
        "property no-quorum-policy=stop\n",
        "location l vip inf: node1\nproperty stonith-watchdog-timeout=0\n",
        "group g vip web\nproperty cluster-name=a\n",
        "primitive a Dummy params $id-ref=elsewhere op monitor interval=10s\n",
        "primitive vip IPaddr2 params $id-ref=elsewhere op monitor interval=10s\n",
        "primitive vip IPaddr2 params @elsewhere op monitor interval=10s\n",
        "primitive vip @elsewhere op monitor interval=10s\n",
    ] {
        assert_eq!(findings(text), BTreeSet::new(), "{text}");
    }
}

#[test]
fn masked_values_and_placeholders_are_not_invalid() {
    for value in [
        "******",
        "{{ vip }}",
        "$VIP",
        "${VIP}",
        "<address>",
        "<address of the service>",
    ] {
        let text = format!(
            "primitive vip IPaddr2 params ip={value} cidr_netmask={value} op monitor interval={value} timeout={value}\n\
             property no-quorum-policy={value}\n"
        );
        assert_eq!(findings(&text), BTreeSet::new(), "{text}");
    }
}

#[test]
fn masked_password_is_not_in_clear_text() {
    let is_found = |value: &str| {
        let text = format!("primitive f stonith:fence_ipmilan params password={value}\n");
        findings(&text)
            .iter()
            .any(|(rule, _)| *rule == "password-in-clear")
    };
    assert_eq!(
        ["xxxx", "XXXXXX", "[REDACTED]", "xxxy"].map(is_found),
        [false, false, false, true]
    );
}

#[test]
fn reports_the_last_command_of_a_truncated_text() {
    let cut = "primitive vip IPaddr2 \\\n";
    let place = "primitive vip IPaddr2 ".to_owned();
    assert_eq!(findings(cut), BTreeSet::from([("line-unreadable", place)]));
    let found = findings("property cib-bootstrap-options: \\\n\tstonith-enabled=false \\\n");
    assert!(
        found.iter().any(|(rule, _)| *rule == "fencing-disabled"),
        "{found:?}"
    );
}

/// Ignores other shell commands, and crm commands that define nothing.
#[test]
fn reads_only_definitions_from_a_script() {
    let script = r#"#!/bin/bash
set -e
VIP=$1
if crm status; then
  echo running
fi
crm configure primitive vip IPaddr2 params ip="$VIP" op monitor interval=10s
sudo crm -F configure location l vip inf: node1 node2
crm configure <<END
primitive web apache
commit
END
crm resource start web
"#;
    let words = |text: &str| {
        findings(text)
            .into_iter()
            .map(|(_, words)| words)
            .collect::<Vec<_>>()
    };
    assert_eq!(words(script), ["web", "node2", "web"]);
    let commands =
        "configure\nerase\nprimitive a ocf:pacemaker:Dummy\nprimitive b Dummy\ndelete b\ncommit\n";
    assert_eq!(words(commands), ["a"]);
}

#[test]
fn reports_unreadable_line_and_checks_the_rest() {
    for (text, place) in [
        ("primitve web apache\n", "primitve"),
        ("location l vip inf node1\n", "inf"),
        ("colocation c inf: vip web:Primary\n", "Primary"),
        ("order o inf vip web\n", "inf"),
        ("primitive web\n", "web"),
        ("primitive web apache params port=\"80\n", "\""),
        (
            "location l vip rule #uname eq a or b eq c and d eq e\n",
            "and",
        ),
        ("modgroup g add vip\n", "modgroup"),
        ("xml <primitive id=\"a\"></primitiv>\n", "<"),
    ] {
        let found = findings(&format!("{text}{CRM_OUTPUT}"));
        let unread: Vec<_> = found
            .iter()
            .filter(|(rule, _)| ["line-unreadable", "command-not-checked"].contains(rule))
            .collect();
        assert_eq!(unread.len(), 1, "{text}{found:?}");
        assert_eq!(unread[0].1, place, "{text}");
        assert!(
            found.iter().any(|(rule, _)| *rule == "parameter-unknown"),
            "{text}"
        );
    }
}

#[test]
fn allow_comment_applies_to_next_command() {
    let comment =
        "# cib-lint: allow(resource-without-monitor) the service is monitored elsewhere\n";
    let text = format!(
        "primitive a IPaddr2 params ip=192.0.2.1\n{comment}primitive b IPaddr2 \\\n\tparams ip=192.0.2.2\n"
    );
    let source = SourceFile::new("crm", text);
    let review = Linter::new(Config::default()).review(&[source]);
    let left: Vec<_> = review
        .report
        .findings()
        .map(|finding| &*finding.subject.id)
        .collect();
    assert_eq!(left, ["a"]);
    let json = serde_json::to_value(&review).unwrap();
    assert_eq!(json["allowed"][0]["subject"]["id"], "b");
}

/// A text that is truncated or has a stray character anywhere still parses, and all spans stay in bounds.
#[test]
#[ignore = "slow: many combinations"]
fn survives_damage_at_any_offset() {
    const STRAY_TOKENS: [&str; 16] = [
        "", "\"", "'", "\\", "(", "]", "<", "{{", "é", "\0", "=", ":", "\n", "#", "$id-ref=", "@",
    ];
    let whole = include_str!("../../../tests/fixtures/shown/crm-5.1.0-rc2-cib.txt");
    for at in (0..whole.len()).step_by(601) {
        for sign in in_turn(4, at, STRAY_TOKENS) {
            let (before, behind) = whole.split_at(at);
            let text = if sign.is_empty() {
                before.to_owned()
            } else {
                format!("{before}{sign}{behind}")
            };
            let (source, report) = lint(&text);
            for finding in report.findings() {
                let place = finding.primary.span.range();
                let is_within = source.text().get(place.clone()).is_some();
                assert!(is_within, "{at} {sign:?}: {} at {place:?}", finding.message);
            }
        }
    }
}
