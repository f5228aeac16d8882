//! `option-deprecated`: a deprecated cluster option without a replacement

use cib_model::Version;
use cib_model::analysis::UpgradeEffect;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "option-deprecated",
    area: Area::ClusterOptions,
    category: Category::Upgrade,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "A cluster option is deprecated, now or after the upgrade",
    why: "Pacemaker still reads the option, but logs a warning. A later release will behave as if \
          the option were not set.",
    remedy: "Remove the option, or configure the same behavior in a way that stays supported.",
    references: &[references::CLUSTER_OPTIONS, references::CHANGE_LOG],
    bad: &[
        Example::new(
            "`concurrent-fencing` is deprecated",
            r#"<crm_config>
  <cluster_property_set id="cib-bootstrap-options">
    <nvpair id="opt-concurrent" name="«concurrent-fencing»" value="true"/>
  </cluster_property_set>
</crm_config>
"#,
        )
        .for_target(Version::new(3, 0, 0)),
        Example::new(
            "`stop-orphan-resources` is deprecated",
            r#"<crm_config>
  <cluster_property_set id="cib-bootstrap-options">
    <nvpair id="opt-orphans" name="«stop-orphan-resources»" value="false"/>
  </cluster_property_set>
</crm_config>
"#,
        )
        .for_target(Version::new(3, 0, 2)),
    ],
    good: &[Example::new(
        "The option is not deprecated yet",
        r#"<crm_config>
  <cluster_property_set id="cib-bootstrap-options">
    <nvpair id="opt-probes" name="enable-startup-probes" value="false"/>
  </cluster_property_set>
</crm_config>
"#,
    )
    .for_target(Version::new(3, 0, 1))],
    check,
};

fn check(cx: &mut Context<'_>) {
    for option in cx.retired_options() {
        let UpgradeEffect::Deprecated(release) = option.fate else {
            continue;
        };
        if option.retired.to.is_some() {
            continue;
        }
        let old = quote_value(option.name.as_str());
        let message =
            format!("{old} is deprecated in Pacemaker {release} and later, and has no replacement");
        let subject = Subject::new("option", option.name.as_str());
        cx.report(
            Finding::new(subject, option.name.span(), message).help(
                option
                    .retired
                    .instead
                    .map_or(&*format!("remove {old}"), |it| it.advice()),
            ),
        );
    }
}
