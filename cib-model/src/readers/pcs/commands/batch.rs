//! Applies pcs commands that are already split into arguments.

use super::{apply_command, expressions};
use crate::readers::calls::pcs_arguments::Arguments;
use crate::readers::draft::{Draft, SpannedText};
use crate::readers::pcs::builder::DraftBuilder;
use crate::readers::pcs::config::rules;

/// Returns whether an argument is a rule expression that can be read.
pub(in crate::readers) fn is_rule(argument: &SpannedText) -> bool {
    let arguments = std::slice::from_ref(argument);
    expressions::parse_rule(argument.span(), arguments) != rules::unknown_rule()
}

/// Applies commands in order to an empty configuration.
pub(in crate::readers) fn apply_all(calls: impl IntoIterator<Item = Arguments>) -> Draft {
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
