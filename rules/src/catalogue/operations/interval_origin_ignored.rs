//! `interval-origin-ignored`: the `interval-origin` of an operation has no effect

use cib_model::value::{Date, Duration, Scalar as _};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "interval-origin-ignored",
    area: Area::Operations,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "The `interval-origin` of an operation has no effect",
    why: "Pacemaker schedules the runs of an operation relative to its `interval-origin`. It ignores the value \
          if it is not an ISO 8601 date (`crm_verify` reports an error), if the operation does not recur, and \
          if there is also a `start-delay`, which takes precedence. The operation then runs at an arbitrary \
          time.",
    remedy: "Write a date such as `2026-01-31T02:00:00Z`, on an operation with an interval and \
             without a `start-delay`.",
    references: &[references::OPERATIONS],
    bad: &[
        Example::new(
            "An invalid date",
            r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <operations>
      <op id="db-backup" name="backup" interval="24h" interval-origin="«2 am»"/>
    </operations>
  </primitive>
</resources>
"#,
        ),
        Example::new(
            "An operation that does not recur",
            r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <operations>
      <op id="db-start" name="start" interval="0" interval-origin="«2026-01-31T02:00:00Z»"/>
    </operations>
  </primitive>
</resources>
"#,
        ),
    ],
    good: &[Example::new(
        "Every night",
        r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <operations>
      <op id="db-backup" name="backup" interval="24h" interval-origin="2026-01-31T02:00:00Z"/>
    </operations>
  </primitive>
</resources>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for (_, operation, origin) in cluster.operations_with("interval-origin") {
        let delay = cluster.operation_value(operation, "start-delay");
        // The schema already rejects `interval-origin` and `start-delay` together as attributes.
        let is_attribute = operation.interval_origin.is_some();
        let has_unreadable_interval = operation
            .interval
            .as_ref()
            .is_some_and(|interval| interval.get().is_err());
        let (why, help) = if Date::read(origin.text).is_err() {
            (
                "it is not a valid date",
                "write a date such as `2026-01-31T02:00:00Z`",
            )
        } else if operation.period() == Duration::ZERO && !has_unreadable_interval {
            (
                "the operation does not recur",
                "remove `interval-origin`, or set an `interval`",
            )
        } else if delay.is_some_and(|delay| !delay.conditional) && !is_attribute {
            (
                "`start-delay` takes precedence",
                "remove `interval-origin` or `start-delay`",
            )
        } else {
            continue;
        };
        let message = format!(
            "the `interval-origin` {} of the operation {} has no effect: {why}",
            quote_value(origin.text),
            quote_value(operation.action())
        );
        cx.report(Finding::for_operation(operation, origin.span, message).help(help));
    }
}
