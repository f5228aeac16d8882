//! `node-name-unusable`: a node name that is not a host name

use cib_model::cluster::is_host_list_character;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "node-name-unusable",
    area: Area::Nodes,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "The name of a node is empty, or does not work in host lists",
    why: "The name of a node is its host name (`uname -n`) or the name in corosync.conf: letters, digits, `-`, \
          `.` and `_`. Pacemaker cuts off names in `pcmk_host_list` at any other character, and so do most \
          agents in their lists. An entry without a name causes a failed assertion in the scheduler and in \
          `crm_verify`.",
    remedy: "Rename the node, or remove the entry.",
    references: &[references::NODES, references::FENCING],
    bad: &[
        Example::new(
            "A space",
            r#"<nodes>
  <node id="1" uname="«node 1»"/>
</nodes>
"#,
        ),
        Example::new(
            "A comma",
            r#"<nodes>
  <node id="1" uname="«node1,node2»"/>
</nodes>
"#,
        ),
    ],
    good: &[Example::new(
        "Host names",
        r#"<nodes>
  <node id="1" uname="node1.example.com"/>
  <node id="2" uname="sap_app-2"/>
</nodes>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Error],
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    for name in cx
        .cluster
        .cib
        .nodes()
        .filter_map(|node| node.uname.as_ref())
    {
        let text = name.as_str();
        let odd = text
            .char_indices()
            .find(|(_, c)| !is_host_list_character(*c));
        let (message, severity) = match odd {
            _ if text.is_empty() => (
                "a node has an empty name: the scheduler fails an assertion".to_owned(),
                Severity::Error,
            ),
            Some((at, _)) => (
                format!(
                    "the node name {} does not work in host lists: Pacemaker reads {}",
                    quote_value(text),
                    quote_value(&text[..at])
                ),
                Severity::Warning,
            ),
            None => continue,
        };
        cx.report(
            Finding::new(Subject::new("node", text), name.span(), message)
                .severity(severity)
                .help("use only letters, digits, `-`, `.` and `_`"),
        );
    }
}
