//! `internal-timeout-changed`: an internal timeout of the controller differs from its default

use cib_model::change::{Change, ChangeTarget};
use cib_model::facts;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "internal-timeout-changed",
    area: Area::ClusterOptions,
    category: Category::Availability,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "An internal timeout of the controller is not the default",
    why: "These options limit how long an election, a join or a shutdown may take. According to \
          Pacemaker's documentation, a cluster that needs other values has probably hit a bug. A \
          shorter timeout interrupts a loaded node that would have succeeded, and a longer one \
          makes the cluster wait for a node that hangs.",
    remedy: "Remove the option, unless the support of your distribution asked you to set it. Find \
          out why it was needed.",
    references: &[references::CLUSTER_OPTIONS],
    bad: &[
        Example::new(
            "A shorter election timeout",
            r#"<crm_config>
  <cluster_property_set id="cib-bootstrap-options">
    <nvpair id="opt-election" name="election-timeout" value="«30s»"/>
  </cluster_property_set>
</crm_config>
"#,
        ),
        Example::new(
            "A longer shutdown timeout",
            r#"<crm_config>
  <cluster_property_set id="cib-bootstrap-options">
    <nvpair id="opt-escalation" name="shutdown-escalation" value="«2h»"/>
  </cluster_property_set>
</crm_config>
"#,
        ),
    ],
    good: &[Example::new(
        "The defaults in other units",
        r#"<crm_config>
  <cluster_property_set id="cib-bootstrap-options">
    <nvpair id="opt-election" name="election-timeout" value="120"/>
    <nvpair id="opt-escalation" name="shutdown-escalation" value="1200s"/>
  </cluster_property_set>
</crm_config>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let release = cx.cluster.version;
    for option in facts::cluster_options().iter().filter(|it| it.internal) {
        let Some(setting) = cluster.option(option.name) else {
            continue;
        };
        let Some(default) = option.default_in(release) else {
            continue;
        };

        let text = setting.value.as_str();
        let value = option.read(text, release);
        if value.is_none() || value == option.read(default, release) {
            continue;
        }

        let name = quote_value(setting.name);
        let message = format!(
            "{name} is {} instead of the default `{default}`: this timeout rarely needs changing",
            quote_value(text)
        );
        let help = format!("remove {name} unless your vendor's support team asked you to set it");
        let change = Change::unset(ChangeTarget::ClusterOptions, setting.name);
        cx.report(
            Finding::for_option(&setting, message)
                .help(help)
                .change(change),
        );
    }
}
