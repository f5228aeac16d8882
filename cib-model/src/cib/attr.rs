//! XML attribute values with their type and span.

use std::borrow::Cow;
use std::fmt;
use std::marker::PhantomData;
use std::ops::Range;

use crate::text::{SourceFile, Span};
use crate::value::placeholder::{HIDDEN, hidden_text};
use crate::value::{InvalidValue, Scalar, Text};
use crate::xml::RawAttr;

/// The usual number of bytes between an attribute's name and its value: `="`.
const NAME_VALUE_GAP: u32 = 2;

/// An attribute value: its text, the type that Pacemaker parses it as, and its span.
///
/// Equality compares only the text and ignores the span, so a parsed value can equal one built in code.
///
/// ```
/// use cib_model::cib::Attr;
/// use cib_model::value::Score;
///
/// let score: Attr<'_, Score> = Attr::new("-INFINITY");
/// assert_eq!(score.as_str(), "-INFINITY");
/// assert!(score.get()?.is_ban());
/// # Ok::<(), cib_model::value::InvalidValue>(())
/// ```
pub struct Attr<'a, T = Text> {
    // Kept to two machine words: a large configuration has hundreds of thousands of attributes, and as many `None`s.
    content: Content<'a>,
    scalar: PhantomData<fn() -> T>,
}

#[derive(Clone)]
enum Content<'a> {
    /// The compact form: an unescaped value in the source, directly after `name="`.
    Plain {
        source: &'a SourceFile,
        start: u32,
        length: u16,
        name_length: u8,
    },
    /// The boxed form for all other values, with explicit spans.
    Other(Box<Other<'a>>),
}

#[derive(Clone)]
struct Other<'a> {
    value: Cow<'a, str>,
    name_span: Span,
    value_span: Span,
}

impl<'a, T> Attr<'a, T> {
    /// Creates a value that has no span in any source file.
    pub fn new(value: impl Into<Cow<'a, str>>) -> Self {
        Self::with_spans(value.into(), Span::NONE, Span::NONE)
    }

    /// Converts a parsed XML attribute of `source`.
    pub(crate) fn from_raw(raw: RawAttr<'a>, source: &'a SourceFile) -> Self {
        match Self::try_plain(&raw, source) {
            Some(content) => Self {
                content,
                scalar: PhantomData,
            },
            None => Self::with_spans(raw.value, raw.name_span, raw.value_span),
        }
    }

    /// Creates a value with the given spans.
    pub(crate) fn with_spans(value: Cow<'a, str>, name_span: Span, value_span: Span) -> Self {
        Self {
            content: Content::Other(Box::new(Other {
                value,
                name_span,
                value_span,
            })),
            scalar: PhantomData,
        }
    }

    /// Returns the compact form, or `None` if the attribute has escapes, has spaces around `=` or is too long.
    fn try_plain(raw: &RawAttr<'a>, source: &'a SourceFile) -> Option<Content<'a>> {
        let start = raw.value_span.start();
        let is_usual = start.checked_sub(raw.name_span.end()) == Some(NAME_VALUE_GAP);
        (is_usual && matches!(raw.value, Cow::Borrowed(_))).then_some(Content::Plain {
            source,
            start,
            length: raw.value_span.len().try_into().ok()?,
            name_length: raw.name_span.len().try_into().ok()?,
        })
    }

    /// Returns the value with XML entities resolved. A value that a script or template leaves open is `****`.
    pub fn as_str(&self) -> &str {
        let text = self.with_placeholders();
        // This runs for every value, and the first byte rules out nearly all.
        if text.as_bytes().first() == Some(&b'*') && hidden_text(text).is_some() {
            HIDDEN
        } else {
            text
        }
    }

    /// Like [`as_str`](Self::as_str), but an unknown list of nodes keeps its text. No rule can read that.
    pub(crate) fn with_placeholders(&self) -> &str {
        match &self.content {
            Content::Plain { source, .. } => {
                let text = source.text().get(self.span().range());
                text.unwrap_or_default()
            }
            Content::Other(other) => &other.value,
        }
    }

    /// Returns the span of the value without its quotes, or [`Span::NONE`] for a value built in code.
    pub fn span(&self) -> Span {
        match &self.content {
            Content::Plain { start, length, .. } => Span::new(*start, start + u32::from(*length)),
            Content::Other(other) => other.value_span,
        }
    }

    /// Returns the span of the attribute's name.
    pub fn name_span(&self) -> Span {
        match &self.content {
            Content::Plain {
                start, name_length, ..
            } => Span::new(
                start - NAME_VALUE_GAP - u32::from(*name_length),
                start - NAME_VALUE_GAP,
            ),
            Content::Other(other) => other.name_span,
        }
    }

    /// Returns the span to highlight: that of the value, or that of the name if the value is empty.
    pub fn visible_span(&self) -> Span {
        if self.as_str().is_empty() {
            self.name_span()
        } else {
            self.span()
        }
    }

    /// Returns the span of a byte range of the value. If the value is written with escapes, its offsets do not match
    /// the source, so the span of the whole value is returned.
    pub fn part(&self, part: &Range<usize>) -> Span {
        if self.is_verbatim() {
            self.span().part(part)
        } else {
            self.span()
        }
    }

    /// Returns whether the value is written without escapes, so that it matches the source byte for byte.
    pub fn is_verbatim(&self) -> bool {
        match &self.content {
            Content::Plain { .. } => true,
            Content::Other(other) => matches!(other.value, Cow::Borrowed(_)),
        }
    }
}

impl<T: Scalar> Attr<'_, T> {
    /// Parses the value as Pacemaker does.
    ///
    /// # Errors
    ///
    /// Returns [`InvalidValue`] if Pacemaker would reject the value and use a default.
    pub fn get(&self) -> Result<T::Value, InvalidValue> {
        T::read(self.as_str())
    }
}

impl<T> Clone for Attr<'_, T> {
    fn clone(&self) -> Self {
        Self {
            content: self.content.clone(),
            ..*self
        }
    }
}

impl<T> PartialEq for Attr<'_, T> {
    fn eq(&self, other: &Self) -> bool {
        match (&self.content, &other.content) {
            (Content::Plain { length: own, .. }, Content::Plain { length, .. })
                if own != length =>
            {
                false
            }
            _ => self.as_str() == other.as_str(),
        }
    }
}

impl<T> Eq for Attr<'_, T> {}

impl<T> fmt::Debug for Attr<'_, T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:?} @ {:?}", self.as_str(), self.span())
    }
}

#[cfg(test)]
mod tests {
    use crate::cib::parse::parse;
    use crate::text::{SourceFile, Span};

    #[test]
    fn optional_attribute_fits_in_two_words() {
        assert!(size_of::<Option<super::Attr<'_>>>() <= 16);
    }

    #[test]
    fn name_and_value_spans_match_any_syntax() {
        let far = " ".repeat(70_000);
        for (written, value, is_verbatim) in [
            ("id=\"a\"", "a", true),
            ("id = 'a'", "a", true),
            ("id=\"\"", "", true),
            ("id='é'", "é", true),
            (&format!("id=\"{far}\""), &far, true),
            ("id=\"a&amp;b\"", "a&b", false),
            (&format!("id{far}=\"a\""), "a", true),
        ] {
            let source = SourceFile::new("cib.xml", format!("<nodes><node {written}/></nodes>"));
            let parsed = parse(&source).unwrap();
            let node = parsed.cib.nodes().next().unwrap();
            let id = node.id.as_ref().unwrap();
            assert_eq!((id.as_str(), id.is_verbatim()), (value, is_verbatim));
            assert_eq!(source.slice(id.name_span()), "id");
            let quoted = &written[written.find(['"', '\'']).unwrap() + 1..written.len() - 1];
            assert_eq!(source.slice(id.span()), quoted);
        }

        let built = super::Attr::<crate::value::Text>::new("a");
        assert_eq!([built.span(), built.name_span()], [Span::NONE; 2]);
    }
}
