//! `probes-off-where-allowed`: Pacemaker does not probe a resource on a node that may run it

use cib_model::cib::Location;
use foldhash::HashSet;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "probes-off-where-allowed",
    area: Area::Location,
    category: Category::Safety,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "Pacemaker does not probe a resource on a node that may run it",
    why: "With `resource-discovery=\"never\"`, Pacemaker does not check whether the resource is already \
          running on the node, for example after a restart of the cluster or a manual start. This setting \
          is for nodes that cannot run the resource. On other nodes, an instance can remain undetected, and \
          Pacemaker starts a second one.",
    remedy: "Ban the resource from the node with a score of `-INFINITY`, or remove `resource-discovery`.",
    references: &[references::CONSTRAINTS],
    bad: &[Example::new(
        "`db` may run on `node1`",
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
    <rsc_location id="db-here" rsc="db" node="node1" score="100" resource-discovery="«never»"/>
  </constraints>
</configuration>
"#,
    )],
    good: &[Example::new(
        "`db` is banned from `node1`",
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
    <rsc_location id="db-not-here" rsc="db" node="node1" score="-INFINITY" resource-discovery="never"/>
  </constraints>
</configuration>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let exclusive: HashSet<_> = cluster
        .cib
        .locations()
        .filter(|it| has_discovery(it, "exclusive"))
        .flat_map(resources_and_node)
        .collect();

    for location in cluster
        .cib
        .locations()
        .filter(|it| has_discovery(it, "never"))
    {
        let node = location
            .node
            .as_ref()
            .and_then(|node| cluster.node(node.as_str()));
        let (Some(discovery), Some(node)) = (&location.resource_discovery, node) else {
            continue;
        };

        let is_allowed = |name: &&str| {
            let meant = cluster.resolve_constraint_target(name);
            let first = meant.as_ref().and_then(|meant| meant.resources().first());
            let primitive = first.and_then(|resource| cluster.first_primitive(resource));
            primitive.is_some_and(|of| cluster.placement(of, node).is_allowed() == Some(true))
        };
        // If several constraints cover the node, `exclusive` takes precedence.
        let unprobed = resources_and_node(location).filter(|place| !exclusive.contains(place));
        let Some(name) = unprobed.map(|(name, _)| name).find(is_allowed) else {
            continue;
        };

        let id = location.id();
        let message = format!(
            "the resource {} may run on {}, but is never probed there: it can run twice",
            quote_value(name),
            quote_value(&node.name)
        );
        let subject = Subject::new("rsc_location", id);
        cx.report(Finding::new(subject, discovery.span(), message).help(
            "ban the resource from the node with the score `-INFINITY`, or remove `resource-discovery`",
        ));
    }
}

/// Returns whether the constraint sets `resource-discovery` to this value.
fn has_discovery(location: &Location<'_>, how: &str) -> bool {
    let discovery = location.resource_discovery.as_ref();
    discovery.is_some_and(|discovery| discovery.as_str().eq_ignore_ascii_case(how))
}

/// Returns each resource id of a location constraint, with the name of its node in lower case.
fn resources_and_node<'c>(location: &'c Location<'c>) -> impl Iterator<Item = (&'c str, String)> {
    let names = location.references().map(|(name, _)| name.as_str());
    names.filter_map(|name| Some((name, location.node.as_ref()?.as_str().to_ascii_lowercase())))
}
