//! Finds the changed options of operations that nothing reads.

use std::collections::BTreeSet;

use super::{DESCRIPTION, intended_name};
use crate::cib::Operation;
use crate::cluster::{Cluster, OnFail, ResolvedPrimitive};
use crate::facts::{self, ReadBy};
use crate::simulation::diff::recovery::after_failed_stop;
use crate::value::{Duration, Role};

/// An unmodelled option of one operation.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct OperationOption<'c> {
    name: &'c str,
    action: &'c str,
    value: &'c str,
}

/// Returns the name and the action of each unmodelled option that differs between the old and the new operations of a primitive.
pub(super) fn changed<'c>(
    [old, new]: [&Cluster<'c>; 2],
    [before, after]: [&ResolvedPrimitive<'c>; 2],
) -> BTreeSet<(&'c str, &'c str)> {
    let (was, is) = (options(old, before), options(new, after));
    let is_correction =
        |name: &str| facts::operation_option(name).is_none() && intended_name(name).is_some();
    let removed = was
        .difference(&is)
        .filter(|option| !is_correction(option.name));
    let mut changed: BTreeSet<_> = removed
        .chain(is.difference(&was))
        .map(|option| (option.name, option.action))
        .collect();

    // After a failed stop, the comparison knows only fencing and blocking.
    let reaction = after_failed_stop(new, after);
    if !matches!(reaction, None | Some(OnFail::Fence | OnFail::Block))
        && reaction != after_failed_stop(old, before)
    {
        changed.insert(("on-fail", "stop"));
    }
    changed
}

fn options<'c>(
    cluster: &Cluster<'c>,
    primitive: &ResolvedPrimitive<'c>,
) -> BTreeSet<OperationOption<'c>> {
    let mut options = BTreeSet::new();
    for operation in cluster.operations(primitive) {
        let pairs = operation.meta_attributes.iter().flat_map(|set| &set.pairs);
        let pairs = pairs
            .filter_map(|pair| Some((pair.name.as_ref()?.as_str(), pair.value.as_ref()?.as_str())));
        let attributes = [
            operation
                .on_fail
                .as_ref()
                .map(|it| ("on-fail", it.as_str())),
            operation
                .requires
                .as_ref()
                .map(|it| ("requires", it.as_str())),
            operation.is_off().then_some(("enabled", "false")),
        ];
        for (name, value) in pairs.chain(attributes.into_iter().flatten()) {
            if reader_of(operation, name).is_unmodelled() {
                let action = operation.action();
                options.insert(OperationOption {
                    name,
                    action,
                    value,
                });
            }
        }
    }
    options
}

fn reader_of(operation: &Operation<'_>, name: &str) -> ReadBy {
    // No event is the failure of a probe, or of the monitor of a stopped resource.
    let watches_nothing = operation.action() == "monitor"
        && (operation.period() == Duration::ZERO || operation.for_role() == Some(Role::Stopped));
    let known = match name {
        DESCRIPTION => Some(ReadBy::Inert),
        "on-fail" if watches_nothing => None,
        "on-fail" => facts::action(operation.action()).map(|action| action.on_fail_read_by),
        _ => facts::operation_option(name).map(|option| option.read_by),
    };
    known.unwrap_or(ReadBy::Unmodelled)
}
