//! `node-name-repeated`: two nodes with the same name

use std::borrow::Cow;

use foldhash::{HashMap, HashMapExt as _};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "node-name-repeated",
    area: Area::Nodes,
    category: Category::Correctness,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "Two nodes have the same name",
    why: "Pacemaker identifies nodes by name, and ignores upper and lower case. It treats two \
          entries with one name as two nodes: it starts resources on a node that does not exist, \
          or considers that node lost and fences it.",
    remedy: "Remove the entry whose `id` is not the node id from corosync: `crm_node --remove`.",
    references: &[references::NODES],
    bad: &[
        Example::new(
            "The same name twice",
            r#"<nodes>
  <node id="1" uname="node1"/>
  <node id="2" uname="node2"/>
  <node id="3" uname="«node1»"/>
</nodes>
"#,
        ),
        Example::new(
            "Names that differ only in case",
            r#"<nodes>
  <node id="1" uname="node1"/>
  <node id="2" uname="«Node1»"/>
</nodes>
"#,
        ),
    ],
    good: &[Example::new(
        "Different names",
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
    for name in cx
        .cluster
        .cib
        .nodes()
        .filter_map(|node| node.uname.as_ref())
    {
        let Some(first) = known.insert(lowercase_name(name.as_str()), name) else {
            continue;
        };

        let same = if first.as_str() == name.as_str() {
            String::new()
        } else {
            format!(", as {}", quote_value(first.as_str()))
        };
        let message = format!(
            "the node name {} is already in use{same}: Pacemaker treats the two entries as two nodes",
            quote_value(name.as_str())
        );
        cx.report(
            Finding::new(Subject::new("node", name.as_str()), name.span(), message)
                .related(first.span(), "the other node")
                .help("remove the entry whose `id` is not the node id from corosync"),
        );
        known.insert(lowercase_name(first.as_str()), first);
    }
}

fn lowercase_name(name: &str) -> Cow<'_, str> {
    if name
        .bytes()
        .any(|byte| byte.is_ascii_uppercase() || !byte.is_ascii())
    {
        name.to_lowercase().into()
    } else {
        name.into()
    }
}
