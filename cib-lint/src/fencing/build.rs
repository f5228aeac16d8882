//! Builds the fencing report from a `Cluster`.

mod hypervisors;
mod redact;
mod truncate;

use std::collections::{BTreeMap, BTreeSet};

use cib_model::Cluster;
use cib_model::cluster::{
    ClusterNode, Connection, FenceDevice, FencingStep, FencingVerdict, NodeFencing, NodeKind,
    Partition, SplitOutcome, StepDevice, TargetCondition, Targets, Weakness as ModelWeakness,
};
use cib_model::facts::Through;
use cib_model::input::{Companions, HostFiles};
use cib_model::internal::{Quorum, QuorumAid, cannot_join, voting_members, with_priorities};
use cib_model::secrets::password_in_uri;
use cib_model::value::Duration;
use cib_rules::internal::failed_fencing_advice;
pub(crate) use truncate::ListDetail;
use truncate::nodes_needing_full_lists;

use super::labels::{
    CANNOT_WORK, CONDITION, FINDING, LEVEL_STOPS_NOTHING, SHARED_ENDPOINT, UNLISTED, VERDICT,
};
use super::{
    Coverage, Delay, Device, Endpoint, Fault, FencedNode, FencingReport, Half, IdleDevice, Kind,
    Outcome, Split, Tie, Way, Weakness,
};
use crate::linter::Config;
use crate::linter::core_checks::verdict::{
    Fenceability, FencingFindings, NodeVerdict, describe_rules,
};
use crate::linter::project::Project;

impl FencingReport {
    /// Builds the report for a table or picture, and returns it with the verdict on each node. It shortens the lists of nodes
    /// that can run a device, which are quadratic in the size of the cluster.
    #[doc(hidden)]
    pub fn with_verdicts(
        cluster: &Cluster<'_>,
        companions: &Companions<'_>,
        hosts: &HostFiles<'_>,
    ) -> Option<(Self, Vec<NodeVerdict>)> {
        cluster.nodes()?;
        let config = Config::for_saved_cib(None);
        let findings = FencingFindings::new(cluster, companions, hosts, &config);
        let report = Self::build(cluster, companions, &findings, ListDetail::Short)?;
        Some((report, findings.verdicts))
    }

    /// Reports how each node is fenced. Returns `None` if the files neither list nor name the nodes.
    pub fn of_project(project: &Project<'_>) -> Option<Self> {
        Self::build(
            project.cluster,
            project.companions,
            &FencingFindings::of_project(project),
            ListDetail::Whole,
        )
    }

    /// Like [`FencingReport::of_project`], with the short lists of a table or picture.
    pub(crate) fn of_project_for_display(project: &Project<'_>) -> Option<Self> {
        let findings = FencingFindings::of_project(project);
        Self::build(
            project.cluster,
            project.companions,
            &findings,
            ListDetail::Short,
        )
    }

    pub(crate) fn build(
        cluster: &Cluster<'_>,
        companions: &Companions<'_>,
        findings: &FencingFindings,
        lists: ListDetail,
    ) -> Option<Self> {
        let name = cluster.option("cluster-name");
        let name = name.filter(|name| !name.conditional && !name.is_hidden());
        let hypervisors = hypervisors::weaknesses_by_node(cluster);
        let fenced = |(node, verdict), lists| {
            let mut fencing = cluster.fencing_with(node, companions);
            let messages = findings.messages(&fencing);
            fencing.verdict = in_terms_of_model(verdict);
            let mut node = fenced_node(&fencing, cluster, &messages, &hypervisors, lists);
            let reason = reason_for(verdict, cluster).or_else(|| lingering_ban(&fencing, findings));
            node.weaknesses.splice(..0, reason);
            node
        };

        let all = cluster.fencing_nodes()?.iter().zip(&findings.verdicts);
        let mut nodes: Vec<FencedNode> = all.clone().map(|node| fenced(node, lists)).collect();
        if lists == ListDetail::Short {
            let counted = nodes_needing_full_lists(&nodes);
            for (at, (filled, node)) in nodes.iter_mut().zip(all).enumerate() {
                if counted.contains(&at) {
                    *filled = fenced(node, ListDetail::Whole);
                }
            }
        }

        let mut split = split(cluster, &with_priorities(Quorum::new(cluster, companions)));
        // Delays decide a split only between devices that work.
        let is_doubtful = |(node, judged): (&FencedNode, &NodeVerdict)| {
            node.kind == Kind::Member
                && !judged.is_decided_by_quorum
                && matches!(
                    judged.verdict,
                    Fenceability::Broken | Fenceability::Disputed
                )
        };
        if let Some(split) = &mut split
            && matches!(
                split.outcome,
                Outcome::FirstWins | Outcome::SecondWins | Outcome::Either | Outcome::ByPriority
            )
            && nodes.iter().zip(&findings.verdicts).any(is_doubtful)
        {
            split.outcome = Outcome::Undecided;
        }
        let mut report = Self {
            cluster: name.map(|name| name.value.as_str().to_owned()),
            pacemaker: cluster.version.to_string(),
            enabled: cluster.fencing_enabled(),
            idle: unused_devices(cluster, &nodes),
            nodes,
            split,
        };
        report.redact(&cluster.secrets());
        Some(report)
    }
}

/// Returns the nearest value for a verdict that [`Coverage`] has too, whose values version 1 of the JSON report fixes.
fn in_terms_of_model(node: &NodeVerdict) -> FencingVerdict {
    match node.verdict {
        Fenceability::Broken if node.has_hidden_fault() => FencingVerdict::Uncovered,
        // A probe has decided it.
        Fenceability::Fenceable if node.model == FencingVerdict::Undecided => {
            FencingVerdict::Covered
        }
        Fenceability::Broken | Fenceability::Fenceable => node.model,
        Fenceability::Unknown | Fenceability::Disputed | Fenceability::Unused => {
            FencingVerdict::Undecided
        }
    }
}

/// Explains a verdict that the devices in the report do not show.
fn reason_for(node: &NodeVerdict, cluster: &Cluster<'_>) -> Option<Weakness> {
    let causes = describe_rules(&node.rules);
    let details = if node.rules.is_empty() {
        String::new()
    } else {
        format!(": {causes}")
    };
    let text = match node.verdict {
        Fenceability::Broken if node.is_decided_by_quorum => {
            format!("because the other nodes lose quorum with it{details}")
        }
        Fenceability::Disputed if node.is_decided_by_quorum => {
            format!("unknown: quorum depends on a node that the CIB lacks{details}")
        }
        Fenceability::Disputed if node.has_failed_earlier => format!(
            "unknown: an earlier attempt to fence it has failed; {}",
            node.advice_after_failure(cluster)
        ),
        Fenceability::Disputed => format!("unknown: may not work, because {causes}"),
        Fenceability::Unknown => {
            format!("unknown: {}", node.doubt.as_ref()?.details())
        }
        _ if !node.has_hidden_fault() => return None,
        _ if node.rules.is_empty() => "the probe has failed".to_owned(),
        // After a probe, its report has the remaining steps.
        _ if node.needs_retry() && !node.has_passed_probe && !cannot_join(cluster, &node.node) => {
            format!(
                "because {causes}; {}",
                failed_fencing_advice(cluster, &node.node)
            )
        }
        _ => format!("because {causes}"),
    };
    Some(Weakness::new(VERDICT, text))
}

/// Names the expired ban that keeps a device from the other nodes. The constraints seem to allow it there, so the usual
/// reason would puzzle the reader.
fn lingering_ban(fencing: &NodeFencing<'_, '_>, findings: &FencingFindings) -> Option<Weakness> {
    let ban = findings.lingering_ban(fencing)?;
    (fencing.verdict == FencingVerdict::OnlyByItself).then(|| Weakness::new(VERDICT, ban.clone()))
}

fn fenced_node<'c>(
    fencing: &NodeFencing<'_, 'c>,
    cluster: &Cluster<'c>,
    findings: &[&String],
    hypervisors: &BTreeMap<String, Weakness>,
    lists: ListDetail,
) -> FencedNode {
    let node = &fencing.node;
    // The weakness that all fencing depends on one host says the same.
    let is_shared = |it: &ModelWeakness<'_, '_>| matches!(it, ModelWeakness::SharedEndpoint(_));
    let hypervisor = hypervisors.get(&*node.name);
    let hypervisor = hypervisor.filter(|_| !fencing.weaknesses.iter().any(is_shared));
    FencedNode {
        name: node.name.to_string(),
        kind: match node.kind {
            NodeKind::Member => Kind::Member,
            NodeKind::Remote => Kind::Remote,
            NodeKind::Guest => Kind::Guest,
            NodeKind::Leftover => Kind::Leftover,
        },
        coverage: match fencing.verdict {
            FencingVerdict::Disabled => Coverage::Disabled,
            FencingVerdict::Uncovered => Coverage::Uncovered,
            FencingVerdict::OnlyByItself => Coverage::OnlyByItself,
            FencingVerdict::Covered => Coverage::Covered,
            FencingVerdict::WithItsHost => Coverage::WithItsHost,
            FencingVerdict::ByWatchdog => Coverage::ByWatchdog,
            FencingVerdict::Undecided => Coverage::Undecided,
        },
        ways: fencing
            .steps
            .iter()
            .map(|step| build_way(step, node, cluster, lists))
            .collect(),
        weaknesses: fencing
            .weaknesses
            .iter()
            .map(|it| weakness(it, &fencing.steps))
            .chain(hypervisor.cloned())
            .chain(cluster.fencing_condition(fencing).map(condition))
            .chain(
                findings
                    .iter()
                    .map(|text| Weakness::new(FINDING, (*text).clone())),
            )
            .chain(cluster.nodes().is_none().then(unlisted))
            .collect(),
    }
}

fn build_way<'c>(
    step: &FencingStep<'_, 'c>,
    node: &ClusterNode<'_>,
    cluster: &Cluster<'c>,
    lists: ListDetail,
) -> Way {
    let devices = step.devices.iter();
    Way {
        level: step.index,
        // A level that reports success without stopping the node does not work.
        works: if step.may_report_false_success() {
            Some(false)
        } else {
            step.works()
        },
        devices: devices.map(|it| device(it, node, cluster, lists)).collect(),
    }
}

fn device<'c>(
    device: &StepDevice<'_, 'c>,
    target: &ClusterNode<'_>,
    cluster: &Cluster<'c>,
    lists: ListDetail,
) -> Device {
    /// Two names are enough: the table names a single other node, and prints "all other nodes" for more.
    const SEVERAL: usize = 2;
    let is_short =
        |device| lists == ListDetail::Short && cluster.may_all_others_use(device, target);
    let most = if device.device.is_some_and(is_short) {
        SEVERAL
    } else {
        usize::MAX
    };
    let runners = device.device.into_iter();
    let runners = runners.flat_map(|device| cluster.runners(device));
    let others: Vec<_> = runners
        .filter(|(runner, _)| !runner.is_named(&target.name))
        .take(most)
        .collect();
    let names = |wanted: Option<bool>| {
        let runners = others.iter().filter(|(_, may)| *may == wanted);
        runners.map(|(runner, _)| runner.name.to_string()).collect()
    };
    let plug = |device| cluster.plug(device, &target.name);
    Device {
        name: device.name.to_owned(),
        agent: device.device.map(|device| device.agent().to_owned()),
        fault: fault(device),
        usable: device.is_usable(),
        plug: device.device.and_then(plug).map(str::to_owned),
        runs_on: names(Some(true)),
        may_run_on: names(None),
        others: others.len(),
        runs_on_target: device
            .device
            .map_or(Some(false), |device| cluster.may_use(device, target)),
        is_watchdog: device.is_watchdog,
        delay: device.delay.map(delay),
        action: device.action.clone(),
        timeout_ms: device.timeout.map(Duration::milliseconds),
        endpoint: endpoint(device),
    }
}

/// Returns why a device cannot fence its target. Also `None` for a refused connection, for which version 1 of the JSON
/// report has no `fault` (see [`Device::problem`]).
fn fault(device: &StepDevice<'_, '_>) -> Option<Fault> {
    if device.is_usable() != Some(false) {
        return None;
    }
    Some(if device.device.is_none() {
        Fault::Missing
    } else if device.is_stopped {
        Fault::Stopped
    } else if device.can_fence == Some(false) {
        Fault::NotItsTarget
    } else if device.connection == Connection::Refused {
        return None;
    } else if device.runs_only_on_target() {
        Fault::OnlyOnItsTarget
    } else {
        Fault::NobodyMayRun
    })
}

fn delay((min, max): (Duration, Duration)) -> Delay {
    Delay {
        min_ms: min.milliseconds(),
        max_ms: max.milliseconds(),
    }
}

fn endpoint(device: &StepDevice<'_, '_>) -> Option<Endpoint> {
    if let Some(endpoint) = &device.endpoint {
        return Some(redacted_endpoint(endpoint));
    }
    let through = device.device?.known?.through?;
    Some(Endpoint {
        kind: endpoint_kind(through),
        host: None,
    })
}

fn endpoint_kind(through: Through) -> &'static str {
    match through {
        Through::Hypervisor => "hypervisor",
        Through::Board => "board",
        Through::Switch => "switch",
        Through::Manager => "manager",
        Through::Cloud => "cloud",
        Through::Disk => "disk",
        Through::Multicast => "multicast",
    }
}

/// Converts an endpoint for the report, and masks any password in its URI.
fn redacted_endpoint(endpoint: &cib_model::cluster::Endpoint<'_>) -> Endpoint {
    let mut host = endpoint.host.clone();
    if let Some(secret) = password_in_uri(&host) {
        host.replace_range(secret, "****");
    }
    Endpoint {
        kind: endpoint_kind(endpoint.through),
        host: Some(host),
    }
}

fn weakness(weakness: &ModelWeakness<'_, '_>, steps: &[FencingStep<'_, '_>]) -> Weakness {
    let agent = |device: &FenceDevice<'_>| (device.id().to_owned(), device.agent().to_owned());
    match weakness {
        ModelWeakness::FencesNothing(device) => {
            let (id, agent) = agent(device);
            let mut devices = steps.iter().flat_map(|step| &step.devices);
            let used = devices.find(|it| it.name == id && !it.is_heuristic());
            let why = used.map_or(agent, no_effect_reason);
            Weakness::new(
                "fences-nothing",
                format!("{id} does not stop the node ({why})"),
            )
        }
        ModelWeakness::ForTestsOnly(device) => {
            let (id, agent) = agent(device);
            let text = format!(
                "{id} is only for tests ({agent}): it depends on the node or on a person, or does nothing"
            );
            Weakness::new("for-tests-only", text)
        }
        ModelWeakness::EndpointIsTarget(endpoint) => {
            Weakness::with_endpoint("endpoint-is-target", endpoint, |host| {
                format!("{host} is the node itself, and fails with it")
            })
        }
        ModelWeakness::EndpointIsClusterResource(endpoint, holder) => {
            Weakness::with_endpoint("endpoint-is-cluster-resource", endpoint, |host| {
                format!(
                    "{host} is an address of the resource {}, and fails with it",
                    holder.id()
                )
            })
        }
        ModelWeakness::StepFails(device) if device.is_usable() != Some(false) => {
            Weakness::new(LEVEL_STOPS_NOTHING, describe_false_success(device, steps))
        }
        ModelWeakness::StepFails(device) => {
            let fault = fault(device).map_or(CANNOT_WORK, Fault::describe);
            let text = format!("the level with {} always fails: {fault}", device.name);
            Weakness::new("level-fails", text)
        }
        ModelWeakness::OnlyOneNodeMayRun(node) => {
            let text = format!("only {} can fence it", node.name);
            Weakness::new("only-one-node-may-run", text)
        }
        ModelWeakness::OnlyOnboard(endpoint) => {
            Weakness::with_endpoint("only-onboard", endpoint, |_| {
                "if the node loses power, so does its BMC".to_owned()
            })
        }
        ModelWeakness::SharedEndpoint(endpoint) => {
            Weakness::with_endpoint(SHARED_ENDPOINT, endpoint, |host| {
                format!("all fencing depends on {host}")
            })
        }
    }
}

fn unlisted() -> Weakness {
    let text = "the nodes are not listed: the cluster may have others";
    Weakness::new(UNLISTED, text.to_owned())
}

/// Describes the condition on which a device without a host list fences a node.
fn condition((device, condition): (&FenceDevice<'_>, TargetCondition)) -> Weakness {
    let id = device.id();
    let text = match condition {
        TargetCondition::SbdSlot => format!("if it runs SBD and has a slot on the disk of {id}"),
        TargetCondition::DiskKey => format!("if its key is registered on the disks of {id}"),
        _ => format!("if {id} finds an instance with its name; otherwise set pcmk_host_map"),
    };
    Weakness::new(CONDITION, text)
}

/// Describes the consequence of a level whose device reports success without stopping the node.
fn describe_false_success(device: &StepDevice<'_, '_>, steps: &[FencingStep<'_, '_>]) -> String {
    let has_it = |step: &FencingStep<'_, '_>| step.devices.iter().any(|it| it.span == device.span);
    let mut levels = steps.iter().skip_while(|step| !has_it(step));
    let name = |step: Option<&FencingStep<'_, '_>>| Some(format!("level {}", step?.index?));
    let level = name(levels.next()).unwrap_or_else(|| "a level".to_owned());
    let text = format!("{level} reports success without stopping the node");
    match name(levels.next()) {
        Some(next) => format!("{text}: {next} is never tried"),
        None => text,
    }
}

/// Explains why a device does not stop the node although its agent could.
fn no_effect_reason(device: &StepDevice<'_, '_>) -> String {
    match device.action.as_deref() {
        Some(action) if device.connection != Connection::Pretended => {
            format!("its action is {action}")
        }
        _ if device
            .device
            .is_some_and(|device| device.agent().starts_with("fence_")) =>
        {
            "it takes a missing machine for off".to_owned()
        }
        _ => "it uses the test driver of libvirt".to_owned(),
    }
}

impl Weakness {
    fn new(kind: &'static str, text: String) -> Self {
        Self {
            kind,
            text,
            endpoint: None,
        }
    }

    fn with_endpoint(
        kind: &'static str,
        endpoint: &cib_model::cluster::Endpoint<'_>,
        text: impl Fn(&str) -> String,
    ) -> Self {
        let endpoint = redacted_endpoint(endpoint);
        Self {
            kind,
            text: text(endpoint.host.as_deref().unwrap_or_default()),
            endpoint: Some(endpoint),
        }
    }
}

/// Returns the fence devices that no node uses.
fn unused_devices(cluster: &Cluster<'_>, nodes: &[FencedNode]) -> Vec<IdleDevice> {
    let ways = nodes.iter().flat_map(|node| &node.ways);
    let used: BTreeSet<&str> = ways
        .flat_map(|way| &way.devices)
        .map(|device| device.name.as_str())
        .collect();
    let devices = cluster.fence_devices().iter();
    let idle = devices.filter(|device| !used.contains(device.id()));
    idle.map(|device| IdleDevice {
        name: device.id().to_owned(),
        agent: device.agent().to_owned(),
        targets: match &device.targets {
            Targets::Known(targets) => {
                let targets = targets.iter().map(|target| target.name.to_owned());
                Some(targets.collect())
            }
            Targets::Any | Targets::Unknown => None,
        },
    })
    .collect()
}

/// Analyzes one split of the cluster into two halves; for two nodes, it is the only one. With an odd number of nodes,
/// the larger half has quorum, so there is nothing to report unless quorum is ignored.
fn split(cluster: &Cluster<'_>, quorum: &Quorum<'_, '_>) -> Option<Split> {
    let members = voting_members(cluster)?;
    let is_even = members.len().is_multiple_of(2);
    if cluster.fencing_enabled() == Some(false) || !(is_even || quorum.is_optional()) {
        return None;
    }

    let split = quorum.split(&members[..members.len() / 2])?;
    let has_quorum = split.halves.each_ref().map(|half| half.has_quorum);
    let tie = match (quorum.aid(), has_quorum) {
        _ if !is_even => None,
        (_, [Some(true), Some(true)]) => Some(Tie::Both),
        (_, [Some(false), Some(false)]) => Some(Tie::Neither),
        (Some(QuorumAid::Device), _) => Some(Tie::QuorumDevice),
        (Some(QuorumAid::TieBreaker), _) => Some(Tie::TieBreaker),
        _ => None,
    };

    let is_decided = matches!(tie, Some(Tie::TieBreaker | Tie::QuorumDevice))
        && split.outcome != SplitOutcome::NobodyFences
        && quorum.absent_nodes().next().is_none()
        && !quorum.is_optional();
    // Equal delays do not always make a race: a disk lets only one node remove the key of the other.
    let is_fixed = |half: &Partition<'_, '_>| half.delay.is_some_and(|(min, max)| min == max);
    let avoids_race = members.len() == 2
        && split.outcome == SplitOutcome::Either
        && split.halves.iter().all(is_fixed)
        && quorum.fence_race().is_none();
    let outcome = if is_decided {
        Outcome::ByQuorum
    } else if avoids_race {
        Outcome::Undecided
    } else {
        outcome(split.outcome)
    };

    let half = |half: &Partition<'_, '_>| Half {
        nodes: half
            .nodes
            .iter()
            .map(|node| node.name.to_string())
            .collect(),
        quorum: half.has_quorum,
        may_fence: half.may_fence,
        can_fence: half.can_fence_other,
        delay: half.delay.map(delay),
    };
    Some(Split {
        halves: split.halves.each_ref().map(half),
        tie,
        outcome,
    })
}

fn outcome(outcome: SplitOutcome) -> Outcome {
    match outcome {
        SplitOutcome::FirstWins(0) => Outcome::FirstWins,
        SplitOutcome::FirstWins(_) => Outcome::SecondWins,
        SplitOutcome::Either => Outcome::Either,
        SplitOutcome::ByPriority => Outcome::ByPriority,
        SplitOutcome::OnlyOne(0) => Outcome::OnlyFirst,
        SplitOutcome::OnlyOne(_) => Outcome::OnlySecond,
        SplitOutcome::NobodyFences => Outcome::Nobody,
        SplitOutcome::Undecided => Outcome::Undecided,
    }
}
