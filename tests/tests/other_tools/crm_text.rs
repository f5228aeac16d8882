//! What is found in a configuration as crm prints it is what is found in its XML.
//!
//! Every difference has its reason in [`REASONS`]. Some real configurations are shown by the installed crmsh each time, and
//! all of them with `CIB_FULL=1`; texts of five releases are compared in every run.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use cib_tests::corpus::{self, CorpusFile};
use cib_tests::run::{Invocation, Ran};
use cib_tests::sample_size::{is_full, usual_or};
use cib_tests::skip::{announce, require};
use cib_tests::tools::Tool;

use super::shown::{Found, Shower, found, of_each};

/// How many configurations are shown each time, about: each takes crmsh a second.
const CHOSEN: usize = 40;

/// Rules that find more or less in a text, and why that is right.
const REASONS: [(&str, &str); 6] = [
    ("password-in-clear", "crmsh hides passwords"),
    ("feature-set-too-new", OF_CIB),
    ("remote-tls-port-anonymous", OF_CIB),
    ("schema-disabled", OF_CIB),
    (
        "invalid-value",
        "a document may turn its check off, and the text does not say so",
    ),
    (
        "resource-stopped",
        "crmsh before 4.0 does not print bundles",
    ),
];

const OF_CIB: &str = "the text does not have the attributes of `cib`";

/// The rules that do not find the same in both.
fn differing(one: &Found, other: &Found) -> BTreeSet<&'static str> {
    let all = one.keys().chain(other.keys());
    let differs = |key: &&(&'static str, String)| one.get(*key) != other.get(*key);
    all.filter(differs).map(|(rule, _)| *rule).collect()
}

fn has_reason(rule: &str) -> bool {
    REASONS.iter().any(|(known, _)| *known == rule)
}

#[test]
fn texts_of_five_releases_have_the_findings_of_their_xml() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("fixtures/shown");
    let read = |name: &str| fs::read_to_string(folder.join(name)).unwrap();
    for (cib, releases) in [
        ("cib", &["2.1.9", "3.0.4", "4.4.1", "5.1.0-rc2"][..]),
        (
            "cib-2013",
            &["1.2.6", "2.1.9", "3.0.4", "4.4.1", "5.1.0-rc2"],
        ),
    ] {
        let expected = found(cib, &read(&format!("{cib}.xml")));
        assert!(expected.len() > 10, "{expected:?}");
        for release in releases {
            let text = read(&format!("crm-{release}-{cib}.txt"));
            let mut differing = differing(&expected, &found(cib, &text));
            differing.retain(|rule| !has_reason(rule));
            assert!(differing.is_empty(), "{cib}, {release}: {differing:?}");
        }
    }
}

#[test]
#[expect(clippy::print_stdout, reason = "the figures, with `--nocapture`")]
fn what_the_installed_crmsh_shows_has_the_findings_of_the_xml() {
    let what = "findings in texts of crm";
    if !require(what, &[Tool::Crm]) {
        return;
    }
    let Some(files) = corpus::files(what).unwrap() else {
        return;
    };
    let step = usual_or(files.len().div_ceil(CHOSEN), 1);
    let files: Vec<_> = files.iter().step_by(step).collect();
    let crm = Shower::new(Tool::Crm, show, is_whole);
    let compared = of_each(&files, |file| compare(&crm, file));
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
        let unknown = rules.iter().filter(|rule| !has_reason(rule));
        unknown.map(move |rule| format!("{name}: {rule}"))
    });
    let unknown: Vec<_> = unknown.collect();
    assert!(unknown.is_empty(), "{unknown:#?}");
    assert!(compared.len() * 10 > files.len() * 9, "too few were shown");
    if !is_full() {
        announce("most texts of crm", "CIB_FULL=1, which takes minutes");
    }
}

fn show(cib: &Path) -> Invocation {
    let crm = Invocation::new("crm").env("CIB_file", cib);
    crm.args(["configure", "show"])
}

/// crmsh 4.4.1 crashes over some bundles, and refuses schemas that are newer than the installed Pacemaker.
fn is_whole(ran: &Ran) -> bool {
    !ran.stderr.contains("Traceback") && !ran.stdout.trim().is_empty()
}

/// The name of a configuration, and the rules that find something else in its text. None for one that crmsh cannot show.
fn compare(crm: &Shower, file: &CorpusFile) -> Option<(String, BTreeSet<&'static str>)> {
    let name = file.path.file_stem()?.to_string_lossy().into_owned();
    let xml = String::from_utf8(file.bytes.clone()).ok()?;
    let text = crm.show(file)?;
    Some((
        name.clone(),
        differing(&found(&name, &xml), &found(&name, &text)),
    ))
}
