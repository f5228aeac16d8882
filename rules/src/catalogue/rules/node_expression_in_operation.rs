//! `node-expression-in-operation`: a rule for operations compares a node attribute

use cib_model::Version;
use cib_model::cib::{Attr, ScopedRule, SetKind};

use crate::finding::{Finding, describe_scope};
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "node-expression-in-operation",
    area: Area::Rules,
    category: Category::Upgrade,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A rule for operations compares a node attribute",
    why: "Pacemaker 2.1.8 and later warn about rules that select options of operations by node attributes. \
          In Pacemaker 3.0 and later, such a comparison is never true for meta-attributes: the options do \
          not apply, for example a longer timeout on slow nodes. For instance attributes it still works.",
    remedy: "Set the option without a rule, or compare the operation, the agent or the date instead.",
    references: &[references::RULES, references::CHANGE_LOG],
    bad: &[Example::new(
        "A longer timeout on slow nodes",
        r#"<op_defaults>
  <meta_attributes id="op-options">
    <rule id="op-options-where" score="0">
      <«expression» id="op-options-slow" attribute="slow" operation="eq" value="true"/>
    </rule>
    <nvpair id="op-options-timeout" name="timeout" value="120s"/>
  </meta_attributes>
</op_defaults>
"#,
    )
    .for_target(Version::new(3, 0, 0))],
    good: &[Example::new(
        "A rule that compares the operation",
        r#"<op_defaults>
  <meta_attributes id="op-options">
    <rule id="op-options-where" score="0">
      <op_expression id="op-options-start" name="start"/>
    </rule>
    <nvpair id="op-options-timeout" name="timeout" value="120s"/>
  </meta_attributes>
</op_defaults>
"#,
    )
    .for_target(Version::new(3, 0, 0))],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Info],
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    let Some(upgrade) = cx
        .upgrade
        .filter(|upgrade| upgrade.reaches(Version::new(2, 1, 8)))
    else {
        return;
    };

    for held in cx.cluster.scoped_rules() {
        let ScopedRule::Set(rule, set) = held else {
            continue;
        };
        if !set.holder.is_operation() {
            continue;
        }

        let dead = set.kind == SetKind::Meta && upgrade.reaches(Version::new(3, 0, 0));
        for expression in rule.node_expressions() {
            let attribute = expression.attribute.as_ref().map_or("", Attr::as_str);
            let (severity, then) = if dead {
                (
                    Severity::Warning,
                    "it is never true in Pacemaker 3.0 and later",
                )
            } else {
                (Severity::Info, "Pacemaker 2.1.8 and later warn about it")
            };
            let message = format!(
                "a rule for {} compares the node attribute {}: {then}",
                describe_scope(set.holder),
                quote_value(attribute)
            );
            cx.report(
                Finding::for_nvset(set, expression.place.tag, message)
                    .severity(severity)
                    .help("set the option without a rule, or compare the operation, the agent or the date"),
            );
        }
    }
}
