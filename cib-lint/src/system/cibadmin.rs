//! Reads the configuration of the running cluster with `cibadmin`.

use std::io;
use std::time::Duration;

#[cfg(feature = "cli")]
use cib_model::internal::{AclUser, UNRESTRICTED_USERS, enables_acls, may_be_filtered_for};
#[cfg(feature = "cli")]
use cib_model::{Cluster, SourceFile, parse};

#[cfg(feature = "cli")]
use crate::report::core_reason;
#[cfg(feature = "cli")]
use crate::report::not_checked::unjudged;
use crate::system::live_cib::LiveCib;
use crate::system::process;
#[cfg(feature = "cli")]
use crate::system::{identity, live_cib};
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
    /// cibadmin cannot read the CIB that a variable selects.
    #[error("{note}, and that cannot be read. cibadmin reports: {message}")]
    OtherCib {
        /// The words that name the CIB and the variable.
        note: String,
        /// The message of cibadmin.
        message: String,
    },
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
        let message = plain(stderr.trim()).into_owned();
        Err(match LiveCib::from_environment().note() {
            Some(note) => LiveError::OtherCib { note, message },
            None => LiveError::Refused(message),
        })
    }
}

/// The reason why a command that needs the whole CIB refuses a reply that [`may_be_filtered`], and the remedy.
#[cfg(feature = "cli")]
pub const FILTERED_REPLY: [&str; 2] = [core_reason::FILTERED, unjudged::UNFILTERED_USER];

/// Returns whether ACLs may have removed parts from this output of [`query`].
#[cfg(feature = "cli")]
pub fn may_be_filtered(reply: &SourceFile) -> bool {
    let Some(user) = acl_user() else {
        return false;
    };
    parse(reply).is_ok_and(|parsed| may_be_filtered_for(&Cluster::new(&parsed, None), &user))
        && file_enables_acls() != Some(false)
}

/// Returns whether the file in `CIB_file` enables ACLs. `None` if cibadmin uses no file, or if that cannot be read.
#[cfg(feature = "cli")]
fn file_enables_acls() -> Option<bool> {
    let LiveCib::File(path) = LiveCib::from_environment() else {
        return None;
    };
    let bytes = std::fs::File::open(path)
        .and_then(cib_model::input::read_limited)
        .ok()?;
    let source = SourceFile::from_bytes("CIB_file", bytes).ok()?;
    Some(enables_acls(&Cluster::new(&parse(&source).ok()?, None)))
}

/// Returns the user whose ACLs apply to a query. `None` if none do.
#[cfg(feature = "cli")]
fn acl_user() -> Option<AclUser> {
    // A file has no ACLs unless `CIB_user` is set, and a remote connection logs in as `hacluster` by default. The local
    // cluster accepts that variable only from an unrestricted user.
    let named = || std::env::var("CIB_user").ok();
    let name = if live_cib::is_other() || identity::is_root() {
        Some(named()?)
    } else {
        match identity::user_name() {
            Some(own) if UNRESTRICTED_USERS.contains(&own.as_str()) => Some(named()?),
            own => own,
        }
    };
    let groups = name.as_deref().and_then(identity::groups_of);
    Some(AclUser { name, groups })
}
