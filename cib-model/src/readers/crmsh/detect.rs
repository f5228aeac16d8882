//! Detects whether a text is in crmsh syntax.

use super::lex::prompts::{self, PromptInput};
use super::lex::unfold;
use crate::readers::calls::crm_keywords::LineKind;
use crate::readers::calls::is_sentence;
use crate::readers::draft::{SpannedText, values};

/// Returns whether the lines are a crmsh configuration, with or without `crm configure` prefixes.
///
/// The first line must be a definition, and at least one line must have a form that is unique to crmsh.
pub(crate) fn is_crm_text<'t>(lines: impl Iterator<Item = &'t str>) -> bool {
    let mut lines = lines.map(strip_crm_prefix);
    let first = lines.next().unwrap_or_default();
    LineKind::classify(first) == LineKind::Defining
        && (is_unambiguous_command(first) || lines.any(is_unambiguous_command))
}

/// Returns whether a line in mixed text is certainly a crmsh command, possibly after a prompt.
pub(crate) fn is_definition(line: &str) -> bool {
    let line = line.trim_start();
    if line.contains("\\ ")
        && unfold::split_collapsed_line(&SpannedText::verbatim(line, 0)).is_some()
    {
        return true;
    }
    match prompts::parse_prompt(line) {
        Some(PromptInput::Configuring(start)) => {
            let command = &line[start..];
            (LineKind::classify(command) == LineKind::Defining && line.contains("crm("))
                || is_unambiguous_command(command)
                || is_container(command)
        }
        Some(PromptInput::Other) => false,
        None => is_unambiguous_command(line),
    }
}

/// Returns whether a line starts like a definition, and is not a sentence or the start of a section in braces.
pub(crate) fn starts_with_keyword(line: &str) -> bool {
    line.starts_with(|c: char| c.is_ascii_lowercase())
        && LineKind::classify(line) == LineKind::Defining
        && !line.ends_with('{')
        && (line.contains('=') || !is_sentence(line.trim_end_matches(':')))
}

/// Returns whether a line has the form of a group or clone: `group web vip apache`.
pub(crate) fn is_container(line: &str) -> bool {
    starts_with_keyword(line)
        && matches!(first_words(line)[..], ["group" | "clone" | "ms", _, _, ..])
}

fn strip_crm_prefix(line: &str) -> &str {
    let call = line.trim_start_matches("sudo ").strip_prefix("crm ");
    match prompts::parse_prompt(call.unwrap_or(line)) {
        Some(PromptInput::Configuring(start)) => &call.unwrap_or(line)[start..],
        _ => line,
    }
}

/// Returns whether a line has a form that is unique to crmsh commands.
fn is_unambiguous_command(line: &str) -> bool {
    const PRIMITIVE_KEYWORDS: [&str; 6] =
        ["params", "meta", "op", "operations", "utilization", "\\"];
    let words = first_words(line);
    let [command, id, ref rest @ ..] = words[..] else {
        return false;
    };

    // A definition that ends after its id is treated as continued.
    let third = rest.first().copied().unwrap_or("\\");
    let fourth = rest.get(1).copied();
    let is_score = |word: &str| word.strip_suffix(':').is_some_and(super::is_score);
    match command {
        // `order id Mandatory: a b`
        "colocation" | "order" => {
            (is_score(third) && fourth.is_some()) || (third == "\\" && line.contains('\\'))
        }
        // `location id web 100: node1`
        "location" => fourth.is_some_and(|it| is_score(it) || matches!(it, "rule" | "\\")),
        // `clone id web meta interleave=true`
        "group" | "clone" | "ms" => matches!(fourth, Some("meta" | "\\")) && !is_sentence(line),
        // `primitive id IPaddr2`, or `primitive id apache params ...`
        "primitive" | "rsc_template" => {
            (is_agent(third) && !is_sentence(id))
                || fourth.is_some_and(|it| PRIMITIVE_KEYWORDS.contains(&it))
        }
        // `property id: name=value`, or `property name=value`
        "property" | "rsc_defaults" | "op_defaults" => {
            let is_set = id.ends_with(':') || id.starts_with("$id=") || id == "\\";
            (is_set && (third == "\\" || third.contains('='))) || id.contains('=')
        }
        // `node 1: node1`
        "node" => {
            id.starts_with("$id=")
                || (id.ends_with(':') && id.starts_with(|c: char| c.is_ascii_digit()))
        }
        _ => false,
    }
}

/// Returns the first four words, which are enough to classify a line. Spaces in a placeholder do not split a word.
fn first_words(line: &str) -> Vec<&str> {
    const MAX_WORDS: usize = 4;
    let mut words = Vec::new();
    let mut rest = line.trim_start();
    while !rest.is_empty() && words.len() < MAX_WORDS {
        let mut end = 0;
        while let Some(c) = rest[end..].chars().next().filter(|c| !c.is_whitespace()) {
            end += values::placeholder_length(&rest[end..]).unwrap_or(c.len_utf8());
        }
        words.push(&rest[..end]);
        rest = rest[end..].trim_start();
    }
    words
}

/// Returns whether a word looks like an agent: `ocf:heartbeat:IPaddr2`, `systemd:nginx`, `@template`, or `IPaddr2`
/// (ordinary words have no inner capital).
fn is_agent(word: &str) -> bool {
    const CLASSES: [&str; 7] = [
        "ocf",
        "stonith",
        "systemd",
        "lsb",
        "service",
        "upstart",
        "heartbeat",
    ];
    let class = word.split_once(':').map(|(class, _)| class);
    let has_capital = || word.chars().skip(1).any(|c| c.is_ascii_uppercase());
    class.is_some_and(|class| CLASSES.contains(&class))
        || word.starts_with('@')
        || (has_capital() && word.chars().all(|c| c.is_ascii_alphanumeric()))
}
