//! The overall answer of a review.

/// The effect of applying a configuration.
#[derive(Debug, Clone, Copy, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum Safety {
    /// No node is fenced, no service is disturbed, and each node keeps its fencing.
    Harmless,
    /// A warning in the notes needs a decision: for example, a lost node is fenced, or a harm was forced.
    NeedsAttention,
    /// There is no base, or the actions of the cluster cannot be predicted.
    Unknown,
}

impl std::fmt::Display for Safety {
    /// Writes the name that it is serialized with.
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        serde::Serialize::serialize(self, f)
    }
}
