//! Tests the script with other pcs releases, simulated by wrappers around the installed one.

use std::fs;
use std::os::unix::fs::PermissionsExt as _;

use cib_gen::Format;
use cib_tests::cib_file::CibFile;
use cib_tests::run::{Invocation, RunOutput, SEARCH_PATH};
use cib_tests::skip::require;
use cib_tests::tools::Tool;

use crate::formats::changes::{cib_with, level, two_devices};
use crate::formats::emit_change;
use crate::formats::summary::normalized;

/// Simulates pcs 0.10, which has no `stonith op`, and before 0.10.9 reads `target` as a node name.
const OLDER: &str = r#"#!/bin/sh
case "$*" in
    --version) echo 0.10.8; exit ;;
    *"stonith op "* | *"level delete "*" target "* | *score=*) echo "0.10: $*" >&2; exit 1 ;;
esac
PATH=${PATH#*:} exec pcs "$@"
"#;

/// Simulates pcs 0.12, which requires `score=` before a score, and handles fence devices only under `stonith`.
const NEWER: &str = r#"#!/bin/sh
case "$*" in
    --version) echo 0.12.3; exit ;;
    *"location add "*" score="*) ;;
    *"location add "* | *"resource op "*) echo "0.12: $*" >&2; exit 1 ;;
    *"level delete "*" target "*) ;;
    *"level delete "*) echo "0.12: $*" >&2; exit 1 ;;
esac
for word; do
    shift
    set -- "$@" "${word#score=}"
done
PATH=${PATH#*:} exec pcs "$@"
"#;

fn run_with(pcs: &str, script: &str, file: &CibFile) -> RunOutput {
    let folder = tempfile::tempdir().unwrap();
    let own = folder.path().join("pcs");
    fs::write(&own, pcs).unwrap();
    fs::set_permissions(&own, fs::Permissions::from_mode(0o755)).unwrap();
    let path = format!("{}:{SEARCH_PATH}", folder.path().display());
    Invocation::new("sh")
        .args(["-s", "--", "-f"])
        .arg(file.path())
        .env("PATH", path)
        .stdin(script)
        .run()
        .unwrap()
}

#[test]
#[ignore = "offline: needs cibadmin and pcs"]
fn script_works_with_all_pcs_releases() {
    if !require(
        "scripts for other releases of pcs",
        &[Tool::Cibadmin, Tool::Pcs],
    ) {
        return;
    }
    let start = r#"<op id="s" name="start" interval="0s" timeout="70s"/></operations>"#;
    let started = two_devices().replacen("</operations>", start, 1);
    let ban = crate::bases::ban("fence-a", "a", "-INFINITY");
    let levels = |devices| {
        format!(
            "<fencing-topology>{}</fencing-topology>",
            level("l1", 1, r#"target="a""#, devices)
        )
    };
    let before = cib_with(&two_devices(), "", &levels("fence-a"));
    let after = cib_with(&started, &ban, &levels("fence-b"));
    for pcs in [OLDER, NEWER] {
        for (before, after) in [(&before, &after), (&after, &before)] {
            let script = emit_change(before, after, Format::Pcs).unwrap();
            let file = CibFile::with(before.as_bytes()).unwrap();
            let ran = run_with(pcs, &script, &file);
            assert_eq!(ran.code, 0, "{script}\n{ran:?}");
            let result = file.text().unwrap();
            assert_eq!(normalized(&result), normalized(after), "{script}");
        }
    }
}
