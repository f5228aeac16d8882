//! `status-of-unknown-node`: the state of a node that is not configured

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "status-of-unknown-node",
    area: Area::Status,
    category: Category::State,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "The status section contains a node that is not configured",
    why: "Pacemaker ignores this entry. It remains from a node that was removed or renamed, and \
          Pacemaker does not check whether the resources in its history still run there.",
    remedy: "Remove the entry: `crm_node --remove NODE`. If the node belongs to the cluster, find \
             out why it is missing from `<nodes>`.",
    references: &[references::NODES],
    bad: &[Example::new(
        "A node that was renamed",
        r#"<cib>
  <configuration>
    <crm_config></crm_config>
    <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
    <resources></resources>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member"/>
    <node_state id="2" uname="node2" in_ccm="true" crmd="online" join="member" expected="member"/>
    <node_state id="3" uname="«node3»" in_ccm="false" crmd="offline" join="down" expected="down"/>
  </status>
</cib>
"#,
    )],
    good: &[Example::new(
        "Configured nodes",
        r#"<cib>
  <configuration>
    <crm_config></crm_config>
    <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
    <resources></resources>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member"/>
    <node_state id="2" uname="node2" in_ccm="true" crmd="online" join="member" expected="member"/>
  </status>
</cib>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    if !cluster.knows_resources() {
        return;
    }

    for status in cluster.node_statuses() {
        if status.is_configured != Some(false) || status.state.id.is_none() {
            continue;
        }

        let name = status.state.uname.as_ref();
        let place = name.map_or(status.state.place.tag, cib_model::cib::Attr::span);
        let message = format!(
            "the status contains the node {}, which is not configured: Pacemaker ignores it",
            quote_value(status.name)
        );
        cx.report(
            Finding::new(Subject::new("node_state", status.name), place, message)
                .help("remove the entry with `crm_node --remove`"),
        );
    }
}
