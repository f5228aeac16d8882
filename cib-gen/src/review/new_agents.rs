//! Notices a change of agent during which the fencer can overlook the end of a monitor.
//!
//! The fencer waits for the metadata of an agent that it has not seen yet, and discards each `SIGCHLD` meanwhile
//! (`get_agent_metadata` in `daemons/fenced/fenced_commands.c`). The device of such a monitor cannot stop.

use cib_model::value::DateTime;
use cib_model::{Cluster, Version};

use crate::diagnostic::note::Note;
use crate::plan::Plan;

/// The first release that sends the signal again (commit `ea77f7818f` of Pacemaker).
const FIXED_SINCE: Version = Version::new(2, 1, 8);

/// Returns a note for each agent that no device uses yet, if the plan replaces a running device with a monitor.
pub(super) fn note_unread_metadata(plan: &Plan, cluster: &Cluster<'_>) -> Vec<Note> {
    if cluster.version >= FIXED_SINCE || !replaces_monitored_device(plan, cluster) {
        return Vec::new();
    }

    let existing = cluster.fence_devices();
    let mut notes = Vec::new();
    for device in &plan.devices {
        let note = Note::MetadataUnread {
            agent: device.agent.clone(),
        };
        // A library provides the metadata of cluster-glue's agents.
        if device.agent.starts_with("fence_")
            && !notes.contains(&note)
            && existing.iter().all(|old| old.agent() != device.agent)
        {
            notes.push(note);
        }
    }
    notes
}

fn replaces_monitored_device(plan: &Plan, cluster: &Cluster<'_>) -> bool {
    let is_replaced = |id: &str| {
        let mut notes = plan.notes.iter();
        notes.any(|note| matches!(note, Note::Replaced { device, .. } if device == id))
    };
    let active = cluster.active_instances(DateTime::from_epoch_seconds(0));
    active.iter().any(|instance| {
        cluster
            .fence_device(instance.resource)
            .is_some_and(|device| {
                (plan.removes(device.id()) || is_replaced(device.id()))
                    && cluster.recurring_monitor(&device.resource).is_some()
            })
    })
}
