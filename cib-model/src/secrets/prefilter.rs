//! Quickly skips the tags that cannot contain a secret. These are nearly all tags, and a status section has thousands.
//!
//! The prefilter makes a single pass and only accepts conventionally written tags. Anything unusual or suspicious is
//! left to [`Search::scan_chunk`](super::Search::scan_chunk), which alone decides what is a secret.

use super::cache::CheckCache;

/// Returns the offset of the next `<`, or the end of the text, if the tag at `start` is harmless.
///
/// A harmless tag contains no secret or secret name, and is followed only by whitespace.
pub(super) fn skip_harmless_tag<'t>(
    text: &'t str,
    start: usize,
    cache: &CheckCache<'t>,
) -> Option<usize> {
    let mut scanner = Scanner {
        text,
        bytes: text.as_bytes(),
        at: start,
        may_be_pair: false,
    };
    scanner.eat(b'<')?;
    if scanner.eat(b'/').is_some() {
        scanner.read_name()?;
    } else {
        let element = scanner.read_name()?;
        let has_name = scanner.read_attributes(cache)?;
        // An nvpair without a name could contain any value, including a secret.
        if (scanner.may_be_pair && !has_name) || cache.is_secret(element) {
            return None;
        }
    }
    scanner.eat(b'>')?;
    scanner.skip_blanks();
    matches!(scanner.peek(), None | Some(b'<')).then_some(scanner.at)
}

struct Scanner<'t> {
    text: &'t str,
    bytes: &'t [u8],
    at: usize,
    /// Whether the tag contains `nvp` or `pair`, and so may be an nvpair.
    may_be_pair: bool,
}

impl<'t> Scanner<'t> {
    fn peek(&self) -> Option<u8> {
        self.bytes.get(self.at).copied()
    }

    fn eat(&mut self, byte: u8) -> Option<()> {
        (self.peek()? == byte).then(|| self.at += 1)
    }

    fn skip_blanks(&mut self) {
        while matches!(self.peek(), Some(b' ' | b'\n' | b'\r' | b'\t')) {
            self.at += 1;
        }
    }

    /// Consumes an element or attribute name.
    fn read_name(&mut self) -> Option<&'t str> {
        let start = self.at;
        loop {
            let mut rest = self.bytes[self.at..].iter();
            let end = rest.position(|byte| !NAME_BYTES[usize::from(*byte)]);
            self.at = end.map_or(self.bytes.len(), |end| self.at + end);
            if !matches!(self.peek(), Some(b'p' | b'P')) {
                break;
            }
            self.check_for_nvpair();
            self.at += 1;
        }
        (start < self.at).then(|| &self.text[start..self.at])
    }

    /// Consumes the attributes up to `>`, and returns whether one is `name`. Returns `None` if one may be a secret.
    fn read_attributes(&mut self, cache: &CheckCache<'t>) -> Option<bool> {
        let mut has_name = false;
        loop {
            let end = self.at;
            self.skip_blanks();
            if self.eat(b'/').is_some() || self.peek()? == b'>' {
                return Some(has_name);
            }
            if self.at == end {
                return None;
            }

            let name = self.read_name()?;
            self.eat(b'=')?;
            let value = self.read_value(cache)?;
            let is_name = name.eq_ignore_ascii_case("name");
            let names = is_name || name.eq_ignore_ascii_case("attribute");
            if cache.is_secret(name) || (names && cache.is_encoded_secret_name(value)) {
                return None;
            }
            if self.may_be_pair && name == "id" && cache.secret_in_id(value).is_some() {
                return None;
            }
            has_name |= is_name;
        }
    }

    /// Consumes a quoted value. Returns `None` if it is malformed or contains a password.
    fn read_value(&mut self, cache: &CheckCache<'t>) -> Option<&'t str> {
        let quote = self.peek().filter(|byte| matches!(byte, b'"' | b'\''))?;
        self.at += 1;
        let start = self.at;

        let mut may_contain_secret = false;
        loop {
            let mut rest = self.bytes[self.at..].iter();
            self.at += rest.position(|byte| !PLAIN_VALUE_BYTES[usize::from(*byte)])?;
            match self.bytes[self.at] {
                b'p' | b'P' => self.check_for_nvpair(),
                b'<' => return None,
                byte if byte == quote => {
                    let value = &self.text[start..self.at];
                    self.at += 1;
                    return (!may_contain_secret || !cache.has_password(value)).then_some(value);
                }
                byte => may_contain_secret |= is_secret_hint(self.bytes[self.at - 1], byte),
            }
            self.at += 1;
        }
    }

    /// Sets `may_be_pair` if the `p` at the current position is part of `nvp` or `pair`.
    fn check_for_nvpair(&mut self) {
        let before = self.bytes[..self.at].last_chunk();
        let after = self.bytes[self.at + 1..].first_chunk();
        self.may_be_pair |= before.is_some_and(|it: &[u8; 2]| it.eq_ignore_ascii_case(b"nv"))
            || after.is_some_and(|it: &[u8; 3]| it.eq_ignore_ascii_case(b"air"));
    }
}

/// The bytes of a name, except `p` and `P`, at which the scanner stops to check for `nvpair`.
static NAME_BYTES: [bool; 256] =
    byte_table(b"abcdefghijklmnoqrstuvwxyzABCDEFGHIJKLMNOQRSTUVWXYZ0123456789-_");
/// The common value bytes that the scanner can skip, because they neither hint at a secret nor end the value.
static PLAIN_VALUE_BYTES: [bool; 256] =
    byte_table(b"abcdefghijklmnoqrstuvwxyzABCDEFGHIJKLMNOQRSTUVWXYZ0123456789-_.,;+");

/// Returns a lookup table that is true for exactly these bytes.
const fn byte_table(bytes: &[u8]) -> [bool; 256] {
    let mut table = [false; 256];
    let mut at = 0;
    while at < bytes.len() {
        table[bytes[at] as usize] = true;
        at += 1;
    }
    table
}

/// Returns whether a value has any character that an embedded secret needs. This single pass rules out nearly all
/// values, of which a status section has thousands.
pub(super) fn may_contain_secret(value: &str) -> bool {
    let mut last = b' ';
    let mut bytes = value.bytes();
    bytes.any(|byte| is_secret_hint(std::mem::replace(&mut last, byte), byte))
}

/// Returns whether `byte`, after the byte `before`, can be part of the syntax around a secret.
fn is_secret_hint(before: u8, byte: u8) -> bool {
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

    use super::super::{Search, chunks, merge_ranges, xml_secrets};
    use super::*;

    /// Building blocks for generated tags, both common and unusual.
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
    const TRAILERS: [&str; 7] = ["\n", "\n  ", "", "a", "passwd=a", "> ", "\u{a0}"];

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
            select(&TRAILERS[..]),
        );
        let tag = tag.prop_map(|(element, attributes, closer, after)| {
            format!("{element}{}{closer}{after}", attributes.concat())
        });
        prop::collection::vec(tag, 1..5).prop_map(|tags| tags.concat())
    }

    /// Uses a fixed seed, so that every run checks the same texts.
    #[test]
    fn prefilter_does_not_change_result() {
        let config = ProptestConfig {
            cases: 5_000,
            failure_persistence: None,
            ..ProptestConfig::default()
        };
        let random = TestRng::deterministic_rng(RngAlgorithm::ChaCha);
        let tried = TestRunner::new_with_rng(config, random).run(&text(), |text| {
            let mut search = Search::new(&text);
            let all: Vec<_> = chunks(&text).collect();
            search.secret_ids = search.referenced_ids(&all);
            for chunk in all {
                search.scan_chunk(chunk);
            }
            prop_assert_eq!(xml_secrets(&text), merge_ranges(search.found));
            Ok(())
        });
        assert_eq!(tried.err().map(|error| error.to_string()), None);
    }

    #[test]
    fn skips_ordinary_tags() {
        let is_harmless =
            |tag| skip_harmless_tag(tag, 0, &CheckCache::default()) == Some(tag.len());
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
