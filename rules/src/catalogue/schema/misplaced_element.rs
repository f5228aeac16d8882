//! `misplaced-element`: an element in the wrong place

use cib_model::schema::{Problem, RelatedRole};

use crate::prelude::*;
use crate::shared::schema;

pub(crate) const RULE: Rule = Rule {
    id: "misplaced-element",
    area: Area::Schema,
    category: Category::Schema,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "An element is in a place where the schema does not allow it",
    why: schema::REJECTED,
    remedy: "Move the element to its correct place.",
    references: &[references::SCHEMA],
    bad: &[
        Example::new(
            "An operation outside `operations`",
            r#"<resources>
  <primitive id="web" class="systemd" type="nginx">
    <«op» id="web-monitor" name="monitor" interval="10s"/>
  </primitive>
</resources>
"#,
        ),
        Example::new(
            "A rule beside a resource set",
            r#"<constraints>
  <rsc_colocation id="together" score="INFINITY">
    <resource_set id="set"><resource_ref id="a"/></resource_set>
    <«rule» id="always" score="0"><expression id="e" attribute="site" operation="defined"/></rule>
  </rsc_colocation>
</constraints>
"#,
        ),
    ],
    good: &[Example::new(
        "An operation in `operations`",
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
    schema::report_violations(cx, |violation| match &violation.problem {
        Problem::MisplacedElement {
            name,
            parent,
            places,
        } => {
            let places = schema::quote_list(places, "or");
            let related = violation.related.iter();
            let alike = related.filter(|related| related.role == RelatedRole::Alike);
            let others = match alike.count() {
                0 => String::new(),
                1 => ", nor is the element after it".to_owned(),
                more => format!(", nor are the {more} elements after it"),
            };
            let name = quote_value(name);
            let message = format!("{name} is not allowed in {}{others}", quote_value(parent));
            Some((message, format!("move {name} into {places}")))
        }
        Problem::ElementConflict {
            name,
            parent,
            other: "",
        } => {
            let name = quote_value(name);
            let parent = quote_value(parent);
            let message = format!("{name} is not allowed in this {parent}");
            Some((message, format!("complete {parent}, or move {name}")))
        }
        Problem::ElementConflict {
            name,
            parent,
            other,
        } => {
            let name = quote_value(name);
            let other = quote_value(other);
            let message = format!(
                "{name} is not allowed in a {} that has {other}",
                quote_value(parent)
            );
            Some((message, format!("remove {name} or {other}")))
        }
        Problem::ElementOutOfOrder {
            name,
            parent,
            before,
        } => {
            let name = quote_value(name);
            let before = quote_value(before);
            let message = format!(
                "in {}, {name} must come before {before}",
                quote_value(parent)
            );
            Some((message, format!("move every {name} before {before}")))
        }
        _ => None,
    });
}
