//! `fence-method-cycle`: a fence device does not check that its target lost power

use cib_model::facts::{FenceAgent, Through};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "fence-method-cycle",
    area: Area::Fencing,
    category: Category::Safety,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A fence device does not check that its target lost power",
    why: "With `method=\"onoff\"`, the agent switches the node off, waits until the device reports that the \
          node is off, and switches it on. With `cycle`, it sends a single command and checks nothing. If the \
          device does not execute the command, fencing reports success while the node keeps running.",
    remedy: "Remove `method`: the default is `onoff`. `cib-lint --fix --unsafe-fixes` removes it; the agent \
          then switches the node off and on in two steps.",
    references: &[references::FENCING],
    bad: &[Example::new(
        "`method` is `cycle`",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_ipmilan">
    <instance_attributes id="f-params">
      <nvpair id="f-ip" name="ip" value="192.168.1.1"/>
      <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1"/>
      <nvpair id="f-method" name="method" value="«cycle»"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "`method` is `onoff`",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_ipmilan">
    <instance_attributes id="f-params">
      <nvpair id="f-ip" name="ip" value="192.168.1.1"/>
      <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1"/>
      <nvpair id="f-method" name="method" value="onoff"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    has_fix: true,
    ..Traits::core(CoreCheck::Fencing, FencingEffect::Unreliable)
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for (device, setting) in cluster.fence_parameters_named(|name| name == "method") {
        // SBD ignores `method`: it reads the message on the disk, and has only one way to stop the node.
        // `fence_gce` resets by default, and waits until the cloud has completed the reset.
        let is_safe = |agent: &FenceAgent| {
            agent.heuristic || agent.through == Some(Through::Disk) || agent.name == "fence_gce"
        };
        if !setting.value.as_str().eq_ignore_ascii_case("cycle")
            || !device.agent().starts_with("fence_")
            || device.known.is_some_and(is_safe)
        {
            continue;
        }

        let id = quote_value(device.id());
        let message = format!(
            "{id} has `method` set to `cycle`, so it does not check that the node actually lost power"
        );
        cx.report(
            Finding::for_device(device, setting.value.span(), message)
                .help("remove `method` to use the default, `onoff`")
                .fix_by_removing(cluster, setting.pair, Safety::Unsafe),
        );
    }
}
