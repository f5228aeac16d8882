//! `libvirt-off-unverified`: the `off` action succeeds even if the domain is not found

use cib_model::facts::FenceAction;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "libvirt-off-unverified",
    area: Area::Fencing,
    category: Category::Safety,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "The `off` action succeeds even if the domain is not found",
    why: "If `external/libvirt` cannot destroy the domain for `off`, it searches the output of \
          virsh for `shut off`, `not found` or `not running`, and then reports success. \"Domain \
          not found\" for a misspelt domain matches, and so does \"nc: command not found\" from a \
          hypervisor on which the transport fails: the node counts as fenced but still runs. A \
          reboot fails in these cases, because the agent cannot start the domain again.",
    remedy: "Let the cluster reboot nodes (the default of `stonith-action`), or use \
          `fence_virsh`, which checks the state of the domain.",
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
        let message = format!(
            "{id} uses `off` instead of rebooting, so it reports success even if it cannot find the domain"
        );
        cx.report(
            Finding::for_device(device, setting.value.span(), message).help(format!(
                "remove `{}` so that the device reboots the node; a reboot reports a missing domain as a failure",
                setting.name
            )),
        );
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
        "{} reports success even if it cannot find the domain, because the cluster powers nodes off instead of rebooting them",
        quote_value(device.id())
    );
    cx.report(
        Finding::for_option(&action, message)
            .affects_all("primitive", devices.map(|device| device.id().to_owned()))
            .related(device.span(), "uses `external/libvirt`")
            .help(
                "remove `stonith-action` to use the default, `reboot`, which reports a missing domain as a failure",
            ),
    );
}
