//! Decides whether a configuration lets the core checks pass. A finding can still fail them.

mod connections;

use std::collections::BTreeSet;

use cib_model::Cluster;
use cib_model::cluster::{FenceDevice, OnOwnTarget, Targets};
use cib_model::corosync::CorosyncConf;
use cib_model::input::Companions;
use cib_model::internal::{
    Quorum, fencing_members, has_diskless_sbd, has_one_machine, with_priorities,
};
use cib_model::text::quote_value;
use cib_model::value::{Scalar as _, Score};
use cib_rules::internal::{CoreCheck, Skip, traits};
use cib_rules::{Area, Rule};

use super::evidence;
use super::nodes::NodeSummary;
use super::verdict::Doubt;
use crate::linter::Linter;
use crate::linter::document::is_placeholder;
use crate::report::core_outcome::{CoreOutcome, CoreOutcomes, Status};
use crate::report::not_checked::unjudged::list;

const QUERY: &str = CoreOutcome::QUERY;
const SURVIVOR_RESET: &str = "sbd resets the surviving node";
const CORRECT_VOTES: &str = "correct the votes in corosync.conf";

/// Returns the checks of which the user has selected a rule. A check of an upgrade selects none.
pub(in crate::linter) fn selected(linter: &Linter) -> BTreeSet<CoreCheck> {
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
            return CoreOutcome::new(Status::NotSelected, "--target checks only the upgrade")
                .help("omit --target to check this");
        }
        if !selected.contains(&check) {
            return CoreOutcome::new(Status::NotSelected, "other rules are selected");
        }
        if is_placeholder(cluster.parsed().source) {
            return CoreOutcome::new(Status::NotChecked, "there is no CIB")
                .help("also pass the CIB of the cluster");
        }

        let outcome = match check {
            CoreCheck::Fencing => fencing(cluster, &votes, nodes),
            CoreCheck::SelfFencing => self_fencing(cluster, nodes),
            CoreCheck::Connections => connections::outcome(cluster),
            CoreCheck::Quorum => quorum(cluster, companions, &votes),
            _ => CoreOutcome::unread(),
        };
        match skips
            .iter()
            .find(|(rule, _)| traits(rule).core_check == Some(check))
        {
            Some((_, skip)) if outcome.status == Status::Passed => {
                CoreOutcome::new(Status::NotChecked, &skip.reason).help(skip.help)
            }
            _ => outcome,
        }
    }))
}

fn fencing(cluster: &Cluster<'_>, votes: &Quorum<'_, '_>, nodes: &NodeSummary) -> CoreOutcome {
    if cluster.has_one_node() && votes.voting_nodes() < 2 {
        return CoreOutcome::new(Status::NotApplicable, "the cluster has one node");
    }

    // A certain failure counts even if much else is unknown.
    if cluster.fencing_enabled() == Some(false) {
        return CoreOutcome::new(Status::Failed, "fencing is disabled")
            .help("set up fence devices, then enable it");
    }
    if !nodes.broken.is_empty() {
        let reason = format!(
            "{} cannot be fenced",
            list(&(&nodes.broken | &nodes.essential))
        );
        return CoreOutcome::new(Status::Failed, reason)
            .help("give each node a fence device that another node can use");
    }
    if !nodes.essential.is_empty() {
        let names = list(&nodes.essential);
        let cause = match votes.resets_survivor() {
            Some(true) => SURVIVOR_RESET,
            _ => "the other nodes lose quorum",
        };
        let reason = format!("{names} cannot be fenced: {cause}");
        return CoreOutcome::new(Status::Failed, reason).help(CORRECT_VOTES);
    }

    // Anything unknown prevents a pass. The widest gap is named: the nodes, then their devices, then one option.
    if cluster.nodes().is_none() {
        return match fencing_members(cluster) {
            Some(members) => {
                let names = list(&members.iter().map(|node| node.name.to_string()).collect());
                let reason = format!("{} (assumed: {names})", CoreOutcome::UNLISTED);
                CoreOutcome::new(Status::NotChecked, reason).help(QUERY)
            }
            None if cluster.knows_fence_devices() && cluster.knows_options() => {
                CoreOutcome::new(Status::NotChecked, CoreOutcome::UNLISTED).help(QUERY)
            }
            None => CoreOutcome::excerpt(),
        };
    }
    if !nodes.disputed.is_empty() {
        let reason = format!("the fencing of {} may not work", list(&nodes.disputed));
        return CoreOutcome::new(Status::NotChecked, reason).help(CoreOutcome::DISPUTE);
    }
    if cluster.fencing_enabled().is_none() && !cluster.knows_options() {
        return CoreOutcome::excerpt();
    }
    if votes.resets_survivor().is_none() {
        return Doubt::about_sbd().to_outcome();
    }
    if let Some(doubt) = &nodes.doubt {
        return doubt.to_outcome();
    }
    if cluster.fencing_enabled().is_none() {
        return CoreOutcome::new(
            Status::NotChecked,
            "a rule or variable decides `stonith-enabled`",
        )
        .help(QUERY);
    }
    if nodes.is_partial {
        return too_large();
    }
    if cluster.switched_on("maintenance-mode").is_some() {
        let reason = "no node is fenced while `maintenance-mode` is on";
        return CoreOutcome::new(Status::NotChecked, reason).help("check again afterwards");
    }
    evidence::fencing(cluster, votes, nodes)
}

fn self_fencing(cluster: &Cluster<'_>, nodes: &NodeSummary) -> CoreOutcome {
    if !nodes.alone.is_empty() && !cluster.has_one_node() {
        let reason = format!("no other node can fence {}", list(&nodes.alone));
        return CoreOutcome::new(Status::Failed, reason)
            .help("allow each fence device on a node other than its target");
    }
    if let Some(outcome) = without_devices(cluster) {
        return outcome;
    }
    if !cluster.knows_constraints() {
        return CoreOutcome::excerpt();
    }
    if let Some(device) = device_with_unknown_score(cluster) {
        let reason = format!(
            "a location constraint of {} has no valid score",
            quote_value(device)
        );
        return CoreOutcome::new(Status::NotChecked, reason)
            .help("give each location constraint a valid score");
    }

    let mut devices = cluster.fence_devices().iter();
    if let Some(device) = devices.find(|device| may_prefer_target(cluster, device)) {
        let id = quote_value(device.id());
        let reason = format!("the file does not tell whether {id} prefers its own target");
        return CoreOutcome::new(Status::NotChecked, reason)
            .help("name the target of each device in `pcmk_host_list`, and ban it from there");
    }
    if nodes.is_partial {
        return too_large();
    }
    evidence::self_fencing(cluster)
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
    let scores: BTreeSet<_> = nodes.into_iter().map(score).collect();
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
        return CoreOutcome::excerpt();
    }
    if cluster
        .option("no-quorum-policy")
        .is_some_and(|policy| policy.is_hidden() || policy.conditional)
    {
        return CoreOutcome::new(
            Status::NotChecked,
            "the value of `no-quorum-policy` is not known",
        )
        .help(QUERY);
    }
    let nodes_with = |answer| -> BTreeSet<_> {
        let failures = votes.single_failures();
        let matching = failures.filter(|(_, may_act)| *may_act == answer);
        matching.map(|(name, _)| name.to_owned()).collect()
    };
    // The running corosync can show this without its file.
    let essential = nodes_with(Some(false));
    if !essential.is_empty() && !votes.is_assumed() {
        let reason = match votes.resets_survivor() {
            Some(true) => SURVIVOR_RESET.to_owned(),
            _ => format!("quorum depends on {}", list(&essential)),
        };
        return CoreOutcome::new(Status::Failed, reason).help(CORRECT_VOTES);
    }

    if companions.corosync.is_empty() && !votes.is_assumed() {
        return CoreOutcome::new(Status::NotChecked, "only the running votes were checked")
            .help("also pass corosync.conf");
    }
    if companions.corosync.is_empty() {
        return CoreOutcome::new(Status::NotChecked, evidence::policy(cluster, votes))
            .help(CoreOutcome::VOTES);
    }
    if companions
        .corosync
        .iter()
        .all(|conf| conf.is_excerpt() || has_unknown_value(conf))
    {
        return CoreOutcome::new(
            Status::NotChecked,
            "some settings of corosync are left out or computed",
        )
        .help("pass the corosync.conf of a node");
    }
    if votes.is_assumed() || votes.voting_nodes() == 0 {
        return CoreOutcome::new(Status::NotChecked, "corosync.conf does not show the votes")
            .help("run `corosync-quorumtool` on a node");
    }

    if !nodes_with(None).is_empty() {
        if votes.absent_nodes().next().is_none() && has_diskless_sbd(cluster).is_none() {
            return Doubt::about_sbd().to_outcome();
        }
        let absent = list(&votes.absent_nodes().map(str::to_owned).collect());
        let reason = format!("quorum after a failure depends on {absent}, which the CIB lacks");
        return CoreOutcome::new(Status::NotChecked, reason)
            .help("start the missing nodes, or remove them from corosync.conf");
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

/// Returns the outcome of a check of the devices if the document has none.
fn without_devices(cluster: &Cluster<'_>) -> Option<CoreOutcome> {
    if !cluster.fence_devices().is_empty() {
        None
    } else if cluster.knows_fence_devices() && cluster.has_watchdog_fencing() {
        Some(CoreOutcome::new(
            Status::NotApplicable,
            "the watchdog needs no fence device",
        ))
    } else if cluster.knows_fence_devices() {
        Some(CoreOutcome::new(
            Status::NotApplicable,
            "there is no fence device",
        ))
    } else {
        Some(CoreOutcome::excerpt())
    }
}

fn too_large() -> CoreOutcome {
    CoreOutcome::new(
        Status::NotChecked,
        "there are too many devices for each node",
    )
    .help("name the targets of each device in `pcmk_host_list`")
}
