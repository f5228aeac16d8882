//! What happens to a cluster, and what it is like afterwards.

use super::Drill;
use super::model::{Plan, Unit};
use super::on_fail::{self, Recovery};
use super::outcome::{Event, Instance, InstanceRole, NotKnown, Placement};
use super::scheduler::trace::watched::Watched;
use super::state::{NodeState, Situation, history};
use super::transition::{Settled, Unsettled, settle};
use super::what_if::promotion_scores::Opinion;

impl<'v> Drill<'v, '_> {
    /// All events, in the order of a table: `Start`, then those of each node, then those of each running instance.
    /// Only `Start` where what follows it is not known.
    pub fn events(&self) -> Vec<Event<'v>> {
        let mut events = vec![Event::Start];
        let (Ok(plan), Ok(started)) = (&self.plan, self.started()) else {
            return events;
        };
        for node in plan.nodes.iter().filter(|it| it.connection.is_none()) {
            events.extend([
                Event::NodeFails(node.name),
                Event::NodeReturns(node.name),
                Event::NodeStandby(node.name),
            ]);
        }
        let running = placement(plan, started).instances.into_iter();
        events.extend(running.filter_map(|it| {
            Some(Event::ResourceFails {
                resource: it.resource,
                instance: it.instance,
                node: it.node?,
            })
        }));
        events
    }

    /// What runs by the status section, whatever the cluster is about to do. None where there is none, or nobody can tell.
    pub fn found(&self) -> Option<Placement<'v>> {
        let plan = self.plan.as_ref().ok()?;
        let now = history::situation(plan, self.cluster).ok()??;
        Some(placement(plan, &now))
    }

    /// What runs after an event with the assumed promotion scores: [`Outcome::after`](super::Outcome::after), for less work.
    pub fn placement_after(&self, event: &Event<'v>) -> Result<Placement<'v>, NotKnown<'v>> {
        let plan = self.plan.as_ref().map_err(Clone::clone)?;
        Ok(placement(
            plan,
            &self.after(plan, event, &Watched::default())?.now,
        ))
    }

    /// The resource that fails, and its role there.
    pub(super) fn failure(&self, event: &Event<'v>) -> Option<(&Unit<'v>, InstanceRole)> {
        let (plan, now) = (self.plan.as_ref().ok()?, self.started().as_ref().ok()?);
        let unit = failing(plan, now, event)?;
        Some((&plan.units[unit], now.running[unit]?.role))
    }

    /// What follows the failure of a resource that runs.
    pub(super) fn recovery(&self, event: &Event<'v>) -> Option<Result<Recovery, NotKnown<'v>>> {
        let (unit, role) = self.failure(event)?;
        let gives_up = unit.gives_up_at_once;
        Some(on_fail::of(self.cluster, unit.id, role, gives_up))
    }

    /// The cluster before something fails.
    pub(super) fn started(&self) -> &Result<Situation, NotKnown<'v>> {
        self.started.get_or_init(|| {
            let plan = self.plan.as_ref().map_err(Clone::clone)?;
            let now = history::situation(plan, self.cluster)?;
            let now = now.unwrap_or_else(|| Situation::empty(plan));
            Ok(settled(plan, &now, &Watched::default())?.now)
        })
    }

    /// The cluster after an event.
    pub(super) fn after(
        &self,
        plan: &Plan<'v>,
        event: &Event<'v>,
        watched: &Watched,
    ) -> Result<Settled<'v>, NotKnown<'v>> {
        self.after_if(plan, event, watched, Assumed::default())
    }

    /// The same if something is not as it is likely to be.
    pub(super) fn after_if(
        &self,
        plan: &Plan<'v>,
        event: &Event<'v>,
        watched: &Watched,
        assumed: Assumed,
    ) -> Result<Settled<'v>, NotKnown<'v>> {
        let with_opinion = |mut now: Situation| {
            if let Some(opinion) = assumed.opinion {
                now.adopt(plan, opinion);
            }
            now
        };
        if *event == Event::Start {
            return settled(plan, &with_opinion(Situation::empty(plan)), watched);
        }
        if *event == Event::Now {
            let now = history::situation(plan, self.cluster)?;
            return settled(
                plan,
                &now.unwrap_or_else(|| Situation::empty(plan)),
                watched,
            );
        }
        let mut now = with_opinion(self.started().clone()?);
        if let Some(remote) = plan.nodes.iter().find(|it| it.connection.is_some()) {
            let reason = format!(
                "the drill does not cover failures with remote nodes, and `{}` is one",
                remote.name
            );
            return Err(because(reason));
        }
        let place = |name: &str| {
            let mut nodes = plan.nodes.iter();
            let node = nodes.position(|node| node.name.eq_ignore_ascii_case(name));
            node.ok_or_else(|| because(format!("there is no node `{name}`")))
        };
        match event {
            Event::Start | Event::Now => {}
            Event::NodeFails(name) | Event::NodeReturns(name)
                if plan.leader == Some(place(name)?) =>
            {
                return Err(because("a rule asks which node leads the cluster"));
            }
            Event::NodeFails(name) => now.lose(plan, place(name)?),
            Event::NodeStandby(name) => now.nodes[place(name)?] = NodeState::Standby,
            Event::NodeReturns(name) => {
                let node = place(name)?;
                now.lose(plan, node);
                now = settled(plan, &now, &Watched::default())?.now;
                now.nodes[node] = plan.nodes[node].at_rest();
                now.forget_promotion(plan, node);
            }
            Event::ResourceFails { resource, node, .. } => {
                let node = place(node)?;
                let Some(unit) = failing(plan, &now, event) else {
                    return Err(because(format!("`{resource}` does not run there")));
                };
                let recovery = self.recovery(event).unwrap_or(Ok(Recovery::Leave))?;
                recover(plan, &mut now, (unit, node), recovery)?;
            }
        }
        now.is_sticky = assumed.is_sticky;
        settled(plan, &now, watched)
    }
}

/// What is taken for granted of agents and settings.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(super) struct Assumed {
    /// Other promotion scores than the usual ones.
    pub(super) opinion: Option<Opinion>,
    /// Whether everything has at least some stickiness.
    pub(super) is_sticky: bool,
}

/// The instance that fails.
fn failing(plan: &Plan<'_>, now: &Situation, event: &Event<'_>) -> Option<usize> {
    let Event::ResourceFails {
        resource,
        instance,
        node,
    } = event
    else {
        return None;
    };
    (0..plan.units.len()).find(|at| {
        let unit = &plan.units[*at];
        let is_there = |at: usize| plan.nodes[at].name.eq_ignore_ascii_case(node);
        unit.id == *resource
            && instance.is_none_or(|it| it == unit.number)
            && now.running[*at].is_some_and(|it| is_there(it.node))
    })
}

/// Changes the cluster as the failure of a resource on a node does.
fn recover<'v>(
    plan: &Plan<'v>,
    now: &mut Situation,
    (unit, node): (usize, usize),
    recovery: Recovery,
) -> Result<(), NotKnown<'v>> {
    match recovery {
        Recovery::Leave => {
            if plan.units[unit].gives_up {
                now.failed.push((unit, node));
            }
            now.broken = Some(unit);
        }
        Recovery::Stay => {}
        Recovery::Stop if plan.is_member(unit) => {
            let id = plan.units[unit].id;
            return Err(NotKnown {
                reason: format!(
                    "the drill does not cover what `{id}` does to its group when it fails and stays stopped"
                ),
                span: None,
                resource: Some(id),
            });
        }
        Recovery::Stop => {
            // Instances that do not differ are one resource.
            let is_same = |at: &usize| {
                plan.units[*at].id == plan.units[unit].id
                    && (*at == unit || !plan.units[unit].is_unique)
            };
            now.stopped = (0..plan.units.len()).filter(is_same).collect();
        }
        Recovery::Standby => now.nodes[node] = NodeState::Standby,
        Recovery::Fence if plan.leader == Some(node) => {
            return Err(because("a rule asks which node leads the cluster"));
        }
        Recovery::Fence => now.nodes[node] = NodeState::Down,
        Recovery::Block(span) => {
            if !plan.is_on_its_own(unit) {
                return Err(NotKnown {
                    reason: format!(
                        "the drill does not cover what a failed `{}` that is left as it is does to others",
                        plan.units[unit].id
                    ),
                    span,
                    resource: Some(plan.units[unit].id),
                });
            }
        }
    }
    Ok(())
}

fn because<'v>(reason: impl Into<String>) -> NotKnown<'v> {
    NotKnown {
        reason: reason.into(),
        span: None,
        resource: None,
    }
}

fn settled<'v>(
    plan: &Plan<'v>,
    now: &Situation,
    watched: &Watched,
) -> Result<Settled<'v>, NotKnown<'v>> {
    settle(plan, now, watched).map_err(|why| match why {
        Unsettled::TooLarge => because("the cluster is too large for a drill"),
        Unsettled::Endless(None) => because("the cluster never settles"),
        Unsettled::Endless(Some(unit)) => {
            let id = plan.units[unit].id;
            NotKnown {
                reason: format!(
                    "the cluster never settles: Pacemaker moves or restarts `{id}` again and again"
                ),
                span: None,
                resource: Some(id),
            }
        }
    })
}

/// What runs, in the names of the configuration.
pub(super) fn placement<'v>(plan: &Plan<'v>, now: &Situation) -> Placement<'v> {
    let mut instances = Vec::new();
    for (resource, units) in &plan.primitives {
        let first = instances.len();
        instances.extend(units.iter().filter_map(|at| {
            let (unit, running) = (&plan.units[*at], now.running[*at]?);
            Some(Instance {
                resource,
                instance: unit.is_unique.then_some(unit.number),
                node: Some(plan.nodes[running.node].name),
                role: running.role,
            })
        }));
        instances[first..].sort_by_key(|it| (it.instance, it.node));
        if instances.len() == first {
            instances.push(Instance {
                resource,
                instance: None,
                node: None,
                role: InstanceRole::Stopped,
            });
        }
    }
    Placement { instances }
}
