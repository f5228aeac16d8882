//! `agent-node-list-unmatched`: the node list of an agent contains no cluster node

use cib_model::cib::{Resource, Setting};
use cib_model::cluster::{NodeKind, ResolvedPrimitive};
use cib_model::text::quote_value;
use cib_model::{Cluster, facts};

use crate::context::Context;
use crate::finding::{Finding, Subject};
use crate::references;
use crate::rule::{Area, Category, Example, Rule};
use crate::severity::Severity;

pub(crate) const RULE: Rule = Rule {
    id: "agent-node-list-unmatched",
    area: Area::Primitives,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "An agent gets a list of nodes in which no cluster node appears",
    why: "The agent `galera` looks for the name of its node in `wsrep_cluster_address`. If the list has other names or \
          addresses, for example those of the replication network, the agent refuses to start on every node.",
    remedy: "List the names of the cluster nodes. Or add `cluster_host_map`, which maps each node name to its name in the \
             list: `node1:10.0.0.1;node2:10.0.0.2`.",
    references: &[references::RESOURCE_AGENTS],
    bad: &[Example::new(
        "Addresses instead of node names",
        r#"<configuration>
  <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
  <resources>
    <primitive id="db" class="ocf" provider="heartbeat" type="galera">
      <instance_attributes id="db-parameters">
        <nvpair id="db-nodes" name="wsrep_cluster_address" value="«gcomm://10.0.0.1,10.0.0.2»"/>
      </instance_attributes>
    </primitive>
  </resources>
</configuration>
"#,
    )],
    good: &[Example::new(
        "A map from node names to addresses",
        r#"<configuration>
  <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
  <resources>
    <primitive id="db" class="ocf" provider="heartbeat" type="galera">
      <instance_attributes id="db-parameters">
        <nvpair id="db-nodes" name="wsrep_cluster_address" value="gcomm://10.0.0.1,10.0.0.2"/>
        <nvpair id="db-map" name="cluster_host_map" value="node1:10.0.0.1;node2:10.0.0.2"/>
      </instance_attributes>
    </primitive>
  </resources>
</configuration>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    if !cluster.has_agent(&|it| facts::node_list(&it.agent_name()).is_some()) {
        return;
    }
    for primitive in cluster.primitives() {
        // A bundle's container has its own node name.
        let is_bundled = matches!(primitive.container, Some(Resource::Bundle(_)));
        let Some(list) = facts::node_list(&primitive.agent_name()).filter(|_| !is_bundled) else {
            continue;
        };
        let Some(nodes) = known_parameter_value(cluster, primitive, list.parameter) else {
            continue;
        };
        let map = list.map.and_then(|name| cluster.parameter(primitive, name));
        if map.is_some() || !contains_no_node_name(cluster, nodes.value.as_str()) {
            continue;
        }
        let message = format!(
            "{} starts on no node: {} lists {}, and no cluster node has such a name",
            quote_value(primitive.id()),
            quote_value(nodes.name),
            quote_value(nodes.value.as_str())
        );
        let help = list.map.map_or("list the names of the cluster nodes".to_owned(), |map| {
            format!("list the names of the cluster nodes, or map each node name to its name there in `{map}`")
        });
        let subject = Subject::new("primitive", primitive.id());
        cx.report(Finding::new(subject, nodes.value.span(), message).help(help));
    }
}

fn known_parameter_value<'c>(
    cluster: &Cluster<'c>,
    primitive: &ResolvedPrimitive<'c>,
    name: &str,
) -> Option<Setting<'c>> {
    let setting = cluster.parameter(primitive, name)?;
    let is_known = !setting.conditional && !setting.is_hidden();
    (is_known && !setting.value.as_str().is_empty()).then_some(setting)
}

/// Returns whether no node name occurs in `text`. The agent searches for its node's name as a literal substring.
fn contains_no_node_name(cluster: &Cluster<'_>, text: &str) -> bool {
    let nodes = cluster.nodes().unwrap_or_default();
    let mut able = nodes
        .iter()
        .filter(|it| it.kind != NodeKind::Leftover)
        .peekable();
    able.peek().is_some() && able.all(|node| !text.contains(node.name.as_ref()))
}
