//! `alert-recipient-repeated`: an alert has the same recipient twice

use foldhash::{HashMap, HashMapExt as _};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "alert-recipient-repeated",
    area: Area::Alerts,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "An alert has the same recipient twice",
    why: "Pacemaker runs the program once for each entry, so this recipient gets every alert twice.",
    remedy: "Remove the second entry, or write another recipient.",
    references: &[references::ALERTS],
    bad: &[Example::new(
        "The same recipient twice",
        r#"<alerts>
  <alert id="mail" path="/usr/local/sbin/alert.sh">
    <recipient id="r1" value="admin@example.com"/>
    <recipient id="r2" value="«admin@example.com»"/>
  </alert>
</alerts>
"#,
    )],
    good: &[Example::new(
        "Two recipients",
        r#"<alerts>
  <alert id="mail" path="/usr/local/sbin/alert.sh">
    <recipient id="r1" value="admin@example.com"/>
    <recipient id="r2" value="boss@example.com"/>
  </alert>
</alerts>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    for alert in cx.cluster.cib.alerts() {
        let mut seen = HashMap::new();
        for recipient in &alert.recipients {
            // A recipient with its own options is not a duplicate.
            let is_plain =
                recipient.meta_attributes.is_empty() && recipient.instance_attributes.is_empty();
            let value = recipient.value.as_ref().filter(|_| is_plain);
            let Some(value) = value.filter(|value| !value.as_str().trim().is_empty()) else {
                continue;
            };
            let Some(first) = seen.insert(value.as_str(), value.span()) else {
                continue;
            };

            let id = alert.id();
            let message = format!(
                "the alert {} has the same recipient twice: every message is sent twice",
                quote_value(id)
            );
            cx.report(
                Finding::new(Subject::new("alert", id), value.span(), message)
                    .related(first, "first listed here")
                    .help(format!(
                        "remove the repeated recipient from {}",
                        quote_value(id)
                    )),
            );
        }
    }
}
