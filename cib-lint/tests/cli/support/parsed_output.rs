//! Parses each output format the way its consumers do.

use cib_model::{SourceFile, parse};
use serde_json::Value;

/// A finding's line, rule and message. Backticks are removed, because formats turn them into markup.
pub(crate) type ParsedFinding = (u64, String, String);

/// Parses the findings from a report.
type ReportParser = fn(&str) -> Vec<ParsedFinding>;

/// The machine-readable and document formats, each with its parser.
pub(crate) const FORMATS: &[(&str, ReportParser)] = &[
    ("json", parse_json),
    ("concise", parse_concise),
    ("sarif", parse_sarif),
    ("github", parse_github),
    ("gitlab", parse_gitlab),
    ("junit", parse_junit),
    ("checkstyle", parse_checkstyle),
    ("markdown", parse_markdown),
    ("html", parse_html),
];

fn parsed_finding(line: &str, rule: &str, message: &str) -> ParsedFinding {
    let line = line.parse().unwrap();
    (line, rule.to_owned(), message.replace('`', ""))
}

fn parse_json(report: &str) -> Vec<ParsedFinding> {
    let report: Value = serde_json::from_str(report).unwrap();
    let findings = report["findings"].as_array().unwrap().iter();
    let text = |value: &Value| value.as_str().unwrap().to_owned();
    findings
        .map(|it| {
            let line = it["primary"]["start"]["line"].to_string();
            parsed_finding(&line, &text(&it["rule"]), &text(&it["message"]))
        })
        .collect()
}

fn parse_concise(report: &str) -> Vec<ParsedFinding> {
    let lines = report.lines().map(|line| {
        let (position, rest) = line.split_once(": ").unwrap();
        let (rule, message) = rest.split_once("] ").unwrap();
        let (_, rule) = rule.split_once('[').unwrap();
        parsed_finding(position.rsplit(':').nth(1).unwrap(), rule, message)
    });
    lines.collect()
}

fn parse_sarif(report: &str) -> Vec<ParsedFinding> {
    let report: Value = serde_json::from_str(report).unwrap();
    let results = report["runs"][0]["results"].as_array().unwrap().iter();
    results
        .map(|it| {
            let position = &it["locations"][0]["physicalLocation"]["region"]["startLine"];
            let message = it["message"]["text"].as_str().unwrap();
            // SARIF uses braces for placeholders, so literal ones are doubled.
            let message = message.lines().next().unwrap();
            let message = message.replace("{{", "{").replace("}}", "}");
            parsed_finding(
                &position.to_string(),
                it["ruleId"].as_str().unwrap(),
                &message,
            )
        })
        .collect()
}

/// Parses workflow commands the way the GitHub runner does.
fn parse_github(report: &str) -> Vec<ParsedFinding> {
    let data = |text: &str| {
        text.replace("%0D", "\r")
            .replace("%0A", "\n")
            .replace("%25", "%")
    };
    let commands = report.lines().map(|line| {
        let (command, message) = line.strip_prefix("::").unwrap().split_once("::").unwrap();
        let (level, properties) = command.split_once(' ').unwrap();
        assert!(["error", "warning", "notice"].contains(&level), "{line}");
        let property = |name: &str| {
            let mut all = properties.split(',').map(|it| it.split_once('=').unwrap());
            all.find(|(key, _)| *key == name).unwrap().1
        };
        let message = data(message);
        let (message, _) = message.split_once("\nhelp: ").unwrap_or((&message, ""));
        parsed_finding(property("line"), property("title"), message)
    });
    commands.collect()
}

fn parse_gitlab(report: &str) -> Vec<ParsedFinding> {
    let issues: Vec<Value> = serde_json::from_str(report).unwrap();
    let issues = issues.iter().map(|it| {
        assert!(it["fingerprint"].is_string() && it["location"]["path"].is_string());
        assert!(["info", "major", "critical"].contains(&it["severity"].as_str().unwrap()));
        let line = it["location"]["lines"]["begin"].to_string();
        let description = it["description"].as_str().unwrap();
        parsed_finding(&line, it["check_name"].as_str().unwrap(), description)
    });
    issues.collect()
}

fn parse_junit(report: &str) -> Vec<ParsedFinding> {
    assert_well_formed(report);
    let mut all = Vec::new();
    for case in report.split("<testcase").skip(1) {
        let rule = attribute(case, "name");
        for end in ["</failure>", "</system-out>"] {
            let text = case
                .split_once(end)
                .map(|(text, _)| text.rsplit_once('>').unwrap().1);
            let lines = text.into_iter().flat_map(str::lines).map(str::trim);
            for line in lines.filter(|line| !line.is_empty() && !line.starts_with("help: ")) {
                let mut parts = line.splitn(3, ": ");
                let position = parts.next().unwrap();
                let message = unescape(parts.nth(1).unwrap());
                all.push(parsed_finding(
                    position.rsplit(':').nth(1).unwrap(),
                    &rule,
                    &message,
                ));
            }
        }
    }
    all
}

fn parse_checkstyle(report: &str) -> Vec<ParsedFinding> {
    assert_well_formed(report);
    let errors = report.split("<error").skip(1).map(|error| {
        let source = attribute(error, "source");
        let rule = source.strip_prefix("cib-lint.").unwrap();
        parsed_finding(
            &attribute(error, "line"),
            rule,
            &attribute(error, "message"),
        )
    });
    errors.collect()
}

fn parse_markdown(report: &str) -> Vec<ParsedFinding> {
    let rows = report.lines().skip_while(|line| !line.starts_with("|---"));
    let rows = rows.skip(1).take_while(|row| !row.is_empty()).map(|row| {
        // An escaped pipe belongs to its cell, even in a code span.
        let protected = row.replace("\\|", "\0");
        let cells: Vec<_> = protected
            .split('|')
            .map(|it| it.trim().replace('\0', "|"))
            .collect();
        assert_eq!(cells.len(), 6, "{row}");
        let position = &cells[2];
        let parts = cells[3].split('`').enumerate();
        let text: String = parts
            .map(|(index, part)| {
                if index % 2 == 1 {
                    part.to_owned()
                } else {
                    unescape_markdown(part)
                }
            })
            .collect();
        let (message, rule) = text.rsplit_once(" (").unwrap();
        let line = position.rsplit(':').next().unwrap();
        parsed_finding(line, rule.strip_suffix(')').unwrap(), message)
    });
    rows.collect()
}

/// Resolves the escapes of text outside code spans, which must have no markup.
fn unescape_markdown(text: &str) -> String {
    let mut with_entities = String::new();
    let mut characters = text.chars();
    while let Some(character) = characters.next() {
        assert!(!"<[*@~".contains(character), "{text}");
        match if character == '\\' {
            characters.next()
        } else {
            None
        } {
            Some('&') => with_entities.push_str("&amp;"),
            escaped => with_entities.push(escaped.unwrap_or(character)),
        }
    }
    unescape(&with_entities)
}

fn parse_html(report: &str) -> Vec<ParsedFinding> {
    let cards = report.split("<article class=\"finding").skip(1);
    let cards = cards.map(|card| {
        // The finding is the heading, unless that names its consequence.
        let cause = card.split_once("<b>cause:</b> <span>");
        let (_, message) = cause.or_else(|| card.split_once("</b> <span>")).unwrap();
        let (message, _) = message.split_once("</span>").unwrap();
        let message = message.replace("<code>", "").replace("</code>", "");
        assert!(!message.contains('<'), "{card}");
        let (_, anchor) = card.split_once("<a class=\"line\"").unwrap();
        let (_, line) = anchor.split_once(">line ").unwrap();
        let (line, _) = line.split_once('<').unwrap();
        parsed_finding(line, &attribute(card, "data-rule"), &unescape(&message))
    });
    cards.collect()
}

/// Asserts that a report is well-formed XML, using the CIB parser.
fn assert_well_formed(report: &str) {
    let error = parse(&SourceFile::new("report", report)).err();
    assert!(error.is_none(), "{error:?}: {report}");
}

fn attribute(tag: &str, name: &str) -> String {
    let (_, value) = tag.split_once(&format!(" {name}=\"")).unwrap();
    unescape(value.split_once('"').unwrap().0)
}

/// Resolves XML entities and character references.
fn unescape(text: &str) -> String {
    let mut pieces = text.split('&');
    let mut read = pieces.next().unwrap().to_owned();
    for piece in pieces {
        let (name, rest) = piece.split_once(';').unwrap();
        read.push(match name {
            "amp" => '&',
            "lt" => '<',
            "gt" => '>',
            "quot" => '"',
            "apos" => '\'',
            code => char::from_u32(code.strip_prefix('#').unwrap().parse().unwrap()).unwrap(),
        });
        read.push_str(rest);
    }
    read
}
