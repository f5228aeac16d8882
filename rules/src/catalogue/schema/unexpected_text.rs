//! `unexpected-text`: text between elements

use cib_model::schema::Problem;

use crate::prelude::*;
use crate::shared::schema;

pub(crate) const RULE: Rule = Rule {
    id: "unexpected-text",
    area: Area::Schema,
    category: Category::Schema,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "Text between elements is not allowed",
    why: "Pacemaker discards such text before it validates the configuration, so the text is lost. It is often \
          the remainder of a damaged tag. Validators that use the schema files, such as `xmllint`, reject the file. \
          A CDATA section is an error, because Pacemaker does not discard it.",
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

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Error],
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    for violation in &cx.judgement.violations {
        let Problem::UnexpectedText { parent } = &violation.problem else {
            continue;
        };

        let text = cx.cluster.parsed().source.slice(violation.span);
        if cib_model::internal::is_omission(text) {
            continue;
        }

        let (severity, problem) = if text.contains("<![CDATA[") {
            (
                Severity::Error,
                "a CDATA section: `cibadmin` cannot load it",
            )
        } else {
            (Severity::Warning, "text: Pacemaker discards it")
        };
        let message = format!("{} contains {problem}", quote_value(parent));
        let help = "remove the text, or write it as a comment: `<!-- ... -->`";
        cx.report(
            schema::finding(violation, message)
                .severity(severity)
                .help(help),
        );
    }
}
