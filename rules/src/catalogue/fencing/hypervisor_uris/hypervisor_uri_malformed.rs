//! `hypervisor-uri-malformed`: `hypervisor_uri` is not a valid URI

use cib_model::libvirt::UriErrorKind;

use crate::finding::{Finding, shown_uri};
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "hypervisor-uri-malformed",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "`hypervisor_uri` is not a valid URI",
    why: "The agent passes the text unchanged to `virsh -c`. virsh rejects it or connects to the \
          wrong host, so the device fails to start and cannot fence.",
    remedy: "Write `driver+transport://user@host/path`, for example \
          `lxc+ssh://root@192.168.122.1/`.",
    references: &[references::LIBVIRT_URI, references::EXTERNAL_LIBVIRT],
    bad: &[Example::new(
        "No colon after the driver",
        r#"<resources>
  <primitive id="fence-node1" class="stonith" type="external/libvirt">
    <instance_attributes id="fence-node1-params">
      <nvpair id="fence-node1-hostlist" name="hostlist" value="node1"/>
      <nvpair id="fence-node1-hypervisor_uri" name="hypervisor_uri" value="«lxc+ssh//192.168.122.1/»"/>
    </instance_attributes>
    <operations><op id="fence-node1-monitor" name="monitor" interval="60s"/></operations>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "The default port",
        r#"<resources>
  <primitive id="fence-node1" class="stonith" type="external/libvirt">
    <instance_attributes id="fence-node1-params">
      <nvpair id="fence-node1-hostlist" name="hostlist" value="node1"/>
      <nvpair id="fence-node1-hypervisor_uri" name="hypervisor_uri" value="lxc+ssh://root@host:0/"/>
    </instance_attributes>
    <operations><op id="fence-node1-monitor" name="monitor" interval="60s"/></operations>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    has_fix: true,
    ..Traits::core(CoreCheck::Connections, FencingEffect::DeviceFails)
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for found in cluster.hypervisor_uris() {
        let Err(error) = &found.uri else {
            continue;
        };
        if error.kind == UriErrorKind::Alias {
            continue;
        }

        let text = found.setting.value.as_str();
        let id = quote_value(found.device.id());
        let (problem, help) = match error.kind {
            // The value may be a bare address, which has no driver at all.
            UriErrorKind::NoScheme => (
                "is not a libvirt URI".to_owned(),
                Some(
                    "use the form `driver+transport://user@host/path` for `hypervisor_uri`, including the `:`",
                ),
            ),
            kind => (kind.to_string(), kind.help()),
        };
        let message = format!(
            "{id} has an invalid `hypervisor_uri`: {} {problem}",
            shown_uri(text)
        );
        let help =
            help.unwrap_or("use the form `driver+transport://user@host/path` for `hypervisor_uri`");
        let span = found.setting.value.part(&error.range);
        let finding = Finding::for_device(found.device, span, message).help(help);
        cx.report(finding.fix_uri(cluster, &found));
    }
}
