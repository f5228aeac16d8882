//! `alert-timestamp-empty`: the `timestamp-format` of an alert contains no time

use cib_model::cib::AttributeSet;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "alert-timestamp-empty",
    area: Area::Alerts,
    category: Category::Correctness,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "The `timestamp-format` of an alert contains no time",
    why: "Pacemaker passes the time of an event to the program in `CRM_alert_timestamp`, in the format of \
          `timestamp-format`. If the format contains no `%`, this text is the same for every event; if the \
          format is empty, so is the text.",
    remedy: "Write a format as for `date(1)`, such as `%Y-%m-%d %H:%M:%S`, or remove `timestamp-format`.",
    references: &[references::ALERTS],
    bad: &[
        Example::new(
            "No percent sign",
            r#"<alerts>
  <alert id="mail" path="/usr/local/sbin/alert.sh">
    <meta_attributes id="m"><nvpair id="t" name="timestamp-format" value="«H:M:S»"/></meta_attributes>
  </alert>
</alerts>
"#,
        ),
        Example::new(
            "An empty format",
            r#"<alerts>
  <alert id="mail" path="/usr/local/sbin/alert.sh">
    <meta_attributes id="m"><nvpair id="t" name="timestamp-format" «value»=""/></meta_attributes>
  </alert>
</alerts>
"#,
        ),
    ],
    good: &[Example::new(
        "A valid format",
        r#"<alerts>
  <alert id="mail" path="/usr/local/sbin/alert.sh">
    <meta_attributes id="m"><nvpair id="t" name="timestamp-format" value="%H:%M:%S.%03N"/></meta_attributes>
  </alert>
</alerts>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    for alert in cx.cluster.cib.alerts() {
        for set in alert.meta_sets() {
            cx.report_if(check_timestamp_format(set, alert.id()));
        }
    }
}

fn check_timestamp_format(set: &AttributeSet<'_>, alert: &str) -> Option<Finding> {
    let value = set.pair("timestamp-format")?.value.as_ref()?;
    let text = value.as_str();
    // Two percent signs mean a literal one.
    if text.replace("%%", "").contains('%') {
        return None;
    }
    let message = format!(
        "`timestamp-format` of the alert {1} is {0}, without a `%`: the program does not get the time of the event",
        quote_value(text),
        quote_value(alert)
    );
    let place = value.visible_span();
    Some(
        Finding::new(Subject::new("alert", alert), place, message)
            .help("write a format as for `date(1)`, or remove `timestamp-format`"),
    )
}
