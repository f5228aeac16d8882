//! Texts that quote a file, without its secrets.
//!
//! A message quotes values between backticks, cut after some characters, and everything around them is its own. So what
//! is between backticks is held against the secrets of the files, wherever in a value they are. A word that the files
//! also show elsewhere is no secret to anybody who reads them, and stays: with the password `db` every message about the
//! resource `db` would be useless.

use std::borrow::Cow;
use std::cell::OnceCell;
use std::collections::{BTreeSet, HashMap, HashSet};
use std::ops::Bound;

use super::{tag, uri};
use crate::text::{SourceFile, is_printable};

/// What stands for a secret.
const STARS: &str = "****";
/// What ends a value that was cut.
const CUT: char = '…';
/// A secret that is part of a longer value is told by so many bytes.
const SHORTEST_PART: usize = 4;

/// The secrets of some files, which are looked for only when there is a text to hide them in.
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
    known: OnceCell<Known>,
    /// The words that the files show.
    shown: OnceCell<HashSet<&'s str>>,
}

/// Secrets as messages may quote them.
#[derive(Debug, Default)]
struct Known {
    all: BTreeSet<String>,
    /// Those that are also looked for within a value, by how they begin.
    parts: HashMap<[u8; SHORTEST_PART], Vec<String>>,
    has_backtick: bool,
}

impl<'s> Secrets<'s> {
    /// Those of these files.
    pub fn of(sources: impl IntoIterator<Item = &'s SourceFile>) -> Self {
        Self {
            sources: sources.into_iter().collect(),
            known: OnceCell::new(),
            shown: OnceCell::new(),
        }
    }

    /// Whether the files have no secrets, so that there is nothing to hide.
    pub fn is_empty(&self) -> bool {
        self.known().all.is_empty()
    }

    /// Puts stars for the secrets that a message quotes between backticks.
    pub fn hide_in_message(&self, message: &mut String) {
        if message.contains('`') && !self.known().all.is_empty() {
            self.hide(message, false);
        }
    }

    /// Puts stars for the secrets in a value of a file.
    pub fn hide_in_value(&self, value: &mut String) {
        if !value.is_empty() && !self.known().all.is_empty() {
            self.hide(value, true);
        }
    }

    fn hide(&self, text: &mut String, all_is_quoted: bool) {
        // A backtick in a secret could end the quotation too early.
        let is_open = all_is_quoted || self.known().has_backtick;
        let is_cut = text.contains(CUT);
        let mut shown = String::new();
        let mut is_quoted = is_open;
        let (mut at, mut done) = (0, 0);
        let mut begins = is_open;
        while at < text.len() {
            let rest = &text[at..];
            let secret = if !is_quoted {
                None
            } else if begins {
                self.value_at(rest)
                    .or_else(|| self.part_at(text, at, is_cut))
            } else {
                self.part_at(text, at, is_cut)
            };
            begins = false;
            if let Some((before, length)) = secret {
                shown.push_str(&text[done..at + before]);
                shown.push_str(STARS);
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

    /// What is secret in the value that begins here, told by its place: all of it, or the password of a URI, however
    /// short. So many bytes before it, and so many of it.
    fn value_at(&self, rest: &str) -> Option<(usize, usize)> {
        let value = &rest[..rest.find('`').unwrap_or(rest.len())];
        let is_secret = |text: &str| match text.strip_suffix(CUT) {
            Some(start) => !start.is_empty() && self.known().begins_with(start),
            None => self.known().all.contains(text),
        };
        if is_secret(value) && !self.shows(value) {
            return Some((0, value.trim_end_matches(CUT).len()));
        }
        let password = uri::password(value, true).filter(|it| is_secret(&value[it.clone()]))?;
        Some((password.start, password.len()))
    }

    /// The secret that begins at this place within a value. `is_cut` says whether any value of the text was cut.
    fn part_at(&self, text: &str, at: usize, is_cut: bool) -> Option<(usize, usize)> {
        let rest = &text[at..];
        let start = rest.as_bytes().first_chunk()?;
        let known = self.known();
        let parts = known.parts.get(start).into_iter().flatten();
        let fits = parts.filter(|part| rest.starts_with(&***part) && stands_apart(text, at, part));
        let longest = fits.max_by_key(|part| part.len());
        if let Some(part) = longest.filter(|part| !self.shows(part)) {
            return Some((0, part.len()));
        }
        // The value may have been cut within the secret.
        if !is_cut {
            return None;
        }
        let (cut, _) = rest.split_once(CUT).filter(|(cut, _)| !cut.contains('`'))?;
        (!cut.is_empty() && known.begins_with(cut) && !self.shows(cut)).then_some((0, cut.len()))
    }

    fn known(&self) -> &Known {
        self.known.get_or_init(|| {
            let mut known = Known::default();
            for source in &self.sources {
                for range in source.secrets() {
                    known.add(&source.text()[range.clone()]);
                }
            }
            known
        })
    }

    /// Whether the files show this word where it is no secret.
    fn shows(&self, word: &str) -> bool {
        let shown = self.shown.get_or_init(|| {
            let texts = self.sources.iter().flat_map(|source| shown_texts(source));
            let words = texts.flat_map(|text| text.split(|c| !is_word(c)));
            words.filter(|word| !word.is_empty()).collect()
        });
        shown.contains(word)
    }
}

/// What is before, between and behind the secrets of a file.
fn shown_texts(source: &SourceFile) -> impl Iterator<Item = &str> {
    let mut start = 0;
    let end = source.text().len();
    let masked = source.masked().into_owned().into_iter();
    masked.chain(std::iter::once(end..end)).map(move |secret| {
        let shown = &source.text()[start..secret.start];
        start = secret.end;
        shown
    })
}

impl Known {
    /// A secret as it is written in a file.
    fn add(&mut self, written: &str) {
        let is_quote = |c: char| c.is_whitespace() || matches!(c, '"' | '\'');
        for whole in [written, written.trim_matches(is_quote)] {
            self.insert(as_shown(whole));
            self.insert(as_read(whole).into_owned());
        }
        // Lists are taken apart before they are quoted.
        let text = as_read(written);
        let mut name = "";
        for piece in text.split_inclusive(|c: char| !is_word(c)) {
            let word = piece.trim_end_matches(|c| !is_word(c));
            let is_name = piece.ends_with('=') || NAMING.contains(&name);
            if !word.is_empty() {
                name = if piece.ends_with('=') { word } else { "" };
            }
            if word.len() >= SHORTEST_PART && !is_name {
                self.insert(word.to_owned());
            }
        }
    }

    fn insert(&mut self, secret: String) {
        // Stars only say that there is a secret.
        if secret.trim_matches('*').is_empty() || self.all.contains(&secret) {
            return;
        }
        self.has_backtick |= secret.contains('`');
        if let Some(start) = secret.as_bytes().first_chunk() {
            self.parts.entry(*start).or_default().push(secret.clone());
        }
        self.all.insert(secret);
    }

    /// Whether a secret begins so.
    fn begins_with(&self, start: &str) -> bool {
        let from = (Bound::Included(start), Bound::Unbounded);
        let mut from = self.all.range::<str, _>(from);
        from.next().is_some_and(|secret| secret.starts_with(start))
    }
}

/// Attributes whose value is a name, also in what is hidden because it is malformed.
const NAMING: [&str; 4] = ["id", "id-ref", "name", "type"];

fn is_word(c: char) -> bool {
    c.is_alphanumeric() || matches!(c, '_' | '-' | '.')
}

/// Whether a secret is not just some letters of a longer word: `list` in `pcmk_host_list`.
fn stands_apart(text: &str, at: usize, secret: &str) -> bool {
    let is_plain = secret.chars().all(|c| c.is_ascii_lowercase() || c == '_');
    let is_letter = |c: char| c.is_alphanumeric() || c == '_';
    let before = text[..at].chars().next_back();
    let behind = text[at + secret.len()..].chars().next();
    !is_plain || !before.is_some_and(is_letter) && !behind.is_some_and(is_letter)
}

/// A value as XML reads it, with every character escaped that no message shows as it is.
fn as_read(written: &str) -> Cow<'_, str> {
    let is_plain = |c: char| is_printable(c) && c != '&';
    if written.chars().all(is_plain) {
        return Cow::Borrowed(written);
    }
    let written = written.replace("\r\n", "\n");
    let mut read = String::with_capacity(written.len());
    let mut rest = &*written;
    while let Some(first) = rest.chars().next() {
        let (c, length) = tag::first(rest).unwrap_or((first, first.len_utf8()));
        match c {
            // What is written as it is becomes a blank in an attribute.
            '\n' | '\r' | '\t' if length == 1 => read.push(' '),
            c if is_printable(c) => read.push(c),
            c => read.extend(c.escape_unicode()),
        }
        rest = &rest[length..];
    }
    Cow::Owned(read)
}

/// The same for a text that is quoted as it is written.
fn as_shown(written: &str) -> String {
    let mut shown = String::with_capacity(written.len());
    for c in written.chars() {
        if is_printable(c) {
            shown.push(c);
        } else {
            shown.extend(c.escape_unicode());
        }
    }
    shown
}

#[cfg(test)]
mod tests {
    use super::*;

    #[track_caller]
    fn says(text: &str, message: &str, expected: &str) {
        let source = SourceFile::new("t", text);
        let mut shown = message.to_owned();
        Secrets::of([&source]).hide_in_message(&mut shown);
        assert_eq!(shown, expected);
    }

    fn pair(value: &str) -> String {
        format!("<nvpair id='p' name='passwd' value='{value}'/><primitive id='db'/>")
    }

    #[test]
    fn only_what_is_quoted_is_hidden() {
        says(
            &pair("hunter2"),
            "`hunter2` and hunter2",
            "`****` and hunter2",
        );
        says(
            &pair("ignored"),
            "ignored: `x` is ignored",
            "ignored: `x` is ignored",
        );
        says("<nvpair name='a' value='b'/>", "`b`", "`b`");
    }

    #[test]
    fn a_secret_is_found_within_a_value_and_where_that_is_cut() {
        says(&pair("hunter2"), "`a:hunter2;b`", "`a:****;b`");
        says(&pair("hunter2"), "`run -phunter2`", "`run -p****`");
        says(&pair("a long secret"), "`x=a long s…`", "`x=****…`");
        says(&pair("a long secret"), "`a…`", "`****…`");
        says(&pair("one two;three"), "`three`", "`****`");
    }

    #[test]
    fn what_the_file_shows_elsewhere_stays() {
        says(
            &pair("db"),
            "`db` has the password `db`",
            "`db` has the password `db`",
        );
        says(&pair("1"), "`1.1.24`, `x1`", "`1.1.24`, `x1`");
        says(
            &pair("list"),
            "use `pcmk_host_list`",
            "use `pcmk_host_list`",
        );
        let uri = "<nvpair name='uri' value='lxc+ssh://root:db@h/'/><primitive id='db'/>";
        says(
            uri,
            "`db`, `lxc+ssh://root:db@h/`",
            "`db`, `lxc+ssh://root:****@h/`",
        );
    }

    #[test]
    fn a_secret_is_known_however_it_is_written() {
        says(
            &pair("a&amp;b&quot;c"),
            "`a&b\"c`, `a&amp;b&quot;c`",
            "`****`, `****`",
        );
        says(&pair("hun\nter"), "`hun ter`", "`****`");
        says(&pair("hun&#10;ter"), "`hun\\u{a}ter`", "`****`");
        says(&pair("hun`ter"), "`p` is `hun`ter`", "`p` is `****`");
        says(&pair("****"), "`****`", "`****`");
    }

    #[test]
    fn names_in_what_is_hidden_as_a_whole_are_no_secrets() {
        let broken = "<nvpair id=\"p\" name=\"passwd\" value=hunter2/>";
        says(broken, "`passwd` `hunter2`", "`passwd` `****`");
    }
}
