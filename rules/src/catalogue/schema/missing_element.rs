//! `missing-element`: an element without a required child element

use cib_model::schema::Problem;

use crate::prelude::*;
use crate::shared::schema;

pub(crate) const RULE: Rule = Rule {
    id: "missing-element",
    area: Area::Schema,
    category: Category::Schema,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "A required child element is missing",
    why: schema::REJECTED,
    remedy: "Add the child element, or remove its parent.",
    references: &[references::SCHEMA],
    bad: &[
        Example::new(
            "An empty group",
            r#"<resources>
  <«group» id="web"/>
</resources>
"#,
        ),
        Example::new(
            "A configuration without constraints",
            "<«configuration»>
  <crm_config/>
  <nodes/>
  <resources/>
</configuration>
",
        ),
    ],
    good: &[Example::new(
        "A group with a member",
        r#"<resources>
  <group id="web"><primitive id="nginx" class="systemd" type="nginx"/></group>
</resources>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    schema::report_problems(cx, |problem| match problem {
        Problem::MissingElement { parent, names } => {
            let names = schema::quote_list(names, "or");
            let message = format!("{} must contain the element {names}", quote_value(parent));
            // `cib` and `configuration` cannot be removed.
            let help = match *parent {
                "cib" | "configuration" => format!("add {names}"),
                _ => format!("add {names}, or remove {}", quote_value(parent)),
            };
            Some((message, help))
        }
        _ => None,
    });
}
