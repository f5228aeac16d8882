//! Messages on stderr.

use std::io::{self, Write as _};

use anstyle::AnsiColor;
use cib_lint::system::atomic_write::WriteError;
use cib_lint::system::cibadmin::LiveError;
use cib_model::SourceFile;
use cib_model::input::{EncodingError, SourceError};
use cib_model::secrets::Secrets;
use clap::ColorChoice;

use super::discover::Unanswered;
use super::findings::{self, Said};
use crate::base::context::ClusterContext;
use crate::diagnostic::error::{Error, Input, Problem};
use crate::diagnostic::note::Note;
use crate::diagnostic::text::disarmed;

/// Why cib-gen prints no result.
#[derive(Debug, thiserror::Error)]
pub(super) enum Failure {
    #[error("{0}")]
    Usage(&'static str),
    #[error("cannot read {name}: {source}")]
    Read { name: String, source: io::Error },
    #[error("{name} {source}")]
    Text { name: String, source: SourceError },
    #[error("the result cannot have the encoding of {name}: {source}")]
    Encoding { name: String, source: EncodingError },
    #[error("cannot write: {0}")]
    Write(io::Error),
    #[error("cannot write {name}: {reason}; the file is unchanged")]
    File { name: String, reason: WriteError },
    #[error("{}", .0.to_string().replace('\n', "; "))]
    Live(LiveError),
    #[error("{}", joined(.0))]
    Unanswered(Vec<Unanswered>),
    #[error("{message}")]
    Refused {
        message: String,
        help: Option<String>,
        /// `file:line:column`
        place: Option<String>,
        /// The schema violation.
        reason: Option<Box<Said>>,
    },
}

impl Failure {
    /// An error with its place in words.
    #[expect(
        clippy::needless_pass_by_value,
        reason = "`map_err` hands the error over"
    )]
    pub(super) fn located(
        error: Error,
        spec: Option<&SourceFile>,
        surroundings: &ClusterContext<'_>,
    ) -> Self {
        let source = error.place.and_then(|place| match place.input {
            Input::Spec => spec,
            Input::Base => surroundings.base,
            Input::Corosync => surroundings.corosync,
            Input::Domain(_) => None,
        });
        let is_invalid = matches!(error.problem, Problem::Invalid { .. });
        let base = surroundings.base.filter(|_| is_invalid);
        let reason = base.and_then(findings::of_schema);
        Self::placed(&error, source, reason, &secrets(spec, surroundings))
    }

    /// An error with its place in one of the files of domains.
    #[expect(
        clippy::needless_pass_by_value,
        reason = "`map_err` hands the error over"
    )]
    pub(super) fn in_domains(error: Error, files: &[SourceFile]) -> Self {
        let source = error.place.and_then(|place| match place.input {
            Input::Domain(number) => files.get(number),
            Input::Spec | Input::Base | Input::Corosync => None,
        });
        Self::placed(&error, source, None, &Secrets::of(files))
    }

    fn placed(
        error: &Error,
        source: Option<&SourceFile>,
        reason: Option<Said>,
        secrets: &Secrets<'_>,
    ) -> Self {
        let hidden = |mut text: String| {
            secrets.hide_in_message(&mut text);
            text
        };
        let place = error.place.and_then(|place| {
            let source = source?;
            let at = source.position(place.span.start());
            Some(format!("{}:{}:{}", source.name(), at.line, at.column))
        });
        Self::Refused {
            message: hidden(error.to_string()),
            help: error.problem.help().map(hidden),
            place,
            reason: reason.map(Box::new),
        }
    }

    fn help(&self) -> Option<String> {
        match self {
            Self::Usage(_) => Some("`cib-gen --help` shows the usage".to_owned()),
            Self::Live(_) => Some(
                "run cib-gen on a node of the running cluster, or save the configuration with `cibadmin --query` and use `--base`"
                    .to_owned(),
            ),
            Self::Unanswered(all) => all.first().map(Unanswered::help),
            Self::Refused { help, .. } => help.clone(),
            Self::File { .. } => Some("remove `--output` to write to stdout".to_owned()),
            Self::Read { .. } | Self::Text { .. } | Self::Encoding { .. } | Self::Write(_) => None,
        }
    }
}

/// The secrets in the input files.
pub(super) fn secrets<'s>(
    spec: Option<&'s SourceFile>,
    surroundings: &ClusterContext<'s>,
) -> Secrets<'s> {
    let files = [spec, surroundings.base, surroundings.corosync];
    Secrets::of(files.into_iter().flatten())
}

/// The errors of several hypervisors, without repetition.
fn joined(unanswered: &[Unanswered]) -> String {
    let mut all: Vec<_> = unanswered.iter().map(ToString::to_string).collect();
    all.dedup();
    all.join("; ")
}

/// Whether to use colour. `NO_COLOR` counts if it is set and not empty, see <https://no-color.org>.
pub(super) fn colored(choice: ColorChoice, is_terminal: bool) -> bool {
    match choice {
        ColorChoice::Always => true,
        ColorChoice::Never => false,
        ColorChoice::Auto => {
            is_terminal && std::env::var_os("NO_COLOR").is_none_or(|value| value.is_empty())
        }
    }
}

/// Writes to stderr.
pub(super) struct Messages {
    color: bool,
}

impl Messages {
    pub(super) fn new(color: bool) -> Self {
        Self { color }
    }

    pub(super) fn error(&mut self, failure: &Failure) {
        let mut text = self.headed(AnsiColor::Red, "error", &failure.to_string());
        let (place, reason) = match failure {
            Failure::Refused { place, reason, .. } => (place.as_deref(), reason.as_deref()),
            _ => (None, None),
        };
        self.place_and_help(&mut text, place, failure.help().as_deref());
        if let Some(reason) = reason {
            text.push_str(&self.remark(false, &reason.message));
            self.place_and_help(&mut text, None, reason.help.as_deref());
        }
        say(&text);
    }

    /// A note, without the secrets in the input files.
    pub(super) fn note(&mut self, note: &Note, secrets: &Secrets<'_>) {
        let mut message = note.to_string();
        secrets.hide_in_message(&mut message);
        say(&self.remark(note.is_warning(), &message));
    }

    /// A line of the summary, without the secrets in the input files.
    pub(super) fn summary(&mut self, heading: &str, mut text: String, secrets: &Secrets<'_>) {
        secrets.hide_in_message(&mut text);
        say(&self.headed(AnsiColor::Green, heading, &text));
    }

    pub(super) fn finding(&mut self, said: &Said) {
        let mut text = self.remark(said.is_grave, &said.message);
        self.place_and_help(&mut text, said.place.as_deref(), said.help.as_deref());
        say(&text);
    }

    fn remark(&self, is_warning: bool, message: &str) -> String {
        if is_warning {
            self.headed(AnsiColor::Yellow, "warning", message)
        } else {
            self.headed(AnsiColor::Cyan, "note", message)
        }
    }

    fn place_and_help(&self, text: &mut String, place: Option<&str>, help: Option<&str>) {
        if let Some(place) = place {
            text.extend([" --> ", &disarmed(place), "\n"]);
        }
        if let Some(help) = help {
            text.push_str(&self.headed(AnsiColor::Cyan, "help", help));
        }
    }

    pub(super) fn warning(&mut self, message: &str) {
        say(&self.headed(AnsiColor::Yellow, "warning", message));
    }

    pub(super) fn help(&mut self, help: &str) {
        say(&self.headed(AnsiColor::Cyan, "help", help));
    }

    fn headed(&self, color: AnsiColor, head: &str, message: &str) -> String {
        // File names and messages of cib-lint and `cibadmin` are not escaped yet.
        let message = disarmed(message);
        if self.color {
            let style = color.on_default().bold();
            format!("{style}{head}{style:#}: {message}\n")
        } else {
            format!("{head}: {message}\n")
        }
    }
}

fn say(text: &str) {
    // An error here cannot be reported.
    let _ = io::stderr().write_all(text.as_bytes());
}
