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
    let colocated = cluster
        .cib
        .colocations()
        .map(|it| (it.rsc.as_ref(), "is colocated with"));
    let ordered = cluster
        .cib
        .orders()
        .map(|it| (it.then.as_ref(), "waits for"));

    let with = cluster.cib.colocations().map(|it| it.with_rsc.as_ref());
    let before = cluster.cib.orders().map(|it| it.first.as_ref());
    for ((dependent, how), other) in colocated.chain(ordered).zip(with.chain(before)) {
        let (Some(dependent), Some(other)) = (dependent, other) else {
            continue;
        };
        let Some(id) = remotes.get(dependent.as_str()) else {
            continue;
        };

        let node = quote_value(id);
        let other = quote_value(other.as_str());
        let message = format!(
            "the connection to the remote node {node} {how} {other}: if {other} fails, everything on the node stops"
        );
        cx.report(
            Finding::new(Subject::new("primitive", *id), dependent.span(), message).help(
                format!("remove the constraint between {node} and {other}, and constrain the resources on the node instead"),
            ),
        );
    }
}
