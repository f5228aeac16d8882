//! What a change does to whole services. A service is a top-level resource: a group, clone or bundle counts as one.

use std::collections::{BTreeMap, BTreeSet};

use cib_model::diff::{
    ChangeKind, Diff, EventChange, Harm, ObjectKind, PropertyChange, PropertyKind, Scenario,
};
use cib_model::drill::FailingOperation;
use cib_model::internal::{
    Hindrance, Phase, Preconditions, SortedGroups, in_key_order, predictions,
};
use cib_model::text::{prose_list, quote_value, truncated_list};
use cib_model::value::{Scalar as _, Score};
use cib_model::{Cluster, Span};
use foldhash::HashMap;

use super::outcomes::{describe_operation, describe_scenario, trigger};
use super::preconditions::Caveat;
use crate::linter::project::Project;
use crate::report::objects::quoted_names;
use crate::text::phrases::count;

const MAX_NAMES: usize = 3;

/// The services that a change affects. Secrets are redacted.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct Services {
    /// The service of each primitive, old or new.
    owners: BTreeMap<String, Owner>,
    /// The outages that the change has not asked for, followed by the new services that no node can run.
    pub(crate) outages: Vec<Outage>,
    pub(crate) losses: Vec<Loss>,
    /// The primitives that stop, and then run nowhere.
    pub(crate) stopped: BTreeSet<String>,
    pub(crate) unmanaged: Vec<String>,
    /// The existing primitives whose constraints, stickiness or nodes change. Whether they move depends on where they run.
    pub(crate) may_move: Vec<String>,
    /// The primitives that should work after the change, but do not with the status of the new export.
    pub(crate) down_in_new_export: Vec<String>,
    pub(crate) added_nodes: Vec<String>,
    pub(crate) removed_nodes: Vec<String>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
struct Owner {
    id: String,
    /// The number of its primitives.
    size: usize,
    is_fence_device: bool,
}

/// The part of one service that runs nowhere afterwards, or is no longer promoted.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Outage {
    pub(crate) service: String,
    /// The kind of the service, such as `group`.
    pub(crate) kind: &'static str,
    /// The place of the service in the user's new file.
    pub(crate) span: Span,
    pub(crate) primitives: Vec<String>,
    pub(crate) harm: Harm,
    pub(crate) phase: Phase,
    /// Whether the change adds the primitives, so that they have never run.
    pub(crate) is_new: bool,
    /// The state that the outage depends on, if it is the same for all primitives.
    pub(crate) caveat: Option<Caveat>,
}

/// A failover, a recovery or a colocation that some primitives lose.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Loss {
    pub(crate) primitives: Vec<String>,
    pub(crate) harm: Harm,
    /// The first event that shows it, such as "if n2 fails". `None` if it needs none.
    pub(crate) event: Option<String>,
    is_at_cold_start: bool,
    /// Whether Pacemaker gives up after a failure, so that it is no matter of a failover.
    is_unrecovered: bool,
    /// A predicate such as "stays down if it fails", if the event is the failure of the only primitive concerned.
    after_own_failure: Option<String>,
}

impl Outage {
    /// Returns the outage of a primitive that runs nowhere as soon as the change is applied.
    fn new(id: &str, new: &Project<'_>) -> Self {
        let top = new
            .cluster
            .resource(id)
            .map(|own| new.cluster.outermost(own));
        Self {
            service: redact(top.as_ref().map_or(id, |top| top.id()), new),
            kind: top.as_ref().map_or("primitive", |top| top.tag()),
            span: top
                .and_then(|top| new.written_span(top.span()))
                .unwrap_or(Span::new(0, 0)),
            primitives: vec![redact(id, new)],
            harm: Harm::RunsNowhere,
            phase: Phase::Now,
            is_new: false,
            caveat: None,
        }
    }

    fn is_like(&self, other: &Self) -> bool {
        (&self.harm, self.phase, self.is_new) == (&other.harm, other.phase, other.is_new)
    }
}

impl Services {
    pub(super) fn new(
        diff: &Diff,
        preconditions: &BTreeMap<String, Preconditions>,
        old: &Cluster<'_>,
        new: &Project<'_>,
    ) -> Self {
        let mut services = Self::default();
        services.add_owners(old, new);
        services.add_owners(new.cluster, new);
        services.add_movable(diff, old, new);
        services.add_nodes(diff, old, new);

        let mut losses = HashMap::default();
        for prediction in predictions(diff) {
            let Ok(effects) = prediction.effects else {
                continue;
            };
            let stops = effects.actions.iter().filter(|action| action.is_outage);
            services
                .stopped
                .extend(stops.map(|action| redact(&action.resource, new)));
            services
                .unmanaged
                .extend(effects.unmanaged.services.iter().map(|id| redact(id, new)));

            for outage in effects.outages.iter().filter(|outage| !outage.is_requested) {
                if matches!(outage.harm, Harm::Separated(_)) {
                    losses
                        .entry((&outage.resource, &outage.harm))
                        .or_insert(None);
                } else {
                    let caveat = preconditions
                        .get(&outage.resource)
                        .map(|own| Caveat::new(own, &|name| redact(name, new)));
                    services.add_outage(Outage {
                        harm: outage.harm.clone(),
                        phase: prediction.phase,
                        caveat,
                        ..Outage::new(&outage.resource, new)
                    });
                }
            }
            for event in prediction.events.iter().filter(|event| is_loss(event)) {
                losses
                    .entry((&event.resource, &event.harm))
                    .or_insert(Some(&event.scenario));
            }
        }

        for service in &diff.unstarted {
            if service.hindrance == Hindrance::Configuration {
                services.add_outage(Outage {
                    is_new: true,
                    ..Outage::new(&service.resource, new)
                });
            }
        }

        let mut by_event = SortedGroups::default();
        for ((id, harm), scenario) in in_key_order(losses) {
            by_event.push((scenario, harm), redact(id, new));
        }
        for ((scenario, harm), primitives) in by_event {
            let after_own_failure = match (&primitives[..], scenario) {
                ([id], Some(scenario)) => describe_own_failure(id, scenario, harm, new.cluster),
                _ => None,
            };
            services.losses.push(Loss {
                primitives,
                after_own_failure,
                harm: match harm {
                    Harm::Separated(other) => Harm::Separated(redact(other, new)),
                    harm => harm.clone(),
                },
                event: scenario.map(|scenario| redact(&describe_scenario(scenario), new)),
                is_at_cold_start: scenario == Some(&Scenario::ColdStart),
                is_unrecovered: *harm == Harm::NotRecovered
                    || matches!(scenario, Some(Scenario::FailsOnce { .. })),
            });
        }
        services
    }

    fn add_owners(&mut self, cluster: &Cluster<'_>, new: &Project<'_>) {
        let mut members = SortedGroups::default();
        for primitive in cluster.primitives() {
            if let Some(resource) = cluster.resource(primitive.id()) {
                members.push(cluster.outermost(resource).id(), primitive);
            }
        }
        for (service, primitives) in members {
            for primitive in &primitives {
                let owner = Owner {
                    id: redact(service, new),
                    size: primitives.len(),
                    is_fence_device: primitive.class() == "stonith",
                };
                self.owners.insert(redact(primitive.id(), new), owner);
            }
        }
    }

    fn add_movable(&mut self, diff: &Diff, old: &Cluster<'_>, new: &Project<'_>) {
        let service = |id: &String| Some(old.outermost(old.resource(id)?).id());
        let stays = |id: &String| old.resource(id).is_some() && new.cluster.resource(id).is_some();
        let mut named = BTreeSet::new();
        let mut concerns_all = false;
        for change in &diff.changes {
            let resources = &change.references;
            match change.object {
                _ if change.kind == ChangeKind::Renamed && change.properties.is_empty() => {}
                ObjectKind::Location | ObjectKind::Colocation if resources.iter().all(stays) => {
                    named.extend(resources.iter().filter_map(service));
                }
                ObjectKind::Node => concerns_all |= change.kind != ChangeKind::Added,
                _ if !change.properties.iter().any(may_cause_move) => {}
                ObjectKind::Options | ObjectKind::ResourceDefaults => concerns_all = true,
                _ => named.extend(service(&change.id)),
            }
        }

        // A group can join resources that ran on different nodes.
        let mut parts: HashMap<_, BTreeSet<_>> = HashMap::default();
        for (id, owner) in &self.owners {
            parts.entry(&owner.id).or_default().extend(service(id));
        }

        for (id, owner) in &self.owners {
            let is_named =
                service(id).is_some_and(|top| named.contains(top)) || parts[&owner.id].len() > 1;
            let is_single = old.resource(&owner.id).is_some_and(|top| !top.is_clone());
            if !owner.is_fence_device && stays(id) && (is_named || (concerns_all && is_single)) {
                self.may_move.push(id.clone());
            }
        }
    }

    fn add_nodes(&mut self, diff: &Diff, old: &Cluster<'_>, new: &Project<'_>) {
        // A side that lists no nodes does not show which ones the cluster has.
        let lacks = |cluster: &Cluster<'_>, name: &str| {
            cluster.members().is_some_and(|members| !members.is_empty())
                && cluster.node(name).is_none()
        };
        for change in &diff.changes {
            match (change.object, change.kind) {
                (ObjectKind::Node, ChangeKind::Added) if lacks(old, &change.id) => {
                    self.added_nodes.push(redact(&change.id, new));
                }
                (ObjectKind::Node, ChangeKind::Removed) if lacks(new.cluster, &change.id) => {
                    self.removed_nodes.push(redact(&change.id, new));
                }
                _ => {}
            }
        }
    }

    /// Adds the outage of a primitive to that of its service. The primitives of a service come one after another.
    fn add_outage(&mut self, mut outage: Outage) {
        if let Some(last) = self.outages.last_mut()
            && last.service == outage.service
            && last.is_like(&outage)
        {
            last.primitives.append(&mut outage.primitives);
            last.caveat
                .take_if(|own| Some(&*own) != outage.caveat.as_ref());
            return;
        }
        self.outages.push(outage);
    }

    pub(crate) fn is_fence_device(&self, id: &str) -> bool {
        self.owners
            .get(id)
            .is_some_and(|owner| owner.is_fence_device)
    }

    pub(crate) fn service_of<'s>(&'s self, id: &'s str) -> &'s str {
        self.owners.get(id).map_or(id, |owner| &owner.id)
    }

    /// Lists primitives, and names a service instead if they are all of it: "`share` (5 resources) and `vip`".
    pub(crate) fn list<'i>(&self, primitives: impl IntoIterator<Item = &'i String>) -> String {
        let mut members: HashMap<_, BTreeSet<_>> = HashMap::default();
        let mut ids: Vec<_> = primitives.into_iter().collect();
        ids.retain(|id| members.entry(self.service_of(id)).or_default().insert(*id));

        let mut names = Vec::new();
        for id in ids {
            let listed = &members[self.service_of(id)];
            match self.owners.get(id) {
                Some(owner) if owner.size > 1 && owner.size == listed.len() => {
                    if listed.first() == Some(&id) {
                        names.push(format!(
                            "{} ({})",
                            quote_value(&owner.id),
                            count(owner.size, "resource")
                        ));
                    }
                }
                _ => names.push(quote_value(id)),
            }
        }
        if names.len() <= MAX_NAMES + 1 {
            return prose_list(names, "and");
        }
        truncated_list(names.into_iter(), MAX_NAMES)
    }

    /// Returns the first outage that depends on no state, or else the first.
    pub(crate) fn main_outage(&self) -> Option<&Outage> {
        let certain = self.outages.iter().find(|outage| outage.caveat.is_none());
        certain.or(self.outages.first())
    }

    /// Returns a clause such as "takes down `share` (5 resources)", for the `outages` that are like `first`. It lacks the phase.
    pub(crate) fn describe_outages(&self, first: &Outage, outages: &[Outage]) -> String {
        let alike = outages
            .iter()
            .filter(|outage| outage.is_like(first) && outage.caveat == first.caveat);
        let names = self.list(alike.flat_map(|outage| &outage.primitives));
        match first.harm {
            _ if first.is_new => format!("adds {names}, which no node can run"),
            Harm::NotPromoted => format!("leaves {names} unpromoted"),
            _ => format!("takes down {names}"),
        }
    }

    /// Returns the warning about a loss, with the event that shows it.
    pub(super) fn explain_loss(&self, loss: &Loss) -> String {
        match (&loss.harm, &loss.after_own_failure, &loss.event) {
            (Harm::NotRecovered, Some(predicate), _) => {
                let name = quoted_names(&loss.primitives);
                format!("after this change, {name} {predicate}, because of its `on-fail`")
            }
            (.., Some(event)) => format!(
                "this change {}, for example {event}",
                self.describe_loss(loss)
            ),
            (.., None) => format!("this change {}", self.describe_loss(loss)),
        }
    }

    /// Returns a clause such as "removes a failover of `db`".
    fn describe_loss(&self, loss: &Loss) -> String {
        let names = self.list(&loss.primitives);
        match &loss.harm {
            Harm::Separated(other) => format!("lets {names} run apart from {}", quote_value(other)),
            _ if loss.is_unrecovered => format!("leaves {names} without recovery"),
            _ => format!("removes a failover of {names}"),
        }
    }

    /// Returns a clause about the services that do not work with the status of the new export, if there are any.
    pub(crate) fn describe_new_export(&self) -> Option<String> {
        let down = &self.down_in_new_export;
        (!down.is_empty())
            .then(|| format!("the new export has {} down or unpromoted", self.list(down)))
    }

    /// Describes the first kind of loss for a headline, as in "`db` cannot fail over if n1 fails".
    pub(crate) fn main_loss(&self) -> Option<String> {
        let unrecovered = self.losses.iter().filter(|loss| loss.is_unrecovered);
        match &unrecovered.collect::<Vec<_>>()[..] {
            [] => {}
            [
                Loss {
                    primitives,
                    after_own_failure: Some(predicate),
                    ..
                },
            ] => {
                return Some(format!("{} {predicate}", quoted_names(primitives)));
            }
            losses => {
                let names = self.list(losses.iter().flat_map(|loss| &loss.primitives));
                return Some(format!("{names} can stay down after a failure"));
            }
        }

        let first = self.losses.first()?;
        if matches!(first.harm, Harm::Separated(_)) {
            return Some(self.describe_loss(first));
        }

        let alike = self.losses.iter().filter(|loss| {
            !matches!(loss.harm, Harm::Separated(_))
                && loss.is_at_cold_start == first.is_at_cold_start
        });
        let alike: Vec<_> = alike.collect();
        let primitives = alike.iter().flat_map(|loss| &loss.primitives);
        let services: BTreeSet<_> = primitives
            .map(|id| self.service_of(id).to_owned())
            .collect();
        let names = quoted_names(&Vec::from_iter(services));
        if let (Some(predicate), 1) = (&first.after_own_failure, alike.len()) {
            return Some(format!("{} {predicate}", quoted_names(&first.primitives)));
        }
        Some(match &first.event {
            _ if first.is_at_cold_start => format!("{names} would not work after a cold start"),
            Some(event) if alike.len() == 1 => format!("{names} cannot fail over {event}"),
            _ => format!("{names} cannot fail over"),
        })
    }
}

/// Describes a harm that follows from the failure of the resource itself.
fn describe_own_failure(
    id: &str,
    scenario: &Scenario,
    harm: &Harm,
    new: &Cluster<'_>,
) -> Option<String> {
    match (scenario, harm) {
        (Scenario::ResourceFails { resource, .. }, Harm::RunsNowhere | Harm::NotRecovered)
            if resource == id =>
        {
            Some(format!("stays down if it {}", trigger(id, new)))
        }
        (
            Scenario::FailsOnce {
                resource,
                operation,
                ..
            },
            _,
        ) if resource == id => Some(match operation {
            FailingOperation::Monitor => "stays down if it fails once".to_owned(),
            other => format!("is not recovered if {} fails", describe_operation(*other)),
        }),
        (Scenario::StopFails(_), _) => Some("is not recovered if it fails to stop".to_owned()),
        (Scenario::ResourceKeepsFailing(resource), _) if resource == id => {
            Some("cannot fail over if it keeps failing".to_owned())
        }
        _ => None,
    }
}

/// Returns whether a changed setting can move a resource that runs.
fn may_cause_move(property: &PropertyChange) -> bool {
    let [old, new] = [&property.old, &property.new]
        .map(|value| Score::read(value.as_deref().unwrap_or("0")).ok());
    match &*property.name {
        "resource-stickiness" | "default-resource-stickiness" => old.is_none() || new < old,
        "symmetric-cluster" | "placement-strategy" | "node-health-strategy" => true,
        _ => property.property == PropertyKind::Utilization,
    }
}

/// Returns whether an event shows a lost failover, recovery or colocation. A failback or an interruption is none.
pub(super) fn is_loss(event: &EventChange) -> bool {
    event.is_worse
        && !matches!(event.scenario, Scenario::StartFailsOnce(_))
        && matches!(
            event.harm,
            Harm::RunsNowhere
                | Harm::NotPromoted
                | Harm::Separated(_)
                | Harm::NeverMoves
                | Harm::NotRecovered
        )
}

fn redact(text: &str, project: &Project<'_>) -> String {
    let mut text = text.to_owned();
    project.secrets.hide_in_value(&mut text);
    text
}
