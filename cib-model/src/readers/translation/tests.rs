use super::*;
use crate::readers::draft::SpannedText;

/// Builds the translation of `primitive vip IPaddr2 params ip="a&b" nic=` without the crm reader.
fn sample_translation() -> (SourceFile, Translation) {
    let text = "primitive vip IPaddr2 params ip=\"a&b\" nic=";
    let original = SourceFile::new("crm", text);
    let word = |word: &str| SpannedText::verbatim(word, text.find(word).unwrap());
    let span = |at: &str| word(at).span();
    let pair = |name: &str, value: SpannedText| {
        Element::new("nvpair", span(name))
            .with_default_id(format!("vip-params-{name}"))
            .with("name", word(name))
            .with("value", value)
    };
    let mut params = Element::new("instance_attributes", span("params")).with_default_id("vip");
    params.push(pair("ip", word("a&b")));
    params.push(pair("nic", SpannedText::replaced("", Span::new(42, 42))));
    let mut vip = Element::new("primitive", span("primitive"))
        .with("id", word("vip"))
        .with("class", SpannedText::synthetic("ocf"))
        .with("type", word("IPaddr2"));
    vip.push(params);
    let mut resources = Element::new("resources", span("primitive"));
    resources.push(vip);
    let mut configuration = Element::new("configuration", span("primitive"));
    configuration.push(resources);
    let draft = Draft {
        configuration,
        gaps: vec![Gap::Ids],
        ..Draft::empty()
    };
    let translation = Translation::new(&original, Language::Crm, draft);
    (original, translation)
}

#[test]
fn maps_xml_spans_to_original_text() {
    let (original, translation) = sample_translation();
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
fn appends_number_to_duplicate_id() {
    let (_, translation) = sample_translation();
    let parsed = translation.parse().unwrap();
    let ids = parsed.ids();
    assert!(ids.contains("vip") && ids.contains("vip-0"), "{ids:?}");
}

#[test]
fn escapes_any_character() {
    let original = SourceFile::new("t", "x");
    let value = "\0\u{1}<>&\"'\t\r\n\u{fffe}é";
    let root = Element::new("configuration", Span::new(0, 1))
        .with("description", SpannedText::replaced(value, Span::new(0, 1)));
    let draft = Draft {
        configuration: root,
        gaps: Vec::new(),
        ..Draft::empty()
    };
    let translation = Translation::new(&original, Language::Crm, draft);
    let parsed = translation.parse().unwrap();
    let written = &parsed.cib.configuration.as_ref().unwrap().extra.attributes[0];
    let expected = value.replace(['\0', '\u{1}', '\u{fffe}'], "\u{fffd}");
    assert_eq!(written.value.as_str(), expected);
}
