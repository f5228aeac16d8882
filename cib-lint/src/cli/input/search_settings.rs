//! The settings that decide which files are read: `exclude` and `whole-cluster`.

use std::cell::RefCell;
use std::path::{Path, PathBuf};

use foldhash::HashMap;
use ignore::gitignore::{Gitignore, GitignoreBuilder};

use crate::cli::args::LintArgs;
use crate::cli::settings;
use crate::settings::Settings;
use crate::system::git::Checkout;

pub(in crate::cli) struct SearchSettings<'a> {
    pub(super) args: &'a LintArgs,
    /// Set if the files are a copy from git.
    checkout: Option<&'a Checkout>,
    /// The patterns of each settings file.
    known: RefCell<HashMap<PathBuf, Gitignore>>,
}

impl<'a> SearchSettings<'a> {
    pub(in crate::cli) fn new(args: &'a LintArgs, checkout: Option<&'a Checkout>) -> Self {
        Self {
            args,
            checkout,
            known: RefCell::default(),
        }
    }

    /// Returns whether the crm files beside this one are one whole cluster. For a copy from git, today's settings decide.
    pub(in crate::cli) fn is_whole_cluster(&self, file: &Path) -> bool {
        let original = self
            .checkout
            .and_then(|checkout| checkout.in_working_tree(file.parent()?));
        let place = original.filter(|folder| folder.is_dir());
        settings::find(&self.args.settings, place.as_deref().unwrap_or(file))
            .and_then(|path| Settings::read_cached(&path, &self.args.settings.cache).ok())
            .is_some_and(|settings| settings.config.has_whole_crm_files)
    }

    /// Returns whether a pattern matches a path, or one of its folders below `top`, which the user has named.
    pub(super) fn excludes(&self, top: &Path, path: &Path) -> bool {
        let file = if self.args.exclude.is_empty() {
            settings::find(&self.args.settings, path)
        } else {
            Some(PathBuf::new())
        };
        let Some(file) = file else { return false };
        let mut known = self.known.borrow_mut();
        let patterns = known
            .entry(file)
            .or_insert_with_key(|file| self.compile(file).unwrap_or_else(Gitignore::empty));
        let (Ok(whole), Ok(inner)) = (
            Path::new(".").join(top).canonicalize(),
            path.strip_prefix(top),
        ) else {
            return false;
        };

        inner
            .ancestors()
            .filter(|part| part.file_name().is_some())
            .map(|part| whole.join(part))
            .any(|part| patterns.matched(&part, part.is_dir()).is_ignore())
    }

    /// An invalid settings file excludes nothing. It is reported when its clusters are checked.
    fn compile(&self, file: &Path) -> Option<Gitignore> {
        let (folder, lines) = if self.args.exclude.is_empty() {
            let exclusions = Settings::read_cached(file, &self.args.settings.cache)
                .ok()?
                .exclude;
            (exclusions.folder, exclusions.patterns)
        } else {
            (PathBuf::new(), self.args.exclude.clone())
        };
        let mut builder = GitignoreBuilder::new(Path::new(".").join(folder).canonicalize().ok()?);
        for line in lines {
            builder.add_line(None, line.trim_start_matches("./")).ok()?;
        }
        builder.build().ok()
    }
}
