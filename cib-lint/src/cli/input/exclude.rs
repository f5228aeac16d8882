//! `--exclude` and the setting `exclude`: the files that the search of a folder leaves out.

use std::cell::RefCell;
use std::collections::HashMap;
use std::path::{Path, PathBuf};

use ignore::gitignore::{Gitignore, GitignoreBuilder};

use crate::cli::args::LintArgs;
use crate::cli::settings;
use crate::settings::Settings;

pub(super) struct Exclusions<'a> {
    args: &'a LintArgs,
    /// The patterns of each settings file.
    known: RefCell<HashMap<PathBuf, Gitignore>>,
}

impl<'a> Exclusions<'a> {
    pub(super) fn new(args: &'a LintArgs) -> Self {
        Self {
            args,
            known: RefCell::default(),
        }
    }

    /// Returns whether a pattern matches a path, or one of its folders below `top`, which the user has named.
    pub(super) fn cover(&self, top: &Path, path: &Path) -> bool {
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
        let lines = if self.args.exclude.is_empty() {
            Settings::read(file).ok()?.exclude
        } else {
            self.args.exclude.clone()
        };
        let mut builder = GitignoreBuilder::new(
            Path::new(".")
                .join(file.parent().unwrap_or(file))
                .canonicalize()
                .ok()?,
        );
        for line in lines {
            builder.add_line(None, line.trim_start_matches("./")).ok()?;
        }
        builder.build().ok()
    }
}
