//! `--live`, with a mock `cibadmin`.

use std::fs;
use std::os::unix::fs::PermissionsExt as _;
use std::process::Command;

use cib_tests::text::Assertions as _;

use crate::support::sandbox::{RunOutput, Sandbox};

#[test]
#[ignore = "offline: needs root, for a mount namespace"]
fn live_without_cibadmin_exits_2() {
    // cib-lint also searches /usr/sbin, so only a private mount can hide the program.
    let script = r#"mount -t tmpfs none /usr/sbin && PATH= exec "$0" --live"#;
    let output = Command::new("unshare")
        .args([
            "--mount",
            "sh",
            "-c",
            script,
            env!("CARGO_BIN_EXE_cib-lint"),
        ])
        .output()
        .unwrap();
    assert_eq!(output.status.code(), Some(2), "{output:?}");
    assert!(
        String::from_utf8_lossy(&output.stderr).contains("cannot run cibadmin"),
        "{output:?}"
    );
}

/// Runs `--live` with `script` as `cibadmin`, first in `PATH`.
fn run_live(script: &str) -> RunOutput {
    let sandbox = Sandbox::new(&[("cibadmin", format!("#!/bin/sh\n{script}\n").as_bytes())]);
    let program = sandbox.0.path().join("cibadmin");
    fs::set_permissions(program, fs::Permissions::from_mode(0o755)).unwrap();
    let mut command = sandbox.command(&["--live"]);
    command.env(
        "PATH",
        format!("{}:/bin:/usr/bin", sandbox.0.path().display()),
    );
    command.output().unwrap().into()
}

#[test]
fn live_lints_what_cibadmin_prints() {
    let result = run_live("test \"$*\" = --query && echo '<resources>'");
    assert_eq!(result.code, 1);
    result
        .stdout
        .assert_starts("<live>:1:11: error[xml-syntax] ");
    result.assert_stderr_has("Failed: 1 error in the running cluster");
}

#[test]
fn cibadmin_failure_exits_2_with_its_message() {
    let result = run_live("echo 'Transport endpoint\nis not connected' >&2; exit 102");
    assert_eq!((result.code, &*result.stdout), (2, ""));
    result.stderr.assert_ends("cibadmin reports: Transport endpoint is not connected\nIncomplete: <live> could not be read\n");
}

#[test]
fn live_reads_cib_larger_than_pipe_buffer() {
    let result = run_live(
        "echo '<resources><!--'; head -c 1000000 /dev/zero | tr '\\0' x; echo '--></resources>'",
    );
    assert_eq!((result.code, &*result.other_messages()), (0, ""));
}
