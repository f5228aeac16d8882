//! `node-shutting-down`: a node that is shutting down

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "node-shutting-down",
    area: Area::Status,
    category: Category::State,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "A node is shutting down and has not stopped yet",
    why: "Pacemaker moves all resources away from a node that is shutting down, and starts none \
          there. If this lasts, a resource does not stop, or a reply was lost.",
    remedy: "Check with `crm_mon` which resources still run there. The attribute disappears when \
             the node has left the cluster.",
    references: &[references::NODES],
    bad: &[Example::new(
        "A shutdown request",
        r#"<cib>
  <configuration>
    <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="1"><instance_attributes id="t1">
        <nvpair id="t1-0" name="shutdown" value="«1700000000»"/>
      </instance_attributes></transient_attributes>
    </node_state>
    <node_state id="2" uname="node2" in_ccm="true" crmd="online" join="member" expected="member"/>
  </status>
</cib>
"#,
    )],
    good: &[Example::new(
        "No shutdown request",
        r#"<cib>
  <configuration>
    <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="1"><instance_attributes id="t1">
        <nvpair id="t1-0" name="shutdown" value="0"/>
      </instance_attributes></transient_attributes>
    </node_state>
    <node_state id="2" uname="node2" in_ccm="true" crmd="online" join="member" expected="member"/>
  </status>
</cib>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for status in cluster.node_statuses() {
        let Some(setting) = cluster.shutdown_request(&status) else {
            continue;
        };
        if status.state.is_controller_online() != Some(true) {
            continue;
        }

        let message = format!(
            "the node {} is shutting down: no resource starts there",
            quote_value(status.name)
        );
        cx.report(
            Finding::new(
                Subject::new("node_state", status.name),
                setting.value.span(),
                message,
            )
            .help("check with `crm_mon` which resources still run there"),
        );
    }
}
