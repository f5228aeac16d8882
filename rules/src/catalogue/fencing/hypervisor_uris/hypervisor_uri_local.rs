//! `hypervisor-uri-local`: `hypervisor_uri` points to the local node

use cib_model::Cluster;
use cib_model::cluster::{FenceDevice, NodeKind};

use crate::finding::{Finding, shown_uri};
use crate::prelude::*;
use crate::shared::guests::fences_guests_only;
use crate::shared::hypervisor_uris::with_host_from_path;

pub(crate) const RULE: Rule = Rule {
    id: "hypervisor-uri-local",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "`hypervisor_uri` points to the local node",
    why: "Without a host, or with the loopback address, each node connects to its own libvirt. A \
          node that is a guest or container has none, or one that does not manage the other \
          nodes: the device fails to start there. Such a URI is correct only if the cluster nodes \
          are hypervisors and the device fences their guests. If it fences only cluster nodes, this is an error.",
    remedy: "Write the hypervisor into the URI: `lxc+ssh://root@HOST/`.",
    references: &[references::LIBVIRT_URI, references::EXTERNAL_LIBVIRT],
    bad: &[Example::new(
        "The address `0.0.0.0`",
        r#"<resources>
  <primitive id="fence-node1" class="stonith" type="external/libvirt">
    <instance_attributes id="fence-node1-params">
      <nvpair id="fence-node1-hostlist" name="hostlist" value="node1"/>
      <nvpair id="fence-node1-hypervisor_uri" name="hypervisor_uri" value="lxc+ssh://root@«0.0.0.0»/"/>
    </instance_attributes>
    <operations><op id="fence-node1-monitor" name="monitor" interval="60s"/></operations>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "A valid URI",
        r#"<resources>
  <primitive id="fence-node1" class="stonith" type="external/libvirt">
    <instance_attributes id="fence-node1-params">
      <nvpair id="fence-node1-hostlist" name="hostlist" value="node1"/>
      <nvpair id="fence-node1-hypervisor_uri" name="hypervisor_uri" value="lxc+ssh://root@192.168.122.1/"/>
    </instance_attributes>
    <operations><op id="fence-node1-monitor" name="monitor" interval="60s"/></operations>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Info, Severity::Error],
    fact: Some(Fact::OfDevices("has a local URI", "have a local URI")),
    has_uncertain_warnings: true,
    ..Traits::core(CoreCheck::Connections, FencingEffect::DeviceFails)
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for found in cluster.hypervisor_uris() {
        let Ok(uri) = &found.uri else {
            continue;
        };

        let hypervisor = uri.known_driver().is_none_or(|driver| driver.hypervisor);
        if !hypervisor || fences_guests_only(cluster, found.device) {
            continue;
        }

        let id = quote_value(found.device.id());
        if let Some(socket) = uri.local_socket() {
            let message = format!(
                "{id} connects to a local socket, so it works only on nodes where that socket leads to the hypervisor"
            );
            let span = found.setting.value.part(&socket.value.range);
            let finding = Finding::for_device(found.device, span, message).severity(Severity::Info);
            cx.report(
                finding.help("check that every node has the hypervisor's socket at the path given in `hypervisor_uri`"),
            );
        }
        // `hypervisor-uri-without-host` reports a host in the path.
        if !uri.is_local() || with_host_from_path(found.setting.value.as_str(), uri).is_some() {
            continue;
        }

        let text = shown_uri(found.setting.value.as_str());
        let message = format!(
            "{id} has a local `hypervisor_uri`: {text} points to whichever node runs the device"
        );
        let place = uri
            .host
            .as_ref()
            .map_or(uri.scheme(), |host| host.range.clone());
        let driver = uri.driver.text;
        let path = uri.expected_path();
        let transport = if uri.direct().is_some() { "" } else { "+ssh" };
        let help = format!("add the hypervisor's address: `{driver}{transport}://root@HOST{path}`");
        let mut finding =
            Finding::for_device(found.device, found.setting.value.part(&place), message).help(help);
        // A port of its own can be a tunnel to the hypervisor.
        if uri.port.is_none() && fences_members_only(cluster, found.device) {
            finding = finding.severity(Severity::Error);
        }
        cx.report(finding);
    }
}

/// Returns whether every target is a cluster node, which the libvirt of another one cannot stop.
fn fences_members_only(cluster: &Cluster<'_>, device: &FenceDevice<'_>) -> bool {
    let targets = device.known_targets();
    let is_member = |name| {
        cluster
            .node(name)
            .is_some_and(|node| node.kind == NodeKind::Member)
    };
    !targets.is_empty() && targets.iter().all(|target| is_member(target.name))
}
