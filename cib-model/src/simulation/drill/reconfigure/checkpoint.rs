//! Saves a reconfiguration without its configurations, so that a long script need not keep them all in memory.

use std::collections::{BTreeMap, BTreeSet};

use super::{Reconfiguration, drill};
use crate::cluster::Cluster;
use crate::simulation::drill::outcome::NotKnown;
use crate::simulation::drill::state::ClusterState;
use crate::text::sort::in_key_order;

/// The configurations by the number of steps that lead to them.
pub(crate) type Configurations<'c> = BTreeMap<usize, Cluster<'c>>;

/// The fields of a [`Reconfiguration`] that later steps need.
#[derive(Default)]
pub(crate) struct Checkpoint {
    /// The number of steps so far.
    pub(crate) steps: usize,
    state: Option<ClusterState>,
    deferred: Vec<Deferred>,
    cleared: Vec<Instance>,
    already_fenced: Vec<String>,
    unknown_agents: BTreeSet<String>,
    lacks_quorum: bool,
}

/// A resource on a node.
struct Instance {
    resource: String,
    node: String,
}

/// An instance that still runs with the definition of an earlier configuration.
struct Deferred {
    instance: Instance,
    /// The key of that configuration.
    step: usize,
}

impl Instance {
    fn new((resource, node): (&str, &str)) -> Self {
        Self {
            resource: resource.to_owned(),
            node: node.to_owned(),
        }
    }

    fn key(&self) -> (&str, &str) {
        (&self.resource, &self.node)
    }
}

impl Checkpoint {
    /// Returns the keys of the configurations that [`Reconfiguration::resume`] needs.
    pub(crate) fn needed(&self) -> impl Iterator<Item = usize> {
        let earlier = self.deferred.iter().map(|deferred| deferred.step);
        earlier.chain([self.steps])
    }
}

impl<'v, 'c> Reconfiguration<'v, 'c> {
    pub(crate) fn save(&self, steps: usize, configurations: &Configurations<'c>) -> Checkpoint {
        let mut deferred = Vec::new();
        for (&key, &definition) in in_key_order(&self.deferred) {
            let mut all = configurations.iter();
            // The first configuration has no entry.
            let own = all.find(|(_, other)| std::ptr::eq(*other, definition));
            deferred.push(Deferred {
                instance: Instance::new(key),
                step: own.map_or(0, |(step, _)| *step),
            });
        }

        Checkpoint {
            steps,
            state: self.latest().initial_state().as_ref().ok().cloned(),
            deferred,
            cleared: self.cleared.iter().copied().map(Instance::new).collect(),
            already_fenced: self
                .already_fenced
                .iter()
                .map(|&node| node.to_owned())
                .collect(),
            unknown_agents: self.unknown_agents.clone(),
            lacks_quorum: self.lacks_quorum,
        }
    }

    /// Continues a reconfiguration that has just started from a checkpoint.
    pub(crate) fn resume(
        mut self,
        saved: &'v Checkpoint,
        configurations: &'v Configurations<'c>,
    ) -> Result<Self, NotKnown<'v>> {
        let Some(state) = &saved.state else {
            return Ok(self);
        };

        let first = self.before.cluster;
        let cluster = |step| configurations.get(step).unwrap_or(first);
        let mut after = drill(cluster(&saved.steps), self.now, Some(first))?;
        after.initial_state = Ok(state.clone()).into();
        self.after = Some(after);
        self.deferred = saved
            .deferred
            .iter()
            .map(|deferred| (deferred.instance.key(), cluster(&deferred.step)))
            .collect();
        self.cleared = saved.cleared.iter().map(Instance::key).collect();
        self.already_fenced = saved.already_fenced.iter().map(String::as_str).collect();
        self.unknown_agents.clone_from(&saved.unknown_agents);
        self.lacks_quorum = saved.lacks_quorum;
        Ok(self)
    }
}
