//! The secrets in a file of settings: lines of a name and a value, `name: value` or `name = value`, or what was meant to
//! be one.

use std::ops::Range;

use super::{joined, uri};
use crate::facts;

/// The bytes of the values, also of those in comments, and of passwords in URIs.
pub(super) fn secrets(text: &str) -> Vec<Range<usize>> {
    let mut found = Vec::new();
    uri::passwords_in_words(text, 0, &mut found);
    let mut start = 0;
    for line in text.split_inclusive('\n') {
        let secret = value(line).map(|value| start + value.start..start + value.end);
        found.extend(secret);
        start += line.len();
    }
    joined(found)
}

/// The same text with blanks for the lines that only sound like a secret: `token: 3000`, and sentences in comments.
pub(super) fn without_ordinary_lines(text: &str) -> String {
    let mut rest = String::with_capacity(text.len());
    for line in text.split_inclusive('\n') {
        if is_ordinary(line) {
            let content = line.trim_end_matches('\n');
            rest.extend(std::iter::repeat_n(' ', content.len()));
            rest.push_str(&line[content.len()..]);
        } else {
            rest.push_str(line);
        }
    }
    rest
}

fn is_ordinary(line: &str) -> bool {
    let line = line.trim();
    let setting = line.trim_start_matches(|c: char| c.is_whitespace() || c == '#');
    let (name, rest) = setting.split_at(setting.find(is_separator).unwrap_or(setting.len()));
    let value = rest.trim_start_matches(is_separator);
    let is_number = value.starts_with(|c: char| c.is_ascii_digit());
    if is_number || matches!(value, "yes" | "no") {
        let totem = facts::corosync_section("totem");
        return totem.is_some_and(|totem| totem.key(&name.to_ascii_lowercase()).is_some());
    }
    // A comment may also be the command whose output follows.
    let is_command = || line.contains([':', '=', '<']) || line.contains(" -");
    line.starts_with('#') && !is_command()
}

fn is_separator(c: char) -> bool {
    c.is_whitespace() || matches!(c, ':' | '=')
}

/// Where in a line a secret stands.
fn value(line: &str) -> Option<Range<usize>> {
    let line = line.trim_end();
    let setting = line.trim_start_matches(|c: char| c.is_whitespace() || c == '#');
    let is_comment = line.trim_start().starts_with('#');
    let (name, rest) = setting.split_at(setting.find(is_separator)?);
    if !facts::is_secret_setting(name) {
        return None;
    }
    let value = rest.trim_start_matches(is_separator);
    let is_section = value.starts_with('{');
    // A comment without a colon may be a sentence: `# key of the old cluster`.
    let has_sign = rest.trim_start().starts_with([':', '=']);
    let is_sentence = is_comment && !has_sign && value.contains(char::is_whitespace);
    (!is_section && !is_sentence).then(|| line.len() - value.len()..line.len())
}
