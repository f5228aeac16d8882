//! Writes the reports of the lint in the requested formats.

use cib_model::internal::RollingUpgrade;

use crate::cli::args::{Color, Format, LintArgs};
use crate::cli::commands::status;
use crate::cli::output::{self, ReportData, Stream};
use crate::cli::settings::scope::SettingsScope;
use crate::drill::DrillReport;
use crate::fencing::{FencingReport, Timeouts};
use crate::linter::project::{self, Project};
use crate::render::{self, ClusterReports};
use crate::run::Job;
use crate::show::Overview;
use crate::status::StatusReport;

/// Builds the reports that accompany the findings in HTML, with one entry for each file. Empty for the other formats.
pub(super) fn html_sections(
    args: &LintArgs,
    stream: Stream,
    scopes: &[SettingsScope],
    jobs: &[Job],
) -> Vec<Option<ClusterReports>> {
    let mut all = Vec::new();
    if !args.formats(stream).any(|format| format == Format::Html) {
        return all;
    }

    let clusters = count_cibs(jobs);
    for job in jobs {
        let config = scopes[job.scope].linter.config();
        let options = status::options(config);
        all.extend(Project::load_each(&job.files, config, |project| {
            Some(ClusterReports {
                fencing: FencingReport::of_project_for_display(project)?,
                drill: DrillReport::within_budget(project, clusters),
                status: StatusReport::of_project(project, &options).ok(),
                overview: Some(Overview::of(project)),
                timeouts: Some(Timeouts::new(
                    project.cluster,
                    project.companions,
                    project.hosts,
                )),
            })
        }));
    }
    all
}

pub(super) fn has_cluster_table(args: &LintArgs, stream: Stream, jobs: &[Job]) -> bool {
    let has_table = |format| matches!(format, Format::Fancy | Format::Markdown | Format::Html);
    args.formats(stream).any(has_table) && count_cibs(jobs) > 1
}

fn count_cibs(jobs: &[Job]) -> usize {
    jobs.iter()
        .flat_map(|job| project::cibs(&job.files))
        .count()
}

/// Writes all reports, and returns whether that succeeded.
pub(super) fn write_reports(
    reported: &ReportData,
    args: &LintArgs,
    stream: Stream,
    color: Color,
) -> bool {
    if !args.quiet
        && let Some(worst) = reported.review.rolling_upgrades.first()
    {
        output::print_message(&describe_rolling_upgrade(*worst));
    }

    let files = args.report.files(args.stream_format(stream));
    let mut results: Vec<_> = files
        .map(|(format, path)| output::write_file(path, reported, format, args))
        .collect();
    let is_printed = args.report.prints() || args.statistics;
    if is_printed {
        results.push(output::write_report(stream, reported, args, color));
    }
    let errors: Vec<_> = results.into_iter().filter_map(Result::err).collect();
    output::print_messages(&errors);

    output::print_messages(&args.report.misnamed_files(args.stream_format(stream)));
    let shows_notes =
        args.statistics || (is_printed && args.stream_format(stream) == Format::Fancy);
    if !shows_notes && !args.quiet && stream == Stream::Stdout {
        output::print_messages(render::solved_note(&reported.review).as_slice());
    }
    let omits_commands = args.formats(stream).all(|format| format == Format::Concise);
    if args.commands.is_some() && omits_commands && !args.quiet {
        output::print_message(&"this format has no commands; add `--format text` to see them");
    }
    errors.is_empty()
}

fn describe_rolling_upgrade(answer: RollingUpgrade) -> String {
    const POSSIBLE: &str = "Pacemaker and corosync allow a rolling upgrade; check that your vendor supports it, \
        and skip no major release of the distribution";
    const UNKNOWN: &str = "whether a rolling upgrade is possible is not known; \
        name the present distribution with --platform";
    let reason = match answer {
        RollingUpgrade::Possible => return POSSIBLE.to_owned(),
        RollingUpgrade::Unknown => return UNKNOWN.to_owned(),
        RollingUpgrade::OtherCorosync => "corosync 2 and 3 cannot form one cluster".to_owned(),
        RollingUpgrade::Downgrade => "the target is older than the present release".to_owned(),
        RollingUpgrade::NeedsPacemaker(oldest) => format!("it needs at least Pacemaker {oldest}"),
    };
    format!(
        "a rolling upgrade is not possible, because {reason}: stop the cluster on all nodes first"
    )
}
