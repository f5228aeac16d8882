//! `hostlist-detached-domain`: a space in `hostlist` cuts a host off from its domain

use crate::host_lists::syntax::Mistake;
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "hostlist-detached-domain",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "A space in `hostlist` cuts a host off from its domain",
    why: "`external/libvirt` splits the list at spaces first, so `node1 : vm1` is three entries. \
          The agent then looks for a domain with the name of the node, or for a host that does \
          not exist. It fences nothing, or the wrong domain.",
    remedy: "Write `node:domain` without spaces. `cib-lint --fix --unsafe-fixes` removes the spaces; the agent \
          then looks for another domain than before.",
    references: &[references::EXTERNAL_LIBVIRT],
    bad: &[Example::new(
        "Spaces around the colon",
        r#"<resources>
  <primitive id="fence-node1" class="stonith" type="external/libvirt">
    <instance_attributes id="fence-node1-params">
      <nvpair id="fence-node1-hostlist" name="hostlist" value="node1 «:» vm1"/>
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

pub(crate) const TRAITS: Traits = Traits {
    concerns_whole_list: true,
    has_fix: true,
    ..Traits::core(CoreCheck::Fencing, FencingEffect::FalseSuccess)
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for list in cx
        .malformed_lists()
        .filter(|list| list.mistake == Mistake::DetachedDomain)
    {
        let message = format!(
            "{} has a space next to a colon in `hostlist` (at {}), so the host is not mapped to its domain",
            quote_value(list.device.id()),
            quote_value(list.part())
        );
        cx.report(list.finding(
            cluster,
            message,
            "use `node:domain` in `hostlist`, with no spaces around the colon",
        ));
    }
}
