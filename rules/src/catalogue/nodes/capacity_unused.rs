//! `capacity-unused`: a capacity that no resource needs

use foldhash::HashSet;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "capacity-unused",
    area: Area::Nodes,
    category: Category::Correctness,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "Nodes have a capacity that no resource needs",
    why: "Pacemaker counts a capacity only for resources that need it under the same name. Either \
          the name is misspelt, or the resources do not declare their needs, and Pacemaker places \
          them as if they needed nothing.",
    remedy: "Declare the needs of the resources under the same name, or remove the capacity.",
    references: &[references::UTILIZATION],
    bad: &[Example::new(
        "No resource needs `memory`",
        r#"<configuration>
  <crm_config>
    <cluster_property_set id="cib-bootstrap-options">
      <nvpair id="placement-strategy" name="placement-strategy" value="balanced"/>
    </cluster_property_set>
  </crm_config>
  <nodes>
    <node id="1" uname="node1">
      <utilization id="node1-utilization">
        <nvpair id="node1-cpu" name="cpu" value="4"/>
        <nvpair id="node1-memory" name="«memory»" value="8192"/>
      </utilization>
    </node>
  </nodes>
  <resources>
    <primitive id="db" class="ocf" provider="pacemaker" type="Dummy">
      <utilization id="db-utilization">
        <nvpair id="db-cpu" name="cpu" value="2"/>
      </utilization>
    </primitive>
  </resources>
</configuration>
"#,
    )],
    good: &[Example::new(
        "The resources are not known",
        r#"<nodes>
  <node id="1" uname="node1">
    <utilization id="node1-utilization">
      <nvpair id="node1-memory" name="memory" value="8192"/>
    </utilization>
  </node>
</nodes>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    if cluster.counts_utilization() != Some(true) || !cluster.knows_resources() {
        return;
    }

    let primitives = cluster.primitives().iter();
    let mut known: HashSet<&str> = primitives
        .flat_map(|primitive| cluster.demands(primitive))
        .map(|demand| demand.name)
        .collect();
    // `demand-above-capacity` reports needs that no node can meet: one of the two names may be misspelt.
    let nodes = cluster.nodes().unwrap_or_default();
    let capacities = nodes.iter().flat_map(|node| cluster.capacities(node));
    let offered: HashSet<&str> = capacities.map(|capacity| capacity.name).collect();
    if !known.is_subset(&offered) {
        return;
    }

    for node in nodes {
        for capacity in cluster.capacities(node) {
            // Each name is reported once.
            if !known.insert(capacity.name) {
                continue;
            }

            let message = format!(
                "the node {} has the capacity {}, but no resource needs it",
                quote_value(&node.name),
                quote_value(capacity.name)
            );
            let name = capacity.pair.name.as_ref();
            let place = name.map_or(capacity.value.span(), cib_model::cib::Attr::span);
            let subject = Subject::new("node", node.name.as_ref());
            cx.report(Finding::new(subject, place, message).help(
                format!("add {0} to the utilization of the resources that need it, or remove {0} from the node", quote_value(capacity.name)),
            ));
        }
    }
}
