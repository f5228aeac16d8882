//! `time-in-milliseconds`: a timeout or interval was probably meant in milliseconds

use cib_model::cib::Operation;
use cib_model::{Cluster, Span};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "time-in-milliseconds",
    area: Area::Operations,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A timeout or interval was probably meant in milliseconds",
    why: "Pacemaker's logs and status section show times in milliseconds, but in the configuration a number \
          without a unit is seconds. A timeout of `60000` is more than 16 hours: an action that hangs blocks the \
          recovery for that long.",
    remedy: "Write the time with a unit, such as `60s`.",
    references: &[references::OPERATIONS],
    bad: &[Example::new(
        "A timeout of more than 16 hours",
        r#"<resources>
  <primitive id="db" class="systemd" type="postgresql">
    <operations>
      <op id="db-monitor" name="monitor" interval="10s" timeout="«60000»"/>
    </operations>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "A timeout with a unit",
        r#"<resources>
  <primitive id="db" class="systemd" type="postgresql">
    <operations>
      <op id="db-monitor" name="monitor" interval="10s" timeout="60s"/>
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

/// The cluster options that delay a recovery.
const OPTIONS: [&str; 5] = [
    "stonith-timeout",
    "stonith-watchdog-timeout",
    "priority-fencing-delay",
    "cluster-delay",
    "dc-deadtime",
];
/// The smallest suspicious number. A start or stop can take 3000 seconds, but not ten thousand.
const SUSPICIOUS: u64 = 10_000;
/// The smallest suspicious number for monitors and cluster options, which are much shorter.
const SUSPICIOUS_IF_SHORT: u64 = 2_000;
const HOUR: u64 = 3600;

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for (_, operation) in cluster.operations_where(&|_, it| !findings(cluster, it).is_empty()) {
        for finding in findings(cluster, operation) {
            cx.report(finding);
        }
    }

    if let Some(value) = cluster.operation_default("timeout") {
        let what = || {
            (
                Subject::new("op_defaults", "timeout"),
                "the default timeout".to_owned(),
            )
        };
        cx.report_if(finding(value.text, value.span, SUSPICIOUS, what));
    }

    for setting in OPTIONS.iter().filter_map(|name| cluster.option(name)) {
        let what = || {
            (
                Subject::new("option", setting.name),
                quote_value(setting.name),
            )
        };
        cx.report_if(finding(
            setting.value.as_str(),
            setting.value.span(),
            SUSPICIOUS_IF_SHORT,
            what,
        ));
    }
}

fn findings<'c>(cluster: &Cluster<'c>, operation: &'c Operation<'c>) -> Vec<Finding> {
    let minimum = if operation.action() == "monitor" {
        SUSPICIOUS_IF_SHORT
    } else {
        SUSPICIOUS
    };
    let interval = operation
        .interval
        .as_ref()
        .map(|it| ("interval", it.as_str(), it.span()));
    let options = ["timeout", "start-delay"].into_iter().filter_map(|name| {
        let value = cluster.operation_value(operation, name)?;
        Some((name, value.text, value.span))
    });
    let found = interval
        .into_iter()
        .chain(options)
        .filter_map(|(name, text, span)| {
            let what = || {
                (
                    Subject::new("op", operation.id()),
                    format!("the {name} of {}", quote_value(operation.id())),
                )
            };
            finding(text, span, minimum, what)
        });
    found.collect()
}

/// Returns a finding if the text is a large number of whole thousands, and not a whole number of hours within a day.
/// `what` returns the subject and its description.
fn finding(
    text: &str,
    span: Span,
    minimum: u64,
    what: impl FnOnce() -> (Subject, String),
) -> Option<Finding> {
    let seconds: u64 = text.parse().ok()?;
    let is_hours = seconds.is_multiple_of(HOUR) && seconds <= 24 * HOUR;
    if seconds < minimum || !seconds.is_multiple_of(1000) || is_hours {
        return None;
    }

    let (subject, what) = what();
    let length = match seconds / HOUR {
        0 | 1 => format!("{} minutes", seconds / 60),
        hours => format!("{hours} hours"),
    };
    let message =
        format!("{what} is `{seconds}`: Pacemaker reads it as seconds, which is about {length}");
    let meant = format!("{}s", seconds / 1000);
    let help = format!("write `{meant}` if milliseconds were meant");
    Some(
        Finding::new(subject, span, message)
            .help(help)
            .corrected_by(span, meant),
    )
}
