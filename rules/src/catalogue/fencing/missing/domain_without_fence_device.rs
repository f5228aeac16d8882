//! `domain-without-fence-device`: a domain in the given files has no fence device

use cib_model::Cluster;
use cib_model::cluster::FenceDevice;
use cib_model::input::FileId;
use cib_model::libvirt::DomainText;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "domain-without-fence-device",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "A domain in the given files has no fence device",
    why: "If the domain is a cluster node, the cluster cannot fence this node through libvirt, and possibly \
          not at all. If the domain is not a cluster node, nothing is wrong.",
    remedy: "Add the domain to `hostlist` or `pcmk_host_map` of a fence device, or leave out its file.",
    references: &[references::FENCING, references::EXTERNAL_LIBVIRT],
    bad: &[Example::with_files(
        "No fence device for `node2`",
        r#"<resources>
  <primitive id="fence-node1" class="stonith" type="external/libvirt">
    <instance_attributes id="fence-node1-params">
      <nvpair id="fence-node1-hostlist" name="hostlist" value="node1"/>
      <nvpair id="fence-node1-hypervisor_uri" name="hypervisor_uri" value="lxc+ssh://root@192.168.122.1/"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
        &[
            (
                "node1.xml",
                "<domain type=\"lxc\"><name>node1</name></domain>\n",
            ),
            (
                "node2.xml",
                "<domain type=\"lxc\"><name>«node2»</name></domain>\n",
            ),
        ],
    )],
    good: &[Example::with_files(
        "A domain without a cluster configuration",
        "",
        &[(
            "node1.xml",
            "<domain type=\"kvm\"><name>node1</name></domain>\n",
        )],
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::NOT_CORE;

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let companions = cx.companions;
    let machines = cx.intact_domains();
    let is_open = |device: &FenceDevice<'_>| {
        let is_libvirt = device.known.is_some_and(|agent| agent.libvirt);
        is_libvirt
            && !machines
                .iter()
                .any(|machine| machine.device.id() == device.id())
    };
    // If a fenced domain is not defined in any file, it may be this domain under another name.
    let is_called = |name| companions.domains_called(name).next().is_some();
    let all_known = machines.iter().all(|machine| is_called(machine.domain));
    if machines.is_empty() || !all_known || cluster.fence_devices().iter().any(is_open) {
        return;
    }

    let mut free = companions
        .domains_without(&machines)
        .into_iter()
        .filter_map(|domain| {
            let name = domain.name.as_ref()?;
            (!may_be_fenced_without_libvirt(cluster, &name.text)).then_some((domain.file, name))
        });
    // One finding for all: the files may be those of a whole host, with many guests that are not cluster nodes.
    let Some((file, first)) = free.next() else {
        return;
    };

    let others: Vec<_> = free.collect();
    let more = match others.len() {
        0 => String::new(),
        1 => " (and one other domain)".to_owned(),
        count => format!(" (and {count} other domains)"),
    };
    let message = format!(
        "no fence device is configured for domain {}{more}",
        quote_value(&first.text)
    );
    let subject = Subject::new("domain", &*first.text);
    let finding = Finding::new(subject, first.span, message)
        .in_file(file)
        .affects_all("domain", [&*first.text])
        .affects_all("domain", others.iter().map(|(_, name)| &*name.text));
    let related = |finding: Finding, (file, name): &(FileId, &DomainText<'_>)| {
        finding.related_in(*file, name.span, "also has no fence device")
    };
    cx.report(others.iter().fold(finding, related).help(
        "if the domain is a cluster node, add it to a fence device's `hostlist` or `pcmk_host_map`",
    ));
}

/// Returns whether the node may be fenced by a device that does not use libvirt.
fn may_be_fenced_without_libvirt(cluster: &Cluster<'_>, name: &str) -> bool {
    cluster.devices_for(name).is_none_or(|devices| {
        devices
            .iter()
            .any(|device| !device.known.is_some_and(|agent| agent.libvirt))
    })
}
