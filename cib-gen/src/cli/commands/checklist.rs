//! `cib-gen checklist`: what has to be true outside the configuration.

use crate::checklist::checklist;
use crate::cli::arguments::ChecklistArguments;
use crate::cli::message::{Failure, Messages, secrets};

pub(in crate::cli) fn run(
    arguments: &ChecklistArguments,
    messages: &mut Messages,
) -> Result<String, Failure> {
    let files = arguments.cluster.read(arguments.source.files())?;
    let surroundings = files.surroundings(None);
    let (spec, file) = arguments.source.read(&surroundings)?;
    let list = checklist(&spec, &surroundings)
        .map_err(|error| Failure::located(error, file.as_ref(), &surroundings))?;
    let secrets = secrets(file.as_ref(), &surroundings);
    for note in list.notes.iter().filter(|note| note.is_warning()) {
        messages.note(note, &secrets);
    }
    Ok(list.to_string())
}
