//! Writes the reports of the lint in the requested formats.

use cib_model::SourceFile;
use cib_model::internal::RollingUpgrade;

use crate::cli::args::{Color, Format, LintArgs};
use crate::cli::commands::status;
use crate::cli::output::cluster_reports::{ClusterReports, releases_and_fencing};
use crate::cli::output::{self, ReportData, Stream};
use crate::cli::settings::scope::{ClusterJob, SettingsScope};
use crate::linter::project;
use crate::render;

/// Builds the reports that accompany the findings, and the release and fencing of each file, as far as a format shows them.
pub(super) fn cluster_reports(
    args: &LintArgs,
    stream: Stream,
    scopes: &[SettingsScope],
    jobs: &[ClusterJob<SourceFile>],
) -> (ClusterReports, Vec<Option<[String; 2]>>) {
    let mut clusters = ClusterReports::default();
    let mut summaries = Vec::new();
    let count = jobs
        .iter()
        .flat_map(|job| project::cibs(&job.files))
        .count();
    let is_written_as = |formats: &[Format]| args.formats(stream).any(|it| formats.contains(&it));

    for job in jobs {
        let config = scopes[job.scope].linter.config();
        if is_written_as(&[Format::Html]) {
            clusters.add(&job.files, config, &status::options(config), count);
        }
        if count > 1 && is_written_as(&[Format::Fancy, Format::Markdown, Format::Html]) {
            summaries.extend(releases_and_fencing(&job.files, config));
        }
    }
    (clusters, summaries)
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
