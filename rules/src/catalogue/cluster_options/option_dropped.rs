//! `option-dropped`: a cluster option that was removed without a replacement

use cib_model::Version;
use cib_model::analysis::UpgradeEffect;

use crate::assumptions::Premise;
use crate::finding::{Finding, Subject};
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "option-dropped",
    area: Area::ClusterOptions,
    category: Category::Upgrade,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A cluster option has no effect, now or after the upgrade",
    why: "The upgrade removes the option, or keeps it although the new release ignores it. \
          Pacemaker does not report this, and the intended effect is lost: no alert is sent, or \
          no resource moves away after a failure.",
    remedy: "If there is a replacement, configure it before the upgrade. Then remove the option.",
    references: &[
        references::CLUSTER_OPTIONS,
        references::UPGRADE_TO_3,
        references::UPGRADE_TO_4,
        references::CHANGE_LOG,
    ],
    bad: &[Example::new(
        "`notification-agent`, which alerts replace",
        r#"<cib validate-with="pacemaker-2.10" epoch="1" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="opt-agent" name="«notification-agent»" value="/usr/local/bin/tell-me"/>
      </cluster_property_set>
    </crm_config>
    <nodes/>
    <resources/>
    <constraints/>
  </configuration>
  <status/>
</cib>
"#,
    )
    .for_target(Version::new(2, 0, 0))],
    good: &[Example::new(
        "The release still supports the options",
        r#"<crm_config>
  <cluster_property_set id="cib-bootstrap-options">
    <nvpair id="opt-remove" name="remove-after-stop" value="true"/>
    <nvpair id="opt-ipc" name="cluster-ipc-limit" value="2000"/>
  </cluster_property_set>
</crm_config>
"#,
    )
    .for_target(Version::new(2, 1, 9))],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Info],
    has_fix: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    for option in cx.retired_options() {
        let old = quote_value(option.name.as_str());
        let message = match option.fate {
            _ if option.retired.to.is_some() => continue,
            UpgradeEffect::Deprecated(_) => continue,
            UpgradeEffect::Rewritten(_) => format!("the upgrade removes the cluster option {old}"),
            UpgradeEffect::Unread(release) => {
                format!("{old} has no effect in Pacemaker {release} and later")
            }
        };
        let severity = if option.retired.by_cluster {
            Severity::Info
        } else {
            Severity::Warning
        };
        let mut edits = cx.cluster.edits();
        edits.remove(option.pair.place);
        let subject = Subject::new("option", option.name.as_str());
        cx.report(
            Finding::new(subject, option.name.span(), message)
                .severity(severity)
                .rests_on(cx, &[Premise::Pacemaker2])
                .removal_help(option.name.as_str(), option.retired.instead)
                .fix(Fix::new(Safety::Unsafe, format!("remove {old}"), edits)),
        );
    }
}
