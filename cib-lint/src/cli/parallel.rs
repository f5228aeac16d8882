//! Parallel work on many inputs, with a progress line if it takes long.

use std::io::IsTerminal as _;
use std::sync::mpsc::{self, Receiver, RecvTimeoutError, Sender};
use std::thread::{self, Scope};
use std::time::Duration;

use cib_model::SourceFile;
use indicatif::{ProgressBar, ProgressDrawTarget, ProgressStyle};

use crate::linter::threads;
use crate::probe::{Check, Machine, Obstacle};
use crate::run::{Step, Workers};
use crate::system::crash;

/// The time after which the progress line appears.
const DELAY: Duration = Duration::from_secs(1);
/// The time between two updates of the line.
const TICK: Duration = Duration::from_millis(200);

/// Lints the clusters of a run in parallel. After a panic, the message names the files of its cluster.
pub(super) struct Parallel;

impl Workers for Parallel {
    fn map<T: Sync, R: Send>(
        &self,
        step: Step,
        items: &[T],
        work: impl Fn(&T) -> R + Sync,
    ) -> Vec<R> {
        let (doing, done) = match step {
            Step::Lint => ("checking", "clusters checked"),
            Step::Preview => ("previewing", "clusters previewed"),
            Step::Verify => ("verifying", "clusters verified"),
            Step::Predict => ("comparing", "clusters compared"),
        };
        match items {
            [item] => vec![with_progress(doing, || work(item))],
            _ => map(items, done, work),
        }
    }

    fn with_files<R>(&self, files: &[SourceFile], work: impl FnOnce() -> R) -> R {
        crash::with_files(files.iter().map(SourceFile::name), work)
    }
}

/// Maps the items in parallel and in order. `done` completes the progress line: `12 of 400 archives read, 3s`.
pub(super) fn map<T: Sync, R: Send>(
    items: &[T],
    done: &'static str,
    work: impl Fn(&T) -> R + Sync,
) -> Vec<R> {
    if items.is_empty() {
        return Vec::new();
    }
    with_count(items.len(), done, |advance| {
        threads::map(threads::available(), items, || {
            |item: &T| {
                let result = work(item);
                advance();
                result
            }
        })
    })
}

/// Runs work that has `total` steps, and calls its argument after each. `done` completes the progress line.
pub(super) fn with_count<R>(
    total: usize,
    done: &'static str,
    work: impl FnOnce(&(dyn Fn() + Sync)) -> R,
) -> R {
    let bar = &hidden_bar("{pos} of {len} {msg}, {elapsed}", done);
    bar.set_length(total as u64);
    showing(bar, || work(&|| bar.inc(1)))
}

/// Runs the checks of a probe, and counts those that are done.
pub(super) fn probe(checks: &[Check], seconds: Option<u64>) -> Vec<Result<Machine, Obstacle>> {
    with_count(checks.len(), "checks done", |advance| {
        crate::probe::run_within(checks, seconds.map(Duration::from_secs), advance)
    })
}

/// Runs work whose length is not known, with a line such as `simulating, 3s`.
pub(super) fn with_progress<R>(doing: &'static str, work: impl FnOnce() -> R) -> R {
    showing(&hidden_bar("{msg}, {elapsed}", doing), work)
}

fn showing<R>(bar: &ProgressBar, work: impl FnOnce() -> R) -> R {
    if !std::io::stderr().is_terminal() {
        return work();
    }
    thread::scope(|scope| {
        let _running = start_drawing(scope, bar);
        work()
    })
}

/// Starts the thread that draws the progress line. Dropping the result ends it.
fn start_drawing<'s>(scope: &'s Scope<'s, '_>, bar: &'s ProgressBar) -> Sender<()> {
    let (running, ended) = mpsc::channel();
    // If no thread can be started, there is no progress line.
    let _ = thread::Builder::new().spawn_scoped(scope, move || draw_progress(bar, &ended));
    running
}

fn hidden_bar(template: &str, message: &'static str) -> ProgressBar {
    let bar = ProgressBar::hidden();
    if let Ok(style) = ProgressStyle::with_template(template) {
        bar.set_style(style);
    }
    bar.with_message(message)
}

/// Draws the bar on stderr, if that is a terminal, from [`DELAY`] until the channel is closed.
fn draw_progress(bar: &ProgressBar, ended: &Receiver<()>) {
    let is_running_after = |time| ended.recv_timeout(time) == Err(RecvTimeoutError::Timeout);
    if !is_running_after(DELAY) {
        return;
    }
    bar.set_draw_target(ProgressDrawTarget::stderr());
    bar.tick();
    while is_running_after(TICK) {
        bar.tick();
    }
    bar.finish_and_clear();
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn keeps_results_in_input_order() {
        let things: Vec<u64> = (0..50).collect();
        let doubled = map(&things, "doubled", |thing| {
            // The first items take longest.
            thread::sleep(Duration::from_micros(50 - thing));
            thing * 2
        });
        assert_eq!(doubled, (0..50).map(|it| it * 2).collect::<Vec<_>>());
        let none: [u8; 0] = [];
        assert!(map(&none, "done", |it| *it).is_empty());
    }
}
