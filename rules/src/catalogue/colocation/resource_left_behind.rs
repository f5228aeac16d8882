//! `resource-left-behind`: a resource stays stopped because its colocation primary runs on a node that it may not use

use std::cell::OnceCell;

use cib_model::Cluster;
use cib_model::cluster::{ClusterNode, ClusterResource, ColocatedPair};
use cib_model::drill::{Event, Placement};

use crate::prelude::*;
use crate::shared::drill::{
    count_node_events, drill, is_true_for_all_scores, placement_after, running_instances,
};

pub(crate) const RULE: Rule = Rule {
    id: "resource-left-behind",
    area: Area::Colocation,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A resource stays stopped: its partner runs on a node that it may not use",
    why: "Pacemaker places the other resource first. If this one is banned from that node, it runs nowhere, although another node \
          could run both. This can happen at the start of the cluster, or after a node failed: the other resource moves, and its \
          stickiness keeps it there when the node returns. Pacemaker does not report this.",
    remedy: "Ban the other resource from the same nodes, or remove the ban.",
    references: &[references::CONSTRAINTS],
    bad: &[Example::new(
        "`db` stays on `node2`, where `report` is banned",
        r#"<configuration>
  <crm_config>
    <cluster_property_set id="options">
      <nvpair id="options-stonith" name="stonith-enabled" value="false"/>
    </cluster_property_set>
  </crm_config>
  <nodes>
    <node id="1" uname="node1"/>
    <node id="2" uname="node2"/>
  </nodes>
  <resources>
    <primitive id="db" class="systemd" type="postgresql"/>
    <primitive id="report" class="systemd" type="report"/>
  </resources>
  <constraints>
    <rsc_colocation id="report-with-db" rsc="«report»" with-rsc="db" score="INFINITY" influence="false"/>
    <rsc_location id="report-not-on-node2" rsc="report" node="node2" score="-INFINITY"/>
  </constraints>
  <rsc_defaults>
    <meta_attributes id="defaults">
      <nvpair id="stickiness" name="resource-stickiness" value="1000"/>
    </meta_attributes>
  </rsc_defaults>
</configuration>
"#,
    )],
    good: &[Example::new(
        "`db` returns to `node1`, because it has no stickiness there",
        r#"<configuration>
  <crm_config>
    <cluster_property_set id="options">
      <nvpair id="options-stonith" name="stonith-enabled" value="false"/>
    </cluster_property_set>
  </crm_config>
  <nodes>
    <node id="1" uname="node1"/>
    <node id="2" uname="node2"/>
  </nodes>
  <resources>
    <primitive id="db" class="systemd" type="postgresql"/>
    <primitive id="report" class="systemd" type="report"/>
  </resources>
  <constraints>
    <rsc_colocation id="report-with-db" rsc="report" with-rsc="db" score="INFINITY" influence="false"/>
    <rsc_location id="report-not-on-node2" rsc="report" node="node2" score="-INFINITY"/>
    <rsc_location id="db-on-node1" rsc="db" node="node1" score="2000"/>
  </constraints>
  <rsc_defaults>
    <meta_attributes id="defaults">
      <nvpair id="stickiness" name="resource-stickiness" value="1000"/>
    </meta_attributes>
  </rsc_defaults>
</configuration>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let pairs = cx.colocations();
    // Only a ban can strand the dependent, and only if some node could run both.
    let pairs: Vec<ColocatedPair<'_, '_>> = pairs
        .filter(|pair| pair.is_together() && can_strand_dependent(cluster, pair))
        .collect();
    if pairs.is_empty() {
        return;
    }
    // A node that returns has failed before.
    let (Some(drill), Some(members)) =
        (drill(cx, 2 * count_node_events(cluster)), cluster.members())
    else {
        return;
    };

    let returns = members.iter().map(|node| Event::NodeReturns(&node.name));
    let events = std::iter::once(Event::Start).chain(returns);
    // Simulate each event at most once.
    let events: Vec<_> = events.map(|event| (event, OnceCell::new())).collect();

    for pair in pairs {
        let dependent = cluster.first_primitive(pair.dependent.resource);
        let primary = cluster.first_primitive(pair.primary.resource);
        let (Some(dependent), Some(primary)) = (dependent, primary) else {
            continue;
        };

        let left = events.iter().find_map(|(event, known)| {
            let after = known
                .get_or_init(|| placement_after(cx, &drill, event))
                .as_ref()?;
            let is_stopped = |it: &Placement<'_>| running_instances(it, dependent.id()).is_empty();
            let places = running_instances(after, primary.id());
            let (node, role) = *places.first()?;
            // Any instance of the clone in this role satisfies the colocation.
            let alike = places.iter().filter(|(_, other)| *other == role);
            let mut nodes = alike.filter_map(|(node, _)| cluster.node(node));
            let is_banned = nodes.all(|it| cluster.placement(dependent, it).is_banned());
            (is_stopped(after) && is_banned && is_true_for_all_scores(&drill, event, is_stopped))
                .then_some((event, node))
        });
        if let Some((event, node)) = left {
            cx.report(finding(&pair, event, node));
        }
    }
}

/// Returns whether the dependent is banned from a node that may run the primary, while another node may run both.
fn can_strand_dependent<'c>(cluster: &Cluster<'c>, pair: &ColocatedPair<'_, 'c>) -> bool {
    let ends = [pair.dependent.resource, pair.primary.resource];
    let [Some(dependent), Some(primary)] = ends.map(|it| cluster.first_primitive(it)) else {
        return false;
    };
    let is_clone = |it: &ClusterResource<'c>| cluster.outermost(it).is_clone();
    if cluster.is_stopped(dependent).is_some() || is_clone(pair.dependent.resource) {
        return false;
    }
    let mut members = cluster.representative_nodes(dependent);
    members.extend(cluster.representative_nodes(primary));
    let is_banned = |it, node: &ClusterNode<'_>| cluster.placement(it, node).is_banned();
    let (banned, free): (Vec<_>, Vec<_>) = members
        .into_iter()
        .partition(|node| is_banned(dependent, node));
    let has_primary =
        |nodes: &[&ClusterNode<'_>]| nodes.iter().any(|node| !is_banned(primary, node));
    has_primary(&banned) && has_primary(&free)
}

fn finding(pair: &ColocatedPair<'_, '_>, event: &Event<'_>, node: &str) -> Finding {
    let id = pair.colocation.id();
    let when = match event {
        Event::NodeReturns(node) => format!("after {} fails and returns", quote_value(node)),
        _ => "after a start of the cluster".to_owned(),
    };
    let message = format!(
        "{when}, {} runs nowhere: it must run with {}, which is on {}",
        quote_value(pair.dependent.resource.id()),
        quote_value(pair.primary.resource.id()),
        quote_value(node)
    );
    let help = format!(
        "ban {} from {} too, or allow {} there",
        quote_value(pair.primary.resource.id()),
        quote_value(node),
        quote_value(pair.dependent.resource.id())
    );
    let subject = Subject::new("rsc_colocation", id);
    Finding::new(subject, pair.dependent.name.span(), message).help(help)
}
