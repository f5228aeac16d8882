//! `demand-above-capacity`: a resource or group needs more capacity than any node has

use crate::finding::{Finding, Subject, quote_masked};
use crate::prelude::*;
use crate::shared::capacity::{ExcessiveDemand, excessive_demands};

pub(crate) const RULE: Rule = Rule {
    id: "demand-above-capacity",
    area: Area::Nodes,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A resource or group needs more capacity than any node has",
    why: "If `placement-strategy` considers utilization, a resource runs only on a node with enough free \
          capacity. A resource never runs if it needs more than the largest node has. The members of a group \
          share a node: if they need too much together, the last ones do not run. A capacity that a node does \
          not define is 0.",
    remedy: "Lower the requirements, or correct the capacities of the nodes.",
    references: &[references::UTILIZATION],
    bad: &[Example::new(
        "A capacity that no node defines",
        r#"<configuration>
  <crm_config>
    <cluster_property_set id="cib-bootstrap-options">
      <nvpair id="placement-strategy" name="placement-strategy" value="balanced"/>
    </cluster_property_set>
  </crm_config>
  <nodes>
    <node id="1" uname="node1">
      <utilization id="node1-utilization">
        <nvpair id="node1-memory" name="memory" value="8192"/>
      </utilization>
    </node>
  </nodes>
  <resources>
    <primitive id="db" class="ocf" provider="pacemaker" type="Dummy">
      <utilization id="db-utilization">
        <nvpair id="db-mem" name="mem" value="«4096»"/>
      </utilization>
    </primitive>
  </resources>
</configuration>
"#,
    )],
    good: &[Example::new(
        "The nodes are not known",
        r#"<configuration>
  <crm_config>
    <cluster_property_set id="cib-bootstrap-options">
      <nvpair id="placement-strategy" name="placement-strategy" value="balanced"/>
    </cluster_property_set>
  </crm_config>
  <resources>
    <primitive id="db" class="ocf" provider="pacemaker" type="Dummy">
      <utilization id="db-utilization">
        <nvpair id="db-memory" name="memory" value="16384"/>
      </utilization>
    </primitive>
  </resources>
</configuration>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    if cx.cluster.counts_utilization() == Some(true) {
        for excess in excessive_demands(cx.cluster) {
            cx.report(finding(&excess));
        }
    }
}

fn finding(excess: &ExcessiveDemand<'_>) -> Finding {
    let ExcessiveDemand {
        resource,
        group,
        demand,
        sum,
        largest,
    } = excess;
    let who = quote_value(resource.id());
    let what = quote_value(demand.name);
    let needs = match group {
        Some(group) => format!(
            "the resource {who} never runs: with it, the group {} needs {sum} of {what}",
            quote_value(group.id())
        ),
        None => format!("the resource {who} never runs: it needs {sum} of {what}"),
    };
    let message = match largest {
        Some(room) => format!(
            "{needs}, but no node has more than {}",
            quote_masked(room.name, room.value.as_str())
        ),
        None => format!("{needs}, but no node has any"),
    };
    let subject = Subject::new("primitive", resource.id());
    let finding = Finding::new(subject, demand.value.span(), message)
        .help("lower the requirement, or correct the capacities of the nodes");
    match largest {
        Some(room) => finding.related(room.value.span(), "the largest capacity"),
        None => finding,
    }
}
