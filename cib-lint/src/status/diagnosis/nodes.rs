//! The states of the cluster and its nodes: lost quorum, pending fencing, and the services on a lost node.

use cib_model::cluster::{ActiveInstance, ClusterNode, NodeCondition, NodeKind};
use cib_model::text::quote_value;
use cib_model::value::Role;
use cib_rules::internal::wait_for_all_advice;

use super::Diagnosis;
use crate::status::causes::{Explanation, Investigator, Subject};
use crate::status::fencing::{DeviceFault, Outlook};
use crate::status::remedy::Remedy;
use crate::status::snapshot::Service;
use crate::status::wording::{self, names_are};
use crate::status::{Cause, State};

impl<'v> Investigator<'_, 'v> {
    pub(super) fn quorum(&self) -> Option<Diagnosis<'v>> {
        if !self.snapshot.lacks_quorum() {
            return None;
        }

        let missing = self.snapshot.unreachable_nodes();
        let mut absence = format!("{} missing", names_are(&missing));
        let is_unclean = |node: &&str| {
            matches!(
                self.snapshot.condition(node),
                Some(NodeCondition::Unclean(_))
            )
        };
        if missing.iter().all(is_unclean) {
            absence += " and UNCLEAN";
        }
        let consequence = "without quorum, Pacemaker starts no resource";
        let check = "check the network and the votes with `corosync-quorumtool -s`";
        let (message, remedy) = if missing.is_empty() {
            (consequence.to_owned(), Remedy::advice(check))
        } else {
            let mut remedy = self.remedies.start_nodes(&missing);
            let mut cause = absence.clone();
            let mut effect = format!("if the cluster already runs there, {check}");
            if let Some(otherwise) = wait_for_all_advice(self.snapshot.cluster) {
                cause += ", and `wait_for_all` withholds quorum until all nodes have joined";
                effect = format!("{effect}; {otherwise}");
            }
            remedy.effect = Some(effect);
            (format!("{cause}; {consequence}"), remedy)
        };
        let mut explanation = Explanation::new(Cause::Quorum, "the cluster has no quorum", message);
        if !missing.is_empty() {
            let summary = &explanation.summary;
            explanation.summary = format!("{summary}, because {absence}");
        }
        Some(Diagnosis::new(
            Subject::Cluster,
            State::NoQuorum,
            explanation.with_remedy(remedy),
        ))
    }

    /// Returns the diagnosis of a node that must be fenced.
    pub(super) fn node(
        &self,
        node: &ClusterNode<'v>,
        condition: NodeCondition<'v>,
    ) -> Option<Diagnosis<'v>> {
        let snapshot = self.snapshot;
        let name = quote_value(&node.name);
        let mut fenced = self.forecast.fenced.iter();
        let fencing = fenced.find(|it| node.is_named(it.node));
        let (summary, reason) = match (fencing, condition) {
            (_, NodeCondition::Unclean(reason)) if node.kind == NodeKind::Member => {
                let words = wording::unclean(reason);
                (
                    format!("{name} {words}, and is not fenced yet"),
                    format!("it {words}"),
                )
            }
            (Some(fencing), _) => (format!("{name} must be fenced"), fencing.reason.clone()),
            (None, _) => return None,
        };
        let message = format!("it must be fenced, because {reason}");
        let mut explanation = Explanation::new(Cause::Fencing, summary, message);
        let maintenance = snapshot.cluster.switched_on("maintenance-mode");
        if fencing.is_none() && snapshot.lacks_quorum() {
            explanation.origin = Some(Subject::Cluster);
        } else if let Some(option) = maintenance.filter(|_| fencing.is_none()) {
            explanation.summary += ": the cluster is in maintenance mode";
            explanation.message += ", but Pacemaker fences no node in maintenance mode";
            explanation.remedy = Some(self.remedies.end_maintenance_mode(option));
        } else {
            let failed = fencing
                .and_then(|it| it.resource)
                .or((node.kind == NodeKind::Guest).then_some(&*node.name));
            let service = failed.and_then(|it| snapshot.service_of(it));
            let host = fencing.and_then(|it| it.lost_host);
            let host = host.map(|it| Subject::Node(it.to_owned()));
            explanation.origin = host.or(service.map(Subject::Service));
            self.add_outlook(&node.name, &mut explanation);
        }
        let subject = Subject::Node(node.name.to_string());
        Some(Diagnosis::new(subject, State::Unclean, explanation))
    }

    /// Adds to an explanation why the fencing of a node does not finish, and how to complete it.
    pub(super) fn add_outlook(&self, node: &str, explanation: &mut Explanation<'v>) {
        let snapshot = self.snapshot;
        let name = quote_value(node);
        let outlook = Outlook::new(snapshot, node);
        if let Some((summary, details)) = outlook.summary().zip(outlook.details()) {
            explanation.summary = format!("{}; {summary}", explanation.summary);
            explanation.message = format!("{}; {details}", explanation.message);
            explanation.names_fence_device =
                !matches!(outlook.fault, None | Some(DeviceFault::Missing));
        } else if outlook.is_pending {
            let pending = format!("; the attempt to fence {name} has not finished");
            explanation.summary += &pending;
            explanation.message += &pending;
        }
        let disabled = match outlook.fault {
            Some(DeviceFault::Disabled(id)) => snapshot.service_of(id),
            _ => None,
        };
        let enabling = disabled.and_then(|it| self.disabled(&snapshot.services[it])?.remedy);
        explanation.remedy = match enabling {
            Some(remedy) => Some(Remedy {
                commands: remedy.commands,
                effect: Some(format!("Pacemaker then fences {name}")),
                ..Remedy::advice("to enable the device, run")
            }),
            None => self.remedies.fence(node, &outlook),
        };
    }

    /// Explains an instance that is unreachable because of `node`.
    pub(super) fn lost(
        &self,
        service: &Service<'v>,
        instance: &ActiveInstance<'v>,
        node: &str,
    ) -> (State, Explanation<'v>) {
        let verb = if instance.role == Role::Promoted {
            "was promoted"
        } else {
            "ran"
        };
        let place = quote_value(instance.node);
        let name = quote_value(node);
        if self.forecast.fences(node)
            || matches!(
                self.snapshot.condition(node),
                Some(NodeCondition::Unclean(_))
            )
        {
            let state = if instance.role == Role::Promoted {
                "promoted"
            } else {
                "running"
            };
            let message = format!(
                "may still be {state} on {place}, and cannot fail over until {name} is fenced"
            );
            let explanation = Explanation::new(Cause::Fencing, format!("{name} is lost"), message);
            let origin = Subject::Node(node.to_owned());
            return (State::Lost, explanation.caused_by(origin));
        }

        let unmanaged = self.unmanaged(service, false);
        if let Some(mut explanation) = unmanaged.filter(|_| service.left_on.contains(&node)) {
            explanation.message = format!(
                "it {verb} on {place} when the cluster was stopped there, and may still run; {}",
                explanation.message
            );
            explanation.shared = explanation.shared.map(|it| it + node);
            return (State::Unmanaged, explanation);
        }

        let message = format!("it {verb} on {place}, which is offline");
        let is_member = service.left_on.contains(&node);
        let explanation = Explanation {
            origin: self.snapshot.service_of(node).map(Subject::Service),
            shared: is_member.then(|| message.clone()),
            remedy: is_member.then(|| self.remedies.start_nodes(&[node])),
            ..Explanation::new(Cause::Offline, format!("{name} is offline"), message)
        };
        (State::Lost, explanation)
    }
}
