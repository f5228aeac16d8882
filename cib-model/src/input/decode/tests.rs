use super::*;

fn utf16(text: &str, to_bytes: fn(u16) -> [u8; 2]) -> Vec<u8> {
    text.encode_utf16().flat_map(to_bytes).collect()
}

/// Decodes the bytes, and asserts that encoding them again gives the same bytes.
#[track_caller]
fn round_trip(bytes: &[u8]) -> (String, &'static str) {
    let source = SourceFile::from_bytes("t", bytes.to_vec()).unwrap();
    assert_eq!(&*source.to_bytes().unwrap(), bytes);
    (source.text().to_owned(), source.encoding().name())
}

fn decode_error(bytes: &[u8]) -> SourceError {
    SourceFile::from_bytes("t", bytes.to_vec()).unwrap_err()
}

#[test]
fn decodes_utf16_with_and_without_bom() {
    for (name, to_bytes) in [
        ("UTF-16LE", u16::to_le_bytes as fn(u16) -> [u8; 2]),
        ("UTF-16BE", u16::to_be_bytes),
    ] {
        for text in [
            "<?xml version='1.0'?><a b='é漢🦀'/>\r\n",
            "\u{feff}<a/>",
            "\u{feff}quorum {\n}\n",
            "quorum {",
        ] {
            assert_eq!(round_trip(&utf16(text, to_bytes)), (text.to_owned(), name));
        }
        // libxml2 detects UTF-16 only from a byte order mark or an XML declaration.
        let unmarked = decode_error(&utf16("<a/>", to_bytes));
        assert!(matches!(unmarked, SourceError::Unmarked { encoding } if encoding.name() == name));
    }
}

#[test]
fn uses_declared_encoding_without_bom() {
    for (declared, bytes, name, text) in [
        ("ISO-8859-1", &b"\xe9\x80"[..], "ISO-8859-1", "é\u{80}"),
        ("latin1", b"\xe9", "ISO-8859-1", "é"),
        ("windows-1252", b"\xe9\x80", "windows-1252", "é€"),
        ("iso-8859-15", b"\xa4", "ISO-8859-15", "€"),
        ("Shift_JIS", b"\x93\xfa\x96\x7b", "Shift_JIS", "日本"),
        ("GB2312", b"\xc8\xd5\xb1\xbe", "GBK", "日本"),
        ("utf-8", "é".as_bytes(), "UTF-8", "é"),
        ("US-ASCII", b"e", "US-ASCII", "e"),
        // Both declarations are wrong, but Pacemaker accepts them.
        ("utf-16", "é".as_bytes(), "UTF-8", "é"),
        ("CP850", b"e", "UTF-8", "e"),
    ] {
        for head in [
            format!("<?xml version=\"1.0\" encoding=\"{declared}\"?>"),
            format!("<?xml version='1.0'\n encoding = '{declared}' standalone='yes'?>"),
        ] {
            let document = [head.as_bytes(), b"<a>", bytes, b"</a>"].concat();
            let expected = format!("{head}<a>{text}</a>");
            assert_eq!(round_trip(&document), (expected, name));
        }
    }

    let marked = "\u{feff}<?xml version='1.0' encoding='ISO-8859-1'?><a>é</a>";
    assert_eq!(round_trip(marked.as_bytes()), (marked.to_owned(), "UTF-8"));
    assert_eq!(
        round_trip("<a b=\"encoding='x'\">é</a>".as_bytes()).1,
        "UTF-8"
    );
}

#[test]
fn accepts_any_bytes_in_daemon_settings() {
    for text in [
        &b"# r\xe9seau\nquorum {\n}\n"[..],
        b"listen_tcp = 1 # \xe9\n",
    ] {
        assert_eq!(round_trip(text).1, "ISO-8859-1");
    }
    assert_eq!(round_trip("# réseau\nquorum {\n}\n".as_bytes()).1, "UTF-8");
}

#[test]
fn reports_position_of_invalid_bytes() {
    let at = |line, column| Position { line, column };
    let misencoded = |bytes: &[u8]| match decode_error(bytes) {
        SourceError::Misencoded { encoding, position } => (encoding.name(), position),
        other => panic!("{other}"),
    };
    assert_eq!(misencoded(b"<a>\n\xc3\xa9\xe9</a>"), ("UTF-8", at(2, 2)));
    let ascii = b"<?xml version='1.0' encoding='ascii'?>\n\xe9";
    assert_eq!(misencoded(ascii), ("US-ASCII", at(2, 1)));
    let mut odd = utf16("\u{feff}<a/>\n", u16::to_le_bytes);
    odd.push(b'x');
    assert_eq!(misencoded(&odd), ("UTF-16LE", at(2, 1)));
    let japanese = b"<?xml version='1.0' encoding='Shift_JIS'?>\n<a>\x81\xff";
    assert_eq!(misencoded(japanese), ("Shift_JIS", at(2, 4)));
}

#[test]
fn reports_position_of_wrong_declaration() {
    let head = |name: &str| format!("<?xml version='1.0' encoding='{name}'?><a>é</a>");
    let position = Position {
        line: 1,
        column: 31,
    };
    let encoding = Encoding::default();
    assert_eq!(
        decode_error(head("UTF-16LE").as_bytes()),
        SourceError::Misdeclared { encoding, position }
    );
    assert_eq!(
        decode_error(head("klingon").as_bytes()),
        SourceError::UnknownEncoding { position }
    );
    let misspelled = head("UFT-8").replace('é', "e");
    assert_eq!(
        decode_error(misspelled.as_bytes()),
        SourceError::UnknownEncoding { position }
    );
    let encoding = Encoding::from_name("UTF-16LE").unwrap();
    assert_eq!(
        decode_error(&utf16(&head("ISO-8859-1"), u16::to_le_bytes)),
        SourceError::Misdeclared { encoding, position }
    );
    let other = utf16(&head("UTF-16BE"), u16::to_le_bytes);
    assert!(matches!(
        decode_error(&other),
        SourceError::Misdeclared { .. }
    ));
    let marked = "\u{feff}".to_owned() + &head("UTF-8");
    assert_eq!(round_trip(&utf16(&marked, u16::to_be_bytes)).1, "UTF-16BE");
}

#[test]
fn reports_unencodable_character() {
    for name in ["ISO-8859-1", "US-ASCII", "windows-1252"] {
        let head = format!("<?xml version='1.0' encoding='{name}'?>\n<a/>");
        let source = SourceFile::from_bytes("t", head.clone().into_bytes()).unwrap();
        let error = source.with_text(head + "漢").to_bytes().unwrap_err();
        let expected = format!(
            "U+6F22 at line 2, column 5 does not exist in {name}; save the file as UTF-8 first"
        );
        assert_eq!(error.to_string(), expected);
    }
}

#[test]
fn rejects_empty_and_binary_input() {
    let read = |bytes: &[u8]| SourceFile::from_bytes("t", bytes.to_vec()).map(|_| ());
    assert_eq!(read(b""), Err(SourceError::Empty));
    assert_eq!(read(b" \n\t"), Err(SourceError::Empty));
    assert_eq!(read(b"\xef\xbb\xbf"), Err(SourceError::Empty));
    assert_eq!(read(b"\xff\xfe"), Err(SourceError::Empty));
    assert_eq!(read(b"\x7fELF\0"), Err(SourceError::Binary));
    assert_eq!(read(b"\xff\xfe\0\0<\0\0\0"), Err(SourceError::Binary));
    assert_eq!(read(b"PK\x03\x04\0"), Err(SourceError::Archive));
    assert_eq!(read(b"<a/>"), Ok(()));
}

#[test]
fn converts_classic_mac_line_endings() {
    let decode = |text: &str| SourceFile::from_bytes("t", text.into()).unwrap();
    assert_eq!(decode("node a\rnode b\r").text(), "node a\nnode b\n");
    for text in [
        "node a\rnode b\n",
        " <a/>\r<!-- b -->",
        "totem {\r  version: 2\r}\r",
    ] {
        assert_eq!(decode(text).text(), text);
    }
}
