//! `profile-order-differs`: an order constraint is missing, or not as the profile recommends

use cib_model::cib::Attr;
use cib_model::cluster::{ClusterResource, OrderAction, OrderKind, OrderedAction, Ordering};
use cib_model::facts::ConstraintKind;
use cib_model::internal::hides_set_order;
use foldhash::HashSet;

use crate::prelude::*;
use crate::shared::profiles::{Recommendations, source_url, vendor_names};

pub(crate) const RULE: Rule = Rule {
    id: "profile-order-differs",
    area: Area::Ordering,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "An order constraint is missing, or not as the profile recommends",
    why: "When the central services move to the node of their replication, they take over its locks. The \
          replication must therefore stop there only after the central services have started. This needs an \
          optional order constraint between that start and that stop, without the opposite order.",
    remedy: "Add the order constraint that the profile recommends.",
    references: &[references::TRENTO, references::AZURE, references::CONSTRAINTS],
    bad: &[
        Example::new(
            "No order constraint",
            r#"<configuration>
  <crm_config/>
  <nodes/>
  <resources>
    <primitive id="«rsc_ascs»" class="ocf" provider="heartbeat" type="SAPInstance">
      <instance_attributes id="i"><nvpair id="i-name" name="InstanceName" value="EN2_ASCS00_sapen2as"/></instance_attributes>
    </primitive>
    <primitive id="rsc_ers" class="ocf" provider="heartbeat" type="SAPInstance">
      <instance_attributes id="j"><nvpair id="j-name" name="InstanceName" value="EN2_ERS10_sapen2er"/></instance_attributes>
    </primitive>
  </resources>
  <constraints/>
</configuration>
"#,
        )
        .for_profiles(&["sap-ascs"]),
    ],
    good: &[Example::new(
        "The replication stops after the central services have started",
        r#"<configuration>
  <crm_config/>
  <nodes/>
  <resources>
    <primitive id="rsc_ascs" class="ocf" provider="heartbeat" type="SAPInstance">
      <instance_attributes id="i"><nvpair id="i-name" name="InstanceName" value="EN2_ASCS00_sapen2as"/></instance_attributes>
    </primitive>
    <primitive id="rsc_ers" class="ocf" provider="heartbeat" type="SAPInstance">
      <instance_attributes id="j"><nvpair id="j-name" name="InstanceName" value="EN2_ERS10_sapen2er"/></instance_attributes>
    </primitive>
  </resources>
  <constraints>
    <rsc_order id="first-ascs" kind="Optional" first="rsc_ascs" first-action="start" then="rsc_ers" then-action="stop" symmetrical="false"/>
  </constraints>
</configuration>
"#,
    )
    .for_profiles(&["sap-ascs"]),
    ],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    if !cluster.knows_constraints() || hides_set_order(cluster.parsed()) {
        return;
    }
    let Some(recommendations) = Recommendations::new(cx) else {
        return;
    };

    let steps = cx.written_orderings();
    for advice in recommendations.constraints(ConstraintKind::Order) {
        let all = |whose: &[&str]| -> Vec<ClusterResource<'_>> {
            whose
                .iter()
                .flat_map(|of| recommendations.resources(of))
                .collect()
        };
        let these = all(advice.row.rsc);
        let others = all(advice.row.with);
        // A constraint may name the instance or the group that it is in.
        let ids = |of: &[ClusterResource<'_>]| -> HashSet<String> {
            let names = of
                .iter()
                .flat_map(|it| [it.id(), cluster.outermost(it).id()]);
            names.map(str::to_owned).collect()
        };
        let firsts = ids(&these);
        let thens = ids(&others);
        let Some(first) = these.first().filter(|_| !others.is_empty()) else {
            continue;
        };

        let has = |side: &[OrderedAction<'_, '_>], ids: &HashSet<String>| {
            side.iter().any(|action| ids.contains(action.resource.id()))
        };
        let found = steps
            .iter()
            .find(|step| has(&step.first, &firsts) && has(&step.then, &thens));
        let given = &advice.row.given;
        let asks = format!(
            "the profile `{}` recommends kind {}, from its start to the stop of the other, not symmetrical ({})",
            advice.profile,
            quote_value(advice.row.score.first().unwrap_or(&"")),
            vendor_names(given),
        );
        let help = format!(
            "order the stop after the start, with the kind `Optional` and `symmetrical=false`; see {}",
            source_url(given)
        );
        match found {
            Some(step) if is_optional_stop(step) => {}
            Some(Ordering { order, .. }) => {
                let id = order.id.as_ref();
                let subject = Subject::new("rsc_order", id.map_or("", Attr::as_str));
                let span = id.map_or(order.place.tag, Attr::span);
                let message =
                    format!("the order constraint differs from the recommendation: {asks}");
                cx.report(Finding::new(subject, span, message).help(help));
            }
            None => {
                let subject = Subject::new("primitive", first.id());
                let message = format!(
                    "an order constraint after {} is missing: {asks}",
                    quote_value(first.id())
                );
                cx.report(Finding::new(subject, first.span(), message).help(help));
            }
        }
    }
}

/// Returns whether a step is an optional, asymmetrical "start, then stop".
fn is_optional_stop(step: &Ordering<'_, '_>) -> bool {
    let symmetrical = step.order.symmetrical.as_ref();
    step.kind == OrderKind::Optional
        && step
            .first
            .iter()
            .all(|first| first.action == OrderAction::Start)
        && step
            .then
            .iter()
            .all(|then| then.action == OrderAction::Stop)
        && symmetrical.is_some_and(|it| it.get() == Ok(false))
}
