//! `unknown-element`: an element that no version of the schema has

use cib_model::cib::ElementSpans;
use cib_model::schema::Problem;

use crate::prelude::*;
use crate::shared::schema;

pub(crate) const RULE: Rule = Rule {
    id: "unknown-element",
    area: Area::Schema,
    category: Category::Schema,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "An element does not exist in any schema version",
    why: schema::REJECTED,
    remedy: "Correct the name, or remove the element.",
    references: &[references::SCHEMA],
    bad: &[
        Example::new(
            "A misspelt name",
            r#"<resources>
  <«primitve» id="web" class="systemd" type="nginx">
    <operations>
      <op id="web-monitor" name="monitor" interval="60s"/>
    </operations>
  </primitve>
</resources>
"#,
        ),
        Example::new(
            "An element that does not exist",
            r#"<resources>
  <«service» id="web" class="systemd" type="nginx">
    <operations>
      <op id="web-monitor" name="monitor" interval="60s"/>
    </operations>
  </service>
</resources>
"#,
        ),
    ],
    good: &[Example::new(
        "A known element",
        r#"<resources>
  <primitive id="web" class="systemd" type="nginx"/>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    has_fix: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    for violation in &cx.judgement.violations {
        let (message, meant) = match &violation.problem {
            Problem::UnknownElement {
                name,
                parent,
                meant,
            } => {
                let name = quote_value(name);
                let parent = quote_value(parent);
                let message = format!("{name} in {parent} is not an element of any schema version");
                (message, *meant)
            }
            Problem::MistakenElement { name, meant } => {
                let message = format!(
                    "{} has the attributes and elements of `{meant}`",
                    quote_value(name)
                );
                (message, Some(*meant))
            }
            _ => continue,
        };
        let Some(meant) = meant else {
            let help = "correct or remove the unknown element";
            cx.report(schema::finding(violation, message).help(help));
            continue;
        };

        let mut edits = cx.cluster.edits();
        edits.rename_element(
            ElementSpans {
                tag: violation.span,
                whole: violation.element,
                ..ElementSpans::default()
            },
            meant,
        );
        let fix = Fix::new(
            Safety::Unsafe,
            format!("rename the element to `{meant}`"),
            edits,
        );
        let finding = schema::finding(violation, message).fix(fix);
        cx.report(finding.help(format!("did you mean `{meant}`?")));
    }
}
