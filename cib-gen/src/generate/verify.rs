//! Checks that the result can fence every guest, with the verdict that cib-lint uses.

use cib_model::cib::Attr;
use cib_model::cluster::{ClusterNode, FenceDevice, PlacementScore};
use cib_model::input::Companions;
use cib_model::internal::{lingering_bans, missing_agent};
use cib_model::value::Score;
use cib_model::{Cluster, Span};

use crate::base::membership::unlisted_member;
use crate::diagnostic::error::{Error, Input, Problem};
use crate::plan::{Device, Plan};

const SYMMETRIC: &str = "symmetric-cluster";

/// Fails if no member except its target may run a device, or a guest cannot be fenced. Error spans refer to `base`.
pub(crate) fn check_fencing_possible(
    plan: &Plan,
    result: &Cluster<'_>,
    base: &Cluster<'_>,
) -> Result<(), Error> {
    for device in &plan.devices {
        let Some(others) = candidate_nodes(plan, device, result) else {
            continue;
        };
        let Some(own) = result.fence_device(&device.id) else {
            continue;
        };

        let placements: Vec<_> = others
            .iter()
            .map(|node| result.placement(&own.resource, node))
            .collect();
        let forbidden = |placement: &PlacementScore<'_>| placement.is_allowed() == Some(false);
        if placements.iter().all(forbidden) {
            return Err(no_allowed_node_error(device, &placements, base));
        }
    }
    check_guests(plan, result, base)
}

/// Refuses a result in which a guest cannot be fenced. The only node of a cluster gets a note instead: its device is
/// ready for the second node.
fn check_guests(plan: &Plan, result: &Cluster<'_>, base: &Cluster<'_>) -> Result<(), Error> {
    let is_guest = |name: &str| plan.devices.iter().any(|device| device.has_target(name));
    let companions = Companions::default();
    let mut unfenceable = result.unfenceable_nodes(&companions);
    let found = unfenceable.find(|fencing| is_guest(&fencing.node.name));
    let Some(fencing) = found.filter(|_| result.members().is_some_and(|members| members.len() > 1))
    else {
        return Ok(());
    };

    let node = fencing.node.name.to_string();
    let mut devices = fencing.steps.iter().flat_map(|step| &step.devices);
    let failing =
        devices.find(|device| device.is_usable() == Some(false) || device.stops_nothing());
    if let Some(device) = failing.and_then(|failing| failing.device)
        && let Some(missing) = missing_agent(result, device).filter(|missing| missing.is_fatal)
    {
        let reason = format!(
            "{} does not ship the agent `{}`",
            missing.distribution,
            device.agent()
        );
        let help = "use an agent from the fence-agents package, such as `agent = \"fence_virsh\"`"
            .to_owned();
        return Err(Problem::Unfenceable { node, reason, help }.at(Input::Base, Span::NONE));
    }

    if let Some(device) = failing.and_then(|failing| failing.device)
        && let Some((_, ban)) = lingering_bans(result, device)
            .into_iter()
            .find(|(banned, _)| !banned.is_named(&node))
    {
        let reason = format!(
            "another node's fencer may still obey an expired ban on `{}`",
            device.id()
        );
        let help = ban.removal();
        return Err(Problem::Unfenceable { node, reason, help }.at(Input::Base, Span::NONE));
    }

    let (reason, help) = match failing {
        Some(device) if device.runs_only_on_target() => (
            format!("no other node can use fence device `{}`", device.name),
            format!(
                "remove the location constraints that keep `{}` off the other nodes",
                device.name
            ),
        ),
        Some(device) if device.is_stopped => (
            format!("fence device `{}` is disabled", device.name),
            format!("set `target-role=Started` on `{}`", device.name),
        ),
        Some(device) => (
            format!(
                "it depends on fence device `{}`, which cannot fence it",
                device.name
            ),
            format!(
                "fix `{}`, or remove it from the fencing levels; cib-lint shows what is wrong",
                device.name
            ),
        ),
        None => (
            "its fence devices connect to the node itself".to_owned(),
            "point the URI at the node's hypervisor".to_owned(),
        ),
    };
    let in_base = failing.and_then(|device| base.fence_device(device.name));
    let span = in_base.map_or(Span::NONE, FenceDevice::span);
    Err(Problem::Unfenceable { node, reason, help }.at(Input::Base, span))
}

/// Returns the members that could run the device against its targets. `None` if they are unknown or there is only one
/// node.
fn candidate_nodes<'c>(
    plan: &Plan,
    device: &Device,
    result: &Cluster<'c>,
) -> Option<Vec<ClusterNode<'c>>> {
    // A node fences itself only as a last resort. The targets of a shared device can fence each other.
    let is_other = |node: &ClusterNode<'_>| match (device.targets.as_slice(), &device.bans) {
        ([target], bans) if bans.is_empty() => !node.is_named(&target.node),
        (_, bans) => !bans.iter().any(|ban| node.is_named(ban)),
    };
    if let Some(members) = result.members() {
        let others: Vec<_> = members
            .into_iter()
            .filter(|node| is_other(node))
            .cloned()
            .collect();
        return (!others.is_empty()).then_some(others);
    }

    // In an opt-in cluster without location rules, only nodes named in constraints can run the device.
    let by_name = |cluster: &Cluster<'_>| {
        let mut locations = cluster.cib.locations();
        locations.all(|location| location.rules.is_empty())
    };
    if result.is_symmetric() != Some(false) || !by_name(result) {
        return None;
    }

    let planned = plan
        .devices
        .iter()
        .flat_map(|device| &device.targets)
        .map(|target| target.node.clone());
    let named = result.cib.locations();
    let named = named.filter_map(|location| Some(location.node.as_ref()?.as_str().to_owned()));
    let nodes = planned.chain(named).map(unlisted_member);
    Some(nodes.filter(is_other).collect())
}

fn no_allowed_node_error(
    device: &Device,
    placements: &[PlacementScore<'_>],
    base: &Cluster<'_>,
) -> Error {
    let mut reasons = placements.iter().flat_map(|placement| &placement.reasons);
    let ban = reasons.find(|reason| reason.score.is_some_and(|score| score < Score::ZERO));
    let id = ban.and_then(|reason| Some(reason.location.id.as_ref()?.as_str()));
    let span = match id {
        Some(id) => {
            let mut own = base.cib.locations().filter_map(|own| own.id.as_ref());
            own.find(|own| own.as_str() == id).map(Attr::span)
        }
        None => base.option(SYMMETRIC).map(|option| option.value.span()),
    };
    let problem = Problem::NobodyMayRun {
        device: device.id.clone(),
        node: device
            .targets
            .first()
            .map_or_else(String::new, |target| target.node.clone()),
        constraint: id.map(str::to_owned),
    };
    problem.at(Input::Base, span.unwrap_or(Span::NONE))
}
