//! `fence-success-premature`: a fence device can report success before the node is down

use cib_model::Cluster;
use cib_model::cib::Setting;
use cib_model::cluster::FenceDevice;
use cib_model::connection::DefectKind;
use cib_model::facts::FenceAction;

use crate::prelude::*;
use crate::shared::connection::report_defects;
use crate::shared::nmi::nmi_instead_of;

pub(crate) const RULE: Rule = Rule {
    id: "fence-success-premature",
    area: Area::Fencing,
    category: Category::Safety,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A fence device can report success before the node is down",
    why: "Pacemaker starts the resources of a node elsewhere as soon as the agent reports success. With \
          `warntimeout` or `earlyexit`, `fence_gce` does not wait until the reset is complete. With `crashdump`, \
          SBD crashes the node instead of resetting it. The action `diag` only sends an interrupt, which the node \
          can survive.",
    remedy: "Remove the parameter. Use `diag` only in a fencing level in which `fence_kdump` follows and confirms the \
          crash.",
    references: &[references::FENCING, references::SBD],
    bad: &[Example::new(
        "`fence_gce` stops waiting",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_gce">
    <instance_attributes id="f-params">
      <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1 node2"/>
      <nvpair id="f-warntimeout" name="warntimeout" value="«30»"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "`fence_gce` fails if it waits too long",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_gce">
    <instance_attributes id="f-params">
      <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1 node2"/>
      <nvpair id="f-errortimeout" name="errortimeout" value="30"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    has_uncertain_warnings: true,
    ..Traits::core(CoreCheck::Fencing, FencingEffect::FalseSuccess)
};

fn check(cx: &mut Context<'_>) {
    report_defects(cx, DefectKind::EarlySuccess);
    let cluster = cx.cluster;
    for device in cluster.fence_devices() {
        let Some(setting) = unconfirmed_nmi(cluster, device) else {
            continue;
        };

        let message = format!(
            "{} has `{}` set to `diag`, so it only sends an interrupt and then reports success",
            quote_value(device.id()),
            setting.name
        );
        cx.report(
            Finding::for_device(device, setting.value.span(), message).help(format!(
                "remove `{}`, or add `fence_kdump` after this device in the same fencing level",
                setting.name
            )),
        );
    }
}

/// Returns the parameter with `diag` if fencing can succeed with nothing more than this action.
fn unconfirmed_nmi<'c>(cluster: &Cluster<'c>, device: &FenceDevice<'c>) -> Option<Setting<'c>> {
    let alone = nmi_instead_of(
        cluster,
        device,
        cluster.fencing_action().unwrap_or(FenceAction::Reboot),
    );
    // In a level with several devices, the fencer requests `off`.
    let together = nmi_instead_of(cluster, device, FenceAction::Off);
    alone.or(together)?;
    let levels = cluster.levels_with(device);
    if levels.is_empty() {
        // An excerpt may lack the levels.
        let is_used = cluster.nodes().is_some() && !cluster.is_outside_topology(device);
        return if is_used { alone } else { None };
    }

    for level in levels {
        let names = level
            .device_names()
            .filter(|(name, _)| *name != device.id());
        let others: Vec<_> = names
            .map(|(name, _)| cluster.fence_device(name)?.known)
            .collect();
        let only_checks = others
            .iter()
            .all(|agent| agent.is_some_and(|agent| agent.heuristic && !agent.confirms));
        let setting = if others.is_empty() { alone } else { together };
        if only_checks && setting.is_some() {
            return setting;
        }
    }
    None
}
