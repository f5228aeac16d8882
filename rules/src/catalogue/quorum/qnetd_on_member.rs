//! `qnetd-on-member`: a quorum device on a cluster node

use cib_model::internal::fencing_members;
use cib_model::libvirt::is_loopback;

use crate::prelude::*;
use crate::shared::corosync::corosync_confs;

pub(crate) const RULE: Rule = Rule {
    id: "qnetd-on-member",
    area: Area::Quorum,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "The quorum device runs on a cluster node",
    why: "The quorum device must decide from outside which partition continues. On a cluster \
          node, it fails together with that node, and its vote is lost: the other node has no \
          quorum, in exactly the case for which the device was set up.",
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

pub(crate) const TRAITS: Traits = Traits::core(CoreCheck::Quorum, FencingEffect::None);

fn check(cx: &mut Context<'_>) {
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
            "the host {} of the quorum device is a cluster node: both fail together",
            quote_value(host.value)
        );
        let mut finding = Finding::for_corosync_value(conf, host, message)
            .help("run `corosync-qnetd` on a host outside the cluster");
        if let Some(own) = own {
            finding = finding.related(own.value_span, "the cluster node");
        }
        cx.report(finding);
    }
}
