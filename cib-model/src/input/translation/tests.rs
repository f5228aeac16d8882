use super::*;
use crate::input::draft::Phrase;

/// `primitive vip IPaddr2 params ip="a&b" nic=` by hand.
fn translated() -> (SourceFile, Translation) {
    let text = "primitive vip IPaddr2 params ip=\"a&b\" nic=";
    let original = SourceFile::new("crm", text);
    let word = |word: &str| Phrase::same(word, text.find(word).unwrap());
    let place = |at: &str| word(at).place();
    let pair = |name: &str, value: Phrase| {
        Element::new("nvpair", place(name))
            .with_id_like(format!("vip-params-{name}"))
            .with("name", word(name))
            .with("value", value)
    };
    let mut params = Element::new("instance_attributes", place("params")).with_id_like("vip");
    params.push(pair("ip", word("a&b")));
    params.push(pair("nic", Phrase::instead("", Span::new(42, 42))));
    let mut vip = Element::new("primitive", place("primitive"))
        .with("id", word("vip"))
        .with("class", Phrase::nowhere("ocf"))
        .with("type", word("IPaddr2"));
    vip.push(params);
    let mut resources = Element::new("resources", place("primitive"));
    resources.push(vip);
    let mut configuration = Element::new("configuration", place("primitive"));
    configuration.push(resources);
    let draft = Draft {
        ignored: Vec::new(),
        configuration,
        gaps: vec![Gap::Ids],
        unread: Vec::new(),
        damage: None,
        commands: Vec::new(),
        output: Vec::new(),
    };
    let translation = Translation::new(&original, Language::Crm, draft);
    (original, translation)
}

#[test]
fn what_is_found_in_the_xml_is_known_in_the_text() {
    let (original, translation) = translated();
    let parsed = translation.parse().unwrap();
    let vip = parsed.cib.primitives().next().unwrap();
    let at = |span| translation.original(span).map(|span| original.slice(span));
    assert_eq!(at(vip.place.tag), Some("primitive"));
    assert_eq!(at(vip.id.as_ref().unwrap().span()), Some("vip"));
    assert_eq!(at(vip.kind.as_ref().unwrap().part(&(0..2))), Some("IP"));
    assert_eq!(at(vip.class.as_ref().unwrap().span()), None, "implied");
    let set = &vip.instance_attributes[0];
    let ip = set.pairs[0].value.as_ref().unwrap();
    assert_eq!((ip.as_str(), at(ip.span())), ("a&b", Some("a&b")));
    let nic = set.pairs[1].value.as_ref().unwrap();
    assert_eq!((nic.as_str(), at(nic.span())), ("", Some("nic")));
    assert_eq!(at(Span::NONE), None);
    assert_eq!(at(vip.place.whole), Some(original.text()));
}

#[test]
fn an_id_that_is_taken_gets_a_number() {
    let (_, translation) = translated();
    let parsed = translation.parse().unwrap();
    let ids = parsed.ids();
    assert!(ids.contains("vip") && ids.contains("vip-0"), "{ids:?}");
}

#[test]
fn any_character_can_be_written() {
    let original = SourceFile::new("t", "x");
    let value = "\0\u{1}<>&\"'\t\r\n\u{fffe}é";
    let root = Element::new("configuration", Span::new(0, 1))
        .with("description", Phrase::instead(value, Span::new(0, 1)));
    let draft = Draft {
        ignored: Vec::new(),
        configuration: root,
        gaps: Vec::new(),
        unread: Vec::new(),
        damage: None,
        commands: Vec::new(),
        output: Vec::new(),
    };
    let translation = Translation::new(&original, Language::Crm, draft);
    let parsed = translation.parse().unwrap();
    let written = &parsed.cib.configuration.as_ref().unwrap().extra.attributes[0];
    let expected = value.replace(['\0', '\u{1}', '\u{fffe}'], "\u{fffd}");
    assert_eq!(written.value.as_str(), expected);
}
