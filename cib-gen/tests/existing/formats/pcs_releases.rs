//! Scripts for pcs of other releases than the installed one, which stands behind a guard with the words of the other.

use std::fs;
use std::os::unix::fs::PermissionsExt as _;

use cib_gen::Format;
use cib_tests::cib_file::CibFile;
use cib_tests::run::{Invocation, RunOutput, SEARCH_PATH};
use cib_tests::skip::require;
use cib_tests::tools::Tool;

use crate::formats::changes::{both, level, whole};
use crate::formats::said::said;
use crate::formats::way;

/// pcs 0.10 has no `stonith op`, and before 0.10.9 it takes `target` for the name of a node.
const OLDER: &str = r#"#!/bin/sh
case "$*" in
    --version) echo 0.10.8; exit ;;
    *"stonith op "* | *"level delete "*" target "* | *score=*) echo "0.10: $*" >&2; exit 1 ;;
esac
PATH=${PATH#*:} exec pcs "$@"
"#;

/// pcs 0.12 wants a name before a score, and knows fence devices only below `stonith`.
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
fn a_script_is_for_every_release_of_pcs() {
    if !require(
        "scripts for other releases of pcs",
        &[Tool::Cibadmin, Tool::Pcs],
    ) {
        return;
    }
    let start = r#"<op id="s" name="start" interval="0s" timeout="70s"/></operations>"#;
    let started = both().replacen("</operations>", start, 1);
    let ban = crate::bases::ban("fence-a", "a", "-INFINITY");
    let levels = |devices| {
        format!(
            "<fencing-topology>{}</fencing-topology>",
            level("l1", 1, r#"target="a""#, devices)
        )
    };
    let before = whole(&both(), "", &levels("fence-a"));
    let after = whole(&started, &ban, &levels("fence-b"));
    for pcs in [OLDER, NEWER] {
        for (before, after) in [(&before, &after), (&after, &before)] {
            let script = way(before, after, Format::Pcs).unwrap();
            let file = CibFile::with(before.as_bytes()).unwrap();
            let ran = run_with(pcs, &script, &file);
            assert_eq!(ran.code, 0, "{script}\n{ran:?}");
            let result = file.text().unwrap();
            assert_eq!(said(&result), said(after), "{script}");
        }
    }
}
