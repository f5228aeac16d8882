//! Redacts secrets in messages that quote a file.
//!
//! A message quotes values between backticks and truncates long ones; the text around them never comes from the file.
//! Only the quoted parts are therefore compared with the secrets, at any position in the value. A word that also
//! appears unmasked in the files is already visible, so it is kept: otherwise the password `db` would ruin every
//! message about the resource `db`.

use std::borrow::Cow;
use std::cell::OnceCell;
use std::collections::BTreeSet;
use std::ops::{Bound, Range};

use super::{secrets_in_any_text, tag, uri};
use crate::facts;
use crate::host::HostFileKind;
use crate::text::hash::{HashMap, HashSet};
use crate::text::quote::escape_unprintable;
use crate::text::{SourceFile, is_printable};

/// The replacement for a secret.
const MASK: &str = "****";
/// The character that ends a truncated value.
const ELLIPSIS: char = '…';
/// The minimum length in bytes of a secret that is searched for inside longer values.
const MIN_SUBSTRING_LENGTH: usize = 4;

/// Redacts the secrets of a set of files from messages and values. The files are scanned lazily, on first use.
///
/// ```
/// use cib_model::secrets::Secrets;
/// use cib_model::SourceFile;
///
/// let source = SourceFile::new("t", r#"<nvpair id="p" name="passwd" value="hunter2"/>"#);
/// let secrets = Secrets::of([&source]);
/// let mut message = String::from("`p` has the value `hunter2`");
/// secrets.hide_in_message(&mut message);
/// assert_eq!(message, "`p` has the value `****`");
/// ```
#[derive(Debug)]
pub struct Secrets<'s> {
    sources: Vec<&'s SourceFile>,
    known: OnceCell<SecretIndex>,
    /// The words that appear unmasked in the files.
    shown: OnceCell<HashSet<&'s str>>,
}

/// The secrets of the files, in every form in which a message can quote them.
#[derive(Debug, Default)]
struct SecretIndex {
    all: BTreeSet<String>,
    /// The secrets that are also searched for inside longer values, indexed by their first bytes.
    parts: HashMap<[u8; MIN_SUBSTRING_LENGTH], Vec<String>>,
    has_backtick: bool,
}

impl<'s> Secrets<'s> {
    /// Creates a redactor for the secrets in these files.
    pub fn of(sources: impl IntoIterator<Item = &'s SourceFile>) -> Self {
        Self {
            sources: sources.into_iter().collect(),
            known: OnceCell::new(),
            shown: OnceCell::new(),
        }
    }

    /// Returns whether the files contain no secrets.
    pub fn is_empty(&self) -> bool {
        self.index().all.is_empty()
    }

    /// Replaces the secrets that a message quotes between backticks with `****`.
    pub fn hide_in_message(&self, message: &mut String) {
        if message.contains('`') && !self.index().all.is_empty() {
            self.redact(message, false);
        }
    }

    /// Replaces the secrets in a value from one of the files with `****`.
    pub fn hide_in_value(&self, value: &mut String) {
        if !value.is_empty() && !self.index().all.is_empty() {
            self.redact(value, true);
        }
    }

    fn redact(&self, text: &mut String, all_is_quoted: bool) {
        // If a secret contains a backtick, quoted parts cannot be delimited reliably, so treat all text as quoted.
        let is_open = all_is_quoted || self.index().has_backtick;
        let is_cut = text.contains(ELLIPSIS);
        let mut shown = String::new();
        let mut is_quoted = is_open;

        let mut at = 0;
        let mut done = 0;
        let mut begins = is_open;
        while at < text.len() {
            let rest = &text[at..];
            let secret = if !is_quoted {
                None
            } else if begins {
                self.match_whole_value(rest)
                    .or_else(|| self.match_substring(text, at, is_cut))
            } else {
                self.match_substring(text, at, is_cut)
            };
            begins = false;
            if let Some((before, length)) = secret {
                shown.push_str(&text[done..at + before]);
                shown.push_str(MASK);
                at += before + length;
                done = at;
                continue;
            }

            let c = rest.chars().next().unwrap_or_default();
            if c == '`' {
                is_quoted = is_open || !is_quoted;
                begins = is_quoted;
            }
            at += c.len_utf8().max(1);
        }

        if done > 0 {
            shown.push_str(&text[done..]);
            *text = shown;
        }
    }

    /// Returns the offset and length of the secret if the quoted value at the start of `rest` is a secret, or a URI or
    /// command with a password. This also finds very short secrets.
    fn match_whole_value(&self, rest: &str) -> Option<(usize, usize)> {
        let value = &rest[..rest.find('`').unwrap_or(rest.len())];
        let is_secret = |text: &str| match text.strip_suffix(ELLIPSIS) {
            Some(start) => !start.is_empty() && self.index().has_secret_with_prefix(start),
            None => self.index().all.contains(text),
        };
        if is_secret(value) && !self.is_visible(value) {
            return Some((0, value.trim_end_matches(ELLIPSIS).len()));
        }
        let password = uri::password(value, true).or_else(|| facts::printed_text(value));
        let password = password.filter(|it| is_secret(&value[it.clone()]))?;
        Some((password.start, password.len()))
    }

    /// Returns the relative offset and length of a secret that starts at `at` inside a value. `is_cut` is set if the
    /// text has a truncated value.
    fn match_substring(&self, text: &str, at: usize, is_cut: bool) -> Option<(usize, usize)> {
        let rest = &text[at..];
        let start = rest.as_bytes().first_chunk()?;
        let known = self.index();
        let parts = known.parts.get(start).into_iter().flatten();
        let fits =
            parts.filter(|part| rest.starts_with(&***part) && is_separate_match(text, at, part));
        let longest = fits.max_by_key(|part| part.len());
        if let Some(part) = longest.filter(|part| {
            !self.is_visible(part) && !self.is_in_known_word(text, at..at + part.len())
        }) {
            return Some((0, part.len()));
        }
        // The value may have been truncated in the middle of the secret.
        if !is_cut {
            return None;
        }

        let (cut, _) = rest
            .split_once(ELLIPSIS)
            .filter(|(cut, _)| !cut.contains('`'))?;
        (!cut.is_empty() && known.has_secret_with_prefix(cut) && !self.is_visible(cut))
            .then_some((0, cut.len()))
    }

    fn index(&self) -> &SecretIndex {
        self.known.get_or_init(|| {
            let mut known = SecretIndex::default();
            for source in &self.sources {
                known.add_file(source);
            }
            known
        })
    }

    /// Returns whether a range is only a part of a visible word or of an option's name, such as `stonith-enabled`.
    /// Masking it there would reveal the secret.
    fn is_in_known_word(&self, text: &str, part: Range<usize>) -> bool {
        let start = text[..part.start].trim_end_matches(is_word_char).len();
        let end = text.len() - text[part.end..].trim_start_matches(is_word_char).len();
        let word = &text[start..end];
        word.len() > part.len()
            && (self.is_visible(word)
                || facts::cluster_option(word).is_some()
                || facts::meta_attribute(word).is_some())
    }

    /// Returns whether a word appears unmasked anywhere in the files.
    fn is_visible(&self, word: &str) -> bool {
        let shown = self.shown.get_or_init(|| {
            let texts = self
                .sources
                .iter()
                .flat_map(|source| unmasked_parts(source));
            let words = texts.flat_map(|text| text.split(|c| !is_word_char(c)));
            words.filter(|word| !word.is_empty()).collect()
        });
        shown.contains(word)
    }
}

/// Returns the unmasked parts of a file.
fn unmasked_parts(source: &SourceFile) -> impl Iterator<Item = &str> {
    let mut start = 0;
    let end = source.text().len();
    let masked = source.masked().into_owned().into_iter();
    masked.chain(std::iter::once(end..end)).map(move |secret| {
        let shown = &source.text()[start..secret.start];
        start = secret.end;
        shown
    })
}

impl SecretIndex {
    fn add_file(&mut self, source: &SourceFile) {
        let text = source.text();
        let ranges = source.secrets();
        if ranges.is_empty() || HostFileKind::of(source) != Some(HostFileKind::Unit) {
            for range in ranges {
                self.add(&text[range.clone()]);
            }
            return;
        }

        // All that a unit passes to a program is hidden as a precaution, and no message quotes a single word of it.
        // `ExecStop=/bin/systemctl stop corosync` must not take `stop` from a help.
        for range in ranges {
            let input = &text[range.clone()];
            if !input.chars().all(|c| c.is_ascii_lowercase()) {
                self.insert(escape_unprintable(input));
            }
        }

        for range in secrets_in_any_text(text) {
            self.add(&text[range]);
        }
    }

    /// Adds a secret, given as its raw source text, in all forms in which a message can quote it.
    fn add(&mut self, written: &str) {
        let is_quote = |c: char| c.is_whitespace() || matches!(c, '"' | '\'');
        for whole in [written, written.trim_matches(is_quote)] {
            self.insert(escape_unprintable(whole));
            self.insert(decode_and_escape(whole).into_owned());
        }

        // The words of a placeholder, such as `{{ fence.password }}`, only name the secret.
        let value = written.trim_matches(is_quote);
        if [("{{", "}}"), ("<", ">")].iter().any(|(open, close)| {
            value.starts_with(open)
                && value.ends_with(close)
                && !value.contains(['=', '/', '\'', '"'])
        }) {
            return;
        }

        // Messages can quote single items of a list, so add each word too.
        let text = decode_and_escape(written);
        let mut name = "";
        for piece in text.split_inclusive(|c: char| !is_word_char(c)) {
            let word = piece.trim_end_matches(|c| !is_word_char(c));
            let is_name = piece.ends_with('=') || NAME_ATTRIBUTES.contains(&name);
            if !word.is_empty() {
                name = if piece.ends_with('=') { word } else { "" };
            }
            if word.len() >= MIN_SUBSTRING_LENGTH && !is_name {
                self.insert(word.to_owned());
            }
        }
    }

    fn insert(&mut self, secret: String) {
        // A value that is only asterisks is already masked.
        if secret.trim_matches('*').is_empty() || self.all.contains(&secret) {
            return;
        }
        self.has_backtick |= secret.contains('`');
        if let Some(start) = secret.as_bytes().first_chunk() {
            self.parts.entry(*start).or_default().push(secret.clone());
        }
        self.all.insert(secret);
    }

    /// Returns whether any secret starts with this prefix.
    fn has_secret_with_prefix(&self, start: &str) -> bool {
        let from = (Bound::Included(start), Bound::Unbounded);
        let mut from = self.all.range::<str, _>(from);
        from.next().is_some_and(|secret| secret.starts_with(start))
    }
}

/// Attributes whose values are names rather than secrets, even inside a malformed tag that is masked completely.
const NAME_ATTRIBUTES: [&str; 4] = ["id", "id-ref", "name", "type"];

fn is_word_char(c: char) -> bool {
    c.is_alphanumeric() || matches!(c, '_' | '-' | '.')
}

/// Returns whether a match counts as the secret. A plain lowercase word does not count inside a longer word: `list` in
/// `pcmk_host_list`.
fn is_separate_match(text: &str, at: usize, secret: &str) -> bool {
    let is_plain = secret.chars().all(|c| c.is_ascii_lowercase() || c == '_');
    let is_letter = |c: char| c.is_alphanumeric() || c == '_';
    let before = text[..at].chars().next_back();
    let after = text[at + secret.len()..].chars().next();
    !is_plain || (!before.is_some_and(is_letter) && !after.is_some_and(is_letter))
}

/// Decodes an attribute value as an XML parser does, and escapes unprintable characters as messages do.
fn decode_and_escape(written: &str) -> Cow<'_, str> {
    let is_plain = |c: char| is_printable(c) && c != '&';
    if written.chars().all(is_plain) {
        return Cow::Borrowed(written);
    }

    let written = written.replace("\r\n", "\n");
    let mut read = String::with_capacity(written.len());
    let mut rest = &*written;
    while let Some(first) = rest.chars().next() {
        let (c, length) = tag::decode_first_char(rest).unwrap_or((first, first.len_utf8()));
        match c {
            // XML normalizes literal line breaks and tabs in attributes to spaces.
            '\n' | '\r' | '\t' if length == 1 => read.push(' '),
            c if is_printable(c) => read.push(c),
            c => read.extend(c.escape_unicode()),
        }
        rest = &rest[length..];
    }
    Cow::Owned(read)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[track_caller]
    fn assert_redacts(text: &str, message: &str, expected: &str) {
        let source = SourceFile::new("t", text);
        let mut shown = message.to_owned();
        Secrets::of([&source]).hide_in_message(&mut shown);
        assert_eq!(shown, expected);
    }

    fn password_pair(value: &str) -> String {
        format!("<nvpair id='p' name='passwd' value='{value}'/><primitive id='db'/>")
    }

    #[test]
    fn redacts_only_quoted_text() {
        assert_redacts(
            &password_pair("hunter2"),
            "`hunter2` and hunter2",
            "`****` and hunter2",
        );
        assert_redacts(
            &password_pair("ignored"),
            "ignored: `x` is ignored",
            "ignored: `x` is ignored",
        );
        assert_redacts("<nvpair name='a' value='b'/>", "`b`", "`b`");
    }

    #[test]
    fn redacts_secret_inside_longer_or_truncated_value() {
        assert_redacts(&password_pair("hunter2"), "`a:hunter2;b`", "`a:****;b`");
        assert_redacts(&password_pair("hunter2"), "`run -phunter2`", "`run -p****`");
        assert_redacts(
            &password_pair("a long secret"),
            "`x=a long s…`",
            "`x=****…`",
        );
        assert_redacts(&password_pair("a long secret"), "`a…`", "`****…`");
        assert_redacts(&password_pair("one two;three"), "`three`", "`****`");
    }

    #[test]
    fn keeps_words_that_are_visible_elsewhere() {
        assert_redacts(
            &password_pair("db"),
            "`db` has the password `db`",
            "`db` has the password `db`",
        );
        assert_redacts(&password_pair("1"), "`1.1.24`, `x1`", "`1.1.24`, `x1`");
        assert_redacts(
            &password_pair("list"),
            "use `pcmk_host_list`",
            "use `pcmk_host_list`",
        );
        let uri = "<nvpair name='uri' value='lxc+ssh://root:db@h/'/><primitive id='db'/>";
        assert_redacts(
            uri,
            "`db`, `lxc+ssh://root:db@h/`",
            "`db`, `lxc+ssh://root:****@h/`",
        );
    }

    #[test]
    fn redacts_encoded_and_decoded_forms() {
        assert_redacts(
            &password_pair("a&amp;b&quot;c"),
            "`a&b\"c`, `a&amp;b&quot;c`",
            "`****`, `****`",
        );
        assert_redacts(&password_pair("hun\nter"), "`hun ter`", "`****`");
        assert_redacts(&password_pair("hun&#10;ter"), "`hun\\u{a}ter`", "`****`");
        assert_redacts(
            &password_pair("hun`ter"),
            "`p` is `hun`ter`",
            "`p` is `****`",
        );
        assert_redacts(&password_pair("****"), "`****`", "`****`");
    }

    #[test]
    fn keeps_names_from_masked_malformed_tag() {
        let broken = "<nvpair id=\"p\" name=\"passwd\" value=hunter2/>";
        assert_redacts(broken, "`passwd` `hunter2`", "`passwd` `****`");
    }
}
