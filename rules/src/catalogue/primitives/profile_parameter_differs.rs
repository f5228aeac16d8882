//! `profile-parameter-differs`: a parameter that differs from the recommendation

use cib_model::facts::{Topic, is_secret};

use crate::prelude::*;
use crate::shared::profiles::Recommendations;

pub(crate) const RULE: Rule = Rule {
    id: "profile-parameter-differs",
    area: Area::Primitives,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A parameter of an agent differs from the recommendation",
    why: "The vendor of the platform or application has tested takeovers with particular values of \
          this agent. With other values, a takeover may take too long or go to the wrong site, or \
          a failed node may not come back without an administrator.",
    remedy: "Set the parameter to the recommended value.",
    references: &[references::TRENTO, references::AZURE],
    bad: &[Example::new(
        "A failed database restarts on the same node",
        r#"<resources>
  <clone id="msl_hana">
    <meta_attributes id="m"><nvpair id="m-p" name="promotable" value="true"/></meta_attributes>
    <primitive id="rsc_hana" class="ocf" provider="suse" type="SAPHana">
      <instance_attributes id="i">
        <nvpair id="i-sid" name="SID" value="HN1"/>
        <nvpair id="i-prefer" name="PREFER_SITE_TAKEOVER" value="«false»"/>
        <nvpair id="i-register" name="AUTOMATED_REGISTER" value="true"/>
        <nvpair id="i-timeout" name="DUPLICATE_PRIMARY_TIMEOUT" value="7200"/>
      </instance_attributes>
    </primitive>
  </clone>
</resources>
"#,
    )
    .for_profiles(&["sap-hana", "azure"])],
    good: &[Example::new(
        "The recommended values",
        r#"<resources>
  <clone id="msl_hana">
    <meta_attributes id="m"><nvpair id="m-p" name="promotable" value="true"/></meta_attributes>
    <primitive id="rsc_hana" class="ocf" provider="suse" type="SAPHana">
      <instance_attributes id="i">
        <nvpair id="i-sid" name="SID" value="HN1"/>
        <nvpair id="i-prefer" name="PREFER_SITE_TAKEOVER" value="true"/>
        <nvpair id="i-register" name="AUTOMATED_REGISTER" value="yes"/>
      </instance_attributes>
    </primitive>
  </clone>
</resources>
"#,
    )
    .for_profiles(&["sap-hana", "azure"])],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let Some(recommendations) = Recommendations::new(cx) else {
        return;
    };

    for advice in recommendations.for_topic(Topic::Parameter) {
        let name = advice.row.name;
        for resource in recommendations.resources(advice.selector) {
            let Some(primitive) = cluster.resolved(&resource) else {
                continue;
            };

            let subject = Subject::new("primitive", resource.id());
            let description = format!("{} of {}", quote_value(name), quote_value(resource.id()));
            match primitive.parameter(name) {
                Some(setting) if advice.is_violated_by(&setting) && !is_secret(name) => {
                    let value = setting.value;
                    cx.report(advice.violation_finding(
                        subject,
                        &description,
                        value.as_str(),
                        value.span(),
                    ));
                }
                None if advice.must_be_set() => {
                    cx.report(advice.unset_finding(subject, &description, resource.span()));
                }
                _ => {}
            }
        }
    }
}
