//! The fuzzing invariant for archives, which only the command reads.

use std::ffi::OsString;
use std::fs;
use std::path::Path;

use cib_lint::cli;

use crate::promises::FILE_SEPARATOR;

/// Asserts that reading an archive gives the same report every time.
///
/// The data is either an archive, or its members as texts that each start with a line with their path. The second form
/// exists because a fuzzer cannot guess checksums.
pub fn assert_archive_report_is_deterministic(data: &[u8]) {
    let packed = packed(data);
    let archive = packed.as_deref().unwrap_or(data);
    assert_eq!(report(archive), report(archive));
}

/// Packs texts that each start with a path line into a tar archive. Returns `None` if the data is not in that form.
pub fn packed(data: &[u8]) -> Option<Vec<u8>> {
    if !data.contains(&FILE_SEPARATOR) {
        return None;
    }
    let mut archive = tar::Builder::new(Vec::new());
    for file in data.split(|byte| *byte == FILE_SEPARATOR) {
        let end = file.iter().position(|byte| *byte == b'\n')?;
        let (path, text) = file.split_at(end);
        let mut header = tar::Header::new_gnu();
        header.set_size(text.len() as u64 - 1);
        let path = str::from_utf8(path).ok()?;
        // The `tar` crate rejects paths that lead out of the archive.
        let _ = archive.append_data(&mut header, path, &text[1..]);
    }
    archive.into_inner().ok()
}

/// Returns the command's JSON report for an archive, if it writes one.
fn report(archive: &[u8]) -> Option<String> {
    let folder = tempfile::tempdir().expect("a folder for an archive");
    let [archive_file, report] = ["archive", "report"].map(|name| folder.path().join(name));
    fs::write(&archive_file, archive).expect("an archive in a folder");
    let output = format!("json:{}", report.display());
    let arguments = ["cib-lint", "--no-config", "--output", &output].map(OsString::from);
    cli::run(arguments.into_iter().chain([archive_file.into_os_string()]));
    Some(strip_folder(
        &fs::read_to_string(report).ok()?,
        folder.path(),
    ))
}

/// Removes the temporary folder's path, so that reports from different runs are comparable.
fn strip_folder(text: &str, folder: &Path) -> String {
    text.replace(&*folder.to_string_lossy(), "")
}
