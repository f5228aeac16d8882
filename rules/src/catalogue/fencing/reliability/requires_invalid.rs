//! `requires-invalid`: `requires` has an invalid value

use cib_model::text::{prose_list, quote_value, suggest};
use cib_model::value::{Requires, Scalar as _};

use crate::finding::describe_setting;
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "requires-invalid",
    area: Area::Fencing,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "`requires` has an invalid value",
    why: "Pacemaker logs an error and ignores the value. The resource gets the default, usually \
          `fencing` if fencing is enabled and `quorum` if not, instead of the intended \
          requirement.",
    remedy: "Write `nothing`, `quorum`, `fencing` or `unfencing`, or remove `requires`. `cib-lint --fix \
          --unsafe-fixes` writes the value that was probably meant.",
    references: &[references::RESOURCES],
    bad: &[Example::new(
        "A misspelt value",
        r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <meta_attributes id="db-meta">
      <nvpair id="db-requires" name="requires" value="«fenceing»"/>
    </meta_attributes>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "A valid value",
        r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <meta_attributes id="db-meta">
      <nvpair id="db-requires" name="requires" value="quorum"/>
    </meta_attributes>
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
    let cluster = cx.cluster;
    let mut findings = Vec::new();
    for primitive in cluster.primitives() {
        let Some(setting) = cluster.meta(primitive, "requires") else {
            continue;
        };
        let value = setting.value.as_str();
        if Requires::read(value).is_ok() {
            continue;
        }

        let message = format!(
            "{} has an invalid `requires` value ({}), so Pacemaker uses the default",
            quote_value(primitive.id()),
            quote_value(value)
        );
        let subject = Subject::new("primitive", primitive.id());
        let mut finding = Finding::new(subject, setting.value.span(), message);
        if let Some(meant) = suggest(value, Requires::NAMES.into_iter()) {
            let mut edits = cluster.edits();
            edits.set(setting.value, meant);
            let title = describe_setting(setting.name, meant);
            finding = finding
                .help(format!("did you mean `requires={meant}`?"))
                .fix(Fix::new(Safety::Unsafe, title, edits));
        } else {
            let values = prose_list(Requires::NAMES.into_iter().map(quote_value), "or");
            finding = finding.help(format!("set `requires` to {values}"));
        }
        findings.push(finding);
    }
    cx.report_once_per_value(findings);
}
