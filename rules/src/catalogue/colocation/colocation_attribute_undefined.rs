//! `colocation-attribute-undefined`: a colocation uses a node attribute that no node has

use cib_model::cluster::ClusterNode;
use cib_model::internal::hides_node_attributes;
use cib_model::value::Score;
use foldhash::{HashMap, HashMapExt as _};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "colocation-attribute-undefined",
    area: Area::Colocation,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A colocation uses a node attribute that no node has",
    why: "With `node-attribute`, Pacemaker places resources on nodes with the same value of the attribute, \
          for example on the same site. If no node has the attribute, a colocation with INFINITY has no \
          effect, and with -INFINITY the dependent resource cannot run.",
    remedy: "Set the attribute on every node, or correct its name.",
    references: &[references::CONSTRAINTS],
    bad: &[Example::new(
        "No node has the attribute `rack`",
        r#"<configuration>
  <nodes>
    <node id="1" uname="node1"/>
    <node id="2" uname="node2"/>
  </nodes>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
    <primitive id="web" class="ocf" provider="example" type="web"/>
  </resources>
  <constraints>
    <rsc_colocation id="other-site" rsc="web" with-rsc="db" score="-INFINITY" node-attribute="«rack»"/>
  </constraints>
</configuration>
"#,
    )],
    good: &[Example::new(
        "An attribute of the nodes",
        r#"<configuration>
  <nodes>
    <node id="1" uname="node1">
      <instance_attributes id="node1-attributes">
        <nvpair id="node1-site" name="site" value="paris"/>
      </instance_attributes>
    </node>
    <node id="2" uname="node2">
      <instance_attributes id="node2-attributes">
        <nvpair id="node2-site" name="site" value="lyon"/>
      </instance_attributes>
    </node>
  </nodes>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
    <primitive id="web" class="ocf" provider="example" type="web"/>
  </resources>
  <constraints>
    <rsc_colocation id="same-site" rsc="web" with-rsc="db" score="INFINITY" node-attribute="site"/>
  </constraints>
</configuration>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let Some(nodes) = cluster.nodes() else {
        return;
    };
    if hides_node_attributes(cluster.parsed()) {
        return;
    }

    let mut has: HashMap<&str, bool> = HashMap::new();
    for colocation in cluster.cib.colocations() {
        let Some(attribute) = &colocation.node_attribute else {
            continue;
        };

        let name = attribute.as_str();
        let is_known = *has.entry(name).or_insert_with(|| {
            let listed = |node: &ClusterNode<'_>| cluster.node_attribute(node, name).is_some();
            name.starts_with('#')
                || nodes.iter().any(listed)
                || cluster.is_transient_somewhere(name)
        });
        if is_known {
            continue;
        }

        let id = colocation.id();
        let score = colocation.score.as_ref().and_then(|score| score.get().ok());
        let then = if score.is_some_and(Score::is_ban) {
            "the dependent resource cannot run"
        } else {
            "it has no effect"
        };
        let message = format!(
            "the colocation {} uses the node attribute {}, which no node has: {then}",
            quote_value(id),
            quote_value(name)
        );
        let subject = Subject::new("rsc_colocation", id);
        cx.report(
            Finding::new(subject, attribute.span(), message).help(format!(
                "set {} on every node, or correct the name",
                quote_value(name)
            )),
        );
    }
}
