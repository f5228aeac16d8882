//! Without a base, cib-gen must not delete the resources of a cluster unnoticed.

#![expect(
    clippy::unwrap_used,
    reason = "clippy sees tests only in the functions marked so, and this file is nothing else"
)]

use std::fs;
use std::os::unix::fs::PermissionsExt as _;

use cib_tests::cib_file::CibFile;
use cib_tests::run::{Invocation, RunOutput, SEARCH_PATH};
use cib_tests::skip::require;
use cib_tests::tools::Tool;

use crate::bases::{ON, cib, nodes};
use crate::common::{CIB_GEN, URI, cib_gen, refused};

const DELETES: &str = "replaces everything in any CIB that accepts it";
const CONFIGURATION: [&str; 2] = ["--format", "configuration"];
const SERVICE: &str = r#"<primitive id="web" class="ocf" provider="pacemaker" type="Dummy"/>"#;

fn cluster(resources: &str) -> String {
    cib([ON, &nodes(&["a", "b"]), resources, ""])
}

/// Runs cib-gen with a fake `cibadmin` that has this content.
fn run_with_cibadmin(script: &str, args: &[&str]) -> RunOutput {
    let folder = tempfile::tempdir().unwrap();
    let program = folder.path().join("cibadmin");
    fs::write(&program, script).unwrap();
    fs::set_permissions(program, fs::Permissions::from_mode(0o755)).unwrap();
    let path = format!("{}:{SEARCH_PATH}", folder.path().display());
    let command = Invocation::new(CIB_GEN).args(["--uri", URI, "a", "b"]);
    command.args(args).env("PATH", path).run().unwrap()
}

fn answer(cib: &str) -> String {
    format!("#!/bin/sh\necho '{cib}'\n")
}

#[test]
fn refuses_configuration_format_beside_cluster_with_resources() {
    let script = answer(&cluster(SERVICE));
    let ran = run_with_cibadmin(&script, &CONFIGURATION);
    refused(
        &ran,
        &[
            "a cluster with resources",
            "`--live`",
            "`--new`",
            " (gen/deletes-configuration)\n",
        ],
    );
    for flag in ["--new", "--live"] {
        let ran = run_with_cibadmin(&script, &[&CONFIGURATION[..], &[flag]].concat());
        assert_eq!(ran.code, 0, "{ran:?}");
        assert_eq!(ran.stdout.contains("web"), flag == "--live");
        assert_eq!(ran.stderr.contains(DELETES), flag == "--new");
    }
    assert_eq!(run_with_cibadmin(&script, &[]).code, 0);
    refused(
        &run_with_cibadmin(&script, &["--new", "--live"]),
        &["--new"],
    );
}

#[test]
fn first_line_warns_beside_cluster_with_resources() {
    let script = answer(&cluster(SERVICE));
    for format in ["xml", "patch", "crmsh", "pcs", "json"] {
        let ran = run_with_cibadmin(&script, &["--quiet", "--format", format]);
        let first = ran.stderr.lines().next().unwrap();
        assert!(
            first.starts_with("warning: ") && first.contains("`--live`"),
            "{ran:?}"
        );
        assert!(ran.code == 0 && ran.stdout.contains("fence-a"), "{ran:?}");
    }
    assert_eq!(run_with_cibadmin(&script, &["--quiet", "--new"]).stderr, "");
}

#[test]
fn only_warns_if_no_resources_are_known() {
    // An empty cluster, no cluster, and a `cibadmin` that cannot run.
    for script in [&answer(&cluster("")), "#!/bin/sh\nexit 102\n", "#!/\n"] {
        let ran = run_with_cibadmin(script, &[&CONFIGURATION[..], &["--quiet"]].concat());
        assert!(ran.stdout.starts_with("<configuration>"), "{ran:?}");
        assert!(
            ran.stderr.starts_with("warning: ") && ran.stderr.contains(DELETES),
            "{ran:?}"
        );
    }
}

#[test]
fn formats_that_only_add_do_not_mention_deletion() {
    for format in ["patch", "crmsh", "pcs", "json"] {
        let ran = cib_gen(&["--uri", URI, "--format", format, "a", "b"], "");
        ran.assert_stderr_has("`--live`");
        ran.assert_stderr_lacks(DELETES);
    }
}

#[test]
#[ignore = "offline: needs cibadmin"]
fn scope_deletes_resources_unless_cib_gen_refuses() {
    if !require(
        "a new configuration with cibadmin --scope",
        &[Tool::Cibadmin],
    ) {
        return;
    }
    for (options, is_deleted) in [
        ("--format configuration", false),
        ("--format configuration --new", true),
        ("--format xml", false),
        ("--format xml --new", true),
    ] {
        let file = CibFile::with(cluster(SERVICE).as_bytes()).unwrap();
        let pipe = format!(
            "{CIB_GEN} {options} --uri {URI} a b | cibadmin --replace --scope configuration --xml-pipe"
        );
        let shell = Invocation::new("sh").args(["-c", &pipe]);
        let ran = shell.env("CIB_file", file.path()).run().unwrap();
        let after = file.text().unwrap();
        let gone = (!after.contains("\"web\""), !after.contains("<node "));
        assert_eq!(gone, (is_deleted, is_deleted), "{options}: {ran:?}");
        assert_eq!(ran.stderr.contains(DELETES), is_deleted, "{ran:?}");
    }
}
