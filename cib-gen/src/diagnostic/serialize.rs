//! Serializes notes and errors as their texts, because their variants change between releases.

use serde::{Serialize, Serializer};

use super::error::{Error, Problem};
use super::note::Note;

#[derive(Serialize)]
pub(crate) struct JsonNote {
    pub(crate) message: String,
    warning: bool,
}

#[derive(Serialize)]
struct JsonProblem {
    message: String,
    help: Option<String>,
}

impl JsonNote {
    pub(crate) fn new(note: &Note) -> Self {
        Self {
            message: note.to_string(),
            warning: note.is_warning(),
        }
    }
}

impl Serialize for Note {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        JsonNote::new(self).serialize(serializer)
    }
}

impl Serialize for Problem {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        JsonProblem {
            message: self.to_string(),
            help: self.help(),
        }
        .serialize(serializer)
    }
}

impl Serialize for Error {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        self.problem.serialize(serializer)
    }
}
