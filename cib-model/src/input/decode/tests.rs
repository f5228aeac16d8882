use super::*;

fn utf16(text: &str, to_bytes: fn(u16) -> [u8; 2]) -> Vec<u8> {
    text.encode_utf16().flat_map(to_bytes).collect()
}

/// Decodes the bytes, and asserts that encoding them again gives the same bytes.
#[track_caller]
fn round_trip(bytes: &[u8]) -> (String, &'static str) {
    let source = SourceFile::from_bytes("t", bytes.to_vec()).unwrap();
    assert_eq!(&*source.encode(source.text()).unwrap(), bytes);
    (source.text().to_owned(), source.encoding().unwrap().name())
}

fn decode_error(bytes: &[u8]) -> SourceError {
    SourceFile::from_bytes("t", bytes.to_vec()).unwrap_err()
}

#[test]
fn decodes_utf16_only_with_bom() {
    for (name, to_bytes) in [
        ("UTF-16LE", u16::to_le_bytes as fn(u16) -> [u8; 2]),
        ("UTF-16BE", u16::to_be_bytes),
    ] {
        for text in [
            "<?xml version='1.0'?><a b='é漢🦀'/>\r\n",
            "<a/>",
            "quorum {",
        ] {
            let marked = format!("\u{feff}{text}");
            assert_eq!(round_trip(&utf16(&marked, to_bytes)), (marked, name));
            assert_eq!(decode_error(&utf16(text, to_bytes)), SourceError::Binary);
        }
    }
}

#[test]
fn uses_declared_encoding_without_bom() {
    for (declared, bytes, name, text) in [
        ("ISO-8859-1", &b"\xe9\x80"[..], "windows-1252", "é€"),
        ("latin1", b"\xe9", "windows-1252", "é"),
        ("windows-1252", b"\xe9\x80", "windows-1252", "é€"),
        ("iso-8859-15", b"\xa4", "ISO-8859-15", "€"),
        ("Shift_JIS", b"\x93\xfa\x96\x7b", "Shift_JIS", "日本"),
        ("GB2312", b"\xc8\xd5\xb1\xbe", "GBK", "日本"),
        ("utf-8", "é".as_bytes(), "UTF-8", "é"),
        ("US-ASCII", b"e", "windows-1252", "e"),
        // The library ignores these labels.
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
        let source = SourceFile::from_bytes("t", text.to_vec()).unwrap();
        assert!(source.invalid_bytes().is_some());
        assert_eq!(source.encode(source.text()), Err(EncodingError::Lossy));
    }
    assert_eq!(round_trip("# réseau\nquorum {\n}\n".as_bytes()).1, "UTF-8");
}

#[test]
fn reports_position_of_invalid_bytes() {
    let at = |line, column| Position { line, column };
    let misencoded = |bytes: &[u8]| match decode_error(bytes) {
        SourceError::Misencoded { encoding, position } => (encoding, position),
        other => panic!("{other}"),
    };
    assert_eq!(misencoded(b"<a>\n\xc3\xa9\xe9</a>"), ("UTF-8", at(2, 2)));
    let mut odd = utf16("\u{feff}<a/>\n", u16::to_le_bytes);
    odd.push(b'x');
    assert_eq!(misencoded(&odd), ("UTF-16LE", at(2, 1)));
    let japanese = b"<?xml version='1.0' encoding='Shift_JIS'?>\n<a>\x81\xff";
    assert_eq!(misencoded(japanese), ("Shift_JIS", at(2, 4)));
}

#[test]
fn parser_rejects_wrong_declaration() {
    let head = |name: &str| format!("<?xml version='1.0' encoding='{name}'?><a>é</a>");
    let marked = |name| utf16(&format!("\u{feff}{}", head(name)), u16::to_le_bytes);
    let error = |bytes: Vec<u8>| {
        let source = SourceFile::from_bytes("t", bytes).unwrap();
        let error = crate::parse(&source).err()?;
        Some(source.slice(error.span).to_owned())
    };
    for name in ["UTF-16LE", "klingon", "CP850", "ascii"] {
        assert_eq!(error(head(name).into_bytes()).as_deref(), Some(name));
    }
    for name in ["ISO-8859-1", "UTF-16BE"] {
        assert_eq!(error(marked(name)).as_deref(), Some(name));
    }
    for name in ["UTF-8", "UTF-16", "UTF-16LE"] {
        assert_eq!(error(marked(name)), None);
    }
}

#[test]
fn adds_only_ascii_outside_unicode() {
    for name in ["ISO-8859-1", "US-ASCII", "windows-1252", "UTF-8"] {
        let head = format!("<?xml version='1.0' encoding='{name}'?>\n<a/>");
        let source = SourceFile::from_bytes("t", head.clone().into_bytes()).unwrap();
        let adds = |added: &str| source.encode(&format!("{head}{added}")).is_ok();
        assert!(adds("e") && !adds("\u{fffd}"));
        assert_eq!([adds("é"), adds("漢")], [name == "UTF-8"; 2]);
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
