//! `hostlist-separator`: a `hostlist` contains `;` or `=`, which are not separators

use cib_model::text::quote_value;

use crate::context::Context;
use crate::finding::Finding;
use crate::fix::{Fix, Safety};
use crate::references;
use crate::rule::{Area, Category, Example, Rule};
use crate::severity::Severity;

pub(crate) const RULE: Rule = Rule {
    id: "hostlist-separator",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "A `hostlist` contains `;` or `=`, which are not separators",
    why: "`external/libvirt` separates entries at spaces and commas, and a host from its domain at a colon. It \
          reads `;` and `=` as part of a name. Pacemaker uses the device for the node, but the agent does not \
          find the host in its list and fails.",
    remedy: "Write `node1:domain1,node2:domain2`. `cib-lint --fix --unsafe-fixes` does that; the device can \
          then fence nodes that it could not fence before.",
    references: &[references::EXTERNAL_LIBVIRT],
    bad: &[Example::new(
        "A semicolon, as in `pcmk_host_map`",
        r#"<resources>
  <primitive id="fence-node1" class="stonith" type="external/libvirt">
    <instance_attributes id="fence-node1-params">
      <nvpair id="fence-node1-hostlist" name="hostlist" value="node1:vm1«;»node2:vm2"/>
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
    for (device, setting, _) in cx.cluster.host_domain_lists() {
        let text = setting.value.as_str();
        let Some(at) = text.find([';', '=']) else {
            continue;
        };
        let sign = &text[at..=at];
        let id = quote_value(device.id());
        let message = format!(
            "the `hostlist` of the fence device {id} contains `{sign}`: the agent reads it as part of a name"
        );
        let help = if sign == ";" {
            "separate the nodes with commas"
        } else {
            "separate node and domain with a colon"
        };
        let title = "separate nodes with `,`, and node and domain with `:`";
        let mut edits = cx.cluster.edits();
        edits.set(setting.value, &text.replace(';', ",").replace('=', ":"));
        cx.report(
            Finding::for_device(device, setting.value.part(&(at..at + 1)), message)
                .help(help)
                .fix(Fix::new(Safety::Unsafe, title, edits)),
        );
    }
}
