//! `fence-virsh-default-driver`: `fence_virsh` may use the wrong libvirt driver

use cib_model::cluster::FenceDevice;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "fence-virsh-default-driver",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "`fence_virsh` may use the wrong libvirt driver",
    why: "The agent runs `virsh` on the hypervisor without a URI: it has no parameter for one, and its shell \
          reads no profile. `virsh` then uses the first driver that it finds: qemu, if this is installed, \
          which does not know containers. Fencing fails, although the monitor succeeds. `uri_default` on the \
          hypervisor changes the driver, and so does `LIBVIRT_DEFAULT_URI` in `ssh_options`.",
    remedy: "Let `cib-gen` write the device: it sets `ssh_options`. Or use `external/libvirt`, whose `hypervisor_uri` \
          names the driver. Write `uri_default = \"lxc:///system\"` into `/etc/libvirt/libvirt.conf` on the \
          hypervisor only if that has no domains of another driver.",
    references: &[references::LIBVIRT_URI, references::VIRSH],
    bad: &[Example::with_files(
        "A container",
        r#"<resources>
  <primitive id="fence-nodes" class="stonith" type="fence_virsh">
    <instance_attributes id="fence-nodes-params">
      <nvpair id="fence-nodes-map" name="pcmk_host_map" value="node1:«ct1»"/>
      <nvpair id="fence-nodes-ip" name="ip" value="hypervisor.example.com"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
        &[(
            "ct1.xml",
            "<domain type=\"lxc\"><name>ct1</name></domain>\n",
        )],
    )],
    good: &[Example::with_files(
        "A virtual machine",
        r#"<resources>
  <primitive id="fence-nodes" class="stonith" type="fence_virsh">
    <instance_attributes id="fence-nodes-params">
      <nvpair id="fence-nodes-map" name="pcmk_host_map" value="node1:vm1"/>
      <nvpair id="fence-nodes-ip" name="ip" value="hypervisor.example.com"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
        &[(
            "vm1.xml",
            "<domain type=\"kvm\"><name>vm1</name></domain>\n",
        )],
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    has_uncertain_warnings: true,
    ..Traits::core(CoreCheck::Connections, FencingEffect::DeviceFails)
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let machines = cx.intact_domains();
    let by_virsh = machines.iter().filter(|machine| {
        machine.device.agent() == "fence_virsh" && !cluster.sets_libvirt_default_uri(machine.device)
    });
    for machine in by_virsh {
        // Without a URI, the daemon uses its first working driver: xen on a Xen host, otherwise qemu (tested with qemu
        // and lxc in libvirtd 9.0).
        let found = |driver: &&str| matches!(*driver, "qemu" | "xen");
        let mut domains = cx.companions.domains_called(machine.domain);
        let other = domains.find_map(|domain| {
            let drivers = domain.drivers()?;
            let is_other = !drivers.is_empty() && !drivers.iter().any(found);
            is_other.then_some((domain.file, domain.kind.as_ref()?, drivers.first()?))
        });
        let Some((file, kind, driver)) = other else {
            continue;
        };

        let message = format!(
            "{} may not find domain {}: the domain is of type {}, but the agent runs `virsh` without a URI",
            quote_value(machine.device.id()),
            quote_value(machine.domain),
            quote_value(&kind.text)
        );
        let finding = Finding::for_device(machine.device, machine.span, message)
            .related_in(file, kind.span, "not a qemu domain")
            .help(help(cx, machine.device, driver));
        cx.report(finding);
    }
}

/// Advises a driver for one device. `uri_default` would hide the domains of other drivers from their devices.
fn help<'c>(cx: &Context<'c>, device: &FenceDevice<'c>, driver: &str) -> String {
    // sudo clears the variable.
    if cx
        .cluster
        .agent_flag(device, &["use_sudo", "sudo"])
        .is_some()
    {
        return format!(
            "if the hypervisor has only `{driver}` domains, set `uri_default = \"{driver}:///system\"` in its `/etc/libvirt/libvirt.conf`; otherwise use `external/libvirt`"
        );
    }
    let id = quote_value(device.id());
    let advice = format!(
        "pass `LIBVIRT_DEFAULT_URI={driver}:///system` in `ssh_options` of {id}, as `cib-gen` does"
    );
    if device.only_target().is_some() {
        return advice;
    }
    format!("first move any domain of another driver to a device of its own; then {advice}")
}
