//! `corosync-single-link`: nodes with one link

use cib_model::corosync::Transport;

use crate::prelude::*;
use crate::shared::corosync::corosync_confs;

pub(crate) const RULE: Rule = Rule {
    id: "corosync-single-link",
    area: Area::Corosync,
    category: Category::Availability,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "The nodes have only one link",
    why: "When this network fails, the nodes are alive but lose each other, and one side is \
          fenced. A second link over other switches prevents this. One link can be enough if it \
          is a bond over two switches, or if a cloud has only one network.",
    remedy: "Give every node a `ring1_addr` in another network. Unless the transport is already `knet`, stop the \
          whole cluster to add a link.",
    references: &[references::COROSYNC_CONF],
    bad: &[Example::with_files(
        "Two nodes with one link",
        "",
        &[(
            "corosync.conf",
            "totem {
  version: 2
}
«nodelist» {
  node {
    name: node1
    nodeid: 1
    ring0_addr: 10.0.0.1
  }
  node {
    name: node2
    nodeid: 2
    ring0_addr: 10.0.0.2
  }
}
",
        )],
    )],
    good: &[Example::with_files(
        "A single node",
        "",
        &[(
            "corosync.conf",
            "totem {
  version: 2
}
nodelist {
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

fn check(cx: &mut Context<'_>) {
    for conf in corosync_confs(cx) {
        let members = conf.members();
        let Some(list) = conf.section("nodelist") else {
            continue;
        };
        let has_one = members.iter().all(|member| member.links().len() == 1);
        if members.len() < 2 || !has_one || conf.transport() != Transport::Knet {
            continue;
        }
        let message =
            "corosync has only one link between the nodes: one network failure splits the cluster";
        let finding = Finding::new(Subject::new("nodelist", ""), list.span, message);
        let free = u32::from(members[0].value("ring0_addr").is_some());
        let help = format!("give every node a `ring{free}_addr` on a second network");
        cx.report(finding.in_file(conf.file).help(help));
    }
}
