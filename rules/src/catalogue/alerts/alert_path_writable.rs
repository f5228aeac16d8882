//! `alert-path-writable`: other users can replace the program of an alert

use cib_model::facts;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "alert-path-writable",
    area: Area::Alerts,
    category: Category::Security,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "Other users can replace the program of an alert",
    why: "The cluster runs the program on every event as the user `hacluster`, who can change the whole \
          configuration, and so run agents as root. In `/tmp`, `/var/tmp` and `/dev/shm`, every user can \
          create a program with this name if the file was deleted, for example by a restart. In a home \
          directory, its owner can replace it.",
    remedy: "Move the program to a directory that only root can write to, such as `/usr/local/sbin` or \
          `/var/lib/pacemaker`.",
    references: &[references::ALERTS],
    bad: &[
        Example::new(
            "A directory that every user can write to",
            r#"<alerts>
  <alert id="mail" path="«/tmp/alert.sh»"/>
</alerts>
"#,
        ),
        Example::new(
            "A home directory",
            r#"<alerts>
  <alert id="mail" path="«/home/alice/alert.sh»"/>
</alerts>
"#,
        ),
    ],
    good: &[Example::new(
        "A directory that only root can write to",
        r#"<alerts>
  <alert id="mail" path="/usr/local/sbin/alert.sh"/>
</alerts>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    for alert in cx.cluster.cib.alerts() {
        let Some(path) = &alert.path else { continue };
        let mut writable = facts::writable_folders().iter();
        let Some(folder) = writable.find(|folder| path.as_str().starts_with(**folder)) else {
            continue;
        };
        // Users can write to their own folders, but not to `/home` itself.
        if *folder == "/home/" && !path.as_str()[folder.len()..].contains('/') {
            continue;
        }

        let id = alert.id();
        let message = format!(
            "the program of the alert {} is in {}, where other users can replace it",
            quote_value(id),
            quote_value(folder)
        );
        cx.report(
            Finding::new(Subject::new("alert", id), path.span(), message)
                .help("move the program to a directory that only root can write to, for example `/usr/local/sbin`"),
        );
    }
}
