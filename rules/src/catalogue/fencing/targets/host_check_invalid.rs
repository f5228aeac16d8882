//! `host-check-invalid`: a fence device has an invalid `pcmk_host_check`

use cib_model::cluster::FenceDevice;
use cib_model::text::{quote_value, suggest};
use cib_model::{Cluster, facts};

use crate::finding::describe_setting;
use crate::host_lists::syntax::QUOTES;
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "host-check-invalid",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "A fence device has an invalid `pcmk_host_check`",
    why: "Pacemaker knows `static-list`, `dynamic-list`, `status` and `none`. With any other value, even an \
          empty one, Pacemaker logs an error whenever a node must be fenced, and does not use the device.",
    remedy: "Write one of the four values, or remove the parameter: with `pcmk_host_list` or `pcmk_host_map`, \
          the default is `static-list`. `cib-lint --fix --unsafe-fixes` corrects a misspelt default; the device \
          then fences nodes that it did not fence before.",
    references: &[references::FENCING],
    bad: &[Example::new(
        "`static_list` instead of `static-list`",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_xvm">
    <instance_attributes id="f-params">
      <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1 node2"/>
      <nvpair id="f-pcmk_host_check" name="pcmk_host_check" value="«static_list»"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "`Static-List` is valid too",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_xvm">
    <instance_attributes id="f-params">
      <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1 node2"/>
      <nvpair id="f-pcmk_host_check" name="pcmk_host_check" value="Static-List"/>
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
    for (device, setting) in cx
        .cluster
        .fence_parameters_named(|name| name == "pcmk_host_check")
    {
        let text = setting.value.as_str();
        let ways = facts::host_checks();
        let is_one = ways.iter().any(|way| way.eq_ignore_ascii_case(text));
        let quoted = text.contains(QUOTES);
        if is_one || quoted {
            continue;
        }

        let id = quote_value(device.id());
        let value = quote_value(text);
        let message =
            format!("{id} has an invalid `pcmk_host_check` ({value}), so it cannot fence any node");
        let mut finding = Finding::for_device(device, setting.value.span(), message);
        finding = match expand_abbreviation(text).or_else(|| suggest(text, ways.iter().copied())) {
            Some(meant) if meant == default_check(cluster, device) => {
                let mut edits = cluster.edits();
                edits.set(setting.value, meant);
                let title = describe_setting(setting.name, meant);
                finding
                    .help(format!(
                        "replace {value} with `{meant}` in `pcmk_host_check`"
                    ))
                    .fix(Fix::new(Safety::Unsafe, title, edits))
            }
            // Any other value lets the device fence nodes that it does not list.
            Some(meant) => finding.help(format!("did you mean `{meant}`?")),
            None => finding.help(format!(
                "remove `pcmk_host_check`, or set it to one of `{}`",
                ways.join("`, `")
            )),
        };
        cx.report(finding);
    }
}

/// Returns the value that agrees with the other parameters of the device.
fn default_check<'c>(cluster: &Cluster<'c>, device: &FenceDevice<'c>) -> &'static str {
    match cluster.first_parameter(device, &["pcmk_host_list", "pcmk_host_map"]) {
        Some(_) => "static-list",
        None => "dynamic-list",
    }
}

/// Returns the `pcmk_host_check` value that `text` abbreviates: `static` means `static-list`, although it is closer to
/// `status`.
fn expand_abbreviation(text: &str) -> Option<&'static str> {
    let mut checks = facts::host_checks().iter().copied();
    checks.find(|check| check.split('-').any(|word| word.eq_ignore_ascii_case(text)))
}
