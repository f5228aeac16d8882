//! `fence-delay-above-limit`: `pcmk_delay_base` is larger than `pcmk_delay_max`

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "fence-delay-above-limit",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "`pcmk_delay_base` is larger than `pcmk_delay_max`",
    why: "`pcmk_delay_max` is the longest time that the device waits, including `pcmk_delay_base`. Pacemaker \
          shortens a larger `pcmk_delay_base` to this limit: the device waits less than configured, and \
          without a random part.",
    remedy: "Set `pcmk_delay_max` to more than `pcmk_delay_base`, or remove it.",
    references: &[references::FENCING],
    bad: &[Example::new(
        "30 seconds with a limit of 10 seconds",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_xvm">
    <instance_attributes id="f-params">
      <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1 node2"/>
      <nvpair id="f-pcmk_delay_base" name="pcmk_delay_base" value="«30s»"/>
      <nvpair id="f-pcmk_delay_max" name="pcmk_delay_max" value="10s"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "5 seconds with a limit of 10 seconds",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_xvm">
    <instance_attributes id="f-params">
      <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1 node2"/>
      <nvpair id="f-pcmk_delay_base" name="pcmk_delay_base" value="5s"/>
      <nvpair id="f-pcmk_delay_max" name="pcmk_delay_max" value="10s"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    has_fix: true,
    ..Traits::core(CoreCheck::Fencing, FencingEffect::None)
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for device in cluster.fence_devices() {
        let Some(cut) = cluster.cut_delay(device) else {
            continue;
        };

        let limit = cut.limit;
        let longest = cut.longest;
        let id = quote_value(device.id());
        let message = format!(
            "{id} waits only {limit} instead of {longest}, because `pcmk_delay_max` caps `pcmk_delay_base`"
        );
        cx.report(
            Finding::for_device(device, cut.base.value.span(), message)
                .falls_short(limit, longest)
                .related(cut.max.value.span(), "the limit")
                .help(format!(
                    "remove `pcmk_delay_max`, or raise it above {longest}"
                ))
                .fix_by_removing(cluster, cut.max.pair, Safety::Unsafe),
        );
    }
}
