//! `ordering-loop`: order constraints form a loop, and the resources wait for each other

use std::fmt::Write as _;

use cib_model::Span;
use cib_model::cib::Attr;
use cib_model::cluster::{ClusterResource, OrderAction, OrderingCause, OrderingLoop, OrderingStep};
use cib_model::text::quote_value;

use crate::context::Context;
use crate::finding::{Finding, Subject};
use crate::references;
use crate::rule::{Area, Category, Example, Rule};
use crate::severity::Severity;

/// How many steps a message shows at most.
const TOLD: usize = 4;

pub(crate) const RULE: Rule = Rule {
    id: "ordering-loop",
    area: Area::Ordering,
    category: Category::Availability,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "Order constraints form a loop, and the resources wait for each other",
    why: "Each action in the loop waits for another one, so none of them ever runs. Resources do not start, \
          stop or recover, and the cluster waits until the transition times out. `crm_simulate` calls the \
          transition invalid; `crm_verify` does not report it. Constraints with `kind=\"Optional\"` or \
          `kind=\"Serialize\"` take part if all actions are due at the same time, for example when the \
          cluster starts. So does the order in which a group starts its members.",
    remedy: "Remove or reverse the order constraint that is wrong.",
    references: &[references::CONSTRAINTS, references::CLONES],
    bad: &[Example::new(
        "Two opposite order constraints",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="pacemaker" type="Dummy"/>
    <primitive id="web" class="ocf" provider="pacemaker" type="Dummy"/>
  </resources>
  <constraints>
    <rsc_order id="db-first" first="db" then="web"/>
    <rsc_order id="«web-first»" first="web" then="db"/>
  </constraints>
</configuration>
"#,
    )],
    good: &[Example::new(
        "Three resources in one order",
        r#"<configuration>
  <resources>
    <primitive id="ip" class="ocf" provider="pacemaker" type="Dummy"/>
    <primitive id="db" class="ocf" provider="pacemaker" type="Dummy"/>
    <primitive id="web" class="ocf" provider="pacemaker" type="Dummy"/>
  </resources>
  <constraints>
    <rsc_order id="ip-first" first="ip" then="db"/>
    <rsc_order id="db-first" first="db" then="web"/>
    <rsc_order id="ip-before-web" first="ip" then="web" kind="Optional"/>
  </constraints>
</configuration>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    for found in cx.cluster.ordering_loops() {
        cx.report(finding(&found));
    }
}

fn finding(found: &OrderingLoop<'_, '_>) -> Finding {
    let order = found.closed_by;
    let id = order.id.as_ref();
    let name = id.map_or("", Attr::as_str);
    let message = format!(
        "the order constraint {} closes a loop: {}",
        quote_value(name),
        way(&found.steps)
    );
    let place = id.map_or(order.place.tag, Attr::span);
    let mut finding = Finding::new(Subject::new("rsc_order", name), place, message)
        .help("remove or reverse the order constraint that is wrong");
    for step in &found.steps {
        let text = told(step);
        match place_of(step) {
            (by, _) if by == place => finding = finding.label(text),
            (by, reason) => finding = finding.related(by, format!("{text}{reason}")),
        }
    }
    finding
}

/// The loop as text: the first steps and the last.
fn way(steps: &[OrderingStep<'_, '_>]) -> String {
    let mut text = String::new();
    for (at, step) in steps.iter().enumerate() {
        let left = steps.len() - at;
        if at + 1 >= TOLD && left > 1 {
            if at + 1 == TOLD {
                let _ = write!(text, ", {} more", left - 1);
            }
            continue;
        }
        let separator = if at == 0 { "" } else { ", " };
        let _ = write!(text, "{separator}{}", told(step));
    }
    text
}

fn told(step: &OrderingStep<'_, '_>) -> String {
    let (first, does) = step.first;
    let (then, waits) = step.then;
    if first.is(then) {
        return format!("{} {} before it {}", name(first), does.verb(), waits.verb());
    }
    if does == waits {
        return format!("{} {} before {}", name(first), does.verb(), name(then));
    }
    let then = done_by(then, waits);
    format!("{} before {then}", done_by(first, does))
}

fn done_by(resource: &ClusterResource<'_>, action: OrderAction) -> String {
    format!("{} {}", name(resource), action.verb())
}

fn name(resource: &ClusterResource<'_>) -> String {
    quote_value(resource.id())
}

/// The place that causes a step, and the reason if the place does not show it.
fn place_of(step: &OrderingStep<'_, '_>) -> (Span, String) {
    match step.by {
        OrderingCause::Order(_, place) => (place, String::new()),
        OrderingCause::Group(group) => (group.span(), format!(", in the group {}", name(group))),
        OrderingCause::Member => (
            step.then.0.span(),
            ", because one contains the other".to_owned(),
        ),
        OrderingCause::Itself => (step.first.0.span(), String::new()),
    }
}
