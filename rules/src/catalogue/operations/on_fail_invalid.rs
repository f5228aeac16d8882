//! `on-fail-invalid`: the `on-fail` of an operation is invalid

use cib_model::cib::SetKind;
use cib_model::facts;
use cib_model::text::{quote_value, suggest};

use crate::finding::{Finding, describe_scope, describe_setting};
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "on-fail-invalid",
    area: Area::Operations,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "The `on-fail` of an operation is invalid, and Pacemaker uses the default",
    why: "In the attribute `on-fail` of `<op>`, the schema allows only valid values. In the \
          meta-attributes of an operation and in the operation defaults, it allows any text: \
          Pacemaker logs an error and uses the default. A failed stop then fences the node, or \
          blocks the resource, whatever the administrator intended.",
    remedy: "Write `ignore`, `block`, `stop`, `demote`, `restart`, `restart-container`, `standby` or `fence`. \
          `cib-lint --fix --unsafe-fixes` writes the value that was probably meant.",
    references: &[references::OPERATIONS],
    bad: &[Example::new(
        "A misspelt value",
        r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <operations>
      <op id="db-stop" name="stop" interval="0">
        <meta_attributes id="db-op-meta">
          <nvpair id="db-op-meta-1" name="on-fail" value="«blok»"/>
        </meta_attributes>
      </op>
    </operations>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "A valid value",
        r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <operations>
      <op id="db-stop" name="stop" interval="0">
        <meta_attributes id="db-op-meta">
          <nvpair id="db-op-meta-1" name="on-fail" value="block"/>
        </meta_attributes>
      </op>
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
    for held in cx.cluster.scoped_sets() {
        if held.kind != SetKind::Meta || !held.holder.is_operation() {
            continue;
        }

        for pair in held
            .set
            .pairs
            .iter()
            .filter(|pair| pair.is_named("on-fail"))
        {
            let Some(value) = &pair.value else { continue };
            let text = value.as_str();
            if facts::on_fail_value(text).is_some() || text == "#default" {
                continue;
            }

            let message = format!(
                "the `on-fail` {} of {} is invalid: Pacemaker uses the default",
                quote_value(text),
                describe_scope(held.holder)
            );
            let mut finding = Finding::for_nvset(held, value.span(), message);
            let known = facts::on_fail_values().iter().map(|value| value.name);
            if let Some(meant) = suggest(text, known.clone()) {
                let mut edits = cx.cluster.edits();
                edits.set(value, meant);
                finding = finding
                    .help(format!("did you mean `{meant}`?"))
                    .fix(Fix::new(
                        Safety::Unsafe,
                        describe_setting("on-fail", meant),
                        edits,
                    ));
            } else {
                let known: Vec<_> = known.collect();
                finding = finding.help(format!("write one of {}", known.join(", ")));
            }
            cx.report(finding);
        }
    }
}
