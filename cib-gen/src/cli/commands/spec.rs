//! `cib-gen spec`: a specification of an existing configuration, or of existing domains.

use std::ffi::OsStr;

use crate::base::context::ClusterContext;
use crate::cli::arguments::SpecArguments;
use crate::cli::input;
use crate::cli::message::{Failure, Messages, secrets};
use crate::recover::recover;

/// The specification. Its notes also go to stderr.
pub(in crate::cli) fn run(
    arguments: &SpecArguments,
    messages: &mut Messages,
) -> Result<String, Failure> {
    match &arguments.from {
        Some(file) => recovered(file, arguments, messages),
        None => found(arguments, messages),
    }
}

/// The specification of a configuration.
fn recovered(
    file: &OsStr,
    arguments: &SpecArguments,
    messages: &mut Messages,
) -> Result<String, Failure> {
    let source = input::file(file)?;
    let recovered = recover(&source, arguments.pacemaker);
    let surroundings = ClusterContext::of(&source);
    let recovered = recovered.map_err(|error| Failure::located(error, None, &surroundings))?;
    let secrets = secrets(None, &surroundings);
    for note in &recovered.notes {
        messages.note(note, &secrets);
    }
    Ok(recovered.to_toml())
}

/// The specification of guests.
fn found(arguments: &SpecArguments, messages: &mut Messages) -> Result<String, Failure> {
    let files = arguments.cluster.read(arguments.guests.files())?;
    let surroundings = files.surroundings(arguments.pacemaker);
    let spec = arguments.guests.read(&arguments.words, &surroundings)?;
    let spec = spec.ok_or(Failure::Usage(
        "no guests: add `--from` with a configuration, or `--discover` or `--uri` with a hypervisor",
    ))?;
    let secrets = secrets(None, &surroundings);
    for note in &spec.notes {
        messages.note(note, &secrets);
    }
    Ok(spec.to_toml())
}
