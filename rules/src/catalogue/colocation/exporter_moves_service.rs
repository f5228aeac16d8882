//! `exporter-moves-service`: the failure of a metrics exporter can move the service that it monitors

use cib_model::cluster::{ClusterResource, ColocatedPair};
use cib_model::{Cluster, facts};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "exporter-moves-service",
    area: Area::Colocation,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "The failure of a metrics exporter can move the service that it monitors",
    why: "A mandatory colocation works in both directions: if the exporter fails on a node, Pacemaker looks for a node on \
          which both can run, and moves the service there. The monitoring then causes the outage that it should \
          report.",
    remedy: "Set `influence=\"false\"` on the colocation constraint (Pacemaker 2.1 and later), or use a low score instead of \
             `INFINITY`.",
    references: &[references::CONSTRAINTS],
    bad: &[Example::new(
        "The exporter must run with the database",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="heartbeat" type="pgsql"/>
    <primitive id="metrics" class="systemd" type="prometheus-postgres-exporter"/>
  </resources>
  <constraints>
    <rsc_colocation id="metrics-db" rsc="«metrics»" with-rsc="db" score="INFINITY"/>
  </constraints>
</configuration>
"#,
    )],
    good: &[Example::new(
        "The exporter follows the database, and never moves it",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="heartbeat" type="pgsql"/>
    <primitive id="metrics" class="systemd" type="prometheus-postgres-exporter"/>
  </resources>
  <constraints>
    <rsc_colocation id="metrics-db" rsc="metrics" with-rsc="db" score="INFINITY" influence="false"/>
  </constraints>
</configuration>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for pair in cx.colocations() {
        let exporter = pair.dependent.resource;
        let service = pair.primary.resource;
        if !pair.is_together()
            || !is_exporter(cluster, exporter)
            || is_exporter(cluster, service)
            || !influences_primary(cluster, &pair)
        {
            continue;
        }

        let id = pair.colocation.id();
        let message = format!(
            "if {} fails, it can move {} to another node: the colocation {} is mandatory",
            quote_value(exporter.id()),
            quote_value(service.id()),
            quote_value(id)
        );
        let subject = Subject::new("rsc_colocation", id);
        cx.report(
            Finding::new(subject, pair.dependent.name.span(), message)
                .help("set `influence=\"false\"`, or use a low score instead of `INFINITY`"),
        );
    }
}

/// Returns whether all primitives in the resource are metrics exporters or similar reporters.
fn is_exporter<'c>(cluster: &Cluster<'c>, resource: &ClusterResource<'c>) -> bool {
    let within = cluster.primitives_within(resource);
    let agents: Vec<_> = within
        .iter()
        .filter_map(|it| cluster.resolved(it)?.agent())
        .collect();
    !agents.is_empty() && agents.iter().all(|it| facts::is_reporter(it.as_str()))
}

/// Returns whether the dependent affects the placement of the primary: `influence` decides, or else the dependent's
/// `critical`.
fn influences_primary<'c>(cluster: &Cluster<'c>, pair: &ColocatedPair<'_, 'c>) -> bool {
    if let Some(influence) = &pair.colocation.influence {
        return influence.get() != Ok(false);
    }
    let critical = cluster.meta_flag(pair.dependent.resource, "critical");
    critical.is_none_or(|(is_critical, _)| is_critical)
}
