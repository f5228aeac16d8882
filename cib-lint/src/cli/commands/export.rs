//! `cib-lint export`: the resolved model as JSON.

use super::report;
use crate::cli::CommandResult;
use crate::cli::args::ClusterArgs;
use crate::cli::output::{self, Stream};
use crate::export;

pub(in crate::cli) fn run(args: &ClusterArgs) -> CommandResult {
    report::run(args, |project, not_checked| {
        output::print(Stream::Stdout, |out| {
            export::json(project, &not_checked, out)
        })?;
        Ok(false)
    })
}
