//! Detects a configuration that is embedded in other text.

use std::path::Path;

use cib_model::SourceFile;
use cib_model::input::FileKind;

/// The spellings of `<` in XML, and in formats that quote XML: HTML and JSON.
const OPENINGS: &[&str] = &[
    "<", "&lt;", "&#60;", "&#x3c;", "&#x3C;", "\\u003c", "\\u003C",
];

/// Returns whether a text contains a CIB, even after a prompt or a warning, in a quotation, or with line numbers.
/// Scripts that write a CIB and logs that mention one do not count.
pub(crate) fn contains_configuration(path: &Path, text: &str) -> bool {
    if text.starts_with("#!") {
        return false;
    }
    let has_cib =
        text.contains("cib") && OPENINGS.iter().any(|opening| contains_cib(text, opening));
    has_cib || has_section_after_text(path, text)
}

/// The number of bytes that [`starts_as_cib`] needs.
pub(crate) const START: u64 = 4096;

/// Returns whether the first bytes of an XML file are those of a whole CIB.
pub(crate) fn starts_as_cib(start: &[u8]) -> bool {
    // Without its zeros and its byte order mark, UTF-16 is ASCII.
    let ascii = start.iter().filter(|byte| (1..0x80).contains(*byte));
    let start = SourceFile::new("", ascii.map(|it| char::from(*it)).collect::<String>());
    contains_cib(start.text(), "<") && FileKind::is_read_as_cib(&start)
}

fn contains_cib(text: &str, opening: &str) -> bool {
    /// The number of bytes to inspect around a tag, because the text may be one long line.
    const NEAR: usize = 500;
    let tag = format!("{opening}cib");
    // Prose only mentions the tag. A real element has attributes, or contains a configuration.
    let mut has_configuration = None;
    text.match_indices(&tag).any(|(at, _)| {
        let rest = &text[at + tag.len()..];
        let name_ends = rest.starts_with([' ', '\t', '\r', '\n', '>', '&', '\\']);
        let before = &text.as_bytes()[at.saturating_sub(NEAR)..at];
        let line = before.rsplit(|byte| *byte == b'\n').next();
        if !name_ends || line.is_some_and(has_timestamp) {
            return false;
        }

        let mut tag = rest.chars().take(NEAR).take_while(|c| !"<>".contains(*c));
        tag.any(|c| c == '=')
            || *has_configuration
                .get_or_insert_with(|| text.contains(&format!("{opening}configuration")))
    })
}

/// Returns whether the start of a line contains a time of day (`hh:mm:ss`), as log lines do.
fn has_timestamp(line: &[u8]) -> bool {
    line.windows(8).any(|window| {
        let is_part = |(at, byte): (usize, &u8)| match at {
            2 | 5 => *byte == b':',
            _ => byte.is_ascii_digit(),
        };
        window.iter().enumerate().all(is_part)
    })
}

/// Returns whether an `.xml` file starts with plain text, followed by a section of a CIB.
fn has_section_after_text(path: &Path, text: &str) -> bool {
    let is_xml = path
        .extension()
        .is_some_and(|extension| extension.eq_ignore_ascii_case("xml"));
    let below = text.split_once("\n<").map(|(_, below)| format!("<{below}"));
    is_xml
        && !text.trim_start().starts_with('<')
        && below.is_some_and(|below| FileKind::of(&SourceFile::new("", below)).is_some())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn contains(text: &str) -> bool {
        contains_configuration(Path::new("notes"), text)
    }

    #[test]
    fn detects_cib_embedded_in_other_text() {
        for text in [
            "Warning: no known hosts\n<cib epoch=\"3\">\n</cib>",
            "[root@a ~]# cat x; <cib>\n  <configuration>",
            "> <cib epoch=\"3\">\n> </cib>",
            "  1\t<cib epoch=\"3\">",
            "<pre>&lt;cib epoch=\"3\"&gt;",
            "<pre>&lt;cib&gt; &lt;configuration&gt;",
            r#"{"cib": "\u003ccib epoch=\"3\"\u003e"}"#,
            r#"{"cib": "<cib epoch=\"3\">"}"#,
        ] {
            assert!(contains(text), "{text}");
        }
        let section = "Warning: x\n<resources>\n</resources>\n";
        assert!(contains_configuration(Path::new("saved.XML"), section));
    }

    #[test]
    fn ignores_text_that_only_mentions_cib() {
        for text in [
            "#!/bin/sh\ncat <<E\n<cib epoch=\"3\">",
            "The element `<cib>` is the outermost.",
            "Oct 10 12:00:01 a cib: [7]: - <cib epoch=\"3\">",
            "<cib-status a=\"b\">",
            "[mysqld]\nport = 1\n",
            "Warning: x\n<resources>\n</resources>\n",
        ] {
            assert!(!contains(text), "{text}");
        }
    }
}
