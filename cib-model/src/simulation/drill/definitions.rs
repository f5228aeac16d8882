//! Decides whether a changed definition restarts or reloads a running primitive.
//!
//! Pacemaker compares digests of the agent's parameters, as evaluated for the node, together with those of the start operation
//! (`pcmk__check_action_config` in `lib/pacemaker/pcmk_sched_actions.c`). Meta-attributes and ids are not part of them.

mod implicit;

use std::collections::{BTreeMap, BTreeSet};

use crate::cib::Attr;
use crate::cluster::effective::{Alternative, EffectiveValues};
use crate::cluster::{Cluster, ResolvedPrimitive};
use crate::facts;
use crate::simulation::drill::outcome::NotKnown;
use crate::text::hash::HashMap;
use crate::value::Version;

/// The first release in which a changed parameter of the start operation always causes a restart.
pub(super) const RESTARTS_FOR_START_PARAMETERS: Version = Version::new(2, 1, 5);

/// The first release that unfences all nodes after a parameter changes, instead of only the node that runs the device.
pub(super) const UNFENCES_ALL_NODES: Version = Version::new(2, 1, 5);

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Difference {
    None,
    Reload,
    Restart,
}

/// The old and the new definitions of all primitives.
pub(super) struct Definitions<'v, 'c> {
    pub(super) old: &'v Cluster<'c>,
    pub(super) new: &'v Cluster<'c>,
    /// By primitive, the `op-force-restart` of its history: the parameters that its installed agent cannot reload. `None` if the
    /// agent cannot reload at all.
    recorded: HashMap<&'c str, Option<&'c str>>,
    /// The agents that were assumed not to reload.
    pub(super) unknown_agents: BTreeSet<String>,
}

impl<'v, 'c> Definitions<'v, 'c> {
    pub(super) fn new(old: &'v Cluster<'c>, new: &'v Cluster<'c>) -> Self {
        let mut recorded = HashMap::default();
        for history in old.histories().iter().filter(|it| it.is_active()) {
            let mut operations = history.resource.operations.iter();
            let list = operations.find_map(|it| it.op_force_restart.as_ref());
            // `crm_simulate` writes no list, so only the history of a real cluster shows that an agent cannot reload.
            let mut origins = history
                .resource
                .operations
                .iter()
                .filter_map(|it| it.crm_debug_origin.as_ref());
            let is_real = origins
                .any(|it| !it.as_str().contains("simulate") && !it.as_str().contains("inject"));
            if let Some(primitive) = history.of.filter(|_| list.is_some() || is_real) {
                let known: &mut Option<_> = recorded.entry(primitive.id()).or_default();
                *known = known.or(list.map(Attr::as_str));
            }
        }

        Self {
            old,
            new,
            recorded,
            unknown_agents: BTreeSet::new(),
        }
    }

    /// Returns the old and the new definition of a primitive, if both configurations have it.
    pub(super) fn both(&self, id: &str) -> Option<[&'v ResolvedPrimitive<'c>; 2]> {
        let find = |cluster: &'v Cluster<'c>| cluster.resolved(cluster.resource(id)?);
        Some([find(self.old)?, find(self.new)?])
    }

    /// Returns what a primitive that runs on a node must do to adopt its new definition.
    pub(super) fn compare(&mut self, id: &'v str, node: &str) -> Result<Difference, NotKnown<'v>> {
        let Some([old, new]) = self.both(id) else {
            return Ok(implicit::difference([self.old, self.new], id));
        };
        if old.agent_name() != new.agent_name() {
            return Ok(Difference::Restart);
        }

        let parameters = [
            self.old.effective_parameters(old),
            self.new.effective_parameters(new),
        ];
        let mut changed = self.changed_names(id, node, &parameters)?;
        let of_start = self.changed_names(
            id,
            node,
            &[
                start_parameters(self.old, old),
                start_parameters(self.new, new),
            ],
        )?;
        if !of_start.is_empty() && self.new.version >= RESTARTS_FOR_START_PARAMETERS {
            return Ok(Difference::Restart);
        }

        changed.extend(of_start);
        if changed.is_empty() {
            return Ok(Difference::None);
        }

        let reloads = changed.iter().all(|name| self.is_reloadable(new, name));
        Ok(if reloads {
            Difference::Reload
        } else {
            Difference::Restart
        })
    }

    fn is_reloadable(&mut self, primitive: &ResolvedPrimitive<'c>, parameter: &str) -> bool {
        if let Some(list) = self.recorded.get(primitive.id()) {
            return list.is_some_and(|list| !list.split_whitespace().any(|name| name == parameter));
        }
        let agent = primitive.agent_name();
        let known = facts::is_reloadable(&agent, parameter, self.new.version);
        // Only OCF agents can reload.
        if known.is_none() && primitive.class() == "ocf" {
            self.unknown_agents.insert(agent);
        }
        known.unwrap_or(false)
    }

    /// Returns the names whose values on a node differ. A masked value counts as unchanged.
    fn changed_names(
        &self,
        id: &'v str,
        node: &str,
        [old, new]: &[EffectiveValues<'c>; 2],
    ) -> Result<Vec<&'c str>, NotKnown<'v>> {
        let names: BTreeSet<_> = old.keys().chain(new.keys()).copied().collect();
        let mut changed = Vec::new();
        for name in names {
            let [old, new] = [old, new].map(|values: &BTreeMap<_, Vec<_>>| {
                values.get(name).map_or(&[][..], Vec::as_slice)
            });
            match (value_on(self.old, old, node), value_on(self.new, new, node)) {
                (Some(Some(old)), Some(Some(new))) if is_masked(old) || is_masked(new) => {}
                (Some(old), Some(new)) => changed.extend((old != new).then_some(name)),
                _ if is_same_choice(old, new) => {}
                _ => {
                    return Err(NotKnown::new(format!(
                            "a rule decides the parameter `{name}` of `{id}`, and only the cluster can evaluate it"
                        )).of(id));
                }
            }
        }
        Ok(changed)
    }
}

pub(super) fn is_masked(value: &str) -> bool {
    value != "lrm://" && crate::cib::query::setting::is_hidden(value)
}

pub(super) fn start_parameters<'c>(
    cluster: &Cluster<'c>,
    primitive: &ResolvedPrimitive<'c>,
) -> EffectiveValues<'c> {
    let starts = cluster
        .operations(primitive)
        .into_iter()
        .filter(|it| it.action() == "start");
    cluster.effective_values(
        [starts.flat_map(|it| &it.instance_attributes).collect()],
        None,
    )
}

/// Returns the value that applies on a node, which may be unset. Returns `None` if a rule cannot be evaluated.
#[expect(
    clippy::option_option,
    reason = "an unknown value differs from an unset one"
)]
pub(super) fn value_on<'c>(
    cluster: &Cluster<'c>,
    alternatives: &[Alternative<'c>],
    node: &str,
) -> Option<Option<&'c str>> {
    for alternative in alternatives {
        let mut applies = alternative.rules.is_empty();
        for rule in alternative.rules {
            applies |= cluster.rule_holds_on(rule, cluster.node(node)?)?;
        }
        if applies {
            return Some(Some(alternative.setting.value.as_str()));
        }
    }
    Some(None)
}

/// Returns whether the same rules choose between the same values.
fn is_same_choice(old: &[Alternative<'_>], new: &[Alternative<'_>]) -> bool {
    let mut pairs = old.iter().zip(new);
    old.len() == new.len()
        && pairs.all(|(old, new)| old.rules == new.rules && old.setting.value == new.setting.value)
}

pub(super) fn provides_unfencing<'c>(
    cluster: &Cluster<'c>,
    primitive: &ResolvedPrimitive<'c>,
) -> bool {
    let provides = cluster.meta(primitive, "provides");
    primitive.class() == "stonith" && provides.is_some_and(|it| it.value.as_str() == "unfencing")
}

pub(super) fn requires_unfencing<'c>(
    cluster: &Cluster<'c>,
    primitive: &ResolvedPrimitive<'c>,
) -> bool {
    let requires = cluster.meta(primitive, "requires");
    primitive.class() != "stonith" && requires.is_none_or(|it| it.value.as_str() == "unfencing")
}
