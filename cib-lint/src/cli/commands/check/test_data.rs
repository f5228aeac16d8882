//! Suggests `exclude` if most findings of a folder come from test data, whose mistakes are often deliberate.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use crate::report::Report;

/// The usual names of folders with test data.
const FOLDERS: [&str; 12] = [
    "cts",
    "fixtures",
    "molecule",
    "spec",
    "test",
    "test-data",
    "test_data",
    "testcases",
    "testdata",
    "tests",
    "testsuite",
    "unittests",
];

/// Returns the hint for a run on these paths.
pub(super) fn hint(report: &Report, paths: &[PathBuf]) -> Option<String> {
    let searched: Vec<_> = paths.iter().filter(|path| path.is_dir()).collect();
    let mut folders = BTreeSet::new();
    let mut in_tests = 0;
    for file in report.files.iter().filter(|file| file.has_findings()) {
        if let Some(folder) = searched
            .iter()
            .find_map(|top| test_folder(Path::new(&file.name), top))
        {
            folders.insert(folder);
            in_tests += file.findings().count();
        }
    }

    let total = report.findings().count();
    if in_tests * 2 <= total {
        return None;
    }

    let patterns = Vec::from_iter(folders).join(",");
    Some(format!(
        "most findings ({in_tests} of {total}) seem to be in test data; to skip it, add `--exclude {patterns}`, or set `exclude` in cib-lint.toml"
    ))
}

/// Returns the outermost test folder of a file below `top`. In `cib-lint tests`, the user has asked for that one.
fn test_folder(file: &Path, top: &Path) -> Option<&'static str> {
    let [file, top] = [file, top].map(|path| path.strip_prefix(".").unwrap_or(path));
    let mut names = file.strip_prefix(top).ok()?.parent()?.iter();
    names.find_map(|name| FOLDERS.into_iter().find(|folder| name == *folder))
}
