//! Indexes the distinct agents of a configuration and their parameter names.
//!
//! A large configuration uses few distinct agents and names, each many times. A search checks this index first, and can
//! usually skip scanning all primitives.

use foldhash::HashSetExt as _;

use crate::cluster::resources::AgentName;
use crate::cluster::{Cluster, ResolvedPrimitive};
use crate::facts::FenceAgent;
use crate::text::hash::{HashMap, HashSet};

/// The first occurrence of each agent, and of each of its parameter names.
#[derive(Debug, Default)]
pub(crate) struct AgentIndex {
    /// For each agent, the index of the first primitive that uses it.
    agents: Vec<usize>,
    /// For each agent and parameter name, the index of a primitive and the index of the parameter in it.
    parameters: Vec<(usize, usize)>,
}

impl AgentIndex {
    fn new(primitives: &[ResolvedPrimitive<'_>]) -> Self {
        let mut first = Self::default();
        let mut seen: HashMap<(AgentName<'_>, bool), HashSet<&str>> = HashMap::default();
        for (at, primitive) in primitives.iter().enumerate() {
            let agent = (primitive.name_parts(), primitive.agent().is_some());
            let settings = primitive.parameters();
            let names = seen.entry(agent).or_insert_with(|| {
                first.agents.push(at);
                HashSet::with_capacity(settings.len())
            });
            for (index, setting) in settings.iter().enumerate() {
                if names.insert(setting.name) {
                    first.parameters.push((at, index));
                }
            }
        }
        first
    }
}

/// # Resources: by agent
impl<'c> Cluster<'c> {
    /// Returns whether any primitive satisfies the predicate. The predicate must depend only on the agent, because it
    /// runs once per agent.
    pub fn has_agent(&self, predicate: &dyn Fn(&ResolvedPrimitive<'c>) -> bool) -> bool {
        let first = self.agent_index().agents.iter();
        first
            .filter_map(|at| self.primitives.get(*at))
            .any(predicate)
    }

    /// Returns whether the built-in facts about any fence device's agent satisfy the predicate.
    pub fn has_fence_agent(&self, predicate: fn(&FenceAgent) -> bool) -> bool {
        let mut agents = self.fence_devices().iter().filter_map(|it| it.known);
        agents.any(predicate)
    }

    /// Returns whether the predicate is true for any primitive and the name of one of its parameters, including
    /// conditional ones.
    ///
    /// The predicate must depend only on the agent and the name, because it runs once for each such pair.
    pub fn has_parameter(
        &self,
        predicate: &dyn Fn(&ResolvedPrimitive<'c>, &'c str) -> bool,
    ) -> bool {
        self.agent_index().parameters.iter().any(|(at, index)| {
            self.primitives.get(*at).is_some_and(|primitive| {
                let setting = primitive.parameters().get(*index);
                setting.is_some_and(|setting| predicate(primitive, setting.name))
            })
        })
    }

    fn agent_index(&self) -> &AgentIndex {
        let find = || AgentIndex::new(&self.primitives);
        self.agent_index.get_or_init(find)
    }
}
