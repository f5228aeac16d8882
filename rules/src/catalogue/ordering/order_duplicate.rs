//! `order-duplicate`: two order constraints order the same actions

use cib_model::change::Change;
use cib_model::cib::Attr;
use cib_model::cluster::{OrderKind, Ordering};
use foldhash::{HashMap, HashMapExt as _};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "order-duplicate",
    area: Area::Ordering,
    category: Category::Style,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "Two order constraints order the same actions",
    why: "Only one of the constraints has an effect, so a change to the other one does nothing. If their \
          kinds differ, the one with `kind=\"Mandatory\"` wins. pcs refuses to create such a constraint.",
    remedy: "Remove one of the constraints.",
    references: &[references::CONSTRAINTS],
    bad: &[Example::new(
        "The same order twice",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="pacemaker" type="Dummy"/>
    <primitive id="web" class="ocf" provider="pacemaker" type="Dummy"/>
  </resources>
  <constraints>
    <rsc_order id="db-first" first="db" then="web"/>
    <rsc_order id="«db-before-web»" first="db" then="web" kind="Mandatory"/>
  </constraints>
</configuration>
"#,
    )],
    good: &[Example::new(
        "Different actions",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="pacemaker" type="Dummy"/>
    <primitive id="web" class="ocf" provider="pacemaker" type="Dummy"/>
  </resources>
  <constraints>
    <rsc_order id="db-first" first="db" then="web" symmetrical="false"/>
    <rsc_order id="db-stops-first" first="db" then="web" first-action="stop" then-action="stop" symmetrical="false"/>
  </constraints>
</configuration>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    has_fix: true,
    reports_conflict: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    let mut known: HashMap<_, &Ordering<'_, '_>> = HashMap::new();
    let orders = cx.orders();
    for (_, orderings) in orders.iter() {
        let orderings = orderings.as_deref().unwrap_or_default();
        // A constraint that orders several pairs does not repeat one that orders a single pair.
        let mut written = orderings.iter().filter(|ordering| !ordering.is_inverse);
        let (Some(ordering), None) = (written.next(), written.next()) else {
            continue;
        };
        let Some((first, then)) = ordering.pair() else {
            continue;
        };

        let key = (
            (first.resource.id(), first.action),
            (then.resource.id(), then.action),
            orderings.len(),
        );
        match known.get(&key) {
            None => {
                known.insert(key, ordering);
            }
            Some(before) if is_weaker(before, ordering) => {
                cx.report(finding(before, ordering));
                known.insert(key, ordering);
            }
            Some(before) => cx.report(finding(ordering, before)),
        }
    }
}

/// Returns whether `other` is mandatory and `one` is not.
fn is_weaker(one: &Ordering<'_, '_>, other: &Ordering<'_, '_>) -> bool {
    one.kind != OrderKind::Mandatory && other.kind == OrderKind::Mandatory
}

fn finding(idle: &Ordering<'_, '_>, decides: &Ordering<'_, '_>) -> Finding {
    let name = |it: &Ordering<'_, '_>| quote_value(it.order.id());
    let place = |ordering: &Ordering<'_, '_>| {
        let id = ordering.order.id.as_ref();
        id.map_or(ordering.order.place.tag, Attr::span)
    };
    let message = if is_weaker(idle, decides) {
        format!(
            "the order constraint {} has no effect: {} orders the same actions and is mandatory",
            name(idle),
            name(decides)
        )
    } else {
        format!(
            "the order constraint {} repeats {}: only one of them has an effect",
            name(idle),
            name(decides)
        )
    };
    let id = idle.order.id();
    Finding::new(Subject::new("rsc_order", id), place(idle), message)
        .related(place(decides), "the other constraint")
        .help(format!("remove the constraint {}", name(idle)))
        .fix_by(Change::RemoveConstraint { id: id.to_owned() })
}
