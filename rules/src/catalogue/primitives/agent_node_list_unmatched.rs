//! `agent-node-list-unmatched`: the node list of an agent lacks cluster nodes

use cib_model::cib::Resource;
use cib_model::cluster::{ClusterNode, ResolvedPrimitive};
use cib_model::text::{quote_value, truncated_list};
use cib_model::{Cluster, facts};

use crate::assumptions::lower_for_copy;
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "agent-node-list-unmatched",
    area: Area::Primitives,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "An agent gets a list of nodes that lacks cluster nodes",
    why: "The agent `galera` looks for the name of its node in `wsrep_cluster_address`. If the list has other names or \
          addresses, for example those of the replication network, the agent refuses to start on that node. `pgsql` and \
          `mariadb` never promote a node that is not in their `node_list`.",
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

pub(crate) const TRAITS: Traits = Traits {
    uses_agent_metadata: true,
    ..Traits::NOT_CORE
};

/// The maximum number of nodes in a message.
const MAX_NAMES: usize = 3;

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for primitive in cluster.primitives() {
        // A bundle's container has its own node name.
        let is_bundled = matches!(primitive.container, Some(Resource::Bundle(_)));
        let list = facts::node_list(&primitive.checked_agent_name()).filter(|_| !is_bundled);
        let finding = list.and_then(|list| finding(cluster, primitive, list));
        cx.report_if(finding.map(|it| lower_for_copy(it, primitive, RULE.severity)));
    }
}

fn finding<'c>(
    cluster: &Cluster<'c>,
    primitive: &ResolvedPrimitive<'c>,
    list: &facts::NodeList,
) -> Option<Finding> {
    let map = list.map.filter(|name| primitive.parameter(name).is_some());
    let setting = cluster
        .literal_parameter(primitive, map.unwrap_or(list.parameter))
        .filter(|setting| !setting.value.as_str().is_empty())?;
    let text = setting.value.as_str();
    let words: Vec<_> = text.split_whitespace().collect();
    // An agent with a map searches for the name as a substring. The others split the list, and ignore case.
    let is_listed = |node: &ClusterNode<'_>| match list.map {
        Some(_) => text.contains(node.name.as_ref()),
        None => words.iter().any(|it| node.is_named(it)),
    };
    let members = cluster.members()?;
    let has_listed = cluster.nodes()?.iter().any(is_listed);
    // A rule on node attributes may select the nodes, and a small clone may fit on the listed ones.
    let clone = cluster.outermost(cluster.resource(primitive.id())?);
    let limit = cluster
        .clone_number(&clone, "clone-max")
        .and_then(|(it, _)| usize::try_from(it).ok());
    let listed = members.iter().filter(|it| is_listed(it)).count();
    if has_listed && limit.is_some_and(|it| it <= listed) {
        return None;
    }

    let is_allowed =
        |node| !has_listed || cluster.placement(primitive, node).is_allowed() == Some(true);
    let missing: Vec<_> = members
        .into_iter()
        .filter(|it| !is_listed(it) && is_allowed(it))
        .collect();
    let id = quote_value(primitive.id());
    let name = quote_value(setting.name);
    let value = quote_value(text);
    let message = match missing[..] {
        [] => return None,
        _ if has_listed => {
            let nodes = truncated_list(missing.iter().map(|it| quote_value(&it.name)), MAX_NAMES);
            format!("{id} does not work on {nodes}: {name} lists only {value}")
        }
        _ => format!(
            "{id} works on no node: {name} lists {value}, and no cluster node has such a name"
        ),
    };
    let help = match (list.map, map) {
        (Some(map), None) => format!(
            "list the names of the cluster nodes, or map each node name to its name there in `{map}`"
        ),
        (Some(_), Some(_)) => "add an entry for each cluster node".to_owned(),
        (None, _) => "list the names of the cluster nodes, with spaces between them".to_owned(),
    };
    let subject = Subject::new("primitive", primitive.id());
    Some(
        Finding::new(subject, setting.value.span(), message)
            .affects_all("node", missing.iter().map(|node| &*node.name))
            .help(help),
    )
}
