//! Reads a settings file, and follows `extend` to the files that it inherits from.

use std::fs;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use cib_model::SourceFile;
use cib_model::input::SourceError;
use toml::{Spanned, Value};

use super::cache::FileCache;
use super::error::{SettingsError, invalid_setting, toml_error};
use super::keys::{Keys, Text};
use crate::text::sanitize::plain;

/// One settings file, whose values are not validated yet.
#[derive(Debug)]
pub(super) struct SettingsFile {
    pub(super) path: PathBuf,
    pub(super) source: SourceFile,
    pub(super) keys: Keys,
}

/// A settings file that applies, with what it says about the files above it.
#[derive(Debug)]
#[cfg_attr(
    not(feature = "cli"),
    expect(dead_code, reason = "only the command searches folders")
)]
pub(crate) struct ChainedFile {
    pub(crate) path: PathBuf,
    /// Whether `extend` names a file. `None` if it is missing.
    pub(crate) extends: Option<bool>,
    /// The files that `skip` names.
    pub(crate) skipped: Vec<PathBuf>,
}

impl SettingsFile {
    pub(super) fn read(path: &Path) -> Result<Self, SettingsError> {
        Self::parse(path, read_source(path)?)
    }

    fn parse(path: &Path, source: SourceFile) -> Result<Self, SettingsError> {
        Ok(Self {
            path: path.to_owned(),
            keys: toml::from_str(source.text()).map_err(|error| toml_error(&source, &error))?,
            source,
        })
    }

    /// Returns the folder that the paths in this file are relative to.
    pub(super) fn folder(&self) -> &Path {
        self.path.parent().unwrap_or(Path::new(""))
    }

    pub(super) fn as_chained(&self) -> ChainedFile {
        ChainedFile {
            path: self.path.clone(),
            extends: self
                .keys
                .extend
                .as_ref()
                .map(|extend| extend.get_ref().is_str()),
            skipped: self
                .keys
                .skip
                .iter()
                .map(|path| self.folder().join(path))
                .collect(),
        }
    }

    /// Reads the files that this one extends, the nearest first.
    pub(super) fn bases(&self, cache: &FileCache<Self>) -> Result<Vec<Arc<Self>>, SettingsError> {
        let mut bases: Vec<Arc<Self>> = Vec::new();
        loop {
            let file = bases.last().map_or(self, AsRef::as_ref);
            let Some(extend) = &file.keys.extend else {
                return Ok(bases);
            };
            let path = match extend.get_ref() {
                Value::Boolean(false) => return Ok(bases),
                Value::String(path) => shortest_path(&file.folder().join(path)),
                _ => {
                    let message = "write the path of a settings file, such as `extend = \"../cib-lint.toml\"`, or `false`";
                    return Err(file.invalid(extend, message));
                }
            };

            if let Some(known) = bases
                .iter()
                .map(AsRef::as_ref)
                .chain([self])
                .find(|known| is_same_file(&known.path, &path))
            {
                let [own, known] = [file, known].map(|file| file.source.name());
                let message = if own == known {
                    format!("`{own}` cannot extend itself")
                } else {
                    format!("`{own}` cannot extend `{known}`, which already extends it")
                };
                return Err(file.invalid(extend, &message));
            }

            let base = cache.get_or_read(&path, || {
                let source = read_source(&path).map_err(|error| file.invalid(extend, &error.0))?;
                Self::parse(&path, source)
            })?;
            bases.push(base);
        }
    }

    /// Replaces a setting if this file has its key.
    pub(super) fn replace<T>(
        &self,
        setting: &mut Option<T>,
        text: Option<&Text>,
        read: fn(&str) -> Result<T, String>,
    ) -> Result<(), SettingsError> {
        if let Some(text) = text {
            *setting = Some(self.value(text, read)?);
        }
        Ok(())
    }

    pub(super) fn list<T>(
        &self,
        texts: &[Text],
        read: impl Fn(&str) -> Result<T, String>,
    ) -> Result<Vec<T>, SettingsError> {
        texts.iter().map(|text| self.value(text, &read)).collect()
    }

    /// Parses a setting with `read`, and adds its location to any error.
    pub(super) fn value<T>(
        &self,
        text: &Text,
        read: impl FnOnce(&str) -> Result<T, String>,
    ) -> Result<T, SettingsError> {
        read(text.get_ref()).map_err(|message| self.invalid(text, &message))
    }

    /// Returns an error that points at a value of this file.
    pub(super) fn invalid<T>(&self, value: &Spanned<T>, message: &str) -> SettingsError {
        invalid_setting(&self.source, &value.span(), message)
    }
}

pub(super) fn read_source(path: &Path) -> Result<SourceFile, SettingsError> {
    let name = path.display().to_string();
    let shown = || plain(&name).into_owned();
    if !path.exists()
        && let Ok(target) = path.read_link()
    {
        let target = target.to_string_lossy();
        return Err(SettingsError(format!(
            "cannot read {}: it is a link to {}, which does not exist",
            shown(),
            plain(&target)
        )));
    }
    let bytes = fs::File::open(path).and_then(cib_model::input::read_limited);
    let bytes =
        bytes.map_err(|reason| SettingsError(format!("cannot read {}: {reason}", shown())))?;
    match SourceFile::from_bytes(&*name, bytes) {
        Err(SourceError::Empty) => Ok(SourceFile::new(name, "")),
        source => source.map_err(|reason| SettingsError(format!("{} {reason}", shown()))),
    }
}

/// Returns whether two paths lead to one existing file.
pub(crate) fn is_same_file(one: &Path, other: &Path) -> bool {
    match (one.canonicalize(), other.canonicalize()) {
        (Ok(one), Ok(other)) => one == other,
        _ => false,
    }
}

/// Returns the path of a file without `..`, and relative to the working directory if it is in or below that.
pub(crate) fn shortest_path(file: &Path) -> PathBuf {
    let file_in_cwd = Path::new(".").join(file);
    let folder = file_in_cwd
        .parent()
        .and_then(|folder| folder.canonicalize().ok());
    let (Some(folder), Some(name)) = (folder, file.file_name()) else {
        return file.to_owned();
    };

    let here = std::env::current_dir().unwrap_or_default();
    folder.strip_prefix(here).unwrap_or(&folder).join(name)
}
