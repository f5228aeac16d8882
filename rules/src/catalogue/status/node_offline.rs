//! `node-offline`: a node that was stopped

use cib_model::cluster::Membership;

use crate::prelude::*;
use crate::shared::absent_nodes::after_split_warning;

pub(crate) const RULE: Rule = Rule {
    id: "node-offline",
    area: Area::Status,
    category: Category::State,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "A node is offline",
    why: "A node that left the cluster cleanly does not need to be fenced. But while it is offline, \
          the cluster has one node less that can take over resources, and loses quorum sooner.",
    remedy: "Start the cluster on the node again, or remove the node from the configuration if it \
             will not return.",
    references: &[references::NODES],
    bad: &[Example::new(
        "A node that was stopped",
        r#"<cib>
  <configuration>
    <crm_config></crm_config>
    <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
    <resources></resources>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member"/>
    <node_state id="2" uname="«node2»" in_ccm="false" crmd="offline" join="down" expected="down"/>
  </status>
</cib>
"#,
    )],
    good: &[Example::new(
        "Both nodes are online",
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
    for (status, membership) in cluster.memberships() {
        if membership != Membership::Offline {
            continue;
        }
        let name = status.state.uname.as_ref();
        let place = name.map_or(status.state.place.tag, cib_model::cib::Attr::span);
        let message = format!("the node {} is offline", quote_value(status.name));
        let help = "start the cluster on the node again, or remove the node if it will not return";
        cx.report(
            Finding::new(Subject::new("node_state", status.name), place, message)
                .help(after_split_warning(cluster, status.name, help.to_owned())),
        );
    }
}
