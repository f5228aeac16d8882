//! Parses what `pcs config` shows of `corosync.conf`: the nodes, the quorum options and the quorum device.

use crate::readers::corosync_setup::{CorosyncSetup, Node, QuorumDevice};
use crate::readers::draft::SpannedText;
use crate::readers::pcs::lex::outline::Entry;
use crate::readers::pcs::lex::split::words;
use crate::readers::store::nvsets::Pair;

pub(in crate::readers::pcs) fn read_nodes(entries: &[Entry], setup: &mut CorosyncSetup) {
    let names = entries.iter().flat_map(|entry| words(&entry.text));
    setup.nodes = names.map(Node::new).collect();
}

/// Parses `Options:` and `Device:`.
pub(in crate::readers::pcs) fn read(entries: &[Entry], setup: &mut CorosyncSetup) {
    for entry in entries {
        match entry.keyword().text() {
            "Options" => setup.quorum = pairs(entry),
            "Device" => setup.device = read_device(entry),
            _ => {}
        }
    }
}

fn read_device(entry: &Entry) -> Option<QuorumDevice> {
    let model = entry.child("Model")?;
    let mut options = pairs(entry);
    // The writer adds `votes`, as pcs has done.
    options.retain(|(name, _)| !matches!(name.text(), "Model" | "Heuristics" | "votes"));
    Some(QuorumDevice {
        span: entry.keyword().span(),
        model: model.split_label()?.1,
        options,
        model_options: pairs(model),
        heuristics: entry.child("Heuristics").map_or_default(pairs),
    })
}

/// Parses the `name: value` lines below an entry.
fn pairs(entry: &Entry) -> Vec<Pair> {
    let pair = |line: &Entry| -> Option<(SpannedText, SpannedText)> {
        Some((line.keyword(), line.split_label()?.1))
    };
    entry.children.iter().filter_map(pair).collect()
}
