//! `cib-gen spec`: derives a specification from a configuration, or from existing domains.

use cib_model::SourceFile;

use crate::base::context::ClusterContext;
use crate::cli::arguments::SpecArguments;
use crate::cli::input;
use crate::cli::message::{Failure, Messages, input_secrets};
use crate::recover::recover;

/// Returns the specification as TOML, and prints its notes to stderr.
pub(in crate::cli) fn run(
    arguments: &SpecArguments,
    messages: &mut Messages,
) -> Result<String, Failure> {
    if let Some(file) = &arguments.from {
        return spec_from_configuration(&input::read_nonempty_file(file)?, arguments, messages);
    }

    let files = arguments.cluster.read(arguments.guests.files())?;
    let context = files.context(arguments.pacemaker);
    let Some(spec) = arguments.guests.read(&arguments.words, &context)? else {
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
    Ok(spec.to_toml())
}

/// Derives a specification from an existing configuration.
fn spec_from_configuration(
    source: &SourceFile,
    arguments: &SpecArguments,
    messages: &mut Messages,
) -> Result<String, Failure> {
    let recovered = recover(source, arguments.pacemaker);
    let context = ClusterContext::of(source);
    let recovered = recovered.map_err(|error| Failure::from_input_error(error, None, &context))?;
    let secrets = input_secrets(None, &context);
    for note in &recovered.notes {
        messages.note(note, &secrets);
    }
    Ok(recovered.to_toml())
}
