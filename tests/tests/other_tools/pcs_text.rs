//! Checks that every finding in the pcs output of a configuration is also found in its XML.
//!
//! `pcs config` omits much of a configuration, so its output may have fewer findings. It has more only if the
//! cluster has what pcs does not print, such as a second set of parameters. Each run shows a
//! sample of real configurations with the installed pcs, or all of them with `CIB_FULL=1`, and compares saved output
//! from many releases.

#![expect(
    clippy::print_stdout,
    reason = "the figures are for whoever runs them with --nocapture"
)]

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use cib_tests::corpus::{self, CorpusFile};
use cib_tests::pacemaker_release;
use cib_tests::release::DEBIAN_12;
use cib_tests::run::{Invocation, RunOutput};
use cib_tests::sample_size::is_full;
use cib_tests::skip::{announce, require};
use cib_tests::tools::Tool;
use roxmltree::Document;

use super::forms::reasons::is_unprinted;
use super::shown::{
    CachedPrinter, FindingCounts, assert_reasons_needed, count_findings, parallel_filter_map,
    sample,
};

/// Rules that may report a finding only in the pcs output, and why that is correct.
const REASONS: [(&str, &str); 1] = [(
    "stickiness-outweighed",
    "pcs does not show that the preferred node is in standby",
)];

/// Rules that find less in the output of pcs 0.11.5, and the information that it omits.
const LOST: [(&str, &str); 13] = [
    ("feature-set-too-new", OF_CIB),
    ("remote-tls-port-anonymous", OF_CIB),
    ("schema-disabled", OF_CIB),
    ("demand-above-capacity", OF_NODES),
    ("fence-device-outside-topology", OF_NODES),
    ("node-discovery-ignored", OF_NODES),
    ("node-in-maintenance", OF_NODES),
    ("node-in-standby", OF_NODES),
    ("resource-without-node", OF_NODES),
    ("parameter-deprecated", OTHER_SETS),
    ("resource-stopped", OTHER_SETS),
    (
        "healthy-node-fenced",
        "node attributes, nor the order of fence devices among the resources, which breaks ties",
    ),
    (
        "password-in-clear",
        "whether a value such as `xxxxxxxx` is real, or was masked afterwards",
    ),
];

const OF_CIB: &str = "the attributes of `cib`";
const OF_NODES: &str = "the attributes and the utilization of nodes";
const OTHER_SETS: &str = "all but the first set of parameters or meta-attributes";

/// Counts, for each rule, the findings in `one` that are not in `other`.
fn extra_findings(one: &FindingCounts, other: &FindingCounts) -> BTreeMap<&'static str, usize> {
    let mut more = BTreeMap::new();
    for (key, count) in one {
        let known = other.get(key).copied().unwrap_or_default();
        if *count > known {
            *more.entry(key.0).or_default() += count - known;
        }
    }
    more
}

fn sum_counts_by_rule(found: &FindingCounts) -> FindingCounts {
    let mut counts = FindingCounts::new();
    for ((rule, _), count) in found {
        *counts.entry((*rule, String::new())).or_default() += count;
    }
    counts
}

fn is_known_difference(rule: &str) -> bool {
    REASONS.iter().any(|(known, _)| *known == rule)
}

#[test]
fn output_of_many_releases_adds_no_findings() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("fixtures/shown");
    let read = |name: &str| fs::read_to_string(folder.join(name)).unwrap();
    let expected = count_findings("cib", &read("cib.xml"));
    let texts = fs::read_dir(&folder).unwrap();
    let texts = texts.map(|file| file.unwrap().file_name().into_string().unwrap());
    let texts: Vec<_> = texts.filter(|name| name.starts_with("pcs-")).collect();
    assert!(texts.len() >= 12, "{texts:?}");
    let mut hides_rule = false;
    for name in texts {
        let found = count_findings(&name, &read(&name));
        // Some pcs 0.9 releases do not show constraint ids.
        let (found, expected) = if name.contains("0.9.162") {
            (sum_counts_by_rule(&found), sum_counts_by_rule(&expected))
        } else {
            (found, expected.clone())
        };
        let mut more = extra_findings(&found, &expected);
        // Before 0.11.6, pcs shows an option that a rule decides like all others.
        hides_rule |= more.remove("maintenance-mode-left-on").is_some();
        // The commands omit `stonith-enabled=false`, so its default is assumed.
        more.retain(|rule, _| *rule != "fence-race" || !name.contains("cmd"));
        // The pcs of Pacemaker 2 rejects the two `location add ... score=` that pcs 0.12 prints.
        if name == "pcs-0.12.3.cmd" && pacemaker_release().major < 3 {
            assert_eq!(more.remove("command-unsupported"), Some(2));
        }
        assert!(more.is_empty(), "{name}: {more:?}");
        let less = extra_findings(&expected, &found);
        let kept = found.values().sum::<usize>();
        let is_part = name.contains("json") || name.contains("cmd");
        let enough = if is_part { 2 } else { 12 };
        assert!(kept >= enough, "{name}: only {kept}, without {less:?}");
    }
    assert!(hides_rule, "the exemption is no longer needed");
}

#[test]
#[ignore = "crm-pcs: needs pcs and the corpus"]
fn installed_pcs_output_adds_no_findings() {
    let what = "findings in texts of pcs";
    if !require(what, &[Tool::Pcs]) {
        return;
    }
    let Some(files) = corpus::files(what).unwrap() else {
        return;
    };
    let files = sample(&files);
    let pcs = CachedPrinter::new(Tool::Pcs, pcs_config, showed_whole_configuration);
    let compared = parallel_filter_map(&files, |file| compare_xml_and_pcs_findings(&pcs, file));
    let all: usize = compared.iter().map(|it| it.in_xml).sum();
    let less: usize = compared.iter().flat_map(|it| it.less.values()).sum();
    println!(
        "{} of {} configurations were shown; {} of {all} findings of their XML are found in the text",
        compared.len(),
        files.len(),
        all - less
    );
    let mut lost: BTreeMap<&str, usize> = BTreeMap::new();
    for (rule, count) in compared.iter().flat_map(|it| &it.less) {
        *lost.entry(rule).or_default() += count;
    }
    for (rule, count) in &lost {
        let reason = LOST.iter().find(|(known, _)| known == rule);
        // Other releases of pcs omit other parts.
        let is_explained = reason.is_some() || pacemaker_release() != DEBIAN_12;
        assert!(is_explained, "{rule} finds less in the text");
        let reason = reason.map_or("something that it needs", |(_, reason)| reason);
        println!("{rule} finds {count} less: pcs does not show {reason}");
    }
    // The lint assumes that a cluster has nothing that pcs does not print, and says so.
    let more = compared
        .iter()
        .filter(|it| !it.has_unprinted)
        .flat_map(|it| {
            let more = it
                .more
                .iter()
                .filter(|(rule, _)| !is_known_difference(rule));
            more.map(move |(rule, count)| format!("{}: {count} {rule}", it.name))
        });
    let more: Vec<_> = more.collect();
    assert!(more.is_empty(), "found in the text alone: {more:#?}");
    assert!(compared.len() * 10 > files.len() * 9, "too few were shown");
    assert!(less * 3 < all, "too little is found in the text");
    assert_reasons_needed(&LOST, |rule| lost.contains_key(rule));
    assert_reasons_needed(&REASONS, |rule| {
        compared
            .iter()
            .any(|it| !it.has_unprinted && it.more.contains_key(rule))
    });
    if !is_full() {
        announce("most texts of pcs", "CIB_FULL=1, which takes minutes");
    }
}

struct Comparison {
    name: String,
    has_unprinted: bool,
    in_xml: usize,
    more: BTreeMap<&'static str, usize>,
    less: BTreeMap<&'static str, usize>,
}

pub(super) fn pcs_config(cib: &Path) -> Invocation {
    Invocation::new("pcs").arg("-f").arg(cib).arg("config")
}

/// Returns whether pcs showed the whole configuration. Release 0.11.5 crashes on templates, and rejects schemas newer
/// than the installed Pacemaker.
pub(super) fn showed_whole_configuration(ran: &RunOutput) -> bool {
    ran.code == 0 && ran.stdout.contains("\nCluster Properties:")
}

/// Compares the findings in a configuration and its pcs output. Returns `None` if pcs cannot show it.
fn compare_xml_and_pcs_findings(pcs: &CachedPrinter, file: &CorpusFile) -> Option<Comparison> {
    let name = file.path.file_stem()?.to_string_lossy().into_owned();
    let text = pcs.show(file)?;
    let xml = std::str::from_utf8(&file.bytes).ok()?;
    let in_xml = count_findings(&name, xml);
    let in_text = count_findings(&name, &text);
    Some(Comparison {
        has_unprinted: Document::parse(xml).ok()?.descendants().any(is_unprinted),
        in_xml: in_xml.values().sum(),
        more: extra_findings(&in_text, &in_xml),
        less: extra_findings(&in_xml, &in_text),
        name,
    })
}
