//! The parts of one scheduler input that a history compares.

use std::collections::{BTreeMap, BTreeSet};

use cib_model::Cluster;
use cib_model::cluster::{NodeCondition, NodeKind, RecordedFailure, UncleanReason};
use cib_model::drill::Drill;
use cib_model::internal::exceeded_timeout;
use cib_model::text::quote_value;
use cib_model::value::{DateTime, Role};

use super::event::FailureDetails;
use super::reaction::Reaction;
use super::series::Header;
use crate::status::forecast::Forecast;
use crate::status::snapshot::Snapshot;
use crate::status::wording;

/// A resource and a node.
pub(super) type Place = (String, String);

/// The UUID of a controller, and the number of one of its transitions.
pub(super) type Transition = (String, u32);

pub(super) struct Moment<'h> {
    pub(super) header: &'h Header,
    pub(super) time: Option<i64>,
    pub(super) can_fence: bool,
    pub(super) tickets: BTreeSet<String>,
    pub(super) nodes: BTreeMap<String, Node>,
    pub(super) instances: BTreeMap<Place, Instance>,
    /// The nodes that provide each service: only the promoted ones for a promotable clone. Fence devices are no services.
    pub(super) serving: Vec<(String, Vec<String>)>,
    /// The last operation that does not recur, of each resource on each node.
    pub(super) actions: BTreeMap<Place, Action>,
    /// Each failure, by its place, time and operation.
    pub(super) failures: BTreeMap<(Place, Option<i64>, String), Failure>,
    /// The id of each location constraint with a rule, and the time at which that ends.
    pub(super) rule_ends: Vec<(String, i64)>,
    pub(super) reaction: Reaction,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Presence {
    Online,
    ShuttingDown,
    Offline,
    /// Unclean, with the reason as a predicate.
    Lost(&'static str),
}

pub(super) struct Node {
    pub(super) presence: Presence,
    /// Whether the node has not been seen since the controller started, so that it may run anything.
    pub(super) is_unseen: bool,
    /// The reason why the node must be fenced.
    pub(super) fencing: Option<String>,
    /// Whether the last update of the node's entry reported successful fencing.
    pub(super) is_just_fenced: bool,
    /// The attributes that can affect the placement: transient ones, and promotion scores.
    pub(super) attributes: BTreeMap<String, String>,
}

pub(super) struct Instance {
    pub(super) is_promoted: bool,
    /// Whether the start has failed, so that the instance never worked.
    pub(super) is_failed_start: bool,
}

#[derive(PartialEq, Eq)]
pub(super) struct Action {
    pub(super) task: String,
    pub(super) call: i64,
    /// The time at which a stop began, or any other action ended.
    pub(super) time: Option<i64>,
    pub(super) transition: Option<Transition>,
}

pub(super) struct Failure {
    pub(super) message: String,
    pub(super) details: FailureDetails,
    pub(super) expiry: Option<i64>,
    pub(super) is_expired: bool,
}

impl<'h> Moment<'h> {
    pub(super) fn new(header: &'h Header, cluster: &Cluster<'_>, now: DateTime) -> Self {
        let snapshot = Snapshot::new(
            cluster,
            header.time.map_or(now, DateTime::from_epoch_seconds),
        );
        let drill = Drill::at(cluster, snapshot.now, 0);
        let forecast = Forecast::new(&snapshot, &drill);
        let started = snapshot
            .active
            .iter()
            .filter(|it| it.pending != Some("start"));
        let instances = started.map(|active| {
            let instance = Instance {
                is_promoted: active.is_promoted(),
                is_failed_start: active.failure.is_some_and(|it| it.task == "start"),
            };
            (place(active.resource, active.node), instance)
        });
        let failures = snapshot
            .failures
            .iter()
            .filter(|it| !it.is_masked_probe)
            .map(|recorded| {
                let key = (
                    place(recorded.resource, recorded.node),
                    recorded.failure.operation.time(),
                    recorded.failure.task.to_owned(),
                );
                (key, failure(&snapshot, recorded))
            });
        let rule_ends = cluster.cib.locations().filter_map(|location| {
            Some((
                location.id.as_ref()?.as_str().to_owned(),
                cluster
                    .span_of_rule(location.rules.first()?)
                    .until
                    .epoch_seconds(),
            ))
        });
        let tickets = cluster.granted_tickets().filter_map(|it| it.id.as_ref());
        Self {
            header,
            time: header.time,
            can_fence: cluster.fencing_enabled() == Some(true) && !cluster.lacks_fencing(),
            tickets: tickets.map(|it| it.as_str().to_owned()).collect(),
            nodes: nodes(&snapshot, &forecast),
            instances: instances.collect(),
            serving: serving(&snapshot),
            actions: actions(cluster),
            failures: failures.collect(),
            rule_ends: rule_ends.collect(),
            reaction: Reaction::new(&snapshot, &drill, &forecast, header.time),
        }
    }

    /// Returns whether a node is a member that need not be fenced.
    pub(super) fn is_settled(&self, node: &str) -> bool {
        self.nodes
            .get(node)
            .is_none_or(|it| it.presence == Presence::Online && it.fencing.is_none())
    }
}

fn place(resource: &str, node: &str) -> Place {
    (resource.to_owned(), node.to_owned())
}

fn actions(cluster: &Cluster<'_>) -> BTreeMap<Place, Action> {
    let actions = cluster.histories().into_iter().filter_map(|history| {
        let last = history.last_action()?;
        let milliseconds = last
            .exec_time
            .as_ref()
            .and_then(|it| it.as_str().parse::<u32>().ok())
            .unwrap_or_default();
        let length = if matches!(last.task(), "stop" | "demote") {
            0
        } else {
            milliseconds / 1000
        };
        // `ACTION:TRANSITION:EXPECTED:UUID`
        let key: Vec<_> = last
            .transition_key
            .iter()
            .flat_map(|key| key.as_str().split(':'))
            .collect();
        let action = Action {
            task: last.task().to_owned(),
            call: last.call_id.as_ref()?.get().ok()?,
            time: last.time().map(|start| start.saturating_add(length.into())),
            transition: key
                .get(3)
                .and_then(|uuid| Some(((*uuid).to_owned(), key[1].parse().ok()?))),
        };
        Some((
            place(
                history.of.map_or(history.id, |it| it.id()),
                history.node.name,
            ),
            action,
        ))
    });
    actions.collect()
}

fn serving(snapshot: &Snapshot<'_>) -> Vec<(String, Vec<String>)> {
    let services = snapshot
        .services
        .iter()
        .filter(|service| !service.is_fence_device());
    services
        .map(|service| {
            let working = snapshot
                .working(service)
                .filter(|it| it.role != Role::Unpromoted && it.pending != Some("promote"));
            let nodes: BTreeSet<_> = working.map(|it| it.node.to_owned()).collect();
            (service.id().to_owned(), nodes.into_iter().collect())
        })
        .collect()
}

fn failure<'v>(snapshot: &Snapshot<'v>, recorded: &RecordedFailure<'v>) -> Failure {
    let timeout = exceeded_timeout(snapshot.cluster, recorded);
    let limit = match timeout {
        Some((limit, Some(span))) => {
            let file = snapshot
                .cluster
                .parsed()
                .source
                .name()
                .rsplit(['/', '!'])
                .next()
                .unwrap_or_default();
            format!(
                "; its timeout is {limit} (line {} of {file})",
                snapshot.line(span).unwrap_or_default()
            )
        }
        Some((limit, None)) => format!("; no timeout is set, so the default of {limit} applies"),
        None => String::new(),
    };
    Failure {
        message: format!(
            "{} on {} {}{limit}",
            wording::failure_summary(recorded),
            quote_value(recorded.node),
            wording::result(recorded)
        ),
        details: FailureDetails {
            is_monitor: recorded.failure.task == "monitor",
            has_timed_out: timeout.is_some(),
            period: snapshot.period_of(recorded),
        },
        expiry: recorded.expiry,
        is_expired: recorded.is_expired,
    }
}

/// Returns the cluster nodes and remote nodes. Guest nodes come and go with their resources.
fn nodes(snapshot: &Snapshot<'_>, forecast: &Forecast<'_>) -> BTreeMap<String, Node> {
    let cluster = snapshot.cluster;
    let statuses = cluster.node_statuses();
    let rules: String = cluster
        .cib
        .locations()
        .flat_map(|location| &location.rules)
        .map(|rule| cluster.resolved_rule(rule).to_xml("rule"))
        .collect();
    let is_relevant = |name: &str| {
        name.starts_with("#health")
            || matches!(name, "standby" | "maintenance")
            || rules.contains(&format!("attribute=\"{name}\""))
    };

    let mut nodes = BTreeMap::new();
    for (node, condition) in snapshot
        .nodes
        .iter()
        .filter(|(it, _)| it.kind != NodeKind::Guest)
    {
        let status = statuses.iter().find(|it| node.is_named(it.name));
        let origin = status.and_then(|it| it.state.crm_debug_origin.as_ref());
        let entries = cluster.cib.nodes().filter(|it| {
            it.uname
                .as_ref()
                .is_some_and(|name| node.is_named(name.as_str()))
        });

        let permanent = entries
            .flat_map(|it| &it.instance_attributes)
            .map(|set| (set, false));
        let mut attributes = BTreeMap::new();
        for (set, is_transient) in permanent.chain(
            status
                .iter()
                .flat_map(|it| it.transient_sets())
                .map(|set| (set, true)),
        ) {
            for pair in &set.pairs {
                if let (Some(name), Some(value)) = (&pair.name, &pair.value)
                    && (name.as_str().starts_with("master-")
                        || (is_transient && is_relevant(name.as_str())))
                {
                    attributes.insert(name.as_str().to_owned(), value.as_str().to_owned());
                }
            }
        }

        let state = Node {
            is_unseen: matches!(condition, NodeCondition::Unclean(UncleanReason::Unseen)),
            presence: match condition {
                NodeCondition::Offline | NodeCondition::Joining => Presence::Offline,
                NodeCondition::Unclean(reason) => Presence::Lost(wording::unclean(*reason)),
                _ if status.is_some_and(|it| cluster.shutdown_request(it).is_some()) => {
                    Presence::ShuttingDown
                }
                _ => Presence::Online,
            },
            fencing: forecast
                .fenced
                .iter()
                .find(|it| node.is_named(it.node))
                .map(|it| it.reason.clone()),
            is_just_fenced: origin.is_some_and(|origin| {
                ["stonith", "fenc"]
                    .iter()
                    .any(|word| origin.as_str().contains(word))
            }),
            attributes,
        };
        nodes.insert(node.name.to_string(), state);
    }
    nodes
}
