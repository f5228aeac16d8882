//! The library returns the warnings and the bytes that the command prints, and JSON has the same warnings.

use std::cell::Cell;
use std::fs;
use std::process::Command;

use cib_gen::{ClusterContext, Format, ReviewOptions, generate_reviewed};
use cib_model::SourceFile;
use cib_tests::sample_size::{seed, sweep_size};
use proptest::sample::select;
use proptest::test_runner::{Config, RngSeed, TestRunner};
use serde_json::Value;

use super::specs::RandomSpec;
use super::{bases, specs};

/// Compares both for one input, and returns the number of warnings. `None` if both refuse it.
fn compare(wanted: &RandomSpec, base: Option<&SourceFile>, format: Format) -> Option<usize> {
    let folder = tempfile::tempdir().unwrap();
    fs::write(folder.path().join("spec.toml"), &wanted.text).unwrap();
    let mut command = Command::new(env!("CARGO_BIN_EXE_cib-gen"));
    command.args(["spec.toml", "--quiet", "--force", "--format", format.name()]);
    match base {
        Some(base) => {
            fs::write(folder.path().join(base.name()), base.text()).unwrap();
            command.args(["--base", base.name()])
        }
        None => command.arg("--new"),
    };
    let ran = command
        .current_dir(&folder)
        .env_remove("COLUMNS")
        .output()
        .unwrap();

    let mut options = ReviewOptions::default();
    (options.force, options.format) = (true, format);
    let context = base.map_or_default(ClusterContext::of);
    let result = generate_reviewed(&wanted.spec, &context, options)
        .and_then(|reviewed| Ok((reviewed.emit()?, reviewed.warnings())));
    assert_eq!(ran.status.success(), result.is_ok(), "{ran:?}");
    let (bytes, warnings) = result.ok()?;
    assert_eq!(ran.stdout, bytes);

    let stderr = String::from_utf8(ran.stderr).unwrap();
    let printed: Vec<_> = stderr
        .split("warning: ")
        .skip(1)
        .map(str::trim_end)
        .collect();
    assert_eq!(
        printed,
        warnings.iter().map(ToString::to_string).collect::<Vec<_>>()
    );

    assert!(
        warnings.iter().all(|warning| !warning.rules.is_empty()),
        "{warnings:?}"
    );
    if format == Format::Json {
        assert_eq!(printed, warnings_in_json(&bytes));
    }
    Some(warnings.len())
}

/// Returns the warnings of a plan in the layout of stderr. Each rule that a message names must be among its ids.
fn warnings_in_json(plan: &[u8]) -> Vec<String> {
    let plan: Value = serde_json::from_slice(plan).unwrap();
    let notes = plan["notes"].as_array().unwrap().iter();
    let warnings = notes.filter(|note| note["severity"] == "warning");
    let printed = |note: &Value| {
        let message = note["message"].as_str().unwrap();
        let ids = note["rules"].as_array().unwrap();
        for rule in cib_rules::ALL {
            let is_named = message.contains(&format!("({})", rule.id));
            assert!(!is_named || ids.contains(&rule.id.into()), "{note}");
        }
        let line = |start, key: &str| {
            note[key]
                .as_str()
                .map_or_default(|text| format!("\n{start} {text}"))
        };
        [
            message.to_owned(),
            line(" -->", "place"),
            line("  help:", "help"),
        ]
        .concat()
    };
    warnings.map(printed).collect()
}

#[test]
#[expect(clippy::print_stdout, reason = "the test prints its figures")]
#[ignore = "slow: many combinations"]
fn library_agrees_with_the_command() {
    let cases = sweep_size(500);
    let config = Config {
        rng_seed: RngSeed::Fixed(seed()),
        cases,
        max_shrink_iters: 20,
        failure_persistence: None,
        ..Config::default()
    };
    let (results, warnings) = (Cell::new(0), Cell::new(0));
    let mut other_formats = Format::ALL.to_vec();
    other_formats.retain(|format| *format != Format::Json);
    let inputs = (specs::random_spec(), bases::base(), select(other_formats));
    let outcome = TestRunner::new(config).run(&inputs, |(wanted, recipe, format)| {
        let base = recipe.map(|recipe| SourceFile::new("cib.xml", recipe.document(&wanted.spec)));
        for format in [format, Format::Json] {
            if let Some(number) = compare(&wanted, base.as_ref(), format) {
                results.set(results.get() + 1);
                warnings.set(warnings.get() + number);
            }
        }
        Ok(())
    });
    outcome.unwrap();
    println!(
        "{cases} inputs, {} results, {} warnings",
        results.get(),
        warnings.get()
    );
    assert!(warnings.get() > 0);
}
