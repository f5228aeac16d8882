//! Checks and updates the generated sections of `docs/reference/accuracy.md`.

use std::path::Path;
use std::sync::{Mutex, PoisonError};
use std::{env, fs};

/// Keeps parallel tests from overwriting each other's section.
static PAGE_LOCK: Mutex<()> = Mutex::new(());

/// Asserts that the section under `## heading` has this text. With `UPDATE` set, writes it instead.
pub(crate) fn assert_section_up_to_date(heading: &str, text: &str) {
    let _guard = PAGE_LOCK.lock().unwrap_or_else(PoisonError::into_inner);
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../docs/reference/accuracy.md");
    let page = fs::read_to_string(&path).unwrap();

    let marker = format!("\n## {heading}\n\n");
    let (before, rest) = page.split_once(&marker).unwrap();
    let (section, after) = rest.split_at(rest.find("\n## ").unwrap_or(rest.len()));
    if section == text {
        return;
    }
    assert!(
        env::var_os("UPDATE").is_some(),
        "\"{heading}\" in accuracy.md is out of date; UPDATE=1 writes:\n{text}"
    );
    fs::write(path, format!("{before}{marker}{text}{after}")).unwrap();
}
