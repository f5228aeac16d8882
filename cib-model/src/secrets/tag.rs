//! A lenient tag parser that reads as much as it can of a malformed tag.

use std::ops::Range;

/// An XML tag, which may be malformed.
pub(super) struct Tag {
    /// The element's name.
    pub(super) name: Range<usize>,
    /// Whether the name is not a real element name: the `<` was inside a value, or the text after it was lost.
    pub(super) is_fragment: bool,
    /// The attributes, up to and including the first malformed one.
    pub(super) attributes: Vec<Attribute>,
    /// The offset after `>`, or the offset where parsing stopped.
    pub(super) end: usize,
    /// Whether the whole tag is well-formed.
    pub(super) is_well_formed: bool,
    /// The end of the chunk that contains the tag.
    limit: usize,
}

/// An attribute, `name="value"`, as byte ranges in the text.
pub(super) struct Attribute {
    pub(super) name: Range<usize>,
    /// The value without its quotes.
    pub(super) value: Range<usize>,
    /// Whether the value has its closing quote.
    pub(super) is_closed: bool,
    quote: char,
}

impl Tag {
    /// Parses the tag at the start of `chunk`, which must begin with `<`.
    pub(super) fn read(text: &str, chunk: Range<usize>) -> Self {
        let mut reader = TagReader {
            text: &text[..chunk.end],
            at: chunk.start + 1,
        };
        reader.skip(|c| c == '/' || c == '?');
        let name = reader.skip(|c| {
            c.is_alphanumeric() || !c.is_ascii() || matches!(c, '_' | '-' | '.' | ':' | '!')
        });
        let ends = matches!(reader.peek(), None | Some('/' | '>'));
        let ends = ends || reader.peek().is_some_and(char::is_whitespace);
        let mut tag = Self {
            is_fragment: name.is_empty() || !ends,
            name,
            attributes: Vec::new(),
            end: chunk.end,
            is_well_formed: false,
            limit: chunk.end,
        };
        tag.is_well_formed = reader.read_attributes(&mut tag.attributes) && !tag.is_fragment;
        tag.end = reader.at;
        tag
    }

    /// Returns the range of an attribute's value.
    pub(super) fn value(&self, text: &str, name: &str) -> Option<Range<usize>> {
        let mut attributes = self.attributes.iter();
        let named = attributes.find(|attribute| attribute.is_named(text, name))?;
        Some(named.value.clone())
    }

    /// Returns the ranges of all attribute values except ids and names. These are masked if the tag has a secret name.
    pub(super) fn values(&self, text: &str) -> impl Iterator<Item = Range<usize>> {
        let about = |attribute: &&Attribute| {
            let others = ["id", "id-ref", "name", "attribute"];
            !others.iter().any(|other| attribute.is_named(text, other))
        };
        let values = self.attributes.iter().filter(about);
        values.map(|attribute| attribute.value.clone())
    }

    /// Returns the furthest offset that a value in this malformed tag could extend to. `known` is the result for the
    /// previous malformed tag.
    pub(super) fn max_value_end(&self, text: &str, known: usize) -> usize {
        let open = self.attributes.last().filter(|last| !last.is_closed);
        let Some(open) = open else {
            // A comment cannot start inside a tag, so `<!--` may be part of this tag.
            let continues = self.limit >= known && text[self.limit..].starts_with("<!--");
            let rest = &text[self.limit..];
            let line = continues.then(|| rest.find('\n').unwrap_or(rest.len()));
            return known.max(self.limit + line.unwrap_or(0));
        };
        // Neither a `<` nor the next quote reliably ends the value, so extend it to the end of that quote's line.
        let rest = &text[self.limit..];
        let quote = self.limit + rest.find(open.quote).unwrap_or(rest.len());
        if quote < known {
            return known;
        }
        let line = text[quote..].find('\n');
        line.map_or(text.len(), |line| quote + line)
    }
}

impl Attribute {
    pub(super) fn is_named(&self, text: &str, name: &str) -> bool {
        let written = &text[self.name.clone()];
        let local = written.rsplit(':').next().unwrap_or(written);
        local.eq_ignore_ascii_case(name)
    }
}

struct TagReader<'t> {
    text: &'t str,
    at: usize,
}

impl TagReader<'_> {
    /// Advances while `wanted` is true, and returns the skipped range.
    fn skip(&mut self, wanted: impl Fn(char) -> bool) -> Range<usize> {
        let rest = &self.text[self.at..];
        let length = rest.find(|c| !wanted(c)).unwrap_or(rest.len());
        let start = self.at;
        self.at += length;
        start..self.at
    }

    fn peek(&self) -> Option<char> {
        self.text[self.at..].chars().next()
    }

    /// Reads the attributes and the closing `>`. Returns whether they are well-formed.
    fn read_attributes(&mut self, found: &mut Vec<Attribute>) -> bool {
        loop {
            let blanks = self.skip(char::is_whitespace);
            if matches!(self.peek(), Some('/' | '?' | '>')) {
                self.skip(|c| c == '/' || c == '?');
                let ends = self.peek() == Some('>');
                self.at += usize::from(ends);
                return ends;
            }
            if blanks.is_empty() {
                return false;
            }
            let Some(attribute) = self.read_attribute() else {
                return false;
            };

            let is_closed = attribute.is_closed;
            found.push(attribute);
            if !is_closed {
                return false;
            }
        }
    }

    fn read_attribute(&mut self) -> Option<Attribute> {
        let name = self.skip(|c| {
            !c.is_whitespace() && !c.is_control() && !matches!(c, '=' | '>' | '/' | '"' | '\'')
        });
        self.skip(char::is_whitespace);
        if name.is_empty() || self.peek() != Some('=') {
            return None;
        }

        self.at += 1;
        self.skip(char::is_whitespace);
        let quote = self.peek().filter(|c| matches!(c, '"' | '\''))?;
        self.at += 1;
        let length = self.text[self.at..].find(quote);
        let is_closed = length.is_some();
        let value = self.at..length.map_or(self.text.len(), |length| self.at + length);
        self.at = value.end;
        self.at += usize::from(is_closed);
        Some(Attribute {
            name,
            value,
            is_closed,
            quote,
        })
    }
}

/// Decodes the entities in an attribute value. Returns `None` if it has an entity that XML does not predefine.
pub(super) fn decode_entities(value: &str) -> Option<String> {
    let mut text = String::new();
    let mut rest = value;
    while !rest.is_empty() {
        let (c, length) = decode_first_char(rest)?;
        // Drop control characters, so that they cannot disguise a secret name.
        text.extend((!c.is_control()).then_some(c));
        rest = &rest[length..];
    }
    Some(text)
}

/// Decodes the first character of a value, which may be an entity. Returns it with its length in the source, in bytes.
pub(super) fn decode_first_char(value: &str) -> Option<(char, usize)> {
    let c = value.chars().next()?;
    if c != '&' {
        return Some((c, c.len_utf8()));
    }
    // A character reference is never longer than this, unless it is padded with zeros.
    let head = value.as_bytes().get(..64).map_or(value.len(), <[u8]>::len);
    let end = value.as_bytes()[..head].iter().position(|b| *b == b';')?;
    let name = &value[1..end];
    let c = match name {
        "amp" => '&',
        "lt" => '<',
        "gt" => '>',
        "quot" => '"',
        "apos" => '\'',
        _ => decode_char_reference(name.strip_prefix('#')?)?,
    };
    Some((c, end + 1))
}

fn decode_char_reference(digits: &str) -> Option<char> {
    let number = match digits.strip_prefix(['x', 'X']) {
        Some(digits) => u32::from_str_radix(digits, 16),
        None => digits.parse(),
    };
    char::from_u32(number.ok()?)
}
