//! `remote-connection-in-constraint`: the connection to a remote node depends on another resource

use cib_model::cluster::ClusterResource;
use foldhash::HashSet;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "remote-connection-in-constraint",
    area: Area::Remote,
    category: Category::Availability,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "The connection to a remote node depends on another resource",
    why: "If the connection to a remote node stops or moves, everything on that node stops, or \
          moves with it. A colocation or order constraint that ties the connection to another \
          resource causes this whenever that resource fails. crmsh rejects such a configuration.",
    remedy: "Remove the constraint, and tie the resources on the node to each other instead.",
    references: &[references::REMOTE],
    bad: &[
        Example::new(
            "A colocation constraint",
            r#"<configuration>
  <resources>
    <primitive id="far" class="ocf" provider="pacemaker" type="remote"/>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints>
    <rsc_colocation id="far-db" rsc="«far»" with-rsc="db" score="INFINITY"/>
  </constraints>
</configuration>
"#,
        ),
        Example::new(
            "An order constraint",
            r#"<configuration>
  <resources>
    <primitive id="far" class="ocf" provider="pacemaker" type="remote"/>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints>
    <rsc_order id="db-far" first="db" then="«far»"/>
  </constraints>
</configuration>
"#,
        ),
    ],
    good: &[Example::new(
        "A resource that waits for the connection",
        r#"<configuration>
  <resources>
    <primitive id="far" class="ocf" provider="pacemaker" type="remote"/>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints>
    <rsc_order id="far-db" first="far" then="db"/>
  </constraints>
</configuration>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let remotes: HashSet<&str> = cluster
        .remote_connections()
        .map(ClusterResource::id)
        .collect();
    if remotes.is_empty() {
        return;
    }

    let mut dependencies = Vec::new();
    for pair in cx.colocations() {
        let (dependent, primary) = (pair.dependent, pair.primary.resource);
        dependencies.push((
            dependent.resource.id(),
            dependent.name.span(),
            "is colocated with",
            primary,
        ));
    }
    for step in cx.written_orderings().iter() {
        let waiting = step.then.iter();
        dependencies.extend(waiting.map(|then| {
            (
                then.resource.id(),
                then.named,
                "waits for",
                step.first[0].resource,
            )
        }));
    }

    let mut reported = HashSet::default();
    for (id, span, how, other) in dependencies {
        if !remotes.contains(id) || !reported.insert((span, id)) {
            continue;
        }

        let node = quote_value(id);
        let other = quote_value(other.id());
        let message = format!(
            "the connection to the remote node {node} {how} {other}: if {other} fails, everything on the node stops"
        );
        cx.report(
            Finding::new(Subject::new("primitive", id), span, message).help(
                format!("remove the constraint between {node} and {other}, and constrain the resources on the node instead"),
            ),
        );
    }
}
