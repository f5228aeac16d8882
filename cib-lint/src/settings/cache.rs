//! Keeps the parsed settings files of a run. Hundreds of clusters can extend the same one.

use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, PoisonError};

use foldhash::HashMap;

use super::error::SettingsError;

/// The result of reading each file. Clones share it.
#[derive(Debug)]
pub(super) struct FileCache<T>(Arc<Mutex<HashMap<PathBuf, Arc<T>>>>);

impl<T> FileCache<T> {
    /// Returns the stored result for a path, or else calls `read`. An error is not stored, because it ends the run.
    pub(super) fn get_or_read(
        &self,
        path: &Path,
        read: impl FnOnce() -> Result<T, SettingsError>,
    ) -> Result<Arc<T>, SettingsError> {
        let mut known = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(found) = known.get(path) {
            return Ok(Arc::clone(found));
        }
        let new = Arc::new(read()?);
        known.insert(path.to_owned(), Arc::clone(&new));
        Ok(new)
    }
}

impl<T> Default for FileCache<T> {
    fn default() -> Self {
        Self(Arc::default())
    }
}

impl<T> Clone for FileCache<T> {
    fn clone(&self) -> Self {
        Self(Arc::clone(&self.0))
    }
}
