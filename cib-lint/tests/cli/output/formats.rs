//! Checks that all output formats report the same findings, whatever characters the input contains.

use crate::support::parsed_output::{FORMATS, ParsedFinding};
use crate::support::sandbox::Sandbox;

/// XML-escaped strings that have a special meaning in some output format or its viewer.
const SPECIAL_STRINGS: &[&str] = &[
    "a|b",
    "&lt;img src=x>",
    "t`ick",
    "t``w`o",
    "%0A::error::x",
    "x]]&gt;y",
    "&quot;q&quot; 's'",
    "l&#10;::warning::y",
    "r&#13;&#9;t",
    "d&#x7f;d&#x85;",
    "r&#x202e;l",
    "&amp;amp;",
    "🦓",
    "*s* _u_ ~~d~~",
    "@team #12",
    "[l](x) ![i](y)",
    "https://h.example/x",
    "a, b:c=d",
    "$m$ \\",
    "--&gt;",
];

fn cib_with_special_strings() -> String {
    let primitive = |odd: &&str| {
        format!("  <primitive id=\"{odd}\" class=\"ocf\" provider=\"{odd}\" type=\"Dummy\"/>\n")
    };
    let all: String = SPECIAL_STRINGS.iter().map(primitive).collect();
    format!("<resources>\n{all}</resources>\n")
}

#[test]
#[ignore = "slow: many combinations"]
fn every_format_escapes_special_characters() {
    let odd_name = "a|<b>`,:%]]>\u{fffe}\n::error::.xml";
    let cib = cib_with_special_strings();
    let sandbox = Sandbox::new(&[("cib.xml", cib.as_bytes()), (odd_name, cib.as_bytes())]);
    let findings = |format: &str, read: fn(&str) -> Vec<ParsedFinding>| {
        let result = sandbox.run(&["cib.xml", odd_name, "--format", format]);
        assert_eq!(
            (result.code, &*result.other_messages()),
            (1, ""),
            "{format}"
        );
        let mut all = read(&result.stdout);
        all.retain(|(_, rule, _)| rule != "not-checked");
        all.sort();
        all
    };
    let (_, json) = FORMATS[0];
    let expected = findings("json", json);
    assert!(expected.len() > 2 * SPECIAL_STRINGS.len(), "{expected:?}");
    for (format, read) in FORMATS {
        let (mut parsed, mut expected) = (findings(format, *read), expected.clone());
        // The HTML report orders findings by severity.
        if *format == "html" {
            parsed.sort();
            expected.sort();
        }
        assert_eq!(parsed.len(), expected.len(), "{format}");
        for (parsed, expected) in parsed.iter().zip(&expected) {
            let (line, rule, message) = expected;
            let is_same = (&parsed.0, &parsed.1) == (line, rule) && parsed.2.starts_with(message);
            assert!(is_same, "{format}: {parsed:?}, {expected:?}");
        }
    }
}
