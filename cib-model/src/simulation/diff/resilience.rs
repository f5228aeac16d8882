//! Runs the drill's events before and after a change, and finds those with a better or worse outcome.

use std::collections::{BTreeMap, BTreeSet};

use super::causes::relations::Relations;
use super::reach::Reach;
use super::{Change, ChangeKind, DiffOptions, NotPredicted, recovery};
use crate::cluster::{Cluster, NodeKind};
use crate::simulation::drill::reconfigure::Reconfiguration;
use crate::simulation::drill::{
    self, Drill, Event, FailingOperation, HarmCause, HarmKind, InstanceRole, Placement,
};
use crate::text::hash::{HashMap, HashSet};
use crate::value::{Role, Score};

/// An event that is simulated with both configurations.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[non_exhaustive]
pub enum Scenario {
    /// This node fails.
    NodeFails(String),
    /// This node returns after a failure.
    NodeReturns(String),
    /// A resource fails, and cannot start on its node again.
    ResourceFails {
        /// The primitive.
        resource: String,
        /// The node of the instance, for a clone.
        node: Option<String>,
    },
    /// The whole cluster starts.
    ColdStart,
    /// This hypervisor fails, with all its guests.
    HypervisorFails(String),
    /// The monitor of this primitive fails again and again, although each start succeeds.
    ResourceKeepsFailing(String),
    /// One operation of a resource fails, and the cause then goes away.
    FailsOnce {
        /// The primitive.
        resource: String,
        /// The operation.
        operation: FailingOperation,
        /// The node of the instance, for a clone.
        node: Option<String>,
    },
    /// One start of this primitive fails.
    StartFailsOnce(String),
    /// A stop of this primitive fails.
    StopFails(String),
}

/// A bad outcome for one resource.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[non_exhaustive]
pub enum Harm {
    /// It runs nowhere.
    RunsNowhere,
    /// It runs, but no instance is promoted.
    NotPromoted,
    /// It runs apart from this resource, with which the old configuration colocates it.
    Separated(String),
    /// It moves to the node that returns, which interrupts it a second time.
    MovesBack,
    /// It is stopped, restarted or moved, although it does not depend on what failed.
    Interrupted,
    /// It restarts on the same node however often it fails.
    NeverMoves,
    /// It needs a cleanup by an administrator.
    NeedsCleanup,
    /// It is a healthy node or guest node, and is fenced.
    Fenced,
    /// It is a node that has failed with its hypervisor, and cannot be fenced.
    NotFenced,
    /// Pacemaker leaves it as it is after its failure, because `on-fail` is `block` or `ignore`.
    NotRecovered,
}

/// A bad outcome that only one of the two configurations has.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct EventChange {
    /// Whether the new configuration has it.
    pub is_worse: bool,
    /// The event.
    pub scenario: Scenario,
    /// The primitive that is affected, or the node for [`Harm::Fenced`] and [`Harm::NotFenced`].
    pub resource: String,
    /// The bad outcome.
    pub harm: Harm,
    /// The nodes on which the resource runs, or is promoted, with the other configuration.
    pub otherwise: Vec<String>,
    /// The way in which the resource avoids the harm with the other configuration.
    #[doc(hidden)]
    pub avoidance: Avoidance,
}

/// The way in which a resource avoids a harm with the other configuration.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Avoidance {
    /// It fails over to the node in [`EventChange::otherwise`].
    FailsOverThere,
    /// It fails over, but to the very node on which it starts out with the harmful configuration.
    FailsOver,
    /// Any other way, such as staying on its node, or having several instances.
    Other,
}

impl Avoidance {
    /// `harmed` and `spared` are the locations before the event. `after` is where the latter leads.
    fn new(scenario: &Scenario, id: &str, [harmed, spared, after]: [&Locations<'_>; 3]) -> Self {
        let nodes = [harmed, spared, after].map(|all| all.get(id).map(Vec::as_slice));
        let [Some([(harmed, _)]), Some([(spared, _)]), Some([(after, _)])] = nodes else {
            return Self::Other;
        };
        match scenario {
            Scenario::ColdStart | Scenario::NodeReturns(_) => Self::Other,
            Scenario::NodeFails(node) if node == harmed => Self::FailsOverThere,
            _ if after == spared => Self::Other,
            _ if after == harmed => Self::FailsOver,
            _ => Self::FailsOverThere,
        }
    }
}

/// The nodes of each running primitive, by its id in the new configuration, and whether it is promoted there.
type Locations<'v> = HashMap<&'v str, Vec<(&'v str, bool)>>;

/// One of the two configurations.
struct Side<'d, 'v, 'c> {
    drill: &'d Drill<'v, 'c>,
    /// The new ids of renamed primitives. Empty for the new configuration.
    renames: HashMap<&'v str, &'v str>,
}

/// The state that an event should preserve.
struct Expected<'v> {
    /// The managed services that run with both configurations, and whether they are promoted with both.
    services: BTreeMap<&'v str, bool>,
    /// The mandatory colocations of the old configuration: the dependent, the primary, and whether the primary must be promoted.
    pairs: Vec<(&'v str, &'v str, bool)>,
}

/// The comparison of all failures.
#[derive(Debug, Clone, Default)]
pub(super) struct Failures {
    pub(super) changed: Vec<EventChange>,
    /// The reason why some could not be compared.
    pub(super) unknown: Option<NotPredicted>,
}

/// Without `relations`, the failures of all resources are simulated.
pub(super) fn compare<'v>(
    reconfiguration: &Reconfiguration<'v, '_>,
    old: &'v Cluster<'_>,
    changes: &'v [Change],
    relations: Option<&Relations<'v>>,
    options: &DiffOptions,
) -> Failures {
    let renamed = changes.iter().filter(|it| it.kind == ChangeKind::Renamed);
    let before = Side {
        drill: &reconfiguration.before,
        renames: renamed
            .filter_map(|it| Some((it.old_id.as_deref()?, it.id.as_str())))
            .collect(),
    };
    let after = Side {
        drill: reconfiguration.latest(),
        renames: HashMap::default(),
    };
    let expected = Expected::new(old, &before, &after);

    let [was, is] = [&before, &after].map(|side| side.locations(&side.drill.initial_placement()));
    let moved = was
        .keys()
        .chain(is.keys())
        .filter(|id| was.get(*id) != is.get(*id));
    let reach = Reach::new(reconfiguration, relations, changes, moved.copied());

    let mut with_new_recovery = BTreeSet::new();
    if options.only_failover.is_none() {
        with_new_recovery =
            recovery::changed_resources([before.drill.cluster, after.drill.cluster], changes);
    }
    let mut old_events = before.events(&with_new_recovery);
    let mut new_events = after.events(&with_new_recovery);
    let changes_threshold = changes
        .iter()
        .any(|change| change.touches(&["migration-threshold"]));
    let hosts = comparable_hosts(old, after.drill);
    let is_reached = |id: &str, scenario: &Scenario, event: &Event<'v>| {
        reach.contains(id, old_events.get(scenario).unwrap_or(event), event)
    };
    new_events.retain(|scenario, event| match scenario {
        Scenario::NodeFails(_) => true,
        _ if options.only_failover.is_some() => false,
        Scenario::ResourceFails { resource, .. } => is_reached(resource, scenario, event),
        // Otherwise it differs only where the plain failure does.
        Scenario::ResourceKeepsFailing(id) => changes_threshold && is_reached(id, scenario, event),
        Scenario::HypervisorFails(host) => hosts.contains(&host.as_str()),
        Scenario::NodeReturns(_)
        | Scenario::ColdStart
        | Scenario::FailsOnce { .. }
        | Scenario::StartFailsOnce(_)
        | Scenario::StopFails(_) => true,
    });

    let mut pairs = Vec::new();
    for (scenario, new_event) in new_events {
        let old_event = match (old_events.remove(&scenario), &scenario) {
            (Some(event), _) => event,
            // Without live migration, none could fail.
            (
                None,
                Scenario::FailsOnce {
                    operation: FailingOperation::MigrateTo | FailingOperation::MigrateFrom,
                    ..
                },
            ) => Event::Now,
            (None, _) => continue,
        };
        let events =
            recovery::for_each_monitor([before.drill, after.drill], [old_event, new_event]);
        pairs.extend(events.into_iter().map(|events| (scenario.clone(), events)));
    }

    let comparison = Comparison {
        sides: [&before, &after],
        locations: [&was, &is],
        expected: &expected,
    };
    let mut found = Vec::new();
    let mut unknown = None;
    for (scenario, events) in pairs {
        match comparison.changed_outcomes(&scenario, &events) {
            Ok(outcomes) => found.extend(outcomes),
            Err(reason) => unknown = unknown.or(Some(reason)),
        }
    }
    if options.only_failover.is_none() {
        found.extend(blocked_stops(&before, &after, &expected));
    }
    Failures {
        changed: without_repetitions(found),
        unknown,
    }
}

/// The old and the new configuration, each with its locations before any event.
struct Comparison<'s, 'd, 'v, 'c> {
    sides: [&'s Side<'d, 'v, 'c>; 2],
    locations: [&'s Locations<'v>; 2],
    expected: &'s Expected<'v>,
}

impl<'v> Comparison<'_, '_, 'v, '_> {
    /// Simulates the old and the new event of a scenario, and returns the harms that only one of them has.
    fn changed_outcomes(
        &self,
        scenario: &Scenario,
        [old_event, new_event]: &[Event<'v>; 2],
    ) -> Result<Vec<EventChange>, NotPredicted> {
        let Self {
            sides: [before, after],
            locations: [was, is],
            expected,
        } = *self;
        let mut found = Vec::new();
        let (old_result, new_result) = match (
            before.result(old_event, expected),
            after.result(new_event, expected),
        ) {
            (Ok(old), Ok(new)) => (old, new),
            // A result without harm cannot be worse.
            (Err(_), Ok((_, harms))) if harms.is_empty() => return Ok(found),
            (_, Err(reason)) | (Err(reason), _) => return Err(reason),
        };
        if old_result.1 == new_result.1 {
            return Ok(found);
        }

        // The outcome can depend on the promotion scores that agents set. Report only what is true for all of them.
        let old_harms = before.possible_harms(old_event, expected);
        let new_harms = after.possible_harms(new_event, expected);
        for (is_worse, harms, other_harms, locations @ [.., other]) in [
            (true, &new_harms, &old_harms, [is, was, &old_result.0]),
            (false, &old_harms, &new_harms, [was, is, &new_result.0]),
        ] {
            let is_certain = |harm: &&(&str, Harm)| {
                harms.iter().all(|it| it.contains(*harm))
                    && !other_harms.iter().any(|it| it.contains(*harm))
            };
            for (resource, harm) in harms.iter().take(1).flatten().filter(is_certain) {
                let is_no_difference = match harm {
                    Harm::RunsNowhere | Harm::NotPromoted => other_harms
                        .iter()
                        .any(|harms| self.only_seems_to_run(resource, new_event, harms)),
                    // With a single node, the choice is between endless restarts and an outage.
                    Harm::NeverMoves => !other.contains_key(resource),
                    _ => false,
                };
                if is_no_difference {
                    continue;
                }

                let nodes = other.get(resource).into_iter().flatten();
                let needs_promotion = expected.services.get(resource) == Some(&true);
                let nodes = nodes.filter(|(_, is_promoted)| {
                    *is_promoted || !needs_promotion || *harm == Harm::RunsNowhere
                });
                found.push(EventChange {
                    is_worse,
                    scenario: scenario.clone(),
                    resource: (*resource).to_owned(),
                    harm: harm.clone(),
                    otherwise: nodes.map(|(node, _)| (*node).to_owned()).collect(),
                    avoidance: Avoidance::new(scenario, resource, locations),
                });
            }
        }
        Ok(found)
    }

    /// Returns whether a resource runs after an event with these harms only because the simulation stops short: it is left as it
    /// is, or its guest node is fenced, which clears a failure whose cause would last.
    fn only_seems_to_run(&self, id: &'v str, event: &Event<'v>, harms: &Harms<'v>) -> bool {
        let is_in_fenced_guest = match *event {
            Event::ResourceFails { node, .. } | Event::MonitorFails { node, .. } => {
                let known = self.sides[1].drill.cluster.node(node);
                known.is_some_and(|it| it.kind == NodeKind::Guest)
                    && harms.contains(&(node, Harm::Fenced))
            }
            _ => false,
        };
        is_in_fenced_guest || harms.contains(&(id, Harm::NotRecovered))
    }
}

/// Returns the services that only one side leaves as they are after a failed stop. The drill does not simulate that failure.
fn blocked_stops<'v>(
    before: &Side<'_, 'v, '_>,
    after: &Side<'_, 'v, '_>,
    expected: &Expected<'v>,
) -> Vec<EventChange> {
    let [old, new] = [before, after].map(|side| {
        let blocked = recovery::blocked_by_failed_stop(side.drill.cluster);
        blocked.map(|id| side.new_id(id)).collect::<BTreeSet<_>>()
    });
    let changed = old.symmetric_difference(&new);
    changed
        .filter(|id| expected.services.contains_key(*id))
        .map(|id| EventChange {
            is_worse: new.contains(id),
            scenario: Scenario::StopFails((*id).to_owned()),
            resource: (*id).to_owned(),
            harm: Harm::NotRecovered,
            otherwise: Vec::new(),
            avoidance: Avoidance::Other,
        })
        .collect()
}

/// Returns the hypervisors whose failure both sides can simulate. The first device of a node reveals its hypervisor, but
/// does not move the node there.
fn comparable_hosts<'v>(old: &'v Cluster<'_>, new: &Drill<'_, '_>) -> Vec<&'v str> {
    let hosts = old.hypervisors();
    let placed: BTreeSet<_> = hosts
        .iter()
        .flat_map(|host| &host.guests)
        .map(|guest| &*guest.name)
        .collect();
    let mut names: Vec<_> = hosts.iter().map(|hypervisor| hypervisor.host).collect();
    names.retain(|host| {
        new.lost_guests(host)
            .iter()
            .all(|guest| placed.contains(guest.node) || old.node(guest.node).is_none())
    });
    names
}

/// Removes the outcomes of a failed remote connection or hypervisor that the failure of a node has too, and those that several
/// operations of a resource share.
fn without_repetitions(mut found: Vec<EventChange>) -> Vec<EventChange> {
    let key = |node: &str, change: &EventChange| {
        (
            node.to_owned(),
            change.resource.clone(),
            change.harm.clone(),
        )
    };
    let mut of_nodes = HashSet::default();
    let mut of_any_node = HashSet::default();
    let mut of_monitors = HashSet::default();
    let mut of_resources = HashSet::default();
    // The failures of nodes come first.
    found.retain(|change| match &change.scenario {
        Scenario::NodeFails(node) => {
            of_nodes.insert(key(node, change));
            of_any_node.insert((
                change.is_worse,
                change.resource.clone(),
                change.harm.clone(),
            ));
            true
        }
        Scenario::ResourceFails { resource, .. } => {
            let key = key(resource, change);
            of_resources.insert((change.is_worse, key.clone()));
            !of_nodes.contains(&key)
                && of_monitors.insert((change.scenario.clone(), change.is_worse, key))
        }
        Scenario::FailsOnce { resource, .. } | Scenario::StartFailsOnce(resource) => {
            of_resources.insert((change.is_worse, key(resource, change)))
        }
        Scenario::HypervisorFails(_) => !of_any_node.contains(&(
            change.is_worse,
            change.resource.clone(),
            change.harm.clone(),
        )),
        _ => true,
    });
    found
}

type Harms<'v> = BTreeSet<(&'v str, Harm)>;

impl<'v> Side<'_, 'v, '_> {
    fn new_id(&self, id: &'v str) -> &'v str {
        self.renames.get(id).copied().unwrap_or(id)
    }

    /// Returns the events of the drill. Only the primitives `with_new_recovery` also fail once in each operation.
    fn events(&self, with_new_recovery: &BTreeSet<&str>) -> BTreeMap<Scenario, Event<'v>> {
        let mut events = Vec::new();
        for event in self.drill.events() {
            let scenario = match event {
                Event::Start => Scenario::ColdStart,
                Event::NodeFails(node) => Scenario::NodeFails(node.to_owned()),
                Event::NodeReturns(node) => Scenario::NodeReturns(node.to_owned()),
                Event::HypervisorFails(host) => Scenario::HypervisorFails(host.to_owned()),
                Event::ResourceFails {
                    resource,
                    instance,
                    node,
                } => {
                    let id = self.new_id(resource).to_owned();
                    events.push((
                        Scenario::ResourceKeepsFailing(id.clone()),
                        Event::ResourceKeepsFailing {
                            resource,
                            instance,
                            node,
                        },
                    ));
                    if with_new_recovery.contains(&*id) {
                        events.extend(self.single_failures(&event, (resource, instance, node)));
                    }
                    Scenario::ResourceFails {
                        resource: id,
                        node: self.drill.is_cloned(resource).then(|| node.to_owned()),
                    }
                }
                _ => continue,
            };
            events.push((scenario, event));
        }
        // Unlike after the failure of its connection, a remote node stays down.
        let remotes = self
            .drill
            .remote_nodes()
            .into_iter()
            .map(|node| (Scenario::NodeFails(node.to_owned()), Event::NodeFails(node)));
        events.into_iter().chain(remotes).collect()
    }

    /// Returns the events in which one operation fails once, for the instance that fails in `event`.
    fn single_failures(
        &self,
        event: &Event<'v>,
        (resource, instance, node): (&'v str, Option<u32>, &'v str),
    ) -> Vec<(Scenario, Event<'v>)> {
        let id = self.new_id(resource);
        let start = Event::StartFailsOnce {
            resource,
            instance,
            node,
        };
        let mut events = vec![(Scenario::StartFailsOnce(id.to_owned()), start)];
        for operation in self.drill.failing_operations(event) {
            // The promoted instance can be on another node in each configuration.
            let has_node = operation == FailingOperation::Monitor && self.drill.is_cloned(resource);
            let scenario = Scenario::FailsOnce {
                resource: id.to_owned(),
                operation,
                node: has_node.then(|| node.to_owned()),
            };
            events.push((
                scenario,
                Event::FailsOnce {
                    resource,
                    instance,
                    node,
                    operation,
                    interval: None,
                },
            ));
        }
        events
    }

    fn locations(&self, placement: &Placement<'v>) -> Locations<'v> {
        let mut locations = Locations::default();
        locations.reserve(placement.instances.len());
        for instance in &placement.instances {
            if let Some(node) = instance.host.or(instance.node) {
                let nodes = locations.entry(self.new_id(instance.resource)).or_default();
                nodes.push((node, instance.role == InstanceRole::Promoted));
            }
        }
        locations
    }

    /// Returns the outcome of an event with the assumed promotion scores.
    fn result(
        &self,
        event: &Event<'v>,
        expected: &Expected<'v>,
    ) -> Result<(Locations<'v>, Harms<'v>), NotPredicted> {
        let (after, harms) = self.drill.assumed_result(event)?;
        let locations = self.locations(&after);
        let harms = self.harms(event, &locations, &harms, expected);
        Ok((locations, harms))
    }

    /// Returns the harms of an event for each set of promotion scores that leads to another outcome.
    fn possible_harms(&self, event: &Event<'v>, expected: &Expected<'v>) -> Vec<Harms<'v>> {
        let outcome = self.drill.simulate(event);
        let assumed = outcome.after.iter().map(|after| (after, &outcome.harms));
        let results = assumed.chain(outcome.otherwise.iter().map(|it| (&it.after, &it.harms)));
        results
            .map(|(after, harms)| self.harms(event, &self.locations(after), harms, expected))
            .collect()
    }

    /// Selects the drill's harms that both configurations can be compared by, and adds the separated resources.
    fn harms(
        &self,
        event: &Event<'v>,
        locations: &Locations<'v>,
        harms: &[drill::Harm<'v>],
        expected: &Expected<'v>,
    ) -> Harms<'v> {
        // What stays down when a node returns is already reported for its failure.
        let is_return = matches!(event, Event::NodeReturns(_));
        let harms = harms.iter().filter_map(|harm| {
            let id = self.new_id(harm.subject);
            // Without stickiness, any change of the load decides which resources move.
            let is_balancing = matches!(
                harm.cause,
                Some(
                    HarmCause::Unset("resource-stickiness")
                        | HarmCause::Setting("resource-stickiness")
                )
            );
            let harm = match (harm.kind, expected.services.get(id)) {
                (HarmKind::NodeFenced, _) => Harm::Fenced,
                (HarmKind::RunsNowhere, Some(_)) if !is_return => Harm::RunsNowhere,
                (HarmKind::NotPromoted, Some(true)) if !is_return => Harm::NotPromoted,
                (HarmKind::MovesAgain, Some(_)) => Harm::MovesBack,
                (HarmKind::Interrupted, Some(_)) if !is_balancing => Harm::Interrupted,
                (HarmKind::NeverMoves, Some(_)) => Harm::NeverMoves,
                (HarmKind::NeedsCleanup, Some(_)) if locations.contains_key(id) => {
                    Harm::NeedsCleanup
                }
                _ => return None,
            };
            Some((id, harm))
        });
        let separations = (!is_return).then(|| expected.separations(locations));
        let mut harms: Harms<'v> = harms.chain(separations.unwrap_or_default()).collect();

        if let Some((id, ..)) = event.failing_resource()
            && self.drill.leaves_failed(event)
            && expected.services.contains_key(self.new_id(id))
        {
            harms.remove(&(self.new_id(id), Harm::NeedsCleanup));
            harms.insert((self.new_id(id), Harm::NotRecovered));
        }

        match event {
            // The other harms are the price of a failover, or of a second attempt.
            Event::ResourceKeepsFailing { .. } => {
                harms.retain(|(_, harm)| *harm == Harm::NeverMoves);
            }
            Event::FailsOnce { .. } | Event::StartFailsOnce { .. } => {
                harms.retain(|(_, harm)| {
                    !matches!(
                        harm,
                        Harm::Interrupted | Harm::MovesBack | Harm::Separated(_)
                    )
                });
            }
            // The simulation assumes that fencing works.
            Event::HypervisorFails(host) => {
                for guest in self.drill.lost_guests(host) {
                    if guest.needs_hypervisor || guest.loses_quorum {
                        harms.insert((guest.node, Harm::NotFenced));
                    }
                }
            }
            _ => {}
        }
        harms
    }
}

impl<'v> Expected<'v> {
    fn new(cluster: &'v Cluster<'_>, before: &Side<'_, 'v, '_>, after: &Side<'_, 'v, '_>) -> Self {
        let current = |side: &Side<'_, 'v, '_>| side.locations(&side.drill.initial_placement());
        let old = current(before);
        let new = current(after);
        let is_promoted =
            |nodes: &[(&str, bool)]| nodes.iter().any(|(_, is_promoted)| *is_promoted);
        // A fence device is usually banned from its target, and need not run to be used.
        let services = cluster
            .primitives()
            .iter()
            .filter(|it| it.class() != "stonith");
        let services = services.filter_map(|primitive| {
            let id = before.new_id(primitive.id());
            let old = old.get(id)?;
            let new = new.get(id)?;
            // The cluster does not react to the failure of an unmanaged resource, which then only seems to keep running.
            let is_managed = before.drill.manages(primitive.id()) && after.drill.manages(id);
            is_managed.then(|| (id, is_promoted(old) && is_promoted(new)))
        });

        let first = |resource| Some(before.new_id(cluster.first_primitive(resource)?.id()));
        let mut pairs = Vec::new();
        for pair in cluster.colocated_pairs() {
            if pair.score == Some(Score::INFINITY)
                && pair.is_about_nodes()
                && !pair.dependent.resource.is_clone()
            {
                let ends = first(pair.dependent.resource).zip(first(pair.primary.resource));
                pairs.extend(ends.map(|(dependent, primary)| {
                    (
                        dependent,
                        primary,
                        pair.primary.role == Some(Role::Promoted),
                    )
                }));
            }
        }

        for group in cluster.resources().iter().filter(|it| it.is_group()) {
            let members: Vec<_> = cluster
                .members_of(group)
                .map(|it| before.new_id(it.id()))
                .collect();
            pairs.extend(members.windows(2).map(|pair| (pair[1], pair[0], false)));
        }

        Self {
            services: services.collect(),
            pairs,
        }
    }

    fn separations(&self, locations: &Locations<'v>) -> Harms<'v> {
        let mut harms = Harms::new();
        for (dependent, primary, needs_promotion) in &self.pairs {
            let (Some(nodes), Some(primary_nodes)) =
                (locations.get(dependent), locations.get(primary))
            else {
                continue;
            };

            let has_primary = |node: &str| {
                primary_nodes
                    .iter()
                    .any(|it| it.0 == node && (it.1 || !needs_promotion))
            };
            if self.services.contains_key(dependent)
                && !nodes.iter().all(|(node, _)| has_primary(node))
            {
                harms.insert((dependent, Harm::Separated((*primary).to_owned())));
            }
        }
        harms
    }
}
