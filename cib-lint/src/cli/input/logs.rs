//! Finds the logs among files, in folders and archives, and on this machine.

use std::fs::File;
use std::io;
use std::path::{Path, PathBuf};

use ignore::WalkBuilder;

use crate::input::archive::{ArchiveKind, Budget, scan_archive, scan_log};
use crate::names;
use crate::status::logs::LogScanner;
use crate::system::privacy;

/// The depth of `sos_commands/pacemaker/crm_report/NODE/pacemaker.log` in a folder of several reports.
const MAX_DEPTH: usize = 7;

/// Returns whether a file that the user has named is only a log. `ha.txt` also has the configuration.
pub(in crate::cli) fn is_log_file(path: &Path) -> bool {
    let is_named_so = names::is_log(path) || path.extension().is_some_and(|it| it == "log");
    is_named_so && path.is_file() && !path.ends_with("ha.txt")
}

/// Returns the logs of this machine.
pub(in crate::cli) fn local() -> Vec<PathBuf> {
    let folders = [
        "/var/log",
        "/var/log/pacemaker",
        "/var/log/cluster",
        "/var/log/corosync",
    ];
    folders
        .iter()
        .flat_map(|folder| files_in(Path::new(folder), 1))
        .filter(|path| names::is_log(path))
        .collect()
}

pub(in crate::cli) fn read(paths: &[PathBuf], limit_gib: u64, scanner: &mut LogScanner) {
    for path in paths {
        let files = if path.is_file() {
            vec![path.clone()]
        } else {
            files_in(path, MAX_DEPTH)
        };
        for file in files
            .iter()
            .filter(|file| *file == path || names::is_log(file) || names::is_archive(file))
        {
            if let Err(error) = read_file(file, Budget::from_gib(limit_gib).unpacked(), scanner) {
                scanner.add_unreadable(&file.to_string_lossy(), &error);
            }
        }
    }
}

fn read_file(path: &Path, limit: u64, scanner: &mut LogScanner) -> io::Result<()> {
    privacy::record_file(path);
    if names::is_log(path) || is_log_file(path) {
        scan_log(&path.to_string_lossy(), File::open(path)?, limit, scanner)
    } else if ArchiveKind::detect(File::open(path)?) == Some(ArchiveKind::Packed) {
        scan_archive(File::open(path)?, limit, scanner)
    } else {
        Ok(())
    }
}

/// Returns the regular files. A link could lead out of an archive.
fn files_in(folder: &Path, depth: usize) -> Vec<PathBuf> {
    let walk = WalkBuilder::new(folder)
        .standard_filters(false)
        .max_depth(Some(depth))
        .sort_by_file_name(Ord::cmp)
        .build();
    walk.flatten()
        .filter(|entry| entry.file_type().is_some_and(|it| it.is_file()))
        .map(ignore::DirEntry::into_path)
        .collect()
}
