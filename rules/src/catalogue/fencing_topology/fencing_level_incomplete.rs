//! `fencing-level-incomplete`: fencing skips a power switch or hypervisor of a node

use std::collections::BTreeMap;

use cib_model::Cluster;
use cib_model::cluster::{ClusterNode, FencingStep, StepDevice};
use cib_model::facts::Through;
use cib_model::internal::left_out_of_levels;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "fencing-level-incomplete",
    area: Area::FencingTopology,
    category: Category::Safety,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "Fencing skips a power switch or hypervisor of a node",
    why: "Pacemaker stops at the first level that succeeds, and without levels at the first device. A node with two \
          power supplies keeps running if only one is switched off. A guest that has migrated keeps running if its old \
          hypervisor still has the domain, and reports it as shut off. The node then counts as fenced.",
    remedy: "List the devices in one level. For guests that migrate, cib-gen writes the devices and levels. \
          If both addresses lead to the same switch or hypervisor, allow the finding.",
    references: &[references::FENCING],
    bad: &[Example::new(
        "Each power supply has its own level",
        r#"<configuration>
  <crm_config/>
  <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
  <resources>
    <primitive id="pdu-a" class="stonith" type="fence_apc">
      <instance_attributes id="pdu-a-params">
        <nvpair id="pdu-a-ip" name="ip" value="pdu-a.example.com"/>
        <nvpair id="pdu-a-pcmk_host_map" name="pcmk_host_map" value="node1:1"/>
      </instance_attributes>
    </primitive>
    <primitive id="pdu-b" class="stonith" type="fence_apc">
      <instance_attributes id="pdu-b-params">
        <nvpair id="pdu-b-ip" name="ip" value="pdu-b.example.com"/>
        <nvpair id="pdu-b-pcmk_host_map" name="pcmk_host_map" value="node1:1"/>
      </instance_attributes>
    </primitive>
  </resources>
  <fencing-topology>
    <fencing-level id="l1" target="node1" index="1" devices="«pdu-a»"/>
    <fencing-level id="l2" target="node1" index="2" devices="pdu-b"/>
  </fencing-topology>
</configuration>
"#,
    )],
    good: &[Example::new(
        "One level has both",
        r#"<configuration>
  <crm_config/>
  <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
  <resources>
    <primitive id="pdu-a" class="stonith" type="fence_apc">
      <instance_attributes id="pdu-a-params">
        <nvpair id="pdu-a-ip" name="ip" value="pdu-a.example.com"/>
        <nvpair id="pdu-a-pcmk_host_map" name="pcmk_host_map" value="node1:1"/>
      </instance_attributes>
    </primitive>
    <primitive id="pdu-b" class="stonith" type="fence_apc">
      <instance_attributes id="pdu-b-params">
        <nvpair id="pdu-b-ip" name="ip" value="pdu-b.example.com"/>
        <nvpair id="pdu-b-pcmk_host_map" name="pcmk_host_map" value="node1:1"/>
      </instance_attributes>
    </primitive>
  </resources>
  <fencing-topology>
    <fencing-level id="l1" target="node1" index="1" devices="pdu-a,pdu-b"/>
  </fencing-topology>
</configuration>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    has_uncertain_warnings: true,
    ..Traits::core(CoreCheck::Fencing, FencingEffect::NodeUnfenced)
};

/// Agents for a blade chassis, each of whose redundant controllers can switch a whole blade.
const CHASSIS_AGENTS: [&str; 9] = [
    "external/dracmc-telnet",
    "fence_bladecenter",
    "fence_cisco_ucs",
    "fence_hds_cb",
    "fence_hpblade",
    "fence_ibmblade",
    "fence_ilo_moonshot",
    "fence_intelmodular",
    "fence_skalar",
];

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    if !cluster.has_fence_agent(|agent| agent.libvirt || agent.through == Some(Through::Switch)) {
        return;
    }
    for node in cluster.fencing_nodes().unwrap_or_default() {
        let steps = cluster.fencing_steps(node).unwrap_or_default();
        let left_out = left_out_of_levels(cluster, node, &steps);
        for through in [Through::Switch, Through::Hypervisor] {
            let finding = incomplete_attempt(node, &steps, through);
            cx.report_if(
                finding.or_else(|| forgotten_device(cluster, node, &steps, &left_out, through)),
            );
        }
    }
}

/// Returns a finding for a power switch or hypervisor that names the node, but is in none of its levels.
fn forgotten_device<'c>(
    cluster: &Cluster<'c>,
    node: &ClusterNode<'_>,
    steps: &[FencingStep<'_, 'c>],
    left_out: &[StepDevice<'_, 'c>],
    through: Through,
) -> Option<Finding> {
    if left_out.is_empty() {
        return None;
    }

    // The hosts of guests that never migrate often share one list of targets, and fail for a domain that they lack.
    let may_falsely_succeed = |entry: &&StepDevice<'_, 'c>| {
        through == Through::Switch
            || entry
                .device
                .is_some_and(|device| cluster.missing_as_off(device).is_some())
    };
    let listed = || steps.iter().flat_map(|step| &step.devices);
    let device = *devices_by_host(listed().filter(may_falsely_succeed), through)
        .values()
        .next()?;

    let asked = devices_by_host(listed(), through);
    let mut others = devices_by_host(left_out.iter(), through).into_iter();
    let (_, other) = others.find(|(host, _)| !asked.contains_key(host))?;

    let name = quote_value(&node.name);
    let used = quote_value(device.name);
    let unused = quote_value(other.name);
    let help = format!(
        "put {unused} in the same fencing level as {used} for {name}, or remove {name} from the targets of {unused}"
    );
    Some(finding(node, device, other, through).help(help))
}

/// Returns a finding for the first attempt that uses some of the node's endpoints of one kind, but not all.
fn incomplete_attempt(
    node: &ClusterNode<'_>,
    steps: &[FencingStep<'_, '_>],
    through: Through,
) -> Option<Finding> {
    let all = devices_by_host(steps.iter().flat_map(|step| &step.devices), through);
    if all.len() < 2 {
        return None;
    }

    for step in steps {
        let together = if step.level.is_some() {
            step.devices.len().max(1)
        } else {
            1
        };

        for attempt in step.devices.chunks(together) {
            let used = devices_by_host(attempt.iter(), through);
            if let Some(device) = used.values().next()
                && let Some((_, other)) = all.iter().find(|(host, _)| !used.contains_key(*host))
            {
                return Some(finding(node, device, other, through));
            }
        }
    }
    None
}

/// Maps each power switch or libvirt host to the first device that fences the node through it.
fn devices_by_host<'s, 'v, 'c>(
    devices: impl Iterator<Item = &'s StepDevice<'v, 'c>>,
    through: Through,
) -> BTreeMap<&'s str, &'s StepDevice<'v, 'c>> {
    let mut by_host = BTreeMap::new();
    for entry in devices {
        if let (Some(device), Some(endpoint)) = (entry.device, &entry.endpoint)
            && let Some(agent) = device.known
            && endpoint.through == through
            && (agent.libvirt || through == Through::Switch)
            && !CHASSIS_AGENTS.contains(&device.agent())
            && entry.can_fence == Some(true)
            && !entry.is_stopped
        {
            by_host.entry(endpoint.host.as_str()).or_insert(entry);
        }
    }
    by_host
}

fn finding(
    node: &ClusterNode<'_>,
    device: &StepDevice<'_, '_>,
    other: &StepDevice<'_, '_>,
    through: Through,
) -> Finding {
    let name = quote_value(&node.name);
    let used = quote_value(device.name);
    let unused = quote_value(other.name);
    let (consequence, help) = if through == Through::Switch {
        (
            "a second power supply would stay on",
            format!("list {used} and {unused} in the same fencing level for {name}"),
        )
    } else {
        (
            "it may still be running on the other hypervisor",
            format!(
                "fence {name} only through its own hypervisor; if it migrates, generate its fencing level with cib-gen's `migrating` setting"
            ),
        )
    };
    let message = format!(
        "{name} is considered fenced once {used} succeeds, even without {unused}: {consequence}"
    );
    Finding::new(Subject::new("node", &*node.name), device.span, message)
        .involves([other.name])
        .related(other.span, "fencing succeeds without this device")
        .help(help)
}
