//! `node-unclean`: a node that must be fenced

use cib_model::Span;
use cib_model::cluster::{ClusterNode, Membership, UncleanReason};
use cib_model::internal::{cannot_join, failed_fencings};

use crate::prelude::*;
use crate::shared::absent_nodes::absent_node_advice;
use crate::shared::failed_fencing::failed_fencing_advice;

pub(crate) const RULE: Rule = Rule {
    id: "node-unclean",
    area: Area::Status,
    category: Category::State,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A node is lost and has not been fenced yet",
    why: "Pacemaker does not know the state of a lost node. Until the node is fenced, resources \
          that may still run there do not start on other nodes. If this lasts, fencing fails, or \
          the cluster has no quorum for it. With `--live`, a node counts as one that cannot be fenced \
          if an attempt has failed since its loss, even during a retry.",
    remedy: "Without quorum, first check its console and the network: it may still be running the \
             services. Otherwise, find the cause with `cib-lint fencing --live --probe`, fix it, and \
             retry with `stonith_admin --reboot NODE`, and `--timeout` if `stonith-timeout` is above 120 seconds. That restarts an online node, so put it in standby \
             first. Run `stonith_admin --confirm NODE` only if you have found the node off.",
    references: &[references::FENCING, references::NODES],
    bad: &[Example::new(
        "A node that never joined",
        r#"<cib>
  <configuration>
    <crm_config></crm_config>
    <nodes><node id="1" uname="node1"/><node id="2" uname="«node2»"/></nodes>
    <resources></resources>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member"/>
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

pub(crate) const TRAITS: Traits = Traits::core(CoreCheck::Fencing, FencingEffect::NodeUnfenced);

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let failed = failed_fencings(cluster);
    for &(node, attempts) in &failed {
        report_failure(cx, node, attempts);
    }
    let has_failed = |name: &str| failed.iter().any(|(node, _)| node.is_named(name));

    for (status, membership) in cluster.memberships() {
        if let Membership::Unclean(lost) = membership
            && !has_failed(status.name)
        {
            let name = status.state.uname.as_ref();
            let place = name.map_or(status.state.place.tag, cib_model::cib::Attr::span);
            report(cx, status.name, place, lost);
        }
    }

    if cluster.fencing_enabled() == Some(true) && cluster.fences_unseen() {
        for node in cluster.unseen_members() {
            if !has_failed(&node.name) {
                report(cx, &node.name, node.span, UncleanReason::Unseen);
            }
        }
    }
}

/// Reports a node that is still not fenced after failed attempts.
fn report_failure(cx: &mut Context<'_>, node: &ClusterNode<'_>, attempts: usize) {
    let cluster = cx.cluster;
    let failures = match attempts {
        1 => "the last attempt has failed".to_owned(),
        _ => format!("the last {attempts} attempts have failed"),
    };
    let message = format!(
        "{} must be fenced, but {failures}: its resources will not fail over",
        quote_value(&node.name)
    );
    let help = if cannot_join(cluster, &node.name) {
        absent_node_advice(cluster, &node.name)
    } else {
        failed_fencing_advice(cluster, &node.name)
    };
    cx.report(Finding::new(Subject::new("node", &*node.name), node.span, message).help(help));
}

/// Reports a node whose fencing may still succeed.
fn report(cx: &mut Context<'_>, name: &str, place: Span, reason: UncleanReason) {
    let words = describe_reason(reason);
    let message = format!("the node {} must be fenced: {words}", quote_value(name));
    let help = match reason {
        UncleanReason::Unseen | UncleanReason::Gone => absent_node_advice(cx.cluster, name),
        _ => {
            "find out why it was not fenced: until then, its resources do not start on other nodes"
                .into()
        }
    };
    let finding = Finding::new(Subject::new("node_state", name), place, message);
    cx.report(finding.help(help).not_core());
}

fn describe_reason(lost: UncleanReason) -> &'static str {
    match lost {
        UncleanReason::Unseen => "it has not joined since the cluster started",
        UncleanReason::Refused => "the other nodes refused to let it join",
        UncleanReason::Gone => "it left the cluster unexpectedly",
        UncleanReason::ControllerGone => "its controller does not run",
        UncleanReason::NotJoined => "it does not join the cluster",
        UncleanReason::Requested => "its fencing was requested",
        UncleanReason::LeftRunning => "it is offline, but may not have stopped its resources",
    }
}
