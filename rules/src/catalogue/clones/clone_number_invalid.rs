//! `clone-number-invalid`: a limit that is not a whole number

use cib_model::cib::SetKind;
use cib_model::facts::{self, MetaKind, OptionKind};
use cib_model::value::{Integer, Scalar as _};

use crate::finding::{Finding, describe_scope};
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "clone-number-invalid",
    area: Area::Clones,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A limit of a clone is not a valid number",
    why: "Pacemaker reads the number at the beginning of the value and ignores the rest. A value \
          without a number at the beginning, or a negative number, means 0. If `clone-max` or \
          `clone-node-max` is 0, the clone never runs; if `promoted-max` is 0, no instance is \
          promoted. No tool reports this.",
    remedy: "Write a whole number.",
    references: &[references::CLONES],
    bad: &[Example::new(
        "A word instead of a number",
        r#"<resources>
  <clone id="dbs">
    <meta_attributes id="dbs-meta">
      <nvpair id="dbs-clone-max" name="clone-max" value="«all»"/>
    </meta_attributes>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </clone>
</resources>
"#,
    )],
    good: &[Example::new(
        "Whole numbers",
        r#"<resources>
  <clone id="dbs">
    <meta_attributes id="dbs-meta">
      <nvpair id="dbs-clone-max" name="clone-max" value="2"/>
      <nvpair id="dbs-clone-node-max" name="clone-node-max" value="1"/>
      <nvpair id="dbs-promotable" name="promotable" value="true"/>
      <nvpair id="dbs-promoted-max" name="promoted-max" value="1"/>
    </meta_attributes>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </clone>
</resources>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let numbers: Vec<_> = facts::meta_attributes()
        .iter()
        .filter(|known| known.value == OptionKind::NonnegativeInteger)
        .filter(|known| known.kinds.contains(&MetaKind::Clone))
        .collect();

    for held in cluster.scoped_sets() {
        let is_for_clones = held.holder.is_resource();
        if held.kind != SetKind::Meta || !is_for_clones {
            continue;
        }

        for pair in &held.set.pairs {
            let (Some(name), Some(value)) = (&pair.name, &pair.value) else {
                continue;
            };

            let text = value.as_str();
            let is_number = numbers.iter().any(|known| known.name == name.as_str());
            let digits = text.trim_start().trim_start_matches('+');
            let is_plain = !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit());
            if !is_number || is_plain || text.ends_with("INFINITY") || is_default_or_masked(text) {
                continue;
            }

            let read = Integer::read(text).unwrap_or(0).max(0);
            let message = format!(
                "`{}` of {} is {}: Pacemaker reads it as {read}",
                name.as_str(),
                describe_scope(held.holder),
                quote_value(text)
            );
            cx.report(Finding::for_nvset(held, value.span(), message).help("write a whole number"));
        }
    }
}

/// Returns whether the value is `#default`, empty, or masked with asterisks.
fn is_default_or_masked(text: &str) -> bool {
    text == "#default" || text.bytes().all(|byte| byte == b'*')
}
