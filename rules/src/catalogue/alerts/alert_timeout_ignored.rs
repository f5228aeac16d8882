//! `alert-timeout-ignored`: the timeout of an alert is invalid: Pacemaker uses 30 seconds

use cib_model::cib::AttributeSet;
use cib_model::value::{Duration, Scalar as _};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "alert-timeout-ignored",
    area: Area::Alerts,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "The timeout of an alert is invalid: Pacemaker uses 30 seconds",
    why: "If the `timeout` of an alert is invalid or zero, Pacemaker uses the default of 30 seconds. It \
          stops a program that takes longer, even if the program needs the time.",
    remedy: "Write a time with its unit, for example `15s`.",
    references: &[references::ALERTS],
    bad: &[
        Example::new(
            "A value that is not a time",
            r#"<alerts>
  <alert id="mail" path="/usr/local/sbin/alert.sh">
    <meta_attributes id="m"><nvpair id="t" name="timeout" value="«never»"/></meta_attributes>
  </alert>
</alerts>
"#,
        ),
        Example::new(
            "A timeout of 0 for a recipient",
            r#"<alerts>
  <alert id="mail" path="/usr/local/sbin/alert.sh">
    <recipient id="r" value="x">
      <meta_attributes id="m"><nvpair id="t" name="timeout" value="«0»"/></meta_attributes>
    </recipient>
  </alert>
</alerts>
"#,
        ),
    ],
    good: &[Example::new(
        "A valid timeout",
        r#"<alerts>
  <alert id="mail" path="/usr/local/sbin/alert.sh">
    <meta_attributes id="m"><nvpair id="t" name="timeout" value="15s"/></meta_attributes>
  </alert>
</alerts>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    for alert in cx.cluster.cib.alerts() {
        for set in alert.meta_sets() {
            cx.report_if(check_timeout(set, alert.id()));
        }
    }
}

fn check_timeout(set: &AttributeSet<'_>, alert: &str) -> Option<Finding> {
    let value = set.pair("timeout")?.value.as_ref()?;
    if Duration::read(value.as_str()).is_ok_and(|timeout| timeout > Duration::ZERO) {
        return None;
    }
    let message = format!(
        "the timeout {} of the alert {} is invalid: Pacemaker uses 30 seconds",
        quote_value(value.as_str()),
        quote_value(alert)
    );
    let place = value.visible_span();
    Some(
        Finding::new(Subject::new("alert", alert), place, message)
            .help("write a time with its unit, for example `15s`"),
    )
}
