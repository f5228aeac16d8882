//! `fence-device-never-unfences`: a storage fence device never unfences nodes

use cib_model::change::{Change, ChangeTarget};
use cib_model::facts::Agent;
use cib_model::internal::uses_reservations;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "fence-device-never-unfences",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A storage fence device never unfences nodes",
    why: "Such a device removes the key of a node from the disks, or closes its port. Before that, it must \
          register the key or open the port. Pacemaker calls this unfencing, and does it when a node starts, \
          but only if a device has `provides=\"unfencing\"` or a resource has `requires=\"unfencing\"`. \
          Without unfencing, no keys are registered: fencing has nothing to remove, and a node that was locked \
          out stays locked out.",
    remedy: "Set the meta-attribute `provides` of the device to `unfencing`.",
    references: &[references::FENCING],
    bad: &[Example::new(
        "`fence_scsi` without unfencing",
        r#"<configuration>
  <crm_config/>
  <resources>
    <primitive id="«disks»" class="stonith" type="fence_scsi">
      <instance_attributes id="disks-params">
        <nvpair id="disks-devices" name="devices" value="/dev/mapper/shared"/>
      </instance_attributes>
    </primitive>
  </resources>
</configuration>
"#,
    )],
    good: &[Example::new(
        "`fence_scsi` with unfencing",
        r#"<configuration>
  <crm_config/>
  <resources>
    <primitive id="disks" class="stonith" type="fence_scsi">
      <meta_attributes id="disks-meta">
        <nvpair id="disks-provides" name="provides" value="unfencing"/>
      </meta_attributes>
      <instance_attributes id="disks-params">
        <nvpair id="disks-devices" name="devices" value="/dev/mapper/shared"/>
      </instance_attributes>
    </primitive>
  </resources>
</configuration>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    has_fix: true,
    ..Traits::core(CoreCheck::Fencing, FencingEffect::DeviceFails)
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    // A fragment with a fence device is assumed to belong to a cluster that fences.
    if cluster.fencing_enabled() == Some(false) || cluster.unfences_nodes() {
        return;
    }

    let is_open = |name| {
        cluster
            .metas_in_force(name)
            .any(|(_, setting)| setting.is_hidden())
    };
    if is_open("provides") || is_open("requires") {
        return;
    }

    let shuts_out = cluster.fence_devices().iter().filter(|device| {
        let is_storage = device.known.is_some_and(|agent| agent.storage);
        is_storage && device.resource.known_agent().is_some_and(Agent::unfences)
    });

    for device in shuts_out.filter(|device| cluster.is_stopped(&device.resource).is_none()) {
        // A switch closes a port all the same, but without unfencing, a disk has no key to remove.
        let (effect, problem) = if uses_reservations(device) {
            (
                FencingEffect::DeviceFails,
                "is missing `provides=unfencing`: nodes never register their keys on the disks, so it cannot lock them out",
            )
        } else {
            (
                FencingEffect::Unreliable,
                "cuts nodes off from storage, but Pacemaker never unfences them when they start",
            )
        };
        let message = format!("{} {problem}", quote_value(device.id()));
        cx.report(
            Finding::for_device(device, device.span(), message)
                .classified_as(CoreCheck::Fencing, effect)
                .help(format!(
                    "set the meta-attribute `provides=unfencing` on {}",
                    quote_value(device.id())
                ))
                .fix_by(Change::set(
                    ChangeTarget::MetaAttributes(device.id().to_owned()),
                    "provides",
                    "unfencing",
                )),
        );
    }
}
