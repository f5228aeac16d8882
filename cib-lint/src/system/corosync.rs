//! Asks the corosync of this machine for its votes.

use std::time::Duration;

use cib_model::SourceFile;
use cib_model::internal::RunningVotes;

use crate::system::process;

/// Corosync normally answers at once, but not while it forms a new membership.
const TIMEOUT: Duration = Duration::from_secs(10);

/// The answer of the corosync on this machine.
#[derive(Debug)]
pub(crate) enum Corosync {
    /// The output of `corosync-quorumtool -s`.
    Running(Box<SourceFile>),
    /// No corosync runs here, as on a remote node.
    NotRunning,
    /// Only root may ask it, and a process whose primary group is `haclient`.
    Denied,
    /// Its tools are missing, or fail for another reason.
    Unknown,
}

impl Corosync {
    pub(crate) fn ask() -> Self {
        // The exit status is 2 without quorum, so only the output counts.
        if let Ok(Some(answer)) = process::run("corosync-quorumtool", ["-s"], TIMEOUT) {
            let text = String::from_utf8_lossy(&answer.stdout);
            // Without the time, two runs give the same report.
            let lines = text.split_inclusive('\n');
            let text: String = lines.filter(|line| !line.starts_with("Date:")).collect();
            let source = SourceFile::new("<corosync-quorumtool -s>", text);
            if RunningVotes::parse(&source).is_some() {
                return Self::Running(Box::new(source));
            }
        }

        // Unlike that tool, this one says why it cannot connect.
        let Ok(Some(answer)) = process::run("corosync-cmapctl", ["-g", "quorum.provider"], TIMEOUT)
        else {
            return Self::Unknown;
        };
        let error = String::from_utf8_lossy(&answer.stderr);
        if error.contains("CS_ERR_LIBRARY") {
            Self::NotRunning
        } else if error.contains("CS_ERR_ACCESS") {
            Self::Denied
        } else {
            Self::Unknown
        }
    }
}
