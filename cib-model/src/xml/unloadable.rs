//! Finds the syntax that our parser accepts, but Pacemaker does not.

use super::declaration::{ENCODING_HELP, declared_value};
use crate::text::{SourceFile, Span, SyntaxError};
use crate::value::Version;

/// The first release that rejects a text for which libxml2 has only a warning, or from which it can recover.
const STRICT: Version = Version::new(3, 0, 0);

/// Returns the first reason why a release cannot load a well-formed text. `root` is the span of its root tag.
pub fn unloadable_syntax(source: &SourceFile, root: Span, release: Version) -> Option<SyntaxError> {
    if release >= STRICT
        && let Some(error) = check_declaration(source)
    {
        return Some(error);
    }

    let text = source.text();
    let mut next = root.range().start;
    let end = text.rfind("</").unwrap_or(text.len());
    for at in memchr::memchr2_iter(b'!', b'?', &text.as_bytes()[..end]) {
        if at < next {
            continue;
        }
        let rest = &text[at..];
        let is_markup = text[..at].ends_with('<');
        if is_markup && rest.starts_with("!--") {
            next = at + rest.find("-->")?;
        } else if is_markup && rest.starts_with('!') {
            // A CDATA section is an error of another rule.
            return None;
        } else if is_markup && rest.starts_with('?') {
            return Some(SyntaxError::new(
                Span::from_range(&(at - 1..at + 1)),
                "an element contains a processing instruction: `cibadmin` cannot load it",
                "remove `<? ... ?>`, or write it as a comment: `<!-- ... -->`",
            ));
        }
    }
    None
}

fn check_declaration(source: &SourceFile) -> Option<SyntaxError> {
    let text = source.text();
    let version = declared_value(text, "version")?;
    if text[version.clone()] != *"1.0" {
        return Some(SyntaxError::new(
            Span::from_range(&version),
            "the file is not XML 1.0: Pacemaker 3.0.0 and later reject it",
            "write `version=\"1.0\"`",
        ));
    }

    let label = declared_value(text, "encoding")?;
    let is_wrong =
        text[label.clone()].eq_ignore_ascii_case("UTF-16") && !source.encoding()?.is_utf16();
    is_wrong.then(|| {
        SyntaxError::new(
            Span::from_range(&label),
            "the file declares UTF-16, but is in UTF-8: Pacemaker 3.0.0 and later reject it",
            ENCODING_HELP,
        )
    })
}
