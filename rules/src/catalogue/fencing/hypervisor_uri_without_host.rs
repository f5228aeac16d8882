//! `hypervisor-uri-without-host`: a `hypervisor_uri` for a remote hypervisor has no host

use cib_model::text::quote_value;

use crate::context::Context;
use crate::finding::{Finding, shown_uri};
use crate::references;
use crate::rule::{Area, Category, Example, Rule};
use crate::severity::Severity;

pub(crate) const RULE: Rule = Rule {
    id: "hypervisor-uri-without-host",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "A `hypervisor_uri` for a remote hypervisor has no host",
    why: "A transport such as `ssh` or `tcp` connects to another machine, but the URI does not \
          name one. libvirt then uses `localhost`, the node that runs the device. The device \
          fails to start or reaches the wrong machine, and its target is not fenced. The drivers \
          for ESX and Hyper-V reject such a URI.",
    remedy: "Write the hypervisor after the `//`.",
    references: &[references::LIBVIRT_URI],
    bad: &[Example::new(
        "No host after `//`",
        r#"<resources>
  <primitive id="fence-node1" class="stonith" type="external/libvirt">
    <instance_attributes id="fence-node1-params">
      <nvpair id="fence-node1-hostlist" name="hostlist" value="node1"/>
      <nvpair id="fence-node1-hypervisor_uri" name="hypervisor_uri" value="«lxc+tcp»:///"/>
    </instance_attributes>
    <operations><op id="fence-node1-monitor" name="monitor" interval="60s"/></operations>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "With `ext`, the command can know the host",
        r#"<resources>
  <primitive id="fence-node1" class="stonith" type="external/libvirt">
    <instance_attributes id="fence-node1-params">
      <nvpair id="fence-node1-hostlist" name="hostlist" value="node1"/>
      <nvpair id="fence-node1-hypervisor_uri" name="hypervisor_uri" value="lxc+ext:///?command=to-the-host"/>
    </instance_attributes>
    <operations><op id="fence-node1-monitor" name="monitor" interval="60s"/></operations>
  </primitive>
</resources>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for found in cluster.hypervisor_uris() {
        let Ok(uri) = &found.uri else {
            continue;
        };
        if !uri.lacks_host() {
            continue;
        }
        let id = quote_value(found.device.id());
        let text = shown_uri(found.setting.value.as_str());
        let (driver, path) = (uri.driver.text, uri.expected_path());
        let (scheme, reason) = if uri.direct().is_some() {
            (driver.to_owned(), "has no host".to_owned())
        } else {
            let transport = uri.transport_name();
            (
                format!("{driver}+{transport}"),
                format!("has the network transport `{transport}` but no host"),
            )
        };
        let message = format!("the `hypervisor_uri` of the fence device {id}, {text}, {reason}");
        cx.report(
            Finding::for_device(
                found.device,
                found.setting.value.part(&uri.scheme()),
                message,
            )
            .help(format!(
                "write the hypervisor into the URI: `{scheme}://HOST{path}`"
            )),
        );
    }
}
