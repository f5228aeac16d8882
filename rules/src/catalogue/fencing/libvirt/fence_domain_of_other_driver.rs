//! `fence-domain-of-other-driver`: `hypervisor_uri` uses the wrong driver for the domain

use cib_model::cluster::{FencedDomain, HypervisorUri};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "fence-domain-of-other-driver",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "`hypervisor_uri` uses the wrong driver for the domain",
    why: "Each libvirt driver knows only its own domains: `qemu+ssh://` never finds a container, and \
          `lxc+ssh://` never finds a virtual machine. The device starts, and its monitor succeeds because it \
          does not look for the domain. Fencing the node then fails.",
    remedy: "Write the driver that matches the `type` of the domain: `lxc` for `lxc`, `qemu` for `kvm`.",
    references: &[references::LIBVIRT_URI, references::LIBVIRT_DOMAIN],
    bad: &[Example::with_files(
        "A container with the driver `qemu`",
        r#"<resources>
  <primitive id="fence-node1" class="stonith" type="external/libvirt">
    <instance_attributes id="fence-node1-params">
      <nvpair id="fence-node1-hostlist" name="hostlist" value="node1"/>
      <nvpair id="fence-node1-hypervisor_uri" name="hypervisor_uri" value="«qemu»+ssh://root@192.168.122.1/system"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
        &[(
            "node1.xml",
            "<domain type=\"lxc\"><name>node1</name></domain>\n",
        )],
    )],
    good: &[Example::with_files(
        "A container with the driver `lxc`",
        r#"<resources>
  <primitive id="fence-node1" class="stonith" type="external/libvirt">
    <instance_attributes id="fence-node1-params">
      <nvpair id="fence-node1-hostlist" name="hostlist" value="node1"/>
      <nvpair id="fence-node1-hypervisor_uri" name="hypervisor_uri" value="lxc+ssh://root@192.168.122.1/"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
        &[(
            "node1.xml",
            "<domain type=\"lxc\"><name>node1</name></domain>\n",
        )],
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::core(CoreCheck::Connections, FencingEffect::FalseSuccess);

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    if cx.companions.domains.is_empty() {
        return;
    }
    let machines = cx.intact_domains();
    for uri in cluster.hypervisor_uris() {
        let own = |machine: &&FencedDomain<'_, '_>| machine.device.id() == uri.device.id();
        let found = machines
            .iter()
            .filter(own)
            .find_map(|machine| finding(cx, &uri, machine));
        if let Some(finding) = found {
            cx.report(finding);
        }
    }
}

fn finding(
    cx: &Context<'_>,
    uri: &HypervisorUri<'_, '_>,
    machine: &FencedDomain<'_, '_>,
) -> Option<Finding> {
    let parts = uri.uri.as_ref().ok()?;
    let driver = parts
        .known_driver()
        .filter(|driver| driver.supported && driver.hypervisor && !driver.pseudo)?;

    let mut other = None;
    for domain in cx.companions.domains_called(machine.domain) {
        let drivers = domain.drivers()?;
        if drivers.contains(&driver.name) {
            return None;
        }
        other = other.or(drivers.first().map(|right| (domain, right)));
    }

    let (domain, right) = other?;
    let kind = domain.kind.as_ref()?;
    let message = format!(
        "{} cannot find domain {}: the domain is of type {}, but `hypervisor_uri` uses the `{}` driver",
        quote_value(machine.device.id()),
        quote_value(machine.domain),
        quote_value(&kind.text),
        driver.name
    );
    let place = uri.setting.value.part(&parts.driver.range);
    let finding = Finding::for_device(uri.device, place, message)
        .related(machine.span, "the domain")
        .related_in(domain.file, kind.span, "its type")
        .help(format!(
            "replace `{}` with `{right}` in `hypervisor_uri`",
            parts.driver.text
        ));
    Some(finding)
}
