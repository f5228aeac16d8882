//! Reads a merged document again, to verify that it has what was planned.

use cib_model::cluster::FenceDevice;
use cib_model::text::Edit;
use cib_model::value::DateTime;
use cib_model::{Cluster, Span};

use super::output::Generated;
use super::{merge, verify};
use crate::base::context::ClusterContext;
use crate::base::{self, Base};
use crate::diagnostic::error::{Error, Input, Problem};
use crate::diagnostic::note::Note;
use crate::plan::devices::startup;
use crate::plan::{self, Plan, build_plan};
use crate::spec::Spec;

/// Verifies the merged result: it must be valid, a second merge must change nothing, and some node must be able to run
/// each device. Returns the warnings about devices that will stay stopped.
pub(super) fn verify_merged_result(
    spec: &Spec,
    context: &ClusterContext<'_>,
    merged: &Generated,
    before: &Base<'_>,
    now: Option<DateTime>,
) -> Result<Vec<Note>, Error> {
    let planned = &merged.plan;
    let result = ClusterContext {
        base: Some(&merged.document_file),
        ..*context
    };
    result.read(|result, corosync| {
        let Some(result) = result else {
            return Ok(Vec::new());
        };

        base::schema::check_valid(result.parsed, before.parsed)?;

        // If a second merge would still edit something, the base overrides a value that the first has written.
        let again = build_plan(spec, Some(result), corosync, context.pacemaker)?;
        if let Some(edit) = merge::configuration_edits(&again, result).first() {
            return Err(override_error(&again, result, edit, before));
        }

        // A ban with a lifetime counts until it ends.
        let current = Cluster::new(result.parsed, Some(result.cluster.version)).at(now);
        verify::check_fencing_possible(planned, &current, &before.cluster)?;
        Ok(startup::note_stopped_devices(
            &planned.devices,
            &current,
            &before.cluster,
        ))
    })
}

/// Returns the error for a planned value that the base still overrides after the merge. Its span is in the base, if the
/// device or option exists there.
fn override_error(again: &Plan, result: &Base<'_>, edit: &Edit, before: &Base<'_>) -> Error {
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
