//! `unexpected-text`: text between elements

use cib_model::schema::Problem;
use cib_model::text::quote_value;

use crate::context::Context;
use crate::references;
use crate::rule::{Area, Category, Example, Rule};
use crate::severity::Severity;
use crate::shared::schema;

pub(crate) const RULE: Rule = Rule {
    id: "unexpected-text",
    area: Area::Schema,
    category: Category::Schema,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "Text between elements is not allowed",
    why: schema::REJECTED,
    remedy: "Remove the text, or write it as a comment: `<!-- ... -->`.",
    references: &[references::SCHEMA],
    bad: &[Example::new(
        "A note outside a comment",
        r#"<resources>
  «our web server»
  <primitive id="web" class="systemd" type="nginx"/>
</resources>
"#,
    )],
    good: &[Example::new(
        "A comment",
        r#"<resources>
  <!-- our web server -->
  <primitive id="web" class="systemd" type="nginx"/>
</resources>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    for violation in &cx.judgement.violations {
        let Problem::UnexpectedText { parent } = &violation.problem else {
            continue;
        };
        let message = format!(
            "{} contains text: only elements are allowed there",
            quote_value(parent)
        );
        let help = "remove the text, or write it as a comment: `<!-- ... -->`";
        cx.report(schema::finding(violation, message).help(help));
    }
}
