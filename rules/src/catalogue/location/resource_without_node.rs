//! `resource-without-node`: no node is allowed to run a resource

use cib_model::Cluster;
use cib_model::change::Change;
use cib_model::internal::is_drbd_constraint;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "resource-without-node",
    area: Area::Location,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "No node is allowed to run a resource",
    why: "Pacemaker runs a resource only on nodes where its score is not negative. If every node is banned, \
          or if `symmetric-cluster` is `false` and no constraint allows a node, the resource stays stopped. \
          Pacemaker does not report this.",
    remedy: "Remove a ban, or add a location constraint with a score of 0 or more.",
    references: &[references::CONSTRAINTS, references::CLUSTER_OPTIONS],
    bad: &[Example::new(
        "`symmetric-cluster` is `false`, and no constraint allows a node",
        r#"<configuration>
  <crm_config>
    <cluster_property_set id="cib-bootstrap-options">
      <nvpair id="option-symmetric-cluster" name="symmetric-cluster" value="false"/>
    </cluster_property_set>
  </crm_config>
  <nodes>
    <node id="1" uname="node1"/>
    <node id="2" uname="node2"/>
  </nodes>
  <resources>
    <primitive id="«db»" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints/>
</configuration>
"#,
    )],
    good: &[Example::new(
        "One node is left",
        r#"<configuration>
  <crm_config/>
  <nodes>
    <node id="1" uname="node1"/>
    <node id="2" uname="node2"/>
  </nodes>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints>
    <rsc_location id="db-not-on-node1" rsc="db" node="node1" score="-INFINITY"/>
  </constraints>
</configuration>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    reports_conflict: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for stranded in cx.resources_without_node() {
        // Another rule reports rules that match all nodes by mistake.
        let mut rules = stranded.reasons.iter().flat_map(|location| &location.rules);
        if rules.any(|rule| has_always_true_pair(cluster, rule)) {
            continue;
        }

        let resource = stranded.resource;
        let kind = resource.kind();
        let id = quote_value(resource.id());
        let mut finding = Finding::new(
            Subject::new(resource.tag(), resource.id()),
            resource.span(),
            format!("{kind} {id} is not allowed on any node: it will stay stopped"),
        );

        for location in &stranded.reasons {
            finding = finding.related(location.place.tag, "excludes a node");
        }

        let mut ids = stranded
            .reasons
            .iter()
            .filter_map(|location| location.id.as_ref());
        if ids.any(|id| is_drbd_constraint(id.as_str())) {
            cx.report(
                finding.help(
                    "restore replication, and DRBD will remove its constraint after the resync",
                ),
            );
            continue;
        }

        let asymmetric = cluster.option("symmetric-cluster");
        let asymmetric = asymmetric.filter(|_| cluster.is_symmetric() == Some(false));
        // With several bans or nodes, the user must decide where the resource runs.
        let members = cluster.members().unwrap_or_default();
        let change = match (&stranded.reasons[..], &members[..]) {
            ([ban], _) if asymmetric.is_none() => {
                let id = ban.id.as_ref().map(|id| id.as_str().to_owned());
                id.map(|id| Change::RemoveConstraint { id })
            }
            ([], [only]) => Some(Change::Location {
                resource: resource.id().to_owned(),
                node: only.name.to_string(),
                allowed: true,
            }),
            _ => None,
        };
        let help = match asymmetric {
            Some(option) => {
                finding = finding.related(
                    option.value.span(),
                    "every resource needs a constraint that allows a node",
                );
                format!("add a location constraint for {id} with a score of 0 or more")
            }
            None => format!("remove a ban so that {id} can run on at least one node"),
        };
        cx.report(change.into_iter().fold(finding.help(help), Finding::change));
    }
}

fn has_always_true_pair<'c>(cluster: &Cluster<'c>, rule: &'c cib_model::cib::Rule<'c>) -> bool {
    let decided = cluster.decided(cluster.resolved_rule(rule));
    decided.iter().any(|pair| pair.holds)
}
