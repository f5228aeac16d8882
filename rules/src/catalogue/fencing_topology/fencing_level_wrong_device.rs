//! `fencing-level-wrong-device`: a device in a fencing level cannot fence its target

use cib_model::cluster::{ClusterNode, FenceDevice};

use crate::prelude::*;
use crate::shared::suggestions::SuggestionBudget;

pub(crate) const RULE: Rule = Rule {
    id: "fencing-level-wrong-device",
    area: Area::FencingTopology,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A device in a fencing level cannot fence its target",
    why: "All devices of a level must succeed. If one cannot fence the node, the whole level \
          fails, whatever the others do.",
    remedy: "Use devices that can fence the node, or add the node to the targets of the device.",
    references: &[references::FENCING],
    bad: &[Example::new(
        "A device for another node",
        r#"<configuration>
  <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
  <resources>
    <primitive id="f2" class="stonith" type="fence_ipmilan">
      <instance_attributes id="f2-params">
        <nvpair id="f2-pcmk_host_list" name="pcmk_host_list" value="node2"/>
      </instance_attributes>
    </primitive>
  </resources>
  <fencing-topology>
    <fencing-level id="l1" target="node1" index="1" devices="«f2»"/>
  </fencing-topology>
</configuration>
"#,
    )],
    good: &[Example::new(
        "A device for this node",
        r#"<configuration>
  <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
  <resources>
    <primitive id="f2" class="stonith" type="fence_ipmilan">
      <instance_attributes id="f2-params">
        <nvpair id="f2-pcmk_host_list" name="pcmk_host_list" value="node2"/>
      </instance_attributes>
    </primitive>
  </resources>
  <fencing-topology>
    <fencing-level id="l1" target="node2" index="1" devices="f2"/>
  </fencing-topology>
</configuration>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::core(CoreCheck::Fencing, FencingEffect::LevelFails);

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let mut suggestions = SuggestionBudget::new();
    for level in cluster.cib.fencing_levels() {
        let Some(nodes) = cluster.meant_by(level) else {
            continue;
        };

        let id = level.id();
        for (name, span) in level.device_names() {
            let Some(device) = cluster.fence_device(name) else {
                continue;
            };

            let unable = |node: &&&ClusterNode<'_>| device.can_fence(&node.name) == Some(false);
            let unfenced: Vec<_> = nodes.iter().filter(unable).collect();
            let Some(node) = unfenced.first().filter(|_| !cx.has_broken_list(device)) else {
                continue;
            };

            // A level for a pattern or an attribute can still work for its other nodes.
            let is_partial = unfenced.len() < nodes.len();
            let extent = if is_partial {
                "fails for some nodes"
            } else {
                "always fails"
            };
            let message = format!(
                "fencing level {} {extent}: it uses {}, which cannot fence {}",
                quote_value(id),
                quote_value(name),
                quote_value(&node.name)
            );
            let (device_name, node_name) = (quote_value(name), quote_value(&node.name));
            let is_unused = |other: &&FenceDevice<'_>| {
                other.can_fence(&node.name) == Some(true) && !cluster.is_in_topology(other)
            };
            let unused = suggestions.find(|| cluster.fence_devices().iter().find(is_unused));
            let replace = format!(
                "in fencing level {}, use a device that can fence {node_name}",
                quote_value(id)
            );
            let help = match unused {
                Some(other) if !is_partial => {
                    format!("{replace}, such as {}", quote_value(other.id()))
                }
                // The device of one node would stop that node.
                _ if device.only_target().is_some() => replace,
                _ => format!(
                    "{replace}, or add {node_name} to the targets of {device_name} if it can power that node off"
                ),
            };
            let mut finding = Finding::new(Subject::new("fencing-level", id), span, message)
                .involves([&*node.name])
                .related(device.span(), "the fence device")
                .plural("fencing levels fail for at least one node: each uses a device that cannot fence that node")
                .corrected_by(level.place.whole, "")
                .help(help);
            if is_partial {
                for node in &unfenced {
                    finding = finding.related(node.span, "not a target of the device");
                }
            }
            cx.report(finding);
        }
    }
}
