//! `hypervisor-uri-on-target`: `hypervisor_uri` points to the node to be fenced

use cib_model::cluster::{HypervisorUri, Target};
use cib_model::internal::link_address;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "hypervisor-uri-on-target",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "`hypervisor_uri` points to the node to be fenced",
    why: "A node is fenced because it hangs, is disconnected or cannot stop its resources. The \
          agent then connects to libvirt on that same node, gets no answer, and fencing fails. \
          Even if the node answers, its libvirt manages only its guests, not the node itself.",
    remedy: "Write the hypervisor that runs the virtual machine of the node.",
    references: &[references::LIBVIRT_URI, references::EXTERNAL_LIBVIRT],
    bad: &[Example::new(
        "The URI points to the target",
        r#"<resources>
  <primitive id="fence-node1" class="stonith" type="external/libvirt">
    <instance_attributes id="fence-node1-params">
      <nvpair id="fence-node1-hostlist" name="hostlist" value="node1"/>
      <nvpair id="fence-node1-hypervisor_uri" name="hypervisor_uri" value="lxc+ssh://root@«node1»/"/>
    </instance_attributes>
    <operations><op id="fence-node1-monitor" name="monitor" interval="60s"/></operations>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "The URI points to the hypervisor",
        r#"<resources>
  <primitive id="fence-node1" class="stonith" type="external/libvirt">
    <instance_attributes id="fence-node1-params">
      <nvpair id="fence-node1-hostlist" name="hostlist" value="node1"/>
      <nvpair id="fence-node1-hypervisor_uri" name="hypervisor_uri" value="lxc+ssh://root@192.168.122.1/"/>
    </instance_attributes>
    <operations><op id="fence-node1-monitor" name="monitor" interval="60s"/></operations>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    fact: Some(Fact::CONNECTS_TO_TARGET),
    ..Traits::core(CoreCheck::SelfFencing, FencingEffect::DeviceFails)
};

fn check(cx: &mut Context<'_>) {
    for parameter in cx.cluster.hypervisor_uris() {
        cx.report_if(finding(cx, &parameter));
    }
}

fn finding(cx: &Context<'_>, parameter: &HypervisorUri<'_, '_>) -> Option<Finding> {
    // With `qemu+ext://`, a command makes the connection.
    let uri = parameter.uri.as_ref().ok()?;
    if uri.is_command() {
        return None;
    }

    // A trailing dot only marks the name as fully qualified.
    let host = uri.host.as_ref()?;
    let host_name = host.text.trim_end_matches('.');

    // The host can be the name of the target, or one of its addresses in `corosync.conf`.
    let link_of =
        |target: &Target<'_>| link_address(cx.cluster, cx.companions, target.name, host_name);
    let device = parameter.device;
    let target = device
        .known_targets()
        .iter()
        .find(|target| target.is(host_name) || link_of(target).is_some())?;

    let message = format!(
        "{} points its `hypervisor_uri` at {}, the node it fences: if that node hangs, fencing will fail",
        quote_value(device.id()),
        quote_value(target.name)
    );
    let transport = if uri.direct().is_some() { "" } else { "+ssh" };
    let help = format!(
        "point `hypervisor_uri` at the node's hypervisor: `{}{transport}://root@HOST{}`",
        uri.driver.text,
        uri.expected_path()
    );

    let mut finding =
        Finding::for_device(device, parameter.setting.value.part(&host.range), message)
            .related(target.span, "the target")
            .corrected_by_other_value(&parameter.setting)
            .help(help);
    if let Some((file, span)) = link_of(target) {
        finding = finding.related_in(file, span, "an address of the target");
    }
    Some(finding)
}
