//! `unknown-attribute`: an attribute that no version of the schema has

use cib_model::cib::Resource;
use cib_model::schema::Problem;

use crate::prelude::*;
use crate::shared::schema;

pub(crate) const RULE: Rule = Rule {
    id: "unknown-attribute",
    area: Area::Schema,
    category: Category::Schema,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "An element has an attribute that does not exist in any schema version",
    why: schema::REJECTED,
    remedy: "Correct the name, or remove the attribute. Options of a resource or operation, such as \
             `target-role`, belong in an `nvpair`.",
    references: &[references::SCHEMA],
    bad: &[
        Example::new(
            "A misspelt name",
            r#"<resources>
  <primitive id="web" class="systemd" type="nginx">
    <operations>
      <op id="web-monitor" name="monitor" «intervall»="10s"/>
    </operations>
  </primitive>
</resources>
"#,
        ),
        Example::new(
            "A meta-attribute as an XML attribute",
            r#"<resources>
  <primitive id="web" class="systemd" type="nginx" «target-role»="Started"/>
</resources>
"#,
        ),
    ],
    good: &[Example::new(
        "Known attributes",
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

pub(crate) const TRAITS: Traits = Traits {
    has_fix: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    for violation in &cx.judgement.violations {
        let Problem::UnknownAttribute {
            name,
            element,
            meant,
            missing,
        } = &violation.problem
        else {
            continue;
        };

        let has_options = Resource::TAGS.contains(element) || ["template", "op"].contains(element);
        let name = quote_value(name);
        let element = quote_value(element);
        let lacks = match missing.as_slice() {
            [] => String::new(),
            missing => format!(", which must have {}", schema::quote_list(missing, "and")),
        };
        let message = format!("{name} is not an attribute of {element}{lacks}");
        let Some(meant) = meant else {
            let help = match missing.as_slice() {
                [] if has_options => {
                    format!("remove {name}, or write it as an `nvpair` if it is an option")
                }
                [] => format!("remove {name}"),
                missing => format!("write {} instead", schema::quote_list(missing, "and")),
            };
            cx.report(schema::finding(violation, message).help(help));
            continue;
        };

        let mut edits = cx.cluster.edits();
        edits.replace(violation.span, (*meant).to_owned());
        let fix = Fix::new(Safety::Unsafe, format!("rename {name} to `{meant}`"), edits);
        let finding = schema::finding(violation, message).fix(fix);
        cx.report(finding.help(format!("did you mean `{meant}`?")));
    }
}
