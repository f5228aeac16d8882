//! Writes the plan between two sets of files, with its review as the first comment.

use cib_model::SourceFile;
use cib_model::internal::{acts_on_cluster, add_review};
use cib_model::plan::{Plan, PlanError, PlanFormat, PlanOptions};

use super::consequences::findings::remove_accepted;
use super::files::changed_files;
use super::side::ComparisonMode;
use super::{CompareError, DiffReport, build, damage, outdated, rows, script};
use crate::linter::{LintOptions, Linter, whole};
use crate::report::identity::Identity;
use crate::text::phrases::{line, name};
use crate::text::terminal::wrap_words;

/// The start of the first comment, by which `--output` recognizes an earlier plan.
pub(crate) const PLAN_TITLE: &str = "A plan of `cib-lint diff`";

/// The number of columns at which a note is wrapped.
const WIDTH: usize = 116;

/// Writes the script or patch that turns `old` into `new`. The arguments are those of
/// [`DiffReport::new`](super::DiffReport::new); with `prune`, the plan may delete resources.
pub fn plan(
    old: &[SourceFile],
    new: &[SourceFile],
    linter: &Linter,
    format: PlanFormat,
    prune: bool,
) -> Result<Plan, CompareError> {
    Ok(reviewed_plan(old, new, linter, format, prune)?.plan)
}

/// A plan, with the comparison of the old configuration and its result.
#[cfg_attr(
    not(feature = "cli"),
    expect(dead_code, reason = "a library call needs only the plan")
)]
pub(crate) struct ReviewedPlan {
    pub(crate) plan: Plan,
    pub(crate) report: DiffReport,
}

/// Like [`plan`], with the review.
pub(crate) fn reviewed_plan(
    old_files: &[SourceFile],
    new_files: &[SourceFile],
    linter: &Linter,
    format: PlanFormat,
    prune: bool,
) -> Result<ReviewedPlan, CompareError> {
    build::load(
        old_files,
        new_files,
        ComparisonMode::Change,
        linter,
        |old, new| {
            if new.project.translation.is_some_and(acts_on_cluster) {
                return Err(PlanError::Refused(
                    "the script does more than change the configuration".to_owned(),
                )
                .into());
            }

            for source in [old.project.source, new.project.source] {
                if let Some(error) = source.invalid_bytes() {
                    return Err(PlanError::Refused(error.to_string()).into());
                }
            }
            if let Some(damage) = damage::warnings(old.project, new.project).pop() {
                return Err(PlanError::Refused(damage).into());
            }

            let mut options = PlanOptions::default();
            options.diff = old.with_files(old, linter.config().diff_options());
            options.prune = prune;
            let mut plan = Plan::new(
                old.project.cluster.parsed(),
                new.project.cluster.parsed(),
                format,
                &options,
            )?;

            let (programs, _) = script::programs(new.project);
            if !programs.is_empty() {
                let names = script::names(&programs);
                plan.notes.push(format!(
                    "the plan leaves out the commands that are not followed: {names}"
                ));
            }

            for file in changed_files(old, new) {
                plan.notes.push(format!(
                    "{} differs, but a plan changes only the CIB",
                    file.id
                ));
            }

            let cib = old.project.cluster.cib;
            let sides = [
                &whole::joined(old_files, linter.config()),
                std::slice::from_ref(&plan.result),
            ];
            let mut report =
                DiffReport::between(sides, old.project.loaded, ComparisonMode::Change, linter)?;
            // The result has no comments from the new files, and so none of their allows.
            remove_accepted(&mut report.consequences, || {
                if !new.project.cluster.parsed().is_script {
                    return new.findings(old, linter);
                }
                linter.lint(new_files, None, LintOptions::FINDINGS)
            });
            if report.has_changes() {
                report.outdated = outdated::note(cib, new.project.cluster.cib);
            }
            let cluster = Identity::from_cib(cib).redacted(&new.project.secrets);
            add_review(
                &mut plan,
                &describe_changes(&report, &cluster),
                &describe_consequences(&report),
            );
            Ok(ReviewedPlan { plan, report })
        },
    )
}

fn describe_changes(report: &DiffReport, cluster: &Identity) -> Vec<String> {
    let mut lines = Vec::new();

    lines.push(format!(
        "{PLAN_TITLE} for {}.",
        cluster.describe().unwrap_or_else(|| name(&report.old))
    ));
    for warning in &report.warnings {
        lines.extend(wrap_words(&format!("Caution: {warning}."), WIDTH));
    }
    lines.push("Changes:".to_owned());

    for change in rows::change_lines(report) {
        lines.push(if change.is_property {
            format!("      {}", change.text)
        } else {
            format!("  {} {}", change.kind.sign(), change.text)
        });
    }
    lines
}

fn describe_consequences(report: &DiffReport) -> Vec<String> {
    let mut lines = Vec::new();
    if let Some(section) = rows::deferred_section(report) {
        lines.push(format!("{}:", section.heading));
        if section.groups.is_empty() {
            lines.push(format!("  {}", section.if_empty));
        }
        for row in section.groups.iter().flat_map(|group| &group.rows) {
            lines.push(format!("  {} {}", row.verb, row.subject));
        }
    }

    let mut worse = rows::outages(report);
    worse.extend(rows::describe_worse(report));
    if !report.is_predicted() {
        worse.push("not checked: outages and failovers".to_owned());
    }
    if worse.is_empty() {
        lines.push("Worse than before: nothing found".to_owned());
    } else {
        lines.push("Worse than before:".to_owned());
        lines.extend(worse.iter().map(|text| format!("  {}", line(text))));
    }

    for note in report.outdated.iter().chain(&report.notes) {
        lines.extend(wrap_words(&format!("Note: {note}"), WIDTH));
    }
    lines
}
