//! Compares the actions that `cib-lint diff` predicts with those of `crm_simulate`.
//!
//! The oracle, `tests/oracle/change.py`, runs `crm_simulate` until the cluster settles. Each folder in
//! `tests/fixtures/changes` has `old.xml`, `new.xml`, and the oracle's answer for Pacemaker 2.1.5 in `expect.json`.

#![expect(
    clippy::print_stdout,
    reason = "test helpers, which print the agreement"
)]

mod headlines;
mod known;
mod mutations;
mod plans;
mod quorum;

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use cib_model::diff::{Diff, DiffOptions};
use cib_model::{SourceFile, Version, parse};
use cib_tests::differences::{Differences, Known};
use cib_tests::pacemaker_release;
use cib_tests::random::Random;
use cib_tests::release::DEBIAN_12;
use cib_tests::run::Invocation;
use cib_tests::sample_size::sample_or_full;
use cib_tests::tools::Tool;
use cib_tests::{corpus, skip};
use serde_json::Value;

use crate::drill::{clusters, prepared};

/// The actions as sorted lines, such as `move web n1 n2`, or the reason why they are not known.
type Answer = Result<Vec<String>, String>;

pub(crate) fn predict(old: &str, new: &str, release: Version) -> Answer {
    let (old, new) = (
        SourceFile::new("old.xml", old),
        SourceFile::new("new.xml", new),
    );
    let mut options = DiffOptions::default();
    options.pacemaker = Some(release);
    let diff = Diff::new(&parse(&old).unwrap(), &parse(&new).unwrap(), &options).unwrap();
    let effects = diff.effects.map_err(|error| error.reason)?;
    let mut lines = Vec::new();
    for action in &effects.actions {
        assert!(
            !action.causes.is_empty() || diff.changes.is_empty() || !action.is_direct,
            "{action:?}"
        );
        let nodes = [action.from.as_deref(), action.to.as_deref()];
        lines.push(line(
            action.kind.name(),
            &action.resource,
            action.instance.map(u64::from),
            nodes,
        ));
    }
    lines.extend(
        effects
            .unfenced
            .iter()
            .map(|it| format!("unfence {}", it.node)),
    );
    lines.extend(effects.fenced.iter().map(|it| format!("fence {it}")));
    lines.sort();
    Ok(lines)
}

fn line(
    action: &str,
    resource: &str,
    instance: Option<u64>,
    [from, to]: [Option<&str>; 2],
) -> String {
    let instance = instance.map_or_default(|it| format!(":{it}"));
    format!(
        "{action} {resource}{instance} {} {}",
        from.unwrap_or("-"),
        to.unwrap_or("-")
    )
}

/// Reads the oracle's JSON. Returns `None` if the oracle has no answer.
fn expected(json: &str) -> Option<Vec<String>> {
    let answer: Value = serde_json::from_str(json).ok()?;
    answer["known"].as_bool()?.then_some(())?;
    let mut lines = Vec::new();
    for it in answer["actions"].as_array()? {
        let nodes = [it["from"].as_str(), it["to"].as_str()];
        lines.push(line(
            it["action"].as_str()?,
            it["resource"].as_str()?,
            it["instance"].as_u64(),
            nodes,
        ));
    }
    for it in answer["fencing"].as_array()? {
        lines.push(format!(
            "{} {}",
            it["action"].as_str()?,
            it["node"].as_str()?
        ));
    }
    lines.sort();
    lines.dedup();
    Some(lines)
}

#[derive(Default)]
struct Tally {
    agreed: usize,
    /// The number of agreeing answers that have at least one action.
    with_actions: usize,
    known: usize,
    differences: Differences,
    unknown: BTreeMap<String, usize>,
}

impl Tally {
    fn add(&mut self, name: &str, change: &str, predicted: Answer, expected: &[String]) {
        self.known += usize::from(predicted.is_ok());
        match predicted {
            Ok(predicted) if predicted == expected => {
                self.agreed += 1;
                self.differences.add(name, None);
                self.with_actions += usize::from(!expected.is_empty());
            }
            Ok(predicted) => {
                let only = |one: &[String], other: &[String]| {
                    one.iter()
                        .filter(|it| !other.contains(it))
                        .take(6)
                        .cloned()
                        .collect::<Vec<_>>()
                };
                let (extra, missing) = (only(&predicted, expected), only(expected, &predicted));
                let difference =
                    format!("{change}: only predicted {extra:?}, only simulated {missing:?}");
                self.differences.add(name, Some(difference));
            }
            // Without the names, equal reasons are counted together.
            Err(reason) => {
                *self
                    .unknown
                    .entry(reason.split('`').step_by(2).collect::<Vec<_>>().join("X"))
                    .or_default() += 1;
            }
        }
    }

    fn print(&self, title: &str) {
        let all = self.known + self.unknown.values().sum::<usize>();
        println!(
            "{title}: {} of {all} known, {} agree ({} with actions)",
            self.known, self.agreed, self.with_actions
        );
        for (reason, count) in &self.unknown {
            println!("  {count} not known: {reason}");
        }
    }
}

/// Returns the folders of the recorded changes, sorted by name.
fn recorded_changes() -> Vec<PathBuf> {
    let entries = fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/fixtures/changes")).unwrap();
    let mut folders: Vec<_> = entries.map(|entry| entry.unwrap().path()).collect();
    folders.sort();
    folders
}

/// Returns the path of the oracle, or announces that `what` is not checked.
pub(crate) fn oracle(what: &str) -> Option<PathBuf> {
    skip::require(what, &[Tool::CrmSimulate]).then_some(())?;
    if pacemaker_release() < Version::new(2, 1, 0) {
        skip::announce(what, "the XML output of crm_simulate 2.1, for the oracle");
        return None;
    }
    Some(concat!(env!("CARGO_MANIFEST_DIR"), "/oracle/change.py").into())
}

/// Returns the oracle's answer for a change, if it has one.
pub(crate) fn simulate(oracle: &Path, old: &str, new: &str) -> Option<Vec<String>> {
    let folder = tempfile::tempdir().unwrap();
    let files = ["old.xml", "new.xml"].map(|name| folder.path().join(name));
    fs::write(&files[0], old).unwrap();
    fs::write(&files[1], new).unwrap();
    expected(&Invocation::new(oracle).args(&files).run().ok()?.stdout)
}

#[test]
fn agrees_with_recorded_changes() {
    let mut tally = Tally::default();
    for folder in recorded_changes() {
        let [old, new, json] = ["old.xml", "new.xml", "expect.json"]
            .map(|name| fs::read_to_string(folder.join(name)).unwrap());
        tally.add(
            &folder.file_name().unwrap().to_string_lossy(),
            "as recorded",
            predict(&old, &new, DEBIAN_12),
            &expected(&json).unwrap(),
        );
    }
    tally.print("recorded changes");
    tally.differences.assert_known(&[]);
    assert!(tally.agreed > 0 && tally.unknown.is_empty());
}

/// Changes each cluster at random, until `wanted` changes have an answer from the oracle.
fn compare_random_changes(
    title: &str,
    wanted: usize,
    different: &[Known],
    cluster: impl Fn(&mut Random) -> Option<(String, String)>,
) -> Option<()> {
    let oracle = oracle(title)?;
    let mut tally = Tally::default();
    let answers = (0..10 * wanted as u64).filter_map(|seed| {
        let mut random = Random::new(seed);
        let (name, old) = cluster(&mut random)?;
        let (description, new) = mutations::mutate(&old, &mut random)?;
        let expected = simulate(&oracle, &old, &new)?;
        Some((
            format!("{seed} {name}"),
            description,
            predict(&old, &new, pacemaker_release()),
            expected,
        ))
    });
    for (name, description, predicted, expected) in answers.take(wanted) {
        tally.add(&name, &description, predicted, &expected);
    }
    tally.print(title);
    assert!(
        tally.with_actions > wanted / 5,
        "too few changes have an effect"
    );
    tally.differences.assert_known(different);
    Some(())
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn agrees_on_random_changes_of_random_clusters() {
    compare_random_changes(
        "random changes of random clusters",
        sample_or_full(30, 500),
        known::RANDOM,
        |random| {
            let seed = random.number() % 1_000_000;
            Some((
                format!("cluster {seed}"),
                clusters::cluster(seed, &clusters::ALL),
            ))
        },
    );
}

#[test]
#[ignore = "corpus: needs crm_simulate and the corpus"]
fn agrees_on_random_changes_of_real_clusters() {
    const TITLE: &str = "random changes of real clusters";
    let Some(files) = corpus::files(TITLE).unwrap() else {
        return;
    };
    compare_random_changes(TITLE, sample_or_full(30, 500), known::REAL, |random| {
        let file = random.pick(&files);
        let cib = std::str::from_utf8(&file.bytes).ok()?;
        // The oracle ignores a status section that has no resource history.
        let cib = if cib.contains("<lrm_rsc_op") {
            prepared::with_status(cib)?
        } else {
            prepared::without_status(cib)?
        };
        // The oracle needs seconds for the largest ones.
        (cib.len() < 200_000).then(|| {
            (
                file.path
                    .file_stem()
                    .unwrap()
                    .to_string_lossy()
                    .into_owned(),
                cib,
            )
        })
    });
}

#[test]
#[ignore = "corpus: needs the corpus"]
fn reformatted_corpus_has_no_changes() {
    for file in corpus::files("the diff of reformatted CIBs")
        .unwrap()
        .unwrap_or_default()
    {
        let old = SourceFile::from_bytes("old.xml", file.bytes).unwrap();
        let old = parse(&old).unwrap();
        let mut cib = old.cib.clone();
        cib.status = None;
        let new = SourceFile::new("new.xml", mutations::renumber_sets(&cib.to_xml("cib")));
        let diff = Diff::new(&old, &parse(&new).unwrap(), &DiffOptions::default()).unwrap();
        assert_eq!(diff.changes, [], "{}", file.path.display());
        assert_eq!(diff.effects.unwrap().actions, []);
    }
}
