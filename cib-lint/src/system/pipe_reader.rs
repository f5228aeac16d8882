//! Finds the `cibadmin` that reads the standard output of this process, and queries the CIB that it is about to change.
//!
//! This relies on Linux's `/proc`, where only root sees the pipes of other users.

use std::ffi::OsStr;
use std::os::unix::ffi::OsStrExt as _;
use std::os::unix::fs::PermissionsExt as _;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};
use std::{fs, thread};

use super::cibadmin::{self, LiveError};
use super::process;

/// The longest wait for the readers of the pipe to start.
const START_TIMEOUT: Duration = Duration::from_secs(2);
const POLL_INTERVAL: Duration = Duration::from_millis(2);

/// Returns the name of the pipe that stdout is. Linux gives both ends the same one, such as `pipe:[4711]`.
pub fn stdout_pipe() -> Option<PathBuf> {
    let name = fs::read_link("/proc/self/fd/1").ok()?;
    name.to_string_lossy().starts_with("pipe:").then_some(name)
}

/// Returns what `cibadmin --query` prints for the `cibadmin` that reads stdout, which can have its own `CIB_file`. `None`
/// if there is no such process.
pub fn query_cibadmin() -> Option<Result<Vec<u8>, LiveError>> {
    let pipe = stdout_pipe()?;
    wait_for_readers(&pipe);
    let reader = processes().find(|it| it.name == "cibadmin" && it.reads(&pipe))?;
    Some(reader.query())
}

/// Waits until each reader of the pipe is idle. Until then, a shell or a wrapper such as `env` may still start `cibadmin`.
fn wait_for_readers(pipe: &Path) {
    let is_starting = || processes().any(|it| it.is_busy && it.reads(pipe));
    let deadline = Instant::now() + START_TIMEOUT;
    // One search can miss a process that starts during it.
    while (is_starting() || is_starting()) && Instant::now() < deadline {
        thread::sleep(POLL_INTERVAL);
    }
}

struct Process {
    /// Its folder in `/proc`.
    folder: PathBuf,
    name: String,
    /// Whether it runs or waits for the disk.
    is_busy: bool,
}

fn processes() -> impl Iterator<Item = Process> {
    let entries = fs::read_dir("/proc").into_iter().flatten().flatten();
    entries.filter_map(|entry| {
        // `4711 (cibadmin) S 4710 ...`
        let stat = fs::read_to_string(entry.path().join("stat")).ok()?;
        let (name, state) = stat.split_once('(')?.1.rsplit_once(") ")?;
        Some(Process {
            folder: entry.path(),
            name: name.to_owned(),
            is_busy: state.starts_with(['R', 'D']),
        })
    })
}

impl Process {
    fn reads(&self, pipe: &Path) -> bool {
        let files = fs::read_dir(self.folder.join("fd")).into_iter().flatten();
        files.flatten().any(|file| {
            // The link is readable if the file is open for reading.
            fs::read_link(file.path()).is_ok_and(|target| target == pipe)
                && file
                    .metadata()
                    .is_ok_and(|link| link.permissions().mode() & 0o400 != 0)
        })
    }

    /// Runs `cibadmin --query` with the environment of this process, and in its folder.
    fn query(&self) -> Result<Vec<u8>, LiveError> {
        let environment = fs::read(self.folder.join("environ")).map_err(LiveError::NotRun)?;
        let variables: Vec<_> = environment
            .split(|byte| *byte == 0)
            .filter_map(|pair| {
                let (name, value) = pair.split_at(pair.iter().position(|byte| *byte == b'=')?);
                Some((OsStr::from_bytes(name), OsStr::from_bytes(&value[1..])))
            })
            .collect();
        cibadmin::query_with(|arguments, timeout| {
            let folder = self.folder.join("cwd");
            process::run_in_environment("cibadmin", arguments, &variables, &folder, timeout)
        })
    }
}
