//! `rule-never-true`: a rule is never true

use cib_model::cib::{self, Attr, Condition};
use cib_model::cluster::SpecPart;
use cib_model::value::NumberRange;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "rule-never-true",
    area: Area::Rules,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A rule is never true",
    why: "Two conditions that must both be true exclude each other: an attribute cannot have two values, no \
          number lies between two limits, or two time ranges do not overlap. A `date_spec` can also name a \
          day that does not exist. The constraint or set has no effect, and Pacemaker does not report it.",
    remedy: "Use `boolean-op=\"or\"` if one of the conditions is enough, or correct the wrong one.",
    references: &[references::RULES],
    bad: &[Example::new(
        "No node has two names",
        r##"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints>
    <rsc_location id="db-where" rsc="db">
      <rule id="db-rule" score="100">
        <expression id="db-first" attribute="#uname" operation="eq" value="node1"/>
        <«expression» id="db-second" attribute="#uname" operation="eq" value="node2"/>
      </rule>
    </rsc_location>
  </constraints>
</configuration>
"##,
    )],
    good: &[Example::new(
        "Either of two nodes",
        r##"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints>
    <rsc_location id="db-where" rsc="db">
      <rule id="db-rule" score="100" boolean-op="or">
        <expression id="db-first" attribute="#uname" operation="eq" value="node1"/>
        <expression id="db-second" attribute="#uname" operation="eq" value="node2"/>
      </rule>
    </rsc_location>
  </constraints>
</configuration>
"##,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    has_fix: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    for held in cx.cluster.scoped_rules() {
        let decided = cx.cluster.decided(held.rule());
        for pair in decided.iter().filter(|pair| !pair.holds) {
            let id = pair.rule.id();
            let message = format!(
                "the rule {} is never true: two of its conditions exclude each other",
                quote_value(id)
            );
            let help =
                "join the conditions with `or` if one of them is enough, or correct the wrong one";
            let mut finding =
                Finding::new(Subject::new("rule", id), pair.second.place().tag, message)
                    .related(pair.first.place().tag, "excludes the other one")
                    .help(help);
            if is_usual_test_of_attribute(pair.rule) {
                let mut edits = cx.cluster.edits();
                edits.set_or_add(
                    pair.rule.place,
                    pair.rule.boolean_op.as_ref(),
                    "boolean-op",
                    "or",
                );
                finding = finding.fix(Fix::new(
                    Safety::Unsafe,
                    "join the conditions with `or`",
                    edits,
                ));
            }
            cx.report(finding);
        }

        for spec in held
            .rule()
            .date_expressions()
            .flat_map(|date| &date.date_specs)
        {
            let parts = spec.spec_parts();
            let is_sound = |part: &SpecPart<'_, '_>| {
                !part.is_out_of_range() && !part.range.is_some_and(NumberRange::is_reversed)
            };
            if !parts.iter().all(is_sound) || spec.has_possible_day() {
                continue;
            }

            let id = spec.id();
            let message = format!(
                "the `date_spec` {} matches no day: the comparison is never true",
                quote_value(id)
            );
            cx.report(
                Finding::new(Subject::new("date_spec", id), spec.place.tag, message)
                    .help("write days that exist in the calendar"),
            );
        }
    }
}

/// Returns whether a rule tests for an attribute that is missing or too low, as in `not_defined pingd or pingd lte 0`.
fn is_usual_test_of_attribute(rule: &cib::Rule<'_>) -> bool {
    let [Condition::Expression(one), Condition::Expression(other)] = &rule.conditions[..] else {
        return false;
    };
    let mut operations = [one, other].map(|test| test.operation.as_ref().map_or("", Attr::as_str));
    operations.sort_unstable();
    matches!(operations, ["lt" | "lte", "not_defined"])
}
