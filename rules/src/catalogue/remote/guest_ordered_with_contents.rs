//! `guest-ordered-with-contents`: a guest node that is ordered with a resource that may run on it

use cib_model::Cluster;
use cib_model::cib::Setting;
use cib_model::cluster::ClusterResource;
use foldhash::HashMap;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "guest-ordered-with-contents",
    area: Area::Remote,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A guest node is ordered with a resource that may run on it",
    why: "Without any constraint, resources on a guest node start after the guest and stop before \
          it. The guest cannot wait for a resource that runs on it. For a single resource, \
          Pacemaker ignores such a constraint and `crm_verify` warns. For a clone or group, each \
          waits for the other: the transition never ends, and `crm_verify` reports nothing. In the \
          opposite constraint, Pacemaker ignores only the order of the stops.",
    remedy: "Ban the resource from the guest node, or remove the order constraint if the resource \
             should run there.",
    references: &[references::REMOTE, references::CONSTRAINTS],
    bad: &[Example::new(
        "The guest waits for a resource that may run on it",
        r#"<configuration>
  <nodes>
    <node id="1" uname="node1"/>
  </nodes>
  <resources>
    <primitive id="vm" class="ocf" provider="heartbeat" type="VirtualDomain">
      <meta_attributes id="vm-meta">
        <nvpair id="vm-remote-node" name="remote-node" value="guest1"/>
      </meta_attributes>
    </primitive>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints>
    <rsc_order id="db-vm" first="«db»" then="vm"/>
  </constraints>
</configuration>
"#,
    )],
    good: &[Example::new(
        "Not a guest node",
        r#"<configuration>
  <nodes>
    <node id="1" uname="node1"/>
  </nodes>
  <resources>
    <primitive id="vm" class="ocf" provider="heartbeat" type="VirtualDomain"/>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints>
    <rsc_order id="db-vm" first="db" then="vm"/>
  </constraints>
</configuration>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Info],
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let guests: HashMap<&str, Setting<'_>> = cluster
        .guests()
        .map(|(resource, name)| (resource.id(), name))
        .collect();
    if guests.is_empty() {
        return;
    }

    for step in cx.written_orderings().iter().filter(|step| step.needs_all) {
        for (vms, others, vm_waits) in [
            (&step.then, &step.first, true),
            (&step.first, &step.then, false),
        ] {
            for vm in vms {
                let Some(guest) = guests.get(vm.resource.id()) else {
                    continue;
                };
                let node = guest.value.as_str();
                let Some(inner) = others
                    .iter()
                    .find(|other| may_run_on(cluster, other.resource, node))
                else {
                    continue;
                };

                let subject = Subject::new("rsc_order", step.order.id());
                let [inner_id, vm_id, node] =
                    [inner.resource.id(), vm.resource.id(), node].map(quote_value);
                let finding = if vm_waits {
                    let then = match cluster.resolved(inner.resource) {
                        Some(_) => "Pacemaker ignores the constraint there",
                        None => "each then waits for the other, and neither starts",
                    };
                    let message = format!(
                        "{vm_id} waits for {inner_id}, which may run on its guest node {node}: {then}"
                    );
                    Finding::new(subject, inner.named, message).help(format!(
                        "ban {inner_id} from {node}, or remove its order constraint with {vm_id}"
                    ))
                } else {
                    let message = format!(
                        "{inner_id} may run on the guest node {node}, where it always starts after {vm_id}"
                    );
                    Finding::new(subject, inner.named, message)
                        .severity(Severity::Info)
                        .help(format!(
                            "remove the order constraint with {vm_id} if {inner_id} should run on {node}"
                        ))
                };
                cx.report(finding.related(guest.value.span(), "the guest node"));
            }
        }
    }
}

/// Returns whether location constraints allow any primitive of a resource on the node.
fn may_run_on<'c>(cluster: &Cluster<'c>, resource: &ClusterResource<'c>, node: &str) -> bool {
    let Some(node) = cluster.node(node) else {
        return false;
    };
    let mut primitives = cluster.primitives_within(resource).into_iter();
    primitives.any(|member| {
        // A guest node cannot run fence devices, remote nodes or other guest nodes.
        let able = cluster.resolved(member).filter(|primitive| {
            primitive.class() != "stonith"
                && !primitive.is_agent("ocf", Some("pacemaker"), "remote")
                && cluster.own_meta(primitive, "remote-node").is_none()
        });
        able.is_some_and(|it| cluster.placement(it, node).is_allowed() == Some(true))
    })
}
