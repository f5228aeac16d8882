//! `resource-stickiness-unset`: a resource that moves back as soon as its preferred node returns

use cib_model::Cluster;
use cib_model::change::{Change, ChangeTarget};
use cib_model::cib::Location;
use cib_model::cluster::{ClusterResource, ResourceElement};
use cib_model::value::Score;
use foldhash::{HashMap, HashMapExt as _};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "resource-stickiness-unset",
    area: Area::Primitives,
    category: Category::Availability,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "A resource moves back as soon as its preferred node returns",
    why: "Without `resource-stickiness`, nothing outweighs the preference for a node. When that \
          node returns after a failure, Pacemaker stops the resource where it runs and starts it \
          there: a second, unnecessary outage at an unplanned time.",
    remedy: "Set `resource-stickiness` in `<rsc_defaults>` to more than the score of the \
             preference. If the resource should move back, set a stickiness of 0.",
    references: &[references::RESOURCES, references::CONSTRAINTS],
    bad: &[Example::new(
        "A preference without a stickiness",
        r#"<configuration>
  <crm_config/>
  <nodes>
    <node id="1" uname="node1"/>
    <node id="2" uname="node2"/>
  </nodes>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints>
    <rsc_location id="db-here" rsc="db" node="node1" score="«100»"/>
  </constraints>
</configuration>
"#,
    )],
    good: &[Example::new(
        "A preference for a node that does not exist",
        r#"<configuration>
  <crm_config/>
  <nodes>
    <node id="1" uname="node1"/>
    <node id="2" uname="node2"/>
  </nodes>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints>
    <rsc_location id="db-there" rsc="db" node="node3" score="100"/>
  </constraints>
</configuration>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let is_whole =
        cluster.knows_options() && cluster.knows_resources() && cluster.knows_constraints();
    if !is_whole || cluster.members().is_some_and(|members| members.len() < 2) {
        return;
    }

    let mut strongest: Vec<(&ClusterResource<'_>, Score, &Location<'_>)> = Vec::new();
    let mut places = HashMap::new();
    let locations = cluster.cib.locations();
    for (location, (name, role)) in
        locations.flat_map(|location| location.references().map(move |it| (location, it)))
    {
        let preference = role
            .is_none()
            .then(|| failback_preference(cluster, location, name.as_str()));
        let Some((resource, score)) = preference.flatten() else {
            continue;
        };

        let at = *places.entry(resource.id()).or_insert_with(|| {
            strongest.push((resource, score, location));
            strongest.len() - 1
        });
        if let Some(known) = strongest.get_mut(at).filter(|known| known.1 < score) {
            *known = (resource, score, location);
        }
    }

    let Some((resource, strength, location)) = strongest.first() else {
        return;
    };

    let others = match strongest.len() - 1 {
        0 => String::new(),
        1 => " (also affects one other resource)".to_owned(),
        others => format!(" (also affects {others} other resources)"),
    };
    let (Some(score), Some(node)) = (&location.score, &location.node) else {
        return;
    };

    let message = format!(
        "{} has no `resource-stickiness`, so it will move back as soon as {} returns{others}",
        quote_value(resource.id()),
        quote_value(node.as_str())
    );
    let more = strength.plus(Score::new(1)).number().to_string();
    let subject = Subject::new("rsc_location", location.id());
    cx.report(
        Finding::new(subject, score.span(), message)
            .affects(strongest.iter().map(|(resource, _, location)| Affected {
                alone: None,
                degree: 0,
                object: Subject::new("rsc_location", location.id()),
                aliases: vec![resource.id().to_owned()],
            }))
            .help("set a default `resource-stickiness` higher than the location constraint's score")
            .change(Change::set(
                ChangeTarget::ResourceDefaults,
                STICKINESS,
                more,
            )),
    );
}

/// Returns the resource and score, if the constraint makes a resource without stickiness fail back to its preferred
/// node.
fn failback_preference<'v, 'c>(
    cluster: &'v Cluster<'c>,
    location: &Location<'c>,
    name: &str,
) -> Option<(&'v ClusterResource<'c>, Score)> {
    let score = location.score.as_ref()?.get().ok()?;
    let resource = cluster.resource(name)?;
    let node = location.node.as_ref()?;
    let is_there = cluster.nodes().is_none() || cluster.node(node.as_str()).is_some();
    let prefers = score > Score::ZERO && score < Score::INFINITY && is_there;
    let may_stay = || {
        let mut all = cluster.members_of(resource).chain([resource]);
        all.any(|one| cluster.meta_of(one, STICKINESS).is_some())
    };
    let moves = match resource.element {
        ResourceElement::Primitive(_) => {
            let resolved = cluster.resolved(resource)?;
            cluster.container_of(resource).is_none() && resolved.class() != "stonith"
        }
        ResourceElement::Group(_) => cluster.container_of(resource).is_none(),
        // Clone instances have a default stickiness.
        ResourceElement::Clone { .. } | ResourceElement::Bundle(_) => false,
    };
    (prefers && moves && location.lifetime.is_none() && !may_stay()).then_some((resource, score))
}

const STICKINESS: &str = "resource-stickiness";
