//! `alert-option-unknown`: an alert has an unknown meta-attribute

use cib_model::cib::{Scope, SetKind};
use cib_model::facts;
use cib_model::text::{quote_value, suggest};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "alert-option-unknown",
    area: Area::Alerts,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "An alert has an unknown meta-attribute",
    why: "Pacemaker supports only a few meta-attributes of alerts, and does not pass them to the program. \
          It ignores unknown ones without a message.",
    remedy: "Correct the name. Write options for the program into `instance_attributes`.",
    references: &[references::ALERTS],
    bad: &[
        Example::new(
            "A misspelt name",
            r#"<alerts>
  <alert id="mail" path="/usr/local/sbin/alert.sh">
    <meta_attributes id="m"><nvpair id="t" name="«timestampformat»" value="%H:%M"/></meta_attributes>
  </alert>
</alerts>
"#,
        ),
        Example::new(
            "An option for the program",
            r#"<alerts>
  <alert id="mail" path="/usr/local/sbin/alert.sh">
    <recipient id="r" value="x">
      <meta_attributes id="m"><nvpair id="t" name="«debug_exec_order»" value="true"/></meta_attributes>
    </recipient>
  </alert>
</alerts>
"#,
        ),
    ],
    good: &[Example::new(
        "Supported meta-attributes",
        r#"<alerts>
  <alert id="mail" path="/usr/local/sbin/alert.sh">
    <meta_attributes id="m">
      <nvpair id="t" name="timestamp-format" value="%H:%M"/>
      <nvpair id="e" name="enabled" value="false"/>
    </meta_attributes>
  </alert>
</alerts>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    for held in cx.cluster.scoped_sets() {
        let is_alert = matches!(held.holder, Scope::Alert(_) | Scope::Recipient(_));
        if held.kind != SetKind::Meta || !is_alert {
            continue;
        }

        for pair in &held.set.pairs {
            let Some(name) = &pair.name else { continue };
            if facts::alert_options().contains(&name.as_str()) {
                continue;
            }

            let help = match suggest(name.as_str(), facts::alert_options().iter().copied()) {
                Some(known) => format!("did you mean {}?", quote_value(known)),
                None => format!(
                    "move {} to `instance_attributes` if it is for the program",
                    quote_value(name.as_str())
                ),
            };
            let message = format!(
                "{} is not a meta-attribute of alerts: Pacemaker ignores it",
                quote_value(name.as_str())
            );
            cx.report(Finding::for_pair_name(held, pair, message).help(help));
        }
    }
}
