//! The reason why a device did not pass the probe.

/// The reason why a device did not pass the probe for a node.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Obstacle {
    /// The consequence for the fencing of the node.
    pub kind: ObstacleKind,
    /// The cause, without secrets.
    pub message: String,
    /// The remedy, if there is one.
    pub help: Option<String>,
    /// Whether the hypervisor has answered that it has no such domain.
    pub(super) is_missing_domain: bool,
}

/// The consequence of an [`Obstacle`] for the fencing of a node.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum ObstacleKind {
    /// The device would fail, and the fencer would try the next one.
    Failure,
    /// The device would report success without stopping the node, and the fencer would try no other.
    FalseSuccess,
    /// The agent does not list the node, so the fencer would not use the device.
    NotListed,
    /// Nothing is known, because the device cannot be probed.
    NotChecked,
}

impl Obstacle {
    pub(super) fn new(kind: ObstacleKind, message: impl Into<String>) -> Self {
        Self {
            kind,
            message: message.into(),
            help: None,
            is_missing_domain: false,
        }
    }

    pub(super) fn failure(message: impl Into<String>, help: impl Into<String>) -> Self {
        Self::new(ObstacleKind::Failure, message).with_help(help)
    }

    pub(super) fn missing_domain(message: impl Into<String>, help: impl Into<String>) -> Self {
        Self {
            is_missing_domain: true,
            ..Self::failure(message, help)
        }
    }

    pub(super) fn false_success(message: impl Into<String>, help: impl Into<String>) -> Self {
        Self::new(ObstacleKind::FalseSuccess, message).with_help(help)
    }

    pub(super) fn not_checked(message: impl Into<String>) -> Self {
        Self::new(ObstacleKind::NotChecked, message)
    }

    pub(super) fn with_help(mut self, help: impl Into<String>) -> Self {
        self.help = Some(help.into());
        self
    }
}
