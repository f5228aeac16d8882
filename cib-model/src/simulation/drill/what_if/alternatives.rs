//! Finds the results that depend on promotion scores. Agents set these at run time, so the drill has to try several.

use std::collections::BTreeSet;

use crate::simulation::drill::assumptions::{AgentScores, Assumptions};
use crate::simulation::drill::index::{NodeId, UnitId, on_any_node};
use crate::simulation::drill::model::{Model, UnitKind};
use crate::simulation::drill::outcome::{Alternative, Event, InstanceRole, NotKnown};
use crate::simulation::drill::simulator::Drill;
use crate::simulation::drill::state::{ClusterState, Running};
use crate::simulation::drill::transition::Settled;

/// The maximum number of nodes to try as promotion candidates.
const MAX_NODES: usize = 8;
/// The maximum number of clones to list by name. Beyond that, only the count is shown.
const MAX_NAMES: usize = 3;

/// A set of assumptions, and the settled state that an event reaches under them.
pub(in crate::simulation::drill) type WhatIfResult<'v> = (Assumptions, Settled<'v>);

impl<'v> Drill<'v, '_> {
    /// Returns the distinct results that an event has with other promotion scores. Each set of scores costs one more
    /// simulation.
    pub(in crate::simulation::drill) fn what_if_results(
        &self,
        model: &Model<'v>,
        event: &Event<'v>,
        usual: &Settled<'v>,
    ) -> Vec<WhatIfResult<'v>> {
        let mut found: Vec<WhatIfResult<'v>> = Vec::new();
        for agent_scores in self.agent_scores_to_try(model, event, usual) {
            let assumptions = Assumptions {
                agent_scores: Some(agent_scores),
                force_stickiness: false,
            };
            let Ok(other) = self.simulate_with(model, event, assumptions) else {
                continue;
            };

            let differs = |it: &Settled<'v>| it.state.running != other.state.running;
            if differs(usual) && found.iter().all(|(_, it)| differs(it)) {
                found.push((assumptions, other));
            }
        }
        found
    }

    /// Returns whether a resource fails without an effect on any resource that colocations link to a promotable clone.
    /// Promotion scores that leave the initial placement unchanged then cannot change the result.
    fn spares_promotable_clones(
        &self,
        model: &Model<'v>,
        failing: UnitId,
        initial_state: &ClusterState,
        usual: &Settled<'v>,
    ) -> bool {
        let cache = self.assignment_cache(model);
        let restarted = usual.log.restarted(model, &usual.state);
        let restarted = restarted
            .iter()
            .flat_map(|(id, ..)| model.instances_of(id))
            .copied();
        let changed = model
            .units
            .ids()
            .filter(|it| *it == failing || usual.state.running[*it] != initial_state.running[*it]);
        usual.state.nodes == initial_state.nodes
            && changed
                .chain(restarted)
                .all(|it| cache.ignores_promotion_scores(it))
    }

    /// Returns the sets of promotion scores that could change the result of an event.
    fn agent_scores_to_try(
        &self,
        model: &Model<'v>,
        event: &Event<'v>,
        usual: &Settled<'v>,
    ) -> Vec<AgentScores> {
        let mut elected = usual.log.promoted(model, &usual.state);
        let initial_state = match (event, self.initial_state()) {
            (Event::Start, _) => {
                let nodes = promotion_candidates(model, &usual.state, &elected);
                return nodes.map(AgentScores::favoring_only).collect();
            }
            (Event::Now, _) | (_, Err(_)) => return Vec::new(),
            (_, Ok(initial_state)) => initial_state,
        };
        if let Some((failing, running)) = self.failing_instance(event)
            && (self.spares_promotable_clones(model, failing, initial_state, usual)
                || loses_only_a_replica(model, (failing, running), initial_state, usual))
        {
            return Vec::new();
        }

        // When a node returns, the promotion happened earlier, at its failure, so it is not in the log.
        elected.extend(promoted(model, &usual.state).difference(&promoted(model, initial_state)));
        let nodes = promotion_candidates(model, &usual.state, &elected);
        let favoring =
            nodes.filter_map(|node| self.scores_with_successor(model, initial_state, node));
        let without_successor = self
            .scores_without_successor(model, initial_state)
            .iter()
            .copied();
        without_successor.chain(favoring).collect()
    }
}

/// Returns whether an unpromoted instance fails, has no other node to go to, and nothing else changes. The others keep
/// their rank, so promotion scores that leave the initial placement unchanged cannot change the result.
fn loses_only_a_replica<'v>(
    model: &Model<'v>,
    (failing, running): (UnitId, Running),
    initial_state: &ClusterState,
    usual: &Settled<'v>,
) -> bool {
    let id = model.units[failing].id;
    let all = |state: &ClusterState| -> Vec<_> {
        let units = state.running.iter().zip(model.units.iter());
        units
            .filter_map(|(it, unit)| Some((unit.id, (*it)?)))
            .collect()
    };
    let mut expected = all(initial_state);
    let is_everywhere = model.nodes.ids().all(|node| {
        let mut instances = model.instances_of(id).iter();
        instances.any(|it| initial_state.running[*it].is_some_and(|it| it.node == node))
    });
    expected.retain(|it| *it != (id, running));
    running.role == InstanceRole::Unpromoted
        && is_everywhere
        && !model.units[failing].is_unique
        && usual.state.nodes == initial_state.nodes
        && all(&usual.state) == expected
        && usual.log.restarted(model, &usual.state).is_empty()
}

/// Returns the nodes with an unpromoted instance of one of the `elected` primitives, up to the node limit.
fn promotion_candidates(
    model: &Model<'_>,
    state: &ClusterState,
    elected: &[(&str, NodeId)],
) -> impl Iterator<Item = NodeId> + use<> {
    let waiting = instances_in_role(model, state, InstanceRole::Unpromoted);
    let waiting = waiting.filter(|(id, _)| elected.iter().any(|(it, _)| it == id));
    let nodes: BTreeSet<_> = waiting.map(|(_, node)| node).collect();
    nodes.into_iter().take(MAX_NODES)
}

/// Returns, for each promoted primitive, the other nodes where it could be promoted, and the resources that would then
/// run or stop.
pub(in crate::simulation::drill) fn alternatives<'v>(
    model: &Model<'v>,
    usual: &ClusterState,
    others: &[WhatIfResult<'v>],
) -> Vec<Alternative<'v>> {
    if others.is_empty() {
        return Vec::new();
    }

    let summary = |state| (promoted(model, state), running(model, state));
    let (chosen, runs) = summary(usual);
    let others: Vec<_> = others.iter().map(|(_, it)| summary(&it.state)).collect();
    let mut seen = BTreeSet::new();
    let first =
        instances_in_role(model, usual, InstanceRole::Promoted).filter(|(id, _)| seen.insert(*id));
    let found = first.filter_map(|(resource, node)| {
        let mut nodes = BTreeSet::new();
        let mut stranded = BTreeSet::new();
        let mut rescued = BTreeSet::new();
        for (chosen_then, runs_then) in &others {
            let of_it = chosen_then.range(on_any_node(resource));
            for (_, node) in of_it.filter(|it| !chosen.contains(it)) {
                nodes.insert(*node);
                stranded.extend(runs.difference(runs_then));
                rescued.extend(runs_then.difference(&runs));
            }
        }

        (!nodes.is_empty()).then(|| Alternative {
            resource,
            node: model.nodes[node].name,
            others: nodes.into_iter().map(|it| model.nodes[it].name).collect(),
            stranded: stranded.into_iter().collect(),
            rescued: rescued.into_iter().collect(),
        })
    });
    found.collect()
}

/// Returns whether the results differ only by which instance the agents prefer, not by the size of their scores.
pub(in crate::simulation::drill) fn only_preference_matters(others: &[WhatIfResult<'_>]) -> bool {
    let mut score_sets = others
        .iter()
        .filter_map(|(assumptions, _)| assumptions.agent_scores);
    score_sets.all(AgentScores::has_successor)
}

/// Explains which agents make the result uncertain: those of the promotable clones whose placement differs or, if none
/// does, of all promotable clones.
pub(in crate::simulation::drill) fn uncertainty_reason<'v>(
    model: &Model<'v>,
    usual: &ClusterState,
    others: &[WhatIfResult<'v>],
) -> NotKnown<'v> {
    let mut differing = Vec::new();
    let mut all = Vec::new();
    for (at, unit) in model.units.indexed() {
        let UnitKind::Clone {
            instances,
            promoted: Some(_),
            ..
        } = &unit.kind
        else {
            continue;
        };

        let name = instances.first().map(|it| model.units[*it].id);
        let differs = |leaf: &UnitId| {
            let mut others = others.iter();
            others.any(|(_, it)| it.state.running[*leaf] != usual.running[*leaf])
        };
        differing.extend(name.filter(|_| model.leaves(at).iter().any(differs)));
        all.extend(name);
    }

    let blamed = if differing.is_empty() { all } else { differing };
    let (who, s) = match &blamed[..] {
        [one] => (format!("agent of `{one}`"), "s"),
        [first @ .., last] if blamed.len() <= MAX_NAMES => (
            format!("agents of `{}` and `{last}`", first.join("`, `")),
            "",
        ),
        many => (format!("agents of {} clones", many.len()), ""),
    };
    NotKnown::new(if only_preference_matters(others) {
        format!("the {who} choose{s} the instance to promote")
    } else {
        format!("it depends on the promotion scores that the {who} set{s}")
    })
    .of(blamed.first().copied().filter(|_| blamed.len() == 1))
}

/// Returns the ids of the primitives that run on any node.
fn running<'v>(model: &Model<'v>, state: &ClusterState) -> BTreeSet<&'v str> {
    let units = state.running.iter().zip(model.units.iter());
    let running = units.filter(|(running, _)| running.is_some());
    running.map(|(_, unit)| unit.id).collect()
}

fn promoted<'v>(model: &Model<'v>, state: &ClusterState) -> BTreeSet<(&'v str, NodeId)> {
    instances_in_role(model, state, InstanceRole::Promoted).collect()
}

/// Returns the id and node of each instance that runs in `role`.
fn instances_in_role<'v>(
    model: &Model<'v>,
    state: &ClusterState,
    role: InstanceRole,
) -> impl Iterator<Item = (&'v str, NodeId)> {
    let units = state.running.iter().zip(model.units.iter());
    units.filter_map(move |(running, unit)| {
        Some((unit.id, running.filter(|it| it.role == role)?.node))
    })
}
