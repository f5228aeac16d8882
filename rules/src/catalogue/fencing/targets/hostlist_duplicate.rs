//! `hostlist-duplicate`: a fence device lists the same node twice

use cib_model::facts::Through;
use foldhash::{HashMap, HashMapExt as _};

use crate::host_lists::syntax_of;
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "hostlist-duplicate",
    area: Area::Fencing,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A fence device lists the same node twice",
    why: "The agent uses the first entry of a host and ignores the second. If they name different \
          domains, one of the domains is never fenced. In `pcmk_host_map`, and in the `HOSTLIST` of \
          `external/vcenter`, the last entry wins: `node1:1;node1:2` switches only one of two power supplies.",
    remedy: "Remove the wrong entry. `cib-lint --fix` removes the second entry if both name the same domain; \
          otherwise, decide which one is correct.",
    references: &[references::EXTERNAL_LIBVIRT],
    bad: &[Example::new(
        "Two domains for one node",
        r#"<resources>
  <primitive id="fence-node1" class="stonith" type="external/libvirt">
    <instance_attributes id="fence-node1-params">
      <nvpair id="fence-node1-hostlist" name="hostlist" value="node1:vm1,«node1»:vm2"/>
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
    has_uncertain_warnings: true,
    has_fix: true,
    ..Traits::core(CoreCheck::Fencing, FencingEffect::FalseSuccess)
};

fn check(cx: &mut Context<'_>) {
    report_overridden_plugs(cx);
    for (device, setting, entries) in cx.intact_domain_lists() {
        let mut earlier = HashMap::new();
        for (at, entry) in entries.iter().enumerate() {
            let host = entry.host.to_ascii_lowercase();
            let Some(first) = earlier.insert(host.clone(), entry) else {
                continue;
            };

            earlier.insert(host, first);
            let id = quote_value(device.id());
            let message = format!(
                "{id} lists {} twice in `hostlist`: the agent ignores the second entry",
                quote_value(entry.host)
            );
            let mut finding =
                Finding::for_device(device, setting.value.part(&entry.host_range), message)
                    .related(setting.value.part(&first.host_range), "used by the agent")
                    .help(format!(
                        "keep only the correct entry for {}",
                        quote_value(entry.host)
                    ));
            // Older agents never match an entry with an upper-case letter.
            let is_same = (first.host, first.plug) == (entry.host, entry.plug);
            if let Some(before) = at.checked_sub(1).and_then(|before| entries.get(before))
                && is_same
            {
                let mut edits = cx.cluster.edits();
                edits.set_part(setting.value, &(before.range.end..entry.range.end), "");
                finding = finding.fix(Fix::new(Safety::Safe, "remove the second entry", edits));
            }
            cx.report(finding);
        }
    }
}

/// Reports the lists in which a later entry replaces the plug of a node.
fn report_overridden_plugs(cx: &mut Context<'_>) {
    for device in cx.cluster.fence_devices() {
        if syntax_of(device, "hostlist").is_some() {
            continue;
        }

        let mut earlier = HashMap::new();
        for plug in cx.intact_plugs(device) {
            let first = earlier.insert(plug.node.to_ascii_lowercase(), plug);
            let Some(first) = first.filter(|first| first.name != plug.name) else {
                continue;
            };

            let node = quote_value(plug.node);
            let message = format!(
                "{} maps {node} twice: it uses {} and ignores {}",
                quote_value(device.id()),
                quote_value(plug.name),
                quote_value(first.name)
            );
            let mut help = format!("keep only the correct entry for {node}");
            if device
                .known
                .is_some_and(|agent| agent.through == Some(Through::Switch))
            {
                help += "; if both outlets power this node, join them with a comma";
            }
            cx.report(
                Finding::for_device(device, plug.span, message)
                    .related(first.span, "ignored")
                    .help(help),
            );
        }
    }
}
