//! `hypervisor-uri-without-command`: `hypervisor_uri` uses `ext` without a command

use crate::finding::{Finding, shown_uri};
use crate::prelude::*;
use crate::shared::hypervisor_uris::{UriMistake, uris_with};

pub(crate) const RULE: Rule = Rule {
    id: "hypervisor-uri-without-command",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "`hypervisor_uri` uses `ext` without a command",
    why: "With `ext`, libvirt connects through a program, which the URI parameter `command` \
          names. Without it, libvirt rejects the URI: \"for 'ext' transport, command is \
          required\". The device fails to start, and its target is not fenced.",
    remedy: "Add the program with `?command=PATH`, or use `+ssh`.",
    references: &[references::LIBVIRT_URI, references::LIBVIRT_REMOTE],
    bad: &[Example::new(
        "`ext` without parameters",
        r#"<resources>
  <primitive id="fence-node1" class="stonith" type="external/libvirt">
    <instance_attributes id="fence-node1-params">
      <nvpair id="fence-node1-hostlist" name="hostlist" value="node1"/>
      <nvpair id="fence-node1-hypervisor_uri" name="hypervisor_uri" value="lxc+«ext»://host/"/>
    </instance_attributes>
    <operations><op id="fence-node1-monitor" name="monitor" interval="60s"/></operations>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "`ext` with a command",
        r#"<resources>
  <primitive id="fence-node1" class="stonith" type="external/libvirt">
    <instance_attributes id="fence-node1-params">
      <nvpair id="fence-node1-hostlist" name="hostlist" value="node1"/>
      <nvpair id="fence-node1-hypervisor_uri" name="hypervisor_uri" value="lxc+ext:///?Command=to-the-host"/>
    </instance_attributes>
    <operations><op id="fence-node1-monitor" name="monitor" interval="60s"/></operations>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::core(CoreCheck::Connections, FencingEffect::DeviceFails);

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for (found, uri) in uris_with(cluster, UriMistake::Command) {
        let Some(written) = &uri.written_transport else {
            continue;
        };

        let id = quote_value(found.device.id());
        let text = shown_uri(found.setting.value.as_str());
        let message = format!(
            "{id} uses the `ext` transport without a `command` in `hypervisor_uri` ({text})"
        );
        let driver = uri.driver.text;
        cx.report(
            Finding::for_device(
                found.device,
                found.setting.value.part(&written.range),
                message,
            )
            .corrected_by_other_value(&found.setting)
            .help(format!(
                "add the program to `hypervisor_uri` with `?command=PATH`, or use `{driver}+ssh://`"
            )),
        );
    }
}
