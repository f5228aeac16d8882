//! SARIF 2.1.0, which code hosts and editors show beside the code.
//!
//! The parts of <https://docs.oasis-open.org/sarif/sarif/v2.1.0/> that a linter needs.

mod fix;
mod invocation;
mod properties;
mod uri;

use std::collections::BTreeMap;
use std::io::{self, Write};

use cib_model::{SourceFile, Span};
use cib_rules::{Rule, Severity};
use fix::SarifFix;
use foldhash::HashMap;
use invocation::Invocation;
use properties::RuleProperties;
use serde::Serialize;

use super::common::fingerprint::Fingerprints;
use super::common::problems::{Problem, causes};
use crate::linter::review::Review;
use crate::linter::selector::is_own_id;
use crate::report::{FileReport, Location};
use crate::text::json::write_pretty;
use crate::text::markdown;
use crate::text::sanitize::TOOL;

const SCHEMA: &str = "https://json.schemastore.org/sarif-2.1.0.json";

/// Writes SARIF 2.1.0: each cause with its consequences, and what was not checked as notifications. `sources` must be in
/// the order of the report's files; GitHub recognizes results by their lines.
///
/// Accepted findings are left out, because GitHub opens alerts for suppressed results too.
pub fn sarif_review(
    review: &Review,
    sources: &[SourceFile],
    out: &mut dyn Write,
) -> io::Result<()> {
    let run = Run::new(review, sources);
    let log = SarifLog {
        schema: SCHEMA,
        version: "2.1.0",
        runs: [run],
    };
    write_pretty(&log, out)
}

#[derive(Serialize)]
struct SarifLog<'a> {
    #[serde(rename = "$schema")]
    schema: &'static str,
    version: &'static str,
    runs: [Run<'a>; 1],
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Run<'a> {
    tool: Tool,
    invocations: [Invocation; 1],
    column_kind: &'static str,
    results: Vec<SarifResult<'a>>,
}

#[derive(Serialize)]
struct Tool {
    driver: Driver,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Driver {
    name: &'static str,
    semantic_version: &'static str,
    rules: Vec<Descriptor>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Descriptor {
    id: &'static str,
    short_description: Message,
    full_description: Message,
    help: Help,
    default_configuration: Configuration,
    properties: RuleProperties,
}

#[derive(Serialize)]
struct Message {
    text: String,
}

#[derive(Serialize)]
struct Help {
    text: String,
    markdown: String,
}

#[derive(Serialize)]
struct Configuration {
    level: &'static str,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct SarifResult<'a> {
    rule_id: &'static str,
    #[serde(skip_serializing_if = "Option::is_none")]
    rule_index: Option<usize>,
    level: &'static str,
    message: Message,
    locations: [SarifLocation<'a>; 1],
    #[serde(skip_serializing_if = "Vec::is_empty")]
    related_locations: Vec<SarifLocation<'a>>,
    partial_fingerprints: BTreeMap<&'static str, String>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    fixes: Vec<SarifFix<'a>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    properties: Option<ResultProperties<'a>>,
}

#[derive(Serialize)]
struct ResultProperties<'a> {
    help: &'a str,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct SarifLocation<'a> {
    #[serde(skip_serializing_if = "Option::is_none")]
    id: Option<usize>,
    physical_location: PhysicalLocation,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    logical_locations: Vec<LogicalLocation<'a>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    message: Option<Message>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct PhysicalLocation {
    artifact_location: ArtifactLocation,
    region: Region,
}

#[derive(Serialize)]
struct ArtifactLocation {
    uri: String,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Region {
    start_line: u32,
    start_column: u32,
    end_line: u32,
    end_column: u32,
    #[serde(skip_serializing_if = "Option::is_none")]
    byte_offset: Option<u32>,
    #[serde(skip_serializing_if = "Option::is_none")]
    byte_length: Option<u32>,
}

/// The names of the files whose bytes differ from their text in UTF-8, so that a span is no byte range in them.
struct ConvertedFiles<'a>(Vec<&'a str>);

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct LogicalLocation<'a> {
    name: &'a str,
    fully_qualified_name: String,
    kind: &'static str,
}

impl<'a> Run<'a> {
    fn new(review: &'a Review, sources: &[SourceFile]) -> Self {
        let report = &review.report;
        let mut problems = causes(report).into_iter().peekable();
        let converted = ConvertedFiles::new(&report.files, sources);
        let mut by_name = HashMap::default();
        let mut results = Vec::new();
        for (at, file) in report.files.iter().enumerate() {
            if !file.has_findings() {
                continue;
            }
            // Several plays can have findings in one file.
            let fingerprints = by_name
                .entry(&file.name)
                .or_insert_with(|| Fingerprints::new(sources.get(at)));
            for finding in file.findings() {
                // Consequences count too, so that a fingerprint does not depend on the causes of other findings.
                let fingerprints = fingerprints.next(finding);
                let Some(problem) =
                    problems.next_if(|problem| problem.first.finding.id == finding.id)
                else {
                    continue;
                };

                let index = report
                    .rules
                    .iter()
                    .position(|rule| rule.id == finding.rule.id);
                results.push(SarifResult::new(
                    file,
                    &converted,
                    &problem,
                    index,
                    fingerprints,
                ));
            }
        }

        let driver = Driver {
            name: TOOL.0,
            semantic_version: TOOL.1,
            rules: report.rules.iter().copied().map(Descriptor::new).collect(),
        };
        Self {
            tool: Tool { driver },
            invocations: [Invocation::new(review)],
            column_kind: "unicodeCodePoints",
            results,
        }
    }
}

impl Descriptor {
    fn new(rule: &'static Rule) -> Self {
        let links = |open: &str, close: &str| {
            let links = rule
                .references
                .iter()
                .map(|link| format!("- {open}{link}{close}"));
            links.collect::<Vec<_>>().join("\n")
        };
        // The texts of a team's own check are not Markdown.
        let markdown = |text: &str| {
            if is_own_id(rule.id) {
                markdown::inline(text)
            } else {
                text.to_owned()
            }
        };
        Self {
            id: rule.id,
            short_description: message(rule.summary),
            full_description: message(rule.why),
            help: Help {
                text: escaped(&format!("{}\n\n{}", rule.remedy, links("", ""))),
                markdown: escaped(&format!(
                    "{}\n\n{}\n\n{}",
                    markdown(rule.why),
                    markdown(rule.remedy),
                    links("<", ">")
                )),
            },
            default_configuration: Configuration {
                level: level(rule.severity),
            },
            properties: RuleProperties::new(rule),
        }
    }
}

impl<'a> SarifResult<'a> {
    fn new(
        file: &'a FileReport,
        converted: &ConvertedFiles<'_>,
        problem: &Problem<'a>,
        rule_index: Option<usize>,
        partial_fingerprints: BTreeMap<&'static str, String>,
    ) -> Self {
        let finding = problem.first.finding;
        let help = finding.help.as_deref();
        let mut location = SarifLocation::new(file, converted, &finding.primary);
        location.logical_locations.push(LogicalLocation {
            name: &finding.subject.id,
            fully_qualified_name: finding.subject.to_string(),
            kind: finding.subject.kind,
        });
        let related = finding
            .related
            .iter()
            .zip(1..)
            .map(|(related, id)| SarifLocation {
                id: Some(id),
                ..SarifLocation::new(file, converted, related)
            });
        // Code hosts show only the message, and it alone can suggest an unsafe step.
        let mut text = problem.text("\n");
        if let Some(help) = help {
            text = format!("{text}\nhelp: {help}");
        }
        Self {
            rule_id: finding.rule.id,
            rule_index,
            level: level(problem.severity),
            message: message(&text),
            locations: [location],
            related_locations: related.collect(),
            partial_fingerprints,
            fixes: SarifFix::of(file, converted, finding),
            properties: help.map(|help| ResultProperties { help }),
        }
    }
}

impl ArtifactLocation {
    fn new(name: &str) -> Self {
        Self {
            uri: uri::from_path(name),
        }
    }
}

impl<'a> ConvertedFiles<'a> {
    fn new(files: &'a [FileReport], sources: &[SourceFile]) -> Self {
        let converted = files.iter().zip(sources).filter(|(_, source)| {
            let text = source.text();
            !text.is_ascii() && source.encode(text).as_deref() != Ok(text.as_bytes())
        });
        Self(converted.map(|(file, _)| &*file.name).collect())
    }

    fn region(&self, name: &str, location: &Location) -> Region {
        let span = (!self.0.contains(&name)).then_some(location.span);
        Region {
            start_line: location.start.line,
            start_column: location.start.column,
            end_line: location.end.line,
            end_column: location.end.column,
            byte_offset: span.map(Span::start),
            byte_length: span.map(Span::len),
        }
    }
}

impl SarifLocation<'_> {
    fn new(file: &FileReport, converted: &ConvertedFiles<'_>, location: &Location) -> Self {
        let name = location.elsewhere.as_ref().unwrap_or(&file.name);
        Self {
            id: None,
            physical_location: PhysicalLocation {
                artifact_location: ArtifactLocation::new(name),
                region: converted.region(name, location),
            },
            logical_locations: Vec::new(),
            message: Some(&*location.text)
                .filter(|text| !text.is_empty())
                .map(message),
        }
    }
}

fn level(severity: Severity) -> &'static str {
    match severity {
        Severity::Error => "error",
        Severity::Warning => "warning",
        Severity::Info => "note",
    }
}

fn message(text: &str) -> Message {
    Message {
        text: escaped(text),
    }
}

/// Doubles braces, which would otherwise be placeholders in a SARIF message (3.11.5).
fn escaped(text: &str) -> String {
    text.replace('{', "{{").replace('}', "}}")
}
