//! `accessory-moves-service`: the failure of a console, a backup or a monitoring agent moves or stops a service that users need

use cib_model::cluster::{ClusterResource, ColocatedPair};
use cib_model::drill::{Event, InstanceRole, Placement};
use cib_model::{Cluster, facts};

use crate::prelude::*;
use crate::shared::drill::{
    drill, is_true_for_all_scores, is_user_service, placement_after, running_instances,
};

pub(crate) const RULE: Rule = Rule {
    id: "accessory-moves-service",
    area: Area::Colocation,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "The failure of a console, backup or monitoring agent moves another service",
    why: "A mandatory colocation works in both directions: if the console cannot run on a node, Pacemaker looks for a node \
          on which both can run, and moves the service there. Users then lose their connections because of a program that \
          they do not use.",
    remedy: "Set `influence=\"false\"` on the colocation constraint (Pacemaker 2.1 and later), or use a low score instead of \
             `INFINITY`.",
    references: &[references::CONSTRAINTS],
    bad: &[Example::new(
        "The console must run with the storage",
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
    <primitive id="storage" class="systemd" type="objectstore"/>
    <primitive id="web" class="systemd" type="storage-console"/>
  </resources>
  <constraints>
    <rsc_colocation id="web-with-storage" rsc="«web»" with-rsc="storage" score="INFINITY"/>
  </constraints>
</configuration>
"#,
    )],
    good: &[Example::new(
        "The console follows the storage, and never moves it",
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
    <primitive id="storage" class="systemd" type="objectstore"/>
    <primitive id="web" class="systemd" type="storage-console"/>
  </resources>
  <constraints>
    <rsc_colocation id="web-with-storage" rsc="web" with-rsc="storage" score="INFINITY" influence="false"/>
  </constraints>
</configuration>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    // Filter first: most clusters have no such colocation, and need no simulation.
    let pairs: Vec<ColocatedPair<'_, '_>> = cx
        .colocations()
        .filter(|pair| {
            pair.is_together()
                && !all_agents_match(cluster, pair.dependent.resource, facts::is_reporter)
                && non_essential_primitives(cluster, pair.dependent.resource)
                    .next()
                    .is_some()
        })
        .collect();
    if pairs.is_empty() {
        return;
    }

    let Some(drill) = drill(cx, pairs.len()) else {
        return;
    };
    let Some(before) = placement_after(cx, &drill, &Event::Now) else {
        return;
    };

    for pair in pairs {
        let own = cluster.outermost(pair.dependent.resource);
        let culprit = non_essential_primitives(cluster, &own).find_map(|accessory| {
            let (node, _) = *running_instances(&before, accessory.id()).first()?;
            let event = Event::ResourceFails {
                resource: accessory.id(),
                instance: None,
                node,
            };
            let after = placement_after(cx, &drill, &event)?;
            let within = cluster.primitives_within(&cluster.outermost(pair.primary.resource));
            let mut within = within.into_iter();
            let moved = within.find(|member| {
                is_user_service(cluster, member)
                    && has_moved_or_stopped(member.id(), &before, &after)
            })?;
            let follows = match running_instances(&after, moved.id()).first() {
                None => "stops with it",
                Some((_, InstanceRole::Promoted)) => "is promoted on another node then",
                Some((_, InstanceRole::Unpromoted)) => "is not promoted any more",
                Some(_) => "moves to another node with it",
            };
            is_true_for_all_scores(&drill, &event, |outcome| {
                has_moved_or_stopped(moved.id(), &before, outcome)
            })
            .then_some((accessory.id(), node, follows))
        });
        if let Some((accessory, node, follows)) = culprit {
            cx.report(finding(&pair, accessory, node, follows));
        }
    }
}

fn finding(pair: &ColocatedPair<'_, '_>, accessory: &str, node: &str, follows: &str) -> Finding {
    let id = pair.colocation.id();
    let message = format!(
        "if {} fails on {}, {} {follows}: the colocation {} is mandatory",
        quote_value(accessory),
        quote_value(node),
        quote_value(pair.primary.resource.id()),
        quote_value(id)
    );
    let subject = Subject::new("rsc_colocation", id);
    Finding::new(subject, pair.dependent.name.span(), message)
        .help("set `influence=\"false\"`, or use a low score instead of `INFINITY`")
}

/// Returns the non-essential primitives in a resource, such as consoles and backups.
fn non_essential_primitives<'v, 'c>(
    cluster: &'v Cluster<'c>,
    resource: &ClusterResource<'c>,
) -> impl Iterator<Item = &'v ClusterResource<'c>> {
    let within = cluster.primitives_within(resource).into_iter();
    within.filter(|it| all_agents_match(cluster, it, facts::is_accessory))
}

fn all_agents_match<'c>(
    cluster: &Cluster<'c>,
    resource: &ClusterResource<'c>,
    is: fn(&str) -> bool,
) -> bool {
    let within = cluster.primitives_within(resource);
    let mut agents = within.iter().filter_map(|it| cluster.resolved(it)?.agent());
    agents.all(|it| is(it.as_str()))
}

/// Returns whether the resource ran before and has since moved or stopped. For a clone, only the promoted instance
/// counts.
fn has_moved_or_stopped(resource: &str, before: &Placement<'_>, after: &Placement<'_>) -> bool {
    let before = running_instances(before, resource);
    let after = running_instances(after, resource);
    match before[..] {
        [(node, _)] => !after.iter().any(|(at, _)| *at == node),
        [(node, InstanceRole::Promoted), ..] => !after.contains(&(node, InstanceRole::Promoted)),
        _ => false,
    }
}
