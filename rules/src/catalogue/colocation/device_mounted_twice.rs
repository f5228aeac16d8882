//! `device-mounted-twice`: two resources mount the same device

use cib_model::analysis::{self, MountedTwice};
use foldhash::HashSet;

use crate::finding::{Finding, quote_masked};
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "device-mounted-twice",
    area: Area::Colocation,
    category: Category::Safety,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "Two resources mount the same device",
    why: "File systems such as ext4 and xfs expect to be mounted on one node only. Mounted on two nodes, they overwrite each \
          other and lose data. Pacemaker makes sure that each resource is active once, but it does not know that \
          two resources use the same device. On one node, or with a network file system, the two directories show the \
          same files, which usually means that a resource was copied.",
    remedy: "Correct the device of one resource, or remove one. To show the same files in two directories, use a bind \
             mount.",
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

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Warning],
    reports_conflict: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    let mut reported = HashSet::default();
    for MountedTwice { first, second } in analysis::devices_mounted_twice(cx.cluster) {
        let [(one, known), (other, device)] = [first, second];
        reported.insert(other.number());
        let message = format!(
            "{} and {} can mount {} on different nodes at the same time: this destroys the data",
            quote_value(one.id()),
            quote_value(other.id()),
            quote_masked(device.name, device.value.as_str())
        );
        cx.report(
            Finding::for_resource(other, device.value.span(), message)
                .related(known.value.span(), "the same device")
                .help("correct the device of one resource"),
        );
    }

    for MountedTwice { first, second } in analysis::sources_mounted_twice(cx.cluster) {
        let [(one, known), (other, device)] = [first, second];
        if reported.contains(&other.number()) {
            continue;
        }

        let message = format!(
            "{} and {} mount {} on different directories: both directories show the same files",
            quote_value(one.id()),
            quote_value(other.id()),
            quote_masked(device.name, device.value.as_str())
        );
        cx.report(
            Finding::for_resource(other, device.value.span(), message)
                .severity(Severity::Warning)
                .related(known.value.span(), "the same device")
                .help("correct the device of one resource"),
        );
    }
}
