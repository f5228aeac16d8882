//! `fence-delay-unreadable`: Pacemaker cannot parse a fencing delay

use cib_model::Version;
use cib_model::cluster::{base_delay_is_read, delay_is_read};

use crate::finding::describe_setting;
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "fence-delay-unreadable",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "Pacemaker cannot parse a fencing delay",
    why: "If the delay is invalid, the device does not wait, and Pacemaker logs nothing. In a split, both \
          nodes of a two-node cluster then fence each other at once. In Pacemaker 2.1.2 and later, \
          `pcmk_delay_base` can be a map such as `node1:5s;node2:10s`: with a colon between node and delay \
          (`=` works only in `pcmk_host_map`), and semicolons or spaces between the entries. Delays are whole \
          seconds. Before Pacemaker 3.0.2, the delay ends at the first space: `1 min` is one second.",
    remedy: "Write `5s`, or `node1:5s;node2:10s`. `cib-lint --fix --unsafe-fixes` corrects the separators of a \
          map; the device then waits as configured.",
    references: &[references::FENCING],
    bad: &[Example::new(
        "`=` instead of `:` in a map",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_xvm">
    <instance_attributes id="f-params">
      <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1 node2"/>
      <nvpair id="f-pcmk_delay_base" name="pcmk_delay_base" value="«node1=5s;node2=10s»"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "A space before the unit",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_xvm">
    <instance_attributes id="f-params">
      <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1 node2"/>
      <nvpair id="f-pcmk_delay_base" name="pcmk_delay_base" value="1 min"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )
    .for_pacemaker(Version::new(3, 0, 2))],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    has_fix: true,
    ..Traits::core(CoreCheck::Fencing, FencingEffect::None)
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let is_delay = |name: &str| matches!(name, "pcmk_delay_base" | "pcmk_delay_max");
    for (device, setting) in cluster.fence_parameters_named(is_delay) {
        let is_map = setting.name == "pcmk_delay_base";
        let text = setting.value.as_str();
        if setting.is_hidden()
            || (is_map && base_delay_is_read(text, cluster.version))
            || (!is_map && delay_is_read(text))
        {
            continue;
        }

        let id = quote_value(device.id());
        let value = quote_value(text);
        let message = format!(
            "{id} has a malformed `{}`: Pacemaker cannot fully parse {value}, so the delay is shorter than intended",
            setting.name
        );
        let mut finding = Finding::for_device(device, setting.value.span(), message);
        let meant = text.replace('=', ":").replace(',', ";");
        finding = if is_map && meant != text && base_delay_is_read(&meant, cluster.version) {
            let title = describe_setting(setting.name, &meant);
            let mut edits = cluster.edits();
            edits.set(setting.value, &meant);
            finding
                .help(title.clone())
                .fix(Fix::new(Safety::Unsafe, title, edits))
        } else {
            finding.help(format!(
                "set `{}` to a whole number of seconds, such as `5s`",
                setting.name
            ))
        };
        cx.report(finding);
    }
}
