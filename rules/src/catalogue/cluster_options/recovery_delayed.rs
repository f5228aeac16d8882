//! `recovery-delayed`: a delay before every reaction of the cluster

use cib_model::Version;
use cib_model::change::{Change, ChangeTarget};
use cib_model::value::{Duration, Scalar as _};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "recovery-delayed",
    area: Area::ClusterOptions,
    category: Category::Availability,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "The cluster delays every recovery",
    why: "With `transition-delay`, the cluster waits after every change before it reacts. Every \
          recovery takes longer by this time, including fencing. The option is meant for \
          configurations that depend on the order in which the results of ping resources arrive.",
    remedy: "Remove the option. For ping resources, set the parameter `dampen` of the agent, \
          which delays only their results.",
    references: &[references::CLUSTER_OPTIONS],
    bad: &[
        Example::new(
            "A delay of two seconds",
            r#"<crm_config>
  <cluster_property_set id="cib-bootstrap-options">
    <nvpair id="opt-delay" name="transition-delay" value="«2s»"/>
  </cluster_property_set>
</crm_config>
"#,
        ),
        Example::new(
            "The old name of the option",
            r#"<crm_config>
  <cluster_property_set id="cib-bootstrap-options">
    <nvpair id="opt-delay" name="crmd-transition-delay" value="«2s»"/>
  </cluster_property_set>
</crm_config>
"#,
        )
        .for_pacemaker(Version::new(2, 1, 5)),
    ],
    good: &[Example::new(
        "The default",
        r#"<crm_config>
  <cluster_property_set id="cib-bootstrap-options">
    <nvpair id="opt-delay" name="transition-delay" value="0s"/>
  </cluster_property_set>
</crm_config>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    for name in ["transition-delay", "crmd-transition-delay"] {
        let Some(setting) = cx.cluster.option(name) else {
            continue;
        };

        let text = setting.value.as_str();
        if Duration::read(text).is_ok_and(|delay| delay > Duration::ZERO) {
            let message = format!(
                "{} delays every recovery by {}",
                quote_value(setting.name),
                quote_value(text)
            );
            cx.report(
                Finding::for_option(&setting, message)
                    .help(format!("remove {}", quote_value(setting.name)))
                    .change(Change::unset(ChangeTarget::ClusterOptions, setting.name)),
            );
        }
    }
}
