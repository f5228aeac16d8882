//! `profile-option-differs`: a cluster option differs from the recommendation of the vendor

use cib_model::change::ChangeTarget;
use cib_model::cib::Attr;
use cib_model::facts::Topic;
use cib_model::internal::effective_option_name;
use cib_model::{Cluster, Span};

use crate::prelude::*;
use crate::shared::profiles::Recommendations;
use crate::shared::timeouts::{TimeoutAdvice, chain_name};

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

pub(crate) const TRAITS: Traits = Traits {
    has_fix: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let Some(recommendations) = Recommendations::new(cx) else {
        return;
    };

    let timeouts = TimeoutAdvice::new(cx);
    for mut advice in recommendations.for_topic(Topic::Option) {
        let recommended = advice.row.name;
        let setting = cluster.option(recommended);
        let setting = setting.or_else(|| cluster.private_option(recommended));
        let name =
            setting.map_or_else(|| effective_option_name(cluster, recommended), |it| it.name);
        let timeout = chain_name(cluster, recommended);
        if let Some(timeout) = &timeout {
            advice.raised = timeouts.above_recommended(timeout).map(|it| it.to_string());
        }
        let subject = Subject::new("option", name);
        let quoted = quote_value(name);
        let mut finding = match (setting, options_span(cluster)) {
            (Some(setting), _) if advice.is_violated_by(&setting) => {
                let value = setting.value;
                advice.violation_finding(subject, &quoted, value.as_str(), value.span())
            }
            (None, Some(span)) if advice.must_be_set() => {
                advice.unset_finding(subject, &quoted, span)
            }
            _ => continue,
        };
        let change = advice.change(ChangeTarget::ClusterOptions, name);
        cx.report(match timeout {
            Some(timeout) if timeouts.has_first_steps(&timeout) => {
                finding.help = finding.help.map(|own| timeouts.help(&timeout, own));
                finding
            }
            // `timeout-chain-broken` has the fix for a timeout that is too short for the chain too.
            Some(timeout) => finding.fix_if(timeouts.is_independent(&timeout), change),
            // Enabling fencing is a decision.
            None => finding.fix_if(recommended != "stonith-enabled", change),
        });
    }
}

/// Returns the place for a missing option, or `None` if the document has no section for options.
fn options_span(cluster: &Cluster<'_>) -> Option<Span> {
    let section = cluster.cib.configuration.as_ref()?.crm_config.as_ref()?;
    let set = cluster
        .bootstrap_options()
        .or(section.property_sets.first());
    let id = set.and_then(|set| set.id.as_ref());
    Some(id.map_or(section.place.tag, Attr::span))
}
