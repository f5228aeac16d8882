//! By what a text in the language of crmsh is recognised.

use super::lex::keywords::Start;
use super::lex::prompts::{self, Prompted};
use super::lex::unfold;
use crate::input::draft::{Phrase, values};

/// Whether lines are commands of crmsh, as it prints them or behind `crm configure`: the first line is one, and one of them
/// has the form that nothing else has.
pub(crate) fn is_all<'t>(lines: impl Iterator<Item = &'t str>) -> bool {
    let mut lines = lines.map(without_program);
    let first = lines.next().unwrap_or_default();
    Start::of(first) == Start::Defining && (is_sure(first) || lines.any(is_sure))
}

/// Whether a line among other text is such a command, perhaps behind a prompt.
pub(crate) fn is_command(line: &str) -> bool {
    let line = line.trim_start();
    if unfold::commands(&Phrase::same(line, 0)).is_some() {
        return true;
    }
    match prompts::command(line) {
        Some(Prompted::Configuring(start)) => Start::of(&line[start..]) == Start::Defining,
        Some(Prompted::Other) => false,
        None => is_sure(line),
    }
}

fn without_program(line: &str) -> &str {
    match prompts::command(line) {
        Some(Prompted::Configuring(start)) => &line[start..],
        _ => line,
    }
}

/// Whether a line is a command in a form that nothing else has.
fn is_sure(line: &str) -> bool {
    const OF_PRIMITIVE: [&str; 6] = ["params", "meta", "op", "operations", "utilization", "\\"];
    let mut words = first_words(line).into_iter();
    let (Some(command), Some(id)) = (words.next(), words.next()) else {
        return false;
    };
    let next = words.next().unwrap_or("\\");
    match command {
        "primitive" | "rsc_template" => {
            let behind = words
                .next()
                .is_some_and(|word| OF_PRIMITIVE.contains(&word));
            is_agent(next) || behind
        }
        "property" | "rsc_defaults" | "op_defaults" => {
            let is_set = id.ends_with(':') || id.starts_with("$id=");
            is_set && (next == "\\" || next.contains('=')) || id.contains('=')
        }
        "node" => {
            id.starts_with("$id=")
                || id.ends_with(':') && id.starts_with(|c: char| c.is_ascii_digit())
        }
        _ => false,
    }
}

/// As many words as tell what a line is. A placeholder is a part of one, whatever blanks it has.
fn first_words(line: &str) -> Vec<&str> {
    const ENOUGH: usize = 4;
    let mut words = Vec::new();
    let mut rest = line.trim_start();
    while !rest.is_empty() && words.len() < ENOUGH {
        let mut end = 0;
        while let Some(c) = rest[end..].chars().next().filter(|c| !c.is_whitespace()) {
            end += values::placeholder_length(&rest[end..]).unwrap_or(c.len_utf8());
        }
        words.push(&rest[..end]);
        rest = rest[end..].trim_start();
    }
    words
}

/// `ocf:heartbeat:IPaddr2`, `systemd:nginx`, `IPaddr2` or `@template`: a word of prose has no capital inside.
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
        || has_capital() && word.chars().all(|c| c.is_ascii_alphanumeric())
}
