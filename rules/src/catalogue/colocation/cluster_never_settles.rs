//! `cluster-never-settles`: pacemaker moves or restarts a resource again and again

use cib_model::drill::Event;
use cib_model::value::{Role, Score};

use crate::prelude::*;
use crate::shared::drill::{count_node_events, simulator, skip_unknown};

pub(crate) const RULE: Rule = Rule {
    id: "cluster-never-settles",
    area: Area::Colocation,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "Pacemaker moves or restarts a resource again and again",
    why: "Each move changes the scores that caused it, for example because a resource follows the unpromoted \
          instance and its stickiness attracts the promotion. Pacemaker then never reaches a stable placement. \
          cib-lint simulates a cold start and each node failure. With a promotable clone the result depends on \
          the agent's promotion scores, so the finding is only an info.",
    remedy: "Remove the constraint or the stickiness that closes the loop. `cib-lint drill` shows the events.",
    references: &[references::CONSTRAINTS],
    bad: &[Example::new(
        "The stickiness of `report` attracts the promotion to its node",
        r#"<configuration>
  <crm_config>
    <cluster_property_set id="options">
      <nvpair id="options-stonith" name="stonith-enabled" value="false"/>
    </cluster_property_set>
  </crm_config>
  <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
  <resources>
    <clone id="dbs">
      <meta_attributes id="dbs-meta">
        <nvpair id="dbs-promotable" name="promotable" value="true"/>
      </meta_attributes>
      <primitive id="«db»" class="ocf" provider="pacemaker" type="Stateful"/>
    </clone>
    <primitive id="report" class="systemd" type="report">
      <meta_attributes id="report-meta">
        <nvpair id="report-stickiness" name="resource-stickiness" value="10"/>
      </meta_attributes>
    </primitive>
  </resources>
  <constraints>
    <rsc_colocation id="with-replica" rsc="report" with-rsc="dbs" with-rsc-role="Unpromoted" score="INFINITY"/>
  </constraints>
</configuration>
"#,
    )],
    good: &[Example::new(
        "`report` has no stickiness",
        r#"<configuration>
  <crm_config>
    <cluster_property_set id="options">
      <nvpair id="options-stonith" name="stonith-enabled" value="false"/>
    </cluster_property_set>
  </crm_config>
  <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
  <resources>
    <clone id="dbs">
      <meta_attributes id="dbs-meta">
        <nvpair id="dbs-promotable" name="promotable" value="true"/>
      </meta_attributes>
      <primitive id="db" class="ocf" provider="pacemaker" type="Stateful"/>
    </clone>
    <primitive id="report" class="systemd" type="report">
      <meta_attributes id="report-meta">
        <nvpair id="report-stickiness" name="resource-stickiness" value="0"/>
      </meta_attributes>
    </primitive>
  </resources>
  <constraints>
    <rsc_colocation id="with-replica" rsc="report" with-rsc="dbs" with-rsc-role="Unpromoted" score="INFINITY"/>
  </constraints>
</configuration>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Info],
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    // A loop needs a score that a move reverses: a negative one, one for the other role, or an attribute that moves.
    let mut pairs = cx.colocations();
    let may_loop = pairs
        .any(|it| it.score < Some(Score::ZERO) || it.primary.role == Some(Role::Unpromoted))
        || cluster.has_agent(&|it| it.is_agent("ocf", Some("pacemaker"), "attribute"));
    let (Some(drill), Some(members)) = (
        may_loop
            .then(|| simulator(cx, count_node_events(cluster)))
            .flatten(),
        cluster.members(),
    ) else {
        return;
    };

    if let Err(unknown) = drill.placement_after(&Event::Now)
        && !unknown.never_settles()
    {
        skip_unknown(cx, unknown);
    }
    let failures = members.iter().map(|node| Event::NodeFails(&node.name));
    let endless = std::iter::once(Event::Start)
        .chain(failures)
        .find_map(|event| {
            let why = drill.placement_after(&event).err()?;
            if !why.never_settles() {
                skip_unknown(cx, why);
                return None;
            }
            Some((event, cluster.resource(why.resource?)?))
        });
    let Some((event, resource)) = endless else {
        return;
    };

    let when = match event {
        Event::NodeFails(node) => format!("after {} fails", quote_value(node)),
        _ => "after a cold start".to_owned(),
    };
    let mut resources = cluster.resources().iter();
    let (assumption, severity) = if resources.any(|it| cluster.is_promotable(it) == Some(true)) {
        (" and with low promotion scores", Severity::Info)
    } else {
        ("", Severity::Warning)
    };
    let id = quote_value(resource.id());
    let message = format!(
        "{when}{assumption}, the cluster never settles: Pacemaker moves or restarts {id} again and again"
    );
    cx.report(
        Finding::for_resource(resource, resource.span(), message)
            .severity(severity)
            .help(format!("check the constraints and the stickiness of {id}, and of the resources that follow it")),
    );
}
