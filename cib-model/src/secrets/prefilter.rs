//! Skips the tags that cannot contain a secret. That is nearly all tags of a configuration, and a status has thousands.
//!
//! This goes over every byte once and keeps nothing. It knows only how tags are usually written. What is written
//! otherwise, or could be a secret, is left to [`Search::piece`](super::Search::piece), which alone says what is one.

use super::cache::Asked;

/// Where the next `<` is, or the text ends, if at `start` a tag begins that has no secret in it, names none, and has only
/// blanks behind it.
pub(super) fn behind_harmless_tag<'t>(
    text: &'t str,
    start: usize,
    asked: &Asked<'t>,
) -> Option<usize> {
    let mut scanner = Scanner {
        text,
        bytes: text.as_bytes(),
        at: start,
        may_be_pair: false,
    };
    scanner.pass(b'<')?;
    if scanner.pass(b'/').is_some() {
        scanner.word()?;
    } else {
        let element = scanner.word()?;
        let has_name = scanner.attributes(asked)?;
        // Of a pair without a name nobody knows what its value is.
        if scanner.may_be_pair && !has_name || asked.is_secret(element) {
            return None;
        }
    }
    scanner.pass(b'>')?;
    scanner.skip_blanks();
    matches!(scanner.next(), None | Some(b'<')).then_some(scanner.at)
}

struct Scanner<'t> {
    text: &'t str,
    bytes: &'t [u8],
    at: usize,
    /// Whether the tag has a part of the word `nvpair`.
    may_be_pair: bool,
}

impl<'t> Scanner<'t> {
    fn next(&self) -> Option<u8> {
        self.bytes.get(self.at).copied()
    }

    fn pass(&mut self, byte: u8) -> Option<()> {
        (self.next()? == byte).then(|| self.at += 1)
    }

    fn skip_blanks(&mut self) {
        while matches!(self.next(), Some(b' ' | b'\n' | b'\r' | b'\t')) {
            self.at += 1;
        }
    }

    /// The name of an element or attribute.
    fn word(&mut self) -> Option<&'t str> {
        let start = self.at;
        loop {
            let mut rest = self.bytes[self.at..].iter();
            let end = rest.position(|byte| !IN_WORDS[usize::from(*byte)]);
            self.at = end.map_or(self.bytes.len(), |end| self.at + end);
            if !matches!(self.next(), Some(b'p' | b'P')) {
                break;
            }
            self.look_for_pair();
            self.at += 1;
        }
        (start < self.at).then(|| &self.text[start..self.at])
    }

    /// Goes to the `>`. Whether one of the attributes is a name; nothing where one may be a secret.
    fn attributes(&mut self, asked: &Asked<'t>) -> Option<bool> {
        let mut has_name = false;
        loop {
            let end = self.at;
            self.skip_blanks();
            if self.pass(b'/').is_some() || self.next()? == b'>' {
                return Some(has_name);
            }
            if self.at == end {
                return None;
            }
            let name = self.word()?;
            self.pass(b'=')?;
            let value = self.value(asked)?;
            let is_name = name.eq_ignore_ascii_case("name");
            let names = is_name || name.eq_ignore_ascii_case("attribute");
            if asked.is_secret(name) || names && asked.is_written_secret(value) {
                return None;
            }
            has_name |= is_name;
        }
    }

    /// A value in quotes, unless there is a password in it.
    fn value(&mut self, asked: &Asked<'t>) -> Option<&'t str> {
        let quote = self.next().filter(|byte| matches!(byte, b'"' | b'\''))?;
        self.at += 1;
        let start = self.at;
        let mut may_contain_secret = false;
        loop {
            let mut rest = self.bytes[self.at..].iter();
            self.at += rest.position(|byte| !IN_VALUES[usize::from(*byte)])?;
            match self.bytes[self.at] {
                b'p' | b'P' => self.look_for_pair(),
                b'<' => return None,
                byte if byte == quote => {
                    let value = &self.text[start..self.at];
                    self.at += 1;
                    return (!may_contain_secret || !asked.has_password(value)).then_some(value);
                }
                byte => may_contain_secret |= tells(self.bytes[self.at - 1], byte),
            }
            self.at += 1;
        }
    }

    /// Whether the `p` here is that of `nvp` or `pair`.
    fn look_for_pair(&mut self) {
        let before = self.bytes[..self.at].last_chunk();
        let behind = self.bytes[self.at + 1..].first_chunk();
        self.may_be_pair |= before.is_some_and(|it: &[u8; 2]| it.eq_ignore_ascii_case(b"nv"))
            || behind.is_some_and(|it: &[u8; 3]| it.eq_ignore_ascii_case(b"air"));
    }
}

/// The bytes of names, but for the `p` that may be that of a pair.
static IN_WORDS: [bool; 256] =
    only(b"abcdefghijklmnoqrstuvwxyzABCDEFGHIJKLMNOQRSTUVWXYZ0123456789-_");
/// The bytes that most values have nothing but: they tell nothing, and end nothing.
static IN_VALUES: [bool; 256] =
    only(b"abcdefghijklmnoqrstuvwxyzABCDEFGHIJKLMNOQRSTUVWXYZ0123456789-_.,;+");

/// A table in which only these bytes are true.
const fn only(bytes: &[u8]) -> [bool; 256] {
    let mut table = [false; 256];
    let mut at = 0;
    while at < bytes.len() {
        table[bytes[at] as usize] = true;
        at += 1;
    }
    table
}

/// Whether a value has a character without which it tells no secret. Nearly all values are told by this, in one go: a
/// status has thousands.
pub(super) fn may_contain_secret(value: &str) -> bool {
    let mut last = b' ';
    let mut bytes = value.bytes();
    bytes.any(|byte| tells(std::mem::replace(&mut last, byte), byte))
}

/// Whether this is such a character, by the one before it.
fn tells(before: u8, byte: u8) -> bool {
    match byte {
        b'=' | b'@' | b'&' | b'%' => true,
        b'/' => before == b'/',
        b':' => !before.is_ascii_digit(),
        _ => byte.is_ascii_whitespace(),
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use proptest::sample::select;
    use proptest::test_runner::{RngAlgorithm, TestRng, TestRunner};

    use super::super::{Search, joined, pieces, secrets};
    use super::*;

    /// What tags are made of, the usual and the odd.
    const ELEMENTS: [&str; 9] = [
        "<nvpair",
        "<lrm_rsc_op",
        "<node",
        "</node",
        "<passwd",
        "<x:nvpair",
        "<!--",
        "<",
        "",
    ];
    const NAMES: [&str; 12] = [
        "id",
        "name",
        "NAME",
        "value",
        "attribute",
        "interval",
        "passwd",
        "id-ref",
        "x:name",
        "pair",
        "é",
        "",
    ];
    const SIGNS: [&str; 6] = ["=\"", "=\"", "=\"", "='", " = \"", "="];
    const VALUES: [&str; 20] = [
        "a",
        "pin",
        "passwd",
        "p&#97;sswd",
        "nvp",
        "PAIR",
        "10s",
        "0:7;1:0:7:cafe",
        "a:0",
        "a:b@c",
        "//u:p/",
        "/a/b",
        "x=1",
        "p w",
        "-p w",
        "password: x",
        "\n",
        "é",
        "<",
        "",
    ];
    const ENDS: [&str; 7] = ["\"", "\"", "\"", "'", " ", "\"\"", ""];
    const CLOSERS: [&str; 8] = ["/>", "/>", ">", " />", "?>", "-->", "/", ""];
    const BEHIND: [&str; 7] = ["\n", "\n  ", "", "a", "passwd=a", "> ", "\u{a0}"];

    fn attribute() -> impl Strategy<Value = String> {
        let parts = (
            select(&NAMES[..]),
            select(&SIGNS[..]),
            select(&VALUES[..]),
            select(&ENDS[..]),
        );
        parts.prop_map(|(name, sign, value, end)| format!(" {name}{sign}{value}{end}"))
    }

    fn text() -> impl Strategy<Value = String> {
        let attributes = prop::collection::vec(attribute(), 0..4);
        let tag = (
            select(&ELEMENTS[..]),
            attributes,
            select(&CLOSERS[..]),
            select(&BEHIND[..]),
        );
        let tag = tag.prop_map(|(element, attributes, closer, behind)| {
            format!("{element}{}{closer}{behind}", attributes.concat())
        });
        prop::collection::vec(tag, 1..5).prop_map(|tags| tags.concat())
    }

    /// The same texts in every run.
    #[test]
    fn the_prefilter_does_not_change_the_result() {
        let config = ProptestConfig {
            cases: 5_000,
            failure_persistence: None,
            ..ProptestConfig::default()
        };
        let random = TestRng::deterministic_rng(RngAlgorithm::ChaCha);
        let tried = TestRunner::new_with_rng(config, random).run(&text(), |text| {
            let mut search = Search::new(&text);
            let all: Vec<_> = pieces(&text).collect();
            search.referred = search.referred(&all);
            for piece in all {
                search.piece(piece);
            }
            prop_assert_eq!(secrets(&text), joined(search.found));
            Ok(())
        });
        assert_eq!(tried.err().map(|error| error.to_string()), None);
    }

    #[test]
    fn usual_tags_are_skipped() {
        let is_harmless = |tag| behind_harmless_tag(tag, 0, &Asked::default()) == Some(tag.len());
        for tag in [
            "<cib>\n",
            "</cib>",
            "<node id=\"1\" uname=\"node1\"/>\n  ",
            "<nvpair id='a-pair' name='ip' value='192.0.2.1'/>",
            "<a b='qemu:///system' c='a:0 b:1'/>",
            "<lrm_rsc_op id=\"a_last_0\" transition-magic=\"0:0;1:1:0:5fa3c1e2\" interval=\"0\"/>",
        ] {
            assert!(is_harmless(tag), "{tag}");
        }
        for tag in [
            "<nvpair id='a' name='passwd' value='x'/>",
            "<nvpair id='a' value='x'/>",
            "<a b='x://u:p@h'/>",
            "<a b='run -p x --password y'/>",
            "<a>text",
            "<p",
        ] {
            assert!(!is_harmless(tag), "{tag}");
        }
    }
}
