//! `stop-waits-for-start`: an order constraint makes a stop or demotion wait for a start

use cib_model::cluster::{OrderKind, OrderedAction, Ordering};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "stop-waits-for-start",
    area: Area::Ordering,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "An order constraint makes a stop or demotion wait for a start",
    why: "If nothing is due to start, for example when the cluster or a node shuts down, the stop waits for \
          a start that never happens. It times out, together with all actions that wait for it (tried with \
          `crm_simulate`). With `symmetrical`, the opposite applies too: a stop waits for the other start. \
          With `kind=\"Optional\"`, the constraint applies only if both actions are due.",
    remedy: "Use `kind=\"Optional\"` with `symmetrical=\"false\"`, or order the starts.",
    references: &[references::CONSTRAINTS],
    bad: &[Example::new(
        "Start, then stop",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="pacemaker" type="Dummy"/>
    <primitive id="web" class="ocf" provider="pacemaker" type="Dummy"/>
  </resources>
  <constraints>
    <rsc_order id="db-first" first="db" first-action="start" then="web" then-action="«stop»"/>
  </constraints>
</configuration>
"#,
    )],
    good: &[Example::new(
        "The order applies only if both actions are due",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="pacemaker" type="Dummy"/>
    <primitive id="web" class="ocf" provider="pacemaker" type="Dummy"/>
  </resources>
  <constraints>
    <rsc_order id="db-first" first="db" first-action="start" then="web" then-action="stop" kind="Optional" symmetrical="false"/>
  </constraints>
</configuration>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    for (order, orderings) in cx.orders().iter() {
        let orderings = orderings.as_deref().unwrap_or_default();
        let Some((first, then)) = orderings.iter().find_map(stop_after_start) else {
            continue;
        };

        let id = order.id();
        let does = |ordered: OrderedAction<'_, '_>| {
            format!(
                "{} {}",
                quote_value(ordered.resource.id()),
                ordered.action.verb()
            )
        };
        let message = format!(
            "the order constraint {} can block a shutdown: {} only after {}",
            quote_value(id),
            does(then),
            does(first)
        );
        cx.report(
            Finding::new(Subject::new("rsc_order", id), then.said, message)
                .help("use the kind `Optional` with `symmetrical=false`, or order the starts"),
        );
    }
}

/// Returns both actions if the ordering makes a stop or demotion wait for a start or promotion.
fn stop_after_start<'v, 'c>(
    ordering: &Ordering<'v, 'c>,
) -> Option<(OrderedAction<'v, 'c>, OrderedAction<'v, 'c>)> {
    let counts = ordering.kind != OrderKind::Optional && !ordering.is_inverse;
    let first = ordering.first.iter().find(|it| it.action.is_upward());
    let then = ordering.then.iter().find(|it| !it.action.is_upward());
    counts.then_some((*first?, *then?))
}
