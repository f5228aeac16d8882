//! `hostlist-separator`: a `hostlist` uses an invalid separator, such as `;` or `=`

use cib_model::cluster::host_domain_entries;

use crate::host_lists::syntax::{Mistake, Syntax};
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "hostlist-separator",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "A `hostlist` uses an invalid separator, such as `;` or `=`",
    why: "`external/libvirt` separates entries at spaces and commas, and a host from its domain at a colon. It \
          reads any other character as part of a name. With `node1:vm1;node2:vm2`, it stops `vm2` to fence \
          `node1`, and cannot fence `node2`. The `HOSTLIST` of `external/vcenter` has only the separators `;` and `=`.",
    remedy: "Write `node1:domain1,node2:domain2`, or `node1=vm1;node2=vm2` for `external/vcenter`. \
          `cib-lint --fix --unsafe-fixes` does that; the device can \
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

pub(crate) const TRAITS: Traits = Traits {
    has_fix: true,
    ..Traits::core(CoreCheck::Fencing, FencingEffect::FalseSuccess)
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for list in cx
        .malformed_lists()
        .filter(|list| list.mistake == Mistake::Separator)
    {
        let mut entries = host_domain_entries(list.setting.value.as_str()).into_iter();
        let entry = entries.find(|entry| entry.range.contains(&list.range.start));
        let entry = entry.filter(|entry| {
            list.syntax == Syntax::Domains && entry.host_range.end < list.range.start
        });
        let effect = match entry.and_then(|entry| Some((entry.host, entry.plug?))) {
            Some((host, domain)) => format!(
                "will power off domain {} when fencing {}",
                quote_value(domain),
                quote_value(host)
            ),
            None => "reads it as part of a name".to_owned(),
        };
        let message = format!(
            "{} has an invalid separator in `{}` ({}): the agent {effect}",
            quote_value(list.device.id()),
            list.setting.name,
            if list.part() == " " {
                "a space".to_owned()
            } else {
                quote_value(list.part())
            }
        );
        let help = match list.syntax {
            Syntax::Machines => "use `node=machine` entries, separated by `;` and without spaces",
            _ => "use `node:domain` entries, separated by commas",
        };
        cx.report(list.finding(cluster, message, help));
    }
}
