//! Converts a path to a URI reference (RFC 3986).

use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};

/// The characters that a path cannot contain, and the colon, which cannot be in the first segment of a relative one.
#[rustfmt::skip]
const ENCODED: &AsciiSet = &NON_ALPHANUMERIC
    .remove(b'/').remove(b'-').remove(b'.').remove(b'_').remove(b'~').remove(b'!')
    .remove(b'$').remove(b'&').remove(b'\'').remove(b'(').remove(b')').remove(b'*')
    .remove(b'+').remove(b',').remove(b';').remove(b'=').remove(b'@');

/// Returns a relative reference for a relative path, and a `file` URI for an absolute one.
///
/// Other inputs keep their usual name, such as `<stdin>`: code hosts require a URI, and this one cannot be mistaken for
/// a file of the repository.
pub(super) fn from_path(path: &str) -> String {
    if path.starts_with('/') {
        format!("file://{}", utf8_percent_encode(path, ENCODED))
    } else {
        utf8_percent_encode(path.trim_start_matches("./"), ENCODED).to_string()
    }
}

#[cfg(test)]
mod tests {
    use super::from_path;

    #[test]
    fn percent_encodes_special_characters() {
        assert_eq!(from_path("cibs/a.xml"), "cibs/a.xml");
        assert_eq!(from_path("./a b.xml"), "a%20b.xml");
        assert_eq!(from_path("../a%.xml"), "../a%25.xml");
        assert_eq!(from_path("a:b#c?d"), "a%3Ab%23c%3Fd");
        assert_eq!(from_path("/tmp/ü.xml"), "file:///tmp/%C3%BC.xml");
        assert_eq!(from_path("<stdin>"), "%3Cstdin%3E");
    }
}
