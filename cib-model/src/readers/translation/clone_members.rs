//! Finds the constraints that pcs refuses, because they name a resource inside a clone.

use super::unknown_ids::{references, reject};
use crate::readers::calls::Program;
use crate::readers::document::Contents;
use crate::readers::draft::{Draft, Mistake};
use crate::readers::store::tree;
use crate::text::hash::HashMap;
use crate::text::{SyntaxError, quote_value};

/// Reports these commands, and removes their constraints.
pub(super) fn report(contents: &Contents, draft: &mut Draft) {
    let mut clones = HashMap::default();
    for clone in tree::section(&draft.configuration, "resources")
        .filter(|top| matches!(top.tag(), "clone" | "master"))
    {
        for member in tree::walk(clone)
            .into_iter()
            .filter(|inner| matches!(inner.tag(), "primitive" | "group"))
        {
            clones.insert(member.effective_id(), (clone.effective_id(), clone.span()));
        }
    }

    let mut errors = Vec::new();
    for id in tree::section(&draft.configuration, "constraints").flat_map(references) {
        if let Some((clone, creation)) = clones.get(id.text())
            && creation.start() < id.span().start()
            && let Some(call) = contents.calls().find(|call| call.span.contains(id.span()))
            && call.program == Program::Pcs
            && call.subcommands().first() == Some(&"constraint")
            && !call
                .arguments
                .iter()
                .any(|word| matches!(word.text(), "--force" | "--autocorrect"))
        {
            let [name, clone] = [id.text(), clone].map(quote_value);
            let message = format!("{name} is inside the clone {clone}: pcs refuses the constraint");
            errors.push(SyntaxError::new(
                id.span(),
                message,
                format!("name the clone {clone}"),
            ));
        }
    }
    reject(draft, Mistake::InsideClone, errors);
}
