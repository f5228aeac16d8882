//! `score-attribute-without-score`: `score-attribute` has no valid score on some nodes

use cib_model::cib::Setting;
use cib_model::cluster::NodeKind;
use cib_model::internal::hides_node_attributes;
use cib_model::value::{Scalar as _, Score};
use cib_model::{Span, Version};
use foldhash::{HashSet, HashSetExt as _};

use crate::finding::{Finding, Subject, quote_masked};
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "score-attribute-without-score",
    area: Area::Location,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "`score-attribute` has no valid score on some nodes",
    why: "A rule with `score-attribute` takes its score from an attribute of the node. If the value is not \
          a score, Pacemaker uses 0. If a node does not have the attribute, Pacemaker 2 bans the resource \
          from the node; Pacemaker 3.0 and later do not.",
    remedy: "Set the attribute on every node, to a number, `INFINITY` or `-INFINITY`.",
    references: &[references::CONSTRAINTS, references::RULES],
    bad: &[Example::new(
        "`weight` is not a score on `node1`",
        r##"<configuration>
  <nodes>
    <node id="1" uname="node1">
      <instance_attributes id="node1-attributes">
        <nvpair id="node1-weight" name="weight" value="«lots»"/>
      </instance_attributes>
    </node>
  </nodes>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints>
    <rsc_location id="db-where" rsc="db">
      <rule id="db-rule" score-attribute="weight">
        <expression id="db-expression" attribute="#uname" operation="defined"/>
      </rule>
    </rsc_location>
  </constraints>
</configuration>
"##,
    )],
    good: &[Example::new(
        "An agent sets the attribute at runtime",
        r##"<configuration>
  <nodes>
    <node id="1" uname="node1"/>
    <node id="2" uname="node2"/>
  </nodes>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints>
    <rsc_location id="db-where" rsc="db">
      <rule id="db-rule" score-attribute="weight">
        <expression id="db-expression" attribute="#uname" operation="ne" value="elsewhere"/>
      </rule>
    </rsc_location>
  </constraints>
</configuration>
"##,
    )
    .for_pacemaker(Version::new(2, 1, 5))],
    check,
};

/// The first release that does not ban a resource from nodes without the attribute.
const NO_BAN_SINCE: Version = Version::new(3, 0, 0);

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let nodes = cluster.nodes().unwrap_or_default();
    let mut reported = HashSet::new();
    for location in cluster.cib.locations() {
        for rule in &location.rules {
            let Some(attribute) = &rule.score_attribute else {
                continue;
            };

            let id = location.id();
            let mut lacking = None;
            let mut is_listed = false;
            for node in nodes {
                let Some(setting) = cluster.node_attribute(node, attribute.as_str()) else {
                    let holds = cluster.rule_holds_on(rule, node) == Some(true);
                    let is_member = node.kind == NodeKind::Member;
                    lacking = lacking.or((holds && is_member).then_some(node));
                    continue;
                };

                is_listed = true;
                let is_score = Score::read(setting.value.as_str()).is_ok();
                let is_known = !setting.conditional && !setting.is_hidden();
                if !is_score && is_known && reported.insert(setting.value.span()) {
                    let value = (&setting, attribute.span());
                    cx.report(invalid_score_finding(id, &node.name, value));
                }
            }

            let bans = is_listed
                && cluster.version < NO_BAN_SINCE
                && !hides_node_attributes(cluster.parsed());
            if let (Some(node), true) = (lacking, bans) {
                let message = format!(
                    "the location constraint {} takes its score from {}, which {} does not have: the node is banned",
                    quote_value(id),
                    quote_value(attribute.as_str()),
                    quote_value(&node.name)
                );
                let subject = Subject::new("rsc_location", id);
                cx.report(
                    Finding::new(subject, attribute.span(), message)
                        .related(node.span, "the node without the attribute")
                        .help(format!(
                            "set {} on every node",
                            quote_value(attribute.as_str())
                        )),
                );
            }
        }
    }
}

fn invalid_score_finding(
    id: &str,
    node: &str,
    (setting, attribute): (&Setting<'_>, Span),
) -> Finding {
    let message = format!(
        "the score attribute {0} of the node {1} is {3}, which is not a score: {2} uses 0",
        quote_value(setting.name),
        quote_value(node),
        quote_value(id),
        quote_masked(setting.name, setting.value.as_str())
    );
    Finding::new(Subject::new("node", node), setting.value.span(), message)
        .related(attribute, "the score comes from this attribute")
        .help("write a number, `INFINITY` or `-INFINITY`")
}
