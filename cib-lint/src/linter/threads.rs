//! What is done with one configuration in several threads: where it is huge, or the only one.

use std::sync::OnceLock;
use std::thread;

#[cfg(feature = "cli")]
use rayon::prelude::*;
#[cfg(feature = "cli")]
use rayon::{ThreadBuilder, ThreadPoolBuilder};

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

/// Maps the items in order. Each batch of items gets its own function from `worker`, which can therefore keep state.
///
/// The work is sequential without the feature `cli`, within another thread pool, and if no thread can be started.
pub(crate) fn each<T: Sync, R: Send, W: FnMut(&T) -> R>(
    #[cfg_attr(
        not(feature = "cli"),
        expect(unused_variables, reason = "there is no thread pool")
    )]
    threads: usize,
    items: &[T],
    worker: impl Fn() -> W + Sync,
) -> Vec<R> {
    #[cfg(feature = "cli")]
    if let Some(results) = in_pool(threads.min(items.len()), || {
        // Several batches per thread, because some items take much longer than others.
        let batches = items
            .par_iter()
            .with_max_len(items.len().div_ceil(threads * 8));
        batches.map_init(&worker, |work, item| work(item)).collect()
    }) {
        return results;
    }
    items.iter().map(worker()).collect()
}

/// Runs `work` in a temporary thread pool. Returns `None` if the caller should work sequentially instead.
#[cfg(feature = "cli")]
fn in_pool<R: Send>(threads: usize, work: impl FnOnce() -> R + Send) -> Option<R> {
    // A pool thread that waits for nested work starts on further clusters, and would keep them all in memory.
    if threads < 2 || rayon::current_thread_index().is_some() {
        return None;
    }
    let builder = ThreadPoolBuilder::new().num_threads(threads);
    builder
        .build_scoped(ThreadBuilder::run, |pool| pool.install(work))
        .ok()
}

#[cfg(test)]
mod tests {
    use std::thread;

    use super::each;

    #[test]
    fn results_keep_their_order_with_any_number_of_threads() {
        let items: Vec<u32> = (0..100).collect();
        for threads in [1, 2, 7] {
            assert_eq!(each(threads, &items, || |item: &u32| *item), items);
        }
    }

    #[test]
    fn nested_work_stays_on_its_thread() {
        let inner = || each(2, &[(); 4], || |(): &()| thread::current().id());
        let stays = each(2, &[(); 4], || {
            |(): &()| inner() == [thread::current().id(); 4]
        });
        assert_eq!(stays, [true; 4]);
    }
}
