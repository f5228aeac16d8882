//! `stickiness-outweighed`: a resource moves back when its preferred node returns, although it has a stickiness

use cib_model::drill::{Event, HarmCause, HarmKind};
use cib_model::internal::StableSort as _;
use cib_model::value::{Scalar as _, Score};

use crate::prelude::*;
use crate::shared::drill::{drill, harms};

pub(crate) const RULE: Rule = Rule {
    id: "stickiness-outweighed",
    area: Area::Location,
    category: Category::Availability,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "A preference for a node outweighs the stickiness",
    why: "`resource-stickiness` keeps a resource where it runs only if it exceeds the preference for the other node. \
          Otherwise Pacemaker moves the resource back as soon as that node returns, which interrupts it a second \
          time. `pcs constraint location ... prefers` uses `INFINITY` unless you give a score.",
    remedy: "Lower the score of the preference below the stickiness.",
    references: &[references::CONSTRAINTS],
    bad: &[Example::new(
        "`db` moves back in spite of its stickiness",
        r#"<configuration>
  <crm_config>
    <cluster_property_set id="options">
      <nvpair id="options-stonith" name="stonith-enabled" value="false"/>
    </cluster_property_set>
  </crm_config>
  <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
  <resources>
    <primitive id="db" class="systemd" type="postgresql"/>
  </resources>
  <constraints>
    <rsc_location id="db-on-node1" rsc="db" node="node1" score="«INFINITY»"/>
  </constraints>
  <rsc_defaults>
    <meta_attributes id="defaults">
      <nvpair id="stickiness" name="resource-stickiness" value="100"/>
    </meta_attributes>
  </rsc_defaults>
</configuration>
"#,
    )],
    good: &[Example::new(
        "The preference decides only where `db` starts",
        r#"<configuration>
  <crm_config>
    <cluster_property_set id="options">
      <nvpair id="options-stonith" name="stonith-enabled" value="false"/>
    </cluster_property_set>
  </crm_config>
  <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
  <resources>
    <primitive id="db" class="systemd" type="postgresql"/>
  </resources>
  <constraints>
    <rsc_location id="db-on-node1" rsc="db" node="node1" score="50"/>
  </constraints>
  <rsc_defaults>
    <meta_attributes id="defaults">
      <nvpair id="stickiness" name="resource-stickiness" value="100"/>
    </meta_attributes>
  </rsc_defaults>
</configuration>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    // Filter first: most preferences are below the stickiness, and need no simulation.
    let preferences = cluster.cib.locations().filter_map(|location| {
        let id = location.id.as_ref()?.as_str();
        let score = location.score.as_ref()?;
        let resource = cluster.resource(location.references().next()?.0.as_str())?;
        let stickiness = Score::read(
            cluster
                .meta_of(resource, "resource-stickiness")?
                .value
                .as_str(),
        )
        .ok()?;
        let node = cluster.node(location.node.as_ref()?.as_str())?;
        // A constraint that remains from a manual move has to be removed instead.
        let may_win =
            stickiness > Score::ZERO && score.get().ok()? > stickiness && !id.starts_with("cli-");
        may_win.then_some((&*node.name, id, score, resource))
    });
    let mut preferences: Vec<_> = preferences.collect();
    preferences.stable_sort_by_key(|(node, ..)| *node);

    for for_node in preferences.chunk_by(|one, other| one.0 == other.0) {
        let Some(drill) = drill(cx, 2 * preferences.len()) else {
            return;
        };
        let moves = harms(
            cx,
            &drill,
            &Event::NodeReturns(for_node[0].0),
            HarmKind::MovesAgain,
        );

        for (node, id, score, resource) in for_node {
            if moves
                .iter()
                .any(|it| it.cause == Some(HarmCause::Constraint(id)))
            {
                let message = format!(
                    "{} moves back as soon as {} returns: the score of {} outweighs its stickiness",
                    quote_value(resource.id()),
                    quote_value(node),
                    quote_value(id)
                );
                cx.report(Finding::new(Subject::new("rsc_location", *id), score.span(), message).help("lower the score below the `resource-stickiness`, unless the resource should move back"));
            }
        }
    }
}
