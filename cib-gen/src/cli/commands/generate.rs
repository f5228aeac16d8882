//! `cib-gen SPEC`: generates a configuration, or merges fencing into an existing one.

use std::io::{self, IsTerminal as _};

use cib_lint::Cause;
use cib_lint::system::diff;
use cib_lint::system::output_stream::OutputStream;
use cib_model::SourceFile;
use clap::ColorChoice;

use crate::base::context::ClusterContext;
use crate::cli::arguments::GenerateArguments;
use crate::cli::done::CommandOutput;
use crate::cli::message::{Failure, Messages, input_secrets, use_color};
use crate::cli::output::Destination;
use crate::cli::scope_export::{self, ScopeExport};
use crate::cli::{output_file, replaced_cib, summary};
use crate::diagnostic::note::Note;
use crate::generate::output::Generated;
use crate::review::{ReviewOptions, generate_for_running_votes};

/// Returns the configuration or its diff, for stdout. Notes and the summary go to stderr.
pub(in crate::cli) fn run(
    arguments: &GenerateArguments,
    color: ColorChoice,
    messages: &mut Messages,
) -> Result<CommandOutput, Failure> {
    arguments.check_force()?;
    arguments.check_output()?;
    let files = arguments.cluster.read(arguments.source.files(), messages)?;
    let given = files.context(arguments.pacemaker);
    // Only `--check` takes an export: a document that is written from it would lack the version and the status.
    let export = if arguments.check {
        read_checked_base(&given)?
    } else {
        None
    };
    let context = ClusterContext {
        base: export.as_ref().map(|export| &export.cib).or(given.base),
        ..given
    };
    let path = arguments.cluster.base_path();
    arguments.output.check_base(path, context.base)?;
    let (spec, file) = arguments.source.read(&context)?;
    let spec = arguments.apply_merge_flags(spec);
    // A preview applies nothing, so it shows the harm instead of refusing it.
    let options = ReviewOptions {
        force: arguments.reach.forces_all() || arguments.diff || arguments.check,
        forced_ids: arguments.reach.forced_ids(),
        format: arguments.output.format,
        ..ReviewOptions::default()
    };
    let located = |error| Failure::from_input_error(error, file.as_ref(), &context);
    let mut reviewed =
        generate_for_running_votes(&spec, &context, files.running_votes.as_ref(), options)
            .map_err(located)?;
    if let Some(export) = &export {
        export.check_release(&spec, &context, &reviewed.generated)?;
        // This note is about replacing the CIB with the base, which an export cannot do.
        reviewed.remove_note(&Note::StatusMissing);
    }
    // In a terminal, the configuration would push the messages off the screen.
    let destination = arguments.output.destination();
    let is_printed = destination == Destination::Stream(OutputStream::STDOUT);
    if is_printed && (arguments.diff || !arguments.check) && io::stdout().is_terminal() {
        messages.defer();
    }
    let answer = replaced_cib::check(arguments, context.base, &mut reviewed)?;

    let generated = &reviewed.generated;
    let secrets = input_secrets(file.as_ref(), &context);

    let output = if arguments.diff {
        let color = use_color(color, io::stdout().is_terminal());
        render_diff(given.base, export.as_ref(), generated, color).into_bytes()
    } else if arguments.check {
        Vec::new()
    } else {
        match destination {
            Destination::File(path) => {
                let bytes = reviewed.emit_for_file().map_err(located)?;
                let document = &generated.document;
                for note in output_file::write(path, &bytes, document, context.base, arguments)? {
                    messages.message(note, &secrets);
                }
                Vec::new()
            }
            Destination::Stream(OutputStream::STDOUT) => reviewed.emit().map_err(located)?,
            Destination::Stream(stream) => {
                let bytes = reviewed.emit().map_err(located)?;
                stream.write(&bytes).map_err(Failure::Write)?;
                Vec::new()
            }
        }
    };
    if let Some(note) = &files.note
        && !(arguments.quiet && note.cause == Cause::Assumed)
    {
        messages.remark(&note.to_string());
    }
    if arguments.check {
        summary::print_check(&reviewed, context.base, arguments.quiet, &secrets, messages);
        if !generated.edits.is_empty() {
            messages.help(match export {
                Some(_) if arguments.diff => "to make the changes, run cib-gen on a node with `--live` instead of `--check`, `--diff` and `--base`",
                Some(_) => "add `--diff` to see the changes; to make them, run cib-gen on a node with `--live` instead of `--check` and `--base`",
                None => "run cib-gen with `--diff` to see the changes, and without `--check` to make them",
            });
        }
        return Ok(CommandOutput {
            bytes: output,
            status: u8::from(summary::differs(generated)),
        });
    }

    let knows_votes = context.corosync.is_some() || files.running_votes.is_some();
    summary::print(
        arguments,
        &reviewed,
        &context,
        knows_votes,
        answer,
        &secrets,
        messages,
    );
    Ok(output.into())
}

/// Fails unless `--check` has XML to compare with. Returns the base as an export, if it is one.
fn read_checked_base<'s>(context: &ClusterContext<'s>) -> Result<Option<ScopeExport<'s>>, Failure> {
    let Some(base) = context.base else {
        return Err(Failure::Usage(
            "`--check` needs a configuration to compare with: add `--base FILE` or `--live`",
        ));
    };
    scope_export::refuse_other_syntax(context)?;
    Ok(ScopeExport::of(base, context.pacemaker))
}

/// Returns a unified diff from the base to the result. Without a base, every line is new.
fn render_diff(
    base: Option<&SourceFile>,
    export: Option<&ScopeExport<'_>>,
    generated: &Generated,
    color: bool,
) -> String {
    let nothing = SourceFile::new("/dev/null", "");
    let name = base.map_or("generated", SourceFile::name);
    let after = match export {
        Some(export) => SourceFile::new(name, export.merged_text(generated)),
        None => SourceFile::new(name, generated.configuration.as_str()),
    };
    diff::unified(base.unwrap_or(&nothing), &after, color)
}
