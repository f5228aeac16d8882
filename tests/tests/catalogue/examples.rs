//! Every rule holds what its examples promise: it finds the marked place in the bad ones, and nothing in the good.

#![expect(
    clippy::unwrap_used,
    reason = "clippy sees tests only in the functions marked so, and this file is nothing else"
)]

use std::collections::BTreeMap;
use std::fs;

use cib_lint::{Config, Linter, Report, ReportedFix, Safety};
use cib_model::{SourceFile, Span, facts, parse};
use cib_rules::{ALL, Area, Example, Rule, Severity};
use cib_tests::cases::{self, unmark, whole_document};
use cib_tests::skip::require;
use cib_tests::tools::{self, Tool};

pub(crate) fn linter(rules: &[&'static Rule], example: &Example) -> Linter {
    let mut config = Config::default();
    config.rules = rules.to_vec();
    config.pacemaker = example.pacemaker;
    config.target = example.target;
    config.platform = example.platform.map(|name| facts::platform(name).unwrap());
    config.now = example.now;
    let profiles = example.profiles.iter();
    config.profiles = profiles.map(|name| facts::profile(name).unwrap()).collect();
    Linter::new(config)
}

fn lint(rule: &'static Rule, example: &Example, sources: &[SourceFile]) -> Report {
    linter(&[rule], example).lint_cluster(sources)
}

/// The texts of an example, and of a bad one the marked place.
struct Texts {
    sources: Vec<SourceFile>,
    mark: Option<Mark>,
}

/// A place in the text of that number.
struct Mark {
    at: usize,
    span: Span,
}

/// The ways to write the same texts that no rule may care about: these are to stand in front of the XML.
fn disguises(example: &Example) -> [Texts; 3] {
    let comment = "<!-- une étoile ★ -->\n";
    let declared = example.xml.starts_with("<?xml");
    ["", "\u{feff}", if declared { "" } else { comment }].map(|front| disguised(example, front))
}

fn disguised(example: &Example, front: &str) -> Texts {
    let mut texts = Texts {
        sources: Vec::new(),
        mark: None,
    };
    for (at, (name, marked)) in example.texts().enumerate() {
        let (text, span) = unmark(marked);
        let front = if text.starts_with('<') { front } else { "" };
        let shift = u32::try_from(front.len()).unwrap();
        if let Some(span) = span {
            let span = Span::new(span.start() + shift, span.end() + shift);
            texts.mark = Some(Mark { at, span });
        }
        let text = format!("{front}{text}");
        texts.sources.push(SourceFile::new(name, text));
    }
    texts
}

#[test]
fn missing_fencing_is_an_error_where_a_node_could_be_fenced() {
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
        let report = lint(rule, example, &disguised(example, "").sources);
        let found: Vec<_> = report.findings().map(|finding| finding.severity).collect();
        assert_eq!(found, [severity], "{title}");
    }
}

#[test]
fn a_meta_attribute_that_the_clone_has_itself_is_to_be_removed_from_its_member() {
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
        let report = lint(rule, example, &disguised(example, "").sources);
        let finding = report.findings().next().unwrap();
        assert!(finding.message.ends_with(why), "{}", finding.message);
        assert_eq!(finding.help.as_deref(), Some(help));
    }
}

#[test]
fn every_bad_example_is_found_once_at_its_mark() {
    let examples = ALL.iter().flat_map(|rule| {
        let examples = cases::bad(rule).iter();
        examples.map(move |example| (*rule, example))
    });
    let wrong: Vec<_> = examples
        .filter_map(|(rule, example)| {
            let texts = disguises(example);
            let problem = texts
                .iter()
                .find_map(|texts| missed(rule, example, texts))?;
            Some(format!("{}: {}: {problem}", rule.id, example.title))
        })
        .collect();
    assert!(wrong.is_empty(), "\n{}\n", wrong.join("\n"));
}

/// What is found instead of one finding at the mark.
fn missed(rule: &'static Rule, example: &Example, texts: &Texts) -> Option<String> {
    let Some(mark) = &texts.mark else {
        return Some("the example marks no place with « and »".to_owned());
    };
    let marked = texts.sources[mark.at].slice(mark.span);
    let report = lint(rule, example, &texts.sources);
    let places = report.files.iter().zip(&texts.sources).enumerate();
    let found: Vec<_> = places
        .flat_map(|(at, (file, source))| {
            let findings = file.findings.iter();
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
fn no_good_example_is_found() {
    for rule in ALL {
        for example in cases::good(rule) {
            for Texts { sources, .. } in disguises(example) {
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

/// Where no configuration is given, this is judged in its place.
#[test]
fn nothing_is_found_where_nothing_is_known() {
    let report = Linter::new(Config::default()).lint(&SourceFile::new("none", "<tags/>"));
    assert_eq!(report.findings().count(), 0, "{report:#?}");
}

/// The text after a fix, made without the engine that the fix is for.
fn after(fix: &ReportedFix, text: &str) -> String {
    let mut text = text.to_owned();
    for edit in fix.edits.iter().rev() {
        text.replace_range(edit.span.range(), &edit.text);
    }
    text
}

fn counts(report: &Report) -> BTreeMap<&'static str, usize> {
    let mut counts = BTreeMap::new();
    for finding in report.findings() {
        *counts.entry(finding.rule.id).or_default() += 1;
    }
    counts
}

#[test]
fn every_fix_mends_its_example_and_breaks_nothing() {
    let mut count = 0;
    for rule in ALL {
        for example in cases::bad(rule) {
            let title = format!("{}: {}", rule.id, example.title);
            for Texts { sources, .. } in disguises(example) {
                let report = lint(rule, example, &sources);
                let Some(fix) = report.findings().find_map(|finding| finding.fix.as_ref()) else {
                    continue;
                };
                assert!(example.files.is_empty(), "{title}: fixes see one file only");
                assert!(!fix.edits.is_empty() && !fix.has_secret, "{title}");
                let source = &sources[0];
                let expected = after(fix, source.text());
                let fixed = linter(ALL, example).fix(source, fix.safety);
                if fix.safety == Safety::Manual {
                    assert_eq!(fixed.source.text(), source.text(), "{title}");
                    continue;
                }
                count += 1;
                assert!(fixed.refused.is_empty(), "{title}: {:?}", fixed.refused);
                let alone = linter(&[*rule], example).fix(source, fix.safety);
                assert_eq!(alone.source.text(), expected, "{title}");
                assert_eq!(alone.report.findings().count(), 0, "{title}: still found");
                assert!(parse(&alone.source).is_ok(), "{title}");
                let before = counts(&linter(ALL, example).lint(source));
                for (other, found) in counts(&linter(ALL, example).lint(&alone.source)) {
                    let had = before.get(other).copied().unwrap_or_default();
                    assert!(found <= had, "{title}: {other} finds more");
                }
            }
        }
    }
    assert!(count > 30, "{count}");
}

#[test]
fn every_message_is_one_line_that_starts_low_and_does_not_stop() {
    for rule in ALL {
        for example in cases::bad(rule) {
            let report = lint(rule, example, &disguised(example, "").sources);
            for finding in report.findings() {
                let message = &finding.message;
                assert!(
                    !message.contains('\n') && !message.ends_with('.'),
                    "{}: {message}",
                    rule.id
                );
                let first = message.chars().next().unwrap();
                assert!(!first.is_uppercase(), "{}: {message}", rule.id);
                assert!(
                    finding.help.is_some(),
                    "{}: a finding says what to do",
                    rule.id
                );
            }
        }
    }
}

#[test]
fn pacemaker_s_schema_accepts_every_example() {
    if !require(
        "the examples against Pacemaker's schema",
        &[Tool::Xmllint, Tool::Schemas],
    ) {
        return;
    }
    // One process for all documents of a schema: reading that takes far longer than judging by it.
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
