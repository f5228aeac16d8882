//! Parses a case file into examples.

use cib_model::Version;
use cib_model::value::{Date, DateTime, Scalar as _};
use cib_rules::Example;

use super::assemble::{Pool, assemble};

/// Parses a case file into its bad and its good cases.
pub(super) fn parse_cases(text: &str, base: &str) -> Result<(Vec<Example>, Vec<Example>), String> {
    let (shared, cases) = match text.split_once("== ") {
        Some((shared, _)) => (shared, &text[shared.len()..]),
        None => return Err("no line starts with `== bad:` or `== good:`".to_owned()),
    };
    let pool = Pool::new(base, shared)?;
    let (mut bad, mut good) = (Vec::new(), Vec::new());
    for case in split_at_lines(cases, "== ") {
        let (head, body) = case.split_once('\n').unwrap_or((case, ""));
        let (kind, title) = head.split_once(": ").unwrap_or((head, ""));
        let list = match kind {
            "== bad" => &mut bad,
            "== good" => &mut good,
            _ => {
                return Err(format!(
                    "`{head}` is neither `== bad: TITLE` nor `== good: TITLE`"
                ));
            }
        };
        let example =
            parse_example(title, body, &pool).map_err(|error| format!("{title}: {error}"))?;
        list.push(example);
    }
    Ok((bad, good))
}

/// Splits a text before each line that begins with `start`.
fn split_at_lines<'t>(text: &'t str, start: &str) -> Vec<&'t str> {
    let mut pieces = Vec::new();
    let mut rest = text;
    let separator = format!("\n{start}");
    while let Some(at) = rest.find(&separator) {
        pieces.push(&rest[..=at]);
        rest = &rest[at + 1..];
    }
    pieces.push(rest);
    pieces
}

fn parse_example(title: &str, body: &str, pool: &Pool) -> Result<Example, String> {
    let mut example = Example::new(leak_str(title), "");
    let mut with = "";
    let mut cib = None;
    let mut rest = body;
    while let Some((key, value, after)) = parse_setting(rest) {
        match key {
            "with" => with = value,
            "cib" => cib = Some(value),
            "pacemaker" => example.pacemaker = Some(parse_version(value)?),
            "target" => example.target = Some(parse_version(value)?),
            "platform" => example.platform = Some(leak_str(value)),
            "now" => example.now = Some(parse_time(value)?),
            "profiles" => {
                let profiles: Vec<_> = value.split_whitespace().map(leak_str).collect();
                example.profiles = profiles.leak();
            }
            _ => return Err(format!("there is no setting `{key}`")),
        }
        rest = after;
    }
    let mut pieces = split_at_lines(rest, "-- ").into_iter();
    let first = pieces.next().unwrap_or_default();
    let (xml, first_file) = match first.strip_prefix("-- ") {
        Some(_) => ("", Some(first)),
        None => (first, None),
    };
    let files: Result<Vec<_>, _> = first_file
        .into_iter()
        .chain(pieces)
        .map(parse_file)
        .collect();
    example.files = files?.leak();
    example.xml = leak_str(&assemble(xml, with, cib, pool)?);
    Ok(example)
}

/// Parses a leading `KEY: VALUE` line, and returns the key, the value and the remaining text.
fn parse_setting(text: &str) -> Option<(&str, &str, &str)> {
    let (line, after) = text.split_once('\n').unwrap_or((text, ""));
    let (key, value) = line.split_once(':')?;
    let is_word = !key.is_empty() && key.bytes().all(|byte| byte.is_ascii_lowercase());
    is_word.then(|| (key, value.trim(), after))
}

/// Parses a `-- NAME --` header and the file content below it.
fn parse_file(piece: &str) -> Result<(&'static str, &'static str), String> {
    let (head, text) = piece.split_once('\n').unwrap_or((piece, ""));
    let name = head
        .strip_prefix("-- ")
        .and_then(|rest| rest.strip_suffix(" --"));
    let name = name.ok_or_else(|| format!("`{head}` is not `-- NAME --`"))?;
    Ok((leak_str(name), leak_str(&trim_blank_lines(text))))
}

/// Removes the trailing blank lines that separate a text from the next case.
pub(super) fn trim_blank_lines(text: &str) -> String {
    match text.trim_end_matches('\n') {
        "" => String::new(),
        text => format!("{text}\n"),
    }
}

fn parse_version(text: &str) -> Result<Version, String> {
    text.parse().map_err(|error| format!("`{text}`: {error}"))
}

fn parse_time(text: &str) -> Result<DateTime, String> {
    let date = Date::read(text).map_err(|error| format!("`{text}`: {error}"))?;
    Ok(date.in_zone(0))
}

/// Leaks a string, because examples are `'static`. It lives as long as the test program.
fn leak_str(text: &str) -> &'static str {
    text.to_owned().leak()
}

#[cfg(test)]
mod tests {
    use super::*;

    const BASE: &str = r#"<configuration>
  <nodes>
    <node id="1" uname="node1"/>
  </nodes>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database">
      <operations/>
    </primitive>
  </resources>
</configuration>"#;

    #[test]
    fn elements_go_into_their_sections() {
        let text = r#"<primitive id="f" class="stonith" type="fence_xvm"/>

== bad: Title: with a colon
with: node1 «db» f
pacemaker: 2.1.5
now: 2026-07-01
<nvpair id="o" name="stonith-enabled" value="true"/>
<!-- why -->
<rsc_location id="l" rsc="db" node="node1" score="1"/>
-- corosync.conf --
totem {
}

== good: One section
with: db
"#;
        let (bad, good) = parse_cases(text, BASE).unwrap();
        let [case] = &*bad else { panic!("{bad:?}") };
        assert_eq!(case.title, "Title: with a colon");
        assert_eq!(case.pacemaker, Some(Version::new(2, 1, 5)));
        assert_eq!(case.now, Some(DateTime::utc(2026, 7, 1)));
        assert_eq!(case.files, [("corosync.conf", "totem {\n}\n")]);
        let expected = r#"<configuration>
  <crm_config>
    <cluster_property_set id="cib-bootstrap-options">
      <nvpair id="o" name="stonith-enabled" value="true"/>
    </cluster_property_set>
  </crm_config>
  <nodes>
    <node id="1" uname="node1"/>
  </nodes>
  <resources>
    <primitive id="«db»" class="ocf" provider="example" type="database">
      <operations/>
    </primitive>
    <primitive id="f" class="stonith" type="fence_xvm"/>
  </resources>
  <constraints>
    <!-- why -->
    <rsc_location id="l" rsc="db" node="node1" score="1"/>
  </constraints>
</configuration>
"#;
        assert_eq!(case.xml, expected);
        let section = "<resources>\n  <primitive id=\"db\" class=\"ocf\" provider=\"example\" type=\"database\">\n    <operations/>\n  </primitive>\n</resources>\n";
        assert_eq!(good[0].xml, section);
    }

    #[test]
    fn whole_documents_and_sections_are_unchanged() {
        for xml in [
            "<nodes/>\n",
            "<resources>\n\t<«primitive»/>\n</resources>\n",
            "<configuration>\n</configuration>\n",
            "<cib",
        ] {
            let (bad, _) = parse_cases(&format!("== bad: As it is\n{xml}"), BASE).unwrap();
            assert_eq!(bad[0].xml.trim_end(), xml.trim_end());
        }
    }

    #[test]
    fn parse_error_names_its_case() {
        for (text, expected) in [
            ("", "no line starts with `== bad:` or `== good:`"),
            (
                "== ugly: Title\n",
                "`== ugly: Title` is neither `== bad: TITLE` nor `== good: TITLE`",
            ),
            (
                "== bad: Title\nwith: vip\n",
                "Title: `with` names `vip`, which is not shared",
            ),
            (
                "== bad: Title\npacemacer: 2.1.5\n<nodes/>\n",
                "Title: there is no setting `pacemacer`",
            ),
            (
                "== bad: Title\nwith: db\n<cib/>\n",
                "Title: `with` and `cib` are for elements of sections only",
            ),
        ] {
            assert_eq!(parse_cases(text, BASE).unwrap_err(), expected);
        }
    }
}
