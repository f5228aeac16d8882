//! Secrets in texts that name them: `passwd=hunter2`, `--password hunter2`, `password: hunter2`, `sshpass -p hunter2`.

use std::cell::LazyCell;
use std::ops::Range;

use crate::facts::{self, PasswordOption};

pub(super) fn is_word(c: char) -> bool {
    c.is_ascii_alphanumeric() || matches!(c, '_' | '-')
}

/// Where the value begins in `passwd=hunter2`.
pub(super) fn assigned(text: &str) -> Option<usize> {
    text.match_indices('=').find_map(|(at, _)| {
        let name = text[..at].trim_end();
        let name = name.rsplit(|c| !is_word(c)).next().unwrap_or_default();
        facts::is_secret(name).then_some(at + 1)
    })
}

/// Where the secret begins that a command is told, or a sentence tells.
pub(super) fn told(text: &str) -> Option<usize> {
    // Most values are one word, and all of a text is gone through.
    if !text.contains([' ', '\t', '\n']) && !text.contains(':') {
        return None;
    }
    let by_name = behind_name(text);
    let by_option = behind_option(text);
    by_name.into_iter().chain(by_option).min()
}

/// Behind the name of a secret and a colon or, where that is sure, a blank.
fn behind_name(text: &str) -> Option<usize> {
    let is_command = LazyCell::new(|| is_command(text));
    let mut at = 0;
    text.split_inclusive(|c| !is_word(c)).find_map(|piece| {
        let name = piece.trim_end_matches(|c| !is_word(c));
        let end = at + name.len();
        at += piece.len();
        // The last part of a path names no secret: `/run/secret:/run/secret`.
        let is_path = text[..end - name.len()].ends_with(['/', '.']);
        if is_path || !may_be_name(name) {
            return None;
        }
        let start = value_behind(text, name, end, || *is_command)?;
        facts::is_secret(name).then_some(start)
    })
}

/// Whether it is worth a closer look: what has digits within is a number, a date or an identifier.
fn may_be_name(word: &str) -> bool {
    let letters = word.trim_end_matches(|c: char| c.is_ascii_digit());
    letters.len() > 1 && !letters.contains(|c: char| c.is_ascii_digit())
}

/// Where the value begins that belongs to the name which ends at `end`.
fn value_behind(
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
        let value = facts::behind_authorization_scheme(value.trim_start());
        let is_value = !value.is_empty() && !value.starts_with([':', '/']);
        return is_value.then_some(text.len() - value.len());
    }
    let is_apart = value.len() < rest.len() && !value.is_empty();
    let is_option = name.starts_with('-') || is_command();
    // In a sentence a password has the last word: `the password of the board` tells none.
    let is_told = if is_option {
        !value.starts_with('-')
    } else {
        !value.trim_end().contains(char::is_whitespace)
    };
    (is_apart && is_told).then_some(text.len() - value.len())
}

/// Whether a text looks like a program with its arguments.
fn is_command(text: &str) -> bool {
    let mut words = text.split_whitespace();
    let has_path = text.trim_start().starts_with('/');
    has_path || words.any(|word| word.len() > 1 && word.starts_with('-'))
}

/// Behind the option by which a program takes a password.
fn behind_option(text: &str) -> Option<usize> {
    let mut words = text.split_whitespace();
    if !words.any(|word| word.starts_with('-')) {
        return None;
    }
    let mut options: Vec<PasswordOption> = facts::password_options("").collect();
    let mut at = 0;
    text.split_inclusive(char::is_whitespace).find_map(|piece| {
        let start = at;
        at += piece.len();
        let word = piece.trim_end();
        if !word.starts_with('-') {
            // `cmd="/usr/bin/mysql` names a program, too.
            let program = word.rsplit(['/', '=', '"', '\'', ';', '(', '`']).next();
            let own = facts::password_options(program.unwrap_or(word));
            let new = own.filter(|option| !options.contains(option));
            options.extend(new.collect::<Vec<_>>());
            return None;
        }
        options.iter().find_map(|option| {
            let value = start_of_value(word, option.name, start..at)?;
            match option.behind {
                Some(sign) => behind_user(text, value, sign),
                None => Some(value),
            }
        })
    })
}

/// Where the value of this option begins: in the same word, which stands at `place`, or behind it.
fn start_of_value(word: &str, option: &str, place: Range<usize>) -> Option<usize> {
    let rest = word.strip_prefix(option)?;
    if rest.is_empty() {
        return Some(place.end);
    }
    let is_long = option.starts_with("--");
    let start = place.start + option.len() + usize::from(is_long);
    (!is_long || rest.starts_with('=')).then_some(start)
}

/// Where the password begins in `user:password`.
fn behind_user(text: &str, start: usize, sign: &str) -> Option<usize> {
    let login = text[start..].split(char::is_whitespace).next()?;
    let (user, password) = login.split_once(sign)?;
    // Containers have `--user 1000:1000`.
    let is_number = |text: &str| text.bytes().all(|byte| byte.is_ascii_digit());
    if password.is_empty() || is_number(user) && is_number(password) {
        return None;
    }
    // The quotes tell where the password ends.
    let is_quoted = user.starts_with(['"', '\'']);
    Some(if is_quoted {
        start
    } else {
        start + user.len() + sign.len()
    })
}
