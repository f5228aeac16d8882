//! All formats tell the same, whatever is in a configuration.

use crate::place::Place;
use crate::told::{FORMATS, Told};

/// Texts in which a format, or who shows it, could see something else, as XML has them.
const ODD: &[&str] = &[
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

fn odd_cluster() -> String {
    let primitive = |odd: &&str| {
        format!("  <primitive id=\"{odd}\" class=\"ocf\" provider=\"{odd}\" type=\"Dummy\"/>\n")
    };
    let all: String = ODD.iter().map(primitive).collect();
    format!("<resources>\n{all}</resources>\n")
}

#[test]
fn odd_texts_are_told_as_texts_in_every_format() {
    let odd_name = "a|<b>`,:%]]>\u{fffe}\n::error::.xml";
    let cib = odd_cluster();
    let place = Place::new(&[("cib.xml", cib.as_bytes()), (odd_name, cib.as_bytes())]);
    let findings = |format: &str, read: fn(&str) -> Vec<Told>| {
        let said = place.run(&["cib.xml", odd_name, "--format", format]);
        assert_eq!((said.code, &*said.other_messages()), (1, ""), "{format}");
        let mut all = read(&said.stdout);
        all.retain(|(_, rule, _)| rule != "not-checked");
        all.sort();
        all
    };
    let (_, json) = FORMATS[0];
    let expected = findings("json", json);
    assert!(expected.len() > 2 * ODD.len(), "{expected:?}");
    for (format, read) in FORMATS {
        let told = findings(format, *read);
        assert_eq!(told.len(), expected.len(), "{format}");
        for (told, expected) in told.iter().zip(&expected) {
            let (line, rule, message) = expected;
            let is_same = (&told.0, &told.1) == (line, rule) && told.2.starts_with(message);
            assert!(is_same, "{format}: {told:?}, {expected:?}");
        }
    }
}
