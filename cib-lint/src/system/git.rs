//! Copies the files of a git revision into a temporary folder.

use std::ffi::OsStr;
use std::os::unix::fs::DirBuilderExt as _;
use std::path::{Path, PathBuf};
use std::time::Duration;
use std::{env, fs, io};

use foldhash::HashSet;
use tempfile::TempDir;

use crate::system::{privacy, process};
use crate::text::sanitize::plain;

const TIMEOUT: Duration = Duration::from_secs(30);
/// The number of files for one command line.
const MAX_ARGUMENTS: usize = 500;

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
    #[error("the revision has no commit in common with the other one")]
    NoMergeBase,
}

/// A commit or tree of a repository.
pub(crate) struct Revision {
    repository: Repository,
    id: String,
}

/// The files of a revision. They are deleted when this is dropped.
pub(crate) struct Checkout {
    _folder: TempDir,
    /// The copy of the root of the repository.
    pub(crate) root: PathBuf,
    /// The root of the working tree.
    original: PathBuf,
}

/// What a checkout has besides the named files.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Rest {
    /// The TOML files, which can be settings.
    Settings,
    /// All other files. Those in Git LFS stay pointers, because a build may have no access to its server.
    Everything,
}

struct Repository {
    /// The root of the working tree, or the folder of a bare repository.
    root: String,
    is_bare: bool,
}

impl Revision {
    /// Looks up a revision in the repository of the first path that is in one. As in git, `main...` is the merge base of
    /// `main` and `HEAD`, and an empty name is the index.
    pub(crate) fn find(name: &str, paths: &[PathBuf]) -> Result<Self, GitError> {
        let mut repository = Err(GitError::NoRevision);
        for path in paths {
            repository = repository.or_else(|_| Repository::around(&split(path).0));
        }
        let repository = repository?;

        // Outside a submodule, `main` is the branch of the outer repository, which records a commit of the submodule.
        let is_inside = env::current_dir().is_ok_and(|here| here.starts_with(&repository.root));
        if !is_inside
            && let Ok(root) = repository.line(&["rev-parse", "--show-superproject-working-tree"])
            && let Some(path) = repository
                .root
                .strip_prefix(&format!("{root}/"))
                .filter(|_| !root.is_empty())
        {
            let outer = Self::find(name, &[root.clone().into()])?;
            let id = outer.repository.line(&[
                "rev-parse",
                "--verify",
                &format!("{}:{path}", outer.id),
            ])?;
            let id = repository.resolve(&id)?;
            return Ok(Self { repository, id });
        }

        let id = repository.resolve(name)?;
        Ok(Self { repository, id })
    }

    /// Returns a path from the root of the repository, such as `./clusters/db`. It need not exist. `None` if it is outside.
    pub(crate) fn path_of(&self, path: &Path) -> Option<String> {
        let (folder, rest) = split(path);
        let whole = folder.canonicalize().ok()?.join(rest);
        let relative = whole.strip_prefix(&self.repository.root).ok()?;
        Some(Path::new(".").join(relative).to_string_lossy().into_owned())
    }

    /// Returns whether the revision has a file or folder, which is given from the root.
    pub(crate) fn has(&self, path: &str) -> bool {
        let object = format!("{}:{}", self.id, path.trim_start_matches("./"));
        self.repository
            .run(&["cat-file", "-e", &object], &[])
            .is_ok()
    }

    /// Returns whether this is the checked-out commit, and the working tree has no change in these paths.
    pub(crate) fn is_checked_out(&self, paths: &[String]) -> Result<bool, GitError> {
        if self.repository.line(&["rev-parse", "HEAD"]).ok().as_ref() != Some(&self.id) {
            return Ok(false);
        }
        let mut status = vec!["--no-optional-locks", "status", "--porcelain", "--"];
        status.extend(paths.iter().map(String::as_str));
        Ok(self.repository.run(&status, &[])?.is_empty())
    }

    /// Returns whether this is a commit that the history of `HEAD` lacks.
    pub(crate) fn is_ahead_of_head(&self) -> bool {
        let base = self.repository.line(&["merge-base", &self.id, "HEAD"]);
        base.is_ok_and(|base| base != self.id)
    }

    /// Returns the old and the new path of each file that git sees as renamed since, up to another revision or else to the
    /// working tree. The paths are those of [`path_of`](Self::path_of).
    pub(crate) fn renames(&self, until: Option<&Self>) -> Vec<[String; 2]> {
        self.changed_paths("R", until)
    }

    /// Like [`renames`](Self::renames), for the files that are deleted and not renamed.
    pub(crate) fn deletions(&self, until: Option<&Self>) -> Vec<String> {
        let deleted = self.changed_paths("D", until).into_iter();
        deleted.map(|[path]| path).collect()
    }

    /// Returns the `N` paths of each change with this status letter.
    fn changed_paths<const N: usize>(
        &self,
        status: &str,
        until: Option<&Self>,
    ) -> Vec<[String; N]> {
        let command = if until.is_some() {
            "diff-tree"
        } else {
            "diff-index"
        };
        let filter = format!("--diff-filter={status}");
        let mut arguments = vec![
            command,
            "-r",
            "-M",
            "-z",
            "--name-status",
            &filter,
            &self.id,
        ];
        arguments.extend(until.map(|revision| revision.id.as_str()));

        // Without this list, clusters are still paired by their names and nodes.
        let listed = self.repository.run(&arguments, &[]).unwrap_or_default();
        let listed = String::from_utf8_lossy(&listed);
        let fields: Vec<_> = listed.split_terminator('\0').collect();
        let records = fields.chunks_exact(N + 1);
        records
            .map(|record| std::array::from_fn(|index| format!("./{}", record[index + 1])))
            .collect()
    }

    /// Writes these files of the revision into a private folder.
    ///
    /// Unlike `git archive`, this gives the files of a checkout, whatever `export-ignore` says. The working tree and its
    /// index stay untouched.
    pub(crate) fn check_out(&self, files: &[String], rest: Rest) -> Result<Checkout, GitError> {
        let folder = tempfile::tempdir().map_err(GitError::NotRun)?;
        let root = folder
            .path()
            .canonicalize()
            .map_err(GitError::NotRun)?
            .join("tree");
        fs::DirBuilder::new()
            .mode(0o700)
            .create(&root)
            .map_err(GitError::NotRun)?;

        let index = folder.path().join("index");
        let work_tree = format!("--work-tree={}", root.display());
        let with_own_index = |command: &[&str], files: &[&str], skips_lfs: &str| {
            let mut arguments = vec![
                "-c",
                "core.sparseCheckout=false",
                "-c",
                "core.splitIndex=false",
            ];
            arguments.extend(self.repository.is_bare.then_some(&*work_tree));
            arguments.extend(command.iter().chain(files));
            let variables = [
                ("GIT_INDEX_FILE", index.as_os_str()),
                ("GIT_LFS_SKIP_SMUDGE", OsStr::new(skips_lfs)),
            ];
            self.repository.run(&arguments, &variables)
        };

        with_own_index(&["read-tree", &self.id], &[], "0")?;
        let listed = with_own_index(&["ls-files", "-z"], &[], "0")?;
        let listed = String::from_utf8_lossy(&listed);
        let wanted: HashSet<_> = files
            .iter()
            .map(|file| file.trim_start_matches("./"))
            .collect();
        let existing: Vec<_> = listed
            .split_terminator('\0')
            .filter(|file| {
                wanted.contains(file) || Path::new(file).extension().is_some_and(|it| it == "toml")
            })
            .collect();

        let prefix = format!("--prefix={}/", root.display());
        let write_named = || {
            let mut batches = existing.chunks(MAX_ARGUMENTS);
            batches.try_for_each(|batch| {
                with_own_index(&["checkout-index", &prefix, "--force", "--"], batch, "0").map(drop)
            })
        };
        if rest == Rest::Settings {
            write_named()?;
        }
        // A link can lead to any other file.
        if rest == Rest::Everything || existing.iter().any(|file| root.join(file).is_symlink()) {
            with_own_index(&["checkout-index", &prefix, "--force", "--all"], &[], "1")?;
            write_named()?;
        }

        privacy::record_revision(&root, Path::new(&self.repository.root));
        Ok(Checkout {
            _folder: folder,
            root,
            original: self.repository.root.clone().into(),
        })
    }
}

impl Checkout {
    /// Returns the path in the working tree for a path of the copy.
    pub(crate) fn in_working_tree(&self, copy: &Path) -> Option<PathBuf> {
        Some(self.original.join(copy.strip_prefix(&self.root).ok()?))
    }

    /// Returns whether a link leads from a path of the copy into the working tree, whose files are not those of the revision.
    pub(crate) fn leads_into_working_tree(&self, copy: &Path) -> bool {
        let target = copy.canonicalize();
        target.is_ok_and(|target| {
            !target.starts_with(&self.root) && target.starts_with(&self.original)
        })
    }
}

impl Repository {
    fn around(folder: &Path) -> Result<Self, GitError> {
        // A hook has `GIT_DIR`, with which git takes the folder that it runs in for the root.
        let folder = if env::var_os("GIT_DIR").is_some() {
            Path::new(".")
        } else {
            folder
        };
        let start = Self {
            root: folder.to_string_lossy().into_owned(),
            is_bare: false,
        };
        let is_bare = start.line(&["rev-parse", "--is-bare-repository"])? == "true";
        let question = if is_bare {
            "--absolute-git-dir"
        } else {
            "--show-toplevel"
        };
        Ok(Self {
            root: start.line(&["rev-parse", question])?,
            is_bare,
        })
    }

    /// Returns the id that a name stands for.
    fn resolve(&self, name: &str) -> Result<String, GitError> {
        let unless_shallow = |error| match self.line(&["rev-parse", "--is-shallow-repository"]) {
            Ok(answer) if answer == "true" => GitError::Shallow,
            _ => error,
        };
        let find = |name: &str| {
            let peel = |kind: &str| {
                self.line(&[
                    "rev-parse",
                    "--verify",
                    "--end-of-options",
                    &format!("{name}^{{{kind}}}"),
                ])
            };
            peel("commit")
                .or_else(|_| peel("tree"))
                .map_err(|_| unless_shallow(GitError::NoRevision))
        };

        let Some((one, other)) = name.split_once("...") else {
            return if name.is_empty() {
                self.line(&["write-tree"])
            } else {
                find(name)
            };
        };
        let [one, other] = [one, other].map(|end| find(if end.is_empty() { "HEAD" } else { end }));
        self.line(&["merge-base", &one?, &other?])
            .map_err(|_| unless_shallow(GitError::NoMergeBase))
    }

    fn line(&self, arguments: &[&str]) -> Result<String, GitError> {
        let output = self.run(arguments, &[])?;
        Ok(String::from_utf8_lossy(&output).trim_end().to_owned())
    }

    fn run(&self, arguments: &[&str], variables: &[(&str, &OsStr)]) -> Result<Vec<u8>, GitError> {
        let arguments = [&["-C", &self.root, "--literal-pathspecs"], arguments].concat();
        let answer = process::run_with_variables("git", &arguments, variables, TIMEOUT)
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
}

/// Splits a path into its longest part that is an existing folder, and the rest.
fn split(path: &Path) -> (PathBuf, PathBuf) {
    let whole = Path::new(".").join(path);
    let folder = whole
        .ancestors()
        .find(|folder| folder.is_dir())
        .unwrap_or(&whole);
    let rest = whole.strip_prefix(folder).unwrap_or(Path::new(""));
    (folder.to_owned(), rest.to_owned())
}
