//! `fence-domain-numeric`: a fence device refers to a domain by number or IP address

use std::net::IpAddr;

use cib_model::connection::DefectKind;

use crate::prelude::*;
use crate::shared::connection::report_defects;

pub(crate) const RULE: Rule = Rule {
    id: "fence-domain-numeric",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A fence device refers to a domain by number or IP address",
    why: "For `fence_virsh`, `fence_xvm` and `fence_virt`, `port` and `plug` name the domain, not a TCP port. \
          A number is at best the ID of a running domain, and libvirt assigns a new ID at every start. The \
          device then fences nothing, or the wrong domain. No libvirt agent finds a domain by its IP address.",
    remedy: "Write the name or UUID of the domain. Set the TCP port in `ipport`.",
    references: &[references::VIRSH, references::FENCE_VIRT],
    bad: &[Example::new(
        "The port of ssh in `port`",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_virsh">
    <instance_attributes id="f-params">
      <nvpair id="f-ip" name="ip" value="kvm1.example.com"/>
      <nvpair id="f-username" name="username" value="root"/>
      <nvpair id="f-identity_file" name="identity_file" value="/root/.ssh/id_ed25519"/>
      <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1"/>
      <nvpair id="f-port" name="port" value="«22»"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "The port of ssh in `ipport`",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_virsh">
    <instance_attributes id="f-params">
      <nvpair id="f-ip" name="ip" value="kvm1.example.com"/>
      <nvpair id="f-username" name="username" value="root"/>
      <nvpair id="f-identity_file" name="identity_file" value="/root/.ssh/id_ed25519"/>
      <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1"/>
      <nvpair id="f-ipport" name="ipport" value="2222"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::core(CoreCheck::Fencing, FencingEffect::FalseSuccess);

fn check(cx: &mut Context<'_>) {
    report_defects(cx, DefectKind::Domain);
    report_addresses(cx);
    let cluster = cx.cluster;
    for device in cluster.fence_devices() {
        // Skip `external/libvirt`: the rule `hostlist-numeric-domain` checks its `hostlist`.
        let uses_map = device
            .known
            .is_some_and(|agent| agent.libvirt && agent.targets.is_none());
        if !uses_map || cluster.fixed_plug(device).is_some() {
            continue;
        }

        for plug in cx.intact_plugs(device) {
            if !plug.name.is_empty() && plug.name.bytes().all(|byte| byte.is_ascii_digit()) {
                let message = format!(
                    "{} maps {} to a number in `pcmk_host_map`, but a domain's ID changes every time it starts",
                    quote_value(device.id()),
                    quote_value(plug.node)
                );
                let finding = Finding::for_device(device, plug.span, message);
                cx.report(finding.help("use the domain's name or UUID in `pcmk_host_map`"));
            }
        }
    }
}

/// Reports `web1:192.0.2.11`, for all libvirt agents.
fn report_addresses(cx: &mut Context<'_>) {
    for machine in cx.intact_domains() {
        if machine.domain != machine.node
            && machine.domain.parse::<IpAddr>().is_ok()
            && cx
                .companions
                .domains_called(machine.domain)
                .next()
                .is_none()
        {
            let [id, node, address] =
                [machine.device.id(), machine.node, machine.domain].map(quote_value);
            let message = format!(
                "{id} maps {node} to IP address {address}, but libvirt finds a domain only by name or UUID"
            );
            cx.report(Finding::for_device(machine.device, machine.span, message)
.classified_as(CoreCheck::Fencing, FencingEffect::DeviceFails)
// A domain can be named after its address.
.uncertain()
.help(format!("replace {address} with the name of the VM or container, as shown by `virsh list --all`")));
        }
    }
}
