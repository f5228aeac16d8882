//! Says what judges the change of a setting, so that none passes only because nothing reads it.

/// The part of a comparison that reads a changed cluster option, meta-attribute or option of an operation.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum ReadBy {
    /// The scheduler, for the change itself and in each later event.
    Placement,
    /// The failure of a node, with its fencing and the quorum.
    NodeFailure,
    /// The failure of an operation.
    ResourceFailure,
    /// Only the rules of the lint, as for a timeout.
    Rules,
    /// Nothing, and the setting cannot decide whether a service runs.
    Inert,
    /// Nothing, although the setting can matter later.
    Unmodelled,
    /// Nothing, although the change itself can cause actions.
    UnmodelledAtOnce,
}

impl ReadBy {
    /// Returns whether a comparison cannot tell what a change of the setting does.
    pub fn is_unmodelled(self) -> bool {
        matches!(self, Self::Unmodelled | Self::UnmodelledAtOnce)
    }
}
