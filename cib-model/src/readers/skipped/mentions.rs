//! Finds the calls that the shell reader has missed.
//!
//! This check is independent of the syntax that the readers support: it inspects every word that names a program.

use std::ops::Range;

use super::{Reason, SkippedCall};
use crate::readers::calls::{self, Effect, Program, is_sentence};
use crate::readers::draft::SpannedText;
use crate::text::Span;

/// The number of bytes before and after a program's name that are examined.
const CONTEXT_BYTES: usize = 1000;

/// Returns the calls in a block outside the `read` spans.
pub(in crate::readers) fn find_mentions(
    block: &SpannedText,
    mut read: Vec<Span>,
    is_guide: bool,
) -> Vec<SkippedCall> {
    read.sort_unstable();
    read.dedup_by(|next, last| {
        let overlaps = next.start() <= last.end();
        *last = if overlaps { last.union(*next) } else { *last };
        overlaps
    });

    let text = block.text();
    let mut skipped = Vec::new();
    let mut done = 0;
    for word in words(text) {
        let name = &text[word.clone()];
        let is_alias = ["pcs", "crm", "cibadmin", "}}"]
            .iter()
            .any(|it| name.contains(it))
            || (name.len() > 1 && name.starts_with('$'));
        if !is_alias || word.start < done {
            continue;
        }

        let start = block.slice(word.clone()).span().start();
        let next = read.get(read.partition_point(|it| it.end() <= start));
        if next.is_some_and(|it| it.start() <= start) {
            continue;
        }
        let Some((program, arguments, effect)) = classify(text, &word) else {
            continue;
        };

        let written = &text[arguments.clone()];
        let Some(reason) = reason(text_before(text, word.start), written, effect, is_guide) else {
            continue;
        };

        let last = calls::operands(program, written).take(2).last();
        done = last.map_or(word.end, |operand| {
            operand.as_ptr().addr() - text.as_ptr().addr() + operand.len()
        });
        skipped.push(SkippedCall {
            program,
            reason,
            error: reason.error(name, program, block.slice(word.start..done).span()),
            command: block.slice(word.start..arguments.end).span(),
        });
    }
    skipped
}

/// Returns the program, the range of the arguments and the effect of the call that a word may start.
fn classify(text: &str, word: &Range<usize>) -> Option<(Program, Range<usize>, Effect)> {
    let name = &text[word.clone()];
    let arguments = arguments(text, word.end);
    let written = &text[arguments.clone()];
    let Some(program) = Program::from_name(name) else {
        let (program, effect) = effect_of_alias(&name.to_ascii_lowercase(), written)?;
        return Some((program, arguments, effect));
    };
    if calls::operands(program, written).nth(2).is_none()
        && let Some(longer) = extend_arguments(program, text, &arguments)
    {
        return Some((program, longer, Effect::Changes));
    }
    Some((program, arguments, effect(program, written)))
}

/// Returns why a call was not read, or `None` if the text only mentions the program.
fn reason(before: &str, arguments: &str, effect: Effect, is_guide: bool) -> Option<Reason> {
    let has_values = arguments.contains('=');
    let preceding = before.rsplit([';', '|', '&']).next().unwrap_or_default();
    let is_quoted = before.replace("``", "`").matches('`').count() % 2 == 1;
    let is_printed = preceding
        .split_whitespace()
        .next()
        .is_some_and(calls::is_printer);
    let is_permission = before.contains("Cmnd_Alias") || before.contains("NOPASSWD:");
    let is_example = is_quoted || is_printed || is_sentence(preceding);
    let is_call = has_values
        || (arguments.split_whitespace().nth(2).is_some()
            && !is_sentence(arguments)
            && (is_quoted || (!is_printed && !is_sentence(preceding))));
    let is_description = ["name:", "msg:"]
        .iter()
        .any(|it| before.trim_start_matches([' ', '-']).starts_with(it));
    let reason = match effect {
        _ if !is_call || is_permission || (is_description && !before.contains("lookup(")) => {
            return None;
        }
        Effect::Changes => Reason::Form,
        Effect::Loads if !is_example => return Some(Reason::File),
        Effect::Unsupported if !is_example => return Some(Reason::Unsupported),
        Effect::Unknown {
            has_known_subcommand,
            suggestion,
        } if has_values && (has_known_subcommand || suggestion.is_some()) => {
            Reason::Unknown(suggestion)
        }
        _ => return None,
    };
    Some(if is_example || is_guide {
        Reason::Ambiguous
    } else {
        reason
    })
}

/// Returns the text before an offset on its line.
fn text_before(text: &str, at: usize) -> &str {
    let start = (at.saturating_sub(CONTEXT_BYTES)..at).find(|it| text.is_char_boundary(*it));
    text[start.unwrap_or(at)..at]
        .rsplit('\n')
        .next()
        .unwrap_or_default()
}

/// Returns the ranges of all words, ignoring the quotes and markup around them.
fn words(text: &str) -> impl Iterator<Item = Range<usize>> {
    let is_delimiter = |c: char| c.is_whitespace() || "\"'`“”‘’(),;|&=<>[]*:#\\".contains(c);
    let mut at = 0;
    text.split_inclusive(is_delimiter).map(move |piece| {
        let start = at;
        at += piece.len();
        start..start + piece.trim_end_matches(is_delimiter).len()
    })
}

/// Returns the arguments of a call in an unknown form: everything up to the next separator.
fn arguments(text: &str, start: usize) -> Range<usize> {
    let rest = &text[start..];
    let end = rest.char_indices().find(|(at, c)| match c {
        ';' | '|' | '&' | '`' => true,
        _ if *at > CONTEXT_BYTES => true,
        '\n' => !rest[..*at].ends_with('\\'),
        '#' => rest[..*at].ends_with(' '),
        _ => false,
    });
    start..start + end.map_or(rest.len(), |(at, _)| at)
}

/// Extends the arguments to the next lines if these complete a command, as the items of a YAML list do.
fn extend_arguments(
    program: Program,
    text: &str,
    arguments: &Range<usize>,
) -> Option<Range<usize>> {
    const MAX_LINES: usize = 6;
    let rest = text[arguments.end..].strip_prefix('\n')?;
    if text[arguments.clone()].starts_with('(') {
        return None;
    }

    let mut start = arguments.end + 1;
    for whole in rest.split('\n').take(MAX_LINES) {
        // Stop at a backtick, which ends inline code that spans several lines.
        let line = whole.split('`').next().filter(|it| !it.trim().is_empty())?;
        if !line.contains('=') && is_sentence(line.trim_end_matches(',')) {
            return None;
        }

        let end = start + line.len();
        if line.contains('=') {
            let is_change =
                Effect::classify(program, &text[arguments.start..end]) == Effect::Changes;
            return is_change.then_some(arguments.start..end);
        }
        start += whole.len() + 1;
    }
    None
}

/// Classifies a call, including one at a crm prompt such as `crm(live)resource# `.
fn effect(program: Program, arguments: &str) -> Effect {
    let at_prompt = arguments
        .strip_prefix('(')
        .and_then(|it| it.split_once(')'));
    match at_prompt {
        Some((_, typed)) => match Effect::classify(program, &typed.replacen(['#', '>'], " ", 1)) {
            // The crm reader handles the commands of the level `configure`.
            Effect::Changes | Effect::Unknown { .. } => Effect::Reads,
            effect => effect,
        },
        None => Effect::classify(program, arguments),
    }
}

/// Classifies a call through a possible alias of crm or pcs (`$PCS`, `run_crm`), or a call of a Pacemaker tool such as
/// `cibadmin`.
fn effect_of_alias(name: &str, arguments: &str) -> Option<(Program, Effect)> {
    let tool = name.rsplit('/').next().unwrap_or_default();
    // `$CRM_ATTRIBUTE` stands for the tool of that name.
    if let Some(effect) = calls::tools::effect(tool.trim_matches(['$', '{', '}']), arguments) {
        return Some((Program::Pcs, effect));
    }
    let changes =
        |program, arguments: &str| Effect::classify(program, arguments) == Effect::Changes;
    let is_crm = name.contains("crm")
        && name.starts_with('$')
        && changes(Program::Crm, &format!("configure {arguments}"));
    if is_crm || changes(Program::Crm, arguments) {
        return Some((Program::Crm, Effect::Changes));
    }
    changes(Program::Pcs, arguments).then_some((Program::Pcs, Effect::Changes))
}
