//! `cib-lint fencing`: how every node is fenced.

use super::report;
use crate::cli::CommandResult;
use crate::cli::args::{Color, FencingArgs, FencingFormat};
use crate::cli::output::{self, Access};
use crate::cli::parallel;
use crate::fencing::{self, FencingCheck, ListDetail};
use crate::report::not_checked::lines;
use crate::report::outcome::Outcome;

/// Runs `cib-lint fencing`. A failed check gives exit status 1.
pub(in crate::cli) fn run(args: &FencingArgs, color: Color) -> CommandResult {
    report::run(&args.cluster, |project, mut of_input| {
        let has_json = args
            .report
            .formats(args.format)
            .any(|format| format == FencingFormat::Json);
        let lists = if has_json {
            ListDetail::Whole
        } else {
            ListDetail::Short
        };
        let probe = |checks: &[_]| parallel::probe(checks, args.probe_timeout);
        let mut check = FencingCheck::run(project, args.probe.then_some(&probe), lists)?;
        check.is_tolerated = args.report.exit_zero;

        // Only the command knows which files it has left out.
        of_input.retain(|entry| !project.unread.contains(entry));
        check.not_checked.splice(..0, of_input);
        if args.format != FencingFormat::Json {
            output::print_messages(&lines::unchecked_lines(&check.not_checked));
        }

        report::write(
            (&args.report, args.format),
            args.cluster.inputs(),
            Access::LikeInputs,
            color,
            |format, look, out| match format {
                FencingFormat::Text => check.write_text(look.color, look.width, out),
                FencingFormat::Json => check.write_json(out),
                FencingFormat::Svg => out.write_all(fencing::svg(&check.report).as_bytes()),
                FencingFormat::Dot => out.write_all(fencing::dot(&check.report).as_bytes()),
                FencingFormat::Mermaid => out.write_all(fencing::mermaid(&check.report).as_bytes()),
            },
        )?;
        if !matches!(args.format, FencingFormat::Text | FencingFormat::Json) {
            // A picture shows only the nodes.
            output::print_messages(&check.probe_failures());
            if !check.failures.is_empty() {
                output::print_message(&check.result_line());
            }
        }

        Ok(check.outcome == Outcome::Failed && !args.report.exit_zero)
    })
}
