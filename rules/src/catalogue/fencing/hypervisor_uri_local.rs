//! `hypervisor-uri-local`: a `hypervisor_uri` points to the node that runs the device

use cib_model::{Cluster, FenceDevice, NodeKind};

use crate::finding::{Finding, shown, shown_uri};
use crate::rule::{Area, Category, Context, Example, Rule, Severity};
use crate::sources;

pub(crate) const RULE: Rule = Rule {
    id: "hypervisor-uri-local",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A `hypervisor_uri` points to the node that runs the device",
    why: "Without a host, or with the loopback address, each node connects to its own libvirt. A \
          node that is a guest or container has none, or one that does not manage the other \
          nodes: the device fails to start there. Such a URI is correct only if the cluster nodes \
          are hypervisors and the device fences their guests.",
    remedy: "Write the hypervisor into the URI: `lxc+ssh://root@HOST/`.",
    references: &[sources::LIBVIRT_URI, sources::EXTERNAL_LIBVIRT],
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

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for found in cluster.hypervisor_uris() {
        let Ok(uri) = &found.uri else {
            continue;
        };
        let hypervisor = uri.known_driver().is_none_or(|driver| driver.hypervisor);
        if !uri.is_local() || !hypervisor || fences_guests_only(cluster, found.device) {
            continue;
        }
        let id = shown(found.device.id());
        let text = shown_uri(found.setting.value.as_str());
        let message = format!(
            "the `hypervisor_uri` of the fence device {id}, {text}, points to the node that runs \
             the device, not to another host"
        );
        let place = uri
            .host
            .as_ref()
            .map_or(uri.scheme(), |host| host.range.clone());
        let (driver, path) = (uri.driver.text, uri.expected_path());
        let transport = if uri.direct().is_some() { "" } else { "+ssh" };
        let help =
            format!("write the hypervisor into the URI: `{driver}{transport}://root@HOST{path}`");
        cx.report(
            Finding::of_device(found.device, found.setting.value.part(&place), message).help(help),
        );
    }
}

/// Whether every target is a guest of the cluster, whose hypervisor is a cluster node.
fn fences_guests_only(cluster: &Cluster<'_>, device: &FenceDevice<'_>) -> bool {
    let targets = device.known_targets();
    let is_guest = |name: &str| {
        cluster
            .node(name)
            .is_some_and(|node| node.kind != NodeKind::Member)
    };
    !targets.is_empty() && targets.iter().all(|target| is_guest(target.name))
}
