//! Detects rules that need a companion file or a profile that is absent.

use crate::catalogue::find;
use crate::rule::{Context, Example, Rule};

impl Context<'_> {
    /// Whether a rule finds nothing for sure, because each of its bad examples has something that is missing here: another
    /// file, or a profile. Only rules of the catalogue promise that.
    pub fn is_idle(&self, rule: &Rule) -> bool {
        let lacks_something = |example: &Example| {
            !example.files.is_empty() && self.companions.is_empty()
                || !example.profiles.is_empty() && self.profiles.is_empty()
        };
        rule.bad.iter().all(lacks_something)
            && find(rule.id).is_some_and(|own| std::ptr::eq(own, rule))
    }
}
