//! `fence-device-depends-on-resource`: a fence device depends on a resource, or vice versa

use cib_model::cib::Attr;
use cib_model::cluster::{ClusterResource, OrderKind};
use cib_model::facts::FenceAgent;
use cib_model::internal::{Consumer, Provided};
use cib_model::value::Score;
use cib_model::{Cluster, Span};
use foldhash::HashSet;

use crate::prelude::*;
use crate::shared::infrastructure::describe_need;

pub(crate) const RULE: Rule = Rule {
    id: "fence-device-depends-on-resource",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A fence device depends on a resource, or vice versa",
    why: "When a node must be fenced, this resource may have failed too. An address or a virtual \
          machine that the cluster manages can be missing, or active on the node that does not answer: it cannot move before this node is \
          fenced. A constraint keeps the device from starting, and so from being monitored, until the resource \
          runs. Pacemaker can still fence with the device. A service that depends on a fence device restarts or stops \
          whenever the BMC or the hypervisor does not answer.",
    remedy: "Use a host that does not depend on the cluster, and remove the constraint.",
    references: &[references::FENCING],
    bad: &[Example::new(
        "An address that the cluster manages",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_virsh">
    <instance_attributes id="f-params">
      <nvpair id="f-ip" name="ip" value="«192.168.1.50»"/>
      <nvpair id="f-pcmk_host_map" name="pcmk_host_map" value="node1:vm1;node2:vm2"/>
    </instance_attributes>
  </primitive>
  <primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
    <instance_attributes id="vip-params">
      <nvpair id="vip-ip" name="ip" value="192.168.1.50"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "An address outside the cluster",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_virsh">
    <instance_attributes id="f-params">
      <nvpair id="f-ip" name="ip" value="192.168.1.1"/>
      <nvpair id="f-pcmk_host_map" name="pcmk_host_map" value="node1:vm1;node2:vm2"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Info],
    fact: Some(Fact::OfDevices(
        "depends on a cluster resource",
        "depend on a cluster resource",
    )),
    ..Traits::core(CoreCheck::Connections, FencingEffect::DeviceFails)
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    check_needs(cx);
    let devices = device_ids(cluster);
    let is_service = |resource: &ClusterResource<'_>| !devices.contains(resource.id());

    let mut dependencies = Vec::new();
    for step in cx.written_orderings().iter() {
        if step.kind == OrderKind::Mandatory
            && let Some(first) = step.first.iter().find(|first| is_service(first.resource))
        {
            let constraint = (step.order.id(), &step.order.resource_sets);
            let waiting = step.then.iter();
            dependencies.extend(
                waiting.map(|then| (constraint, then.named, then.resource, first.resource)),
            );
        }
    }
    for pair in cx.colocations() {
        let (dependent, primary) = (pair.dependent, pair.primary.resource);
        if pair.score > Some(Score::ZERO) && is_service(primary) {
            let constraint = (pair.colocation.id(), &pair.colocation.resource_sets);
            dependencies.push((
                constraint,
                dependent.name.span(),
                dependent.resource,
                primary,
            ));
        }
    }

    let mut reported = HashSet::default();
    for ((id, sets), span, dependent, service) in dependencies {
        if let Some(device) = cluster.fence_device(dependent.id())
            && reported.insert((span, device.id()))
        {
            let (id, name) = (quote_value(id), quote_value(device.id()));
            let message = format!(
                "fence device {name} depends on {}: it may go unmonitored while that resource is stopped",
                quote_value(service.id())
            );
            let help = if sets.is_empty() {
                format!("remove constraint {id}")
            } else {
                format!("take {name} out of constraint {id}")
            };
            cx.report(
                Finding::for_device(device, span, message)
                    .severity(Severity::Info)
                    .help(help),
            );
        }
    }
    check_dependent_services(cx, &devices);
}

/// Reports the addresses, machines and disks of devices that resources provide.
fn check_needs(cx: &mut Context<'_>) {
    for need in cx.infrastructure_needs().iter() {
        let Consumer::FenceDevice(device, _) = need.consumer else {
            continue;
        };

        let help = match need.kind {
            Provided::Address => {
                "point the fence device at an address that the cluster does not manage"
            }
            // A BMC is often named after its machine: `vm1.ipmi.example.com`.
            Provided::Machine if device.known.is_some_and(FenceAgent::is_onboard) => continue,
            Provided::Machine => {
                "run the virtual machine outside the cluster, or add a fencing level that works without it"
            }
            Provided::Device => {
                "list the shared disks themselves, not a device that the cluster builds on top of them"
            }
            Provided::Route => "add the route to every node's own network configuration",
            // `fence-file-on-cluster-storage` has the remedy for files.
            Provided::Mount => continue,
        };
        let message = format!(
            "{} depends on {}: fencing fails while that resource is stopped",
            quote_value(device.id()),
            describe_need(need)
        );
        cx.report(
            Finding::for_device(device, need.span, message)
                .provided_by(need)
                .help(help),
        );
    }
}

/// Returns the ids of the fence devices, and of the groups and clones that have nothing else.
fn device_ids<'c>(cluster: &'c Cluster<'c>) -> HashSet<&'c str> {
    let mut devices = HashSet::default();
    for device in cluster.fence_devices() {
        devices.insert(device.id());
    }
    for resource in cluster.cib.resources() {
        let mut members = resource
            .primitives()
            .filter_map(|member| member.id.as_ref())
            .peekable();
        if members.peek().is_some() && members.all(|id| devices.contains(id.as_str())) {
            devices.extend(resource.id().map(Attr::as_str));
        }
    }
    devices
}

/// Reports the mandatory constraints that make a service depend on a fence device.
fn check_dependent_services(cx: &mut Context<'_>, devices: &HashSet<&str>) {
    let is_device = |resource: &ClusterResource<'_>| devices.contains(resource.id());
    for (order, steps) in cx.orders().iter() {
        for step in steps.iter().flatten() {
            if step.kind == OrderKind::Mandatory
                && step.needs_all
                && let Some(device) = step
                    .first
                    .iter()
                    .find(|first| first.action.is_upward() && is_device(first.resource))
                && let Some(service) = step
                    .then
                    .iter()
                    .find(|then| then.action.is_upward() && !is_device(then.resource))
            {
                let subject = Subject::new("rsc_order", order.id());
                cx.report(dependent_service(
                    subject,
                    device.named,
                    device.resource,
                    service.resource,
                ));
                break;
            }
        }
    }

    let mut reported = HashSet::default();
    for pair in cx.colocations() {
        let device = pair.primary.resource;
        let service = pair.dependent.resource;
        let span = pair.primary.name.span();
        if pair.is_together() && is_device(device) && !is_device(service) && reported.insert(span) {
            let id = pair.colocation.id();
            cx.report(dependent_service(
                Subject::new("rsc_colocation", id),
                span,
                device,
                service,
            ));
        }
    }
}

fn dependent_service(
    constraint: Subject,
    span: Span,
    device: &ClusterResource<'_>,
    service: &ClusterResource<'_>,
) -> Finding {
    let device = quote_value(device.id());
    let service = quote_value(service.id());
    let message = format!(
        "{service} depends on fence device {device}: if the device fails, the service may be stopped too"
    );
    let help = format!(
        "remove constraint {}; if it also links other resources, just take {device} out of it",
        quote_value(&constraint.id)
    );
    Finding::new(constraint, span, message)
        .not_core()
        .help(help)
}
