//! Compares the files of one cluster. In a change that touches several, such as a pull request, each gets a report, even if it
//! is new, is deleted, or cannot be compared.

use std::collections::BTreeSet;

use cib_model::SourceFile;
use cib_model::internal::{Budget, Play};

use super::obstacle::Obstacle;
use super::services::Services;
use super::side::ComparisonMode;
#[cfg(feature = "cli")]
use super::{Change, ChangeKind, Object, consequences::findings::describe_finding};
use super::{CompareError, Consequence, DiffReport};
#[cfg(feature = "cli")]
use crate::linter::LintOptions;
use crate::linter::Linter;
use crate::linter::project::{Project, cibs, ensure_comparable, invalid_yaml, unreadable_parts};

const CONVERSION: &str = "it converts characters to UTF-8 that cannot be read in the baseline";

/// Returns the name of the CIB, or else that of the first file.
fn main_name(sources: &[SourceFile]) -> &str {
    let main = cibs(sources).chain(sources).next();
    main.map_or("", SourceFile::name)
}

/// Returns whether the new files differ from the old ones only in characters that are not ASCII.
fn is_conversion(old: &[SourceFile], new: &[SourceFile]) -> bool {
    let [before, after] = [old, new].map(|files| {
        let texts = files.iter().map(|file| {
            file.text()
                .replace(|c: char| !c.is_ascii() || c == '\r', "")
        });
        texts.collect::<BTreeSet<_>>()
    });
    before == after
}

impl DiffReport {
    /// Compares two versions of a cluster. Unlike in [`new`](Self::new), only unreadable input is an error, and a script is
    /// never applied.
    pub(crate) fn of_versions(
        old: &[SourceFile],
        new: &[SourceFile],
        kind: ComparisonMode,
        linter: &Linter,
    ) -> Result<Self, CompareError> {
        if old
            .iter()
            .chain(new)
            .any(|source| Play::of_ansible(source).is_some_and(|play| !play.is_like_file()))
        {
            return Ok(Self::unpredicted(
                old,
                new,
                "the configuration is an Ansible playbook or role",
            ));
        }

        match Self::of_files(old, new, kind, linter) {
            Err(error)
                if !matches!(
                    error,
                    CompareError::Unreadable(_) | CompareError::InvalidBytes(_)
                ) =>
            {
                Ok(Self::unpredicted(old, new, &error.to_string()))
            }
            result => result,
        }
    }

    /// Like [`new`](Self::new), but names no line of a text that is joined from several files.
    pub(crate) fn of_files(
        old: &[SourceFile],
        new: &[SourceFile],
        kind: ComparisonMode,
        linter: &Linter,
    ) -> Result<Self, CompareError> {
        let is_joined = old
            .iter()
            .chain(new)
            .any(|source| Play::of(source).is_some_and(|play| play.files.len() > 1));
        Self::between([old, new], None, kind, linter).map_err(|error| match error {
            CompareError::Unreadable(_) if is_joined => {
                CompareError::Unreadable(unreadable_parts(main_name(new)))
            }
            other => other,
        })
    }

    /// Like [`of_versions`](Self::of_versions), for the review of a change, whose budget a large cluster exceeds.
    pub(crate) fn within_budget(old: &[SourceFile], new: &[SourceFile], linter: &Linter) -> Self {
        let report = Self::compare_within_budget(old, new, linter);
        // Ansible has never applied an old file with invalid YAML, so its repair may pass.
        if !report.is_compared()
            && let Some(error) = invalid_yaml(new)
        {
            return Self {
                obstacle: Some(Obstacle::InvalidYaml),
                ..Self::unpredicted(old, new, &error.to_string())
            };
        }
        report
    }

    fn compare_within_budget(old: &[SourceFile], new: &[SourceFile], linter: &Linter) -> Self {
        let fits = |project: &Project<'_>| {
            let cluster = project.cluster;
            Budget::admits_change(
                cluster,
                cluster.known_nodes().len() + cluster.primitives().len(),
            )
        };
        let is_too_large = |side: &[SourceFile]| {
            Project::load(side, linter.config(), fits).is_ok_and(|fits| !fits)
        };
        if !linter.config().drill && (is_too_large(new) || is_too_large(old)) {
            let mut report = Self::unpredicted(old, new, "the cluster is too large");
            report.obstacle = report.obstacle.and(Some(Obstacle::Size));
            return report;
        }

        Self::of_versions(old, new, ComparisonMode::Reviewed, linter).unwrap_or_else(|error| {
            let text = error.to_string();
            let reason = text.lines().next().unwrap_or_default();
            // In git, both versions of a file have the same name.
            let (obstacle, reason) = match error {
                CompareError::InvalidBytes(_) => match ensure_comparable(new) {
                    Err(error) => (
                        Obstacle::InvalidBytes,
                        CompareError::from(error).to_string(),
                    ),
                    Ok(()) if is_conversion(old, new) => (Obstacle::Repair, CONVERSION.to_owned()),
                    Ok(()) => (Obstacle::InvalidBytes, format!("in the baseline, {reason}")),
                },
                _ if invalid_yaml(old).is_some() => {
                    (Obstacle::Repair, "the baseline has invalid YAML".to_owned())
                }
                _ => return Self::unpredicted(old, new, reason),
            };
            Self {
                obstacle: Some(obstacle),
                ..Self::unpredicted(old, new, &reason)
            }
        })
    }

    /// Describes a cluster that the change adds. Its findings are all new.
    #[cfg(feature = "cli")]
    pub(crate) fn of_added(new: &[SourceFile], linter: &Linter) -> Self {
        let review = linter.lint(new, None, LintOptions::VERDICTS);
        let findings = review.report.findings().map(describe_finding);
        let mut report = Self::of_whole_cluster(main_name(new), ChangeKind::Added);
        report.consequences = findings.collect();
        report.not_checked.clone_from(&review.not_checked);
        report
    }

    /// Describes a cluster whose files the change deletes.
    #[cfg(feature = "cli")]
    pub(crate) fn of_removed(old: &[SourceFile]) -> Self {
        Self::of_whole_cluster(main_name(old), ChangeKind::Removed)
    }

    #[cfg(feature = "cli")]
    fn of_whole_cluster(name: &str, change: ChangeKind) -> Self {
        let mut report = Self::empty(name, name);
        report.changes.push(Change {
            change,
            object: Object::Cluster,
            id: name.to_owned(),
            old_id: None,
            summary: String::new(),
            line: None,
            properties: Vec::new(),
        });
        report
    }

    fn unpredicted(old: &[SourceFile], new: &[SourceFile], reason: &str) -> Self {
        let has_same_cib = cibs(old)
            .map(SourceFile::text)
            .eq(cibs(new).map(SourceFile::text));
        let mut report = Self {
            obstacle: (!has_same_cib).then_some(Obstacle::Other),
            known: false,
            reason: Some(reason.to_owned()),
            // Like a script, such files may change the cluster although no change is listed.
            is_script: true,
            consequences: vec![Consequence::unpredicted(&reason)],
            ..Self::empty(main_name(old), main_name(new))
        };
        report.record_missing_prediction();
        report
    }

    pub(super) fn empty(old: &str, new: &str) -> Self {
        Self {
            old: old.to_owned(),
            new: new.to_owned(),
            pacemaker: String::new(),
            outdated: None,
            warnings: Vec::new(),
            known: true,
            reason: None,
            start: None,
            changes: Vec::new(),
            state: Vec::new(),
            actions: Vec::new(),
            fencing: Vec::new(),
            after_maintenance: None,
            traps: Vec::new(),
            consequences: Vec::new(),
            better: Vec::new(),
            notes: Vec::new(),
            not_checked: Vec::new(),
            unfollowed: Vec::new(),
            steps: Vec::new(),
            unknown_fencing: Vec::new(),
            remarks: Vec::new(),
            retargets: Vec::new(),
            swap: None,
            has_assumptions: false,
            is_damaged: false,
            is_script: false,
            services: Services::default(),
            obstacle: None,
        }
    }
}
