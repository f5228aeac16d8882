//! `order-require-all-ignored`: `require-all` of an order constraint has no effect, or an unexpected one

use cib_model::cib::{Order, ResourceSet};
use cib_model::cluster::ResourceElement;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "order-require-all-ignored",
    area: Area::Ordering,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "`require-all` of an order constraint has no effect, or an unexpected one",
    why: "With `require-all=\"false\"`, the next resource set starts as soon as one member of this set has \
          started. In the last set it has no effect. The documentation does not allow it for a set whose \
          members start one after another: they still wait for each other, but the next set starts after \
          the first of them. In an order constraint without sets, it applies only to the instances of a \
          clone.",
    remedy: "Set `require-all` on the set that the next set waits for, together with `sequential=\"false\"`, \
          or remove it.",
    references: &[references::CONSTRAINTS],
    bad: &[Example::new(
        "`db` is not a clone",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="pacemaker" type="Dummy"/>
    <primitive id="web" class="ocf" provider="pacemaker" type="Dummy"/>
  </resources>
  <constraints>
    <rsc_order id="db-first" first="db" then="web" «require-all»="false"/>
  </constraints>
</configuration>
"#,
    )],
    good: &[Example::new(
        "One instance of the clone is enough",
        r#"<configuration>
  <resources>
    <clone id="db">
      <primitive id="db-server" class="ocf" provider="pacemaker" type="Dummy"/>
    </clone>
    <primitive id="web" class="ocf" provider="pacemaker" type="Dummy"/>
  </resources>
  <constraints>
    <rsc_order id="db-first" first="db" then="web" require-all="false"/>
  </constraints>
</configuration>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    for order in cx.cluster.cib.orders() {
        if let Some(finding) = check_order(cx, order) {
            cx.report(finding);
        }
        for (at, set) in order.resource_sets.iter().enumerate() {
            let is_last = at + 1 == order.resource_sets.len();
            // A set that is only a reference is reported at its definition.
            if set.id_ref.is_none()
                && let Some(finding) = check_set(order, set, is_last)
            {
                cx.report(finding);
            }
        }
    }
}

fn check_order(cx: &Context<'_>, order: &Order<'_>) -> Option<Finding> {
    let require_all = order
        .require_all
        .as_ref()
        .filter(|it| it.get() == Ok(false))?;
    let first = order.first.as_ref()?;
    let resource = cx.cluster.resource(first.as_str())?;
    let is_counted = matches!(
        resource.element,
        ResourceElement::Clone { .. } | ResourceElement::Bundle(_)
    );
    if is_counted || cx.cluster.is_instance(resource) {
        return None;
    }

    let id = order.id();
    let message = format!(
        "`require-all` of the order constraint {} has no effect: {} is not a clone",
        quote_value(id),
        quote_value(first.as_str())
    );
    let subject = Subject::new("rsc_order", id);
    Some(Finding::new(subject, require_all.name_span(), message).help("remove `require-all`"))
}

fn check_set(order: &Order<'_>, set: &ResourceSet<'_>, is_last: bool) -> Option<Finding> {
    let require_all = set
        .require_all
        .as_ref()
        .filter(|it| it.get() == Ok(false))?;
    let is_sequential = set
        .sequential
        .as_ref()
        .is_none_or(|it| it.get() == Ok(true));
    let (why, help) = if is_last {
        (
            "has no effect: no other set follows",
            "move `require-all` to the set that the next one waits for",
        )
    } else if is_sequential && set.references.len() > 1 {
        (
            "is not allowed if the members start one after another",
            "also set `sequential=false`",
        )
    } else {
        return None;
    };
    let id = order.id();
    let name = set.id();
    let message = format!(
        "`require-all` of the resource set {} {why}",
        quote_value(name)
    );
    let subject = Subject::new("rsc_order", id);
    Some(Finding::new(subject, require_all.name_span(), message).help(help))
}
