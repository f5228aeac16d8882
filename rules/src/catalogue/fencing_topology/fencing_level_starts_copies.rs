//! `fencing-level-starts-copies`: a fencing level starts a guest on several hypervisors

use cib_model::cluster::FenceDevice;
use cib_model::facts::FenceAction;
use cib_model::{Cluster, Version};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "fencing-level-starts-copies",
    area: Area::FencingTopology,
    category: Category::Safety,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A fencing level starts a guest on several hypervisors",
    why: "To reboot a node with a level of several devices, Pacemaker first switches all of them off, and then all on. \
          Each hypervisor that has a definition of the domain starts it. Two copies of the guest then write to the \
          same disk.",
    remedy: "Set `pcmk_on_action` to `monitor` in each device of the level, and start a fenced guest by hand. \
          With Pacemaker 2.1.5 and later, `pcmk_reboot_action=off` has the same effect.",
    references: &[references::FENCING],
    bad: &[Example::new(
        "Both hypervisors start the guest",
        r#"<configuration>
  <crm_config/>
  <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
  <resources>
    <primitive id="kvm1" class="stonith" type="fence_virsh">
      <instance_attributes id="kvm1-params">
        <nvpair id="kvm1-ip" name="ip" value="kvm1"/>
        <nvpair id="kvm1-pcmk_host_list" name="pcmk_host_list" value="node1"/>
      </instance_attributes>
    </primitive>
    <primitive id="kvm2" class="stonith" type="fence_virsh">
      <instance_attributes id="kvm2-params">
        <nvpair id="kvm2-ip" name="ip" value="kvm2"/>
        <nvpair id="kvm2-pcmk_host_list" name="pcmk_host_list" value="node1"/>
      </instance_attributes>
    </primitive>
  </resources>
  <fencing-topology>
    <fencing-level id="l1" target="node1" index="1" devices="kvm1,«kvm2»"/>
  </fencing-topology>
</configuration>
"#,
    )],
    good: &[Example::new(
        "The guest stays off",
        r#"<configuration>
  <crm_config/>
  <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
  <resources>
    <primitive id="kvm1" class="stonith" type="fence_virsh">
      <instance_attributes id="kvm1-params">
        <nvpair id="kvm1-ip" name="ip" value="kvm1"/>
        <nvpair id="kvm1-pcmk_host_list" name="pcmk_host_list" value="node1"/>
        <nvpair id="kvm1-pcmk_on_action" name="pcmk_on_action" value="monitor"/>
      </instance_attributes>
    </primitive>
    <primitive id="kvm2" class="stonith" type="fence_virsh">
      <instance_attributes id="kvm2-params">
        <nvpair id="kvm2-ip" name="ip" value="kvm2"/>
        <nvpair id="kvm2-pcmk_host_list" name="pcmk_host_list" value="node1"/>
        <nvpair id="kvm2-pcmk_on_action" name="pcmk_on_action" value="monitor"/>
      </instance_attributes>
    </primitive>
  </resources>
  <fencing-topology>
    <fencing-level id="l1" target="node1" index="1" devices="kvm1,kvm2"/>
  </fencing-topology>
</configuration>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::core(CoreCheck::Fencing, FencingEffect::Unreliable);

/// The first release that skips `on` for a device with `pcmk_reboot_action=off` (`daemons/fenced/fenced_remote.c`).
const STAYS_OFF_SINCE: Version = Version::new(2, 1, 5);

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    if cluster.fencing_action() != Some(FenceAction::Reboot) {
        return;
    }

    for level in cluster.cib.fencing_levels() {
        let mut hosts = level.device_names().filter_map(|(name, span)| {
            Some((starting_host(cluster, cluster.fence_device(name)?)?, span))
        });
        if let Some((first, _)) = hosts.next()
            && let Some((second, span)) = hosts.find(|(host, _)| *host != first)
        {
            let id = level.id();
            let message = format!(
                "fencing level {} starts the fenced guest on both {} and {}, so two copies can run at once",
                quote_value(id),
                quote_value(&first),
                quote_value(&second)
            );
            let help = format!(
                "set `pcmk_on_action=monitor` on every device in fencing level {} so that the guest stays off",
                quote_value(id)
            );
            cx.report(Finding::new(Subject::new("fencing-level", id), span, message).help(help));
        }
    }
}

/// Returns the libvirt host on which a device starts its target after a level has switched it off.
fn starting_host<'c>(cluster: &Cluster<'c>, device: &FenceDevice<'c>) -> Option<String> {
    let value = |name| Some(device.parameter(name)?.value.as_str());
    let stays_off = value("pcmk_on_action").is_some_and(|action| action != "on")
        || (value("pcmk_reboot_action") == Some("off") && cluster.version >= STAYS_OFF_SINCE);
    if stays_off || !device.known?.libvirt {
        return None;
    }
    Some(cluster.endpoint(device)?.host)
}
