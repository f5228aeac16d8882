//! `option-value-renamed`: a cluster option has a value that was renamed

use cib_model::analysis::{self, UpgradeEffect};
use cib_model::{Version, facts};

use crate::finding::describe_setting;
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "option-value-renamed",
    area: Area::ClusterOptions,
    category: Category::Upgrade,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "A value of a cluster option is renamed, now or after the upgrade",
    why: "Since Pacemaker 2.1.9, `no-quorum-policy=\"suicide\"` is called `fence`, and the old \
          value is deprecated. `stonith-action=\"poweroff\"` is called `off`: Pacemaker 3.0 does \
          not support the old value, and the upgrade rewrites it only in a configuration with a \
          schema before 4.0.",
    remedy: "Write the new value when every node runs a release that supports it.",
    references: &[
        references::CLUSTER_OPTIONS,
        references::UPGRADE_TO_4,
        references::CHANGE_LOG,
    ],
    bad: &[
        Example::new(
            "The upgrade rewrites `poweroff`",
            r#"<crm_config>
  <cluster_property_set id="cib-bootstrap-options">
    <nvpair id="opt-action" name="stonith-action" value="«poweroff»"/>
  </cluster_property_set>
</crm_config>
"#,
        )
        .for_target(Version::new(3, 0, 0)),
        Example::new(
            "`suicide` is deprecated",
            r#"<crm_config>
  <cluster_property_set id="cib-bootstrap-options">
    <nvpair id="opt-policy" name="no-quorum-policy" value="«suicide»"/>
  </cluster_property_set>
</crm_config>
"#,
        )
        .for_target(Version::new(2, 1, 9)),
    ],
    good: &[Example::new(
        "The release has no new value yet",
        r#"<crm_config>
  <cluster_property_set id="cib-bootstrap-options">
    <nvpair id="opt-policy" name="no-quorum-policy" value="suicide"/>
  </cluster_property_set>
</crm_config>
"#,
    )
    .for_target(Version::new(2, 1, 8))],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Warning],
    has_fix: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for pair in cluster.cib.property_sets().flat_map(|set| &set.pairs) {
        let (Some(name), Some(value)) = (&pair.name, &pair.value) else {
            continue;
        };

        let retired = facts::retired_option_value(name.as_str(), value.as_str());
        let Some(retired) = retired else { continue };
        let fate = match cx.upgrade {
            Some(upgrade) => upgrade.fate(retired),
            None => analysis::current_effect(cluster, retired),
        };
        let (Some(fate), Some(new)) = (fate, retired.new_value) else {
            continue;
        };

        let option = quote_value(name.as_str());
        let old = quote_value(value.as_str());
        let (severity, message) = match fate {
            UpgradeEffect::Rewritten(_) => (
                Severity::Info,
                format!("the upgrade changes {option} from {old} to `{new}`"),
            ),
            UpgradeEffect::Unread(release) => (
                Severity::Warning,
                format!(
                    "{option} cannot be {old} in Pacemaker {release} and later: the default is used"
                ),
            ),
            UpgradeEffect::Deprecated(release) => (
                Severity::Info,
                format!(
                    "the value {old} of {option} is deprecated in Pacemaker {release} and later: \
                     it was renamed to `{new}`"
                ),
            ),
        };
        let mut edits = cluster.edits();
        edits.set(value, new);
        let safety = match supported_since(name.as_str(), new) {
            Some(since) if cluster.surely_runs(since) => Safety::Safe,
            Some(since) if cluster.version >= since => Safety::Unsafe,
            // The running release would reject the new value and use the default.
            _ => Safety::Manual,
        };
        // A build log shows the message without the help.
        let message = match safety {
            Safety::Manual => format!("{message}, which is invalid before the upgrade"),
            _ => message,
        };
        cx.report(
            Finding::new(Subject::new("option", name.as_str()), value.span(), message)
                .severity(severity)
                .help(match safety {
                    Safety::Safe => format!("write `{new}`"),
                    _ => format!("after all nodes are upgraded, write `{new}`"),
                })
                .fix(Fix::new(
                    safety,
                    describe_setting(name.as_str(), new),
                    edits,
                )),
        );
    }
}

/// Returns the first release that supports the value. The old names of options accept the same values.
fn supported_since(option: &str, value: &str) -> Option<Version> {
    let option = facts::cluster_option(&option.replace('_', "-"))?;
    let known = option.values.iter().find(|known| known.name == value)?;
    Some(known.since)
}
