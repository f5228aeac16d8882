//! What is done with one configuration in several threads: where it is huge, or the only one.

use std::sync::{Mutex, OnceLock, PoisonError};
use std::thread;

/// The processors of this machine, and who else uses them.
#[derive(Debug, Default)]
pub(crate) struct Processors {
    /// Whether nothing else is linted at the same time.
    pub(crate) are_idle: bool,
    number: OnceLock<usize>,
}

impl Processors {
    /// The size of a text from which on threads save more than it takes to start them and to wait for them.
    const WORTH_THREADS: usize = 96 << 10;
    /// The same where other threads may have work of their own.
    const WORTH_MORE_THREADS: usize = 1 << 20;

    /// How many threads a text of this size gets.
    pub(crate) fn threads(&self, size: usize) -> usize {
        let least = if self.are_idle {
            Self::WORTH_THREADS
        } else {
            Self::WORTH_MORE_THREADS
        };
        if size < least {
            return 1;
        }
        // The system reads several files to answer this.
        *self.number.get_or_init(available)
    }
}

/// How many threads run at the same time.
pub(crate) fn available() -> usize {
    thread::available_parallelism().map_or(1, usize::from)
}

/// What `own` says. Where there are several threads, another one does `other` in the meantime.
pub(crate) fn beside<T>(threads: usize, own: impl FnOnce() -> T, other: impl FnOnce() + Send) -> T {
    thread::scope(|scope| {
        if threads > 1 {
            // Where no thread can be had, nobody does it.
            let _ = thread::Builder::new().spawn_scoped(scope, other);
        }
        own()
    })
}

/// What workers, one in each thread, make of each of the things, in their order.
pub(crate) fn each<T: Sync, R: Send, W: FnMut(&T) -> R>(
    threads: usize,
    things: &[T],
    worker: impl Fn() -> W + Sync,
) -> Vec<R> {
    let rest = Mutex::new(things.iter().enumerate());
    let results = Mutex::new(Vec::with_capacity(things.len()));
    // Neighbours often need the same answer, and one would wait while the other works it out: threads begin at both ends.
    let take = |thread: usize| {
        let mut rest = rest.lock().unwrap_or_else(PoisonError::into_inner);
        if thread.is_multiple_of(2) {
            rest.next()
        } else {
            rest.next_back()
        }
    };
    let work = |thread| {
        let mut worker = worker();
        while let Some((at, thing)) = take(thread) {
            let result = worker(thing);
            let mut results = results.lock().unwrap_or_else(PoisonError::into_inner);
            results.push((at, result));
        }
    };
    thread::scope(|scope| {
        for number in 1..threads {
            // Where there are no threads, this one does all of it.
            let _ = thread::Builder::new().spawn_scoped(scope, move || work(number));
        }
        work(0);
    });
    let mut results = results.into_inner().unwrap_or_else(PoisonError::into_inner);
    results.sort_unstable_by_key(|(at, _)| *at);
    results.into_iter().map(|(_, result)| result).collect()
}
