//! Generates and verifies a configuration from a specification.

pub(crate) mod document;
mod elements;
mod machines;
mod merge;
pub(crate) mod output;
mod prune;
mod verify;

use std::borrow::Cow;

use cib_model::cluster::FenceDevice;
use cib_model::text::{Edit, apply_edits};
use cib_model::{Cluster, SourceFile, Span};

use crate::base::context::ClusterContext;
use crate::base::membership::Membership;
use crate::base::{self, Base};
use crate::diagnostic::error::{Error, Input, Problem};
use crate::diagnostic::note::Note;
use crate::generate::document::render_standalone_cib;
use crate::generate::merge::{Merged, merge};
use crate::generate::output::Generated;
use crate::generate::prune::{Pruned, prune};
use crate::plan::devices::{opt_in, startup};
use crate::plan::existing::delays::cluster_delay;
use crate::plan::existing::targets::check_default_domains;
use crate::plan::{self, Plan, build_plan};
use crate::spec::Spec;

/// Generates a new configuration, or merges the specification into the base. The caller reviews the result.
pub(crate) fn draft(spec: &Spec, context: &ClusterContext<'_>) -> Result<Generated, Error> {
    context.read(|base, _| match base {
        Some(base) => check_default_domains(spec, &base.cluster),
        None => Ok(()),
    })?;

    // Devices that are no longer wanted are removed first, and the rest is merged into what remains.
    let inputs = Inputs::prepare(spec, context)?;
    let mut generated = inputs.pass_to(generate_or_merge)?;
    if let Some(pruned) = inputs.pruned {
        pruned.map_to_base(&mut generated);
    }

    // The result must switch off the right machine for each node.
    let warnings = machines::verify(spec, &generated, context)?;
    generated.plan.notes.extend(warnings);

    if context.base.is_some() && generated.edits.is_empty() {
        generated.plan.notes.push(Note::NothingToChange);
    }
    Ok(generated)
}

/// The specification, adapted to the platform and the delays of the base, and the base without what `--prune` removes.
pub(crate) struct Inputs<'i> {
    spec: Cow<'i, Spec>,
    context: &'i ClusterContext<'i>,
    pruned: Option<Pruned>,
}

impl<'i> Inputs<'i> {
    pub(crate) fn prepare(spec: &'i Spec, context: &'i ClusterContext<'i>) -> Result<Self, Error> {
        context.read(|base, corosync| {
            let Some(base) = base else {
                return Ok(Self {
                    spec: Cow::Borrowed(spec),
                    context,
                    pruned: None,
                });
            };

            let mut spec = spec.for_platform(&base.cluster)?;
            spec.to_mut().cluster_delay = cluster_delay(&base.cluster);
            let pruned = prune(&spec, base, corosync)?;
            Ok(Self {
                spec,
                context,
                pruned,
            })
        })
    }

    /// Calls `step` with these inputs. The span of an error refers to the original base.
    pub(crate) fn pass_to<T>(
        &self,
        step: impl FnOnce(&Spec, &ClusterContext<'_>) -> Result<T, Error>,
    ) -> Result<T, Error> {
        let Some(pruned) = &self.pruned else {
            return step(&self.spec, self.context);
        };

        let context = ClusterContext {
            base: Some(&pruned.source),
            ..*self.context
        };
        step(&self.spec, &context).map_err(|error| pruned.map_error(error))
    }
}

/// Generates a new configuration, or merges into a base that is already pruned.
fn generate_or_merge(spec: &Spec, context: &ClusterContext<'_>) -> Result<Generated, Error> {
    context.read(|base, corosync| {
        let mut plan = build_plan(spec, base, corosync, context.pacemaker)?;
        let Some(base) = base else {
            return Ok(standalone(plan));
        };

        if base.cluster.is_symmetric() == Some(false) {
            let membership = Membership::new(Some(&base.cluster), corosync);
            add_opt_ins(&mut plan, base, &membership)?;
        }

        let merged = merge(&plan, base)?;
        let warnings = verify_merged_result(spec, context, &plan, &merged, base)?;
        plan.notes.extend(merged.notes.into_iter().chain(warnings));
        Ok(Generated {
            document: merged.document,
            configuration: merged.configuration,
            edits: merged.edits,
            plan,
        })
    })
}

fn standalone(plan: Plan) -> Generated {
    let document = render_standalone_cib(&plan);
    Generated {
        configuration: document.clone(),
        document,
        edits: Vec::new(),
        plan,
    }
}

/// In an opt-in cluster, a device runs only where a constraint allows it. A trial merge shows which ones are missing.
fn add_opt_ins(
    plan: &mut Plan,
    base: &Base<'_>,
    membership: &Membership<'_, '_>,
) -> Result<(), Error> {
    let edits = merge::configuration_edits(plan, base);
    let text = SourceFile::new("the result", apply_edits(base.source.text(), &edits));
    let parsed = base::read_base(&text)?;
    opt_in::plan_opt_ins(
        &mut plan.devices,
        membership,
        &Cluster::new(&parsed, Some(plan.version)),
    );
    Ok(())
}

/// Computes the devices, levels and options that the configuration needs, without generating any text.
/// [`generate_reviewed`](crate::review::generate_reviewed) also checks what the plan does to the cluster.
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
/// Fails if the specification conflicts with the cluster; see [`Problem`].
pub fn plan(spec: &Spec, context: &ClusterContext<'_>) -> Result<Plan, Error> {
    Inputs::prepare(spec, context)?.pass_to(|spec, context| {
        context.read(|base, corosync| build_plan(spec, base, corosync, context.pacemaker))
    })
}

/// Verifies the merged result: it must be valid, a second merge must change nothing, and some node must be able to run
/// each device. Returns the warnings about devices that will stay stopped.
fn verify_merged_result(
    spec: &Spec,
    context: &ClusterContext<'_>,
    planned: &Plan,
    merged: &Merged,
    before: &Base<'_>,
) -> Result<Vec<Note>, Error> {
    let source = SourceFile::new("the result", merged.document.as_str());
    let result = ClusterContext {
        base: Some(&source),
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

        verify::check_fencing_possible(planned, &result.cluster, &before.cluster)?;
        Ok(startup::note_stopped_devices(
            &planned.devices,
            &result.cluster,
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
