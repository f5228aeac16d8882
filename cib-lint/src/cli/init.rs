//! `cib-lint init`: a settings file that allows what is found now.

use std::fmt::Write as _;
use std::fs::OpenOptions;
use std::io::{self, Write as _};
use std::path::{Path, PathBuf};

use cib_rules::reading;

use super::args::{InitArgs, LintArgs};
use super::settings::NAME;
use super::{CLEAN, TROUBLE, input, output, select};
use crate::render::plain;
use crate::{Config, Linter, Report};

/// The file could not be written.
#[derive(Debug, thiserror::Error)]
enum InitError {
    #[error(
        "cannot accept `{rule}` in {name}: correct the file first; `cib-lint {name}` shows where"
    )]
    Illegible { name: String, rule: &'static str },
    #[error("{0} already exists; edit it, or delete it first")]
    Exists(String),
    #[error("cannot write {name}: {reason}")]
    Unwritable { name: String, reason: io::Error },
}

const HEAD: &str = "\
# Settings of cib-lint for the configurations in this folder and below.
#
# select = [\"safety\", \"area:fencing\"]   # run only these rules, categories or areas
# ignore = [\"style\"]                      # do not run these
# fail-on = \"error\"                       # exit status 1 only for errors
# pacemaker = \"2.1.5\"                     # check for this Pacemaker release
# profile = [\"sap-hana\"]                  # also check vendor recommendations
#
# [severity]
# fence-race = \"error\"
";

#[cold]
pub(super) fn init(args: &InitArgs) -> u8 {
    let inputs = input::read(&args.paths, false, args.archive.unpack_limit);
    if !inputs.is_complete || inputs.clusters.is_empty() {
        return TROUBLE;
    }
    let config = Config {
        rules: select::rules(&LintArgs::default()),
        now: Some(super::clock()),
        ..Config::default()
    };
    let linter = Linter::new(config);
    let mut report = Report::default();
    for cluster in inputs.clusters {
        let sources: Vec<_> = cluster.into_iter().map(|read| read.source).collect();
        report.append(linter.lint_cluster(&sources));
    }
    let path = folder(&args.paths).join(NAME);
    match is_legible(&report).and_then(|()| write(&path, &text(&report))) {
        Ok(()) => {
            let count = entries(&report).len();
            output::complain(&format_args!(
                "wrote {}; for each `[[allow]]` ({count}), add the reason, or fix the problem and delete the entry",
                plain(&path.display().to_string())
            ));
            CLEAN
        }
        Err(error) => {
            output::complain(&error);
            TROUBLE
        }
    }
}

/// Nobody knows what else is wrong with a file that cannot be read.
fn is_legible(report: &Report) -> Result<(), InitError> {
    let unreadable = [
        reading::XML_SYNTAX.id,
        reading::FOREIGN_DOCUMENT.id,
        reading::LINE_UNREADABLE.id,
    ];
    let mut findings = report.files.iter().flat_map(|file| {
        let findings = file.findings.iter();
        findings.map(|finding| (&file.name, finding.rule.id))
    });
    match findings.find(|(_, rule)| unreadable.contains(rule)) {
        Some((name, rule)) => Err(InitError::Illegible {
            name: plain(name).into_owned(),
            rule,
        }),
        None => Ok(()),
    }
}

/// Where the settings are found again for these files.
fn folder(paths: &[PathBuf]) -> PathBuf {
    let first = paths.first().filter(|path| *path != Path::new("-"));
    match first {
        Some(path) if path.is_dir() => path.clone(),
        Some(path) => path.parent().unwrap_or(Path::new("")).to_owned(),
        None => PathBuf::new(),
    }
}

/// A file that is there is somebody's work.
fn write(path: &Path, text: &str) -> Result<(), InitError> {
    let name = || plain(&path.display().to_string()).into_owned();
    let file = OpenOptions::new().write(true).create_new(true).open(path);
    let written = file.and_then(|mut file| file.write_all(text.as_bytes()));
    written.map_err(|reason| match reason.kind() {
        io::ErrorKind::AlreadyExists => InitError::Exists(name()),
        _ => InitError::Unwritable {
            name: name(),
            reason,
        },
    })
}

/// Rule, subject and message of what is to be allowed, each pair once.
fn entries(report: &Report) -> Vec<(&'static str, &str, &str)> {
    let mut entries: Vec<(&str, &str, &str)> = Vec::new();
    for finding in report.findings() {
        let (rule, subject) = (finding.rule.id, finding.subject.id.as_str());
        if !entries.iter().any(|it| (it.0, it.1) == (rule, subject)) {
            entries.push((rule, subject, &finding.message));
        }
    }
    entries
}

fn text(report: &Report) -> String {
    let mut text = HEAD.to_owned();
    for (rule, subject, message) in entries(report) {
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
