//! `profile-colocation-differs`: a colocation is missing, or not as the profile recommends

use cib_model::cib::Attr;
use cib_model::cluster::{ClusterResource, ColocatedPair};
use cib_model::facts::{AdvisedConstraint, ConstraintKind};
use cib_model::value::{Integer, Role, Scalar as _};
use foldhash::{HashMap, HashMapExt as _, HashSet};

use crate::prelude::*;
use crate::shared::profiles::{Recommendation, Recommendations, source_url, vendor_names};

pub(crate) const RULE: Rule = Rule {
    id: "profile-colocation-differs",
    area: Area::Colocation,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A colocation is missing, or not as the profile recommends",
    why: "The central services and their replication must run on different nodes: otherwise both copies of \
          the locks are lost together. The colocation must not be mandatory, or one of them stops when only \
          one node is left. An IP address has to run where the database is promoted.",
    remedy: "Add the colocation with the score that the profile recommends.",
    references: &[references::TRENTO, references::AZURE, references::CONSTRAINTS],
    bad: &[
        Example::new(
            "The address can run with any instance of the database",
            r#"<configuration>
  <crm_config/>
  <nodes/>
  <resources>
    <primitive id="ip" class="ocf" provider="heartbeat" type="IPaddr2"/>
    <clone id="msl_hana">
      <meta_attributes id="m"><nvpair id="m-p" name="promotable" value="true"/></meta_attributes>
      <primitive id="rsc_hana" class="ocf" provider="suse" type="SAPHana"/>
    </clone>
  </resources>
  <constraints>
    <rsc_colocation id="with" rsc="ip" with-rsc="«msl_hana»" score="4000"/>
  </constraints>
</configuration>
"#,
        )
        .for_profiles(&["sap-hana", "azure"]),
    ],
    good: &[
        Example::new(
            "The file does not contain the constraints",
            r#"<resources>
  <group id="grp_ascs">
    <primitive id="rsc_ascs" class="ocf" provider="heartbeat" type="SAPInstance">
      <instance_attributes id="i"><nvpair id="i-name" name="InstanceName" value="EN2_ASCS00_sapen2as"/></instance_attributes>
    </primitive>
  </group>
  <group id="grp_ers">
    <primitive id="rsc_ers" class="ocf" provider="heartbeat" type="SAPInstance">
      <instance_attributes id="j"><nvpair id="j-name" name="InstanceName" value="EN2_ERS10_sapen2er"/></instance_attributes>
    </primitive>
  </group>
</resources>
"#,
        )
        .for_profiles(&["sap-ascs"]),
    ],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let Some(recommendations) = Recommendations::new(cx).filter(|_| cluster.knows_constraints())
    else {
        return;
    };

    let mut by_first: HashMap<&str, Vec<ColocatedPair<'_, '_>>> = HashMap::new();
    for pair in cx.colocations() {
        by_first
            .entry(pair.dependent.resource.id())
            .or_default()
            .push(pair);
    }

    for advice in recommendations.constraints(ConstraintKind::Colocation) {
        let all = |whose: &[&str]| -> Vec<ClusterResource<'_>> {
            whose
                .iter()
                .flat_map(|of| recommendations.resources(of))
                .collect()
        };
        let these = all(advice.row.rsc);
        let others = all(advice.row.with);
        let others: HashSet<_> = others.iter().map(ClusterResource::id).collect();
        let (Some(first), false) = (these.first(), others.is_empty()) else {
            continue;
        };

        let found: Vec<_> = these
            .iter()
            .filter_map(|it| by_first.get(it.id()))
            .flatten()
            .filter(|pair| others.contains(pair.primary.resource.id()))
            .collect();
        // With several addresses, it is unclear which one is meant: one colocation is enough.
        if found.is_empty() {
            let message = format!(
                "the colocation of {} with {} is missing, which the profile `{}` recommends ({})",
                quote_value(first.id()),
                others
                    .iter()
                    .min()
                    .map_or_else(String::new, |id| quote_value(id)),
                advice.profile,
                vendor_names(&advice.row.given),
            );
            let help = format!(
                "add a colocation with the score {}; see {}",
                format_scores(advice.row),
                source_url(&advice.row.given)
            );
            let subject = Subject::for_resource(first);
            cx.report(Finding::new(subject, first.span(), message).help(help));
        }

        for pair in found {
            cx.report_if(check_colocation(&advice, pair));
        }
    }
}

/// Returns a finding if an existing colocation differs from the recommendation.
fn check_colocation(
    advice: &Recommendation<AdvisedConstraint>,
    pair: &ColocatedPair<'_, '_>,
) -> Option<Finding> {
    let colocation = pair.colocation;
    let id = colocation.id.as_ref();
    let subject = Subject::new("rsc_colocation", id.map_or("", Attr::as_str));
    let asks = format!(
        "the profile `{}` recommends {{}} ({})",
        advice.profile,
        vendor_names(&advice.row.given)
    );
    let see = source_url(&advice.row.given);
    let score = colocation.score.as_ref();
    let number = |text: &str| Integer::read(text).ok();
    let is_right = |score: &str| {
        let mut right = advice.row.score.iter();
        right.any(|right| number(right) == number(score))
    };
    if let Some(score) = score.filter(|score| !is_right(score.as_str())) {
        let wanted = format_scores(advice.row);
        let asks = asks.replace("{}", &wanted);
        let message = format!(
            "the score of the colocation is {}: {asks}",
            quote_value(score.as_str())
        );
        let help = format!("set the score to {wanted}; see {see}");
        return Some(Finding::new(subject, score.span(), message).help(help));
    }

    let wanted = advice.row.with_role?;
    if pair.primary.role == Some(Role::Promoted) {
        return None;
    }

    let (role, with) = (colocation.with_rsc_role.as_ref(), pair.primary.name);
    let span = role.map_or(with.span(), Attr::span);
    let asks = asks.replace("{}", &quote_value(wanted));
    let message = format!(
        "the colocation applies to any instance of {}: {asks}",
        quote_value(with.as_str())
    );
    let attribute = if colocation.resource_sets.is_empty() {
        "`with-rsc-role`"
    } else {
        "the `role` of its resource set"
    };
    let help = format!("set {attribute} to {}; see {see}", quote_value(wanted));
    Some(Finding::new(subject, span, message).help(help))
}

fn format_scores(advice: &AdvisedConstraint) -> String {
    let scores: Vec<_> = advice
        .score
        .iter()
        .map(|score| quote_value(score))
        .collect();
    scores.join(" or ")
}
