//! The agents of a configuration and the names of their parameters, each once.
//!
//! A large configuration has few of them, and each many times. Who looks for a certain name asks here first, and mostly need not go
//! through all primitives.

use foldhash::HashSetExt as _;

use crate::cluster::resources::AgentName;
use crate::cluster::{Cluster, ResolvedPrimitive};
use crate::facts::FenceAgent;
use crate::text::hash::{HashMap, HashSet};

/// Where each name stands first.
#[derive(Debug, Default)]
pub(crate) struct NamesInUse {
    /// The place of the first primitive of each agent.
    agents: Vec<usize>,
    /// For each agent and each name, the place of a primitive and that of the parameter in it.
    parameters: Vec<(usize, usize)>,
}

impl NamesInUse {
    fn new(primitives: &[ResolvedPrimitive<'_>]) -> Self {
        let mut first = Self::default();
        let mut seen: HashMap<(AgentName<'_>, bool), HashSet<&str>> = HashMap::default();
        for (at, primitive) in primitives.iter().enumerate() {
            let agent = (primitive.name_parts(), primitive.agent().is_some());
            let settings = primitive.all_parameters();
            let names = seen.entry(agent).or_insert_with(|| {
                first.agents.push(at);
                HashSet::with_capacity(settings.len())
            });
            for (place, setting) in settings.iter().enumerate() {
                if names.insert(setting.name) {
                    first.parameters.push((at, place));
                }
            }
        }
        first
    }
}

impl<'c> Cluster<'c> {
    /// Whether this is true of some primitive. It may depend on nothing but the agent: only one primitive of each is asked.
    pub fn has_agent(&self, is_meant: &dyn Fn(&ResolvedPrimitive<'c>) -> bool) -> bool {
        let first = self.names_in_use().agents.iter();
        first
            .filter_map(|at| self.primitives.get(*at))
            .any(is_meant)
    }

    /// Whether this is true of what is known of the agent of some fence device.
    pub fn has_fence_agent(&self, is_meant: fn(&FenceAgent) -> bool) -> bool {
        let mut agents = self.fence_devices().iter().filter_map(|it| it.known);
        agents.any(is_meant)
    }

    /// Whether this is true of some primitive and the name of a parameter that may be in force for it. It may depend on nothing
    /// but the agent and the name: each name is asked once for each agent.
    pub fn has_parameter(
        &self,
        is_meant: &dyn Fn(&ResolvedPrimitive<'c>, &'c str) -> bool,
    ) -> bool {
        self.names_in_use().parameters.iter().any(|(at, place)| {
            self.primitives.get(*at).is_some_and(|primitive| {
                let setting = primitive.all_parameters().get(*place);
                setting.is_some_and(|setting| is_meant(primitive, setting.name))
            })
        })
    }

    fn names_in_use(&self) -> &NamesInUse {
        let find = || NamesInUse::new(&self.primitives);
        self.names_in_use.get_or_init(find)
    }
}
