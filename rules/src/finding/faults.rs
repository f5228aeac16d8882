//! The data that tells a finding from others of its rule about the same object. A baseline and `cib-lint diff` compare it.

use cib_model::value::Duration;

use super::Finding;

/// The faults that a rule declares. Most rules need none, because the value at the span is the whole mistake.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Faults {
    /// The name and the degree of each. A further name, or a higher degree, is a new finding.
    pub items: Vec<(String, u64)>,
    /// Whether the value at the span does not count.
    pub replace_value: bool,
}

// Saved reports have a hash of each name. Changing what a rule declares makes its known findings new.
impl Finding {
    /// Names the parts of the mistake that the span does not show, such as the other resource of a pair.
    #[must_use]
    pub fn involves(mut self, names: impl IntoIterator<Item = impl Into<String>>) -> Self {
        self.faults
            .items
            .extend(names.into_iter().map(|name| (name.into(), 0)));
        self
    }

    /// Names all parts of the mistake, so that the finding stays known if one is corrected and the span moves.
    #[must_use]
    pub(crate) fn consists_of(
        mut self,
        names: impl IntoIterator<Item = impl Into<String>>,
    ) -> Self {
        self.faults.replace_value = true;
        self.involves(names)
    }

    /// States the mistake as a time that is too short, so that the finding is new only if more time is missing.
    #[must_use]
    pub(crate) fn falls_short(mut self, given: Duration, needed: Duration) -> Self {
        let missing = needed.milliseconds().saturating_sub(given.milliseconds());
        self.faults.items.push(("missing time".to_owned(), missing));
        self.faults.replace_value = true;
        self
    }
}
