//! `order-redundant`: an order constraint is redundant

use cib_model::Cluster;
use cib_model::change::Change;
use cib_model::cib::Attr;
use cib_model::cluster::{OrderAction, OrderedAction, Ordering};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "order-redundant",
    area: Area::Ordering,
    category: Category::Style,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "An order constraint is redundant",
    why: "A group already starts its members in the listed order, and stops them in reverse. A resource \
          always stops before it starts again, and starts before it is promoted. An order constraint that \
          repeats this has no effect. If an administrator later rearranges the group, it causes a loop \
          (`ordering-loop`). pcs refuses order constraints between members of a group.",
    remedy: "Remove the order constraint.",
    references: &[references::CONSTRAINTS, references::CLONES],
    bad: &[Example::new(
        "Two members of a group",
        r#"<configuration>
  <resources>
    <group id="shop">
      <primitive id="ip" class="ocf" provider="pacemaker" type="Dummy"/>
      <primitive id="web" class="ocf" provider="pacemaker" type="Dummy"/>
    </group>
  </resources>
  <constraints>
    <rsc_order id="«ip-first»" first="ip" then="web"/>
  </constraints>
</configuration>
"#,
    )],
    good: &[Example::new(
        "Two resources outside a group",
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

pub(crate) const TRAITS: Traits = Traits {
    reports_conflict: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for (order, orderings) in cx.orders().iter() {
        let orderings = orderings.as_deref().unwrap_or_default();
        let reasons: Option<Vec<_>> = orderings
            .iter()
            .filter(|ordering| !ordering.is_inverse)
            .map(|ordering| redundancy_reason(cluster, ordering))
            .collect();
        let Some((reason, place)) = reasons.and_then(|reasons| reasons.into_iter().next()) else {
            continue;
        };

        let id = order.id.as_ref();
        let name = id.map_or("", Attr::as_str);
        let message = format!(
            "the order constraint {} is redundant: {reason}",
            quote_value(name)
        );
        let span = id.map_or(order.place.tag, Attr::span);
        cx.report(
            Finding::new(Subject::new("rsc_order", name), span, message)
                .related(place, "this already defines the order")
                .help(format!("remove the constraint {}", quote_value(name)))
                .change(Change::RemoveConstraint {
                    id: name.to_owned(),
                }),
        );
    }
}

/// Returns why the ordering is redundant, and the span of the element that already implies it.
fn redundancy_reason(
    cluster: &Cluster<'_>,
    ordering: &Ordering<'_, '_>,
) -> Option<(String, cib_model::Span)> {
    use OrderAction::{Demote, Promote, Start, Stop};
    let (first, then) = ordering.pair()?;
    let name = |it: OrderedAction<'_, '_>| quote_value(it.resource.id());
    if first.resource.is(then.resource) {
        let natural = matches!(
            (first.action, then.action),
            (Demote, Stop | Start | Promote) | (Stop, Start | Promote) | (Start, Promote)
        );
        let does = first.action.verb();
        let waits = then.action.verb();
        let reason = format!("{} always {does} before it {waits}", name(first));
        return natural.then(|| (reason, first.resource.span()));
    }

    let group = cluster.group_order(first.resource, then.resource)?;
    let follows = matches!((first.action, then.action), (Start, Start));
    let reason = format!(
        "the group {} already starts {} before {}",
        quote_value(group.id()),
        name(first),
        name(then)
    );
    follows.then(|| (reason, group.span()))
}
