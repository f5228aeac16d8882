//! Prints errors, warnings and notes to stderr.

use std::io::{self, IsTerminal as _, Write as _};

use anstyle::AnsiColor;
use cib_lint::system::atomic_write::WriteError;
use cib_lint::system::cibadmin::LiveError;
use cib_lint::system::terminal;
use cib_model::SourceFile;
use cib_model::input::DecodeError;
use cib_model::secrets::Secrets;
use clap::ColorChoice;

use super::discover::DiscoveryError;
use crate::base::context::ClusterContext;
use crate::diagnostic::error::{Error, Input, Problem};
use crate::diagnostic::message::{Kind, Message};
use crate::diagnostic::note::Note;
use crate::diagnostic::text::escape_unprintable;
use crate::review::findings::{self, LintMessage};

/// The id of wrong arguments.
const USAGE: &str = "gen/usage";

/// A fatal error of the command.
#[derive(Debug, thiserror::Error)]
pub(super) enum Failure {
    #[error("{0}")]
    Usage(&'static str),
    #[error("cannot read {name}: {source}")]
    Read { name: String, source: io::Error },
    #[error(transparent)]
    Text(#[from] DecodeError),
    #[error("cannot write: {0}")]
    Write(io::Error),
    #[error("cannot write {name}: {reason}; the file is unchanged")]
    File { name: String, reason: WriteError },
    #[error("{}", .0.to_string().replace('\n', "; "))]
    Live(LiveError),
    #[error("{}", join_errors(.0))]
    DiscoveryError(Vec<DiscoveryError>),
    #[error("{message}")]
    Refused {
        ids: Vec<String>,
        message: String,
        help: Option<String>,
        /// The location as `file:line:column`.
        place: Option<String>,
        /// The schema violation.
        reason: Option<Box<LintMessage>>,
    },
}

impl Failure {
    /// Creates a refusal of the command itself, which has no location.
    pub(super) fn refusal(id: &str, message: String, help: String) -> Self {
        Self::Refused {
            ids: vec![id.to_owned()],
            message,
            help: Some(help),
            place: None,
            reason: None,
        }
    }

    /// Converts a library error, resolving its span to `file:line:column`.
    #[expect(
        clippy::needless_pass_by_value,
        reason = "`map_err` hands the error over"
    )]
    pub(super) fn from_input_error(
        error: Error,
        spec: Option<&SourceFile>,
        context: &ClusterContext<'_>,
    ) -> Self {
        let source = error.place.and_then(|place| match place.input {
            Input::Spec => spec,
            Input::Base => context.base,
            Input::Corosync => context.corosync,
            Input::Domain(_) => None,
        });
        let is_invalid = matches!(error.problem, Problem::Invalid { .. });
        let base = context.base.filter(|_| is_invalid);
        let reason = base.and_then(findings::first_schema_violation);
        Self::with_location(&error, source, reason, &input_secrets(spec, context))
    }

    /// Converts a library error whose span is in one of the domain files.
    #[expect(
        clippy::needless_pass_by_value,
        reason = "`map_err` hands the error over"
    )]
    pub(super) fn from_domain_file_error(error: Error, files: &[SourceFile]) -> Self {
        let source = error.place.and_then(|place| match place.input {
            Input::Domain(number) => files.get(number),
            Input::Spec | Input::Base | Input::Corosync => None,
        });
        Self::with_location(&error, source, None, &Secrets::of(files))
    }

    fn with_location(
        error: &Error,
        source: Option<&SourceFile>,
        reason: Option<LintMessage>,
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
            ids: error.ids(),
            message: hidden(error.to_string()),
            help: error.problem.help().map(hidden),
            place,
            reason: reason.map(Box::new),
        }
    }

    /// Returns the stable ids, separated by commas.
    fn ids(&self) -> String {
        let id = match self {
            Self::Refused { ids, .. } => return ids.join(", "),
            Self::Usage(_) => USAGE,
            Self::Read { .. } | Self::Text(_) => "gen/read-failed",
            Self::Write(_) | Self::File { .. } => "gen/write-failed",
            Self::Live(_) => "gen/cluster-unreachable",
            Self::DiscoveryError(_) => "gen/hypervisor-unreachable",
        };
        id.to_owned()
    }

    fn help(&self) -> Option<String> {
        match self {
            Self::Usage(_) => Some("see `cib-gen --help` for usage".to_owned()),
            Self::Live(_) => Some(
                "run cib-gen on a node of the running cluster, or save the configuration with `cibadmin --query` and use `--base`"
                    .to_owned(),
            ),
            Self::DiscoveryError(all) => all.first().map(DiscoveryError::help),
            Self::Refused { help, .. } => help.clone(),
            Self::File {
                reason: WriteError::Changed | WriteError::Locked,
                ..
            } => Some("run cib-gen again".to_owned()),
            Self::File { .. } => Some("remove `--output` to write to stdout".to_owned()),
            Self::Read { .. } | Self::Text { .. } | Self::Write(_) => None,
        }
    }
}

/// Collects the secrets in the input files, so that messages can redact them.
pub(super) fn input_secrets<'s>(
    spec: Option<&'s SourceFile>,
    context: &ClusterContext<'s>,
) -> Secrets<'s> {
    let files = [spec, context.base, context.corosync];
    Secrets::of(files.into_iter().flatten())
}

/// Joins the errors of several hypervisors, without duplicates.
fn join_errors(unanswered: &[DiscoveryError]) -> String {
    let mut all: Vec<_> = unanswered.iter().map(ToString::to_string).collect();
    all.dedup();
    all.join("; ")
}

/// Whether to use colour. `NO_COLOR` counts if it is set and not empty, see <https://no-color.org>.
pub(super) fn use_color(choice: ColorChoice, is_terminal: bool) -> bool {
    match choice {
        ColorChoice::Always => true,
        ColorChoice::Never => false,
        ColorChoice::Auto => {
            is_terminal && std::env::var_os("NO_COLOR").is_none_or(|value| value.is_empty())
        }
    }
}

/// Returns the width at which a stream is wrapped. A log is not.
pub(super) fn line_width(is_terminal: bool) -> usize {
    let is_for_screen = is_terminal || std::env::var_os("COLUMNS").is_some();
    terminal::width()
        .filter(|_| is_for_screen)
        .unwrap_or(usize::MAX)
}

/// Writes formatted, optionally coloured messages to stderr.
pub(super) struct Messages {
    color: bool,
    /// The width of the terminal. A log gets each message on one line.
    width: usize,
    /// Whether the last line was empty.
    is_after_gap: bool,
    deferred: Option<String>,
}

impl Messages {
    pub(super) fn new(color: bool) -> Self {
        Self {
            color,
            width: line_width(io::stderr().is_terminal()),
            is_after_gap: false,
            deferred: None,
        }
    }

    pub(super) fn error(&mut self, failure: &Failure) {
        let message = format!("{failure} ({})", failure.ids());
        let mut text = self.format_line(AnsiColor::Red, "error", &message);
        let (place, reason) = match failure {
            Failure::Refused { place, reason, .. } => (place.as_deref(), reason.as_deref()),
            _ => (None, None),
        };
        self.push_location_and_help(&mut text, place, failure.help().as_deref());
        if let Some(reason) = reason {
            text.push_str(
                &self.format_note(false, &format!("{} ({})", reason.message, reason.rule)),
            );
            self.push_location_and_help(&mut text, None, reason.help.as_deref());
        }
        self.write(&text);
    }

    /// Prints an error of the argument parser, with an id like any other refusal.
    pub(super) fn usage_error(&mut self, error: &clap::Error) {
        let styled = error.render();
        let text = if self.color {
            styled.ansi().to_string()
        } else {
            styled.to_string()
        };
        let (first, rest) = text.split_once('\n').unwrap_or((&text, ""));
        self.write(&format!("{first} ({USAGE})\n{rest}"));
    }

    /// Prints a note, with secrets redacted.
    pub(super) fn note(&mut self, note: &Note, secrets: &Secrets<'_>) {
        let mut message = note.to_string();
        secrets.hide_in_message(&mut message);
        self.write(&self.format_note(note.is_warning(), &message));
    }

    /// Prints texts beside their headings, with secrets redacted.
    pub(super) fn table(&mut self, lines: Vec<(&str, String)>, secrets: &Secrets<'_>) {
        let Some(indent) = lines.iter().map(|(heading, _)| heading.len() + 2).max() else {
            return;
        };
        for (heading, mut text) in lines {
            secrets.hide_in_message(&mut text);
            let text = terminal::wrap(&escape_unprintable(&text), indent, self.width);
            self.write(&format!("{heading:indent$}{text}\n"));
        }
        self.write("\n");
    }

    /// Prints sentences after an empty line.
    pub(super) fn closing(&mut self, sentences: &[String]) {
        if !self.is_after_gap {
            self.write("\n");
        }
        for sentence in sentences {
            self.write(&(terminal::wrap(&escape_unprintable(sentence), 0, self.width) + "\n"));
        }
    }

    pub(super) fn remark(&mut self, message: &str) {
        self.write(&self.format_note(false, message));
    }

    /// Prints a message of the review. `secrets` also has those that only the text of the specification shows.
    pub(super) fn message(&mut self, mut message: Message, secrets: &Secrets<'_>) {
        secrets.hide_in_message(&mut message.text);
        let mut text = self.format_note(message.kind == Kind::Warning, &message.text);
        self.push_location_and_help(&mut text, message.place.as_deref(), message.help.as_deref());
        self.write(&text);
    }

    /// Holds the following messages back until [`flush`](Self::flush).
    pub(super) fn defer(&mut self) {
        self.deferred = Some(String::new());
    }

    pub(super) fn flush(&mut self) {
        if let Some(text) = self.deferred.take().filter(|text| !text.is_empty()) {
            self.write(&format!("\n{text}"));
        }
    }

    fn format_note(&self, is_warning: bool, message: &str) -> String {
        if is_warning {
            self.format_line(AnsiColor::Yellow, "warning", message)
        } else {
            self.format_line(AnsiColor::Cyan, "note", message)
        }
    }

    fn push_location_and_help(&self, text: &mut String, place: Option<&str>, help: Option<&str>) {
        if let Some(place) = place {
            text.extend([" --> ", &escape_unprintable(place), "\n"]);
        }
        if let Some(help) = help {
            text.push_str(&self.format_line(AnsiColor::Cyan, "help", help));
        }
    }

    pub(super) fn warning(&mut self, message: &str) {
        self.write(&self.format_line(AnsiColor::Yellow, "warning", message));
    }

    pub(super) fn help(&mut self, help: &str) {
        self.write(&self.format_line(AnsiColor::Cyan, "help", help));
    }

    fn format_line(&self, color: AnsiColor, head: &str, message: &str) -> String {
        // File names and messages of cib-lint and `cibadmin` are not escaped yet.
        let line = format!("{head}: {}", escape_unprintable(message));
        let indent = if head == "help" { "  " } else { "" };
        let line = terminal::wrap(&line, indent.len() + 2, self.width);
        let style = if self.color {
            color.on_default().bold()
        } else {
            anstyle::Style::new()
        };
        format!("{indent}{style}{head}{style:#}{}\n", &line[head.len()..])
    }

    fn write(&mut self, text: &str) {
        self.is_after_gap = text == "\n";
        if let Some(deferred) = &mut self.deferred {
            return deferred.push_str(text);
        }
        // A failure to write to stderr cannot be reported anywhere.
        let _ = io::stderr().write_all(text.as_bytes());
    }
}
