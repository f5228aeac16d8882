//! Finds the direct cause of a service that is stopped or not promoted.
//!
//! Facts of the status section come first. The scheduler's explanation covers the nodes that they leave open.

mod dependencies;
mod nodes;
mod promotion;
mod switches;

use std::cell::Cell;

use cib_model::change::Commands;
use cib_model::cluster::{FailureBan, MissingTicket, RecordedFailure};
use cib_model::drill::{Drill, Event, Explainer, NodeScore, NotKnown};
use cib_model::internal::{Judgement, PromotionScores, promotion_scores};
use cib_model::text::{Language, quote_value};
use dependencies::Dependencies;

use super::Cause;
use super::forecast::Forecast;
use super::remedy::{Remedies, Remedy};
use super::snapshot::{Service, Snapshot};
use super::wording::{self, names};
use crate::conditions::{Condition, Present};

/// The maximum number of services that the scheduler explains. Each takes a simulation of the whole cluster.
const MAX_EXPLAINED: usize = 20;

/// The thing that a diagnosis is about.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(super) enum Subject {
    Cluster,
    Node(String),
    Service(usize),
    Orphan(String),
}

impl Subject {
    pub(super) fn is_fence_device(&self, snapshot: &Snapshot<'_>) -> bool {
        matches!(self, Self::Service(index) if snapshot.services[*index].is_fence_device())
    }
}

/// The direct cause of a state.
#[derive(Debug, Clone)]
pub(super) struct Explanation<'v> {
    pub(super) cause: Cause,
    /// The cause as a clause that needs no context, such as "the start of `db` failed".
    pub(super) summary: String,
    /// The cause in detail, with "it" for the subject.
    pub(super) message: String,
    pub(super) line: Option<u32>,
    pub(super) failures: Vec<RecordedFailure<'v>>,
    pub(super) remedy: Option<Remedy>,
    /// The subject whose own problem causes this one.
    pub(super) origin: Option<Subject>,
    /// A text that is equal for all services with this cause, if it can affect several.
    pub(super) shared: Option<String>,
    /// Whether an administrator has asked for the state.
    pub(super) is_intended: bool,
    /// The resource whose `target-role` stops the subject.
    pub(super) disabled: Option<&'v str>,
    /// Whether the summary already calls a resource a fence device.
    pub(super) names_fence_device: bool,
}

impl<'v> Explanation<'v> {
    pub(super) fn new(
        cause: Cause,
        summary: impl Into<String>,
        message: impl Into<String>,
    ) -> Self {
        Self {
            cause,
            summary: summary.into(),
            message: message.into(),
            line: None,
            failures: Vec::new(),
            remedy: None,
            origin: None,
            shared: None,
            is_intended: false,
            disabled: None,
            names_fence_device: false,
        }
    }

    /// Explains a state by the failures of the resource `id`. The first one gives the summary.
    pub(super) fn from_failures(id: &str, failures: &[&RecordedFailure<'v>]) -> Self {
        let summary = failures.first().map(|it| wording::failure_summary(it));
        let message = wording::failures(id, failures);
        Self {
            failures: failures.iter().copied().cloned().collect(),
            ..Self::new(Cause::Failure, summary.unwrap_or_default(), message)
        }
    }

    /// Returns the time at which the first of the failures expires, in seconds since the epoch.
    pub(super) fn expiry(&self) -> Option<i64> {
        let failures = self.failures.iter().filter(|it| !it.is_expired);
        failures.filter_map(|it| it.expiry).min()
    }

    pub(super) fn with_remedy(self, remedy: impl Into<Option<Remedy>>) -> Self {
        Self {
            remedy: remedy.into(),
            ..self
        }
    }

    pub(super) fn caused_by(self, origin: Subject) -> Self {
        Self {
            origin: Some(origin),
            ..self
        }
    }

    /// Marks the cause as one that other services can share, and records its line.
    fn into_shared(self, line: Option<u32>) -> Self {
        Self {
            shared: Some(self.message.clone()),
            line,
            ..self
        }
    }
}

/// The data from which causes are derived.
pub(super) struct Investigator<'s, 'v> {
    pub(super) snapshot: &'s Snapshot<'v>,
    pub(super) forecast: &'s Forecast<'v>,
    pub(super) remedies: Remedies<'s, 'v>,
    pub(super) drill: &'s Drill<'v, 'v>,
    pub(super) judgement: Result<Judgement<'s, 'v, 'v>, NotKnown<'v>>,
    pub(super) conditions: Vec<Condition<'v>>,
    dependencies: Dependencies<'v>,
    tickets: Vec<MissingTicket<'v, 'v>>,
    scores: PromotionScores<'v>,
    explainer: Explainer<'s, 'v, 'v>,
    explained: Cell<usize>,
}

impl<'s, 'v> Investigator<'s, 'v> {
    pub(super) fn new(
        snapshot: &'s Snapshot<'v>,
        forecast: &'s Forecast<'v>,
        drill: &'s Drill<'v, 'v>,
        tool: Language,
    ) -> Self {
        let mut investigator = Self {
            snapshot,
            forecast,
            remedies: Remedies {
                snapshot,
                commands: Commands::new(snapshot.cluster, tool),
            },
            drill,
            judgement: Judgement::new(drill),
            conditions: Vec::new(),
            dependencies: Dependencies::new(snapshot),
            tickets: snapshot.cluster.missing_tickets(),
            scores: promotion_scores(snapshot.cluster),
            explainer: drill.explainer(None, &Event::Now),
            explained: Cell::new(0),
        };
        investigator.conditions = investigator.find_conditions();
        investigator
    }

    fn find_conditions(&self) -> Vec<Condition<'v>> {
        let snapshot = self.snapshot;
        let fenced: Vec<_> = self.forecast.fenced.iter().map(|it| it.node).collect();
        let actions = match self.doubt() {
            Some(_) => Vec::new(),
            None => self.forecast.lasting_actions(snapshot),
        };
        let present = Present {
            cluster: snapshot.cluster,
            now: snapshot.now,
            nodes: &snapshot.nodes,
            failures: &snapshot.failures,
            fenced: &fenced,
            actions: &actions,
            judgement: self.judgement.as_ref().ok(),
        };
        present.conditions()
    }

    /// Returns the reason why Pacemaker's next actions are not known.
    pub(super) fn doubt(&self) -> Option<String> {
        let unknown = self.forecast.unknown.clone();
        unknown.or_else(|| self.awaited_score())
    }

    /// Explains why the service with this index has no active instance.
    pub(super) fn why_stopped(&self, index: usize) -> Explanation<'v> {
        let service = &self.snapshot.services[index];
        let dependency = || self.dependencies.unmet(self.snapshot, service, false);
        let next = self.forecast.nodes_of(index, false);
        if !next.is_empty() && !self.snapshot.cluster.lacks_fencing() {
            return dependency().unwrap_or_else(|| self.pending(service, "starts", &next));
        }

        self.disabled(service)
            .or_else(|| self.without_quorum(service))
            .or_else(|| self.unmanaged(service, true))
            .or_else(|| self.without_fence_device())
            .or_else(|| self.fatal_failure(service))
            .or_else(|| self.missing_ticket(service, false))
            .or_else(|| self.without_instances(service))
            .or_else(|| self.excluded_everywhere(service))
            .or_else(|| {
                let unmet =
                    dependency().filter(|unmet| !self.is_about_to_start(unmet.origin.as_ref()))?;
                Some(self.unpromotable_origin(&unmet).unwrap_or(unmet))
            })
            .or_else(|| {
                self.dependencies
                    .stopping(self.snapshot, self.forecast, service)
            })
            .unwrap_or_else(|| self.with_last_failure(service, self.excluded_by_scheduler(service)))
    }

    /// Explains a dependency on a clone that runs, but may promote no instance. That clone has no problem of its own.
    fn unpromotable_origin(&self, unmet: &Explanation<'v>) -> Option<Explanation<'v>> {
        let Some(Subject::Service(index)) = unmet.origin else {
            return None;
        };
        let origin = &self.snapshot.services[index];
        if !self.snapshot.runs(origin) {
            return None;
        }
        let mut explanation = self.zero_limit(origin, &["promoted-max", "master-max"])?;
        explanation.message = format!("{}, but {}", unmet.message, explanation.message);
        Some(explanation)
    }

    /// Returns whether Pacemaker starts a stopped service next. It then does not explain why another one stays down.
    fn is_about_to_start(&self, subject: Option<&Subject>) -> bool {
        let Some(&Subject::Service(index)) = subject else {
            return false;
        };
        let service = &self.snapshot.services[index];
        service.instances.is_empty()
            && !self
                .forecast
                .nodes_of(index, self.is_promotable(service))
                .is_empty()
    }

    /// Puts the last failure of a service before an explanation that lacks it, because that is the likely cause.
    fn with_last_failure(
        &self,
        service: &Service<'v>,
        explanation: Explanation<'v>,
    ) -> Explanation<'v> {
        let is_vague = matches!(explanation.cause, Cause::Constraint | Cause::Unknown)
            && explanation.origin.is_none();
        let Some(last) = service.last_failure().filter(|_| is_vague) else {
            return explanation;
        };
        let mut failed = Explanation::from_failures(service.id(), &[last]);
        failed.message = format!("{}; {}", failed.message, explanation.message);
        failed.with_remedy(self.remedies.cleanup(service, "fix the cause, then run"))
    }

    fn fatal_failure(&self, service: &Service<'v>) -> Option<Explanation<'v>> {
        let mut failures = service.failures.iter();
        let failure = failures.find(|it| it.ban == FailureBan::Everywhere)?;
        let mut explanation = Explanation::from_failures(service.id(), &[failure]);
        explanation.message += "; after this failure, Pacemaker tries no other node";
        Some(explanation.with_remedy(self.remedies.cleanup(service, "fix the cause, then run")))
    }

    /// Explains a state that Pacemaker is about to end. `verb` is "starts" or "promotes".
    fn pending(&self, service: &Service<'v>, verb: &str, nodes: &[&str]) -> Explanation<'v> {
        let id = quote_value(service.id());
        let nodes = names(nodes);
        if let Some(explanation) =
            self.awaiting_fencing(&format!("Pacemaker {verb} it on {nodes} after"))
        {
            return explanation;
        }

        let failures = service.failures.iter().filter(|it| !it.is_masked_probe);
        let Some(last) = failures.max_by_key(|it| it.failure.operation.time()) else {
            let own = self.snapshot.service_of(service.id());
            let mut guests = self.forecast.fenced.iter().filter(|it| it.is_guest);
            let guest = guests.find(|it| self.snapshot.service_of(it.node) == own);
            if let Some(guest) = guest.filter(|_| service.instances.is_empty()) {
                let guest = quote_value(guest.node);
                let summary = format!("the guest node {guest} must be fenced");
                let message = format!(
                    "it is not known to run, so Pacemaker fences its guest node {guest}, and {verb} it on {nodes}"
                );
                return Explanation::new(Cause::Fencing, summary, message);
            }

            let summary = format!("Pacemaker {verb} {id} next");
            let message = format!("Pacemaker {verb} it next");
            let mut explanation = Explanation::new(Cause::Pending, summary, message);
            // No service waits for a fence device that starts at the same time.
            explanation.shared = Some(format!("{verb} {}", service.is_fence_device()));
            return explanation;
        };

        let mut explanation = Explanation::from_failures(service.id(), &[last]);
        let expired = if last.is_expired {
            "the failure has expired, so "
        } else {
            ""
        };
        explanation.message = format!(
            "{}; {expired}Pacemaker {verb} it on {nodes}",
            explanation.message
        );
        explanation
    }

    /// Explains a state by pending fencing, if there is any. `start` is the start of the message.
    fn awaiting_fencing(&self, start: &str) -> Option<Explanation<'v>> {
        let fencing = self.forecast.fenced.iter().find(|it| !it.is_guest)?;
        let node = quote_value(fencing.node);
        let summary = format!("{node} waits for fencing");
        let explanation =
            Explanation::new(Cause::Fencing, summary, format!("{start} {node} is fenced"));
        Some(explanation.caused_by(Subject::Node(fencing.node.to_owned())))
    }

    /// Returns the scheduler's scores for a service, or why they are not known.
    pub(super) fn scores(&self, service: &Service<'v>) -> Result<Vec<NodeScore<'v>>, String> {
        if let Some(reason) = &self.forecast.unknown {
            return Err(reason.clone());
        }
        if self.explained.replace(self.explained.get() + 1) >= MAX_EXPLAINED {
            log::debug!("limit: only {MAX_EXPLAINED} stopped resources are explained");
            return Err("too many resources are down; name one to explain it".to_owned());
        }
        let scores = self.explainer.scores(service.id());
        scores.map_err(|it| it.reason)
    }

    fn unknown(service: &Service<'v>, reason: &str) -> Explanation<'v> {
        let summary = format!("the cause for {} is not known", quote_value(service.id()));
        let message = format!("the cause is not known, because {reason}");
        let advice =
            "to see the scores of its nodes, run `crm_simulate --live-check --show-scores`";
        let explanation = Explanation::new(Cause::Unknown, summary, message);
        explanation
            .with_remedy(Remedy::advice(advice))
            .into_shared(None)
    }
}

/// Returns the [`Explanation::shared`] of all states that one setting causes.
pub(super) fn setting_key(setting: cib_model::cib::Setting<'_>) -> String {
    format!("setting {}", setting.value.span().start())
}
