//! `cib-lint status`: what is down, why, and what to do.

use std::io::Write;
use std::path::{Path, PathBuf};

use super::report::selection::{self, Fleet, Selection};
use super::report::{self, Answer};
use crate::cli::args::status::{StatusArgs, StatusFormat};
use crate::cli::args::{ClusterArgs, Color};
use crate::cli::input::{Inputs, fencing_history, logs, series};
use crate::cli::output::{self, Access};
use crate::cli::parallel;
use crate::cli::settings::{self, scope::SettingsScope};
use crate::cli::{CommandResult, EXIT_CLEAN, EXIT_ERROR};
use crate::linter::Config;
use crate::linter::config::system_time;
use crate::render::{self, TerminalOptions};
use crate::report::not_checked::{Cause, NotChecked};
use crate::status::history::series::SavedCib;
use crate::status::{self, NoReport, StatusError, StatusOptions, StatusReport, Verdict};
use crate::system::live_cib::LiveCib;
use crate::system::{crash, live_cib};
use crate::text::phrases::{unquoted, with_other_cib};

/// The report. The inner error is the first note about an unreadable input, which has been printed.
type Diagnosis = CommandResult<Result<StatusReport, String>>;

/// Runs `cib-lint status`. Anything that should run, but does not, gives exit status 1, except in the formats for
/// monitoring.
pub(in crate::cli) fn run(mut args: StatusArgs, color: Color) -> CommandResult {
    if args.format == StatusFormat::Nagios {
        crash::set_monitoring(|reason| {
            let missing = NoReport {
                reason,
                is_outage: false,
            };
            let _ = status::nagios(Err(missing), &mut std::io::stdout());
            Verdict::Unknown as u8
        });
    }

    let resource = take_resource(&mut args.cluster, args.history);
    let ClusterArgs {
        paths,
        settings,
        live,
    } = &args.cluster;
    let mut cibs = paths.clone();
    cibs.retain(|path| !logs::is_log_file(path));
    let mut diagnosis = if args.history {
        let (series, inputs) = series::read(&cibs, *live, settings.archive.unpack_limit);
        diagnose_one(&args, resource, &series, inputs)
    } else {
        match selection::read(&cibs, *live, settings) {
            Selection::One(inputs) => diagnose_one(&args, resource, &[], inputs),
            Selection::Several(fleet) => {
                let question = question(&args, resource.as_deref());
                match fleet.check_request((&args.report, args.format), question) {
                    Ok(()) => return run_several(&args, fleet, color),
                    // A monitoring system needs the error in its own format.
                    Err(error) => Err(error),
                }
            }
        }
    };
    if args.cluster.live {
        diagnosis = name_live_cib(diagnosis);
    }
    let reason = match &diagnosis {
        Ok(Err(unread)) => unread.clone(),
        Ok(Ok(_)) => String::new(),
        Err(error) => error.to_string(),
    };
    let report = diagnosis.as_ref().ok().and_then(|it| it.as_ref().ok());
    let error = diagnosis
        .as_ref()
        .err()
        .and_then(|error| error.downcast_ref());
    let result = report.ok_or(NoReport {
        reason: &reason,
        is_outage: matches!(error, Some(StatusError::NoQuorum)),
    });
    let written = write(&args, result, color);
    if args.format == StatusFormat::Nagios {
        let verdict = written.inspect_err(|error| output::print_message(error));
        return Ok(verdict.map_or(Verdict::Unknown, |()| Verdict::of(result)) as u8);
    }

    written?;
    Ok(match diagnosis? {
        Ok(_) if args.format == StatusFormat::Prometheus => EXIT_CLEAN,
        Ok(report) => report::exit_status(
            report.has_alarm() && !args.report.exit_zero,
            &report.not_checked,
        ),
        Err(_) => EXIT_ERROR,
    })
}

/// Names the argument that needs one cluster, if there is one.
fn question(args: &StatusArgs, subject: Option<&str>) -> Option<&'static str> {
    if subject.is_some() {
        Some("a report on a resource or node")
    } else if args.fencing_history.is_some() {
        Some("`--fencing-history`")
    } else {
        let has_log = args
            .cluster
            .paths
            .iter()
            .any(|path| logs::is_log_file(path));
        has_log.then_some("a log file")
    }
}

fn run_several(args: &StatusArgs, fleet: Fleet, color: Color) -> CommandResult {
    fleet.run(
        &args.cluster,
        (&args.report, args.format),
        color,
        |cluster| {
            let report = diagnose(args, None, &[], cluster.inputs, cluster.home.as_slice())?;
            Ok(Answer::new(
                unquoted(&report.headline()),
                report.has_alarm() && !args.report.exit_zero,
                &report.not_checked.clone(),
                move |format, look, out| render(format, Ok(&report), look, out),
            ))
        },
    )
}

fn diagnose_one(
    args: &StatusArgs,
    resource: Option<String>,
    series: &[SavedCib],
    inputs: Inputs,
) -> Diagnosis {
    inputs.print_notes();
    if let Some(note) = inputs.notes.iter().find(|it| it.is_unread()) {
        return Ok(Err(note.to_string()));
    }
    diagnose(args, resource, series, inputs, &args.cluster.paths).map(Ok)
}

/// Builds the report from inputs that were read completely. It quotes the logs in `log_paths`.
fn diagnose(
    args: &StatusArgs,
    resource: Option<String>,
    series: &[SavedCib],
    mut inputs: Inputs,
    log_paths: &[PathBuf],
) -> CommandResult<StatusReport> {
    let ClusterArgs { settings, live, .. } = &args.cluster;
    let read_logs = |scanner: &mut _| {
        let local = if *live && !live_cib::is_other() {
            logs::local()
        } else {
            Vec::new()
        };
        if !args.format.is_for_monitoring() {
            logs::read(
                &[log_paths, &local].concat(),
                settings.archive.unpack_limit,
                scanner,
            );
        }
    };
    let (fencing_history, unread) = match &args.fencing_history {
        Some(path) => (Some(fencing_history::from_file(path)?), None),
        None => match live.then(fencing_history::from_cluster).flatten() {
            Some(result) => (result.as_ref().ok().cloned(), result.err()),
            None => (inputs.fencing_history.take(), None),
        },
    };
    let options = |config: &Config| {
        let defaults = options(config);
        StatusOptions {
            commands: args.commands.map_or(defaults.commands, Into::into),
            resource,
            accepts_node: !args.history,
            is_current: *live,
            since: args.since.map(|time| time.resolve(defaults.now)),
            until: args.until.map(|time| time.resolve(defaults.now)),
            is_verbose: args.verbose,
            fencing_history,
            lists_events: args.format == StatusFormat::Json,
            draws_timeline: args
                .report
                .formats(args.format)
                .any(|format| format == StatusFormat::Html),
            ..defaults
        }
    };
    let mut report = if args.history {
        let path = settings_path(&args.cluster);
        let scope = SettingsScope::for_report(settings, path.as_deref(), std::iter::empty())?;
        let config = &Config {
            filtered_cib: inputs.filtered_cib.take(),
            ..scope.linter.config().clone()
        };
        let mut report = parallel::with_progress("reading the history", || {
            StatusReport::from_history(series, config, &options(config), read_logs)
        })?;
        output::print_messages(&report.not_checked);
        report.not_checked.extend(inputs.not_checked());
        report
    } else {
        report::load(&args.cluster, inputs, |project, mut not_checked, _| {
            let options = options(project.config);
            let mut report = if args.probe {
                StatusReport::with_probe(project, &options, &|checks| {
                    parallel::probe(checks, args.probe_timeout)
                })?
            } else {
                parallel::with_progress("simulating", || {
                    StatusReport::of_project(project, &options)
                })?
            };
            not_checked.append(&mut report.not_checked);
            report.quote_logs(project.cluster, options.now, read_logs);
            output::print_messages(&report.not_checked);
            // cron mails each line on stderr. These formats show an unchecked quorum device themselves.
            if !args.format.is_for_monitoring() {
                report::print_assumptions(&not_checked);
            }
            report.not_checked.extend(not_checked);
            Ok(report)
        })?
    };
    if let Some(reason) = unread {
        let message = format!("failed fencing is not shown, because `stonith_admin` {reason}");
        let entry = NotChecked::new(Cause::Skipped, "<live>", &message);
        report.not_checked.push(entry);
        report.risks.push(message);
    }
    Ok(report)
}

/// Makes the result of `--live` say what was read. Its own advice for a missing status is to use that flag.
fn name_live_cib(diagnosis: Diagnosis) -> Diagnosis {
    let other_cib = LiveCib::from_environment().other_name();
    match diagnosis {
        Ok(Ok(mut report)) => {
            report.summary = with_other_cib(report.summary, other_cib.as_deref());
            Ok(Ok(report))
        }
        Err(error) if matches!(error.downcast_ref(), Some(StatusError::NoStatus(_))) => {
            Err(other_cib
                .map_or(StatusError::Starting, StatusError::OtherCibWithoutStatus)
                .into())
        }
        other => other,
    }
}

fn settings_path(args: &ClusterArgs) -> Option<PathBuf> {
    let origin = args.paths.iter().find(|it| *it != Path::new("-"));
    settings::find(
        &args.settings,
        origin.map_or(Path::new("."), PathBuf::as_path),
    )
}

fn render(
    format: StatusFormat,
    report: Result<&StatusReport, NoReport<'_>>,
    look: TerminalOptions,
    out: &mut dyn Write,
) -> std::io::Result<()> {
    match (format, report) {
        (StatusFormat::Nagios, _) => status::nagios(report, out),
        (StatusFormat::Prometheus, _) => status::prometheus(report, out),
        (StatusFormat::Text, Ok(report)) => {
            status::text(report, look.color, look.width, out)?;
            let probed = report.probe.as_ref();
            probed.map_or(Ok(()), |it| it.write_text(look.color, look.width, out))
        }
        (StatusFormat::Json, Ok(report)) => status::json(report, out),
        (StatusFormat::Html, Ok(report)) => render::html_status(report, out),
        (_, Err(_)) => Ok(()),
    }
}

fn write(
    args: &StatusArgs,
    report: Result<&StatusReport, NoReport<'_>>,
    color: Color,
) -> CommandResult<()> {
    let inputs: Vec<_> = args
        .cluster
        .paths
        .iter()
        .chain(&args.fencing_history)
        .cloned()
        .collect();
    let mut destinations = args.report.clone();
    // Without a report, only a monitoring system is told.
    destinations
        .output
        .retain(|(format, _)| report.is_ok() || format.unwrap_or(args.format).is_for_monitoring());
    // A history quotes logs, which can have secrets that are in no CIB.
    let access = if args.history {
        Access::Owner
    } else {
        Access::LikeInputs
    };
    report::write(
        (&destinations, args.format),
        (&inputs, &args.cluster.settings),
        access,
        color,
        |format, look, out| {
            if format == StatusFormat::Prometheus {
                report::write_other_cib(args.cluster.live, "# ", out)?;
            }
            render(format, report, look, out)
        },
    )
}

/// Returns the options of a status report for these settings.
pub(super) fn options(config: &Config) -> StatusOptions {
    let mut options = StatusOptions::at(config.now.unwrap_or_else(system_time));
    options.commands = config.commands.unwrap_or(options.commands);
    options
}

/// Removes the name of a resource or node from the paths. It is a word that is not a file; with `--live`, only a history has paths.
pub(super) fn take_resource(args: &mut ClusterArgs, has_history: bool) -> Option<String> {
    let at = args.paths.iter().position(|word| {
        let is_name = word.file_name() == Some(word.as_os_str()) && word != Path::new("-");
        is_name
            && if word.exists() {
                args.live && !has_history
            } else {
                args.live || args.paths.len() > 1
            }
    })?;
    Some(args.paths.remove(at).to_string_lossy().into_owned())
}
