//! `cib-lint fencing`: how every node is fenced.

use super::report;
use crate::cli::CommandResult;
use crate::cli::args::{Color, FencingArgs, FencingFormat};
use crate::cli::{output, probe};
use crate::fencing::{self, FencingReport, Timeouts};
use crate::probe::report::ProbeReport;
use crate::report::not_checked::{lines, unjudged};
use crate::text::sanitize::plain;

/// Runs `cib-lint fencing`. A node that cannot be fenced gives exit status 1.
pub(in crate::cli) fn run(args: &FencingArgs, color: Color) -> CommandResult {
    report::run(&args.cluster, |project, mut not_checked| {
        not_checked.extend(project.unjudged(&["stonith"]));
        let (cluster, companions) = (project.cluster, project.companions);
        not_checked.extend(unjudged::nodes(project.source.name(), cluster));
        not_checked.extend(unjudged::variables(project.source.name(), cluster));
        not_checked.extend(unjudged::unseen_nodes(
            project.source.name(),
            cluster,
            companions,
        ));
        let report = if args
            .report
            .formats(args.format)
            .any(|format| format == FencingFormat::Json)
        {
            FencingReport::of_project(project)
        } else {
            FencingReport::of_project_for_display(project)
        };
        let name = plain(project.source.name());
        let report = report.ok_or_else(|| {
            format!("{name} lists no nodes; use the complete CIB of a running cluster")
        })?;
        let timeouts = Some(&Timeouts::new(cluster, companions, project.hosts));
        let probed = args.probe.then(|| probe::run(project)).transpose()?;
        let probed = probed.as_ref();
        report::write(
            (&args.report, args.format),
            args.cluster.inputs(),
            color,
            |format, look, out| match format {
                FencingFormat::Text => {
                    fencing::table_with_timeouts(&report, timeouts, look.color, look.width, out)?;
                    probed.map_or(Ok(()), |it| it.write_text(look.color, look.width, out))
                }
                FencingFormat::Json => {
                    fencing::json_with_probe(&report, timeouts, probed, &not_checked, out)
                }
                FencingFormat::Svg => out.write_all(fencing::svg(&report).as_bytes()),
                FencingFormat::Dot => out.write_all(fencing::dot(&report).as_bytes()),
                FencingFormat::Mermaid => out.write_all(fencing::mermaid(&report).as_bytes()),
            },
        )?;
        if args.format != FencingFormat::Json {
            output::print_messages(&lines::unchecked_lines(&not_checked));
        }
        if !matches!(args.format, FencingFormat::Text | FencingFormat::Json) {
            output::print_messages(&probed.map(ProbeReport::failures).unwrap_or_default());
        }
        let has_gap = report.gaps().next().is_some();
        Ok((has_gap || probed.is_some_and(ProbeReport::has_failure)) && !args.report.exit_zero)
    })
}
