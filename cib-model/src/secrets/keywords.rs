//! Finds secrets that follow a keyword: `passwd=hunter2`, `--password hunter2`, `password: hunter2`, `sshpass -p
//! hunter2`.

use std::cell::LazyCell;
use std::ops::Range;

use super::logins;
use crate::facts::{self, PasswordOption};

pub(super) fn is_word_char(c: char) -> bool {
    c.is_ascii_alphanumeric() || matches!(c, '_' | '-')
}

/// Returns the offset of the value in the first assignment to a secret name, such as `passwd=hunter2`.
pub(super) fn assigned_value_start(text: &str) -> Option<usize> {
    text.match_indices('=')
        .find_map(|(at, _)| {
            let (_, name) = split_last_word(text[..at].trim_end());
            facts::is_secret(name).then_some(at + 1)
        })
        .into_iter()
        .chain(password_after_user(text))
        .min()
}

pub(super) fn split_last_word(text: &str) -> (&str, &str) {
    text.split_at(text.trim_end_matches(is_word_char).len())
}

/// Returns the offset of the password in the mount option `user=name%password`.
pub(super) fn password_after_user(text: &str) -> Option<usize> {
    let percent = text.find('%')?;
    let before = &text[..percent];
    let option = before.rsplit([',', ' ', '\t', '"', '\'']).next()?;
    let is_login = ["user=", "username="].iter().any(|it| option.contains(it));
    (is_login && !option.ends_with('=')).then_some(percent + 1)
}

/// Returns the offset of the first secret in a command line or sentence, such as `--password hunter2` or `password:
/// hunter2`.
pub(super) fn secret_argument_start(text: &str) -> Option<usize> {
    // Fast path: this runs on every value of a text, and most values are a single word.
    if !text.contains([' ', '\t', '\n']) && !text.contains(':') {
        return None;
    }
    let by_name = start_after_name(text);
    let by_option = start_after_option(text, []);
    let in_login = logins::password(text).map(|password| password.start);
    by_name.into_iter().chain(by_option).chain(in_login).min()
}

/// Returns the offset of the value after a secret name and a colon, or after a secret name and a space if that is
/// unambiguous.
fn start_after_name(text: &str) -> Option<usize> {
    let is_command = LazyCell::new(|| is_command(text));
    let mut at = 0;
    text.split_inclusive(|c| !is_word_char(c))
        .find_map(|piece| {
            let name = piece.trim_end_matches(|c| !is_word_char(c));
            let end = at + name.len();
            at += piece.len();
            // The last component of a path is not a secret name: `/run/secret:/run/secret`.
            let is_path = text[..end - name.len()].ends_with(['/', '.']);
            if is_path || !may_be_name(name) {
                return None;
            }
            let start = value_start_after(text, name, end, || *is_command)?;
            facts::is_secret(name).then_some(start)
        })
}

/// Returns whether a word could be a secret name. A word with inner digits is a number, date or identifier instead.
fn may_be_name(word: &str) -> bool {
    let letters = word.trim_end_matches(|c: char| c.is_ascii_digit());
    letters.len() > 1 && !letters.contains(|c: char| c.is_ascii_digit())
}

/// Returns the offset of the value that belongs to the name that ends at `end`.
fn value_start_after(
    text: &str,
    name: &str,
    end: usize,
    is_command: impl Fn() -> bool,
) -> Option<usize> {
    let mut rest = &text[end..];
    for quote in ["\"", "'", "&quot;", "&apos;", "&#34;", "&#39;"] {
        rest = rest.strip_prefix(quote).unwrap_or(rest);
    }

    let value = rest.trim_start();
    if let Some(value) = value.strip_prefix(':') {
        let value = facts::strip_authorization_scheme(value.trim_start());
        let is_value = !value.is_empty() && !value.starts_with([':', '/']);
        return is_value.then_some(text.len() - value.len());
    }

    let is_apart = value.len() < rest.len() && !value.is_empty();
    let is_option = name.starts_with('-') || is_command();
    // In a sentence, only the last word can be a password: `the password of the board` contains none.
    let is_secret_value = if is_option {
        !value.starts_with('-')
    } else {
        !value.trim_end().contains(char::is_whitespace)
    };
    (is_apart && is_secret_value).then_some(text.len() - value.len())
}

/// Returns whether a text looks like a command line.
fn is_command(text: &str) -> bool {
    let mut words = text.split_whitespace();
    let has_path = text.trim_start().starts_with('/');
    has_path || words.any(|word| word.len() > 1 && word.starts_with('-'))
}

/// Returns the offset of the value of a known password option, such as `-p` of `sshpass`. The program is in the text, or
/// is one of `programs`.
pub(super) fn start_after_option<'p>(
    text: &str,
    programs: impl IntoIterator<Item = &'p str>,
) -> Option<usize> {
    let mut words = text.split_whitespace();
    if !words.any(|word| word.starts_with('-')) {
        return None;
    }

    let mut options: Vec<PasswordOption> = facts::password_options("").collect();
    options.extend(programs.into_iter().flat_map(facts::password_options));
    let mut at = 0;
    text.split_inclusive(char::is_whitespace).find_map(|piece| {
        let start = at;
        at += piece.len();
        let word = piece.trim_end();
        if !word.starts_with('-') {
            // Also recognize the program in a word such as `cmd="/usr/bin/mysql`.
            let program = word.rsplit(['/', '=', '"', '\'', ';', '(', '`']).next();
            let own = facts::password_options(program.unwrap_or(word));
            let new = own.filter(|option| !options.contains(option));
            options.extend(new.collect::<Vec<_>>());
            return None;
        }

        options.iter().find_map(|option| {
            let value = option_value_start(word, option.name, start..at)?;
            match option.behind {
                Some(sign) => password_start_in_login(text, value, sign),
                None => Some(value),
            }
        })
    })
}

/// Returns the offset of the value if `word`, at the range `span`, is this option. The value is attached or is the next
/// word.
fn option_value_start(word: &str, option: &str, span: Range<usize>) -> Option<usize> {
    let rest = word.strip_prefix(option)?;
    if rest.is_empty() {
        return Some(span.end);
    }
    let is_long = option.starts_with("--");
    let start = span.start + option.len() + usize::from(is_long);
    (!is_long || rest.starts_with('=')).then_some(start)
}

/// Returns the offset of the password in `user:password`, where `sign` is the separator.
fn password_start_in_login(text: &str, start: usize, sign: &str) -> Option<usize> {
    let login = text[start..].split(char::is_whitespace).next()?;
    let (user, password) = login.split_once(sign)?;
    // `--user 1000:1000` for a container is a user and group id, not a login.
    let is_number = |text: &str| text.bytes().all(|byte| byte.is_ascii_digit());
    if password.is_empty() || (is_number(user) && is_number(password)) {
        return None;
    }
    // Include the opening quote, so that the caller can find the end of the password.
    let is_quoted = user.starts_with(['"', '\'']);
    Some(if is_quoted {
        start
    } else {
        start + user.len() + sign.len()
    })
}
