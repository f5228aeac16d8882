//! `fence-endpoint-on-target`: a fence device connects to the node that it fences

use cib_model::Cluster;
use cib_model::cluster::{FenceDevice, host_name};
use cib_model::facts::Through;
use cib_model::internal::{PlugSource, switched_machines};

use crate::prelude::*;
use crate::shared::corosync::is_node;

pub(crate) const RULE: Rule = Rule {
    id: "fence-endpoint-on-target",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A fence device connects to the node that it fences",
    why: "The host of the device is the name or address of its own target. A failed node does not answer there, so \
          fencing fails. While the node works, the agent talks to the wrong machine.",
    remedy: "Write the address of the hypervisor, BMC or power supply of the node.",
    references: &[references::FENCING],
    bad: &[Example::new(
        "The address of the node",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_virsh">
    <instance_attributes id="f-params">
      <nvpair id="f-ip" name="ip" value="«node1»"/>
      <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "The address of the hypervisor",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_virsh">
    <instance_attributes id="f-params">
      <nvpair id="f-ip" name="ip" value="host1"/>
      <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    fact: Some(Fact::CONNECTS_TO_TARGET),
    ..Traits::core(CoreCheck::SelfFencing, FencingEffect::DeviceFails)
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for device in cluster.fence_devices() {
        cx.report_if(target_as_proxmox_node(cluster, device));
        let Some(endpoint) = cluster.endpoint(device) else {
            cx.report_if(node_name_as_address(cluster, device));
            continue;
        };

        // Disk and cloud endpoints are not host names, and `hypervisor-uri-on-target` checks URIs.
        let is_host = !matches!(endpoint.through, Through::Disk | Through::Cloud)
            && endpoint.setting.name != "hypervisor_uri";
        let mut targets = device
            .known_targets()
            .iter()
            .filter(|target| cluster.target_node(target).is_some());
        // `node1` is `node1.example.com`. The reverse is not certain: `node1.ipmi.example.com` is a BMC.
        let target = targets.find(|target| {
            is_node(cx, &endpoint, target.name) || endpoint.host == host_name(target.name)
        });
        let Some(target) = target.filter(|_| is_host) else {
            continue;
        };

        let id = quote_value(device.id());
        let name = quote_value(target.name);
        let message = format!(
            "{id} connects to {name}, the node it fences: if that node fails, it will not answer"
        );
        let mut help =
            format!("use the address of the hypervisor, BMC or power supply that controls {name}");
        if cluster.nodes().is_none() {
            help = format!(
                "{help}; if {name} is already that address, put the node's name in `{}`",
                target.parameter
            );
        }
        cx.report(
            Finding::for_device(device, endpoint.span(), message)
                .related(target.span, "the target")
                .corrected_by_other_value(&endpoint.setting)
                .help(help),
        );
    }
}

/// Returns a finding if `port_as_ip` makes the name of a target the address of its BMC.
fn node_name_as_address<'c>(cluster: &Cluster<'c>, device: &FenceDevice<'c>) -> Option<Finding> {
    let flag = cluster.port_as_ip(device)?;
    let mut machines = switched_machines(cluster, device).into_iter();
    let machine = machines.find(|machine| matches!(machine.source, PlugSource::NodeName))?;
    let message = format!(
        "{} connects to {}, the node it fences: with `port_as_ip`, the node name is used as the address",
        quote_value(device.id()),
        quote_value(machine.node)
    );
    let help = "map each node to its BMC address in `pcmk_host_map`";
    Some(Finding::for_device(device, flag.value.span(), message).help(help))
}

/// Returns a finding if `fence_pve` looks for a guest on a Proxmox node that has the name of a target.
fn target_as_proxmox_node<'c>(cluster: &Cluster<'c>, device: &FenceDevice<'c>) -> Option<Finding> {
    let host = device.parameter("pve_node")?;
    let target = device.target(host.value.as_str())?;
    if device.parameter("pve_node_auto").is_some() || cluster.target_node(target).is_none() {
        return None;
    }
    let message = format!(
        "{} has `pve_node` set to {}, the node it fences: the agent will not find the guest there",
        quote_value(device.id()),
        quote_value(target.name)
    );
    let help = "set `pve_node` to the Proxmox node that hosts the guest, or set `pve_node_auto=1`";
    Some(Finding::for_device(device, host.value.span(), message).help(help))
}
