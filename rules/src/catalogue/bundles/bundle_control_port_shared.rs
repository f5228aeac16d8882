//! `bundle-control-port-shared`: two bundles use the same control port

use cib_model::cluster::ClusterResource;
use cib_model::value::Score;
use cib_model::{Cluster, facts};
use foldhash::{HashMap, HashMapExt as _, HashSet};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "bundle-control-port-shared",
    area: Area::Bundles,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "Two bundles use the same control port",
    why: "Without their own addresses, the containers listen on the `control-port` of their node. \
          Two bundles with the same port cannot run on one node. A bundle with the port 3121 \
          cannot run on a remote node, which uses this port itself. The second one fails to start, \
          or the cluster connects to the wrong one.",
    remedy: "Give each bundle its own `control-port`, and not 3121 if there are remote nodes. Or \
             set `ip-range-start` to give the containers addresses.",
    references: &[references::CLONES],
    bad: &[Example::new(
        "Two bundles with the same port",
        r#"<resources>
  <bundle id="dbs">
    <podman image="example.com/db:1" replicas="2"/>
    <network control-port="3121"/>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </bundle>
  <bundle id="webs">
    <podman image="example.com/db:1" replicas="2"/>
    <network control-port="«3121»"/>
    <primitive id="web" class="ocf" provider="heartbeat" type="nginx"/>
  </bundle>
</resources>
"#,
    )],
    good: &[Example::new(
        "Two bundles with different ports",
        r#"<resources>
  <bundle id="dbs">
    <podman image="example.com/db:1" replicas="2"/>
    <network control-port="3121"/>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </bundle>
  <bundle id="webs">
    <podman image="example.com/db:1" replicas="2"/>
    <network control-port="3122"/>
    <primitive id="web" class="ocf" provider="heartbeat" type="nginx"/>
  </bundle>
</resources>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let apart = anti_colocated_pairs(cx);
    let mut taken: HashMap<i64, &ClusterResource<'_>> = HashMap::new();
    for (resource, bundle) in cluster.bundles() {
        let Some(network) = bundle
            .network
            .as_ref()
            .filter(|_| bundle.primitive.is_some())
        else {
            continue;
        };
        let Some(attr) = network
            .control_port
            .as_ref()
            .filter(|_| network.ip_range_start.is_none())
        else {
            continue;
        };

        let port = bundle.control_port();
        let id = quote_value(resource.id());
        let (other, message) = if let Some(other) = taken.get(&port).copied() {
            if apart.contains(&(resource.id(), other.id())) {
                continue;
            }
            let message = format!(
                "the bundles {id} and {} use the same control port {port}: they cannot run on the same node",
                quote_value(other.id())
            );
            (other, message)
        } else {
            taken.insert(port, resource);
            let Some(remote) = allowed_remote_node(cluster, resource)
                .filter(|_| port == i64::from(facts::control_port()))
            else {
                continue;
            };

            let message = format!(
                "the bundle {id} cannot run on the remote node {}: both listen on the port {port}",
                quote_value(remote.id())
            );
            (remote, message)
        };
        cx.report(
            Finding::for_resource(resource, attr.span(), message)
                .related(other.span(), "listens on the same port")
                .help("set another `control-port`, or set `ip-range-start`"),
        );
    }
}

/// Returns the pairs of resources that colocations keep on different nodes, in both orders.
fn anti_colocated_pairs<'c>(cx: &Context<'c>) -> HashSet<(&'c str, &'c str)> {
    cx.colocations()
        .filter(|pair| pair.score.is_some_and(Score::is_ban))
        .map(|pair| (pair.dependent.resource.id(), pair.primary.resource.id()))
        .flat_map(|(one, other)| [(one, other), (other, one)])
        .collect()
}

/// Returns a remote node on which location constraints allow the bundle to run.
fn allowed_remote_node<'v, 'c>(
    cluster: &'v Cluster<'c>,
    bundle: &ClusterResource<'c>,
) -> Option<&'v ClusterResource<'c>> {
    let inner = cluster.members_of(bundle).next()?;
    let inner = cluster.resolved(inner)?;
    cluster.remote_connections().find(|remote| {
        let node = cluster.node(remote.id());
        node.is_some_and(|node| cluster.placement(inner, node).is_allowed() == Some(true))
    })
}
