//! Decides whether other users may read an output: only if they can read every input.
//!
//! Masking can miss a password, as in a description. The code that reads an input records it here, so that no command
//! can leave one out.

use std::fs::Metadata;
use std::os::unix::fs::PermissionsExt as _;
use std::path::{Path, PathBuf};
use std::sync::{Mutex, MutexGuard, PoisonError};

use super::atomic_write::Privacy;

const OTHERS_READ: u32 = 0o004;
const OTHERS_ENTER: u32 = 0o001;

struct Inputs {
    files: Vec<PathBuf>,
    /// The folder of each copy of a git revision, with its working tree.
    revisions: Vec<(PathBuf, PathBuf)>,
    has_other_input: bool,
}

static INPUTS: Mutex<Inputs> = Mutex::new(Inputs {
    files: Vec::new(),
    revisions: Vec::new(),
    has_other_input: false,
});

fn inputs() -> MutexGuard<'static, Inputs> {
    INPUTS.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Records an input that has a path.
pub fn record_file(path: &Path) {
    inputs().files.push(path.to_owned());
}

/// Records an input that is not a file, such as standard input or the running cluster. It counts as private.
pub fn record_other_input() {
    inputs().has_other_input = true;
}

/// Records that the files in `copy` come from git, and are as public as the working tree.
pub(crate) fn record_revision(copy: &Path, working_tree: &Path) {
    let folders = (copy.to_owned(), working_tree.to_owned());
    inputs().revisions.push(folders);
}

/// Returns the privacy of an output that is made from the inputs recorded so far.
pub fn of_inputs() -> Privacy {
    let inputs = inputs();
    if !inputs.has_other_input && inputs.files.iter().all(|file| inputs.is_public(file)) {
        Privacy::Public
    } else {
        Privacy::Private
    }
}

impl Inputs {
    fn is_public(&self, file: &Path) -> bool {
        for (copy, working_tree) in &self.revisions {
            if let Ok(tracked) = file.strip_prefix(copy) {
                // A file that has been deleted since is as public as its folder.
                let original = working_tree.join(tracked);
                let existing = original.ancestors().find(|path| path.exists());
                return existing.is_some_and(can_others_read);
            }
        }
        can_others_read(file)
    }
}

/// Returns whether every user can reach and read a file or folder. A pipe or device is never known to be public.
fn can_others_read(path: &Path) -> bool {
    let Ok(path) = path.canonicalize() else {
        return false;
    };
    let allows = |metadata: &Metadata, bit: u32| metadata.permissions().mode() & bit != 0;
    let is_readable = path.metadata().is_ok_and(|metadata| {
        (metadata.is_file() && allows(&metadata, OTHERS_READ))
            || (metadata.is_dir() && allows(&metadata, OTHERS_ENTER))
    });
    let mut folders = path.ancestors().skip(1);
    is_readable && folders.all(|folder| folder.metadata().is_ok_and(|it| allows(&it, OTHERS_ENTER)))
}
