//! What each format tells, read as its consumers read it.

use cib_model::{SourceFile, parse};
use serde_json::Value;

/// A finding: its line, its rule and its message, without the backticks, for which Markdown has tags.
pub(crate) type Told = (u64, String, String);

/// The findings of a report.
type Reader = fn(&str) -> Vec<Told>;

/// All formats for programs, and the one for tickets.
pub(crate) const FORMATS: &[(&str, Reader)] = &[
    ("json", json),
    ("concise", concise),
    ("sarif", sarif),
    ("github", github),
    ("gitlab", gitlab),
    ("junit", junit),
    ("checkstyle", checkstyle),
    ("markdown", markdown),
    ("html", html),
];

fn told(line: &str, rule: &str, message: &str) -> Told {
    let line = line.parse().unwrap();
    (line, rule.to_owned(), message.replace('`', ""))
}

fn json(report: &str) -> Vec<Told> {
    let report: Value = serde_json::from_str(report).unwrap();
    let findings = report["findings"].as_array().unwrap().iter();
    let text = |value: &Value| value.as_str().unwrap().to_owned();
    findings
        .map(|it| {
            let line = it["primary"]["start"]["line"].to_string();
            told(&line, &text(&it["rule"]), &text(&it["message"]))
        })
        .collect()
}

fn concise(report: &str) -> Vec<Told> {
    let lines = report.lines().map(|line| {
        let (place, rest) = line.split_once(": ").unwrap();
        let (rule, message) = rest.split_once("] ").unwrap();
        let (_, rule) = rule.split_once('[').unwrap();
        told(place.rsplit(':').nth(1).unwrap(), rule, message)
    });
    lines.collect()
}

fn sarif(report: &str) -> Vec<Told> {
    let report: Value = serde_json::from_str(report).unwrap();
    let results = report["runs"][0]["results"].as_array().unwrap().iter();
    let results = results.filter(|it| {
        it.get("suppressions")
            .is_none_or(|it| it == &Value::Array(vec![]))
    });
    results
        .map(|it| {
            let place = &it["locations"][0]["physicalLocation"]["region"]["startLine"];
            let message = it["message"]["text"].as_str().unwrap();
            // Braces are for placeholders in SARIF.
            let message = message.lines().next().unwrap();
            let message = message.replace("{{", "{").replace("}}", "}");
            told(&place.to_string(), it["ruleId"].as_str().unwrap(), &message)
        })
        .collect()
}

/// As the runner of GitHub takes a command apart.
fn github(report: &str) -> Vec<Told> {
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
        told(property("line"), property("title"), message)
    });
    commands.collect()
}

fn gitlab(report: &str) -> Vec<Told> {
    let issues: Vec<Value> = serde_json::from_str(report).unwrap();
    let issues = issues.iter().map(|it| {
        assert!(it["fingerprint"].is_string() && it["location"]["path"].is_string());
        assert!(["info", "major", "critical"].contains(&it["severity"].as_str().unwrap()));
        let line = it["location"]["lines"]["begin"].to_string();
        let description = it["description"].as_str().unwrap();
        told(&line, it["check_name"].as_str().unwrap(), description)
    });
    issues.collect()
}

fn junit(report: &str) -> Vec<Told> {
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
                let place = parts.next().unwrap();
                let message = unescaped(parts.nth(1).unwrap());
                all.push(told(place.rsplit(':').nth(1).unwrap(), &rule, &message));
            }
        }
    }
    all
}

fn checkstyle(report: &str) -> Vec<Told> {
    assert_well_formed(report);
    let errors = report.split("<error").skip(1).map(|error| {
        let source = attribute(error, "source");
        let rule = source.strip_prefix("cib-lint.").unwrap();
        told(
            &attribute(error, "line"),
            rule,
            &attribute(error, "message"),
        )
    });
    errors.collect()
}

fn markdown(report: &str) -> Vec<Told> {
    let rows = report.lines().skip_while(|line| !line.starts_with("|---"));
    let rows = rows.skip(1).take_while(|row| !row.is_empty()).map(|row| {
        let cells: Vec<&str> = row.split('|').map(str::trim).collect();
        assert_eq!(cells.len(), 6, "{row}");
        let (place, problem) = (cells[2], cells[3]);
        let text = problem.replace("<code>", "").replace("</code>", "");
        assert!(!text.contains(['<', '>', '[', '*', '_', '@']), "{row}");
        let (message, rule) = text.rsplit_once(" (").unwrap();
        let line = place.rsplit(':').next().unwrap();
        told(line, rule.strip_suffix(')').unwrap(), &unescaped(message))
    });
    rows.collect()
}

fn html(report: &str) -> Vec<Told> {
    let cards = report.split("<article class=\"finding").skip(1);
    let cards = cards.map(|card| {
        let (_, message) = card.split_once("</b> ").unwrap();
        let (message, _) = message.split_once("</h3>").unwrap();
        let message = message.replace("<code>", "").replace("</code>", "");
        assert!(!message.contains('<'), "{card}");
        let (_, line) = card.split_once("<span>line ").unwrap();
        let (line, _) = line.split_once('<').unwrap();
        told(line, &attribute(card, "data-rule"), &unescaped(&message))
    });
    cards.collect()
}

/// A report is no configuration, but it is read if it is XML.
fn assert_well_formed(report: &str) {
    let error = parse(&SourceFile::new("report", report)).err();
    assert!(error.is_none(), "{error:?}: {report}");
}

fn attribute(tag: &str, name: &str) -> String {
    let (_, value) = tag.split_once(&format!(" {name}=\"")).unwrap();
    unescaped(value.split_once('"').unwrap().0)
}

/// A text with the characters that its references stand for.
fn unescaped(text: &str) -> String {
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
