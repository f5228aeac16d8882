//! Reviews a result with cib-lint before the caller gets it, and refuses one that does harm.

mod changes;
mod fencing;
pub(crate) mod findings;
mod force;
mod help;
mod host_risks;
mod leaving_nodes;
mod new_agents;
mod new_nodes;
mod output;
mod warnings;

use cib_lint::compare::{CompareError, DiffReport};
use cib_lint::fencing::FencingReport;
use cib_lint::hazards::{ChangeReview, Hazard, HazardKind, StatedDelays};
use cib_lint::{Config, Linter};
use cib_model::value::DateTime;
use cib_model::{SourceFile, Version};
pub use findings::LintMessage;
pub use force::ForcedIds;
#[cfg(feature = "cli")]
pub(crate) use force::{BASE_DIFFERS, STATUS_MISSING};
use output::Inputs;
#[cfg(feature = "cli")]
pub(crate) use warnings::DELETES_CONFIGURATION;

use crate::base::context::ClusterContext;
use crate::diagnostic::error::{Error, Problem};
use crate::diagnostic::note::{Note, hazard_id};
use crate::diagnostic::safety::Safety;
use crate::diagnostic::serialize::JsonNote;
use crate::emit::Format;
use crate::generate::draft;
use crate::generate::merge::OptionSets;
use crate::generate::output::Generated;
use crate::plan::{AGENT_DELAY, Plan};
use crate::spec::Spec;

/// The settings of [`generate_reviewed`]. The default has those of the command.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct ReviewOptions {
    /// Whether to return a harmful merge with warnings instead of refusing it, like `--force`.
    pub force: bool,
    /// The refusals to override even without [`force`](Self::force), like `--force=ID`.
    pub forced_ids: ForcedIds,
    /// The time for rules with dates; by default, the current one. Without it, their effect is unknown.
    pub now: Option<DateTime>,
    /// The format in which the result will be applied. A replacement is refused while an action is in progress.
    pub format: Format,
}

impl Default for ReviewOptions {
    fn default() -> Self {
        Self {
            force: false,
            forced_ids: ForcedIds::default(),
            now: Config::standard().now,
            format: Format::Xml,
        }
    }
}

/// A configuration, and the result of its review. Show its [`warnings`](Self::warnings), and apply what [`emit`](Self::emit) returns.
///
/// Serde and `Debug` leave out the configuration, which can have secrets.
#[derive(Debug, Clone, PartialEq, Eq, serde::Serialize)]
#[non_exhaustive]
pub struct Reviewed {
    /// The configuration. The notes of its plan are only a part of the [`warnings`](Self::warnings).
    #[serde(rename = "notes", serialize_with = "serialize_notes")]
    pub generated: Generated,
    /// The effect of applying the configuration to the cluster of the base. A harmless change can leave an old mistake in place.
    pub safety: Safety,
    /// The findings of cib-lint about the generated fencing and about quorum, those that fail a core check, and those that the base did not have.
    pub findings: Vec<LintMessage>,
    /// The changes to the base, and the actions that they cause. `None` if nothing changes, or there is no base to compare with.
    pub comparison: Option<DiffReport>,
    /// The report of `cib-lint fencing` for the result. If neither that nor `corosync.conf` lists nodes, they are assumed to be the guests.
    pub fencing: Option<FencingReport>,
    /// The first refusal that [`ReviewOptions::force`] or [`ReviewOptions::forced_ids`] has overridden.
    pub overridden: Option<Problem>,
    #[serde(skip)]
    inputs: Inputs,
}

/// Generates a new configuration from a specification, or merges it into the base, and reviews the result, exactly as the command does.
///
/// # Errors
///
/// Fails if an input file is unusable, or the specification conflicts with the cluster; see [`Problem`]. The review adds
/// [`Problem::LintError`] for a mistake in a planned device, [`Problem::StillOnline`], [`Problem::Harmful`] and
/// [`Problem::ActionPending`].
pub fn generate_reviewed(
    spec: &Spec,
    context: &ClusterContext<'_>,
    options: ReviewOptions,
) -> Result<Reviewed, Error> {
    generate_for_running_votes(spec, context, None, options)
}

/// Like [`generate_reviewed`], with the output of `corosync-quorumtool -s` for a running cluster.
pub(crate) fn generate_for_running_votes(
    spec: &Spec,
    context: &ClusterContext<'_>,
    running_votes: Option<&SourceFile>,
    options: ReviewOptions,
) -> Result<Reviewed, Error> {
    let sets = match options.format {
        Format::Pcs => OptionSets::First,
        _ => OptionSets::Any,
    };
    let mut generated = draft(spec, context, options.now, sets)?;
    generated.plan.notes.retain(|note| match note {
        Note::ActionPending { .. } => options.format.replaces_configuration(),
        Note::StatusMissing => options.format == Format::Xml,
        _ => true,
    });

    let mut reviewed = review(
        generated,
        spec,
        context,
        running_votes,
        options.now,
        options.format,
    )?;
    if reviewed.overridden.is_none() {
        reviewed.overridden = reviewed.pending_action();
    }
    if options.force {
        Ok(reviewed)
    } else {
        refuse_harm(reviewed, options.forced_ids)
    }
}

fn refuse_harm(reviewed: Reviewed, forced: ForcedIds) -> Result<Reviewed, Error> {
    match reviewed.refusals(forced).into_iter().next() {
        Some(problem) => Err(problem.in_spec(None)),
        None => Ok(reviewed),
    }
}

impl Reviewed {
    /// Returns the refusals that remain if only these ids are forced.
    pub(crate) fn refusals(&self, forced: ForcedIds) -> Vec<Problem> {
        let mut problems = Vec::new();
        match self.overridden.clone() {
            Some(Problem::Harmful(mut harms)) => {
                harms.retain(|harm| !forced.contains(&hazard_id(harm)));
                problems.extend((!harms.is_empty()).then_some(Problem::Harmful(harms)));
            }
            Some(_) => {}
            None => return problems,
        }
        let is_refused = |problem: &Problem| !problem.ids().iter().all(|id| forced.contains(id));
        problems.extend(self.pending_action().filter(is_refused));
        problems
    }

    fn pending_action(&self) -> Option<Problem> {
        match self.generated.plan.pending_action()?.clone() {
            Note::ActionPending { action, resource } => {
                Some(Problem::ActionPending { action, resource })
            }
            _ => None,
        }
    }
}

/// Reviews the change itself, whichever format applies it, as if it were forced.
fn review(
    mut generated: Generated,
    spec: &Spec,
    context: &ClusterContext<'_>,
    running_votes: Option<&SourceFile>,
    now: Option<DateTime>,
    format: Format,
) -> Result<Reviewed, Error> {
    let related: Vec<_> = context
        .corosync
        .into_iter()
        .chain(running_votes)
        .cloned()
        .collect();
    let (hazards, comparison) = match context.base {
        Some(base) if !generated.edits.is_empty() => {
            match review_merge(base, &related, &generated, context.pacemaker, now) {
                Ok(review) => (review.hazards, Some(review.comparison)),
                Err(error) => (vec![Hazard::unpredicted(&error)], None),
            }
        }
        _ => (Vec::new(), None),
    };

    let result = new_nodes::result_once_joined(&generated, context)?;
    let findings = findings::relevant_findings(
        &result,
        spec,
        &generated.plan,
        &related,
        comparison.as_ref(),
        &hazards,
        now,
    )?;
    let notes = review_steps(spec, &generated.plan, context, &findings)?;
    generated.plan.notes.extend(notes);

    let harms: Vec<_> = hazards
        .iter()
        .filter(|hazard| is_refused(hazard, spec))
        .cloned()
        .collect();
    let overridden = (!harms.is_empty()).then_some(Problem::Harmful(harms));

    let fencing = fencing::fencing_report(&result, &generated.plan, &related, now);
    let broken = fencing
        .as_ref()
        .map_or_default(|(report, verdicts)| fencing::note_broken_guests(report, verdicts, spec));

    if let Some((report, _)) = &fencing {
        let note = fencing::note_only_guest(report, &generated.plan);
        generated.plan.notes.extend(note);
    }

    let safety = if generated.plan.pending_action().is_some()
        || new_nodes::may_fence_new_node(&generated.plan)
        || !broken.is_empty()
        || hazards
            .iter()
            .any(|hazard| hazard.kind != HazardKind::Unpredicted)
    {
        Safety::NeedsAttention
    } else if hazards.is_empty() && context.base.is_some() {
        Safety::Harmless
    } else {
        Safety::Unknown
    };
    generated
        .plan
        .notes
        .extend(hazards.into_iter().map(to_note).chain(broken));
    Ok(Reviewed {
        generated,
        safety,
        findings,
        comparison,
        fencing: fencing.map(|(report, _)| report),
        overridden,
        inputs: Inputs {
            base: context.base.cloned(),
            format,
            warnings: Vec::new(),
        },
    })
}

/// Checks the steps that a running cluster needs before the change, and returns notes about those that the base cannot show.
fn review_steps(
    spec: &Spec,
    plan: &Plan,
    context: &ClusterContext<'_>,
    findings: &[LintMessage],
) -> Result<Vec<Note>, Error> {
    context.read(|base, corosync| {
        let Some(base) = base else {
            return Ok(Vec::new());
        };
        leaving_nodes::check_stopped(spec, base, findings)?;
        let mut notes = leaving_nodes::note_restarts(spec, plan, base, corosync);
        notes.extend(new_agents::note_unread_metadata(plan, &base.cluster));
        Ok(notes)
    })
}

/// Compares the base with the result.
fn review_merge(
    base: &SourceFile,
    related: &[SourceFile],
    generated: &Generated,
    pacemaker: Option<Version>,
    now: Option<DateTime>,
) -> Result<ChangeReview, CompareError> {
    let mut config = Config::default();
    config.pacemaker = pacemaker;
    config.now = now;
    config.rules.retain(|rule| findings::is_about_fencing(rule));

    let old: Vec<_> = [base].into_iter().chain(related).cloned().collect();
    let new = generated.configuration_file.clone();
    ChangeReview::new(&old, &[new], &Linter::new(config))
}

/// Whether a hazard needs `--force`. What the specification states itself gets only a warning.
fn is_refused(hazard: &Hazard, spec: &Spec) -> bool {
    let states_agent_delay = spec
        .hypervisors
        .iter()
        .any(|hypervisor| hypervisor.parameter(AGENT_DELAY).is_some());
    hazard.is_refused(match (spec.states_delay(), states_agent_delay) {
        (false, false) => StatedDelays::None,
        (true, true) => StatedDelays::Both,
        _ => StatedDelays::One,
    })
}

fn to_note(hazard: Hazard) -> Note {
    match hazard {
        Hazard {
            kind: HazardKind::LostNodeFenced,
            node: Some(node),
            ..
        } => Note::FencedAtOnce { node },
        hazard => Note::Hazard(hazard),
    }
}

/// Serializes the notes of a result, with its secrets redacted.
fn serialize_notes<S: serde::Serializer>(
    generated: &Generated,
    serializer: S,
) -> Result<S::Ok, S::Error> {
    let result = generated.document_file.clone();
    let secrets = cib_model::secrets::Secrets::of([&result]);
    serializer.collect_seq(generated.plan.notes.iter().map(|note| {
        let mut note = JsonNote::new(note);
        secrets.hide_in_message(&mut note.message);
        note
    }))
}
