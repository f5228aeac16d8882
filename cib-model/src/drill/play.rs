//! Everything that follows one event.

use super::Drill;
use super::events::{Assumed, placement};
use super::model::Plan;
use super::on_fail::{self, Recovery};
use super::outcome::{Event, NotKnown, Outcome, Placement, Possibility, Restart};
use super::scheduler::trace::watched::Watched;
use super::transition::Settled;
use super::transition::restart_cause::Trigger;
use super::what_if::alternatives;
use crate::cluster::FencingVerdict;

impl<'v> Drill<'v, '_> {
    /// What follows an event.
    pub fn play(&self, event: &Event<'v>) -> Outcome<'v> {
        let mut outcome = self.reaction(event);
        outcome.after = self.follow(event, &mut outcome);
        outcome
    }

    /// What the cluster does about an event before it places anything.
    fn reaction(&self, event: &Event<'v>) -> Outcome<'v> {
        let recovery = self.recovery(event).and_then(Result::ok);
        let to_fence = match event {
            Event::NodeFails(name) if self.plan.is_ok() => Some(*name),
            Event::ResourceFails { node, .. } if recovery == Some(Recovery::Fence) => Some(*node),
            _ => None,
        };
        Outcome {
            before: match (&self.plan, self.started()) {
                (Ok(plan), Ok(started)) if *event != Event::Start => placement(plan, started),
                _ => Placement::default(),
            },
            restarted: Vec::new(),
            restarts: Vec::new(),
            unforced: Vec::new(),
            alternatives: Vec::new(),
            after: Ok(Placement::default()),
            doubt: None,
            otherwise: Vec::new(),
            fenced_by: self.fenced_by(to_fence),
            is_left_alone: matches!(recovery, Some(Recovery::Stay | Recovery::Block(_))),
            is_standby_forced: recovery == Some(Recovery::Standby),
            to_fence,
            is_at_once: self.is_at_once(event),
        }
    }

    /// What runs after an event. The way there, and the other ends, go into the outcome.
    fn follow(
        &self,
        event: &Event<'v>,
        outcome: &mut Outcome<'v>,
    ) -> Result<Placement<'v>, NotKnown<'v>> {
        let plan = self.plan.as_ref().map_err(Clone::clone)?;
        let after = self.after(plan, event, &Watched::default())?;
        let others = self.other_endings(plan, event, &after);
        outcome.alternatives = alternatives::alternatives(plan, &after.now, &others);
        // The drill has to begin somewhere: the start is what all other events assume.
        if !others.is_empty() && *event != Event::Start {
            let doubt = alternatives::doubt(plan, &after.now, &others);
            let blamed = doubt
                .resource
                .and_then(|it| self.cluster.resolved(self.cluster.resource(it)?));
            outcome.doubt = Some(doubt);
            let is_election = alternatives::is_election(&others);
            let others = others.iter().map(|(assumed, it)| Possibility {
                scores: assumed
                    .opinion
                    .filter(|_| !is_election)
                    .map(|it| it.words(plan)),
                is_default: assumed
                    .opinion
                    .zip(blamed)
                    .is_some_and(|(it, of)| it.is_default_of(of)),
                assumed: *assumed,
                before: self
                    .while_down(plan, event, *assumed)
                    .unwrap_or_else(|| outcome.before.clone()),
                after: placement(plan, &it.now),
                restarts: restarts(plan, it),
                unforced: self.unforced(plan, event, *assumed, it),
            });
            outcome.otherwise = others.collect();
        }
        outcome.unforced = self.unforced(plan, event, Assumed::default(), &after);
        outcome.restarts = restarts(plan, &after);
        outcome.restarted = outcome.restarts.iter().map(|it| it.resource).collect();
        outcome.restarted.dedup();
        Ok(placement(plan, &after.now))
    }

    /// What runs before a node returns. None for other events.
    fn while_down(
        &self,
        plan: &Plan<'v>,
        event: &Event<'v>,
        assumed: Assumed,
    ) -> Option<Placement<'v>> {
        let Event::NodeReturns(node) = event else {
            return None;
        };
        let failed = self.after_if(plan, &Event::NodeFails(node), &Watched::default(), assumed);
        Some(placement(plan, &failed.ok()?.now))
    }

    /// Whether the first failure of a resource is enough.
    fn is_at_once(&self, event: &Event<'v>) -> bool {
        let failure = self.failure(event);
        failure.is_some_and(|(unit, role)| {
            on_fail::is_at_once(self.cluster, unit.id, role, unit.gives_up_at_once)
        })
    }

    /// The devices that fence a node.
    fn fenced_by(&self, node: Option<&'v str>) -> Vec<&'v str> {
        let Some(node) = node.and_then(|it| self.cluster.node(it)) else {
            return Vec::new();
        };
        let fencing = self.cluster.fencing_of(node);
        let devices = match fencing.verdict {
            FencingVerdict::Covered => fencing.tried_first().unwrap_or_default(),
            // Only its agent can tell whom the device fences, as of a shared disk. Fencing works, so that the only one does it.
            FencingVerdict::Undecided => fencing.expected_first(),
            _ => Vec::new(),
        };
        let is_clear = fencing.verdict == FencingVerdict::Covered || devices.len() == 1;
        let devices = devices.into_iter().filter(|_| is_clear);
        devices.map(|device| device.name).collect()
    }
}

fn restarts<'v>(plan: &Plan<'v>, after: &Settled<'v>) -> Vec<Restart<'v>> {
    let restarted = after.log.restarted(plan, &after.now).into_iter();
    let restarts = restarted.map(|(id, node, by)| Restart {
        via: after.log.detour(id, node).map(|it| plan.nodes[it].name),
        ..Trigger::restart(by, plan, (id, node))
    });
    restarts.collect()
}
