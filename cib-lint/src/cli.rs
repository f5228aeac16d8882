//! The command line: arguments, files, colours, exit codes.
//!
//! Everything here is about the process that the command is; what is wrong with a configuration is found without it.

mod agents;
mod args;
mod baseline;
mod catalogue;
mod drill;
mod fencing;
mod fix;
mod init;
mod input;
mod needs;
mod one_cib;
mod output;
mod packaged;
mod parallel;
mod select;
mod settings;

use std::collections::HashMap;
use std::error::Error;
use std::ffi::OsString;
use std::path::Path;
use std::process::ExitCode;
use std::time::SystemTime;

use cib_model::facts::Profile;
use cib_model::{DateTime, SourceFile};
use clap::error::ErrorKind;
use clap::{CommandFactory as _, Parser as _};

use crate::fencing::of_files_to_be_shown as fencing_of_files;
use crate::input::apart;
use crate::render::hint;
use crate::{Allow, Config, Linter, Review};
use args::{Args, Command, Format, LintArgs, Target};
use baseline::UnusableBaseline;
use fix::KeepError;
use input::{Input, InputError, Inputs, Read};
use output::{Reported, Stream};

/// Nothing at or above `--fail-on`.
const CLEAN: u8 = 0;
/// Findings.
const FINDINGS: u8 = 1;
/// Wrong usage, or something that could not be read or written.
const TROUBLE: u8 = 2;

/// Does what the arguments say, and tells how it went: 0 clean, 1 findings, 2 trouble.
///
/// The first argument is the name of the program.
pub fn run(arguments: impl IntoIterator<Item = OsString>) -> ExitCode {
    let code = match Args::try_parse_from(arguments) {
        Ok(args) => command(args),
        Err(error) => usage(&error),
    };
    code.into()
}

fn command(args: Args) -> u8 {
    match args.command {
        Some(Command::Fencing(show)) => fencing::show(&show, args.color),
        Some(Command::Needs(show)) => needs::show(&show, args.color),
        Some(Command::Drill(show)) => drill::show(&show, args.color),
        Some(Command::Explain { rule }) => catalogue::explain(&rule, args.color),
        Some(Command::Rules { format }) => catalogue::rules(format, args.color),
        Some(Command::Init(init)) => init::init(&init),
        Some(Command::Completions { shell }) => packaged::completions(shell),
        Some(Command::Man) => packaged::manual(),
        None => lint(args.lint, args.color),
    }
}

/// Help and the version are asked for; everything else is wrong usage.
fn usage(error: &clap::Error) -> u8 {
    // Nobody is left to tell if this fails.
    let _ = error.print();
    if error.use_stderr() { TROUBLE } else { CLEAN }
}

fn lint(mut args: LintArgs, color: args::Color) -> u8 {
    if args.paths.is_empty() && !args.live {
        return usage(&nothing_to_lint());
    }
    let settings = match settings::find(&args) {
        Ok(settings) => settings,
        Err(error) => {
            output::complain(&error);
            return TROUBLE;
        }
    };
    if let Some(settings) = &settings
        && let Err(error) = settings::apply(settings, &mut args)
    {
        output::complain(&error);
        return TROUBLE;
    }
    let args = &args;
    if let Err(error) = is_possible(args) {
        return usage(&error);
    }
    let inputs = input::read(&args.paths, args.live, args.archive.unpack_limit);
    let files = inputs.clusters.iter().flatten();
    let files = files.filter_map(|read| read.input.path());
    let others = settings.iter().map(|it| Path::new(it.source.name()));
    let files = files.chain(others).chain(args.baseline.as_deref());
    if let Err(error) = output::check(&args.output, files) {
        output::complain(&error);
        return TROUBLE;
    }
    let allows = settings.as_ref().map(|it| it.allows.clone());
    let linter = match config(args, allows.unwrap_or_default(), &inputs) {
        Ok(config) => linter(config, args, &inputs),
        Err(error) => {
            output::complain(&*error);
            return TROUBLE;
        }
    };
    if linter.config().rules.is_empty() {
        output::complain(&"nothing to check: the options and settings leave no rule");
        return TROUBLE;
    }
    if args.fixes.diff {
        fix::diff(&linter, &inputs, args, color)
    } else {
        let settings = settings.map(|it| it.source);
        report(&linter, inputs, args, settings, color)
    }
}

/// A linter that leaves out the work that this run does not need.
fn linter(config: Config, args: &LintArgs, inputs: &Inputs) -> Linter {
    let is_alone = inputs.clusters.len() == 1;
    let mut linter = Linter::new(config);
    if is_alone {
        linter = linter.alone();
    }
    // To fix a file is to lint it again and again.
    if args.fixes.fix || args.fixes.diff {
        return linter;
    }
    if is_alone {
        linter = linter.for_one_report();
    }
    if formats(args, Stream::Stdout).all(|format| format == Format::Concise) {
        linter = linter.brief();
    }
    linter
}

/// The format of the report on this stream.
fn shown_format(args: &LintArgs, stream: Stream) -> Format {
    args.format
        .unwrap_or_else(|| output::default_format(stream))
}

/// The formats of all reports of a run.
fn formats(args: &LintArgs, stream: Stream) -> impl Iterator<Item = Format> {
    let of_files = args.output.iter().map(|(format, _)| *format);
    of_files.chain([shown_format(args, stream)])
}

/// Reports what is wrong, after fixing it where that is asked for.
fn report(
    linter: &Linter,
    inputs: Inputs,
    args: &LintArgs,
    settings: Option<SourceFile>,
    color: args::Color,
) -> u8 {
    let Inputs {
        clusters,
        mut is_complete,
    } = inputs;
    // Where stdout has the fixed text, the report would be in the way.
    let mut files = clusters.iter().flatten();
    let is_filter = files.any(|read| read.input == Input::Stdin);
    let stream = if args.fixes.fix && is_filter {
        Stream::Stderr
    } else {
        Stream::Stdout
    };
    let mut texts = |cluster: Vec<Read>| {
        let texts = cluster.into_iter().filter_map(|read| {
            let text = text(linter, read, args, stream);
            let text = text.inspect_err(|error| output::complain(error));
            is_complete &= text.is_ok();
            text.ok()
        });
        texts.collect::<Vec<_>>()
    };
    let clusters: Vec<_> = clusters.into_iter().map(&mut texts).collect();
    if clusters.iter().all(Vec::is_empty) && is_complete {
        output::complain(&InputError::Nothing);
        return TROUBLE;
    }
    for note in clusters.iter().filter_map(|sources| apart(sources)) {
        output::complain(&note);
    }
    let fencing = if formats(args, stream).any(|format| format == Format::Html) {
        let clusters = clusters.iter();
        clusters
            .flat_map(|sources| fencing_of_files(sources, args.pacemaker))
            .collect()
    } else {
        Vec::new()
    };
    let reviewed = review(linter, clusters, settings, args.baseline.as_deref());
    let reported = match reviewed {
        Ok((review, sources)) => Reported {
            review,
            sources,
            fencing,
        },
        Err(error) => {
            output::complain(&error);
            return TROUBLE;
        }
    };
    for (format, path) in &args.output {
        if let Err(error) = output::file(path, &reported, *format) {
            output::complain(&error);
            is_complete = false;
        }
    }
    if let Err(error) = output::report(stream, &reported, shown_format(args, stream), color) {
        output::complain(&error);
        return TROUBLE;
    }
    let worst = reported.review.report.worst();
    // The program ends, and the system frees all of it at once.
    std::mem::forget(reported);
    let fail_on = args.fail_on.unwrap_or(args::FailOn::Warning);
    let has_failed = worst.is_some_and(|worst| worst >= fail_on.into());
    match (is_complete, has_failed && !args.exit_zero) {
        (false, _) => TROUBLE,
        (true, true) => FINDINGS,
        (true, false) => CLEAN,
    }
}

/// What there is to do, without what is accepted or known, and the sources of all clusters. Settings that accept nothing are
/// among these.
fn review(
    linter: &Linter,
    clusters: Vec<Vec<SourceFile>>,
    settings: Option<SourceFile>,
    baseline: Option<&Path>,
) -> Result<(Review, Vec<SourceFile>), UnusableBaseline> {
    let mut review = match &clusters[..] {
        [] => linter.review(&[]),
        [sources] => linter.review(sources),
        _ => {
            let judge = |sources: &Vec<SourceFile>| linter.review(sources);
            let mut reviews = parallel::each(&clusters, "clusters checked", judge).into_iter();
            let mut first = reviews.next().unwrap_or_default();
            reviews.for_each(|other| first.append(other));
            first
        }
    };
    let mut sources: Vec<_> = clusters.into_iter().flatten().collect();
    let baseline = baseline.map(|path| baseline::read(path, linter, &sources));
    let baseline = baseline.transpose()?;
    if let Some(settings) = settings.filter(|_| !review.unused.is_empty()) {
        review.report_unused(linter, &settings);
        sources.push(settings);
    }
    if let Some(baseline) = baseline {
        baseline.apply(&mut review);
    }
    Ok((review, sources))
}

fn config(args: &LintArgs, allows: Vec<Allow>, inputs: &Inputs) -> Result<Config, Box<dyn Error>> {
    let (target, platform) = match args.target {
        None => (None, None),
        Some(Target::Release(release)) => (Some(release), None),
        Some(Target::Platform(platform)) => (None, Some(platform)),
    };
    let files = inputs.clusters.iter().flatten();
    let sources = files.map(|read| &read.source);
    Ok(Config {
        pacemaker: args.pacemaker,
        schema: args.schema,
        target,
        platform,
        now: Some(args.now.unwrap_or_else(clock)),
        profiles: args.profile.clone(),
        commands: args.commands.map(Into::into),
        agents: agents::agents(&args.agents, sources)?,
        drill: args.drill,
        rules: select::rules(args),
        severities: args.severity.clone(),
        allows,
    })
}

/// What the clock of this machine says.
fn clock() -> DateTime {
    let epoch = SystemTime::UNIX_EPOCH;
    let seconds = match SystemTime::now().duration_since(epoch) {
        Ok(since) => i64::try_from(since.as_secs()),
        Err(before) => i64::try_from(before.duration().as_secs()).map(|seconds| -seconds),
    };
    DateTime::from_epoch_seconds(seconds.unwrap_or_default())
}

fn nothing_to_lint() -> clap::Error {
    let message = "nothing to check: name a file, `-` for standard input, or --live";
    Args::command().error(ErrorKind::MissingRequiredArgument, message)
}

fn is_possible(args: &LintArgs) -> Result<(), clap::Error> {
    let (kind, message) = if args.fixes.fix && args.live {
        let message = format!(
            "--{} cannot change a running cluster; --live --{} shows what it would fix",
            hint::FIX,
            hint::DIFF
        );
        (ErrorKind::ArgumentConflict, message)
    } else if let Some([one, other]) = conflicting_profiles(&args.profile) {
        let message = format!(
            "the profiles `{}` and `{}` exclude each other: a cluster has one {}; run cib-lint once for each",
            one.name,
            other.name,
            one.layer.name()
        );
        (ErrorKind::ArgumentConflict, message)
    } else {
        return Ok(());
    };
    Err(Args::command().error(kind, message))
}

/// Two profiles of which a cluster can have one only.
fn conflicting_profiles(profiles: &[&'static Profile]) -> Option<[&'static Profile; 2]> {
    let mut of_layers: HashMap<&str, &'static Profile> = HashMap::new();
    profiles.iter().find_map(|profile| {
        let first = *of_layers.entry(profile.layer.name()).or_insert(profile);
        (first.name != profile.name).then_some([first, *profile])
    })
}

/// The text of an input, after fixing it where that is asked for.
fn text(
    linter: &Linter,
    read: Read,
    args: &LintArgs,
    stream: Stream,
) -> Result<SourceFile, KeepError> {
    if !args.fixes.fix {
        return Ok(read.source);
    }
    fix::check(&read)?;
    let fixed = linter.fix(&read.source, args.fixes.least_safety());
    fix::keep(&read, &fixed)?;
    // A report for programs stands alone.
    if stream == Stream::Stdout {
        fix::tell_applied(&fixed);
    }
    fix::tell_refused(&fixed);
    Ok(fixed.source)
}
