//! Applies the crm commands that change existing objects, for the lint and for `diff`.

mod configure;
mod node;
mod resource;

pub(in crate::readers) use configure::{load, move_constraints};
pub(in crate::readers) use node::parse as parse_node_change;
pub(in crate::readers) use resource::parse_move;

use crate::readers::calls::is_configure;
use crate::readers::draft::SpannedText;
use crate::readers::store::Store;
use crate::readers::store::refusal::{Outcome, command_span, unsupported};

/// A level of crm's command tree.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::readers) enum Level {
    Top,
    Configure,
    Resource,
    Node,
}

impl Level {
    pub(in crate::readers) fn named(word: &str) -> Option<Self> {
        match word {
            "resource" | "res" => Some(Self::Resource),
            "node" => Some(Self::Node),
            _ => is_configure(word).then_some(Self::Configure),
        }
    }
}

/// Applies a command of a level. `is_forced` answers the questions of crm with yes.
pub(in crate::readers) fn apply(
    store: &mut Store,
    level: Level,
    words: &[SpannedText],
    is_forced: bool,
) -> Outcome {
    let span = command_span(words);
    match (level, words) {
        (Level::Configure, _) => configure::apply(store, words),
        (Level::Resource, _) => resource::apply(store, words, is_forced),
        (Level::Node, _) => node::apply(store, words),
        (Level::Top, [verb, state])
            if verb.text() == "maintenance" && matches!(state.text(), "on" | "off") =>
        {
            let pair = format!("maintenance-mode={}", state.text() == "on");
            let command = ["property", pair.as_str()].map(|it| SpannedText::replaced(it, span));
            configure::apply(store, &command)
        }
        (Level::Top, _) => unsupported(span),
    }
}
