//! Applies plans to files with the real cibadmin, pcs and crm.

mod tools;

use std::collections::BTreeMap;
use std::{env, fs};

use cib_model::diff::changes_between;
use cib_model::plan::{Plan, PlanFormat, PlanOptions};
use cib_model::{Cluster, SourceFile, parse};
use cib_tests::cib_file::CibFile;
use cib_tests::random::Random;
use cib_tests::run::{Invocation, SEARCH_PATH};
use cib_tests::sample_size::sample_or_full;
use cib_tests::tools::Tool;
use cib_tests::{corpus, skip};

use super::{mutations, recorded_changes};

const FORMATS: [PlanFormat; 3] = [PlanFormat::Patch, PlanFormat::Pcs, PlanFormat::Crm];

/// Prepares to run the script of a plan on a file.
fn script(plan: &str, file: &CibFile) -> Invocation {
    let test = env::current_exe().unwrap();
    // How deep a test program lies in the target folder depends on the release of cargo.
    let mut folders = test.ancestors();
    let programs = folders.find(|folder| folder.join("cib-lint").is_file());
    let programs = programs.unwrap().display();
    Invocation::new("unshare")
        .args(["--net", "sh", "-c", plan, "plan"])
        .env("PATH", format!("{programs}:{SEARCH_PATH}"))
        .env("CIB_file", file.path())
}

/// Applies a plan, and returns the new CIB or the messages of the tool.
fn apply(old: &str, plan: &Plan, format: PlanFormat) -> Result<String, String> {
    let file = CibFile::with(old.as_bytes()).unwrap();
    let ran = if format == PlanFormat::Patch {
        file.cibadmin(&["--patch", "--xml-pipe"], &*plan.text)
    } else {
        // Many agents of the corpus are not installed.
        script(&plan.text, &file).arg("--force").run()
    };
    let ran = ran.unwrap();
    if ran.code == 0 {
        Ok(file.text().unwrap())
    } else {
        Err(ran.stderr)
    }
}

/// Writes the plans for each change. Applies the patch, and the script of pcs and of crm in turn.
fn check(changes: impl Iterator<Item = [String; 3]>) {
    let mut options = PlanOptions::default();
    options.prune = true;
    let (mut counts, mut wrong) = (BTreeMap::<_, usize>::new(), Vec::new());
    for (number, [name, old, new]) in changes.enumerate() {
        let sources = [&old, &new].map(|text| SourceFile::new("cib.xml", text.as_str()));
        let [before, wanted] = sources.each_ref().map(|source| parse(source).unwrap());
        for format in [FORMATS[0], FORMATS[1 + number % 2]] {
            let result = match Plan::new(&before, &wanted, format, &options)
                .map(|plan| (apply(&old, &plan, format), plan))
            {
                Err(error) => {
                    println!("{name}: {error}");
                    "no plan"
                }
                Ok((Err(messages), plan)) => {
                    let steps = plan.text.split_once("# Step").unwrap_or_default().1;
                    println!("{name}: {format:?} stops: {messages}{steps}");
                    "stopped"
                }
                Ok((Ok(text), plan)) => {
                    let source = SourceFile::new("result.xml", text);
                    let after = parse(&source).unwrap();
                    let left =
                        changes_between(&Cluster::new(&after, None), &Cluster::new(&wanted, None));
                    let is_announced = |id: &str| plan.notes.iter().any(|note| note.contains(id));
                    if after.cib.status != before.cib.status
                        || !left.iter().all(|it| it.is_state || is_announced(&it.id))
                    {
                        wrong.push(format!("{name}: {format:?} leaves {left:?}"));
                    }
                    "applied"
                }
            };
            *counts.entry((result, format.name())).or_default() += 1;
        }
    }
    println!("{counts:?}");
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    let applied = FORMATS
        .iter()
        .map(|format| counts[&("applied", format.name())]);
    assert!(applied.sum::<usize>() * 10 >= counts.values().sum::<usize>() * 8);
}

#[test]
#[ignore = "crm-pcs: needs crm and pcs"]
fn plans_make_recorded_changes() {
    const WHAT: &str = "plans for recorded changes";
    if !skip::require(WHAT, &[Tool::Cibadmin, Tool::Crm, Tool::Pcs]) {
        return;
    }
    check(recorded_changes().iter().map(|folder| {
        let [old, new] =
            ["old.xml", "new.xml"].map(|name| fs::read_to_string(folder.join(name)).unwrap());
        [folder.file_name().unwrap().display().to_string(), old, new]
    }));
}

#[test]
#[ignore = "crm-pcs: needs crm, pcs and the corpus"]
fn plans_make_random_changes_of_real_clusters() {
    const WHAT: &str = "plans for random changes";
    let Some(files) = corpus::files(WHAT).unwrap() else {
        return;
    };
    if !skip::require(WHAT, &[Tool::Cibadmin, Tool::Crm, Tool::Pcs]) {
        return;
    }
    let changes = (0..3000).filter_map(|seed| {
        let mut random = Random::new(seed);
        let file = random.pick(&files);
        let old = crate::drill::prepared::with_status(std::str::from_utf8(&file.bytes).ok()?)?;
        let (change, new) = mutations::mutate(&old, &mut random)?;
        let is_valid = CibFile::with(new.as_bytes())
            .ok()?
            .cibadmin(&["--query"], "")
            .ok()?
            .code
            == 0;
        (is_valid && old.len() < 200_000).then(|| {
            [
                format!("{} ({change})", file.path.file_stem().unwrap().display()),
                old,
                new,
            ]
        })
    });
    check(changes.take(sample_or_full(30, 300)));
}
