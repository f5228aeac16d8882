//! `cib-lint init`: writes a settings file that allows all current findings.

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::path::{Path, PathBuf};

use cib_model::input::FileKind;
use cib_rules::reading;
use foldhash::HashSet;

use crate::cli::args::{InitArgs, LintArgs};
use crate::cli::input::{self, InputError, InputFile};
use crate::cli::settings::{self, NAME};
use crate::cli::{CommandResult, EXIT_CLEAN, EXIT_ERROR, output, select};
use crate::linter::review::Review;
use crate::linter::{Config, Linter};
use crate::report::not_checked::Cause;
use crate::report::{FileReport, ReportedFinding};
use crate::system::atomic_write::{self, WriteError};
use crate::text::sanitize::plain;

/// The reason why `cib-lint init` failed.
#[derive(Debug, thiserror::Error)]
enum InitError {
    #[error(
        "cannot accept `{rule}` in {name}: correct the file first; `cib-lint {name}` shows where"
    )]
    Unparsable { name: String, rule: &'static str },
    #[error("{0} already exists; edit it, or delete it first")]
    Exists(String),
    #[error(
        "a new settings file would hide the checks in {0}; add the `[[allow]]` entries there, or use a baseline"
    )]
    HidesChecks(String),
    #[error("cannot write {name}: {reason}")]
    Unwritable { name: String, reason: WriteError },
    #[error(transparent)]
    Input(#[from] InputError),
}

const HEADER: &str = "\
# Settings of cib-lint for the configurations in this folder and below.
#
# select = [\"safety\", \"area:fencing\"]   # run only these rules, categories or areas
# ignore = [\"style\"]                      # do not run these
# fail-on = \"error\"                       # exit status 1 only for errors
# strict = true                           # exit status 2 if a check cannot be decided
# pacemaker = \"2.1.5\"                     # check for this Pacemaker release
# profile = [\"sap-hana\"]                  # also check vendor recommendations
#
# [severity]
# fence-race = \"error\"
";

pub(in crate::cli) fn init(args: &InitArgs) -> CommandResult {
    let inputs = input::read_all(&LintArgs {
        live: args.live,
        ..LintArgs::for_paths(&args.paths, args.archive.unpack_limit)
    });
    inputs.print_notes();
    if !inputs.is_complete() {
        return Ok(EXIT_ERROR);
    }
    write_all(&findings(inputs.clusters)?)?;
    Ok(EXIT_CLEAN)
}

/// Returns the findings by path of the settings file. Each cluster gets a file in its own folder, so that a finding
/// accepted for one cluster is not accepted for the others.
fn findings(
    clusters: Vec<Vec<InputFile>>,
) -> Result<BTreeMap<PathBuf, Vec<ReportedFinding>>, InitError> {
    if clusters.is_empty() {
        return Err(InputError::Nothing.into());
    }

    let linter = Linter::new(Config {
        rules: select::rules(&LintArgs::default(), &[]),
        now: Some(crate::linter::config::system_time()),
        ..Config::default()
    })
    .without_previews();

    let mut findings: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for cluster in clusters {
        let paths = settings_paths(&cluster);
        let sources: Vec<_> = cluster.into_iter().map(|read| read.source).collect();
        let review = linter.lint_with_verdicts(&sources);
        ensure_parsed(&review)?;
        for (path, file) in paths.into_iter().zip(&review.report.files) {
            let own = findings.entry(path).or_default();
            own.extend(file.findings().flat_map(for_each_object));
        }
    }
    Ok(findings)
}

/// Repeats a finding for each of its objects, so that the allows do not depend on which comes first.
fn for_each_object(finding: &ReportedFinding) -> Vec<ReportedFinding> {
    if !finding.has_arbitrary_subject() {
        return vec![finding.clone()];
    }
    let objects = finding.affected().into_iter().cloned();
    objects
        .map(|subject| ReportedFinding {
            subject,
            ..finding.clone()
        })
        .collect()
}

/// Returns, for each file, the path where a later run first looks for its settings.
fn settings_paths(files: &[InputFile]) -> Vec<PathBuf> {
    let path = |read: &InputFile| match read.origin.parent() {
        _ if read.origin == Path::new(".") => PathBuf::from(NAME),
        Some(folder) if !read.origin.is_dir() => folder.join(NAME),
        _ => read.origin.join(NAME),
    };
    let mut cibs = files
        .iter()
        .filter(|it| FileKind::is_read_as_cib(&it.source));
    let main_file = match (cibs.next(), cibs.next()) {
        (cib, None) => cib.or(files.first()),
        _ => None,
    };
    files
        .iter()
        .map(|file| path(main_file.unwrap_or(file)))
        .collect()
}

/// Fails if a file could not be parsed, because its other findings are then unknown.
fn ensure_parsed(review: &Review) -> Result<(), InitError> {
    let Some(entry) = review
        .not_checked
        .iter()
        .find(|it| it.cause == Cause::Syntax)
    else {
        return Ok(());
    };

    let files = review
        .report
        .files
        .iter()
        .filter(|it| it.name == entry.file);
    let mut findings = files.flat_map(FileReport::findings);
    let finding = findings.find(|it| Some(it.primary.start) == entry.position);
    Err(InitError::Unparsable {
        name: plain(&entry.file).into_owned(),
        rule: finding.map_or(reading::LINE_UNREADABLE.id, |it| it.rule.id),
    })
}

/// Writes each settings file atomically. If one of them already exists, nothing is written.
fn write_all(findings: &BTreeMap<PathBuf, Vec<ReportedFinding>>) -> Result<(), InitError> {
    let name = |path: &Path| plain(&path.to_string_lossy()).into_owned();
    if let Some(path) = findings.keys().find(|it| it.symlink_metadata().is_ok()) {
        return Err(InitError::Exists(name(path)));
    }

    for folder in findings.keys().filter_map(|path| path.parent()) {
        if let Some(outer) = settings::find_nearest(&Path::new(".").join(folder))
            && !settings::own_checks(Some(&outer)).is_ok_and(|checks| checks.is_empty())
        {
            return Err(InitError::HidesChecks(name(&outer)));
        }
    }

    for (path, findings) in findings {
        let entries = entries(findings);
        let written = atomic_write::create_shared(path, &text(&entries));
        written.map_err(|reason| InitError::Unwritable {
            name: name(path),
            reason,
        })?;
        output::print_message(&format_args!(
            "wrote {}; for each `[[allow]]` ({}), add the reason, or fix the problem and delete the entry",
            name(path),
            entries.len()
        ));
    }
    Ok(())
}

/// Returns the first finding for each pair of rule and subject.
fn entries(findings: &[ReportedFinding]) -> Vec<&ReportedFinding> {
    let mut seen = HashSet::default();
    let is_first = |it: &&ReportedFinding| seen.insert((it.rule.id, it.subject.id.clone()));
    findings.iter().filter(is_first).collect()
}

fn text(entries: &[&ReportedFinding]) -> String {
    let mut text = HEADER.to_owned();
    for finding in entries {
        let rule = finding.rule.id;
        let subject = &finding.subject.id;
        let message = &finding.message;
        let subject = if subject.is_empty() {
            "*".to_owned()
        } else {
            glob::Pattern::escape(subject)
        };
        // Writing to a string does not fail.
        let _ = write!(
            text,
            "\n# {}\n[[allow]]\nrule = \"{rule}\"\nsubject = {}\nreason = \"\"\n",
            plain(message),
            toml::Value::String(subject),
        );
    }
    text
}
