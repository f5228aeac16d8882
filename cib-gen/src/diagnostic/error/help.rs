//! What to do about a problem.

mod base;
mod plan;
mod spec;

use super::problem::Problem;
use crate::diagnostic::text::disarmed;

impl Problem {
    /// What to do about it, where there is something to say.
    pub fn help(&self) -> Option<String> {
        let help = spec::help(self);
        let help = help.or_else(|| plan::help(self));
        let help = help.or_else(|| base::help(self))?;
        Some(disarmed(&help))
    }
}
