//! Determines how far a live migration has come, from the histories of its source and its target.

use super::results::exit;
use super::{History, Replay};
use crate::cib::LrmOperation;

/// The state of a live migration that still matters.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Migration {
    /// The source has done its part, and the target has not reported yet.
    Partial,
    /// Both nodes have done their part, but the source has not stopped.
    Dangling,
    /// The migration has failed, and the resource may be active on the target too.
    FailedOnTarget,
    /// The migration cannot continue, and the resource is active only on the source.
    Aborted,
}

impl<'c> Replay<'c> {
    /// Returns the target node of the last live migration that began here.
    pub(crate) fn migration_target(&self) -> Option<&'c str> {
        Some(self.migration?.migrate_target.as_ref()?.as_str())
    }

    /// Returns the state of that migration, or `None` if later operations have superseded it.
    pub(crate) fn migration_progress(
        &self,
        source: &History<'_, 'c>,
        target: Option<&History<'_, 'c>>,
        is_target_online: bool,
    ) -> Option<Migration> {
        let migrate_to = self.migration?;
        let changes_state = |operation: &LrmOperation<'_>| {
            matches!(
                operation.task(),
                "start" | "stop" | "migrate_to" | "migrate_from"
            )
        };
        let mut on_source = source.results().iter();
        let source_moved_on =
            on_source.any(|it| changes_state(it) && it.call() > migrate_to.call());
        let on_target = target.map_or_default(History::results);
        let migrate_from = on_target.iter().rev().find(|operation| {
            let from = operation.migrate_source.as_ref();
            operation.task() == "migrate_from"
                && from.is_some_and(|it| it.as_str() == source.node.name)
        });
        let mut results = on_target.iter().filter(|operation| {
            changes_state(operation)
                || (operation.task() == "monitor"
                    && operation.reported() == Some(exit::NOT_RUNNING))
        });
        let target_moved_on = results.any(|result| match migrate_from {
            Some(migrate_from) => result.call() > migrate_from.call(),
            None => {
                result.is_pending()
                    || (migrate_to.time().is_some() && result.time() > migrate_to.time())
            }
        });
        let target_may_run = is_target_online && !target_moved_on;
        if !migrate_to.has_succeeded() {
            return (target_may_run && !on_target.is_empty()).then_some(Migration::FailedOnTarget);
        }
        if source_moved_on {
            return (migrate_from.is_none() && target_may_run && !on_target.is_empty())
                .then_some(Migration::FailedOnTarget);
        }

        Some(match migrate_from.filter(|it| !it.is_pending()) {
            Some(result) if result.has_succeeded() => Migration::Dangling,
            _ if !target_may_run => Migration::Aborted,
            Some(_) => Migration::FailedOnTarget,
            None => Migration::Partial,
        })
    }
}
