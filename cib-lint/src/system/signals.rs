//! Cleans up before Ctrl-C or another termination signal ends the command.
//!
//! It finishes the file being written, so that no temporary file is left behind, and kills child programs, which have
//! their own sessions and do not get the signal.

use std::{fs, thread};

use nix::sys::signal::{SigSet, Signal, raise};

use crate::system::{atomic_write, process};

/// The signals that request termination.
const TERMINATION_SIGNALS: [Signal; 4] = [
    Signal::SIGHUP,
    Signal::SIGINT,
    Signal::SIGQUIT,
    Signal::SIGTERM,
];

/// Installs the signal handling for this process. Only for binaries: call it before starting any thread, because an
/// existing thread would still let a signal end the process at once.
pub fn prepare() {
    let ignored = ignored();
    let requests: SigSet = TERMINATION_SIGNALS
        .into_iter()
        .filter(|request| !ignored(*request))
        .collect();
    let mut held = requests;
    // Exceeding the file size limit should be a reported error, not the end of the process.
    held.add(Signal::SIGXFSZ);
    if held.thread_block().is_err() {
        return;
    }
    let waiting = thread::Builder::new().spawn(move || wait(requests));
    if waiting.is_err() {
        // Without the handler thread, let the signals end the process at once.
        let _ = requests.thread_unblock();
    }
}

fn wait(requests: SigSet) {
    while let Ok(request) = requests.wait() {
        // Hold both locks until the process ends, so that no write or program starts, and no killed program is
        // reported.
        let _finished = atomic_write::lock_writes();
        let _ended = process::kill_all();
        // Raise the signal again, so that the parent sees which one ended this process.
        let _ = SigSet::from(request).thread_unblock();
        let _ = raise(request);
    }
}

/// Returns a test for signals that are ignored and must stay so, as under `nohup`. Always false on systems without
/// Linux's `/proc`.
fn ignored() -> impl Fn(Signal) -> bool {
    let status = fs::read_to_string("/proc/self/status").unwrap_or_default();
    let mask = status.lines().find_map(|line| line.strip_prefix("SigIgn:"));
    let mask = mask.and_then(|mask| u64::from_str_radix(mask.trim(), 16).ok());
    let mask = mask.unwrap_or_default();
    move |signal| mask >> (signal as i32 - 1) & 1 == 1
}
