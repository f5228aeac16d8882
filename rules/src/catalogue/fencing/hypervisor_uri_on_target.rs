//! `hypervisor-uri-on-target`: a `hypervisor_uri` points to the node that the device fences

use cib_model::cluster::Target;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "hypervisor-uri-on-target",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "A `hypervisor_uri` points to the node that the device fences",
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

pub(crate) const TRAITS: Traits = Traits::core(CoreCheck::SelfFencing, FencingEffect::DeviceFails);

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for found in cluster.hypervisor_uris() {
        let Ok(uri) = &found.uri else {
            continue;
        };
        let Some(host) = uri.host.as_ref().filter(|_| !uri.is_command()) else {
            continue;
        };
        // A trailing dot only marks the name as fully qualified.
        let name = host.text.trim_end_matches('.');
        let address = |target: &Target<'_>| cx.companions.link_address(target.name, name);
        let mut targets = found.device.known_targets().iter();
        let Some(target) = targets.find(|target| target.is(name) || address(target).is_some())
        else {
            continue;
        };
        let id = quote_value(found.device.id());
        let name = quote_value(target.name);
        let message = format!(
            "the `hypervisor_uri` of the fence device {id} points to its own target {name}: fencing fails if that node hangs"
        );
        let (driver, path) = (uri.driver.text, uri.expected_path());
        let transport = if uri.direct().is_some() { "" } else { "+ssh" };
        let mut finding =
            Finding::for_device(found.device, found.setting.value.part(&host.range), message)
                .related(target.span, "the target")
                .corrected_by_other_value(&found.setting)
                .help(format!(
                    "write the hypervisor of the node: `{driver}{transport}://root@HOST{path}`"
                ));
        if let Some((file, span)) = address(target) {
            finding = finding.related_in(file, span, "an address of the target");
        }
        cx.report(finding);
    }
}
