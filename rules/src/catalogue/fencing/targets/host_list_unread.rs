//! `host-list-unread`: `pcmk_host_check` makes Pacemaker ignore `pcmk_host_list`

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "host-list-unread",
    area: Area::Fencing,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "`pcmk_host_check` makes Pacemaker ignore `pcmk_host_list`",
    why: "Pacemaker reads the list only with `static-list`. With `none`, every node is a target; with \
          `dynamic-list` or `status`, Pacemaker asks the agent. It may then use the device for nodes that are \
          not in the list, and not for some that are.",
    remedy: "Remove `pcmk_host_check` if the list names every node that the device must fence: with a list, the \
          default is `static-list`. Otherwise remove the list.",
    references: &[references::FENCING],
    bad: &[Example::new(
        "With `none`, every node is a target",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_xvm">
    <instance_attributes id="f-params">
      <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1"/>
      <nvpair id="f-pcmk_host_check" name="pcmk_host_check" value="«none»"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "With `static-list`, Pacemaker reads the list",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_xvm">
    <instance_attributes id="f-params">
      <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1 node2"/>
      <nvpair id="f-pcmk_host_check" name="pcmk_host_check" value="static-list"/>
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
    for device in cluster.fence_devices() {
        let list = device.parameter("pcmk_host_list");
        let check = device.parameter("pcmk_host_check");
        let (Some(list), Some(check)) = (list, check) else {
            continue;
        };

        let instead = match check.value.as_str().to_ascii_lowercase().as_str() {
            "none" => "every node is a target",
            "dynamic-list" => "Pacemaker asks the agent for the list",
            "status" => "Pacemaker asks the agent for the node's status",
            _ => continue,
        };
        if check.conditional || list.conditional {
            continue;
        }

        let id = quote_value(device.id());
        let way = quote_value(check.value.as_str());
        let message =
            format!("{id} ignores its `pcmk_host_list`: `pcmk_host_check` is {way}, so {instead}");
        cx.report(
            Finding::for_device(device, check.value.span(), message)
                .related(list.value.span(), "ignored")
                .help("remove either `pcmk_host_check` or `pcmk_host_list`"),
        );
    }
}
