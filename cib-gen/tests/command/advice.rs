//! Tests that the advice in errors, notes and cib-lint's rules can be followed.

#![expect(
    clippy::unwrap_used,
    reason = "clippy sees tests only in the functions marked so, and this file is nothing else"
)]

mod errors;
mod followed;
mod pieces;
mod probed;
mod refused_bases;
mod rules;

use std::collections::BTreeSet;

use cib_gen::Problem;
use cib_tests::skip::require;
use cib_tests::tools::Tool;

/// Returns the parts of a text that are in backticks.
pub(crate) fn code_spans(text: &str) -> impl Iterator<Item = &str> {
    text.split('`').skip(1).step_by(2)
}

/// Returns the name of a problem's variant.
pub(crate) fn name(problem: &Problem) -> String {
    let text = match problem {
        Problem::Inventory(own) => format!("{own:?}"),
        other => format!("{other:?}"),
    };
    text.split(['(', ' ']).next().unwrap().to_owned()
}

#[test]
fn snippets_in_errors_and_notes_are_valid() {
    assert_valid_snippets();
}

#[test]
#[ignore = "offline: needs the help of Pacemaker's tools, crm, pcs and virsh"]
fn commands_in_errors_and_notes_exist() {
    if require(
        "the commands in errors and notes",
        &[Tool::Cibadmin, Tool::Crm, Tool::Pcs, Tool::Virsh],
    ) {
        assert_valid_snippets();
    }
}

/// Validates each snippet. Commands of other programs are checked only in a run with real tools.
fn assert_valid_snippets() {
    let mut named = BTreeSet::new();
    for tried in errors::all() {
        let said = match tried.outcome {
            Ok(notes) => notes.iter().map(ToString::to_string).collect(),
            Err(error) => Vec::from_iter(error.problem.help()),
        };
        let pieces = said.iter().flat_map(|text| code_spans(text));
        // Skip text quoted from the user's input, which is not advice.
        let own = pieces.filter(|piece| !tried.spec.contains(piece));
        named.extend(own.map(str::to_owned));
    }
    let probed = probed::helps();
    assert!(probed.len() > 50, "{probed:?}");
    named.extend(
        probed
            .iter()
            .flat_map(|text| code_spans(text))
            .map(str::to_owned),
    );
    let wrong = |piece: &String| Some((piece.clone(), pieces::validation_error(piece)?));
    let wrong: Vec<_> = named.iter().filter_map(wrong).collect();
    assert!(wrong.is_empty(), "{wrong:#?}");
}

/// Ensures that every new `Problem` variant gets a test input.
#[test]
fn every_problem_variant_has_test_input() {
    let tried = errors::all()
        .into_iter()
        .filter_map(|tried| tried.outcome.err());
    let tried: BTreeSet<_> = tried.map(|error| name(&error.problem)).collect();
    let sources = [
        include_str!("../../src/diagnostic/error/problem.rs"),
        include_str!("../../src/diagnostic/error/inventory.rs"),
    ];
    for source in sources {
        let (_, variants) = source.split_once("Problem {\n").unwrap();
        let (variants, _) = variants.split_once("\n}\n").unwrap();
        let lines = variants
            .lines()
            .filter_map(|line| line.strip_prefix("    "));
        let names = lines.filter(|line| line.starts_with(|c: char| c.is_ascii_uppercase()));
        for name in names.filter_map(|line| line.split(['(', ' ', ',']).next()) {
            // `Inventory` only wraps the variants of the second file.
            assert!(
                name == "Inventory" || tried.contains(name),
                "no input has `{name}`"
            );
        }
    }
}
