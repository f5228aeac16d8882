//! The report from the drill of a cluster.

pub(super) mod scores;
mod stage;

use cib_model::Cluster;
use cib_model::cluster::{ClusterResource, ResourceElement};
use cib_model::drill::{Drill, Event, NotKnown};
use cib_model::secrets::Secrets;
use cib_model::value::{Boolean, Scalar as _};
use foldhash::HashMap;
use stage::{Stage, placement, subject};

use super::table::rows;
use super::{DrillReport, EventKind, PlacedInstance, PlayedEvent, Service, UnknownEvent, query};
use crate::linter::threads;

/// Events are played up to this much work, which takes a few seconds.
const MOST_WORK: usize = 50_000_000;
/// Less than this takes less time than threads take to start.
const WORTH_THREADS: usize = 5_000;
const TOO_LARGE: &str = "the cluster is too large to try every event; `--event` tries one";

impl DrillReport {
    /// What follows each event. None if the document does not have the nodes, resources and constraints.
    pub fn new(cluster: &Cluster<'_>) -> Option<Self> {
        let drill = Drill::new(cluster);
        let mut report = Self::empty(cluster)?;
        let events = report.events(cluster, &drill);
        let mut report = report.play(cluster, &drill, &events);
        report.unstarted = report.scores_of_unstarted(cluster, &drill);
        Some(report)
    }

    /// What follows the events that are meant, such as `node web1 fails`, with the scores that decide where a resource runs after
    /// the first of them; without a resource, those of all that it moves. None as for [`new`](Self::new).
    pub fn asked(
        cluster: &Cluster<'_>,
        event: &str,
        resource: Option<&str>,
    ) -> Result<Option<Self>, UnknownEvent> {
        let Some(mut report) = Self::empty(cluster) else {
            return Ok(None);
        };
        let drill = Drill::new(cluster);
        let events = report.events(cluster, &drill);
        let service = |name| {
            report
                .service(name)
                .ok_or_else(|| report.unknown_name(name))
        };
        let resource = match resource {
            Some(name) => Some(service(name)?.meant(name).to_owned()),
            None => None,
        };
        let events = query::meant(&report, &events, event)?;
        let mut report = report.play(cluster, &drill, &events);
        let resources = match resource {
            Some(resource) => vec![resource],
            None => report.changed(),
        };
        if let (Some(event), Some(played)) = (events.first(), report.events.first()) {
            report.scores = report.scores_of(
                resources,
                usize::MAX,
                cluster,
                &drill,
                (event, played.likely()),
            );
        }
        Ok(Some(report))
    }

    /// The report without events.
    fn empty(cluster: &Cluster<'_>) -> Option<Self> {
        if !cluster.knows_resources() || !cluster.knows_constraints() {
            return None;
        }
        let members = cluster.members()?;
        let hidden = Hidden::new(cluster);
        let name = cluster.option("cluster-name");
        let disabled = cluster.primitives().iter();
        let disabled = disabled.filter(|it| cluster.is_stopped(it).is_some());
        Some(Self {
            cluster: name.map(|it| hidden.name(it.value.as_str())),
            nodes: members.iter().map(|node| hidden.name(&node.name)).collect(),
            services: services(cluster, &hidden),
            disabled: disabled.map(|it| hidden.name(it.id())).collect(),
            lacks_fencing: cluster.lacks_fencing(),
            idle_by: idle_by(cluster).map(str::to_owned),
            running: Vec::new(),
            found: Vec::new(),
            doubt: None,
            unsettled: None,
            events: Vec::new(),
            unstarted: Vec::new(),
            scores: Vec::new(),
        })
    }

    /// What can happen. Where it is not known what runs now, as after a failure that the cluster is not done with, every node can
    /// still fail, with that reason.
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
        self.doubt = doubt.map(|why| Hidden::new(cluster).reason(&why));
        events
    }

    fn play<'v>(
        mut self,
        cluster: &'v Cluster<'_>,
        drill: &Drill<'v, '_>,
        events: &[Event<'v>],
    ) -> Self {
        let work = work_of_event(cluster, self.nodes.len());
        let (possible, others) = events.split_at(events.len().min((MOST_WORK / work).max(4)));
        let threads = match possible.len() * work {
            WORTH_THREADS.. => threads::available(),
            _ => 1,
        };
        let mut played = threads::each(threads, possible, || {
            let mut stage = Stage::new(cluster, drill);
            move |event| stage.play(event)
        });
        let hidden = Hidden::new(cluster);
        played.extend(others.iter().map(|event| PlayedEvent {
            reason: Some(TOO_LARGE.to_owned()),
            ..subject(event, &hidden)
        }));
        self.events = played;
        self.running = self.running(drill, events, &hidden);
        let found = drill.found().unwrap_or_default();
        self.found = placement(&found, &hidden, &mut HashMap::default());
        let is_idle = self.found.iter().all(|it| it.node.is_none());
        if is_idle || rows::are_same(&self, &self.found, &self.running) {
            self.found.clear();
        } else if self.running.is_empty() {
            let why = drill.placement_after(&Event::Now).err();
            self.unsettled = why.map(|why| hidden.reason(&why));
        }
        self
    }

    /// What runs before anything happens.
    fn running<'v>(
        &self,
        drill: &Drill<'v, '_>,
        events: &[Event<'v>],
        hidden: &Hidden<'_>,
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
        let failure = drill.play(&Event::NodeFails(node));
        placement(&failure.before, hidden, &mut HashMap::default())
    }
}

/// An event costs about as much as there are pairs of a node and a primitive. With promotable clones it is played again with other
/// scores, and each decision takes as long as for many more nodes.
fn work_of_event(cluster: &Cluster<'_>, nodes: usize) -> usize {
    let mut resources = cluster.resources().iter();
    let promotes = resources.any(|it| cluster.is_promotable(it) == Some(true));
    let each = if promotes { 3 * nodes + 50 } else { nodes };
    (cluster.primitives().len() * each).max(1)
}

/// The option that keeps the cluster from starting anything.
fn idle_by(cluster: &Cluster<'_>) -> Option<&'static str> {
    let mut options = ["maintenance-mode", "stop-all-resources"].into_iter();
    options.find(|name| {
        let value = cluster.option(name);
        value.is_some_and(|it| Boolean::read(it.value.as_str()) == Ok(true))
    })
}

/// Names without secrets: whoever mixes up two attributes has a password among them.
pub(super) struct Hidden<'s> {
    secrets: Secrets<'s>,
}

impl<'s> Hidden<'s> {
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

    pub(super) fn words(&self, text: &str) -> String {
        let mut text = text.to_owned();
        self.secrets.hide_in_message(&mut text);
        text
    }

    pub(super) fn reason(&self, reason: &NotKnown<'_>) -> String {
        self.words(&reason.reason)
    }
}

/// The primitives and groups of the document.
fn services(cluster: &Cluster<'_>, hidden: &Hidden<'_>) -> Vec<Service> {
    let outermost = cluster.resources().iter();
    let outermost = outermost.filter(|it| cluster.container_of(it).is_none());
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
            containers.push(hidden.name(named.id()));
            named = inner;
        }
        let primitives = cluster.primitives_within(named);
        let is_device = |it: &&ClusterResource<'_>| {
            let primitive = cluster.resolved(it);
            primitive.is_some_and(|it| it.class() == "stonith")
        };
        Service {
            name: hidden.name(named.id()),
            is_fence_device: !primitives.is_empty() && primitives.iter().all(is_device),
            resources: primitives.iter().map(|it| hidden.name(it.id())).collect(),
            is_clone: !containers.is_empty(),
            containers,
        }
    });
    services.collect()
}
