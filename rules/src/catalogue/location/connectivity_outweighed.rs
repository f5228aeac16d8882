//! `connectivity-outweighed`: a resource stays on a node without connectivity, because its stickiness is higher

use cib_model::cib::{Attr, Rule as NodeRule};
use cib_model::cluster::{ClusterResource, ColocatedPair, ConstraintElement};
use cib_model::internal::connectivity_attributes;
use cib_model::value::{Scalar as _, Score};
use cib_model::{Cluster, Span};
use foldhash::{HashMap, HashSet};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "connectivity-outweighed",
    area: Area::Location,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A score for connectivity can never outweigh the stickiness",
    why: "A location rule can prefer the nodes on which `ping` or `ethmonitor` reports connectivity. It moves a running \
          resource only if its score exceeds the `resource-stickiness`. Otherwise the resource stays on a node that has \
          lost its network. The stickiness of group members and of colocated resources adds up.",
    remedy: "Raise the `multiplier` of the agent, or the score of the rule, above the stickiness. A rule with \
          `-INFINITY` for nodes without connectivity works too, but stops the resource if no node has any.",
    references: &[references::CONSTRAINTS],
    bad: &[Example::new(
        "Connectivity counts 100, and the stickiness 1000",
        r#"<configuration>
  <crm_config/>
  <nodes/>
  <resources>
    <primitive id="db" class="systemd" type="postgresql"/>
    <clone id="gateway-clone">
      <primitive id="gateway" class="ocf" provider="pacemaker" type="ping">
        <instance_attributes id="gateway-params">
          <nvpair id="gateway-hosts" name="host_list" value="10.0.0.254"/>
          <nvpair id="gateway-multiplier" name="multiplier" value="100"/>
        </instance_attributes>
      </primitive>
    </clone>
  </resources>
  <constraints>
    <rsc_location id="db-connected" rsc="db">
      <rule id="connected" score-attribute="«pingd»">
        <expression id="has-ping" attribute="pingd" operation="defined"/>
      </rule>
    </rsc_location>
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
        "Connectivity counts more than the stickiness",
        r#"<configuration>
  <crm_config/>
  <nodes/>
  <resources>
    <primitive id="db" class="systemd" type="postgresql"/>
    <clone id="gateway-clone">
      <primitive id="gateway" class="ocf" provider="pacemaker" type="ping">
        <instance_attributes id="gateway-params">
          <nvpair id="gateway-hosts" name="host_list" value="10.0.0.254"/>
          <nvpair id="gateway-multiplier" name="multiplier" value="2000"/>
        </instance_attributes>
      </primitive>
    </clone>
  </resources>
  <constraints>
    <rsc_location id="db-connected" rsc="db">
      <rule id="connected" score-attribute="pingd">
        <expression id="has-ping" attribute="pingd" operation="defined"/>
      </rule>
    </rsc_location>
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
    reports_conflict: true,
    ..Traits::NOT_CORE
};

/// A node attribute that reports connectivity, the resource that sets it, and its highest value.
type Attribute<'c> = (String, &'c str, i64);

/// A location rule that tests connectivity.
struct ConnectivityRule<'c> {
    constraint: &'c str,
    resource: &'c ClusterResource<'c>,
    span: Span,
    /// The resource whose attribute is the score. `None` for a fixed score.
    setter: Option<&'c str>,
}

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let attributes = connectivity_attributes(cluster);
    if attributes.is_empty() {
        return;
    }

    // The most that all location constraints of a resource can do against its stickiness.
    let mut weights: HashMap<&str, i64> = HashMap::default();
    let mut found = Vec::new();
    for constraint in cluster.locations().unwrap_or_default() {
        let ConstraintElement::Location(location) = constraint.element else {
            continue;
        };
        let Some(resources) = cluster.resources_of(&constraint) else {
            return;
        };

        let mut weight = constraint
            .score()
            .filter(|score| !score.is_ban())
            .map_or(0, size);
        for rule in location
            .rules
            .iter()
            .map(|rule| cluster.resolved_rule(rule))
        {
            let (own, tested) = weigh(rule, &attributes);
            weight += own;
            if let Some((span, setter)) = tested {
                let constraint = location.id();
                found.extend(resources.iter().map(|resource| ConnectivityRule {
                    constraint,
                    resource,
                    span,
                    setter,
                }));
            }
        }
        for resource in resources {
            *weights.entry(cluster.outermost(resource).id()).or_default() += weight;
        }
    }

    let attracted = Links::new(cx, |pair| pair.score > Some(Score::ZERO));
    let bound = Links::new(cx, |pair| moves_along(cluster, pair));
    let mut seen = HashSet::default();
    for rule in found {
        let id = cluster.outermost(rule.resource).id();
        if seen.contains(id) {
            continue;
        }
        // The constraints of each of these can move the others.
        let together = attracted.reach(id);
        seen.extend(together.iter().copied());
        let weight: i64 = together.iter().filter_map(|id| weights.get(id)).sum();
        if let Some((stickiness, span)) = total_stickiness(cluster, &bound.reach(id))
            && (1..=stickiness).contains(&weight)
            && weight < size(Score::INFINITY)
        {
            cx.report(finding(&rule, stickiness).related(span, "the stickiness"));
        }
    }
}

fn size(score: Score) -> i64 {
    i64::from(score.number()).abs()
}

/// Returns the most that a rule can add or subtract. If it tests connectivity, also returns its score and the setter of that.
fn weigh<'c>(
    rule: &NodeRule<'_>,
    attributes: &[Attribute<'c>],
) -> (i64, Option<(Span, Option<&'c str>)>) {
    let find = |name: &Attr<'_>| attributes.iter().find(|(known, ..)| known == name.as_str());
    let unknown = (size(Score::INFINITY), None);
    if let Some(name) = &rule.score_attribute {
        return find(name).map_or(unknown, |(_, setter, highest)| {
            (*highest, Some((name.span(), Some(*setter))))
        });
    }
    let Some((span, Ok(score))) = rule.score.as_ref().map(|score| (score.span(), score.get()))
    else {
        return unknown;
    };

    let mut names = rule
        .node_expressions()
        .filter_map(|expression| expression.attribute.as_ref());
    if names.any(|name| find(name).is_some()) {
        (size(score), Some((span, None)))
    } else {
        (if score.is_ban() { 0 } else { size(score) }, None)
    }
}

/// The top-level resources that some colocations link to each one.
struct Links<'c>(HashMap<&'c str, Vec<&'c str>>);

impl<'c> Links<'c> {
    fn new(cx: &Context<'c>, is_link: impl Fn(&ColocatedPair<'c, 'c>) -> bool) -> Self {
        let mut links: HashMap<_, Vec<_>> = HashMap::default();
        for pair in cx.colocations().filter(is_link) {
            let [one, other] =
                [pair.dependent, pair.primary].map(|end| cx.cluster.outermost(end.resource).id());
            links.entry(one).or_default().push(other);
            links.entry(other).or_default().push(one);
        }
        Self(links)
    }

    /// Returns a resource, and all that are linked to it, directly or not.
    fn reach(&self, id: &'c str) -> Vec<&'c str> {
        let (mut reached, mut seen) = (vec![id], HashSet::from_iter([id]));
        let mut next = 0;
        while let Some(id) = reached.get(next) {
            let linked = self.0.get(id).into_iter().flatten().copied();
            reached.extend(linked.filter(|other| seen.insert(*other)));
            next += 1;
        }
        reached
    }
}

/// Returns false for a clone, whose instances have no node to move to.
fn can_move(resource: &ClusterResource<'_>) -> bool {
    matches!(resource.tag(), "primitive" | "group")
}

/// Returns whether a colocation makes two resources move together, so that the stickiness of each holds both.
fn moves_along<'c>(cluster: &Cluster<'c>, pair: &ColocatedPair<'_, 'c>) -> bool {
    let critical = cluster.meta_flag(pair.dependent.resource, "critical");
    let influence = pair
        .colocation
        .influence
        .as_ref()
        .and_then(|it| it.get().ok());
    let mut ends = [pair.dependent, pair.primary].into_iter();
    pair.is_together()
        && influence.or(critical.map(|(is_set, _)| is_set)) != Some(false)
        && ends.all(|end| can_move(&cluster.outermost(end.resource)))
}

/// Returns the total stickiness of top-level resources, and the span of the first value.
fn total_stickiness(cluster: &Cluster<'_>, ids: &[&str]) -> Option<(i64, Span)> {
    let (mut sum, mut span) = (Score::ZERO, None);
    for id in ids {
        let resource = cluster.resource(id).filter(|resource| can_move(resource))?;
        for member in cluster.primitives_within(resource) {
            if let Some(setting) = cluster.meta_of(member, "resource-stickiness") {
                span.get_or_insert(setting.value.span());
                sum = sum.plus(
                    Score::read(setting.value.as_str())
                        .ok()
                        .filter(|_| !setting.conditional)?,
                );
            }
        }
    }
    Some((sum.number().into(), span?))
}

fn finding(rule: &ConnectivityRule<'_>, stickiness: i64) -> Finding {
    let id = quote_value(rule.resource.id());
    let message = format!(
        "{id} stays on a node that loses connectivity: the score of {} cannot outweigh a total stickiness of {}",
        quote_value(rule.constraint),
        Score::new(stickiness)
    );
    let help = match rule.setter {
        _ if Score::new(stickiness) == Score::INFINITY => {
            format!("give {id} a `resource-stickiness` that is lower than this score")
        }
        Some(setter) => format!(
            "raise the `multiplier` of {} above {stickiness}",
            quote_value(setter)
        ),
        None => format!("give the rule a score beyond {stickiness}"),
    };
    Finding::new(
        Subject::new("rsc_location", rule.constraint),
        rule.span,
        message,
    )
    .help(help)
}
