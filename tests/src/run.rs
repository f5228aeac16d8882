//! Runs programs with a clean environment and a time limit.

use std::ffi::OsStr;
use std::fs::File;
use std::io::{self, Read as _, Seek as _, Write as _};
use std::os::unix::process::{CommandExt as _, ExitStatusExt as _};
use std::path::Path;
use std::process::{Child, Command, ExitStatus, Output, Stdio};
use std::thread;
use std::time::{Duration, Instant};

use crate::release::search_path;

/// The `PATH` of the installed programs. It includes `sbin`, where Pacemaker's tools are, which ordinary Debian users lack.
pub const SEARCH_PATH: &str = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

/// The default time limit for a program.
///
/// Time limits only stop hanging programs. They never measure speed, because machines may be busy, so each is at least
/// ten times what the slowest step needs.
pub const LIMIT: Duration = Duration::from_secs(600);

/// The exit code and output of a finished program.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RunOutput {
    /// The exit code, or 128 plus the signal number if a signal ended the program, as in a shell.
    pub code: i32,
    /// The complete stdout, with invalid UTF-8 replaced by U+FFFD.
    pub stdout: String,
    /// The complete stderr, with invalid UTF-8 replaced by U+FFFD.
    pub stderr: String,
}

impl From<Output> for RunOutput {
    /// Panics if a signal ended the program, or if its output is not UTF-8.
    fn from(output: Output) -> Self {
        Self {
            code: output.status.code().unwrap(),
            stdout: String::from_utf8(output.stdout).unwrap(),
            stderr: String::from_utf8(output.stderr).unwrap(),
        }
    }
}

/// The reason why a program did not run to completion.
#[derive(Debug, thiserror::Error)]
pub enum RunError {
    /// The program could not be started, or its input and output files could not be created or read.
    #[error("cannot run {program}: {source}")]
    Io {
        /// The name of the program.
        program: String,
        /// The underlying I/O error.
        source: io::Error,
    },
    /// The program exceeded its time limit, and was killed with all its children.
    #[error("{program} was not done after {limit:?}\n--- stdout\n{stdout}\n--- stderr\n{stderr}")]
    TimedOut {
        /// The name of the program.
        program: String,
        /// The time limit that was exceeded.
        limit: Duration,
        /// The stdout up to that point.
        stdout: String,
        /// The stderr up to that point.
        stderr: String,
    },
}

/// A builder for running a program.
///
/// The environment contains only `PATH` ([`search_path`]), `LC_ALL=C` and the variables set with [`env`](Self::env), so
/// that `CIB_file` or `CIB_shadow` in the developer's shell cannot redirect a test.
#[derive(Debug)]
pub struct Invocation {
    program: String,
    command: Command,
    stdin: Vec<u8>,
    limit: Duration,
}

/// Returns the words before a command that make it see itself as root, without any rights of root.
pub fn as_root() -> &'static [&'static str] {
    use std::os::unix::fs::MetadataExt as _;

    match std::fs::metadata("/proc/self") {
        Ok(process) if process.uid() != 0 => &["unshare", "--map-root-user"],
        _ => &[],
    }
}

impl Invocation {
    /// Creates an invocation with no arguments, empty stdin, and the time limit [`LIMIT`].
    pub fn new(program: impl AsRef<OsStr>) -> Self {
        let program = program.as_ref();
        let mut command = Command::new(program);
        command
            .env_clear()
            .env("PATH", search_path())
            .env("LC_ALL", "C")
            // Use a new process group, so that a timeout also kills the children.
            .process_group(0);
        Self {
            program: program.to_string_lossy().into_owned(),
            command,
            stdin: Vec::new(),
            limit: LIMIT,
        }
    }

    /// Adds one argument.
    #[must_use]
    pub fn arg(mut self, arg: impl AsRef<OsStr>) -> Self {
        self.command.arg(arg);
        self
    }

    /// Adds arguments.
    #[must_use]
    pub fn args(mut self, args: impl IntoIterator<Item = impl AsRef<OsStr>>) -> Self {
        self.command.args(args);
        self
    }

    /// Sets an environment variable.
    #[must_use]
    pub fn env(mut self, name: impl AsRef<OsStr>, value: impl AsRef<OsStr>) -> Self {
        self.command.env(name, value);
        self
    }

    /// Sets the working directory, which defaults to the caller's.
    #[must_use]
    pub fn current_dir(mut self, dir: impl AsRef<Path>) -> Self {
        self.command.current_dir(dir);
        self
    }

    /// Sets the program's stdin, which is empty by default.
    #[must_use]
    pub fn stdin(mut self, bytes: impl Into<Vec<u8>>) -> Self {
        self.stdin = bytes.into();
        self
    }

    /// Sets the time limit.
    #[must_use]
    pub fn limit(mut self, limit: Duration) -> Self {
        self.limit = limit;
        self
    }

    /// Runs the program and waits for it to exit.
    pub fn run(mut self) -> Result<RunOutput, RunError> {
        crate::skip::assert_required(&self.program);
        self.run_with_files().map_err(|source| RunError::Io {
            program: self.program.clone(),
            source,
        })?
    }

    /// Runs the program with files instead of pipes for all three streams, so that nothing blocks and no grandchild can
    /// keep a pipe open.
    fn run_with_files(&mut self) -> io::Result<Result<RunOutput, RunError>> {
        let mut stdout = tempfile::tempfile()?;
        let mut stderr = tempfile::tempfile()?;
        let mut child = self
            .command
            .stdin(stdin_from(&self.stdin)?)
            .stdout(stdout.try_clone()?)
            .stderr(stderr.try_clone()?)
            .spawn()?;
        let ended = wait(&mut child, self.limit)?;
        if ended.is_none() {
            kill_process_group(&mut child)?;
        }
        let (stdout, stderr) = (read_lossy(&mut stdout)?, read_lossy(&mut stderr)?);
        Ok(match ended {
            Some(status) => Ok(RunOutput {
                code: exit_code(status),
                stdout,
                stderr,
            }),
            None => Err(RunError::TimedOut {
                program: self.program.clone(),
                limit: self.limit,
                stdout,
                stderr,
            }),
        })
    }
}

/// Calls `probe` at least once, and repeatedly until it returns a value or the time is up.
pub(crate) fn poll<T, E>(
    limit: Duration,
    pause: Duration,
    mut probe: impl FnMut() -> Result<Option<T>, E>,
) -> Result<Option<T>, E> {
    let deadline = Instant::now() + limit;
    loop {
        let answer = probe()?;
        if answer.is_some() || Instant::now() >= deadline {
            return Ok(answer);
        }
        thread::sleep(pause);
    }
}

/// Waits for the child to exit. Returns `None` on timeout.
pub(crate) fn wait(child: &mut Child, limit: Duration) -> io::Result<Option<ExitStatus>> {
    poll(limit, Duration::from_millis(3), || child.try_wait())
}

/// Kills a child and the process group that it leads.
pub(crate) fn kill_process_group(child: &mut Child) -> io::Result<()> {
    // The standard library can signal only one process, but every shell's `kill` handles groups.
    Command::new("/bin/sh")
        .args(["-c", r#"kill -s KILL -- "-$1""#, "sh"])
        .arg(child.id().to_string())
        .stderr(Stdio::null())
        .status()?;
    child.kill()?;
    child.wait()?;
    Ok(())
}

fn stdin_from(bytes: &[u8]) -> io::Result<Stdio> {
    if bytes.is_empty() {
        return Ok(Stdio::null());
    }
    let mut file = tempfile::tempfile()?;
    file.write_all(bytes)?;
    file.rewind()?;
    Ok(file.into())
}

fn read_lossy(file: &mut File) -> io::Result<String> {
    let mut bytes = Vec::new();
    file.rewind()?;
    file.read_to_end(&mut bytes)?;
    Ok(String::from_utf8_lossy(&bytes).into_owned())
}

fn exit_code(status: ExitStatus) -> i32 {
    status
        .code()
        .or_else(|| status.signal().map(|signal| 128 + signal))
        .unwrap_or(-1)
}

#[cfg(test)]
mod tests {
    use std::time::Duration;
    use std::{fs, io};

    use super::{Invocation, LIMIT, RunError, poll};

    fn shell(script: &str) -> Invocation {
        Invocation::new("sh").args(["-c", script])
    }

    /// Returns whether the process with this PID, as printed by `echo`, is still running.
    fn is_running(pid: &str) -> bool {
        let stat = fs::read_to_string(format!("/proc/{}/stat", pid.trim()));
        stat.is_ok_and(|stat| !stat.contains(") Z "))
    }

    #[test]
    fn connects_stdio_and_returns_exit_code() {
        let ran = shell("cat; echo why >&2; exit 3")
            .stdin("in")
            .run()
            .unwrap();
        assert_eq!((ran.code, &*ran.stdout, &*ran.stderr), (3, "in", "why\n"));
    }

    #[test]
    fn environment_is_not_inherited() {
        let ran = shell("/usr/bin/env | sed 's/=.*//' | sort | tr '\\n' ' '")
            .env("CIB_file", "x")
            .run()
            .unwrap();
        assert_eq!(ran.stdout, "CIB_file LC_ALL PATH PWD ");
    }

    #[test]
    fn signal_gives_shell_style_exit_code() {
        assert_eq!(shell("kill -SEGV $$").run().unwrap().code, 139);
    }

    #[test]
    fn timeout_kills_program_and_children() {
        let error = shell("sleep 10000 & echo $!; wait")
            .limit(Duration::from_secs(2))
            .run()
            .unwrap_err();
        let RunError::TimedOut { stdout, .. } = error else {
            panic!("{error}");
        };
        let ended = || io::Result::Ok((!is_running(&stdout)).then_some(()));
        let ended = poll(LIMIT, Duration::from_millis(10), ended);
        assert_eq!(ended.unwrap(), Some(()));
    }

    #[test]
    fn orphaned_child_does_not_block() {
        let child = shell("sleep 10000 & echo $!").run().unwrap().stdout;
        assert!(is_running(&child));
        shell(&format!("kill {child}")).run().unwrap();
    }

    #[test]
    fn missing_program_is_an_error() {
        assert!(matches!(
            Invocation::new("./no-such-program").run(),
            Err(RunError::Io { .. })
        ));
    }
}
