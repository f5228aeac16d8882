//! Where reports and complaints go.

pub(super) mod overwrite;

use std::env;
use std::fmt::Display;
use std::io::{self, BufWriter, IsTerminal as _, Write};
use std::path::Path;

use cib_model::SourceFile;

use super::args::{Color, Format};
use crate::fencing::FencingReport;
use crate::linter::suppress::review::Review;
use crate::render::{self, TerminalOptions};
use crate::system::atomic_write::{self, WriteError};
use crate::text::sanitize::plain;

/// How wide a line is where nobody knows.
const WIDTH: usize = 100;

/// The report could not be written.
#[derive(Debug, thiserror::Error)]
pub(super) enum OutputError {
    #[error("cannot write the report: {0}")]
    Stream(io::Error),
    #[error("cannot write the report to {0}: this run reads that file")]
    Needed(String),
    #[error("cannot write the report to {name}: {reason}")]
    File { name: String, reason: WriteError },
}

/// Where people and programs look for what they asked for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Stream {
    Stdout,
    Stderr,
}

impl Stream {
    fn is_terminal(self) -> bool {
        match self {
            Self::Stdout => io::stdout().is_terminal(),
            Self::Stderr => io::stderr().is_terminal(),
        }
    }

    fn lock(self) -> Box<dyn Write> {
        match self {
            Self::Stdout => Box::new(io::stdout().lock()),
            Self::Stderr => Box::new(io::stderr().lock()),
        }
    }
}

/// What reports are made of.
pub(super) struct Reported {
    pub(super) review: Review,
    /// The sources of the report's files, in their order.
    pub(super) sources: Vec<SourceFile>,
    /// How the nodes of each of these sources are fenced, where a format shows it.
    pub(super) fencing: Vec<Option<FencingReport>>,
}

/// Writes the report.
pub(super) fn report(
    stream: Stream,
    reported: &Reported,
    format: Format,
    color: Color,
) -> Result<(), OutputError> {
    print(stream, |out| {
        write_as(format, reported, look(stream, color), out)
    })
}

/// Writes the report to a file, whole or not at all.
pub(super) fn file(path: &Path, reported: &Reported, format: Format) -> Result<(), OutputError> {
    let look = TerminalOptions {
        color: false,
        width: WIDTH,
    };
    let mut bytes = Vec::new();
    write_as(format, reported, look, &mut bytes).map_err(OutputError::Stream)?;
    atomic_write::put_bytes(path, &bytes).map_err(|reason| OutputError::File {
        name: plain(&path.display().to_string()).into_owned(),
        reason,
    })
}

fn write_as(
    format: Format,
    reported: &Reported,
    look: TerminalOptions,
    out: &mut dyn Write,
) -> io::Result<()> {
    let Reported {
        review,
        sources,
        fencing,
    } = reported;
    match format {
        Format::Fancy => render::fancy_review(review, sources, look, out),
        Format::Concise => render::concise(&review.report, out),
        Format::Json => render::json_review(review, out),
        Format::Sarif => render::sarif_review(review, sources, out),
        Format::Github => render::github_review(review, out),
        Format::Gitlab => render::gitlab_review(review, out),
        Format::Junit => render::junit_review(review, out),
        Format::Checkstyle => render::checkstyle_review(review, out),
        Format::Markdown => render::markdown_review(review, out),
        Format::Html => render::html(review, sources, fencing, out),
    }
}

/// Writes to a stream. Whoever closes the pipe has read enough.
pub(super) fn print(
    stream: Stream,
    write: impl FnOnce(&mut dyn Write) -> io::Result<()>,
) -> Result<(), OutputError> {
    let mut out = BufWriter::with_capacity(64 << 10, stream.lock());
    let written = write(&mut out).and_then(|()| out.flush());
    match written {
        Err(error) if error.kind() != io::ErrorKind::BrokenPipe => Err(OutputError::Stream(error)),
        _ => {
            // What is left in the buffer has no reader.
            let _ = out.into_parts();
            Ok(())
        }
    }
}

/// Says on stderr what went wrong.
pub(super) fn complain(error: &dyn Display) {
    // Nobody is left to tell if this fails.
    let _ = writeln!(io::stderr(), "cib-lint: {error}");
}

/// Prints each message on stderr.
pub(super) fn complain_each(messages: &[impl Display]) {
    for message in messages {
        complain(message);
    }
}

/// The format where none is asked for.
pub(super) fn default_format(stream: Stream) -> Format {
    if stream.is_terminal() {
        Format::Fancy
    } else {
        Format::Concise
    }
}

/// What a stream can show.
pub(super) fn look(stream: Stream, color: Color) -> TerminalOptions {
    let size = terminal_size::terminal_size();
    TerminalOptions {
        color: match color {
            Color::Always => true,
            Color::Never => false,
            Color::Auto => stream.is_terminal() && !wants_no_color(),
        },
        width: size.map_or(WIDTH, |(width, _)| width.0.into()),
    }
}

/// <https://no-color.org>: set and not empty.
fn wants_no_color() -> bool {
    env::var_os("NO_COLOR").is_some_and(|value| !value.is_empty())
        || env::var_os("TERM").is_some_and(|value| value == "dumb")
}
