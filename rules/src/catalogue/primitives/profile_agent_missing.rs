//! `profile-agent-missing`: too few or too many resources with an agent

use cib_model::cib::Attr;
use cib_model::facts::Topic;

use crate::prelude::*;
use crate::shared::profiles::{Recommendations, source_url, vendor_names};

pub(crate) const RULE: Rule = Rule {
    id: "profile-agent-missing",
    area: Area::Primitives,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "The cluster has more or fewer resources of an agent than recommended",
    why: "A group of central services without its address cannot be reached, and one that mounts a \
          mounted file system again fails. Without the agent that listens for events of the \
          platform, Pacemaker does not move the services away before the platform reboots the \
          node.",
    remedy: "Add the missing resource, or remove the extra one.",
    references: &[references::TRENTO, references::AZURE],
    bad: &[
        Example::new(
            "No agent listens for events of the platform",
            "<«resources»/>\n",
        )
        .for_profiles(&["azure"]),
        Example::new(
            "Two fence devices of the platform",
            r#"<resources>
  <clone id="c">
    <primitive id="e" class="ocf" provider="heartbeat" type="azure-events-az"/>
  </clone>
  <primitive id="st1" class="stonith" type="fence_azure_arm"/>
  <primitive id="«st2»" class="stonith" type="fence_azure_arm"/>
</resources>
"#,
        )
        .for_profiles(&["azure"]),
    ],
    good: &[Example::new(
        "An agent for events, and one fence device",
        r#"<resources>
  <clone id="c">
    <primitive id="e" class="ocf" provider="heartbeat" type="azure-events-az"/>
  </clone>
  <primitive id="st" class="stonith" type="fence_azure_arm"/>
</resources>
"#,
    )
    .for_profiles(&["azure"])],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let Some(recommendations) = Recommendations::new(cx) else {
        return;
    };

    let configuration = cluster.cib.configuration.as_ref();
    let section = configuration.and_then(|it| it.resources.as_ref());
    let Some(section) = section.filter(|_| cluster.knows_resources()) else {
        return;
    };

    for advice in recommendations.for_topic(Topic::Agent) {
        let agent = advice.row.name;
        let mut places = Vec::new();
        if advice.selector.is_empty() {
            places.push((
                Subject::new("resources", ""),
                section.place.tag,
                None,
                recommendations.resources(agent),
            ));
        }

        for group in recommendations.resources(advice.selector) {
            let members = cluster.members_of(&group);
            let members =
                members.filter(|it| recommendations.agent_of(it).as_deref() == Some(agent));
            let subject = Subject::new("group", group.id());
            places.push((
                subject,
                group.span(),
                Some(group.id()),
                members.copied().collect(),
            ));
        }

        for (subject, place, group, users) in places {
            if advice.is_met_by(&users.len().to_string()) {
                continue;
            }

            // If there are too many, the last one is reported.
            let wanted = advice.row.least.or(advice.row.is.first().copied());
            let too_few =
                wanted.is_some_and(|least| least.parse().is_ok_and(|least| users.len() < least));
            let last = users.last().filter(|_| !too_few);
            let inside = group.map_or_else(String::new, |id| format!(" in {}", quote_value(id)));
            let count = match users.len() {
                0 => "no resource uses".to_owned(),
                1 => "1 resource uses".to_owned(),
                more => format!("{more} resources use"),
            };
            let message = format!(
                "{count} the agent {}{inside}: the profile `{}` recommends {} ({})",
                quote_value(agent),
                advice.profile,
                advice.describe_value(),
                vendor_names(&advice.row.given),
            );
            let cure = match last {
                Some(extra) => format!("remove the extra resource {}", quote_value(extra.id())),
                None => format!("add a resource with the agent {}", quote_value(agent)),
            };
            let subject = last.map_or(subject, |it| Subject::new("primitive", it.id()));
            let span = last.map_or(place, |it| it.id_attr().map_or(it.place().tag, Attr::span));
            cx.report(
                Finding::new(subject, span, message)
                    .help(format!("{cure}; see {}", source_url(&advice.row.given))),
            );
        }
    }
}
