//! The error type, and its location in the input.

mod help;
mod hidden;
mod ids;
mod inventory;
mod problem;

use cib_model::Span;
#[cfg(feature = "cli")]
pub(crate) use help::force_advice;
pub(crate) use help::safe_way;
pub use inventory::InventoryProblem;
pub use problem::Problem;

use crate::diagnostic::text::escape_unprintable;

/// An error that prevents generating a configuration.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{}", escape_unprintable(&problem.to_string()))]
pub struct Error {
    /// The cause of the error.
    pub problem: Problem,
    /// The location in the input, if there is one.
    pub place: Option<Place>,
}

/// A location in one of the input files.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Place {
    /// The input file.
    pub input: Input,
    /// The byte range in that file.
    pub span: Span,
}

/// Identifies one of cib-gen's input files.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Input {
    /// The specification.
    Spec,
    /// A domain file, by its index among the given files.
    Domain(usize),
    /// The configuration to merge into.
    Base,
    /// corosync.conf.
    Corosync,
}

impl Problem {
    pub(crate) fn at(self, input: Input, span: Span) -> Error {
        let place = (!span.is_none()).then_some(Place { input, span });
        Error {
            problem: self,
            place,
        }
    }

    pub(crate) fn in_spec(self, span: Option<Span>) -> Error {
        self.at(Input::Spec, span.unwrap_or(Span::NONE))
    }
}

impl InventoryProblem {
    pub(crate) fn at(self, place: Option<Place>) -> Error {
        let problem = Problem::Inventory(self);
        match place {
            Some(place) => problem.at(place.input, place.span),
            None => problem.in_spec(Some(Span::NONE)),
        }
    }
}
