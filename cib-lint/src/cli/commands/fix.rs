//! `--fix` and `--diff`: what becomes of texts that were fixed.

use std::borrow::Cow;

use cib_model::SourceFile;
use cib_model::input::{EncodingError, FileKind, OtherFormat, Translation};
use cib_rules::Safety;

use crate::cli::args::Color;
use crate::cli::input::{Input, Read};
use crate::cli::output::{self, OutputError, Stream};
use crate::cli::settings::scope::{Job, Scope};
use crate::cli::{CLEAN, FINDINGS, TROUBLE};
use crate::linter::fix::{Attempt, Fixed};
use crate::report::hints::{DIFF, FIX, UNSAFE_FIXES};
use crate::report::not_checked::lines;
use crate::system::atomic_write::{self, WriteError};
use crate::system::diff;
use crate::text::sanitize::plain;

/// The fixed text could not be left where it belongs.
#[derive(Debug, thiserror::Error)]
pub(in crate::cli) enum KeepError {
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

/// Refuses what could not be left where it came from, before anything is fixed.
pub(in crate::cli) fn check(read: &Read) -> Result<(), KeepError> {
    if let Input::Part(_) = read.input {
        let name = plain(read.source.name()).into_owned();
        return Err(KeepError::Part { name });
    }
    is_xml(&read.source)?;
    let Some(compression) = read.source.compression() else {
        return Ok(());
    };
    let unpacker = compression.unpacker();
    let name = read.source.name();
    let command = match &read.input {
        Input::Stdin | Input::Live | Input::Part(_) => format!("{unpacker} | cib-lint --{FIX} -"),
        Input::File(_) | Input::Found(_) => {
            let file = quoted(name);
            format!("{unpacker} < {file} | cib-lint --{FIX} - > fixed.xml")
        }
    };
    Err(KeepError::Compressed {
        name: plain(name).into_owned(),
        command: plain(&command).into_owned(),
    })
}

/// Refuses a configuration in the words of another tool: a fix would change a text that does not exist.
fn is_xml(source: &SourceFile) -> Result<(), KeepError> {
    if Translation::reads(source) {
        let (change, export) = match OtherFormat::of(source) {
            Some(OtherFormat::Pcs | OtherFormat::PcsCommands) => ("pcs", "pcs cluster cib"),
            _ => ("crm configure edit", "crm configure show xml"),
        };
        return Err(KeepError::Translated {
            name: plain(source.name()).into_owned(),
            change,
            export,
        });
    }
    Ok(())
}

/// The name of a file as a shell has to read it.
fn quoted(name: &str) -> String {
    let is_plain = |c: char| c.is_alphanumeric() || "_@%+=:,./-".contains(c);
    if name.chars().all(is_plain) {
        name.to_owned()
    } else {
        format!("'{}'", name.replace('\'', r"'\''"))
    }
}

/// Leaves the fixed text where the input came from. What was standard input goes on to stdout, changed or not.
pub(in crate::cli) fn keep(read: &Read, fixed: &Fixed) -> Result<(), KeepError> {
    let bytes = |source: &SourceFile| {
        let bytes = source.to_bytes().map(Cow::into_owned);
        bytes.map_err(|reason| KeepError::Encoding {
            name: plain(source.name()).into_owned(),
            reason,
        })
    };
    let is_same = read.source.text() == fixed.source.text();
    match &read.input {
        Input::File(path) | Input::Found(path) if !is_same => {
            let (old, new) = (bytes(&read.source)?, bytes(&fixed.source)?);
            atomic_write::replace_bytes(path, &old, &new).map_err(|reason| KeepError::File {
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

/// Says on stderr what was fixed.
pub(in crate::cli) fn tell_applied(fixed: &Fixed) {
    for attempt in &fixed.applied {
        output::complain(&format_args!("fixed {}", named(fixed, attempt)));
    }
}

/// Says on stderr which fixes were left out, and why.
pub(in crate::cli) fn tell_refused(fixed: &Fixed) {
    for (attempt, refusal) in &fixed.refused {
        let attempt = named(fixed, attempt);
        output::complain(&format_args!("not fixed: {attempt}: {refusal}"));
    }
}

fn named(fixed: &Fixed, attempt: &Attempt) -> String {
    let Attempt { rule, title, line } = attempt;
    let name = plain(fixed.source.name());
    format!("{name}:{line}: {} ({})", plain(title), rule.id)
}

/// Prints what fixing would change. Something to change counts as a finding.
pub(in crate::cli) fn diff(
    scopes: &[Scope],
    jobs: &[Job<Read>],
    mut is_complete: bool,
    color: Color,
) -> Result<u8, OutputError> {
    let color = output::look(Stream::Stdout, color).color;
    let mut differences = String::new();
    let (mut is_same, mut has_unsafe, mut cibs) = (true, false, 0);
    for job in jobs {
        let Scope { linter, args, .. } = &scopes[job.scope];
        for Read { source: before, .. } in &job.files {
            if let Err(error) = is_xml(before) {
                output::complain(&error);
                is_complete = false;
                continue;
            }
            let fixed = linter.fix(before, args.fixes.least_safety());
            tell_refused(&fixed);
            let review = linter.review(std::slice::from_ref(&fixed.source));
            output::complain_each(&lines::unread(&review.not_checked));
            is_complete &= review.is_complete();
            is_same &= before.text() == fixed.source.text();
            let mut left = fixed.report.findings().filter_map(|it| it.fix.as_ref());
            has_unsafe |= args.fixes.least_safety() == Safety::Safe
                && left.any(|it| it.safety == Safety::Unsafe);
            cibs += usize::from(FileKind::is_read_as_cib(before));
            differences.push_str(&diff::unified(before, &fixed.source, color));
        }
    }
    output::print(Stream::Stdout, |out| out.write_all(differences.as_bytes()))?;
    if is_complete && is_same {
        tell_nothing_to_fix(has_unsafe, cibs > 1);
    }
    Ok(match (is_complete, is_same) {
        (false, _) => TROUBLE,
        (true, false) => FINDINGS,
        (true, true) => CLEAN,
    })
}

/// Explains an empty diff, which otherwise reads as "the files do not differ" or "there are no problems".
fn tell_nothing_to_fix(has_unsafe: bool, has_several: bool) {
    if has_unsafe {
        output::complain(&format_args!(
            "no safe fixes; add --{UNSAFE_FIXES} to see the others"
        ));
    } else {
        output::complain(&format_args!(
            "nothing to fix automatically; run without --{DIFF} to see the findings"
        ));
    }
    if has_several {
        output::complain(&format_args!(
            "--{DIFF} does not compare files; `cib-lint --baseline OLD NEW` shows the findings that a change adds"
        ));
    }
}
