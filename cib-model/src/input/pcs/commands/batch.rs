//! Applies pcs commands that are already split into arguments.

use super::call::Arguments;
use super::{apply_command, expressions};
use crate::input::draft::{Draft, SpannedText};
use crate::input::pcs::builder::DraftBuilder;
use crate::input::pcs::config::rules;

/// Returns whether an argument is a rule expression that can be read.
pub(in crate::input) fn is_rule(argument: &SpannedText) -> bool {
    let arguments = std::slice::from_ref(argument);
    expressions::parse_rule(argument.span(), arguments) != rules::unknown_rule()
}

/// Applies commands in order to an empty configuration.
pub(in crate::input) fn apply_all(calls: impl IntoIterator<Item = Arguments>) -> Draft {
    let mut state = DraftBuilder::default();
    for call in calls {
        if !apply_command(&call, &mut state)
            && let Some(first) = call.words.first()
        {
            state.report_unreadable(first, "a pcs command");
        }
    }
    state.finish()
}
