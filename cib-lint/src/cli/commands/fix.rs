//! `--fix` and `--diff`: writes the fixed text, or prints the difference.

use std::borrow::Cow;

use cib_model::SourceFile;
use cib_model::input::{EncodingError, FileKind, OtherFormat, Translation};
use cib_model::text::shell_word;
use cib_rules::Safety;
use foldhash::HashSet;

use crate::cli::args::Color;
use crate::cli::input::{Input, InputFile};
use crate::cli::output::{self, OutputError, Stream};
use crate::cli::settings::scope::{ClusterJob, SettingsScope};
use crate::cli::{EXIT_CLEAN, EXIT_ERROR, EXIT_FINDINGS};
use crate::linter::fix::{Attempt, FixRejection, Fixed};
use crate::report::Report;
use crate::report::effect::Effect;
use crate::report::hints::{DIFF, FIX, UNSAFE_FIXES};
use crate::report::not_checked::lines;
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
    #[error(
        "cannot fix {name}: it is not XML; correct the cluster with `{change}`, or fix the output of `{export}`"
    )]
    Translated {
        name: String,
        change: &'static str,
        export: &'static str,
    },
    #[error(transparent)]
    Stdout(#[from] OutputError),
}

/// Rejects input that cannot be written back: archive members, crm or pcs text, and compressed files.
pub(in crate::cli) fn ensure_fixable(read: &InputFile) -> Result<(), WriteBackError> {
    if let Input::Part(_) = read.input {
        let name = plain(read.source.name()).into_owned();
        return Err(WriteBackError::Part { name });
    }
    ensure_xml(&read.source)?;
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

/// Returns copies of the other files of a cluster, if `source` is its only CIB.
pub(in crate::cli) fn related_to(source: &SourceFile, files: &[InputFile]) -> Vec<SourceFile> {
    if !FileKind::is_read_as_cib(source) {
        return Vec::new();
    }
    let (cibs, others): (Vec<_>, Vec<_>) = files
        .iter()
        .map(|file| &file.source)
        .partition(|file| FileKind::is_read_as_cib(file));
    if cibs.len() != 1 {
        return Vec::new();
    }
    others
        .iter()
        .map(|file| file.with_text(file.text()))
        .collect()
}

/// Rejects crm and pcs text: fixes edit the translated XML, which exists only in memory.
fn ensure_xml(source: &SourceFile) -> Result<(), WriteBackError> {
    if Translation::reads(source) {
        let (change, export) = match OtherFormat::of(source) {
            Some(OtherFormat::Pcs | OtherFormat::PcsCommands) => ("pcs", "pcs cluster cib"),
            _ => ("crm configure edit", "crm configure show xml"),
        };
        return Err(WriteBackError::Translated {
            name: plain(source.name()).into_owned(),
            change,
            export,
        });
    }
    Ok(())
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

/// The fixes that no flag would apply, as the file, the rule, the line and the title.
#[derive(Default)]
pub(in crate::cli) struct HeldBack(HashSet<(String, &'static str, u32, String)>);

impl HeldBack {
    pub(in crate::cli) fn add(&mut self, fixed: &Fixed) {
        for (attempt, reason) in &fixed.refused {
            if *reason != FixRejection::Disruptive {
                let (file, title) = (fixed.source.name().to_owned(), attempt.title.clone());
                self.0.insert((file, attempt.rule.id, attempt.line, title));
            }
        }
    }

    /// Keeps the report from recommending the command that has just rejected these fixes.
    pub(in crate::cli) fn mark_as_manual(&self, report: &mut Report) {
        if self.0.is_empty() {
            return;
        }
        for file in &mut report.files {
            for finding in &mut file.findings {
                let (rule, line) = (finding.rule.id, finding.primary.start.line);
                if let Some(fix) = &mut finding.fix
                    && self
                        .0
                        .contains(&(file.name.clone(), rule, line, fix.title.clone()))
                {
                    fix.safety = Safety::Manual;
                }
            }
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
            if let Err(error) = ensure_xml(before) {
                output::print_message(&error);
                is_complete = false;
                continue;
            }
            let related = related_to(before, &job.files);
            let fixed = linter.fix_beside(before, &related, args.fixes.min_safety());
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
            if before.text() != fixed.source.text() && !is_quiet {
                let effect = linter.effect_between(before, &fixed.source, &related);
                effects.extend(effect.map(|it| describe_effect(before, &it)));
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
pub(in crate::cli) fn describe_effect(file: &SourceFile, effect: &Effect) -> String {
    let text = match (&effect.summary, &effect.reason) {
        (Some(summary), None) => format!("this {summary}"),
        (None, None) => "this starts, stops and moves no service".to_owned(),
        (Some(summary), Some(reason)) => {
            format!("this {summary} (not simulated, because {reason})")
        }
        (None, Some(reason)) => format!("the effect was not simulated, because {reason}"),
    };
    plain(&format!("{}: {text}", file.name())).into_owned()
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
