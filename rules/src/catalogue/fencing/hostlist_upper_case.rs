//! `hostlist-upper-case`: a host name in `hostlist` has upper-case letters: the agent never finds it

use cib_model::text::quote_value;

use crate::context::Context;
use crate::finding::Finding;
use crate::fix::{Fix, Safety};
use crate::references;
use crate::rule::{Area, Category, Example, Rule};
use crate::severity::Severity;

pub(crate) const RULE: Rule = Rule {
    id: "hostlist-upper-case",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "A host name in `hostlist` has upper-case letters: the agent never finds it",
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

fn check(cx: &mut Context<'_>) {
    for (device, setting, entries) in cx.cluster.host_domain_lists() {
        for entry in entries
            .iter()
            .filter(|entry| entry.host.contains(|c: char| c.is_ascii_uppercase()))
        {
            let id = quote_value(device.id());
            let message = format!(
                "the host {} in the `hostlist` of the fence device {id} has an upper-case letter: the agent of cluster-glue 1.0.12 never finds it",
                quote_value(entry.host)
            );
            let domain = entry.plug.unwrap_or(entry.host);
            let lower = entry.host.to_ascii_lowercase();
            let help = format!("write {}", quote_value(&format!("{lower}:{domain}")));
            let mut edits = cx.cluster.edits();
            match entry.plug {
                Some(_) => edits.set_part(setting.value, &entry.host_range, &lower),
                None => edits.set_part(setting.value, &entry.range, &format!("{lower}:{domain}")),
            }
            cx.report(
                Finding::for_device(device, setting.value.part(&entry.host_range), message)
                    .fix(Fix::new(Safety::Unsafe, &*help, edits))
                    .help(&*help),
            );
        }
    }
}
