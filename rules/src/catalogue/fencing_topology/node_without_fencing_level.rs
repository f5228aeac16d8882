//! `node-without-fencing-level`: a node has no fencing level, unlike other nodes

use cib_model::cluster::NodeKind;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "node-without-fencing-level",
    area: Area::FencingTopology,
    category: Category::Correctness,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "A node has no fencing level, unlike other nodes",
    why: "Without levels, any single device that can fence the node is enough, in any order. If \
          the other nodes have an order, or need several devices at once, this node was probably \
          forgotten.",
    remedy: "Write levels for the node as for the others, or a pattern that matches all nodes.",
    references: &[references::FENCING],
    bad: &[Example::new(
        "Levels only for `node1`",
        r#"<configuration>
  <crm_config/>
  <nodes><node id="1" uname="node1"/><node id="2" uname="«node2»"/></nodes>
  <resources>
    <primitive id="ipmi" class="stonith" type="fence_ipmilan">
      <instance_attributes id="ipmi-params">
        <nvpair id="ipmi-pcmk_host_list" name="pcmk_host_list" value="node1 node2"/>
      </instance_attributes>
    </primitive>
    <primitive id="pdu" class="stonith" type="fence_apc">
      <instance_attributes id="pdu-params">
        <nvpair id="pdu-pcmk_host_list" name="pcmk_host_list" value="node1 node2"/>
      </instance_attributes>
    </primitive>
  </resources>
  <fencing-topology>
    <fencing-level id="l1" target="node1" index="1" devices="ipmi,pdu"/>
  </fencing-topology>
</configuration>
"#,
    )],
    good: &[Example::new(
        "A level for each node",
        r#"<fencing-topology>
  <fencing-level id="l1" target="node1" index="1" devices="ipmi,pdu"/>
  <fencing-level id="l2" target="node2" index="1" devices="ipmi,pdu"/>
</fencing-topology>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::NOT_CORE;

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    if cluster.cib.fencing_levels().next().is_none() {
        return;
    }

    let nodes = cluster.nodes().unwrap_or_default().iter();
    let fenced = nodes.filter(|node| matches!(node.kind, NodeKind::Member | NodeKind::Remote));
    let mut with = None;
    let mut without = Vec::new();
    for node in fenced {
        match cluster.levels_for(node).as_deref() {
            Some([]) => without.push(node),
            Some([level, ..]) => with = with.or(Some((node, *level))),
            None => {}
        }
    }

    let Some((other, level)) = with else {
        return;
    };

    for node in without {
        let devices = cluster.devices_for(&node.name).unwrap_or_default();
        if devices.len() < 2 {
            continue;
        }

        let message = format!(
            "{} has no fencing levels, unlike {}: it is considered fenced as soon as any one of its {} devices succeeds",
            quote_value(&node.name),
            quote_value(&other.name),
            devices.len()
        );
        let subject = Subject::new("node", node.name.as_ref());
        cx.report(
            Finding::new(subject, node.span, message)
                .related(level.span(), "another node's level")
                .help(format!(
                    "add fencing levels for {}",
                    quote_value(&node.name)
                )),
        );
    }
}
