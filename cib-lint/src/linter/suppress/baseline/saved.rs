//! Reads a baseline from a JSON report.

use cib_rules::Severity;
use foldhash::HashMap;
use serde::de::IgnoredAny;
use serde::{Deserialize, Deserializer};

use super::{Baseline, BaselineError, SavedCluster, is_about_settings};
use crate::linter::core_checks::verdict::{Fenceability, NodeVerdict};
use crate::linter::known::{Content, Extent, Form, KnownFinding, KnownFindings, Wording};
use crate::report::core_status::Status;
use crate::report::mistake::SavedMistake;

#[derive(Deserialize)]
struct SavedReport {
    schema: u32,
    #[serde(default)]
    files: Vec<SavedFile>,
    /// Missing in reports of version 0.1.0.
    #[serde(default)]
    clusters: Vec<SavedCluster>,
    findings: Vec<SavedFinding>,
    #[serde(default)]
    core_checks: Vec<SavedCheck>,
}

#[derive(Deserialize)]
struct SavedCheck {
    file: String,
    inventory: Option<String>,
    result: Status,
}

#[derive(Deserialize)]
struct SavedVerdict {
    node: String,
    verdict: Fenceability,
    rules: Vec<String>,
    devices: Vec<String>,
}

pub(super) fn verdicts<'de, D: Deserializer<'de>>(
    value: D,
) -> Result<Option<Vec<NodeVerdict>>, D::Error> {
    let mut verdicts = Vec::new();
    for saved in Vec::<SavedVerdict>::deserialize(value)? {
        let rules = saved.rules.iter().filter_map(|id| cib_rules::find(id));
        verdicts.push(NodeVerdict {
            rules: rules.map(|rule| rule.id).collect(),
            devices: saved.devices,
            ..NodeVerdict::new(saved.node, saved.verdict)
        });
    }
    Ok(Some(verdicts))
}

#[derive(Deserialize)]
struct SavedFile {
    name: String,
}

#[derive(Deserialize)]
struct SavedFinding {
    #[serde(default)]
    file: String,
    #[serde(default)]
    clusters: Vec<usize>,
    rule: String,
    subject: SavedSubject,
    affected: Option<Vec<SavedSubject>>,
    severity: Option<Severity>,
    message: String,
    primary: Option<SavedLocation>,
    fingerprint: Option<String>,
    mistake: Option<SavedMistake>,
    /// Whether the finding has this key, even with the value `null`.
    #[serde(default, rename = "cause", deserialize_with = "is_present")]
    has_cause_key: bool,
}

fn is_present<'de, D: Deserializer<'de>>(value: D) -> Result<bool, D::Error> {
    IgnoredAny::deserialize(value).map(|_| true)
}

#[derive(Deserialize)]
struct SavedSubject {
    #[serde(default)]
    degree: u64,
    kind: String,
    id: String,
}

#[derive(Deserialize)]
struct SavedLocation {
    start: SavedPosition,
    end: SavedPosition,
}

#[derive(Deserialize)]
struct SavedPosition {
    offset: u32,
}

pub(super) fn read(text: &str) -> Result<Baseline, BaselineError> {
    let report: SavedReport = serde_json::from_str(text)?;
    if report.schema != 1 {
        return Err(BaselineError::TooNew(report.schema));
    }

    let mut clusters = if report.clusters.is_empty() {
        guess_clusters(report.files)
    } else {
        report.clusters
    };

    let mut by_file = HashMap::default();
    for (at, cluster) in clusters.iter().enumerate() {
        by_file.extend(cluster.files.iter().map(|file| (file.clone(), at)));
    }

    for checks in report
        .core_checks
        .chunk_by(|one, next| (&one.file, &one.inventory) == (&next.file, &next.inventory))
    {
        let SavedCheck {
            file, inventory, ..
        } = &checks[0];
        let is_own = |cluster: &&mut SavedCluster| {
            cluster.identity.inventory == *inventory && cluster.files.contains(file)
        };
        if let Some(cluster) = clusters.iter_mut().rfind(is_own) {
            let results: Vec<_> = checks.iter().map(|check| check.result).collect();
            cluster.checks = results.try_into().ok();
        }
    }

    let has_values = report.findings.iter().any(|it| it.mistake.is_some());
    let form = if has_values {
        Form::Hashes
    } else {
        Form::OldMessages
    };
    for cluster in &mut clusters {
        cluster.findings = KnownFindings::new(form);
    }

    // Since reports have verdicts, no rewording has added a value to a message.
    let has_all_values = clusters.iter().any(|cluster| cluster.verdicts.is_some());
    let only = (clusters.len() == 1).then_some(0);
    let mut baseline = Baseline {
        clusters,
        of_settings: KnownFindings::new(form),
        lacks_consequences: report.findings.iter().all(|it| !it.has_cause_key),
        ..Baseline::default()
    };

    for mut finding in report.findings {
        let file = std::mem::take(&mut finding.file);
        let mut indexes = std::mem::take(&mut finding.clusters);
        let mut known = finding.into_known(form);
        if let Content::Message(wording) = &mut known.content {
            wording.has_all_values = has_all_values;
        }
        if is_about_settings(&known.rule, &known.kind) {
            baseline.of_settings.add(known);
            continue;
        }

        if indexes.is_empty()
            && let Some(index) = by_file.get(&file).copied().or(only)
        {
            let file = file.trim_start_matches("./").to_owned();
            baseline
                .unassigned
                .entry(file)
                .or_default()
                .push((index, known.clone()));
            indexes.push(index);
        }
        for index in indexes {
            if let Some(cluster) = baseline.clusters.get_mut(index) {
                cluster.findings.add(known.clone());
            }
        }
    }
    Ok(baseline)
}

impl SavedFinding {
    fn into_known(self, form: Form) -> KnownFinding {
        let length = |it: SavedLocation| it.end.offset.saturating_sub(it.start.offset);
        let extent = self
            .affected
            .zip(self.severity)
            .map(|(objects, severity)| Extent {
                severity,
                objects: objects
                    .into_iter()
                    .map(|object| (object.id, object.degree))
                    .collect(),
            });
        KnownFinding {
            // The rule may have been renamed since.
            rule: cib_rules::find(&self.rule).map_or(self.rule, |rule| rule.id.to_owned()),
            kind: self.subject.kind,
            id: self.subject.id,
            fingerprint: self.fingerprint,
            extent,
            content: match form {
                Form::Hashes => Content::Values(self.mistake.unwrap_or_default().into()),
                _ => Content::Message(Wording::parse(&self.message, self.primary.map(length))),
            },
        }
    }
}

/// Groups the files of a report that does not list its clusters. If several of them can be a CIB, each file is its own
/// cluster.
fn guess_clusters(files: Vec<SavedFile>) -> Vec<SavedCluster> {
    let cluster = |files| SavedCluster {
        files,
        ..SavedCluster::default()
    };
    let mut names: Vec<_> = files.into_iter().map(|file| file.name).collect();
    // The parts of `ha.txt` have the same name.
    names.dedup();
    let may_be_cib = |name: &&String| !matches!(name.rsplit('.').next(), Some("conf" | "toml"));
    if names.iter().filter(may_be_cib).count() <= 1 {
        return vec![cluster(names)];
    }
    names.into_iter().map(|name| cluster(vec![name])).collect()
}
