//! Writes reports and error messages.

mod checkout;
pub(super) mod overwrite;

use std::env;
use std::fmt::Display;
use std::io::{self, BufWriter, Write};
use std::path::Path;

use checkout::Checkout;
use cib_model::SourceFile;

use super::args::report::is_stdout;
use super::args::{Color, Format, LintArgs};
pub(super) use super::stream::Stream;
use crate::change::Predictions;
use crate::fix::Fixed;
use crate::linter::review::Review;
use crate::render::{self, ClusterReports, HtmlOptions, TerminalOptions, TextOptions};
use crate::system::atomic_write::{self, Privacy, WriteError};
use crate::system::output_stream::OutputStream;
use crate::system::{privacy, terminal};
use crate::text::sanitize::plain;

/// The line width to use if the terminal size is unknown.
const DEFAULT_WIDTH: usize = 100;

/// The report could not be written.
#[derive(Debug, thiserror::Error)]
pub(super) enum OutputError {
    #[error("cannot write the report: {0}")]
    Stream(io::Error),
    #[error("cannot write the report to {0}: this run reads that file")]
    OverwritesInput(String),
    #[error(
        "cannot write the report to {0}: that would overwrite a configuration; choose another name"
    )]
    OverwritesConfiguration(String),
    #[error(
        "cannot write the report to {0}: that would overwrite an archive, or another file that is no report; choose another name"
    )]
    OverwritesOtherFile(String),
    #[error("--output names {0} twice; give each report its own file")]
    SameFile(String),
    #[error("cannot write the report to {name}: {reason}")]
    File { name: String, reason: WriteError },
}

/// The data from which every report format is rendered.
pub(super) struct ReportData {
    pub(super) review: Review,
    /// The sources of the report's files, in their order.
    pub(super) sources: Vec<SourceFile>,
    /// One entry for each file if a report is HTML, and otherwise none.
    pub(super) html_sections: Vec<Option<ClusterReports>>,
    /// What each change does. `None` without a baseline.
    pub(super) predictions: Option<Predictions>,
    /// The files for which `--fix` has applied or refused a fix. `None` without that flag.
    pub(super) fixes: Option<Vec<Fixed>>,
    pub(super) title: Option<String>,
    pub(super) author: Option<String>,
}

impl ReportData {
    /// Returns the summary of the change, if there is a baseline.
    pub(super) fn change(&self) -> Option<render::ChangeSummary<'_>> {
        let outcome = self.review.stated_outcome();
        Some(render::ChangeSummary::new(
            &self.review,
            self.predictions.as_ref()?,
            outcome,
        ))
    }
}

/// Writes the report to a stream.
pub(super) fn write_report(
    stream: Stream,
    reported: &ReportData,
    args: &LintArgs,
    color: Color,
) -> Result<(), OutputError> {
    let review = &reported.review;
    let look = terminal_options(stream, color);
    print(stream, |out| match args.stream_format(stream) {
        _ if args.statistics && args.quiet => render::statistics(review, out),
        _ if args.statistics => render::statistics_review(review, out),
        format => {
            let options = TextOptions {
                terminal: look,
                is_verbose: args.verbose,
                is_quiet: args.quiet,
                omits_read_errors: true,
            };
            write_as(format, reported, options, out)
        }
    })
}

/// Writes the report to a file atomically.
pub(super) fn write_file(
    path: &Path,
    reported: &ReportData,
    format: Format,
    args: &LintArgs,
) -> Result<(), OutputError> {
    write_atomically(path, Access::LikeInputs, |look, out| {
        let options = TextOptions {
            is_verbose: args.verbose,
            ..look.into()
        };
        write_as(format, reported, options, out)
    })
}

/// Who may read an output file.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Access {
    /// A new file follows the umask, and a replaced one keeps its mode. This is for monitoring systems.
    Shared,
    /// Like `Shared`, but other users cannot read the file if an input is private. This is for reports, which mask secrets.
    LikeInputs,
    /// Like `LikeInputs`, but only its owner can read a new file. This is for output that can hold a secret.
    Owner,
}

/// Writes a file atomically, or a stream such as `/dev/stderr`. `-` is standard output.
pub(super) fn write_atomically(
    path: &Path,
    access: Access,
    write: impl FnOnce(TerminalOptions, &mut dyn Write) -> io::Result<()>,
) -> Result<(), OutputError> {
    let look = TerminalOptions {
        color: false,
        width: DEFAULT_WIDTH,
    };
    if is_stdout(path) {
        return print(Stream::Stdout, |out| write(look, out));
    }

    let mut bytes = Vec::new();
    write(look, &mut bytes).map_err(OutputError::Stream)?;
    put(path, &bytes, access).map_err(|reason| OutputError::File {
        name: plain(&path.display().to_string()).into_owned(),
        reason,
    })
}

fn put(path: &Path, bytes: &[u8], access: Access) -> Result<(), WriteError> {
    if let Some(stream) = OutputStream::named(path) {
        return Ok(stream.write(bytes)?);
    }

    let privacy = match access {
        Access::Shared => Privacy::Public,
        Access::LikeInputs | Access::Owner => privacy::of_inputs(),
    };
    if !atomic_write::is_absent(path) {
        if let Some(narrowed) = atomic_write::replace_output(path, None, bytes, privacy)? {
            print_message(&plain(&narrowed.to_string()));
        }
        Ok(())
    } else if privacy == Privacy::Private || access == Access::Owner {
        atomic_write::create_private(path, bytes)
    } else {
        atomic_write::create_shared(path, &String::from_utf8_lossy(bytes))
    }
}

fn write_as(
    format: Format,
    reported: &ReportData,
    text_options: TextOptions,
    out: &mut dyn Write,
) -> io::Result<()> {
    let review = &reported.review;
    let sources = &reported.sources;
    match format {
        // This is `--format text`.
        Format::Fancy => render::write_fancy(
            review,
            reported.change().as_ref(),
            sources,
            text_options,
            out,
        ),
        Format::Concise => render::concise_review(review, out),
        Format::Json => render::json_with_fixes(review, reported.fixes.as_deref(), out),
        Format::Sarif | Format::Github | Format::Gitlab => {
            let checkout = Checkout::find();
            let review = &checkout.review_from_root(review);
            match format {
                Format::Github => render::github_review(review, Some(&checkout.root), out),
                Format::Gitlab => render::gitlab_review(review, Some(&checkout.root), out),
                _ => render::sarif_review(review, sources, out),
            }
        }
        Format::Junit => render::junit_review(review, out),
        Format::Checkstyle => render::checkstyle_review(review, out),
        Format::Markdown => match &reported.predictions {
            Some(predictions) => {
                render::change_summary(review, predictions, review.stated_outcome(), out)
            }
            None => render::markdown_review(review, out),
        },
        Format::Html => {
            let options = HtmlOptions {
                title: reported.title.as_deref(),
                author: reported.author.as_deref(),
                clusters: &reported.html_sections,
                shows_drills: true,
                is_body_only: false,
            };
            render::html_review(review, sources, &options, out)
        }
    }
}

/// Writes to a stream through a buffer. A closed pipe, as with `head`, is not an error.
pub(super) fn print(
    stream: Stream,
    write: impl FnOnce(&mut dyn Write) -> io::Result<()>,
) -> Result<(), OutputError> {
    let mut out = BufWriter::with_capacity(64 << 10, stream.lock());
    let written = write(&mut out).and_then(|()| out.flush());
    match written {
        Err(error) if error.kind() != io::ErrorKind::BrokenPipe => Err(OutputError::Stream(error)),
        _ => {
            // Discard the rest of the buffer instead of flushing it on drop.
            let _ = out.into_parts();
            Ok(())
        }
    }
}

/// Prints a message on stderr, prefixed with the program name.
pub(super) fn print_message(error: &dyn Display) {
    // If this fails, there is no way to report it.
    let _ = writeln!(io::stderr(), "cib-lint: {error}");
}

/// Prints each message on stderr.
pub(super) fn print_messages(messages: &[impl Display]) {
    for message in messages {
        print_message(message);
    }
}

/// Returns the colour and width settings for a stream.
pub(super) fn terminal_options(stream: Stream, color: Color) -> TerminalOptions {
    TerminalOptions {
        color: match color {
            Color::Always => true,
            Color::Never => false,
            Color::Auto => stream.is_terminal() && !wants_no_color(),
        },
        width: terminal::width().unwrap_or(DEFAULT_WIDTH),
    }
}

/// Returns whether `NO_COLOR` is set and not empty (<https://no-color.org>), or `TERM` is `dumb`.
fn wants_no_color() -> bool {
    env::var_os("NO_COLOR").is_some_and(|value| !value.is_empty())
        || env::var_os("TERM").is_some_and(|value| value == "dumb")
}
