//! `order-action-impossible`: an order constraint needs the promotion of a resource that is not promotable

use cib_model::cib::Order;
use cib_model::cluster::{OrderAction, OrderKind, OrderedAction};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "order-action-impossible",
    area: Area::Ordering,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "An order constraint needs the promotion of a resource that is not promotable",
    why: "Only instances of promotable clones, and bundles with `promoted-max`, are promoted and demoted. A \
          resource that waits for the promotion of any other resource never starts. Other order constraints \
          with such an action have no effect. Neither the schema nor `crm_verify` reports this.",
    remedy: "Make the resource a promotable clone, name the clone instead of a resource in it, or order the \
          start.",
    references: &[references::CONSTRAINTS, references::CLONES],
    bad: &[Example::new(
        "`web` waits for a promotion that never happens",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="pacemaker" type="Dummy"/>
    <primitive id="web" class="ocf" provider="pacemaker" type="Dummy"/>
  </resources>
  <constraints>
    <rsc_order id="db-first" first="db" first-action="«promote»" then="web" then-action="start"/>
  </constraints>
</configuration>
"#,
    )],
    good: &[Example::new(
        "A promotable clone",
        r#"<configuration>
  <resources>
    <clone id="db">
      <meta_attributes id="db-meta">
        <nvpair id="db-promotable" name="promotable" value="true"/>
      </meta_attributes>
      <primitive id="db-server" class="ocf" provider="pacemaker" type="Stateful"/>
    </clone>
    <primitive id="web" class="ocf" provider="pacemaker" type="Dummy"/>
  </resources>
  <constraints>
    <rsc_order id="db-first" first="db" first-action="promote" then="web" then-action="start"/>
  </constraints>
</configuration>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    for (order, orderings) in cx.orders().iter() {
        let Some(orderings) = orderings else {
            continue;
        };

        let written = orderings.iter().filter(|ordering| !ordering.is_inverse);
        let cluster = cx.cluster;
        let never = |ordered: &&OrderedAction<'_, '_>| {
            ordered.action.needs_promotion()
                && cluster.is_intentionally_unpromotable(ordered.resource)
        };
        // One finding for each order constraint, however many resources it names.
        let found = written.clone().find_map(|ordering| {
            let first = ordering.first.iter().find(never).copied();
            let blocked = first
                .filter(|first| first.action.is_upward())
                .and_then(|_| {
                    let then = ordering
                        .then
                        .iter()
                        .find(|it| it.action.is_upward() && !never(it))?;
                    (ordering.kind == OrderKind::Mandatory).then_some(*then)
                });
            let never = first.or_else(|| ordering.then.iter().find(never).copied())?;
            Some((never, blocked))
        });
        if let Some((never, blocked)) = found {
            cx.report(finding(order, never, blocked));
        }
    }
}

fn finding(
    order: &Order<'_>,
    never: OrderedAction<'_, '_>,
    blocked: Option<OrderedAction<'_, '_>>,
) -> Finding {
    let id = order.id();
    let verb = never.action.verb();
    let name = quote_value(never.resource.id());
    let effect = match blocked {
        Some(then) => {
            let never = match then.action {
                OrderAction::Promote => "is never promoted",
                _ => "never starts",
            };
            format!("{} {never}", quote_value(then.resource.id()))
        }
        None => "it has no effect".to_owned(),
    };
    let what = if blocked.is_some() {
        "waits until"
    } else {
        "applies when"
    };
    let message = format!(
        "the order constraint {} {what} {name} {verb}, but {name} is not promotable: {effect}",
        quote_value(id)
    );
    Finding::new(Subject::new("rsc_order", id), never.said, message).involves(blocked.map(|then| then.resource.id()))
        .related(never.resource.span(), "not promotable")
        .help(if never.said == never.named {
            format!(
                "set `then-action` for {name}, for example to `start`: its default is the `first-action`"
            )
        } else {
            format!("order the `start` or `stop` of {name} instead, or make it a promotable clone")
        })
}
