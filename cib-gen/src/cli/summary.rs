//! The summary on stderr: what changes, the result, each risk, and the next command.

mod effects;
mod next_steps;

use cib_lint::fencing::{Outcome, Split};
use cib_model::input::Companions;
use cib_model::internal::Quorum;
use cib_model::secrets::Secrets;
use cib_model::{Cluster, SourceFile, parse};

use super::arguments::GenerateArguments;
use super::message::Messages;
use super::replaced_cib::Answer;
use crate::base::context::ClusterContext;
use crate::diagnostic::error::{Problem, force_advice};
use crate::diagnostic::message::Kind;
use crate::diagnostic::note::Note;
use crate::diagnostic::text::escape_unprintable;
use crate::generate::output::Generated;
use crate::review::Reviewed;

/// The maximum number of names listed in one line.
const MAX_NAMES: usize = 4;

/// A line of the table: its heading and its text.
type Line = (&'static str, String);

/// Prints the summary. `--quiet` leaves only the notes and warnings.
pub(super) fn print(
    arguments: &GenerateArguments,
    reviewed: &Reviewed,
    context: &ClusterContext<'_>,
    knows_votes: bool,
    answer: Answer,
    secrets: &Secrets<'_>,
    messages: &mut Messages,
) {
    let mut lines = if arguments.quiet {
        Vec::new()
    } else {
        table(reviewed, context, knows_votes)
    };
    let has_table = !lines.is_empty();
    if let Some(comparison) = &reviewed.comparison
        && arguments.diff
        && !arguments.quiet
    {
        lines.extend(effects::lines(comparison, reviewed.safety));
    }
    messages.table(lines, secrets);

    let omitted = if has_table {
        Kind::Change
    } else {
        Kind::Background
    };
    for mut message in reviewed.summary_messages() {
        // A standing risk is reported with every change, so it gets one line.
        if message.kind == Kind::Background {
            message.help = None;
        }
        if message.kind != omitted {
            messages.message(message, secrets);
        }
    }

    let refusals = reviewed.refusals(arguments.reach.forced_ids());
    if !refusals.is_empty() && !arguments.reach.forces_all() {
        let ids: Vec<_> = refusals.iter().flat_map(Problem::ids).collect();
        let advice = force_advice(&ids);
        messages.closing(&[format!(
            "Without `--diff`, cib-gen refuses this change; {advice}."
        )]);
    } else if has_table {
        messages.closing(&next_steps::sentences(
            arguments,
            reviewed,
            context.base,
            answer,
        ));
    }
}

/// Returns whether the base differs from the specification.
pub(super) fn differs(generated: &Generated) -> bool {
    !generated.edits.is_empty() || remaining_differences(generated).next().is_some()
}

/// Returns the notes about differences that cib-gen leaves in place, unless it may prune or adopt.
fn remaining_differences(generated: &Generated) -> impl Iterator<Item = &Note> {
    generated.plan.notes.iter().filter(|note| {
        matches!(
            note,
            Note::LeftBehind { .. } | Note::TargetStays { .. } | Note::MayFenceOldHost { .. }
        )
    })
}

/// Prints the result of `--check`.
pub(super) fn print_check(
    reviewed: &Reviewed,
    base: Option<&SourceFile>,
    is_quiet: bool,
    secrets: &Secrets<'_>,
    messages: &mut Messages,
) {
    let name = escape_unprintable(base.map_or("", SourceFile::name));
    if differs(&reviewed.generated) {
        for note in remaining_differences(&reviewed.generated) {
            messages.note(note, secrets);
        }
        messages.warning(&format!("{name} differs from the specification"));
    } else if !is_quiet {
        messages.remark(&format!("{name} matches the specification"));
        for warning in reviewed.warnings() {
            messages.message(warning, secrets);
        }
    }
}

/// Returns the changes and their result. It is empty if nothing changes, because a note already reports that.
fn table(reviewed: &Reviewed, context: &ClusterContext<'_>, knows_votes: bool) -> Vec<Line> {
    let generated = &reviewed.generated;
    if context.base.is_some() && generated.edits.is_empty() {
        return Vec::new();
    }

    let mut lines = vec![("changes", reviewed.changes().join("; "))];
    if let Some(report) = &reviewed.fencing {
        lines.push(("fencing", report.summary()));
        if !knows_votes && let Some(aid) = assumed_aid(reviewed) {
            lines.push((
                "quorum",
                format!("assumes {aid}; pass `--corosync FILE` to check"),
            ));
        }
        lines.extend(
            report
                .split
                .as_ref()
                .and_then(describe_survivor)
                .map(|text| ("split", text)),
        );
    }
    lines
}

/// Describes what the survivor needs for its quorum, if the result is a pair.
fn assumed_aid(reviewed: &Reviewed) -> Option<&'static str> {
    let generated = &reviewed.generated;
    let source = generated.configuration_file.clone();
    let parsed = parse(&source).ok()?;
    let cluster = Cluster::new(&parsed, Some(generated.plan.version));
    Quorum::new(&cluster, &Companions::default()).assumed_aid()
}

fn describe_survivor(split: &Split) -> Option<String> {
    let [first, second] = split.halves.each_ref().map(|half| half.nodes.join("`, `"));
    Some(match split.outcome {
        Outcome::FirstWins | Outcome::OnlyFirst => {
            format!("`{first}` survives and fences `{second}`")
        }
        Outcome::SecondWins | Outcome::OnlySecond => {
            format!("`{second}` survives and fences `{first}`")
        }
        Outcome::Either => "either side can survive".to_owned(),
        Outcome::ByPriority => "the node with the more important resources survives".to_owned(),
        Outcome::ByQuorum => "the partition that keeps quorum survives".to_owned(),
        Outcome::Nobody => "neither half fences the other".to_owned(),
        Outcome::Undecided => return None,
    })
}
