//! `node-not-in-corosync`: a node in the CIB is missing from corosync.conf

use cib_model::cluster::ClusterNode;
use cib_model::corosync::Member;
use cib_model::internal::is_in_membership;

use crate::prelude::*;
use crate::shared::absent_nodes::leftover_node_advice;
use crate::shared::corosync::corosync_confs;

pub(crate) const RULE: Rule = Rule {
    id: "node-not-in-corosync",
    area: Area::Corosync,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A node in the CIB is missing from corosync.conf",
    why: "The node cannot join, but Pacemaker still expects it: it shows the node as offline, the \
          node needs a fence device, and it may be fenced when the whole cluster starts. The \
          usual cause is a node that was removed from corosync.conf, but not from Pacemaker.",
    remedy: "Remove the node from Pacemaker (`crm_node --force --remove NAME`), or add it to the `nodelist` on \
          all nodes. Before Pacemaker 3, a removed node returns unless you first restart the cluster software \
          on each remaining node in turn. If a new node changes `two_node` and sbd runs without a disk, \
          restart the whole cluster: after a reload, sbd can reset every node.",
    references: &[references::COROSYNC_CONF, references::CLUSTER_OPTIONS],
    bad: &[Example::with_files(
        "`node2` is missing in corosync.conf",
        r#"<nodes>
  <node id="1" uname="node1"/>
  <node id="2" uname="«node2»"/>
</nodes>
"#,
        &[(
            "corosync.conf",
            "nodelist {
  node {
    name: node1
    nodeid: 1
    ring0_addr: 10.0.0.1
  }
}
",
        )],
    )],
    good: &[Example::with_files(
        "The same node in both files",
        r#"<nodes>
  <node id="1" uname="node1"/>
</nodes>
"#,
        &[(
            "corosync.conf",
            "nodelist {
  node {
    name: node1
    nodeid: 1
    ring0_addr: 10.0.0.1
  }
}
",
        )],
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    is_about_node_list: true,
    explains_lost_quorum: true,
    ..Traits::core(CoreCheck::Quorum, FencingEffect::None)
};

fn check(cx: &mut Context<'_>) {
    let Some(nodes) = cx.cluster.members() else {
        return;
    };
    let confs = corosync_confs(cx);
    let lists: Vec<_> = confs.iter().map(|conf| (conf, conf.members())).collect();

    for node in nodes {
        let Some((conf, listed)) = lists
            .iter()
            .find(|(_, members)| is_missing(cx, members, node))
        else {
            continue;
        };

        let name = quote_value(&node.name);
        let message =
            format!("the node {name} is in the CIB, but not in corosync.conf: it cannot join");
        // A node that is online, or that another copy has, is still a member.
        let is_member = is_in_membership(cx.cluster, &node.name)
            || lists
                .iter()
                .any(|(_, members)| !members.is_empty() && !is_missing(cx, members, node));
        let (two_node, setting) = if conf.is_on("quorum.two_node") && listed.len() > 1 {
            (", and remove `two_node`", "quorum.two_node")
        } else {
            ("", "nodelist")
        };
        let help = if is_member {
            format!("add {name} to `nodelist`{two_node}").into()
        } else {
            let removal = leftover_node_advice(cx.cluster, &node.name);
            removal.with_remark(&format!(
                "if it should be a member, add it to `nodelist` instead{two_node}"
            ))
        };
        let mut finding =
            Finding::new(Subject::new("node", node.name.as_ref()), node.span, message)
                .help(help)
                .edits_settings(&[setting]);
        if let Some(list) = conf.section("nodelist") {
            finding = finding.related_in(conf.file, list.span, "the node is missing here");
        }
        cx.report(finding);
    }
}

/// Returns whether a `nodelist` names all its nodes, but not this one.
fn is_missing(cx: &Context<'_>, members: &[Member<'_, '_>], node: &ClusterNode<'_>) -> bool {
    let names: Option<Vec<_>> = members.iter().map(Member::name).collect();
    let Some(names) = names.filter(|names| !names.is_empty()) else {
        return false;
    };
    // Another rule reports a different name for the same host.
    let is_listed = |name: &str| node.is_named(name) || node.is_namesake(name);
    !names.iter().any(|name| is_listed(name.value))
        && !is_listed_under_other_name(cx, members, &node.name)
}

/// Returns whether corosync lists this node's id under an unknown or duplicate name, which another rule reports.
fn is_listed_under_other_name(cx: &Context<'_>, members: &[Member<'_, '_>], node: &str) -> bool {
    let mut nodes = cx.cluster.cib.nodes();
    let written = nodes.find(|it| it.uname.as_ref().is_some_and(|it| it.as_str() == node));
    let id = written.and_then(|it| it.id.as_ref()?.as_str().parse::<u64>().ok());
    let same = members
        .iter()
        .find(|member| id.is_some() && member.id() == id);
    let Some(name) = same.and_then(Member::name) else {
        return false;
    };
    let is_so = |member: &&Member<'_, '_>| {
        member
            .name()
            .is_some_and(|it| it.value.eq_ignore_ascii_case(name.value))
    };
    cx.cluster.node(name.value).is_none() || members.iter().filter(is_so).count() > 1
}
