//! Follows a pipe from process to process, in Linux's `/proc`.

use std::os::unix::fs::PermissionsExt as _;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};
use std::{fs, io, thread};

/// The longest wait for the readers of a pipe to start.
const START_TIMEOUT: Duration = Duration::from_secs(2);
const POLL_INTERVAL: Duration = Duration::from_millis(2);

#[derive(Clone)]
pub(super) struct Process {
    /// Its folder in `/proc`.
    pub(super) folder: PathBuf,
    pub(super) name: String,
    /// Whether this user may not see the files that it has open.
    pub(super) is_hidden: bool,
    pub(super) id: i32,
    parent: i32,
    /// The process group. All commands of a pipeline have the same one.
    group: i32,
    /// Whether it runs or waits for the disk.
    is_busy: bool,
    /// The pipes that it reads.
    inputs: Vec<PathBuf>,
    /// The pipes that it writes.
    outputs: Vec<PathBuf>,
}

/// Returns the processes that the content of a pipe can reach, once they are all idle. Until then, a shell or a wrapper such
/// as `env` may still start another program.
pub(super) fn downstream(pipe: &Path) -> Vec<Process> {
    let deadline = Instant::now() + START_TIMEOUT;
    let mut was_idle = false;
    loop {
        let (readers, is_idle) = search(pipe);
        // One search can miss a process that starts during it.
        if (was_idle && is_idle) || Instant::now() > deadline {
            return readers;
        }
        if !is_idle {
            thread::sleep(POLL_INTERVAL);
        }
        was_idle = is_idle;
    }
}

/// Returns the processes that a pipe reaches now, and whether all its readers are idle.
fn search(pipe: &Path) -> (Vec<Process>, bool) {
    let entries = fs::read_dir("/proc").into_iter().flatten().flatten();
    let all: Vec<_> = entries.filter_map(|it| Process::read(it.path())).collect();
    let with_id = |id| all.iter().find(|process| process.id == id);
    let Some(own) = Process::read("/proc/self".into()) else {
        return (Vec::new(), true);
    };
    let callers = std::iter::successors(Some(&own), |process| with_id(process.parent));
    let callers: Vec<_> = callers.take(all.len()).map(|it| it.id).collect();

    let mut readers = Vec::new();
    let mut is_idle = true;
    let mut pipes = vec![pipe];
    let mut next = 0;
    while let Some(&pipe) = pipes.get(next) {
        next += 1;
        for reader in all
            .iter()
            .filter(|it| it.inputs.iter().any(|it| it == pipe))
        {
            is_idle &= !reader.is_busy || reader.id == own.id;
            // A caller has captured the output, as in `xml=$(cib-gen ...)`. But in `cibadmin -p < <(cib-gen ...)`, the
            // shell has become the program that loads it.
            if callers.contains(&reader.id) && !reader.is_given(pipe) {
                continue;
            }
            // `tee >(cibadmin ...)` has several outputs. One that we share, such as stderr, is no part of the pipeline.
            for output in &reader.outputs {
                if !own.outputs.contains(output) && !pipes.contains(&&**output) {
                    pipes.push(output);
                }
            }
            readers.push(reader.clone());
        }
    }

    // In `cib-gen | sudo cibadmin`, only the command line and the process group of the reader are visible.
    let hidden = all.iter().filter(|process| {
        let may_read = process.id == own.parent || !callers.contains(&process.id);
        process.is_hidden && process.group == own.group && may_read
    });
    readers.extend(hidden.cloned());
    (readers, is_idle)
}

impl Process {
    fn read(folder: PathBuf) -> Option<Self> {
        // The id, name, state, parent and group come first: `4712 (cibadmin) S 4710 4711 ...`.
        let stat = fs::read_to_string(folder.join("stat")).ok()?;
        let (id, rest) = stat.split_once(" (")?;
        let (name, fields) = rest.rsplit_once(") ")?;
        let mut fields = fields.split(' ');
        let files = fs::read_dir(folder.join("fd"));
        let mut process = Self {
            folder,
            is_hidden: files
                .as_ref()
                .is_err_and(|error| error.kind() == io::ErrorKind::PermissionDenied),
            name: name.to_owned(),
            id: id.parse().ok()?,
            is_busy: matches!(fields.next()?, "R" | "D"),
            parent: fields.next()?.parse().ok()?,
            group: fields.next()?.parse().ok()?,
            inputs: Vec::new(),
            outputs: Vec::new(),
        };
        for file in files.into_iter().flatten().flatten() {
            match fs::read_link(file.path()) {
                Ok(target) if target.to_string_lossy().starts_with("pipe:") => {
                    // The link is readable if the file is open for reading.
                    let mode = file.metadata().map_or(0, |link| link.permissions().mode());
                    if mode & 0o400 == 0 {
                        process.outputs.push(target);
                    } else {
                        process.inputs.push(target);
                    }
                }
                Err(error) if error.kind() == io::ErrorKind::PermissionDenied => {
                    process.is_hidden = true;
                }
                _ => {}
            }
        }
        Some(process)
    }

    /// Returns whether a pipe is its standard input, or one of its arguments, such as `/dev/fd/63`.
    fn is_given(&self, pipe: &Path) -> bool {
        let words = self.words();
        let mut numbers = words
            .iter()
            .filter_map(|word| Some(word.rsplit_once("/dev/fd/")?.1));
        let is_pipe =
            |number| fs::read_link(self.folder.join("fd").join(number)).is_ok_and(|it| it == pipe);
        is_pipe("0") || numbers.any(is_pipe)
    }

    /// Returns its command line, split at spaces too.
    pub(super) fn words(&self) -> Vec<String> {
        let bytes = fs::read(self.folder.join("cmdline")).unwrap_or_default();
        let text = String::from_utf8_lossy(&bytes);
        let words = text.split(['\0', ' ']).filter(|word| !word.is_empty());
        words.map(str::to_owned).collect()
    }
}
