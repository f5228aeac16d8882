//! Invariants for real configurations, checked on the optional corpus from Pacemaker's regression tests.

use std::collections::BTreeMap;

use cib_lint::{Config, Linter, RuleSelector, Safety};
use cib_model::{Cib, SourceFile, Version, parse};
use cib_tests::corpus::{self, CorpusFile};
use cib_tests::lint::ReportOnly as _;

/// The files in which the verification holds a fix back, because it predicts an outage or a worse finding, or
/// cannot rule one out.
const WITH_REFUSED_FIXES: [&str; 13] = [
    // The cluster has no quorum at present, so removing `no-quorum-policy=ignore` would stop its services.
    "bug-5025-2.xml",
    "bug-5025-3.xml",
    // A stop has already failed, so `on-fail=block` would block the resource at once.
    "rec-rsc-3.xml",
    // A node waits to be fenced, and a change to its device could complete that.
    "bundle-order-fencing.xml",
    "interleave-pseudo-stop.xml",
    "per-op-failcount.xml",
    "remote-recover-all.xml",
    "remote-recover-no-resources.xml",
    "remote-recovery.xml",
    // The same, once the maintenance of the lost node ends.
    "shutdown-maintenance-node.xml",
    // The effect on the services cannot be simulated.
    "bug-lf-2171.xml",
    "coloc-clone-stays-active.xml",
    "migrate-partial-4.xml",
];

fn files(what: &str) -> Vec<(SourceFile, CorpusFile)> {
    let files = corpus::files(what).unwrap().unwrap_or_default();
    let read = |file: CorpusFile| {
        let name = file.path.display().to_string();
        (
            SourceFile::from_bytes(name, file.bytes.clone()).unwrap(),
            file,
        )
    };
    files.into_iter().map(read).collect()
}

#[test]
#[expect(
    clippy::print_stdout,
    reason = "the counts are for whoever runs the test with --nocapture"
)]
#[ignore = "corpus: needs the corpus"]
fn counts_findings_per_rule() {
    let files = files("findings on real configurations");
    let linter = Linter::new(Config::default());
    let mut counts: BTreeMap<&str, (usize, usize)> = BTreeMap::new();
    for (source, _) in &files {
        let report = linter.report_only(std::slice::from_ref(source));
        let mut of_file: BTreeMap<&str, usize> = BTreeMap::new();
        for finding in report.findings() {
            *of_file.entry(finding.rule.id).or_default() += 1;
            let span = finding.primary.span;
            assert!(
                source.text().get(span.range()).is_some(),
                "{}: {finding:?}",
                source.name()
            );
        }
        assert!(!of_file.contains_key("xml-syntax"), "{}", source.name());
        for (rule, count) in of_file {
            let (files, findings) = counts.entry(rule).or_default();
            *files += 1;
            *findings += count;
        }
    }
    println!(
        "{:40} {:>6} {:>9}   of {} files",
        "rule",
        "files",
        "findings",
        files.len()
    );
    for (rule, (files, findings)) in counts {
        println!("{rule:40} {files:>6} {findings:>9}");
    }
}

#[test]
#[expect(
    clippy::print_stdout,
    reason = "the counts are for whoever runs the test with --nocapture"
)]
#[ignore = "corpus: needs the corpus"]
fn fixes_never_damage_real_configurations() {
    let mut config = Config::default();
    config.target = Some(Version::new(3, 0, 0));
    // The fix of an info may disturb a service only if its rule is selected by name.
    config.selected = cib_rules::ALL
        .iter()
        .copied()
        .map(RuleSelector::Rule)
        .collect();
    let linter = Linter::new(config);

    let mut applied = 0;
    let mut refused = BTreeMap::new();
    for (source, file) in &files("fixes of real configurations") {
        let fixed = linter.fix_in_cluster(source, [], Safety::Unsafe).unwrap();
        let name = file.path.file_name().unwrap().to_str().unwrap();
        if !fixed.refused.is_empty() {
            refused.insert(name.to_owned(), format!("{:?}", fixed.refused));
        }

        let (before, after) = (parse(source).unwrap(), parse(&fixed.source).unwrap());
        let version =
            |cib: &Cib<'_>| format!("{:?}", [&cib.admin_epoch, &cib.epoch, &cib.num_updates]);
        assert_eq!(
            version(&before.cib),
            version(&after.cib),
            "{}",
            source.name()
        );
        let again = linter
            .fix_in_cluster(&fixed.source, [], Safety::Unsafe)
            .unwrap();
        assert!(again.applied.is_empty(), "{}", source.name());
        if fixed.applied.is_empty() {
            assert_eq!(fixed.source.text(), source.text());
        }
        applied += fixed.applied.len();
    }
    println!("{applied} fixes applied");

    let mut expected = WITH_REFUSED_FIXES;
    expected.sort_unstable();
    assert!(refused.keys().eq(expected), "{refused:#?}");
}

/// The model's `Debug` output has each value with its span. Unless the source uses escapes, that span must contain
/// exactly the value.
#[test]
#[expect(
    clippy::print_stdout,
    reason = "the counts are for whoever runs the test with --nocapture"
)]
#[ignore = "corpus: needs the corpus"]
fn every_span_contains_its_value() {
    let mut values = 0;
    let mut escaped = 0;
    for (source, _) in files("places of values in real configurations") {
        let parsed = parse(&source).unwrap();
        let debug = format!("{:?}", parsed.cib);
        for (value, span) in spans(&debug) {
            let written = source.text().get(span).unwrap();
            let plain = |text: &str| !text.contains('&') && !text.contains(['\n', '\t', '\r']);
            if plain(written) {
                assert_eq!(format!("{written:?}"), value, "{}", source.name());
                values += 1;
            } else {
                escaped += 1;
            }
        }
    }
    println!("{values} values stand where their span says; {escaped} are written with escapes");
}

/// Extracts the values and spans from the model's `Debug` output, such as `"value" @ 10..15`.
fn spans(debug: &str) -> Vec<(&str, std::ops::Range<usize>)> {
    let mut found = Vec::new();
    let mut rest = debug;
    while let Some(at) = rest.find("\" @ ") {
        let (before, after) = rest.split_at(at + 1);
        let start = opening_quote(before);
        let place = &after[" @ ".len()..];
        let end = place
            .find(|c: char| !c.is_ascii_digit() && c != '.')
            .unwrap_or(place.len());
        if let Some((from, to)) = place[..end].split_once("..") {
            found.push((&before[start..], from.parse().unwrap()..to.parse().unwrap()));
        }
        rest = place;
    }
    found
}

/// Returns the start offset of the string literal at the end of `text`.
fn opening_quote(text: &str) -> usize {
    let inner = &text[..text.len() - 1];
    let mut quotes = inner.match_indices('"').rev().map(|(at, _)| at);
    let escaped = |at: usize| {
        inner[..at]
            .bytes()
            .rev()
            .take_while(|byte| *byte == b'\\')
            .count()
            % 2
            == 1
    };
    quotes.find(|at| !escaped(*at)).unwrap_or(0)
}

#[test]
#[ignore = "corpus: needs the corpus"]
fn real_configurations_round_trip() {
    for (source, _) in files("reading and writing real configurations") {
        let parsed = parse(&source).unwrap();
        let written = SourceFile::new("written", parsed.cib.to_xml("cib"));
        let again = parse(&written).unwrap();
        assert!(parsed.cib == again.cib, "{}", source.name());
    }
}

#[test]
#[ignore = "corpus: needs the corpus"]
fn model_knows_every_element_and_attribute() {
    for (source, _) in files("elements and attributes of real configurations") {
        let parsed = parse(&source).unwrap();
        let configuration = parsed.cib.configuration.as_ref().unwrap();
        let debug = format!("{configuration:?}");
        let unknown = debug.split("RawAttribute { name: ").nth(1);
        assert!(
            unknown.is_none(),
            "{}: {}",
            source.name(),
            unknown
                .unwrap_or_default()
                .split(',')
                .next()
                .unwrap_or_default()
        );
        assert!(!debug.contains("RawNode {"), "{}", source.name());
    }
}
