//! `profile-operation-differs`: an operation that differs from the recommendation

use cib_model::change::Change;
use cib_model::cib::{Attr, Operation};
use cib_model::facts::{OperationField, Topic};
use cib_model::{Cluster, Span};

use crate::prelude::*;
use crate::shared::profiles::{Recommendations, source_url, vendor_names};

/// The timeout of an operation that does not set one (`lib/pengine/pe_actions.c`).
const DEFAULT_TIMEOUT: &str = "20s";

pub(crate) const RULE: Rule = Rule {
    id: "profile-operation-differs",
    area: Area::Operations,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "The timeout or interval of an operation differs from the recommendation",
    why: "An operation that exceeds its timeout has failed, and the cluster recovers the resource: \
          a database that needs 50 minutes to load is stopped after 10, again and again. \
          Operations that query the platform must not run too often.",
    remedy: "Set the timeout or interval to the recommended value.",
    references: &[
        references::TRENTO,
        references::AZURE,
        references::OPERATIONS,
    ],
    bad: &[
        Example::new(
            "Ten minutes for the start of a database",
            r#"<resources>
  <primitive id="rsc_hana" class="ocf" provider="suse" type="SAPHana">
    <operations>
      <op id="rsc_hana-start" name="start" interval="0" timeout="«600»"/>
    </operations>
  </primitive>
</resources>
"#,
        )
        .for_profiles(&["sap-hana"]),
        Example::new(
            "The default timeout for the start of a database",
            r#"<resources>
  <primitive id="rsc_hana" class="ocf" provider="suse" type="SAPHana">
    <operations>
      <op id="«rsc_hana-start»" name="start" interval="0"/>
    </operations>
  </primitive>
</resources>
"#,
        )
        .for_profiles(&["sap-hana"]),
    ],
    good: &[Example::new(
        "The recommended timeout",
        r#"<resources>
  <primitive id="rsc_hana" class="ocf" provider="suse" type="SAPHana">
    <operations>
      <op id="rsc_hana-start" name="start" interval="0" timeout="7200"/>
    </operations>
  </primitive>
</resources>
"#,
    )
    .for_profiles(&["sap-hana"])],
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

    for advice in recommendations.for_topic(Topic::Operation) {
        for resource in recommendations.resources(advice.selector) {
            let Some(primitive) = cluster.resolved(&resource) else {
                continue;
            };

            for operation in cluster.operations(primitive) {
                let Some(name) = &operation.name else {
                    continue;
                };
                if name.as_str() != advice.row.name || should_skip(operation, advice.row.field) {
                    continue;
                }

                let subject = Subject::new("op", operation.id());
                let of = format!(
                    "{} of {}",
                    quote_value(name.as_str()),
                    quote_value(resource.id())
                );
                let Some(field) = advice.row.field else {
                    let message = format!(
                        "the resource {} has a recurring monitor: the profile `{}` recommends none ({})",
                        quote_value(resource.id()),
                        advice.profile,
                        vendor_names(&advice.row.given),
                    );
                    let help = format!("remove the monitor; see {}", source_url(&advice.row.given));
                    cx.report(Finding::new(subject, name.span(), message).help(help));
                    continue;
                };
                let Some((value, span)) = effective_value(cluster, operation, field) else {
                    continue;
                };

                if !advice.is_met_by(value) {
                    let description = format!("the {} of {of}", field.name());
                    let finding = advice.violation_finding(subject, &description, value, span);
                    let wanted = advice.wanted_value();
                    let change = wanted.map(|it| Change::operation(operation, field.name(), it));
                    cx.report(finding.fix_by_all(change));
                }
            }
        }
    }
}

/// Returns whether to skip the operation: a monitor without an interval is a probe, and meta-attributes may override
/// the attributes.
fn should_skip(operation: &Operation<'_>, field: Option<OperationField>) -> bool {
    let interval = operation.interval.as_ref().and_then(|it| it.get().ok());
    let is_probe = interval.is_none_or(|interval| interval == cib_model::value::Duration::ZERO);
    let is_monitor = operation
        .name
        .as_ref()
        .is_some_and(|name| name.as_str() == "monitor");
    let said_elsewhere = field.is_some() && !operation.meta_attributes.is_empty();
    (is_monitor && is_probe) || said_elsewhere
}

/// Returns the effective timeout or interval of an operation, and the span to report it at.
fn effective_value<'c>(
    cluster: &Cluster<'c>,
    operation: &'c Operation<'c>,
    field: OperationField,
) -> Option<(&'c str, Span)> {
    if field == OperationField::Interval {
        let interval = operation.interval.as_ref()?;
        return Some((interval.as_str(), interval.span()));
    }
    if let Some(timeout) = &operation.timeout {
        return Some((timeout.as_str(), timeout.span()));
    }

    let id = operation.id.as_ref();
    let place = id.map_or(operation.place.tag, Attr::span);
    match cluster.default_operation_meta("timeout") {
        Some(default) if default.conditional => None,
        Some(default) => Some((default.value.as_str(), place)),
        None => Some((DEFAULT_TIMEOUT, place)),
    }
}
