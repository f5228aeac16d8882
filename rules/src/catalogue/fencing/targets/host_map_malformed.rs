//! `host-map-malformed`: a fence device has a malformed `pcmk_host_map`

use cib_model::Version;
use cib_model::cluster::host_map_entries;

use crate::host_lists::syntax::Mistake;
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "host-map-malformed",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "A fence device has a malformed `pcmk_host_map`",
    why: "Pacemaker separates entries only at semicolons and spaces, and a node from its plug at `:` or `=`. \
          An entry without a node or without a plug fences nothing. A comma is part of the plug, as in \
          `node1:1,2` for two power supplies: from `node1:1,node2:2`, Pacemaker 3.0.2 and later read plug \
          `1,node2:2` for `node1`, and earlier releases read plug `2` for a node `1,node2`. Neither node is \
          fenced.",
    remedy: "Write `node1:plug1;node2:plug2`, without spaces around the colons. If the device knows the nodes \
          by their own names, use `pcmk_host_list`. `cib-lint --fix --unsafe-fixes` corrects the commas and \
          spaces; the device then fences nodes that it did not fence before.",
    references: &[references::FENCING],
    bad: &[Example::new(
        "Commas between the entries",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_xvm">
    <instance_attributes id="f-params">
      <nvpair id="f-pcmk_host_map" name="pcmk_host_map" value="node1:vm1«,»node2:vm2"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "Semicolons between the entries",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_xvm">
    <instance_attributes id="f-params">
      <nvpair id="f-pcmk_host_map" name="pcmk_host_map" value="node1:vm1; node2=vm2;"/>
    </instance_attributes>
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
    for list in cx.malformed_lists() {
        let id = quote_value(list.device.id());
        let entry = format!("`pcmk_host_map` entry {}", quote_value(list.part()));
        let read = |text| describe_parsed_map(text, cluster.version);
        let message = match list.mistake {
            Mistake::NoNode => {
                format!("{id} is missing the node in {entry}, so the entry fences nothing")
            }
            Mistake::NoPlug => {
                format!("{id} is missing the plug in {entry}, so the entry fences nothing")
            }
            Mistake::JoinedEntries => format!(
                "{id} has too many colons in {entry}: Pacemaker reads it as {}",
                read(list.part())
            ),
            Mistake::Comma => format!(
                "{id} has a comma between two `pcmk_host_map` entries: Pacemaker reads the map as {}",
                read(list.setting.value.as_str())
            ),
            _ => continue,
        };
        let help =
            "use `node:plug` entries in `pcmk_host_map`, without spaces and separated by `;`";
        cx.report(list.finding(cluster, message, help));
    }
}

/// Describes the nodes and plugs that this release reads from a host map.
fn describe_parsed_map(text: &str, version: Version) -> String {
    let entries = host_map_entries(text, version);
    let entries = entries.iter().map(|entry| {
        let plug = quote_value(entry.plug.unwrap_or_default());
        format!("node {} with plug {plug}", quote_value(entry.host))
    });
    entries.collect::<Vec<_>>().join(", ")
}
