//! `nvpair-without-value`: an `<nvpair>` without a value

use cib_model::Version;
use cib_model::cib::{Attr, NvPair};

use crate::finding::{Finding, describe_scope};
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "nvpair-without-value",
    area: Area::Schema,
    category: Category::Upgrade,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "An `<nvpair>` has no value",
    why: "An `<nvpair>` without a value sets nothing. The schema of Pacemaker 3.0 no longer allows \
          it, and the upgrade removes it.",
    remedy: "Remove the `<nvpair>`, or add the intended value. `cib-lint --fix` removes it.",
    references: &[references::UPGRADE_TO_4, references::CHANGE_LOG],
    bad: &[Example::new(
        "A parameter without a value",
        r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <instance_attributes id="db-params">
      <nvpair id="db-params-port" name="«port»"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )
    .for_target(Version::new(3, 0, 0))],
    good: &[Example::new(
        "An upgrade to a release that allows it",
        r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <instance_attributes id="db-params">
      <nvpair id="db-params-port" name="port"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )
    .for_target(Version::new(2, 1, 8))],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    has_fix: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    if !cx
        .upgrade
        .is_some_and(|upgrade| upgrade.transforms(Version::new(4, 0, 0)))
    {
        return;
    }

    for held in cx.cluster.scoped_sets() {
        let valueless = |pair: &&NvPair<'_>| pair.value.is_none() && pair.id_ref.is_none();
        for pair in held.set.pairs.iter().filter(valueless) {
            let name = pair.name.as_ref().map_or("", Attr::as_str);
            let message = format!(
                "{} of {} has no value: the upgrade removes it",
                quote_value(name),
                describe_scope(held.holder)
            );
            cx.report(
                Finding::for_pair_name(held, pair, message)
                    .help("add the intended value, or remove the `nvpair`")
                    .fix_by_removing(cx.cluster, pair, Safety::Safe),
            );
        }
    }
}
