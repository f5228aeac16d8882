//! `profile-meta-attribute-differs`: a meta-attribute that differs from the recommendation

use cib_model::cib::NvPair;
use cib_model::cluster::ClusterResource;
use cib_model::facts::Topic;

use crate::prelude::*;
use crate::shared::profiles::Recommendations;

pub(crate) const RULE: Rule = Rule {
    id: "profile-meta-attribute-differs",
    area: Area::Primitives,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A meta-attribute of a resource differs from the recommendation",
    why: "Meta-attributes decide how strongly a resource prefers to stay on its node, how often it \
          may fail, and how many instances it has. The agents of the vendor rely on particular \
          values. Without `interleave`, for example, all instances of a database wait for all \
          instances of the resource that monitors its topology.",
    remedy: "Set the meta-attribute to the recommended value.",
    references: &[references::TRENTO, references::AZURE],
    bad: &[
        Example::new(
            "A clone without `interleave`",
            r#"<resources>
  <clone id="«cln_topology»">
    <primitive id="rsc_topology" class="ocf" provider="suse" type="SAPHanaTopology"/>
  </clone>
</resources>
"#,
        )
        .for_profiles(&["sap-hana"]),
        Example::new(
            "The stickiness of the group is too low",
            r#"<resources>
  <group id="grp_ascs">
    <meta_attributes id="g"><nvpair id="g-s" name="resource-stickiness" value="«100»"/></meta_attributes>
    <primitive id="rsc_ascs" class="ocf" provider="heartbeat" type="SAPInstance">
      <instance_attributes id="i"><nvpair id="i-name" name="InstanceName" value="EN2_ASCS00_sapen2as"/></instance_attributes>
      <meta_attributes id="m"><nvpair id="m-s" name="resource-stickiness" value="5000"/></meta_attributes>
    </primitive>
  </group>
</resources>
"#,
        )
        .for_profiles(&["sap-ascs"]),
    ],
    good: &[
        Example::new(
            "A clone with `interleave`",
            r#"<resources>
  <clone id="cln_topology">
    <meta_attributes id="m"><nvpair id="m-i" name="interleave" value="true"/></meta_attributes>
    <primitive id="rsc_topology" class="ocf" provider="suse" type="SAPHanaTopology"/>
  </clone>
</resources>
"#,
        )
        .for_profiles(&["sap-hana"]),
    ],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let Some(recommendations) = Recommendations::new(cx) else {
        return;
    };

    for advice in recommendations.for_topic(Topic::MetaAttribute) {
        let name = advice.row.name;
        for resource in recommendations.resources(advice.selector) {
            let subject = Subject::for_resource(&resource);
            let description = format!("{} of {}", quote_value(name), quote_value(resource.id()));
            match cluster.own_meta_of(&resource, name) {
                Some(setting) if advice.is_violated_by(&setting) => {
                    let value = setting.value;
                    let is_own = is_own_pair(&resource, setting.pair);
                    let span = if is_own {
                        value.span()
                    } else {
                        resource.span()
                    };
                    let mut finding =
                        advice.violation_finding(subject, &description, value.as_str(), span);
                    if !is_own {
                        finding = finding.related(value.span(), "inherited from here");
                    }
                    cx.report(finding);
                }
                None if advice.must_be_set() => {
                    cx.report(advice.unset_finding(subject, &description, resource.span()));
                }
                _ => {}
            }
        }
    }
}

/// Returns whether a pair belongs to the resource itself, and not to its template or parent.
fn is_own_pair(resource: &ClusterResource<'_>, pair: &NvPair<'_>) -> bool {
    let mut pairs = resource.meta_attributes().iter().flat_map(|set| &set.pairs);
    pairs.any(|own| std::ptr::eq(own, pair))
}
