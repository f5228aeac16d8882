//! Gets Pacemaker's next actions from the drill. If the drill cannot predict them, the status section still shows most
//! of the pending fencing.

use cib_model::Cluster;
use cib_model::cluster::{NodeCondition, NodeKind, OnFail};
use cib_model::diff::ActionKind;
use cib_model::drill::{Drill, FencingReason, InstanceRole, Placement, PlanAction};
use cib_model::internal::{ExecutionOrder, StableSort as _};
use cib_model::text::quote_value;
use cib_model::value::DateTime;

use super::snapshot::Snapshot;
use super::wording;
use crate::conditions::service_names;

/// The maximum number of clauses that describe actions. The rest is counted.
const MAX_CLAUSES: usize = 8;

/// What Pacemaker does until the cluster settles.
pub(super) struct Forecast<'v> {
    /// The reason why the actions are not known.
    pub(super) unknown: Option<String>,
    pub(super) fenced: Vec<Fencing<'v>>,
    pub(super) actions: Vec<PlanAction<'v>>,
    /// For each service, the nodes and roles of its instances afterwards.
    pub(super) after: Vec<Vec<(&'v str, InstanceRole)>>,
    order: ExecutionOrder<'v>,
}

/// A node that Pacemaker fences.
pub(super) struct Fencing<'v> {
    pub(super) node: &'v str,
    pub(super) is_guest: bool,
    /// A clause that can follow "because".
    pub(super) reason: String,
    /// The resource whose failure or lost ticket causes the fencing.
    pub(super) resource: Option<&'v str>,
    /// The host whose loss causes the fencing of a guest node.
    pub(super) lost_host: Option<&'v str>,
}

impl<'v> Forecast<'v> {
    pub(super) fn new(snapshot: &Snapshot<'v>, drill: &Drill<'v, 'v>) -> Self {
        let plan = match drill.plan() {
            Ok(plan) => plan,
            Err(unknown) => {
                return Self {
                    unknown: Some(unknown.reason),
                    fenced: evident_fencing(snapshot),
                    actions: Vec::new(),
                    after: vec![Vec::new(); snapshot.services.len()],
                    order: ExecutionOrder::default(),
                };
            }
        };
        let fenced = plan.fenced.iter().map(|fenced| Fencing {
            node: fenced.node,
            is_guest: fenced.is_guest,
            reason: fenced.reason.to_string(),
            resource: match fenced.reason {
                FencingReason::OperationFailed { resource, .. }
                | FencingReason::TicketLost { resource }
                | FencingReason::GuestFailed { resource } => Some(resource),
                FencingReason::ConnectionLost => Some(fenced.node),
                _ => None,
            },
            lost_host: match fenced.reason {
                FencingReason::HostFenced { host } => Some(host),
                _ => None,
            },
        });
        Self {
            unknown: None,
            fenced: fenced.collect(),
            after: by_service(snapshot, &plan.after),
            actions: plan.actions,
            order: ExecutionOrder::default().with(drill),
        }
    }

    /// Returns the actions, without a start that a later transition undoes, and without that stop.
    pub(super) fn lasting_actions(&self, snapshot: &Snapshot<'_>) -> Vec<&PlanAction<'v>> {
        let active: foldhash::HashSet<_> = snapshot
            .active
            .iter()
            .map(|it| (it.resource, Some(it.node)))
            .collect();
        let stops = self
            .actions
            .iter()
            .filter(|it| it.kind == ActionKind::Stop)
            .map(|it| (it.resource, it.from));
        let passing: foldhash::HashSet<_> = stops.filter(|it| !active.contains(it)).collect();
        let starts = self
            .actions
            .iter()
            .filter(|it| it.kind == ActionKind::Start)
            .map(|it| (it.resource, it.to));
        let passing: foldhash::HashSet<_> = starts.filter(|it| passing.contains(it)).collect();
        let lasting = self.actions.iter().filter(|action| {
            !matches!(action.kind, ActionKind::Start | ActionKind::Stop)
                || !passing.contains(&(action.resource, action.from.or(action.to)))
        });
        lasting.collect()
    }

    /// Describes actions as predicates for "Pacemaker", such as "starts `a` and `b` on `n1`", in the order in which they
    /// run.
    pub(super) fn describe(
        &self,
        snapshot: &Snapshot<'_>,
        actions: &[&PlanAction<'_>],
    ) -> Vec<String> {
        let mut actions = actions.to_vec();
        let last_stops = self.stops_after_moves(&actions);
        actions.stable_sort_by_cached_key(|action| {
            (
                last_stops.contains(&(action.resource, action.from)),
                self.order.rank(action.resource, action.kind),
                ExecutionOrder::is_second(action.kind),
                // An independent start must not separate the moves of one group.
                action.kind != ActionKind::Start,
                action.kind,
                snapshot.service_of(action.resource),
            )
        });

        let mut clauses = Vec::new();
        let mut described = 0;
        for step in actions.chunk_by_mut(|one, other| one.kind == other.kind) {
            step.stable_sort_by_key(|action| (action.from, action.to));
            for alike in step.chunk_by(|one, other| (one.from, one.to) == (other.from, other.to)) {
                clauses.push(describe_alike(snapshot, alike));
                if clauses.len() <= MAX_CLAUSES {
                    described += alike.len();
                }
            }
        }
        if clauses.len() > MAX_CLAUSES + 1 {
            clauses.truncate(MAX_CLAUSES);
            clauses.push(format!("takes {} more actions", actions.len() - described));
        }
        clauses
    }

    /// Returns the stops that wait for a dependent to leave their node, unless the moves have to wait for a promotion in turn.
    fn stops_after_moves<'a>(
        &self,
        actions: &[&PlanAction<'a>],
    ) -> Vec<(&'a str, Option<&'a str>)> {
        let depth = |action: &PlanAction<'_>| self.order.rank(action.resource, ActionKind::Start);
        let mut deepest_move = foldhash::HashMap::default();
        for action in actions {
            match action.kind {
                ActionKind::Demote | ActionKind::Promote => return Vec::new(),
                ActionKind::Move | ActionKind::Migrate => {
                    let deepest = deepest_move.entry(action.from).or_insert(depth(action));
                    *deepest = depth(action).max(*deepest);
                }
                _ => {}
            }
        }

        let stops = actions.iter().filter(|action| {
            action.kind == ActionKind::Stop
                && deepest_move
                    .get(&action.from)
                    .is_some_and(|it| *it > depth(action))
        });
        stops.map(|action| (action.resource, action.from)).collect()
    }

    pub(super) fn fences(&self, node: &str) -> bool {
        let mut fenced = self.fenced.iter();
        fenced.any(|it| it.node.eq_ignore_ascii_case(node))
    }

    /// Returns the nodes on which a service runs afterwards, or only those on which it is promoted.
    pub(super) fn nodes_of(&self, service: usize, is_promoted: bool) -> Vec<&'v str> {
        let instances = self.after[service]
            .iter()
            .filter(|(_, role)| !is_promoted || *role == InstanceRole::Promoted);
        instances.map(|(node, _)| *node).collect()
    }
}

/// Returns the nodes that Pacemaker fences next, each with a clause that can follow "because". Guest nodes need no
/// device, and are left out.
pub(crate) fn pending_fencing(cluster: &Cluster<'_>, now: DateTime) -> Vec<(String, String)> {
    if cluster.node_statuses().is_empty() {
        return Vec::new();
    }
    let snapshot = Snapshot::new(cluster, now);
    let drill = Drill::at(cluster, snapshot.now, 0);
    Forecast::new(&snapshot, &drill)
        .fenced
        .into_iter()
        .filter(|fencing| !fencing.is_guest)
        .map(|fencing| (fencing.node.to_owned(), fencing.reason))
        .collect()
}

/// Returns the node and role of each running instance, for each service.
fn by_service<'v>(
    snapshot: &Snapshot<'v>,
    placement: &Placement<'v>,
) -> Vec<Vec<(&'v str, InstanceRole)>> {
    let mut instances = vec![Vec::new(); snapshot.services.len()];
    for instance in &placement.instances {
        let service = snapshot.service_of(instance.resource);
        let service = service.filter(|it| snapshot.services[*it].is_named(instance.resource));
        if let Some((service, node)) = service.zip(instance.node) {
            instances[service].push((node, instance.role));
        }
    }
    instances
}

/// Returns the unclean nodes, and those on which a failure requires fencing.
pub(super) fn evident_fencing<'v>(snapshot: &Snapshot<'v>) -> Vec<Fencing<'v>> {
    if snapshot.cluster.fencing_enabled() != Some(true)
        || snapshot.lacks_quorum()
        || snapshot.cluster.switched_on("maintenance-mode").is_some()
    {
        return Vec::new();
    }

    let open = snapshot.failures.iter().filter(|failure| {
        let mut active = snapshot.active.iter();
        failure.reaction == Some(OnFail::Fence)
            && active.any(|instance| {
                (instance.resource, instance.node) == (failure.resource, failure.node)
                    && instance.failure.is_some()
            })
    });
    let open: Vec<_> = open.collect();
    let fenced = snapshot.nodes.iter().filter_map(|&(node, condition)| {
        let failure = open.iter().find(|it| node.is_named(it.node));
        let reason = match (condition, failure) {
            (NodeCondition::Unclean(reason), _) => format!("it {}", wording::unclean(reason)),
            (NodeCondition::Maintenance(_), _) | (_, None) => return None,
            (_, Some(failure)) => format!("{} there", wording::failure_summary(failure)),
        };
        Some(Fencing {
            node: &node.name,
            is_guest: node.kind == NodeKind::Guest,
            reason,
            resource: failure.map(|it| it.resource),
            lost_host: None,
        })
    });
    fenced.collect()
}

/// Describes actions of one kind, with the same nodes.
fn describe_alike(snapshot: &Snapshot<'_>, actions: &[&PlanAction<'_>]) -> String {
    let first = actions[0];
    let place = match (first.from, first.to) {
        (Some(from), Some(to)) if from != to => {
            format!("from {} to {}", quote_value(from), quote_value(to))
        }
        (from, to) => format!("on {}", quote_value(from.or(to).unwrap_or_default())),
    };
    let ids: Vec<_> = actions.iter().map(|it| it.resource).collect();
    let resources = wording::names(service_names(snapshot.cluster, &ids));
    format!("{}s {resources} {place}", first.kind.name())
}
