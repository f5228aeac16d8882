//! `hostlist-extra-colon`: a `hostlist` entry has more than one colon

use cib_model::text::quote_value;

use crate::context::Context;
use crate::finding::Finding;
use crate::fix::{Fix, Safety};
use crate::references;
use crate::rule::{Area, Category, Example, Rule};
use crate::severity::Severity;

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
    remedy: "Write `host:domain` with one colon. `cib-lint --fix` writes what the agent reads now. If that \
          removes a word, cib-lint only suggests the change, because the word may be the correct domain.",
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

fn check(cx: &mut Context<'_>) {
    for (device, setting, entries) in cx.cluster.host_domain_lists() {
        for entry in &entries {
            let word = &setting.value.as_str()[entry.range.clone()];
            if word.matches(':').count() < 2 {
                continue;
            }
            let id = quote_value(device.id());
            let domain = entry.plug.unwrap_or_default();
            let message = format!(
                "the entry {} in the `hostlist` of the fence device {id} has too many colons: the agent reads it as the host {} and the domain {}",
                quote_value(word),
                quote_value(entry.host),
                quote_value(domain)
            );
            let mut finding =
                Finding::for_device(device, setting.value.part(&entry.range), message)
                    .help("write `host:domain` with one colon");
            if !entry.host.is_empty() && !domain.is_empty() {
                let read = format!("{}:{domain}", entry.host);
                let colons = word.len() - entry.host.len() - domain.len();
                let loses_nothing = word.matches(':').count() == colons;
                let safety = if loses_nothing {
                    Safety::Safe
                } else {
                    Safety::Manual
                };
                let mut edits = cx.cluster.edits();
                edits.set_part(setting.value, &entry.range, &read);
                finding = finding.fix(Fix::new(
                    safety,
                    format!("write {}", quote_value(&read)),
                    edits,
                ));
            }
            cx.report(finding);
        }
    }
}
