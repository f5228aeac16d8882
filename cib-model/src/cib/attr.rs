//! One attribute of one element: its text, its type, its place.

use std::borrow::Cow;
use std::fmt;
use std::marker::PhantomData;
use std::ops::Range;

use crate::text::{SourceFile, Span};
use crate::value::{InvalidValue, Scalar, Text};
use crate::xml::RawAttr;

/// How many bytes usually stand between a name and its value: `="`.
const GAP: u32 = 2;

/// An attribute value: the raw text, the type that Pacemaker gives it, and where it stands.
///
/// Two attributes are equal when their text is; the place does not count, so a value that was read equals one that
/// was built.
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
    // A large configuration has hundreds of thousands of these, and room for as many that are absent: each takes two words.
    content: Content<'a>,
    scalar: PhantomData<fn() -> T>,
}

#[derive(Clone)]
enum Content<'a> {
    /// A value that stands in a text as it is, right behind its name.
    Plain {
        source: &'a SourceFile,
        start: u32,
        length: u16,
        name_length: u8,
    },
    /// Every other value, with its places.
    Other(Box<Other<'a>>),
}

#[derive(Clone)]
struct Other<'a> {
    value: Cow<'a, str>,
    name_span: Span,
    value_span: Span,
}

impl<'a, T> Attr<'a, T> {
    /// A value that stands in no text.
    pub fn new(value: impl Into<Cow<'a, str>>) -> Self {
        Self::placed(value.into(), Span::NONE, Span::NONE)
    }

    /// An attribute of an element of `source`.
    pub(crate) fn from_raw(raw: RawAttr<'a>, source: &'a SourceFile) -> Self {
        match Self::plain(&raw, source) {
            Some(content) => Self {
                content,
                scalar: PhantomData,
            },
            None => Self::placed(raw.value, raw.name_span, raw.value_span),
        }
    }

    /// A value with any places.
    pub(crate) fn placed(value: Cow<'a, str>, name_span: Span, value_span: Span) -> Self {
        Self {
            content: Content::Other(Box::new(Other {
                value,
                name_span,
                value_span,
            })),
            scalar: PhantomData,
        }
    }

    /// None where the attribute is written in another way, or is too long.
    fn plain(raw: &RawAttr<'a>, source: &'a SourceFile) -> Option<Content<'a>> {
        let start = raw.value_span.start();
        let is_usual = start.checked_sub(raw.name_span.end()) == Some(GAP);
        (is_usual && matches!(raw.value, Cow::Borrowed(_))).then_some(Content::Plain {
            source,
            start,
            length: raw.value_span.len().try_into().ok()?,
            name_length: raw.name_span.len().try_into().ok()?,
        })
    }

    /// The value as Pacemaker sees it, entities resolved.
    pub fn as_str(&self) -> &str {
        match &self.content {
            Content::Plain { source, .. } => {
                let text = source.text().get(self.span().range());
                text.unwrap_or_default()
            }
            Content::Other(other) => &other.value,
        }
    }

    /// The place of the value, without its quotes; [`Span::NONE`] for one that was built.
    pub fn span(&self) -> Span {
        match &self.content {
            Content::Plain { start, length, .. } => Span::new(*start, start + u32::from(*length)),
            Content::Other(other) => other.value_span,
        }
    }

    /// The place of the attribute's name.
    pub fn name_span(&self) -> Span {
        match &self.content {
            Content::Plain {
                start, name_length, ..
            } => Span::new(start - GAP - u32::from(*name_length), start - GAP),
            Content::Other(other) => other.name_span,
        }
    }

    /// Where the value stands, or the name where the value is empty: there are no bytes to point at.
    pub fn visible_span(&self) -> Span {
        if self.as_str().is_empty() {
            self.name_span()
        } else {
            self.span()
        }
    }

    /// The place of a part of the value. Where the text has escapes, so that bytes of the value are not bytes of the
    /// text, this is the whole value.
    pub fn part(&self, part: &Range<usize>) -> Span {
        if self.is_verbatim() {
            self.span().part(part)
        } else {
            self.span()
        }
    }

    /// Whether the text writes the value without escapes, so that it equals the value byte for byte.
    pub fn is_verbatim(&self) -> bool {
        match &self.content {
            Content::Plain { .. } => true,
            Content::Other(other) => matches!(other.value, Cow::Borrowed(_)),
        }
    }
}

impl<T: Scalar> Attr<'_, T> {
    /// The value as Pacemaker reads it.
    ///
    /// # Errors
    ///
    /// [`InvalidValue`] where Pacemaker would not take it and falls back to a default.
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
    fn an_attribute_takes_two_words_there_or_not() {
        assert!(size_of::<Option<super::Attr<'_>>>() <= 16);
    }

    #[test]
    fn every_value_and_its_name_have_their_places_however_they_are_written() {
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
