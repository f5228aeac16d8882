//! Finds and masks the secrets in a source file.
//!
//! A finding is shown with the lines around it, often in a build log or a ticket, so every excerpt is taken from
//! [`masked_text`]. Masking must also work for XML that is not well-formed, so it does not use a parser. It scans from
//! one `<` to the next, is exact for well-formed tags, and errs toward masking too much for malformed ones.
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
pub(crate) mod exit_reasons;
mod heuristics;
pub(crate) mod hidden;
mod host;
mod keywords;
mod lines;
mod logins;
mod messages;
mod misnamed;
mod misplaced;
mod prefilter;
mod resources;
#[cfg(feature = "readers")]
mod role;
mod separate_options;
mod settings;
#[cfg(feature = "readers")]
mod statements;
mod stray_words;
mod tag;
#[cfg(feature = "readers")]
mod translated;
mod uri;
#[cfg(feature = "readers")]
mod withheld;

use std::borrow::Cow;
use std::cell::OnceCell;
use std::ops::Range;

use cache::CheckCache;
use heuristics::{has_secret_as_value, has_secret_word, is_between_lines, looks_like_nvpair};
pub use hidden::is_line_withheld;
pub use messages::Secrets;
use prefilter::may_contain_secret;
use tag::{Attribute, Tag};

use crate::facts;
use crate::host::HostFileKind;
use crate::input::FileKind;
use crate::text::hash::HashSet;
use crate::text::sort::StableSort as _;
use crate::text::{SourceFile, Span};

/// Returns the byte range of a URI that is or may be a password. Mask it before showing any part of the URI.
///
/// If a typo may have removed the `@`, anything that could be a password is treated as one.
///
/// ```
/// use cib_model::secrets::password_in_uri;
///
/// let uri = "lxc+ssh//root:hunter/2?@host/";
/// assert_eq!(password_in_uri(uri).map(|range| &uri[range]), Some("hunter/2?"));
/// ```
pub fn password_in_uri(uri: &str) -> Option<Range<usize>> {
    password_in_text(uri, true)
}

/// Returns the range of a password in a URI or in `passwd=...`. If `closed` is false, the value may be truncated.
fn password_in_text(value: &str, closed: bool) -> Option<Range<usize>> {
    extend_to_secret(
        value,
        uri::password(value, closed),
        keywords::assigned_value_start(value),
    )
}

/// Returns the range of a password in an attribute value, which can be a URI, an assignment or a command line.
fn password_in_value(value: &str, closed: bool) -> Option<Range<usize>> {
    extend_to_secret(
        value,
        password_in_text(value, closed),
        keywords::secret_argument_start(value),
    )
}

/// Returns whether a parameter is a secret by its name, or has a password in a URI or command in its value.
///
/// ```
/// use cib_model::secrets::has_secret;
///
/// assert!(has_secret("passwd", "hunter2"));
/// assert!(has_secret("session_url", "https://root:hunter2@host/"));
/// assert!(!has_secret("ip", "192.0.2.1"));
/// ```
pub fn has_secret(name: &str, value: &str) -> bool {
    facts::is_secret(name)
        || facts::password_in_script(name, value).is_some()
        || password_in_value(value, true).is_some()
}

/// Extends a password range by a second secret, which runs from `start` to the end of the value.
fn extend_to_secret(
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

/// Returns the text of `source` with each byte of a secret replaced by `*`, so that every [`Span`]
/// stays valid.
///
/// Secrets are the values of parameters with a secret name ([`facts::is_secret`]), also if it is misspelt or only ends
/// their id, and passwords in URIs. Placeholders
/// for secrets (`****`, `lrm://`) are kept. In XML that is not well-formed, anything that might be a secret is masked.
/// In a script or guide with crm or pcs commands, all text that was not read as configuration is masked too.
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
        // Keep line breaks, so that line numbers do not change.
        let star = |c: char| if matches!(c, '\n' | '\r') { c } else { '*' };
        for c in text[secret.clone()].chars() {
            masked.extend(std::iter::repeat_n(star(c), c.len_utf8()));
        }
        shown = secret.end;
    }

    masked.push_str(&text[shown..]);
    Cow::Owned(masked)
}

/// Returns the value of an XML attribute with each secret in it replaced by `****`, and without control characters.
pub(crate) fn masked_value(source: &SourceFile, span: Span) -> String {
    let text = source.text();
    let range = span.range();
    let secrets = source.secrets();
    let first = secrets.partition_point(|it| it.end <= range.start);
    let mut masked = String::new();
    let mut shown = range.start;
    for secret in secrets[first..]
        .iter()
        .take_while(|it| it.start < range.end)
    {
        masked.push_str(text.get(shown..secret.start).unwrap_or_default());
        masked.push_str("****");
        shown = secret.end;
    }
    masked.push_str(text.get(shown..range.end).unwrap_or_default());
    tag::decode_entities(&masked).unwrap_or(masked)
}

/// Returns the byte ranges of all secrets in a file, using the rules for its file type.
fn secrets_in_file(source: &SourceFile) -> Vec<Range<usize>> {
    let text = source.text();
    let content = source.content();
    if !content.starts_with('<') && FileKind::of_settings(content).is_some() {
        // Other files can follow the settings, as in data collected for a support case.
        let others = secrets_in_any_text(&settings::blank_harmless_lines(text));
        return merge_ranges([settings::secrets(text), others].concat());
    }
    if let Some(kind) = HostFileKind::of(source) {
        return merge_ranges([host::secrets(kind, text), secrets_in_any_text(text)].concat());
    }
    match FileKind::of(source) {
        Some(FileKind::Domain) => merge_ranges([xml_secrets(text), domain::secrets(text)].concat()),
        _ => secrets_in_any_text(text),
    }
}

/// Returns the byte ranges of all secrets in a text of unknown format.
fn secrets_in_any_text(text: &str) -> Vec<Range<usize>> {
    lines::secrets(text).unwrap_or_else(|| {
        merge_ranges([xml_secrets(text), domain::embedded_secrets(text)].concat())
    })
}

/// Returns the byte ranges of all secrets in XML. They are sorted, disjoint, and on character boundaries.
fn xml_secrets(text: &str) -> Vec<Range<usize>> {
    let mut search = Search::new(text);
    let suspicious = search.suspicious_chunks();
    search.secret_ids = search.referenced_ids(&suspicious);
    let wanted = if search.secret_ids.is_empty() {
        suspicious
    } else {
        chunks(text).collect()
    };
    for chunk in wanted {
        search.scan_chunk(chunk);
    }
    search.found.extend(misplaced::passwords(text));
    search.found.extend(resources::secrets(text));
    let found = merge_ranges(search.found);
    let repeated = exit_reasons::repeated_secrets(text, &found);
    merge_ranges([found, repeated].concat())
}

/// Splits a text into chunks that each run from one `<` to the next. Text before the first `<` is a chunk too.
fn chunks(text: &str) -> impl Iterator<Item = Range<usize>> {
    let mut start = 0;
    std::iter::from_fn(move || {
        let chunk = (start < text.len()).then(|| chunk_at(text, start))?;
        start = chunk.end;
        Some(chunk)
    })
}

fn chunk_at(text: &str, start: usize) -> Range<usize> {
    let skip = usize::from(text[start..].starts_with('<'));
    let next = text[start + skip..].find('<');
    start..next.map_or(text.len(), |at| start + skip + at)
}

fn merge_ranges(mut ranges: Vec<Range<usize>>) -> Vec<Range<usize>> {
    ranges.retain(|range| !range.is_empty());
    ranges.stable_sort_by_key(|range| (range.start, range.end));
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
    /// The offset up to which the text may still belong to a value in an earlier malformed tag.
    malformed_end: usize,
    /// The end of the last well-formed tag with a secret.
    secret_tag_end: Option<usize>,
    /// The ids of the nvpairs that an nvpair with a secret name refers to.
    secret_ids: HashSet<String>,
    /// The last words of resource and node names that sound like secrets.
    name_endings: OnceCell<HashSet<&'t str>>,
    cache: CheckCache<'t>,
}

impl<'t> Search<'t> {
    fn new(text: &'t str) -> Self {
        Self {
            text,
            found: Vec::new(),
            malformed_end: 0,
            secret_tag_end: None,
            secret_ids: HashSet::default(),
            name_endings: OnceCell::new(),
            cache: CheckCache::default(),
        }
    }

    /// Returns the chunks that may contain a secret or the name of one. Most texts have only a few.
    fn suspicious_chunks(&self) -> Vec<Range<usize>> {
        let mut suspicious = Vec::new();
        let mut start = 0;
        while start < self.text.len() {
            let next = prefilter::skip_harmless_tag(self.text, start, &self.cache);
            start = next.unwrap_or_else(|| {
                let chunk = chunk_at(self.text, start);
                suspicious.push(chunk.clone());
                chunk.end
            });
        }
        suspicious
    }

    /// Returns the ids that nvpairs with a secret name refer to, as in `<nvpair id-ref="a" name="passwd"/>`.
    fn referenced_ids(&self, chunks: &[Range<usize>]) -> HashSet<String> {
        let text = self.text;
        let tags = chunks
            .iter()
            .filter(|chunk| text[chunk.start..].starts_with('<'))
            .map(|chunk| Tag::read(text, chunk.clone()));
        let secret = tags.filter(|tag| NameCheck::new(text, tag, &self.cache).secret);
        let ids = secret
            .flat_map(|tag| tag.attributes)
            .filter(|attribute| attribute.is_named(text, "id-ref"));
        ids.filter_map(|id| tag::decode_entities(&text[id.value]))
            .collect()
    }

    /// Finds the secrets in one chunk, which runs from a `<` to the next.
    fn scan_chunk(&mut self, chunk: Range<usize>) {
        let words = &self.text[chunk.clone()];
        uri::passwords_in_words(words, chunk.start, &mut self.found);
        let Some(after) = words.strip_prefix('<') else {
            return self.scan_text(chunk);
        };
        if after.starts_with("!--") {
            return self.scan_text(chunk.start + 4..chunk.end);
        }

        let tag = Tag::read(self.text, chunk.clone());
        for value in &tag.attributes {
            self.scan_value(value);
        }

        if tag.is_well_formed {
            self.scan_well_formed_tag(&tag, chunk.end);
        } else if let Some(start) = self.malformed_secret_start(&tag, words) {
            self.malformed_end = tag.max_value_end(self.text, self.malformed_end);
            self.found.push(start..self.malformed_end.max(chunk.end));
        }
    }

    /// Returns the offset from which a malformed tag may contain a secret.
    fn malformed_secret_start(&self, tag: &Tag, words: &str) -> Option<usize> {
        // A secret that contains `"/><` ends its own tag, and starts this one.
        if self
            .secret_tag_end
            .is_some_and(|end| end + 1 == tag.name.start)
        {
            return Some(tag.name.start);
        }

        let is_secret = words.starts_with("<!ENTITY")
            || NameCheck::new(self.text, tag, &self.cache).may_be_secret(words)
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

    fn scan_well_formed_tag(&mut self, tag: &Tag, end: usize) {
        let names = NameCheck::new(self.text, tag, &self.cache);
        let element = &self.text[tag.name.clone()];
        let is_secret = names.secret
            || self.cache.is_secret(element)
            || self.is_referenced_as_secret(tag)
            || self.has_id_of_secret(tag);
        if is_secret || names.may_be_secret(&self.text[tag.name.start..tag.end]) {
            let values = tag.values(self.text);
            self.found
                .extend(values.map(|value| range_to_mask(self.text, value)));
        }
        let has_secret = self
            .found
            .last()
            .is_some_and(|found| (tag.name.start..tag.end).contains(&found.start));
        if has_secret {
            self.secret_tag_end = Some(tag.end);
        }
        if names.secret && tag.value(self.text, "value").is_some() {
            self.found.extend(stray_words::after(self.text, end));
        }
        let rest = tag.end..end;
        // Only whitespace should follow a tag with a secret. Other text suggests that a quote in the secret ended the
        // tag early.
        let after = &self.text[rest.clone()];
        // In quoted mail, the `>` prefix of the next line can end a multi-line tag early.
        let continues =
            || after.contains('=') && has_secret_word(&self.text[tag.name.start..tag.end]);
        if !is_between_lines(after)
            && (is_secret
                || (has_secret
                    && after
                        .lines()
                        .next()
                        .is_some_and(|line| line.contains(['"', '\''])))
                || continues())
        {
            self.found.push(rest);
        } else {
            self.scan_text(rest);
        }
    }

    /// Returns whether an nvpair was probably copied without changing its name: `id="bmc-passwd" name="login"`.
    fn has_id_of_secret(&self, tag: &Tag) -> bool {
        let attribute = |name| {
            tag.value(self.text, name)
                .map_or("", |range| &self.text[range])
        };
        let Some(word) = self.cache.secret_in_id(attribute("id")) else {
            return false;
        };

        // A name that has the word, such as `passwd_method`, decides by itself. A path only locates a secret.
        &self.text[tag.name.clone()] == "nvpair"
            && !attribute("name")
                .to_ascii_lowercase()
                .contains(&word.to_ascii_lowercase())
            && !attribute("value").starts_with(['/', '~'])
            && !self.ends_name_of_object(word)
    }

    /// Returns whether a word ends the name of a resource or node, as `tokenserver` does in the id `ip-tokenserver`.
    fn ends_name_of_object(&self, word: &str) -> bool {
        let text = self.text;
        let words = self.name_endings.get_or_init(|| {
            let names = chunks(text).filter_map(|chunk| {
                let element = text[chunk.clone()].split_whitespace().next()?;
                let attribute = match element {
                    "<primitive" | "<group" | "<clone" => "id",
                    "<node" => "uname",
                    _ => return None,
                };
                Some(&text[Tag::read(text, chunk).value(text, attribute)?])
            });
            names
                .filter_map(|name| self.cache.secret_in_id(name))
                .collect()
        });
        words.contains(word)
    }

    /// Returns whether an nvpair with a secret name refers to this tag through `id-ref`.
    fn is_referenced_as_secret(&self, tag: &Tag) -> bool {
        let mut ids = tag
            .attributes
            .iter()
            .filter(|it| it.is_named(self.text, "id"));
        !self.secret_ids.is_empty()
            && ids.any(|id| {
                let id = tag::decode_entities(&self.text[id.value.clone()]);
                id.is_some_and(|id| self.secret_ids.contains(&id))
            })
    }

    /// Finds the secrets in one attribute value, regardless of its element.
    fn scan_value(&mut self, attribute: &Attribute) {
        let range = attribute.value.clone();
        let value = &self.text[range.clone()];
        if self.cache.is_secret(&self.text[attribute.name.clone()]) {
            self.found.push(range_to_mask(self.text, range.clone()));
        }
        if attribute.is_closed && !may_contain_secret(value) {
            return;
        }
        let password = password_in_value(value, attribute.is_closed);
        self.found
            .extend(password.map(|found| range.start + found.start..range.start + found.end));
    }

    /// Finds the secrets outside of tags: in comments, text content, and tags that have lost their `<`.
    fn scan_text(&mut self, chunk: Range<usize>) {
        let words = &self.text[chunk.clone()];
        if words.trim().is_empty() {
            return;
        }

        let has_value = words.contains('=');
        if (looks_like_nvpair(words) && (has_value || has_secret_word(words)))
            || (has_value && has_secret_as_value(words))
        {
            self.found.push(chunk);
            return;
        }

        lines::push_assigned_secrets(words, chunk.start, &mut self.found);
        let mut start = chunk.start;
        for line in words.split_inclusive('\n') {
            let content = line.trim_end().trim_end_matches("-->").trim_end();
            let secret = keywords::secret_argument_start(content)
                .map(|secret| start + secret..start + content.len());
            self.found.extend(secret);
            start += line.len();
        }
    }
}

/// Classifies the `name` attribute of a tag, which decides whether its value is a secret.
struct NameCheck {
    /// Whether the name marks the value as a secret.
    secret: bool,
    /// Whether the tag has a name that could be read reliably.
    known: bool,
    /// Whether the tag is only a fragment, so that the name may be in the preceding text.
    is_fragment: bool,
}

impl NameCheck {
    fn new<'t>(text: &'t str, tag: &Tag, cache: &CheckCache<'t>) -> Self {
        // The last attribute of a malformed tag may be truncated, so do not rely on it.
        let certain =
            tag.attributes.len() - usize::from(!tag.is_well_formed && !tag.attributes.is_empty());
        let mut certain = tag.attributes[..certain].iter();
        // In a rule expression, `attribute` names the value just as `name` does in an nvpair. An ACL permission has
        // `attribute` but no value.
        let has_value = tag.attributes.iter().any(|it| it.is_named(text, "value"));
        let is_name = |attribute: &&Attribute| {
            attribute.is_named(text, "name") || (has_value && attribute.is_named(text, "attribute"))
        };
        let mut names = tag.attributes.iter().filter(is_name);
        Self {
            is_fragment: tag.is_fragment,
            known: !tag.is_fragment && certain.any(|it| it.is_named(text, "name")),
            secret: names.any(|name| cache.is_encoded_secret_name(&text[name.value.clone()])),
        }
    }

    /// Returns whether the value is a secret, or may be one because its name is unknown.
    fn may_be_secret(&self, tag: &str) -> bool {
        self.secret || (!self.known && (self.is_fragment || looks_like_nvpair(tag)))
    }
}

/// Returns the range to mask for a secret value. It is empty for the placeholder `lrm://`.
fn range_to_mask(text: &str, value: Range<usize>) -> Range<usize> {
    if text[value.clone()].starts_with("lrm://") {
        value.start..value.start
    } else {
        value
    }
}

#[cfg(test)]
mod tests;
