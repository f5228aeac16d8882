//! `reboot-timeout-ignored`: a fence device never uses its `pcmk_reboot_timeout`

use cib_model::change::{Change, ChangeTarget};
use cib_model::facts::FenceAction;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "reboot-timeout-ignored",
    area: Area::Fencing,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A fence device never uses its `pcmk_reboot_timeout`",
    why: "Pacemaker sends `off` instead of `reboot` to an agent that cannot reboot, and to the \
          devices of a level with several devices: a node with several power supplies is off only \
          if all are off at once. `pcmk_off_timeout` then applies, not `pcmk_reboot_timeout`, and \
          the device has only the time that `stonith-timeout` gives to all devices.",
    remedy: "Set `pcmk_off_timeout` (and `pcmk_on_timeout`) on the device, in addition or instead.",
    references: &[references::FENCING],
    bad: &[Example::new(
        "`fence_scsi` cannot reboot",
        r#"<configuration>
  <crm_config/>
  <resources>
    <primitive id="f" class="stonith" type="fence_scsi">
      <instance_attributes id="f-params">
        <nvpair id="f-pcmk_reboot_timeout" name="pcmk_reboot_timeout" value="«300»"/>
      </instance_attributes>
    </primitive>
  </resources>
</configuration>
"#,
    )],
    good: &[Example::new(
        "A timeout for `off`",
        r#"<configuration>
  <crm_config/>
  <resources>
    <primitive id="f" class="stonith" type="fence_scsi">
      <instance_attributes id="f-params">
        <nvpair id="f-pcmk_off_timeout" name="pcmk_off_timeout" value="300"/>
      </instance_attributes>
    </primitive>
  </resources>
</configuration>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    has_fix: true,
    is_about_timeout: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    if cluster.fencing_action() != Some(FenceAction::Reboot) {
        return;
    }

    for device in cluster.fence_devices() {
        let parameter = |name| device.parameter(name);
        let Some(timeout) = parameter("pcmk_reboot_timeout") else {
            continue;
        };

        let is_replaced = cluster
            .replaced_action(device, FenceAction::Reboot)
            .is_some();
        let is_told_off = cluster
            .uniform_requested_action(device)
            .is_some_and(|requested| requested.action != "reboot");
        if !is_told_off || is_replaced || parameter("pcmk_off_timeout").is_some() {
            continue;
        }

        let mut levels = cluster.cib.fencing_levels();
        let level = levels.find(|level| {
            let mut names = level.device_names();
            names.any(|(name, _)| name == device.id())
        });
        let why = if device.lacks(FenceAction::Reboot) {
            "its agent cannot reboot"
        } else {
            "its fencing level has several devices"
        };
        let message = format!(
            "{} never uses its `pcmk_reboot_timeout`: {why}, so Pacemaker sends `off` instead",
            quote_value(device.id())
        );
        let mut finding = Finding::for_device(device, timeout.value.span(), message)
            .help(format!(
                "set `pcmk_off_timeout` on {} to the same value as `pcmk_reboot_timeout`",
                quote_value(device.id())
            ))
            .fix_by(Change::set(
                ChangeTarget::Parameters(device.id().to_owned()),
                "pcmk_off_timeout",
                timeout.value.as_str(),
            ));
        if let Some(level) = level {
            finding = finding.related(level.span(), "the fencing level");
        }
        cx.report(finding);
    }
}
