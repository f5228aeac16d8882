//! The notes on a folder: one for all its fragments, and the hint at `exclude`.

use cib_tests::ending::check_line;
use cib_tests::text::Assertions as _;

use crate::support::sandbox::Sandbox;

const SCRIPT: &[u8] = b"#!/bin/sh\npcs resource create vip IPaddr2 ip=192.0.2.300\n";

#[test]
fn fragments_share_one_note() {
    let sandbox = Sandbox::new(&[("a/a.sh", SCRIPT), ("b/b.sh", SCRIPT), ("c/c.sh", SCRIPT)]);
    for format in ["text", "concise", "markdown", "github", "gitlab"] {
        let ran = sandbox.run(&["--format", format, "."]);
        let text = ran.stdout + &ran.stderr;
        text.assert_has("3 partial configurations");
        // The lines of the checks, which can be wrapped, are no notes.
        let notes = text.lines().filter(|line| {
            check_line(line).is_none()
                && !line.contains(": **not checked**: ")
                && !line.starts_with(&" ".repeat(20))
        });
        assert_eq!(
            notes.collect::<String>().matches("--query").count(),
            1,
            "{text}"
        );
        text.assert_lacks("passed");
    }

    let json = sandbox.run(&["--format", "json", "."]).stdout;
    assert_eq!(json.matches("the rest of the cluster").count(), 3);
    sandbox.run(&["a"]).assert_stderr_lacks("partial");
}

#[test]
fn suggests_exclude_if_test_data_dominates() {
    let sandbox = Sandbox::new(&[("a/a.sh", SCRIPT), ("tests/b/b.sh", SCRIPT)]);
    let has_hint = |arguments: &[&str]| sandbox.run(arguments).stderr.contains("`--exclude tests`");
    assert!(!has_hint(&["."]));

    sandbox.write("tests/c/c.sh", SCRIPT);
    assert!(has_hint(&["."]));
    assert!(!has_hint(&[".", "--exclude", "tests"]));
    assert!(!has_hint(&["tests"]));
}
