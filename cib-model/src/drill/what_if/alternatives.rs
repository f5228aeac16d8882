//! What depends on promotion scores: agents give them, and none runs here.

use std::collections::BTreeSet;

use super::promotion_scores::Opinion;
use crate::drill::Drill;
use crate::drill::events::Assumed;
use crate::drill::model::{Kind, Plan};
use crate::drill::outcome::{Alternative, Event, InstanceRole, NotKnown};
use crate::drill::scheduler::trace::watched::Watched;
use crate::drill::state::Situation;
use crate::drill::transition::Settled;

/// Of more nodes not all are tried.
const MOST_NODES: usize = 8;
/// More clones are counted.
const MOST_NAMES: usize = 3;

/// How an event ends with other promotion scores.
pub(in crate::drill) type Ending<'v> = (Assumed, Settled<'v>);

impl<'v> Drill<'v, '_> {
    /// The other ends that an event has with other promotion scores. Each opinion costs as much as the event.
    pub(in crate::drill) fn other_endings(
        &self,
        plan: &Plan<'v>,
        event: &Event<'v>,
        usual: &Settled<'v>,
    ) -> Vec<Ending<'v>> {
        let mut found: Vec<Ending<'v>> = Vec::new();
        for opinion in self.opinions_on(plan, event, usual) {
            let assumed = Assumed {
                opinion: Some(opinion),
                is_sticky: false,
            };
            let Ok(other) = self.after_if(plan, event, &Watched::default(), assumed) else {
                continue;
            };
            let differs = |it: &Settled<'v>| it.now.running != other.now.running;
            if differs(usual) && found.iter().all(|(_, it)| differs(it)) {
                found.push((assumed, other));
            }
        }
        found
    }

    /// The opinions that are worth a try.
    fn opinions_on(&self, plan: &Plan<'v>, event: &Event<'v>, usual: &Settled<'v>) -> Vec<Opinion> {
        let mut elected = usual.log.promoted(plan, &usual.now);
        let started = match (event, self.started()) {
            (Event::Start, _) => {
                let nodes = rivals(plan, &usual.now, &elected);
                return nodes.map(Opinion::only_for).collect();
            }
            (Event::Now, _) | (_, Err(_)) => return Vec::new(),
            (_, Ok(started)) => started,
        };
        // A node returns to the instance that was promoted when it failed.
        elected.extend(promoted(plan, &usual.now).difference(&promoted(plan, started)));
        let nodes = rivals(plan, &usual.now, &elected);
        let partial = nodes.filter_map(|node| self.opinions.preferring(plan, started, node));
        let impartial = self.opinions.impartial(plan, started).iter().copied();
        impartial.chain(partial).collect()
    }
}

/// The nodes on which one of these primitives runs without being promoted.
fn rivals(
    plan: &Plan<'_>,
    now: &Situation,
    elected: &[(&str, usize)],
) -> impl Iterator<Item = usize> + use<> {
    let waiting = in_role(plan, now, InstanceRole::Unpromoted);
    let waiting = waiting.filter(|(id, _)| elected.iter().any(|(it, _)| it == id));
    let nodes: BTreeSet<_> = waiting.map(|(_, node)| node).collect();
    nodes.into_iter().take(MOST_NODES)
}

/// Where else each promoted primitive can be promoted, and what then runs or stops.
pub(in crate::drill) fn alternatives<'v>(
    plan: &Plan<'v>,
    usual: &Situation,
    others: &[Ending<'v>],
) -> Vec<Alternative<'v>> {
    if others.is_empty() {
        return Vec::new();
    }
    let summary = |now| (promoted(plan, now), running(plan, now));
    let (chosen, runs) = summary(usual);
    let others: Vec<_> = others.iter().map(|(_, it)| summary(&it.now)).collect();
    let mut told = BTreeSet::new();
    let first = in_role(plan, usual, InstanceRole::Promoted).filter(|(id, _)| told.insert(*id));
    let found = first.filter_map(|(resource, node)| {
        let (mut nodes, mut stranded, mut rescued) =
            (BTreeSet::new(), BTreeSet::new(), BTreeSet::new());
        for (chosen_then, runs_then) in &others {
            let of_it = chosen_then.range((resource, 0)..=(resource, usize::MAX));
            for (_, node) in of_it.filter(|it| !chosen.contains(it)) {
                nodes.insert(*node);
                stranded.extend(runs.difference(runs_then));
                rescued.extend(runs_then.difference(&runs));
            }
        }
        (!nodes.is_empty()).then(|| Alternative {
            resource,
            node: plan.nodes[node].name,
            others: nodes.into_iter().map(|it| plan.nodes[it].name).collect(),
            stranded: stranded.into_iter().collect(),
            rescued: rescued.into_iter().collect(),
        })
    });
    found.collect()
}

/// Whether it only matters which instance agents prefer, and not how high their scores are.
pub(in crate::drill) fn is_election(others: &[Ending<'_>]) -> bool {
    let mut opinions = others.iter().filter_map(|(assumed, _)| assumed.opinion);
    opinions.all(Opinion::has_successor)
}

/// Whose agents decide between the ends of an event: those of the clones that differ, else of all promotable clones.
pub(in crate::drill) fn doubt<'v>(
    plan: &Plan<'v>,
    usual: &Situation,
    others: &[Ending<'v>],
) -> NotKnown<'v> {
    let (mut differing, mut all) = (Vec::new(), Vec::new());
    for (at, unit) in plan.units.iter().enumerate() {
        let Kind::Clone {
            instances,
            promoted: Some(_),
            ..
        } = &unit.kind
        else {
            continue;
        };
        let name = instances.first().map(|it| plan.units[*it].id);
        let differs = |leaf: &usize| {
            let mut others = others.iter();
            others.any(|(_, it)| it.now.running[*leaf] != usual.running[*leaf])
        };
        differing.extend(name.filter(|_| plan.leaves(at).iter().any(differs)));
        all.extend(name);
    }
    let blamed = if differing.is_empty() { all } else { differing };
    let (who, s) = match &blamed[..] {
        [one] => (format!("agent of `{one}`"), "s"),
        [first @ .., last] if blamed.len() <= MOST_NAMES => (
            format!("agents of `{}` and `{last}`", first.join("`, `")),
            "",
        ),
        many => (format!("agents of {} clones", many.len()), ""),
    };
    NotKnown {
        reason: if is_election(others) {
            format!("the {who} choose{s} the instance to promote")
        } else {
            format!("it depends on the promotion scores that the {who} set{s}")
        },
        span: None,
        resource: blamed.first().copied().filter(|_| blamed.len() == 1),
    }
}

/// The primitives that run somewhere.
fn running<'v>(plan: &Plan<'v>, now: &Situation) -> BTreeSet<&'v str> {
    let units = now.running.iter().zip(&plan.units);
    let running = units.filter(|(running, _)| running.is_some());
    running.map(|(_, unit)| unit.id).collect()
}

fn promoted<'v>(plan: &Plan<'v>, now: &Situation) -> BTreeSet<(&'v str, usize)> {
    in_role(plan, now, InstanceRole::Promoted).collect()
}

/// The primitives that have a role, each with its node.
fn in_role<'v>(
    plan: &Plan<'v>,
    now: &Situation,
    role: InstanceRole,
) -> impl Iterator<Item = (&'v str, usize)> {
    let units = now.running.iter().zip(&plan.units);
    units.filter_map(move |(running, unit)| {
        Some((unit.id, running.filter(|it| it.role == role)?.node))
    })
}
