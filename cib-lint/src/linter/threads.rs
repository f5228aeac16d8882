//! Multithreading within one configuration, used if it is huge or the only one.

use std::sync::OnceLock;
#[cfg(feature = "cli")]
use std::sync::{Mutex, PoisonError};
use std::thread;

#[cfg(feature = "cli")]
use rayon::prelude::*;
#[cfg(feature = "cli")]
use rayon::{ThreadBuilder, ThreadPoolBuilder};

/// Decides how many threads to use for a text.
#[derive(Debug, Clone, Default)]
pub(crate) struct Processors {
    /// Whether nothing else is linted at the same time.
    pub(crate) are_idle: bool,
    number: OnceLock<usize>,
}

impl Processors {
    /// The minimum text size at which threads save more time than they cost.
    const MIN_PARALLEL_SIZE: usize = 96 << 10;
    /// The minimum text size for threads if other files are linted at the same time.
    const MIN_PARALLEL_SIZE_WHEN_BUSY: usize = 1 << 20;

    /// Returns the number of threads for a text of this size.
    pub(crate) fn threads(&self, size: usize) -> usize {
        let least = if self.are_idle {
            Self::MIN_PARALLEL_SIZE
        } else {
            Self::MIN_PARALLEL_SIZE_WHEN_BUSY
        };
        if size < least {
            return 1;
        }
        // Cached, because the standard library reads several files to find it.
        *self.number.get_or_init(available)
    }
}

/// Returns the number of threads that can run in parallel.
pub(crate) fn available() -> usize {
    thread::available_parallelism().map_or(1, usize::from)
}

/// Returns the result of `main`. Meanwhile, `background` runs on a second thread if one is available.
pub(crate) fn with_background<T>(
    threads: usize,
    main: impl FnOnce() -> T,
    background: impl FnOnce() + Send,
) -> T {
    thread::scope(|scope| {
        if threads > 1 {
            // If no thread can be started, the background work is skipped.
            let _ = thread::Builder::new().spawn_scoped(scope, background);
        }
        main()
    })
}

/// Maps the items in order. Each batch of items gets its own function from `worker`, which can therefore keep state.
///
/// The work is sequential without the feature `cli`, within another thread pool, and if no thread can be started.
pub(crate) fn map<T: Sync, R: Send, W: FnMut(&T) -> R>(
    #[cfg_attr(
        not(feature = "cli"),
        expect(unused_variables, reason = "there is no thread pool")
    )]
    threads: usize,
    items: &[T],
    worker: impl Fn() -> W + Sync,
) -> Vec<R> {
    let map_batch = |batch: &[T]| batch.iter().map(worker()).collect::<Vec<R>>();
    #[cfg(feature = "cli")]
    if threads > 1 && items.len() > 1 {
        // Several batches per thread, because some items take much longer than others.
        let batches: Vec<_> = items.chunks(items.len().div_ceil(threads * 8)).collect();
        let results: Vec<Mutex<Vec<R>>> = batches.iter().map(|_| Mutex::default()).collect();
        let result = |at: usize| results[at].lock().unwrap_or_else(PoisonError::into_inner);
        let work = |at| *result(at) = map_batch(batches[at]);
        if run_in_pool(threads, batches.len(), &work) {
            let mut all = Vec::with_capacity(items.len());
            for at in 0..batches.len() {
                all.append(&mut result(at));
            }
            return all;
        }
    }
    map_batch(items)
}

/// Calls `work` for each number below `count`, in a temporary thread pool. Returns false if the caller should work
/// sequentially instead.
///
/// It is not generic, so that rayon's machinery is compiled only once.
#[cfg(feature = "cli")]
fn run_in_pool(threads: usize, count: usize, work: &(dyn Fn(usize) + Sync)) -> bool {
    // A pool thread that waits for nested work would start on further clusters, and keep them all in memory.
    if rayon::current_thread_index().is_some() {
        return false;
    }
    let run_all = || (0..count).into_par_iter().with_max_len(1).for_each(work);
    let builder = ThreadPoolBuilder::new().num_threads(threads.min(count));
    builder
        .build_scoped(ThreadBuilder::run, |pool| pool.install(run_all))
        .is_ok()
}

#[cfg(test)]
mod tests {
    use std::thread;

    use super::map;

    #[test]
    fn results_keep_their_order_with_any_number_of_threads() {
        let items: Vec<u32> = (0..100).collect();
        for threads in [1, 2, 7] {
            assert_eq!(map(threads, &items, || |item: &u32| *item), items);
        }
    }

    #[test]
    fn nested_work_stays_on_its_thread() {
        let inner = || map(2, &[(); 4], || |(): &()| thread::current().id());
        let stays = map(2, &[(); 4], || {
            |(): &()| inner() == [thread::current().id(); 4]
        });
        assert_eq!(stays, [true; 4]);
    }
}
