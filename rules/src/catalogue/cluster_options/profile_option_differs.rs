//! `profile-option-differs`: a cluster option differs from the recommendation of the vendor

use cib_model::facts::Topic;

use crate::prelude::*;
use crate::shared::profiles::Recommendations;

pub(crate) const RULE: Rule = Rule {
    id: "profile-option-differs",
    area: Area::ClusterOptions,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A cluster option differs from the recommendation of the profile",
    why: "The vendors of platforms and applications know how long fencing takes and what their \
          agents need, and support clusters with these settings. If `stonith-timeout` is shorter \
          than the platform needs, for example, the cluster gives up while fencing is still in \
          progress, and recovers no resources.",
    remedy: "Set the recommended value. If you have a reason for another value, run cib-lint \
          without the profile.",
    references: &[references::TRENTO, references::AZURE],
    bad: &[
        Example::new(
            "`stonith-timeout` is too short for the platform",
            r#"<crm_config>
  <cluster_property_set id="cib-bootstrap-options">
    <nvpair id="o-timeout" name="stonith-timeout" value="«150s»"/>
  </cluster_property_set>
</crm_config>
"#,
        )
        .for_profiles(&["aws"]),
        Example::new(
            "The platform needs more time than the application",
            r#"<crm_config>
  <cluster_property_set id="cib-bootstrap-options">
    <nvpair id="o-timeout" name="stonith-timeout" value="«150»"/>
  </cluster_property_set>
</crm_config>
"#,
        )
        .for_profiles(&["sap-hana", "gcp"]),
    ],
    good: &[Example::new(
        "The recommended value",
        r#"<crm_config>
  <cluster_property_set id="cib-bootstrap-options">
    <nvpair id="o-timeout" name="fencing-timeout" value="10min"/>
  </cluster_property_set>
</crm_config>
"#,
    )
    .for_profiles(&["sap-hana", "aws"])],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let Some(recommendations) = Recommendations::new(cx) else {
        return;
    };
    for advice in recommendations.for_topic(Topic::Option) {
        let name = advice.row.name;
        let setting = cluster.option(name);
        let setting = setting.or_else(|| cluster.private_option(name));
        let subject = |name: &str| Subject::new("option", name);
        match setting {
            Some(setting) if advice.is_violated_by(&setting) => {
                let shown_name = quote_value(setting.name);
                let value = setting.value;
                cx.report(advice.violation_finding(
                    subject(setting.name),
                    &shown_name,
                    value.as_str(),
                    value.span(),
                ));
            }
            None if advice.must_be_set() => {
                let configuration = cluster.cib.configuration.as_ref();
                let section = configuration.and_then(|it| it.crm_config.as_ref());
                let Some(section) = section else { continue };
                let set = cluster.bootstrap_options();
                let set = set.or_else(|| section.property_sets.first());
                let id = set.and_then(|set| set.id.as_ref());
                let span = id.map_or(section.place.tag, cib_model::cib::Attr::span);
                cx.report(advice.unset_finding(subject(name), &quote_value(name), span));
            }
            _ => {}
        }
    }
}
