//! `cib-lint needs`: dependencies between resources.

use super::report;
use crate::cli::CommandResult;
use crate::cli::args::{Color, NeedsArgs, TableFormat};
use crate::cli::output::{self, Access};
use crate::needs::{self, NeedsReport};
use crate::report::not_checked::lines;
use crate::report::outcome::Outcome;

/// Runs `cib-lint needs`. A dependency that no constraint ensures gives exit status 1.
pub(in crate::cli) fn run(args: &NeedsArgs, color: Color) -> CommandResult {
    report::run(&args.cluster, |project, mut not_checked| {
        not_checked.extend(project.unjudged(&["ocf"]));
        let report = NeedsReport::new(project.cluster)
            .ok_or("the file does not have all resources and constraints; use the complete CIB")?;
        report::write(
            (&args.report, args.format),
            args.cluster.inputs(),
            Access::LikeInputs,
            color,
            |format, look, out| match format {
                TableFormat::Text => {
                    report::write_other_cib(args.cluster.live, "", out)?;
                    needs::table(&report, look.color, look.width, out)
                }
                TableFormat::Json => needs::json(&report, &not_checked, out),
            },
        )?;
        if args.format != TableFormat::Json {
            output::print_messages(&lines::unchecked_lines(&not_checked));
        }
        Ok(report.outcome(&not_checked) == Outcome::Failed && !args.report.exit_zero)
    })
}
