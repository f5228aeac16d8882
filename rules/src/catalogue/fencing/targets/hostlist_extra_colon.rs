//! `hostlist-extra-colon`: a `hostlist` entry has more than one colon

use crate::host_lists::syntax::Mistake;
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "hostlist-extra-colon",
    area: Area::Fencing,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A `hostlist` entry has more than one colon",
    why: "The agent reads the text before the first colon as the host and the text after the last \
          colon as the domain. It ignores everything between them, so it may fence the wrong \
          domain.",
    remedy: "Write `host:domain` with one colon, and a comma between two entries. `cib-lint --fix` removes a \
          repeated colon. If there is a word between the colons, decide which one is the domain.",
    references: &[references::EXTERNAL_LIBVIRT],
    bad: &[Example::new(
        "Three parts",
        r#"<resources>
  <primitive id="fence-node1" class="stonith" type="external/libvirt">
    <instance_attributes id="fence-node1-params">
      <nvpair id="fence-node1-hostlist" name="hostlist" value="«node1:x:vm1»"/>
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
    has_fix: true,
    ..Traits::core(CoreCheck::Fencing, FencingEffect::None)
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for list in cx
        .malformed_lists()
        .filter(|list| list.mistake == Mistake::ExtraColon)
    {
        let mut parts = list.part().split(':');
        let message = format!(
            "{} has too many colons in `hostlist` entry {}: the agent reads it as host {} and domain {}",
            quote_value(list.device.id()),
            quote_value(list.part()),
            quote_value(parts.next().unwrap_or_default()),
            quote_value(parts.next_back().unwrap_or_default())
        );
        let help =
            "use `host:domain` entries in `hostlist`, with one colon each and commas between them";
        cx.report(list.finding(cluster, message, help));
    }
}
