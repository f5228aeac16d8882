//! Checks that the sample and the diagram in `docs/` match the command's output. `UPDATE=1` rewrites them.

use std::fs;
use std::path::PathBuf;
use std::process::Command;

const START: &str = "<!-- sample: cib-lint fencing docs/fencing-example.xml -->\n```\n";
const END: &str = "```\n<!-- end of sample -->";

fn workspace() -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("..")
}

fn example_output(format: &str) -> String {
    let output = Command::new(env!("CARGO_BIN_EXE_cib-lint"))
        .args(["fencing", "--format", format, "docs/fencing-example.xml"])
        .current_dir(workspace())
        .env_clear()
        .output()
        .unwrap();
    assert_eq!(output.status.code(), Some(1), "the example has a gap");
    String::from_utf8(output.stdout).unwrap()
}

fn is_update() -> bool {
    std::env::var_os("UPDATE").is_some_and(|value| value == "1")
}

#[test]
fn manual_sample_is_up_to_date() {
    let path = workspace().join("docs/fencing.md");
    let page = fs::read_to_string(&path).unwrap();
    let (before, rest) = page.split_once(START).unwrap();
    let (sample, after) = rest.split_once(END).unwrap();
    let printed = example_output("table");
    if is_update() {
        fs::write(path, [before, START, &printed, END, after].concat()).unwrap();
    } else {
        assert_eq!(sample, printed, "run this test with UPDATE=1");
    }
}

#[test]
fn manual_diagram_is_up_to_date() {
    let path = workspace().join("docs/fencing-example.svg");
    let printed = example_output("svg");
    if is_update() {
        fs::write(path, printed).unwrap();
    } else {
        let picture = fs::read_to_string(&path).unwrap_or_default();
        assert_eq!(picture, printed, "run this test with UPDATE=1");
    }
}
