//! Decides whether a configuration lets the core checks pass. A finding can still fail them.

mod connections;

use std::collections::BTreeSet;

use cib_model::Cluster;
use cib_model::cluster::{FenceDevice, OnOwnTarget, Targets};
use cib_model::corosync::CorosyncConf;
use cib_model::input::Companions;
use cib_model::internal::{
    Quorum, RebootCommand, fencing_members, has_diskless_sbd, has_one_machine, sorted_unique,
    with_priorities,
};
use cib_model::value::{Scalar as _, Score};
use cib_rules::internal::{CoreCheck, Skip, traits};
use cib_rules::{Area, Rule};

use super::evidence;
use super::nodes::NodeSummary;
use crate::linter::Linter;
use crate::linter::document::is_placeholder;
use crate::report::core_outcome::{CoreOutcome, CoreOutcomes};
use crate::report::core_reason::Reason;
use crate::report::core_status::Status;

/// Returns the checks of which the user has selected a rule. A check of an upgrade selects none.
fn selected(linter: &Linter) -> BTreeSet<CoreCheck> {
    if linter.config.target_release().is_some() {
        return BTreeSet::new();
    }
    let rules = linter.config.rules.iter().filter(|rule| {
        matches!(rule.area, Area::Fencing | Area::Quorum) && linter.reports_all_of(rule)
    });
    rules.filter_map(|rule| traits(rule).core_check).collect()
}

/// Returns the result of each check from the model and the verdicts on the nodes. The review later adds its findings.
pub(in crate::linter) fn outcomes(
    cluster: &Cluster<'_>,
    companions: &Companions<'_>,
    nodes: &NodeSummary,
    skips: &[(&'static Rule, Skip)],
    linter: &Linter,
) -> CoreOutcomes {
    let selected = selected(linter);
    let votes = with_priorities(Quorum::new(cluster, companions));
    CoreOutcomes(CoreCheck::ALL.map(|check| {
        if linter.config.target_release().is_some() {
            return Reason::OnlyUpgrade.into();
        }
        if !selected.contains(&check) {
            return Reason::OtherRules.into();
        }
        if is_placeholder(cluster.parsed().source) {
            return Reason::NoCib.into();
        }

        let outcome = match check {
            CoreCheck::Fencing => fencing(cluster, &votes, nodes),
            CoreCheck::SelfFencing => self_fencing(cluster, nodes),
            CoreCheck::Connections => connections::outcome(cluster),
            CoreCheck::Quorum => quorum(cluster, companions, &votes),
            _ => Reason::Unread.into(),
        };
        if cluster.is_filtered() && outcome.status != Status::Failed {
            return Reason::Filtered.into();
        }
        match skips
            .iter()
            .find(|(rule, _)| traits(rule).core_check == Some(check))
        {
            Some((_, skip)) if outcome.status == Status::Passed => {
                let (reason, help) = (skip.reason.clone(), skip.help);
                Reason::RuleGaveUp { reason, help }.into()
            }
            _ => outcome,
        }
    }))
}

fn fencing(cluster: &Cluster<'_>, votes: &Quorum<'_, '_>, nodes: &NodeSummary) -> CoreOutcome {
    if cluster.has_one_node() && votes.voting_nodes() < 2 {
        return Reason::OneNode.into();
    }

    // A certain failure counts even if much else is unknown.
    if cluster.fencing_enabled() == Some(false) {
        return CoreOutcome::about_nodes(Reason::FencingDisabled, &nodes.broken | &nodes.essential);
    }
    if !nodes.broken.is_empty() {
        return CoreOutcome::about_nodes(Reason::NoWorkingDevice, &nodes.broken | &nodes.essential);
    }
    if !nodes.essential.is_empty() {
        let is_reset = votes.resets_survivor() == Some(true);
        return CoreOutcome::about_nodes(Reason::NoSurvivor { is_reset }, nodes.essential.clone());
    }

    // Anything unknown prevents a pass. The widest gap is named: the nodes, then their devices, then one option.
    if cluster.nodes().is_none() {
        return match fencing_members(cluster) {
            Some(members) => {
                let names = members.iter().map(|node| node.name.to_string());
                let have_devices = nodes.fenceable == nodes.verdicts.len()
                    && nodes.by_watchdog == 0
                    && !nodes.is_partial;
                CoreOutcome::about_nodes(Reason::UnlistedNodes { have_devices }, names.collect())
            }
            None if cluster.knows_fence_devices() && cluster.knows_options() => {
                Reason::UnlistedNodes {
                    have_devices: false,
                }
                .into()
            }
            None => Reason::Excerpt.into(),
        };
    }
    if !nodes.disputed.is_empty() {
        return CoreOutcome::about_nodes(Reason::Disputed, nodes.disputed.clone());
    }
    if !nodes.failed_earlier.is_empty() {
        let reason = Reason::FailedEarlier(RebootCommand::of(cluster));
        return CoreOutcome::about_nodes(reason, nodes.failed_earlier.clone());
    }
    if cluster.fencing_enabled().is_none() && !cluster.knows_options() {
        return Reason::Excerpt.into();
    }
    if votes.resets_survivor().is_none() {
        return Reason::SbdDiskUnknown.into();
    }
    if let Some(doubt) = &nodes.doubt {
        // The reason is that of the first node, and can name another one, on which a device has failed.
        let mut outcome = doubt.clone();
        outcome.basis.concerned.nodes.clone_from(&nodes.unknown);
        return outcome;
    }
    if cluster.fencing_enabled().is_none() {
        return Reason::EnabledUnknown.into();
    }
    if nodes.is_partial {
        return Reason::TooLarge.into();
    }
    if cluster.switched_on("maintenance-mode").is_some() {
        return Reason::Maintenance.into();
    }
    evidence::fencing(cluster, votes, nodes)
}

fn self_fencing(cluster: &Cluster<'_>, nodes: &NodeSummary) -> CoreOutcome {
    if !nodes.alone.is_empty() && !cluster.has_one_node() {
        return CoreOutcome::about_nodes(Reason::OnlyByItself, nodes.alone.clone());
    }
    if let Some(reason) = without_devices(cluster) {
        return reason.into();
    }
    if let Some(device) = device_that_logs_in_to_target(cluster).filter(|_| !cluster.has_one_node())
    {
        return CoreOutcome::about_device(Reason::NeedsTarget, device);
    }
    if !cluster.knows_constraints() {
        return Reason::Excerpt.into();
    }
    if let Some(device) = device_with_unknown_score(cluster) {
        return CoreOutcome::about_device(Reason::ScoreInvalid, device);
    }

    let mut devices = cluster.fence_devices().iter();
    if let Some(device) = devices.find(|device| may_prefer_target(cluster, device)) {
        return CoreOutcome::about_device(Reason::PreferenceUnknown, device.id());
    }
    if nodes.is_partial {
        return Reason::TooLarge.into();
    }
    evidence::self_fencing(cluster)
}

/// Returns a device that fences a node by running a command on it.
fn device_that_logs_in_to_target<'c>(cluster: &Cluster<'c>) -> Option<&'c str> {
    let mut devices = cluster.fence_devices().iter();
    let device = devices.find(|device| {
        matches!(device.agent(), "external/ssh" | "ssh")
            && cluster.is_stopped(&device.resource).is_none()
    })?;
    Some(device.id())
}

/// Returns whether the constraints of a device may tie it to its target, and the file does not show that.
fn may_prefer_target<'c>(cluster: &Cluster<'c>, device: &FenceDevice<'c>) -> bool {
    if let Some((_, relation)) = cluster.on_own_target(device) {
        return matches!(relation, OnOwnTarget::Undecided);
    }

    // A BMC without a host list belongs to one node, which is unknown.
    if !has_one_machine(cluster, device) || matches!(device.targets, Targets::Known(_)) {
        return false;
    }
    let nodes = cluster.representative_nodes(&device.resource);
    let score = |node| cluster.placement(&device.resource, node).score;
    let scores = sorted_unique(nodes.into_iter().map(score));
    scores.len() > 1
}

/// Returns a fence device with a constraint that can be a ban or a preference, such as one with `score="inf"`.
fn device_with_unknown_score<'c>(cluster: &Cluster<'c>) -> Option<&'c str> {
    for location in cluster.cib.locations() {
        let has_score = location
            .score
            .as_ref()
            .is_some_and(|score| Score::read(score.as_str()).is_ok());
        if !has_score
            && location.rules.is_empty()
            && let Some(resource) = &location.rsc
            && cluster.fence_device(resource.as_str()).is_some()
        {
            return Some(resource.as_str());
        }
    }
    None
}

fn quorum(
    cluster: &Cluster<'_>,
    companions: &Companions<'_>,
    votes: &Quorum<'_, '_>,
) -> CoreOutcome {
    if !cluster.knows_options() {
        return Reason::Excerpt.into();
    }
    if cluster
        .option("no-quorum-policy")
        .is_some_and(|policy| policy.is_hidden() || policy.conditional)
    {
        return Reason::PolicyUnknown.into();
    }
    let nodes_with = |answer| -> BTreeSet<_> {
        let failures = votes.single_failures();
        let matching = failures.filter(|(_, may_act)| *may_act == answer);
        matching.map(|(name, _)| name.to_owned()).collect()
    };
    // The running corosync can show this without its file.
    let essential = nodes_with(Some(false));
    if !essential.is_empty() && !votes.is_assumed() {
        let is_reset = votes.resets_survivor() == Some(true);
        return CoreOutcome::about_nodes(Reason::QuorumNeedsNodes { is_reset }, essential);
    }

    if companions.corosync.is_empty() && !votes.is_assumed() {
        return Reason::OnlyRunningVotes.into();
    }
    if companions.corosync.is_empty() {
        let (is_ignored, aid) = (votes.is_ignored(), votes.assumed_aid());
        return Reason::OnlyPolicy { is_ignored, aid }.into();
    }
    if companions
        .corosync
        .iter()
        .all(|conf| conf.is_excerpt() || has_unknown_value(conf))
    {
        return Reason::CorosyncIncomplete.into();
    }
    if votes.is_assumed() || votes.voting_nodes() == 0 {
        return Reason::VotesUnknown.into();
    }

    if !nodes_with(None).is_empty() {
        if votes.absent_nodes().next().is_none() && has_diskless_sbd(cluster).is_none() {
            return Reason::SbdDiskUnknown.into();
        }
        let absent = votes.absent_nodes().map(str::to_owned);
        return CoreOutcome::about_nodes(Reason::AbsentVoters, absent.collect());
    }
    evidence::quorum(cluster, votes)
}

/// Returns whether a setting that corosync can refuse has a placeholder or a redacted value.
fn has_unknown_value(conf: &CorosyncConf<'_>) -> bool {
    conf.entries().iter().any(|entry| {
        let takes_any_text = matches!(entry.key, "key" | "cluster_name" | "cluster_uuid")
            || entry.key.starts_with("exec_");
        entry.is_hidden() && !takes_any_text
    })
}

/// Returns why the devices are not checked, if the document has none.
fn without_devices(cluster: &Cluster<'_>) -> Option<Reason> {
    if !cluster.fence_devices().is_empty() {
        None
    } else if !cluster.knows_fence_devices() {
        Some(Reason::Excerpt)
    } else if cluster.has_watchdog_fencing() {
        Some(Reason::OnlyWatchdog)
    } else {
        Some(Reason::NoDevice)
    }
}
