//! Checks that processor time grows linearly with the size of the input.
//!
//! A limit in seconds would depend on the machine and its load. A ratio does not: quadratic work takes 16 times as long for
//! 4 times the input on every machine.

use std::time::Duration;

use nix::time::{ClockId, clock_gettime};

/// The ratio of the large input to the small one.
const TIMES: usize = 4;
/// The highest accepted ratio of the times. It is above [`TIMES`] because large inputs miss the caches more often.
const MAX_RATIO: f64 = 9.0;
/// Below this ratio, fixed costs dominate and would hide quadratic work.
const MIN_RATIO: f64 = 1.5;
/// The number of attempts. Other processes can disturb one measurement, but hardly all of them.
const TRIES: usize = 5;
/// Shorter work is repeated until it has taken this long.
const MIN_TIME: Duration = Duration::from_millis(20);

/// Runs `work` with a quarter of `size` and with `size`, in this thread, and compares the processor times.
///
/// # Panics
///
/// If in every attempt the time grows much faster than the size, or so little that the input is too small to tell.
#[track_caller]
pub fn assert_linear_time(size: usize, mut work: impl FnMut(usize)) {
    #[cfg(target_os = "linux")]
    let _pinned = one_processor::pin();
    let small = size / TIMES;
    // Tables that are built on first use must not count.
    work(small);
    let mut ratios = Vec::new();
    let is_linear = (0..TRIES).any(|_| {
        let base = mean_time(|| work(small));
        let ratio = mean_time(|| work(size)).div_duration_f64(base);
        ratios.push(ratio);
        (MIN_RATIO..MAX_RATIO).contains(&ratio)
    });
    let problem = if ratios.iter().all(|ratio| *ratio < MIN_RATIO) {
        "the input is too small to tell how the time grows"
    } else {
        "the time grows faster than the input"
    };
    assert!(
        is_linear,
        "{problem}: from {small} to {size}, by factors of {ratios:.1?}"
    );
}

/// Returns the mean processor time of one run.
fn mean_time(mut work: impl FnMut()) -> Duration {
    let start = processor_time();
    let mut runs = 0;
    loop {
        work();
        runs += 1;
        let elapsed = processor_time().saturating_sub(start);
        if elapsed >= MIN_TIME {
            return elapsed / runs;
        }
    }
}

/// Returns the CPU time that this thread has used.
#[expect(
    clippy::expect_used,
    reason = "every system that can build this has that clock"
)]
fn processor_time() -> Duration {
    let time = clock_gettime(ClockId::CLOCK_THREAD_CPUTIME_ID);
    time.expect("the clock of this thread").into()
}

/// The linter moves the work for large inputs to other threads, whose time is not measured, unless it sees only one processor.
#[cfg(target_os = "linux")]
mod one_processor {
    use nix::sched::{CpuSet, sched_getaffinity, sched_getcpu, sched_setaffinity};
    use nix::unistd::Pid;

    const THIS_THREAD: Pid = Pid::from_raw(0);

    /// Restores the previous processors when dropped.
    pub(super) struct Pinned(CpuSet);

    /// Restricts this thread to its current processor, if the system allows it.
    pub(super) fn pin() -> Option<Pinned> {
        let previous = sched_getaffinity(THIS_THREAD).ok()?;
        let mut current = CpuSet::new();
        current.set(sched_getcpu().ok()?).ok()?;
        sched_setaffinity(THIS_THREAD, &current).ok()?;
        Some(Pinned(previous))
    }

    impl Drop for Pinned {
        fn drop(&mut self) {
            // On failure, the rest of the test is only slower.
            let _ = sched_setaffinity(THIS_THREAD, &self.0);
        }
    }
}

#[cfg(test)]
mod tests {
    use std::panic;
    use std::time::Duration;

    use super::{assert_linear_time, processor_time};

    /// Burns a fixed amount of CPU time, regardless of the machine's speed.
    fn work(time: Duration) {
        let start = processor_time();
        while processor_time().saturating_sub(start) < time {}
    }

    #[test]
    fn detects_quadratic_work() {
        let micros = |size: usize| Duration::from_micros(size.try_into().unwrap_or(u64::MAX));
        assert_linear_time(4000, |size| work(micros(size) * 25));
        let squared = |size: usize| work(micros(size * size) / 40);
        let noticed = panic::catch_unwind(|| assert_linear_time(2000, squared));
        assert!(noticed.is_err());
    }

    #[test]
    #[should_panic(expected = "grows faster")]
    fn detects_short_quadratic_work() {
        assert_linear_time(100, |size| {
            work(Duration::from_micros((size * size) as u64));
        });
    }

    #[test]
    #[should_panic(expected = "too small")]
    fn rejects_input_too_small_to_measure() {
        assert_linear_time(100, |_| work(Duration::from_millis(5)));
    }
}
