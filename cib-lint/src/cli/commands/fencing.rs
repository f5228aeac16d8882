//! `cib-lint fencing`: how every node is fenced.

use super::report::{self, Answer};
use crate::cli::CommandResult;
use crate::cli::args::{Color, FencingArgs, FencingFormat};
use crate::cli::output;
use crate::cli::parallel;
use crate::fencing::{self, FencingCheck, ListDetail};
use crate::report::not_checked::lines;
use crate::report::outcome::Outcome;

/// Runs `cib-lint fencing`. A failed check gives exit status 1.
pub(in crate::cli) fn run(args: &FencingArgs, color: Color) -> CommandResult {
    let destinations = (&args.report, args.format);
    report::run_for_each(
        &args.cluster,
        destinations,
        None,
        color,
        |project, mut of_input, _| {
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

            let mut remarks = Vec::new();
            if !matches!(args.format, FencingFormat::Text | FencingFormat::Json) {
                // A picture shows only the nodes.
                remarks = check.probe_failures();
                if !check.failures.is_empty() {
                    remarks.push(check.result_line());
                }
            }

            let mut answer = Answer::new(
                check.result_line(),
                check.outcome == Outcome::Failed && !args.report.exit_zero,
                &project.unread,
                move |format, look, out| match format {
                    FencingFormat::Text => check.write_text(look.color, look.width, out),
                    FencingFormat::Json => check.write_json(out),
                    FencingFormat::Svg => out.write_all(fencing::svg(&check.report).as_bytes()),
                    FencingFormat::Dot => out.write_all(fencing::dot(&check.report).as_bytes()),
                    FencingFormat::Mermaid => {
                        out.write_all(fencing::mermaid(&check.report).as_bytes())
                    }
                },
            );
            answer.remarks.splice(..0, remarks);
            Ok(answer)
        },
    )
}
