//! `cib-lint export`: the resolved model as JSON.

use super::report;
use crate::cli::CommandResult;
use crate::cli::args::{Color, ExportArgs, ExportFormat};
use crate::cli::output::Access;
use crate::export;

pub(in crate::cli) fn run(args: &ExportArgs) -> CommandResult {
    report::run(&args.cluster, |project, not_checked| {
        report::write(
            (&args.report, ExportFormat::Json),
            args.cluster.inputs(),
            // The export has every value, including a secret whose name is not recognized.
            Access::Owner,
            Color::Never,
            |_, _, out| export::json(project, &not_checked, out),
        )?;
        Ok(false)
    })
}
