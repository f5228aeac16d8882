//! `device-mounted-twice`: two resources can mount the same device on different nodes

use cib_model::cluster::MountedTwice;
use cib_model::text::quote_value;

use crate::context::Context;
use crate::finding::{Finding, quote_masked};
use crate::references;
use crate::rule::{Area, Category, Example, Rule};
use crate::severity::Severity;

pub(crate) const RULE: Rule = Rule {
    id: "device-mounted-twice",
    area: Area::Colocation,
    category: Category::Safety,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "Two resources can mount the same device on different nodes",
    why: "File systems such as ext4 and xfs expect to be mounted on one node only. Mounted on two nodes, they overwrite each \
          other and lose data. Pacemaker makes sure that each resource is active once, but it does not know that \
          two resources use the same device.",
    remedy: "Correct the device of one resource, or remove one. If both are meant, add a colocation constraint with the \
             score `INFINITY`.",
    references: &[references::RESOURCE_AGENTS, references::CONSTRAINTS],
    bad: &[Example::new(
        "A copied resource with the old device",
        r#"<configuration>
  <resources>
    <primitive id="mail" class="ocf" provider="heartbeat" type="Filesystem">
      <instance_attributes id="mail-parameters">
        <nvpair id="mail-device" name="device" value="/dev/vg/mail"/>
        <nvpair id="mail-directory" name="directory" value="/srv/mail"/>
        <nvpair id="mail-type" name="fstype" value="xfs"/>
      </instance_attributes>
    </primitive>
    <primitive id="web" class="ocf" provider="heartbeat" type="Filesystem">
      <instance_attributes id="web-parameters">
        <nvpair id="web-device" name="device" value="«/dev/vg/mail»"/>
        <nvpair id="web-directory" name="directory" value="/srv/web"/>
        <nvpair id="web-type" name="fstype" value="xfs"/>
      </instance_attributes>
    </primitive>
  </resources>
  <constraints/>
</configuration>
"#,
    )],
    good: &[Example::new(
        "Each has its own device",
        r#"<configuration>
  <resources>
    <primitive id="mail" class="ocf" provider="heartbeat" type="Filesystem">
      <instance_attributes id="mail-parameters">
        <nvpair id="mail-device" name="device" value="/dev/vg/mail"/>
        <nvpair id="mail-directory" name="directory" value="/srv/mail"/>
        <nvpair id="mail-type" name="fstype" value="xfs"/>
      </instance_attributes>
    </primitive>
    <primitive id="web" class="ocf" provider="heartbeat" type="Filesystem">
      <instance_attributes id="web-parameters">
        <nvpair id="web-device" name="device" value="/dev/vg/web"/>
        <nvpair id="web-directory" name="directory" value="/srv/web"/>
        <nvpair id="web-type" name="fstype" value="xfs"/>
      </instance_attributes>
    </primitive>
  </resources>
  <constraints/>
</configuration>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    for MountedTwice { first, second } in cx.cluster.devices_mounted_twice() {
        let [(one, known), (other, device)] = [first, second];
        let message = format!(
            "{} and {} can mount {} on different nodes at the same time: this destroys the data",
            quote_value(one.id()),
            quote_value(other.id()),
            quote_masked(device.name, device.value.as_str())
        );
        cx.report(
            Finding::for_resource(other, device.value.span(), message)
                .related(known.value.span(), "the same device")
                .help("correct the device, or keep both resources on one node with a colocation constraint"),
        );
    }
}
