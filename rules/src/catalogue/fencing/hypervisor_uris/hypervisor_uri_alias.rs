//! `hypervisor-uri-alias`: `hypervisor_uri` is an alias, not a full URI

use cib_model::libvirt::UriErrorKind;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "hypervisor-uri-alias",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "`hypervisor_uri` is an alias, not a full URI",
    why: "libvirt looks up a bare word in `uri_aliases`, in the libvirt.conf of the node that \
          runs the device. If the alias is missing or different there, the device fails to start \
          or connects to the wrong host.",
    remedy: "Write the complete URI: then every node connects to the same host.",
    references: &[references::LIBVIRT_URI],
    bad: &[Example::new(
        "A host name instead of a URI",
        r#"<resources>
  <primitive id="fence-node1" class="stonith" type="external/libvirt">
    <instance_attributes id="fence-node1-params">
      <nvpair id="fence-node1-hostlist" name="hostlist" value="node1"/>
      <nvpair id="fence-node1-hypervisor_uri" name="hypervisor_uri" value="«kvmhost1»"/>
    </instance_attributes>
    <operations><op id="fence-node1-monitor" name="monitor" interval="60s"/></operations>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "A valid URI",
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
    has_uncertain_warnings: true,
    ..Traits::core(CoreCheck::Connections, FencingEffect::None)
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for found in cluster.hypervisor_uris() {
        let Err(error) = &found.uri else {
            continue;
        };
        if error.kind != UriErrorKind::Alias {
            continue;
        }

        let text = quote_value(found.setting.value.as_str());
        let id = quote_value(found.device.id());
        let message = format!(
            "{id} uses the alias {text} as its `hypervisor_uri`: each node looks it up in its own libvirt.conf"
        );
        cx.report(
            Finding::for_device(found.device, found.setting.value.span(), message)
                .help("set `hypervisor_uri` to a full URI: `driver+transport://user@host/path`"),
        );
    }
}
