//! Checks every rule against its examples: one finding at the marked span in each bad one, and none in the good ones.

use std::collections::BTreeMap;
use std::fs;

use cib_lint::{Config, Linter, Report, ReportedFix, RuleSelector, Safety};
use cib_model::{SourceFile, Span, facts, parse};
use cib_rules::{ALL, Area, Example, Rule, Severity};
use cib_tests::cases::{self, unmark, whole_document};
use cib_tests::lint::ReportOnly as _;
use cib_tests::sample_size::in_turn;
use cib_tests::skip::require;
use cib_tests::text::Assertions as _;
use cib_tests::tools::{self, Tool};

use crate::example_reports;

pub(crate) fn linter(rules: &[&'static Rule], example: &Example) -> Linter {
    Linter::new(config(rules, example))
}

pub(crate) fn config(rules: &[&'static Rule], example: &Example) -> Config {
    let mut config = Config::default();
    config.rules = rules.to_vec();
    config.selected = rules.iter().copied().map(RuleSelector::Rule).collect();
    config.pacemaker = example.pacemaker;
    config.target = example.target;
    config.platform = example.platform.map(|name| facts::platform(name).unwrap());
    config.now = example.now;
    let profiles = example.profiles.iter();
    config.profiles = profiles.map(|name| facts::profile(name).unwrap()).collect();
    config
}

fn lint(rule: &'static Rule, example: &Example, sources: &[SourceFile]) -> Report {
    linter(&[rule], example).report_only(sources)
}

/// The source files of an example, and the marked span if it is a bad one.
struct ExampleSources {
    sources: Vec<SourceFile>,
    mark: Option<Mark>,
}

/// A span in the source file with index `at`.
struct Mark {
    at: usize,
    span: Span,
}

/// Returns variants of an example that no rule may distinguish: unchanged, with a byte order mark, and with a leading
/// comment.
fn equivalent_variants(example: &Example) -> [ExampleSources; 3] {
    let comment = "<!-- une étoile ★ -->\n";
    let declared = example.xml.starts_with("<?xml");
    ["", "\u{feff}", if declared { "" } else { comment }].map(|prefix| with_prefix(example, prefix))
}

fn with_prefix(example: &Example, prefix: &str) -> ExampleSources {
    let mut texts = ExampleSources {
        sources: Vec::new(),
        mark: None,
    };
    for (at, (name, marked)) in example.texts().enumerate() {
        let (text, span) = unmark(marked);
        let prefix = if text.starts_with('<') { prefix } else { "" };
        let shift = u32::try_from(prefix.len()).unwrap();
        if let Some(span) = span {
            let span = Span::new(span.start() + shift, span.end() + shift);
            texts.mark = Some(Mark { at, span });
        }
        let text = format!("{prefix}{text}");
        texts.sources.push(SourceFile::new(name, text));
    }
    texts
}

#[test]
fn disabled_fencing_is_error_only_with_fenceable_node() {
    let rule = ALL.iter().find(|rule| rule.id == "fencing-disabled");
    let rule = rule.unwrap();
    for (title, severity) in [
        ("One node, which nobody could fence", Severity::Info),
        (
            "One node with a guest node, which is fenced by stopping its resource",
            Severity::Info,
        ),
        ("One node that could fence a remote node", Severity::Error),
    ] {
        let example = cases::bad(rule)
            .iter()
            .find(|example| example.title == title);
        let example = example.unwrap();
        let report = lint(rule, example, &with_prefix(example, "").sources);
        let found: Vec<_> = report.findings().map(|finding| finding.severity).collect();
        assert_eq!(found, [severity], "{title}");
    }
}

#[test]
fn chosen_interval_of_zero_is_only_info() {
    let rules = ALL.iter().filter(|it| it.id.ends_with("-without-monitor"));
    let mut config = Config::default();
    config.rules = rules.copied().collect();
    let linter = Linter::new(config);
    for (command, severity) in [
        (
            "pcs resource create a systemd:a op monitor interval=0",
            Severity::Info,
        ),
        (
            "pcs stonith create f fence_xvm op monitor interval=0s",
            Severity::Info,
        ),
        (
            "pcs resource create a systemd:a op monitor interval=9 enabled=false",
            Severity::Warning,
        ),
        (
            "crm configure primitive a systemd:a op monitor timeout=30",
            Severity::Warning,
        ),
        (
            "pcs cluster setup shop ash elm\ncrm configure primitive f stonith:fence_xvm op monitor",
            Severity::Warning,
        ),
    ] {
        let report = linter.report_only(&[SourceFile::new(
            "setup.sh",
            format!("#!/bin/sh\n{command}\n"),
        )]);
        let found: Vec<_> = report.findings().map(|finding| finding.severity).collect();
        assert_eq!(found, [severity], "{command}");
    }
}

#[test]
fn advises_removing_meta_attribute_that_clone_overrides() {
    let mut rules = ALL.iter();
    let rule = rules.find(|rule| rule.id == "meta-attribute-without-effect");
    let rule = rule.unwrap();
    for (title, why, help) in [
        (
            "The clone says otherwise",
            "Pacemaker uses that of the clone `db-clone`",
            "remove `notify` from `db`",
        ),
        (
            "A limit for the clone, set on its member",
            "it applies only to clones",
            "set the meta-attribute on the clone `db-clone`",
        ),
    ] {
        let example = cases::bad(rule)
            .iter()
            .find(|example| example.title == title);
        let example = example.unwrap();
        let report = lint(rule, example, &with_prefix(example, "").sources);
        let finding = report.findings().next().unwrap();
        finding.message.assert_ends(why);
        assert_eq!(finding.help.as_deref(), Some(help));
    }
}

#[test]
fn bad_examples_have_one_finding_at_mark() {
    let examples = ALL.iter().flat_map(|rule| {
        let examples = cases::bad(rule).iter();
        examples.map(move |example| (*rule, example))
    });
    let wrong: Vec<_> = examples
        .filter_map(|(rule, example)| {
            let texts = equivalent_variants(example);
            let problem = texts
                .iter()
                .find_map(|texts| describe_mismatch(rule, example, texts))?;
            Some(format!("{}: {}: {problem}", rule.id, example.title))
        })
        .collect();
    assert!(wrong.is_empty(), "\n{}\n", wrong.join("\n"));
}

/// Describes what was found instead, unless there is exactly one finding at the marked span.
fn describe_mismatch(
    rule: &'static Rule,
    example: &Example,
    texts: &ExampleSources,
) -> Option<String> {
    let Some(mark) = &texts.mark else {
        return Some("the example marks no place with « and »".to_owned());
    };
    let marked = texts.sources[mark.at].slice(mark.span);
    let report = lint(rule, example, &texts.sources);
    let places = report.files.iter().zip(&texts.sources).enumerate();
    let found: Vec<_> = places
        .flat_map(|(at, (file, source))| {
            let findings = file.findings();
            findings.map(move |finding| (at, finding.primary.span, source, &finding.message))
        })
        .collect();
    if let [(at, span, ..)] = found[..]
        && (at, span) == (mark.at, mark.span)
    {
        return None;
    }
    let shown = found
        .iter()
        .map(|(_, span, source, message)| format!("`{}` ({message})", source.slice(*span)));
    let shown = shown.collect::<Vec<_>>().join(", ");
    let shown = if shown.is_empty() { "nothing" } else { &shown };
    Some(format!("expected one finding at `{marked}`, found {shown}"))
}

#[test]
fn good_examples_have_no_findings() {
    for rule in ALL {
        for example in cases::good(rule) {
            for ExampleSources { sources, .. } in equivalent_variants(example) {
                let report = lint(rule, example, &sources);
                let found: Vec<_> = report.findings().map(|finding| &finding.message).collect();
                assert!(
                    found.is_empty(),
                    "{}: {}: expected no finding, found {found:#?}",
                    rule.id,
                    example.title
                );
            }
        }
    }
}

/// This document is linted when the input has no configuration.
#[test]
fn empty_document_has_no_findings() {
    let report = Linter::new(Config::default()).report_only(&[SourceFile::new("none", "<tags/>")]);
    assert_eq!(report.findings().count(), 0, "{report:#?}");
}

/// Applies a fix to a text independently of the fix engine.
fn apply_fix(fix: &ReportedFix, text: &str) -> String {
    let mut text = text.to_owned();
    for edit in fix.edits.iter().rev() {
        text.replace_range(edit.span.range(), &edit.text);
    }
    text
}

fn counts_by_rule(report: &Report) -> BTreeMap<&'static str, usize> {
    let mut counts = BTreeMap::new();
    for finding in report.findings() {
        *counts.entry(finding.rule.id).or_default() += 1;
    }
    counts
}

#[test]
#[ignore = "slow: many combinations"]
fn fixes_resolve_their_finding_and_add_none() {
    let mut count = 0;
    for rule in cases::sampled_rules() {
        for (turn, example) in cases::bad(rule).iter().enumerate() {
            let title = format!("{}: {}", rule.id, example.title);
            for ExampleSources { sources, .. } in
                in_turn(3, turn + rule.id.len(), equivalent_variants(example))
            {
                let report = lint(rule, example, &sources);
                let Some(fix) = report.findings().find_map(|finding| finding.fix.as_ref()) else {
                    continue;
                };
                assert!(!fix.edits.is_empty() && !fix.has_secret, "{title}");
                let source = &sources[0];
                let expected = apply_fix(fix, source.text());
                // `Linter::fix` sees one file, so apply the edits here.
                if !example.files.is_empty() {
                    let mut fixed = vec![source.with_text(expected)];
                    fixed.extend(sources[1..].iter().map(|it| it.with_text(it.text())));
                    let left = lint(rule, example, &fixed).findings().count();
                    assert_eq!(left, 0, "{title}: still found");
                    continue;
                }
                let fixed = linter(ALL, example)
                    .fix_in_cluster(source, [], fix.safety)
                    .unwrap();
                if fix.safety == Safety::Manual {
                    let is_applied = fixed.applied.iter().any(|it| it.rule.id == rule.id);
                    assert!(!is_applied, "{title}");
                    continue;
                }
                count += 1;
                assert!(fixed.refused.is_empty(), "{title}: {:?}", fixed.refused);
                let alone = linter(&[rule], example)
                    .fix_in_cluster(source, [], fix.safety)
                    .unwrap();
                assert_eq!(alone.source.text(), expected, "{title}");
                assert_eq!(alone.report.findings().count(), 0, "{title}: still found");
                assert!(parse(&alone.source).is_ok(), "{title}");
                let after = if fixed.source.text() == alone.source.text() {
                    counts_by_rule(&fixed.report)
                } else {
                    counts_by_rule(
                        &linter(ALL, example).report_only(std::slice::from_ref(&alone.source)),
                    )
                };
                if after.is_empty() {
                    continue;
                }

                let before =
                    counts_by_rule(&linter(ALL, example).report_only(std::slice::from_ref(source)));
                let fences_more =
                    after.get("node-without-fencing") < before.get("node-without-fencing");
                for (other, found) in after {
                    let had = before.get(other).copied().unwrap_or_default();
                    // Only a node that can be fenced depends on its hypervisor. Without a list of nodes, only a valid host list names it.
                    let is_revealed = other == "fence-shared-hypervisor"
                        && (fences_more || rule.id.starts_with("hostlist-"));
                    assert!(found <= had || is_revealed, "{title}: {other} finds more");
                }
            }
        }
    }
    assert!(count > 30, "{count}");
}

#[test]
fn messages_follow_style_and_have_help() {
    for (_, finding) in example_reports::findings() {
        let (id, message) = (finding.rule.id, &finding.message);
        assert!(
            !message.contains('\n') && !message.ends_with('.'),
            "{id}: {message}"
        );
        let first = message.chars().next().unwrap();
        assert!(!first.is_uppercase(), "{id}: {message}");
        assert!(finding.help.is_some(), "{id}: a finding says what to do");
    }
}

#[test]
#[ignore = "offline: needs Pacemaker's schemas and xmllint"]
fn examples_validate_against_pacemaker_schema() {
    if !require(
        "the examples against Pacemaker's schema",
        &[Tool::Xmllint, Tool::Schemas],
    ) {
        return;
    }
    // Use one process for all documents of a schema, because loading the schema takes far longer than validating.
    let folder = tempfile::tempdir().unwrap();
    let mut files: BTreeMap<String, Vec<String>> = BTreeMap::new();
    for rule in ALL.iter().filter(|rule| rule.area != Area::Schema) {
        let examples = cases::all(rule);
        for (at, example) in examples.enumerate() {
            if example.xml.is_empty() {
                continue;
            }
            let (text, _) = unmark(example.xml);
            let (document, schema) = whole_document(&text);
            if schema != "none" {
                let file = format!("{}-{at}.xml", rule.id);
                fs::write(folder.path().join(&file), document).unwrap();
                files.entry(schema).or_default().push(file);
            }
        }
    }
    for (schema, files) in files {
        let ran = tools::relax_ng_files(folder.path(), &files, &schema).unwrap();
        let said = ran.stderr.lines();
        let complaints: Vec<_> = said.filter(|line| !line.ends_with(" validates")).collect();
        assert_eq!(ran.code, 0, "{schema}: {complaints:#?}");
    }
}
