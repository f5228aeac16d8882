//! `condition-out-of-place`: a rule has a condition that Pacemaker never evaluates there

use cib_model::cib::{Attr, Condition, ScopedRule, SetKind};

use crate::finding::{Finding, Subject, describe_scope};
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "condition-out-of-place",
    area: Area::Rules,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A rule has a condition that Pacemaker never evaluates there",
    why: "Node attributes work in location constraints and for parameters of resources, but not for \
          defaults, cluster options, nodes, alerts or meta-attributes. Agent expressions work for the \
          options of resources and operations, operation expressions only for the options of operations. \
          Elsewhere the condition is never true. The schema allows it; only pcs refuses to write such a \
          rule.",
    remedy: "Use a condition that works there, or set the value on the resources themselves.",
    references: &[references::RULES],
    bad: &[Example::new(
        "A node attribute in a rule for meta-attributes",
        r##"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database">
      <meta_attributes id="db-set">
        <rule id="db-set-rule" score="0">
          <«expression» id="db-node" attribute="#uname" operation="eq" value="node1"/>
        </rule>
        <nvpair id="db-set-priority" name="priority" value="10"/>
      </meta_attributes>
    </primitive>
  </resources>
</configuration>
"##,
    )],
    good: &[Example::new(
        "A node attribute in a rule for parameters",
        r##"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database">
      <instance_attributes id="db-set">
        <rule id="db-set-rule" score="0">
          <expression id="db-node" attribute="#uname" operation="eq" value="node1"/>
        </rule>
        <nvpair id="db-set-port" name="port" value="5432"/>
      </instance_attributes>
    </primitive>
  </resources>
</configuration>
"##,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    for held in cx.cluster.scoped_rules() {
        // With an upgrade, `node-expression-in-operation` reports rules for operations.
        let by_upgrade = cx.upgrade.is_some()
            && matches!(held, ScopedRule::Set(_, set) if set.holder.is_operation());
        if by_upgrade {
            continue;
        }

        let rule = held.rule();
        for condition in cx.cluster.resolved_rule(rule).all_conditions() {
            if cx.cluster.is_evaluated(held, condition) {
                continue;
            }

            let message = format!(
                "{} does not work {}: it is never true",
                describe_condition(condition),
                describe_context(held)
            );
            let tag = condition.place().tag;
            let (primary, other) = match &rule.id_ref {
                Some(id) => (id.span(), Some(tag)),
                None => (tag, None),
            };
            let id = rule.id.as_ref().map(Attr::as_str);
            let id = id.or(rule.id_ref.as_ref().map(Attr::as_str));
            let subject = Subject::new("rule", id.unwrap_or_default());
            let mut finding = Finding::new(subject, primary, message).help(
                "use a condition that works there, or set the value on the resources themselves",
            );
            if let Some(tag) = other {
                finding = finding.related(tag, "the condition");
            }
            cx.report(finding);
        }
    }
}

fn describe_condition(condition: &Condition<'_>) -> &'static str {
    match condition {
        Condition::Expression(_) => "a node attribute expression",
        Condition::Resource(_) => "an agent expression",
        Condition::Operation(_) => "an operation expression",
        Condition::Date(_) | Condition::Rule(_) => "a condition",
    }
}

/// Describes the context of a rule for a message, such as "in a location constraint".
fn describe_context(held: ScopedRule<'_>) -> String {
    match held {
        ScopedRule::Set(_, set) => {
            let kind = match set.kind {
                SetKind::Property => "options",
                SetKind::Meta => "meta-attributes",
                SetKind::Instance => "attributes",
                SetKind::Utilization => "utilization",
            };
            format!("for {kind} of {}", describe_scope(set.holder))
        }
        ScopedRule::Location(..) => "in a location constraint".to_owned(),
        ScopedRule::Lifetime(_) => "in a lifetime".to_owned(),
    }
}
