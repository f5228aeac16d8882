//! `colocation-outweighed`: stickiness outweighs the score of a colocation

use cib_model::Cluster;
use cib_model::cib::Attr;
use cib_model::cluster::{ClusterResource, ColocatedPair};
use cib_model::drill::{Event, Placement};
use cib_model::facts::ResourceKind;
use cib_model::value::{Role, Scalar as _, Score};
use foldhash::HashMap;

use crate::prelude::*;
use crate::shared::drill::{
    drill, is_true_for_all_scores, placement_after, running_instances, skip_unknown,
};

pub(crate) const RULE: Rule = Rule {
    id: "colocation-outweighed",
    area: Area::Colocation,
    category: Category::Availability,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "Stickiness outweighs the score of a colocation",
    why: "If a node fails, both resources run on the other one. When it returns, one of them should move back. It stays if its \
          stickiness, or the sum of its other scores, is as high as the negative score of the colocation. The next failure then \
          stops both. Likewise, an address or a mount stays behind when the resource that it follows moves, if its stickiness is \
          as high as the positive score. The stickiness of a group is the sum of its members'.",
    remedy: "Use a score that outweighs the stickiness, or lower the stickiness.",
    references: &[references::CONSTRAINTS],
    bad: &[Example::new(
        "The stickiness outweighs the colocation",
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
    <primitive id="dns1" class="systemd" type="named"/>
    <primitive id="dns2" class="systemd" type="unbound"/>
  </resources>
  <constraints>
    <rsc_colocation id="apart" rsc="dns2" with-rsc="dns1" score="«-100»"/>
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
        "The colocation outweighs the stickiness",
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
    <primitive id="dns1" class="systemd" type="named"/>
    <primitive id="dns2" class="systemd" type="unbound"/>
  </resources>
  <constraints>
    <rsc_colocation id="apart" rsc="dns2" with-rsc="dns1" score="-5000"/>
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

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Warning],
    reports_conflict: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    check_positive_scores(cx);
    check_negative_scores(cx);
}

/// Reports addresses and mounts whose stickiness keeps them from following a service or a promoted instance.
fn check_positive_scores(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let mut stickiness = HashMap::default();
    for pair in cx
        .colocations()
        .filter(|it| it.is_about_nodes() && !it.is_together())
    {
        let (Some(score), Some(written)) = (
            pair.score.filter(|it| *it > Score::ZERO),
            &pair.colocation.score,
        ) else {
            continue;
        };

        let dependent = cluster.outermost(pair.dependent.resource);
        let sum = stickiness
            .entry(dependent.number())
            .or_insert_with(|| follower_stickiness(cluster, &dependent));
        let is_single = pair.primary.role == Some(Role::Promoted)
            || !cluster.outermost(pair.primary.resource).is_clone();
        let Some(sum) = sum.filter(|it| *it >= score && is_single) else {
            continue;
        };

        let message = format!(
            "{} stays behind when {} moves or is promoted elsewhere: its stickiness of {sum} is not below the score {score}",
            quote_value(dependent.id()),
            quote_value(pair.primary.resource.id())
        );
        let subject = Subject::new("rsc_colocation", pair.colocation.id());
        cx.report(
            Finding::new(subject, written.span(), message)
                .severity(Severity::Warning)
                .help("raise the score above the stickiness, or lower the stickiness"),
        );
    }
}

/// Returns the total stickiness of a primitive or group with an address or mount but no service. Such a resource is of
/// no use alone. Returns `None` for any other resource.
fn follower_stickiness<'c>(cluster: &Cluster<'c>, of: &ClusterResource<'c>) -> Option<Score> {
    let has = |kind| cluster.first_of_kind(of, kind).is_some();
    if of.is_clone()
        || has(ResourceKind::Service)
        || (!has(ResourceKind::Address) && !has(ResourceKind::Mount))
    {
        return None;
    }
    total_stickiness(cluster, of)
}

fn total_stickiness<'c>(cluster: &Cluster<'c>, of: &ClusterResource<'c>) -> Option<Score> {
    let members = cluster.primitives_within(of).into_iter();
    let scores = members.filter_map(|member| {
        Score::read(
            cluster
                .certain_meta(member, "resource-stickiness")?
                .value
                .as_str(),
        )
        .ok()
    });
    scores.reduce(Score::plus)
}

fn check_negative_scores(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let pairs = cx.colocations().filter(|pair| {
        let is_weak = pair.score.is_some_and(|score| score < Score::ZERO);
        let ends = [pair.dependent.resource, pair.primary.resource];
        is_weak
            && !pair.is_apart()
            && pair.is_about_nodes()
            && ends.iter().all(|it| !cluster.outermost(it).is_clone())
    });
    let pairs: Vec<ColocatedPair<'_, '_>> = pairs.collect();
    if pairs.is_empty() {
        return;
    }

    let Some(drill) = drill(cx, 1 + 2 * pairs.len()) else {
        return;
    };
    let started = match drill.placement_after(&Event::Start) {
        Ok(started) => started,
        Err(unknown) => return skip_unknown(cx, unknown),
    };

    for pair in pairs {
        let resources = [pair.dependent.resource, pair.primary.resource];
        let Some(ends) = first_primitive_ids(cluster, resources) else {
            continue;
        };

        let nodes = ends.map(|id| {
            running_instances(&started, id)
                .first()
                .map(|(node, _)| *node)
        });
        // If they share a node from the start, that may be intended.
        let [Some(one), Some(other)] = nodes else {
            continue;
        };
        if one == other {
            continue;
        }

        let are_together = |after: &Placement<'_>| {
            let nodes = ends.map(|id| running_instances(after, id).first().map(|(node, _)| *node));
            let shared = nodes[0].filter(|_| nodes[0] == nodes[1]);
            shared.is_some_and(|it| can_run_elsewhere(cluster, pair.dependent.resource, it))
        };
        let event = [one, other].into_iter().find(|node| {
            let event = Event::NodeReturns(node);
            placement_after(cx, &drill, &event).is_some_and(|it| are_together(&it))
                && is_true_for_all_scores(&drill, &event, are_together)
        });
        if let Some(node) = event {
            cx.report(finding(&pair, node).help(negative_score_help(cluster, &pair)));
        }
    }
}

/// Returns whether the resource may run on another node than `node`. If the dependent may not, no score can separate
/// the pair.
fn can_run_elsewhere(cluster: &Cluster<'_>, resource: &ClusterResource<'_>, node: &str) -> bool {
    let members = cluster.members().unwrap_or_default();
    let mut others = members.into_iter().filter(|it| it.name != node);
    let first = cluster.first_primitive(resource);
    first.is_some_and(|first| others.any(|it| !cluster.placement(first, it).is_banned()))
}

/// Returns the id of the first primitive in each resource.
fn first_primitive_ids<'c>(
    cluster: &Cluster<'c>,
    of: [&ClusterResource<'c>; 2],
) -> Option<[&'c str; 2]> {
    let [one, other] = of.map(|it| cluster.first_primitive(it));
    Some([one?.id(), other?.id()])
}

fn finding(pair: &ColocatedPair<'_, '_>, node: &str) -> Finding {
    let colocation = pair.colocation;
    let id = colocation.id();
    let score = colocation.score.as_ref();
    let place = score.map_or(colocation.place.tag, Attr::span);
    let message = format!(
        "after {} fails and returns, {} and {} stay on the same node: other scores outweigh {}",
        quote_value(node),
        quote_value(pair.dependent.resource.id()),
        quote_value(pair.primary.resource.id()),
        score.map_or_else(|| quote_value(id), |it| quote_value(it.as_str()))
    );
    Finding::new(Subject::new("rsc_colocation", id), place, message)
}

fn negative_score_help<'c>(cluster: &Cluster<'c>, pair: &ColocatedPair<'_, 'c>) -> String {
    let ends = [pair.dependent.resource, pair.primary.resource];
    let sums = ends.map(|end| total_stickiness(cluster, &cluster.outermost(end)));
    let weight = pair.score.map_or(0, |score| score.number().abs());
    let Some(stickiness) = sums
        .into_iter()
        .flatten()
        .max()
        .filter(|it| it.number() >= weight)
    else {
        return "use a score that outweighs the stickiness and the location scores together, or lower those".to_owned();
    };

    let doubled = stickiness.plus(stickiness);
    if doubled == Score::INFINITY {
        return format!(
            "lower the stickiness of {stickiness}, which leaves no room for a finite score that outweighs it"
        );
    }
    format!("use a score that outweighs the stickiness of {stickiness}, such as `-{doubled}`")
}
