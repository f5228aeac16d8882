//! Texts that are broken as people break them: what is said of each, where, and whether the rest can be read.

#![expect(
    clippy::unwrap_used,
    reason = "clippy sees tests only in the functions marked so, and this file is nothing else"
)]

use std::fmt::Write as _;

use cib_model::cib::RawElement;
use cib_model::xml::XmlRecovery;
use cib_model::{SourceFile, Span, parse};
use proptest::prelude::*;
use proptest::test_runner::RngSeed;

const SOUND: &str = r#"<configuration>
  <nodes>
    <!-- the first -->
    <node id="1" uname="n1"/>
  </nodes>
</configuration>
"#;

/// A change of the sound document: what stood there, what stands there now, and then the beginning of each message with what
/// is at its place.
type Change = (
    &'static str,
    &'static str,
    &'static [(&'static str, &'static str)],
);

/// After these, the text still says what it said.
const HARMLESS: &[Change] = &[
    (r#""n1""#, "“n1”", &[("typographic quote `“`", "“")]),
    (r#""n1""#, "\"n1”", &[("typographic quote `”`", "”")]),
    (r#""n1""#, "“n1\"", &[("typographic quote `“`", "“")]),
    (r#""n1""#, "„n1“", &[("typographic quote `„`", "„")]),
    (r#""n1""#, "‘n1’", &[("typographic quote `‘`", "‘")]),
    (r#""n1""#, "«n1»", &[("typographic quote `«`", "«")]),
    (
        r#""1" uname="n1""#,
        "\"1” uname=\"n1”",
        &[("typographic quote `”`", "”")],
    ),
    (
        r#""1" u"#,
        "\"1\"\u{a0}u",
        &[("no-break space (U+00A0) in a tag", "\u{a0}")],
    ),
    (
        r#""1" u"#,
        "\"1\" \u{200b}u",
        &[("invisible character (U+200B)", "\u{200b}")],
    ),
    (
        r#""1" u"#,
        "\"1\"\u{3000}u",
        &[("special space (U+3000)", "\u{3000}")],
    ),
    (
        r#""1" u"#,
        r#""1"u"#,
        &[("no space between two attributes", "uname")],
    ),
    (
        "the first",
        "the -- first",
        &[("`--` inside a comment", "--")],
    ),
    (
        "the first -",
        "the first --",
        &[("`--` inside a comment", "-")],
    ),
    (
        "<configuration>",
        "$ cibadmin -Q\n<configuration>",
        &[("text before the conf", "$ cibadmin -Q")],
    ),
    (
        "<configuration>",
        "\n<?xml version='1.0'?>\n<configuration>",
        &[("the XML declaration is not at the start", "<?xml ")],
    ),
    (
        "</configuration>\n",
        "</configuration>\n$ ",
        &[("text after the end", "$")],
    ),
    (
        "</configuration>\n",
        "</configuration>\n<?xml version='1.0'?>\n<cib/>\n",
        &[("a second document starts here", "<?xml version='1.0'?>")],
    ),
    (
        "n1",
        "\u{1b}[32mn1\u{1b}[0m",
        &[("the text has color codes", "\u{1b}[32m")],
    ),
];

/// After these, nobody knows for sure what the text was to say.
const HARMFUL: &[Change] = &[
    (r#""n1""#, "n1", &[("value without quotes", "n1")]),
    (r#""n1""#, "my node", &[("value without quotes", "my")]),
    (r#""n1""#, r#""n1"#, &[("the closing quote", "\"")]),
    (r#""1""#, r#""1"#, &[("the closing quote", "\"")]),
    (r#""n1""#, r#""n"1"""#, &[("a quote inside a value", "\"")]),
    (
        r#""n1""#,
        r#"\"n1\""#,
        &[("backslash before a quote", "\\")],
    ),
    (r#"="n1""#, r#" "n1""#, &[("no `=` between", "uname")]),
    (r#"="n1""#, "", &[("attribute without a value", "uname")]),
    (
        "n1",
        "n&nbsp;1",
        &[("XML does not define this entity", "&nbsp;")],
    ),
    ("n1", "n&amp1", &[("`&` is not escaped", "&")]),
    (r#""n1"/>"#, r#""n1""#, &[("the `>` at the end", "<node")]),
    (
        r#""n1"/>"#,
        r#""n1">"#,
        &[("expected `</node>`, found `</nodes>`", "<")],
    ),
    (" -->", "", &[("the end of this comment", "<!--")]),
    (
        "the",
        "<!-- the --> and",
        &[("a comment inside a comment", "<!--")],
    ),
    (
        "\n</configuration>\n",
        "",
        &[("the file ends before the configuration does", ">")],
    ),
    (
        r#"n1"/>
  </nodes>
</configuration>"#,
        "n",
        &[("the file ends before the configuration does", "n")],
    ),
    (
        "</configuration>\n",
        "</configuration>\n</cib>\n",
        &[("an end tag without a start tag", "</cib>")],
    ),
    (
        "  <nodes>",
        "<<<<<<< HEAD\n  <nodes>\n=======\n  <nodes id='x'>\n>>>>>>> b",
        &[("merge conflict", "<<<<<<< HEAD")],
    ),
];

/// What is wrong, and whether the rest says what the sound document says.
fn salvaged(text: &str) -> (Vec<(String, String)>, bool) {
    let source = SourceFile::new("t", text);
    let salvage = XmlRecovery::of(&source);
    let flaws = salvage.flaws().iter();
    let flaws: Vec<_> = flaws
        .map(|flaw| (flaw.message.clone(), source.slice(flaw.span).to_owned()))
        .collect();
    let error = parse(&source).unwrap_err();
    assert_eq!(flaws[0].0, error.message, "{text}");
    let sound = SourceFile::new("t", SOUND);
    let is_same = salvage.rest().map(|rest| {
        assert_eq!(
            parse(rest).unwrap().cib,
            parse(&sound).unwrap().cib,
            "{text}"
        );
    });
    (flaws, is_same.is_some())
}

#[test]
fn each_cause_is_named_at_its_place() {
    let all = HARMLESS.iter().map(|change| (change, true));
    for ((old, new, expected), is_read) in all.chain(HARMFUL.iter().map(|change| (change, false))) {
        assert!(SOUND.contains(old), "{old}");
        let text = SOUND.replacen(old, new, 1);
        let (flaws, is_same) = salvaged(&text);
        let is_found = flaws.len() == expected.len()
            && flaws
                .iter()
                .zip(*expected)
                .all(|(found, (message, place))| found.0.starts_with(message) && found.1 == *place);
        assert!(is_found, "{text}\n{flaws:#?}");
        assert_eq!(is_same, is_read, "{text}\n{flaws:#?}");
    }
}

#[test]
fn what_was_done_to_the_whole_text_is_undone() {
    let mut numbered = String::new();
    for (number, line) in (1..).zip(SOUND.lines()) {
        writeln!(numbered, "{number:6}\t{line}").unwrap();
    }
    let quoted = format!(
        "You wrote:\n> {}\nbye\n",
        SOUND.trim_end().replace('\n', "\n> ")
    );
    let escaped = SOUND
        .replace('<', "&lt;")
        .replace('>', "&gt;")
        .replace('"', "&quot;");
    for (text, message) in [
        (numbered, "the lines start with line numbers"),
        (quoted, "the lines start with `>`"),
        (format!("From the web:\n{escaped}"), "the tags are escaped"),
        (escaped, "the tags are escaped"),
        (SOUND.replace('"', "”"), "typographic quote `”`"),
        (
            format!("<!DOCTYPE html><html><pre>{SOUND}</pre></html>"),
            "text before",
        ),
    ] {
        let (flaws, is_same) = salvaged(&text);
        assert!(
            flaws.iter().any(|flaw| flaw.0.starts_with(message)),
            "{text}\n{flaws:#?}"
        );
        assert!(is_same, "{text}\n{flaws:#?}");
    }
}

#[test]
fn what_should_be_escaped_is_what_was_written() {
    for (written, meant) in [
        ("a & b", "a &amp; b"),
        ("a&b;", "a&amp;b;"),
        ("a < b", "a &lt; b"),
        ("<none>", "&lt;none>"),
    ] {
        let text = |name: &str| format!("<nodes><node uname=\"{name}\" id=\"1\"/></nodes>");
        let source = SourceFile::new("t", text(written));
        let salvage = XmlRecovery::of(&source);
        let rest = salvage.rest().map(SourceFile::text);
        let is_entity = written.contains("b;");
        assert_eq!(
            rest,
            (!is_entity).then_some(&*text(meant)),
            "{:#?}",
            salvage.flaws()
        );
    }
}

#[test]
fn the_same_flaw_is_said_once_with_its_lines() {
    let nodes = "  <node id=“1”/>\n".repeat(9);
    let source = SourceFile::new("t", format!("<nodes>\n{nodes}</nodes>\n"));
    let salvage = XmlRecovery::of(&source);
    let [flaw] = salvage.flaws() else {
        panic!("{:#?}", salvage.flaws());
    };
    assert!(
        flaw.message
            .ends_with(" (also in lines 3, 4, 5 and 5 more)"),
        "{}",
        flaw.message
    );
    assert_eq!(source.position(flaw.span.start()).line, 2);
}

#[test]
fn a_configuration_in_another_document_is_read_in_its_place() {
    let text = format!(
        "<pacemaker-result request=\"cibadmin\"><output><![CDATA[{SOUND}]]></output><status code=\"0\"/></pacemaker-result>"
    );
    let source = SourceFile::new("t", text);
    let salvage = XmlRecovery::of(&source);
    assert!(salvage.flaws().is_empty());
    let parsed = parse(salvage.rest().unwrap()).unwrap();
    let node = parsed.cib.nodes().next().unwrap();
    let place = salvage.original(node.uname.as_ref().unwrap().span());
    assert_eq!(source.slice(place), "n1");
    assert_eq!(source.position(place.start()).line, 4);
}

/// Whether each value that is written as it is read is found again in the text.
fn check_places(source: &SourceFile, salvage: &XmlRecovery, element: &RawElement<'_>) {
    for attribute in element.nodes.iter().flat_map(|node| &node.attributes) {
        if attribute.value.is_verbatim() {
            let place = salvage.original(attribute.value.span());
            assert_eq!(
                source.slice(place),
                attribute.value.as_str(),
                "{}",
                source.text()
            );
        }
    }
}

fn damaged() -> impl Strategy<Value = String> {
    const PIECES: [&str; 24] = [
        "\"", "'", "“", "”", "\u{a0}", "&", "&lt;", "<", ">", "/", "=", "-", "--", "<!--", "-->",
        "<?xml ", "?>", "\n", " ", "]]>", "</nodes>", "<cib>", "> ", "1 ",
    ];
    let length = SOUND.len();
    let change = (0..length, 0..4_usize, proptest::sample::select(&PIECES[..]));
    let end = prop_oneof![3 => Just(length * 9), 1 => 0..length];
    (proptest::collection::vec(change, 0..4), end).prop_map(|(changes, end)| {
        let mut text = SOUND.to_owned();
        for (start, length, piece) in changes {
            let floor = |at: usize| {
                (0..=at.min(text.len()))
                    .rev()
                    .find(|at| text.is_char_boundary(*at))
                    .unwrap()
            };
            let place = floor(start)..floor(start + length);
            text.replace_range(place, piece);
        }
        let end = (0..=end.min(text.len()))
            .rev()
            .find(|at| text.is_char_boundary(*at))
            .unwrap();
        text.truncate(end);
        text
    })
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 4000, rng_seed: RngSeed::Fixed(15), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn whatever_is_damaged_is_said_within_the_text(text in damaged()) {
        let source = SourceFile::new("t", text);
        let salvage = XmlRecovery::of(&source);
        let parsed = parse(&source);
        prop_assert_eq!(salvage.flaws().is_empty(), parsed.is_ok(), "{}", source.text());
        for flaw in salvage.flaws() {
            prop_assert!(source.text().get(flaw.span.range()).is_some(), "{}\n{:?}", source.text(), flaw);
        }
        if parsed.is_ok() {
            prop_assert!(salvage.rest().is_none());
        }
        if let Some(rest) = salvage.rest() {
            let rest = parse(rest).unwrap();
            prop_assert!(source.text().get(salvage.original(Span::new(0, 9)).range()).is_some());
            if let Some(configuration) = rest.raw_configuration() {
                check_places(&source, &salvage, &configuration);
            }
        }
    }
}
