//! The buffered output of a subcommand.

/// A subcommand's complete stdout and exit status, computed before anything is written.
pub(super) struct CommandOutput {
    pub(super) bytes: Vec<u8>,
    /// The exit status.
    pub(super) status: u8,
}

impl From<Vec<u8>> for CommandOutput {
    fn from(bytes: Vec<u8>) -> Self {
        Self { bytes, status: 0 }
    }
}

impl From<String> for CommandOutput {
    fn from(text: String) -> Self {
        text.into_bytes().into()
    }
}
