//! Simulates single events and converts the outcomes to report data.

use cib_model::Cluster;
use cib_model::cib::Operation;
use cib_model::cluster::FencingVerdict;
use cib_model::drill::{
    Drill, Event, Harm, HarmCause, HarmKind, InstanceRole, Outcome, Placement, Restart,
};
use cib_model::internal::{Management, ManagementSwitch, acts_without, management};
use cib_model::value::{Boolean, Role as ModelRole, Scalar as _};
use foldhash::HashMap;

use super::Redactor;
use super::unaffected::ServiceIndex;
use crate::drill::{
    EventHarm, EventKind, Guest, NotFenced, PlacedInstance, PlayedEvent, Reaction,
    RestartedInstance, Role,
};

/// Simulates events on one cluster, with a cache that is shared between them.
pub(in crate::drill) struct EventSimulator<'s, 'v, 'c> {
    cluster: &'v Cluster<'c>,
    drill: &'s Drill<'v, 'c>,
    redactor: Redactor<'c>,
    /// A cache of redacted names, because every event repeats the same names.
    names: HashMap<&'v str, String>,
    /// Set if the placements of a resource failure keep only the affected services.
    services: Option<&'s ServiceIndex<'s>>,
    /// Whether to run further simulations for the causes of harms.
    finds_causes: bool,
}

impl<'s, 'v, 'c> EventSimulator<'s, 'v, 'c> {
    pub(in crate::drill) fn new(
        cluster: &'v Cluster<'c>,
        drill: &'s Drill<'v, 'c>,
        services: Option<&'s ServiceIndex<'s>>,
        finds_causes: bool,
    ) -> Self {
        Self {
            cluster,
            drill,
            redactor: Redactor::new(cluster),
            names: HashMap::default(),
            services,
            finds_causes,
        }
    }

    /// Simulates an event. Also returns its variants, unless the cluster would not react to them.
    pub(in crate::drill) fn simulate(
        &mut self,
        event: &Event<'v>,
    ) -> (PlayedEvent, Vec<Event<'v>>) {
        let mut outcome = self.drill.simulate(event);
        if self.finds_causes {
            self.drill.find_causes(None, event, &mut outcome.harms);
            for other in &mut outcome.otherwise {
                let mut harms = std::mem::take(&mut other.harms);
                self.drill.find_causes(Some(other), event, &mut harms);
                other.harms = harms;
            }
        }
        if let (Some(services), Some((failing, ..))) = (self.services, event.failing_resource()) {
            services.remove_unaffected(failing, &mut outcome);
        }
        let played = self.convert(event, &outcome);
        outcome
            .variants
            .retain(|_| played.reaction == Reaction::Recovery);
        (played, outcome.variants)
    }

    fn convert(&mut self, event: &Event<'v>, outcome: &Outcome<'v>) -> PlayedEvent {
        let reaction = self.reaction(event, outcome);
        let mut played = reaction.clone();
        played.before = match event {
            Event::NodeReturns(node) => {
                let down = self.drill.placement_after(&Event::NodeFails(node));
                self.placement(&down.unwrap_or_default())
            }
            _ => self.placement(&outcome.before),
        };
        if played.reaction == Reaction::NothingInMaintenance {
            played.known = true;
            played.placement.clone_from(&played.before);
            return played;
        }

        match (&outcome.after, &outcome.doubt) {
            (Err(why), _) => {
                played.reason = Some(self.redactor.reason(why));
                played.never_settles = why.never_settles();
            }
            (Ok(after), None) => {
                played = self.with_outcome(
                    played,
                    after,
                    &outcome.restarts,
                    [&outcome.unforced, &outcome.migrated],
                    &outcome.harms,
                );
            }
            (Ok(after), Some(why)) => {
                let assumed = self.with_outcome(
                    played.clone(),
                    after,
                    &outcome.restarts,
                    [&outcome.unforced, &outcome.migrated],
                    &outcome.harms,
                );
                let others = outcome.otherwise.iter().map(|other| PlayedEvent {
                    before: self.placement(&other.before),
                    is_default: other.is_default,
                    condition: other.scores.as_ref().map(|it| self.redactor.message(it)),
                    ..self.with_outcome(
                        reaction.clone(),
                        &other.after,
                        &other.restarts,
                        [&other.unforced, &other.migrated],
                        &other.harms,
                    )
                });
                played.possible = std::iter::once(assumed).chain(others).collect();
                played.reason = Some(self.redactor.reason(why));
            }
        }

        for alternative in &outcome.alternatives {
            let targets = [
                (&mut played.alternatives, &alternative.others),
                (&mut played.stranded, &alternative.stranded),
                (&mut played.rescued, &alternative.rescued),
            ];

            for (all, of_this) in targets {
                all.push((
                    self.redactor.name(alternative.resource),
                    self.redactor.names(of_this),
                ));
            }
        }
        played
    }

    /// Returns the event with the cluster's immediate reaction, before any resource is placed.
    fn reaction(&self, event: &Event<'v>, outcome: &Outcome<'v>) -> PlayedEvent {
        let mut played = new_event(event, &self.redactor);
        played.is_at_once = outcome.is_at_once;
        if let Some((resource, _, node)) = event.failing_resource() {
            let mut instances = outcome.before.instances.iter();
            let failing = instances.find(|it| it.resource == resource && it.node == Some(node));
            let is_promoted = failing.is_some_and(|it| it.role == InstanceRole::Promoted);
            let machine = failing.and_then(|it| it.host).unwrap_or(node);
            let unmanaged = if is_in_maintenance(self.cluster, machine) {
                Some(Reaction::NothingInMaintenance)
            } else {
                unmanaged_reaction(self.cluster, resource)
            };
            if unmanaged == Some(Reaction::NothingInMaintenance) {
                played.reaction = Reaction::NothingInMaintenance;
                played.is_unnoticed = true;
                played.is_at_once = false;
                return played;
            }

            played.is_blocked = unmanaged.is_none() && failing.is_some_and(|it| it.is_blocked);
            let unmanaged = unmanaged.or(played.is_blocked.then_some(Reaction::Unmanaged));
            let unnoticed = unmonitored_reaction(self.cluster, resource, is_promoted)
                .filter(|_| played.event != EventKind::StartFailsOnce);
            played.reaction = match (unnoticed, outcome.is_left_alone, outcome.is_standby_forced) {
                (Some(nothing), ..) => nothing,
                (None, true, _) => Reaction::LeftAlone,
                (None, false, true) => Reaction::Standby,
                (None, false, false) => unmanaged.unwrap_or(Reaction::Recovery),
            };
            played.lost_remote = outcome
                .to_fence
                .filter(|it| *it != node)
                .map(|it| self.redactor.name(it));
            played.is_unnoticed = unnoticed.is_some();
            played.is_left_alone = outcome.is_left_alone;
        }
        played.not_fenced = outcome
            .to_fence
            .and_then(|it| not_fenced(self.cluster, self.drill, it));
        played.to_fence = outcome.to_fence.map(|node| self.redactor.name(node));
        played.fenced_by = self.redactor.names(&outcome.fenced_by);
        if let Event::NodeFails(node) = event
            && acts_without(self.drill, &[node]) == Some(false)
        {
            played.not_fenced = Some(NotFenced::NoQuorum);
            played.fenced_by.clear();
        }
        if let Event::HypervisorFails(host) = event {
            let guests = self.drill.lost_guests(host).into_iter().map(|guest| {
                let not_fenced = not_fenced(self.cluster, self.drill, guest.node);
                let not_fenced =
                    not_fenced.or(guest.needs_hypervisor.then_some(NotFenced::Impossible));
                Guest {
                    node: self.redactor.name(guest.node),
                    not_fenced: guest
                        .loses_quorum
                        .then_some(NotFenced::NoQuorum)
                        .or(not_fenced),
                }
            });
            played.guests = guests.collect();
        }
        played
    }

    /// Completes an event with one outcome.
    fn with_outcome(
        &mut self,
        mut played: PlayedEvent,
        after: &Placement<'v>,
        restarts: &[Restart<'v>],
        [unforced, migrated]: [&[&str]; 2],
        harms: &[Harm<'v>],
    ) -> PlayedEvent {
        played.known = true;
        played.placement = self.placement(after);
        let redactor = &self.redactor;
        // Pacemaker does not restart an unmanaged resource, so its dependents do not restart either.
        let restarts = if played.reaction == Reaction::Unmanaged {
            &[]
        } else {
            restarts
        };
        played.restarted = restarts
            .iter()
            .map(|it| redactor.name(it.resource))
            .collect();
        played.restarted.dedup();
        let host = |node: &'v str| {
            let instance = after.instances.iter().find(|it| it.node == Some(node));
            instance.and_then(|it| it.host).unwrap_or(node)
        };
        let restarts = restarts.iter().map(|restart| RestartedInstance {
            resource: redactor.name(restart.resource),
            node: redactor.name(host(restart.node)),
            via: restart.via.map(|it| redactor.name(it)),
            reason: restart.reason.as_ref().map(|it| redactor.message(it)),
        });
        played.restarts = restarts.collect();
        played.unforced = redactor.names(unforced);
        played.migrated = redactor.names(migrated);
        let harms = harms
            .iter()
            .filter(|_| played.reaction != Reaction::Unmanaged)
            .filter(|harm| harm.kind != HarmKind::MovesAgain || !migrated.contains(&harm.subject))
            .map(|harm| EventHarm {
                kind: harm.kind,
                subject: redactor.name(harm.subject),
                cause: harm.cause.map(|it| redactor.message(&it.to_string())),
                line: None,
                span: harm.span,
                because: because(self.cluster, harm, harms).map(|it| redactor.message(&it)),
                conditions: None,
                is_passed_on: lost_primary(self.cluster, harm, harms).is_some(),
                unset: match harm.cause {
                    Some(HarmCause::Unset(name)) if !harm.kind.is_outage() => Some(name),
                    _ => None,
                },
            });
        played.harms = harms.collect();
        played
    }

    fn placement(&mut self, of: &Placement<'v>) -> Vec<PlacedInstance> {
        placement(of, &self.redactor, &mut self.names)
    }
}

/// Describes the cause of a harm as a clause that starts with "because". `all` are the harms of the same result.
fn because<'h>(cluster: &Cluster<'_>, harm: &Harm<'h>, all: &[Harm<'h>]) -> Option<String> {
    // A colocation that only passes on an outage is not the mistake, so the clause points to its other resource.
    if let Some((id, needed)) = lost_primary(cluster, harm, all) {
        return Some(format!("because `{id}` requires {needed}"));
    }

    Some(match (harm.cause?, harm.kind) {
        (HarmCause::Setting("on-fail"), HarmKind::NodeFenced) => {
            "because of `on-fail=fence`".to_owned()
        }
        (HarmCause::Unset(name), _) => format!("because `{name}` is not set"),
        (HarmCause::NotInterleaved(clone), _) => format!("because `{clone}` lacks `interleave`"),
        (HarmCause::NoQuorum, _) => "because quorum is lost".to_owned(),
        (cause, _) => format!("because of {cause}"),
    })
}

/// Returns the colocation that causes an outage, and the resource that it requires, if that has an outage too.
fn lost_primary<'h>(
    cluster: &Cluster<'_>,
    harm: &Harm<'h>,
    all: &[Harm<'h>],
) -> Option<(&'h str, &'h str)> {
    let Some(HarmCause::Constraint(id)) = harm.cause.filter(|_| harm.kind.is_outage()) else {
        return None;
    };
    let colocation = cluster.cib.colocations().find(|it| it.id() == id)?;
    let primary = cluster.resource(colocation.with_rsc.as_ref()?.as_str())?;
    let needed = cluster.primitives_within(primary);
    let is_needed = |subject: &str| needed.iter().any(|it| it.id() == subject);
    let lost = all
        .iter()
        .find(|it| it.kind.is_outage() && is_needed(it.subject))?;
    (!is_needed(harm.subject)).then_some((id, lost.subject))
}

/// Converts an event of the model to a report entry without an outcome.
pub(in crate::drill) fn new_event(event: &Event<'_>, redactor: &Redactor<'_>) -> PlayedEvent {
    let (kind, subject) = match event {
        Event::NodeFails(node) => (EventKind::NodeFails, Some(node)),
        Event::NodeReturns(node) => (EventKind::NodeReturns, Some(node)),
        Event::NodeStandby(node) => (EventKind::NodeStandby, Some(node)),
        Event::ResourceFails { resource, .. } => (EventKind::ResourceFails, Some(resource)),
        Event::ResourceKeepsFailing { resource, .. } => {
            (EventKind::ResourceKeepsFailing, Some(resource))
        }
        Event::StartFailsOnce { resource, .. } => (EventKind::StartFailsOnce, Some(resource)),
        Event::HypervisorFails(host) => (EventKind::HypervisorFails, Some(host)),
        Event::Now => (EventKind::Now, None),
        _ => (EventKind::Start, None),
    };
    let failing = event.failing_resource();
    PlayedEvent {
        event: kind,
        subject: subject.map(|it| redactor.name(it)),
        instance: failing.and_then(|(_, instance, _)| instance),
        node: failing.map(|(.., node)| redactor.name(node)),
        known: false,
        reason: None,
        placement: Vec::new(),
        possible: Vec::new(),
        condition: None,
        is_default: false,
        before: Vec::new(),
        restarted: Vec::new(),
        restarts: Vec::new(),
        apart: Vec::new(),
        never_settles: false,
        unforced: Vec::new(),
        migrated: Vec::new(),
        alternatives: Vec::new(),
        stranded: Vec::new(),
        rescued: Vec::new(),
        fenced_by: Vec::new(),
        to_fence: None,
        fencing: Vec::new(),
        reaction: Reaction::Recovery,
        is_unnoticed: false,
        is_left_alone: false,
        is_blocked: false,
        is_at_once: false,
        not_fenced: None,
        lost_remote: None,
        guests: Vec::new(),
        harms: Vec::new(),
    }
}

/// Returns whether a node is in maintenance mode, so that no monitor runs there.
fn is_in_maintenance(cluster: &Cluster<'_>, node: &str) -> bool {
    let node = cluster.node(node);
    let setting = node.and_then(|node| cluster.recorded_attribute(node, "maintenance"));
    setting.is_some_and(|it| !it.conditional && Boolean::read(it.value.as_str()) == Ok(true))
}

/// Returns the reaction to the failure of a resource that is unmanaged or in maintenance. `None` for a managed
/// resource.
fn unmanaged_reaction(cluster: &Cluster<'_>, resource: &str) -> Option<Reaction> {
    match management(cluster, cluster.resource(resource)?) {
        Management::Unmanaged(ManagementSwitch::IsManaged, _) => Some(Reaction::Unmanaged),
        Management::Unmanaged(..) => Some(Reaction::NothingInMaintenance),
        Management::Managed | Management::Unknown => None,
    }
}

/// Returns the reaction if no monitor detects the failure. A monitor covers either the promoted instances or all
/// others.
fn unmonitored_reaction(
    cluster: &Cluster<'_>,
    resource: &str,
    is_promoted: bool,
) -> Option<Reaction> {
    let resource = cluster.resource(resource)?;
    // Pacemaker monitors the connection to a guest node.
    if cluster.meta_of(resource, "remote-node").is_some() {
        return None;
    }

    let operations = cluster.operations(cluster.resolved(resource)?);
    let monitors = operations.iter().filter(|it| it.is_recurring_monitor());
    let mut monitors = monitors.peekable();
    if monitors.peek().is_none() {
        return Some(Reaction::Nothing);
    }

    let is_for_it = |operation: &Operation<'_>| {
        // A monitor with an invalid role may be intended for this one.
        let is_unclear = operation.role.is_some() && operation.for_role().is_none();
        is_unclear || is_promoted == (operation.for_role() == Some(ModelRole::Promoted))
    };
    let is_noticed = monitors.any(|it| is_for_it(it));
    (!is_noticed).then_some(Reaction::NothingInRole)
}

fn not_fenced(cluster: &Cluster<'_>, drill: &Drill<'_, '_>, node: &str) -> Option<NotFenced> {
    match cluster.fencing_of(cluster.node(node)?).verdict {
        FencingVerdict::Disabled => Some(NotFenced::Disabled),
        FencingVerdict::Uncovered | FencingVerdict::OnlyByItself => Some(NotFenced::Impossible),
        _ => drill.manages_nothing().then_some(NotFenced::Unmanaged),
    }
}

pub(in crate::drill) fn placement<'v>(
    of: &Placement<'v>,
    redactor: &Redactor<'_>,
    names: &mut HashMap<&'v str, String>,
) -> Vec<PlacedInstance> {
    let mut name = |of: &'v str| names.entry(of).or_insert_with(|| redactor.name(of)).clone();
    let instances = of.instances.iter().map(|instance| PlacedInstance {
        resource: name(instance.resource),
        instance: instance.instance,
        node: instance.node.map(&mut name),
        host: instance.host.map(&mut name),
        is_blocked: instance.is_blocked,
        bundle: instance.bundle.map(&mut name),
        role: match instance.role {
            InstanceRole::Stopped => Role::Stopped,
            InstanceRole::Started => Role::Started,
            InstanceRole::Unpromoted => Role::Unpromoted,
            InstanceRole::Promoted => Role::Promoted,
        },
    });
    instances.collect()
}
