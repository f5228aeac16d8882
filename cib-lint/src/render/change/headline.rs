//! The first line of the summary of a change. It alone must tell a harmless change from a serious one.

use cib_model::internal::{Phase, StableSort as _};
use cib_model::text::{quote_value, truncated_list};
use cib_rules::internal::{Impact, MACHINE_OF_ANOTHER_NODE, Words, ids};
use cib_rules::{Area, Category, CoreCheck, Severity};

use super::Section;
use crate::compare::DiffReport;
use crate::compare::brief::Detail;
use crate::compare::preconditions::Caveat;
use crate::linter::core_checks::CoreResult;
use crate::linter::review::Review;
use crate::render::common::problems::Problem;
use crate::render::common::repository_path;
use crate::report::core_status::Status;
use crate::report::ids::ClusterId;
use crate::report::not_checked::{Cause, NotChecked, Omission, Topic};
use crate::report::objects::quoted_names;
use crate::report::outcome::Outcome;
use crate::text::phrases::{count, first_clause};

/// The maximum number of clusters and files that a headline describes. A reviewer may read nothing else.
const MAX_SUBJECTS: usize = 12;
/// The maximum number of cautions about one cluster.
const MAX_CAUTIONS: usize = 3;

/// The importance of what happens to a cluster, the highest first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Rank {
    Unread,
    /// A check for which `--strict` requires an answer.
    Undecided,
    Error,
    Warning,
    /// Weaker settings affect all later reviews.
    Settings,
    /// A caution, which cannot fail the run.
    Regression,
    /// A file that the change may depend on is not checked.
    Skipped,
    /// A service is stopped or deleted on purpose.
    Stop,
    Effect,
    NotPredicted,
    Harmless,
}

/// Returns a text such as "failed: `files`: takes down `share` (5 resources)". The `problems` and `entries` are those that
/// belong to no cluster.
pub(super) fn headline(
    review: &Review,
    outcome: Outcome,
    results: &[CoreResult],
    sections: &[Section<'_>],
    problems: &[Problem<'_>],
    entries: &[&NotChecked],
) -> String {
    let mut news = Vec::new();
    for section in sections {
        let (rank, text) = section.news();
        let name = cluster_name(review, section.results[0].cluster);
        news.push((rank, text.map(|text| format!("{name}: {text}"))));
    }
    news.extend(worst(problems).map(|(rank, problem)| (rank, Some(describe_problem(problem)))));
    for entry in entries {
        let file = quote_value(&entry.file);
        news.push(match (entry.omission(), entry.cause) {
            (Some(Omission::ChangedCopy), _) => (
                Rank::Skipped,
                Some(format!("changes {file}, which is skipped as a copy")),
            ),
            (Some(Omission::EmptyFile), _) => (Rank::Skipped, Some(format!("{file} is empty"))),
            (Some(Omission::HiddenSettings { .. }), _) => {
                (Rank::Skipped, Some(format!("{file} hides other settings")))
            }
            (Some(_), _) => (
                Rank::Skipped,
                Some(format!("skips {file}, which is no configuration")),
            ),
            (None, _) if entry.topic == Topic::WeakerSettings => {
                (Rank::Settings, Some(format!("{file}: {}", entry.message)))
            }
            (None, Cause::Regression) => (
                Rank::Regression,
                Some(format!("cannot compare {file} with the baseline")),
            ),
            _ => (Rank::Unread, Some(format!("cannot read {file}"))),
        });
    }
    news.stable_sort_by_cached_key(|(rank, _)| *rank);
    news.dedup();

    let is_harmless = news.iter().all(|(rank, _)| *rank == Rank::Harmless);
    let mut clauses = limited(
        news.into_iter().filter_map(|(_, text)| text).collect(),
        MAX_SUBJECTS,
    );
    if is_harmless {
        // Without its old files, a cluster may have changed although it has no section.
        let mut clusters = review.clusters.iter();
        let has_old_files =
            clusters.all(|cluster| cluster.past.as_ref().is_some_and(|past| !past.is_saved));
        let effect = if has_old_files {
            "no services are affected"
        } else {
            "effects not predicted"
        };
        clauses.push(effect.to_owned());
    }
    if matches!(outcome, Outcome::Passed | Outcome::Unknown) {
        clauses.extend(old_failures(review, results));
    }
    format!(
        "{}: {}",
        result(review, outcome, results),
        clauses.join("; ")
    )
}

/// Names the clusters in which a check fails as it did in the baseline.
fn old_failures(review: &Review, results: &[CoreResult]) -> Option<String> {
    let mut failures = results
        .iter()
        .filter(|result| {
            let past = review.cluster(result.cluster).past.as_ref();
            result.outcome.status == Status::Failed
                && past.and_then(|past| past.status(result.check)) == Some(Status::Failed)
        })
        .peekable();
    let first = failures.peek()?.check;
    let mut names = Vec::new();
    let mut check = format!("the {} check", Words::of(first).id);
    for failure in failures {
        names.push(cluster_name(review, failure.cluster));
        if failure.check != first {
            "a core check".clone_into(&mut check);
        }
    }
    names.dedup();
    Some(format!(
        "as before, {check} fails in {}",
        truncated_list(names.into_iter(), MAX_CAUTIONS)
    ))
}

/// Returns the quoted name of a cluster.
fn cluster_name(review: &Review, id: ClusterId) -> String {
    let identity = &review.cluster(id).identity;
    let file = repository_path(&review.main_file(id).name, None);
    quote_value(identity.name().unwrap_or(&identity.title(file)))
}

/// Returns "passed" only if all checks were decided, and none fails.
fn result(review: &Review, outcome: Outcome, results: &[CoreResult]) -> &'static str {
    let mut checks = results.iter();
    let worst = review.report.worst();
    let has_passed = outcome == Outcome::Passed
        && worst < Some(Severity::Error)
        && checks.all(|check| check.outcome.status != Status::Failed);
    let has_warning = worst == Some(Severity::Warning);
    let has_caution = review.regressions().next().is_some();
    match outcome {
        Outcome::Failed => "failed",
        Outcome::Incomplete => "is incomplete",
        _ if has_passed && has_warning => "passed with a warning",
        _ if has_passed && has_caution => "passed with a caution",
        _ if has_passed => "passed",
        _ if has_warning => "did not fail, but has a warning",
        _ if has_caution => "did not fail, but has a caution",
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

fn limited(mut clauses: Vec<String>, max: usize) -> Vec<String> {
    if clauses.len() > max {
        let others = clauses.drain(max..).count();
        clauses.push(format!("and {others} more"));
    }
    clauses
}

impl Section<'_> {
    /// Returns the most important thing that the change does to the cluster. There is no text if it does nothing.
    pub(super) fn news(&self) -> (Rank, Option<String>) {
        let (rank, mut text) = self.main_news();
        // A warning or a caution must not read as if it were all that the change does.
        if matches!(rank, Rank::Warning | Rank::Regression) && self.has_omission() {
            text = text.map(|text| format!("{text}; other effects not predicted"));
        }
        match &self.undecided {
            Some(check) if rank != Rank::Unread => {
                let required = format!("`--strict` requires an answer for {check}");
                let clauses = Vec::from_iter([required].into_iter().chain(text));
                (Rank::Undecided, Some(clauses.join("; ")))
            }
            _ => (rank, text),
        }
    }

    fn main_news(&self) -> (Rank, Option<String>) {
        if self.entries.iter().any(|entry| entry.cause.is_unread()) {
            return (Rank::Unread, Some("cannot be read completely".to_owned()));
        }
        if let Some((rank, problem)) = worst(&self.problems) {
            // Harm that the user has accepted is not the reason for the failure.
            let mut accepted = self.entries.iter().filter_map(|entry| entry.rule);
            let has_accepted_harm = accepted.any(|rule| rule != MACHINE_OF_ANOTHER_NODE.id);
            let text = match self.harm() {
                Some(harm) if !has_accepted_harm => harm,
                _ => {
                    let mut clauses = vec![self.problem_and_effects(problem)];
                    clauses.extend(self.outage());
                    clauses.join("; ")
                }
            };
            return (rank, Some(text));
        }
        if let Some(caution) = self.entries.first() {
            let text = self
                .harm()
                .unwrap_or_else(|| self.cautions_and_effects(caution));
            return (Rank::Regression, Some(text));
        }

        let mut clauses = Vec::from_iter(self.telling_info());
        clauses.push("effects not predicted".to_owned());
        let not_predicted = (Rank::NotPredicted, Some(clauses.join("; ")));
        let past = match &self.cluster().past {
            Some(past) if !past.is_paired && self.has_omission() => return not_predicted,
            // A script that changes a cluster does not list its nodes.
            Some(past) if !past.is_paired && self.cluster().verdicts.is_empty() => {
                let text = "is new, and its effects are not predicted".to_owned();
                return (Rank::NotPredicted, Some(text));
            }
            Some(past) if !past.is_paired => {
                return (Rank::Effect, Some("is a new cluster".to_owned()));
            }
            Some(past) if !past.is_saved => past,
            _ => return not_predicted,
        };
        if let Some(report) = self.prediction {
            // The repair of a wrong target, and a failback, get no warning.
            let mut effects = Vec::from_iter(report.machine_clause());
            if !effects.is_empty() && past.solved > 0 {
                effects.push(format!("solves {}", count(past.solved, "finding")));
            }
            effects.extend(report.main_effects(Detail::All));
            if effects.is_empty() {
                effects.extend(report.minor_consequences().into_iter().next());
            }
            let effects = (!effects.is_empty()).then(|| effects.join("; "));

            let rank = if report.ends_a_service() {
                Rank::Stop
            } else {
                Rank::Effect
            };
            match (effects, report.is_fully_predicted()) {
                (Some(effects), true) => return (rank, Some(effects)),
                (Some(effects), false) => {
                    return (
                        rank,
                        Some(format!("{effects} (other effects not predicted)")),
                    );
                }
                (None, false) => return self.partial_gap().unwrap_or(not_predicted),
                (None, true) => {}
            }
        }
        if let Some(risk) = self.risk_to_service() {
            return (Rank::Effect, Some(risk.to_owned()));
        }
        match past.solved {
            0 => (Rank::Harmless, None),
            solved => (
                Rank::Harmless,
                Some(format!("solves {}", count(solved, "finding"))),
            ),
        }
    }

    /// Returns whether a gap makes the outcome unknown.
    fn has_omission(&self) -> bool {
        self.omissions
            .iter()
            .any(|entry| entry.omission().is_some())
    }

    /// Names the gap if it is the only one, and leaves the actions known.
    fn partial_gap(&self) -> Option<(Rank, Option<String>)> {
        let [gap] = self.omissions[..] else {
            return None;
        };
        let text = format!("not checked: {}", gap.message);
        (gap.omission() == Some(Omission::PartOfPrediction))
            .then_some((Rank::NotPredicted, Some(text)))
    }

    /// Describes a new finding, followed by what the change loses and does.
    fn problem_and_effects(&self, problem: &Problem<'_>) -> String {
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

        let mut clauses = self.concern_clauses();
        let has_loss = self
            .prediction
            .is_some_and(|report| !report.services.losses.is_empty());
        // The message of this rule has the lost failover already.
        if rule.id == ids::LOCATION_LEFT_BY_MOVE && other.is_none() && has_loss {
            clauses.extend(self.effects(Detail::All));
            return clauses.join("; ");
        }

        clauses.extend(self.effects(Detail::All));
        clauses.insert(0, message);
        clauses.join("; ")
    }

    /// Describes the cautions about a change, followed by what it does. `first` is the first of them.
    fn cautions_and_effects(&self, first: &NotChecked) -> String {
        let concerns = self.prediction.map_or(0, |report| report.concerns().len());
        let mut clauses = Vec::new();
        // The comparison of the verdicts adds its cautions before the concerns.
        if self.entries.len() > concerns {
            clauses.extend(self.telling_info());
            clauses.push(match &first.nodes[..] {
                [] => first_clause(&first.message).to_owned(),
                nodes => format!("leaves the fencing of {} unknown", quoted_names(nodes)),
            });
        }
        clauses.extend(self.concern_clauses());
        clauses.extend(self.effects(Detail::CertainDisruptions));
        clauses.join("; ")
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

    /// Returns the message of a new info which says that a service can fail or stay down.
    fn risk_to_service(&self) -> Option<&str> {
        let mut findings = self.problems.iter().map(|problem| problem.first.finding);
        let info = findings.find(|finding| {
            matches!(
                finding.rule.category,
                Category::Availability | Category::Safety
            ) && !matches!(finding.rule.area, Area::Fencing | Area::FencingTopology)
        });
        Some(&info?.message)
    }

    fn effects(&self, detail: Detail) -> Option<String> {
        self.prediction?.main_effects(detail)
    }

    /// Returns the words for the retargeted fencing and the other concerns.
    fn concern_clauses(&self) -> Vec<String> {
        let Some(report) = self.prediction else {
            return Vec::new();
        };
        let mut clauses = Vec::from_iter(report.machine_clause());
        clauses.extend(
            report
                .concerns()
                .into_iter()
                .filter_map(|concern| concern.clause),
        );
        limited(clauses, MAX_CAUTIONS)
    }

    /// Describes an outage and the nodes or the check that the change breaks, followed by the fencing that it retargets.
    fn harm(&self) -> Option<String> {
        let mut clauses = Vec::from_iter(self.outage().into_iter().chain(self.core_harm()));
        if clauses.is_empty() {
            return None;
        }
        clauses.extend(self.prediction.and_then(DiffReport::demotions));
        let mut problems = self.problems.iter().map(|problem| problem.first.finding);
        let swap = problems.find(|finding| finding.rule == MACHINE_OF_ANOTHER_NODE);
        clauses.extend(swap.map(|finding| finding.message.clone()));
        clauses.extend(self.prediction.and_then(DiffReport::machine_clause));
        Some(clauses.join("; "))
    }

    fn outage(&self) -> Option<String> {
        let services = &self.prediction?.services;
        let outage = services.main_outage()?;
        let effect = services.describe_outages(outage, &services.outages);
        let Some(Caveat { clause, .. }) = &outage.caveat else {
            return Some(outage.phase.qualify(&effect));
        };
        // Side by side, the time and the condition would read as one clause.
        Some(match outage.phase {
            Phase::Now => format!("{effect} {clause}"),
            Phase::AfterMaintenance => format!("after the maintenance, {effect} {clause}"),
            Phase::WithAllNodes => format!("with all nodes back, {effect} {clause}"),
        })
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
            let mut findings = self.problems.iter().map(|problem| problem.first.finding);
            let cause = findings
                .find(|finding| finding.impact_on(CoreCheck::Quorum) == Some(Impact::Fails));
            let cause =
                cause.map_or_default(|finding| format!(" ({})", first_clause(&finding.message)));
            return Some(format!("breaks quorum{cause}"));
        }
        let (decline, nodes) = self.past()?.worse_nodes.first_key_value()?;
        Some(format!("{} {}", quoted_names(nodes), decline.predicate()))
    }
}
