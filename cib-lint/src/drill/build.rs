//! Builds the drill report by simulating events.

mod conditions;
mod fencing;
mod replicas;
pub(super) mod scores;
mod separations;
mod stage;
mod unaffected;

use cib_model::Cluster;
use cib_model::analysis;
use cib_model::cluster::{ClusterResource, NodeKind, ResourceElement};
use cib_model::drill::{Drill, Event, NotKnown};
use cib_model::input::{Companions, HostFiles};
use cib_model::internal::{
    Judgement, acts_without, assumes_votes, assumption, hides_node_attributes,
};
use cib_model::secrets::Secrets;
use cib_model::value::DateTime;
use cib_model::value::{Boolean, Scalar as _};
use foldhash::{HashMap, HashSet};
use stage::{EventSimulator, new_event, placement};
use unaffected::ServiceIndex;

use super::pending::Pending;
use super::{
    Assumed, AssumedQuorum, Conditions, DrillReport, EventKind, PlacedInstance, PlayedEvent,
    Service, UnknownEvent, query,
};
use crate::linter::Config;
use crate::linter::core_checks::verdict::FencingFindings;
use crate::linter::project::Project;
use crate::linter::threads;
use crate::report::not_checked::NotChecked;

/// The work budget for simulating events, which takes a few seconds. See [`event_cost`].
const MAX_WORK: usize = 50_000_000;
/// The maximum amount of work up to which the causes that need further simulations are searched.
const MAX_EXPLAINED_WORK: usize = MAX_WORK / 100;
/// The minimum amount of work that justifies starting threads.
const MIN_PARALLEL_WORK: usize = 5_000;
const TOO_LARGE: &str =
    "the cluster is too large to try every event; `cib-lint drill --event` tries one";

/// How much of each event's placements a report keeps.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Placements {
    Complete,
    /// For a resource failure, only the services that it affects. This is enough for the table.
    #[cfg(feature = "cli")]
    Affected,
}

/// Without a time, what depends on a date rule is not known.
fn drill_at<'v, 'c>(cluster: &'v Cluster<'c>, now: Option<DateTime>) -> Drill<'v, 'c> {
    match now {
        Some(now) => Drill::at(cluster, now, 0),
        None => Drill::new(cluster),
    }
}

impl DrillReport {
    /// Simulates every event. Returns `None` if the document lacks the nodes, resources or constraints.
    ///
    /// This does not see the files of libvirt or of the nodes. [`of_project`](Self::of_project) gives the command's answer.
    pub fn new(cluster: &Cluster<'_>) -> Option<Self> {
        let mut report = Self::with_placements(cluster, Placements::Complete, None)?;
        let (companions, config) = (Companions::default(), Config::for_saved_cib(None));
        let findings = FencingFindings::new(cluster, &companions, HostFiles::NONE, &config);
        report.add_verdicts(&findings.verdicts);
        Some(report)
    }

    /// Simulates every event, as `cib-lint drill` does. Returns `None` if the CIB lacks the nodes, resources or constraints.
    pub fn of_project(project: &Project<'_>) -> Option<Self> {
        let report = Self::with_placements(project.cluster, Placements::Complete, None)?;
        Some(report.with_files(project))
    }

    /// Like [`new`](Self::new), but leaves the verdicts to [`with_files`](Self::with_files), and can leave out what only the JSON
    /// format shows.
    pub(crate) fn with_placements(
        cluster: &Cluster<'_>,
        placements: Placements,
        now: Option<DateTime>,
    ) -> Option<Self> {
        let drill = drill_at(cluster, now);
        let mut report = Self::empty(cluster)?;
        let events = report.events(cluster, &drill);
        let mut report = report.simulate((cluster, now), &drill, &events, Some(placements));
        report.unstarted = report.explain_unstarted(cluster, &drill);
        Some(report)
    }

    /// Like [`of_project`](Self::of_project), but also returns `None` beyond the budget of a report, which `clusters` clusters share.
    #[cfg(feature = "cli")]
    pub(crate) fn within_budget(project: &Project<'_>, clusters: usize) -> Option<Self> {
        let cluster = project.cluster;
        let report = Self::empty(cluster)?;
        let nodes = report.nodes.len();
        let instances = report
            .services
            .iter()
            .map(|it| it.resources.len() * if it.is_clone { nodes } else { 1 });
        let events = 3 * nodes + instances.sum::<usize>();
        let repetitions = event_cost(cluster, nodes) / (nodes * cluster.primitives().len()).max(1);
        let events = events
            .saturating_mul(repetitions)
            .saturating_mul(clusters.max(1));
        if !project.config.drill && !cib_model::internal::Budget::admits_events(cluster, events) {
            log::debug!("limit: the drill is too large to accompany the report");
            return None;
        }
        Self::of_project(project)
    }

    /// Simulates the events that match a query such as `node web1 fails`.
    ///
    /// The report includes the scores that place `resource` after the first event; without a resource, those of all
    /// resources that the event moves. Returns `None` like [`new`](Self::new).
    pub fn asked(
        project: &Project<'_>,
        event: &str,
        resource: Option<&str>,
    ) -> Result<Option<Self>, UnknownEvent> {
        let report = Self::asked_at(project.cluster, event, resource, None)?;
        Ok(report.map(|report| report.with_files(project)))
    }

    pub(crate) fn asked_at(
        cluster: &Cluster<'_>,
        event: &str,
        resource: Option<&str>,
        now: Option<DateTime>,
    ) -> Result<Option<Self>, UnknownEvent> {
        let Some(mut report) = Self::empty(cluster) else {
            return Ok(None);
        };

        let drill = drill_at(cluster, now);
        let events = report.events(cluster, &drill);
        let service = |name| {
            report
                .service(name)
                .ok_or_else(|| report.unknown_name(name))
        };
        let resource = match resource {
            Some(name) => Some(service(name)?.resolve_name(name).to_owned()),
            None => None,
        };
        if cluster.bundles().next().is_some() {
            // A query names the host of a container, which only the placement shows.
            let now = drill.placement_after(&Event::Now).unwrap_or_default();
            report.running = placement(&now, &Redactor::new(cluster), &mut HashMap::default());
        }
        let events = query::matching_events(&report, &events, event)
            .map_err(|error| error.with_hypervisors(cluster))?;
        let mut report = report.simulate((cluster, now), &drill, &events, None);
        let resources = match resource {
            Some(resource) => vec![resource],
            None => report.affected_services(),
        };
        if let (Some(event), Some(played)) = (events.first(), report.events.first()) {
            report.scores = report.explain_placements(
                resources,
                usize::MAX,
                cluster,
                &drill,
                (event, played.likely_outcome()),
            );
        }
        Ok(Some(report))
    }

    /// Adds the line of each harm's cause, and judges the fencing with the related files too.
    ///
    /// `project` must be the one that the report is about.
    #[must_use]
    pub(crate) fn with_files(mut self, project: &Project<'_>) -> Self {
        self.is_read_in_part = project.unread.iter().any(NotChecked::leaves_cluster_open)
            || project.cluster.is_filtered();
        self.other_cib.clone_from(&project.config.other_cib);
        self.add_verdicts(&FencingFindings::of_project(project).verdicts);

        for event in &mut self.events {
            let possible = event.possible.iter_mut().flat_map(|it| &mut it.harms);
            for harm in event.harms.iter_mut().chain(possible) {
                harm.line = harm.span.and_then(|span| project.line(span));
            }
        }
        self
    }

    /// Creates a report without events.
    fn empty(cluster: &Cluster<'_>) -> Option<Self> {
        let is_complete = cluster.knows_resources() && cluster.knows_constraints();
        if !is_complete && !cluster.is_filtered() {
            return None;
        }

        let members = cluster.members()?;
        let redactor = Redactor::new(cluster);
        let name = cluster.option("cluster-name");
        let confined = analysis::confined_services(cluster).into_iter();
        let disabled = cluster
            .primitives()
            .iter()
            .filter(|it| cluster.is_stopped(it).is_some());
        Some(Self {
            cluster: name.map(|it| redactor.name(it.value.as_str())),
            nodes: members
                .iter()
                .map(|node| redactor.name(&node.name))
                .collect(),
            remote_nodes: remote_nodes(cluster).map(|it| redactor.name(it)).collect(),
            services: services(cluster, &redactor),
            disabled: disabled.map(|it| redactor.name(it.id())).collect(),
            lacks_fencing: cluster.lacks_fencing(),
            is_fencing_disabled: cluster.fencing_enabled() == Some(false),
            idle_by: blocking_option(cluster).map(str::to_owned),
            has_status: !cluster.node_statuses().is_empty(),
            is_read_in_part: false,
            other_cib: None,
            pacemaker: cluster.version.to_string(),
            conditions: Conditions::default(),
            pending: Pending::default(),
            running: Vec::new(),
            found: Vec::new(),
            assumed: Assumed::default(),
            doubt: None,
            unsettled: None,
            confined: confined
                .map(|confined| {
                    (
                        redactor.name(cluster.outermost(confined.service).id()),
                        redactor.name(&confined.node.name),
                    )
                })
                .collect(),
            events: Vec::new(),
            unstarted: Vec::new(),
            scores: Vec::new(),
        })
    }

    /// Lists the events to simulate. If the current placement is unknown, as while a node is joining, the node
    /// failures are still listed, and the reason is recorded.
    fn events<'v>(&mut self, cluster: &'v Cluster<'_>, drill: &Drill<'v, '_>) -> Vec<Event<'v>> {
        let mut events = drill.events();
        if events.len() > 1 || drill.placement_after(&Event::Start).is_err() {
            return events;
        }
        let members = cluster.members().unwrap_or_default().into_iter();
        events.extend(members.map(|node| Event::NodeFails(&node.name)));
        let doubt = events
            .get(1)
            .and_then(|event| drill.placement_after(event).err());
        self.doubt = doubt.map(|why| Redactor::new(cluster).reason(&why));
        events
    }

    /// Simulates the events. `overview` is `None` if the user has selected them, and otherwise adds their variants.
    fn simulate<'v>(
        mut self,
        (cluster, now): (&'v Cluster<'_>, Option<DateTime>),
        drill: &Drill<'v, '_>,
        events: &[Event<'v>],
        overview: Option<Placements>,
    ) -> Self {
        let work_per_event = event_cost(cluster, self.nodes.len());
        let budget = (MAX_WORK / work_per_event).max(4);
        let (possible, others) = events.split_at(events.len().min(budget));
        if !others.is_empty() {
            log::debug!("limit: the cluster is too large to simulate all events");
        }

        let threads = match possible.len() * work_per_event {
            MIN_PARALLEL_WORK.. => threads::available(),
            _ => 1,
        };
        let services = overview
            .filter(|it| *it != Placements::Complete)
            .map(|_| ServiceIndex::new(cluster, &self.services));
        let finds_causes =
            events.len() == 1 || possible.len() * work_per_event <= MAX_EXPLAINED_WORK;
        if !finds_causes {
            log::debug!("limit: the cluster is too large to explain all events");
        }

        let simulate_all = |events: &[Event<'v>]| -> (Vec<_>, Vec<_>) {
            let played = threads::map(threads, events, || {
                let mut simulator =
                    EventSimulator::new(cluster, drill, services.as_ref(), finds_causes);
                move |event| simulator.simulate(event)
            });
            played.into_iter().unzip()
        };
        let (mut played, variants) = simulate_all(possible);
        let redactor = Redactor::new(cluster);
        played.extend(others.iter().map(|event| PlayedEvent {
            reason: Some(TOO_LARGE.to_owned()),
            ..new_event(event, &redactor)
        }));
        let variants = overview.map_or_else(Vec::new, |_| variants.concat());
        played.extend(simulate_all(&variants).0);
        separations::add(cluster, &redactor, &mut played);
        self.events = played;
        let all = [events, &variants].concat();
        self.add_conditions((cluster, now), drill, &all, budget - possible.len());
        let judgement = Judgement::new(drill).ok();
        if let Some(judgement) = &judgement {
            replicas::add_causes(&mut self.events, cluster, judgement);
            if self.has_status {
                self.pending = Pending::new(judgement, &redactor);
            }
        }
        self.assumed = Assumed {
            node_attributes: hides_node_attributes(cluster.parsed()),
            sets: assumption(cluster.parsed()),
            quorum: assumed_quorum(drill, events),
            promotion_scores: judgement.is_some_and(|it| it.assumes_promotion_scores()),
        };
        self.running = self.running(drill, events, &redactor);
        let found = drill.found().unwrap_or_default();
        self.found = placement(&found, &redactor, &mut HashMap::default());
        let is_idle = self.found.iter().all(|it| it.node.is_none());
        if is_idle || self.is_same_placement(&self.found, &self.running) {
            self.found.clear();
        } else if self.running.is_empty() {
            let why = drill.placement_after(&Event::Now).err();
            self.unsettled = why.map(|why| redactor.reason(&why));
        }
        self
    }

    /// Returns the placement before any event.
    fn running<'v>(
        &self,
        drill: &Drill<'v, '_>,
        events: &[Event<'v>],
        redactor: &Redactor<'_>,
    ) -> Vec<PlacedInstance> {
        let mut played = self.events.iter();
        let first =
            played.find(|it| !matches!(it.event, EventKind::Start | EventKind::NodeReturns));
        if let Some(first) = first {
            return first.before.clone();
        }
        let Some(Event::NodeReturns(node)) = events.first() else {
            return Vec::new();
        };
        let failure = drill.simulate(&Event::NodeFails(node));
        placement(&failure.before, redactor, &mut HashMap::default())
    }
}

/// Estimates the cost of one event: about the number of nodes times the number of primitives. With promotable clones,
/// the event is repeated with other scores, and each decision costs as much as many more nodes.
fn event_cost(cluster: &Cluster<'_>, nodes: usize) -> usize {
    let mut resources = cluster.resources().iter();
    let promotes = resources.any(|it| cluster.is_promotable(it) == Some(true));
    let each = if promotes { 3 * nodes + 50 } else { nodes };
    (cluster.primitives().len() * each).max(1)
}

/// Returns the cluster option that keeps the cluster from starting anything.
fn blocking_option(cluster: &Cluster<'_>) -> Option<&'static str> {
    let mut options = ["maintenance-mode", "stop-all-resources"].into_iter();
    options.find(|name| {
        let value = cluster.option(name);
        value.is_some_and(|it| Boolean::read(it.value.as_str()) == Ok(true))
    })
}

/// Redacts secrets from names and messages. A user who mixes up two attributes can have a password as a name.
pub(super) struct Redactor<'s> {
    secrets: Secrets<'s>,
}

impl<'s> Redactor<'s> {
    pub(super) fn new(cluster: &Cluster<'s>) -> Self {
        Self {
            secrets: cluster.secrets(),
        }
    }

    pub(super) fn name(&self, text: &str) -> String {
        let mut text = text.to_owned();
        self.secrets.hide_in_value(&mut text);
        text
    }

    pub(super) fn names(&self, texts: &[&str]) -> Vec<String> {
        texts.iter().map(|it| self.name(it)).collect()
    }

    pub(super) fn message(&self, text: &str) -> String {
        let mut text = text.to_owned();
        self.secrets.hide_in_message(&mut text);
        text
    }

    pub(super) fn reason(&self, reason: &NotKnown<'_>) -> String {
        self.message(&reason.reason)
    }
}

/// Returns the names of the remote and guest nodes, without those of bundles.
fn remote_nodes<'v>(cluster: &'v Cluster<'_>) -> impl Iterator<Item = &'v str> {
    let replicas = cluster
        .bundles()
        .filter_map(|(it, _)| cluster.replicas_of(it));
    let bundled: HashSet<_> = replicas
        .flatten()
        .filter_map(|it| it.node.as_deref())
        .collect();
    let nodes = cluster
        .nodes()
        .unwrap_or_default()
        .iter()
        .filter(|it| matches!(it.kind, NodeKind::Remote | NodeKind::Guest));
    nodes
        .map(|it| &*it.name)
        .filter(move |it| !bundled.contains(it))
}

/// Returns the top-level primitives and groups of the document.
fn services(cluster: &Cluster<'_>, redactor: &Redactor<'_>) -> Vec<Service> {
    let outermost = cluster
        .resources()
        .iter()
        .filter(|it| cluster.container_of(it).is_none());
    let services = outermost.map(|top| {
        let mut named: &ClusterResource<'_> = top;
        let mut containers = Vec::new();
        while !matches!(
            named.element,
            ResourceElement::Primitive(_) | ResourceElement::Group(_)
        ) {
            let Some(inner) = cluster.members_of(named).next() else {
                break;
            };
            containers.push(redactor.name(named.id()));
            named = inner;
        }

        let primitives = cluster.primitives_within(named);
        let replicas = cluster.replicas_of(named).unwrap_or_default().iter();
        // A bundle without a primitive is like a clone of its containers.
        containers.extend(replicas.map(|it| redactor.name(&it.container)));
        let bundle = matches!(named.element, ResourceElement::Bundle(_)).then(|| named.id());
        let resources = primitives.iter().map(|it| it.id()).chain(bundle);
        let is_device = |resource: &&ClusterResource<'_>| {
            let primitive = cluster.resolved(resource);
            primitive.is_some_and(|it| it.class() == "stonith")
        };
        Service {
            name: redactor.name(named.id()),
            is_fence_device: !primitives.is_empty() && primitives.iter().all(is_device),
            resources: resources.map(|it| redactor.name(it)).collect(),
            is_clone: !containers.is_empty(),
            containers,
        }
    });
    services.collect()
}

/// Returns what the simulation of these events assumes about the votes.
fn assumed_quorum(drill: &Drill<'_, '_>, events: &[Event<'_>]) -> Option<AssumedQuorum> {
    if !assumes_votes(drill) {
        return acts_without(drill, &[])
            .is_none()
            .then_some(AssumedQuorum::Holds);
    }

    for event in events {
        if let Event::HypervisorFails(host) = event {
            let guests = drill.lost_guests(host);
            let names: Vec<_> = guests.iter().map(|guest| guest.node).collect();
            if acts_without(drill, &names).is_none() {
                return Some(AssumedQuorum::EqualVotesAndTie);
            }
        }
    }
    Some(AssumedQuorum::EqualVotes)
}
