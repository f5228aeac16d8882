//! A further or different mistake on the same object is new for `--baseline`, for a saved report, and for `diff`.
//!
//! Each bad case is compared with the other cases of its rule, and with its own small edits. The gates read no message, so
//! messages can serve as the judge: one that quotes a further name describes another mistake.

#![expect(
    clippy::print_stdout,
    reason = "this file has only a test, which prints its figures"
)]

use std::collections::{BTreeMap, BTreeSet};

use cib_lint::compare::DiffReport;
use cib_lint::{Baseline, Linter, Severity, render};
use cib_model::SourceFile;
use cib_rules::{Example, Rule};
use cib_tests::cases::{self, unmark, whole_document};

use crate::examples::linter;
use crate::second_object::{Version, new_findings};

/// The rules whose message also quotes the circumstances of a mistake, such as the agent, the whole URI, or the value that
/// applies instead. These can change while the mistake stays. The gates must still agree.
const QUOTE_CIRCUMSTANCES: &[&str] = &[
    "acls-not-enforced",
    "agent-misspelt",
    "agent-node-list-unmatched",
    "agent-requirement-unmet",
    "corosync-links-uneven",
    "corosync-node-id-repeated",
    "corosync-node-without-address",
    "defined-with-value",
    "expression-without-value",
    "failure-stickiness-removed",
    "failure-timeout-with-block",
    "fence-address-invalid",
    "fence-endpoint-on-target",
    "fence-parameter-renamed",
    "fence-plug-fixed",
    "fence-plug-invalid",
    "fence-plugs-differ",
    "fencing-disabled",
    "fencing-level-starts-copies",
    "host-map-ignored",
    "host-map-malformed",
    "host-setting-invalid",
    "hostlist-separator",
    "hypervisor-uri-local",
    "hypervisor-uri-malformed",
    "hypervisor-uri-parameter-invalid",
    "hypervisor-uri-unencrypted",
    "hypervisor-uri-without-command",
    "hypervisor-uri-without-host",
    "libvirtd-listens-elsewhere",
    "local-filesystem-cloned",
    "location-contradicted",
    "location-left-by-move",
    "monitor-role-never-held",
    "needed-resource-elsewhere",
    "no-quorum-not-frozen-with-dlm",
    "node-attribute-missing",
    "node-expression-in-operation",
    "node-health-ignored",
    "node-releases-mixed",
    "node-without-fencing",
    "operation-near-timeout",
    "option-value-hidden",
    "order-without-effect",
    "parameter-missing",
    "parameter-value-invalid",
    "profile-colocation-differs",
    "profile-option-differs",
    "promotable-refused",
    "quorum-depends-on-one-node",
    "remote-node-in-collective",
    "requires-invalid",
    "resource-failed",
    "sbd-differs-from-cib",
    "score-beyond-infinity",
    "setting-in-wrong-set",
    "shared-disk-not-fenced",
    "start-delay-long",
    "stop-timeout-long",
    "storage-used-before-fencing",
    "submatch-without-group",
    "target-role-not-promotable",
    "timeout-chain-broken",
    "two-primaries-under-local-filesystem",
    "unique-parameter-shared",
    "watchdog-device-refused",
];

fn files(example: &Example) -> Vec<SourceFile> {
    let mut files = Vec::new();
    for (name, text) in example.texts() {
        let mut text = unmark(text).0;
        if name == "cib.xml" && cib_model::parse(&SourceFile::new(name, &*text)).is_ok() {
            text = whole_document(&text).0;
        }
        files.push(SourceFile::new(name, text));
    }
    files
}

/// Returns the texts that lack one line or attribute, or in which one value other than an id differs.
fn edits(text: &str) -> Vec<String> {
    let mut edited = Vec::new();
    for line in text
        .lines()
        .filter(|line| !line.contains('<') || line.ends_with("/>"))
    {
        edited.push(text.replacen(line, "", 1));
    }
    for (equals, _) in text.match_indices("=\"") {
        let start = text[..equals].rfind(' ').unwrap_or_default();
        if let Some(length) = text[equals + 2..].find('"')
            && &text[start..equals] != " id"
        {
            let end = equals + 2 + length;
            edited.push(format!("{}2{}", &text[..end], &text[end..]));
            edited.push(format!("{}{}", &text[..start], &text[end + 1..]));
        }
    }
    edited
}

/// Returns the variants of a case that have other messages about the same subject, each set of messages once.
fn variants(rule: &Rule, original: &Version, linter: &Linter) -> Vec<Version> {
    let mut inputs: Vec<_> = cases::bad(rule).iter().map(files).collect();
    for (index, file) in original.files.iter().enumerate() {
        for text in edits(file.text()) {
            let mut files = original.files.clone();
            files[index] = SourceFile::new(file.name(), text);
            inputs.push(files);
        }
    }

    let is_xml = |version: &Version| version.files[0].text().starts_with('<');
    let mut seen = BTreeSet::from([format!("{:?}", original.problems())]);
    let versions = inputs
        .into_iter()
        .filter_map(|files| Version::of_files(files, linter));
    versions
        .filter(|version| {
            version.problems()[0].0 == original.problems()[0].0
                && version
                    .files
                    .iter()
                    .map(SourceFile::name)
                    .eq(original.files.iter().map(SourceFile::name))
                // Between XML and text, `diff` ignores the findings about unchanged objects.
&& is_xml(version) == is_xml(original)
&& !quoted_names(version).contains("")
&& nodes(version) == nodes(original)
                && seen.insert(format!("{:?}", version.problems())) && !is_rename(original, version, linter)
        })
        .collect()
}

/// Returns whether a change renames an object, which a saved report cannot show.
fn is_rename(old: &Version, new: &Version, linter: &Linter) -> bool {
    let diff = DiffReport::new(&old.files, &new.files, linter);
    diff.is_ok_and(|diff| diff.changes.iter().any(|change| change.old_id.is_some()))
}

/// Returns the verdicts. If they differ, a baseline reports known findings again, or takes the files for another cluster.
fn nodes(version: &Version) -> Vec<(&str, cib_lint::Fenceability)> {
    let verdicts = version.review.verdicts(0).iter();
    verdicts.map(|node| (&*node.node, node.verdict)).collect()
}

fn quoted_names(version: &Version) -> BTreeSet<&str> {
    let alarms = version
        .review
        .report
        .findings()
        .filter(|finding| finding.severity > Severity::Info);
    alarms
        .flat_map(|finding| finding.message.split('`').skip(1).step_by(2))
        .collect()
}

/// Returns for each gate whether it finds something new.
fn answers(old: &Version, new: &Version, rule: &Rule, linter: &Linter) -> Vec<bool> {
    let mut saved = Vec::new();
    render::json_review(&old.review, &mut saved).unwrap();
    let mut review = new.review.clone();
    Baseline::from_json(str::from_utf8(&saved).unwrap())
        .unwrap()
        .apply(&mut review);

    let gates = new_findings(old, new, rule, linter).into_iter();
    gates
        .map(|(_, found)| !found.is_empty())
        .chain([review.report.worst() > Some(Severity::Info)])
        .collect()
}

#[test]
#[ignore = "slow: many combinations"]
fn other_mistake_on_same_object_is_new() {
    let mut changes = 0;
    let mut unneeded: BTreeSet<_> = QUOTE_CIRCUMSTANCES.iter().collect();
    let mut wrong = BTreeMap::new();
    for rule in cases::sampled_rules() {
        for example in cases::sample_of(rule, 1, cases::bad(rule)) {
            let linter = linter(&[rule], example);
            let Some(original) = Version::of_files(files(example), &linter) else {
                continue;
            };
            for variant in variants(rule, &original, &linter) {
                for (old, new) in [(&original, &variant), (&variant, &original)] {
                    changes += 1;
                    let answers = answers(old, new, rule, &linter);
                    let is_missed = !answers.contains(&true)
                        && !quoted_names(new).is_subset(&quoted_names(old));
                    if is_missed && QUOTE_CIRCUMSTANCES.contains(&rule.id) {
                        unneeded.remove(&rule.id);
                    } else if is_missed || answers.contains(&!answers[0]) {
                        let change =
                            format!("{answers:?} {:?} => {:?}", old.problems(), new.problems());
                        wrong
                            .entry(rule.id)
                            .or_insert_with(BTreeSet::new)
                            .insert(change);
                    }
                }
            }
        }
    }
    println!("{changes} changes");
    assert!(changes > 0 && wrong.is_empty(), "{wrong:#?}");
    let is_sample = cases::sampled_rules().len() < cib_rules::ALL.len();
    assert!(unneeded.is_empty() || is_sample, "{unneeded:?}");
}
