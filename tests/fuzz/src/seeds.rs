//! Writes the seed corpus for the fuzz targets from the rules' cases, which are short and varied.

use std::collections::BTreeSet;
use std::path::Path;
use std::{fs, io};

use cib_tests::lint::ReportOnly as _;
use cib_fuzz::promises::FILE_SEPARATOR;
use cib_lint::{Config, Linter, Safety};
use cib_model::SourceFile;
use cib_rules::{ALL, Example};
use cib_tests::cases;
// Provides the functions that the coverage instrumentation of the other crates calls.
use libfuzzer_sys as _;

fn main() -> io::Result<()> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("corpus");
    let examples: Vec<_> = ALL.iter().flat_map(|rule| cases::all(rule)).collect();
    // Slower targets get fewer seeds.
    let texts = examples.iter().step_by(8);
    write(&folder.join("texts"), texts.map(|it| join_files(it, "")))?;
    write(&folder.join("documents"), documents()?)?;
    let alone = || examples.iter().filter(|it| it.files.is_empty());
    let cibs = alone().map(|it| cases::unmark(it.xml).0);
    write(
        &folder.join("fix"),
        cibs.clone().filter(|it| has_automatic_fix(it)),
    )?;
    write(&folder.join("merge"), cibs.clone().step_by(4))?;
    let archives = examples.iter().step_by(32).flat_map(|example| {
        let texts = join_files(example, "a/");
        let supportconfig = format!(
            "#==[ Command ]===#\n# /usr/sbin/cibadmin -Q\n{}",
            cases::unmark(example.xml).0
        );
        [texts, supportconfig]
    });
    write(&folder.join("archives"), archives)?;
    let values = cibs.flat_map(|it| it.split('"').map(str::to_owned).collect::<Vec<_>>());
    let values: BTreeSet<_> = values.filter(|it| !it.contains(['<', '>'])).collect();
    write(&folder.join("values"), values)
}

/// Returns the sample guides, scripts, playbooks and templates. The length of an input selects its file name, so each
/// comes in several lengths.
fn documents() -> io::Result<Vec<String>> {
    const NAMES: usize = 6;
    let mut texts = Vec::new();
    for file in fs::read_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("../fixtures/documents"))? {
        let text = fs::read_to_string(file?.path())?.replace(['«', '»'], "");
        texts.extend((0..NAMES).map(|padding| text.clone() + &"\n".repeat(padding)));
    }
    Ok(texts)
}

/// Joins the files of an example. If `folder` is not empty, each file is preceded by its path.
fn join_files(example: &Example, folder: &str) -> String {
    let texts = example.texts().map(|(name, text)| {
        let text = cases::unmark(text).0;
        if folder.is_empty() {
            text
        } else {
            format!("{folder}{name}\n{text}")
        }
    });
    let mut all: Vec<_> = texts.collect();
    if !folder.is_empty() {
        // Marks the node's cluster as running.
        all.push(format!("{folder}RUNNING\n"));
    }
    all.join(&char::from(FILE_SEPARATOR).to_string())
}

fn has_automatic_fix(cib: &str) -> bool {
    let linter = Linter::new(Config::default());
    let source = SourceFile::new("t", cib);
    linter
        .report_only(std::slice::from_ref(&source))
        .findings()
        .any(|finding| {
            let fix = finding.fix.as_ref();
            fix.is_some_and(|fix| fix.safety != Safety::Manual)
        })
}

fn write(folder: &Path, texts: impl IntoIterator<Item = String>) -> io::Result<()> {
    fs::create_dir_all(folder)?;
    for (at, text) in texts.into_iter().enumerate() {
        fs::write(folder.join(format!("{at}.txt")), text)?;
    }
    Ok(())
}
