//! The same work for many things at once, with a line of progress where people would start to wonder.

use std::io::{self, IsTerminal as _, Write as _};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::mpsc::{self, RecvTimeoutError};
use std::thread;
use std::time::{Duration, Instant};

use crate::threads;

/// Whoever waits longer sees the progress.
const PATIENCE: Duration = Duration::from_secs(1);
/// How often it is written anew.
const TICK: Duration = Duration::from_millis(200);

/// What `work` makes of each of the things, in their order. `done` says what has happened to them.
pub(super) fn each<T: Sync, R: Send>(
    things: &[T],
    done: &'static str,
    work: impl Fn(&T) -> R + Sync,
) -> Vec<R> {
    if things.is_empty() {
        return Vec::new();
    }
    let finished = &AtomicUsize::new(0);
    thread::scope(|scope| {
        // Dropping the sender ends the progress line.
        let (_running, ended) = mpsc::channel::<()>();
        let show = move || {
            let mut progress = Progress::new(things.len(), done);
            while ended.recv_timeout(progress.patience()) == Err(RecvTimeoutError::Timeout) {
                progress.move_to(finished.load(Ordering::Relaxed));
            }
        };
        // If no thread can be started, there is no progress line.
        let _ = thread::Builder::new().spawn_scoped(scope, show);
        threads::each(threads::available(), things, || {
            |thing: &T| {
                let result = work(thing);
                finished.fetch_add(1, Ordering::Relaxed);
                result
            }
        })
    })
}

/// Nothing at first, then `12 of 400 archives read, 3s`, if stderr is a terminal.
///
/// Not with indicatif: that needs libm, which every start of the command would load.
struct Progress {
    since: Instant,
    length: usize,
    done: &'static str,
    /// The line that is shown. None is shorter than the one before it.
    line: String,
}

impl Progress {
    fn new(length: usize, done: &'static str) -> Self {
        Self {
            since: Instant::now(),
            length,
            done,
            line: String::new(),
        }
    }

    /// How long nothing has to be written.
    fn patience(&self) -> Duration {
        PATIENCE.saturating_sub(self.since.elapsed()).max(TICK)
    }

    fn move_to(&mut self, position: usize) {
        let elapsed = self.since.elapsed();
        if elapsed < PATIENCE || !io::stderr().is_terminal() {
            return;
        }
        let Self { length, done, .. } = self;
        self.line = format!("{position} of {length} {done}, {}s", elapsed.as_secs());
        // Nobody is left to tell if this fails.
        let _ = write!(io::stderr(), "\r{}", self.line);
    }
}

impl Drop for Progress {
    fn drop(&mut self) {
        if !self.line.is_empty() {
            let _ = write!(io::stderr(), "\r{}\r", " ".repeat(self.line.len()));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn results_are_in_the_order_of_the_things() {
        let things: Vec<u64> = (0..50).collect();
        let doubled = each(&things, "doubled", |thing| {
            // The first take longest.
            thread::sleep(Duration::from_micros(50 - thing));
            thing * 2
        });
        assert_eq!(doubled, (0..50).map(|it| it * 2).collect::<Vec<_>>());
        let none: [u8; 0] = [];
        assert!(each(&none, "done", |it| *it).is_empty());
    }
}
