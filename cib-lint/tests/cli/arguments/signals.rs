//! Handling of termination signals.

use std::fs::{self, Permissions};
use std::os::unix::fs::PermissionsExt as _;
use std::os::unix::process::ExitStatusExt as _;
use std::process::{Child, Command, Stdio};
use std::thread;
use std::time::{Duration, Instant};

use nix::sys::signal::{Signal, kill};
use nix::unistd::Pid;

use crate::fix::device;
use crate::support::sandbox::{RunOutput, Sandbox};

const TERMINATION_SIGNALS: [Signal; 3] = [Signal::SIGHUP, Signal::SIGINT, Signal::SIGTERM];

/// The time after which a test is assumed to hang.
const TIMEOUT: Duration = Duration::from_secs(600);

fn send_signal(child: &Child, signal: Signal) {
    let id = i32::try_from(child.id()).unwrap();
    kill(Pid::from_raw(id), signal).unwrap();
}

/// Returns the state of a process as defined in proc(5), or `None` if the process no longer exists.
fn process_state(id: &str) -> Option<char> {
    let stat = fs::read_to_string(format!("/proc/{id}/stat")).ok()?;
    let (_, behind) = stat.rsplit_once(')')?;
    behind.trim_start().chars().next()
}

#[track_caller]
fn wait_until(mut condition: impl FnMut() -> bool) {
    let start = Instant::now();
    while !condition() {
        assert!(start.elapsed() < TIMEOUT, "it never came to that");
        thread::yield_now();
    }
}

fn is_writing(sandbox: &Sandbox) -> bool {
    sandbox.names().iter().any(|name| name.starts_with(".cib-"))
}

/// Starts `--fix`, and stops it with `SIGSTOP` after it has created its temporary file but before the rename. Retries
/// if the process was too fast.
fn pause_during_write() -> (Sandbox, Child) {
    let start = Instant::now();
    loop {
        assert!(start.elapsed() < TIMEOUT, "none was stopped in time");
        let sandbox = Sandbox::new(&[("cib.xml", device("node1:vm1 node1:vm1").as_bytes())]);
        let mut command = sandbox.command(&["--fix", "cib.xml"]);
        command.stdout(Stdio::null()).stderr(Stdio::null());
        let mut child = command.spawn().unwrap();
        let id = child.id().to_string();
        wait_until(|| is_writing(&sandbox) || process_state(&id) == Some('Z'));
        send_signal(&child, Signal::SIGSTOP);
        wait_until(|| matches!(process_state(&id), Some('T' | 'Z')));
        if is_writing(&sandbox) {
            return (sandbox, child);
        }
        send_signal(&child, Signal::SIGCONT);
        child.wait().unwrap();
    }
}

#[test]
fn finishes_writing_file_before_exiting() {
    for request in TERMINATION_SIGNALS {
        let (sandbox, mut child) = pause_during_write();
        send_signal(&child, request);
        send_signal(&child, Signal::SIGCONT);
        // The process may finish before it sees the signal.
        let ended = child.wait().unwrap();
        assert!(ended.code() == Some(1) || ended.signal() == Some(request as i32));
        assert_eq!(sandbox.names(), ["cib.xml"]);
        assert_eq!(sandbox.read("cib.xml"), device("node1:vm1"));
    }
}

#[test]
fn file_size_limit_fails_without_leftovers() {
    let text = device("node1:vm1 node1:vm1");
    let sandbox = Sandbox::new(&[("cib.xml", text.as_bytes())]);
    let mut shell = Command::new("/bin/sh");
    let line = format!(
        "ulimit -f 0; exec {} --fix cib.xml",
        env!("CARGO_BIN_EXE_cib-lint")
    );
    shell.args(["-c", &line]).current_dir(sandbox.0.path());
    let result: RunOutput = shell.output().unwrap().into();
    assert_eq!(result.code, 2, "{}", result.stderr);
    assert_eq!(sandbox.names(), ["cib.xml"]);
    assert_eq!(sandbox.read("cib.xml"), text);
}

/// Resets signal handling: a shell's background jobs ignore some signals, and their children inherit that.
const RESET_SIGNALS: &str = "exec env --default-signal";

/// Starts `--live`, and waits until the mock `cibadmin` has begun to run `script`.
fn spawn_live_query(before: &str, script: &str) -> (Sandbox, Child) {
    let script = format!("#!/bin/sh\necho $$ >new; mv new asked\n{script}\n");
    let sandbox = Sandbox::new(&[
        ("cibadmin", script.as_bytes()),
        ("cib.xml", b"<resources/>\n"),
    ]);
    fs::set_permissions(sandbox.path("cibadmin"), Permissions::from_mode(0o755)).unwrap();
    let line = format!("{before} {} --live", env!("CARGO_BIN_EXE_cib-lint"));
    let mut command = Command::new("/bin/sh");
    let path = format!("{}:/bin:/usr/bin", sandbox.0.path().display());
    command.args(["-c", &line]).env_clear().env("PATH", path);
    command.current_dir(sandbox.0.path());
    command.stdout(Stdio::piped()).stderr(Stdio::piped());
    let child = command.spawn().unwrap();
    wait_until(|| sandbox.path("asked").exists());
    (sandbox, child)
}

#[test]
fn signal_also_terminates_child_processes() {
    for request in TERMINATION_SIGNALS {
        let (sandbox, child) = spawn_live_query(
            RESET_SIGNALS,
            "sleep 6000 & echo $! >new; mv new child; wait",
        );
        wait_until(|| sandbox.path("child").exists());
        send_signal(&child, request);
        let output = child.wait_with_output().unwrap();
        assert_eq!(output.status.signal(), Some(request as i32));
        assert_eq!((output.stdout, output.stderr), (vec![], vec![]));
        for program in ["asked", "child"] {
            let id = sandbox.read(program);
            // A killed process remains a zombie until it is reaped.
            wait_until(|| matches!(process_state(id.trim()), None | Some('Z')));
        }
    }
}

#[test]
fn ignored_signal_stays_ignored() {
    let script = "until test -e go; do sleep 0.01; done; exec cat cib.xml";
    let (sandbox, child) = spawn_live_query("trap '' HUP; exec", script);
    send_signal(&child, Signal::SIGHUP);
    fs::write(sandbox.path("go"), "").unwrap();
    let result: RunOutput = child.wait_with_output().unwrap().into();
    assert_eq!((result.code, &*result.other_messages()), (0, ""));
}
