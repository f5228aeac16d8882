//! Lets the caller of a run decide how its clusters are spread over threads, and how progress is shown.

use cib_model::SourceFile;

/// A step that is repeated for each cluster.
#[derive(Debug, Clone, Copy)]
pub(crate) enum Step {
    Lint,
    Preview,
    Verify,
    Predict,
}

/// Executes the steps of a [`Run`](super::Run).
pub(crate) trait Workers: Sync {
    /// Returns the result of `work` for each item, in their order.
    fn map<T: Sync, R: Send>(
        &self,
        step: Step,
        items: &[T],
        work: impl Fn(&T) -> R + Sync,
    ) -> Vec<R>;

    /// Runs `work`, which concerns these files.
    fn with_files<R>(&self, files: &[SourceFile], work: impl FnOnce() -> R) -> R;
}

/// Works on one cluster after the other, and shows nothing.
pub(super) struct InTurn;

impl Workers for InTurn {
    fn map<T: Sync, R: Send>(&self, _: Step, items: &[T], work: impl Fn(&T) -> R + Sync) -> Vec<R> {
        items.iter().map(work).collect()
    }

    fn with_files<R>(&self, _: &[SourceFile], work: impl FnOnce() -> R) -> R {
        work()
    }
}
