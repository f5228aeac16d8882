//! `cib-gen spec`: derives a specification from a configuration, or from existing domains.

use cib_model::SourceFile;
use cib_model::text::shell_word;

use crate::base::context::ClusterContext;
use crate::cli::arguments::SpecArguments;
use crate::cli::input;
use crate::cli::message::{Failure, Messages, input_secrets};
use crate::diagnostic::error::Problem;
use crate::diagnostic::note::Note;
use crate::recover::found::doubtful::withhold_doubtful_targets;
use crate::recover::found::draft::{Draft, misspelt_parameters};
use crate::recover::note_on_merge;

/// Returns the specification as TOML, and prints its notes to stderr.
pub(in crate::cli) fn run(
    arguments: &SpecArguments,
    messages: &mut Messages,
) -> Result<String, Failure> {
    if let Some(file) = &arguments.from {
        return spec_from_configuration(&input::read_nonempty_file(file)?, arguments, messages);
    }

    let files = arguments.cluster.read(arguments.guests.files(), messages)?;
    let context = files.context(arguments.pacemaker);
    let Some(mut spec) = arguments.guests.read(&arguments.words, &context)? else {
        return match context.base {
            Some(base) if arguments.words.is_empty() => {
                spec_from_configuration(base, arguments, messages)
            }
            _ => Err(Failure::Usage(
                "the guests have no hypervisor: add `--uri` or `--discover`",
            )),
        };
    };

    let secrets = input_secrets(None, &context);
    for note in &spec.notes {
        messages.note(note, &secrets);
    }

    // Assumed guests have the domains of the existing devices.
    let mut notes = spec.notes.iter();
    if notes.any(|note| matches!(note, Note::GuestsAssumed { .. })) {
        let edits = context
            .read(
                |base, _| Ok(base.map(|base| withhold_doubtful_targets(&mut spec, &base.cluster))),
            )
            .map_err(|error| Failure::from_input_error(error, None, &context))?;
        for warning in edits.into_iter().flatten() {
            messages.message(warning, &secrets);
        }
    }
    Ok(spec.to_toml())
}

/// Derives a specification from an existing configuration.
fn spec_from_configuration(
    source: &SourceFile,
    arguments: &SpecArguments,
    messages: &mut Messages,
) -> Result<String, Failure> {
    let context = ClusterContext {
        pacemaker: arguments.pacemaker,
        ..ClusterContext::of(source)
    };
    let secrets = input_secrets(None, &context);
    let draft = context.read(|base, _| {
        let base = base.ok_or_else(|| Problem::NoDevices.in_spec(None))?;
        // These can be the cause of an error.
        for warning in misspelt_parameters(&base.cluster) {
            messages.message(warning, &secrets);
        }
        Draft::new(&base.cluster)
    });
    let mut draft = draft.map_err(|error| Failure::from_input_error(error, None, &context))?;

    let mut needs_merge = true;
    if let Some(mut spec) = draft.spec {
        spec.adopt = true;
        let note = note_on_merge(&spec, &context);
        needs_merge = note.is_some();
        draft
            .notes
            .extend(note.filter(|note| matches!(note, Note::WouldBeRefused { .. })));
    }

    let is_insecure = draft
        .notes
        .iter()
        .any(|note| matches!(note, Note::NotEncrypted { .. }));
    for mut note in draft.notes {
        note.redact(&secrets);
        messages.note(&note, &secrets);
    }
    for warning in draft.warnings {
        messages.message(warning, &secrets);
    }
    if draft.has_placeholder_host {
        messages.remark("the host that ends in `.invalid` is a placeholder: the agent does not connect to this `uri`, which only tells the hypervisors apart");
    }
    if needs_merge {
        messages.closing(&next_step(arguments, is_insecure));
    }
    Ok(draft.toml)
}

fn next_step(arguments: &SpecArguments, is_insecure: bool) -> [String; 2] {
    let base = match arguments.from.as_ref().or(arguments.cluster.base.as_ref()) {
        Some(file) => format!("--base {}", shell_word(&file.to_string_lossy())),
        None => "--live".to_owned(),
    };
    let flag = if is_insecure { " --allow-insecure" } else { "" };
    [
        "Save the specification as cluster.toml, then preview the changes:".to_owned(),
        format!("cib-gen {base}{flag} --adopt --diff cluster.toml"),
    ]
}
