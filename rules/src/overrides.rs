//! A team's replacement for one value of the profiles.

use cib_model::facts::{self, Advice, OperationField, Topic};
use cib_model::resolved::Expectation;

/// A value that the rules about profiles expect instead of the vendor's.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct ProfileOverride {
    /// The kind of setting.
    pub topic: Topic,
    /// The name of the setting or operation.
    pub name: String,
    /// For an operation, the name of its attribute.
    pub field: Option<String>,
    /// The resources, in the notation of [`Advice::of`]. `None` covers all.
    pub of: Option<String>,
    /// The acceptable values.
    pub expectation: Expectation,
    /// The reason for the deviation, which findings show.
    pub reason: String,
}

impl ProfileOverride {
    /// Creates an override for all resources.
    pub fn new(topic: Topic, name: String, expectation: Expectation, reason: String) -> Self {
        Self {
            topic,
            name,
            field: None,
            of: None,
            expectation,
            reason,
        }
    }

    /// Returns whether this replaces a recommendation for one of its kinds of resources.
    pub fn covers(&self, advice: &Advice, of: &str) -> bool {
        let mut spellings = facts::spellings(&self.name, facts::newest_release());
        advice.topic == self.topic
            && (advice.name == self.name || spellings.any(|it| it.name == advice.name))
            && advice.field.map(OperationField::name) == self.field.as_deref()
            && self.of.as_ref().is_none_or(|own| own == of)
    }
}
