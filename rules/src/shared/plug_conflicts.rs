//! Describes a fixed plug beside which the agent receives a second one, and moves it into `pcmk_host_map`.

use cib_model::Cluster;
use cib_model::change::{Change, ChangeTarget};
use cib_model::cluster::{Connection, FenceDevice};
use cib_model::internal::{
    CONFLICTING_NAMES, PREFERS_PLUG_SINCE, PlugConflict, PlugReading, fencing_members,
    plug_conflict, plug_names, switched_machines,
};

use crate::prelude::*;

/// Returns the finding for a device whose plugs conflict now, or will in the `upgraded` cluster. `only_target` is the one
/// node for which the fencer uses a device without a host list.
pub(crate) fn conflict_finding<'c>(
    cx: &Context<'c>,
    device: &FenceDevice<'c>,
    only_target: Option<&'c str>,
    upgraded: Option<&Cluster<'c>>,
) -> Option<Finding> {
    let cluster = cx.cluster;
    cluster.first_parameter(device, &CONFLICTING_NAMES)?;
    if cx.has_broken_list(device) {
        return None;
    }

    let current = first_conflict(cluster, device, only_target);
    if current.is_none_or(|conflict| conflict.only_in == Some(PREFERS_PLUG_SINCE))
        && let Some(upgraded) = upgraded
        && let Some(conflict) =
            first_conflict(upgraded, upgraded.fence_device(device.id())?, only_target)
    {
        let when = format!(" after the upgrade to Pacemaker {}", upgraded.version);
        return Some(finding(cluster, device, &conflict, &when).not_core());
    }

    let conflict = current?;
    let when = match conflict.only_in {
        Some(PREFERS_PLUG_SINCE) => format!(" on Pacemaker {PREFERS_PLUG_SINCE} and later"),
        Some(release) => format!(" on Pacemaker {release} and earlier"),
        None => String::new(),
    };
    Some(finding(cluster, device, &conflict, &when))
}

/// Returns the help for a `plug` that is the address of a BMC.
///
/// A host map cannot replace it: the monitor has no target, and so would have no address.
pub(crate) fn address_help<'c>(
    cluster: &Cluster<'c>,
    device: &FenceDevice<'c>,
    plug: &str,
) -> Option<String> {
    let flag = cluster.port_as_ip(device)?;
    Some(format!(
        "put the address in `ip`, remove `{plug}` and `{}`, and use one device per node",
        flag.name
    ))
}

fn first_conflict<'c>(
    cluster: &Cluster<'c>,
    device: &FenceDevice<'c>,
    only_target: Option<&str>,
) -> Option<PlugConflict<'c>> {
    if let Some(node) = only_target {
        return plug_conflict(cluster, device, node);
    }

    let machines = switched_machines(cluster, device);
    let mut nodes: Vec<_> = machines.iter().map(|machine| machine.node).collect();
    if nodes.is_empty() {
        // The device is used for any node, and its plug is the name of one at most.
        nodes.extend(
            fencing_members(cluster)?
                .into_iter()
                .take(2)
                .map(|node| &*node.name),
        );
    }
    nodes
        .iter()
        .find_map(|node| plug_conflict(cluster, device, node))
}

fn finding<'c>(
    cluster: &Cluster<'c>,
    device: &FenceDevice<'c>,
    conflict: &PlugConflict<'c>,
    when: &str,
) -> Finding {
    let effect = match conflict.result(cluster, device) {
        Connection::Pretended => FencingEffect::FalseSuccess,
        _ => FencingEffect::DeviceFails,
    };
    let help = match conflict.setting.name {
        "nodename" => {
            "remove `nodename` so that the agent gets the name of the node to fence".to_owned()
        }
        name => format!(
            "remove `{name}` and map each node to its plug in `pcmk_host_map`, which works in every release"
        ),
    };
    let message = message(device, conflict, when);
    let finding = Finding::for_device(device, conflict.setting.value.span(), message)
        .classified_as(CoreCheck::Fencing, effect);
    let finding = match address_help(cluster, device, conflict.setting.name) {
        Some(help) => finding.help(help),
        None => finding
            .help(help)
            .fix_by_all(move_into_map(cluster, device, conflict).unwrap_or_default()),
    };

    if conflict.is_fatal {
        finding
    } else {
        finding.severity(Severity::Warning)
    }
}

fn message<'c>(device: &FenceDevice<'c>, conflict: &PlugConflict<'c>, when: &str) -> String {
    let id = quote_value(device.id());
    let name = conflict.setting.name;
    let other = conflict.other;
    let result = if conflict.is_fatal {
        "cannot fence"
    } else {
        "may fail"
    };
    if conflict.reading == PlugReading::UsesConfigured {
        return format!(
            "{id} {result}{when}: its agent gets the value of `{name}` instead of the node to fence"
        );
    }

    let cause = match device.parameter(other) {
        Some(_) => format!("it also sets `{other}`"),
        None => format!("the fencer passes the target as `{other}`"),
    };
    let reading = match conflict.reading {
        PlugReading::Rejects => format!("which the agent does not accept together with `{name}`"),
        PlugReading::UsesOther => format!("which overrides `{name}`"),
        _ => format!("which can override `{name}`"),
    };
    format!("{id} {result}{when}: {cause}, {reading}")
}

/// Returns the changes that map the only target to the fixed plug, unless the device also has another plug for it.
fn move_into_map<'c>(
    cluster: &Cluster<'c>,
    device: &FenceDevice<'c>,
    conflict: &PlugConflict<'c>,
) -> Option<Vec<Change>> {
    // A wrong name must be corrected first, or the map would repeat it.
    let target = device
        .only_target()
        .filter(|target| cluster.nodes().is_none() || cluster.node(target.name).is_some())?;
    let plug = conflict.setting.value.as_str();
    let names = plug_names(device.agent());

    // Not every release reads escapes in a host map.
    let is_plain = |c: char| c.is_ascii_alphanumeric() || "._-".contains(c);
    if matches!(plug, "" | "dynamic")
        || device.resource.is_of_cluster_glue()
        || !plug.chars().all(is_plain)
        || device.resource.primitive.template.is_some()
    {
        return None;
    }

    let parameters = || ChangeTarget::Parameters(device.id().to_owned());
    let mut changes = Vec::new();
    match target.plug {
        Some(mapped) if mapped != plug => return None,
        Some(_) => {}
        None => changes.push(Change::set(
            parameters(),
            "pcmk_host_map",
            format!("{}:{plug}", target.name),
        )),
    }

    for setting in device.parameters() {
        let value = setting.value.as_str();
        let is_plug = names.contains(&setting.name) || setting.name == conflict.setting.name;
        if is_plug && value != plug {
            return None;
        }
        if is_plug || (setting.name == "pcmk_host_argument" && !names.contains(&value)) {
            changes.push(Change::unset(parameters(), setting.name));
        }
    }
    Some(changes)
}
