//! `fence-device-without-monitor`: a fence device has no recurring monitor

use cib_model::cluster::FenceDevice;
use cib_model::facts::FenceAgent;
use cib_model::value::Duration;

use crate::assumptions::Premise;
use crate::prelude::*;
use crate::shared::monitors::{RecommendedMonitors, is_forgotten, unmonitored_severity};

pub(crate) const RULE: Rule = Rule {
    id: "fence-device-without-monitor",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A fence device has no recurring monitor",
    why: "Pacemaker then never checks whether the device can still be reached. A changed password, a moved \
          host or a stopped daemon is noticed only when a node must be fenced. SBD devices need no monitor: \
          the SBD daemon on every node watches the disk itself. Neither does `fence_kdump`, which connects to \
          nothing. A monitor with `interval=0` counts as intended, and gives only an info. \
          That does not apply if crmsh created it, because crmsh also writes 0 when you omit the interval.",
    remedy: "Add a monitor operation with an interval, for example 60 seconds. In a part of a configuration, the \
          finding is only an info.",
    references: &[references::OPERATIONS, references::FENCING],
    bad: &[Example::new(
        "No operations",
        r#"<resources>
  <primitive id="«f»" class="stonith" type="external/libvirt">
    <instance_attributes id="f-params">
      <nvpair id="f-hostlist" name="hostlist" value="node1"/>
      <nvpair id="f-hypervisor_uri" name="hypervisor_uri" value="lxc+ssh://root@192.168.122.1/"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "A monitor every 60 seconds",
        r#"<resources>
  <primitive id="f" class="stonith" type="external/libvirt">
    <instance_attributes id="f-params">
      <nvpair id="f-hostlist" name="hostlist" value="node1"/>
      <nvpair id="f-hypervisor_uri" name="hypervisor_uri" value="lxc+ssh://root@192.168.122.1/"/>
    </instance_attributes>
    <operations><op id="f-monitor" name="monitor" interval="60s"/></operations>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Info],
    has_fix: true,
    ..Traits::NOT_CORE
};

const INTERVAL: Duration = Duration::from_seconds(60);

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let recommended = RecommendedMonitors::new(cx);
    for device in cluster.fence_devices() {
        if cluster.recurring_monitor(&device.resource).is_some() || needs_no_monitor(device) {
            continue;
        }

        let id = quote_value(device.id());
        let message = format!(
            "fence device {id} has no recurring monitor: Pacemaker will not notice if it stops working"
        );
        let finding = Finding::for_device(device, device.span(), message)
            .severity(unmonitored_severity(cluster, &device.resource));
        let monitor = recommended.add(device.id(), None, INTERVAL, None);
        let mut finding = finding
            .help(format!("add a recurring monitor to {id}"))
            .fix_if(is_forgotten(cluster, &device.resource), monitor);
        let operations = cluster.operations(&device.resource);
        if let Some(monitor) = operations.iter().find(|it| it.action() == "monitor") {
            finding = finding.related(monitor.place.tag, "runs only once");
        }
        cx.report(finding.rests_on(cx, &[Premise::NoMonitorElsewhere]));
    }
}

/// Returns whether the device needs no monitor: its agent has nothing to check, or the SBD daemon on every node watches
/// the disks. `sbd-not-running` reports a missing daemon.
fn needs_no_monitor(device: &FenceDevice<'_>) -> bool {
    let agent = device.resource.known_agent();
    agent.is_some_and(|agent| agent.unmonitored)
        || device.known.is_some_and(FenceAgent::leaves_message)
}
