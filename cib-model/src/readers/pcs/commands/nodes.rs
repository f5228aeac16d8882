//! Applies the pcs commands that change node attributes.

use crate::readers::calls::pcs_arguments::Arguments;
use crate::readers::pcs::builder::DraftBuilder;
use crate::readers::store::nvsets::implied;
use crate::readers::store::refusal::{command_span, no_node};

/// Applies `node standby`, `maintenance`, `attribute` and `utilization`. Returns false for another form.
pub(super) fn apply(call: &Arguments, state: &mut DraftBuilder) -> bool {
    let [_, verb, rest @ ..] = &call.words[..] else {
        return false;
    };

    let (nodes, pairs) = match (verb.text(), rest) {
        (name @ ("standby" | "maintenance"), _) => (rest, vec![implied(verb, name, "on")]),
        (name @ ("unstandby" | "unmaintenance"), _) => {
            (rest, vec![implied(verb, &name["un".len()..], "")])
        }
        ("attribute" | "utilization", [_, _, ..]) => (&rest[..1], state.parse_pairs(&rest[1..])),
        _ => return false,
    };
    let tag = if verb.text() == "utilization" {
        "utilization"
    } else {
        "instance_attributes"
    };
    let nodes = if call.has("--all") {
        state.store.node_names(verb)
    } else {
        nodes.to_vec()
    };
    let outcome = if nodes.is_empty() && !call.has("--all") {
        no_node(command_span(&call.words))
    } else {
        nodes
            .iter()
            .try_for_each(|it| state.store.update_node(it, tag, &pairs))
    };
    state.ignored.extend(outcome.err());
    true
}
