//! `hostlist-upper-case`: a host name in `hostlist` has upper-case letters

use crate::host_lists::syntax::Mistake;
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "hostlist-upper-case",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "A host name in `hostlist` has upper-case letters",
    why: "Pacemaker ignores case, so it uses the device for the node, and the monitor succeeds. But libstonith \
          converts the node name to lower case, and the agent of cluster-glue 1.0.12 compares it with the list \
          case-sensitively. It finds no match, and fencing always fails. Newer releases convert the list to \
          lower case, too.",
    remedy: "Write the host name in lower case; the domain after the colon keeps its case. `cib-lint --fix \
          --unsafe-fixes` does that; with cluster-glue 1.0.12, the device can then fence the node.",
    references: &[references::EXTERNAL_LIBVIRT],
    bad: &[Example::new(
        "An upper-case letter in the host name",
        r#"<resources>
  <primitive id="fence-node1" class="stonith" type="external/libvirt">
    <instance_attributes id="fence-node1-params">
      <nvpair id="fence-node1-hostlist" name="hostlist" value="«Node1»:vm1"/>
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
    ..Traits::core(CoreCheck::Fencing, FencingEffect::DeviceFails)
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for list in cx
        .malformed_lists()
        .filter(|list| list.mistake == Mistake::UpperCase)
    {
        let message = format!(
            "{} lists {} in `{}`, but the agent in cluster-glue 1.0.12 only matches lower-case host names",
            quote_value(list.device.id()),
            quote_value(list.part()),
            list.setting.name
        );
        let help = "change the host names to lower case, but leave the machine names as they are";
        cx.report(list.finding(cluster, message, help));
    }
}
