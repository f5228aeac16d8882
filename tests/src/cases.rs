//! The cases of the rules: those in `rules/cases/`, and the examples that the rules themselves have.
//!
//! `rules/cases/README.md` shows how a case is written.

#![expect(
    clippy::panic,
    reason = "a case that cannot be read stops every test that needs it"
)]

mod assemble;
mod read;
mod whole;

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::LazyLock;

use cib_rules::{ALL, Example, Rule};
pub use whole::{unmark, whole_document};

/// All configurations in which the rule finds something.
pub fn bad(rule: &Rule) -> &'static [Example] {
    &of(rule).bad
}

/// All configurations in which the rule finds nothing.
pub fn good(rule: &Rule) -> &'static [Example] {
    &of(rule).good
}

/// All of them, the bad ones first.
pub fn all(rule: &Rule) -> impl Iterator<Item = &'static Example> {
    bad(rule).iter().chain(good(rule))
}

/// The file that has the cases of a rule.
pub fn file(rule: &Rule) -> PathBuf {
    let snake = |name: &str| name.replace('-', "_");
    folder()
        .join(snake(rule.area.name()))
        .join(format!("{}.txt", snake(rule.id)))
}

/// The folder with the cases of all rules.
pub fn folder() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../rules/cases")
}

/// The cases of one rule.
#[derive(Debug, Default)]
struct Cases {
    bad: Vec<Example>,
    good: Vec<Example>,
}

fn of(rule: &Rule) -> &'static Cases {
    static CASES: LazyLock<BTreeMap<&'static str, Cases>> = LazyLock::new(|| {
        let base = fs::read_to_string(folder().join("base.xml"));
        let base = base.unwrap_or_else(|error| panic!("rules/cases/base.xml: {error}"));
        ALL.iter()
            .map(|rule| (rule.id, with_examples(rule, &base)))
            .collect()
    });
    &CASES[rule.id]
}

/// The examples in the rule, then the cases in its file, if it has one.
fn with_examples(rule: &Rule, base: &str) -> Cases {
    let mut cases = Cases::default();
    cases.bad.extend(rule.bad.iter().map(copy));
    cases.good.extend(rule.good.iter().map(copy));
    let path = file(rule);
    if path.exists() {
        let text = fs::read_to_string(&path);
        let read = text
            .map_err(|error| error.to_string())
            .and_then(|text| read::cases(&text, base));
        let (bad, good) = read.unwrap_or_else(|error| panic!("{}: {error}", path.display()));
        cases.bad.extend(bad);
        cases.good.extend(good);
    }
    cases
}

/// An example can be copied, although its type does not say so.
fn copy(example: &Example) -> Example {
    Example { ..*example }
}
