//! `order-symmetrical-ignored`: `symmetrical` has no effect with `kind="Serialize"`

use cib_model::cluster::OrderKind;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "order-symmetrical-ignored",
    area: Area::Ordering,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "`symmetrical` has no effect with `kind=\"Serialize\"`",
    why: "`Serialize` only prevents the actions of the order constraint from running at the same time. It \
          does not order the opposite actions. Pacemaker therefore ignores `symmetrical`, and `crm_verify` \
          reports it.",
    remedy: "Remove `symmetrical`. If the resources have to stop in the opposite order, use \
          `kind=\"Mandatory\"` or `kind=\"Optional\"`. `cib-lint --fix` removes `symmetrical`, which is safe, \
          because it has no effect.",
    references: &[references::CONSTRAINTS],
    bad: &[Example::new(
        "`symmetrical` with `Serialize`",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="pacemaker" type="Dummy"/>
    <primitive id="web" class="ocf" provider="pacemaker" type="Dummy"/>
  </resources>
  <constraints>
    <rsc_order id="db-first" first="db" then="web" kind="Serialize" «symmetrical»="true"/>
  </constraints>
</configuration>
"#,
    )],
    good: &[Example::new(
        "`Serialize` alone",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="pacemaker" type="Dummy"/>
    <primitive id="web" class="ocf" provider="pacemaker" type="Dummy"/>
  </resources>
  <constraints>
    <rsc_order id="db-first" first="db" then="web" kind="Serialize"/>
  </constraints>
</configuration>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    has_fix: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    for order in cx.cluster.cib.orders() {
        let symmetrical = order.symmetrical.as_ref();
        let Some(symmetrical) = symmetrical.filter(|it| it.get() == Ok(true)) else {
            continue;
        };
        if order.binding() != OrderKind::Serialize {
            continue;
        }

        let id = order.id();
        let message = format!(
            "`symmetrical` of the order constraint {} has no effect with `kind=\"Serialize\"`",
            quote_value(id)
        );
        let subject = Subject::new("rsc_order", id);
        cx.report(
            Finding::new(subject, symmetrical.name_span(), message)
                .help("remove `symmetrical`, or choose another `kind`")
                .fix_by_removing_attribute(cx.cluster, symmetrical, Safety::Safe),
        );
    }
}
