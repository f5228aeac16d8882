//! `location-node-unknown`: a location constraint refers to an unknown node

use cib_model::change::Change;
use cib_model::cib::{Attr, Expression, Rule as Conditions};
use cib_model::facts;
use cib_model::internal::suggest_name;

use crate::assumptions::lower_in_guide;
use crate::node_names::same_host;
use crate::prelude::*;
use crate::shared::absent_nodes::new_node_advice;
use crate::shared::suggestions::SuggestionBudget;

pub(crate) const RULE: Rule = Rule {
    id: "location-node-unknown",
    area: Area::Location,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A location constraint refers to an unknown node",
    why: "Pacemaker ignores a location constraint for an unknown node, and reports it only at the most \
          detailed log level. The resource can then run on a node from which it should be banned, or loses \
          its preference. In a rule, the name matches no node.",
    remedy: "Correct the name. If the node has left the cluster, remove its constraint, or its expression from \
          the rule.",
    references: &[references::CONSTRAINTS, references::RULES],
    bad: &[Example::new(
        "A misspelt node name",
        r#"<configuration>
  <nodes>
    <node id="1" uname="node1"/>
    <node id="2" uname="node2"/>
  </nodes>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints>
    <rsc_location id="db-not-here" rsc="db" node="«nod1»" score="-INFINITY"/>
  </constraints>
</configuration>
"#,
    )],
    good: &[Example::new(
        "Node names ignore upper and lower case",
        r#"<configuration>
  <nodes>
    <node id="1" uname="node1"/>
    <node id="2" uname="node2"/>
  </nodes>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints>
    <rsc_location id="db-not-here" rsc="db" node="Node1" score="-INFINITY"/>
  </constraints>
</configuration>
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
    let Some(nodes) = cluster.nodes() else {
        return;
    };

    let mut suggestions = SuggestionBudget::new();
    for location in cluster.cib.locations() {
        let id = location.id();
        // Another rule reports constraints that remain from a move or ban.
        if facts::left_by(id).is_some() {
            continue;
        }

        let named = location
            .node
            .iter()
            .map(|name| (name, "Pacemaker ignores it"));
        let expressions = location.rules.iter().flat_map(Conditions::node_expressions);

        let compared = expressions
            .filter_map(compared_name)
            .map(|name| (name, "the comparison gives the same result on every node"));
        for (name, then) in named.chain(compared) {
            if cluster.node(name.as_str()).is_some() {
                continue;
            }

            let meant = suggestions.find(|| {
                let similar = || suggest_name(name.as_str(), nodes.iter().map(|it| &*it.name));
                let same = same_host(nodes, name.as_str());
                Some((same.or_else(similar)?, same.is_some()))
            });
            let unknown = quote_value(name.as_str());
            let message = format!(
                "constraint {} refers to unknown node {unknown}, so {then}",
                quote_value(id)
            );
            let subject = Subject::new("rsc_location", id);
            let finding = Finding::new(subject, name.span(), message).plural(format!(
                "location constraints refer to unknown node {unknown}"
            ));
            if let Some(advice) = new_node_advice(cx, name.as_str()) {
                cx.report(finding.help(advice));
                continue;
            }

            let mut finding = match meant {
                Some((meant, _)) => finding.did_you_mean(meant),
                // A guide can ask its reader to put in a name.
                None => lower_in_guide(finding, &RULE, cluster.parsed()).help(format!(
                    "correct the name, or remove the reference to {unknown} if that node has left the cluster"
                )),
            };
            // A similar name is a guess, but the same name with or without a DNS domain is the same node.
            if let (Some((node, true)), Some(_)) = (meant, &location.node) {
                finding = finding.help(format!("replace {unknown} with {}", quote_value(node)));
                finding = finding.fix_by(Change::Attributes {
                    tag: "rsc_location",
                    id: id.to_owned(),
                    attributes: vec![("node", node.to_owned())],
                });
            }
            cx.report(finding);
        }
    }
}

/// Returns the node name that an expression compares with `#uname`.
fn compared_name<'c>(expression: &'c Expression<'c>) -> Option<&'c Attr<'c>> {
    let is = |attr: &'c Option<Attr<'c>>, word| attr.as_ref().is_some_and(|it| it.as_str() == word);
    let is_literal = expression.value_source.is_none() || is(&expression.value_source, "literal");
    let compares = is(&expression.operation, "eq") || is(&expression.operation, "ne");
    let value = expression.value.as_ref();
    value.filter(|_| is(&expression.attribute, "#uname") && compares && is_literal)
}
