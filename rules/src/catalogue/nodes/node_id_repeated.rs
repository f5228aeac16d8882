//! `node-id-repeated`: two nodes with the same id

use cib_model::cib::Attr;
use foldhash::{HashMap, HashMapExt as _};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "node-id-repeated",
    area: Area::Nodes,
    category: Category::Correctness,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "Two nodes have the same id",
    why: "Pacemaker stores the state of a node under its id. It confuses two nodes with one id: it \
          applies the state of one node to the other. No tool reports this.",
    remedy: "Give each node its node id from corosync.",
    references: &[references::NODES],
    bad: &[Example::new(
        "The same id twice",
        r#"<nodes>
  <node id="1" uname="node1"/>
  <node id="«1»" uname="node2"/>
</nodes>
"#,
    )],
    good: &[Example::new(
        "Different ids",
        r#"<nodes>
  <node id="1" uname="node1"/>
  <node id="2" uname="node2"/>
</nodes>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let mut known = HashMap::with_capacity(cx.cluster.cib.nodes().count());
    for node in cx.cluster.cib.nodes() {
        let Some(id) = node.id.as_ref() else { continue };
        let Some(first) = known.get(id.as_str()).copied() else {
            known.insert(id.as_str(), node);
            continue;
        };

        let name = |node: &cib_model::cib::Node<'_>| {
            node.uname.as_ref().map_or("", Attr::as_str).to_owned()
        };
        if name(first).eq_ignore_ascii_case(&name(node)) {
            continue;
        }

        let message = format!(
            "the node {} has the id {}, which belongs to {}: Pacemaker confuses the two nodes",
            quote_value(&name(node)),
            quote_value(id.as_str()),
            quote_value(&name(first))
        );
        let place = first.id.as_ref().map_or(first.place.tag, Attr::span);
        cx.report(
            Finding::new(Subject::new("node", name(node)), id.span(), message)
                .related(place, "the other node")
                .help("give each node its node id from corosync"),
        );
    }
}
