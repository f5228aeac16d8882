//! `node-without-fencing`: a node cannot be fenced

use std::cell::{Cell, LazyCell};

use cib_model::Cluster;
use cib_model::change::Change;
use cib_model::cib::{Attr, FencingLevel};
use cib_model::cluster::{
    ClusterNode, Connection, FenceDevice, FencingVerdict, NodeFencing, NodeKind, OnOwnTarget,
    StepDevice, Target,
};
use cib_model::internal::{cannot_join, has_one_machine, lingering_bans, missing_agent};
use cib_model::value::{Id, Score};

use crate::finding::disturbance::risk_of_editing;
use crate::host_lists::intent::{copy_help, node_of_copy, unlisted_nodes};
use crate::prelude::*;
use crate::shared::absent_nodes::leftover_node_advice;
use crate::shared::agents::plug_noun;
use crate::shared::device_access::Exclusions;
use crate::shared::disabled_devices::TargetChecks;
use crate::shared::joint_devices::joint_devices_advice;
use crate::shared::suggestions::SuggestionBudget;

pub(crate) const RULE: Rule = Rule {
    id: "node-without-fencing",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "A node cannot be fenced",
    why: "When this node fails, the cluster cannot fence it. It then waits indefinitely and \
          recovers none of the node's resources, because they may still run. Common causes are a \
          different name, such as the full host name in the device, and location constraints that \
          allow the device only on its own target.",
    remedy: "Add the node to `hostlist`, `pcmk_host_list` or `pcmk_host_map` of a device that can \
          stop it, spelt as in `<node uname=\"...\">`. Allow the device on at least one other node.",
    references: &[references::FENCING],
    bad: &[Example::new(
        "No device has the target `node2`",
        r#"<configuration>
  <crm_config/>
  <nodes><node id="1" uname="node1"/><node id="2" uname="«node2»"/></nodes>
  <resources>
    <primitive id="f" class="stonith" type="fence_xvm">
      <instance_attributes id="f-params">
        <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1"/>
      </instance_attributes>
    </primitive>
  </resources>
</configuration>
"#,
    )],
    good: &[Example::new(
        "A device for both nodes",
        r#"<configuration>
  <crm_config/>
  <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
  <resources>
    <primitive id="f" class="stonith" type="fence_xvm">
      <instance_attributes id="f-params">
        <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1 node2"/>
      </instance_attributes>
    </primitive>
  </resources>
</configuration>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::core(CoreCheck::Fencing, FencingEffect::NodeUnfenced);

/// The reason why a node cannot be fenced.
#[derive(Clone, Copy)]
enum Obstacle<'f, 'c> {
    /// No device has the node as a target.
    NoDevice,
    /// The constraints of this device show that its host list names the wrong node.
    WrongTarget(&'f StepDevice<'c, 'c>),
    /// Only the node itself may use its devices, possibly because of the ban with this id.
    OnlyByItself(Option<&'c Attr<'c, Id>>),
    AllLevelsFail,
    /// The node has no levels, and this is the first of its devices, which all fail.
    DeviceFails(&'f StepDevice<'c, 'c>),
}

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    // `fencing-disabled` and `no-fence-device` report these cases.
    if cluster.fencing_enabled() == Some(false) || cluster.fence_devices().is_empty() {
        return;
    }

    let mut suggestions = SuggestionBudget::new();
    let checks = LazyCell::new(|| TargetChecks::new(cluster));
    for node in cluster.fencing_nodes().unwrap_or_default() {
        let Some(fencing) = failing_fencing(cx, node) else {
            continue;
        };

        // A leftover entry of a removed remote node needs no fencing.
        if node.kind == NodeKind::Leftover || has_only_reported_heuristics(cluster, &fencing) {
            continue;
        }

        let obstacle = obstacle(cx, &fencing);
        let mut finding = finding(cx, &fencing, obstacle);
        if let Obstacle::DeviceFails(entry) = obstacle
            && let Some(device) = entry.device.filter(|_| entry.is_stopped)
        {
            finding = checks.put_first(device, finding);
        }

        // `node1.example.com` in a host list is probably meant for `node1`.
        if devices(&fencing).next().is_none()
            && let Some((device, target)) =
                suggestions.find(|| target_differing_by_dns_domain(cluster, node))
        {
            let label = format!(
                "{} has a target with a similar name",
                quote_value(device.id())
            );
            finding = finding.related(target.span, label);
        }
        // A device that is banned from this node, but names another, is probably an unedited copy. That replaces the help.
        if matches!(obstacle, Obstacle::NoDevice)
            && !cannot_join(cluster, &node.name)
            && let Some((device, target)) = suggestions.find(|| unedited_copy(cluster, node))
        {
            let (id, name) = (quote_value(device.id()), quote_value(&node.name));
            // If the address or the plug was not edited either, a new name alone would stop the wrong machine.
            let has_own_machine = has_one_machine(cluster, device)
                || cluster.fixed_plug(device).is_some()
                || target.plug.is_some();
            let verb = if has_own_machine {
                "controls"
            } else {
                "is meant for"
            };
            let (written, parameter) = (quote_value(target.name), target.parameter);
            let help = format!(
                "if {id} {verb} {name}, as its ban suggests, replace {written} with {name} in `{parameter}`"
            );
            let help = copy_help(cluster, device).unwrap_or(help);
            finding = finding
                .related(target.span, "this node already has another device")
                .corrected_by(target.span, node.name.to_string())
                .help(help);
        }
        cx.report(finding);
    }
}

/// Returns the fencing of a node if it fails.
///
/// A device without a host list is tried for every node, so many broken ones would take quadratic time. The rule then
/// gives up: each of them has an error of its own.
fn failing_fencing<'c>(
    cx: &mut Context<'c>,
    node: &ClusterNode<'c>,
) -> Option<NodeFencing<'c, 'c>> {
    const MAX_FAILED_CHECKS: usize = 32;

    let failed_checks = Cell::new(0);
    let has_given_up = || failed_checks.get() > MAX_FAILED_CHECKS;
    // Called for each candidate device. `true` ends the search without a result.
    let count_and_give_up = |device: &StepDevice<'_, 'c>| {
        if device.connection == Connection::Refused
            || (device.stops_nothing() && !device.is_heuristic())
        {
            failed_checks.set(failed_checks.get() + 1);
        }
        has_given_up()
    };
    let fencing = cx
        .cluster
        .unfenceable_unless(node, cx.companions, count_and_give_up);

    if has_given_up() {
        cx.skip("too many fence devices are broken", "correct them first");
    }
    fencing
}

fn obstacle<'f, 'c>(cx: &Context<'c>, fencing: &'f NodeFencing<'c, 'c>) -> Obstacle<'f, 'c> {
    // This comes first, because other constraints would put the wrong list into effect.
    for entry in devices(fencing) {
        if entry
            .device
            .is_some_and(|device| cx.wrong_target(device).is_some())
        {
            return Obstacle::WrongTarget(entry);
        }
    }

    if fencing.verdict == FencingVerdict::OnlyByItself {
        Obstacle::OnlyByItself(confining_ban(cx.cluster, fencing))
    } else if has_levels(fencing) {
        Obstacle::AllLevelsFail
    } else {
        devices(fencing)
            .next()
            .map_or(Obstacle::NoDevice, Obstacle::DeviceFails)
    }
}

fn finding<'c>(
    cx: &Context<'c>,
    fencing: &NodeFencing<'_, 'c>,
    obstacle: Obstacle<'_, 'c>,
) -> Finding {
    let node = &fencing.node;
    let name = quote_value(&node.name);
    let (problem, help) = match obstacle {
        Obstacle::NoDevice => (
            format!("{name} has no fence device"),
            missing_device_help(cx.cluster, &node.name),
        ),
        Obstacle::WrongTarget(device) => (
            format!("{name} has no working fence device"),
            format!(
                "correct the target of {}, and leave its constraints as they are",
                quote_value(device.name)
            ),
        ),
        Obstacle::OnlyByItself(_) => describe_self_fencing(cx.cluster, fencing),
        Obstacle::AllLevelsFail => (
            format!("{name} has no working fencing level"),
            match ignored_level(cx.cluster, fencing) {
                Some(level) => format!(
                    "give fencing level {} its own index, from 1 to 9, so that it is no longer ignored",
                    quote_value(level.id())
                ),
                None => {
                    "fix at least one fencing level so that all its devices exist and can fence the node"
                        .to_owned()
                }
            },
        ),
        Obstacle::DeviceFails(device) => (
            format!("{name} has no working fence device"),
            unusable_device_help(cx, device, node),
        ),
    };

    // A device for a node that cannot join would only hide the leftover entry.
    let help = if cannot_join(cx.cluster, &node.name) {
        leftover_node_advice(cx.cluster, &node.name)
    } else {
        help.into()
    };

    let message = format!("{problem}: if it fails, its resources will not fail over");
    let mut finding = Finding::new(Subject::new("node", node.name.as_ref()), node.span, message)
        .plural("nodes cannot be fenced: if one fails, its resources will not fail over")
        .help(help);

    for device in devices(fencing).filter(|device| device.is_usable() == Some(false)) {
        finding = finding.related(device.span, "fails for this node");
    }

    if matches!(obstacle, Obstacle::NoDevice)
        && !cannot_join(cx.cluster, &node.name)
        && let Some(model) = model_device(cx.cluster)
    {
        finding = finding.disturbs(risk_of_editing(cx.cluster, model));
    }
    if let Obstacle::OnlyByItself(Some(ban)) = obstacle {
        finding = finding.related(ban.span(), "bans the device from another node");
    }
    if let Obstacle::OnlyByItself(_) = obstacle {
        let changes = changes_for_shared_device(cx.cluster, fencing);
        finding = changes.into_iter().fold(finding, Finding::change);
        if !cx.cluster.has_one_node() {
            finding = finding.classified_as(CoreCheck::SelfFencing, FencingEffect::NodeUnfenced);
        }
    }
    finding
}

/// Returns the device that shows how the other nodes are fenced.
fn model_device<'v, 'c>(cluster: &'v Cluster<'c>) -> Option<&'v FenceDevice<'c>> {
    cluster.fence_devices().iter().find(|device| {
        device
            .known
            .is_none_or(|agent| !agent.heuristic && !agent.testing)
    })
}

/// Advises to fence a node as the others are fenced: through their shared device, or with one of its own.
fn missing_device_help(cluster: &Cluster<'_>, node: &str) -> String {
    let name = quote_value(node);
    let Some(model) = model_device(cluster) else {
        return format!("add a fence device for {name}");
    };

    let id = quote_value(model.id());
    // `hostlist=vm1` has the domain instead of the node.
    let mut targets = cluster
        .fence_devices()
        .iter()
        .flat_map(FenceDevice::known_targets);
    if !unlisted_nodes(cluster, model).is_empty()
        && targets.any(|target| cluster.node(target.name).is_none())
    {
        return format!(
            "first correct the targets that are not cluster nodes; add a fence device for {name} only if none of them was meant to be that node"
        );
    }
    match model.known_targets() {
        [first, _, ..]
            if !has_one_machine(cluster, model) && cluster.fixed_plug(model).is_none() =>
        {
            if let Some(advice) = joint_devices_advice(cluster, model, node) {
                return advice;
            }
            let list = first.parameter;
            let plug = match first.plug {
                None => String::new(),
                Some(_) if list == "pcmk_host_list" => {
                    format!(", and its {} to `pcmk_host_map`", plug_noun(model))
                }
                Some(_) => format!(", with its {}", plug_noun(model)),
            };
            format!("add {name} to `{list}` on {id}{plug}, provided that the device can reach it")
        }
        _ if matches!(
            cluster.on_own_target(model),
            Some((_, OnOwnTarget::Forbidden))
        ) =>
        {
            format!("add a fence device for {name}, similar to {id}, and ban it from {name}")
        }
        _ => format!("add a fence device for {name}, similar to {id}"),
    }
}

fn devices<'f, 'v, 'c>(
    fencing: &'f NodeFencing<'v, 'c>,
) -> impl Iterator<Item = &'f StepDevice<'v, 'c>> {
    fencing.steps.iter().flat_map(|step| &step.devices)
}

fn has_levels(fencing: &NodeFencing<'_, '_>) -> bool {
    fencing.steps.iter().any(|step| step.level.is_some())
}

/// Returns whether the node has devices, and all are heuristics that stop nothing. Another rule reports that.
fn has_only_reported_heuristics<'c>(cluster: &Cluster<'c>, fencing: &NodeFencing<'_, 'c>) -> bool {
    // No other rule sees a node without levels whose `fence_kdump` is in the levels of other nodes.
    let mut configured = devices(fencing).filter_map(|device| device.device);
    let is_reported =
        has_levels(fencing) || configured.any(|device| !cluster.is_in_topology(device));
    is_reported
        && devices(fencing).all(|device| device.is_heuristic() && device.is_usable() != Some(false))
        && ignored_level(cluster, fencing).is_none()
}

/// Returns a level for the node that the fencer ignores, because its index is invalid or repeated.
fn ignored_level<'c>(
    cluster: &Cluster<'c>,
    fencing: &NodeFencing<'_, 'c>,
) -> Option<&'c FencingLevel<'c>> {
    let used: Vec<_> = fencing.steps.iter().filter_map(|step| step.level).collect();
    let written = cluster.levels_like(used.first()?);
    written
        .iter()
        .copied()
        .find(|level| !used.iter().any(|other| std::ptr::eq(*other, *level)))
}

/// Returns the id of a constraint without which another node could use the device that runs only on its target.
fn confining_ban<'c>(
    cluster: &Cluster<'c>,
    fencing: &NodeFencing<'_, 'c>,
) -> Option<&'c Attr<'c, Id>> {
    let device = confined_device(fencing)?;
    let (other, _) = cluster
        .runners(device)
        .find(|(node, _)| !node.is_named(&fencing.node.name))?;

    let reasons = cluster.placement(&device.resource, other).reasons;
    let ban = reasons
        .iter()
        .find(|reason| reason.score.is_some_and(|score| score < Score::ZERO))?;
    ban.location.id.as_ref()
}

/// Returns the first device of the node that only the node itself may use.
fn confined_device<'v, 'c>(fencing: &NodeFencing<'v, 'c>) -> Option<&'v FenceDevice<'c>> {
    // Without a host list, `runs_only_on_target` cannot tell. A device that is unusable, but not stopped, comes next.
    let may_be_confined = |device: &&StepDevice<'_, '_>| {
        device.can_fence.is_none() && device.is_usable() == Some(false) && !device.is_stopped
    };
    devices(fencing)
        .find(|device| device.runs_only_on_target())
        .or_else(|| devices(fencing).find(may_be_confined))?
        .device
}

/// Returns the problem and the help for a node whose devices can run only on itself.
fn describe_self_fencing<'c>(
    cluster: &Cluster<'c>,
    fencing: &NodeFencing<'_, 'c>,
) -> (String, String) {
    let node = &fencing.node.name;
    let name = quote_value(node);
    let device = confined_device(fencing);
    let id = device.map_or_else(
        || "its fence device".to_owned(),
        |device| quote_value(device.id()),
    );
    let problem = format!("{name} cannot be fenced, because no other node can use {id}");

    let exclusions = device.and_then(|device| Exclusions::find(cluster, device, Some(node)));
    let steps = match exclusions {
        Some(exclusions) => exclusions.help(),
        None => format!("allow {id} on a node other than {name}"),
    };
    // If the device is for this node alone, its constraints may be right and its host list wrong.
    let blames_constraints =
        |device| is_shared(cluster, device) || !lingering_bans(cluster, device).is_empty();
    let help = if device.is_some_and(blames_constraints) {
        steps
    } else {
        format!("check that {id} really controls {name}; if so, ban {id} from {name}, and {steps}")
    };
    (problem, help)
}

/// Returns whether a device can switch several nodes, so that every node needs it.
fn is_shared<'c>(cluster: &Cluster<'c>, device: &FenceDevice<'c>) -> bool {
    device.only_target().is_none() && !has_one_machine(cluster, device)
}

/// Returns the changes that let the other nodes use a confined device, unless they would be a guess.
fn changes_for_shared_device<'c>(
    cluster: &Cluster<'c>,
    fencing: &NodeFencing<'_, 'c>,
) -> Vec<Change> {
    let Some(device) = confined_device(fencing).filter(|device| is_shared(cluster, device)) else {
        return Vec::new();
    };
    let exclusions = Exclusions::find(cluster, device, Some(&fencing.node.name));
    exclusions.map_or_else(Vec::new, |exclusions| exclusions.changes())
}

/// Returns the help for a device that cannot be used.
fn unusable_device_help<'c>(
    cx: &Context<'c>,
    device: &StepDevice<'_, 'c>,
    node: &ClusterNode<'_>,
) -> String {
    let id = quote_value(device.name);
    let name = quote_value(&node.name);
    let missing = device
        .device
        .and_then(|device| missing_agent(cx.cluster, device));
    if device.is_stopped {
        format!("enable {id} by setting `target-role=Started`")
    } else if missing.is_some_and(|missing| missing.is_fatal) {
        format!("change {id} to an agent that your distribution ships")
    } else if device.is_heuristic() && device.is_usable() != Some(false) {
        format!("give {name} fencing levels with a device that can power it off, since {id} cannot")
    } else if device.connection == Connection::Refused || device.stops_nothing() {
        format!("correct the parameters of {id}")
    } else if device.connects_to(node, cx.companions) {
        format!("point {id} at the hypervisor that runs {name}")
    } else if cx.cluster.has_one_member() {
        format!("allow {id} on {name} until a second node joins")
    } else if let Some(exclusions) = device
        .device
        .and_then(|device| Exclusions::find(cx.cluster, device, Some(&node.name)))
    {
        exclusions.help()
    } else {
        format!("allow {id} on a node other than {name}")
    }
}

/// Finds a fence target that names the same host with or without its DNS domain.
fn target_differing_by_dns_domain<'d, 'c>(
    cluster: &'d Cluster<'c>,
    node: &ClusterNode<'c>,
) -> Option<(&'d FenceDevice<'c>, &'d Target<'c>)> {
    let mut targets = cluster.fence_devices().iter().flat_map(|device| {
        device
            .known_targets()
            .iter()
            .map(move |target| (device, target))
    });
    targets.find(|(_, target)| node.is_namesake(target.name))
}

/// Finds a device that is banned from the node, but has kept the target of the device that it was copied from.
fn unedited_copy<'d, 'c>(
    cluster: &'d Cluster<'c>,
    node: &ClusterNode<'c>,
) -> Option<(&'d FenceDevice<'c>, &'d Target<'c>)> {
    let devices = cluster.fence_devices();
    let copy = devices.iter().find(|device| {
        if node_of_copy(cluster, device).is_some_and(|meant| node.is_named(meant)) {
            return true;
        }
        cluster
            .on_own_target(device)
            .is_some_and(|(_, relation)| !matches!(relation, OnOwnTarget::Forbidden))
            && cluster.may_use(device, node) == Some(false)
    })?;
    let target = copy.only_target()?;
    let is_original = |other: &FenceDevice<'_>| {
        other.id() != copy.id() && other.can_fence(target.name) == Some(true)
    };
    (node.kind == NodeKind::Member && devices.iter().any(is_original)).then_some((copy, target))
}
