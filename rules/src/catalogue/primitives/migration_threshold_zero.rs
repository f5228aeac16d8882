//! `migration-threshold-zero`: `migration-threshold` is 0, so no failure moves the resource

use cib_model::facts::MetaKind;
use cib_model::value::{Scalar as _, Score};

use crate::finding::{Finding, describe_scope};
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "migration-threshold-zero",
    area: Area::Primitives,
    category: Category::Correctness,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "`migration-threshold` is 0, so no failure moves the resource",
    why: "Zero does not move the resource at the first failure: it disables the threshold, like \
          `INFINITY`. Pacemaker restarts the resource on the same node again and again, however \
          often it fails.",
    remedy: "Write 1 if the first failure should move the resource, or remove the setting.",
    references: &[references::RESOURCES],
    bad: &[Example::new(
        "Zero",
        r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <meta_attributes id="db-meta">
      <nvpair id="db-meta-1" name="migration-threshold" value="«0»"/>
    </meta_attributes>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "The first failure moves the resource",
        r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <meta_attributes id="db-meta">
      <nvpair id="db-meta-1" name="migration-threshold" value="1"/>
    </meta_attributes>
  </primitive>
</resources>
"#,
    )],
    check,
};

const NAME: &str = "migration-threshold";

fn check(cx: &mut Context<'_>) {
    let has_default = cx.cluster.default_meta(NAME).is_some();
    for meta in cx.cluster.scoped_metas() {
        let is_zero = Score::read(meta.setting.value.as_str()) == Ok(Score::ZERO);
        let overrides = has_default && meta.kind != MetaKind::Defaults;
        if meta.setting.name != NAME || !is_zero || overrides {
            continue;
        }
        let message = format!(
            "`{NAME}` of {} is 0: the resource never moves, however often it fails",
            describe_scope(meta.held.holder)
        );
        cx.report(
            Finding::for_nvset(meta.held, meta.setting.value.span(), message)
                .help("write the number of failures after which the resource moves, for example 1"),
        );
    }
}
