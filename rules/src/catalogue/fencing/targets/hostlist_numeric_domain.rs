//! `hostlist-numeric-domain`: a `hostlist` uses a domain ID that changes at every start

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "hostlist-numeric-domain",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A `hostlist` uses a domain ID that changes at every start",
    why: "A bare number is the ID of a running domain. libvirt assigns a new ID at every start; \
          for containers, it is a process ID. After the first restart, the device fences nothing \
          or the wrong domain.",
    remedy: "Write the name or UUID of the domain. `virsh list --all` and `virsh domuuid` print \
          them.",
    references: &[references::EXTERNAL_LIBVIRT],
    bad: &[Example::new(
        "The ID of a running container",
        r#"<resources>
  <primitive id="fence-node1" class="stonith" type="external/libvirt">
    <instance_attributes id="fence-node1-params">
      <nvpair id="fence-node1-hostlist" name="hostlist" value="node1:«17031»"/>
      <nvpair id="fence-node1-hypervisor_uri" name="hypervisor_uri" value="lxc+ssh://root@192.168.122.1/"/>
    </instance_attributes>
    <operations><op id="fence-node1-monitor" name="monitor" interval="60s"/></operations>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "Spaces or commas between entries, a colon before the domain",
        r#"<resources>
  <primitive id="fence-node1" class="stonith" type="external/libvirt">
    <instance_attributes id="fence-node1-params">
      <nvpair id="fence-node1-hostlist" name="hostlist" value="node1:vm1, node2:vm2 node3"/>
      <nvpair id="fence-node1-hypervisor_uri" name="hypervisor_uri" value="lxc+ssh://root@192.168.122.1/"/>
    </instance_attributes>
    <operations><op id="fence-node1-monitor" name="monitor" interval="60s"/></operations>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::core(CoreCheck::Fencing, FencingEffect::FalseSuccess);

fn check(cx: &mut Context<'_>) {
    for (device, setting, entries) in cx.intact_domain_lists() {
        for entry in &entries {
            let number = |domain: &&str| {
                !domain.is_empty() && domain.bytes().all(|byte| byte.is_ascii_digit())
            };
            let Some(domain) = entry.plug.filter(number) else {
                continue;
            };

            let id = quote_value(device.id());
            let message = format!(
                "{id} maps {} to domain ID {} in `hostlist`, but the ID changes every time the domain starts",
                quote_value(entry.host),
                quote_value(domain)
            );
            let place = entry.range.end - domain.len()..entry.range.end;
            cx.report(
                Finding::for_device(device, setting.value.part(&place), message)
                    .help("use the domain's name or UUID in `hostlist`"),
            );
        }
    }
}
