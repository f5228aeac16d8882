//! Every call of `crm` or `pcs` that changes the configuration is either checked or reported.

use cib_lint::{Config, Linter};
use cib_model::SourceFile;
use cib_model::input::Translation;
use cib_rules::Severity;
use cib_tests::sample_size::sweep_size;
use proptest::prelude::*;
use proptest::sample::{Index, select};
use proptest::test_runner::{RngAlgorithm, TestRng, TestRunner};

const PCS: &str = "pcs resource create vip IPaddr2 ip=192.0.2.10 op monitor interval=10s\n";
const CRM: &str =
    "crm configure primitive vip IPaddr2 params ip=192.0.2.10 op monitor interval=10s\n";
const CRM_FILE: &str =
    "primitive vip IPaddr2 \\\n  params ip=192.0.2.10 \\\n  op monitor interval=10s\n";
const PCS_OUTPUT: &str =
    "Location Constraints:\nOrdering Constraints:\n  start a then start b (kind:Mandatory)\n";
const PCS_DISABLE_FENCING: &str = "pcs property set stonith-enabled=false";
const CRM_DISABLE_FENCING: &str = "crm configure property stonith-enabled=false";

/// Call forms that the parsers understand. `CALL` is a placeholder for the command.
const SUPPORTED_FORMS: [&str; 18] = [
    "CALL",
    "CALL;",
    "cd /tmp && CALL",
    "sleep 5; CALL; sleep 5",
    "if true; then CALL; fi",
    "for n in 1 2; do CALL; done",
    "sudo -i CALL",
    "ssh node1 CALL",
    "ssh -q root@node1 'CALL'",
    "timeout 60 CALL >/dev/null 2>&1 || exit 1",
    "CALL # for now",
    "docker exec node1 CALL",
    "su - root -c \"CALL\"",
    "ssh node1 \"\nCALL\n\"",
    "**CALL**",
    "- `CALL`",
    "[root@node1 ~]# CALL",
    "```\nCALL\n```",
];

/// Call forms that the parsers do not understand in plain text.
const UNSUPPORTED_FORMS: [&str; 8] = [
    "retry 3 CALL",
    "out=$(CALL)",
    "step=\"CALL\"",
    "echo \"CALL\" | sh",
    "Then run `CALL` on one node.",
    "- command: \"CALL\"",
    "Next: <code>CALL</code>",
    "| 1 | CALL | disables fencing |",
];

/// Returns the rule and the marked text of each finding with this severity or a higher one.
fn findings_at_least(text: &str, least: Severity) -> Vec<(&'static str, String)> {
    let source = SourceFile::new("setup", text);
    let report = Linter::new(Config::default())
        .review(std::slice::from_ref(&source))
        .report;
    let findings = report.findings().filter(|it| it.severity >= least);
    findings
        .map(|it| (it.rule.id, source.slice(it.primary.span).to_owned()))
        .collect()
}

fn errors(text: &str) -> Vec<&'static str> {
    findings_at_least(text, Severity::Error)
        .into_iter()
        .map(|(rule, _)| rule)
        .collect()
}

#[test]
fn checks_calls_in_simple_forms() {
    for (start, call) in [
        (PCS, PCS_DISABLE_FENCING),
        (CRM, CRM_DISABLE_FENCING),
        ("", PCS_DISABLE_FENCING),
        ("", CRM_DISABLE_FENCING),
    ] {
        for form in SUPPORTED_FORMS {
            let text = format!("{start}{}\n", form.replace("CALL", call));
            assert_eq!(errors(&text), ["fencing-disabled"], "{text}");
        }
    }
}

#[test]
fn checks_paths_options_and_abbreviations() {
    for text in [
        "/usr/bin/pcs -f cib.xml property set stonith-enabled=false",
        "pcs \"$@\" property set stonith-enabled=false",
        "$PCS property set stonith-enabled=false",
        "echo property stonith-enabled=false | crm configure",
        "pcs -f {{ cib_file }} property set stonith-enabled=false",
        "- command: >\n    pcs property set\n    stonith-enabled=false",
        "- command: >\n    crm configure property\n    stonith-enabled=false",
        "/usr/sbin/crm -c shadow conf property stonith-enabled=false",
        "#!/bin/sh\ncrm <<EOF\nconfigure property stonith-enabled=false\nEOF\ncrm configure primitive a Dummy",
    ] {
        assert_eq!(errors(&format!("{text}\n")), ["fencing-disabled"], "{text}");
    }
}

#[test]
fn reports_calls_that_cannot_be_parsed() {
    for (start, line, place) in [
        (PCS, "pcs resource craete db pgsql", "pcs resource craete"),
        (PCS, "pcs proprety set a=b", "pcs proprety set"),
        (
            PCS,
            "pcs constraint colocaton add a with b",
            "pcs constraint colocaton",
        ),
        (PCS, "pcs constraint location vip prefer node1", "prefer"),
        (PCS, "pcs resource create db", "pcs resource create"),
        (PCS, "pcs resource create vip Dummy", "vip"),
        (PCS, "  op start timeout=20s", "op start timeout=20s"),
        (CRM, "crm configure <<EOF\nproprety a=b\nEOF", "proprety"),
        (CRM_FILE, "\nordr vip-first Mandatory: vip db", "ordr"),
        (CRM_FILE, "\ngrop web vip db", "grop"),
        (CRM_FILE, "location l vip inf: node1 node2.", "node2."),
    ] {
        let text = format!("{start}{line}\n");
        assert_eq!(
            findings_at_least(&text, Severity::Error),
            [("line-unreadable", place.to_owned())],
            "{text}"
        );
    }
}

#[test]
fn applies_edits_that_certainly_run() {
    for (start, lines, expected) in [
        (PCS, "pcs node standby node1", &["node-in-standby"][..]),
        (PCS, "pcs node standby node1\npcs node unstandby node1", &[]),
        (CRM, "crm node maintenance node1", &["node-in-maintenance"]),
        (CRM, "crm resource stop vip", &["resource-stopped"]),
        (
            CRM,
            "crm resource stop vip\nif ok; then crm resource start vip; fi",
            &["resource-stopped"],
        ),
        (
            PCS,
            "pcs node standby node1\nif ok; then pcs node unstandby node1; fi",
            &["node-in-standby"],
        ),
        (
            CRM,
            "crm configure rename vip a\ncrm resource stop a\ncrm resource start a",
            &[],
        ),
        (
            CRM,
            "crm resource meta vip set is-manged no",
            &["meta-attribute-misspelt"],
        ),
        (
            CRM,
            "crm resource ban vip node1",
            &["location-left-by-move"],
        ),
        (
            CRM,
            "crm resource ban vip node1\ncrm resource clear vip",
            &[],
        ),
    ] {
        let findings = findings_at_least(&format!("{start}{lines}\n"), Severity::Info);
        let rules: Vec<_> = findings.into_iter().map(|(rule, _)| rule).collect();
        assert_eq!(rules, expected, "{lines}");
    }
}

#[test]
fn notes_changes_that_are_not_applied() {
    for (start, line) in [
        (PCS, "test -e patching && true || pcs node standby node1"),
        (PCS, "pcs stonith disable fence1"),
        (PCS, "retry pcs stonith delete fence1"),
        (PCS, "pcs cluster cib-push other.xml"),
        (PCS, "cibadmin --replace --xml-file new.xml"),
        (PCS, "To undo this, run `pcs resource delete vip`."),
        (PCS, "echo pcs property set stonith-enabled=true"),
        (PCS, "pcs \"$@\""),
        (PCS, "pcs property set --node node1 rack=1"),
        (CRM, "generate | crm configure"),
        (CRM, "crm resource stop elsewhere"),
        (CRM, "crm node standby node1 reboot"),
        (CRM, "if late; then crm resource stop vip; fi"),
        (CRM, "crm configure load update other.crm"),
    ] {
        let text = format!("{start}{line}\n");
        let rules: Vec<_> = findings_at_least(&text, Severity::Info)
            .into_iter()
            .map(|(rule, _)| rule)
            .collect();
        assert_eq!(
            (rules, errors(&text)),
            (vec!["command-not-checked"], vec![]),
            "{text}"
        );
    }
}

#[test]
fn accepts_queries_comments_and_prose() {
    for line in [
        "pcs status --full | grep -q vip",
        "pcs resource",
        "pcs resource op defaults",
        "pcs constraint order show --full",
        "pcs stonith level",
        "pcs() { command true; }",
        "hdbadm ALL=(ALL) NOPASSWD: /usr/sbin/crm_attribute -n site -v SOK",
        "pcs property set --help",
        "pcs host auth node1 addr=192.0.2.1",
        "crm configure show",
        "crm_attribute --name stonith-enabled --query",
        "sudo dnf install -y pcs pacemaker",
        "dnf install \\\n  pcs fence-agents",
        "# pcs property set stonith-enabled=false",
        "- name: pcs property set stonith-enabled=false",
        "pcs status || die \"pcs resource create failed\"",
        "pcs is the tool that configures a cluster.",
        "The pcs resource create command adds a resource.",
        "Use `pcs resource create` or `crm configure primitive` for this.",
        "## pcs resource management",
    ] {
        for start in [PCS, CRM] {
            let text = format!("{start}{line}\n");
            assert_eq!(findings_at_least(&text, Severity::Info), [], "{text}");
        }
    }
}

#[test]
fn accepts_values_and_output_that_resemble_calls() {
    for lines in [
        "pcs resource update vip nic=\"see pcs tag create t a\"",
        "pcs alert create id=a path=/bin/alert\npcs alert recipient add a value=root",
        "$ pcs resource defaults\nresource-stickiness=100",
    ] {
        assert_eq!(
            findings_at_least(&format!("{PCS}{lines}\n"), Severity::Info),
            [],
            "{lines}"
        );
    }
}

#[test]
fn checks_commands_and_output_in_one_text() {
    let option = |value| format!("Cluster Properties:\n stonith-enabled: {value}\n");
    let disabled = ["fencing-disabled"];
    assert_eq!(
        errors(&format!(
            "$ {PCS_DISABLE_FENCING}\n$ pcs constraint\n{PCS_OUTPUT}"
        )),
        disabled
    );
    assert_eq!(
        errors(&format!("{}{PCS_DISABLE_FENCING}\n", option("true"))),
        disabled
    );
    assert_eq!(errors(&format!("{PCS}{}", option("false"))), disabled);
    assert_eq!(
        errors(&format!("{PCS_DISABLE_FENCING}\n{}", option("true"))),
        [""; 0]
    );
    let shown_again = format!("{PCS}Resource: vip (class=ocf provider=heartbeat type=IPaddr2)\n");
    assert_eq!(findings_at_least(&shown_again, Severity::Info), []);
}

#[test]
fn value_is_not_mistaken_for_prompt() {
    let text =
        format!("{CRM_FILE}primitive b Dummy description=\"see [1]# 4\" params nonsense=1\n");
    assert!(
        findings_at_least(&text, Severity::Info)
            .contains(&("parameter-unknown", "nonsense".to_owned()))
    );
}

#[test]
fn reads_comments_in_latin1() {
    for text in [
        PCS_DISABLE_FENCING,
        CRM_DISABLE_FENCING,
        "property stonith-enabled=false",
    ] {
        let bytes = [b"# ge\xe4ndert\n", text.as_bytes(), b"\n"].concat();
        let source = SourceFile::from_bytes("setup", bytes).expect("Latin-1");
        assert_eq!(errors(source.text()), ["fencing-disabled"], "{text}");
    }
}

fn disabling_text() -> impl Strategy<Value = String> {
    let calls = vec![
        PCS_DISABLE_FENCING,
        CRM_DISABLE_FENCING,
        "/usr/sbin/pcs -f cib.xml --force property set stonith-enabled=false",
        "pcs property \\\n  set stonith-enabled=false",
        "pcs property set\n  stonith-enabled=false",
        "pcs property sett stonith-enabled=false",
        "${TOOL} property set stonith-enabled=false",
        "crm -F conf property stonith-enabled=false",
        "crm configure proprety stonith-enabled=false",
        "crm configure property \\\n  stonith-enabled=false",
        "[pcs, property, set, stonith-enabled=false]",
    ];
    let others = vec![
        PCS,
        CRM,
        CRM_FILE,
        PCS_OUTPUT,
        "\n",
        "echo done\n",
        "# a comment\n",
        "Now it's time to add an address.\n",
        "pcs status\n",
        "```\n",
    ];
    // A comment, a prompt and a Markdown fence cannot be inside another form.
    let inner: Vec<_> = SUPPORTED_FORMS[..10]
        .iter()
        .chain(&UNSUPPORTED_FORMS[..4])
        .copied()
        .collect();
    let outer = [&SUPPORTED_FORMS[..], &UNSUPPORTED_FORMS[..]].concat();
    let start = (
        select(vec!["", "#!/bin/sh\n"]),
        select(vec![PCS, CRM, CRM_FILE, PCS_OUTPUT]),
    );
    let around = (
        start,
        prop::collection::vec(select(others), 0..4),
        any::<Index>(),
    );
    (select(calls), select(inner), select(outer), around).prop_map(
        |(call, inner, outer, ((shebang, first), mut lines, at))| {
            let line = outer.replace("CALL", &inner.replace("CALL", call)) + "\n";
            lines.insert(0, first);
            lines.insert(at.index(lines.len() + 1), &line);
            format!("{shebang}{}", lines.concat())
        },
    )
}

#[test]
fn disabled_fencing_is_always_found_or_reported() {
    let config = ProptestConfig {
        cases: sweep_size(1000),
        failure_persistence: None,
        ..ProptestConfig::default()
    };
    let random = TestRng::deterministic_rng(RngAlgorithm::ChaCha);
    let result = TestRunner::new_with_rng(config, random).run(&disabling_text(), |text| {
        let translation = Translation::of(&SourceFile::new("setup", text.as_str()));
        // A file without a translation is refused. In a script, `**` becomes part of the value.
        let is_noticed = translation.is_none_or(|it| {
            let mut all = std::iter::once(&it).chain(it.alternatives());
            !it.unread().is_empty()
                || !it.ignored().is_empty()
                || all.any(|it| {
                    it.source()
                        .text()
                        .contains("name=\"stonith-enabled\" value=\"false")
                })
        });
        prop_assert!(is_noticed, "{text}");
        Ok(())
    });
    assert_eq!(result.err().map(|error| error.to_string()), None);
}
