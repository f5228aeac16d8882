//! The first line of the summary of a change. It alone must tell a harmless change from a serious one.

use cib_model::internal::Phase;
use cib_model::text::quote_value;
use cib_rules::internal::ids;
use cib_rules::{Category, CoreCheck, Severity};

use super::Section;
use crate::compare::DiffReport;
use crate::compare::brief::Detail;
use crate::compare::preconditions::Caveat;
use crate::linter::review::Review;
use crate::render::common::problems::Problem;
use crate::report::core_outcome::Status;
use crate::report::not_checked::{Cause, NotChecked, Omission};
use crate::report::objects::quoted_names;
use crate::report::outcome::Outcome;
use crate::text::phrases::{count, first_clause};

const MAX_CLAUSES: usize = 3;

/// The importance of what happens to a cluster, the highest first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Rank {
    Unread,
    Error,
    Warning,
    /// A warning that cannot fail the run.
    Regression,
    /// A file that the change may depend on is not checked.
    Skipped,
    Effect,
    NotPredicted,
    Harmless,
}

/// Returns a text such as "failed: takes down `share` (5 resources) in `files`". The `problems` and `entries` are those that
/// belong to no cluster.
pub(super) fn headline(
    review: &Review,
    outcome: Outcome,
    sections: &[Section<'_>],
    problems: &[Problem<'_>],
    entries: &[&NotChecked],
) -> String {
    let mut news: Vec<_> = sections.iter().map(Section::news).collect();
    news.extend(worst(problems).map(|(rank, problem)| (rank, Some(describe_problem(problem)))));
    for entry in entries {
        let file = quote_value(&entry.file);
        news.push(match (entry.omission(), entry.cause) {
            (Some(Omission::ChangedCopy), _) => (
                Rank::Skipped,
                Some(format!("changes {file}, which is skipped as a copy")),
            ),
            (Some(Omission::EmptyFile), _) => (Rank::Skipped, Some(format!("{file} is empty"))),
            (Some(_), _) => (
                Rank::Skipped,
                Some(format!("skips {file}, which is no configuration")),
            ),
            (None, Cause::Regression) => (
                Rank::Regression,
                Some(format!("cannot compare {file} with the baseline")),
            ),
            _ => (Rank::Unread, Some(format!("cannot read {file}"))),
        });
    }
    news.sort_by_cached_key(|(rank, _)| *rank);
    news.dedup();

    let is_harmless = news.iter().all(|(rank, _)| *rank == Rank::Harmless);
    let mut clauses: Vec<_> = news.into_iter().filter_map(|(_, text)| text).collect();
    if clauses.len() > MAX_CLAUSES {
        let others = clauses.drain(MAX_CLAUSES..).count();
        clauses.push(format!("and {others} more"));
    }
    if is_harmless {
        // Without its old files, a cluster may have changed although it has no section.
        let mut clusters = review
            .file_infos
            .iter()
            .filter(|file_info| file_info.core.is_some());
        let has_old_files =
            clusters.all(|cluster| cluster.past.as_ref().is_some_and(|past| !past.is_saved));
        let effect = if has_old_files {
            "no services are affected"
        } else {
            "effects not predicted"
        };
        clauses.push(effect.to_owned());
    }
    format!(
        "{}: {}",
        result(review, outcome, sections),
        clauses.join("; ")
    )
}

/// Returns "passed" only if all checks were decided, and none fails in a changed cluster.
fn result(review: &Review, outcome: Outcome, sections: &[Section<'_>]) -> &'static str {
    let mut checks = sections.iter().flat_map(|section| section.results);
    let worst = review.report.worst();
    let has_passed = outcome == Outcome::Passed
        && worst < Some(Severity::Error)
        && checks.all(|check| check.outcome.status != Status::Failed);
    let has_warning = worst == Some(Severity::Warning) || review.regressions().next().is_some();
    match outcome {
        Outcome::Failed => "failed",
        Outcome::Incomplete => "is incomplete",
        _ if has_passed && has_warning => "passed with a warning",
        _ if has_passed => "passed",
        _ if has_warning => "did not fail, but has a warning",
        _ => "did not fail",
    }
}

/// Returns the first error, or else the first warning.
fn worst<'p, 'r>(problems: &'p [Problem<'r>]) -> Option<(Rank, &'p Problem<'r>)> {
    let ranks = [
        (Severity::Error, Rank::Error),
        (Severity::Warning, Rank::Warning),
    ];
    ranks.into_iter().find_map(|(severity, rank)| {
        let problem = problems
            .iter()
            .find(|problem| problem.severity == severity)?;
        Some((rank, problem))
    })
}

/// Returns the message of a finding, or that of its worst consequence.
fn describe_problem(problem: &Problem<'_>) -> String {
    let (heading, _) = problem.by_consequence();
    heading
}

impl Section<'_> {
    /// Returns the most important thing that the change does to the cluster. There is no text if it does nothing.
    pub(super) fn news(&self) -> (Rank, Option<String>) {
        let (rank, text) = self.main_news();
        // A warning must not read as if it were all that the change does.
        let hides_omission =
            matches!(rank, Rank::Warning | Rank::Regression) && !self.omissions.is_empty();
        match text {
            Some(text) if hides_omission => {
                (rank, Some(format!("{text}; other effects not predicted")))
            }
            text => (rank, text),
        }
    }

    fn main_news(&self) -> (Rank, Option<String>) {
        let identity = &self.file_info().identity;
        let name = quote_value(identity.name().unwrap_or(&identity.title(self.file())));
        let in_cluster = |rank, text: String| (rank, Some(format!("{text} in {name}")));

        if self.entries.iter().any(|entry| entry.cause.is_unread()) {
            return (Rank::Unread, Some(format!("cannot read all of {name}")));
        }
        if let Some((rank, problem)) = worst(&self.problems) {
            // Harm that the user has accepted is not the reason for the failure.
            let harm = self
                .harm(&name)
                .filter(|_| self.entries.iter().all(|entry| entry.rule.is_none()));
            let text = harm.unwrap_or_else(|| self.problem_and_effects(problem, &name));
            return (rank, Some(text));
        }
        if let Some(warning) = self.entries.first() {
            let text = self
                .harm(&name)
                .unwrap_or_else(|| self.warning_and_effects(warning, &name));
            return (Rank::Regression, Some(text));
        }

        let mut clauses = Vec::from_iter(self.telling_info());
        clauses.push(format!("effects not predicted for {name}"));
        let not_predicted = (Rank::NotPredicted, Some(clauses.join("; ")));
        let past = match &self.file_info().past {
            Some(past) if !past.is_paired && !self.omissions.is_empty() => return not_predicted,
            // A script that changes a cluster does not list its nodes.
            Some(past) if !past.is_paired && self.file_info().verdicts.is_empty() => {
                let text = format!("adds {name}, whose effects are not predicted");
                return (Rank::NotPredicted, Some(text));
            }
            Some(past) if !past.is_paired => {
                return (Rank::Effect, Some(format!("adds the cluster {name}")));
            }
            Some(past) if !past.is_saved => past,
            _ => return not_predicted,
        };
        if let Some(report) = self.prediction {
            match (
                report.main_effects(Detail::All),
                report.is_fully_predicted(),
            ) {
                (Some(effects), true) => return in_cluster(Rank::Effect, effects),
                (Some(effects), false) => {
                    return (
                        Rank::Effect,
                        Some(format!("{effects} in {name} (other effects not predicted)")),
                    );
                }
                (None, false) => return not_predicted,
                (None, true) => {}
            }
        }
        match past.solved {
            0 => (Rank::Harmless, None),
            solved => in_cluster(
                Rank::Harmless,
                format!("solves {}", count(solved, "finding")),
            ),
        }
    }

    /// Describes a new finding, followed by what the change loses and does.
    fn problem_and_effects(&self, problem: &Problem<'_>, cluster: &str) -> String {
        let mut message = describe_problem(problem);
        let rule = problem.first.finding.rule;
        let mut others = self.problems.iter();
        // A second planned state, such as a maintenance beside a standby, is rarely a consequence of the first.
        let other = others.find(|other| {
            let own = other.first.finding.rule;
            other.severity > Severity::Info && own != rule && own.category == Category::State
        });
        if let Some(other) = other {
            message = format!("{message}; {}", first_clause(&other.first.finding.message));
        }

        let mut clauses = Vec::from_iter(self.loss());
        // The message of this rule has the lost failover already.
        if rule.id == ids::LOCATION_LEFT_BY_MOVE && other.is_none() && !clauses.is_empty() {
            clauses.extend(self.effects(Detail::All));
            return format!("{} in {cluster}", clauses.join("; "));
        }

        clauses.extend(self.effects(Detail::All));
        if clauses.is_empty() {
            return format!("{message} (in {cluster})");
        }
        format!("{message}; {} in {cluster}", clauses.join("; "))
    }

    /// Describes the warnings about a change, followed by what it does. `first` is the first of them.
    fn warning_and_effects(&self, first: &NotChecked, cluster: &str) -> String {
        let mut clauses = Vec::from_iter(self.loss());
        // The effects include the warning about a new node.
        let fenced = self.prediction.map(DiffReport::fenced_new_nodes);
        let is_among_effects = fenced.unwrap_or_default().len() == self.entries.len();
        if clauses.is_empty() && !is_among_effects {
            clauses.extend(self.telling_info());
            clauses.push(match &first.nodes[..] {
                [] => first_clause(&first.message).to_owned(),
                nodes => format!("leaves the fencing of {} unknown", quoted_names(nodes)),
            });
        }
        clauses.extend(self.effects(Detail::CertainDisruptions));
        format!("{} in {cluster}", clauses.join("; "))
    }

    /// Returns the message of a new info that shows what the change may do: a state such as a disabled resource, or a warning
    /// that rests on an assumption.
    fn telling_info(&self) -> Option<String> {
        let mut findings = self.problems.iter().map(|problem| problem.first.finding);
        let info = findings.find(|finding| {
            finding.rule.category == Category::State || finding.rule.severity > Severity::Info
        });
        Some(info?.message.clone())
    }

    fn effects(&self, detail: Detail) -> Option<String> {
        self.prediction?.main_effects(detail)
    }

    /// Describes an outage, or else the nodes or the check that the change breaks.
    fn harm(&self, cluster: &str) -> Option<String> {
        if let Some(DiffReport { services, .. }) = self.prediction
            && let Some(outage) = services.main_outage()
        {
            let effect = services.describe_outages(outage, &services.outages);
            let effect = format!("{effect} in {cluster}");
            let Some(Caveat { clause, .. }) = &outage.caveat else {
                return Some(outage.phase.qualify(&effect));
            };
            // Side by side, the time and the condition would read as one clause.
            return Some(match outage.phase {
                Phase::Now => format!("{effect} {clause}"),
                Phase::AfterMaintenance => format!("after the maintenance, {effect} {clause}"),
                Phase::WithAllNodes => format!("with all nodes back, {effect} {clause}"),
            });
        }
        Some(format!("{} in {cluster}", self.core_harm()?))
    }

    /// Describes the fencing or the quorum that the change breaks. For the other checks, the finding says more.
    fn core_harm(&self) -> Option<String> {
        let failed = self
            .results
            .iter()
            .filter(|result| result.outcome.status == Status::Failed && self.has_changed(result));
        let failed: Vec<_> = failed.map(|result| result.check).collect();
        let mut rules = self
            .problems
            .iter()
            .map(|problem| problem.first.finding.rule.id);
        if failed.contains(&CoreCheck::Fencing) && rules.any(|rule| rule == ids::FENCING_DISABLED) {
            return Some("disables fencing".to_owned());
        }
        // Without quorum, no node can be fenced either.
        if failed.contains(&CoreCheck::Quorum) {
            return Some("breaks quorum".to_owned());
        }
        let (decline, nodes) = self.past()?.worse_nodes.first_key_value()?;
        Some(format!("{} {}", quoted_names(nodes), decline.predicate()))
    }

    /// Describes a service that is down in the new export, or else a lost failover, colocation or fencing level.
    fn loss(&self) -> Option<String> {
        let report = self.prediction?;
        let services = &report.services;
        if let Some(loss) = services
            .describe_new_export()
            .or_else(|| services.main_loss())
        {
            return Some(loss);
        }
        let nodes: Vec<_> = report
            .lost_fallbacks()
            .flat_map(|lost| lost.nodes.clone())
            .collect();
        (!nodes.is_empty())
            .then(|| format!("removes a fencing fallback of {}", quoted_names(&nodes)))
    }
}
