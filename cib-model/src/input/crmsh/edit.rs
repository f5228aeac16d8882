//! Applies the crm commands that change existing objects, for the lint and for `diff`.

mod configure;
mod node;
mod resource;

pub(in crate::input) use configure::load;
pub(in crate::input) use node::parse as parse_node_change;
pub(in crate::input) use resource::parse_move;

use crate::input::calls::is_configure;
use crate::input::draft::SpannedText;
use crate::input::store::Store;
use crate::input::store::refusal::{Outcome, command_span, unsupported};

/// A level of crm's command tree.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::input) enum Level {
    Top,
    Configure,
    Resource,
    Node,
}

impl Level {
    pub(in crate::input) fn named(word: &str) -> Option<Self> {
        match word {
            "resource" | "res" => Some(Self::Resource),
            "node" => Some(Self::Node),
            _ => is_configure(word).then_some(Self::Configure),
        }
    }
}

/// Applies a command of a level. `is_forced` answers the questions of crm with yes.
pub(in crate::input) fn apply(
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
