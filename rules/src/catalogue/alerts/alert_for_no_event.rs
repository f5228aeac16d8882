//! `alert-for-no-event`: an alert selects no events, or the changes of all node attributes

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "alert-for-no-event",
    area: Area::Alerts,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "An alert selects no events, or the changes of all node attributes",
    why: "With `<select>`, an alert runs only for the events in it. Pacemaker ignores an empty \
          `<select>`, so that does not switch the alert off. A `<select_attributes>` without an `<attribute>` selects the changes of all node \
          attributes, and there are many: fail counts, scores, transient attributes of agents.",
    remedy: "Name the events and the attributes. Without `<select>`, the alert runs for all events except \
          attribute changes.",
    references: &[references::ALERTS],
    bad: &[
        Example::new(
            "No events",
            r#"<alerts>
  <alert id="mail" path="/usr/local/sbin/alert.sh">
    <«select»/>
  </alert>
</alerts>
"#,
        ),
        Example::new(
            "All node attributes",
            r#"<alerts>
  <alert id="mail" path="/usr/local/sbin/alert.sh">
    <select><«select_attributes»/></select>
  </alert>
</alerts>
"#,
        ),
    ],
    good: &[Example::new(
        "Fencing and one attribute",
        r#"<alerts>
  <alert id="mail" path="/usr/local/sbin/alert.sh">
    <select>
      <select_fencing/>
      <select_attributes><attribute id="a" name="standby"/></select_attributes>
    </select>
  </alert>
</alerts>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    for alert in cx.cluster.cib.alerts() {
        let Some(select) = &alert.select else {
            continue;
        };

        let id = alert.id();
        let subject = Subject::new("alert", id);
        let all = [&select.fencing, &select.nodes, &select.resources];
        if let Some(attributes) = &select.attributes {
            if attributes.attributes.is_empty() {
                let message = format!(
                    "the alert {} runs for every change of any node attribute",
                    quote_value(id)
                );
                cx.report(
                    Finding::new(subject, attributes.place.tag, message)
                        .help("name the attributes, or remove `<select_attributes>`"),
                );
            }
        } else if all.iter().all(|it| it.is_none()) {
            let message = format!(
                "the alert {} has an empty `<select>`: it still runs for all events but attribute changes",
                quote_value(id)
            );
            cx.report(
                Finding::new(subject, select.place.tag, message)
                    .help("name the events, or remove `<select>`"),
            );
        }
    }
}
