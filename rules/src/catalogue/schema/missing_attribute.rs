//! `missing-attribute`: an element without a required attribute

use cib_model::schema::Problem;

use crate::prelude::*;
use crate::shared::schema;

pub(crate) const RULE: Rule = Rule {
    id: "missing-attribute",
    area: Area::Schema,
    category: Category::Schema,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "A required attribute is missing",
    why: schema::REJECTED,
    remedy: "Add the attribute.",
    references: &[references::SCHEMA],
    bad: &[
        Example::new(
            "An operation without an interval",
            r#"<resources>
  <primitive id="web" class="systemd" type="nginx">
    <operations>
      <«op» id="web-monitor" name="monitor"/>
    </operations>
  </primitive>
</resources>
"#,
        ),
        Example::new(
            "An OCF agent without a provider",
            r#"<resources>
  <«primitive» id="vip" class="ocf" type="IPaddr2"/>
</resources>
"#,
        ),
    ],
    good: &[Example::new(
        "All required attributes",
        r#"<resources>
  <primitive id="web" class="systemd" type="nginx">
    <operations>
      <op id="web-monitor" name="monitor" interval="10s"/>
    </operations>
  </primitive>
</resources>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    schema::report_problems(cx, |problem| match problem {
        Problem::MissingAttributes {
            element,
            names,
            instead,
        } => {
            let names = format_alternatives(names, instead);
            Some((
                format!("{} must have the attribute {names}", quote_value(element)),
                format!("add {names}"),
            ))
        }
        _ => None,
    });
}

/// Formats alternative sets of attribute names, such as "`a` and `b`, or `c`".
fn format_alternatives(names: &[&str], instead: &[Vec<&str>]) -> String {
    let others = instead.iter().map(Vec::as_slice);
    let sets: Vec<&[&str]> = std::iter::once(names).chain(others).collect();
    if sets.iter().all(|set| set.len() == 1) {
        return schema::quote_list(&sets.concat(), "or");
    }
    let sets: Vec<String> = sets
        .iter()
        .map(|set| schema::quote_list(set, "and"))
        .collect();
    sets.join(", or ")
}
