//! From the view of a cluster to the report.

mod findings;
mod redact;
mod truncate;

use std::collections::{BTreeMap, BTreeSet};

use cib_model::Cluster;
use cib_model::cluster::{
    ClusterNode, Connection, FenceDevice, FencingStep, FencingVerdict, NoQuorumPolicy, NodeFencing,
    NodeKind, SplitOutcome, StepDevice, TargetCondition, Targets,
};
use cib_model::corosync::EvenSplit;
use cib_model::facts::Through;
use cib_model::input::Companions;
use cib_model::secrets::password_in_uri;
use cib_model::value::Duration;
use truncate::{Lists, counted_in_pictures};

use super::labels::{CANNOT_CONNECT, CONDITION, FINDING, LEVEL_PRETENDS};
use super::{
    Coverage, Delay, Device, Endpoint, Fault, FencedNode, FencingReport, Half, IdleDevice, Kind,
    Outcome, Split, Tie, Way, Weakness,
};

impl FencingReport {
    /// How every node of the cluster is fenced. None where the document does not say which nodes there are.
    ///
    /// Of the files beside it `corosync.conf` counts: it says who keeps quorum in a split.
    pub fn new(cluster: &Cluster<'_>, companions: &Companions<'_>) -> Option<Self> {
        Self::with(cluster, companions, Lists::Whole)
    }

    /// Builds the report for a table or picture. It shortens the lists of nodes that can run a device, which are
    /// quadratic in the size of the cluster.
    pub fn to_be_shown(cluster: &Cluster<'_>, companions: &Companions<'_>) -> Option<Self> {
        Self::with(cluster, companions, Lists::Short)
    }

    fn with(cluster: &Cluster<'_>, companions: &Companions<'_>, lists: Lists) -> Option<Self> {
        let name = cluster.option("cluster-name");
        let name = name.filter(|name| !name.conditional && !name.is_hidden());
        let findings = findings::by_device(cluster, companions);
        let fenced = |node, lists| {
            let fencing = cluster.fencing_with(node, companions);
            fenced(&fencing, cluster, &findings, lists)
        };
        let nodes = cluster.nodes()?.iter();
        let mut nodes: Vec<FencedNode> = nodes.map(|node| fenced(node, lists)).collect();
        if lists == Lists::Short {
            let counted = counted_in_pictures(&nodes);
            for (at, (filled, node)) in nodes.iter_mut().zip(cluster.nodes()?).enumerate() {
                if counted.contains(&at) {
                    *filled = fenced(node, Lists::Whole);
                }
            }
        }
        let mut report = Self {
            cluster: name.map(|name| name.value.as_str().to_owned()),
            pacemaker: cluster.version.to_string(),
            enabled: cluster.fencing_enabled(),
            idle: idle(cluster, &nodes),
            nodes,
            split: split(cluster, tie(companions)),
        };
        report.hide(&cluster.secrets());
        Some(report)
    }
}

fn fenced<'c>(
    fencing: &NodeFencing<'_, 'c>,
    cluster: &Cluster<'c>,
    findings: &BTreeMap<String, Vec<String>>,
    lists: Lists,
) -> FencedNode {
    let node = &fencing.node;
    let devices = fencing.steps.iter().flat_map(|step| &step.devices);
    let devices: BTreeSet<_> = devices.map(|device| device.name).collect();
    let findings = devices
        .into_iter()
        .filter_map(|id| findings.get(id))
        .flatten();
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
            .map(|step| way(step, node, cluster, lists))
            .collect(),
        weaknesses: fencing
            .weaknesses
            .iter()
            .map(|it| weakness(it, &fencing.steps))
            .chain(cluster.fencing_condition(fencing).map(condition))
            .chain(findings.map(|text| Weakness::of(FINDING, text.clone())))
            .collect(),
    }
}

fn way<'c>(
    step: &FencingStep<'_, 'c>,
    node: &ClusterNode<'_>,
    cluster: &Cluster<'c>,
    lists: Lists,
) -> Way {
    let devices = step.devices.iter();
    Way {
        level: step.index,
        // To report success and stop nothing is not to work.
        works: if step.only_pretends() {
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
    lists: Lists,
) -> Device {
    /// One other member has its name in the table, several are all others.
    const SEVERAL: usize = 2;
    let is_short = |device| lists == Lists::Short && cluster.may_all_others_use(device, target);
    let most = if device.device.is_some_and(is_short) {
        SEVERAL
    } else {
        usize::MAX
    };
    let runners = device.device.into_iter();
    let runners = runners.flat_map(|device| cluster.runners(device));
    let others = runners.filter(|(runner, _)| !runner.is_named(&target.name));
    let others: Vec<_> = others.take(most).collect();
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

/// None also where the device is refused a connection: the released list of faults has no name for that
/// ([`Device::problem`]).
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
        return Some(shown(endpoint));
    }
    let through = device.device?.known?.through?;
    Some(Endpoint {
        kind: name_of(through),
        host: None,
    })
}

fn name_of(through: Through) -> &'static str {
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

/// The endpoint without what might be a password in it.
fn shown(endpoint: &cib_model::cluster::Endpoint<'_>) -> Endpoint {
    let mut host = endpoint.host.clone();
    if let Some(secret) = password_in_uri(&host) {
        host.replace_range(secret, "****");
    }
    Endpoint {
        kind: name_of(endpoint.through),
        host: Some(host),
    }
}

fn weakness(
    weakness: &cib_model::cluster::Weakness<'_, '_>,
    steps: &[FencingStep<'_, '_>],
) -> Weakness {
    use cib_model::cluster::Weakness as Found;

    let agent = |device: &FenceDevice<'_>| (device.id().to_owned(), device.agent().to_owned());
    match weakness {
        Found::FencesNothing(device) => {
            let (id, agent) = agent(device);
            let mut devices = steps.iter().flat_map(|step| &step.devices);
            let used = devices.find(|it| it.name == id && !it.is_heuristic());
            let why = used.map_or(agent, idle_because);
            Weakness::of(
                "fences-nothing",
                format!("{id} does not stop the node ({why})"),
            )
        }
        Found::ForTestsOnly(device) => {
            let (id, agent) = agent(device);
            let text = format!(
                "{id} is only for tests ({agent}): it depends on the node or on a person, or does nothing"
            );
            Weakness::of("for-tests-only", text)
        }
        Found::EndpointIsTarget(endpoint) => {
            Weakness::through("endpoint-is-target", endpoint, |host| {
                format!("{host} is the node itself, and fails with it")
            })
        }
        Found::EndpointIsClusterResource(endpoint, holder) => {
            Weakness::through("endpoint-is-cluster-resource", endpoint, |host| {
                format!(
                    "{host} is an address of the resource {}, and fails with it",
                    holder.id()
                )
            })
        }
        Found::StepFails(device) if device.is_usable() != Some(false) => {
            Weakness::of(LEVEL_PRETENDS, pretending(device, steps))
        }
        Found::StepFails(device) => {
            let fault = fault(device).map_or(CANNOT_CONNECT, Fault::words);
            let text = format!("the level with {} always fails: {fault}", device.name);
            Weakness::of("level-fails", text)
        }
        Found::OnlyOneNodeMayRun(node) => {
            let text = format!("only {} can fence it", node.name);
            Weakness::of("only-one-node-may-run", text)
        }
        Found::OnlyOnboard(endpoint) => Weakness::through("only-onboard", endpoint, |_| {
            "its management board fails with the power of the node".to_owned()
        }),
        Found::SharedEndpoint(endpoint) => Weakness::through("shared-endpoint", endpoint, |host| {
            format!("all fencing depends on {host}")
        }),
    }
}

/// Describes the condition on which a device without a host list fences a node.
fn condition((device, condition): (&FenceDevice<'_>, TargetCondition)) -> Weakness {
    let id = device.id();
    let text = match condition {
        TargetCondition::SbdSlot => format!("if it runs SBD and has a slot on the disk of {id}"),
        TargetCondition::DiskKey => format!("if its key is registered on the disks of {id}"),
        _ => format!("if {id} finds an instance with its name; otherwise set pcmk_host_map"),
    };
    Weakness::of(CONDITION, text)
}

/// What comes of the level with this device, which reports success and stops nothing.
fn pretending(device: &StepDevice<'_, '_>, steps: &[FencingStep<'_, '_>]) -> String {
    let has_it = |step: &FencingStep<'_, '_>| step.devices.iter().any(|it| it.span == device.span);
    let mut levels = steps.iter().skip_while(|step| !has_it(step));
    let name = |step: Option<&FencingStep<'_, '_>>| Some(format!("level {}", step?.index?));
    let level = name(levels.next()).unwrap_or_else(|| "a level".to_owned());
    let says = format!("{level} reports success without stopping the node");
    match name(levels.next()) {
        Some(next) => format!("{says}: {next} is never tried"),
        None => says,
    }
}

/// Why a device stops nothing whose agent could.
fn idle_because(device: &StepDevice<'_, '_>) -> String {
    match device.action.as_deref() {
        Some(action) if device.connection != Connection::Pretended => {
            format!("its action is {action}")
        }
        _ => "it uses the test driver of libvirt".to_owned(),
    }
}

impl Weakness {
    fn of(kind: &'static str, text: String) -> Self {
        Self {
            kind,
            text,
            endpoint: None,
        }
    }

    fn through(
        kind: &'static str,
        endpoint: &cib_model::cluster::Endpoint<'_>,
        text: impl Fn(&str) -> String,
    ) -> Self {
        let endpoint = shown(endpoint);
        Self {
            kind,
            text: text(endpoint.host.as_deref().unwrap_or_default()),
            endpoint: Some(endpoint),
        }
    }
}

/// The devices that no way of any node consists of.
fn idle(cluster: &Cluster<'_>, nodes: &[FencedNode]) -> Vec<IdleDevice> {
    let ways = nodes.iter().flat_map(|node| &node.ways);
    let used = ways.flat_map(|way| &way.devices);
    let used: BTreeSet<&str> = used.map(|device| device.name.as_str()).collect();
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

/// Who keeps quorum in an even split, where all the `corosync.conf` say the same.
fn tie(companions: &Companions<'_>) -> Option<Tie> {
    let mut ties = companions.corosync.iter().map(|conf| conf.it.even_split());
    let first = ties.next()??;
    ties.all(|tie| tie == Some(first)).then_some(match first {
        EvenSplit::Both => Tie::Both,
        EvenSplit::TieBreaker => Tie::TieBreaker,
        EvenSplit::Device => Tie::QuorumDevice,
        EvenSplit::Neither => Tie::Neither,
    })
}

/// The split of a cluster into two halves of the same size: one of them, and for two nodes the only one. Of an odd
/// number of nodes the larger half has quorum, and there is nothing to say, unless quorum is ignored.
fn split(cluster: &Cluster<'_>, tie: Option<Tie>) -> Option<Split> {
    let members = cluster.members()?;
    if cluster.fencing_enabled() == Some(false) {
        return None;
    }
    let is_even = members.len().is_multiple_of(2);
    let policy = cluster.no_quorum_policy();
    let is_ignored = policy.is_some_and(|(policy, _)| policy == NoQuorumPolicy::Ignore);
    // What corosync.conf says of halves is about those of the same size.
    let tie = tie.filter(|_| is_even);
    let first = members.get(..members.len() / 2);
    let split = cluster.split(first.filter(|_| is_even || is_ignored)?)?;
    let outcome = match (tie, outcome(split.outcome)) {
        (Some(Tie::Neither), _) if !is_ignored => Outcome::Nobody,
        (Some(Tie::TieBreaker | Tie::QuorumDevice), _) if !is_ignored => Outcome::ByQuorum,
        (_, outcome) => outcome,
    };
    let quorum = match tie {
        Some(Tie::Both) => Some(true),
        Some(Tie::Neither) => Some(false),
        _ => None,
    };
    let half = |half: &cib_model::cluster::Partition<'_, '_>| Half {
        nodes: half
            .nodes
            .iter()
            .map(|node| node.name.to_string())
            .collect(),
        quorum: quorum.or(half.has_quorum),
        may_fence: match outcome {
            Outcome::ByQuorum => None,
            Outcome::Nobody if quorum == Some(false) => Some(false),
            _ => half.may_fence,
        },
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
