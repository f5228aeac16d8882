//! Finds the changes of `corosync.conf` that a reload cannot put into effect.

use std::collections::BTreeSet;

use cib_model::internal::{
    changed_corosync_settings, corosync_needs_restart, corosync_needs_same_value,
    corosync_reads_at_start, reload_endangers_sbd,
};
use cib_rules::internal::activation_steps;

use super::{Consequence, Kind};
use crate::linter::project::Project;
use crate::report::objects::quoted_names;

pub(super) fn find(old: &Project<'_>, new: &Project<'_>) -> Option<Consequence> {
    let needs_restart = |name: &String| {
        corosync_needs_same_value(as_address(name))
            || corosync_needs_restart(name)
            || corosync_reads_at_start(name)
            || (name.starts_with("quorum.")
                && reload_endangers_sbd(old.cluster, &[name]) == Some(true))
    };

    let old_copies = &old.companions.corosync;
    let mut settings = BTreeSet::new();
    let mut has_unchanged_copy = false;
    for (index, conf) in new.companions.corosync.iter().enumerate() {
        let before = old_copies.get(index).or(old_copies.first())?;
        // An excerpt does not show which settings the file lacks.
        if before.is_excerpt() == conf.is_excerpt() {
            let mut changed = changed_corosync_settings(before, conf);
            changed.retain(needs_restart);
            has_unchanged_copy |= changed.is_empty();
            settings.append(&mut changed);
        }
    }
    if settings.is_empty() {
        return None;
    }

    let settings = Vec::from_iter(settings);
    let names: Vec<_> = settings.iter().map(|name| as_address(name)).collect();
    let need = if names.iter().copied().any(corosync_needs_same_value) {
        "a stop of the whole cluster"
    } else if names.iter().copied().all(corosync_reads_at_start) {
        "a restart of the cluster software on each node"
    } else {
        "a restart of the whole cluster"
    };
    let message = format!("changing {} needs {need}", quoted_names(&settings));
    let steps = activation_steps(old.cluster, &names, has_unchanged_copy);
    Some(Consequence::new(Kind::ClusterRestart, message).with_help(Some(steps)))
}

/// Without a `nodelist`, `bindnetaddr` selects the address of each node, and needs the same steps.
fn as_address(setting: &str) -> &str {
    match setting {
        "totem.interface.bindnetaddr" => "nodelist.node.ring0_addr",
        other => other,
    }
}
