//! Finds the passwords in logins: `sqlplus scott/hunter2@db`, `IDENTIFIED BY 'hunter2'`, `curl -u scott:hunter2`.

use std::ops::Range;

use crate::facts;

/// The number of words after a program among which its login is, as in `rman target sys/hunter2`.
const MAX_ARGUMENTS: usize = 4;

/// Returns the range of the first such password in a text.
pub(super) fn password(text: &str) -> Option<Range<usize>> {
    let found = after_connector(text).into_iter().chain(after_phrase(text));
    found
        .chain(after_user_option(text))
        .min_by_key(|range| range.start)
}

/// Without a URL, `-u a:b` is more likely a user and a group.
fn after_user_option(text: &str) -> Option<Range<usize>> {
    if !text.contains("://") && !text.contains("curl") {
        return None;
    }

    let options = ["-u ", "-U ", "--user ", "--user=", "--proxy-user "].into_iter();
    let logins = options
        .flat_map(|option| text.match_indices(option))
        .filter_map(|(at, option)| {
            if text[..at].ends_with(|c: char| c.is_alphanumeric() || c == '-') {
                return None;
            }

            let login = text[at + option.len()..].trim_start_matches([' ', '\'', '"']);
            let (user, password) = login
                .split([' ', '\'', '"', '\n'])
                .next()?
                .split_once(':')?;
            let start = text.len() - login.len() + user.len() + 1;
            (!password.is_empty() && !password.starts_with("//"))
                .then(|| start..start + password.len())
        });
    logins.min_by_key(|range| range.start)
}

fn after_connector(text: &str) -> Option<Range<usize>> {
    let mut arguments = 0_usize;
    let mut at = 0;
    for piece in text.split_inclusive(char::is_whitespace) {
        let word = piece.trim_end();
        let start = at;
        at += piece.len();
        if word.is_empty() {
            continue;
        }
        if arguments > 0
            && let Some(password) = in_login(word)
        {
            return Some(start + password.start..start + password.end);
        }

        let program = word
            .rsplit(['/', '=', '"', '\'', '`', '(', ':', '>'])
            .next();
        arguments = match program.filter(|program| facts::is_login_connector(program)) {
            // This is an ordinary word too: `cannot connect to host/path`.
            Some(program) if program.eq_ignore_ascii_case("connect") => 1,
            Some(_) => MAX_ARGUMENTS,
            None => arguments.saturating_sub(1),
        };
    }
    None
}

/// Returns the range of the password in `user/password` or `user/password@database`.
fn in_login(word: &str) -> Option<Range<usize>> {
    let (user, rest) = word.split_once('/')?;
    let name = user.rsplit(['=', '"', '\'', ';']).next()?;
    let is_user = |c: char| c.is_alphanumeric() || "_#$".contains(c);
    let password = rest.rsplit_once('@').map_or(rest, |(password, _)| password);
    let start = user.len() + 1;
    (name.starts_with(char::is_alphabetic) && name.chars().all(is_user) && !password.is_empty())
        .then(|| start..start + password.len())
}

fn after_phrase(text: &str) -> Option<Range<usize>> {
    // This runs on every value with a space.
    if !text.contains(['\'', '"', '&']) && !text.contains("IDENTIFIED") {
        return None;
    }

    let lower = text.to_ascii_lowercase();
    let phrases = facts::password_phrases().iter();
    let ends = phrases.flat_map(|phrase| lower.match_indices(phrase));
    let found = ends.filter_map(|(at, phrase)| {
        let value = text[at + phrase.len()..].strip_prefix(' ')?.trim_start();
        let start = text.len() - value.len();
        let mut quotes = ["'", "\"", "&apos;", "&quot;"].into_iter();
        let Some(quote) = quotes.find(|quote| value.starts_with(quote)) else {
            // Oracle needs no quotes. In lower case, the words can be a sentence.
            let word = value.split([' ', ';', '\n']).next()?;
            let is_password = text[at..].starts_with("IDENTIFIED") && word != "PASSWORD";
            return (is_password && !word.is_empty()).then(|| start..start + word.len());
        };

        let length = value[quote.len()..].split(quote).next()?.len();
        (length > 0).then(|| start + quote.len()..start + quote.len() + length)
    });
    found.min_by_key(|range| range.start)
}
