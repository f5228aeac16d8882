//! Reads a file or folder from a git revision.

use std::ffi::OsStr;
use std::os::unix::fs::DirBuilderExt as _;
use std::path::{Path, PathBuf};
use std::time::Duration;
use std::{fs, io};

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
    #[error("git has no such revision; check the name, or run `git fetch`")]
    NoRevision,
    #[error(
        "this shallow clone lacks the revision; run `git fetch --unshallow origin '+refs/heads/*:refs/remotes/origin/*'`, or check out with `fetch-depth: 0`"
    )]
    Shallow,
}

/// A commit of a repository.
pub(crate) struct Revision {
    /// The root of the working tree.
    root: String,
    commit: String,
}

impl Revision {
    /// Looks up a revision in the repository of the first path that is in one.
    pub(crate) fn find(name: &str, paths: &[PathBuf]) -> Result<Self, GitError> {
        let mut root = Err(GitError::NoRevision);
        for path in paths {
            let (folder, _) = split(path);
            root = root.or_else(|_| {
                git_line(&[
                    "-C",
                    &folder.to_string_lossy(),
                    "rev-parse",
                    "--show-toplevel",
                ])
            });
        }

        let root = root?;
        match git_line(&[
            "-C",
            &root,
            "rev-parse",
            "--verify",
            "--end-of-options",
            &format!("{name}^{{commit}}"),
        ]) {
            Ok(commit) => Ok(Self { root, commit }),
            Err(_)
                if git_line(&["-C", &root, "rev-parse", "--is-shallow-repository"])? == "true" =>
            {
                Err(GitError::Shallow)
            }
            Err(_) => Err(GitError::NoRevision),
        }
    }

    /// Returns a path from the root of the repository. `None` if it is outside.
    pub(crate) fn path_of(&self, path: &Path) -> Option<String> {
        let (folder, file) = split(path);
        let whole = folder.canonicalize().ok()?.join(file);
        let relative = whole.strip_prefix(&self.root).ok()?;
        Some(Path::new(".").join(relative).to_string_lossy().into_owned())
    }

    /// Returns whether this is the checked-out commit, and the working tree has no change in these paths.
    pub(crate) fn is_checked_out(&self, paths: &[String]) -> Result<bool, GitError> {
        if git_line(&["-C", &self.root, "rev-parse", "HEAD"])
            .ok()
            .as_ref()
            != Some(&self.commit)
        {
            return Ok(false);
        }
        let mut status = vec![
            "-C",
            &self.root,
            "--literal-pathspecs",
            "--no-optional-locks",
            "status",
            "--porcelain",
            "--",
        ];
        status.extend(paths.iter().map(String::as_str));
        Ok(git(&status)?.is_empty())
    }

    /// Writes these files of the commit, or else all, into a private folder inside `parent`, and returns that folder.
    ///
    /// Unlike `git archive`, this gives the files of a checkout, whatever `export-ignore` says. The repository stays untouched.
    pub(crate) fn extract(&self, files: &[String], parent: &Path) -> Result<PathBuf, GitError> {
        let folder = parent.join("tree");
        fs::DirBuilder::new()
            .mode(0o700)
            .create(&folder)
            .map_err(GitError::NotRun)?;
        let index = parent.join("index");
        let with_own_index = |command: &[&str], files: &[String]| {
            let mut arguments = vec![
                "-C",
                &self.root,
                "--literal-pathspecs",
                "-c",
                "core.sparseCheckout=false",
                "-c",
                "core.splitIndex=false",
            ];
            arguments.extend(command);
            arguments.extend(files.iter().map(String::as_str));
            git_with(&arguments, &[("GIT_INDEX_FILE", index.as_os_str())])
        };

        with_own_index(&["read-tree", &self.commit], &[])?;
        let prefix = format!("--prefix={}/", folder.display());
        if files.is_empty() {
            with_own_index(&["checkout-index", &prefix, "--all"], &[])?;
        } else {
            let listed = with_own_index(&["ls-files", "-z", "--"], files)?;
            let existing: Vec<_> = String::from_utf8_lossy(&listed)
                .split_terminator('\0')
                .map(str::to_owned)
                .collect();
            with_own_index(&["checkout-index", &prefix, "--"], &existing)?;
        }
        Ok(folder)
    }
}

/// Splits a path into a folder, and the name of the file if it is one.
fn split(path: &Path) -> (PathBuf, &OsStr) {
    match (path.parent(), path.file_name()) {
        (Some(folder), Some(file)) if !path.is_dir() => (Path::new(".").join(folder), file),
        _ => (path.to_owned(), OsStr::new("")),
    }
}

/// Returns the content of `REVISION:PATH`, or a tar archive if that is a folder. The path is relative to the current folder
/// or, as in git, to the repository's root.
pub(crate) fn show(revision: &str, path: &str) -> Result<Vec<u8>, GitError> {
    read(&format!("{revision}:./{path}")).or_else(|_| read(&format!("{revision}:{path}")))
}

fn read(object: &str) -> Result<Vec<u8>, GitError> {
    if git_line(&["cat-file", "-t", "--", object])? != "tree" {
        return git(&["cat-file", "blob", "--", object]);
    }
    // In a subfolder, `git archive` would look for that subfolder in the tree.
    let root = git_line(&["rev-parse", "--show-toplevel"])?;
    let tree = git_line(&["rev-parse", "--verify", "--end-of-options", object])?;
    git(&["-C", &root, "archive", "--format=tar", &tree])
}

fn git_line(arguments: &[&str]) -> Result<String, GitError> {
    Ok(String::from_utf8_lossy(&git(arguments)?)
        .trim_end()
        .to_owned())
}

fn git(arguments: &[&str]) -> Result<Vec<u8>, GitError> {
    git_with(arguments, &[])
}

fn git_with(arguments: &[&str], variables: &[(&str, &OsStr)]) -> Result<Vec<u8>, GitError> {
    let answer = process::run_with_variables("git", arguments, variables, TIMEOUT)
        .map_err(GitError::NotRun)?;
    let answer = answer.ok_or(GitError::TimedOut)?;
    if answer.status.success() {
        return Ok(answer.stdout);
    }
    let message = String::from_utf8_lossy(&answer.stderr);
    Err(GitError::Refused(
        plain(message.trim().trim_start_matches("fatal: ")).into_owned(),
    ))
}
