//! Adds to an explanation how often a service has failed, and when its failures expire.

use cib_model::internal::StableSort as _;
use cib_model::text::quote_value;
use cib_model::value::Score;

use crate::status::causes::{Explanation, Investigator};
use crate::status::snapshot::Service;
use crate::status::{Cause, State, wording};

/// The maximum number of nodes whose fail count is shown.
const MAX_NODES: usize = 3;
/// The fail count, over all nodes, from which the failures are a loop.
const MIN_LOOP_FAILURES: i32 = 10;
/// The time after the last failure for which a loop counts as going on, in seconds.
const LOOP_SECONDS: i64 = 15 * 60;

/// Returns the fail counts that are numbers of failures. A failed start or stop sets the count to `INFINITY`.
fn counted<'s>(service: &'s Service<'_>) -> impl Iterator<Item = (&'s str, Score)> {
    let counts = service.fail_counts.iter().copied();
    counts.filter(|(_, count)| Score::ZERO < *count && *count < Score::INFINITY)
}

impl<'v> Investigator<'_, 'v> {
    /// Explains a state as part of a loop if the service has failed often and recently, and Pacemaker keeps trying.
    pub(super) fn detect_loop(
        &self,
        index: usize,
        (state, explanation): &mut (State, Explanation<'v>),
    ) {
        let service = &self.snapshot.services[index];
        let is_retried = match state {
            State::Failed | State::Recovered | State::Starting => true,
            State::Down | State::Unpromoted => {
                let is_promoted = *state == State::Unpromoted;
                explanation.cause == Cause::Failure
                    && !self.forecast.nodes_of(index, is_promoted).is_empty()
            }
            _ => false,
        };
        let counts = counted(service).filter(|(node, _)| !service.at_threshold.contains(node));
        let total = counts.fold(Score::ZERO, |sum, (_, count)| sum.plus(count));
        let last = service.last_failure().filter(|last| {
            let time = last.failure.operation.time();
            is_retried
                && total.number() >= MIN_LOOP_FAILURES
                && time.is_some_and(|it| self.snapshot.saved_at().saturating_sub(it) < LOOP_SECONDS)
        });
        let Some(last) = last else { return };
        if explanation.cause != Cause::Failure {
            *explanation = Explanation::from_failures(service.id(), &[last]);
        }
        let operation = wording::operation(last);
        let id = quote_value(last.resource);
        explanation.summary = format!("the {operation} of {id} fails in a loop");
        explanation.message = format!("it fails in a loop: {}", explanation.message);
        let advice = match self.threshold(service) {
            Some(_) => "fix the cause, then clear the failures with",
            None => {
                "without a `migration-threshold`, Pacemaker never stops retrying; fix the cause, then run"
            }
        };
        let mut remedy = self.remedies.cleanup(service, advice);
        remedy.edits.clear();
        explanation.remedy = Some(remedy);
        if *state == State::Recovered {
            *state = State::Failed;
        }
    }

    /// Returns the `migration-threshold` of a service, unless it is the default.
    fn threshold(&self, service: &Service<'v>) -> Option<Score> {
        let threshold = self
            .snapshot
            .cluster
            .migration_threshold(service.primitive?);
        threshold.filter(|it| *it < Score::INFINITY)
    }

    /// Adds the fail counts, the threshold and the time of expiry. A single failure without a threshold has no count.
    pub(super) fn add_counts(&self, service: &Service<'v>, explanation: &mut Explanation<'v>) {
        let threshold = self.threshold(service);
        let one = Score::new(1);
        let mut counts: Vec<_> = counted(service)
            .filter(|(_, count)| *count > one || threshold.is_some())
            .collect();
        counts.stable_sort_by_key(|(_, count)| std::cmp::Reverse(*count));
        let clause = |(node, count): &(&str, Score)| format!("on {} is {count}", quote_value(node));
        if let Some(highest) = counts.first() {
            let limit = threshold.map(|it| format!(", and its `migration-threshold` is {it}"));
            let limit = limit.unwrap_or_default();
            if highest.1 > one || service.at_threshold.contains(&highest.0) {
                let summary = &explanation.summary;
                explanation.summary =
                    format!("{summary}; its fail count {}{limit}", clause(highest));
            }
            let clauses: Vec<_> = counts.iter().take(MAX_NODES).map(clause).collect();
            let message = &explanation.message;
            let clauses = clauses.join(", ");
            explanation.message = format!("{message}; its fail count {clauses}{limit}");
        }
        if let Some(time) = explanation.expiry() {
            let message = &explanation.message;
            let time = wording::time(time);
            explanation.message = format!("{message}; the failure expires at {time}");
        }
    }
}
