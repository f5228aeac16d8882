//! From a specification and what it meets to a configuration that is checked.

mod document;
mod elements;
pub(crate) mod merge;
pub(crate) mod output;
mod prune;
mod verify;

use cib_model::cluster::FenceDevice;
use cib_model::text::Edit;
use cib_model::{SourceFile, Span};

use crate::base::context::ClusterContext;
use crate::base::{self, Base};
use crate::diagnostic::error::{Error, Input, Problem};
use crate::diagnostic::note::Note;
use crate::generate::document::document;
use crate::generate::merge::{Merged, merge};
use crate::generate::output::Generated;
use crate::generate::prune::prune;
use crate::plan::{self, Plan, work_out};
use crate::spec::Spec;

/// Makes a configuration for a specification: a new one, or the base with what it lacks.
///
/// # Errors
///
/// [`Problem`] says what of the surroundings, or of the specification in them, stands in the way.
pub fn generate(spec: &Spec, surroundings: &ClusterContext<'_>) -> Result<Generated, Error> {
    let mut generated = match prune(spec, surroundings)? {
        None => made(spec, surroundings)?,
        Some(pruned) => {
            let rest = ClusterContext {
                base: Some(&pruned.source),
                ..*surroundings
            };
            let made = made(spec, &rest);
            pruned.around(made)?
        }
    };
    if surroundings.base.is_some() && generated.edits.is_empty() {
        generated.plan.notes.push(Note::NothingToChange);
    }
    Ok(generated)
}

/// A new configuration, or a base in which nothing is left to remove with the specification merged into it.
fn made(spec: &Spec, surroundings: &ClusterContext<'_>) -> Result<Generated, Error> {
    surroundings.read(|base, corosync| {
        let mut plan = work_out(spec, base, corosync, surroundings.pacemaker)?;
        let Some(base) = base else {
            let document = document(&plan);
            return Ok(Generated {
                configuration: document.clone(),
                document,
                edits: Vec::new(),
                plan,
            });
        };
        let merged = merge(&plan, base)?;
        check(spec, surroundings, &plan, &merged, base)?;
        plan.notes.extend(merged.notes);
        Ok(Generated {
            document: merged.document,
            configuration: merged.configuration,
            edits: merged.edits,
            plan,
        })
    })
}

/// Works out what the configuration has to have, beside what the base has; nothing is written.
///
/// ```
/// use cib_gen::{Encryption, Spec, ClusterContext, plan};
///
/// let spec = Spec::new("lxc+ssh://root@h/", ["a", "b"], Encryption::Required)?;
/// let plan = plan(&spec, &ClusterContext::default())?;
/// assert_eq!(plan.devices[0].id, "fence-a");
/// assert_eq!(plan.devices[0].parameter("pcmk_delay_base"), Some("10s"));
/// assert_eq!(plan.devices[1].parameter("pcmk_delay_base"), None);
/// # Ok::<(), cib_gen::Error>(())
/// ```
///
/// # Errors
///
/// [`Problem`] says what of the specification does not fit the surroundings.
pub fn plan(spec: &Spec, surroundings: &ClusterContext<'_>) -> Result<Plan, Error> {
    surroundings.read(|base, corosync| work_out(spec, base, corosync, surroundings.pacemaker))
}

/// Whether the result is valid, has what was planned, so that merging once more would change nothing, and somebody may run
/// it.
fn check(
    spec: &Spec,
    surroundings: &ClusterContext<'_>,
    planned: &Plan,
    merged: &Merged,
    before: &Base<'_>,
) -> Result<(), Error> {
    let source = SourceFile::new("the result", merged.document.as_str());
    let result = ClusterContext {
        base: Some(&source),
        ..*surroundings
    };
    result.read(|result, corosync| {
        let Some(result) = result else { return Ok(()) };
        base::schema::check_valid(result.parsed, before.parsed)?;
        let again = work_out(spec, Some(result), corosync, surroundings.pacemaker)?;
        let Some(edit) = merge::configuration_edits(&again, result)
            .into_iter()
            .next()
        else {
            return verify::check(planned, &result.cluster, &before.cluster);
        };
        Err(overridden(&again, result, &edit, before))
    })
}

/// What has a value that no edit of ours could change. The base has the place, where it has the device or the option.
fn overridden(again: &Plan, result: &Base<'_>, edit: &Edit, before: &Base<'_>) -> Error {
    if let Some(option) = again.options.first() {
        let setting = plan::option_setting(&before.cluster, option.name);
        let span = setting.map_or(Span::NONE, |setting| setting.value.span());
        return Problem::OptionOverridden {
            name: option.name,
            value: option.value.clone(),
        }
        .at(Input::Base, span);
    }
    let at = edit.span.start();
    let mut devices = result.cluster.fence_devices().iter();
    let device = devices.find(|device| {
        let whole = device.resource.primitive.place.whole;
        whole.start() <= at && at <= whole.end()
    });
    let first = || again.devices.first().map_or("", |device| &device.id);
    let id = device.map_or_else(first, FenceDevice::id);
    let mut known = before.cluster.fence_devices().iter();
    let span = known
        .find(|device| device.id() == id)
        .map(FenceDevice::span);
    Problem::Overridden(id.to_owned()).at(Input::Base, span.unwrap_or(Span::NONE))
}
