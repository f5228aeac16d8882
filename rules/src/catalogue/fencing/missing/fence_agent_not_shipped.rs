//! `fence-agent-not-shipped`: a fence agent is not shipped with this distribution

use cib_model::internal::missing_agent;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "fence-agent-not-shipped",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A fence agent is not shipped with this distribution",
    why: "Agents whose names do not start with `fence_` belong to cluster-glue. Red Hat Enterprise Linux, \
          its derivatives and SLES 16 do not ship a Pacemaker that can run these agents. The device does \
          not start, and cannot fence any node. The cluster option `dc-version` shows that the cluster runs on \
          such a system. These distributions also omit some agents of fence-agents, such as `fence_pve`, which work \
          only if you install them yourself.",
    remedy: "Use the agent from the fence-agents package for the same hardware: `fence_virsh` or `fence_xvm` for \
          libvirt domains, `fence_ipmilan` for BMCs, `fence_sbd` for SBD.",
    references: &[references::FENCING],
    bad: &[Example::new(
        "`external/libvirt` on Red Hat Enterprise Linux 9",
        r#"<configuration>
  <crm_config>
    <cluster_property_set id="cib-bootstrap-options">
      <nvpair id="opt-dc-version" name="dc-version" value="2.1.7-5.el9-0f7f88312"/>
    </cluster_property_set>
  </crm_config>
  <resources>
    <primitive id="f" class="stonith" type="«external/libvirt»"/>
  </resources>
</configuration>
"#,
    )],
    good: &[Example::new(
        "`external/libvirt` on another distribution",
        r#"<configuration>
  <crm_config>
    <cluster_property_set id="cib-bootstrap-options">
      <nvpair id="opt-dc-version" name="dc-version" value="2.1.5-a3f44794f94"/>
    </cluster_property_set>
  </crm_config>
  <resources>
    <primitive id="f" class="stonith" type="external/libvirt"/>
  </resources>
</configuration>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    has_uncertain_warnings: true,
    uses_agent_metadata: true,
    ..Traits::core(CoreCheck::Fencing, FencingEffect::DeviceFails)
};

fn check(cx: &mut Context<'_>) {
    for device in cx.cluster.fence_devices() {
        let (Some(agent), Some(missing)) =
            (device.resource.agent(), missing_agent(cx.cluster, device))
        else {
            continue;
        };

        let id = quote_value(device.id());
        let name = quote_value(agent.as_str());
        let (verb, help) = if device.resource.is_of_cluster_glue() {
            (
                "cannot",
                "use an agent from the fence-agents package".to_owned(),
            )
        } else {
            (
                "may fail to",
                format!("install {name} on every node yourself, or use another agent"),
            )
        };
        let distribution = missing.distribution;
        let message = format!("{id} {verb} start: {distribution} does not ship the {name} agent");
        let mut finding = Finding::for_device(device, agent.span(), message).help(help);
        if let Some(build) = missing.build {
            finding = finding.related(build.value.span(), format!("built for {distribution}"));
            if missing.is_fatal {
                finding = finding.corrected_by(build.value.span(), cx.cluster.version.to_string());
            }
        }
        cx.report(finding);
    }
}
