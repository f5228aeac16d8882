//! `missing-counts-as-off`: a fence device treats a missing machine as powered off

use cib_model::cluster::FenceDevice;
use foldhash::HashSet;

use crate::prelude::*;
use crate::shared::joint_devices::joint_devices_advice;
use crate::shared::migration::covers_migration;

pub(crate) const RULE: Rule = Rule {
    id: "missing-counts-as-off",
    area: Area::Fencing,
    category: Category::Safety,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "A fence device treats a missing machine as powered off",
    why: "With `missing_as_off`, the agent reports success if it does not find the machine. This \
          also happens if a plug is misspelt, a domain was renamed or migrated to another host, \
          or the map is outdated: the node counts as fenced but still runs, while its resources \
          start elsewhere.",
    remedy: "Remove `missing_as_off`, unless machines really disappear when they stop, or one \
          fencing level asks all hosts of a guest that migrates. `cib-lint --fix \
          --unsafe-fixes` removes it; fencing then fails if the machine is not found.",
    references: &[references::FENCING],
    bad: &[Example::new(
        "`missing_as_off` is enabled",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_virsh">
    <instance_attributes id="f-params">
      <nvpair id="f-ip" name="ip" value="host1"/>
      <nvpair id="f-username" name="username" value="root"/>
      <nvpair id="f-identity_file" name="identity_file" value="/root/.ssh/id_rsa"/>
      <nvpair id="f-pcmk_host_map" name="pcmk_host_map" value="node1:vm1;node2:vm2"/>
      <nvpair id="f-missing_as_off" name="missing_as_off" value="«1»"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "`missing_as_off` is disabled",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_virsh">
    <instance_attributes id="f-params">
      <nvpair id="f-ip" name="ip" value="host1"/>
      <nvpair id="f-username" name="username" value="root"/>
      <nvpair id="f-identity_file" name="identity_file" value="/root/.ssh/id_rsa"/>
      <nvpair id="f-pcmk_host_map" name="pcmk_host_map" value="node1:vm1;node2:vm2"/>
      <nvpair id="f-missing_as_off" name="missing_as_off" value="0"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Info, Severity::Warning],
    has_fix: true,
    ..Traits::core(CoreCheck::Fencing, FencingEffect::Unreliable)
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let mut checked = HashSet::default();
    for device in cluster.fence_devices() {
        let flag = cluster.missing_as_off(device);
        let Some(flag) = flag.filter(|_| device.agent().starts_with("fence_")) else {
            continue;
        };

        let id = quote_value(device.id());
        // Migrating guests need `missing_as_off` on the hosts that do not have the domain.
        if covers_migration(cluster, device) {
            report_targets_without_level(cx, device, &mut checked);
            let message = format!(
                "{id} skips domains that are not on its host, so a misspelt domain would count as fenced"
            );
            let finding = Finding::for_device(device, flag.value.span(), message);
            let help = "check that the domain names are correct and that the fencing level has a device for every host";
            cx.report(finding.severity(Severity::Info).help(help));
            continue;
        }

        let message = format!(
            "{id} has `missing_as_off` enabled, so it reports success even if it cannot find the machine"
        );
        cx.report(
            Finding::for_device(device, flag.value.span(), message)
                .help("remove `missing_as_off`")
                .fix_by_removing(cluster, flag.pair, Safety::Unsafe),
        );
    }
}

/// Reports the targets that have no fencing level. Pacemaker then needs only one device to succeed, and this one does so
/// wherever the guest runs.
fn report_targets_without_level<'c>(
    cx: &mut Context<'c>,
    device: &FenceDevice<'c>,
    checked: &mut HashSet<&'c str>,
) {
    let cluster = cx.cluster;
    for target in device.known_targets() {
        let Some(node) = cluster.node(target.name) else {
            continue;
        };
        // Each hypervisor has a device for the same targets, and finding the steps asks all of them.
        if !checked.insert(target.name) {
            continue;
        }
        let steps = cluster.fencing_of(node).steps;
        if steps.is_empty() || steps.iter().any(|step| step.level.is_some()) {
            continue;
        }

        let message = format!(
            "{} has no fencing level, so {} alone can report it as fenced while it runs on another hypervisor",
            quote_value(target.name),
            quote_value(device.id())
        );
        let mut finding = Finding::for_device(device, target.span, message)
            .involves([target.name])
            .severity(Severity::Warning)
            .classified_as(CoreCheck::Fencing, FencingEffect::FalseSuccess);
        finding.help = joint_devices_advice(cluster, device, target.name).map(Help::from);
        cx.report(finding);
    }
}
