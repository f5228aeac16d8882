//! States what the files show for a core check that passes.

use std::collections::BTreeSet;

use cib_model::Cluster;
use cib_model::cluster::{FenceDevice, OnOwnTarget, SplitOutcome, TargetCondition};
use cib_model::internal::{Quorum, QuorumAid, is_blocked_by_wait_for_all, voting_members};
use cib_model::text::quote_value;

use super::NodeSummary;
use super::verdict::failed_starts;
use crate::report::core_outcome::CoreOutcome;
use crate::report::not_checked::unjudged::list;
use crate::text::phrases::count;

/// Counts the nodes that can be fenced, and states what is assumed, or else which node of a pair survives a split.
pub(super) fn fencing(
    cluster: &Cluster<'_>,
    quorum: &Quorum<'_, '_>,
    nodes: &NodeSummary,
) -> CoreOutcome {
    let hosts = nodes.fenceable - nodes.guests;
    let subject = match hosts {
        1 => "the node".to_owned(),
        2 => "both nodes".to_owned(),
        _ => format!("all {hosts} nodes"),
    };
    let mut evidence = match nodes.guests {
        0 if nodes.by_watchdog == hosts => {
            format!("{subject} can be fenced by their watchdog (SBD)")
        }
        0 => format!("{subject} can be fenced"),
        guests => format!(
            "{subject} and {} can be fenced",
            count(guests, "guest node")
        ),
    };

    let mut assumptions: Vec<_> = nodes
        .conditions
        .iter()
        .copied()
        .map(describe_condition)
        .collect();
    if quorum.assumes_different_priorities() {
        assumptions.push("different total priorities on the nodes");
    }

    let repair = repair_of_failed_starts(cluster);
    assumptions.extend(repair.as_deref());

    // The line has room for one addition, and an assumption matters more.
    if assumptions.is_empty()
        && let Some(survivor) = describe_survivor(cluster, quorum)
    {
        evidence = format!("{evidence}; {survivor}");
    }

    let mut outcome = CoreOutcome::passed(evidence);
    outcome.basis.assumed_aid = quorum.assumed_aid();
    outcome.write_reason();
    if !assumptions.is_empty() {
        outcome.set_condition(format!("assumes {}", assumptions.join(", and ")));
    }
    outcome
}

/// Returns what a pass assumes if the status section has devices that failed to start, as a phrase that can follow "assumes".
fn repair_of_failed_starts(cluster: &Cluster<'_>) -> Option<String> {
    let devices: BTreeSet<_> = failed_starts(cluster)
        .into_keys()
        .map(str::to_owned)
        .collect();
    (!devices.is_empty())
        .then(|| format!("that the failed start of {} is repaired", list(&devices)))
}

fn describe_condition(condition: TargetCondition) -> &'static str {
    match condition {
        TargetCondition::SbdSlot => "an SBD disk slot for each node",
        TargetCondition::DiskKey => "a key for each node on the shared disks",
        _ => "a cloud instance named after each node",
    }
}

/// Says which node of a pair survives a split. A fence race has a finding instead.
fn describe_survivor(cluster: &Cluster<'_>, quorum: &Quorum<'_, '_>) -> Option<String> {
    let nodes: [_; 2] = voting_members(cluster)?.try_into().ok()?;
    let split = quorum.split(&nodes[..1])?;
    let is_random = |delay: (_, _)| delay.0 != delay.1;
    let mut delays = split.halves.iter().filter_map(|half| half.delay);
    let decider = match split.outcome {
        SplitOutcome::FirstWins(index) | SplitOutcome::OnlyOne(index) => {
            let name = quote_value(&nodes.get(index)?.name);
            return Some(format!("{name} survives a split"));
        }
        SplitOutcome::Either if delays.any(is_random) => "a random delay decides",
        SplitOutcome::ByPriority => "priorities decide",
        // A quorum device that is only assumed is no fact about this cluster.
        SplitOutcome::Undecided
            if quorum.aid() == Some(QuorumAid::Device) && quorum.assumed_aid().is_none() =>
        {
            "the quorum device decides"
        }
        _ => return None,
    };
    Some(format!("{decider} a split"))
}

/// Says why no device has to run on its own target.
pub(super) fn self_fencing(cluster: &Cluster<'_>) -> CoreOutcome {
    let devices = cluster.fence_devices();
    let is_banned = |device| {
        let relation = cluster.on_own_target(device);
        matches!(relation, Some((_, OnOwnTarget::Forbidden)))
    };
    let first = quote_value(devices.first().map_or("", FenceDevice::id));
    CoreOutcome::passed(match (devices.len(), devices.iter().all(is_banned)) {
        (1, true) => format!("{first} is banned from its target"),
        (_, true) => "each device is banned from its target".to_owned(),
        (1, false) => format!("{first} does not depend on its targets"),
        (_, false) => "no device depends on its target".to_owned(),
    })
}

/// Counts the devices whose connection settings were checked.
pub(super) fn connections(cluster: &Cluster<'_>, devices: &[&FenceDevice<'_>]) -> CoreOutcome {
    let first = quote_value(devices.first().map_or("", |device| device.id()));
    let with_uri: BTreeSet<_> = cluster
        .hypervisor_uris()
        .map(|uri| uri.device.id())
        .collect();
    let mut outcome = CoreOutcome::passed(match (devices.len(), with_uri.len() == devices.len()) {
        (1, true) => format!("the hypervisor URI of {first} is valid"),
        (count, true) => format!("{count} hypervisor URIs are valid"),
        (1, false) => format!("the settings of {first} are valid"),
        (count, false) => format!("the settings of {count} devices are valid"),
    });

    // crmsh and the support tools always mask passwords, and no file shows whether one is right.
    let mut settings = devices.iter().flat_map(|device| device.parameters());
    if let Some(repair) = repair_of_failed_starts(cluster) {
        outcome.set_condition(format!("assumes {repair}"));
    } else if settings.any(|setting| setting.is_hidden() && !setting.name.starts_with("pcmk_")) {
        outcome.set_condition("hidden passwords were not checked".to_owned());
    }
    outcome
}

/// Says why the other nodes keep quorum when one fails.
pub(super) fn quorum(cluster: &Cluster<'_>, quorum: &Quorum<'_, '_>) -> CoreOutcome {
    let votes = quorum.expected_votes();
    let majority = format!("{} of {votes} votes", votes / 2 + 1);
    let mut outcome = CoreOutcome::passed(match (quorum.voting_nodes(), quorum.aid()) {
        (1, _) => "the only node has quorum".to_owned(),
        _ if quorum.is_ignored() => "the other nodes ignore a loss of quorum".to_owned(),
        (2, Some(QuorumAid::TwoNode)) if is_blocked_by_wait_for_all(cluster) => {
            "either node has quorum alone, but only after both have joined (`wait_for_all`)"
                .to_owned()
        }
        (2, Some(QuorumAid::TwoNode)) => "either node has quorum alone (`two_node`)".to_owned(),
        (2, Some(QuorumAid::Device)) => {
            format!("either node has quorum with the quorum device ({majority})")
        }
        (3, None) => "any 2 of the 3 nodes have quorum".to_owned(),
        (nodes, aid) => {
            let fact = format!("any one of the {nodes} nodes can fail: quorum needs {majority}");
            match aid {
                Some(QuorumAid::Device) => format!("{fact}, counting the quorum device"),
                Some(QuorumAid::TieBreaker) => {
                    format!("{fact}; `auto_tie_breaker` decides an even split")
                }
                _ => fact,
            }
        }
    });

    // Corosync shows the votes of each member, but these two settings only of its own node.
    let is_local_setting = matches!(
        quorum.aid(),
        Some(QuorumAid::TwoNode | QuorumAid::TieBreaker)
    );
    if quorum.is_from_running_node() && is_local_setting {
        outcome.set_condition("assumes that the other nodes have loaded the same".to_owned());
    }
    outcome
}
