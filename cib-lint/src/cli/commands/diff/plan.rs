//! Writes the plan of `cib-lint diff`, or says why a patch is withheld.

use super::exit_status;
use crate::cli::args::Color;
use crate::cli::args::diff::{DiffArgs, DiffFormat};
use crate::cli::commands::report;
use crate::cli::output::{self, Access};
use crate::cli::{CommandResult, EXIT_FINDINGS};
use crate::compare::DiffGate;
use crate::compare::consequences::gates::{ChangeGate, Reaction, reaction};
use crate::compare::plan::ReviewedPlan;
use crate::text::sanitize::plain;

/// Prints a plan, and on stderr its notes and what it makes worse.
pub(super) fn print(args: &DiffArgs, reviewed: &ReviewedPlan) -> CommandResult {
    let ReviewedPlan { plan, report } = reviewed;
    for note in &plan.notes {
        output::print_message(&plain(note));
    }
    let is_patch = args.format == DiffFormat::Patch;
    // A script has this note in its first comment.
    if is_patch && let Some(note) = &report.outdated {
        output::print_message(&plain(note));
    }

    let gate = if is_patch {
        ChangeGate::Patch
    } else {
        ChangeGate::Plan
    };
    for consequence in report
        .worse()
        .filter(|it| reaction(gate, it.kind) != Reaction::Pass)
    {
        output::print_message(&format_args!(
            "worse afterwards: {}",
            plain(&consequence.message)
        ));
    }
    if is_patch && let Some(refusal) = report.refuse_patch(&args.fail_on) {
        output::print_message(&plain(&refusal));
        return Ok(EXIT_FINDINGS);
    }

    for warning in &report.warnings {
        output::print_message(&format_args!("caution: {}", plain(warning)));
    }
    if !report.has_changes() {
        output::print_message(&"nothing to change");
    }
    report::write(
        (&args.report, args.format),
        (&args.paths, &args.settings),
        // A plan has the real passwords.
        Access::Owner,
        Color::Never,
        |_, _, out| out.write_all(plan.text.as_bytes()),
    )?;
    // A plan fails only for what `--fail-on` names.
    let gate = DiffGate {
        fail_on: args.fail_on.clone(),
        strict: false,
    };
    Ok(exit_status(report, args, gate))
}
