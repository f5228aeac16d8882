//! Converts a path to a URI reference (RFC 3986).

/// Returns a relative reference for a relative path, and a `file` URI for an absolute one.
///
/// Other inputs keep their usual name, such as `<stdin>`: code hosts require a URI, and this one cannot be mistaken for
/// a file of the repository.
pub(super) fn from_path(path: &str) -> String {
    let relative = path.trim_start_matches("./");
    let (mut uri, path) = if path.starts_with('/') {
        (String::from("file://"), path)
    } else {
        (String::new(), relative)
    };
    for byte in path.bytes() {
        if is_uri_safe(byte) {
            uri.push(char::from(byte));
        } else {
            uri.extend(['%', hex_digit(byte >> 4), hex_digit(byte & 15)]);
        }
    }
    uri
}

/// Returns whether a byte needs no percent-encoding. Colons are encoded, because the first segment of a relative
/// reference cannot have one.
fn is_uri_safe(byte: u8) -> bool {
    byte.is_ascii_alphanumeric() || b"/-._~!$&'()*+,;=@".contains(&byte)
}

fn hex_digit(value: u8) -> char {
    char::from_digit(value.into(), 16).map_or('0', |hex_digit| hex_digit.to_ascii_uppercase())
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
