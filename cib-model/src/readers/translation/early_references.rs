//! Finds the commands of a script that name a resource before the script creates it.

use std::collections::BTreeMap;

use super::unknown_ids::{references, reject};
use crate::readers::corosync_setup::Runs;
use crate::readers::document::Contents;
use crate::readers::draft::values::is_listed;
use crate::readers::draft::{Draft, Mistake, values};
use crate::readers::store::tree;
use crate::text::hash::HashMap;
use crate::text::sort::StableSort as _;
use crate::text::{SourceFile, Span, SyntaxError, quote_value};

/// The subcommands with which a script clears what an earlier run has left.
const CLEARING: &str = "delete remove rm erase disable unmanage unclone rename";

/// Reports the commands that come too early, and removes their constraints.
pub(super) fn report(source: &SourceFile, contents: &Contents, draft: &mut Draft) {
    let sequence = Sequence::new(contents);

    // `--group` also adds to a group that the cluster already has.
    let mut creations = HashMap::default();
    for element in tree::walk(&draft.configuration) {
        if tree::is_resource(element) && element.tag() != "group" {
            creations.insert(element.effective_id(), element.span());
        }
    }

    let mut errors = Vec::new();
    let constraints = tree::section(&draft.configuration, "constraints");
    for id in constraints.flat_map(references).chain(&draft.unknown_ids) {
        // `pcs resource clone db` turns earlier references to `db` into `db-clone`.
        if source.text().get(id.span().range()) != Some(id.text()) {
            continue;
        }

        if let Some(creation) = creations.get(id.text())
            && !values::is_unknown(id.text())
            && sequence.is_before(id.span(), *creation)
        {
            let name = quote_value(id.text());
            errors.push(SyntaxError::new(
                id.span(),
                format!("the resource {name} does not exist yet: the command fails"),
                format!("move this command after the one that creates {name}"),
            ));
        }
    }

    reject(draft, Mistake::CreatedLater, errors);
}

/// The order of the calls that certainly run.
struct Sequence {
    /// The end of each call, and its position in the run, by its start.
    calls: BTreeMap<u32, (u32, usize)>,
    /// The starts of the statements that may remove a resource, in order.
    removals: Vec<u32>,
}

impl Sequence {
    fn new(contents: &Contents) -> Self {
        let mut removals: Vec<_> = contents
            .unread_calls()
            .map(|call| call.command.start())
            .collect();
        removals.extend(contents.setups().map(|call| call.span.start()));

        let mut calls = BTreeMap::new();
        for (position, (call, runs)) in contents.changes().enumerate() {
            if call
                .subcommands()
                .iter()
                .any(|word| is_listed(CLEARING, word))
            {
                removals.push(call.span.start());
            } else if runs == Runs::Certainly {
                calls
                    .entry(call.span.start())
                    .or_insert((call.span.end(), position));
            }
        }

        removals.stable_sort();
        Self { calls, removals }
    }

    /// Returns whether a reference runs before a creation, and no older resource can be removed between them.
    fn is_before(&self, reference: Span, creation: Span) -> bool {
        let (Some(used), Some(created)) = (self.position(reference), self.position(creation))
        else {
            return false;
        };

        let removals_before =
            |span: Span| self.removals.partition_point(|start| *start < span.start());
        used < created && removals_before(reference) == removals_before(creation)
    }

    fn position(&self, word: Span) -> Option<usize> {
        let (_, (end, position)) = self.calls.range(..=word.start()).next_back()?;
        (!word.is_none() && word.end() <= *end).then_some(*position)
    }
}
