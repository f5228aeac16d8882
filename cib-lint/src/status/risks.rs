//! Finds what the cluster could not survive in its present state.

mod disabled;

use cib_model::cib::Attr;
use cib_model::cluster::NodeKind;
use cib_model::internal::{
    Shortfall, broken_replication, cannot_join, describe_lingering_bans, doubtful_drbd_score,
    ignored_failures,
};
use cib_model::text::quote_value;
use cib_model::value::Role;
use cib_rules::internal::absent_node_advice;
use foldhash::HashSet;

use super::availability::Availability;
use super::causes::Investigator;
use super::diagnosis::Diagnosis;
use super::failover::{Failover, Gap, without_other_node};
use super::fencing::{self, DeviceFault, Outlook};
use super::forecast::Forecast;
use super::snapshot::Snapshot;
use super::summary::explains_fencing;
use super::wording::{self, names, names_are};
use crate::conditions::leftover_bans;
use crate::linter::core_checks::verdict::{Fenceability, NodeVerdict, describe_rules};
use crate::report::core_reason::FILTERED;

/// The risks as sentences, and as numbers for monitoring.
#[derive(Debug, Clone, Default)]
pub(super) struct Risks {
    pub(super) messages: Vec<String>,
    /// The next steps for some of the messages, by their index. They are too long for the first line of a report.
    advice: Vec<(usize, String)>,
    pub(super) unavailable_nodes: usize,
    pub(super) unfenceable_nodes: usize,
    pub(super) leftover_moves: usize,
    /// The number of services that the failure of one more node would leave down or unpromoted, if that is known.
    pub(super) without_failover: Option<usize>,
    /// The services that the failure of one more node would take down, unless they are pinned to it.
    pub(super) gap: Option<Gap>,
    /// The message about stopped services, which the summary already implies.
    pub(super) implied: Option<String>,
    /// The reason why the result of a failure is not known.
    pub(super) unknown: Option<String>,
    /// The nodes of which only their fence agents know whether they can be fenced, as a phrase.
    undecided: String,
    /// The constraints that pin services to their nodes, as a phrase.
    pins: String,
}

impl Risks {
    pub(super) fn find(
        investigator: &Investigator<'_, '_>,
        groups: &[Vec<Diagnosis<'_>>],
        verdicts: &[NodeVerdict],
    ) -> Self {
        let snapshot = investigator.snapshot;
        let forecast = investigator.forecast;
        let implied = disabled::stopped_services(investigator, groups);
        let mut risks = Self {
            messages: Vec::from_iter(implied.clone()),
            implied,
            ..Self::default()
        };

        let available = Availability::new(investigator);
        risks.unavailable_nodes = available.unavailable;
        risks.messages.extend(available.message());
        for node in snapshot.cluster.members().unwrap_or_default() {
            if cannot_join(snapshot.cluster, &node.name) && !forecast.fences(&node.name) {
                risks.messages.push(format!(
                    "{} is not in corosync.conf, and cannot join: {}",
                    quote_value(&node.name),
                    absent_node_advice(snapshot.cluster, &node.name)
                ));
            }
        }
        let blocking = risks.add_fencing(snapshot, forecast, groups, verdicts);
        for device in snapshot.cluster.fence_devices() {
            risks
                .messages
                .extend(describe_lingering_bans(snapshot.cluster, device));
        }
        risks.add_leftover_moves(snapshot);
        if available.members.len() < 2 || snapshot.cluster.lacks_fencing() {
            let services = snapshot.services.iter().enumerate();
            let running = services
                .filter(|(index, service)| {
                    !service.is_fence_device() && !forecast.nodes_of(*index, false).is_empty()
                })
                .count();
            risks.without_failover = forecast.unknown.is_none().then_some(running);
            if running > 0 && !snapshot.cluster.has_one_node() {
                risks.gap = Some(Gap::of_all(match &available.clause {
                    _ if snapshot.cluster.lacks_fencing() => "there is no fence device".to_owned(),
                    Some(nodes) => match available.members[..] {
                        [last] => without_other_node(investigator, last, nodes),
                        _ => nodes.clone(),
                    },
                    None => "there is only one cluster node".to_owned(),
                }));
            }
            // A cluster with one cluster node can still be meant to survive the failure of a remote node.
            if snapshot.cluster.has_one_member() && !available.remotes.is_empty() {
                let failover = Failover::check(investigator, &[], &available, &blocking);
                risks.messages.extend(failover.messages);
            }
        } else {
            let failover = Failover::check(investigator, &available.members, &available, &blocking);
            risks.unknown = failover.unknown.or_else(|| investigator.doubt());
            risks.without_failover = risks.unknown.is_none().then_some(failover.lost.len());
            risks.gap = failover.gap;
            risks.messages.extend(failover.messages);
            risks.pins = names(failover.pins);
        }
        if snapshot.cluster.is_filtered() {
            risks.unknown = Some(FILTERED.to_owned());
            risks.without_failover = None;
        }
        risks.add_doubtful_replicas(snapshot);
        risks.add_shortfalls(investigator);
        risks.messages.extend(disabled::monitors(snapshot));
        risks.add_open_fencing(verdicts);
        risks
    }

    /// Returns the messages, each with its advice.
    pub(super) fn with_advice(&self) -> Vec<String> {
        let mut messages = self.messages.clone();
        for (index, advice) in &self.advice {
            messages[*index] = format!("{}; {advice}", messages[*index]);
        }
        messages
    }

    /// Returns the clauses that limit an all-clear, each after a semicolon.
    pub(super) fn limits(&self) -> Option<String> {
        let mut limits = String::new();
        if let Some(count @ 1..) = self.without_failover {
            let services = crate::text::phrases::count(count, "service");
            limits = format!("; the configuration allows no other node for {services}");
            if !self.pins.is_empty() {
                limits = format!("{limits} ({})", self.pins);
            }
        }
        if !self.undecided.is_empty() {
            let nodes = &self.undecided;
            limits = format!("{limits}; the CIB does not show whether {nodes} can be fenced");
        }
        (!limits.is_empty()).then_some(limits)
    }

    /// Describes the services that run, but not as configured, unless that is an alarm of its own.
    fn add_shortfalls(&mut self, investigator: &Investigator<'_, '_>) {
        let snapshot = investigator.snapshot;
        for failure in ignored_failures(snapshot.cluster, snapshot.now) {
            let summary = wording::failure_summary(&failure);
            let node = quote_value(failure.node);
            self.messages.push(format!(
                "{summary} on {node}, and `on-fail=ignore` keeps Pacemaker from recovering it"
            ));
        }

        let Ok(judgement) = &investigator.judgement else {
            return;
        };

        for service in snapshot
            .services
            .iter()
            .filter(|service| snapshot.runs(service))
        {
            let id = quote_value(service.id());
            self.messages.push(match judgement.shortfall(service.id()) {
                Some(Shortfall::Apart {
                    needs,
                    is_promoted: false,
                }) => format!(
                    "{id} runs apart from {}, which it seems to need",
                    quote_value(needs)
                ),
                Some(Shortfall::TooFew {
                    is_promoted,
                    found,
                    wanted,
                }) => {
                    let role = if is_promoted { "promoted" } else { "running" };
                    format!("{id} has only {found} of {wanted} {role} instances")
                }
                _ => continue,
            });
        }
    }

    /// Describes the nodes of which it is not known whether they can be fenced.
    fn add_open_fencing(&mut self, verdicts: &[NodeVerdict]) {
        let names_with = |verdict| {
            let nodes = verdicts.iter().filter(|node| node.verdict == verdict);
            names(nodes.map(|node| &node.node))
        };
        self.undecided = names_with(Fenceability::Unknown);

        let nodes = names_with(Fenceability::Disputed);
        if !nodes.is_empty() {
            self.messages.push(format!(
                "the fencing of {nodes} may not work: `cib-lint fencing` shows why"
            ));
        }
    }

    /// Describes the DRBD replicas that Pacemaker would promote, although they may have old data.
    fn add_doubtful_replicas(&mut self, snapshot: &Snapshot<'_>) {
        for service in &snapshot.services {
            for instance in snapshot.working(service) {
                if instance.role == Role::Unpromoted
                    && let Some(score) =
                        doubtful_drbd_score(snapshot.cluster, service.id(), instance.node)
                    && broken_replication(snapshot.cluster, service.id(), instance.node).is_none()
                {
                    self.messages.push(format!(
                        "the replica of {} on {} is disconnected from a peer (promotion score {score}), so a failover can promote old data",
                        quote_value(service.id()),
                        quote_value(instance.node)
                    ));
                }
            }
        }
    }

    /// Describes the nodes that cannot be fenced, and returns those whose failure would block the recovery.
    fn add_fencing<'v>(
        &mut self,
        snapshot: &Snapshot<'v>,
        forecast: &Forecast<'v>,
        groups: &[Vec<Diagnosis<'_>>],
        verdicts: &[NodeVerdict],
    ) -> Vec<&'v str> {
        const CONSEQUENCE: &str = "so if that node fails, its resources may not fail over";
        let cluster = snapshot.cluster;
        let nodes: Vec<_> = snapshot
            .nodes
            .iter()
            .map(|(node, _)| *node)
            .filter(|it| it.kind != NodeKind::Guest && !cluster.has_one_node())
            .map(|it| &*it.name)
            .collect();
        let general = if cluster.lacks_fencing() {
            Some(
                "fencing is enabled without a fence device, so Pacemaker cannot recover any resource",
            )
        } else {
            let is_disabled = cluster.fencing_enabled() == Some(false) && !nodes.is_empty();
            is_disabled
                .then_some("fencing is disabled, so a resource can run twice if a node hangs")
        };
        if let Some(message) = general {
            self.messages.push(message.to_owned());
            self.unfenceable_nodes = nodes.len();
            return Vec::new();
        }

        let explained: Vec<_> = forecast
            .fenced
            .iter()
            .filter(|fencing| explains_fencing(groups, fencing.node))
            .filter_map(|fencing| Outlook::new(snapshot, fencing.node).fault)
            .collect();
        let mut blocking = Vec::new();
        let mut uncovered = Vec::new();
        for node in nodes {
            let outlook = Outlook::new(snapshot, node);
            let details = outlook.details();
            blocking.extend(details.as_ref().map(|_| node));
            match details {
                _ if forecast.fences(node) => {}
                _ if outlook.is_pending => {
                    let message =
                        format!("an attempt to fence {} is in progress", quote_value(node));
                    self.messages.push(message);
                }
                _ if outlook.fault == Some(DeviceFault::Missing) => uncovered.push(node),
                Some(_)
                    if outlook.failed.is_empty()
                        && outlook
                            .fault
                            .as_ref()
                            .is_some_and(|it| explained.contains(it)) =>
                {
                    let node = quote_value(node);
                    let message = format!("{node} depends on the same fence device, {CONSEQUENCE}");
                    self.messages.push(message);
                }
                Some(details) => {
                    if let Some(verdict) = verdicts.iter().find(|verdict| verdict.node == node)
                        && let Some(advice) = outlook.advice(verdict)
                    {
                        self.advice.push((self.messages.len(), advice));
                    }
                    self.messages.push(format!("{details}, {CONSEQUENCE}"));
                }
                None => {}
            }
            let unfencing = fencing::failed_unfencing(snapshot, node);
            let unfencing = unfencing.map(|it| it + ", so resources may not start on that node");
            self.messages.extend(unfencing);
        }

        if !uncovered.is_empty() {
            let (verb, subject) = match uncovered.len() {
                1 => ("has", "it"),
                _ => ("have", "one"),
            };
            let message = format!(
                "{} {verb} no fence device: if {subject} fails, its resources may not fail over",
                names(uncovered)
            );
            self.messages.push(message);
        }
        if !cluster.has_one_node() {
            self.add_broken_fencing(snapshot, verdicts, &mut blocking);
        }
        self.unfenceable_nodes = blocking.len();
        blocking
    }

    /// Adds the nodes whose devices look usable, but that a finding or the probe shows to be broken.
    fn add_broken_fencing<'v>(
        &mut self,
        snapshot: &Snapshot<'v>,
        verdicts: &[NodeVerdict],
        blocking: &mut Vec<&'v str>,
    ) {
        let described: HashSet<_> = blocking.iter().copied().collect();
        let mut broken = Vec::new();
        for (node, judged) in snapshot
            .cluster
            .nodes()
            .unwrap_or_default()
            .iter()
            .zip(verdicts)
        {
            if judged.verdict == Fenceability::Broken && !described.contains(&*node.name) {
                blocking.push(&node.name);
                broken.push(judged);
            }
        }

        // The probe describes its own failures.
        broken.retain(|node| !node.rules.is_empty());
        if !broken.is_empty() {
            self.messages.push(format!(
                "{} cannot be fenced, because {}",
                names(broken.iter().map(|node| &node.node)),
                describe_rules(broken.iter().flat_map(|node| &node.rules))
            ));
        }
    }

    /// Counts the constraints that manual moves have left, and describes those of services that run.
    fn add_leftover_moves(&mut self, snapshot: &Snapshot<'_>) {
        let manual = || leftover_bans(snapshot.cluster, snapshot.now);
        self.leftover_moves = manual().count();
        let locations = manual().filter(|location| {
            let resource = location.rsc.as_ref();
            let resource = resource.and_then(|it| snapshot.cluster.resource(it.as_str()));
            let mut services = resource.into_iter().flat_map(|it| snapshot.services_in(it));
            services.any(|it| snapshot.runs(&snapshot.services[it]))
        });
        let ids: Vec<_> = locations
            .filter_map(|it| it.id.as_ref())
            .map(Attr::as_str)
            .collect();
        if !ids.is_empty() {
            let message = format!("{} left over from a manual ban or move", names_are(&ids));
            self.messages.push(message);
        }
    }
}
