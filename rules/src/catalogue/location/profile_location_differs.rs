//! `profile-location-differs`: a location constraint differs from the recommendation of the profile

use cib_model::cib::{Attr, Location, Rule as Condition};
use cib_model::cluster::ClusterResource;
use cib_model::facts::ConstraintKind;
use cib_model::value::{Integer, Scalar as _};
use foldhash::HashSet;

use crate::prelude::*;
use crate::shared::profiles::{Recommendations, source_url, vendor_names};

pub(crate) const RULE: Rule = Rule {
    id: "profile-location-differs",
    area: Area::Location,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A location constraint differs from the recommendation of the profile",
    why: "With the first enqueue server (ENSA1), the central services find their locks only on the node of \
          their replication, and a constraint has to attract them there. With the second one (ENSA2), they \
          find the locks on any node, and the constraint only causes unnecessary moves. The health attribute \
          that the agent of a platform sets has no effect until a constraint uses it.",
    remedy: "Add the constraint that the profile recommends, or remove the one that it advises against.",
    references: &[references::TRENTO, references::AZURE, references::RULES],
    bad: &[
        Example::new(
            "No constraint attracts the central services to their replication",
            r#"<configuration>
  <crm_config/>
  <nodes/>
  <resources>
    <primitive id="«rsc_ascs»" class="ocf" provider="heartbeat" type="SAPInstance">
      <instance_attributes id="i"><nvpair id="i-name" name="InstanceName" value="EN1_ASCS00_sapen1as"/></instance_attributes>
    </primitive>
  </resources>
  <constraints/>
</configuration>
"#,
        )
        .for_profiles(&["sap-ascs-ensa1"]),
    ],
    good: &[Example::new(
        "A constraint attracts the central services",
        r#"<configuration>
  <crm_config/>
  <nodes/>
  <resources>
    <primitive id="rsc_ascs" class="ocf" provider="heartbeat" type="SAPInstance">
      <instance_attributes id="i"><nvpair id="i-name" name="InstanceName" value="EN1_ASCS00_sapen1as"/></instance_attributes>
    </primitive>
  </resources>
  <constraints>
    <rsc_location id="to-ers" rsc="rsc_ascs">
      <rule id="r" score="2000">
        <expression id="e" attribute="runs_ers_EN1" operation="eq" value="1"/>
      </rule>
    </rsc_location>
  </constraints>
</configuration>
"#,
    )
    .for_profiles(&["sap-ascs-ensa1"])],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let Some(recommendations) = Recommendations::new(cx) else {
        return;
    };

    let configuration = cluster.cib.configuration.as_ref();
    let Some(section) = configuration.and_then(|it| it.constraints.as_ref()) else {
        return;
    };

    for advice in recommendations.constraints(ConstraintKind::Location) {
        let row = advice.row;
        let whose: Vec<_> = row
            .rsc
            .iter()
            .flat_map(|of| recommendations.resources(of))
            .collect();
        if whose.is_empty() && !row.rsc.is_empty() {
            continue;
        }

        let names: HashSet<_> = whose
            .iter()
            .flat_map(|it| [it.id(), cluster.outermost(it).id()])
            .collect();
        let attribute = row.with.first().copied().unwrap_or_default();
        let found = cluster.cib.locations().find_map(|location| {
            let is_for = names.is_empty()
                || location
                    .references()
                    .any(|(name, _)| names.contains(name.as_str()));
            let rule = location
                .rules
                .iter()
                .find(|rule| uses_attribute(rule, attribute));
            rule.filter(|_| is_for).map(|rule| (location, rule))
        });
        let given = &row.given;
        let by = format!("profile `{}`, {}", advice.profile, vendor_names(given));
        let see = source_url(given);
        let finding = match found {
            Some((location, _)) if row.unset => {
                let message = format!(
                    "a location constraint uses {}, which is not recommended ({by})",
                    quote_value(&format!("{attribute}…")),
                );
                let id = quote_value(location.id());
                let help = format!("remove the constraint {id}; see {see}");
                Some(location_finding(location, message).help(help))
            }
            Some((location, rule)) => wrong_score(row.score, rule).map(|(score, span)| {
                let wanted = quote_value(row.score.first().unwrap_or(&""));
                let message = format!(
                    "the score of the rule is {} instead of {wanted} ({by})",
                    quote_value(score)
                );
                let mut finding = location_finding(location, message)
                    .help(format!("set the score to {wanted}; see {see}"));
                finding.primary.span = span;
                finding
            }),
            None if row.unset => None,
            None => {
                let place = whose
                    .first()
                    .map_or(section.place.tag, ClusterResource::span);
                let message = format!(
                    "a location constraint that uses {} is missing ({by})",
                    quote_value(&format!("{attribute}…")),
                );
                let subject = match whose.first() {
                    Some(resource) => Subject::new("primitive", resource.id()),
                    None => Subject::new("constraints", ""),
                };
                let help = format!("add a location constraint with a rule; see {see}");
                Some(Finding::new(subject, place, message).help(help))
            }
        };
        cx.report_if(finding);
    }
}

fn location_finding(location: &Location<'_>, message: String) -> Finding {
    let id = location.id.as_ref();
    let subject = Subject::new("rsc_location", id.map_or("", Attr::as_str));
    let span = id.map_or(location.place.tag, Attr::span);
    Finding::new(subject, span, message)
}

/// Returns whether a rule compares, or takes its score from, a node attribute with this prefix.
fn uses_attribute(rule: &Condition<'_>, attribute: &str) -> bool {
    let begins = |name: &Attr<'_>| name.as_str().starts_with(attribute);
    let mut compared = rule
        .node_expressions()
        .filter_map(|it| it.attribute.as_ref());
    rule.score_attribute.as_ref().is_some_and(begins) || compared.any(begins)
}

/// Returns the score of a rule and its span, if it is not one of the recommended scores.
fn wrong_score<'c>(right: &[&str], rule: &'c Condition<'c>) -> Option<(&'c str, cib_model::Span)> {
    let score = rule.score.as_ref().filter(|_| !right.is_empty())?;
    let number = |text: &str| Integer::read(text).ok();
    let is_right = right
        .iter()
        .any(|right| number(right) == number(score.as_str()));
    (!is_right).then(|| (score.as_str(), score.span()))
}
