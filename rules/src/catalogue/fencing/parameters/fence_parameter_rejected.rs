//! `fence-parameter-rejected`: a fence device has a setting that can make its agent fail

use cib_model::Version;
use cib_model::connection::DefectKind;
use cib_model::internal::has_run_agent;

use crate::prelude::*;
use crate::shared::connection::report_defects;

pub(crate) const RULE: Rule = Rule {
    id: "fence-parameter-rejected",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "A fence device has a setting that can make its agent fail",
    why: "`fence_xvm` and `fence_virt` refuse every action if a time has a unit, or if the domain is named \
          twice. `fence_virsh` sets its shell prompt in the default of `ssh_options`, and waits for that \
          prompt in vain if the default is replaced. `fence_sbd` splits its disks only at commas, and `external/sbd` \
          only at semicolons. The device fails to start and cannot fence. Other values pass the monitor, and fail \
          only when a node must be fenced: with `privlvl=user`, an IPMI agent can read the power state, but not \
          switch it, and the same applies to a read-only socket of libvirt. This is a warning if the value fails only with the usual setup of the device, as plain HTTP \
          does with vCenter, or if it looks like a placeholder, such as `<username>`.",
    remedy: "Follow the help of the finding, then test the device by fencing a node. \
          Write times as whole seconds. Name the domain once. Use the separator of the agent. Put options for ssh \
          into `/root/.ssh/config`, or keep the part of `ssh_options` that sets the prompt.",
    references: &[references::FENCE_VIRT, references::FENCING_LIBRARY],
    bad: &[Example::new(
        "A time with a unit",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_xvm">
    <instance_attributes id="f-params">
      <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1"/>
      <nvpair id="f-timeout" name="timeout" value="«30s»"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "Whole seconds",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_xvm">
    <instance_attributes id="f-params">
      <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1"/>
      <nvpair id="f-timeout" name="timeout" value="30"/>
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
    ..Traits::core(CoreCheck::Fencing, FencingEffect::DeviceFails)
};

fn check(cx: &mut Context<'_>) {
    report_defects(cx, DefectKind::Value);
    check_disk_separator(cx);
    check_ipmi_version(cx);
}

fn check_ipmi_version(cx: &mut Context<'_>) {
    // Without `lanplus`, the other two are defects of their own.
    const OF_IPMI_2: [&str; 3] = ["lanplus", "cipher", "hexadecimal_kg"];

    let cluster = cx.cluster;
    for device in cluster.fence_devices() {
        if device.agent() == "fence_ipmilan"
            && cluster.first_parameter(device, &OF_IPMI_2).is_none()
            && cluster.first_parameter(device, &["ip", "ipaddr"]).is_some()
            && !has_run_agent(cluster, &device.resource)
        {
            let message = format!(
                "{} does not set `lanplus`, so it uses IPMI 1.5, which many BMCs reject",
                quote_value(device.id())
            );
            cx.report(
                Finding::for_device(device, device.span(), message)
                    .severity(Severity::Info)
                    .help("set `lanplus=1`, unless the BMC supports only IPMI 1.5"),
            );
        }
    }
}

/// `fence_scsi` splits `devices` only at commas before fence-agents 4.13.0, as these releases of Pacemaker have it.
fn check_disk_separator(cx: &mut Context<'_>) {
    if cx.cluster.version >= Version::new(2, 1, 6) {
        return;
    }
    for (device, setting) in cx.cluster.fence_parameters_named(|name| name == "devices") {
        if device.agent() == "fence_scsi" && setting.value.as_str().contains(" /dev/") {
            let message = format!(
                "{} uses a space to separate disks in `devices`, which only fence-agents 4.13.0 and later accept",
                quote_value(device.id())
            );
            let finding = Finding::for_device(device, setting.value.span(), message);
            cx.report(
                finding
                    .severity(Severity::Warning)
                    .help("separate the disks in `devices` with commas and no spaces"),
            );
        }
    }
}
