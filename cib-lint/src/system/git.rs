//! Reads a file or folder from a git revision.

use std::io;
use std::time::Duration;

use crate::system::process;
use crate::text::sanitize::plain;

const TIMEOUT: Duration = Duration::from_secs(30);

/// The reason why a file could not be read from git.
#[derive(Debug, thiserror::Error)]
pub(crate) enum GitError {
    #[error("git cannot be run: {0}")]
    NotRun(io::Error),
    #[error("git did not answer within {} seconds", TIMEOUT.as_secs())]
    TimedOut,
    #[error("git reports: {0}")]
    Refused(String),
}

/// Returns the content of `REVISION:PATH`, or a tar archive if that is a folder. The path is relative to the current folder
/// or, as in git, to the repository's root.
pub(crate) fn show(revision: &str, path: &str) -> Result<Vec<u8>, GitError> {
    read(&format!("{revision}:./{path}")).or_else(|_| read(&format!("{revision}:{path}")))
}

fn read(object: &str) -> Result<Vec<u8>, GitError> {
    let text = |bytes: Vec<u8>| String::from_utf8_lossy(&bytes).trim_end().to_owned();
    if text(git(&["cat-file", "-t", "--", object])?) != "tree" {
        return git(&["cat-file", "blob", "--", object]);
    }
    // In a subfolder, `git archive` would look for that subfolder in the tree.
    let root = text(git(&["rev-parse", "--show-toplevel"])?);
    let tree = text(git(&["rev-parse", "--verify", "--end-of-options", object])?);
    git(&["-C", &root, "archive", "--format=tar", &tree])
}

fn git(arguments: &[&str]) -> Result<Vec<u8>, GitError> {
    let answer = process::run("git", arguments, TIMEOUT).map_err(GitError::NotRun)?;
    let answer = answer.ok_or(GitError::TimedOut)?;
    if answer.status.success() {
        return Ok(answer.stdout);
    }
    let message = String::from_utf8_lossy(&answer.stderr);
    Err(GitError::Refused(
        plain(message.trim().trim_start_matches("fatal: ")).into_owned(),
    ))
}
