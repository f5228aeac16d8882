//! Reads and updates the files of the manual.

use std::path::{Path, PathBuf};
use std::{env, fs};

pub(crate) fn workspace() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("..")
}

pub(crate) fn read(path: &str) -> String {
    fs::read_to_string(workspace().join(path)).unwrap()
}

/// The pages that other tests write.
const GENERATED: [&str; 3] = ["options.md", "profiles.md", "rules.md"];

/// Returns the paths of the README and of all pages that are not generated, relative to the workspace.
pub(crate) fn written_pages() -> Vec<String> {
    let mut pages = vec!["README.md".to_owned()];
    for folder in ["docs", "docs/cib-lint", "docs/cib-gen", "docs/reference"] {
        for entry in fs::read_dir(workspace().join(folder)).unwrap() {
            let path = entry.unwrap().path();
            let name = path.file_name().unwrap().to_str().unwrap();
            if path.extension().is_some_and(|it| it == "md") && !GENERATED.contains(&name) {
                pages.push(format!("{folder}/{name}"));
            }
        }
    }
    pages
}

/// Asserts that a file has this content. With `UPDATE` set, writes it instead.
#[track_caller]
pub(crate) fn assert_up_to_date(path: &str, expected: &str) {
    let file = workspace().join(path);
    let found = fs::read_to_string(&file).unwrap_or_default();
    if found == expected {
        return;
    }
    let difference = found.lines().zip(expected.lines()).find(|(a, b)| a != b);
    assert!(
        env::var_os("UPDATE").is_some(),
        "{path} is out of date, run with UPDATE=1: {difference:#?}"
    );
    // Other tests read the page at the same time, so replace it in one step.
    let temporary = file.with_extension("new");
    fs::write(&temporary, expected).unwrap();
    fs::rename(temporary, file).unwrap();
}

#[test]
fn reference_lists_every_refusal_id() {
    use cib_lint::hazards::HazardKind as Kind;

    let harms = [
        Kind::OnlineNodeFenced,
        Kind::ServiceStops,
        Kind::FencingLost,
        Kind::FenceRace,
        Kind::SurvivorChanges,
        Kind::FailoverLost,
        Kind::FencingImpossible,
        Kind::QuorumLost,
    ];
    let mut names = harms.map(|kind| kind.to_string()).to_vec();
    for file in [
        "diagnostic/error/ids.rs",
        "cli/message.rs",
        "cli/overwrite.rs",
    ] {
        let source = read(&format!("cib-gen/src/{file}"));
        let literals = source.split("\"gen/").skip(1);
        names.extend(literals.filter_map(|rest| Some(rest.split_once('"')?.0.to_owned())));
    }

    let page = read("docs/reference/cib-gen.md");
    names.retain(|name| !page.contains(&format!("`gen/{name}`")));
    assert!(names.is_empty(), "{names:?}");
}
