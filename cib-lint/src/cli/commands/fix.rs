//! `--fix` and `--diff`: writes the fixed text, or prints the difference.

use std::borrow::Cow;

use cib_model::SourceFile;
use cib_model::input::{EncodingError, FileKind};
use cib_model::internal::Play;
use cib_model::text::shell_word;
use cib_rules::Safety;

use crate::cli::args::Color;
use crate::cli::input::{Input, InputFile};
use crate::cli::output::{self, OutputError, Stream};
use crate::cli::settings::scope::SettingsScope;
use crate::cli::{EXIT_CLEAN, EXIT_ERROR, EXIT_FINDINGS};
use crate::fix::{Attempt, FixError, FixRejection, Fixed, can_edit};
use crate::linter::LintOptions;
use crate::report::hints::{DIFF, FIX, UNSAFE_FIXES};
use crate::report::not_checked::lines;
use crate::run::Job;
use crate::system::atomic_write::{self, WriteError};
use crate::system::diff;
use crate::text::sanitize::plain;

/// The reason why fixed text cannot be written back.
#[derive(Debug, thiserror::Error)]
pub(in crate::cli) enum WriteBackError {
    #[error("cannot write {name}: {reason}; nothing was written")]
    File { name: String, reason: WriteError },
    #[error(
        "cannot write {name}: {reason}, or print the fixed text with `{command}`; nothing was written"
    )]
    Mounted {
        name: String,
        reason: WriteError,
        command: String,
    },
    #[error("cannot fix {name}: {reason}")]
    Encoding { name: String, reason: EncodingError },
    #[error("cannot fix {name}: it is compressed; run `{command}`")]
    Compressed { name: String, command: String },
    #[error("cannot fix {name}: it is part of another file; save it as a file of its own first")]
    Part { name: String },
    #[error(transparent)]
    NotEditable(#[from] FixError),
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

/// Returns whether the user expects fixes for a file. The playbooks and guides that a search has found are only checked.
pub(in crate::cli) fn is_wanted(read: &InputFile) -> bool {
    // The joined files of `whole-cluster` cannot be written back.
    if read.play().is_some_and(|play| play.is_crm) {
        return false;
    }
    !matches!(read.input, Input::Found(_)) || (read.play().is_none() && can_edit(&read.source))
}

/// Fixes one file of a cluster.
pub(in crate::cli) fn apply(
    source: &SourceFile,
    job: &Job<InputFile>,
    scope: &SettingsScope,
) -> Result<Fixed, FixError> {
    // The text of a play is joined from several files.
    if Play::of(source).is_some() {
        return Err(FixError::new(source));
    }

    let files = job.files.iter().map(|file| &file.source);
    scope
        .linter
        .fix_with_detail(source, files, scope.args.fixes.min_safety(), scope.detail())
}

/// Writes the fixed text back to its file. Standard input is always copied to stdout, even if unchanged.
pub(in crate::cli) fn write_back(read: &InputFile, fixed: &Fixed) -> Result<(), WriteBackError> {
    let bytes = |source: &SourceFile| {
        let bytes = read.source.encode(source.text()).map(Cow::into_owned);
        bytes.map_err(|reason| WriteBackError::Encoding {
            name: plain(source.name()).into_owned(),
            reason,
        })
    };
    let is_same = read.source.text() == fixed.source.text();
    match &read.input {
        Input::File(path) | Input::Found(path) if !is_same => {
            let old = bytes(&read.source)?;
            let new = bytes(&fixed.source)?;
            atomic_write::replace_bytes(path, &old, &new).map_err(|reason| {
                let name = plain(read.source.name()).into_owned();
                match reason {
                    WriteError::Mounted => {
                        let command = format!("cib-lint --{FIX} - <{}", shell_word(&name));
                        WriteBackError::Mounted {
                            name,
                            reason,
                            command,
                        }
                    }
                    _ => WriteBackError::File { name, reason },
                }
            })
        }
        Input::Stdin => {
            let new = bytes(&fixed.source)?;
            Ok(output::print(Stream::Stdout, |out| out.write_all(&new))?)
        }
        Input::File(_) | Input::Found(_) | Input::Live | Input::Part(_) => Ok(()),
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
        let reason = describe_rejection(attempt, *refusal);
        let attempt = describe_attempt(fixed, attempt);
        output::print_message(&format_args!("not fixed: {attempt}: {}", plain(&reason)));
    }
}

fn describe_rejection(attempt: &Attempt, refusal: FixRejection) -> String {
    match (refusal, &attempt.effect, &attempt.command) {
        (_, None, None) => refusal.to_string(),
        (_, None, Some(command)) => format!("{refusal}, to match `{command}`"),
        (_, Some(effect), Some(command)) => {
            format!("{refusal}, to match `{command}` (this {effect})")
        }
        (FixRejection::MoreFindings(_), Some(effect), _) => format!("{refusal} (this {effect})"),
        (FixRejection::Disruptive, Some(effect), _) => {
            format!("this {effect}; it needs --{UNSAFE_FIXES}")
        }
        (FixRejection::NotSelected, Some(effect), _) => {
            format!(
                "this {effect}; for an info, that needs --{UNSAFE_FIXES} --select {}",
                attempt.rule.id
            )
        }
        (_, Some(effect), _) => format!("this {effect}"),
    }
}

fn describe_attempt(fixed: &Fixed, attempt: &Attempt) -> String {
    let Attempt {
        rule,
        title,
        edited_line,
        ..
    } = attempt;
    let name = plain(fixed.source.name());
    format!("{name}:{edited_line}: {} ({})", plain(title), rule.id)
}

/// Prints the diff of all fixes, and returns the exit status. A non-empty diff gives 1.
pub(in crate::cli) fn diff(
    scopes: &[SettingsScope],
    jobs: &[Job<InputFile>],
    mut is_complete: bool,
    is_quiet: bool,
    color: Color,
) -> Result<u8, OutputError> {
    let color = output::terminal_options(Stream::Stdout, color).color;
    let mut differences = String::new();
    let mut effects = Vec::new();

    let mut is_same = true;
    let mut has_unsafe = false;
    let mut cibs = 0;
    for job in jobs {
        let SettingsScope { linter, .. } = &scopes[job.scope];
        for InputFile { source: before, .. } in job.files.iter().filter(|it| is_wanted(it)) {
            let fixed = match apply(before, job, &scopes[job.scope]) {
                Ok(fixed) => fixed,
                Err(error) => {
                    output::print_message(&error);
                    is_complete = false;
                    continue;
                }
            };
            print_rejected(&fixed);
            let review = linter.lint(
                std::slice::from_ref(&fixed.source),
                None,
                LintOptions::VERDICTS,
            );
            output::print_messages(&lines::unread_lines(&review.not_checked));
            is_complete &= review.is_complete();
            is_same &= before.text() == fixed.source.text();
            has_unsafe |=
                !is_quiet && count_unsafe_fixes(&fixed, job, &scopes[job.scope]) != Some(0);
            cibs += usize::from(FileKind::is_read_as_cib(before));
            if !is_quiet {
                effects.extend(describe_effect(&fixed));
            }
            differences.push_str(&diff::unified(before, &fixed.source, color));
            before.free_xml_tree();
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

/// Counts the further fixes that `--unsafe-fixes` would apply to a file, or tell how to make. `None` if there are too
/// many to try.
pub(in crate::cli) fn count_unsafe_fixes(
    fixed: &Fixed,
    job: &Job<InputFile>,
    scope: &SettingsScope,
) -> Option<usize> {
    if scope.args.fixes.min_safety() != Safety::Safe {
        return Some(0);
    }

    let files = job.files.iter().map(|file| &file.source);
    scope.linter.count_unsafe_fixes(fixed, files)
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
