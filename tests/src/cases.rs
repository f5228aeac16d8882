//! Loads the test cases of the rules: those in `rules/cases/`, and the examples in the rules themselves.
//!
//! `rules/cases/README.md` describes the file format.

mod assemble;
mod completed;
mod read;
mod sample;
mod whole;

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::LazyLock;

use cib_rules::{ALL, Example, Rule};
pub use completed::completed;
pub use sample::{is_core, name, sample_of, sampled_rules, small_sample};
pub use whole::{unmark, whole_document};

/// Returns the cases in which the rule must report a finding.
pub fn bad(rule: &Rule) -> &'static [Example] {
    &cases_for(rule).bad
}

/// Returns the cases in which the rule must report nothing.
pub fn good(rule: &Rule) -> &'static [Example] {
    &cases_for(rule).good
}

/// Returns all cases of a rule, the bad ones first.
pub fn all(rule: &Rule) -> impl Iterator<Item = &'static Example> {
    bad(rule).iter().chain(good(rule))
}

/// Returns the path of a rule's case file.
pub fn file(rule: &Rule) -> PathBuf {
    let snake = |name: &str| name.replace('-', "_");
    folder()
        .join(snake(rule.area.name()))
        .join(format!("{}.txt", snake(rule.id)))
}

/// Returns the folder with the case files of all rules.
pub fn folder() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../rules/cases")
}

/// The cases of one rule.
#[derive(Debug, Default)]
struct Cases {
    bad: Vec<Example>,
    good: Vec<Example>,
}

fn cases_for(rule: &Rule) -> &'static Cases {
    static CASES: LazyLock<BTreeMap<&'static str, Cases>> = LazyLock::new(|| {
        let base = fs::read_to_string(folder().join("base.xml"));
        let base = base.unwrap_or_else(|error| panic!("rules/cases/base.xml: {error}"));
        ALL.iter()
            .map(|rule| (rule.id, load_cases(rule, &base)))
            .collect()
    });
    &CASES[rule.id]
}

/// Returns the rule's own examples, followed by the cases in its file, if it has one.
fn load_cases(rule: &Rule, base: &str) -> Cases {
    let mut cases = Cases::default();
    cases.bad.extend(rule.bad.iter().map(copy_example));
    cases.good.extend(rule.good.iter().map(copy_example));
    let path = file(rule);
    if path.exists() {
        let text = fs::read_to_string(&path);
        let read = text
            .map_err(|error| error.to_string())
            .and_then(|text| read::parse_cases(&text, base));
        let (bad, good) = read.unwrap_or_else(|error| panic!("{}: {error}", path.display()));
        cases.bad.extend(bad);
        cases.good.extend(good);
    }
    cases
}

/// Copies an example, whose type does not implement `Clone`.
fn copy_example(example: &Example) -> Example {
    Example { ..*example }
}
