//! Reports the calls of `crm` and `pcs` that could change the configuration, but that no reader applies.

mod mentions;

pub(super) use super::calls::reason::Reason;
pub(super) use mentions::find_mentions;

use super::calls::{Call, Effect, Program};
use super::draft::{SpannedText, values};
use crate::text::{Span, SyntaxError};

/// A crm or pcs call that was not read.
#[derive(Debug, Clone)]
pub(super) struct SkippedCall {
    pub(super) program: Program,
    pub(super) reason: Reason,
    pub(super) error: SyntaxError,
    /// The span of the whole call.
    pub(super) command: Span,
}

impl SkippedCall {
    pub(super) fn new(call: &Call, reason: Reason) -> Self {
        Self {
            program: call.program,
            reason,
            error: reason.error(call.name.text(), call.program, call.subcommands_span()),
            command: call.span,
        }
    }
}

/// Returns why a call with this effect is not applied, or `None` if it needs no report. `is_executed` is set for a
/// call in a script or after a prompt.
pub(super) fn reason(call: &Call, effect: Effect, is_executed: bool) -> Option<Reason> {
    match effect {
        Effect::Reads | Effect::Acts | Effect::Changes | Effect::ReadsInput => None,
        Effect::Loads => Some(Reason::File),
        Effect::Unsupported => Some(Reason::Unsupported),
        Effect::Unknown {
            has_known_subcommand,
            suggestion,
        } => {
            let words = || call.arguments.iter().map(SpannedText::text);
            let is_variable = words().take(4).any(values::is_open);
            let is_similar = suggestion.is_some() || has_known_subcommand;
            // A guide explains a command after a colon: `pcs resource create: adds a resource`.
            let is_label = words().take(3).any(|word| word.ends_with(':'));
            let is_call = is_executed
                || words().any(|it| it.contains('='))
                || (is_similar && call.arguments.len() > 2 && !is_label);
            if is_variable && suggestion.is_none() {
                Some(Reason::Variable)
            } else if call.is_in_prose {
                is_call.then_some(Reason::Ambiguous)
            } else {
                is_call.then_some(Reason::Unknown(suggestion))
            }
        }
    }
}
