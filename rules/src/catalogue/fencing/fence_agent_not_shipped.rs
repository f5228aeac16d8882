//! `fence-agent-not-shipped`: the distribution of the cluster does not ship a fence agent

use cib_model::text::quote_value;

use crate::context::Context;
use crate::finding::Finding;
use crate::references;
use crate::rule::{Area, Category, Example, Rule};
use crate::severity::Severity;

pub(crate) const RULE: Rule = Rule {
    id: "fence-agent-not-shipped",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "The distribution of the cluster does not ship a fence agent",
    why: "Agents whose names do not start with `fence_` belong to cluster-glue. Red Hat Enterprise Linux, \
          its derivatives and SLES 16 do not ship a Pacemaker that can run these agents. The device does \
          not start, and cannot fence any node. The cluster option `dc-version` shows that the cluster runs on \
          such a system.",
    remedy: "Use the agent from the fence-agents package for the same hardware: `fence_virsh` or `fence_xvm` for \
          libvirt domains, `fence_ipmilan` for management boards, `fence_sbd` for SBD.",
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

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let Some(version) = cluster.option("dc-version") else {
        return;
    };
    let Some(distribution) = distribution_without_cluster_glue(version.value.as_str()) else {
        return;
    };
    for device in cluster.fence_devices() {
        let Some(agent) = device.resource.agent() else {
            continue;
        };
        if !device.resource.is_of_cluster_glue() {
            continue;
        }
        let (id, name) = (quote_value(device.id()), quote_value(agent.as_str()));
        let message = format!(
            "the fence device {id} cannot start: {distribution} does not ship its agent {name}"
        );
        cx.report(
            Finding::for_device(device, agent.span(), message)
                .related(version.value.span(), "a release for Enterprise Linux")
                .help("use an agent from the fence-agents package"),
        );
    }
}

/// Recognizes a distribution by the package release in `dc-version`: `2.1.10-2.el9`, `3.0.0+20250218.64cd85422c-160000.4.1`.
fn distribution_without_cluster_glue(version: &str) -> Option<&'static str> {
    let mut after_el = version.split(".el").skip(1);
    let is_sles_16 = |release: &str| {
        let number = release.split('.').next().unwrap_or_default();
        number
            .parse()
            .is_ok_and(|number: u32| (160_000..170_000).contains(&number))
    };
    if after_el.any(|rest| rest.starts_with(|c: char| c.is_ascii_digit())) {
        Some("Enterprise Linux")
    } else {
        version.split('-').any(is_sles_16).then_some("SLES 16")
    }
}
