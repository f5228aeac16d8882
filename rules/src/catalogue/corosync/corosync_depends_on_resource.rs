//! `corosync-depends-on-resource`: corosync depends on a cluster resource

use cib_model::internal::{Consumer, Provided};

use crate::prelude::*;
use crate::shared::infrastructure::describe_need;

pub(crate) const RULE: Rule = Rule {
    id: "corosync-depends-on-resource",
    area: Area::Corosync,
    category: Category::Availability,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "Corosync depends on a cluster resource",
    why: "Corosync must work before any resource starts. If a floating address is also the address of a node, a \
          stop or move of the resource removes it from that node: corosync loses the link, and the node is fenced. \
          A key or a heuristics command on a file system that the cluster mounts is missing on the other nodes, \
          and after every boot.",
    remedy: "Give the resource an address that no node has. Keep the files of corosync on a local disk of every node.",
    references: &[references::COROSYNC_CONF, references::QDEVICE],
    bad: &[Example::with_files(
        "The floating address belongs to a node",
        r#"<resources>
  <primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
    <instance_attributes id="vip-params">
      <nvpair id="vip-ip" name="ip" value="10.0.0.1"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
        &[(
            "corosync.conf",
            "nodelist {
  node {
    name: node1
    nodeid: 1
    ring0_addr: «10.0.0.1»
  }
}
",
        )],
    )],
    good: &[Example::with_files(
        "A separate floating address",
        r#"<resources>
  <primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
    <instance_attributes id="vip-params">
      <nvpair id="vip-ip" name="ip" value="10.0.0.100"/>
    </instance_attributes>
  </primitive>
</resources>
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
    let mut findings = Vec::new();
    for need in cx.infrastructure_needs().iter() {
        let finding = match (need.consumer, need.kind) {
            (Consumer::Link(node), Provided::Address) => {
                let message = format!(
                    "{} uses {} for corosync: stopping or moving that resource disconnects the node",
                    quote_value(node),
                    describe_need(need)
                );
                let help = format!(
                    "give {} an address that no node has",
                    quote_value(need.provider.id())
                );
                Finding::new(Subject::new("node", node), need.span, message)
                    .in_file(need.file)
                    .help(help)
            }
            (Consumer::CorosyncFile(key), _) => {
                let message = format!(
                    "{} in `corosync.conf` needs {}, which starts only after corosync",
                    quote_value(key),
                    describe_need(need)
                );
                let help = format!(
                    "copy the file to a local disk on every node, and point {} to it",
                    quote_value(key)
                );
                // Only the path of a key changes, and not the key.
                Finding::for_corosync_setting(need.file, key, need.span, message)
                    .help(help)
                    .edits_settings(&[])
            }
            _ => continue,
        };
        findings.push(finding.provided_by(need));
    }
    cx.report_distinct(findings);
}
