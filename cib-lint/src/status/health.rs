//! The state of a cluster as the numbers and the verdict that monitoring systems need.

use cib_model::cluster::NodeCondition;
use cib_model::input::Companions;
use cib_model::internal::{Quorum, QuorumAid};
use cib_model::value::Score;

use super::State;
use super::causes::{Investigator, Subject, setting_key};
use super::diagnosis::Diagnosis;
use super::headline::{self, Summary};
use super::outages::Outages;
use super::risks::Risks;

/// The numbers of a status report. Fence devices do not count as services.
#[derive(Debug, Clone, Default)]
pub(super) struct Health {
    pub(super) services: usize,
    pub(super) down: usize,
    stopped: usize,
    pub(super) unmanaged: usize,
    /// Whether an alarm concerns a service, a node or quorum, rather than only a fence device or a spare instance.
    pub(super) is_outage: bool,
    /// The reason why Pacemaker leaves a resource alone. The maintenance of a node is one of the risks instead.
    pub(super) maintenance: Option<String>,
    /// The fail count of each resource, summed over all nodes.
    pub(super) fail_counts: Vec<(String, Score)>,
    pub(super) risks: Risks,
    /// The risk that explains why services cannot fail over, unless the whole cluster is in maintenance mode.
    pub(super) main_risk: Option<String>,
    /// Whether the state of every service, and the result of every failure, is known.
    pub(super) is_known: bool,
    /// The clauses to append to a summary without an alarm.
    pub(super) caveat: String,
    /// The words between the summary and a further problem.
    pub(super) conjunction: &'static str,
    /// Whether there is a quorum device, and corosync was not asked whether it votes.
    pub(super) has_unchecked_device: bool,
}

impl Health {
    pub(super) fn new(
        investigator: &Investigator<'_, '_>,
        groups: &[Vec<Diagnosis<'_>>],
        risks: Risks,
        summary: &Summary,
    ) -> Self {
        let snapshot = investigator.snapshot;
        let outages = Outages::count(investigator, groups);
        let mut alarms = groups.iter().flatten().filter(|it| it.is_alarm);
        let is_outage = alarms.any(|alarm| match alarm.subject {
            // The failed stop of a fence device gets its node fenced, which is an alarm of its own.
            Subject::Service(index) => {
                !snapshot.services[index].is_fence_device() && alarm.state != State::Degraded
            }
            _ => true,
        });
        let services = snapshot.services.iter().filter(|it| !it.is_fence_device());
        let unmanaged = services.filter(|it| investigator.unmanaged(it, false).is_some());
        let mut all = groups.iter().flatten();
        let maintenance =
            all.find(|it| it.state == State::Unmanaged && !is_node_maintenance(investigator, it));
        let fail_counts = snapshot.services.iter().map(|service| {
            let counts = service.fail_counts.iter();
            let total = counts.fold(Score::ZERO, |sum, (_, count)| sum.plus(*count));
            (service.id().to_owned(), total)
        });
        let quorum = Quorum::new(snapshot.cluster, &Companions::default());
        let is_frozen = snapshot.cluster.switched_on("maintenance-mode").is_some();
        let gap = risks.gap.as_ref().filter(|_| !is_frozen);
        Self {
            main_risk: gap.and_then(|gap| gap.message.clone()),
            caveat: headline::caveat(investigator, groups, &risks, summary),
            conjunction: summary.conjunction(),
            has_unchecked_device: quorum.aid() == Some(QuorumAid::Device)
                && !quorum.is_from_running_node(),
            is_known: risks.unknown.is_none() && outages.unknown == 0,
            services: outages.total,
            down: outages.down.len() + outages.side_effects.len(),
            stopped: outages.stopped,
            unmanaged: unmanaged.count(),
            is_outage,
            maintenance: maintenance.map(|it| it.explanation.summary.clone()),
            fail_counts: fail_counts.collect(),
            risks,
        }
    }

    /// Returns the name, description and value of each number. A value is `None` if it is not known.
    pub(super) fn gauges(&self) -> [(&'static str, &'static str, Option<usize>); 8] {
        let risks = &self.risks;
        [
            ("services", "Configured services.", Some(self.services)),
            (
                "services_down",
                "Services that should run, but do not.",
                Some(self.down),
            ),
            (
                "services_without_failover",
                "Services that the failure of one more node would leave down.",
                risks.without_failover,
            ),
            (
                "services_unmanaged",
                "Services that are unmanaged or in maintenance mode.",
                Some(self.unmanaged),
            ),
            (
                "nodes_unavailable",
                "Nodes that are offline, unhealthy, in standby or in maintenance mode.",
                Some(risks.unavailable_nodes),
            ),
            (
                "nodes_unfenceable",
                "Nodes that cannot be fenced.",
                Some(risks.unfenceable_nodes),
            ),
            (
                "leftover_moves",
                "Constraints that remain from manual bans and moves.",
                Some(risks.leftover_moves),
            ),
            (
                "services_stopped",
                "Services that are stopped on purpose.",
                Some(self.stopped),
            ),
        ]
    }
}

/// Returns whether the cause of a diagnosis is the setting that puts a node into maintenance mode.
fn is_node_maintenance(investigator: &Investigator<'_, '_>, diagnosis: &Diagnosis<'_>) -> bool {
    investigator.snapshot.nodes.iter().any(|(node, condition)| {
        !investigator.snapshot.is_bundle_node(node) && matches!(condition, NodeCondition::Maintenance(setting) if diagnosis.explanation.shared == Some(setting_key(*setting)))
    })
}
