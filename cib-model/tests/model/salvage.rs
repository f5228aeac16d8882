//! Tests of XML error recovery: the message and span for each typical mistake, and whether the configuration is
//! recovered.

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

const VALID_DOCUMENT: &str = r#"<configuration>
  <nodes>
    <!-- the first -->
    <node id="1" uname="n1"/>
  </nodes>
</configuration>
"#;

/// A mutation of the valid document: the old text, its replacement, and for each expected error the start of its
/// message and the text at its span.
type Mutation = (
    &'static str,
    &'static str,
    &'static [(&'static str, &'static str)],
);

/// Mutations that leave the meaning unambiguous, so that the configuration is recovered.
const RECOVERABLE: &[Mutation] = &[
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

/// Mutations that make the meaning ambiguous, so that nothing is recovered.
const UNRECOVERABLE: &[Mutation] = &[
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

/// Returns each error's message and text, and whether a configuration was recovered. Asserts that it equals the valid
/// document.
fn recover(text: &str) -> (Vec<(String, String)>, bool) {
    let source = SourceFile::new("t", text);
    let salvage = XmlRecovery::of(&source);
    let flaws = salvage.flaws().iter();
    let flaws: Vec<_> = flaws
        .map(|flaw| (flaw.message.clone(), source.slice(flaw.span).to_owned()))
        .collect();
    let error = parse(&source).unwrap_err();
    assert_eq!(flaws[0].0, error.message, "{text}");
    let sound = SourceFile::new("t", VALID_DOCUMENT);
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
fn reports_each_cause_with_its_span() {
    let all = RECOVERABLE.iter().map(|change| (change, true));
    for ((old, new, expected), is_read) in
        all.chain(UNRECOVERABLE.iter().map(|change| (change, false)))
    {
        assert!(VALID_DOCUMENT.contains(old), "{old}");
        let text = VALID_DOCUMENT.replacen(old, new, 1);
        let (flaws, is_same) = recover(&text);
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
fn undoes_line_prefixes_and_html_escapes() {
    let mut numbered = String::new();
    for (number, line) in (1..).zip(VALID_DOCUMENT.lines()) {
        writeln!(numbered, "{number:6}\t{line}").unwrap();
    }
    let quoted = format!(
        "You wrote:\n> {}\nbye\n",
        VALID_DOCUMENT.trim_end().replace('\n', "\n> ")
    );
    let escaped = VALID_DOCUMENT
        .replace('<', "&lt;")
        .replace('>', "&gt;")
        .replace('"', "&quot;");
    for (text, message) in [
        (numbered, "the lines start with line numbers"),
        (quoted, "the lines start with `>`"),
        (format!("From the web:\n{escaped}"), "the tags are escaped"),
        (escaped, "the tags are escaped"),
        (VALID_DOCUMENT.replace('"', "”"), "typographic quote `”`"),
        (
            format!("<!DOCTYPE html><html><pre>{VALID_DOCUMENT}</pre></html>"),
            "text before",
        ),
    ] {
        let (flaws, is_same) = recover(&text);
        assert!(
            flaws.iter().any(|flaw| flaw.0.starts_with(message)),
            "{text}\n{flaws:#?}"
        );
        assert!(is_same, "{text}\n{flaws:#?}");
    }
}

#[test]
fn escapes_bare_ampersand_and_less_than() {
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
fn reports_repeated_error_once_with_lines() {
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
fn extracts_configuration_from_cibadmin_result() {
    let text = format!(
        "<pacemaker-result request=\"cibadmin\"><output><![CDATA[{VALID_DOCUMENT}]]></output><status code=\"0\"/></pacemaker-result>"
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

/// Asserts that the span of each unescaped value maps back to the same text in the original.
fn assert_spans_map_back(source: &SourceFile, salvage: &XmlRecovery, element: &RawElement<'_>) {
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

fn damaged_document() -> impl Strategy<Value = String> {
    const PIECES: [&str; 24] = [
        "\"", "'", "“", "”", "\u{a0}", "&", "&lt;", "<", ">", "/", "=", "-", "--", "<!--", "-->",
        "<?xml ", "?>", "\n", " ", "]]>", "</nodes>", "<cib>", "> ", "1 ",
    ];
    let length = VALID_DOCUMENT.len();
    let change = (0..length, 0..4_usize, proptest::sample::select(&PIECES[..]));
    let end = prop_oneof![3 => Just(length * 9), 1 => 0..length];
    (proptest::collection::vec(change, 0..4), end).prop_map(|(changes, end)| {
        let mut text = VALID_DOCUMENT.to_owned();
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
    fn error_spans_stay_within_damaged_text(text in damaged_document()) {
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
                assert_spans_map_back(&source, &salvage, &configuration);
            }
        }
    }
}
