//! `fence-action-stops-nothing`: a fence device's action does not keep its target off

use cib_model::cib::Setting;
use cib_model::cluster::FenceDevice;
use cib_model::facts::{self, FenceAction};
use cib_model::{Cluster, Version};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "fence-action-stops-nothing",
    area: Area::Fencing,
    category: Category::Safety,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "A fence device's action does not keep its target off",
    why: "`pcmk_reboot_action` and `pcmk_off_action` replace the actions `reboot` and `off` of the agent; \
          before Pacemaker 3.0, `action` replaces both. An action such as `status`, `monitor` or `on` succeeds \
          on a running node. Pacemaker then considers the node fenced, and starts its resources elsewhere \
          while the node still writes to their data. If `reboot` replaces `off`, a node that must stay off \
          starts again, and a node with two power supplies never loses power.",
    remedy: "Remove the parameter, or set it to `off`. `cib-lint --fix --unsafe-fixes` removes the parameter; \
          the device then stops its target.",
    references: &[references::FENCING],
    bad: &[Example::new(
        "`status` instead of `reboot`",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_ipmilan">
    <instance_attributes id="f-params">
      <nvpair id="f-ip" name="ip" value="192.168.1.1"/>
      <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1"/>
      <nvpair id="f-pcmk_reboot_action" name="pcmk_reboot_action" value="«status»"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "`off` instead of `reboot`",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_ipmilan">
    <instance_attributes id="f-params">
      <nvpair id="f-ip" name="ip" value="192.168.1.1"/>
      <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1"/>
      <nvpair id="f-action" name="action" value="off"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )
    .for_pacemaker(Version::new(2, 1, 5))],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    defeats_other_devices: true,
    has_fix: true,
    ..Traits::core(CoreCheck::Fencing, FencingEffect::FalseSuccess)
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for (device, setting) in cluster.fence_parameters_named(|name| name.ends_with("action")) {
        let mut replaced = actions_replaced_by(cluster, device, &setting);
        if replaced.is_empty() {
            continue;
        }

        let action = setting.value.as_str();
        if !facts::leaves_node_running(action) {
            let reboots = action.eq_ignore_ascii_case("reboot");
            replaced.retain(|asked| *asked == FenceAction::Off && reboots);
        }
        if replaced.is_empty() || device.known.is_some_and(|agent| agent.heuristic) {
            continue;
        }

        let names: Vec<_> = replaced
            .iter()
            .map(|asked| quote_value(asked.name()))
            .collect();
        let message = format!(
            "{} runs {} instead of {}: {}",
            quote_value(device.id()),
            quote_value(action),
            names.join(" and "),
            if facts::leaves_node_running(action) {
                "fencing reports success, but the node keeps running"
            } else {
                "the node will not stay powered off"
            }
        );
        let name = quote_value(setting.name);
        let help = if setting.name == "action" {
            format!("remove {name}, which overrides the fencing action before Pacemaker 3.0")
        } else {
            format!("remove {name}")
        };
        let mut finding = Finding::for_device(device, setting.value.span(), message)
            .involves(replaced.iter().map(|asked| asked.name()))
            .help(help)
            .fix_by_removing(cluster, setting.pair, Safety::Unsafe);
        // Clusters usually request `reboot`. If this one requests `off`, the verdict of the model says so.
        if !replaced.contains(&FenceAction::Reboot) {
            finding = finding.classified_as(CoreCheck::Fencing, FencingEffect::Unreliable);
        }
        cx.report(finding);
    }
}

/// Returns the fence actions that this parameter overrides.
fn actions_replaced_by(
    cluster: &Cluster<'_>,
    device: &FenceDevice<'_>,
    setting: &Setting<'_>,
) -> Vec<FenceAction> {
    match setting.name {
        "pcmk_reboot_action" => vec![FenceAction::Reboot],
        "pcmk_off_action" => vec![FenceAction::Off],
        "action" => {
            let is_this = |asked: &FenceAction| {
                let replaced = cluster.replaced_action(device, *asked);
                replaced.is_some_and(|replaced| replaced.name == setting.name)
            };
            let both = [FenceAction::Reboot, FenceAction::Off].into_iter();
            both.filter(is_this).collect()
        }
        _ => Vec::new(),
    }
}
