//! What a command does before Ctrl-C, or another signal that asks it to end, ends it: it finishes the file that it is
//! writing, so that no temporary file stays behind, and ends the programs that it has started, which have sessions of their
//! own and so do not get the signal.

use std::{fs, thread};

use nix::sys::signal::{SigSet, Signal, raise};

use crate::system::{atomic_write, process};

/// The signals that ask a program to end.
const REQUESTS: [Signal; 4] = [
    Signal::SIGHUP,
    Signal::SIGINT,
    Signal::SIGQUIT,
    Signal::SIGTERM,
];

/// Prepares this process for signals. It is for commands, not for libraries: call it first, since a thread that is there
/// already would still be ended at once.
pub fn prepare() {
    let ignored = ignored();
    let requests = REQUESTS.into_iter().filter(|request| !ignored(*request));
    let requests: SigSet = requests.collect();
    let mut held = requests;
    // A file that grows beyond the limit is an error to tell, and no reason to end.
    held.add(Signal::SIGXFSZ);
    if held.thread_block().is_err() {
        return;
    }
    let waiting = thread::Builder::new().spawn(move || wait(requests));
    if waiting.is_err() {
        // Better ended at once than not at all.
        let _ = requests.thread_unblock();
    }
}

fn wait(requests: SigSet) {
    while let Ok(request) = requests.wait() {
        // Until the end, no file is begun and no program is started, nor is anything said about those that were ended.
        let _finished = atomic_write::finished();
        let _ended = process::end_all();
        // Who started this process sees which signal has ended it.
        let _ = SigSet::from(request).thread_unblock();
        let _ = raise(request);
    }
}

/// Tells which signals are ignored and have to stay so, as `nohup` wants it. None where the system does not have Linux's
/// `/proc`.
fn ignored() -> impl Fn(Signal) -> bool {
    let status = fs::read_to_string("/proc/self/status").unwrap_or_default();
    let mask = status.lines().find_map(|line| line.strip_prefix("SigIgn:"));
    let mask = mask.and_then(|mask| u64::from_str_radix(mask.trim(), 16).ok());
    let mask = mask.unwrap_or_default();
    move |signal| mask >> (signal as i32 - 1) & 1 == 1
}
