//! `node-attribute-missing`: a resource cannot run because no node has the attribute that its rule requires

use cib_model::Cluster;
use cib_model::cib::{Attr, Condition, Expression, Location, Rule as NodeRule};
use cib_model::cluster::{ClusterNode, NodeKind, ResolvedPrimitive};
use cib_model::value::Score;
use foldhash::{HashSet, HashSetExt as _};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "node-attribute-missing",
    area: Area::Location,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A resource cannot run: no node has the attribute that a rule requires",
    why: "A node without the attribute does not match `eq` or `defined`, and always matches `ne` and \
          `not_defined`. If no node has the attribute, for example because the `ping` resource that sets it is \
          missing, this location constraint keeps the resource off all nodes. cib-lint reports it only if nodes were \
          online when the file was written, and no resource of the cluster sets the attribute; or if a \
          resource sets a similar attribute that no rule uses; or if a rule needs \
          a promotion score of `ocf:linbit:drbd-attr`, and no such resource may run.",
    remedy: "Set the attribute on the nodes, or add the resource that sets it. If the attribute marks exceptions only, \
             test for these: `ne true` instead of `eq false`.",
    references: &[references::RULES],
    bad: &[Example::new(
        "A rule needs `pingd`, and no resource sets it",
        r#"<cib>
  <configuration>
    <crm_config/>
    <nodes><node id="1" uname="node1"/></nodes>
    <resources>
      <primitive id="web" class="ocf" provider="heartbeat" type="nginx"/>
    </resources>
    <constraints>
      <rsc_location id="connected" rsc="web">
        <rule id="connected-rule" score="-INFINITY">
          <expression id="connected-ping" attribute="«pingd»" operation="not_defined"/>
        </rule>
      </rsc_location>
    </constraints>
  </configuration>
  <status><node_state id="1" uname="node1" crmd="online"/></status>
</cib>
"#,
    )],
    good: &[Example::new(
        "The agent `ping` sets it",
        r#"<cib>
  <configuration>
    <crm_config/>
    <nodes><node id="1" uname="node1"/></nodes>
    <resources>
      <primitive id="web" class="ocf" provider="heartbeat" type="nginx"/>
      <clone id="pings">
        <primitive id="ping" class="ocf" provider="pacemaker" type="ping"/>
      </clone>
    </resources>
    <constraints>
      <rsc_location id="connected" rsc="web">
        <rule id="connected-rule" score="-INFINITY">
          <expression id="connected-ping" attribute="pingd" operation="not_defined"/>
        </rule>
      </rsc_location>
    </constraints>
  </configuration>
  <status><node_state id="1" uname="node1" crmd="online"/></status>
</cib>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    has_fix: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let mut misnamed = HashSet::new();
    let all = cluster.misnamed_attributes();
    for attribute in &all {
        let used = quote_value(attribute.used.as_str());
        let set = quote_value(&attribute.set);
        let setter = attribute.setter;
        if !misnamed.insert(attribute.used.as_str()) {
            continue;
        }

        let message = format!(
            "a location rule uses the node attribute {used}, which nothing sets: {} sets {set}",
            quote_value(setter.id())
        );

        let mut edits = cluster.edits();
        for other in all
            .iter()
            .filter(|it| it.used.as_str() == attribute.used.as_str())
        {
            edits.set(other.used, &attribute.set);
        }

        cx.report(
            Finding::new(
                Subject::new("primitive", setter.id()),
                attribute.used.span(),
                message,
            )
            .related(setter.span(), format!("sets {set}"))
            .help(format!("write {set} in every rule that has {used}"))
            .fix(Fix::new(
                Safety::Unsafe,
                format!("replace {used} with {set}"),
                edits,
            )),
        );
    }

    for location in cluster.cib.locations() {
        for rule in &location.rules {
            let rule = cluster.resolved_rule(rule);
            let missing = missing_required_attribute(cluster, location, rule);
            if let Some(attribute) = missing.filter(|it| !misnamed.contains(it.as_str())) {
                cx.report(finding(cluster, location, attribute));
            }
        }
    }
}

/// Returns an attribute that no node has, if its absence excludes the resource from every node.
fn missing_required_attribute<'c>(
    cluster: &Cluster<'c>,
    location: &Location<'_>,
    rule: &'c NodeRule<'c>,
) -> Option<&'c Attr<'c>> {
    let score = rule.score.as_ref().and_then(|score| score.get().ok());
    let discovery = location.resource_discovery.as_ref();
    let is_exclusive = discovery.is_some_and(|it| it.as_str() == "exclusive");
    // A ban blocks the nodes where the rule matches. Exclusive discovery blocks those where it does not.
    let holds_when_blocking = match score? {
        score if score.is_ban() => true,
        score if score >= Score::ZERO && is_exclusive => false,
        _ => return None,
    };
    let members = cluster.members()?;
    let mut seen = HashSet::new();
    let attributes = attribute_expressions(rule)
        .into_iter()
        .filter_map(|it| it.attribute.as_ref());
    let mut missing = attributes.filter(|attribute| {
        let name = attribute.as_str();
        seen.insert(name) && (cluster.is_attribute_missing(name) || is_leftover(cluster, name))
    });
    missing.find(|attribute| {
        let blocks = |node: &&ClusterNode<'_>| {
            cluster.rule_holds_without(rule, attribute.as_str(), node) == Some(holds_when_blocking)
        };
        let mut members = members.iter().copied();
        let is_member = |node: &&ClusterNode<'_>| node.kind == NodeKind::Member;
        members.all(|node| is_member(&node) && blocks(&node))
    })
}

/// Returns whether an attribute is one of `ocf:linbit:drbd-attr`, and no such resource may run. Its values outlast the
/// resource until each node restarts.
fn is_leftover(cluster: &Cluster<'_>, name: &str) -> bool {
    let is_setter = |primitive| {
        ResolvedPrimitive::is_agent(primitive, "ocf", None, "drbd-attr")
            && cluster.is_stopped(primitive).is_none()
    };
    name.starts_with("drbd-promotion-score-")
        && cluster.knows_resources()
        && !cluster.primitives().iter().any(is_setter)
}

fn attribute_expressions<'c>(rule: &'c NodeRule<'c>) -> Vec<&'c Expression<'c>> {
    let conditions = rule.all_conditions().into_iter();
    let expressions = conditions.filter_map(|condition| match condition {
        Condition::Expression(expression) => Some(expression),
        _ => None,
    });
    expressions.collect()
}

fn finding(cluster: &Cluster<'_>, location: &Location<'_>, attribute: &Attr<'_>) -> Finding {
    let id = location.id();
    let subject = Subject::new("rsc_location", id);
    let resource = location.rsc.as_ref();
    let what = resource.map_or("its resources".to_owned(), |it| quote_value(it.as_str()));
    if is_leftover(cluster, attribute.as_str()) {
        let message = format!(
            "the location constraint {} keeps {what} off each node that restarts: no resource sets the attribute {}",
            quote_value(id),
            quote_value(attribute.as_str())
        );
        return Finding::new(subject, attribute.span(), message)
            .help("run a clone of `ocf:linbit:drbd-attr`, or remove the rule");
    }

    let message = format!(
        "the location constraint {} keeps {what} off all nodes: no node has the attribute {}",
        quote_value(id),
        quote_value(attribute.as_str())
    );
    Finding::new(subject, attribute.span(), message)
        .help("set the attribute on the nodes, add the resource that sets it, or correct the rule")
}
