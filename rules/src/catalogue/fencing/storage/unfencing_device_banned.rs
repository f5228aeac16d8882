//! `unfencing-device-banned`: a fence device cannot run on a node that it must unfence

use cib_model::internal::uses_reservations;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "unfencing-device-banned",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "A fence device cannot run on a node that it must unfence",
    why: "`fence_scsi` and `fence_mpath` register the key of a node on that node itself. A node that is banned \
          from the device cannot use it, so its unfencing fails, and it starts no resources. The usual advice to \
          ban a device from its target does not apply to these agents.",
    remedy: "Allow the device on all its targets.",
    references: &[references::FENCING, references::FENCE_SCSI],
    bad: &[Example::new(
        "A ban from a target",
        r#"<configuration>
  <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
  <resources>
    <primitive id="f" class="stonith" type="fence_scsi">
      <instance_attributes id="f-params">
        <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="«node1» node2"/>
        <nvpair id="f-devices" name="devices" value="/dev/disk/by-id/wwn-0x5000c500a1b2c3d1"/>
      </instance_attributes>
      <meta_attributes id="f-meta">
        <nvpair id="f-provides" name="provides" value="unfencing"/>
      </meta_attributes>
    </primitive>
  </resources>
  <constraints>
    <rsc_location id="ban" rsc="f" node="node1" score="-INFINITY"/>
  </constraints>
</configuration>
"#,
    )],
    good: &[Example::new(
        "No constraint",
        r#"<configuration>
  <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
  <resources>
    <primitive id="f" class="stonith" type="fence_scsi">
      <instance_attributes id="f-params">
        <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1 node2"/>
        <nvpair id="f-devices" name="devices" value="/dev/disk/by-id/wwn-0x5000c500a1b2c3d1"/>
      </instance_attributes>
      <meta_attributes id="f-meta">
        <nvpair id="f-provides" name="provides" value="unfencing"/>
      </meta_attributes>
    </primitive>
  </resources>
  <constraints/>
</configuration>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::core(CoreCheck::Fencing, FencingEffect::None);

/// The metadata of both agents has `on_target="1"` for `on`, which `localhost_is_eligible` in Pacemaker's
/// `daemons/fenced/fenced_commands.c` enforces.
fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for device in cluster.fence_devices() {
        if !uses_reservations(device)
            || cluster.fencing_enabled() == Some(false)
            || cluster.is_stopped(&device.resource).is_some()
            || !cluster.unfences_nodes()
            // `fence-device-unusable` reports a device that no node may use.
            || cluster.runners(device).all(|(_, may_use)| may_use == Some(false))
        {
            continue;
        }

        let mut banned = cluster.runners(device).filter(|(node, may_use)| {
            *may_use == Some(false) && device.can_fence(&node.name) != Some(false)
        });
        let Some((node, _)) = banned.next() else {
            continue;
        };

        let id = quote_value(device.id());
        let name = quote_value(&node.name);
        let message = format!(
            "{id} is not allowed to run on {name}: the node cannot unfence itself, so it will not start any resources"
        );
        let span = device
            .target(&node.name)
            .map_or(device.span(), |target| target.span);
        cx.report(
            Finding::for_device(device, span, message)
                .disturbs(None)
                .help(format!(
                    "change the location constraints so that {id} can run on every node it fences"
                )),
        );
    }
}
