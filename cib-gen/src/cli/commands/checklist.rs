//! `cib-gen checklist`: prints the requirements outside the CIB.

use crate::checklist::checklist;
use crate::cli::arguments::ChecklistArguments;
use crate::cli::message::{Failure, Messages, input_secrets};

pub(in crate::cli) fn run(
    arguments: &ChecklistArguments,
    messages: &mut Messages,
) -> Result<String, Failure> {
    let files = arguments.cluster.read(arguments.source.files(), messages)?;
    let context = files.context(None);
    let (spec, file) = arguments.source.read(&context)?;
    let list = checklist(&spec, &context)
        .map_err(|error| Failure::from_input_error(error, file.as_ref(), &context))?;
    let secrets = input_secrets(file.as_ref(), &context);
    for note in list.notes.iter().filter(|note| note.is_warning()) {
        messages.note(note, &secrets);
    }
    Ok(list.to_string())
}
