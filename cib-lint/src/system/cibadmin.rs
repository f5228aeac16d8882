//! Reads the configuration of the running cluster with `cibadmin`.

use std::io;
use std::time::Duration;

use crate::system::process;
use crate::text::sanitize::plain;

/// Timeout for the cluster, which normally answers within a second.
pub(super) const TIMEOUT: Duration = Duration::from_secs(20);

/// The reason why the configuration of the running cluster could not be read.
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum LiveError {
    /// cibadmin is not installed or cannot be run.
    #[error("cannot run cibadmin, which --live needs: {0}")]
    NotRun(io::Error),
    /// cibadmin did not answer in time.
    #[error("the cluster did not answer within {} seconds", TIMEOUT.as_secs())]
    TimedOut,
    /// cibadmin failed with this message.
    #[error(
        "cannot read the configuration of the cluster; check that Pacemaker runs on this machine, and that you are root or in the \
         group `haclient`. cibadmin reports: {0}"
    )]
    Refused(String),
}

/// Returns the output of `cibadmin --query`.
///
/// # Errors
///
/// [`LiveError`] if no cluster answers on this machine.
pub fn query() -> Result<Vec<u8>, LiveError> {
    let answer = process::run("cibadmin", ["--query"], TIMEOUT).map_err(LiveError::NotRun)?;
    let answer = answer.ok_or(LiveError::TimedOut)?;
    if answer.status.success() {
        Ok(answer.stdout)
    } else {
        let stderr = String::from_utf8_lossy(&answer.stderr);
        Err(LiveError::Refused(plain(stderr.trim()).into_owned()))
    }
}
