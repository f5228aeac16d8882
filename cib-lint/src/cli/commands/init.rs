//! `cib-lint init`: writes a settings file that allows all current findings.

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::path::{Path, PathBuf};

use cib_model::input::FileKind;
use cib_rules::reading;
use foldhash::HashSet;

use crate::cli::args::{InitArgs, LintArgs};
use crate::cli::input::{self, InputError, InputFile};
use crate::cli::settings::scope::{self, SettingsScope};
use crate::cli::settings::{self, NAME};
use crate::cli::{CommandResult, EXIT_CLEAN, EXIT_ERROR, output};
use crate::linter::LintOptions;
use crate::linter::analysis::free_xml_trees;
use crate::linter::review::Review;
use crate::linter::shared_machines::{self, Linted};
use crate::report::not_checked::Cause;
use crate::report::{FileReport, ReportedFinding};
use crate::run::Job;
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
    #[error("cannot write {name}: {reason}")]
    Unwritable { name: String, reason: WriteError },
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
    if inputs.clusters.is_empty() {
        return Err(InputError::Nothing.into());
    }

    let mut paths = inputs
        .clusters
        .iter()
        .flat_map(|files| settings_paths(files));
    if let Some(path) = paths.find(|path| path.symlink_metadata().is_ok()) {
        return Err(InitError::Exists(name(&path)).into());
    }

    // The new files extend the settings that apply so far.
    let (scopes, jobs) = scope::assign(&LintArgs::default(), inputs.clusters)?;
    write_all(&findings(&scopes, &jobs)?)?;
    Ok(EXIT_CLEAN)
}

fn name(path: &Path) -> String {
    plain(&path.to_string_lossy()).into_owned()
}

/// Returns the findings by path of the settings file. Each cluster gets a file in its own folder, so that a finding
/// accepted for one cluster is not accepted for the others.
fn findings(
    scopes: &[SettingsScope],
    jobs: &[Job<InputFile>],
) -> Result<BTreeMap<PathBuf, Vec<ReportedFinding>>, InitError> {
    let mut linted = Vec::new();
    for job in jobs {
        let sources: Vec<_> = job.files.iter().map(|file| file.source.clone()).collect();
        let linter = &scopes[job.scope].linter;
        let review = linter.lint(&sources, None, LintOptions::VERDICTS);
        ensure_parsed(&review)?;
        free_xml_trees(&sources);
        linted.push((review, sources, linter));
    }
    shared_machines::report(linted.iter_mut().map(|(review, sources, linter)| Linted {
        review,
        sources,
        linter,
    }));

    let mut findings: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for (job, (review, ..)) in jobs.iter().zip(&linted) {
        for (path, file) in settings_paths(&job.files)
            .into_iter()
            .zip(&review.report.files)
        {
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

/// Writes each settings file atomically.
fn write_all(findings: &BTreeMap<PathBuf, Vec<ReportedFinding>>) -> Result<(), InitError> {
    // Look first: the file of one cluster must not extend the new file of another.
    let bases: Vec<_> = findings.keys().map(|path| base_of(path)).collect();
    for ((path, findings), base) in findings.iter().zip(bases) {
        let entries = entries(findings);
        let written = atomic_write::create_shared(path, &text(base.as_deref(), &entries));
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

/// Returns the value of `extend` for a new settings file, if another one lies above it.
fn base_of(path: &Path) -> Option<String> {
    let folder = Path::new(".").join(path.parent()?);
    let base = settings::find_nearest(&folder)?;
    Some(settings::relative_path(&folder, &base))
}

/// Returns the first finding for each pair of rule and subject.
fn entries(findings: &[ReportedFinding]) -> Vec<&ReportedFinding> {
    let mut seen = HashSet::default();
    let is_first = |it: &&ReportedFinding| seen.insert((it.rule.id, it.subject.id.clone()));
    findings.iter().filter(is_first).collect()
}

fn text(base: Option<&str>, entries: &[&ReportedFinding]) -> String {
    let mut text = base.map_or_default(|base| format!("extend = \"{base}\"\n\n")) + HEADER;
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
