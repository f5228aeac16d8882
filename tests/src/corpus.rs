//! An optional corpus of real CIBs.
//!
//! Pacemaker's regression suite has hundreds. They are under the GPL, so they are not part of this repository. Set
//! [`LOCATION`] to a folder with those that `tests/corpus.txt` lists.

use std::ffi::OsStr;
use std::path::{Path, PathBuf};
use std::{env, fs, io};

use crate::skip;

/// The environment variable that names the folder of CIBs.
pub const LOCATION: &str = "CIB_CORPUS";

/// One CIB of the corpus.
#[derive(Debug, Clone)]
pub struct CorpusFile {
    /// The path of the file.
    pub path: PathBuf,
    /// The content of the file.
    pub bytes: Vec<u8>,
}

impl CorpusFile {
    /// Returns the name of the file, without its folder and extension.
    pub fn name(&self) -> String {
        self.path
            .file_stem()
            .unwrap_or_default()
            .to_string_lossy()
            .into_owned()
    }
}

/// Returns all CIBs of the corpus, sorted by path. Without [`LOCATION`], reports `what` as not checked and returns `None`.
///
/// A folder that is unreadable or has no CIB is an error: a test over no files would always pass.
pub fn files(what: &str) -> io::Result<Option<Vec<CorpusFile>>> {
    let Some(folder) = env::var_os(LOCATION).filter(|folder| !folder.is_empty()) else {
        skip::announce(what, &format!("a folder of CIBs, named by {LOCATION}"));
        return Ok(None);
    };
    let files = files_in(Path::new(&folder))?;
    if files.is_empty() {
        return Err(io::Error::other(format!(
            "{LOCATION} names a folder without XML files"
        )));
    }
    Ok(Some(files))
}

fn files_in(folder: &Path) -> io::Result<Vec<CorpusFile>> {
    let mut paths = fs::read_dir(folder)?
        .map(|entry| entry.map(|entry| entry.path()))
        .collect::<io::Result<Vec<PathBuf>>>()?;
    paths.retain(|path| path.extension() == Some(OsStr::new("xml")));
    paths.sort();
    paths
        .into_iter()
        .map(|path| fs::read(&path).map(|bytes| CorpusFile { path, bytes }))
        .collect()
}

#[cfg(test)]
mod tests {
    use std::fs;

    use super::files_in;

    #[test]
    fn lists_xml_files_in_sorted_order() {
        let folder = tempfile::tempdir().unwrap();
        for name in ["b.xml", "a.xml", "README"] {
            fs::write(folder.path().join(name), name).unwrap();
        }
        let files = files_in(folder.path()).unwrap();
        let names: Vec<_> = files.iter().map(|file| &*file.bytes).collect();
        assert_eq!(names, [b"a.xml", b"b.xml"]);
    }
}
