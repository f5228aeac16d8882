//! `conflicting-attributes`: two attributes of an element that exclude each other

use cib_model::schema::Problem;

use crate::prelude::*;
use crate::shared::schema;

pub(crate) const RULE: Rule = Rule {
    id: "conflicting-attributes",
    area: Area::Schema,
    category: Category::Schema,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "Two attributes of an element exclude each other",
    why: schema::REJECTED,
    remedy: "Remove one of the two attributes.",
    references: &[references::SCHEMA],
    bad: &[
        Example::new(
            "A reference with its own score",
            r#"<crm_config>
  <cluster_property_set id="options"/>
  <cluster_property_set id-ref="options" «score»="10"/>
</crm_config>
"#,
        ),
        Example::new(
            "A systemd service with a provider",
            r#"<resources>
  <primitive id="web" class="systemd" «provider»="heartbeat" type="nginx"/>
</resources>
"#,
        ),
    ],
    good: &[Example::new(
        "A reference without a score",
        r#"<crm_config>
  <cluster_property_set id="options"/>
  <cluster_property_set id-ref="options"/>
</crm_config>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    schema::report_problems(cx, |problem| match problem {
        Problem::AttributeConflict { name, element, .. }
            if is_provider_attribute(element, name) =>
        {
            let message = "`provider` is allowed only for agents of the class `ocf`".to_owned();
            Some((message, "remove `provider`".to_owned()))
        }
        Problem::AttributeConflict {
            name,
            element,
            others,
            missing,
        } => {
            let name = quote_value(name);
            let element = quote_value(element);
            let message = match others.as_slice() {
                [] => format!("{name} is not allowed in this {element}"),
                others => {
                    let others = schema::quote_list(others, "and");
                    format!("{name} is not allowed in a {element} that has {others}")
                }
            };
            let help = match (missing.as_slice(), others.as_slice()) {
                ([], []) => format!("remove {name}"),
                ([], others) => format!("remove {name}, or {}", schema::quote_list(others, "and")),
                (missing, _) => format!(
                    "remove {name} and add {}",
                    schema::quote_list(missing, "and")
                ),
            };
            Some((message, help))
        }
        _ => None,
    });
}

/// Returns whether the attribute is an agent's `provider`, which only OCF agents have.
fn is_provider_attribute(element: &str, name: &str) -> bool {
    name == "provider" && matches!(element, "primitive" | "template")
}
