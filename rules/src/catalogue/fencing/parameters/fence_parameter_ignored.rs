//! `fence-parameter-ignored`: a fence device parameter is ignored, now or in Pacemaker 3

use cib_model::cib::{Attr, Setting};
use cib_model::cluster::{FenceDevice, ResolvedPrimitive};
use cib_model::facts::{self, FenceAction};
use cib_model::internal::{effective_option_name, later_release_of_fence_parameter};
use cib_model::{Cluster, Version};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "fence-parameter-ignored",
    area: Area::Fencing,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A fence device parameter is ignored, now or in Pacemaker 3",
    why: "Pacemaker decides what an agent does, and how long it may take. Neither Pacemaker nor a `fence_` \
          agent reads `stonith-timeout` of a device. `external/libvirt` lists `reboot_method` as a parameter, \
          but reads `reset_method`. `action` never reaches the agent: Pacemaker 3.0 and later ignore it. \
          Earlier releases use `action=\"off\"` as `pcmk_reboot_action`, so nodes that stayed off restart \
          after an upgrade. A release also ignores the `pcmk_` parameters of later ones.",
    remedy: "Remove the parameter. `pcmk_reboot_action` and `pcmk_off_action` set the action of a device, \
          `pcmk_reboot_timeout` and `pcmk_off_timeout` its time; `stonith-action` and `stonith-timeout` are \
          cluster options. `cib-lint --fix` removes the parameter, or renames an `action` that still has an \
          effect. It keeps `stonith-timeout`, which shows how much time the device needs. Pacemaker restarts \
          the device, as after any change of its parameters.",
    references: &[references::FENCING, references::EXTERNAL_LIBVIRT],
    bad: &[Example::new(
        "`action` has no effect",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_ipmilan">
    <instance_attributes id="f-params">
      <nvpair id="f-action" name="«action»" value="off"/>
      <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1 node2"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )
    .for_pacemaker(Version::new(3, 0, 0))],
    good: &[Example::new(
        "`pcmk_reboot_action` instead of `action`",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_ipmilan">
    <instance_attributes id="f-params">
      <nvpair id="f-pcmk_reboot_action" name="pcmk_reboot_action" value="off"/>
      <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1 node2"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )
    .for_pacemaker(Version::new(3, 0, 0))],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Info],
    has_fix: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    check_release(cx);
    let cluster = cx.cluster;
    let is_ignored = |primitive: &ResolvedPrimitive<'_>, name: &str| {
        let agent = primitive.agent().map_or("", Attr::as_str);
        primitive.class() == "stonith" && facts::ignored_fence_parameter(name, agent).is_some()
    };
    if !cluster.has_parameter(&is_ignored) {
        return;
    }

    for (device, setting) in cluster.each_fence_parameter() {
        let Some(ignored) = facts::ignored_fence_parameter(setting.name, device.agent()) else {
            continue;
        };
        if setting.name == "action" && is_action_effective(cluster, device) {
            cx.report_if(legacy_action_finding(cluster, device, &setting));
            continue;
        }

        let id = quote_value(device.id());
        let name = quote_value(setting.name);
        let message = format!("{id} sets {name}, which has no effect on this fence device");
        let option = effective_option_name(cluster, "fencing-action");
        let instead = ignored.instead.replace("stonith-action", option);
        let help = format!("remove {name}; instead, {instead}");
        // `reboot` is the default anyway, unless `stonith-action` is set.
        let is_default = setting.name == "action" && setting.value.as_str() == "reboot";
        let severity = if is_default {
            Severity::Info
        } else {
            Severity::Warning
        };
        // Leave the fix to the user: the parameter is the only record that this device needs more time.
        let safety = if setting.name == "stonith-timeout" {
            Safety::Manual
        } else {
            Safety::Safe
        };
        cx.report(
            Finding::for_device(device, setting.name_span(), message)
                .severity(severity)
                .help(help)
                .fix_by_removing(cluster, setting.pair, safety),
        );
    }
}

/// Reports the `pcmk_` parameters that are newer than the release.
fn check_release(cx: &mut Context<'_>) {
    let release = cx.cluster.version;
    let is_recent =
        |name: &str| later_release_of_fence_parameter(name, Version::new(0, 0, 0)).is_some();
    for (device, setting) in cx.cluster.fence_parameters_named(is_recent) {
        if let Some(since) = later_release_of_fence_parameter(setting.name, release) {
            let name = quote_value(setting.name);
            let message = format!(
                "{} sets {name}, which Pacemaker {release} ignores (new in {since})",
                quote_value(device.id())
            );
            let help = format!("remove {name}, or upgrade to Pacemaker {since} or later");
            cx.report(Finding::for_device(device, setting.name_span(), message).help(help));
        }
    }
}

/// Returns whether the `action` parameter overrides the action that the fencer requests.
fn is_action_effective(cluster: &Cluster<'_>, device: &FenceDevice<'_>) -> bool {
    let both = [FenceAction::Reboot, FenceAction::Off].into_iter();
    let mut replaced = both.filter_map(|asked| cluster.replaced_action(device, asked));
    replaced.any(|setting| setting.name == "action")
}

/// Creates the finding for an `action` parameter that works only before Pacemaker 3.0. `fence-action-stops-nothing`
/// reports one that leaves nodes running.
fn legacy_action_finding(
    cluster: &Cluster<'_>,
    device: &FenceDevice<'_>,
    setting: &Setting<'_>,
) -> Option<Finding> {
    let action = setting.value.as_str();
    if facts::leaves_node_running(action) {
        return None;
    }

    let message = format!(
        "fence device {} sets `action`, which Pacemaker 3.0 and later ignore",
        quote_value(device.id())
    );
    let finding =
        Finding::for_device(device, setting.name_span(), message).severity(Severity::Info);
    let name = setting.pair.name.as_ref().filter(|_| action == "off");
    let Some(name) = name else {
        return Some(
            finding.help("replace `action` with `pcmk_reboot_action` and `pcmk_off_action`"),
        );
    };

    let mut edits = cluster.edits();
    edits.set(name, "pcmk_reboot_action");
    // An unknown release may be one that ignores `action`.
    let safety = if cluster.version < Version::new(3, 0, 0) {
        Safety::Safe
    } else {
        Safety::Unsafe
    };
    let title = "rename `action` to `pcmk_reboot_action`";
    Some(finding.help(title).fix(Fix::new(safety, title, edits)))
}
