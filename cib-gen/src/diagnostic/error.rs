//! Why there is no configuration, and where that can be seen.

mod help;
mod hidden;
mod inventory;
mod problem;

use cib_model::Span;
pub use inventory::InventoryProblem;
pub use problem::Problem;

use crate::diagnostic::text::disarmed;

/// Why nothing was generated.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{}", disarmed(&problem.to_string()))]
pub struct Error {
    /// What is wrong.
    pub problem: Problem,
    /// Where, if it stands in a text.
    pub place: Option<Place>,
}

/// Some bytes of an input.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Place {
    /// The text.
    pub input: Input,
    /// The bytes.
    pub span: Span,
}

/// A text that cib-gen reads.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Input {
    /// The specification.
    Spec,
    /// The file of a domain, by its place among those that were given.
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
