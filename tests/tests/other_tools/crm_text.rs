//! Checks that crm's output of a configuration gives the same findings as its XML.
//!
//! [`REASONS`] explains every difference. Each run shows a sample of real configurations with the installed crmsh, or
//! all of them with `CIB_FULL=1`, and compares saved output from five releases.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use cib_tests::corpus::{self, CorpusFile};
use cib_tests::run::{Invocation, RunOutput};
use cib_tests::sample_size::is_full;
use cib_tests::skip::{announce, require};
use cib_tests::tools::Tool;

use super::shown::{
    CachedPrinter, FindingCounts, assert_reasons_needed, count_findings, parallel_filter_map,
    sample,
};

/// Rules whose findings may differ in crm output, and why that is correct.
const REASONS: [(&str, &str); 5] = [
    ("password-in-clear", "crmsh hides passwords"),
    ("feature-set-too-new", NO_CIB_ATTRIBUTES),
    ("remote-tls-port-anonymous", NO_CIB_ATTRIBUTES),
    ("schema-disabled", NO_CIB_ATTRIBUTES),
    (
        "invalid-value",
        "a document may turn its check off, and the text does not say so",
    ),
];

/// The rules that report the bundle of the fixture, which crmsh does not print before 4.0.
const OF_BUNDLE: [&str; 2] = ["resource-stopped", "default-timeout-below-advised"];

const NO_CIB_ATTRIBUTES: &str = "the text does not have the attributes of `cib`";

/// Returns the rules whose findings differ between the two results.
fn differing_rules(one: &FindingCounts, other: &FindingCounts) -> BTreeSet<&'static str> {
    let all = one.keys().chain(other.keys());
    let differs = |key: &&(&'static str, String)| one.get(*key) != other.get(*key);
    all.filter(differs).map(|(rule, _)| *rule).collect()
}

fn is_known_difference(rule: &str) -> bool {
    REASONS.iter().any(|(known, _)| *known == rule)
}

#[test]
fn output_of_five_releases_matches_xml_findings() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("fixtures/shown");
    let read = |name: &str| fs::read_to_string(folder.join(name)).unwrap();
    for (cib, releases) in [
        ("cib", &["2.1.9", "3.0.4", "4.4.1", "5.1.0-rc2"][..]),
        (
            "cib-2013",
            &["1.2.6", "2.1.9", "3.0.4", "4.4.1", "5.1.0-rc2"],
        ),
    ] {
        let expected = count_findings(cib, &read(&format!("{cib}.xml")));
        assert!(expected.len() > 10, "{expected:?}");
        for release in releases {
            let text = read(&format!("crm-{release}-{cib}.txt"));
            let mut differing = differing_rules(&expected, &count_findings(cib, &text));
            differing.retain(|rule| !is_known_difference(rule));
            if cib == "cib" && *release < "4" {
                for rule in OF_BUNDLE {
                    assert!(differing.remove(rule), "{release}: {rule} agrees");
                }
            }
            assert!(differing.is_empty(), "{cib}, {release}: {differing:?}");
        }
    }
}

#[test]
#[expect(clippy::print_stdout, reason = "the figures, with `--nocapture`")]
#[ignore = "crm-pcs: needs crm and the corpus"]
fn installed_crmsh_output_matches_xml_findings() {
    let what = "findings in texts of crm";
    if !require(what, &[Tool::Crm]) {
        return;
    }
    let Some(files) = corpus::files(what).unwrap() else {
        return;
    };
    let files = sample(&files);
    let crm = CachedPrinter::new(Tool::Crm, crm_configure_show, showed_whole_configuration);
    let compared = parallel_filter_map(&files, |file| compare_xml_and_crm_findings(&crm, file));
    let same = compared.iter().filter(|(_, rules)| rules.is_empty());
    println!(
        "{} of {} configurations were shown; {} of these have the same findings as their XML",
        compared.len(),
        files.len(),
        same.count()
    );
    for (rule, reason) in REASONS {
        let others = compared.iter().filter(|(_, rules)| rules.contains(rule));
        println!("{rule} differs in {}: {reason}", others.count());
    }
    let unknown = compared.iter().flat_map(|(name, rules)| {
        let unknown = rules.iter().filter(|rule| !is_known_difference(rule));
        unknown.map(move |rule| format!("{name}: {rule}"))
    });
    let unknown: Vec<_> = unknown.collect();
    assert!(unknown.is_empty(), "{unknown:#?}");
    assert!(compared.len() * 10 > files.len() * 9, "too few were shown");
    assert_reasons_needed(&REASONS, |rule| {
        compared.iter().any(|(_, rules)| rules.contains(rule))
    });
    if !is_full() {
        announce("most texts of crm", "CIB_FULL=1, which takes minutes");
    }
}

pub(super) fn crm_configure_show(cib: &Path) -> Invocation {
    let crm = Invocation::new("crm").env("CIB_file", cib);
    crm.args(["configure", "show"])
}

/// Returns whether crmsh showed the whole configuration. Release 4.4.1 crashes on some bundles, and rejects schemas
/// newer than the installed Pacemaker.
pub(super) fn showed_whole_configuration(ran: &RunOutput) -> bool {
    !ran.stderr.contains("Traceback") && !ran.stdout.trim().is_empty()
}

/// Returns a configuration's name and the rules whose findings differ in its crm output, or `None` if crmsh cannot show
/// it.
fn compare_xml_and_crm_findings(
    crm: &CachedPrinter,
    file: &CorpusFile,
) -> Option<(String, BTreeSet<&'static str>)> {
    let name = file.path.file_stem()?.to_string_lossy().into_owned();
    let xml = String::from_utf8(file.bytes.clone()).ok()?;
    let text = crm.show(file)?;
    Some((
        name.clone(),
        differing_rules(&count_findings(&name, &xml), &count_findings(&name, &text)),
    ))
}

#[test]
#[expect(clippy::print_stdout, reason = "the figures, with `--nocapture`")]
#[ignore = "crm-pcs: needs crm and the corpus"]
fn installed_crmsh_output_has_no_diff_from_xml() {
    let what = "the diff of a CIB and its crm output";
    if !require(what, &[Tool::Crm]) {
        return;
    }
    let Some(files) = corpus::files(what).unwrap() else {
        return;
    };
    let files = sample(&files);
    let crm = CachedPrinter::new(Tool::Crm, crm_configure_show, showed_whole_configuration);
    let mut config = cib_lint::Config::default();
    config.rules.clear();
    let linter = cib_lint::Linter::new(config);
    let differences = parallel_filter_map(&files, |file| {
        let xml = cib_model::SourceFile::from_bytes("cib.xml", file.bytes.clone()).ok()?;
        let text = cib_model::SourceFile::new("cib.crm", crm.show(file)?);
        let difference = match cib_lint::compare::DiffReport::new(&[xml], &[text], &linter) {
            Ok(report) => report.changes.first().map(|change| format!("{change:?}")),
            Err(error) => Some(error.to_string()),
        };
        Some(difference.map(|it| format!("{}: {it}", file.path.display())))
    });
    let shown = differences.len();
    let differences: Vec<_> = differences.into_iter().flatten().collect();
    println!(
        "{shown} of {} configurations were shown; {} differ",
        files.len(),
        differences.len()
    );
    assert!(shown > 0 && differences.is_empty(), "{differences:#?}");
}
