//! `--force=ID` overrides only the named refusals.

#![expect(
    clippy::unwrap_used,
    reason = "this file has only tests and their helpers"
)]

use std::fs;

use cib_gen::ForcedIds;
use cib_tests::run::RunOutput;

use crate::bases::{ON, URI, WEB, cib, merged, nodes, online, pending, with_status};
use crate::common::{cib_gen, refused};

const SWAP: &str = "gen/machine-of-another-node";

/// Swaps two domains, in a partition without quorum in which an action is in progress.
fn run(flags: &[&str]) -> RunOutput {
    let empty =
        cib([ON, &nodes(&["a", "b"]), WEB, ""]).replace("<cib ", r#"<cib have-quorum="0" "#);
    let fenced = merged(&empty, &["a:red", "b:blue"]).configuration;
    let base = with_status(&fenced, &online(0, "a", &pending("start")));

    let spec = tempfile::NamedTempFile::new().unwrap();
    let text = format!("[[hypervisor]]\nuri = '{URI}'\nguests = ['a:blue', 'b:red']\n");
    fs::write(&spec, text).unwrap();
    let path = spec.path().to_str().unwrap();
    cib_gen(&[&["--base=-"], flags, &[path]].concat(), &base)
}

#[test]
fn each_refusal_needs_its_own_id() {
    let both = format!("--force=gen/no-quorum,{SWAP}");
    refused(&run(&[]), &[&format!("`{both}`")]);
    let ran = run(&["--force=gen/no-quorum"]);
    refused(
        &ran,
        &[&format!("({SWAP})\n"), &format!("`--force={SWAP}`")],
    );
    refused(&run(&[&both]), &["`--force=gen/action-pending`"]);

    let ran = run(&[&both, "--force=gen/action-pending"]);
    assert!(ran.code == 0 && ran.stderr.contains("no quorum"), "{ran:?}");
}

#[test]
fn plain_force_before_the_specification_overrides_all() {
    assert_eq!(run(&["--force"]).code, 0);
}

#[test]
fn preview_names_the_ids_that_are_still_needed() {
    let ran = run(&["--diff", "--force=gen/no-quorum"]);
    let advice = format!("add `--force={SWAP},gen/action-pending`.");
    assert!(ran.code == 0 && ran.stderr.contains(&advice), "{ran:?}");
}

#[test]
fn check_is_not_refused() {
    let ran = run(&["--check"]);
    assert!(ran.code == 1 && ran.stderr.contains("differs"), "{ran:?}");
}

#[test]
fn unknown_or_missing_id_is_a_usage_error() {
    for ids in ["no-quorum", "gen/adopt-required", "gen/no-quorum,", ""] {
        refused(&run(&[&format!("--force={ids}")]), &["(gen/usage)\n"]);
    }
}

#[test]
fn id_after_a_space_is_a_usage_error() {
    refused(&run(&["--force", "gen/no-quorum"]), &["write `--force=ID`"]);
}

#[test]
fn every_documented_id_can_be_forced() {
    let manual = include_str!("../../../docs/reference/cib-gen.md");
    let (_, table) = manual.split_once("| id | the change would |").unwrap();
    let (table, _) = table.split_once("\n\n").unwrap();
    let ids: Vec<_> = table
        .split('`')
        .filter(|it| it.starts_with("gen/"))
        .collect();
    assert_eq!(ids.len(), 13);
    assert!(ids.join(",").parse::<ForcedIds>().is_ok(), "{ids:?}");
}
