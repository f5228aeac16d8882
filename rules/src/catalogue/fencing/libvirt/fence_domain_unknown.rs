//! `fence-domain-unknown`: a fence device refers to an unknown libvirt domain

use cib_model::cluster::FencedDomain;
use cib_model::host::is_same_host;
use cib_model::input::{Companions, InFile};
use cib_model::internal::suggest_name;
use cib_model::libvirt::Domain;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "fence-domain-unknown",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A fence device refers to an unknown libvirt domain",
    why: "If the domain does not exist, the device still starts and its monitor succeeds: the monitor checks \
          only whether libvirt answers. Fencing fails. `external/libvirt` can even report success while the \
          node keeps running, because it considers a domain that libvirt does not find as already stopped. \
          Domain names are case-sensitive. If no given domain has a similar name, only the file may be \
          missing: this is then only advice, unless the other files of the host are given.",
    remedy: "Write the domain as `virsh list --all` prints it. If it is correct, pass its file too: `virsh \
          dumpxml DOMAIN`.",
    references: &[references::EXTERNAL_LIBVIRT, references::VIRSH],
    bad: &[Example::with_files(
        "A misspelt domain in `hostlist`",
        r#"<resources>
  <primitive id="fence-node1" class="stonith" type="external/libvirt">
    <instance_attributes id="fence-node1-params">
      <nvpair id="fence-node1-hostlist" name="hostlist" value="node1:«conteneur»"/>
      <nvpair id="fence-node1-hypervisor_uri" name="hypervisor_uri" value="lxc+ssh://root@192.168.122.1/"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
        &[(
            "domain.xml",
            "<domain type=\"lxc\"><name>container</name></domain>\n",
        )],
    )],
    good: &[Example::with_files(
        "The correct domain in `hostlist`",
        r#"<resources>
  <primitive id="fence-node1" class="stonith" type="external/libvirt">
    <instance_attributes id="fence-node1-params">
      <nvpair id="fence-node1-hostlist" name="hostlist" value="node1:container"/>
      <nvpair id="fence-node1-hypervisor_uri" name="hypervisor_uri" value="lxc+ssh://root@192.168.122.1/"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
        &[(
            "domain.xml",
            "<domain type=\"lxc\"><name>container</name></domain>\n",
        )],
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Info],
    ..Traits::core(CoreCheck::Fencing, FencingEffect::FalseSuccess)
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let companions = cx.companions;
    // A domain file that cannot be parsed may define the missing domain.
    let domains = &companions.domains;
    let unread = |domain: &InFile<Domain<'_>>| domain.name.is_none();
    if domains.is_empty() || !companions.malformed.is_empty() || domains.iter().any(unread) {
        return;
    }

    let machines = cx.intact_domains();
    let free = companions.domains_without(&machines);
    let one_host = cluster.has_one_hypervisor();

    for machine in &machines {
        // `hostlist-numeric-domain` reports a bare number.
        let is_number = machine.domain.bytes().all(|byte| byte.is_ascii_digit());
        if !is_number && companions.domains_called(machine.domain).next().is_none() {
            cx.report(finding(machine, &free, companions, one_host));
        }
    }
}

fn finding(
    machine: &FencedDomain<'_, '_>,
    free: &[&InFile<Domain<'_>>],
    companions: &Companions<'_>,
    one_host: bool,
) -> Finding {
    let message = format!(
        "{} uses domain {} to fence {}, but none of the files you passed defines that domain",
        quote_value(machine.device.id()),
        quote_value(machine.domain),
        quote_value(machine.node)
    );
    let finding = Finding::for_device(machine.device, machine.span, message);
    let names = companions.domains.iter().filter_map(|domain| domain.name());
    let meant = suggest_name(machine.domain, names);
    // `web1.example.com` and `web1`: one of them has a DNS domain.
    let is_meant = |name: &str| meant == Some(name) || is_same_host(name, machine.domain);
    let near = free
        .iter()
        .find(|domain| domain.name().is_some_and(is_meant));
    let Some((near, name)) = near.and_then(|near| Some((near, near.name.as_ref()?))) else {
        // The domain is surely missing only if there is one host and its files are given. Another host's files may be
        // omitted.
        let severity = if one_host && !free.is_empty() {
            Severity::Warning
        } else {
            Severity::Info
        };
        return finding.severity(severity).help(
            "use the domain name shown by `virsh list --all`, or pass the domain's XML file too",
        );
    };

    let domain = quote_value(&name.text);
    let help = if machine.domain == machine.node && machine.device.agent().starts_with("fence_") {
        format!(
            "map {} to its domain in `pcmk_host_map`: did you mean {domain}?",
            quote_value(machine.node)
        )
    } else {
        format!("did you mean {domain}?")
    };
    finding
        .related_in(near.file, name.span, "a domain without a fence device")
        .help(help)
}
