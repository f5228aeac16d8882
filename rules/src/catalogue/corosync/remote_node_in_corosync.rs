//! `remote-node-in-corosync`: a remote or guest node is listed in corosync.conf

use cib_model::cluster::NodeKind;
use cib_model::input::FileId;

use crate::prelude::*;
use crate::shared::corosync::corosync_confs;

pub(crate) const RULE: Rule = Rule {
    id: "remote-node-in-corosync",
    area: Area::Corosync,
    category: Category::Correctness,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "A remote or guest node is listed in corosync.conf",
    why: "A remote or guest node runs `pacemaker-remoted`, not corosync. Its vote in the list is \
          never cast, so a majority is harder to reach. If corosync does run there, a cluster \
          node and a remote node have the same name, and Pacemaker cannot tell them apart.",
    remedy: "Remove the node from the `nodelist`, or rename it. Rename a node in corosync.conf only while the \
          whole cluster is stopped. If a removal changes `two_node` and sbd runs without a disk, restart the \
          whole cluster too.",
    references: &[references::COROSYNC_CONF, references::VOTEQUORUM],
    bad: &[Example::with_files(
        "A remote node in the `nodelist`",
        r#"<resources>
  <primitive id="node1" class="ocf" provider="pacemaker" type="remote"/>
</resources>
"#,
        &[(
            "corosync.conf",
            "nodelist {
  node {
    name: «node1»
    nodeid: 1
    ring0_addr: 10.0.0.1
  }
}
",
        )],
    )],
    good: &[Example::with_files(
        "Only cluster nodes in the `nodelist`",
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

pub(crate) const TRAITS: Traits = Traits::core(CoreCheck::Quorum, FencingEffect::None);

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for conf in corosync_confs(cx) {
        for member in conf.members() {
            let Some(name) = member.name() else { continue };
            let Some(node) = cluster.node(name.value) else {
                continue;
            };

            let kind = match node.kind {
                NodeKind::Remote => "remote",
                NodeKind::Guest => "guest",
                NodeKind::Member | NodeKind::Leftover => continue,
            };
            let message = format!(
                "the {kind} node {} is in the `nodelist`, but runs no corosync and has no vote",
                quote_value(name.value)
            );
            cx.report(
                Finding::for_corosync_node(conf, &member, name.value_span, message)
                    .related_in(FileId::Cib, node.span, format!("the {kind} node"))
                    .help("remove the node from the `nodelist`"),
            );
        }
    }
}
