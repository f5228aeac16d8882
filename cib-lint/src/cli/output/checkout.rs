//! Names files as a code host knows them: from the root of the checkout.

use std::borrow::Cow;
use std::env;
use std::path::{Component, Path, PathBuf};

use crate::linter::review::Review;

/// The variables in which GitHub Actions and GitLab CI name the folder of a job.
const JOB_FOLDERS: [&str; 2] = ["GITHUB_WORKSPACE", "CI_PROJECT_DIR"];

/// The checkout in which the command runs.
pub(super) struct Checkout {
    pub(super) root: PathBuf,
    current_folder: PathBuf,
}

impl Checkout {
    /// Outside a job and a git repository, the root is the current folder.
    pub(super) fn find() -> Self {
        let current_folder = env::current_dir().unwrap_or_default();
        let job_folder = JOB_FOLDERS
            .iter()
            .filter_map(|name| Path::new(&env::var_os(name)?).canonicalize().ok())
            .find(|folder| current_folder.starts_with(folder));

        let mut repositories = current_folder
            .ancestors()
            .filter(|folder| folder.join(".git").exists());
        let root = match &job_folder {
            // A job can check out into a subfolder, and the current folder can be in a submodule.
            Some(job) => repositories
                .take_while(|folder| folder.starts_with(job))
                .last()
                .unwrap_or(job),
            None => repositories.next().unwrap_or(&current_folder),
        };
        Self {
            root: root.to_owned(),
            current_folder,
        }
    }

    /// Returns the review with the names that its files would have in a run from the root.
    pub(super) fn review_from_root<'r>(&self, review: &'r Review) -> Cow<'r, Review> {
        if self.root == self.current_folder {
            return Cow::Borrowed(review);
        }

        let mut review = review.clone();
        for file in &mut review.report.files {
            self.rename(&mut file.name);
            let related = file.findings_mut().flat_map(|finding| &mut finding.related);
            for name in related.filter_map(|location| location.elsewhere.as_mut()) {
                self.rename(name);
            }
        }
        for entry in &mut review.not_checked {
            self.rename(&mut entry.file);
        }
        Cow::Owned(review)
    }

    /// Leaves the name of a file outside the checkout as it is, and so one like `<stdin>`.
    fn rename(&self, name: &mut String) {
        if name.starts_with('<') {
            return;
        }

        let mut path = self.current_folder.clone();
        for component in Path::new(name).components() {
            match component {
                Component::ParentDir => drop(path.pop()),
                component => path.push(component),
            }
        }
        if let Ok(relative) = path.strip_prefix(&self.root) {
            *name = relative
                .components()
                .collect::<PathBuf>()
                .to_string_lossy()
                .into_owned();
        }
    }
}
