//! Help texts that suggest a fix for each problem.

mod base;
mod plan;
mod spec;

#[cfg(feature = "cli")]
pub(crate) use plan::force_advice;
pub(crate) use plan::safe_way;

use super::problem::Problem;
use crate::diagnostic::text::escape_unprintable;

impl Problem {
    /// Returns advice on how to fix the problem, if there is any.
    pub fn help(&self) -> Option<String> {
        let help = spec::help(self);
        let help = help.or_else(|| plan::help(self));
        let help = help.or_else(|| base::help(self))?;
        Some(escape_unprintable(&help))
    }
}
