//! Merges a plan into the base as text edits, which leave all other bytes unchanged.

mod device;
mod edits;
mod foreign;
mod sections;
mod topology;

use cib_model::text::{Edit, apply_edits};
use edits::Merge;

use crate::base::{Base, version};
use crate::diagnostic::error::Error;
use crate::diagnostic::note::Note;
use crate::plan::Plan;

/// A configuration with a plan merged into it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Merged {
    /// The whole configuration, ready for `cibadmin --replace --xml-pipe`.
    pub(crate) document: String,
    /// The edits to the configuration section, in document order.
    pub(crate) edits: Vec<Edit>,
    /// The base with only these edits applied; its version and status are unchanged.
    pub(crate) configuration: String,
    /// Notes for the user about the merge.
    pub(crate) notes: Vec<Note>,
}

/// Merges a plan into the base that it was made for.
///
/// Two things always change. `num_updates` is raised, so that the cluster rejects the document after a concurrent
/// configuration change. The status is reduced to the offline nodes, because the cluster would trust a stale status,
/// even for nodes that have since left. Controllers report the state of online nodes again, but a stopped node without
/// a state would be fenced.
///
/// # Errors
///
/// [`Problem::Foreign`](crate::diagnostic::error::Problem::Foreign) if a device that cib-gen did not create would have
/// to change, and [`Problem::Version`](crate::diagnostic::error::Problem::Version) if the base's version cannot be
/// incremented.
pub(crate) fn merge(plan: &Plan, base: &Base<'_>) -> Result<Merged, Error> {
    let notes = foreign::check_foreign_devices(plan, base)?;
    let updates = version::next_num_updates(base.cluster.cib)?;
    let edits = configuration_edits(plan, base);
    let mut whole = apply_plan(plan, base);
    whole.update_version_and_status(updates);
    Ok(Merged {
        document: apply_edits(base.source.text(), &whole.finish()),
        configuration: apply_edits(base.source.text(), &edits),
        edits,
        notes,
    })
}

/// Returns the edits of a merge, except those to the version and status.
pub(crate) fn configuration_edits(plan: &Plan, base: &Base<'_>) -> Vec<Edit> {
    apply_plan(plan, base).finish()
}

fn apply_plan<'b, 'c>(plan: &Plan, base: &'b Base<'c>) -> Merge<'b, 'c> {
    let mut merge = Merge::new(base);
    for id in plan.element_ids() {
        merge.ids.take(id);
    }
    merge.merge_options(&plan.options);
    for device in &plan.devices {
        merge.merge_device(device);
    }
    for level in &plan.levels {
        merge.merge_level(level);
    }
    let sections = std::mem::take(&mut merge.sections);
    sections.write(&mut merge.edits, base);
    merge
}
