//! Finds the secrets in settings files, whose lines are `name: value`, `name = value`, or mistyped variants.

use std::ops::Range;

use super::{merge_ranges, uri};
use crate::facts;

/// Returns the byte ranges of secret values, including commented-out ones, and of passwords in URIs.
pub(super) fn secrets(text: &str) -> Vec<Range<usize>> {
    let mut found = Vec::new();
    uri::passwords_in_words(text, 0, &mut found);
    let mut start = 0;
    for line in text.split_inclusive('\n') {
        let secret = secret_value(line).map(|value| start + value.start..start + value.end);
        found.extend(secret);
        start += line.len();
    }
    merge_ranges(found)
}

/// Blanks out the lines that only look like secrets, such as `token: 3000` and sentences in comments. Offsets do not
/// change.
pub(super) fn blank_harmless_lines(text: &str) -> String {
    let mut rest = String::with_capacity(text.len());
    for line in text.split_inclusive('\n') {
        if is_harmless_line(line) {
            let content = line.trim_end_matches('\n');
            rest.extend(std::iter::repeat_n(' ', content.len()));
            rest.push_str(&line[content.len()..]);
        } else {
            rest.push_str(line);
        }
    }
    rest
}

fn is_harmless_line(line: &str) -> bool {
    let line = line.trim();
    let setting = line.trim_start_matches(|c: char| c.is_whitespace() || c == '#');
    let (name, rest) = setting.split_at(setting.find(is_separator).unwrap_or(setting.len()));
    let value = rest.trim_start_matches(is_separator);
    let is_number = value.starts_with(|c: char| c.is_ascii_digit());
    if is_number || matches!(value, "yes" | "no") {
        let totem = facts::corosync_section("totem");
        return totem.is_some_and(|totem| totem.key(&name.to_ascii_lowercase()).is_some());
    }
    // A line that starts with `#` can also be a command at a root prompt.
    let is_command = || line.contains([':', '=', '<']) || line.contains(" -");
    line.starts_with('#') && !is_command()
}

fn is_separator(c: char) -> bool {
    c.is_whitespace() || matches!(c, ':' | '=')
}

/// Returns the range of the value if a line sets a secret.
fn secret_value(line: &str) -> Option<Range<usize>> {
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
