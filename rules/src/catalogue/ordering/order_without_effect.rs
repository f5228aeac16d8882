//! `order-without-effect`: an order constraint with a single set has no effect

use cib_model::cib::Attr;
use cib_model::cluster::ConstraintTarget;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "order-without-effect",
    area: Area::Ordering,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "An order constraint with a single set has no effect",
    why: "A set with `sequential=\"false\"` does not order its own members: they only start before the next \
          set or after the previous one. If there is no other set, or if the only set has a single member, \
          the order constraint has no effect, and all resources start at the same time.",
    remedy: "Add another set, remove `sequential=\"false\"`, or remove the order constraint.",
    references: &[references::CONSTRAINTS],
    bad: &[Example::new(
        "The only set has `sequential=\"false\"`",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="pacemaker" type="Dummy"/>
    <primitive id="web" class="ocf" provider="pacemaker" type="Dummy"/>
  </resources>
  <constraints>
    <rsc_order id="«both»">
      <resource_set id="both-1" sequential="false">
        <resource_ref id="db"/>
        <resource_ref id="web"/>
      </resource_set>
    </rsc_order>
  </constraints>
</configuration>
"#,
    )],
    good: &[Example::new(
        "The members start one after another",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="pacemaker" type="Dummy"/>
    <primitive id="web" class="ocf" provider="pacemaker" type="Dummy"/>
  </resources>
  <constraints>
    <rsc_order id="both">
      <resource_set id="both-1">
        <resource_ref id="db"/>
        <resource_ref id="web"/>
      </resource_set>
    </rsc_order>
  </constraints>
</configuration>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for (order, orderings) in cx.orders().iter() {
        let [set] = &order.resource_sets[..] else {
            continue;
        };
        // An order constraint with unknown names or actions may have an effect.
        if !orderings.as_ref().is_some_and(Vec::is_empty) {
            continue;
        }

        let set = cluster.resource_set(set);
        let names = set.references.iter().filter_map(|it| it.id.as_ref());
        let known: Vec<_> = names
            .map(|name| cluster.resolve_constraint_target(name.as_str()))
            .collect();
        let is_single = matches!(known[..], [Some(ConstraintTarget::Resource(_))]);
        let is_parallel = set
            .sequential
            .as_ref()
            .is_some_and(|it| it.get() != Ok(true));
        let id = order.id.as_ref();
        let name = id.map_or("", Attr::as_str);
        let (why, help) = if is_single {
            (
                "its only set has one member",
                format!(
                    "add another resource to the set, or remove {}",
                    quote_value(name)
                ),
            )
        } else if known.len() > 1 && is_parallel {
            (
                "its only set has `sequential=\"false\"`",
                "add another set, or remove `sequential=false`".to_owned(),
            )
        } else {
            continue;
        };

        let message = format!(
            "the order constraint {} has no effect: {why}",
            quote_value(name)
        );
        let span = id.map_or(order.place.tag, Attr::span);
        let mut finding = Finding::new(Subject::new("rsc_order", name), span, message).help(help);
        if let Some(sequential) = set.sequential.as_ref().filter(|_| !is_single) {
            finding = finding.related(sequential.span(), "the members start in any order");
        }
        cx.report(finding);
    }
}
