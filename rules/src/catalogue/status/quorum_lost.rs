//! `quorum-lost`: a partition without quorum

use cib_model::cib::Attr;
use cib_model::internal::{lacks_quorum, missing_members};

use crate::prelude::*;
use crate::shared::absent_nodes::{start_advice, wait_for_all_advice};

pub(crate) const RULE: Rule = Rule {
    id: "quorum-lost",
    area: Area::Status,
    category: Category::State,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "The cluster had no quorum when the configuration was saved",
    why: "Without quorum, Pacemaker fences no node and, unless `no-quorum-policy` is set otherwise, \
          stops all resources. This is expected if the other nodes were shut down. With `wait_for_all`, \
          which `two_node` turns on, a cluster that starts has no quorum until all nodes have joined.",
    remedy: "The other nodes may still be running the services, on the other side of a network split. First check \
          their consoles and the network (`corosync-quorumtool -s`). If the cluster is stopped there, start it.",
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
    if !lacks_quorum(cluster) {
        return;
    }
    let start = match &missing_members(cluster)[..] {
        [] => Help::from("other nodes may still be running the services: first check their consoles and the network")
            .join("; ", "if the cluster is stopped there, start it"),
        missing => start_advice(cluster, missing),
    };
    let (cause, help) = match wait_for_all_advice(cluster) {
        Some(otherwise) => (
            " until all nodes have joined (`wait_for_all`)",
            start.join("; ", otherwise),
        ),
        None => ("", start),
    };
    let message =
        format!("the cluster has no quorum{cause}: it fences no node and starts no resource");
    // If only corosync shows the loss, the attribute is out of date.
    let quorum = cluster
        .cib
        .have_quorum
        .as_ref()
        .filter(|quorum| quorum.get() == Ok(false));
    let span = quorum.map_or(cluster.root_tag, Attr::span);
    cx.report(Finding::new(Subject::new("cluster", ""), span, message).help(help));
}
