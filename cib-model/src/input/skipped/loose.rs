//! Finds and classifies calls heuristically, without parsing the syntax around them.

use std::ops::Range;

use super::CONTEXT_BYTES;
use crate::input::calls::{Effect, Program, is_sentence};

/// Returns the ranges of all words, ignoring the quotes and markup around them.
pub(super) fn words(text: &str) -> impl Iterator<Item = Range<usize>> {
    let is_delimiter = |c: char| c.is_whitespace() || "\"'`“”‘’(),;|&=<>[]*:#\\".contains(c);
    let mut at = 0;
    text.split_inclusive(is_delimiter).map(move |piece| {
        let start = at;
        at += piece.len();
        start..start + piece.trim_end_matches(is_delimiter).len()
    })
}

/// Returns the arguments of a call in an unknown form: everything up to the next separator.
pub(super) fn arguments(text: &str, start: usize) -> Range<usize> {
    let rest = &text[start..];
    let end = rest.char_indices().find(|(at, c)| match c {
        ';' | '|' | '&' | '`' => true,
        '\n' => !rest[..*at].ends_with('\\'),
        '#' => rest[..*at].ends_with(' '),
        _ => *at > CONTEXT_BYTES,
    });
    start..start + end.map_or(rest.len(), |(at, _)| at)
}

/// Extends the arguments to the next lines if these complete a command, as the items of a YAML list do.
pub(super) fn extend_arguments(
    program: Program,
    text: &str,
    arguments: &Range<usize>,
) -> Option<Range<usize>> {
    const MAX_LINES: usize = 6;
    let rest = text[arguments.end..].strip_prefix('\n')?;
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
pub(super) fn effect(program: Program, arguments: &str) -> Effect {
    let at_prompt = arguments
        .strip_prefix('(')
        .and_then(|it| it.split_once(')'));
    match at_prompt {
        Some((_, typed)) => Effect::classify(program, &typed.replacen(['#', '>'], " ", 1)),
        None => Effect::classify(program, arguments),
    }
}

/// Classifies a call through a possible alias of crm or pcs (`$PCS`, `run_crm`), or a call of a Pacemaker tool such as
/// `cibadmin`.
pub(super) fn effect_of_alias(name: &str, arguments: &str) -> Option<(Program, Effect)> {
    const WRITE_OPTIONS: [(&str, &str); 3] = [
        ("crm_attribute", "-v --update --attr-value -D --delete"),
        (
            "crm_resource",
            "-p --set-parameter -d --delete-parameter -D --delete -B --ban -M --move",
        ),
        (
            "cibadmin",
            "-C --create -M --modify -R --replace -D --delete -P --patch -E --erase",
        ),
    ];
    if let Some((_, options)) = WRITE_OPTIONS.iter().find(|(tool, _)| name.ends_with(tool)) {
        let mut words = arguments.split([' ', '=']);
        let writes = words.any(|word| options.split(' ').any(|option| option == word));
        return writes.then_some((Program::Pcs, Effect::Unsupported));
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
