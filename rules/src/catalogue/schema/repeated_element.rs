//! `repeated-element`: an element that occurs too often

use cib_model::schema::Problem;

use crate::prelude::*;
use crate::shared::schema;

pub(crate) const RULE: Rule = Rule {
    id: "repeated-element",
    area: Area::Schema,
    category: Category::Schema,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "An element occurs twice where only one is allowed",
    why: schema::REJECTED,
    remedy: "Merge the two elements, or remove one.",
    references: &[references::SCHEMA],
    bad: &[Example::new(
        "Two `operations` elements",
        r#"<resources>
  <primitive id="web" class="systemd" type="nginx">
    <operations><op id="web-start" name="start" interval="0"/></operations>
    <«operations»><op id="web-stop" name="stop" interval="0"/></operations>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "One `operations` element",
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
        Problem::RepeatedElement {
            name,
            parent,
            first,
        } => {
            let is_same = name == first;
            let name = quote_value(name);
            let parent = quote_value(parent);
            let first = quote_value(first);
            Some(if is_same {
                (
                    format!("{parent} has a second {first}: only one is allowed"),
                    format!("merge the two {first} elements into one"),
                )
            } else {
                (
                    format!("{name} is not allowed in a {parent} that has {first}"),
                    format!("remove {name} or {first}"),
                )
            })
        }
        _ => None,
    });
}
