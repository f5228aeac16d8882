//! Applies `crm node` commands. Source: `ui_node.py` of crmsh 4.4.

use crate::readers::draft::SpannedText;
use crate::readers::store::Store;
use crate::readers::store::nvsets::{Pair, implied};
use crate::readers::store::refusal::{
    Outcome, acts_on_cluster, command_span, no_node, unsupported,
};

/// A change to an attribute of nodes.
pub(in crate::readers) struct NodeChange {
    /// Empty for the node on which the command runs.
    pub(in crate::readers) nodes: Vec<SpannedText>,
    pub(in crate::readers) tag: &'static str,
    pub(in crate::readers) pair: Pair,
    /// Whether the attribute is in the status, where it lasts until the node leaves the cluster.
    pub(in crate::readers) is_transient: bool,
}

pub(in crate::readers) fn parse(store: &Store, words: &[SpannedText]) -> Outcome<NodeChange> {
    const ATTRIBUTES: &str = "instance_attributes";
    let texts: Vec<_> = words.iter().map(SpannedText::text).collect();
    let (name, value) = match texts[..] {
        [
            kind @ ("attribute" | "status-attr" | "utilization"),
            _,
            "set",
            _,
            _,
        ]
        | [
            kind @ ("attribute" | "status-attr" | "utilization"),
            _,
            "delete",
            _,
        ] => {
            return Ok(NodeChange {
                nodes: words[1..2].to_vec(),
                tag: if kind == "utilization" {
                    "utilization"
                } else {
                    ATTRIBUTES
                },
                pair: (words[3].clone(), words.get(4).cloned().unwrap_or_default()),
                is_transient: kind == "status-attr",
            });
        }
        ["standby", ..] => ("standby", "on"),
        ["online", ..] => ("standby", "off"),
        ["maintenance", ..] => ("maintenance", "true"),
        ["ready", ..] => ("maintenance", "off"),
        _ => return unsupported(command_span(words)),
    };
    let is_transient = matches!(texts[..], ["standby", .., "reboot"]);
    let has_lifetime = is_transient || matches!(texts[..], ["standby", .., "forever"]);
    let nodes = match &words[1..words.len() - usize::from(has_lifetime)] {
        [all] if all.text() == "--all" => store.node_names(all),
        nodes => nodes.to_vec(),
    };
    Ok(NodeChange {
        nodes,
        tag: ATTRIBUTES,
        pair: implied(&words[0], name, value),
        is_transient,
    })
}

pub(super) fn apply(store: &mut Store, words: &[SpannedText]) -> Outcome {
    let change = parse(store, words)?;
    if change.nodes.is_empty() {
        return no_node(command_span(words));
    }
    if change.is_transient {
        return acts_on_cluster(command_span(words));
    }
    let pairs = [change.pair];
    let mut nodes = change.nodes.iter();
    nodes.try_for_each(|node| store.update_node(node, change.tag, &pairs))
}
