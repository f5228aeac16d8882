//! `host-list-cut`: an entry in `pcmk_host_list` is truncated or ignored

use cib_model::cluster::host_list_entries;

use crate::host_lists::syntax::{Mistake, causes_line_skip};
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "host-list-cut",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "An entry in `pcmk_host_list` is truncated or ignored",
    why: "Pacemaker reads the list like the output of a fence agent: a name ends at the first character other \
          than a letter, digit, `_`, `-` or `.`, so a plug after a colon is lost. It ignores the words `on` \
          and `off`, and every line that contains `invalid` or `variable`. The device does not fence a node \
          whose entry is ignored.",
    remedy: "Write only node names, separated by spaces or commas. Set plugs in `pcmk_host_map`.",
    references: &[references::FENCING],
    bad: &[
        Example::new(
            "A plug after the node name",
            r#"<resources>
  <primitive id="f" class="stonith" type="fence_xvm">
    <instance_attributes id="f-params">
      <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="«node1:vm1» node2"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
        ),
        Example::new(
            "A node named `off`",
            r#"<resources>
  <primitive id="f" class="stonith" type="fence_xvm">
    <instance_attributes id="f-params">
      <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1 «off»"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
        ),
    ],
    good: &[Example::new(
        "Only node names",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_xvm">
    <instance_attributes id="f-params">
      <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1,node-2; node_3.example.com"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::core(CoreCheck::Fencing, FencingEffect::None);

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for list in cx
        .malformed_lists()
        .filter(|list| list.mistake == Mistake::Cut)
    {
        let effect = match host_list_entries(list.part()).first() {
            Some(kept) => format!("Pacemaker truncates to {}", quote_value(kept.host)),
            None if causes_line_skip(list.part()) => {
                "makes Pacemaker ignore the whole line".to_owned()
            }
            None => "Pacemaker ignores".to_owned(),
        };
        let message = format!(
            "{} has the `pcmk_host_list` entry {}, which {effect}",
            quote_value(list.device.id()),
            quote_value(list.part())
        );
        let help = "list only node names in `pcmk_host_list`, separated by spaces; plugs belong in `pcmk_host_map`";
        cx.report(list.finding(cluster, message, help));
    }
}
