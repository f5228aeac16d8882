//! Parses an inventory in INI, whose values are Python literals or else texts.

use std::rc::Rc;

use super::Inventory;
use crate::readers::draft::SpannedText;
use crate::readers::paste;
use crate::readers::shell::words;
use crate::readers::yaml::{self, Entry, Node};

/// Adds the groups and hosts of a file. Returns `None` at a line that Ansible rejects.
pub(super) fn read(text: &SpannedText, inventory: &mut Inventory) -> Option<()> {
    let mut section = "ungrouped".to_owned();
    for line in paste::lines(text).map(|line| line.trimmed()) {
        if line.is_empty() || line.text().starts_with(['#', ';']) {
            continue;
        }

        let content = without_comment(&line);
        let heading = content.text().strip_prefix('[');
        if let Some(heading) = heading.and_then(|rest| rest.strip_suffix(']')) {
            heading.trim_end_matches(":hosts").clone_into(&mut section);
            inventory.group(section.split(':').next()?);
        } else if let Some(group) = section.strip_suffix(":vars") {
            inventory.group(group).variables.push(assignment(&line)?);
        } else if let Some(group) = section.strip_suffix(":children") {
            let child = content.text().to_owned();
            inventory.group(group).children.push(child);
        } else {
            let words = words::split(&content).ok()?;
            let (name, pairs) = words.split_first()?;
            let variables: Option<Vec<_>> = pairs.iter().map(assignment).collect();
            inventory.add_host(&section, name, &variables?);
        }
    }
    Some(())
}

/// Removes the text from the first `#` outside of quotes, even within a word.
fn without_comment(line: &SpannedText) -> SpannedText {
    let mut quote = None;
    let mut end = 0;
    for piece in line.text().split_inclusive('#') {
        quote = words::open_quote(piece, quote);
        end += piece.len();
        if quote.is_none() && piece.ends_with('#') && !piece.ends_with("\\#") {
            return line.slice(0..end - 1).trimmed();
        }
    }
    line.clone()
}

/// Parses `name=value`.
fn assignment(text: &SpannedText) -> Option<Entry> {
    let (name, value) = text.split_once('=')?;
    let value = value.trimmed();
    // A comment can follow a literal, but is part of any other text.
    let literal = python_literal(&without_comment(&value));
    let value = literal.unwrap_or_else(|| Node::from_text(value));
    Some(Entry::new(name.trimmed(), value))
}

/// Returns `None` for a text that is no literal, such as `false` or `10s`. A rare kind of literal is unknown.
fn python_literal(value: &SpannedText) -> Option<Rc<Node>> {
    let text = value.text();
    if text == "None" {
        return Some(Rc::new(Node {
            span: value.span(),
            value: yaml::Value::Null,
        }));
    }

    let is_enclosed = text.starts_with(['"', '\'', '[', '(']) || is_mapping(text);
    let is_number = |word: &str| {
        let digits = word.trim().trim_start_matches(['-', '+']).replace('_', "");
        digits.starts_with(|c: char| c.is_ascii_digit() || c == '.')
            && (digits.parse::<f64>().is_ok()
                || digits.starts_with("0x")
                || digits.starts_with("0o"))
            && !is_padded(&digits)
    };
    if !is_enclosed && !is_same_in_yaml(text) && !text.split(',').all(is_number) {
        return None;
    }

    let mut unquoted = text.split(['"', '\'']).step_by(2);
    let has_escapes = text.contains('\\') || text.contains("''");
    let mixes_quotes = text.contains('"') && text.contains('\'') && !text.starts_with(['"', '\'']);
    let is_simple = !has_escapes
        && !mixes_quotes
        && (is_enclosed || is_same_in_yaml(text))
        && (is_one_string(text) || unquoted.all(has_only_shared_words));
    let parsed = (is_simple || text == "''").then(|| yaml::parse(value).ok()?.pop());
    Some(
        parsed
            .flatten()
            .unwrap_or_else(|| Node::unknown(value.span())),
    )
}

fn is_mapping(text: &str) -> bool {
    text.starts_with('{') && !text.starts_with("{{") && !text.starts_with("{%")
}

fn is_one_string(text: &str) -> bool {
    ['"', '\''].into_iter().any(|quote| {
        text.starts_with(quote) && text.ends_with(quote) && text.matches(quote).count() == 2
    })
}

/// Returns whether the text between the strings of a list or mapping means the same in Python and YAML.
fn has_only_shared_words(text: &str) -> bool {
    let mut words = text.split(['[', ']', '{', '}', ',', ':', ' ']);
    words.all(|word| word.is_empty() || is_same_in_yaml(word))
}

/// Returns whether a word is a boolean or a decimal number in both Python and YAML.
fn is_same_in_yaml(word: &str) -> bool {
    let is_digits = |part: &str| !part.is_empty() && part.bytes().all(|byte| byte.is_ascii_digit());
    let digits = word.strip_prefix('-').unwrap_or(word);
    matches!(word, "True" | "False") || (digits.splitn(2, '.').all(is_digits) && !is_padded(digits))
}

/// Python rejects `010`, so Ansible keeps it as a text.
fn is_padded(digits: &str) -> bool {
    digits.starts_with('0')
        && digits.bytes().all(|byte| byte.is_ascii_digit())
        && digits.bytes().any(|byte| byte != b'0')
}
