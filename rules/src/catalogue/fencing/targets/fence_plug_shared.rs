//! `fence-plug-shared`: fencing one node can take down another

use cib_model::Cluster;
use cib_model::cluster::{FenceDevice, Plug, host_name};
use cib_model::facts::{FenceAgent, Through};
use cib_model::internal::{
    StableSort as _, SwitchedMachine, disks_of, selectors, switched_machines, uses_reservations,
};
use foldhash::{HashMap, HashMapExt as _};
use std::cell::LazyCell;

use crate::host_lists::evidence::may_switch_host;
use crate::prelude::*;
use crate::shared::agents::plug_noun;

pub(crate) const RULE: Rule = Rule {
    id: "fence-plug-shared",
    area: Area::Fencing,
    category: Category::Safety,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "Fencing one node can take down another",
    why: "A plug (a machine, an outlet, a domain or a key) belongs to one node. If two nodes have the same plug on \
          the same host, fencing one node can stop the other, and reports success: the failed node keeps \
          running while its resources start elsewhere.",
    remedy: "Give each node its own plug. Often, a line was copied and only the name of the node was changed.",
    references: &[references::FENCING],
    bad: &[Example::new(
        "The domain `vm1` for both nodes",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_xvm">
    <instance_attributes id="f-params">
      <nvpair id="f-pcmk_host_map" name="pcmk_host_map" value="node1:vm1;node2:«vm1»"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "One node, with and without its DNS domain",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_xvm">
    <instance_attributes id="f-params">
      <nvpair id="f-map" name="pcmk_host_map" value="node1:vm1;node1.example.com:vm1"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Warning],
    reports_conflict: true,
    ..Traits::core(CoreCheck::Fencing, FencingEffect::FalseSuccess)
};

fn check(cx: &mut Context<'_>) {
    check_keys(cx);
    let cluster = cx.cluster;
    // Maps each switch and outlet to the plugs that use it.
    let mut seen: HashMap<_, Vec<(usize, Plug<'_>)>> = HashMap::new();
    let mut numbers = 0..;
    for device in cluster.fence_devices() {
        let has_addresses =
            cluster.port_as_ip(device).is_some() && cluster.fixed_plug(device).is_none();
        let switches = |agent: &FenceAgent| {
            (!agent.is_onboard() || has_addresses) && !agent.storage && !agent.heuristic
        };
        if !device.known.is_none_or(switches) {
            continue;
        }

        if device.agent() == "external/vcenter"
            && cluster.is_stopped(&device.resource).is_none()
            && !cx.has_broken_list(device)
        {
            report_prefixes(cx, device);
        }
        let switches = plug_namespaces(cluster, device);
        let plugs_of_device = cx.intact_plugs(device);
        let switches_guests = LazyCell::new(|| separates_guests(cluster, &plugs_of_device));

        for &plug in &plugs_of_device {
            if !is_in_use(cluster, device, plug.node) {
                continue;
            }

            let number = numbers.next().unwrap_or_default();
            let outlets = switches.iter().flat_map(|switch| {
                let outlets = plug.name.split(',');
                outlets.map(move |outlet| (switch.clone(), outlet))
            });
            let earlier = outlets.filter_map(|outlet| {
                let is_guess = outlet.0 == PlugNamespace::Agent("fence_pve");
                let plugs = seen.entry(outlet).or_default();
                let of_other_node = plugs.iter().copied().find(|(_, taken)| {
                    host_name(plug.node) != host_name(taken.node)
                        && (!switches_shared_host(cluster, device, [plug.node, taken.node])
                            || *switches_guests)
                });
                if plugs.iter().all(|(_, taken)| taken.node != plug.node) {
                    plugs.push((number, plug));
                }
                of_other_node.map(|(number, taken)| (is_guess, number, taken))
            });
            if let Some((is_guess, _, taken)) =
                earlier.min_by_key(|(is_guess, number, _)| (*is_guess, *number))
            {
                let node = quote_value(plug.node);
                let other = quote_value(taken.node);
                let noun = plug_noun(device);
                let help = format!("give each node its own {noun}");
                let message = format!(
                    "{other} and {node} share {noun} {}: fencing one can power off the other",
                    quote_value(plug.name)
                );
                let finding = Finding::for_device(device, plug.span, message)
                    .involves([plug.node, taken.node])
                    .related(taken.span, format!("also used for {other}"));
                cx.report(if is_guess {
                    finding.severity(Severity::Warning).help(format!(
                        "{help}, unless the two hosts do not belong to the same Proxmox cluster"
                    ))
                } else {
                    finding.help(help)
                });
            }
        }
    }
}

/// Returns whether a node exists and relies on a device. A disabled device is no spare if the node has no other: it will be enabled.
fn is_in_use<'c>(cluster: &Cluster<'c>, device: &FenceDevice<'c>, node: &str) -> bool {
    let is_disabled = |device: &FenceDevice<'c>| cluster.is_stopped(&device.resource).is_some();
    let exists = cluster.nodes().is_none() || cluster.node(node).is_some();
    exists && (!is_disabled(device) || cluster.devices_known_to_target(node).all(is_disabled))
}

/// Reports two nodes with the same reservation key on the same disk.
fn check_keys(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let mut owners: HashMap<_, Plug<'_>> = HashMap::new();
    for device in cluster
        .fence_devices()
        .iter()
        .filter(|device| uses_reservations(device))
    {
        let mut disks: Vec<_> = disks_of(cluster, device)
            .iter()
            .map(|disk| disk.path)
            .collect();
        if disks.is_empty() {
            disks.push(device.id());
        }

        for plug in cx.intact_plugs(device) {
            if !is_in_use(cluster, device, plug.node) {
                continue;
            }

            let key = plug.name.trim_start_matches("0x").trim_start_matches('0');
            let mut taken = None;
            for disk in &disks {
                let owner = *owners.entry((*disk, key)).or_insert(plug);
                if host_name(owner.node) != host_name(plug.node) {
                    taken = Some(owner);
                }
            }

            if let Some(taken) = taken {
                let node = quote_value(plug.node);
                let other = quote_value(taken.node);
                let message = format!(
                    "{other} and {node} share a reservation key: neither can be locked out without the other"
                );
                cx.report(
                    Finding::for_device(device, plug.span, message)
                        .involves([plug.node, taken.node])
                        .related(taken.span, format!("also used for {other}"))
                        .help("give each node its own reservation key"),
                );
            }
        }
    }
}

/// Reports `node1=db1;node10=db10`: `external/vcenter` stops the first machine whose name starts with the plug, in any
/// case.
fn report_prefixes<'c>(cx: &mut Context<'c>, device: &FenceDevice<'c>) {
    let machines = switched_machines(cx.cluster, device);
    let mut plugs: Vec<_> = machines.iter().filter_map(SwitchedMachine::plug).collect();
    plugs.stable_sort_by_cached_key(|plug| plug.name.to_lowercase());

    for (short, long) in plugs.iter().zip(plugs.iter().skip(1)) {
        if short.name == long.name
            || host_name(short.node) == host_name(long.node)
            || !long
                .name
                .to_lowercase()
                .starts_with(&short.name.to_lowercase())
        {
            continue;
        }

        let message = format!(
            "{} may power off {} when fencing {}: its agent matches any machine whose name starts with {}",
            quote_value(device.id()),
            quote_value(long.name),
            quote_value(short.node),
            quote_value(short.name)
        );
        cx.report(
            Finding::for_device(device, short.span, message)
                .severity(Severity::Warning)
                .help(
                    "rename the machine so that its name is not a prefix of any other, or use `fence_vmware_rest`",
                ),
        );
    }
}

/// Returns whether both nodes are guests of one host that the device switches as a whole, so that sharing a plug is
/// correct.
fn switches_shared_host<'c>(
    cluster: &Cluster<'c>,
    device: &FenceDevice<'c>,
    nodes: [&str; 2],
) -> bool {
    (device.known.is_none() || may_switch_host(cluster, device, nodes[0]))
        && cluster.are_guests_of_one_host(&nodes)
}

/// Returns whether two guests of one host have different plugs, as in `a:1;b:2;c:2`. No plug is then that of the host.
fn separates_guests(cluster: &Cluster<'_>, plugs: &[Plug<'_>]) -> bool {
    let mut neighbours = plugs.iter().zip(plugs.iter().skip(1));
    neighbours.any(|(one, next)| {
        one.name != next.name && cluster.are_guests_of_one_host(&[one.node, next.node])
    })
}

/// Identifies the account of a cloud device by its agent and sorted parameters, excluding the plug and targets.
fn cloud_account<'c>(device: &FenceDevice<'c>) -> Option<Vec<(&'c str, &'c str)>> {
    device
        .known
        .filter(|agent| agent.through == Some(Through::Cloud) || agent.name == "fence_kubevirt")?;
    let settings = device.parameters().iter();
    let read = settings.filter(|setting| {
        !setting.name.starts_with("pcmk_")
            && !matches!(setting.name, "plug" | "port" | "uuid" | "delay")
    });
    let mut account: Vec<_> = read
        .map(|setting| (setting.name, setting.value.as_str()))
        .collect();
    account.push(("", device.agent()));
    account.sort_unstable();
    Some(account)
}

/// Identifies the `fence_virtd` that a device reaches, by the settings that can select another one. `None` for other
/// agents, and if a value is unknown.
fn virt_daemon<'c>(device: &FenceDevice<'c>) -> Option<Vec<&'c str>> {
    // The defaults are from `fence_xvm -h` and `fence_virt -h`. For `fence_virt`, a value also selects the kind of channel.
    const KEY: (&str, &str) = ("key_file", "/etc/cluster/fence_xvm.key");
    const PORT: (&str, &str) = ("ipport", "1229");
    let value = |name, default| match device.parameter(name) {
        Some(setting) if setting.conditional || setting.is_hidden() => None,
        Some(setting) => Some(setting.value.as_str()),
        None => Some(default),
    };
    let settings: &[_] = match device.agent() {
        "fence_xvm" if value("ip_family", "auto")?.eq_ignore_ascii_case("ipv6") => {
            &[KEY, PORT, ("multicast_address", "ff05::3:1")]
        }
        "fence_xvm" => &[KEY, PORT, ("multicast_address", "225.0.0.12")],
        "fence_virt" => &[
            KEY,
            PORT,
            ("ipaddr", ""),
            ("vsock", ""),
            ("channel_address", ""),
            ("serial_device", "/dev/ttyS1"),
        ],
        _ => return None,
    };

    let mut values = vec![device.agent()];
    for &(name, default) in settings {
        values.push(value(name, default)?);
    }
    Some(values)
}

/// The namespace of a device's plugs. Equal plug names conflict only within the same one.
#[derive(Clone, PartialEq, Eq, Hash)]
enum PlugNamespace<'c> {
    Device(&'c str),
    /// All devices of an agent whose ids do not depend on the endpoint.
    Agent(&'c str),
    Endpoint(Through, String, Vec<&'c str>),
    /// A cloud account and region, identified by all parameters except the plug.
    Account(Vec<(&'c str, &'c str)>),
    VirtDaemon(Vec<&'c str>),
}

fn plug_namespaces<'c>(cluster: &Cluster<'c>, device: &FenceDevice<'c>) -> Vec<PlugNamespace<'c>> {
    // A cloud endpoint is a region, which several accounts may share.
    let endpoint = cluster
        .endpoint(device)
        .filter(|it| it.through != Through::Cloud)
        .map(|it| PlugNamespace::Endpoint(it.through, it.host, selectors(device)));
    let account = cloud_account(device).map(PlugNamespace::Account);
    let own = PlugNamespace::Device(device.id());
    // Each host of a Proxmox cluster switches the machines of all.
    let agent = matches!(device.agent(), "fence_aws" | "fence_pve")
        .then(|| PlugNamespace::Agent(device.agent()));
    let daemon = virt_daemon(device).map(PlugNamespace::VirtDaemon);
    [Some(own), endpoint, account, agent, daemon]
        .into_iter()
        .flatten()
        .collect()
}
