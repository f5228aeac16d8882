//! Notices the steps that were skipped while a node is removed from a running cluster.

use cib_model::corosync::CorosyncConf;
use cib_model::internal::is_in_membership;
use cib_rules::internal::{FORGETS_NODES_SINCE, ids};

use super::LintMessage;
use crate::base::Base;
use crate::base::membership::Membership;
use crate::diagnostic::error::{Error, Problem};
use crate::diagnostic::note::Note;
use crate::plan::Plan;
use crate::spec::Spec;

/// Fails if a node is online, but neither in `corosync.conf` nor in the specification.
///
/// The plan counts it as a member, so two remaining nodes would get no delay. The user's next step is to load the file.
pub(super) fn check_stopped(
    spec: &Spec,
    base: &Base<'_>,
    findings: &[LintMessage],
) -> Result<(), Error> {
    for finding in findings {
        if finding.rule == ids::NODE_NOT_IN_COROSYNC
            && let Some(node) = &finding.node
            && !spec.has_guest(node)
            && is_in_membership(&base.cluster, node)
        {
            return Err(Problem::StillOnline(node.clone()).in_spec(None));
        }
    }
    Ok(())
}

/// Returns a note for each removed node that `--prune` leaves without a device, if the running controllers may add it
/// to the CIB again.
pub(super) fn note_restarts(
    spec: &Spec,
    plan: &Plan,
    base: &Base<'_>,
    corosync: Option<&CorosyncConf<'_>>,
) -> Vec<Note> {
    let cluster = &base.cluster;
    let mut members = cluster.members().unwrap_or_default().into_iter();
    if !spec.prune
        || cluster.version >= FORGETS_NODES_SINCE
        || !members.any(|member| is_in_membership(cluster, &member.name))
    {
        return Vec::new();
    }

    let membership = Membership::new(Some(cluster), corosync);
    let mut notes = Vec::new();
    for device in cluster.fence_devices() {
        // A shared device stays, and loses the target.
        let is_planned = plan.devices.iter().any(|own| own.id == device.id());
        if !is_planned && !plan.removes(device.id()) {
            continue;
        }
        for target in device.known_targets() {
            if cluster.node(target.name).is_some()
                || membership.new_node(target.name).is_some()
                || plan.devices.iter().any(|own| own.has_target(target.name))
            {
                continue;
            }
            let note = Note::NodeMayReturn {
                node: target.name.to_owned(),
            };
            if !notes.contains(&note) {
                notes.push(note);
            }
        }
    }
    notes
}
