//! Finds passwords in URIs of any scheme, including mistyped URIs.
//!
//! Findings are often about malformed URIs, so this makes few assumptions. If there is an `@`, everything between the
//! first colon and the `@` is a password. If there is none, it may have been forgotten, so the text after a colon in
//! the authority counts as a password unless it is a port.

use std::ops::Range;

use super::tag;

/// Returns the byte range of a value that is or may be a URI password. If `closed` is false, the value may be
/// truncated.
pub(super) fn password(value: &str, closed: bool) -> Option<Range<usize>> {
    // Fast path: without these characters, the value has no `@` and no authority, even in encoded form.
    if !has_any(value, ['@', '&', '%']) && !value.contains("//") && !value.contains(":/") {
        return None;
    }
    if closed && (!has_any(value, [':', '&', '%']) || is_xpath(value)) {
        return oracle_password(value);
    }
    let in_authority = password_before_at(value)
        .or_else(|| oracle_password(value))
        .or_else(|| password_without_at(value, closed));
    match (in_authority, webhook_token(value)) {
        (Some(password), Some(token)) => {
            Some(password.start.min(token.start)..password.end.max(token.end))
        }
        (password, token) => password.or(token),
    }
}

/// Finds the password in a login such as `system/manager@orcl`.
fn oracle_password(value: &str) -> Option<Range<usize>> {
    let (login, database) = value.split_once('@')?;
    let (user, password) = login.split_once('/')?;
    // A container image has a digest after the `@`, and a Kerberos principal a realm.
    let is_other = database.starts_with("sha256:")
        || (database.contains('.') && database.chars().all(|c| c.is_ascii_uppercase() || c == '.'));
    let is_user = !user.is_empty()
        && user
            .chars()
            .all(|c| c.is_ascii_alphanumeric() || "_#".contains(c));
    (is_user && !is_other && !password.is_empty() && !password.contains(['/', ' ', '[']))
        .then_some(user.len() + 1..login.len())
}

/// Finds the end of a URL that grants access: the token of a chat webhook or bot, or a signature.
fn webhook_token(value: &str) -> Option<Range<usize>> {
    const BEFORE_TOKEN: [&str; 8] = [
        "hooks.slack.com/services/",
        "api.telegram.org/bot",
        "/hooks/",
        "/webhookb2/",
        "/webhooks/",
        "?sig=",
        "&sig=",
        "&amp;sig=",
    ];
    // Any server of Telegram's API has paths such as `/bot123456:TOKEN/sendMessage`.
    let after_bot = || {
        let (_, path) = value.split_once("/bot")?;
        let (id, _) = path.split_once(':')?;
        id.parse::<u64>()
            .is_ok()
            .then_some(value.len() - path.len())
    };
    let start = BEFORE_TOKEN
        .iter()
        .find_map(|part| Some(value.find(part)? + part.len()))
        .or_else(after_bot)?;
    let length = value[start..]
        .find(char::is_whitespace)
        .unwrap_or(value.len() - start);
    (length > 0 && value[..start].contains("http")).then_some(start..start + length)
}

/// Returns whether a value looks like an XML path such as `//cib:primitive[@id='a']`, where `@` starts a name and never
/// follows one.
fn is_xpath(value: &str) -> bool {
    let mut signs = value.match_indices('@');
    let begins_name = |at: usize| value[..at].ends_with(['[', '/', '(', ' ']);
    value.starts_with('/') && !has_any(value, ['&', '%']) && signs.all(|(at, _)| begins_name(at))
}

/// Returns the range from the first colon after the scheme to the last `@`. Any characters are allowed, because
/// passwords often contain URI delimiters.
fn password_before_at(value: &str) -> Option<Range<usize>> {
    let at = last_at_sign(value)?;
    let start = scheme_end(value);
    // `;` is on the key of `:`. Other schemes than libvirt's use it, as in `smb://domain;user@host`.
    let is_libvirt = ends_with_transport(&value[..start]);
    let mut rest = decoded_chars(value, start).take_while(|(_, range)| range.start < at);
    let colon =
        rest.find_map(|(c, range)| (c == ':' || (c == ';' && is_libvirt)).then_some(range.end))?;
    Some(colon..at)
}

/// Returns the offset after the colon in `driver+transport://`. Returns 0 if the word could be a user name: if it
/// has no two slashes after it, and no transport of libvirt with one.
fn scheme_end(value: &str) -> usize {
    let first = decoded_chars(value, 0).find(|(c, _)| matches!(c, ':' | '/' | '@'));
    let Some((':', colon)) = first else {
        return 0;
    };
    let mut after = decoded_chars(value, colon.end).map(|(c, _)| c);
    let has_transport = ends_with_transport(&value[..colon.start]);
    let slashes = after.next() == Some('/') && (has_transport || after.next() == Some('/'));
    if slashes { colon.end } else { 0 }
}

/// Returns whether a text ends with a transport of libvirt, with or without its colon.
fn ends_with_transport(text: &str) -> bool {
    let text = text.strip_suffix(':').unwrap_or(text);
    ["+ssh", "+tcp", "+tls", "+libssh", "+libssh2"]
        .iter()
        .any(|transport| text.ends_with(transport))
}

fn password_without_at(value: &str, closed: bool) -> Option<Range<usize>> {
    let mut from = 0;
    while let Some(authority) = next_authority(value, from) {
        let Some(colon) = after_first_colon(value, authority.clone()) else {
            from = authority.end;
            continue;
        };

        // These colons belong to an IPv6 address without brackets.
        let host = value[authority.clone()]
            .rsplit('@')
            .next()
            .unwrap_or_default();
        if closed && host.parse::<std::net::Ipv6Addr>().is_ok() {
            from = authority.end;
            continue;
        }
        // In `root@kvm:system`, the colon is a typo for the slash before the path.
        let is_path = closed
            && host.len() < authority.len()
            && matches!(&value[colon..], "system" | "session");
        if is_path || is_port(&value[colon..], closed) {
            from = colon;
            continue;
        }

        let end = if closed { authority.end } else { value.len() };
        return Some(colon..end);
    }
    None
}

/// Appends the ranges of the URI passwords in each word of `text`. `offset` is the position of `text` in the file.
pub(super) fn passwords_in_words(text: &str, offset: usize, found: &mut Vec<Range<usize>>) {
    let mut last = b' ';
    let is_sign = |byte: u8| {
        let before = std::mem::replace(&mut last, byte);
        matches!(byte, b'@' | b'&') || (byte == b'/' && matches!(before, b'/' | b':'))
    };
    if !text.bytes().any(is_sign) {
        return;
    }
    let mut start = offset;
    let ends = |c: char| c.is_whitespace() || matches!(c, '"' | '\'' | '<' | '>');
    for word in text.split_inclusive(ends) {
        let password = password(word.trim_end_matches(ends), true);
        found.extend(password.map(|range| start + range.start..start + range.end));
        start += word.len();
    }
}

/// Returns whether a text contains any of these characters. Separate searches are faster in the standard library than a
/// combined one.
fn has_any<const COUNT: usize>(text: &str, characters: [char; COUNT]) -> bool {
    characters.into_iter().any(|c| text.contains(c))
}

/// Returns the range of the next URI authority: the text between `//` and the path.
fn next_authority(value: &str, from: usize) -> Option<Range<usize>> {
    let mut last = '\0';
    let start = decoded_chars(value, from).find_map(|(c, range)| {
        // `qemu+ssh:/host` lacks a slash.
        let is_single =
            || ends_with_transport(&value[..range.start]) && !value[range.end..].starts_with('/');
        let found = c == '/' && (last == '/' || is_single());
        last = c;
        found.then_some(range.end)
    })?;
    let mut rest = decoded_chars(value, start);
    let end = rest.find(|(c, _)| matches!(c, '/' | '?' | '#') || c.is_whitespace());
    Some(start..end.map_or(value.len(), |(_, range)| range.start))
}

/// Returns the offset after the first colon in the authority that is not inside IPv6 brackets.
fn after_first_colon(value: &str, authority: Range<usize>) -> Option<usize> {
    let mut closes = None;
    for (c, range) in decoded_chars(value, authority.start) {
        if range.start >= authority.end {
            return None;
        }
        match c {
            '[' => {
                let rest = &value[range.end..authority.end];
                closes = rest.find(']').map(|at| range.end + at);
            }
            ':' if closes.is_none_or(|end| end < range.start) => return Some(range.end),
            _ => {}
        }
    }
    None
}

fn last_at_sign(value: &str) -> Option<usize> {
    let signs = decoded_chars(value, 0).filter(|(c, _)| *c == '@');
    signs.last().map(|(_, range)| range.start)
}

/// Returns whether the text after a colon is a port number that ends the authority.
fn is_port(text: &str, closed: bool) -> bool {
    let rest = text.trim_start_matches(|c: char| c.is_ascii_digit());
    let is_over = rest.starts_with(['/', '?', '#', ',', ' ']) || (rest.is_empty() && closed);
    is_over && (rest.len() < text.len() || closed)
}

/// Returns the characters of a value with their byte ranges. Decodes XML entities, `%3A` and `%40`.
fn decoded_chars(value: &str, from: usize) -> impl Iterator<Item = (char, Range<usize>)> {
    let mut at = from;
    std::iter::from_fn(move || {
        let rest = &value[at..];
        let written = rest.chars().next()?;
        let (c, length) = match rest.as_bytes() {
            [b'%', b'3', b'a' | b'A', ..] => (':', 3),
            [b'%', b'4', b'0', ..] => ('@', 3),
            _ => tag::decode_first_char(rest).unwrap_or((written, written.len_utf8())),
        };
        at += length;
        Some((c, at - length..at))
    })
}
