//! Differential test of the schema validator against libxml2, which Pacemaker uses. Both must agree on every document but one.
//!
//! The documents are real configurations under every schema (if a corpus is given), configurations generated from the
//! grammar, and mutations of both. Each run validates a few thousand, or 200,000 with `CIB_FULL=1`, and `CIB_SEED`
//! selects different ones. The first disagreement of each kind is minimized and printed. Schemas that are not installed
//! are reported as not checked.

#![expect(
    clippy::print_stdout,
    reason = "clippy sees tests only in the functions marked so, and this folder is nothing else"
)]

mod content;
mod document;
mod documents;
mod generate;
mod grammar;
mod mutate;
mod own_schema;
mod run;
mod verdict;

use cib_model::facts::{Schema, schemas};
use cib_tests::sample_size::{sample_or_full, seed};
use cib_tests::skip::{announce, require};
use cib_tests::tools::{Tool, schema_file};
use documents::Source;
use run::Plan;

/// The minimum percentage of valid documents for the comparison to be meaningful.
const VALID_SHARE: usize = 25;

#[test]
#[ignore = "offline: needs Pacemaker's schemas and xmllint"]
fn validator_agrees_with_libxml2() {
    let Some(schemas) = installed_schemas("the validator against libxml2") else {
        return;
    };
    let source = Source::read();
    let plan = Plan {
        documents: sample_or_full(3_000, 200_000),
        seed: seed(),
    };
    let tallies = plan.run(&source, &schemas);
    let (mut all, mut valid) = (0, 0);
    println!(
        "{:16} {:>9} {:>9}   seed {}",
        "schema", "documents", "valid", plan.seed
    );
    for (schema, tally) in schemas.iter().zip(&tallies) {
        println!(
            "{:16} {:>9} {:>9}",
            schema.validate_with, tally.documents, tally.valid
        );
        assert!(0 < tally.valid && tally.valid < tally.documents);
        all += tally.documents;
        valid += tally.valid;
    }
    println!("{:16} {all:>9} {valid:>9}", "all");
    let disagreements: Vec<_> = tallies
        .into_iter()
        .flat_map(|tally| tally.disagreements)
        .collect();
    assert!(disagreements.is_empty(), "{}", run::report(&disagreements));
    assert!(
        valid * 100 >= all * VALID_SHARE,
        "{valid} of {all} are valid"
    );
}

/// Returns the schemas in the installed Pacemaker package, or `None` if it is not installed.
fn installed_schemas(what: &str) -> Option<Vec<&'static Schema>> {
    if !require(what, &[Tool::Xmllint, Tool::Schemas]) {
        return None;
    }
    let is_here = |schema: &&Schema| schema_file(schema.validate_with).is_file();
    let (here, missing): (Vec<&Schema>, Vec<&Schema>) = schemas().iter().partition(is_here);
    for schema in missing {
        announce(what, &format!("{}.rng", schema.validate_with));
    }
    Some(here)
}
