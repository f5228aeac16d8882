//! `fence-shared-hypervisor`: a node can be fenced only through its own hypervisor

use std::iter::once;

use cib_model::Cluster;
use cib_model::cluster::{Hypervisor, NoQuorumPolicy};
use cib_model::corosync::EvenSplit;
use cib_model::facts::Through;
use cib_model::text::{prose_list, truncated_list};
use foldhash::{HashMap, HashSet};

use crate::prelude::*;
use crate::shared::corosync::corosync_confs;
use crate::shared::sbd_advice::sbd_method;
use crate::shared::single_node::has_one_vote;

pub(crate) const RULE: Rule = Rule {
    id: "fence-shared-hypervisor",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "A node can be fenced only through its own hypervisor",
    why: "When a hypervisor fails, its nodes are lost, and their fence devices get no answer. Pacemaker cannot \
          confirm that the nodes are off, so it does not recover their resources. This is a warning if the \
          other nodes keep quorum and could take over. Otherwise it is advice: the cluster stops anyway.",
    remedy: "Add a second fencing level that works without the hypervisor: its BMC or power outlet, \
          or SBD, which needs a shared disk if the cluster has `two_node`. Distribute the nodes so that no hypervisor has half of them or more, or add a quorum device.",
    references: &[references::FENCING],
    bad: &[Example::new(
        "One node on each hypervisor, and no second level",
        r#"<configuration>
  <crm_config/>
  <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
  <resources>
    <primitive id="fence-node1" class="stonith" type="external/libvirt">
      <instance_attributes id="fence-node1-params">
        <nvpair id="fence-node1-hostlist" name="hostlist" value="node1"/>
        <nvpair id="fence-node1-uri" name="hypervisor_uri" value="qemu+ssh://«host1»/system"/>
      </instance_attributes>
    </primitive>
    <primitive id="fence-node2" class="stonith" type="external/libvirt">
      <instance_attributes id="fence-node2-params">
        <nvpair id="fence-node2-hostlist" name="hostlist" value="node2"/>
        <nvpair id="fence-node2-uri" name="hypervisor_uri" value="qemu+ssh://host2/system"/>
      </instance_attributes>
    </primitive>
  </resources>
</configuration>
"#,
    )],
    good: &[Example::new(
        "SBD is the second level",
        r#"<configuration>
  <crm_config/>
  <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
  <resources>
    <primitive id="libvirt" class="stonith" type="external/libvirt">
      <instance_attributes id="libvirt-params">
        <nvpair id="libvirt-hostlist" name="hostlist" value="node1,node2"/>
        <nvpair id="libvirt-uri" name="hypervisor_uri" value="qemu+ssh://host1/system"/>
      </instance_attributes>
    </primitive>
    <primitive id="sbd" class="stonith" type="external/sbd"/>
  </resources>
  <fencing-topology>
    <fencing-level id="first" target-pattern="node.*" index="1" devices="libvirt"/>
    <fencing-level id="second" target-pattern="node.*" index="2" devices="sbd"/>
  </fencing-topology>
</configuration>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Warning],
    fact: Some(Fact::Clause("fencing works unless a hypervisor fails")),
    needs_working_devices: true,
    // Not every cluster can have a second level.
    is_often_accepted: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let mut hosts = cluster.hypervisors();
    let all_guests: HashSet<_> = hosts
        .iter()
        .flat_map(|it| &it.guests)
        .map(|it| it.name.clone())
        .collect();
    // Another failure does not matter to a node that cannot be fenced anyway.
    if hosts.iter().any(|host| !host.dependents.is_empty()) && cx.has_unfenceable_node() {
        let unfenceable = cluster.unfenceable_nodes(cx.companions);
        let unfenceable: HashSet<_> = unfenceable.map(|fencing| fencing.node.name).collect();
        for host in &mut hosts {
            host.dependents
                .retain(|node| !unfenceable.contains(&node.name));
        }
    }
    hosts.retain(|host| !host.dependents.is_empty());
    let dependents: usize = hosts.iter().map(|host| host.dependents.len()).sum();
    let is_alone = has_one_vote(cx) || (cluster.nodes().is_none() && dependents < 2);
    if hosts.is_empty() || is_alone || cx.malformed_lists().next().is_some() {
        return;
    }

    // A node whose host is not known may fail too, and take quorum with it.
    let mut members = cluster.members().unwrap_or_default().into_iter();
    let knows_hosts = members
        .all(|it| all_guests.contains(&it.name) || is_outside_hypervisors(cluster, &it.name));
    let blocking = hosts
        .iter()
        .position(|host| knows_hosts && blocks_failover(cx, host));
    // A guest that migrates depends on several hosts, and gets one entry with all of them.
    let mut affected = Vec::new();
    let mut indexes = HashMap::default();
    for host in &hosts {
        for node in &host.dependents {
            let index = *indexes.entry(&*node.name).or_insert_with(|| {
                affected.push(
                    Affected::fencing_of(cluster, &node.name)
                        .alone_at(host.span, describe(&node.name, host)),
                );
                affected.len() - 1
            });
            affected[index].aliases.push(host.host.to_owned());
        }
    }

    let host = hosts.remove(blocking.unwrap_or(0));
    let mut finding = finding(cx, &host, &hosts).affects(affected);
    finding.severity = blocking.map(|_| Severity::Warning);
    cx.report(finding.classified_as(CoreCheck::Fencing, FencingEffect::None));
}

/// Creates one finding for all hosts that nodes depend on.
fn finding(cx: &Context<'_>, host: &Hypervisor<'_>, others: &[Hypervisor<'_>]) -> Finding {
    let cluster = cx.cluster;
    let name = quote_value(host.host);
    let has_all = cluster
        .nodes()
        .is_none_or(|nodes| nodes.len() == host.guests.len());
    let (message, advice) =
        if others.is_empty() && has_all && host.dependents.len() == host.guests.len() {
            let message = format!(
                "all fence devices depend on hypervisor {name}: if it fails, no node can be fenced"
            );
            (message, "spread the nodes across several hosts, and add")
        } else {
            (describe_all(host, others), "add")
        };

    let mut finding = Finding::new(Subject::new("cluster", ""), host.span, message).help(format!(
        "{advice} a second fencing level that works when the hypervisor is down (its BMC or power outlet, or {})", sbd_method(cx)
    ));
    for other in others.iter().take(3) {
        let node = quote_value(&other.dependents[0].name);
        finding = finding.related(
            other.span,
            format!("{node} cannot be fenced if this host fails"),
        );
    }
    finding
}

/// Describes the risk for the nodes on all these hosts.
fn describe_all(host: &Hypervisor<'_>, others: &[Hypervisor<'_>]) -> String {
    const MAX_NAMED: usize = 4;
    let first = host
        .unfenceable_guests()
        .next()
        .unwrap_or(&host.dependents[0]);
    let mut seen = HashSet::default();
    let names: Vec<_> = once(first)
        .chain(
            once(host)
                .chain(others)
                .flat_map(Hypervisor::unfenceable_guests),
        )
        .filter(|node| seen.insert(&*node.name))
        .map(|node| quote_value(&node.name))
        .collect();
    let names = match names.len() {
        1 => return describe(&first.name, host),
        2..=MAX_NAMED => prose_list(names, "and"),
        _ => truncated_list(names.into_iter(), MAX_NAMED - 1),
    };
    let failure = if others.is_empty() {
        format!("hypervisor {} fails", quote_value(host.host))
    } else {
        "hypervisors fail".to_owned()
    };
    format!("{names} cannot be fenced if their {failure}: their resources will not fail over")
}

fn describe(node: &str, host: &Hypervisor<'_>) -> String {
    format!(
        "{} cannot be fenced if its hypervisor {} fails: its resources will not fail over",
        quote_value(node),
        quote_value(host.host)
    )
}

/// Returns whether a node has fence devices, and none of them uses a hypervisor.
fn is_outside_hypervisors(cluster: &Cluster<'_>, node: &str) -> bool {
    let devices = cluster.devices_for(node).unwrap_or_default();
    let mut agents = devices.iter().filter_map(|device| device.known);
    !devices.is_empty()
        && !agents.any(|agent| agent.libvirt || agent.through == Some(Through::Hypervisor))
}

/// Returns whether the failure of a host leaves the other nodes with quorum, but unable to fence a guest.
fn blocks_failover(cx: &Context<'_>, host: &Hypervisor<'_>) -> bool {
    let cluster = cx.cluster;
    let split = corosync_confs(cx).iter().find_map(|conf| conf.even_split());
    let ignores = cluster
        .no_quorum_policy()
        .is_some_and(|(policy, _)| policy == NoQuorumPolicy::Ignore);
    let has_quorum = match (cluster.has_quorum_without(host), split) {
        // Two nodes lack the `two_node` that the model assumes.
        (Some(true), Some(EvenSplit::Neither)) if cluster.two_members().is_some() => ignores,
        (Some(has_quorum), _) => has_quorum,
        (None, split) => {
            cluster.nodes().is_some() && split.is_some_and(|it| it != EvenSplit::Neither)
        }
    };
    has_quorum && host.unfenceable_guests().next().is_some()
}
