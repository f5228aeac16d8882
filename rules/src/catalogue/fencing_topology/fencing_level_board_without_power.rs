//! `fencing-level-board-without-power`: a fencing level cuts the power before it uses the BMC

use cib_model::facts::Through;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "fencing-level-board-without-power",
    area: Area::FencingTopology,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A fencing level cuts the power before it uses the BMC",
    why: "Pacemaker uses the devices of a level one after the other, in their order. A \
          BMC such as IPMI gets its power from the node. If a power switch comes first, the \
          BMC no longer answers, and the level fails although the node is off.",
    remedy: "Give the BMC its own level before the level of the power switches, or list it \
          first.",
    references: &[references::FENCING],
    bad: &[Example::new(
        "The power switch comes first",
        r#"<configuration>
  <resources>
    <primitive id="ipmi" class="stonith" type="fence_ipmilan"/>
    <primitive id="pdu" class="stonith" type="fence_apc"/>
  </resources>
  <fencing-topology>
    <fencing-level id="l1" target="node1" index="1" devices="pdu,«ipmi»"/>
  </fencing-topology>
</configuration>
"#,
    )],
    good: &[Example::new(
        "The BMC comes first",
        r#"<configuration>
  <resources>
    <primitive id="ipmi" class="stonith" type="fence_ipmilan"/>
    <primitive id="pdu" class="stonith" type="fence_apc"/>
  </resources>
  <fencing-topology>
    <fencing-level id="l1" target="node1" index="1" devices="ipmi"/>
    <fencing-level id="l2" target="node1" index="2" devices="pdu"/>
  </fencing-topology>
</configuration>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::core(CoreCheck::Fencing, FencingEffect::LevelFails);

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    if !cluster.has_fence_agent(|agent| agent.through == Some(Through::Switch)) {
        return;
    }

    for level in cluster.cib.fencing_levels() {
        let through = |name: &str| cluster.fence_device(name)?.known?.through;
        let names: Vec<_> = level.device_names().collect();
        let mut switches = names.iter();
        let switch = switches.find(|(name, _)| through(name) == Some(Through::Switch));
        let board = switches.find(|(name, _)| through(name) == Some(Through::Board));
        let (Some((switch, first)), Some((board, span))) = (switch, board) else {
            continue;
        };

        let id = level.id();
        let message = format!(
            "fencing level {} will fail: it uses BMC {} after {} has cut the BMC's power",
            quote_value(id),
            quote_value(board),
            quote_value(switch)
        );
        cx.report(
            Finding::new(Subject::new("fencing-level", id), *span, message)
                .related(*first, "cuts the power")
                .help(format!(
                    "move {} to its own fencing level, ahead of the power switches",
                    quote_value(board)
                )),
        );
    }
}
