//! `profile-default-differs`: a default for resources or operations that differs from the recommendation

use cib_model::change::ChangeTarget;
use cib_model::cib::Attr;
use cib_model::facts::Topic;

use crate::prelude::*;
use crate::shared::profiles::Recommendations;

pub(crate) const RULE: Rule = Rule {
    id: "profile-default-differs",
    area: Area::Primitives,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A default for resources or operations differs from the recommendation",
    why: "The defaults decide how often a resource may fail before it moves, and how strongly it \
          prefers to stay on its node. With other values, a takeover may happen too early or not \
          at all. Agents for SAP rely on particular values.",
    remedy: "Set the default to the recommended value.",
    references: &[references::TRENTO, references::AZURE],
    bad: &[
        Example::new(
            "Resources move after three failures instead of 5000",
            r#"<rsc_defaults>
  <meta_attributes id="rsc-options">
    <nvpair id="r-stickiness" name="resource-stickiness" value="1000"/>
    <nvpair id="r-threshold" name="migration-threshold" value="«3»"/>
  </meta_attributes>
</rsc_defaults>
"#,
        )
        .for_profiles(&["sap-hana"]),
        Example::new(
            "`resource-stickiness` is not set",
            r#"<rsc_defaults>
  <meta_attributes id="«rsc-options»">
    <nvpair id="r-threshold" name="migration-threshold" value="5000"/>
  </meta_attributes>
</rsc_defaults>
"#,
        )
        .for_profiles(&["sap-hana"]),
    ],
    good: &[Example::new(
        "The recommended values",
        r#"<rsc_defaults>
  <meta_attributes id="rsc-options">
    <nvpair id="r-stickiness" name="resource-stickiness" value="1000"/>
    <nvpair id="r-threshold" name="migration-threshold" value="5000"/>
  </meta_attributes>
</rsc_defaults>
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

    let configuration = cluster.cib.configuration.as_ref();
    let resources = configuration.and_then(|it| it.rsc_defaults.as_ref());
    let operations = configuration.and_then(|it| it.op_defaults.as_ref());
    let resources = resources.map(|it| (it.place, it.meta_attributes.first()));
    let operations = operations.map(|it| (it.place, it.meta_attributes.first()));
    for (topic, kind, section) in [
        (Topic::ResourceDefault, "rsc_defaults", resources),
        (Topic::OperationDefault, "op_defaults", operations),
    ] {
        for advice in recommendations.for_topic(topic) {
            let name = advice.row.name;
            let subject = Subject::new(kind, "");
            let description = format!("the default of {} in `{kind}`", quote_value(name));
            let (setting, among) = match topic {
                Topic::ResourceDefault => {
                    (cluster.default_meta(name), ChangeTarget::ResourceDefaults)
                }
                _ => (
                    cluster.default_operation_meta(name),
                    ChangeTarget::OperationDefaults,
                ),
            };
            let finding = match (setting, section) {
                (Some(setting), _) if advice.is_violated_by(&setting) => {
                    let value = setting.value;
                    advice.violation_finding(subject, &description, value.as_str(), value.span())
                }
                (None, Some((place, set))) if advice.must_be_set() => {
                    let id = set.and_then(|set| set.id.as_ref());
                    advice.unset_finding(subject, &description, id.map_or(place.tag, Attr::span))
                }
                _ => continue,
            };
            cx.report(finding.fix_by(advice.change(among, name)));
        }
    }
}
