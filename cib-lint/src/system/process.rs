//! Runs other programs without a terminal and with a timeout, and kills them together with their children.

use std::collections::BTreeSet;
use std::ffi::OsStr;
use std::io::{self, Read, Write};
use std::path::Path;
use std::process::{Command, ExitStatus, Stdio};
use std::sync::mpsc::{self, Receiver};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};
use std::{fs, thread};

use nix::sys::signal::{Signal, kill};
use nix::unistd::Pid;
use process_wrap::std::{ChildWrapper, CommandWrap, ProcessSession, ResetSigmask};

/// The time to wait for remaining output after a program has exited.
const DRAIN_TIMEOUT: Duration = Duration::from_secs(5);
/// The maximum number of bytes read from a pipe, far more than any valid output. After that, the program's next write
/// fails.
const MAX_OUTPUT_BYTES: u64 = 128 << 20;
/// The fallback directory for cluster tools: not every user has `sbin` in `PATH`.
const FALLBACK_DIR: &str = "/usr/sbin";

/// The exit status and output of a program.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Answer {
    /// The exit status.
    pub status: ExitStatus,
    /// The standard output.
    pub stdout: Vec<u8>,
    /// The standard error output.
    pub stderr: Vec<u8>,
}

/// Runs a program by name and waits for it. After the timeout `limit`, kills it with its children and returns `None`.
///
/// The program has an empty stdin and no terminal, so a password prompt, as of ssh, fails instead of waiting.
///
/// # Errors
///
/// Fails if the program does not exist or cannot be executed.
pub fn run<A: AsRef<OsStr>>(
    program: &str,
    args: impl IntoIterator<Item = A>,
    limit: Duration,
) -> io::Result<Option<Answer>> {
    run_with(program, args, limit, |command| {
        spawn(command, Stdio::null())
    })
}

/// Like [`run`], with further environment variables.
#[cfg(feature = "cli")]
pub(crate) fn run_with_variables(
    program: &str,
    args: &[&str],
    variables: &[(&str, &OsStr)],
    limit: Duration,
) -> io::Result<Option<Answer>> {
    run_with(program, args, limit, |mut command| {
        command.envs(variables.iter().copied());
        spawn(command, Stdio::null())
    })
}

/// Like [`run`], with only these variables, and in this folder.
#[cfg(feature = "cli")]
pub(super) fn run_in_environment(
    program: &str,
    args: &[&str],
    variables: &[(&OsStr, &OsStr)],
    folder: &Path,
    limit: Duration,
) -> io::Result<Option<Answer>> {
    run_with(program, args, limit, |mut command| {
        command.env_clear().envs(variables.iter().copied());
        command.current_dir(folder);
        spawn(command, Stdio::null())
    })
}

/// Like [`run`], but with `stdin` as input and in the environment of a daemon: no ssh agent, no graphical prompts, and
/// the C locale.
///
/// Pass secrets through `stdin`, because every user of the machine can see the arguments.
///
/// # Errors
///
/// As for [`run`].
pub fn run_as_daemon<A: AsRef<OsStr>>(
    program: &str,
    args: impl IntoIterator<Item = A>,
    stdin: &[u8],
    limit: Duration,
) -> io::Result<Option<Answer>> {
    run_with(program, args, limit, |command| {
        spawn_as_daemon(command, stdin)
    })
}

/// Like [`run`], with only these variables. The program starts only after all of `stdin` is in its pipe, so it
/// cannot read a part of it, even if this process is killed.
#[cfg(feature = "cli")]
pub(crate) fn run_with_complete_input(
    program: &str,
    args: &[String],
    environment: &[(String, String)],
    stdin: &[u8],
    limit: Duration,
) -> io::Result<Option<Answer>> {
    /// The smallest capacity of a pipe on Linux: see pipe(7).
    const MAX_INPUT_BYTES: usize = 4096;
    if stdin.len() > MAX_INPUT_BYTES {
        let message = format!("its input is longer than {MAX_INPUT_BYTES} bytes");
        return Err(io::Error::new(io::ErrorKind::InvalidInput, message));
    }

    // The name would otherwise be searched in the `PATH` of the new environment.
    let path = std::env::var_os("PATH").unwrap_or_default();
    let found = std::env::split_paths(&path)
        .map(|folder| folder.join(program))
        .find(|file| file.is_file());
    let program = found.as_deref().and_then(Path::to_str).unwrap_or(program);

    run_with(program, args, limit, |mut command| {
        let (reader, mut writer) = io::pipe()?;
        writer.write_all(stdin)?;
        drop(writer);
        command.env_clear().envs(environment.iter().cloned());
        spawn(command, reader.into())
    })
}

fn run_with<A: AsRef<OsStr>>(
    program: &str,
    args: impl IntoIterator<Item = A>,
    limit: Duration,
    spawn: impl Fn(Command) -> io::Result<Box<dyn ChildWrapper>>,
) -> io::Result<Option<Answer>> {
    let args: Vec<_> = args.into_iter().collect();
    let command = |program: &Path| {
        let mut command = Command::new(program);
        command.args(&args);
        command
    };
    let mut running = running();
    let mut child = spawn(command(program.as_ref()));
    if matches!(&child, Err(error) if error.kind() == io::ErrorKind::NotFound) {
        child = spawn(command(&Path::new(FALLBACK_DIR).join(program)));
    }
    let mut child = child.inspect_err(|error| log::debug!("cannot run {program}: {error}"))?;
    let leader = child.id();
    running.insert(leader);
    drop(running);

    // The arguments can have a URI with a password.
    log::debug!("running {program} as process {leader}");
    let stdout = child.stdout().take().map(read_in_background);
    let stderr = child.stderr().take().map(read_in_background);
    let status = wait(&mut *child, limit);
    super::process::running().remove(&leader);

    let Some(status) = status? else {
        log::debug!("limit: process {leader} was killed after {limit:?}");
        return Ok(None);
    };
    log::debug!("process {leader} ended with {status}");
    Ok(Some(Answer {
        status,
        stdout: receive_output(stdout),
        stderr: receive_output(stderr),
    }))
}

/// The process ids of the session leaders of all running programs.
static RUNNING: Mutex<BTreeSet<u32>> = Mutex::new(BTreeSet::new());

fn running() -> MutexGuard<'static, BTreeSet<u32>> {
    RUNNING.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Kills all running programs and their children. While the guard lives, no thread can start another program or process
/// its output.
#[cfg(feature = "cli")]
pub(crate) fn kill_all() -> MutexGuard<'static, BTreeSet<u32>> {
    let running = running();
    for leader in &*running {
        kill_session(*leader);
    }
    running
}

/// The environment variables of the interactive user, which a daemon would not have.
const INTERACTIVE_VARIABLES: [&str; 4] =
    ["SSH_AUTH_SOCK", "SSH_ASKPASS", "DISPLAY", "WAYLAND_DISPLAY"];

fn spawn_as_daemon(mut command: Command, stdin: &[u8]) -> io::Result<Box<dyn ChildWrapper>> {
    for name in INTERACTIVE_VARIABLES {
        command.env_remove(name);
    }
    command.env("LC_ALL", "C");

    if stdin.is_empty() {
        return spawn(command, Stdio::null());
    }
    let mut child = spawn(command, Stdio::piped())?;
    if let Some(pipe) = child.stdin().take() {
        write_in_background(pipe, stdin.to_vec());
    }
    Ok(child)
}

/// Starts a program in its own session, so that it has no terminal and can be killed together with its children.
fn spawn(mut command: Command, stdin: Stdio) -> io::Result<Box<dyn ChildWrapper>> {
    command.stdin(stdin);
    command.stdout(Stdio::piped()).stderr(Stdio::piped());
    // `signals::prepare` blocks some signals, and children would inherit that mask.
    let mut command = CommandWrap::from(command);
    command.wrap(ProcessSession).wrap(ResetSigmask).spawn()
}

/// Writes to the pipe on another thread, because a full pipe would otherwise deadlock.
fn write_in_background(mut pipe: impl Write + Send + 'static, bytes: Vec<u8>) {
    thread::spawn(move || {
        // A program that stops reading reports that itself.
        let _ = pipe.write_all(&bytes);
    });
}

/// Reads a pipe on another thread while the program runs, because a full pipe would block it.
fn read_in_background(pipe: impl Read + Send + 'static) -> Receiver<Vec<u8>> {
    let (sender, receiver) = mpsc::channel();
    thread::spawn(move || {
        let mut bytes = Vec::new();
        // Ignore errors: partial output is better than none, and the receiver may be gone.
        let _ = pipe.take(MAX_OUTPUT_BYTES).read_to_end(&mut bytes);
        let _ = sender.send(bytes);
    });
    receiver
}

fn receive_output(pipe: Option<Receiver<Vec<u8>>>) -> Vec<u8> {
    let bytes = pipe.and_then(|pipe| pipe.recv_timeout(DRAIN_TIMEOUT).ok());
    bytes.unwrap_or_default()
}

/// Waits for the exit status. After the timeout, kills the program and returns `None`.
fn wait(child: &mut dyn ChildWrapper, limit: Duration) -> io::Result<Option<ExitStatus>> {
    let deadline = Instant::now() + limit;
    loop {
        if let Some(status) = child.try_wait()? {
            return Ok(Some(status));
        }
        if Instant::now() >= deadline {
            // Kill the session first: it can be identified only while its leader exists. `kill` covers the process
            // group.
            kill_session(child.id());
            child.kill()?;
            return Ok(None);
        }
        thread::sleep(Duration::from_millis(5));
    }
}

/// Kills all processes in a session, whatever their process group: `crm_resource` starts each agent in its own group,
/// which would survive.
fn kill_session(leader: u32) {
    /// A process that starts between listing and killing is caught in the next round.
    const ROUNDS: usize = 3;
    for _ in 0..ROUNDS {
        for process in session_processes(leader) {
            // The process may already have exited.
            let _ = kill(process, Signal::SIGKILL);
        }
    }
}

/// Returns the processes of a session. Empty on systems without Linux's `/proc`.
fn session_processes(session: u32) -> Vec<Pid> {
    let entries = fs::read_dir("/proc").into_iter().flatten().flatten();
    let numbers = entries.filter_map(|entry| entry.file_name().to_str()?.parse().ok());
    let is_in_session = |number: &i32| {
        let stat = fs::read_to_string(format!("/proc/{number}/stat")).unwrap_or_default();
        // The name can contain any character. After it come the state, parent, group and session: see proc(5).
        let after = stat.rsplit_once(')').map_or("", |(_, after)| after);
        let field = after.split_whitespace().nth(3);
        field.is_some_and(|field| field.parse() == Ok(session))
    };
    let numbers = numbers.filter(is_in_session);
    numbers.map(Pid::from_raw).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn shell(script: &str, stdin: &[u8], limit: Duration) -> Option<Answer> {
        run_as_daemon("sh", ["-c", script], stdin, limit).unwrap()
    }

    const LONG: Duration = Duration::from_secs(600);

    #[test]
    fn passes_stdin_to_program() {
        let answer = shell("cat; echo why >&2; exit 3", b"secret", LONG).unwrap();
        assert_eq!(answer.status.code(), Some(3));
        assert_eq!(
            (&*answer.stdout, &*answer.stderr),
            (&b"secret"[..], &b"why\n"[..])
        );
        let much = vec![b'x'; 1 << 20];
        assert_eq!(shell("cat", &much, LONG).unwrap().stdout, much);
        assert!(shell("exit 0", &much, LONG).unwrap().status.success());
    }

    #[test]
    fn program_has_no_terminal() {
        let answer = shell("exec </dev/tty", b"", LONG).unwrap();
        assert!(!answer.status.success());
    }

    #[test]
    fn timeout_kills_children() {
        assert_timeout_kills_child("");
    }

    /// `crm_resource` starts agents in their own process group.
    #[test]
    fn timeout_kills_children_in_other_process_groups() {
        assert_timeout_kills_child("set -m;");
    }

    #[track_caller]
    fn assert_timeout_kills_child(before: &str) {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("pid");
        let script = format!("{before} sleep 10000 & echo $! >{}; wait", file.display());
        assert_eq!(shell(&script, b"", Duration::from_secs(2)), None);
        let pid = fs::read_to_string(&file).unwrap();
        let process = Path::new("/proc").join(pid.trim());
        // A killed process remains as a zombie until it is reaped.
        let ended = || {
            let text = fs::read_to_string(process.join("stat")).unwrap_or_default();
            !text.contains("(sleep)") || text.contains("(sleep) Z")
        };
        let start = Instant::now();
        while !ended() && start.elapsed() < LONG {
            thread::sleep(Duration::from_millis(10));
        }
        assert!(ended());
    }

    #[test]
    fn limits_endless_output() {
        let answer = shell("exec yes", b"", LONG).unwrap();
        assert!(!answer.status.success());
        assert_eq!(
            u64::try_from(answer.stdout.len()).unwrap(),
            MAX_OUTPUT_BYTES
        );
    }

    #[test]
    fn daemon_has_c_locale_and_no_ssh_agent() {
        let answer = shell("echo $LC_ALL-$SSH_AUTH_SOCK", b"", LONG).unwrap();
        assert_eq!(answer.stdout, b"C-\n");
    }

    #[test]
    fn fails_for_missing_program() {
        let error = run("no-such-program", [""; 0], LONG).unwrap_err();
        assert_eq!(error.kind(), io::ErrorKind::NotFound);
    }
}
