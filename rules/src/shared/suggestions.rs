//! "Did you mean" for names that the document itself defines.

use std::ops::Range;

/// The maximum number of suggestion searches per rule, since each scans all names in the document. More unknown names
/// than this indicate missing sections, not typos.
const MAX_SEARCHES: usize = 100;

/// The remaining number of "did you mean" searches for one rule.
#[derive(Debug)]
pub(crate) struct SuggestionBudget(Range<usize>);

impl SuggestionBudget {
    pub(crate) fn new() -> Self {
        Self(0..MAX_SEARCHES)
    }

    /// Runs `search`, or returns `None` if the budget is used up.
    pub(crate) fn find<T>(&mut self, search: impl FnOnce() -> Option<T>) -> Option<T> {
        if self.0.next().is_none() {
            log::debug!("limit: a rule suggests at most {MAX_SEARCHES} similar names");
            return None;
        }
        search()
    }
}
