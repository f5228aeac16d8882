//! Measures wall-clock time, CPU time and memory of whole programs, including startup, beside Pacemaker's tool for the
//! same job.
//!
//!     cargo build --release -p cib-lint -p cib-gen
//!     cargo bench -p cib-tests --bench programs -- target/release [FOLDER OF OTHER BINARIES]... [OPTION]...
//!
//! | option | effect |
//! |---|---|
//! | `--seed=N` | generates other clusters; profile with the default, and report figures for another |
//! | `--rows=TEXT` | measures only the features whose row contains this text, such as `large healthy` or `export`; or the `scaling` rows |
//!
//! It needs root, because crm and pcs run without a network. Each figure is the best of several runs. Other load hardly
//! affects CPU time, but wall-clock time needs an idle machine.

#![expect(
    clippy::print_stdout,
    reason = "what a benchmark prints is what it is for"
)]

mod features;
mod library;
mod measure;
mod running;
mod scaling;
mod seeded;
mod shapes;
mod simulations;
mod table;

use std::error::Error;
use std::ffi::OsString;
use std::path::{Path, PathBuf};

use measure::{MEASURE, measure};
use table::Table;

type Outcome<T> = Result<T, Box<dyn Error>>;

fn main() -> Outcome<()> {
    // `cargo bench` adds its own argument.
    let arguments: Vec<_> = std::env::args_os().skip(1).collect();
    let arguments: Vec<_> = arguments.iter().filter(|it| *it != "--bench").collect();
    match arguments[..] {
        [first, program, ref rest @ ..] if first == MEASURE => measure(program, rest),
        [first, function, file] if first == library::CALL => {
            library::call(function, Path::new(file))
        }
        [] => {
            println!("needs folders with cib-lint and cib-gen: see the source");
            Ok(())
        }
        _ => compare(&arguments),
    }
}

fn compare(arguments: &[&OsString]) -> Outcome<()> {
    let (mut builds, mut seed, mut wanted) = (Vec::new(), 1, None);
    for argument in arguments {
        match argument.to_str().and_then(|text| text.split_once('=')) {
            Some(("--seed", number)) => seed = number.parse()?,
            Some(("--rows", text)) => wanted = Some(text),
            _ => builds.push(workspace().join(argument)),
        }
    }

    let temporary = tempfile::tempdir()?;
    let table = Table::start(builds);
    features::add_rows(&table, seed, wanted.unwrap_or_default())?;
    if wanted.is_none_or(|text| text == scaling::LABEL) {
        scaling::add_rows(&table, seed, &temporary.path().join("scaling"))?;
    }
    if wanted.is_none() {
        simulations::add_rows(&table, temporary.path())?;
        shapes::add_rows(&table, temporary.path())?;
    }
    Ok(())
}

/// Returns the root of the repository. Cargo runs benchmarks in the folder of their package.
fn workspace() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("..")
}
