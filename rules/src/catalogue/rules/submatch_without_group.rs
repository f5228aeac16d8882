//! `submatch-without-group`: a rule uses a capture group that does not exist

use cib_model::cib::ScopedRule;
use cib_model::cluster::pattern_groups;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "submatch-without-group",
    area: Area::Rules,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A rule uses a capture group that does not exist",
    why: "In a rule of a location constraint with `rsc-pattern`, `%1` to `%9` in the name of an attribute \
          are replaced by the text of the capture groups, and `%0` by the whole match. A group that does \
          not exist gives an empty text. Without a pattern, Pacemaker does not replace them. The rule then \
          compares an attribute that no node has.",
    remedy: "Put the part of the pattern in parentheses, or write the name of the attribute itself.",
    references: &[references::RULES],
    bad: &[Example::new(
        "The pattern has no second group",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints>
    <rsc_location id="db-where" rsc-pattern="db-([a-z]+)">
      <rule id="db-rule" score="100">
        <expression id="db-site" attribute="«site-%2»" operation="eq" value="a"/>
      </rule>
    </rsc_location>
  </constraints>
</configuration>
"#,
    )],
    good: &[Example::new(
        "The pattern has two groups",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints>
    <rsc_location id="db-where" rsc-pattern="(db)-([a-z]+)">
      <rule id="db-rule" score="100">
        <expression id="db-site" attribute="site-%2" operation="eq" value="a"/>
      </rule>
    </rsc_location>
  </constraints>
</configuration>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    for held in cx.cluster.scoped_rules() {
        let pattern = match held {
            ScopedRule::Location(_, location) => location.rsc_pattern.as_ref(),
            ScopedRule::Set(..) | ScopedRule::Lifetime(_) => None,
        };
        let groups = pattern.map(|pattern| pattern_groups(pattern.as_str()));
        // The pattern has an unknown number of groups.
        if groups == Some(None) {
            continue;
        }

        let groups = groups.flatten();
        let rule = held.rule();
        let expressions = rule.node_expressions();

        let names = expressions.filter_map(|expression| expression.attribute.as_ref());
        let scored =
            matches!(held, ScopedRule::Location(..)).then_some(rule.score_attribute.as_ref());
        for name in names.chain(scored.flatten()) {
            let Some(part) = first_missing_group(name.as_str(), groups) else {
                continue;
            };

            let message = match groups {
                None => format!(
                    "the `%` in {} is not replaced: the constraint has no `rsc-pattern`",
                    quote_value(name.as_str())
                ),
                Some(groups) => {
                    let plural = if groups == 1 { "group" } else { "groups" };
                    format!(
                        "`%{part}` in {} stays empty: the `rsc-pattern` of the constraint has only {groups} capture {plural}",
                        quote_value(name.as_str())
                    )
                }
            };
            let id = rule.id();
            let mut finding = Finding::new(Subject::new("rule", id), name.span(), message).help(
                "add the missing capture group to `rsc-pattern`, or write the name of the node attribute without `%`",
            );
            if let Some(pattern) = pattern {
                finding = finding.related(pattern.span(), "the pattern");
            }
            cx.report(finding);
        }
    }
}

/// Returns the first `%N` in `name` whose capture group does not exist. `%0` needs a pattern, but no group.
fn first_missing_group(name: &str, groups: Option<usize>) -> Option<usize> {
    let mut parts = name.split('%').skip(1).filter_map(|rest| {
        let digit = rest.chars().next()?.to_digit(10)?;
        usize::try_from(digit).ok()
    });
    parts.find(|part| groups.is_none_or(|groups| *part > groups))
}
