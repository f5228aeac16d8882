//! `fence-login-without-sudo`: `fence_virsh` may not see the domains without root or sudo

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "fence-login-without-sudo",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "`fence_virsh` may not see the domains without root or sudo",
    why: "`fence_virsh` runs plain `virsh` on the hypervisor. For a user other than root, `virsh` then shows \
          only the domains of this user (`qemu:///session`), unless the host is configured differently. The \
          agent does not find the system domains, and fencing fails.",
    remedy: "Set `use_sudo=\"1\"`, and allow the user to run `virsh` with sudo without a password. Or set \
          `uri_default` for the user on the host, or `LIBVIRT_DEFAULT_URI` in `ssh_options`.",
    references: &[references::LIBVIRT_URI, references::FENCING],
    bad: &[Example::new(
        "A login as `fencing`",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_virsh">
    <instance_attributes id="f-params">
      <nvpair id="f-ip" name="ip" value="host1"/>
      <nvpair id="f-username" name="username" value="«fencing»"/>
      <nvpair id="f-identity_file" name="identity_file" value="/root/.ssh/id_rsa"/>
      <nvpair id="f-pcmk_host_map" name="pcmk_host_map" value="node1:vm1;node2:vm2"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "A login as `root`",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_virsh">
    <instance_attributes id="f-params">
      <nvpair id="f-ip" name="ip" value="host1"/>
      <nvpair id="f-username" name="username" value="root"/>
      <nvpair id="f-identity_file" name="identity_file" value="/root/.ssh/id_rsa"/>
      <nvpair id="f-pcmk_host_map" name="pcmk_host_map" value="node1:vm1;node2:vm2"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::core(CoreCheck::Connections, FencingEffect::None);

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for device in cluster.fence_devices() {
        let Some(user) = cluster.first_parameter(device, &["username", "login"]) else {
            continue;
        };

        let is_certain = device.agent() == "fence_virsh"
            && !user.conditional
            && !user.is_hidden()
            && user.value.as_str() != "root";
        let uses_sudo = cluster.agent_flag(device, &["use_sudo", "sudo"]).is_some();
        if !is_certain || uses_sudo || cluster.sets_libvirt_default_uri(device) {
            continue;
        }

        let id = quote_value(device.id());
        let name = quote_value(user.value.as_str());
        let message = format!(
            "{id} runs `virsh` as user {name} without sudo, so it may not see the system domains"
        );
        cx.report(Finding::for_device(device, user.value.span(), message).help(
            "set `use_sudo=1`, or configure `virsh` so that the login user sees the system domains",
        ));
    }
}
