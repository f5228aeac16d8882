//! Converts the XML parser's errors into messages for users.

use roxmltree::Error as E;

use super::declaration::{ENCODING_HELP, EncodingProblem};
use crate::text::{Position, SourceFile, Span, is_printable};

/// An error for text that is not well-formed XML, or that uses unsupported XML features.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{message}")]
pub struct XmlError {
    /// The error message, without the location.
    pub message: String,
    /// The location at which the error was detected.
    pub span: Span,
}

/// A parser error with its span, before it is turned into a message.
#[derive(Debug)]
pub(crate) struct RawXmlError {
    reason: Reason,
    pub(crate) span: Span,
}

#[derive(Debug)]
enum Reason {
    Syntax(roxmltree::Error),
    Encoding(EncodingProblem),
    /// A reference such as `&#xD800;`, which the parser takes for a stray `&`.
    NoSuchCharacter,
}

impl RawXmlError {
    pub(super) fn new(source: &SourceFile, error: roxmltree::Error) -> Self {
        let span = error_span(source, &error);
        let start = span.range().start;
        if matches!(error, E::MalformedEntityReference(_))
            && referenced_code(&source.text()[start..]).is_some()
        {
            return Self {
                reason: Reason::NoSuchCharacter,
                span: Span::from_range(&(start..start + "&#".len())),
            };
        }
        let reason = Reason::Syntax(error);
        Self { reason, span }
    }

    pub(super) fn of_encoding(problem: EncodingProblem, span: Span) -> Self {
        let reason = Reason::Encoding(problem);
        Self { reason, span }
    }

    /// Converts the error to a message that contains no secrets.
    pub(crate) fn explained(&self, source: &SourceFile) -> XmlError {
        self.explained_at(self.span, source)
    }

    /// Converts the error to a message at `span` of `source`, for an error that was found in a corrected copy.
    pub(crate) fn explained_at(&self, span: Span, source: &SourceFile) -> XmlError {
        let found = source.slice(span).chars().next();
        let before = source
            .text()
            .get(..span.start() as usize)
            .unwrap_or_default();
        let message = match &self.reason {
            Reason::Syntax(error) => message(error, found, before),
            Reason::Encoding(problem) => problem.to_string(),
            Reason::NoSuchCharacter => {
                "a character reference has a number that XML does not allow".to_owned()
            }
        };
        XmlError { message, span }
    }

    /// Returns whether the text was rejected for its document type declaration rather than for a syntax error.
    pub(crate) fn is_type_declaration(&self) -> bool {
        matches!(self.reason, Reason::Syntax(E::DtdDetected))
    }

    /// Returns advice on how to correct the error.
    pub(crate) fn help(&self) -> &'static str {
        let error = match &self.reason {
            Reason::Syntax(error) => error,
            Reason::Encoding(_) => return ENCODING_HELP,
            Reason::NoSuchCharacter => return "write the character itself, or remove the reference",
        };
        match error {
            E::DtdDetected => "remove `<!DOCTYPE ... >`",
            E::NamespacesLimitReached => "remove the `xmlns` attributes",
            E::UnexpectedCloseTag(..) => "add the missing end tag, or correct its name",
            E::DuplicatedAttribute(..) => "remove one of the two attributes",
            E::NoRootNode | E::UnknownToken(_) => {
                "export the configuration with `cibadmin --query > cib.xml`"
            }
            E::NonXmlChar(..) => "remove the character",
            _ => "correct the XML here",
        }
    }
}

/// Returns the number of the character reference at the start of a text: `&#10;` or `&#xA;`.
fn referenced_code(text: &str) -> Option<u32> {
    let (number, _) = text.strip_prefix("&#")?.split_once(';')?;
    match number.strip_prefix('x') {
        Some(digits) => u32::from_str_radix(digits, 16).ok(),
        None => number.parse().ok(),
    }
}

/// Returns whether a tag after this text directly follows another one. In the middle of a text, it can be part of a password.
fn ends_with_tag(text: &str) -> bool {
    text.trim_end()
        .chars()
        .next_back()
        .is_none_or(|last| last == '>')
}

/// Truncates a name from the input to a length that fits in a message.
fn truncate_name(name: &str) -> &str {
    const MAX_LENGTH: usize = 60;
    let end = name.char_indices().nth(MAX_LENGTH);
    end.map_or(name, |(end, _)| &name[..end])
}

/// Describes an unexpected character, with its code if it is invisible. The parser reports only its first byte.
fn describe_character(character: Option<char>) -> String {
    match character {
        Some(c) if is_printable(c) && !c.is_whitespace() => "unexpected character".to_owned(),
        Some(c) if !c.is_ascii_whitespace() => format!("unexpected character U+{:04X}", c as u32),
        _ => "unexpected space".to_owned(),
    }
}

/// Describes an error at `character`, which follows the text `before`.
///
/// An unescaped password is a common cause, so the message quotes nothing that can be part of a value.
fn message(error: &roxmltree::Error, character: Option<char>, before: &str) -> String {
    let text = match error {
        E::InvalidXmlPrefixUri(_)
        | E::UnexpectedXmlUri(_)
        | E::UnexpectedXmlnsUri(_)
        | E::InvalidElementNamePrefix(_) => "invalid use of a namespace prefix",
        E::DuplicatedNamespace(..) => "a namespace prefix is declared twice on this element",
        E::UnknownNamespace(..) => "a namespace prefix is not declared",
        E::UnexpectedCloseTag(expected, found, _) => {
            let start = before.rfind(&format!("<{expected}")).unwrap_or_default();
            if !ends_with_tag(before) || !ends_with_tag(&before[..start]) {
                return "an end tag is missing or misspelt before this one".to_owned();
            }
            let expected = truncate_name(expected);
            let found = truncate_name(found);
            return format!(
                "expected `</{expected}>`, found `</{found}>`: an end tag is missing or misspelt"
            );
        }
        E::UnexpectedEntityCloseTag(_) => "an end tag without a start tag",
        E::UnknownEntityReference(..) => "XML does not define this entity",
        E::MalformedEntityReference(_) => "`&` is not escaped",
        E::EntityResolver(..) => "an entity cannot be read",
        E::EntityReferenceLoop(_) => "entities contain each other too often",
        E::InvalidAttributeValue(_) => "`<` in a value is not escaped",
        E::DuplicatedAttribute(name, _) => {
            return format!(
                "the attribute `{}` is set twice on this element",
                truncate_name(name)
            );
        }
        E::NoRootNode => "the file contains no XML element",
        E::UnclosedRootNode => "the file ends before its first element does: it is incomplete",
        E::UnexpectedDeclaration(_) => "the XML declaration is not at the start of the file",
        E::DtdDetected => {
            "a document type declaration is not supported: its entities could name other files"
        }
        E::NodesLimitReached | E::AttributesLimitReached => {
            "the document has too many elements or attributes"
        }
        E::NamespacesLimitReached => {
            "the document declares too many XML namespaces: a configuration has none"
        }
        E::InvalidName(_) => return format!("{}, expected a name", describe_character(character)),
        E::NonXmlChar(character, _) => {
            let code = *character as u32;
            return format!("XML does not allow the character U+{code:04X}");
        }
        E::InvalidChar(expected, ..) => {
            return format!(
                "{}, expected `{}`",
                describe_character(character),
                expected.escape_ascii()
            );
        }
        E::InvalidChar2(expected, ..) => {
            return format!("{}, expected {expected}", describe_character(character));
        }
        E::InvalidString(expected, _) => return format!("expected `{expected}`"),
        E::InvalidExternalID(_) => "an external id is invalid",
        E::InvalidComment(_) => "`--` inside a comment, or a comment without its end",
        E::InvalidCharacterData(_) => "`]]>` in a text is not escaped",
        E::UnknownToken(_) => "this is not XML",
        E::UnexpectedEndOfStream => "the file ends inside a tag: it is incomplete",
    };
    text.to_owned()
}

/// Returns the span at which the parser stopped, or the relevant construct if the error has no position.
fn error_span(source: &SourceFile, error: &roxmltree::Error) -> Span {
    let text = source.text();
    let start = match error {
        E::DtdDetected => text.find("<!DOCTYPE").unwrap_or_default(),
        E::NamespacesLimitReached => text.find(super::NAMESPACE).unwrap_or_default(),
        E::UnclosedRootNode => first_tag_offset(text),
        E::UnexpectedEndOfStream => text.trim_end().len().saturating_sub(1),
        _ => {
            let at = error.pos();
            // The parser counts a byte order mark as a column.
            let mark = u32::from(at.row == 1 && text.starts_with('\u{feff}'));
            let position = Position {
                line: at.row,
                column: at.col - mark,
            };
            source.offset(position) as usize
        }
    };
    let start = (0..=start.min(text.len()))
        .rev()
        .find(|at| text.is_char_boundary(*at))
        .unwrap_or_default();
    let rest = &text[start..];
    let width = match error {
        E::DtdDetected => "<!DOCTYPE".len(),
        E::NamespacesLimitReached => super::NAMESPACE.len(),
        E::UnclosedRootNode => rest
            .find(|c: char| c.is_whitespace() || c == '>' || c == '/')
            .unwrap_or(rest.len()),
        _ => rest.chars().next().map_or(0, char::len_utf8),
    };
    Span::from_range(&(start..start + width))
}

fn first_tag_offset(text: &str) -> usize {
    let mut at = 0;
    while let Some(found) = text[at..].find('<') {
        at += found;
        let rest = &text[at..];
        let skip = if rest.starts_with("<!--") {
            rest.find("-->")
        } else if rest.starts_with("<?") {
            rest.find("?>")
        } else {
            None
        };
        match skip {
            Some(skip) => at += skip,
            None => return at,
        }
    }
    0
}
