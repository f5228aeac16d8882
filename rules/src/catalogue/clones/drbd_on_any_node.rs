//! `drbd-on-any-node`: a DRBD clone is allowed on more nodes than it has instances

use std::cell::LazyCell;

use cib_model::Cluster;
use cib_model::cluster::ClusterNode;
use cib_model::value::{Boolean, Scalar as _};
use foldhash::HashSet;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "drbd-on-any-node",
    area: Area::Clones,
    category: Category::Availability,
    // Only DRBD's own configuration specifies which nodes have the resource.
    severity: Severity::Info,
    since: "0.1.0",
    summary: "A DRBD clone is allowed on more nodes than it has instances",
    why: "After the loss of a node, Pacemaker starts the missing instance on any other node where the clone is allowed. If \
          the DRBD configuration of that node does not contain the resource, the start fails. If the node has the \
          resource without a disk, the instance can stay there when the lost node returns, and the data has no second \
          copy.",
    remedy: "Ban the clone from the nodes that do not have the data: add location constraints with the score `-INFINITY`. \
             A node that only provides a vote for quorum can be in permanent standby instead.",
    references: &[references::DRBD_AGENT, references::CONSTRAINTS],
    bad: &[Example::new(
        "Two instances on three nodes",
        r#"<configuration>
  <crm_config/>
  <nodes>
    <node id="1" uname="node1"/>
    <node id="2" uname="node2"/>
    <node id="3" uname="node3"/>
  </nodes>
  <resources>
    <clone id="drbds">
      <meta_attributes id="drbds-meta">
        <nvpair id="drbds-promotable" name="promotable" value="true"/>
        <nvpair id="drbds-clone-max" name="clone-max" value="«2»"/>
      </meta_attributes>
      <primitive id="drbd" class="ocf" provider="linbit" type="drbd"/>
    </clone>
  </resources>
  <constraints/>
</configuration>
"#,
    )],
    good: &[Example::new(
        "The third node is banned",
        r#"<configuration>
  <crm_config/>
  <nodes>
    <node id="1" uname="node1"/>
    <node id="2" uname="node2"/>
    <node id="3" uname="node3"/>
  </nodes>
  <resources>
    <clone id="drbds">
      <meta_attributes id="drbds-meta">
        <nvpair id="drbds-promotable" name="promotable" value="true"/>
        <nvpair id="drbds-clone-max" name="clone-max" value="2"/>
      </meta_attributes>
      <primitive id="drbd" class="ocf" provider="linbit" type="drbd"/>
    </clone>
  </resources>
  <constraints>
    <rsc_location id="drbds-not-on-node3" rsc="drbds" node="node3" score="-INFINITY"/>
  </constraints>
</configuration>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::NOT_CORE;

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    if !cluster.knows_constraints() {
        return;
    }

    let placed_otherwise = LazyCell::new(|| indirectly_placed_resources(cluster));
    let members = LazyCell::new(|| {
        let mut members = cluster.members().unwrap_or_default();
        members.retain(|node| !is_in_standby(cluster, node));
        members
    });

    for clone in cluster.resources().iter().filter(|it| it.is_clone()) {
        let Some((instances, setting)) = cluster.clone_number(clone, "clone-max") else {
            continue;
        };

        let within = cluster.primitives_within(clone);
        let mut within = within.iter().filter_map(|member| cluster.resolved(member));
        let Some(drbd) = within.find(|it| it.is_agent("ocf", Some("linbit"), "drbd")) else {
            continue;
        };

        let allowed = members
            .iter()
            .filter(|node| cluster.placement(drbd, node).is_allowed() == Some(true))
            .count();
        let is_limited = i64::try_from(allowed).is_ok_and(|nodes| nodes <= instances);
        // A single instance is meant to move: a stacked resource, or one with a floating address.
        if instances < 2 || is_limited || placed_otherwise.contains(&clone.number()) {
            continue;
        }

        let message = format!(
            "{} has `clone-max={instances}`, but is allowed on {allowed} nodes: it cannot start on a node without the DRBD resource",
            quote_value(clone.id())
        );
        cx.report(
            Finding::for_resource(clone, setting.value.span(), message)
                .help("ban the clone from the nodes that do not have the DRBD resource"),
        );
    }
}

/// Returns whether the node is permanently in standby, or may be because of a rule.
fn is_in_standby(cluster: &Cluster<'_>, node: &ClusterNode<'_>) -> bool {
    let standby = cluster.node_attribute(node, "standby");
    standby.is_some_and(|it| it.conditional || Boolean::read(it.value.as_str()) == Ok(true))
}

/// Returns the top-level resources whose placement may be restricted indirectly: by a colocation, or by a location
/// constraint on one of their members. Pacemaker applies the latter to the whole clone as soon as a node has a history
/// of the resource (tested with `crm_simulate`).
fn indirectly_placed_resources(cluster: &Cluster<'_>) -> HashSet<usize> {
    let names = cluster.cib.constraint_refs().into_iter();
    let located = names
        .filter(|named| named.tag == "rsc_location")
        .filter_map(|named| cluster.resource(named.name.as_str()));
    let members = located.filter(|it| cluster.is_instance(it));
    let dependents = cluster
        .colocated_pairs()
        .into_iter()
        .map(|pair| pair.dependent.resource);
    let placed = members.chain(dependents);
    placed.map(|it| cluster.outermost(it).number()).collect()
}
