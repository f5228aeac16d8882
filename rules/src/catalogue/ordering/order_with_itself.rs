//! `order-with-itself`: an order constraint puts a resource before itself

use cib_model::Span;
use cib_model::cluster::Ordering;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "order-with-itself",
    area: Area::Ordering,
    category: Category::Availability,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "An order constraint puts a resource before itself",
    why: "The scheduler crashes: as soon as a node is online, it fails an assertion and ends with SIGABRT \
          (tried with 2.1.5 and 3.0.2). The controller restarts it, and it crashes again. The cluster no \
          longer recovers, moves or fences anything. `crm_verify` does not report this while no node is \
          online.",
    remedy: "Name each resource only once, or remove the order constraint.",
    references: &[references::CONSTRAINTS],
    bad: &[Example::new(
        "`first` and `then` name the same resource",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="pacemaker" type="Dummy"/>
  </resources>
  <constraints>
    <rsc_order id="db-first" first="db" then="«db»"/>
  </constraints>
</configuration>
"#,
    )],
    good: &[Example::new(
        "Two resources",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="pacemaker" type="Dummy"/>
    <primitive id="web" class="ocf" provider="pacemaker" type="Dummy"/>
  </resources>
  <constraints>
    <rsc_order id="db-first" first="db" then="web"/>
  </constraints>
</configuration>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let orders = cx.orders();
    let permanent = orders.iter().filter(|(order, _)| order.lifetime.is_none());
    let orderings = permanent.flat_map(|(_, orderings)| orderings.iter().flatten());
    // Report only the written ordering, not its implied inverse.
    let mut told: Vec<Span> = Vec::new();
    for ordering in orderings.filter(|ordering| !ordering.is_inverse) {
        let Some((first, then)) = ordering.with_itself() else {
            continue;
        };

        let name = quote_value(then.resource.id());
        let message = format!(
            "the order constraint {} puts {name} before itself: the scheduler crashes",
            quote_value(order_id(ordering))
        );
        if told.last() == Some(&then.named) {
            continue;
        }

        told.push(then.named);
        let mut finding = Finding::new(
            Subject::new("rsc_order", order_id(ordering)),
            then.named,
            message,
        )
        .help(format!(
            "name {name} only once, or remove {}",
            quote_value(order_id(ordering))
        ));
        if first.named != then.named {
            finding = finding.related(first.named, format!("{name} comes first here"));
        }
        cx.report(finding);
    }
}

fn order_id<'c>(ordering: &Ordering<'_, 'c>) -> &'c str {
    ordering.order.id()
}
