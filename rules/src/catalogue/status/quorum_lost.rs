//! `quorum-lost`: a partition without quorum

use cib_model::cluster::NoQuorumPolicy;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "quorum-lost",
    area: Area::Status,
    category: Category::State,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "The cluster had no quorum when the configuration was saved",
    why: "Without quorum, Pacemaker fences no node and, unless `no-quorum-policy` is set otherwise, \
          stops all resources. This is expected if the other nodes were shut down.",
    remedy: "Start the other nodes, or find out why they cannot be reached (`corosync-quorumtool -s`).",
    references: &[references::CLUSTER_OPTIONS],
    bad: &[Example::new(
        "No quorum",
        r#"<cib have-quorum="«0»">
  <configuration>
    <crm_config></crm_config>
    <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
    <resources></resources>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member"/>
  </status>
</cib>
"#,
    )],
    good: &[Example::new(
        "Quorum",
        r#"<cib have-quorum="1">
  <configuration>
    <crm_config></crm_config>
    <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
    <resources></resources>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member"/>
  </status>
</cib>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let Some(quorum) = &cluster.cib.have_quorum else {
        return;
    };
    let policy = cluster.no_quorum_policy();
    let is_ignored = policy
        .is_some_and(|(policy, setting)| policy == NoQuorumPolicy::Ignore || setting.conditional);
    if quorum.get() != Ok(false) || is_ignored || cluster.node_statuses().is_empty() {
        return;
    }
    let message = "the cluster has no quorum: it fences no node and starts no resource";
    cx.report(
        Finding::new(Subject::new("cluster", ""), quorum.span(), message)
            .help("start the other nodes, or find out why they cannot be reached"),
    );
}
