//! The parts of one scheduler input that a history compares. Names and messages are redacted.

use std::collections::{BTreeMap, BTreeSet};

use cib_model::Cluster;
use cib_model::cluster::{NodeCondition, NodeKind};
use cib_model::secrets::Secrets;
use cib_model::text::quote_value;
use cib_model::value::{DateTime, Role};

use crate::report::identity::Identity;
use crate::status::build::check_complete;
use crate::status::forecast::evident_fencing;
use crate::status::snapshot::{Snapshot, execution_date};
use crate::status::wording;

/// A resource and a node.
pub(super) type Place = (String, String);

pub(super) struct Moment {
    /// The index of the file.
    pub(super) file: usize,
    pub(super) time: Option<i64>,
    /// `admin_epoch`, `epoch` and `num_updates`.
    pub(super) version: [u32; 3],
    pub(super) identity: Identity,
    pub(super) has_quorum: bool,
    pub(super) tickets: BTreeSet<String>,
    pub(super) nodes: BTreeMap<String, Node>,
    pub(super) instances: BTreeMap<Place, Instance>,
    /// The last operation that does not recur, of each resource on each node.
    pub(super) actions: BTreeMap<Place, Action>,
    /// The description of each failure, by its place, time and operation.
    pub(super) failures: BTreeMap<(Place, Option<i64>, String), String>,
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
    /// The reason why the node must be fenced.
    pub(super) fencing: Option<String>,
    /// Whether the last update of the node's entry reported successful fencing.
    pub(super) is_just_fenced: bool,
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
    pub(super) time: Option<i64>,
}

impl Moment {
    /// Returns `None` for a CIB without a status section.
    pub(super) fn new(file: usize, cluster: &Cluster<'_>, now: DateTime) -> Option<Self> {
        check_complete(cluster).ok()?;
        let snapshot = Snapshot::new(cluster, now);
        let (cib, secrets) = (cluster.cib, cluster.secrets());
        let place = |resource, node| (redact(&secrets, resource), redact(&secrets, node));
        let started = snapshot
            .active
            .iter()
            .filter(|it| it.pending != Some("start"));
        let instances = started.map(|active| {
            let instance = Instance {
                is_promoted: active.role == Role::Promoted && active.pending != Some("promote"),
                is_failed_start: active.failure.is_some_and(|it| it.task == "start"),
            };
            (place(active.resource, active.node), instance)
        });
        let actions = cluster.histories().into_iter().filter_map(|history| {
            let last = history.last_action()?;
            let action = Action {
                task: last.task().to_owned(),
                call: last.call_id.as_ref()?.get().ok()?,
                time: last.time(),
            };
            let id = history.of.map_or(history.id, |it| it.id());
            Some((place(id, history.node.name), action))
        });
        let failures = snapshot
            .failures
            .iter()
            .filter(|it| !it.is_masked_probe)
            .map(|recorded| {
                let mut message = format!(
                    "{} on {} {}",
                    wording::failure_summary(recorded),
                    quote_value(recorded.node),
                    wording::result(recorded)
                );
                secrets.hide_in_message(&mut message);
                let key = (
                    place(recorded.resource, recorded.node),
                    recorded.failure.operation.time(),
                    recorded.failure.task.to_owned(),
                );
                (key, message)
            });
        let tickets = cluster.granted_tickets().filter_map(|it| it.id.as_ref());
        Some(Self {
            file,
            time: execution_date(cluster),
            version: [&cib.admin_epoch, &cib.epoch, &cib.num_updates].map(|counter| {
                counter
                    .as_ref()
                    .and_then(|it| it.as_str().parse().ok())
                    .unwrap_or_default()
            }),
            identity: Identity::from_cib(cib),
            has_quorum: cib
                .have_quorum
                .as_ref()
                .is_none_or(|it| it.get() != Ok(false)),
            tickets: tickets.map(|it| redact(&secrets, it.as_str())).collect(),
            nodes: nodes(&snapshot, &secrets),
            instances: instances.collect(),
            actions: actions.collect(),
            failures: failures.collect(),
        })
    }
}

fn redact(secrets: &Secrets<'_>, text: &str) -> String {
    let mut text = text.to_owned();
    secrets.hide_in_value(&mut text);
    text
}

/// Returns the cluster nodes and remote nodes. Guest nodes come and go with their resources.
fn nodes(snapshot: &Snapshot<'_>, secrets: &Secrets<'_>) -> BTreeMap<String, Node> {
    let (fenced, statuses) = (evident_fencing(snapshot), snapshot.cluster.node_statuses());
    let nodes = snapshot
        .nodes
        .iter()
        .filter(|(it, _)| it.kind != NodeKind::Guest);
    let nodes = nodes.map(|(node, condition)| {
        let status = statuses.iter().find(|it| node.is_named(it.name));
        let origin = status.and_then(|it| it.state.crm_debug_origin.as_ref());
        let fencing = fenced.iter().find(|it| node.is_named(it.node));
        let is_leaving = status.is_some_and(|it| snapshot.cluster.shutdown_request(it).is_some());
        let state = Node {
            presence: match condition {
                NodeCondition::Offline | NodeCondition::Joining => Presence::Offline,
                NodeCondition::Unclean(reason) => Presence::Lost(wording::unclean(*reason)),
                _ if is_leaving => Presence::ShuttingDown,
                _ => Presence::Online,
            },
            fencing: fencing.map(|it| redact(secrets, &it.reason)),
            is_just_fenced: origin.is_some_and(|origin| {
                ["stonith", "fenc"]
                    .iter()
                    .any(|word| origin.as_str().contains(word))
            }),
        };
        (redact(secrets, &node.name), state)
    });
    nodes.collect()
}
