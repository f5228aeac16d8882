//! `fence-host-unverified`: a fence device does not verify its host's identity

use cib_model::Span;
use cib_model::cluster::FenceDevice;
use cib_model::libvirt::{LibvirtUri, UriParameter};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "fence-host-unverified",
    area: Area::Fencing,
    category: Category::Security,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A fence device does not verify its host's identity",
    why: "Without a check of the host's key or certificate, an attacker on the network can answer instead of \
          the host. The attacker then learns the password that switches off machines, or reports success while \
          the node keeps running.",
    remedy: "Add the host's key to `/root/.ssh/known_hosts` on every node, or make every node trust the \
          certificate of its authority. Then remove the parameter.",
    references: &[references::LIBVIRT_REMOTE, references::FENCING],
    bad: &[Example::new(
        "`no_verify=1` disables the check",
        r#"<resources>
  <primitive id="f" class="stonith" type="external/libvirt">
    <instance_attributes id="f-params">
      <nvpair id="f-hostlist" name="hostlist" value="node1"/>
      <nvpair id="f-hypervisor_uri" name="hypervisor_uri" value="qemu+ssh://root@host1/system?«no_verify=1»"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "`no_verify=0` keeps the check",
        r#"<resources>
  <primitive id="f" class="stonith" type="external/libvirt">
    <instance_attributes id="f-params">
      <nvpair id="f-hostlist" name="hostlist" value="node1"/>
      <nvpair id="f-hypervisor_uri" name="hypervisor_uri" value="qemu+ssh://root@host1/system?no_verify=0"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Info],
    ..Traits::core(CoreCheck::Connections, FencingEffect::None)
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for found in cluster.hypervisor_uris() {
        let Ok(uri) = &found.uri else { continue };
        let Some(skips) = skipped_check(uri) else {
            continue;
        };
        let range = skips.name.range.start..skips.value.range.end;
        let span = found.setting.value.part(&range);
        report(cx, found.device, span, skips.name.text, Severity::Warning);
    }

    for device in cluster.fence_devices() {
        if let Some(options) = device.parameter("ssh_options") {
            let text: String = options.value.as_str().split_whitespace().collect();
            if text
                .to_ascii_lowercase()
                .contains("stricthostkeychecking=no")
            {
                report(
                    cx,
                    device,
                    options.value.span(),
                    "StrictHostKeyChecking",
                    Severity::Warning,
                );
            }
        }
        // The agents of fence-virt and their daemon authenticate each other with a shared key.
        let auth = device.parameter("auth");
        if let Some(auth) = auth.filter(|auth| auth.value.as_str().eq_ignore_ascii_case("none"))
            && matches!(device.agent(), "fence_xvm" | "fence_virt")
        {
            report(cx, device, auth.value.span(), auth.name, Severity::Warning);
        }
        if let Some(flag) = cluster.agent_flag(device, &["ssl_insecure", "ssl-insecure"]) {
            // BMCs and managers often have a certificate that cannot be checked.
            report(cx, device, flag.value.span(), flag.name, Severity::Info);
        }
    }
}

/// Returns the parameter that makes libvirt skip the check of keys or certificates (libvirt `docs/uri.rst`).
fn skipped_check<'u, 'c>(uri: &'u LibvirtUri<'c>) -> Option<&'u UriParameter<'c>> {
    let no_verify = uri.effective_parameter("no_verify");
    let no_verify = no_verify.filter(|it| it.number().is_some_and(|number| number != 0));
    let known_hosts = uri.effective_parameter("known_hosts_verify");
    no_verify.or(known_hosts.filter(|it| it.value.text.eq_ignore_ascii_case("ignore")))
}

fn report(
    cx: &mut Context<'_>,
    device: &FenceDevice<'_>,
    span: Span,
    name: &str,
    severity: Severity,
) {
    let id = quote_value(device.id());
    let name = quote_value(name);
    let message = format!(
        "{id} does not verify the host it connects to: the {name} setting turns the check off"
    );
    cx.report(
        Finding::for_device(device, span, message)
            .severity(severity)
            .help(format!(
                "make every node trust the host's key or certificate; then remove {name}"
            )),
    );
}
