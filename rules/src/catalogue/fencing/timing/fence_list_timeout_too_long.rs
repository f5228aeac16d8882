//! `fence-list-timeout-too-long`: a fence device may report its targets too late

use cib_model::internal::effective_option_name;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "fence-list-timeout-too-long",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "A fence device may report its targets too late",
    why: "Before Pacemaker fences a node, it asks every device without a configured list of targets whether \
          the device can fence this node. It waits for the answers as long as `stonith-timeout`. A device with \
          a longer `pcmk_list_timeout` or `pcmk_status_timeout` may answer too late: Pacemaker then fences \
          without it, and logs this.",
    remedy: "Shorten the timeout of the device, or increase `stonith-timeout`. Or list the targets in \
          `pcmk_host_list` or `pcmk_host_map`.",
    references: &[references::FENCING],
    bad: &[Example::new(
        "120 seconds, longer than the default of `stonith-timeout`",
        r#"<configuration>
  <crm_config/>
  <resources>
    <primitive id="pdu" class="stonith" type="fence_apc">
      <instance_attributes id="pdu-params">
        <nvpair id="pdu-ip" name="ip" value="pdu.example.com"/>
        <nvpair id="pdu-pcmk_list_timeout" name="pcmk_list_timeout" value="«120»"/>
      </instance_attributes>
    </primitive>
  </resources>
</configuration>
"#,
    )],
    good: &[Example::new(
        "30 seconds",
        r#"<configuration>
  <crm_config/>
  <resources>
    <primitive id="pdu" class="stonith" type="fence_apc">
      <instance_attributes id="pdu-params">
        <nvpair id="pdu-ip" name="ip" value="pdu.example.com"/>
        <nvpair id="pdu-pcmk_list_timeout" name="pcmk_list_timeout" value="30"/>
      </instance_attributes>
    </primitive>
  </resources>
</configuration>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::NOT_CORE;

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let Some(limit) = cluster.fencing_timeout() else {
        return;
    };

    for device in cluster.fence_devices() {
        let parameter = |name| device.parameter(name);
        let check =
            parameter("pcmk_host_check").map(|check| check.value.as_str().to_ascii_lowercase());
        let has_list = parameter("pcmk_host_list")
            .or(parameter("pcmk_host_map"))
            .is_some();
        let name = match check.as_deref() {
            Some("status") => "pcmk_status_timeout",
            Some("dynamic-list") => "pcmk_list_timeout",
            None if !has_list => "pcmk_list_timeout",
            _ => continue,
        };
        let Some(setting) = parameter(name).filter(|setting| !setting.conditional) else {
            continue;
        };

        let timeout = cluster.device_timeout(setting.value.as_str());
        let Some(timeout) = timeout.filter(|timeout| *timeout > limit) else {
            continue;
        };

        let message = format!(
            "{} may take up to {timeout} to report which nodes it can fence, but Pacemaker waits only {limit}",
            quote_value(device.id())
        );
        cx.report(
            Finding::for_device(device, setting.value.span(), message).help(format!(
                "lower `{name}` to {limit} or less, so that it fits within `{}`",
                effective_option_name(cluster, "fencing-timeout")
            )),
        );
    }
}
