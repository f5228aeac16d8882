//! `fence-shared-hypervisor`: all fence devices depend on the same host

use cib_model::libvirt::is_loopback;
use cib_model::text::quote_value;

use crate::context::Context;
use crate::finding::{Finding, Subject};
use crate::references;
use crate::rule::{Area, Category, Example, Rule};
use crate::severity::Severity;

pub(crate) const RULE: Rule = Rule {
    id: "fence-shared-hypervisor",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "All fence devices depend on the same host",
    why: "When this host or its libvirt fails, no node can be fenced. If all nodes run on it, they also fail \
          together with it. This is good enough for a test, but not for production.",
    remedy: "Distribute the nodes over several hosts, and add a second fencing level that works without them: \
          SBD, or the hosts' own management boards.",
    references: &[references::FENCING],
    bad: &[Example::new(
        "Two nodes on one host",
        r#"<resources>
  <primitive id="fence-node1" class="stonith" type="fence_virsh">
    <instance_attributes id="fence-node1-params">
      <nvpair id="fence-node1-ip" name="ip" value="«host1»"/>
      <nvpair id="fence-node1-pcmk_host_list" name="pcmk_host_list" value="node1"/>
    </instance_attributes>
  </primitive>
  <primitive id="fence-node2" class="stonith" type="fence_virsh">
    <instance_attributes id="fence-node2-params">
      <nvpair id="fence-node2-ip" name="ip" value="host1"/>
      <nvpair id="fence-node2-pcmk_host_list" name="pcmk_host_list" value="node2"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "Two nodes on two hosts",
        r#"<resources>
  <primitive id="fence-node1" class="stonith" type="fence_virsh">
    <instance_attributes id="fence-node1-params">
      <nvpair id="fence-node1-ip" name="ip" value="host1"/>
      <nvpair id="fence-node1-pcmk_host_list" name="pcmk_host_list" value="node1"/>
    </instance_attributes>
  </primitive>
  <primitive id="fence-node2" class="stonith" type="fence_virsh">
    <instance_attributes id="fence-node2-params">
      <nvpair id="fence-node2-ip" name="ip" value="host2"/>
      <nvpair id="fence-node2-pcmk_host_list" name="pcmk_host_list" value="node2"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let devices = cluster.fence_devices().iter();
    let devices: Vec<_> = devices
        .filter(|device| !cluster.is_outside_topology(device))
        .collect();
    let several = match cluster.members() {
        Some(members) => members.len() > 1,
        None => devices.len() > 1,
    };
    if !devices
        .iter()
        .all(|device| device.known.is_some_and(|agent| agent.libvirt))
    {
        return;
    }
    let Some(endpoints) = devices
        .iter()
        .map(|device| cluster.endpoint(device))
        .collect::<Option<Vec<_>>>()
    else {
        return;
    };
    let Some((first, others)) = endpoints.split_first().filter(|_| several) else {
        return;
    };
    if others.iter().any(|other| other.host != first.host) || is_loopback(&first.host) {
        return;
    }
    let message = format!(
        "all fence devices depend on the host {}: if it fails, no node can be fenced",
        quote_value(&first.host)
    );
    let mut finding = Finding::new(Subject::new("cluster", ""), first.span(), message)
        .help("distribute the nodes over several hosts, or add a second fencing level that works without this host");
    for other in others.iter().take(3) {
        finding = finding.related(other.span(), "the same host");
    }
    cx.report(finding);
}
