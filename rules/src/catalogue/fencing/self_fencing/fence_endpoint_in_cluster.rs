//! `fence-endpoint-in-cluster`: a fence device connects to a node, not a hypervisor or BMC

use std::cell::LazyCell;
use std::collections::BTreeSet;
use std::net::IpAddr;

use cib_model::cluster::{FenceDevice, FencedDomain};
use cib_model::facts::Through;
use cib_model::internal::fencing_node;
use cib_model::libvirt::is_loopback;

use crate::prelude::*;
use crate::shared::corosync::is_node;
use crate::shared::guests::fences_guests_only;

pub(crate) const RULE: Rule = Rule {
    id: "fence-endpoint-in-cluster",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A fence device connects to a node, not a hypervisor or BMC",
    why: "With a loopback address, the agent connects to the node that runs it. That node is not the \
          hypervisor or BMC of the target. Neither is a node that is itself a guest. The device \
          fails to start, or does not find its target.",
    remedy: "Write the host name or address of the hypervisor or BMC.",
    references: &[references::FENCING, references::FENCE_VIRT],
    bad: &[Example::new(
        "The loopback address",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_virsh">
    <instance_attributes id="f-params">
      <nvpair id="f-ip" name="ip" value="«127.0.0.1»"/>
      <nvpair id="f-username" name="username" value="root"/>
      <nvpair id="f-identity_file" name="identity_file" value="/root/.ssh/id_ed25519"/>
      <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "The hypervisor",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_virsh">
    <instance_attributes id="f-params">
      <nvpair id="f-ip" name="ip" value="kvm1.example.com"/>
      <nvpair id="f-username" name="username" value="root"/>
      <nvpair id="f-identity_file" name="identity_file" value="/root/.ssh/id_ed25519"/>
      <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    fact: Some(Fact::OfDevices(
        "connects to a cluster node",
        "connect to a cluster node",
    )),
    ..Traits::core(CoreCheck::Connections, FencingEffect::DeviceFails)
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let guests = LazyCell::new(|| guest_names(cluster.fenced_machines()));
    let mut findings = Vec::new();
    for device in cluster.fence_devices() {
        if !fences_guests_only(cluster, device) {
            findings.extend(
                check_loopback(cx, device)
                    .or_else(|| check_guest_endpoint(cx, device, &guests))
                    .or_else(|| check_board_address(cx, device)),
            );
        }
    }
    for finding in findings {
        cx.report(
            finding.help("point the device at the host name or address of the hypervisor or BMC"),
        );
    }
}

/// Returns the names of the nodes that are fenced through libvirt, in lower case.
fn guest_names(machines: Vec<FencedDomain<'_, '_>>) -> BTreeSet<String> {
    let names = machines.into_iter().map(|machine| machine.node);
    names.map(str::to_ascii_lowercase).collect()
}

/// Returns a finding if the device connects to a loopback address. `hypervisor-uri-local` covers URIs.
fn check_loopback<'c>(cx: &Context<'c>, device: &FenceDevice<'c>) -> Option<Finding> {
    device
        .known
        .filter(|agent| agent.libvirt || agent.is_onboard())?;
    let host = cx.cluster.first_parameter(device, &["ip", "ipaddr"])?;
    let is_used = device.parameter("vsock").is_none();
    (is_used && is_loopback(host.value.as_str().trim())).then(|| {
        let message = format!(
            "{} connects to {}, so it reaches only the node it is running on",
            quote_value(device.id()),
            quote_value(host.value.as_str())
        );
        let finding = Finding::for_device(device, host.value.span(), message);
        // A port of its own can be a tunnel, or a virtual BMC.
        match device.parameter("ipport") {
            Some(_) => finding.uncertain(),
            None => finding,
        }
    })
}

/// Returns a finding if the device's hypervisor is itself a guest. Other rules report a connection to the device's own
/// target.
fn check_guest_endpoint<'c>(
    cx: &Context<'c>,
    device: &FenceDevice<'c>,
    guests: &LazyCell<BTreeSet<String>, impl FnOnce() -> BTreeSet<String>>,
) -> Option<Finding> {
    let endpoint = cx
        .cluster
        .endpoint(device)
        .filter(|it| it.through == Through::Hypervisor)?;
    let by_address = || {
        let mut nodes = cx.cluster.fencing_nodes()?.iter();
        nodes.find(|node| is_node(cx, &endpoint, &node.name))
    };
    let node = if cx.companions.corosync.is_empty() {
        fencing_node(cx.cluster, &endpoint.host)?
    } else {
        by_address()?
    };
    let is_other = device.target(&node.name).is_none();
    (is_other && guests.contains(&node.name.to_ascii_lowercase())).then(|| {
        let message = format!(
            "{} connects to node {}, which is itself a guest, not a hypervisor",
            quote_value(device.id()),
            quote_value(&node.name)
        );
        Finding::for_device(device, endpoint.span(), message)
    })
}

/// Returns a finding if the address of a BMC is that of another node in `corosync.conf`.
fn check_board_address<'c>(cx: &Context<'c>, device: &FenceDevice<'c>) -> Option<Finding> {
    // A port of its own can be a virtual BMC on that node.
    if cx.companions.corosync.is_empty() || device.parameter("ipport").is_some() {
        return None;
    }

    let endpoint = cx.cluster.endpoint(device)?;
    if endpoint.through != Through::Board || endpoint.host.parse::<IpAddr>().is_err() {
        return None;
    }

    let members = cx.cluster.members()?;
    let node = members
        .iter()
        .find(|node| is_node(cx, &endpoint, &node.name))?;
    if device.can_fence(&node.name) != Some(false) {
        return None;
    }

    let message = format!(
        "{} connects to an address that belongs to node {}, but a BMC has its own address",
        quote_value(device.id()),
        quote_value(&node.name)
    );
    Some(
        Finding::for_device(device, endpoint.span(), message)
            .severity(Severity::Warning)
            .uncertain(),
    )
}
