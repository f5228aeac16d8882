//! Finds the `cibadmin` that reads the standard output of this process, and queries the CIB that it is about to change.
//!
//! This relies on Linux's `/proc`, where only root sees the pipes of other users.

use std::ffi::OsStr;
use std::os::unix::ffi::OsStrExt as _;
use std::os::unix::fs::PermissionsExt as _;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};
use std::{fs, io, thread};

use super::cibadmin::TIMEOUT;
use super::process;

const PROGRAM: &str = "cibadmin";

/// The longest wait for the readers of the pipe to start.
const START_TIMEOUT: Duration = Duration::from_secs(2);
const POLL_INTERVAL: Duration = Duration::from_millis(2);

/// Returns the name of the pipe that stdout is. Linux gives both ends the same one, such as `pipe:[4711]`.
pub fn stdout_pipe() -> Option<PathBuf> {
    let name = fs::read_link("/proc/self/fd/1").ok()?;
    name.to_string_lossy().starts_with("pipe:").then_some(name)
}

/// The `cibadmin` that reads stdout.
pub struct Cibadmin {
    arguments: Vec<String>,
    /// Its folder in `/proc`. `None` if it belongs to another user.
    folder: Option<PathBuf>,
}

impl Cibadmin {
    /// Returns `None` if stdout goes elsewhere.
    pub fn find() -> Option<Self> {
        let pipe = stdout_pipe()?;
        wait_for_readers(&pipe);
        if let Some(reader) = processes().find(|it| it.name == PROGRAM && it.reads(&pipe)) {
            return Some(Self {
                arguments: reader.arguments(),
                folder: Some(reader.folder),
            });
        }

        // In `cib-gen | sudo cibadmin`, only the command line and the process group of the reader are visible.
        let own_group = Process::read("/proc/self".into())?.group;
        let hidden = processes().filter(|it| it.group == own_group && it.is_hidden());
        let mut command_lines = hidden.map(|process| process.arguments());
        let arguments = command_lines
            .find(|words| words.iter().any(|word| Path::new(word).ends_with(PROGRAM)))?;
        Some(Self {
            arguments,
            folder: None,
        })
    }

    /// Returns whether it runs with `--replace`, and not with an option that merges, such as `--modify`.
    pub fn replaces(&self) -> bool {
        self.arguments.iter().any(|word| {
            // Short options can be joined, as in `-Rp`.
            let is_short = word.starts_with('-') && !word.starts_with("--");
            word == "--replace" || (is_short && word.contains('R'))
        })
    }

    /// Returns whether it replaces the status section too, which `--scope configuration` prevents.
    pub fn replaces_status(&self) -> bool {
        let mut words = self.arguments.iter();
        self.replaces() && !words.any(|word| word.ends_with("configuration"))
    }

    /// Returns the CIB that it will change, which its own `CIB_file` can select. `None` if that cannot be read.
    pub fn query(&self) -> Option<Vec<u8>> {
        let folder = self.folder.as_ref()?;
        let environment = fs::read(folder.join("environ")).ok()?;
        let variables: Vec<_> = environment
            .split(|byte| *byte == 0)
            .filter_map(|pair| {
                let (name, value) = pair.split_at(pair.iter().position(|byte| *byte == b'=')?);
                Some((OsStr::from_bytes(name), OsStr::from_bytes(&value[1..])))
            })
            .collect();
        let working_folder = folder.join("cwd");
        let answer = process::run_in_environment(
            PROGRAM,
            &["--query"],
            &variables,
            &working_folder,
            TIMEOUT,
        );
        let answer = answer.ok()??;
        answer.status.success().then_some(answer.stdout)
    }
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
    /// The process group. All commands of a pipeline have the same one.
    group: u32,
}

fn processes() -> impl Iterator<Item = Process> {
    let entries = fs::read_dir("/proc").into_iter().flatten().flatten();
    entries.filter_map(|entry| Process::read(entry.path()))
}

impl Process {
    fn read(folder: PathBuf) -> Option<Self> {
        // The id, name, state, parent and group come first: `4712 (cibadmin) S 4710 4711 ...`.
        let stat = fs::read_to_string(folder.join("stat")).ok()?;
        let (name, fields) = stat.split_once('(')?.1.rsplit_once(") ")?;
        Some(Self {
            folder,
            name: name.to_owned(),
            is_busy: fields.starts_with(['R', 'D']),
            group: fields.split(' ').nth(2)?.parse().ok()?,
        })
    }

    fn arguments(&self) -> Vec<String> {
        let bytes = fs::read(self.folder.join("cmdline")).unwrap_or_default();
        let text = String::from_utf8_lossy(&bytes);
        text.split_terminator('\0').map(str::to_owned).collect()
    }

    /// Returns whether this user may not see the files that the process has open.
    fn is_hidden(&self) -> bool {
        let input = fs::read_link(self.folder.join("fd/0"));
        input.is_err_and(|error| error.kind() == io::ErrorKind::PermissionDenied)
    }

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
}
