//! `foreign-namespace`: an element in an XML namespace

use cib_model::schema::Problem;

use crate::prelude::*;
use crate::shared::schema;

pub(crate) const RULE: Rule = Rule {
    id: "foreign-namespace",
    area: Area::Schema,
    category: Category::Schema,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "An element is in an XML namespace",
    why: schema::REJECTED,
    remedy: "Remove `xmlns`, and the prefix of the element.",
    references: &[references::SCHEMA],
    bad: &[Example::new(
        "A default namespace",
        r#"<«resources» xmlns="http://example.com/">
  <primitive id="web" class="systemd" type="nginx"/>
</resources>
"#,
    )],
    good: &[Example::new(
        "A namespace that no element uses",
        r#"<resources xmlns:x="http://example.com/">
  <primitive id="web" class="systemd" type="nginx"/>
</resources>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    schema::report_problems(cx, |problem| match problem {
        Problem::ForeignNamespace { name } => {
            let message = format!(
                "{} is in an XML namespace: a cluster configuration has none",
                quote_value(name)
            );
            Some((
                message,
                "remove `xmlns`, and the prefix of the element if it has one".to_owned(),
            ))
        }
        _ => None,
    });
}
