//! `fence-agent-not-shipped`: the distribution of the cluster does not ship a fence agent

use crate::finding::{Finding, shown};
use crate::rule::{Area, Category, Context, Example, Rule, Severity};
use crate::sources;

pub(crate) const RULE: Rule = Rule {
    id: "fence-agent-not-shipped",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "The distribution of the cluster does not ship a fence agent",
    why: "Agents whose names do not start with `fence_` belong to cluster-glue. Red Hat Enterprise Linux and \
          its derivatives ship neither this package nor a Pacemaker that can run its agents. The device does \
          not start, and cannot fence any node. The cluster option `dc-version` shows that the cluster runs on \
          such a system.",
    remedy: "Use the agent from the fence-agents package for the same hardware: `fence_virsh` or `fence_xvm` for \
          libvirt domains, `fence_ipmilan` for management boards, `fence_sbd` for SBD.",
    references: &[sources::FENCING],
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
    if !is_enterprise_linux(version.value.as_str()) {
        return;
    }
    for device in cluster.fence_devices() {
        let Some(agent) = device.resource.agent() else {
            continue;
        };
        if !device.resource.is_of_cluster_glue() {
            continue;
        }
        let (id, name) = (shown(device.id()), shown(agent.as_str()));
        let message = format!(
            "the fence device {id} cannot start: Enterprise Linux does not ship its agent {name}"
        );
        cx.report(
            Finding::of_device(device, agent.span(), message)
                .related(version.value.span(), "a release for Enterprise Linux")
                .help("use an agent from the fence-agents package"),
        );
    }
}

/// Whether a package release such as `2.1.7-5.el9-0f7f88312` is for Enterprise Linux.
fn is_enterprise_linux(version: &str) -> bool {
    let mut ends = version.split(".el").skip(1);
    ends.any(|end| end.starts_with(|c: char| c.is_ascii_digit()))
}
