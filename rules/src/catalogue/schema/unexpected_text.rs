//! `unexpected-text`: text between elements

use cib_model::schema::Problem;

use crate::finding::shown;
use crate::rule::{Area, Category, Context, Example, Rule, Severity};
use crate::schema;
use crate::sources;

pub(crate) const RULE: Rule = Rule {
    id: "unexpected-text",
    area: Area::Schema,
    category: Category::Schema,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "Text between elements is not allowed",
    why: schema::REJECTED,
    remedy: "Remove the text, or write it as a comment: `<!-- ... -->`.",
    references: &[sources::SCHEMA],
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
            shown(parent)
        );
        let help = "remove the text, or write it as a comment: `<!-- ... -->`";
        cx.report(schema::finding(violation, message).help(help));
    }
}
