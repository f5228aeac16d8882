//! `fencing-level-unknown-device`: a fencing level refers to an unknown fence device

use std::cell::LazyCell;

use cib_model::cluster::{FenceDevice, ResolvedPrimitive, WATCHDOG};
use cib_model::internal::suggest_name;
use foldhash::HashSet;

use crate::prelude::*;
use crate::shared::suggestions::SuggestionBudget;

pub(crate) const RULE: Rule = Rule {
    id: "fencing-level-unknown-device",
    area: Area::FencingTopology,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A fencing level refers to an unknown fence device",
    why: "All devices of a level must succeed. A name that is not a fence device makes the whole \
          level fail: the devices before it still switch the node off, then Pacemaker tries the \
          next level. Without another level, the node never counts as fenced, although it may be \
          off.",
    remedy: "Write the ids of fence devices (primitives of class `stonith`), separated by commas.",
    references: &[references::FENCING],
    bad: &[Example::new(
        "A resource that is not a fence device",
        r#"<configuration>
  <nodes>
    <node id="1" uname="node1"/>
    <node id="2" uname="node2"/>
  </nodes>
  <crm_config>
    <cluster_property_set id="cib-bootstrap-options">
      <nvpair id="opt-stonith-enabled" name="stonith-enabled" value="true"/>
    </cluster_property_set>
  </crm_config>
  <resources>
    <primitive id="ipmi-node1" class="stonith" type="fence_ipmilan">
      <instance_attributes id="ipmi-node1-params">
        <nvpair id="ipmi-node1-pcmk_host_list" name="pcmk_host_list" value="node1"/>
        <nvpair id="ipmi-node1-ip" name="ip" value="bmc-node1.example.com"/>
      </instance_attributes>
      <operations><op id="ipmi-node1-monitor" name="monitor" interval="60s"/></operations>
    </primitive>
    <primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2"/>
  </resources>
  <fencing-topology>
    <fencing-level id="l1" target="node1" index="1" devices="ipmi-node1,«vip»"/>
  </fencing-topology>
</configuration>
"#,
    )],
    good: &[Example::new(
        "An existing fence device",
        r#"<configuration>
  <resources>
    <primitive id="ipmi-node1" class="stonith" type="fence_ipmilan"/>
  </resources>
  <fencing-topology>
    <fencing-level id="l1" target="node1" index="1" devices="ipmi-node1"/>
  </fencing-topology>
</configuration>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::core(CoreCheck::Fencing, FencingEffect::LevelFails);

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    if !cluster.knows_fence_devices() {
        return;
    }

    let mut suggestions = SuggestionBudget::new();
    let primitives = LazyCell::new(|| -> HashSet<_> {
        cluster
            .primitives()
            .iter()
            .map(ResolvedPrimitive::id)
            .collect()
    });

    for level in cluster.cib.fencing_levels() {
        for (name, span) in level.device_names() {
            let is_watchdog = name == WATCHDOG && cluster.has_watchdog_fencing();
            if is_watchdog || cluster.fence_device(name).is_some() {
                continue;
            }

            let what = if primitives.contains(name) {
                "which is not a fence device"
            } else if name == WATCHDOG {
                "but watchdog fencing is not enabled"
            } else {
                "which does not exist"
            };
            let id = level.id();
            let message = format!(
                "fencing level {} always fails: it refers to {}, {what}",
                quote_value(id),
                quote_value(name)
            );
            let names = cluster.fence_devices().iter().map(FenceDevice::id);
            let finding = Finding::new(Subject::new("fencing-level", id), span, message);
            cx.report(match suggestions.find(|| suggest_name(name, names)) {
                Some(meant) => finding.did_you_mean(meant),
                None => finding
                    .help(format!(
                        "replace {} in {} with the id of a fence device (a `stonith` primitive)",
                        quote_value(name),
                        quote_value(id)
                    ))
                    .corrected_by(level.place.whole, ""),
            });
        }
    }
}
