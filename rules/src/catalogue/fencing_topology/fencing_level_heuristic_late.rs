//! `fencing-level-heuristic-late`: a fencing level runs a check or `fence_kdump` too late

use cib_model::Cluster;
use cib_model::facts::{FenceAction, FenceAgent};

use crate::prelude::*;
use crate::shared::nmi::nmi_instead_of;

pub(crate) const RULE: Rule = Rule {
    id: "fencing-level-heuristic-late",
    area: Area::FencingTopology,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A fencing level runs a check or `fence_kdump` too late",
    why: "The devices of a level are used in their order. `fence_heuristics_ping` and similar agents decide \
          whether this node may fence at all. After the device that switches off, the answer comes too late, \
          and a negative one makes the level fail although the node is off. `fence_kdump` succeeds only if the \
          node has crashed, and needs its own level before the others, unless it follows a device with \
          `pcmk_off_action=diag`, which crashes the node.",
    remedy: "List the check first in its level. Put `fence_kdump` alone into the first level.",
    references: &[references::FENCING],
    bad: &[Example::new(
        "The check comes last",
        r#"<configuration>
  <resources>
    <primitive id="ping" class="stonith" type="fence_heuristics_ping"/>
    <primitive id="pdu" class="stonith" type="fence_apc"/>
  </resources>
  <fencing-topology>
    <fencing-level id="l1" target="node1" index="1" devices="pdu,«ping»"/>
  </fencing-topology>
</configuration>
"#,
    )],
    good: &[Example::new(
        "The check comes first",
        r#"<configuration>
  <resources>
    <primitive id="ping" class="stonith" type="fence_heuristics_ping"/>
    <primitive id="pdu" class="stonith" type="fence_apc"/>
  </resources>
  <fencing-topology>
    <fencing-level id="l1" target="node1" index="1" devices="ping,pdu"/>
  </fencing-topology>
</configuration>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::core(CoreCheck::Fencing, FencingEffect::LevelFails);

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    if !cluster.has_fence_agent(|agent| agent.heuristic) {
        return;
    }

    for level in cluster.cib.fencing_levels() {
        let agent = |name: &str| cluster.fence_device(name).and_then(|device| device.known);
        let devices: Vec<_> = level
            .device_names()
            .map(|(name, span)| (name, span, agent(name)))
            .collect();
        let is_later = || {
            let indices = cluster.levels_like(level).iter();
            indices.filter_map(|level| level.valid_index()).min() < level.valid_index()
        };

        let mut found = Vec::new();
        for (at, (name, span, known)) in devices.iter().enumerate() {
            let Some(known) = known.filter(|agent| agent.heuristic) else {
                continue;
            };

            let before = devices.get(..at).unwrap_or_default();
            let fences = |agent: Option<&FenceAgent>| agent.is_none_or(|agent| !agent.heuristic);
            // `nmi,kdump`: the first device crashes the node, and the second confirms that.
            if known.confirms && before.iter().any(|(name, ..)| sends_nmi(cluster, name)) {
                continue;
            }

            let (wrong, words) = if known.confirms && devices.len() > 1 {
                (
                    true,
                    "makes the whole level fail unless the node has crashed",
                )
            } else if known.confirms {
                (
                    is_later(),
                    "is not tried until the earlier levels have failed",
                )
            } else {
                let is_late = before.iter().any(|(_, _, agent)| fences(*agent));
                (
                    is_late,
                    "runs its check too late, after the node has been powered off",
                )
            };
            if wrong {
                found.push((*name, *span, words, known.confirms));
            }
        }

        for (name, span, words, confirms) in found {
            let id = level.id();
            let message = format!(
                "{} in fencing level {} {words}",
                quote_value(name),
                quote_value(id)
            );
            let help = if confirms {
                format!(
                    "put {} by itself in the node's first fencing level, and the other devices in later levels",
                    quote_value(name)
                )
            } else {
                format!(
                    "list {} first in fencing level {}, because it only runs a check",
                    quote_value(name),
                    quote_value(id)
                )
            };
            let subject = Subject::new("fencing-level", id);
            let mut finding = Finding::new(subject, span, message).help(help);
            if !confirms || devices.len() == 1 {
                finding = finding.classified_as(CoreCheck::Fencing, FencingEffect::None);
            }
            cx.report(finding);
        }
    }
}

/// Returns whether a device crashes its target in a level with several devices, where the fencer requests `off`.
fn sends_nmi(cluster: &Cluster<'_>, name: &str) -> bool {
    let device = cluster.fence_device(name);
    device.is_some_and(|device| nmi_instead_of(cluster, device, FenceAction::Off).is_some())
}
