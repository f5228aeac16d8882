//! `service-without-failover`: a service can run on only one node

use cib_model::Cluster;
use cib_model::analysis::{self, Confined};
use cib_model::cib::Attr;
use foldhash::{HashMap, HashSet};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "service-without-failover",
    area: Area::Location,
    category: Category::Availability,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "A service can run on only one node",
    why: "A ban also applies to the other members of a group, and to everything that must run with the banned \
          resource. If only one node remains, the service stays down when that node fails. The finding is a \
          warning if the service inherits the limit from another resource, because that is easy to overlook.",
    remedy: "Use a finite score to express a preference, or allow the resource on a second node.",
    references: &[references::CONSTRAINTS],
    bad: &[Example::new(
        "The ban of an address also applies to the web server",
        r#"<configuration>
  <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
  <resources>
    <primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2"/>
    <primitive id="web" class="systemd" type="nginx"/>
  </resources>
  <constraints>
    <rsc_colocation id="web-with-vip" rsc="web" with-rsc="vip" score="INFINITY"/>
    <rsc_location id="«vip-avoids-node2»" rsc="vip" node="node2" score="-INFINITY"/>
  </constraints>
</configuration>
"#,
    )],
    good: &[Example::new(
        "The address only prefers the other node",
        r#"<configuration>
  <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
  <resources>
    <primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2"/>
    <primitive id="web" class="systemd" type="nginx"/>
  </resources>
  <constraints>
    <rsc_colocation id="web-with-vip" rsc="web" with-rsc="vip" score="INFINITY"/>
    <rsc_location id="vip-avoids-node2" rsc="vip" node="node2" score="-100"/>
  </constraints>
</configuration>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Warning],
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let confined = analysis::confined_services(cluster);
    // The instances of a template unit are one service.
    let agent = |entry: &Confined<'_, '_>| {
        let name = cluster.resolved(entry.service)?.agent_name();
        name.split('@').next().map(str::to_owned)
    };

    let mut nodes_by_agent: HashMap<_, HashSet<&str>> = HashMap::default();
    for entry in &confined {
        nodes_by_agent
            .entry(agent(entry))
            .or_default()
            .insert(&entry.node.name);
    }

    let mut by_cause: HashMap<_, Vec<_>> = HashMap::default();
    for entry in &confined {
        let service = Subject::for_resource(&cluster.outermost(entry.service));
        by_cause
            .entry(entry.cause.number())
            .or_default()
            .push(service);
    }
    for entry in &confined {
        // Several nodes each have their own instance of this service.
        let has_twin = nodes_by_agent
            .get(&agent(entry))
            .is_some_and(|nodes| nodes.len() > 1);
        if !has_twin && let Some(services) = by_cause.remove(&entry.cause.number()) {
            cx.report(finding(cluster, entry).affects(services));
        }
    }
}

fn finding<'c>(cluster: &Cluster<'c>, confined: &Confined<'_, 'c>) -> Finding {
    let [service, cause] = [confined.service, confined.cause].map(|it| cluster.outermost(it));
    let [id, other, node] = [service.id(), cause.id(), &confined.node.name].map(quote_value);
    let (reason, severity) = if service.is(&cause) {
        (format!("it can run only on {node}"), Severity::Info)
    } else {
        (
            format!("it must run with {other}, which can run only on {node}"),
            Severity::Warning,
        )
    };
    let message = format!("{id} cannot fail over: {reason}");
    let span = confined.ban.map_or(cause.span(), |ban| {
        ban.id.as_ref().map_or(ban.place.tag, Attr::span)
    });
    Finding::for_resource(&service, span, message)
        .severity(severity)
        .help(format!("allow {other} to run on another node"))
}
