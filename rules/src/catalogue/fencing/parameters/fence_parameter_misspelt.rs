//! `fence-parameter-misspelt`: a fence device has an unknown `pcmk_` parameter

use cib_model::cib::Attr;
use cib_model::facts;
use cib_model::text::{quote_value, suggest};

use crate::host_lists::MalformedList;
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "fence-parameter-misspelt",
    area: Area::Fencing,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A fence device has an unknown `pcmk_` parameter",
    why: "Parameters that start with `pcmk_` are for Pacemaker itself. Pacemaker passes a name that it does \
          not know to the agent, and the agent ignores it. The device then works as if the list of targets, \
          the delay or the timeout were not set.",
    remedy: "Correct the name. `cib-lint --fix --unsafe-fixes` does that for a misspelt name, if the correct \
          parameter is not set yet; the corrected setting then takes effect.",
    references: &[references::FENCING],
    bad: &[Example::new(
        "`pcmk_hostlist` instead of `pcmk_host_list`",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_ipmilan">
    <instance_attributes id="f-params">
      <nvpair id="f-pcmk_hostlist" name="«pcmk_hostlist»" value="node1"/>
      <nvpair id="f-ip" name="ip" value="192.168.1.1"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "Correct names",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_ipmilan">
    <instance_attributes id="f-params">
      <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1 node2"/>
      <nvpair id="f-pcmk_reboot_timeout" name="pcmk_reboot_timeout" value="120s"/>
      <nvpair id="f-pcmk_monitor_retries" name="pcmk_monitor_retries" value="1"/>
      <nvpair id="f-pcmk_metadata_timeout" name="pcmk_metadata_timeout" value="20s"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    uses_agent_metadata: true,
    has_fix: true,
    ..Traits::core(CoreCheck::Fencing, FencingEffect::None)
};

/// Returns whether a name looks like a `pcmk_` parameter of the fencer, but never was one.
fn is_misspelt(name: &str) -> bool {
    facts::looks_like_fence_parameter(name)
        && !facts::fence_parameters().contains(&name)
        && facts::retired_fence_parameter(name).is_none()
}

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for (device, setting) in cx.cluster.fence_parameters_named(is_misspelt) {
        let written = setting.name;
        let name = written.to_ascii_lowercase().replace('-', "_");
        let id = quote_value(device.id());
        let shown_name = quote_value(written);
        let message = format!("{id} sets unknown parameter {shown_name}, which has no effect");
        let place = setting.pair.name.as_ref();
        let span = place.map_or(setting.pair.place.tag, Attr::span);
        let finding = Finding::for_device(device, span, message);
        let Some(meant) = suggest(&name, facts::fence_parameters().iter().copied()) else {
            cx.report(finding.help(format!(
                "remove {shown_name}: neither Pacemaker nor the agent reads it"
            )));
            continue;
        };

        let mut finding = finding.help(format!("did you mean {}?", quote_value(meant)));
        let mut renamed = setting;
        renamed.name = meant;
        // In a tie, the search from the end finds another name: `pcmk_of_action` is as close to `on` as to `off`.
        let is_evident = suggest(&name, facts::fence_parameters().iter().rev().copied())
            == Some(meant)
            && device.parameter(meant).is_none()
            && MalformedList::new(cluster, device, renamed).is_none();
        if let Some(place) = place.filter(|_| is_evident) {
            let mut edits = cluster.edits();
            edits.set(place, meant);
            let title = format!("rename {shown_name} to `{meant}`");
            finding = finding
                .help(title.clone())
                .fix(Fix::new(Safety::Unsafe, title, edits));
        }
        cx.report(finding);
    }
}
