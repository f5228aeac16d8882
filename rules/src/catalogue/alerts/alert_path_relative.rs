//! `alert-path-relative`: the path of an alert is not absolute

use crate::finding::{Finding, Subject, shown_uri};
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "alert-path-relative",
    area: Area::Alerts,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "The path of an alert is not absolute",
    why: "Pacemaker searches for a program without an absolute path in the search path or the working \
          directory of its daemon, and most likely does not find it. The alert then never runs, and \
          administrators do not notice. Users who can write to a directory that is searched first can also \
          make Pacemaker run their own program.",
    remedy: "Write the absolute path, which must be the same on all nodes.",
    references: &[references::ALERTS],
    bad: &[
        Example::new(
            "Only a file name",
            r#"<alerts>
  <alert id="mail" path="«alert_smtp.sh»"/>
</alerts>
"#,
        ),
        Example::new(
            "A relative path",
            r#"<alerts>
  <alert id="mail" path="«scripts/alert_smtp.sh»"/>
</alerts>
"#,
        ),
    ],
    good: &[Example::new(
        "An absolute path",
        r#"<alerts>
  <alert id="mail" path="/usr/share/pacemaker/alerts/alert_smtp.sh"/>
</alerts>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    for alert in cx.cluster.cib.alerts() {
        let Some(path) = alert
            .path
            .as_ref()
            .filter(|path| !path.as_str().starts_with('/'))
        else {
            continue;
        };

        let id = alert.id();
        let message = match path.as_str() {
            "" => format!(
                "the path of the alert {} is empty: Pacemaker cannot run its program",
                quote_value(id)
            ),
            text => format!(
                "the path {} of the alert {} is not absolute: Pacemaker may not find the program",
                shown_uri(text),
                quote_value(id)
            ),
        };
        let place = path.visible_span();
        cx.report(
            Finding::new(Subject::new("alert", id), place, message)
                .help("write the absolute path of the program"),
        );
    }
}
