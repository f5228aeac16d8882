//! Compares the model's date parsing and evaluation with Pacemaker's.

use cib_model::cib::DateExpression;
use cib_model::value::{Date, Scalar as _};
use cib_model::{Cluster, SourceFile, Version, parse};
use cib_tests::run::Invocation;
use cib_tests::skip::require;
use cib_tests::tools::{self, Tool};
use cib_tests::xml::{CibXml, PrimitiveXml};

/// Valid and invalid date formats. Those that mean the current day are omitted, because the two clocks could differ.
const DAYS: &[&str] = &[
    "2026-07-15",
    "20260715",
    "2026-196",
    "2026-W29-3",
    "2026-7-5",
    "26-07-15",
    "2026-07",
    "2026-366",
    "2024-366",
    "2026-02-29",
    "2024-02-29",
    "2026-04-31",
    "2026-12-31",
    "2026-00-10",
    "2026-13-01",
    "0001-01-01",
    "9999-12-31",
    "2026-W53-7",
    "2025-W53-1",
    "2020-W01-1",
    "2021-W01-1",
    "2026-W10-8",
    "2026-W10",
    "2026",
    "15-07-2026",
    "15.07.2026",
    "07/15/2026",
    "2026/07/15",
    "2026.07.15",
    "2026-Jul-15",
    "epoch",
    "EPOCH",
    "epochs",
    "tomorrow",
    "2026 -07-15",
    "202607151200",
    "2026-07-15-09",
    "99999-01-01",
    "x",
    "W",
    "-",
    "2026-W1-1",
    "20261",
    "2026071",
    "2026-07-15W",
];

/// Times to append to a date.
const TIMES: &[&str] = &[
    "",
    "T12:34:56",
    " 12:34:56",
    "T12:34",
    "T12",
    "T1234",
    "T123456",
    "T12345",
    "T24:00:00",
    "T24:00:01",
    "T24",
    "T25",
    "T12:60",
    "T12:34:60",
    "T9:5:1",
    "T12:34:56.789",
    "  12:34",
    "t12:34",
    "_12:34",
    "T8pm",
    "T12.34",
    "T12h34",
    " 12 34",
];

/// Time zones to append to a time.
const ZONES: &[&str] = &[
    "", "Z", " Z", "+02:00", " +02:00", "-05:30", "+2", "+0200", " UTC", " CEST", "z", " 02:00",
];

/// Returns all combinations. A sign after a time without colons is omitted, because 2.1.5 reads the offset as more
/// digits.
fn date_strings() -> Vec<String> {
    let days = DAYS.iter().map(|day| (*day).to_owned());
    let times = TIMES.iter().flat_map(|time| {
        let zones = ZONES.iter();
        let clear = zones.filter(|zone| time.contains(':') || !zone.contains(['+', '-']));
        clear.map(move |zone| format!("2026-12-31{time}{zone}"))
    });
    days.chain(times).collect()
}

#[test]
#[ignore = "offline: needs iso8601"]
fn date_parsing_matches_pacemaker() {
    if !require("dates as text", &[Tool::Iso8601]) {
        return;
    }
    let mut differences = Vec::new();
    for text in date_strings() {
        let hours = 5;
        let ran = tools::iso8601(&text, hours).unwrap();
        let theirs = ran.stdout.trim().strip_prefix("Date: ").map(str::to_owned);
        let ours = Date::read(&text).ok();
        let ours = ours.map(|date| {
            date.without_glued_offset()
                .in_zone(i64::from(hours) * 3600)
                .to_string()
                .replace('T', " ")
        });
        if ours != theirs {
            differences.push(format!("{text:?}: {ours:?}, Pacemaker: {theirs:?}"));
        }
    }
    assert!(differences.is_empty(), "{differences:#?}");
}

/// The nodes' UTC offset in the date expression test, in seconds.
const ZONE: i64 = 5 * 3600;

/// Local times to test: the boundaries of days, weeks, months and years, and one second around the times that the
/// expressions name.
const MOMENTS: &[&str] = &[
    "2023-12-31T23:59:59",
    "2024-01-01T00:00:00",
    "2024-02-29T12:00:00",
    "2024-12-30T08:00:00",
    "2025-12-29T17:59:59",
    "2026-01-01T00:00:00",
    "2026-03-29T02:30:00",
    "2026-07-15T04:59:59",
    "2026-07-15T05:00:00",
    "2026-07-15T05:00:01",
    "2026-07-15T11:59:59",
    "2026-07-15T12:00:00",
    "2026-07-15T12:00:01",
    "2026-12-31T23:59:59",
    "2027-01-01T09:17:30",
    "2027-01-03T17:00:00",
    "2028-02-29T00:00:59",
];

/// Returns date expressions of every kind, including invalid ones.
fn date_expression_variants() -> Vec<String> {
    let dates = [
        "2026-07-15",
        "2026-07-15T12:00:00",
        "2026-07-15 12:00 +05:00",
        "2026-07-15T07:00:00Z",
        "2026-07-15T12:00:00+02:00",
        "2026-196",
        "2026-W29-3",
        "2024-02-29",
        "nonsense",
    ];
    let lengths = [
        r#"months="1""#,
        r#"years="1""#,
        r#"years="2" months="-1""#,
        r#"weeks="1" days="1" hours="7" minutes="30" seconds="15""#,
        r#"hours="x""#,
        r#"hours="5h""#,
        r#"days="-1""#,
        "",
    ];
    let parts = [
        r#"hours="9-17""#,
        r#"hours="-8""#,
        r#"hours="17-""#,
        r#"hours="17-9""#,
        r#"hours="24""#,
        r#"hours="x""#,
        r#"hours="9,17""#,
        r#"hours="09""#,
        r#"weekdays="1-5""#,
        r#"weekdays="7""#,
        r#"weekdays="0""#,
        r#"months="2" monthdays="29""#,
        r#"months="2" monthdays="30-31""#,
        r#"years="2026""#,
        r#"years="2024-2026" months="12-""#,
        r#"weekyears="2025" weeks="1""#,
        r#"weekyears="2026" weeks="53""#,
        r#"weeks="53" weekdays="7""#,
        r#"yeardays="366""#,
        r#"yeardays="60""#,
        r#"minutes="0-30" seconds="0-15""#,
        r#"minutes="17""#,
        "",
    ];
    let mut all = Vec::new();
    for date in dates {
        all.push(format!(r#"operation="gt" start="{date}"/>"#));
        all.push(format!(r#"operation="lt" end="{date}"/>"#));
        all.push(format!(r#"operation="in_range" start="{date}"/>"#));
        all.push(format!(r#"operation="in_range" end="{date}"/>"#));
        for end in dates {
            all.push(format!(
                r#"operation="in_range" start="{date}" end="{end}"/>"#
            ));
        }
        for length in lengths {
            all.push(format!(
                r#"operation="in_range" start="{date}"><duration id="ID-l" {length}/></date_expression>"#
            ));
        }
    }
    for part in parts {
        all.push(format!(
            r#"operation="date_spec"><date_spec id="ID-s" {part}/></date_expression>"#
        ));
    }
    all
}

/// Returns a CIB with one resource per date expression, which gets a score if the expression is true.
fn document(comparisons: &[String]) -> String {
    let mut cib = CibXml::with_nodes(&["node1"]).online();
    for (number, comparison) in comparisons.iter().enumerate() {
        let comparison = comparison.replace("ID", &format!("d{number}"));
        let rule = format!(
            r#"<rule id="u{number}" score="777"><date_expression id="d{number}" {comparison}</rule>"#
        );
        cib = cib
            .resources(PrimitiveXml::new(
                &format!("r{number}"),
                "ocf:pacemaker:Dummy",
            ))
            .constraints(format!(
                r#"<rsc_location id="l{number}" rsc="r{number}">{rule}</rsc_location>"#
            ));
    }
    cib.to_string()
}

/// Returns whether the real scheduler gives each of `count` resources its score at this time.
fn scheduler_results(document: &str, moment: &str, count: usize) -> Vec<bool> {
    let ran = Invocation::new("crm_simulate")
        .env("TZ", format!("LOCAL-{}", ZONE / 3600))
        .args(["-s", "-p", "-t", moment])
        .stdin(document)
        .run()
        .unwrap();
    let scores: std::collections::HashMap<&str, &str> = ran
        .stdout
        .lines()
        .filter_map(|line| line.split_once(" allocation score on node1: "))
        .filter_map(|(before, score)| Some((before.rsplit(' ').next()?, score)))
        .collect();
    let all = 0..count;
    all.map(|number| scores[format!("r{number}").as_str()] == "777")
        .collect()
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn date_expressions_match_scheduler() {
    if !require("comparisons with the clock", &[Tool::CrmSimulate]) {
        return;
    }
    let comparisons = date_expression_variants();
    let text = document(&comparisons);
    let source = SourceFile::new("cib.xml", text.as_str());
    let parsed = parse(&source).unwrap();
    let cluster = Cluster::new(&parsed, Some(Version::new(2, 1, 5)));
    let rules = cluster.cib.scoped_rules().into_iter();
    let expressions: Vec<&DateExpression<'_>> = rules
        .map(|held| held.rule().date_expressions().next().unwrap())
        .collect();
    let mut differences = Vec::new();
    for moment in MOMENTS {
        let now = Date::read(moment).unwrap().in_zone(ZONE);
        let theirs = scheduler_results(&text, moment, comparisons.len());
        for ((expression, theirs), comparison) in expressions.iter().zip(theirs).zip(&comparisons) {
            let ours = cluster.date_holds(expression, now, ZONE);
            if ours != theirs {
                differences.push(format!(
                    "{moment} {comparison}: {ours}, Pacemaker: {theirs}"
                ));
            }
            let span = cluster.span_of_date(expression);
            let possible = span.from <= now && now <= span.until;
            assert!(
                possible || !ours,
                "{moment} {comparison}: holds outside of {span:?}"
            );
        }
    }
    assert!(differences.is_empty(), "{differences:#?}");
}
