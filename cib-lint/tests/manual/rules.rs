//! Checks that the rule pages in `docs/reference/` match the generated ones.
//!
//! `UPDATE=1 cargo test --test manual` regenerates them.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use cib_lint::explain;

#[test]
fn rule_pages_are_up_to_date() {
    let docs = Path::new(env!("CARGO_MANIFEST_DIR")).join("../docs/reference");
    let mut wanted: BTreeMap<PathBuf, String> = cib_rules::ALL
        .iter()
        .map(|rule| {
            (
                docs.join(format!("rules/{}.md", rule.id)),
                explain::markdown(rule),
            )
        })
        .collect();
    wanted.insert(docs.join("rules.md"), explain::index(cib_rules::ALL));
    wanted.insert(docs.join("profiles.md"), explain::profiles());
    if std::env::var_os("UPDATE").is_some_and(|value| value == "1") {
        write_pages(&docs, &wanted);
    }
    for (path, text) in &wanted {
        let found = fs::read_to_string(path).unwrap_or_default();
        assert_eq!(
            &found,
            text,
            "{}: run this test with UPDATE=1",
            path.display()
        );
    }
    for path in existing_pages(&docs) {
        assert!(
            wanted.contains_key(&path),
            "{} is of no rule",
            path.display()
        );
    }
}

/// Leaves current pages alone, because the link tests read them at the same time.
fn write_pages(docs: &Path, wanted: &BTreeMap<PathBuf, String>) {
    fs::create_dir_all(docs.join("rules")).unwrap();
    for path in existing_pages(docs) {
        if !wanted.contains_key(&path) {
            fs::remove_file(path).unwrap();
        }
    }
    for (path, text) in wanted {
        if fs::read_to_string(path).unwrap_or_default() != *text {
            fs::write(path, text).unwrap();
        }
    }
}

fn existing_pages(docs: &Path) -> Vec<PathBuf> {
    let entries = fs::read_dir(docs.join("rules")).unwrap();
    entries.map(|entry| entry.unwrap().path()).collect()
}
