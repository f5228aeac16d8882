//! `libvirt-off-unverified`: the `off` action can succeed even if the domain is not found

use cib_model::facts::FenceAction;

use crate::prelude::*;
use crate::shared::migration::is_beside_other_hypervisor;

pub(crate) const RULE: Rule = Rule {
    id: "libvirt-off-unverified",
    area: Area::Fencing,
    category: Category::Safety,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "The `off` action can succeed even if the domain is not found",
    why: "If `external/libvirt` cannot destroy the domain for `off`, it searches the output of \
          virsh for `shut off`, `not found` or `not running`, and then reports success. Some libvirt releases \
          print \"Domain not found\" for a misspelt domain; 9.0 does not. \"nc: command not found\" from a \
          hypervisor matches too. The node then counts as fenced but still runs. A reboot fails in these cases.",
    remedy: "Use `fence_virsh`, which checks the state of the domain. Or let the cluster reboot nodes (the default of \
          `stonith-action`), but not with a fencing level that spans several hypervisors: each would start the guest.",
    references: &[references::EXTERNAL_LIBVIRT, references::CLUSTER_OPTIONS],
    bad: &[Example::new(
        "`off` instead of a reboot",
        r#"<resources>
  <primitive id="f" class="stonith" type="external/libvirt">
    <instance_attributes id="f-params">
      <nvpair id="f-hostlist" name="hostlist" value="node1"/>
      <nvpair id="f-hypervisor_uri" name="hypervisor_uri" value="lxc+ssh://root@192.168.122.1/"/>
      <nvpair id="f-pcmk_reboot_action" name="pcmk_reboot_action" value="«off»"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "The default action, a reboot",
        r#"<resources>
  <primitive id="f" class="stonith" type="external/libvirt">
    <instance_attributes id="f-params">
      <nvpair id="f-hostlist" name="hostlist" value="node1"/>
      <nvpair id="f-hypervisor_uri" name="hypervisor_uri" value="lxc+ssh://root@192.168.122.1/"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    defeats_other_devices: true,
    ..Traits::core(CoreCheck::Fencing, FencingEffect::Unreliable)
};

/// The agent that treats virsh's "domain not found" error as success (cluster-glue 1.0.12, tested with a stub virsh).
const AGENT: &str = "external/libvirt";

const RISK: &str =
    "with some libvirt releases it reports success even if it cannot find the domain";

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let devices = cluster.fence_devices().iter();
    for device in devices.filter(|device| device.agent() == AGENT) {
        let replaced = cluster.replaced_action(device, FenceAction::Reboot);
        let Some(setting) = replaced.filter(|it| it.value.as_str() == "off" && !it.conditional)
        else {
            continue;
        };

        let id = quote_value(device.id());
        let message = format!("{id} uses `off` instead of rebooting, so {RISK}");
        let help = help(setting.name, is_beside_other_hypervisor(cluster, device));
        cx.report(Finding::for_device(device, setting.value.span(), message).help(help));
    }

    let devices = cluster
        .fence_devices()
        .iter()
        .filter(|device| device.agent() == AGENT);
    let first = devices.clone().next();
    let (Some(device), Some(FenceAction::Off), Some(action)) = (
        first,
        cluster.fencing_action(),
        cluster.option("fencing-action"),
    ) else {
        return;
    };

    let message = format!(
        "the cluster has {} power nodes off instead of rebooting them, so {RISK}",
        quote_value(device.id())
    );
    let mut all = cluster.fence_devices().iter();
    let help = help(
        action.name,
        all.any(|device| is_beside_other_hypervisor(cluster, device)),
    );
    cx.report(
        Finding::for_option(&action, message)
            .affects_all("primitive", devices.map(|device| device.id().to_owned()))
            .related(device.span(), "uses `external/libvirt`")
            .help(help),
    );
}

/// Returns the help for the setting that selects `off`.
fn help(setting: &str, spans_hypervisors: bool) -> String {
    const OTHER_AGENT: &str = "use `fence_virsh`, which checks the state of the domain";
    if spans_hypervisors {
        format!(
            "{OTHER_AGENT}; keep `{setting}`, or each hypervisor of the fencing level starts a copy of the guest"
        )
    } else {
        format!("{OTHER_AGENT}; or remove `{setting}` if a fenced node may reboot")
    }
}
