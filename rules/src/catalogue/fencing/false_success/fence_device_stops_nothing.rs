//! `fence-device-stops-nothing`: a fence device cannot power its target off

use std::cell::LazyCell;

use cib_model::Cluster;
use cib_model::cluster::{FenceDevice, Weakness};
use foldhash::HashSet;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "fence-device-stops-nothing",
    area: Area::Fencing,
    category: Category::Safety,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "A fence device cannot power its target off",
    why: "Some agents only check something. `fence_heuristics_ping` reports success if the node that runs it \
          reaches the network. Outside of a fencing level, this counts as fencing: resources start elsewhere \
          while the other node keeps running. `fence_kdump` and similar agents wait for a node that writes a \
          crash dump. Without another device, a node that hangs or loses its network is never fenced.",
    remedy: "Use fencing levels with a device that stops the node: put `fence_heuristics_ping` before this device \
          in the same level, and `fence_kdump` into an earlier level of its own.",
    references: &[references::FENCING],
    bad: &[Example::new(
        "`fence_kdump` alone",
        r#"<configuration>
  <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
  <resources>
    <primitive id="«k»" class="stonith" type="fence_kdump">
      <instance_attributes id="k-params">
        <nvpair id="k-pcmk_host_list" name="pcmk_host_list" value="node1 node2"/>
      </instance_attributes>
    </primitive>
  </resources>
  <constraints/>
</configuration>
"#,
    )],
    good: &[Example::new(
        "`fence_kdump` with `fence_xvm`",
        r#"<configuration>
  <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
  <resources>
    <primitive id="k" class="stonith" type="fence_kdump">
      <instance_attributes id="k-params">
        <nvpair id="k-pcmk_host_list" name="pcmk_host_list" value="node1 node2"/>
      </instance_attributes>
    </primitive>
    <primitive id="f" class="stonith" type="fence_xvm">
      <instance_attributes id="f-params">
        <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1 node2"/>
      </instance_attributes>
    </primitive>
  </resources>
  <constraints/>
</configuration>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::core(CoreCheck::Fencing, FencingEffect::FalseSuccess);

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let stops_nothing =
        |device: &FenceDevice<'_>| device.known.is_some_and(|agent| agent.heuristic);
    if !cluster.fence_devices().iter().any(stops_nothing) {
        return;
    }

    let lonely = LazyCell::new(|| sole_heuristic_devices(cluster));
    for device in cluster.fence_devices() {
        let Some(agent) = device.known.filter(|agent| agent.heuristic) else {
            continue;
        };

        let is_used = cluster.is_stopped(&device.resource).is_none();
        if !is_used || cluster.is_in_topology(device) {
            continue;
        }

        let id = quote_value(device.id());
        let name = quote_value(agent.name);
        let message = if !agent.confirms {
            format!(
                "{id} does not power anything off, but a node counts as fenced when its agent {name} succeeds"
            )
        } else if lonely.contains(device.id()) {
            format!("{id} is a node's only fence device, but {name} cannot power a node off")
        } else {
            continue;
        };
        let help = if agent.confirms {
            format!("put {id} in fencing level 1, and a device that powers the node off in level 2")
        } else {
            format!(
                "put {id} in a fencing level, followed in the same level by a device that powers the node off"
            )
        };
        cx.report(Finding::for_device(device, device.span(), message).help(help));
    }
}

/// Returns the devices that cannot stop a node, but are the only fencing that the node has.
fn sole_heuristic_devices<'c>(cluster: &Cluster<'c>) -> HashSet<&'c str> {
    let nodes = if cluster.nodes().is_some() || cluster.knows_fence_devices() {
        cluster.fencing_nodes().unwrap_or_default()
    } else {
        &[]
    };
    let nodes = nodes.iter().map(|node| cluster.fencing_of(node));
    let weaknesses = nodes.flat_map(|node| node.weaknesses);
    let devices = weaknesses.filter_map(|weakness| match weakness {
        Weakness::FencesNothing(device) => Some(device.id()),
        _ => None,
    });
    devices.collect()
}
