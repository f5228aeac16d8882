//! `remote-address-shared`: two remote nodes on one host

use cib_model::Span;
use cib_model::cluster::NodeKind;
use foldhash::{HashMap, HashMapExt as _};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "remote-address-shared",
    area: Area::Remote,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "Two remote or guest nodes have the same address",
    why: "`pacemaker-remoted` serves one node for each address and port. Two nodes with the same \
          address are one host with two names: resources on both nodes run twice on that host, and \
          if one node is fenced, so is the other.",
    remedy: "Give each node its own address, or remove one.",
    references: &[references::REMOTE],
    bad: &[Example::new(
        "Two remote nodes with the same address",
        r#"<resources>
  <primitive id="far1" class="ocf" provider="pacemaker" type="remote">
    <instance_attributes id="far1-params">
      <nvpair id="far1-server" name="server" value="192.0.2.10"/>
    </instance_attributes>
  </primitive>
  <primitive id="far2" class="ocf" provider="pacemaker" type="remote">
    <instance_attributes id="far2-params">
      <nvpair id="far2-server" name="server" value="«192.0.2.10»"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "Different addresses",
        r#"<resources>
  <primitive id="far1" class="ocf" provider="pacemaker" type="remote">
    <instance_attributes id="far1-params">
      <nvpair id="far1-server" name="server" value="192.0.2.10"/>
    </instance_attributes>
  </primitive>
  <primitive id="far2" class="ocf" provider="pacemaker" type="remote">
    <instance_attributes id="far2-params">
      <nvpair id="far2-server" name="server" value="192.0.2.11"/>
    </instance_attributes>
  </primitive>
  <primitive id="far3" class="ocf" provider="pacemaker" type="remote"/>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    reports_conflict: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let mut taken: HashMap<(String, i64), Span> = HashMap::new();
    for host in cluster.remote_hosts() {
        let Some(port) = host.port else { continue };
        let is_named = host.address != host.name;
        let member = cluster.node(host.address);
        let member = member.filter(|node| is_named && node.kind == NodeKind::Member);
        let key = (host.address.to_ascii_lowercase(), port);
        let (other, message) = match (member, taken.get(&key)) {
            (Some(member), _) => {
                let message = format!(
                    "the node {} has the address of a cluster node: both are the same host",
                    quote_value(host.name)
                );
                (member.span, message)
            }
            // Another rule reports two nodes with the same name.
            (None, Some(other)) if is_named => {
                let address = quote_value(host.address);
                (
                    *other,
                    format!(
                        "the node {} has the address {address} of another node: both are the same host",
                        quote_value(host.name)
                    ),
                )
            }
            _ => {
                taken.insert(key, host.address_span);
                continue;
            }
        };
        cx.report(
            Finding::for_resource(host.resource, host.address_span, message)
                .related(other, "the other node")
                .help("give each node its own address"),
        );
    }
}
