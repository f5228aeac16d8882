//! `corosync-node-without-name`: a node without a name

use cib_model::corosync::{Member, Transport};

use crate::prelude::*;
use crate::shared::corosync::{ConfFile, corosync_confs};

pub(crate) const RULE: Rule = Rule {
    id: "corosync-node-without-name",
    area: Area::Corosync,
    category: Category::Correctness,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "A node in corosync.conf has no `name`",
    why: "Pacemaker reads the name of a node from corosync.conf. If it is missing, Pacemaker uses \
          the output of `uname -n`, which can differ from the name in the configuration: \
          constraints and fence devices then refer to a node that never joins. With several \
          links, corosync refuses to start.",
    remedy: "Give every node a `name`, as `crm_node -n` shows it on that node. To use another name, stop the \
          whole cluster first.",
    references: &[references::COROSYNC_CONF],
    bad: &[Example::with_files(
        "A node without a name",
        "",
        &[(
            "corosync.conf",
            "totem {
  version: 2
}
nodelist {
  «node» {
    nodeid: 1
    ring0_addr: 10.0.0.1
  }
}
",
        )],
    )],
    good: &[Example::with_files(
        "All nodes have a name",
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
  node {
    name: node2
    nodeid: 2
    ring0_addr: 10.0.0.2
  }
}
",
        )],
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Error],
    is_about_node_list: true,
    ..Traits::STOPS_COROSYNC
};

fn check(cx: &mut Context<'_>) {
    for conf in corosync_confs(cx) {
        let members = conf.members();
        let has_links = members.iter().any(|member| member.links().len() > 1);
        let is_knet = conf.transport() == Transport::Knet;
        let unnamed = members.iter().filter(|member| member.name().is_none());
        // Corosync accepts an empty name, Pacemaker does not.
        let (empty, absent): (Vec<_>, Vec<_>) =
            unnamed.partition(|member| member.value("name").is_some());
        let (refused, guessed) = if has_links && is_knet {
            (absent, empty)
        } else {
            (Vec::new(), absent.into_iter().chain(empty).collect())
        };
        let finding = unnamed_nodes_finding(
            conf,
            &refused,
            "corosync refuses to start with several links",
        );
        report(cx, finding.map(|it| it.severity(Severity::Error)));
        let finding =
            unnamed_nodes_finding(conf, &guessed, "Pacemaker uses the output of `uname -n`");
        report(cx, finding);
    }
}

fn report(cx: &mut Context<'_>, finding: Option<Finding>) {
    if let Some(finding) = finding {
        cx.report(finding.help("set `name` to the output of `crm_node -n` on the node"));
    }
}

/// Creates one finding for all unnamed nodes, with the others as related locations.
fn unnamed_nodes_finding(
    conf: &ConfFile<'_>,
    members: &[&Member<'_, '_>],
    what: &str,
) -> Option<Finding> {
    let (first, others) = members.split_first()?;
    let span = |member: &Member<'_, '_>| {
        let empty = member.value("name");
        empty.map_or(member.span(), |name| name.key_span)
    };
    let label = quote_value(first.label());
    let nodes = match others.len() {
        0 => format!("the node {label} has"),
        1 => format!("the node {label} and another node have"),
        number => format!("the node {label} and {number} other nodes have"),
    };
    let message = format!("{nodes} no `name`: {what}");
    let finding = Finding::for_corosync_node(conf, first, span(first), message);
    let kind = finding.subject.kind;
    let finding = finding.affects_all(kind, members.iter().map(|member| member.label()));
    let others = others.iter().map(|other| span(other));
    Some(others.fold(finding, |finding, other| {
        finding.related(other, "also without a name")
    }))
}
