//! `qnetd-on-member`: the quorum device depends on a cluster node

use cib_model::internal::{Consumer, fencing_members};
use cib_model::libvirt::is_loopback;

use crate::prelude::*;
use crate::shared::corosync::corosync_confs;
use crate::shared::infrastructure::describe_need;

pub(crate) const RULE: Rule = Rule {
    id: "qnetd-on-member",
    area: Area::Quorum,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "The quorum device depends on a cluster node",
    why: "The quorum device must decide from outside which partition continues. On a cluster \
          node, it fails together with that node, and its vote is lost: the other node has no \
          quorum, in exactly the case for which the device was set up. The same applies to a floating \
          address or a virtual machine of the cluster, which cannot move without quorum.",
    remedy: "Run `corosync-qnetd` on a separate host, at a third site if possible.",
    references: &[references::QDEVICE],
    bad: &[Example::with_files(
        "The host is `node1`",
        "",
        &[(
            "corosync.conf",
            "nodelist {
  node {
    name: node1
    nodeid: 1
    ring0_addr: 10.0.0.1
  }
}
quorum {
  provider: corosync_votequorum
  device {
    model: net
    votes: 1
    net {
      host: «10.0.0.1»
    }
  }
}
",
        )],
    )],
    good: &[Example::with_files(
        "The host is not a cluster node",
        "",
        &[(
            "corosync.conf",
            "nodelist {
  node {
    name: node1
    nodeid: 1
    ring0_addr: 10.0.0.1
  }
}
quorum {
  provider: corosync_votequorum
  device {
    model: net
    votes: 1
    net {
      host: qnetd.example.com
    }
  }
}
",
        )],
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::LOST_QUORUM;

const HELP: &str = "run `corosync-qnetd` on a machine outside the cluster, and point `host` at it";

fn check(cx: &mut Context<'_>) {
    check_resources(cx);
    for conf in corosync_confs(cx) {
        let Some(host) = conf.quorum_device().and_then(|device| device.net("host")) else {
            continue;
        };

        let is_host = |text: &str| text.eq_ignore_ascii_case(host.value);
        let members = conf.members();
        let mut own = members.iter().filter_map(|member| {
            let name = member.name().filter(|name| is_host(name.value));
            let mut links = member.links().into_iter().map(|link| link.address);
            name.or_else(|| links.find(|address| is_host(address.value)))
        });
        let own = own.next();
        let nodes = fencing_members(cx.cluster).unwrap_or_default();
        let is_in_cib = members.is_empty() && nodes.iter().any(|node| is_host(&node.name));
        if own.is_none() && !is_in_cib && !is_loopback(host.value) {
            continue;
        }

        let message = format!(
            "the quorum device runs on a cluster node ({}): if that node fails, so does the device",
            quote_value(host.value)
        );
        let mut finding = Finding::for_corosync_value(conf, host, message).help(HELP);
        if let Some(own) = own {
            finding = finding.related(own.value_span, "the cluster node");
        }
        cx.report(finding);
    }
}

/// Reports a host that is an address or a virtual machine of the cluster.
fn check_resources(cx: &mut Context<'_>) {
    let mut findings = Vec::new();
    for need in cx.infrastructure_needs().iter() {
        if matches!(need.consumer, Consumer::QuorumDevice) {
            let message = format!(
                "the quorum device depends on {}: if the node running that resource fails, so does the quorum device",
                describe_need(need)
            );
            let finding = Finding::for_corosync_setting(
                need.file,
                "quorum.device.net.host",
                need.span,
                message,
            );
            findings.push(finding.provided_by(need).help(HELP));
        }
    }
    cx.report_distinct(findings);
}
