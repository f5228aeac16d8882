//! `missing-counts-as-off`: a fence device treats a missing machine as powered off

use cib_model::Cluster;
use cib_model::cluster::FenceDevice;
use cib_model::facts::Through;

use crate::prelude::*;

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
    has_fix: true,
    ..Traits::core(CoreCheck::Fencing, FencingEffect::Unreliable)
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for device in cluster.fence_devices() {
        let flag = cluster.missing_as_off(device);
        let Some(flag) = flag.filter(|_| device.agent().starts_with("fence_")) else {
            continue;
        };

        let id = quote_value(device.id());
        if covers_migration(cluster, device) {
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

/// Returns whether the device is used only in levels that span several hypervisors. Migrating guests are fenced this
/// way, and need `missing_as_off` on the hosts that do not have the domain.
fn covers_migration<'c>(cluster: &Cluster<'c>, device: &FenceDevice<'c>) -> bool {
    let hypervisor = |device: &FenceDevice<'c>| {
        let endpoint = cluster.endpoint(device)?;
        (endpoint.through == Through::Hypervisor).then_some(endpoint.host)
    };
    let Some(own) = hypervisor(device) else {
        return false;
    };
    let levels = cluster.levels_with(device);
    !levels.is_empty()
        && levels.iter().all(|level| {
            let others = level
                .device_names()
                .filter_map(|(name, _)| cluster.fence_device(name));
            others.filter_map(hypervisor).any(|host| host != own)
        })
}
