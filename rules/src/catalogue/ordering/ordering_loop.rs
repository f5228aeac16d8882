//! `ordering-loop`: order constraints form a loop, and the resources wait for each other

use std::fmt::Write as _;

use cib_model::Span;
use cib_model::analysis::{self, OrderingCause, OrderingLoop, OrderingStep};
use cib_model::cib::Attr;
use cib_model::cluster::{ClusterResource, OrderAction};

use crate::prelude::*;

/// The maximum number of loop steps in a message.
const MAX_STEPS_SHOWN: usize = 4;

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

pub(crate) const TRAITS: Traits = Traits {
    reports_conflict: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    for found in analysis::ordering_loops(cx.cluster) {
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
        describe_loop(&found.steps)
    );
    let place = id.map_or(order.place.tag, Attr::span);

    let mut finding = Finding::new(Subject::new("rsc_order", name), place, message)
        .involves(found.steps.iter().map(|step| step.first.0.id()))
        .help("remove or reverse the order constraint that is wrong");
    for step in &found.steps {
        let text = describe_step(step);
        match cause_of_step(step) {
            (by, _) if by == place => finding = finding.label(text),
            (by, reason) => finding = finding.related(by, format!("{text}{reason}")),
        }
    }
    finding
}

/// Describes the loop for a message. A long loop is shortened to its first steps and the last one.
fn describe_loop(steps: &[OrderingStep<'_, '_>]) -> String {
    let mut text = String::new();
    for (at, step) in steps.iter().enumerate() {
        let left = steps.len() - at;
        if at + 1 >= MAX_STEPS_SHOWN && left > 1 {
            if at + 1 == MAX_STEPS_SHOWN {
                let _ = write!(text, ", {} more", left - 1);
            }
            continue;
        }
        let separator = if at == 0 { "" } else { ", " };
        let _ = write!(text, "{separator}{}", describe_step(step));
    }
    text
}

fn describe_step(step: &OrderingStep<'_, '_>) -> String {
    let (first, does) = step.first;
    let (then, waits) = step.then;
    if first.is(then) {
        return format!(
            "{} {} before it {}",
            quoted_id(first),
            does.verb(),
            waits.verb()
        );
    }
    if does == waits {
        return format!(
            "{} {} before {}",
            quoted_id(first),
            does.verb(),
            quoted_id(then)
        );
    }

    let then = describe_action(then, waits);
    format!("{} before {then}", describe_action(first, does))
}

fn describe_action(resource: &ClusterResource<'_>, action: OrderAction) -> String {
    format!("{} {}", quoted_id(resource), action.verb())
}

fn quoted_id(resource: &ClusterResource<'_>) -> String {
    quote_value(resource.id())
}

/// Returns the span that causes a step, and a suffix for its label if the cause is not evident there.
fn cause_of_step(step: &OrderingStep<'_, '_>) -> (Span, String) {
    match step.by {
        OrderingCause::Order(_, place) => (place, String::new()),
        OrderingCause::Group(group) => {
            (group.span(), format!(", in the group {}", quoted_id(group)))
        }
        OrderingCause::Member => (
            step.then.0.span(),
            ", because one contains the other".to_owned(),
        ),
        OrderingCause::Itself => (step.first.0.span(), String::new()),
    }
}
