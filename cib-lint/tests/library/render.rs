//! Renders the same reports in every output format.

#![expect(
    clippy::unwrap_used,
    reason = "clippy sees tests only in the functions marked so, and this file is nothing else"
)]

use cib_lint::render::{self, TerminalOptions};
use cib_lint::{Config, Linter, Review};
use cib_model::{SourceFile, Span};
use cib_rules::finding::Finding;
use cib_rules::{Area, Category, Context, Fix, Rule, Safety, Severity, Subject};
use cib_tests::text::Assertions as _;
use serde_json::Value;

/// A rule that reports repeated nvpair ids, with a label and a related location.
static TWICE: Rule = rule("id-twice", Severity::Error, |context| {
    let cluster = context.cluster;
    let mut found = Vec::new();
    let sets = cluster.cib.property_sets();
    let pairs: Vec<_> = sets.flat_map(|set| &set.pairs).collect();
    for (at, pair) in pairs.iter().enumerate() {
        let Some(id) = &pair.id else { continue };
        let before = pairs[..at].iter().filter_map(|pair| pair.id.as_ref());
        if let Some(first) = before.into_iter().find(|first| *first == id) {
            let subject = Subject::new("nvpair", id.as_str());
            found.push(
                Finding::new(
                    subject,
                    id.span(),
                    format!("id `{}` is used twice", id.as_str()),
                )
                .label("used again")
                .related(first.span(), "first used here")
                .help("give the second one an id of its own"),
            );
        }
    }
    for finding in found {
        context.report(finding);
    }
});

/// A rule that reports every option named `odd` that is not `even`, with terminal control characters in its message.
static ODD: Rule = rule("odd-value", Severity::Warning, |context| {
    let sets = context.cluster.cib.property_sets();
    let pairs: Vec<_> = sets.flat_map(|set| &set.pairs).collect();
    for pair in pairs {
        if let Some(value) = pair
            .value
            .as_ref()
            .filter(|value| has_value(pair.name.as_ref(), "odd") && value.as_str() != "even")
        {
            let subject = Subject::new("option", "odd");
            let mut edits = context.cluster.edits();
            edits.set(value, "even");
            let fix = Fix::new(Safety::Unsafe, "make \u{1b}{it} even", edits);
            let message = "odd \u{1b}[31m{value}\u{202e}";
            context.report(Finding::new(subject, value.span(), message).fix(fix));
        }
    }
});

/// A rule that reports an empty span at the end of the text.
static END: Rule = rule("end-of-text", Severity::Info, |context| {
    let end = context.cluster.cib.configuration.as_ref();
    let end = end
        .and_then(|it| it.crm_config.as_ref())
        .map(|it| it.place.whole.end());
    if let Some(end) = end {
        let subject = Subject::new("document", "");
        let finding = Finding::new(subject, Span::new(end, end), "here it ends");
        context.report(finding.related(Span::new(end + 1, end + 1), "and even later"));
    }
});

const fn rule(id: &'static str, severity: Severity, check: fn(&mut Context<'_>)) -> Rule {
    Rule {
        id,
        area: Area::ClusterOptions,
        category: Category::Correctness,
        severity,
        since: "0.1.0",
        summary: "A rule of this test",
        why: "It is only for {this} test.",
        remedy: "Nothing.",
        references: &["https://example.org/"],
        bad: &[],
        good: &[],
        check,
    }
}

fn has_value(name: Option<&cib_model::cib::Attr<'_>>, wanted: &str) -> bool {
    name.is_some_and(|name| name.as_str() == wanted)
}

fn lint(text: &str) -> (SourceFile, Review) {
    let source = SourceFile::new("cibs/a b.xml", text);
    let mut config = Config::default();
    config.rules = vec![&END, &TWICE, &ODD, cib_rules::reading::XML_SYNTAX];
    let review = Linter::new(config).review(std::slice::from_ref(&source));
    (source, review)
}

fn crm_config(body: &str) -> String {
    format!(
        "<crm_config>\n  <cluster_property_set id=\"a\">\n{body}  </cluster_property_set>\n</crm_config>\n"
    )
}

fn fancy(source: SourceFile, review: &Review) -> String {
    let mut out = Vec::new();
    let look = TerminalOptions {
        color: false,
        width: 100,
    };
    render::fancy_review(review, &[source], look.into(), &mut out).unwrap();
    String::from_utf8(out).unwrap()
}

fn concise(review: &Review) -> String {
    let mut out = Vec::new();
    render::concise_review(review, &mut out).unwrap();
    String::from_utf8(out).unwrap()
}

fn json(review: &Review) -> Value {
    let mut out = Vec::new();
    render::json_review(review, &mut out).unwrap();
    serde_json::from_slice(&out).unwrap()
}

fn sarif(source: SourceFile, review: &Review) -> Value {
    let mut out = Vec::new();
    render::sarif_review(review, &[source], &mut out).unwrap();
    serde_json::from_slice(&out).unwrap()
}

#[track_caller]
fn assert_matches_schema(schema: &Value, document: &Value) {
    let validator = jsonschema::options()
        .should_validate_formats(true)
        .build(schema)
        .unwrap();
    let errors: Vec<String> = validator
        .iter_errors(document)
        .map(|error| format!("{}: {error}", error.instance_path()))
        .collect();
    assert_eq!(errors, [""; 0], "{document:#}");
}

fn sarif_schema() -> Value {
    let mut schema: Value = serde_json::from_str(include_str!("schemas/sarif-2.1.0.json")).unwrap();
    // This pattern is not a valid ECMAScript regular expression, which makes the schema itself invalid.
    for owner in ["run", "toolComponent"] {
        let language = &mut schema["definitions"][owner]["properties"]["language"];
        assert!(
            language
                .as_object_mut()
                .unwrap()
                .remove("pattern")
                .is_some()
        );
    }
    schema
}

/// Returns reports with every kind of finding, in texts that are hard to render.
fn sample_reports() -> Vec<(SourceFile, Review)> {
    let pair = |id: &str, name: &str, value: &str| {
        format!("    <nvpair id=\"{id}\" name=\"{name}\" value=\"{value}\"/>\n")
    };
    let many = |count| pair("x", "y", "z").repeat(count);
    let long = "ü".repeat(100_000);
    let texts = [
        crm_config(""),
        crm_config(&pair("x", "odd", "v")).trim_end().to_owned(),
        crm_config(&many(3)),
        crm_config(
            &[
                pair("x", "passwd", "MARKER"),
                pair("x", "odd", "漢字"),
                pair("y", "odd", ""),
            ]
            .concat(),
        ),
        crm_config(
            &[
                pair("x", "odd", "a\n\nb"),
                pair("y", "odd", &long),
                pair(&long, "a", "b"),
            ]
            .concat(),
        ),
        crm_config(&[pair("x", "odd", "v"), pair("x", "odd", "v")].concat()).replace('\n', "\r\n"),
        crm_config(&[pair("x", "odd", "v"), pair("x", "odd", "v")].concat()).replace("    ", "\t"),
        crm_config(&[pair("x", "odd", "v"), pair("x", "odd", "v")].concat()).replace('\n', " "),
        format!("\u{feff}{}", crm_config(&pair("x", "odd", "\u{202e}v"))),
        "<a".to_owned(),
        "<a>\n".to_owned(),
        "<a>&passwd;</a>\n\n\n".to_owned(),
    ];
    texts.iter().map(|text| lint(text)).collect()
}

#[test]
fn all_formats_report_the_same_findings() {
    for (source, review) in sample_reports() {
        let count = review.report.findings().count();
        assert_eq!(concise(&review).lines().count(), count);
        assert_eq!(json(&review)["findings"].as_array().unwrap().len(), count);
        assert_eq!(
            sarif(source.clone(), &review)["runs"][0]["results"]
                .as_array()
                .unwrap()
                .len(),
            count
        );
        let shown = fancy(source, &review);
        for rule in review.report.findings().map(|it| it.rule.id) {
            assert!(shown.contains(&format!("[{rule}]")), "{rule}: {shown}");
        }
    }
}

#[test]
fn fancy_and_concise_positions_match() {
    for (source, review) in sample_reports() {
        let concise = concise(&review);
        let shown = fancy(source, &review);
        for line in concise.lines() {
            let place = line.split(": ").next().unwrap();
            // Infos and repetitions have only their line.
            let line = format!("line {}", place.split(':').nth(1).unwrap());
            let is_shown = shown.contains(&format!("[{place}]"))
                || shown.contains(&line)
                || shown.contains(&format!("info: {}: ", place.rsplit_once(':').unwrap().0));
            assert!(is_shown, "{place}\n{shown}");
        }
    }
}

#[test]
fn text_output_is_short_and_printable() {
    for (source, review) in sample_reports() {
        for text in [fancy(source, &review), concise(&review)] {
            let lines = text.split('\n');
            assert!(
                lines.clone().all(|line| line.chars().count() < 400),
                "{text}"
            );
            assert!(
                lines
                    .into_iter()
                    .all(|line| line.chars().all(cib_model::text::is_printable)),
                "{text}"
            );
            text.assert_lacks("MARKER");
        }
    }
}

#[test]
fn json_matches_schema() {
    let schema = include_str!("../../../docs/reference/schemas/report-v1.schema.json");
    let schema = serde_json::from_str(schema).unwrap();
    for (_, review) in sample_reports() {
        let value = json(&review);
        assert_matches_schema(&schema, &value);
        let mut written = Vec::new();
        render::json_review(&review, &mut written).unwrap();
        let pretty = serde_json::to_string_pretty(&review).unwrap() + "\n";
        assert_eq!(String::from_utf8(written).unwrap(), pretty);
    }
}

#[test]
fn sarif_matches_oasis_schema() {
    let schema = sarif_schema();
    for (source, review) in sample_reports() {
        assert_matches_schema(&schema, &sarif(source, &review));
    }
    let mut empty = Vec::new();
    render::sarif_review(&Linter::default().review(&[]), &[], &mut empty).unwrap();
    assert_matches_schema(&schema, &serde_json::from_slice(&empty).unwrap());
    let source = SourceFile::new("cib.xml", "<cib/>");
    let all = Linter::new(Config::default()).review(std::slice::from_ref(&source));
    assert_matches_schema(&schema, &sarif(source, &all));
}

#[test]
fn sarif_has_rules_and_result_locations() {
    let (source, review) = lint(&crm_config(
        "    <nvpair id=\"é\" name=\"odd\" value=\"vw\"/>\n",
    ));
    let log = sarif(source, &review);
    let run = &log["runs"][0];
    let rule = &run["tool"]["driver"]["rules"][2];
    assert_eq!(rule["id"], "odd-value");
    assert_eq!(
        rule["fullDescription"]["text"],
        "It is only for {{this}} test."
    );
    assert_eq!(rule["defaultConfiguration"]["level"], "warning");
    let result = &run["results"][0];
    assert_eq!(
        (result["ruleIndex"].as_u64(), &result["ruleId"]),
        (Some(2), &rule["id"])
    );
    let place = &result["locations"][0]["physicalLocation"];
    assert_eq!(place["artifactLocation"]["uri"], "cibs/a%20b.xml");
    let numbers = [
        "startLine",
        "startColumn",
        "endLine",
        "endColumn",
        "byteOffset",
        "byteLength",
    ];
    let numbers = numbers.map(|name| place["region"][name].as_u64().unwrap());
    assert_eq!(numbers, [3, 38, 3, 40, 83, 2]);
}

#[test]
fn every_format_but_concise_offers_the_fix() {
    let body = "    <nvpair id=\"x\" name=\"odd\" value=\"v\"/>\n";
    let (source, review) = lint(&crm_config(body));
    assert_eq!(json(&review)["findings"][0]["fix"]["safety"], "unsafe");
    let result = &sarif(source.clone(), &review)["runs"][0]["results"][0];
    assert_eq!(
        result["fixes"][0]["description"]["text"],
        "make \u{1b}{{it}} even"
    );
    assert_eq!(concise(&review).lines().count(), 2);
    let shown = fancy(source, &review);
    shown.assert_starts("warning[odd-value]: [*] ");
    shown.assert_has("\n1 finding has a fix [*]. Preview with `--diff --unsafe-fixes`,");
}

#[test]
fn fingerprints_are_stable_and_unique() {
    let body = "    <nvpair id=\"x\" name=\"odd\" value=\"v\"/>\n";
    let prints = |text: &str| {
        let (source, review) = lint(text);
        let log = sarif(source, &review);
        let results = log["runs"][0]["results"].as_array().unwrap().clone();
        let print = |result: &Value| result["partialFingerprints"]["ruleAndSubject/v1"].to_string();
        results.iter().map(print).collect::<Vec<_>>()
    };
    let before = prints(&crm_config(&body.repeat(3)));
    let after = prints(&format!(
        "\n\n<!-- moved -->{}",
        crm_config(&body.repeat(3))
    ));
    assert_eq!(before, after);
    let mut apart = before.clone();
    apart.sort();
    apart.dedup();
    assert_eq!(apart.len(), before.len());
}

#[test]
fn github_line_hashes_are_stable_and_skip_secrets() {
    let body = [
        "    <nvpair id=\"x\" name=\"odd\" value=\"v\"/>\n",
        &"    <!-- far away -->\n".repeat(9),
        "    <nvpair id=\"passwd\" name=\"passwd\" value=\"hunter2\"/>\n",
        "    <nvpair id=\"passwd\" name=\"passwd\" value=\"hunter2\"/>\n",
    ];
    let prints = |text: &str| {
        let (source, review) = lint(text);
        let log = sarif(source, &review);
        let results = log["runs"][0]["results"].as_array().unwrap().clone();
        let print = |result: &Value| {
            let print = &result["partialFingerprints"]["primaryLocationLineHash"];
            (result["ruleId"].to_string(), print.clone())
        };
        results.iter().map(print).collect::<Vec<_>>()
    };
    let before = prints(&crm_config(&body.concat()));
    let hash = |rule: &str| {
        let found = before.iter().find(|(id, _)| id.contains(rule));
        found.unwrap().1.clone()
    };
    hash("odd-value").as_str().unwrap().assert_ends(":1");
    assert_eq!(hash("id-twice"), Value::Null);
    let moved = format!("<!-- moved -->\n{}", crm_config(&body.concat()));
    assert_eq!(prints(&moved), before);
}

#[test]
fn sarif_rules_have_security_severity_and_precision() {
    let source = SourceFile::new("cib.xml", "<cib/>");
    let review = Linter::new(Config::default()).review(std::slice::from_ref(&source));
    let log = sarif(source, &review);
    let rules = log["runs"][0]["tool"]["driver"]["rules"]
        .as_array()
        .unwrap();
    assert!(rules.len() > 100);
    for rule in rules {
        let properties = &rule["properties"];
        let tags = properties["tags"].as_array().unwrap();
        assert!(tags.contains(&properties["category"]) && tags.contains(&properties["area"]));
        let score = properties["security-severity"].as_str();
        assert_eq!(score.is_some(), properties["category"] == "security");
        assert!(score.is_none_or(|score| (0.1..=10.0).contains(&score.parse::<f64>().unwrap())));
        let one_of = |name: &str, values: &[&str]| {
            let value = properties[name].as_str().unwrap();
            assert!(values.contains(&value), "{rule}");
        };
        one_of("precision", &["very-high", "high", "medium", "low"]);
        one_of("problem.severity", &["error", "warning", "recommendation"]);
    }
}

#[test]
fn omits_lines_between_distant_locations() {
    let near = "    <nvpair id=\"x\" name=\"a\" value=\"b\"/>\n";
    let (source, review) = lint(&crm_config(&[near, &"\n".repeat(20), near].concat()));
    let shown = fancy(source, &review);
    let expected = [
        "error[id-twice]: id `x` is used twice",
        "    ╭─[cibs/a b.xml:24:17]",
        "  3 │ <nvpair id=\"x\" name=\"a\" value=\"b\"/>",
        "    ·             ┬",
        "    ·             ╰── first used here",
        " 24 │ <nvpair id=\"x\" name=\"a\" value=\"b\"/>",
        "    ·             ┬",
        "    ·             ╰── used again",
        "    ╰────",
        "  help: give the second one an id of its own",
        "",
    ];
    let expected = expected.join("\n");
    shown.assert_starts(&expected);
}

#[test]
fn clean_report_states_no_problems() {
    let (source, review) = lint("<resources/>");
    let shown = fancy(source, &review);
    let last_line =
        "\nNo errors or warnings in cibs/a b.xml, but none of the four checks was made.\n";
    shown.assert_ends(last_line);
    assert_eq!(concise(&review), "");
    assert_eq!(json(&review)["findings"], Value::Array(Vec::new()));
}

#[test]
fn uses_color_only_if_enabled() {
    let (source, review) = lint("<a>");
    let colored = |color| {
        let mut out = Vec::new();
        let look = TerminalOptions { color, width: 100 };
        let sources = [SourceFile::new(source.name(), source.text())];
        render::fancy_review(&review, &sources, look.into(), &mut out).unwrap();
        out.contains(&0x1b)
    };
    assert!(colored(true) && !colored(false));
}
