//! The states of a service whose instances are not where they belong, or are not known yet.

use cib_model::cluster::{NodeCondition, NodeKind};
use cib_model::internal::Shortfall;
use cib_model::text::quote_value;
use cib_model::value::Role;

use crate::status::causes::{Explanation, Investigator};
use crate::status::remedy::Remedy;
use crate::status::snapshot::Service;
use crate::status::wording::names;
use crate::status::{Cause, State};

impl<'v> Investigator<'_, 'v> {
    pub(super) fn promoted_twice(&self, service: &Service<'v>) -> Option<(State, Explanation<'v>)> {
        let promoted = self
            .snapshot
            .working(service)
            .filter(|instance| instance.role == Role::Promoted);
        let nodes: Vec<_> = promoted.map(|instance| instance.node).collect();
        let limit = self.judgement.as_ref().ok()?.promoted_max(service.id());
        if nodes.len() <= limit.max(1) {
            return None;
        }

        let nodes = names(nodes);
        let summary = format!("{} is promoted on {nodes}", quote_value(service.id()));
        let message = format!("it is promoted on {nodes}, but `promoted-max` is {limit}");
        let remedy = Remedy::advice(
            "each of them can have accepted writes: compare their data before the replication resumes",
        );
        Some((
            State::PromotedTwice,
            Explanation::new(Cause::MultipleActive, summary, message).with_remedy(remedy),
        ))
    }

    /// Explains a service that stays away from the promoted instance that it needs.
    pub(super) fn apart(&self, index: usize) -> Option<(State, Explanation<'v>)> {
        let id = self.snapshot.services[index].id();
        let Shortfall::Apart {
            needs,
            is_promoted: true,
        } = self.judgement.as_ref().ok()?.shortfall(id)?
        else {
            return None;
        };

        let own = names(self.forecast.nodes_of(index, false));
        let promoted = names(
            self.forecast
                .nodes_of(self.snapshot.service_of(needs)?, true),
        );
        let id = quote_value(id);
        let needs = quote_value(needs);
        let summary = format!("{id} runs apart from the promoted {needs}");
        let message = format!("Pacemaker places it on {own}, but promotes {needs} on {promoted}");
        let remedy = Remedy::advice(format!(
            "clear what keeps it off {promoted}, such as a failure, a ban or a missing colocation"
        ));
        Some((
            State::Apart,
            Explanation::new(Cause::Constraint, summary, message).with_remedy(remedy),
        ))
    }

    /// Explains a service that should run, and may do so on a node that has no record of it, as after a refresh.
    pub(super) fn unprobed(
        &self,
        index: usize,
        needs_promotion: bool,
    ) -> Option<(State, Explanation<'v>)> {
        let snapshot = self.snapshot;
        let service = &self.snapshot.services[index];
        let has_own_cause = !service.failures.is_empty()
            || !self.forecast.fenced.is_empty()
            || snapshot.cluster.lacks_fencing();
        if has_own_cause || self.forecast.nodes_of(index, needs_promotion).is_empty() {
            return None;
        }

        let mut nodes = Vec::new();
        for (node, condition) in &snapshot.nodes {
            if node.kind == NodeKind::Member
                && matches!(condition, NodeCondition::Online)
                && !service.probed_on.iter().any(|name| node.is_named(name))
            {
                nodes.push(&*node.name);
            }
        }

        if nodes.is_empty()
            || snapshot
                .cluster
                .switched_off("enable-startup-probes")
                .is_some()
        {
            return None;
        }

        let summary = format!("Pacemaker has not probed {} yet", quote_value(service.id()));
        let message = format!(
            "its state is not known until Pacemaker has probed it on {}",
            names(nodes)
        );
        let mut explanation = Explanation::new(Cause::Pending, summary, &message);
        explanation.shared = Some(message);
        Some((State::Unprobed, explanation))
    }

    /// Adds to the explanation of a failed service what keeps Pacemaker from starting it again.
    pub(super) fn with_lasting_obstacle(
        &self,
        index: usize,
        (state, mut failed): (State, Explanation<'v>),
    ) -> (State, Explanation<'v>) {
        if state == State::Failed && self.stays_down(index) {
            let obstacle = self.why_stopped(index);
            if obstacle.cause == Cause::Failure {
                (failed.summary, failed.message) = (obstacle.summary, obstacle.message);
            } else if obstacle.cause != Cause::Unknown {
                failed.summary = format!("{}, and {}", failed.summary, obstacle.summary);
                failed.message = format!("{}; {}", failed.message, obstacle.message);
            }
        }
        (state, failed)
    }

    /// Returns whether a service is known to run nowhere once the cluster has settled, without any fencing.
    pub(super) fn stays_down(&self, index: usize) -> bool {
        self.forecast.unknown.is_none()
            && self.forecast.fenced.is_empty()
            && self.forecast.nodes_of(index, false).is_empty()
    }
}
