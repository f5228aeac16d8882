//! A plan into an existing configuration: text edits, so that everything else keeps its bytes.

mod device;
mod edits;
mod foreign;
mod sections;
mod topology;

use cib_model::text::{Edit, apply_edits};
pub(crate) use device::own_monitor;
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
    /// What was changed of the configuration itself, in the order of the base.
    pub(crate) edits: Vec<Edit>,
    /// The base with these edits alone: its version and its status are still its own.
    pub(crate) configuration: String,
    /// What the user should know of it.
    pub(crate) notes: Vec<Note>,
}

/// Merges a plan into the base that it was made for.
///
/// Two things change in any case: `num_updates`, so that the cluster refuses the document if somebody changed its
/// configuration meanwhile; and the status, of which only the nodes stay that are not online. A status is what the
/// cluster saw when it was asked; written back, it is believed, down to nodes that are gone by then. The cluster fills in
/// by itself what its controllers tell it; of a node that was stopped nobody tells it, and it would be fenced.
///
/// # Errors
///
/// [`Problem::Foreign`](crate::diagnostic::error::Problem::Foreign) where a device of somebody else would have to be changed;
/// [`Problem::Version`](crate::diagnostic::error::Problem::Version) where the base's version is none that could be counted on from.
pub(crate) fn merge(plan: &Plan, base: &Base<'_>) -> Result<Merged, Error> {
    let notes = foreign::judge(plan, base)?;
    let updates = version::next_updates(base.cluster.cib)?;
    let edits = configuration_edits(plan, base);
    let mut whole = planned(plan, base);
    whole.envelope(updates);
    Ok(Merged {
        document: apply_edits(base.source.text(), &whole.finish()),
        configuration: apply_edits(base.source.text(), &edits),
        edits,
        notes,
    })
}

/// What changes but the version and the status.
pub(crate) fn configuration_edits(plan: &Plan, base: &Base<'_>) -> Vec<Edit> {
    planned(plan, base).finish()
}

fn planned<'b, 'c>(plan: &Plan, base: &'b Base<'c>) -> Merge<'b, 'c> {
    let mut merge = Merge::new(base);
    for id in plan.element_ids() {
        merge.ids.take(id);
    }
    merge.options(&plan.options);
    for device in &plan.devices {
        merge.device(device);
    }
    for level in &plan.levels {
        merge.level(level);
    }
    let sections = std::mem::take(&mut merge.sections);
    sections.write(&mut merge.edits, base);
    merge
}
