//! Whether there is a configuration somewhere in a text that is none as it stands.

use std::path::Path;

use cib_model::SourceFile;
use cib_model::input::FileKind;

/// How a tag begins, in XML and in what quotes it: web pages, JSON.
const OPENINGS: &[&str] = &[
    "<", "&lt;", "&#60;", "&#x3c;", "&#x3C;", "\\u003c", "\\u003C",
];

/// Whether a text has a CIB behind a prompt or a warning, in a quotation, with numbers of lines and the like. A script that
/// writes one and a log that names one are something else.
pub(crate) fn holds_configuration(path: &Path, text: &str) -> bool {
    if text.starts_with("#!") {
        return false;
    }
    let has_cib = text.contains("cib") && OPENINGS.iter().any(|opening| holds_cib(text, opening));
    has_cib || is_section_below_words(path, text)
}

/// The number of bytes that [`starts_as_cib`] needs.
pub(crate) const START: u64 = 4096;

/// Returns whether the first bytes of an XML file are those of a whole CIB.
pub(crate) fn starts_as_cib(start: &[u8]) -> bool {
    // Without its zeros and its byte order mark, UTF-16 is ASCII.
    let ascii = start.iter().filter(|byte| (1..0x80).contains(*byte));
    let start = SourceFile::new("", ascii.map(|it| char::from(*it)).collect::<String>());
    holds_cib(start.text(), "<") && FileKind::is_read_as_cib(&start)
}

fn holds_cib(text: &str, opening: &str) -> bool {
    /// How much around a tag is looked at: a text may be one long line.
    const NEAR: usize = 500;
    let tag = format!("{opening}cib");
    // Prose names the element; what is one has attributes, or a configuration in it.
    let mut has_configuration = None;
    text.match_indices(&tag).any(|(at, _)| {
        let rest = &text[at + tag.len()..];
        let name_ends = rest.starts_with([' ', '\t', '\r', '\n', '>', '&', '\\']);
        let before = &text.as_bytes()[at.saturating_sub(NEAR)..at];
        let line = before.rsplit(|byte| *byte == b'\n').next();
        if !name_ends || line.is_some_and(has_time) {
            return false;
        }
        let mut tag = rest.chars().take(NEAR).take_while(|c| !"<>".contains(*c));
        tag.any(|c| c == '=')
            || *has_configuration
                .get_or_insert_with(|| text.contains(&format!("{opening}configuration")))
    })
}

/// Whether there is a time of day in the start of a line, as in all logs.
fn has_time(line: &[u8]) -> bool {
    line.windows(8).any(|window| {
        let is_part = |(at, byte): (usize, &u8)| match at {
            2 | 5 => *byte == b':',
            _ => byte.is_ascii_digit(),
        };
        window.iter().enumerate().all(is_part)
    })
}

/// Whether a file that is called XML starts with words, and one section of a CIB follows.
fn is_section_below_words(path: &Path, text: &str) -> bool {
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

    fn holds(text: &str) -> bool {
        holds_configuration(Path::new("notes"), text)
    }

    #[test]
    fn a_cib_is_seen_wherever_it_stands() {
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
            assert!(holds(text), "{text}");
        }
        let section = "Warning: x\n<resources>\n</resources>\n";
        assert!(holds_configuration(Path::new("saved.XML"), section));
    }

    #[test]
    fn what_only_names_a_cib_is_something_else() {
        for text in [
            "#!/bin/sh\ncat <<E\n<cib epoch=\"3\">",
            "The element `<cib>` is the outermost.",
            "Oct 10 12:00:01 a cib: [7]: - <cib epoch=\"3\">",
            "<cib-status a=\"b\">",
            "[mysqld]\nport = 1\n",
            "Warning: x\n<resources>\n</resources>\n",
        ] {
            assert!(!holds(text), "{text}");
        }
    }
}
