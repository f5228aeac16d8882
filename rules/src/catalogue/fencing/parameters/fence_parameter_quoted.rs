//! `fence-parameter-quoted`: a fence device parameter contains quotation marks

use cib_model::facts;

use crate::host_lists::MalformedList;
use crate::host_lists::syntax::QUOTES;
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "fence-parameter-quoted",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "A fence device parameter contains quotation marks",
    why: "XML removes the quotation marks around a value. Further marks, often from a script that quotes \
          twice, become part of the value. Pacemaker then splits the names in `pcmk_host_list` at the marks, \
          and expects in `pcmk_host_map` a node whose name starts with a mark. The agent looks for a domain \
          with a mark in its name. The device fences fewer nodes than listed, or none.",
    remedy: "Remove the quotation marks. `cib-lint --fix --unsafe-fixes` does that; the device then fences \
          nodes that it did not fence before.",
    references: &[references::FENCING],
    bad: &[Example::new(
        "A list in quotation marks",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_xvm">
    <instance_attributes id="f-params">
      <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="«&quot;node1 node2&quot;»"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "No quotation marks",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_xvm">
    <instance_attributes id="f-params">
      <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1 node2"/>
      <nvpair id="f-pcmk_host_map" name="pcmk_host_map" value="node1:vm1;node2:vm2"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    has_fix: true,
    ..Traits::core(CoreCheck::Fencing, FencingEffect::DeviceFails)
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for (device, setting) in cx.cluster.each_fence_parameter() {
        let text = setting.value.as_str();
        let Some((at, mark)) = text.match_indices(QUOTES).next() else {
            continue;
        };

        let own_list = device.known.and_then(|agent| agent.targets);
        let names_hosts = facts::fence_parameters().contains(&setting.name)
            || own_list.is_some_and(|list| list.name == setting.name);
        if !names_hosts {
            continue;
        }

        let id = quote_value(device.id());
        let name = quote_value(setting.name);
        let message =
            format!("{id} has a stray `{mark}` in {name}, which becomes part of the value");
        let title = format!("remove the quotation marks from {name}");
        if let Some(list) = MalformedList::new(cluster, device, setting) {
            cx.report(list.finding(cluster, message, &title));
            continue;
        }

        let mut edits = cluster.edits();
        edits.set(setting.value, &text.replace(QUOTES, ""));
        cx.report(
            Finding::for_device(device, setting.value.part(&(at..at + mark.len())), message)
                .help(title.clone())
                .fix(Fix::new(Safety::Unsafe, title, edits)),
        );
    }
}
