//! The lint report as JSON, version 1. Its schema is `docs/reference/schemas/report-v1.schema.json`.
//!
//! The types here define a stable format that changes only by additions, so they are separate from the in-memory report
//! types.

mod fixed;

use std::collections::BTreeSet;
use std::io::{self, Write};
use std::num::NonZero;

use cib_model::text::Position;
use cib_rules::Safety;
use cib_rules::Subject;
use fixed::JsonFixed;
use serde::{Serialize, Serializer};

use super::common::problems::entries;
use crate::fix::Fixed;
use crate::linter::core_checks::CoreResult;
use crate::linter::core_checks::verdict::NodeVerdict;
use crate::linter::review::Review;
use crate::report::core_outcome::Words;
use crate::report::effect::Effect;
use crate::report::identity::Identity;
use crate::report::mistake::SavedMistake;
use crate::report::not_checked::NotChecked;
use crate::report::outcome::Outcome;
use crate::report::{Counts, FileReport, Location, Report, ReportedFinding};
use crate::text::json::write_pretty;
use crate::text::sanitize::TOOL;

/// Writes the report of the command as indented JSON. Its `outcome` is that of the default [`Gate`](crate::Gate).
pub fn json_review(review: &Review, out: &mut dyn Write) -> io::Result<()> {
    json_with_fixes(review, None, out)
}

/// Like [`json_review`], and adds what `--fix` has done.
pub(crate) fn json_with_fixes(
    review: &Review,
    fixes: Option<&[Fixed]>,
    out: &mut dyn Write,
) -> io::Result<()> {
    let report = JsonReport {
        fixes: fixes.map(|all| all.iter().map(JsonFixed::new).collect()),
        ..JsonReport::of_review(review)
    };
    write_pretty(&report, out)
}

impl Serialize for Review {
    /// Serializes version 1 of the report, with `allowed`, `not_checked` and `clusters`.
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        JsonReport::of_review(self).serialize(serializer)
    }
}

impl Serialize for Report {
    /// Serializes version 1 of the report, as `docs/reference/schemas/report-v1.schema.json` describes it.
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        JsonReport::new(self).serialize(serializer)
    }
}

impl Serialize for ReportedFinding {
    /// Serializes the finding as in the report, without what only the report knows: its file, and the position of its cause.
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        JsonFinding::new(self).serialize(serializer)
    }
}

#[derive(Serialize)]
struct JsonReport<'a> {
    schema: u32,
    tool: JsonTool,
    #[serde(skip_serializing_if = "Option::is_none")]
    outcome: Option<Outcome>,
    files: Vec<JsonFile<'a>>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    clusters: Vec<JsonCluster<'a>>,
    #[serde(serialize_with = "findings")]
    findings: &'a Report,
    summary: JsonCounts,
    #[serde(skip_serializing_if = "Option::is_none")]
    effective_summary: Option<JsonCounts>,
    #[serde(skip_serializing_if = "Option::is_none")]
    solved: Option<usize>,
    #[serde(skip_serializing_if = "Option::is_none")]
    allowed: Option<Vec<JsonAllowed<'a>>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    not_checked: Option<&'a [NotChecked]>,
    #[serde(skip_serializing_if = "Option::is_none")]
    core_checks: Option<Vec<JsonCoreCheck<'a>>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    fixes: Option<Vec<JsonFixed<'a>>>,
}

#[derive(Serialize)]
struct JsonCoreCheck<'a> {
    file: &'a str,
    #[serde(skip_serializing_if = "Option::is_none")]
    inventory: Option<&'a str>,
    check: &'static str,
    result: &'static str,
    reason: Option<String>,
    help: Option<String>,
    evidence: Option<String>,
    nodes: BTreeSet<String>,
    devices: BTreeSet<String>,
    causes: Vec<&'static str>,
}

impl<'a> JsonCoreCheck<'a> {
    fn new(result: CoreResult, review: &'a Review) -> Self {
        Self {
            file: &review.report.files[result.file].name,
            inventory: review.cluster(result.cluster).identity.inventory.as_deref(),
            check: Words::of(result.check).id,
            result: result.outcome.status.name(),
            causes: result.causes(),
            reason: result.outcome.reason,
            help: result.outcome.help,
            evidence: result.outcome.evidence,
            nodes: result.outcome.basis.concerned.nodes,
            devices: result.outcome.basis.concerned.devices,
        }
    }
}

#[derive(Serialize)]
struct JsonCluster<'a> {
    #[serde(flatten)]
    identity: &'a Identity,
    files: Vec<&'a str>,
    pacemaker: Option<String>,
    pacemaker_origin: Option<&'static str>,
    verdicts: Vec<JsonVerdict<'a>>,
}

#[derive(Serialize)]
struct JsonVerdict<'a> {
    #[serde(flatten)]
    verdict: &'a NodeVerdict,
    devices: &'a [String],
}

#[derive(Serialize)]
struct JsonAllowed<'a> {
    reason: &'a str,
    #[serde(skip_serializing_if = "Option::is_none")]
    expires: Option<&'a str>,
    #[serde(flatten)]
    finding: JsonFinding<'a>,
}

#[derive(Serialize)]
struct JsonTool {
    name: &'static str,
    version: &'static str,
}

#[derive(Serialize)]
struct JsonFile<'a> {
    name: &'a str,
    findings: usize,
}

#[derive(Serialize)]
struct JsonFinding<'a> {
    #[serde(skip_serializing_if = "Option::is_none")]
    file: Option<&'a str>,
    /// For a finding of a play: the positions in `clusters` of those that have it.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    clusters: Vec<usize>,
    rule: &'static str,
    area: &'static str,
    category: &'static str,
    severity: &'static str,
    #[serde(skip_serializing_if = "Option::is_none")]
    effective_severity: Option<&'static str>,
    message: &'a str,
    help: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    command: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    effect: Option<&'a Effect>,
    subject: JsonSubject<'a>,
    #[serde(skip_serializing_if = "Option::is_none")]
    affected: Option<Vec<JsonSubject<'a>>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    fingerprint: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    mistake: Option<SavedMistake>,
    cause: Option<JsonCause>,
    primary: JsonLocation<'a>,
    #[serde(serialize_with = "locations")]
    related: &'a [Location],
    url: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    fix: Option<JsonFix<'a>>,
}

#[derive(Serialize)]
struct JsonCause {
    rule: &'static str,
    /// The position of the cause in `findings`.
    index: usize,
}

#[derive(Serialize)]
struct JsonFix<'a> {
    title: &'a str,
    safety: &'static str,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    unverified: bool,
    edits: Vec<JsonEdit<'a>>,
}

#[derive(Serialize)]
struct JsonEdit<'a> {
    start: u32,
    end: u32,
    text: &'a str,
}

#[derive(Serialize)]
struct JsonSubject<'a> {
    kind: &'static str,
    id: &'a str,
    #[serde(skip_serializing_if = "Option::is_none")]
    degree: Option<NonZero<u64>>,
}

#[derive(Serialize)]
struct JsonLocation<'a> {
    #[serde(skip_serializing_if = "Option::is_none")]
    file: Option<&'a str>,
    start: JsonPosition,
    end: JsonPosition,
    label: Option<&'a str>,
}

#[derive(Serialize)]
struct JsonPosition {
    line: u32,
    column: u32,
    offset: u32,
}

#[derive(Serialize)]
struct JsonCounts {
    errors: usize,
    warnings: usize,
    infos: usize,
}

/// Serializes the findings one by one: converting all at once would take as much memory as the report.
fn findings<S: Serializer>(report: &Report, serializer: S) -> Result<S::Ok, S::Error> {
    let entries = entries(report);
    serializer.collect_seq(entries.iter().map(|entry| {
        let file = &report.files[entry.file];
        let clusters = entry.clusters().iter().filter(|_| file.is_of_play);
        JsonFinding {
            clusters: clusters.map(|id| id.0).collect(),
            effective_severity: Some(entry.finding.effective_severity.name()),
            cause: entry.cause.map(|index| JsonCause {
                rule: entries[index].finding.rule.id,
                index,
            }),
            ..JsonFinding::in_file(entry.finding, file)
        }
    }))
}

fn clusters(review: &Review) -> Vec<JsonCluster<'_>> {
    let mut clusters = Vec::new();
    for cluster in &review.clusters {
        let verdicts = cluster.verdicts.iter().map(|verdict| JsonVerdict {
            verdict,
            devices: &verdict.devices,
        });
        clusters.push(JsonCluster {
            identity: &cluster.identity,
            files: Vec::new(),
            pacemaker: cluster.release.map(|(release, _)| release.to_string()),
            pacemaker_origin: cluster.release.map(|(_, origin)| origin.name()),
            verdicts: verdicts.collect(),
        });
    }
    for file in &review.report.files {
        if let Some(id) = file.cluster {
            clusters[id.0].files.push(&file.name);
        }
    }
    clusters
}

fn locations<S: Serializer>(locations: &[Location], serializer: S) -> Result<S::Ok, S::Error> {
    serializer.collect_seq(locations.iter().map(JsonLocation::new))
}

impl<'a> JsonReport<'a> {
    fn of_review(review: &'a Review) -> Self {
        let mut allowed = Vec::new();
        for (file, finding, reason) in review.report.accepted() {
            allowed.push(JsonAllowed {
                reason,
                expires: finding.accepted_until(),
                finding: JsonFinding::in_file(finding, file),
            });
        }
        let results = review.core_checks().into_iter();
        Self {
            outcome: Some(review.enforced_outcome()),
            effective_summary: Some(JsonCounts::new(review.effective_counts())),
            solved: (review.solved > 0).then_some(review.solved),
            allowed: Some(allowed),
            not_checked: Some(&review.not_checked),
            core_checks: Some(
                results
                    .map(|result| JsonCoreCheck::new(result, review))
                    .collect(),
            ),
            clusters: clusters(review),
            ..Self::new(&review.report)
        }
    }

    fn new(report: &'a Report) -> Self {
        Self {
            schema: 1,
            tool: JsonTool {
                name: TOOL.0,
                version: TOOL.1,
            },
            files: report.files.iter().map(JsonFile::new).collect(),
            clusters: Vec::new(),
            findings: report,
            summary: JsonCounts::new(report.counts()),
            outcome: None,
            effective_summary: None,
            fixes: None,
            solved: None,
            allowed: None,
            not_checked: None,
            core_checks: None,
        }
    }
}

impl<'a> JsonFile<'a> {
    fn new(file: &'a FileReport) -> Self {
        Self {
            name: &file.name,
            findings: file.findings().count(),
        }
    }
}

impl<'a> JsonFinding<'a> {
    /// Adds the file, and what a baseline compares. It compares the findings in a settings file by their subject.
    fn in_file(finding: &'a ReportedFinding, file: &'a FileReport) -> Self {
        let mut json = Self::new(finding);
        json.file = Some(&file.name);
        if file.cluster.is_some() {
            let objects = finding.affected_with_degrees().into_iter();
            let objects = objects.map(|(object, degree)| JsonSubject {
                degree: NonZero::new(degree),
                ..JsonSubject::new(object)
            });
            json.affected = Some(objects.collect());
            json.fingerprint = file.fingerprints.at(finding.primary.span);
            json.mistake = Some(finding.mistake.to_saved());
        }
        json
    }

    fn new(finding: &'a ReportedFinding) -> Self {
        Self {
            file: None,
            clusters: Vec::new(),
            rule: finding.rule.id,
            area: finding.rule.area.name(),
            category: finding.rule.category.name(),
            severity: finding.severity.name(),
            effective_severity: None,
            message: &finding.message,
            help: finding.help.as_deref(),
            command: finding
                .suggestion
                .as_ref()
                .and_then(|it| it.command.as_deref()),
            effect: finding.predicted_effect(),
            subject: JsonSubject::new(&finding.subject),
            affected: None,
            fingerprint: None,
            mistake: None,
            cause: None,
            primary: JsonLocation::new(&finding.primary),
            related: &finding.related,
            // The pages of the rules are not on the web yet.
            url: None,
            fix: JsonFix::of(finding),
        }
    }
}

impl<'a> JsonSubject<'a> {
    fn new(subject: &'a Subject) -> Self {
        Self {
            kind: subject.kind,
            id: &subject.id,
            degree: None,
        }
    }
}

impl<'a> JsonFix<'a> {
    fn of(finding: &'a ReportedFinding) -> Option<Self> {
        let fix = finding.fix.as_ref()?;
        // Only the fixes of open findings are tried.
        let is_untried = !finding.is_open() && fix.safety != Safety::Manual;
        let edits = fix.shown_edits().map(|(place, text)| JsonEdit {
            start: place.span.start(),
            end: place.span.end(),
            text,
        });
        Some(Self {
            title: &fix.title,
            safety: fix.safety.name(),
            unverified: finding.is_fix_unverified || is_untried,
            edits: edits.collect(),
        })
    }
}

impl<'a> JsonLocation<'a> {
    fn new(location: &'a Location) -> Self {
        let position = |Position { line, column }, offset| JsonPosition {
            line,
            column,
            offset,
        };
        Self {
            file: location.elsewhere.as_deref(),
            start: position(location.start, location.span.start()),
            end: position(location.end, location.span.end()),
            label: Some(&*location.text).filter(|text| !text.is_empty()),
        }
    }
}

impl JsonCounts {
    fn new(counts: Counts) -> Self {
        Self {
            errors: counts.errors,
            warnings: counts.warnings,
            infos: counts.infos,
        }
    }
}
