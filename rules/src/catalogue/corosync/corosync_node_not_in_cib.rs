//! `corosync-node-not-in-cib`: a node in corosync.conf is missing from the CIB

use crate::prelude::*;
use crate::shared::absent_nodes::lacks_device;
use crate::shared::corosync::corosync_confs;
use crate::shared::quorum_advice::two_node_suffix;

pub(crate) const RULE: Rule = Rule {
    id: "corosync-node-not-in-cib",
    area: Area::Corosync,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A node in corosync.conf is missing from the CIB",
    why: "Pacemaker adds a node to the CIB when it joins for the first time. Either this node has \
          never joined, or the two files belong to different clusters. Until the node joins, its \
          vote is missing, and constraints and fence devices for it have no effect.",
    remedy: "Start the cluster on that node. If the node has another name in the CIB, use that name in \
          corosync.conf, and restart the whole cluster: a reload ignores a new name. If it was removed from \
          the cluster, remove its entry on all nodes: corosync still expects its vote. If that changes \
          `two_node` and sbd runs without a disk, restart the whole cluster: after a reload, sbd can reset \
          every node.",
    references: &[references::COROSYNC_CONF, references::CLUSTER_OPTIONS],
    bad: &[Example::with_files(
        "`web1` is not in the CIB",
        r#"<nodes>
  <node id="1" uname="node1"/>
</nodes>
"#,
        &[(
            "corosync.conf",
            "nodelist {
  node {
    name: «web1»
    nodeid: 1
    ring0_addr: 10.0.0.1
  }
}
",
        )],
    )],
    good: &[Example::with_files(
        "The same name in both files",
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
    has_uncertain_warnings: true,
    is_about_node_list: true,
    explains_lost_quorum: true,
    ..Traits::core(CoreCheck::Fencing, FencingEffect::Unreliable)
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let Some(nodes) = cluster.members() else {
        return;
    };

    for conf in corosync_confs(cx) {
        for member in conf.members() {
            let Some(name) = member
                .name()
                .filter(|name| cluster.node(name.value).is_none())
            else {
                continue;
            };

            let namesake = nodes.iter().find(|node| node.is_namesake(name.value));
            let why = match namesake {
                Some(_) => "it may have another name there",
                None => "it has never joined, or has another name there",
            };
            let message = format!(
                "the node {} is in corosync.conf, but not in the CIB: {why}",
                quote_value(name.value)
            );
            let mut finding = Finding::for_corosync_node(conf, &member, name.value_span, message);
            if let Some(node) = namesake {
                let help = format!(
                    "use the name {} in both files; renaming a node needs a restart of the whole cluster, which stops all services",
                    quote_value(&node.name)
                );
                // Pacemaker takes the name from corosync, and no host list has that one.
                finding = finding
                    .classified_as(CoreCheck::Fencing, FencingEffect::NodeUnfenced)
                    .uncertain()
                    .help(help)
                    .related_in(
                        cib_model::input::FileId::Cib,
                        node.span,
                        "possibly the same host",
                    );
            } else {
                let two_node = match conf.quorum_device() {
                    Some(_) => String::new(),
                    None => two_node_suffix(cx, conf, nodes.len()),
                };
                let needs_device =
                    cluster.fencing_enabled() == Some(true) && lacks_device(cluster, name.value);
                let first = if needs_device {
                    "add a fence device for it, and only then "
                } else {
                    ""
                };
                finding = finding.help(Help::conditional(format!(
                    "{first}start the cluster on that node; if the CIB has another name for it, use that name in corosync.conf and restart the whole cluster; if the node was removed, remove its entry{two_node}"
                )));
                finding = if two_node.is_empty() {
                    finding.edits_settings(&["nodelist"])
                } else {
                    finding.advises_two_node(cluster, &[])
                };
            }
            cx.report(finding);
        }
    }
}
