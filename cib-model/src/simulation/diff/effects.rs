//! The actions that the cluster takes when a new configuration is applied.

use std::ops::Range;

use super::causes::{Cause, Explainer, Explanation};
use super::interruptions::Interruption;
use super::unmanaged::Unmanaged;
use super::{ActionKind, Change, ObjectKind, Outage, PropertyKind};
use crate::cluster::{Cluster, NodeStatus};
use crate::simulation::drill::NotKnown;
use crate::simulation::drill::reconfigure::Reconfiguration;
use crate::text::Span;
use crate::text::sort::StableSort as _;

/// The actions that follow a change, assuming that every operation succeeds.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Effects {
    /// Whether the simulation starts from the status section of the old configuration. Otherwise it starts from a cold start.
    pub is_from_status: bool,
    /// The actions on resources. Direct ones come first, and every other action follows the one that causes it.
    pub actions: Vec<Action>,
    /// The nodes that are unfenced.
    pub unfenced: Vec<Unfencing>,
    /// The nodes that are fenced. Fencing that the old configuration already requires is left out.
    pub fenced: Vec<String>,
    /// Those of them that no script asks for, each with its reason.
    pub(super) fencing_reasons: Vec<(String, String)>,
    /// The nodes whose fencing is already due, and whose devices or levels change. The next attempt may succeed.
    pub pending_fencing: Vec<String>,
    /// The nodes that a script stops, and does not start again.
    pub stopped: Vec<String>,
    /// The agents that are assumed not to reload, because neither the status section nor the catalogue describes them.
    pub unknown_agents: Vec<String>,
    /// The number of disruptive actions if a script were applied in one step, if that is fewer.
    pub disruptions_at_once: Option<usize>,
    /// The services that work before the change, but not afterwards.
    pub outages: Vec<Outage>,
    /// The outages that begin and end during a script, in the order in which they end.
    #[doc(hidden)]
    pub interruptions: Vec<Interruption>,
    /// The resources that the change leaves unmanaged.
    #[doc(hidden)]
    pub unmanaged: Unmanaged,
    /// The steps of a script. Empty unless they differ from applying it at once.
    #[doc(hidden)]
    pub steps: Vec<StepEffects>,
}

/// The part of the [`Effects`] that one step of a script causes.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StepEffects {
    /// The span of the command.
    pub span: Span,
    /// The command, without any word that may be a secret. It can be empty.
    pub command: String,
    /// The [sequence numbers](Action::sequence) of its actions.
    pub actions: Range<usize>,
    /// The nodes that it fences.
    pub fenced: Vec<String>,
    /// The nodes that it unfences.
    pub unfenced: Vec<Unfencing>,
    /// The nodes that it stops, even if a later step starts them.
    pub stopped: Vec<String>,
}

/// An action on one resource, and its reason.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Action {
    /// The id of the primitive.
    pub resource: String,
    /// The instance number, for unique clones only.
    pub instance: Option<u32>,
    /// The action.
    pub kind: ActionKind,
    /// The node on which the resource runs before. `None` for a start.
    pub from: Option<String>,
    /// The node on which the resource runs afterwards. `None` for a stop.
    pub to: Option<String>,
    /// Whether this is a stop after which the resource runs on no node.
    pub is_outage: bool,
    /// Whether a change concerns this resource itself. Otherwise the action is a side effect.
    pub is_direct: bool,
    /// The last link of the chain, such as `comes after fs-data in the group db`. Empty for a direct action, and if
    /// the cause is not known.
    pub reason: String,
    /// The resources through which the effect spreads, starting with the one that was changed. Empty for a direct action.
    pub chain: Vec<String>,
    /// The changes that cause the action. For a move, these are the changes that can affect the placement.
    pub causes: Vec<Cause>,
    /// The span of the responsible command in a script. `None` unless its steps differ from applying it at once.
    pub step: Option<Span>,
    /// The position among all actions, in the order in which they complete.
    pub sequence: usize,
}

/// A node that is unfenced again.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Unfencing {
    /// The node.
    pub node: String,
    /// The changed device that has `provides=unfencing`.
    pub device: String,
}

/// The reason why the effects of a change cannot be predicted.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{reason}")]
#[non_exhaustive]
pub struct NotPredicted {
    /// A clause that can follow `because`.
    pub reason: String,
}

impl From<NotKnown<'_>> for NotPredicted {
    fn from(why: NotKnown<'_>) -> Self {
        Self { reason: why.reason }
    }
}

impl Effects {
    /// Returns why one of the [`fenced`](Self::fenced) nodes is fenced, as a clause that can follow `because`. `None` if a script
    /// fences it, or revokes its ticket.
    pub fn fencing_reason(&self, node: &str) -> Option<&str> {
        let (_, reason) = self
            .fencing_reasons
            .iter()
            .find(|(fenced, _)| fenced == node)?;
        Some(reason)
    }

    /// Returns the effects of a configuration that has not changed.
    pub(super) fn none(old: &Cluster<'_>) -> Self {
        Self {
            is_from_status: old.node_statuses().iter().any(NodeStatus::is_member),
            actions: Vec::new(),
            unfenced: Vec::new(),
            fenced: Vec::new(),
            fencing_reasons: Vec::new(),
            pending_fencing: Vec::new(),
            stopped: Vec::new(),
            unknown_agents: Vec::new(),
            disruptions_at_once: None,
            outages: Vec::new(),
            interruptions: Vec::new(),
            unmanaged: Unmanaged::default(),
            steps: Vec::new(),
        }
    }

    pub(crate) fn new(
        reconfiguration: &Reconfiguration<'_, '_>,
        clusters: [&Cluster<'_>; 2],
        changes: &[Change],
    ) -> Self {
        let explanations = explain(reconfiguration, clusters, changes);
        let actions = reconfiguration
            .actions
            .iter()
            .zip(explanations)
            .zip(reconfiguration.sequence())
            .map(|((action, explanation), sequence)| Action {
                sequence,
                resource: action.resource.to_owned(),
                instance: action.instance,
                kind: action.kind,
                from: action.from.map(str::to_owned),
                to: action.to.map(str::to_owned),
                is_outage: action.kind == ActionKind::Stop
                    && !reconfiguration.is_running(action.resource),
                is_direct: explanation.reason.is_empty() && !explanation.causes.is_empty(),
                step: None,
                reason: explanation.reason,
                chain: explanation.chain,
                causes: explanation.causes,
            });
        let mut actions: Vec<_> = actions.collect();
        let position = |id: &str| {
            clusters
                .iter()
                .rev()
                .find_map(|cluster| Some(cluster.resource(id)?.number()))
        };
        actions.stable_sort_by_cached_key(|action| {
            (
                !action.is_direct,
                action.chain.len(),
                position(&action.resource),
                action.kind,
            )
        });
        let unfenced = reconfiguration
            .unfenced
            .iter()
            .map(|(node, device)| Unfencing {
                node: (*node).to_owned(),
                device: (*device).to_owned(),
            });
        Self {
            is_from_status: reconfiguration.is_from_status,
            actions,
            unfenced: unfenced.collect(),
            fenced: reconfiguration
                .fenced
                .iter()
                .map(|it| (*it).to_owned())
                .collect(),
            fencing_reasons: reconfiguration
                .fencing_reasons
                .iter()
                .map(|(node, reason)| ((*node).to_owned(), reason.to_string()))
                .collect(),
            pending_fencing: reconfiguration
                .due_fencing
                .iter()
                .filter(|node| edits_levels_or_devices_of(node, clusters[1], changes))
                .map(|node| (*node).to_owned())
                .collect(),
            stopped: Vec::new(),
            unknown_agents: reconfiguration.unknown_agents.iter().cloned().collect(),
            disruptions_at_once: None,
            outages: Vec::new(),
            interruptions: Vec::new(),
            unmanaged: Unmanaged::default(),
            steps: Vec::new(),
        }
    }
}

/// Returns one explanation for each action of the latest change.
fn explain(
    reconfiguration: &Reconfiguration<'_, '_>,
    clusters: [&Cluster<'_>; 2],
    changes: &[Change],
) -> Vec<Explanation> {
    let actions = &reconfiguration.actions;
    let mut explanations = Explainer::new(clusters, changes).explain(actions);
    for (action, explanation) in actions.iter().zip(&mut explanations) {
        if reconfiguration.follows_quorum_loss(action) {
            *explanation = Explanation {
                reason: "quorum is lost".to_owned(),
                ..Explanation::default()
            };
        }
    }
    explanations
}

/// Returns whether the changes concern the fencing levels, or more than the operations of a device that may fence a node.
fn edits_levels_or_devices_of(node: &str, new: &Cluster<'_>, changes: &[Change]) -> bool {
    let Some(node) = new.node(node) else {
        return false;
    };

    let concerns = |change: &Change, device: &str| {
        let names_device = change.id == device || change.references.iter().any(|id| id == device);
        change.object == ObjectKind::FencingLevel
            || (names_device
                && change
                    .properties
                    .iter()
                    .any(|it| it.property != PropertyKind::Operation))
    };

    new.fencing_of(node)
        .steps
        .iter()
        .flat_map(|step| &step.devices)
        .any(|device| changes.iter().any(|change| concerns(change, device.name)))
}
