//! `order-with-require-all`: `require-all` of an order constraint is deprecated

use cib_model::Version;
use cib_model::cluster::{ClusterResource, ResourceElement};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "order-with-require-all",
    area: Area::Ordering,
    category: Category::Upgrade,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "`require-all` of an order constraint is deprecated",
    why: "`require-all` of an order constraint is deprecated since Pacemaker 2.0, and still works. The \
          meta-attribute `clone-min` of the clone replaces it.",
    remedy: "Set `clone-min` on the clone that starts first, and remove `require-all`. `cib-lint --fix` \
          removes only `require-all=\"true\"`, which is safe, because it is the default.",
    references: &[references::CONSTRAINTS, references::CHANGE_LOG],
    bad: &[Example::new(
        "One instance is enough",
        r#"<configuration>
  <resources>
    <clone id="db">
      <primitive id="db-server" class="ocf" provider="example" type="database"/>
    </clone>
    <primitive id="web" class="ocf" provider="example" type="web"/>
  </resources>
  <constraints>
    <rsc_order id="db-first" first="db" then="web" «require-all»="false"/>
  </constraints>
</configuration>
"#,
    )
    .for_target(Version::new(3, 0, 0))],
    good: &[Example::new(
        "`clone-min` on the clone",
        r#"<configuration>
  <resources>
    <clone id="db">
      <meta_attributes id="db-meta">
        <nvpair id="db-clone-min" name="clone-min" value="1"/>
      </meta_attributes>
      <primitive id="db-server" class="ocf" provider="example" type="database"/>
    </clone>
    <primitive id="web" class="ocf" provider="example" type="web"/>
  </resources>
  <constraints>
    <rsc_order id="db-first" first="db" then="web"/>
  </constraints>
</configuration>
"#,
    )
    .for_target(Version::new(3, 0, 0))],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    has_fix: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    if !cx
        .upgrade
        .is_some_and(|upgrade| upgrade.reaches(Version::new(2, 0, 0)))
    {
        return;
    }

    for order in cx.cluster.cib.orders() {
        let Some(require_all) = &order.require_all else {
            continue;
        };

        // Pacemaker reads `require-all` only for clones and bundles (`lib/pacemaker/pcmk_sched_ordering.c`).
        let first = order.first.as_ref();
        let first = first.and_then(|first| cx.cluster.resource(first.as_str()));
        let has_instances = |first: &ClusterResource<'_>| {
            matches!(
                first.element,
                ResourceElement::Clone { .. } | ResourceElement::Bundle(_)
            )
        };
        if first.is_some_and(|first| !has_instances(first)) {
            continue;
        }

        let id = order.id();
        let message = format!(
            "`require-all` of the order constraint {} is deprecated since Pacemaker 2.0",
            quote_value(id)
        );
        let finding = Finding::new(
            Subject::new("rsc_order", id),
            require_all.name_span(),
            message,
        );
        cx.report(if require_all.get() == Ok(true) {
            let finding = finding.help("remove `require-all`: `true` is the default");
            finding.fix_by_removing_attribute(cx.cluster, require_all, Safety::Safe)
        } else {
            finding.help("set `clone-min` on the clone that starts first, and remove `require-all`")
        });
    }
}
