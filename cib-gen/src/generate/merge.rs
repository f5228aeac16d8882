//! Merges a plan into the base as text edits, which leave all other bytes unchanged.

mod device;
mod edits;
mod foreign;
mod sections;
mod topology;

use cib_model::text::{Edit, apply_edits};
use edits::Merge;
pub(crate) use edits::OptionSets;

use crate::base::{Base, status, version};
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
/// The result keeps the status section and the version of the base. The cluster then rejects it after any update, and its
/// difference from the base touches only the configuration. A higher version would bring back outdated state, such as a
/// revoked ticket. Only a base that has no status to keep gets a [higher `num_updates`](version).
///
/// # Errors
///
/// [`Problem::Foreign`](crate::diagnostic::error::Problem::Foreign) if a device that cib-gen did not create would have
/// to change, and [`Problem::Version`](crate::diagnostic::error::Problem::Version) if the base's version cannot be
/// incremented.
pub(crate) fn merge(plan: &Plan, base: &Base<'_>, sets: OptionSets) -> Result<Merged, Error> {
    let notes = foreign::check_foreign_devices(plan, base)?;
    let updates = version::next_num_updates(base.cluster.cib)?;
    let edits = apply_plan(plan, base, sets).finish();
    let configuration = apply_edits(base.source.text(), &edits);

    let document = if status::is_stateless(&base.cluster) {
        let mut whole = apply_plan(plan, base, sets);
        whole.raise_version(updates);
        apply_edits(base.source.text(), &whole.finish())
    } else {
        configuration.clone()
    };
    Ok(Merged {
        document,
        edits,
        configuration,
        notes,
    })
}

/// Returns the edits of a merge, except those to the version and status.
pub(crate) fn configuration_edits(plan: &Plan, base: &Base<'_>) -> Vec<Edit> {
    apply_plan(plan, base, OptionSets::Any).finish()
}

fn apply_plan<'b, 'c>(plan: &Plan, base: &'b Base<'c>, sets: OptionSets) -> Merge<'b, 'c> {
    let mut merge = Merge::new(base);
    for id in plan.element_ids() {
        merge.ids.take(id);
    }
    merge.merge_options(&plan.options, sets);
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
