//! Classifies resources by their purpose.

use crate::cluster::{Cluster, ClusterResource, ResolvedPrimitive};
use crate::facts::{self, AgentNeeds, AgentRequirement, ResourceKind};

/// The built-in facts that all primitives with one agent share.
#[derive(Debug, Clone, Copy)]
pub(super) struct AgentFacts {
    kind: ResourceKind,
    pub(super) needs: Option<&'static AgentNeeds>,
    pub(super) requirements: &'static [AgentRequirement],
}

impl AgentFacts {
    /// The facts of a primitive that names no agent.
    pub(super) const NONE: Self = Self {
        kind: ResourceKind::Other,
        needs: None,
        requirements: &[],
    };

    /// Looks up the facts about a primitive's agent, or about the agent that it is a copy of.
    pub(super) fn of(primitive: &ResolvedPrimitive<'_>) -> Self {
        let name = primitive.checked_agent_name();
        let needs = facts::agent_needs(&name);

        let unit = primitive.agent().filter(|_| primitive.class() == "systemd");
        let unit_type = unit.and_then(|it| Some(it.as_str().rsplit_once('.')?.1));
        let is_auxiliary = primitive.class() == "stonith"
            || name.starts_with("ocf:pacemaker:")
            || name.contains("Dummy")
            || facts::is_accessory(&name);
        let kind = match (needs, unit_type) {
            _ if is_auxiliary => ResourceKind::Other,
            (Some(needs), _) => needs.kind,
            (None, Some("mount")) => ResourceKind::Mount,
            (None, Some("timer" | "path" | "socket")) => ResourceKind::Other,
            (None, _) => ResourceKind::Service,
        };

        Self {
            kind,
            needs,
            requirements: facts::requirements_of(&name),
        }
    }
}

impl ResolvedPrimitive<'_> {
    /// Returns the purpose of the primitive, as far as its agent shows it.
    pub(crate) fn kind(&self) -> ResourceKind {
        self.facts.kind
    }
}

/// # Resources: kinds of agents
impl<'c> Cluster<'c> {
    /// Returns the first primitive of this kind in a resource.
    pub fn first_of_kind(
        &self,
        within: &ClusterResource<'c>,
        kind: ResourceKind,
    ) -> Option<&ClusterResource<'c>> {
        let mut primitives = self.primitives_within(within).into_iter();
        primitives.find(|it| self.resolved(it).is_some_and(|it| it.kind() == kind))
    }
}
