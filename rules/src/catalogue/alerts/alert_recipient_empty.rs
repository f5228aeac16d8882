//! `alert-recipient-empty`: the recipient of an alert is empty

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "alert-recipient-empty",
    area: Area::Alerts,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "The recipient of an alert is empty",
    why: "Pacemaker runs the program once for each recipient, and passes the recipient in \
          `CRM_alert_recipient`. With an empty value, the program does not know which address to notify.",
    remedy: "Write an address, a file, or another recipient that the program supports, or remove the \
          recipient.",
    references: &[references::ALERTS],
    bad: &[Example::new(
        "An empty recipient",
        r#"<alerts>
  <alert id="mail" path="/usr/local/sbin/alert.sh">
    <recipient id="r" «value»=""/>
  </alert>
</alerts>
"#,
    )],
    good: &[Example::new(
        "An address",
        r#"<alerts>
  <alert id="mail" path="/usr/local/sbin/alert.sh">
    <recipient id="r" value="admin@example.com"/>
  </alert>
</alerts>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let recipients = cx.cluster.cib.alerts().flat_map(|alert| &alert.recipients);
    for recipient in recipients {
        let value = recipient.value.as_ref();
        let Some(value) = value.filter(|value| value.as_str().trim().is_empty()) else {
            continue;
        };

        let id = recipient.id();
        let message = format!(
            "the alert recipient {} is empty: the program does not know which address to notify",
            quote_value(id)
        );
        cx.report(
            Finding::new(Subject::new("recipient", id), value.name_span(), message).help(format!(
                "set the `value` of {}, or remove this recipient",
                quote_value(id)
            )),
        );
    }
}
