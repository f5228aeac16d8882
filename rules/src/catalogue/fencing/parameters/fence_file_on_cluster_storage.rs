//! `fence-file-on-cluster-storage`: a fence device needs a file on cluster-managed storage

use cib_model::internal::{Consumer, Provided};

use crate::prelude::*;
use crate::shared::infrastructure::describe_need;

pub(crate) const RULE: Rule = Rule {
    id: "fence-file-on-cluster-storage",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A fence device needs a file on cluster-managed storage",
    why: "The agent reads its key or runs its password script on the node that fences. That node mounts the file \
          system only after the lost node is fenced, and a cluster file system such as GFS2 blocks until then. The \
          monitor succeeds as long as the device runs beside the mount.",
    remedy: "Copy the file to a local disk of every node, and write that path.",
    references: &[references::FENCING, references::FENCING_LIBRARY],
    bad: &[Example::new(
        "A key on the shared disk",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_virsh">
    <instance_attributes id="f-params">
      <nvpair id="f-ip" name="ip" value="kvm1.example.com"/>
      <nvpair id="f-identity_file" name="identity_file" value="«/srv/data/fence-key»"/>
      <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1 node2"/>
    </instance_attributes>
  </primitive>
  <primitive id="fs" class="ocf" provider="heartbeat" type="Filesystem">
    <instance_attributes id="fs-params">
      <nvpair id="fs-device" name="device" value="/dev/disk/by-id/wwn-0x5000c500a1b2c3d1"/>
      <nvpair id="fs-directory" name="directory" value="/srv/data"/>
      <nvpair id="fs-fstype" name="fstype" value="xfs"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "A key on the local disk",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_virsh">
    <instance_attributes id="f-params">
      <nvpair id="f-ip" name="ip" value="kvm1.example.com"/>
      <nvpair id="f-identity_file" name="identity_file" value="/root/.ssh/fence-key"/>
      <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1 node2"/>
    </instance_attributes>
  </primitive>
  <primitive id="fs" class="ocf" provider="heartbeat" type="Filesystem">
    <instance_attributes id="fs-params">
      <nvpair id="fs-device" name="device" value="/dev/disk/by-id/wwn-0x5000c500a1b2c3d1"/>
      <nvpair id="fs-directory" name="directory" value="/srv/data"/>
      <nvpair id="fs-fstype" name="fstype" value="xfs"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    fact: Some(Fact::OfDevices(
        "needs a file on cluster storage",
        "need files on cluster storage",
    )),
    ..Traits::core(CoreCheck::Connections, FencingEffect::DeviceFails)
};

fn check(cx: &mut Context<'_>) {
    for need in cx.infrastructure_needs().iter() {
        let (Consumer::FenceDevice(device, parameter), Provided::Mount) =
            (need.consumer, need.kind)
        else {
            continue;
        };

        let parameter = quote_value(parameter);
        let message = format!(
            "{} keeps its {parameter} on {}, which itself has to wait for fencing",
            quote_value(device.id()),
            describe_need(need)
        );
        cx.report(
            Finding::for_device(device, need.span, message)
                .provided_by(need)
                .help(format!(
                    "copy the file to a local disk on every node, and point {parameter} at the copy"
                )),
        );
    }
}
