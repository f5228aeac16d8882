//! Generates and verifies a configuration from a specification.

pub(crate) mod document;
pub(crate) mod elements;
pub(crate) mod inputs;
mod machines;
pub(crate) mod merge;
pub(crate) mod output;
mod prune;
mod reread;
mod verify;

use cib_model::corosync::CorosyncConf;
use cib_model::text::apply_edits;
use cib_model::value::DateTime;
use cib_model::{Cluster, SourceFile};

use crate::base::context::ClusterContext;
use crate::base::membership::Membership;
use crate::base::{self, Base};
use crate::diagnostic::error::Error;
use crate::diagnostic::note::Note;
use crate::generate::document::render_standalone_cib;
use crate::generate::inputs::Inputs;
use crate::generate::merge::{OptionSets, merge};
use crate::generate::output::Generated;
use crate::generate::reread::verify_merged_result;
use crate::plan::devices::opt_in;
use crate::plan::existing::doubts::check_new_bans;
use crate::plan::existing::targets::check_default_domains;
use crate::plan::{Plan, build_plan};
use crate::spec::Spec;

/// Generates a new configuration, or merges the specification into the base. The caller reviews the result.
pub(crate) fn draft(
    spec: &Spec,
    context: &ClusterContext<'_>,
    now: Option<DateTime>,
    sets: OptionSets,
) -> Result<Generated, Error> {
    context.read(|base, corosync| {
        // A guest without a domain gets the name of its node, which must not replace the domain that the cluster fences.
        if let Some(base) = base {
            check_default_domains(spec, &base.cluster)?;
        }

        // Devices that are no longer wanted are removed first, and the rest is merged into what remains.
        let inputs = Inputs::prepare(spec, context, base, corosync)?;
        let mut generated = inputs.with_pruned_base(|spec, pruned, corosync| {
            generate_or_merge(spec, context, pruned, corosync, now, sets)
        })?;
        if let Some(pruned) = inputs.pruned {
            pruned.map_to_base(&mut generated);
        }

        // The result must switch off the right machine for each node of the original base.
        let warnings = machines::verify(spec, &generated, base)?;
        generated.plan.notes.extend(warnings);

        if base.is_some() && generated.edits.is_empty() {
            generated.plan.notes.push(Note::NothingToChange);
        }
        Ok(generated)
    })
}

/// Generates a new configuration, or merges into a base that is already pruned.
fn generate_or_merge(
    spec: &Spec,
    context: &ClusterContext<'_>,
    base: Option<&Base<'_>>,
    corosync: Option<&CorosyncConf<'_>>,
    now: Option<DateTime>,
    sets: OptionSets,
) -> Result<Generated, Error> {
    let mut plan = build_plan(spec, base, corosync, context.pacemaker)?;
    let Some(base) = base else {
        let document = render_standalone_cib(&plan);
        return Ok(Generated::new(document.clone(), document, Vec::new(), plan));
    };

    check_new_bans(&plan.devices, &base.cluster)?;
    if base.cluster.is_symmetric() == Some(false) {
        let membership = Membership::new(Some(&base.cluster), corosync);
        add_opt_ins(&mut plan, base, &membership)?;
    }

    let merged = merge(&plan, base, sets)?;
    let mut generated = Generated::new(merged.document, merged.configuration, merged.edits, plan);
    let warnings = verify_merged_result(spec, context, &generated, base, now)?;
    let notes = merged.notes.into_iter().chain(warnings);
    generated.plan.notes.extend(notes);
    Ok(generated)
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
/// [`generate_reviewed`](crate::review::generate_reviewed) also adds the constraints of an opt-in cluster, and refuses
/// a plan that would harm the cluster or replace a domain with the default. Use it for anything that you apply.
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
/// Fails if the specification conflicts with the cluster; see [`Problem`](crate::diagnostic::error::Problem).
pub fn plan(spec: &Spec, context: &ClusterContext<'_>) -> Result<Plan, Error> {
    context.read(|base, corosync| {
        Inputs::prepare(spec, context, base, corosync)?.with_pruned_base(|spec, base, corosync| {
            build_plan(spec, base, corosync, context.pacemaker)
        })
    })
}
