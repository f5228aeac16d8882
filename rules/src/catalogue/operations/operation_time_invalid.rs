//! `operation-time-invalid`: a time that Pacemaker cannot parse

use cib_model::cib::Operation;
use cib_model::cluster::OperationValue;
use cib_model::value::{Duration, Scalar as _, Timeout};
use cib_model::{Cluster, Span};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "operation-time-invalid",
    area: Area::Operations,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "The interval, timeout or delay of an operation is invalid",
    why: "Pacemaker accepts a number of seconds, or a number with `ms`, `us`, `s`, `m`, `min` or \
          `h`, but no days. An `interval` may also be an ISO 8601 duration such as `PT10M`; a \
          `timeout` or `start-delay` may not. Pacemaker ignores any other value, and \
          negative times: the interval becomes 0, and a monitor does not recur; the timeout \
          becomes the default of 20s; and there is no delay. A timeout of 0 means no limit or the \
          default, depending on the release.",
    remedy: "Write a number with a unit, such as `30s` or `5min`.",
    references: &[references::OPERATIONS],
    bad: &[
        Example::new(
            "An interval in days",
            r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <operations>
      <op id="db-monitor" name="monitor" interval="«1d»"/>
    </operations>
  </primitive>
</resources>
"#,
        ),
        Example::new(
            "A timeout with an invalid unit",
            r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <operations>
      <op id="db-start" name="start" interval="0" timeout="«300x»"/>
    </operations>
  </primitive>
</resources>
"#,
        ),
    ],
    good: &[Example::new(
        "Times with units",
        r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <operations>
      <op id="db-monitor" name="monitor" interval="1min" timeout="30s" start-delay="500ms"/>
    </operations>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    is_about_timeout: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for (_, operation) in cluster.operations_where(&|_, it| !findings(cluster, it).is_empty()) {
        for finding in findings(cluster, operation) {
            cx.report(finding);
        }
    }

    for name in TIME_OPTIONS {
        let value = cluster.operation_default(name);
        let of = || "the operation defaults".to_owned();
        if let Some((span, message)) = value.and_then(|value| time_problem(name, value, of)) {
            let subject = Subject::new("op_defaults", name);
            cx.report(
                Finding::new(subject, span, message)
                    .corrected_by(span, "1h")
                    .help(HELP),
            );
        }
    }
}

fn findings<'c>(cluster: &Cluster<'c>, operation: &'c Operation<'c>) -> Vec<Finding> {
    let mut found = Vec::new();
    let interval = operation.interval.as_ref();
    if let Some(interval) = interval.filter(|interval| interval.get().is_err()) {
        let then = match operation.action() {
            "monitor" => "it becomes 0, and the monitor does not recur",
            _ => "it becomes 0",
        };
        let message = format!(
            "the interval {} of {} is invalid: {then}",
            quote_value(interval.as_str()),
            quote_value(operation.id())
        );
        found.push(
            Finding::for_operation(operation, interval.span(), message)
                .corrected_by(interval.span(), "61s")
                .help(HELP),
        );
    }

    for name in TIME_OPTIONS {
        let value = cluster.operation_value(operation, name);
        let of = || quote_value(operation.id());
        if let Some((span, message)) = value.and_then(|value| time_problem(name, value, of)) {
            found.push(
                Finding::for_operation(operation, span, message)
                    .corrected_by(span, "1h")
                    .help(HELP),
            );
        }
    }
    found
}

const TIME_OPTIONS: [&str; 2] = ["timeout", "start-delay"];
const HELP: &str = "write a number with a unit, such as `30s` or `5min`";

fn time_problem(
    name: &str,
    value: OperationValue<'_>,
    of: impl FnOnce() -> String,
) -> Option<(Span, String)> {
    let time = Timeout::read(value.text);
    let is_none = name == "timeout" && time == Ok(Duration::ZERO);
    if time.is_ok() && !is_none {
        return None;
    }

    let then = match name {
        // Tested with `crm_simulate`: 2.1.5 passes 0 through, and later releases use the default.
        "timeout" if is_none => "depending on the release, it means no limit or the default of 20s",
        "timeout" => "the default of 20s applies",
        _ => "there is no delay",
    };
    let text = quote_value(value.text);
    let of = of();
    Some((
        value.span,
        format!("the {name} {text} of {of} is invalid: {then}"),
    ))
}
