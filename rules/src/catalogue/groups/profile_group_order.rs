//! `profile-group-order`: group members that are not in the recommended order

use cib_model::facts::Topic;

use crate::prelude::*;
use crate::shared::profiles::{Recommendations, source_url, vendor_names};

pub(crate) const RULE: Rule = Rule {
    id: "profile-group-order",
    area: Area::Groups,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "The members of a group are not in the recommended order",
    why: "The members of a group start one after the other, and stop in reverse order. An instance \
          that starts before its address or its file system is available fails.",
    remedy: "Move the members into the recommended order.",
    references: &[references::TRENTO],
    bad: &[
        Example::new(
            "The instance before its address",
            r#"<resources>
  <group id="grp_ascs">
    <primitive id="fs" class="ocf" provider="heartbeat" type="Filesystem"/>
    <primitive id="rsc_ascs" class="ocf" provider="heartbeat" type="SAPInstance">
      <instance_attributes id="i"><nvpair id="i-name" name="InstanceName" value="EN2_ASCS00_sapen2as"/></instance_attributes>
    </primitive>
    <primitive id="«ip»" class="ocf" provider="heartbeat" type="IPaddr2"/>
  </group>
</resources>
"#,
        )
        .for_profiles(&["sap-ascs"]),
    ],
    good: &[
        Example::new(
            "Address, file system and instance, with another member",
            r#"<resources>
  <group id="grp_ascs">
    <primitive id="ip" class="ocf" provider="heartbeat" type="IPaddr2"/>
    <primitive id="fs" class="ocf" provider="heartbeat" type="Filesystem"/>
    <primitive id="mail" class="ocf" provider="heartbeat" type="MailTo"/>
    <primitive id="rsc_ascs" class="ocf" provider="heartbeat" type="SAPInstance">
      <instance_attributes id="i"><nvpair id="i-name" name="InstanceName" value="EN2_ASCS00_sapen2as"/></instance_attributes>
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
    let Some(recommendations) = Recommendations::new(cx) else {
        return;
    };

    for advice in recommendations.for_topic(Topic::GroupOrder) {
        for group in recommendations.resources(advice.selector) {
            let mut last: Option<(usize, &str)> = None;
            for member in cluster.members_of(&group) {
                let Some(agent) = recommendations.agent_of(member) else {
                    continue;
                };

                let kind = agent.rsplit(':').next().unwrap_or_default();
                let Some(at) = advice.row.order.iter().position(|it| *it == kind) else {
                    continue;
                };

                match last {
                    Some((before, id)) if at < before => {
                        let message = format!(
                            "{} starts after {}: the profile `{}` recommends the order {} ({})",
                            quote_value(member.id()),
                            quote_value(id),
                            advice.profile,
                            quote_value(&advice.row.order.join(", ")),
                            vendor_names(&advice.row.given),
                        );
                        let subject = Subject::new("group", group.id());
                        cx.report(Finding::new(subject, member.span(), message).help(format!(
                            "move {} before {}; see {}",
                            quote_value(member.id()),
                            quote_value(id),
                            source_url(&advice.row.given)
                        )));
                        break;
                    }
                    _ => last = Some((at, member.id())),
                }
            }
        }
    }
}
