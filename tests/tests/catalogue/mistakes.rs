//! Each schema mistake added to a valid configuration gives exactly one finding, at the changed span.

use std::collections::BTreeSet;

use cib_lint::{Config, Linter, Severity};
use cib_model::{SourceFile, Span};
use cib_rules::{ALL, Category};
use cib_tests::lint::ReportOnly as _;
use cib_tests::skip::require;
use cib_tests::tools::{self, Tool};
use serde::Deserialize;

const VALID: &str = include_str!("mistakes/valid.xml");
const MISTAKES: &str = include_str!("mistakes/mistakes.toml");

#[derive(Deserialize)]
struct Table {
    mistake: Vec<Mistake>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Mistake {
    kind: String,
    from: String,
    to: String,
    /// The text with the marked span, if that span is not in `to`.
    mark: Option<String>,
    /// The occurrence of `mark` to use, counted from 1.
    nth: Option<usize>,
}

impl Mistake {
    /// Returns the configuration with this mistake, and the expected span.
    fn apply(&self) -> (String, Span) {
        let at = VALID.find(&self.from).unwrap();
        let behind = at + self.from.len();
        let to = self.to.replace(['«', '»'], "");
        let text = [&VALID[..at], &to, &VALID[behind..]].concat();
        let (before, inside) = match &self.mark {
            Some(mark) => {
                let place = mark.replace(['«', '»'], "");
                let nth = self.nth.unwrap_or(1) - 1;
                let (start, _) = text.match_indices(&place).nth(nth).unwrap();
                marked_part(mark, start)
            }
            None => marked_part(&self.to, at),
        };
        let end = before + inside.len();
        (
            text,
            Span::new(u32::try_from(before).unwrap(), u32::try_from(end).unwrap()),
        )
    }
}

/// Returns the offset and the text of the marked part, given that `marked` starts at offset `start`.
fn marked_part(marked: &str, start: usize) -> (usize, &str) {
    let (before, rest) = marked.split_once('«').unwrap();
    let (inside, _) = rest.split_once('»').unwrap();
    (start + before.len(), inside)
}

fn load_mistakes() -> Vec<Mistake> {
    toml::from_str::<Table>(MISTAKES).unwrap().mistake
}

fn linter() -> Linter {
    let mut config = Config::default();
    let rules = ALL.iter().copied();
    config.rules = rules
        .filter(|rule| rule.category == Category::Schema)
        .collect();
    Linter::new(config)
}

#[test]
fn each_mistake_gives_one_finding_at_its_span() {
    let linter = linter();
    let mut wrong = Vec::new();
    for mistake in load_mistakes() {
        let (text, place) = mistake.apply();
        let source = SourceFile::new("cib.xml", text.as_str());
        let report = linter.report_only(std::slice::from_ref(&source));
        let found: Vec<_> = report.findings().collect();
        let is_discarded = mistake.kind == "text between elements" && !mistake.to.contains("CDATA");
        let severity = if is_discarded {
            Severity::Warning
        } else {
            Severity::Error
        };
        let is_right = matches!(found.as_slice(), [only] if only.primary.span == place && only.severity == severity);
        if !is_right {
            let shown = |span: Span| source.slice(span).to_owned();
            let found: Vec<_> = found
                .iter()
                .map(|it| {
                    format!(
                        "    {} at {} ({:?}): {}",
                        it.rule.id,
                        shown(it.primary.span),
                        it.primary.start,
                        it.message
                    )
                })
                .collect();
            wrong.push(format!(
                "{}: {}\n{}",
                mistake.kind,
                mistake.to,
                found.join("\n")
            ));
        }
    }
    assert!(
        wrong.is_empty(),
        "{} wrong:\n{}",
        wrong.len(),
        wrong.join("\n")
    );
}

#[test]
fn mistake_table_is_large_enough() {
    let table = load_mistakes();
    let kinds: BTreeSet<_> = table.iter().map(|mistake| mistake.kind.as_str()).collect();
    assert!(
        table.len() >= 60 && kinds.len() >= 20,
        "{} of {} kinds",
        table.len(),
        kinds.len()
    );
}

#[test]
fn original_has_no_findings() {
    let report = linter().report_only(&[SourceFile::new("cib.xml", VALID)]);
    assert_eq!(report.findings().count(), 0);
}

#[test]
#[ignore = "offline: needs Pacemaker's schemas and xmllint"]
fn xmllint_accepts_original_and_rejects_mistakes() {
    if !require(
        "that xmllint finds the same mistakes",
        &[Tool::Xmllint, Tool::Schemas],
    ) {
        return;
    }
    let ran = tools::relax_ng(VALID, "pacemaker-3.9").unwrap();
    assert_eq!(ran.code, 0, "{}", ran.stderr);
    for mistake in load_mistakes() {
        let (text, _) = mistake.apply();
        let ran = tools::relax_ng(text, "pacemaker-3.9").unwrap();
        assert_ne!(ran.code, 0, "{}: {}", mistake.kind, mistake.to);
    }
}
