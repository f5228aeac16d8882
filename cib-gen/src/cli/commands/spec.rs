//! `cib-gen spec`: derives a specification from a configuration, or from existing domains.

use std::ffi::OsStr;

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
    match &arguments.from {
        Some(file) => spec_from_configuration(file, arguments, messages),
        None => spec_from_guests(arguments, messages),
    }
}

/// Derives a specification from an existing configuration (`--from`).
fn spec_from_configuration(
    file: &OsStr,
    arguments: &SpecArguments,
    messages: &mut Messages,
) -> Result<String, Failure> {
    let source = input::read_nonempty_file(file)?;
    let recovered = recover(&source, arguments.pacemaker);
    let context = ClusterContext::of(&source);
    let recovered = recovered.map_err(|error| Failure::from_input_error(error, None, &context))?;
    let secrets = input_secrets(None, &context);
    for note in &recovered.notes {
        messages.note(note, &secrets);
    }
    Ok(recovered.to_toml())
}

/// Builds a specification from named or discovered guests.
fn spec_from_guests(arguments: &SpecArguments, messages: &mut Messages) -> Result<String, Failure> {
    let files = arguments.cluster.read(arguments.guests.files())?;
    let context = files.context(arguments.pacemaker);
    let spec = arguments.guests.read(&arguments.words, &context)?;
    let spec = spec.ok_or(Failure::Usage(
        "no guests: add `--from` with a configuration, or `--discover` or `--uri` with a hypervisor",
    ))?;
    let secrets = input_secrets(None, &context);
    for note in &spec.notes {
        messages.note(note, &secrets);
    }
    Ok(spec.to_toml())
}
