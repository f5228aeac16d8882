//! `fence-plug-fixed`: a fence device for several nodes always switches the same plug

use cib_model::Cluster;
use cib_model::cluster::{FenceDevice, Targets};
use cib_model::facts::{self, FenceAgent};
use cib_model::text::quote_value;

use crate::context::Context;
use crate::finding::Finding;
use crate::references;
use crate::rule::{Area, Category, Example, Rule};
use crate::severity::Severity;

pub(crate) const RULE: Rule = Rule {
    id: "fence-plug-fixed",
    area: Area::Fencing,
    category: Category::Safety,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "A fence device for several nodes always switches the same plug",
    why: "Pacemaker passes the target as `plug` or `port` only if the parameter is not set. With a fixed \
          value, the device stops the same machine for every target: a healthy node can go down, while the \
          failed node keeps running and its resources start elsewhere.",
    remedy: "Remove the parameter, and map each node to its plug: `pcmk_host_map=\"node1:plug1;node2:plug2\"`. Or \
          create one device per node, each with its plug and its node in `pcmk_host_list`.",
    references: &[references::FENCING],
    bad: &[Example::new(
        "One plug for two nodes",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_xvm">
    <instance_attributes id="f-params">
      <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1 node2"/>
      <nvpair id="f-plug" name="plug" value="«vm1»"/>
    </instance_attributes>
    <operations><op id="f-monitor" name="monitor" interval="60s"/></operations>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "A plug for each node",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_xvm">
    <instance_attributes id="f-params">
      <nvpair id="f-pcmk_host_map" name="pcmk_host_map" value="node1:vm1;node2:vm2"/>
    </instance_attributes>
    <operations><op id="f-monitor" name="monitor" interval="60s"/></operations>
  </primitive>
</resources>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for device in cluster.fence_devices() {
        let Some(plug) = cluster.fixed_plug(device) else {
            continue;
        };
        let id = quote_value(device.id());
        let does = if facts::plug_parameter(device.agent()) == Some(plug.name) {
            // This value is a key, so keep it out of the message.
            format!("uses the same {}", quote_value(plug.name))
        } else {
            format!("switches {}", quote_value(plug.value.as_str()))
        };
        let (message, help) = if device.fences_several() {
            (
                format!("the fence device {id} always {does}, whichever node must be fenced"),
                format!(
                    "remove `{}` and map each node to its plug in `pcmk_host_map`",
                    plug.name
                ),
            )
        } else if has_no_target(cluster, device)
            && !fences_only_peer(cluster, device, plug.value.as_str())
        {
            (
                format!(
                    "the fence device {id} has no target list and always {does}, whichever node must be fenced"
                ),
                format!(
                    "keep `{}`, and set `pcmk_host_list` to the node that it belongs to",
                    plug.name
                ),
            )
        } else {
            continue;
        };
        let mut finding = Finding::for_device(device, plug.value.span(), message).help(help);
        for target in device.known_targets().iter().take(3) {
            finding = finding.related(target.span, "a target");
        }
        cx.report(finding);
    }
}

/// Returns whether only one node of a two-node cluster may use the device, which then fences only its peer.
fn fences_only_peer(cluster: &Cluster<'_>, device: &FenceDevice<'_>, plug: &str) -> bool {
    let may = cluster
        .runners(device)
        .filter(|(_, may)| *may != Some(false));
    let may: Vec<_> = may.map(|(node, _)| node).collect();
    let is_pair = cluster.members().is_some_and(|members| members.len() == 2);
    is_pair && matches!(may[..], [only] if !only.is_named(plug))
}

/// Returns whether the device has no configured targets, so that the fencer queries the agent. The agent knows no node
/// names: it lists plugs, or reports the status of its fixed plug.
fn has_no_target(cluster: &Cluster<'_>, device: &FenceDevice<'_>) -> bool {
    const TARGET_PARAMETERS: [&str; 3] = ["pcmk_host_list", "pcmk_host_map", "pcmk_host_check"];
    // Management boards have no plugs, and storage agents use keys instead.
    let has_plugs = |agent: &FenceAgent| {
        !agent.is_onboard() && !agent.storage && !agent.heuristic && !agent.testing
    };
    device.known.is_some_and(has_plugs)
        && device.targets == Targets::Unknown
        && cluster
            .first_parameter(device, &TARGET_PARAMETERS)
            .is_none()
        && !cluster.is_in_topology(device)
        && cluster.nodes().is_none_or(|nodes| nodes.len() > 1)
}
