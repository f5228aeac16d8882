//! `hypervisor-uri-wrong-path`: `hypervisor_uri` has a wrong or missing path

use crate::finding::{Finding, quote_uri_part};
use crate::prelude::*;
use crate::shared::hypervisor_uris::{UriMistake, is_default_path, uris_with};

pub(crate) const RULE: Rule = Rule {
    id: "hypervisor-uri-wrong-path",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "`hypervisor_uri` has a wrong or missing path",
    why: "Each driver accepts only a few paths: `qemu` needs `/system`, `lxc` needs `/`. With \
          another path, libvirt rejects the connection and the device fails to start. \
          For a user other than root, `/session` connects, but only to the domains of that user, and \
          not to the guests of the cluster.",
    remedy: "Write the path that the driver expects. `cib-lint --fix --unsafe-fixes` does that if the path is \
          missing or misspelt; the device can then reach domains that it did not reach before.",
    references: &[references::LIBVIRT_URI],
    bad: &[Example::new(
        "The path of another driver",
        r#"<resources>
  <primitive id="fence-node1" class="stonith" type="external/libvirt">
    <instance_attributes id="fence-node1-params">
      <nvpair id="fence-node1-hostlist" name="hostlist" value="node1"/>
      <nvpair id="fence-node1-hypervisor_uri" name="hypervisor_uri" value="qemu+ssh://root@host«/»"/>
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
    has_fix: true,
    ..Traits::core(CoreCheck::Connections, FencingEffect::DeviceFails)
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for (found, uri) in uris_with(cluster, UriMistake::Path) {
        let Some(driver) = uri.path_refused_by() else {
            continue;
        };

        let path = uri.path.text;
        let id = quote_value(found.device.id());
        let expected = uri.expected_path();
        let shown_path = quote_uri_part(found.setting.value.as_str(), &uri.path.range);
        let message = if driver.session.contains(&path) {
            format!(
                "{id} uses path {shown_path} in `hypervisor_uri`, so it sees only one user's domains"
            )
        } else if path.is_empty() {
            format!(
                "{id} has no path in `hypervisor_uri`, but the `{}` driver needs one",
                driver.name
            )
        } else {
            format!(
                "{id} has the wrong path in `hypervisor_uri`: the `{}` driver does not accept {shown_path}",
                driver.name
            )
        };
        let place = match (&uri.host, path) {
            (Some(host), "") => host.range.clone(),
            (None, "") => uri.scheme(),
            _ => uri.path.range.clone(),
        };
        let help = if is_default_path(path) || driver.session.contains(&path) {
            format!("use `{expected}` as the path in `hypervisor_uri`")
        } else {
            format!(
                "use a single host and the path `{expected}` in `hypervisor_uri`; domain names go in `hostlist`"
            )
        };
        let span = found.setting.value.part(&place);
        let finding = Finding::for_device(found.device, span, message).help(help);
        cx.report(finding.fix_uri(cluster, &found));
    }
}
