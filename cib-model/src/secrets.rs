//! Finds and masks the secrets in a source file.
//!
//! A finding is shown with the lines around it, often in a build log or a ticket, so every excerpt is cut from [`masked_text`].
//! Masking must also work for text that is not well-formed. It therefore does not parse: it scans from `<` to `<`, is exact where
//! the tag is well-formed, and masks too much where it is not.
//!
//! ```
//! use cib_model::SourceFile;
//! use cib_model::secrets::masked_text;
//!
//! let source = SourceFile::new("cib.xml", r#"<nvpair name="password" value="hunter2"/>"#);
//! assert_eq!(masked_text(&source), r#"<nvpair name="password" value="*******"/>"#);
//! ```

mod cache;
mod domain;
mod hidden;
mod keywords;
mod lines;
mod messages;
mod prefilter;
mod settings;
mod statements;
mod tag;
mod translated;
mod uri;
mod withheld;
mod words;

use std::borrow::Cow;
use std::collections::HashSet;
use std::ops::Range;

use cache::Asked;
pub use hidden::is_line_withheld;
pub use messages::Secrets;
use prefilter::may_contain_secret;
use tag::{Quoted, Tag};
use words::{has_secret_as_value, has_secret_word, is_between_lines, is_pair};

use crate::facts;
use crate::input::FileKind;
use crate::text::SourceFile;

/// The bytes of a URI that are, or may be, a password: whoever shows the URI, or a part of it, hides them.
///
/// Where the URI is mistyped so that a password may have lost its `@`, what could be one is taken for one.
///
/// ```
/// use cib_model::secrets::password_in_uri;
///
/// let uri = "lxc+ssh//root:hunter/2?@host/";
/// assert_eq!(password_in_uri(uri).map(|range| &uri[range]), Some("hunter/2?"));
/// ```
pub fn password_in_uri(uri: &str) -> Option<Range<usize>> {
    password_in(uri, true)
}

/// The same for any text. What is not `closed` may have lost its end.
fn password_in(value: &str, closed: bool) -> Option<Range<usize>> {
    earlier(
        value,
        uri::password(value, closed),
        keywords::assigned(value),
    )
}

/// The same for a value in a file, which may be a command, too.
fn password_in_value(value: &str, closed: bool) -> Option<Range<usize>> {
    earlier(value, password_in(value, closed), keywords::told(value))
}

/// Whether the value of a parameter is a secret, or has one in it: by its name, or as the password of a URI or a command.
///
/// ```
/// use cib_model::secrets::has_secret;
///
/// assert!(has_secret("passwd", "hunter2"));
/// assert!(has_secret("session_url", "https://root:hunter2@host/"));
/// assert!(!has_secret("ip", "192.0.2.1"));
/// ```
pub fn has_secret(name: &str, value: &str) -> bool {
    facts::is_secret(name) || password_in_value(value, true).is_some()
}

/// What begins at `start` goes on to the end.
fn earlier(
    value: &str,
    password: Option<Range<usize>>,
    start: Option<usize>,
) -> Option<Range<usize>> {
    let Some(start) = start else {
        return password;
    };
    let start = password.map_or(start, |password| password.start.min(start));
    Some(start..value.len())
}

/// The text of `source` with `*` for every byte of a secret, so that every [`Span`](crate::text::Span) stays right.
///
/// Secrets are the values of parameters whose name says so ([`facts::is_secret`]), and passwords in URIs. What says
/// only that there is a secret (`****`, `lrm://`) stays. Of a text that is not well-formed, what might be a secret
/// counts as one. In a script or guide with commands of crm or pcs, all text that was not read as configuration is masked, too.
///
/// ```
/// use cib_model::SourceFile;
/// use cib_model::secrets::masked_text;
///
/// let source = SourceFile::new("t", r#"<nvpair id="p" value="hunter2" name="passwd"/>"#);
/// assert_eq!(masked_text(&source), r#"<nvpair id="p" value="*******" name="passwd"/>"#);
/// ```
pub fn masked_text(source: &SourceFile) -> Cow<'_, str> {
    let text = source.text();
    let secrets = source.masked();
    if secrets.is_empty() {
        return Cow::Borrowed(text);
    }
    let mut masked = String::with_capacity(text.len());
    let mut shown = 0;
    for secret in secrets.iter() {
        masked.push_str(&text[shown..secret.start]);
        // Line ends stay, so that lines keep their numbers.
        let star = |c: char| if matches!(c, '\n' | '\r') { c } else { '*' };
        for c in text[secret.clone()].chars() {
            masked.extend(std::iter::repeat_n(star(c), c.len_utf8()));
        }
        shown = secret.end;
    }
    masked.push_str(&text[shown..]);
    Cow::Owned(masked)
}

/// Whether a secret is at `place`, or right behind it.
pub(crate) fn is_secret_at(source: &SourceFile, place: &Range<usize>) -> bool {
    let mut secrets = source.secrets().iter();
    secrets.any(|secret| secret.start <= place.end && place.start < secret.end)
}

/// The bytes of all secrets of a file of its kind.
fn secrets_of(source: &SourceFile) -> Vec<Range<usize>> {
    let text = source.text();
    let content = source.content();
    if !content.starts_with('<') && FileKind::of_settings(content).is_some() {
        // Other texts may follow the settings, as in what is collected for a support case.
        let others = secrets_of_any(&settings::without_ordinary_lines(text));
        return joined([settings::secrets(text), others].concat());
    }
    match FileKind::of(source) {
        Some(FileKind::Domain) => joined([secrets(text), domain::secrets(text)].concat()),
        _ => secrets_of_any(text),
    }
}

/// The bytes of all secrets of a text that may hold anything.
fn secrets_of_any(text: &str) -> Vec<Range<usize>> {
    lines::secrets(text)
        .unwrap_or_else(|| joined([secrets(text), domain::secrets_within(text)].concat()))
}

/// The bytes of all secrets of any XML: in order, apart from each other, and between characters.
fn secrets(text: &str) -> Vec<Range<usize>> {
    let mut search = Search::new(text);
    let doubtful = search.doubtful();
    search.referred = search.referred(&doubtful);
    let wanted = if search.referred.is_empty() {
        doubtful
    } else {
        pieces(text).collect()
    };
    for piece in wanted {
        search.piece(piece);
    }
    joined(search.found)
}

/// From each `<` up to the next one, and what stands before the first.
fn pieces(text: &str) -> impl Iterator<Item = Range<usize>> {
    let mut start = 0;
    std::iter::from_fn(move || {
        let piece = (start < text.len()).then(|| piece_at(text, start))?;
        start = piece.end;
        Some(piece)
    })
}

fn piece_at(text: &str, start: usize) -> Range<usize> {
    let skip = usize::from(text[start..].starts_with('<'));
    let next = text[start + skip..].find('<');
    start..next.map_or(text.len(), |at| start + skip + at)
}

fn joined(mut ranges: Vec<Range<usize>>) -> Vec<Range<usize>> {
    ranges.retain(|range| !range.is_empty());
    ranges.sort_by_key(|range| (range.start, range.end));
    ranges.dedup_by(|next, last| {
        let touches = next.start <= last.end;
        if touches {
            last.end = last.end.max(next.end);
        }
        touches
    });
    ranges
}

struct Search<'t> {
    text: &'t str,
    found: Vec<Range<usize>>,
    /// The end of the last line that holds, behind a malformed tag, what may belong to a value in it.
    doubt: usize,
    /// The ids of pairs that are secrets under another name.
    referred: HashSet<String>,
    asked: Asked<'t>,
}

impl<'t> Search<'t> {
    fn new(text: &'t str) -> Self {
        Self {
            text,
            found: Vec::new(),
            doubt: 0,
            referred: HashSet::new(),
            asked: Asked::default(),
        }
    }

    /// The pieces in which there may be secrets, or names of secrets: in most texts a few.
    fn doubtful(&self) -> Vec<Range<usize>> {
        let mut doubtful = Vec::new();
        let mut start = 0;
        while start < self.text.len() {
            let next = prefilter::behind_harmless_tag(self.text, start, &self.asked);
            start = next.unwrap_or_else(|| {
                let piece = piece_at(self.text, start);
                doubtful.push(piece.clone());
                piece.end
            });
        }
        doubtful
    }

    /// The ids of pairs whose value another pair takes for a secret: `<nvpair id-ref="a" name="passwd"/>`.
    fn referred(&self, pieces: &[Range<usize>]) -> HashSet<String> {
        let text = self.text;
        let tags = pieces
            .iter()
            .filter(|piece| text[piece.start..].starts_with('<'));
        let tags = tags.map(|piece| Tag::read(text, piece.clone()));
        let secret = tags.filter(|tag| Names::of(text, tag, &self.asked).secret);
        let ids = secret.flat_map(|tag| tag.attributes);
        let ids = ids.filter(|attribute| attribute.is_named(text, "id-ref"));
        ids.filter_map(|id| tag::decoded(&text[id.value])).collect()
    }

    /// A `<` and what follows up to the next one.
    fn piece(&mut self, piece: Range<usize>) {
        let words = &self.text[piece.clone()];
        uri::passwords_in_words(words, piece.start, &mut self.found);
        let Some(behind) = words.strip_prefix('<') else {
            return self.words(piece);
        };
        if behind.starts_with("!--") {
            return self.words(piece.start + 4..piece.end);
        }
        let tag = Tag::read(self.text, piece.clone());
        for value in &tag.attributes {
            self.value(value);
        }
        if tag.is_whole {
            self.whole_tag(&tag, piece.end);
        } else if let Some(start) = self.doubt_in(&tag, words) {
            self.doubt = tag.end_of_doubt(self.text, self.doubt);
            self.found.push(start..self.doubt.max(piece.end));
        }
    }

    /// From where on something in a malformed tag may be a secret.
    fn doubt_in(&self, tag: &Tag, words: &str) -> Option<usize> {
        let is_secret = words.starts_with("<!ENTITY")
            || Names::of(self.text, tag, &self.asked).may_be_secret(words)
            || has_secret_word(words);
        if is_secret {
            return Some(tag.name.end);
        }
        tag.attributes.iter().find_map(|attribute| {
            let value = attribute.value.clone();
            let password = password_in_value(&self.text[value.clone()], false)?;
            Some(value.start + password.start)
        })
    }

    fn whole_tag(&mut self, tag: &Tag, end: usize) {
        let names = Names::of(self.text, tag, &self.asked);
        let element = &self.text[tag.name.clone()];
        let is_secret = names.secret || self.asked.is_secret(element) || self.is_referred(tag);
        if is_secret || names.may_be_secret(&self.text[tag.name.start..tag.end]) {
            let values = tag.values(self.text);
            self.found
                .extend(values.map(|value| hidden(self.text, value)));
        }
        let rest = tag.end..end;
        // Behind a secret there is nothing but blanks, unless its own quotes have ended it too early.
        let behind = &self.text[rest.clone()];
        // The `>` of quoted mail ends a tag that goes on in the next line.
        let goes_on =
            || behind.contains('=') && has_secret_word(&self.text[tag.name.start..tag.end]);
        if !is_between_lines(behind) && (is_secret || goes_on()) {
            self.found.push(rest);
        } else {
            self.words(rest);
        }
    }

    /// Whether another pair takes the value of this one for a secret.
    fn is_referred(&self, tag: &Tag) -> bool {
        let mut ids = tag
            .attributes
            .iter()
            .filter(|it| it.is_named(self.text, "id"));
        !self.referred.is_empty()
            && ids.any(|id| {
                let id = tag::decoded(&self.text[id.value.clone()]);
                id.is_some_and(|id| self.referred.contains(&id))
            })
    }

    /// One value, whatever the element.
    fn value(&mut self, attribute: &Quoted) {
        let range = attribute.value.clone();
        let value = &self.text[range.clone()];
        if self.asked.is_secret(&self.text[attribute.name.clone()]) {
            self.found.push(hidden(self.text, range.clone()));
        }
        if attribute.is_closed && !may_contain_secret(value) {
            return;
        }
        let password = password_in_value(value, attribute.is_closed);
        self.found
            .extend(password.map(|found| range.start + found.start..range.start + found.end));
    }

    /// What is no tag: comments, text, and tags that have lost their `<`.
    fn words(&mut self, piece: Range<usize>) {
        let words = &self.text[piece.clone()];
        if words.trim().is_empty() {
            return;
        }
        let has_value = words.contains('=');
        if is_pair(words) && (has_value || has_secret_word(words))
            || has_value && has_secret_as_value(words)
        {
            self.found.push(piece);
            return;
        }
        lines::assigned(words, piece.start, &mut self.found);
        let mut start = piece.start;
        for line in words.split_inclusive('\n') {
            let said = line.trim_end().trim_end_matches("-->").trim_end();
            let secret = keywords::told(said).map(|secret| start + secret..start + said.len());
            self.found.extend(secret);
            start += line.len();
        }
    }
}

/// What the attributes of a tag say about its value.
struct Names {
    /// A name that says that the value is secret.
    secret: bool,
    /// A name that can be read.
    known: bool,
    /// The name may have been in what stands before.
    is_torn: bool,
}

impl Names {
    fn of<'t>(text: &'t str, tag: &Tag, asked: &Asked<'t>) -> Self {
        // The last thing before something malformed may be only the beginning of what was meant.
        let certain =
            tag.attributes.len() - usize::from(!tag.is_whole && !tag.attributes.is_empty());
        let mut certain = tag.attributes[..certain].iter();
        // What an expression compares with `attribute` is as secret as what a pair gives to `name`; a permission for
        // `attribute` has no value.
        let has_value = tag.attributes.iter().any(|it| it.is_named(text, "value"));
        let is_name =
            |it: &&Quoted| it.is_named(text, "name") || has_value && it.is_named(text, "attribute");
        let mut names = tag.attributes.iter().filter(is_name);
        Self {
            is_torn: tag.is_torn,
            known: !tag.is_torn && certain.any(|it| it.is_named(text, "name")),
            secret: names.any(|name| asked.is_written_secret(&text[name.value.clone()])),
        }
    }

    /// Whether the value is secret, or nothing says whose it is.
    fn may_be_secret(&self, tag: &str) -> bool {
        self.secret || !self.known && (self.is_torn || is_pair(tag))
    }
}

/// A secret, unless it only says that there is one.
fn hidden(text: &str, value: Range<usize>) -> Range<usize> {
    if text[value.clone()].starts_with("lrm://") {
        value.start..value.start
    } else {
        value
    }
}

#[cfg(test)]
mod tests;
