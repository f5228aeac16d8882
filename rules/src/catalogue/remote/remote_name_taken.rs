//! `remote-name-taken`: a remote node with the name of another node or resource

use std::cell::LazyCell;

use cib_model::Span;
use cib_model::cib::Node;
use cib_model::cluster::ClusterResource;
use foldhash::{HashMap, HashMapExt as _};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "remote-name-taken",
    area: Area::Remote,
    category: Category::Availability,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "A remote or guest node has the name of another node or resource",
    why: "The connection to a remote or guest node is a resource with the name of the node. If a \
          resource, a cluster node or another remote node has the same name, Pacemaker confuses \
          them: a connection never starts, a resource runs in the guest of the same name, or a \
          guest runs beside the resource that contains it. `crm_verify` reports nothing, or an \
          invalid order of a resource with itself.",
    remedy: "Give the node a unique name.",
    references: &[references::REMOTE, references::RESOURCES],
    bad: &[Example::new(
        "The name of a cluster node",
        r#"<configuration>
  <nodes>
    <node id="1" uname="node1"/>
    <node id="2" uname="node2"/>
  </nodes>
  <resources>
    <primitive id="vm" class="ocf" provider="heartbeat" type="VirtualDomain">
      <meta_attributes id="vm-meta">
        <nvpair id="vm-remote-node" name="remote-node" value="«node2»"/>
      </meta_attributes>
    </primitive>
  </resources>
</configuration>
"#,
    )],
    good: &[Example::new(
        "Unique names",
        r#"<configuration>
  <nodes>
    <node id="1" uname="node1"/>
    <node id="2" uname="node2"/>
  </nodes>
  <resources>
    <primitive id="vm" class="ocf" provider="heartbeat" type="VirtualDomain">
      <meta_attributes id="vm-meta">
        <nvpair id="vm-remote-node" name="remote-node" value="guest1"/>
      </meta_attributes>
    </primitive>
    <primitive id="far" class="ocf" provider="pacemaker" type="remote"/>
  </resources>
</configuration>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    // Built lazily, because most clusters have no remote or guest nodes.
    let members = LazyCell::new(|| -> HashMap<String, Span> {
        let is_member = |node: &&Node<'_>| {
            let kind = node.kind.as_ref();
            kind.is_none_or(|kind| kind.as_str() == "member")
        };
        let members = cluster.cib.nodes().filter(is_member);
        let names = members
            .filter_map(|node| node.uname.as_ref())
            .map(|name| (name.as_str().to_ascii_lowercase(), name.span()));
        names.collect()
    });
    let mut guests: HashMap<&str, Span> = HashMap::new();

    for resource in cluster.remote_connections() {
        if let Some(other) = members.get(&resource.id().to_ascii_lowercase()) {
            cx.report(finding(
                resource,
                resource.id(),
                resource.span(),
                *other,
                "a cluster node",
            ));
        }
    }

    for (resource, setting) in cluster.guests() {
        let name = setting.value.as_str();
        let span = setting.value.span();
        let (other, what) = if let Some(member) = members.get(&name.to_ascii_lowercase()) {
            (*member, "a cluster node")
        } else if let Some(other) = cluster.resource(name) {
            let what = if other.is(resource) {
                "the resource that it runs in"
            } else {
                "a resource"
            };
            (other.span(), what)
        } else if let Some(first) = guests.get(name) {
            (*first, "another guest node")
        } else {
            guests.insert(name, span);
            continue;
        };
        cx.report(finding(resource, name, span, other, what));
    }
}

fn finding(
    resource: &ClusterResource<'_>,
    name: &str,
    span: Span,
    other: Span,
    what: &str,
) -> Finding {
    let message = format!(
        "the remote or guest node {} has the name of {what}: Pacemaker confuses them",
        quote_value(name)
    );
    Finding::for_resource(resource, span, message)
        .related(other, "has the same name")
        .help("give the node a unique name")
}
