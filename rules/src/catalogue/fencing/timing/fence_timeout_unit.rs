//! `fence-timeout-unit`: Pacemaker misreads a fence device's timeout

use cib_model::cib::Setting;
use cib_model::cluster::FenceDevice;
use cib_model::value::{Duration, Scalar as _};
use cib_model::{Cluster, Version};

use crate::finding::describe_setting;
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "fence-timeout-unit",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "Pacemaker misreads a fence device's timeout",
    why: "Before Pacemaker 2.1.8, `pcmk_reboot_timeout` and similar parameters are numbers of seconds, and \
          Pacemaker ignores everything after the digits. `2min` is two seconds: Pacemaker stops the agent \
          before it can fence, every time. No release accepts an ISO 8601 duration there, such as `PT2M`.",
    remedy: "Write the number of seconds. `cib-lint --fix --unsafe-fixes` does that; the agent then gets the \
          intended time.",
    references: &[
        references::FENCING,
        "https://github.com/ClusterLabs/pacemaker/pull/3369",
    ],
    bad: &[Example::new(
        "`2min` is two seconds",
        r#"<configuration>
  <crm_config/>
  <resources>
    <primitive id="f" class="stonith" type="fence_ipmilan">
      <instance_attributes id="f-params">
        <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1"/>
        <nvpair id="f-ip" name="ip" value="bmc.example.com"/>
        <nvpair id="f-pcmk_reboot_timeout" name="pcmk_reboot_timeout" value="«2min»"/>
      </instance_attributes>
    </primitive>
  </resources>
</configuration>
"#,
    )
    .for_pacemaker(Version::new(2, 1, 7))],
    good: &[Example::new(
        "`2min` is two minutes",
        r#"<configuration>
  <crm_config/>
  <resources>
    <primitive id="f" class="stonith" type="fence_ipmilan">
      <instance_attributes id="f-params">
        <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1"/>
        <nvpair id="f-ip" name="ip" value="bmc.example.com"/>
        <nvpair id="f-pcmk_reboot_timeout" name="pcmk_reboot_timeout" value="2min"/>
      </instance_attributes>
    </primitive>
  </resources>
</configuration>
"#,
    )
    .for_pacemaker(Version::new(2, 1, 8))],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Warning],
    is_about_timeout: true,
    has_fix: true,
    ..Traits::core(CoreCheck::Fencing, FencingEffect::DeviceFails)
};

const TIMEOUTS: [&str; 6] = [
    "pcmk_reboot_timeout",
    "pcmk_off_timeout",
    "pcmk_on_timeout",
    "pcmk_list_timeout",
    "pcmk_status_timeout",
    "pcmk_monitor_timeout",
];

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for device in cluster.fence_devices() {
        for name in TIMEOUTS {
            let setting = device.parameter(name);
            if let Some(finding) =
                setting.and_then(|setting| check_timeout_unit(cluster, device, &setting))
            {
                cx.report(finding);
            }
        }
    }
}

fn check_timeout_unit(
    cluster: &Cluster<'_>,
    device: &FenceDevice<'_>,
    setting: &Setting<'_>,
) -> Option<Finding> {
    let text = setting.value.as_str();
    let meant = Duration::read(text).ok()?;
    let read = cluster.device_timeout(text);
    // Below one second, the intended and the actual value cannot be distinguished.
    if meant.milliseconds() < 1000 || read == Some(meant) {
        return None;
    }

    let instead = read.map_or_else(
        || "cannot parse it".to_owned(),
        |read| format!("reads it as {read}"),
    );
    let message = format!(
        "{} sets `{}` to {}, but Pacemaker {} {instead}",
        quote_value(device.id()),
        setting.name,
        quote_value(text),
        cluster.version
    );
    let fences = matches!(setting.name, "pcmk_reboot_timeout" | "pcmk_off_timeout");
    let severity = if fences && read.is_some_and(|read| read < meant) {
        Severity::Error
    } else {
        Severity::Warning
    };
    let seconds = meant.seconds_rounded_up().to_string();
    let mut edits = cluster.edits();
    edits.set(setting.value, &seconds);
    let title = describe_setting(setting.name, &seconds);
    Some(
        Finding::for_device(device, setting.value.span(), message)
            .severity(severity)
            .help(format!("{title} (seconds, without a unit)"))
            .fix(Fix::new(Safety::Unsafe, title, edits)),
    )
}
