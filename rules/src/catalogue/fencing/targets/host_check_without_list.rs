//! `host-check-without-list`: a fence device uses `static-list` but has no host list

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "host-check-without-list",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "A fence device uses `static-list` but has no host list",
    why: "With `pcmk_host_check=\"static-list\"`, Pacemaker searches for the node only in `pcmk_host_list` and \
          `pcmk_host_map`. Without either, the device cannot fence any node, and Pacemaker does not report \
          this until a node must be fenced.",
    remedy: "List the nodes in `pcmk_host_list` or `pcmk_host_map`. To use the agent's own list, such as \
          `hostlist`, write `dynamic-list`.",
    references: &[references::FENCING],
    bad: &[Example::new(
        "No list",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_xvm">
    <instance_attributes id="f-params">
      <nvpair id="f-pcmk_host_check" name="pcmk_host_check" value="«static-list»"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "A list in `pcmk_host_list`",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_xvm">
    <instance_attributes id="f-params">
      <nvpair id="f-pcmk_host_check" name="pcmk_host_check" value="static-list"/>
      <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1 node2"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::core(CoreCheck::Fencing, FencingEffect::DeviceFails);

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for device in cluster.fence_devices() {
        let Some(setting) = device.parameter("pcmk_host_check") else {
            continue;
        };

        let is_static = setting.value.as_str().eq_ignore_ascii_case("static-list");
        let has_list = cluster
            .first_parameter(device, &["pcmk_host_list", "pcmk_host_map"])
            .is_some();
        if !is_static || setting.conditional || has_list {
            continue;
        }

        let id = quote_value(device.id());
        let message = format!(
            "{id} cannot fence any node: it uses `static-list` but has no `pcmk_host_list` or `pcmk_host_map`"
        );
        cx.report(
            Finding::for_device(device, setting.value.span(), message)
                .help("list the nodes to fence in `pcmk_host_list`"),
        );
    }
}
