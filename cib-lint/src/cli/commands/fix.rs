//! `--fix` and `--diff`: writes the fixed text, or prints the difference.

use std::borrow::Cow;

use cib_model::input::{EncodingError, FileKind, Translation};
use cib_model::text::shell_word;
use cib_model::{SourceFile, Span};
use cib_rules::Safety;
use foldhash::HashSet;

use crate::cli::args::Color;
use crate::cli::input::{Input, InputFile};
use crate::cli::output::{self, OutputError, Stream};
use crate::cli::settings::scope::{ClusterJob, SettingsScope};
use crate::cli::{EXIT_CLEAN, EXIT_ERROR, EXIT_FINDINGS};
use crate::linter::fix::{Attempt, FixError, FixRejection, Fixed, mark_as_manual};
use crate::report::hints::{DIFF, FIX, UNSAFE_FIXES};
use crate::report::not_checked::lines;
use crate::report::{FileReport, Report};
use crate::system::atomic_write::{self, WriteError};
use crate::system::diff;
use crate::text::sanitize::plain;

/// The reason why fixed text cannot be written back.
#[derive(Debug, thiserror::Error)]
pub(in crate::cli) enum WriteBackError {
    #[error("cannot write {name}: {reason}; nothing was written")]
    File { name: String, reason: WriteError },
    #[error("cannot fix {name}: {reason}")]
    Encoding { name: String, reason: EncodingError },
    #[error("cannot fix {name}: it is compressed; run `{command}`")]
    Compressed { name: String, command: String },
    #[error("cannot fix {name}: it is part of another file; save it as a file of its own first")]
    Part { name: String },
    #[error(transparent)]
    NotXml(#[from] FixError),
    #[error(transparent)]
    Stdout(#[from] OutputError),
}

/// Rejects input that cannot be written back: archive members and compressed files.
pub(in crate::cli) fn ensure_fixable(read: &InputFile) -> Result<(), WriteBackError> {
    if let Input::Part(_) = read.input {
        let name = plain(read.source.name()).into_owned();
        return Err(WriteBackError::Part { name });
    }
    let Some(compression) = read.source.compression() else {
        return Ok(());
    };
    let unpacker = compression.unpacker();
    let name = read.source.name();
    let command = match &read.input {
        Input::Stdin | Input::Live | Input::Part(_) => format!("{unpacker} | cib-lint --{FIX} -"),
        Input::File(_) | Input::Found(_) => {
            let file = shell_word(name);
            format!("{unpacker} < {file} | cib-lint --{FIX} - > fixed.xml")
        }
    };
    Err(WriteBackError::Compressed {
        name: plain(name).into_owned(),
        command: plain(&command).into_owned(),
    })
}

/// Returns whether the user expects fixes for a file. The scripts and guides that a search has found are only checked.
pub(in crate::cli) fn is_wanted(read: &InputFile) -> bool {
    !matches!(read.input, Input::Found(_)) || !Translation::reads(&read.source)
}

/// Fixes one file of a cluster.
pub(in crate::cli) fn apply(
    source: &SourceFile,
    cluster: &[InputFile],
    scope: &SettingsScope,
) -> Result<Fixed, FixError> {
    let files = cluster.iter().map(|file| &file.source);
    scope
        .linter
        .fix_in_cluster(source, files, scope.args.fixes.min_safety())
}

/// Writes the fixed text back to its file. Standard input is always copied to stdout, even if unchanged.
pub(in crate::cli) fn write_back(read: &InputFile, fixed: &Fixed) -> Result<(), WriteBackError> {
    let bytes = |source: &SourceFile| {
        let bytes = source.to_bytes().map(Cow::into_owned);
        bytes.map_err(|reason| WriteBackError::Encoding {
            name: plain(source.name()).into_owned(),
            reason,
        })
    };
    let is_same = read.source.text() == fixed.source.text();
    match &read.input {
        Input::File(path) | Input::Found(path) if !is_same => {
            let (old, new) = (bytes(&read.source)?, bytes(&fixed.source)?);
            atomic_write::replace_bytes(path, &old, &new).map_err(|reason| WriteBackError::File {
                name: plain(read.source.name()).into_owned(),
                reason,
            })
        }
        Input::Stdin => {
            let new = bytes(&fixed.source)?;
            Ok(output::print(Stream::Stdout, |out| out.write_all(&new))?)
        }
        Input::File(_) | Input::Found(_) | Input::Live | Input::Part(_) => Ok(()),
    }
}

/// The findings whose fixes no flag would apply, as the file, the rule and the span.
#[derive(Default)]
pub(in crate::cli) struct HeldBack(HashSet<(String, &'static str, Span)>);

impl HeldBack {
    pub(in crate::cli) fn add(&mut self, fixed: &Fixed) {
        let name = fixed.source.name();
        self.0.extend(
            fixed
                .held_back()
                .map(|(rule, span)| (name.to_owned(), rule, span)),
        );
    }

    /// Keeps the report of all files from recommending the command that has just rejected these fixes.
    pub(in crate::cli) fn mark_as_manual(&self, report: &mut Report) {
        if self.0.is_empty() {
            return;
        }
        for FileReport { name, findings } in &mut report.files {
            mark_as_manual(findings, |(rule, span)| {
                self.0.contains(&(name.clone(), rule, span))
            });
        }
    }
}

/// Lists the applied fixes on stderr.
pub(in crate::cli) fn print_applied(fixed: &Fixed) {
    for attempt in &fixed.applied {
        output::print_message(&format_args!("fixed {}", describe_attempt(fixed, attempt)));
    }
}

/// Lists the rejected fixes on stderr, each with its reason.
pub(in crate::cli) fn print_rejected(fixed: &Fixed) {
    for (attempt, refusal) in &fixed.refused {
        let reason = match &attempt.effect {
            Some(effect) if *refusal == FixRejection::Harmful => format!("this {}", plain(effect)),
            Some(effect) => format!("this {}; it needs --{UNSAFE_FIXES}", plain(effect)),
            None => refusal.to_string(),
        };
        let attempt = describe_attempt(fixed, attempt);
        output::print_message(&format_args!("not fixed: {attempt}: {reason}"));
    }
}

fn describe_attempt(fixed: &Fixed, attempt: &Attempt) -> String {
    let Attempt {
        rule, title, line, ..
    } = attempt;
    let name = plain(fixed.source.name());
    format!("{name}:{line}: {} ({})", plain(title), rule.id)
}

/// Prints the diff of all fixes, and returns the exit status. A non-empty diff gives 1.
pub(in crate::cli) fn diff(
    scopes: &[SettingsScope],
    jobs: &[ClusterJob<InputFile>],
    mut is_complete: bool,
    is_quiet: bool,
    color: Color,
) -> Result<u8, OutputError> {
    let color = output::terminal_options(Stream::Stdout, color).color;
    let (mut differences, mut effects) = (String::new(), Vec::new());
    let (mut is_same, mut has_unsafe, mut cibs) = (true, false, 0);
    for job in jobs {
        let SettingsScope { linter, args, .. } = &scopes[job.scope];
        for InputFile { source: before, .. } in job.files.iter().filter(|it| is_wanted(it)) {
            let fixed = match apply(before, &job.files, &scopes[job.scope]) {
                Ok(fixed) => fixed,
                Err(error) => {
                    output::print_message(&error);
                    is_complete = false;
                    continue;
                }
            };
            print_rejected(&fixed);
            let review = linter
                .without_previews()
                .review(std::slice::from_ref(&fixed.source));
            output::print_messages(&lines::unread_lines(&review.not_checked));
            is_complete &= review.is_complete();
            is_same &= before.text() == fixed.source.text();
            let mut left = fixed.report.findings().filter_map(|it| it.fix.as_ref());
            has_unsafe |= args.fixes.min_safety() == Safety::Safe
                && left.any(|it| it.safety == Safety::Unsafe);
            cibs += usize::from(FileKind::is_read_as_cib(before));
            if !is_quiet {
                effects.extend(describe_effect(&fixed));
            }
            differences.push_str(&diff::unified(before, &fixed.source, color));
        }
    }
    output::print(Stream::Stdout, |out| out.write_all(differences.as_bytes()))?;
    if is_complete && !is_quiet {
        if is_same {
            print_nothing_to_fix(has_unsafe, cibs > 1);
        } else if has_unsafe {
            output::print_message(&format_args!("add --{UNSAFE_FIXES} to see more fixes"));
        }
    }
    output::print_messages(&effects);
    Ok(match (is_complete, is_same) {
        (false, _) => EXIT_ERROR,
        (true, false) => EXIT_FINDINGS,
        (true, true) => EXIT_CLEAN,
    })
}

/// Describes what all fixes of a file do to the running cluster.
pub(in crate::cli) fn describe_effect(fixed: &Fixed) -> Option<String> {
    let text = fixed.effect_description.as_ref()?;
    Some(plain(&format!("{}: {text}", fixed.source.name())).into_owned())
}

/// Explains an empty diff, which otherwise reads as "the files do not differ" or "there are no problems".
fn print_nothing_to_fix(has_unsafe: bool, has_several: bool) {
    if has_unsafe {
        output::print_message(&format_args!(
            "no safe fixes; add --{UNSAFE_FIXES} to see the others"
        ));
    } else {
        output::print_message(&format_args!(
            "nothing to fix automatically; run without --{DIFF} to see the findings"
        ));
    }
    if has_several {
        output::print_message(&format_args!(
            "--{DIFF} does not compare files; for that, run `cib-lint diff OLD NEW`"
        ));
    }
}
