//! `fence-monitor-proves-nothing`: a fence device's monitor does not test the connection

use cib_model::facts;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "fence-monitor-proves-nothing",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "A fence device's monitor does not test the connection",
    why: "The agent answers `metadata` and `validate-all` without contacting the host or BMC. The \
          monitor succeeds even if the password is wrong or the host is gone, and you notice this only when a \
          node must be fenced. Often, such an action is set to hide a monitor that fails, but this failure is \
          a useful warning.",
    remedy: "Remove `pcmk_monitor_action`, and fix the problem that the monitor reports. `cib-lint --fix \
          --unsafe-fixes` removes it; a device that cannot be reached then fails.",
    references: &[references::FENCING],
    bad: &[Example::new(
        "The monitor runs `metadata`",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_xvm">
    <instance_attributes id="f-params">
      <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1 node2"/>
      <nvpair id="f-pcmk_monitor_action" name="pcmk_monitor_action" value="«metadata»"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "The monitor runs its default action",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_xvm">
    <instance_attributes id="f-params">
      <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1 node2"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    has_fix: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for (device, setting) in cx
        .cluster
        .fence_parameters_named(|name| name == "pcmk_monitor_action")
    {
        let action = setting.value.as_str();
        // If the agent's real monitor checks nothing either, nothing is lost.
        let agent = device.resource.known_agent();
        let is_never_checked = agent.is_some_and(|agent| agent.unmonitored);
        if !facts::is_answered_by_agent(action) || is_never_checked {
            continue;
        }

        let id = quote_value(device.id());
        let message = format!(
            "{id} uses {} as its monitor action, which does not test the connection",
            quote_value(action)
        );
        cx.report(
            Finding::for_device(device, setting.value.span(), message)
                .help("remove `pcmk_monitor_action`, and fix any problem that the real monitor reports")
                .fix_by_removing(cluster, setting.pair, Safety::Unsafe),
        );
    }
}
