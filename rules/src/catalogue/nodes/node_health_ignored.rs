//! `node-health-ignored`: node health that Pacemaker ignores

use cib_model::Cluster;
use cib_model::facts::{SpecialAttributeKind, is_health_agent, special_attribute};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "node-health-ignored",
    area: Area::Nodes,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "Node health is measured or set, but Pacemaker ignores it",
    why: "With `node-health-strategy=none`, the default, Pacemaker ignores attributes that start \
          with `#health`: a node with a failing disk keeps its resources, and the agents that \
          measure health have no effect.",
    remedy: "Set `node-health-strategy`, for example to `migrate-on-red`, or remove the health \
             agents and attributes.",
    references: &[references::NODES, references::CLUSTER_OPTIONS],
    bad: &[Example::new(
        "A health attribute and the strategy `none`",
        r#"<configuration>
  <crm_config>
    <cluster_property_set id="cib-bootstrap-options">
      <nvpair id="node-health-strategy" name="node-health-strategy" value="none"/>
    </cluster_property_set>
  </crm_config>
  <nodes>
    <node id="1" uname="node1">
      <instance_attributes id="node1-attributes">
        <nvpair id="node1-health" name="«#health-disk»" value="red"/>
      </instance_attributes>
    </node>
  </nodes>
</configuration>
"#,
    )],
    good: &[Example::new(
        "No health agent or attribute",
        r#"<configuration>
  <crm_config>
    <cluster_property_set id="cib-bootstrap-options">
      <nvpair id="stonith-enabled" name="stonith-enabled" value="true"/>
    </cluster_property_set>
  </crm_config>
  <resources>
    <primitive id="db" class="ocf" provider="pacemaker" type="Dummy"/>
    <primitive id="web" class="ocf" provider="pacemaker" type="Dummy"/>
  </resources>
</configuration>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    if cx.cluster.uses_node_health() != Some(false) {
        return;
    }
    // One finding is enough: all agents and attributes lack the same option.
    let findings: Vec<_> = health_agent_findings(cx.cluster)
        .chain(health_attribute_findings(cx.cluster))
        .collect();
    let subjects: Vec<_> = findings
        .iter()
        .map(|finding| finding.subject.clone())
        .collect();
    if let Some(finding) = findings.into_iter().next() {
        let finding = finding
            .affects(subjects)
            .help("set `node-health-strategy`, for example to `migrate-on-red`");
        cx.report(match cx.cluster.option("node-health-strategy") {
            Some(strategy) => finding.related(strategy.value.span(), "this ignores node health"),
            None => finding,
        });
    }
}

fn health_agent_findings(cluster: &Cluster<'_>) -> impl Iterator<Item = Finding> {
    let agents = cluster.primitives().iter().filter(|primitive| {
        let agent = primitive.agent();
        primitive.class() == "ocf"
            && primitive.provider() == Some("pacemaker")
            && agent.is_some_and(|agent| is_health_agent(agent.as_str()))
    });
    agents.filter_map(|primitive| {
        let message = format!(
            "the health agent {} has no effect: `node-health-strategy` is `none`",
            quote_value(primitive.id())
        );
        let subject = Subject::new("primitive", primitive.id());
        Some(Finding::new(subject, primitive.agent()?.span(), message))
    })
}

fn health_attribute_findings(cluster: &Cluster<'_>) -> impl Iterator<Item = Finding> {
    cluster.cib.nodes().filter_map(|node| {
        let pairs = node.instance_attributes.iter().flat_map(|set| &set.pairs);
        let attribute = pairs.filter_map(|pair| pair.name.as_ref()).find(|name| {
            special_attribute(name.as_str())
                .is_some_and(|known| known.kind == SpecialAttributeKind::Health)
        })?;
        let name = node.uname.as_ref().map_or("", |name| name.as_str());
        let message = format!(
            "{} of the node {} has no effect: `node-health-strategy` is `none`",
            quote_value(attribute.as_str()),
            quote_value(name)
        );
        Some(Finding::new(
            Subject::new("node", name),
            attribute.span(),
            message,
        ))
    })
}
