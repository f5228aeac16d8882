//! `--output` destroys no file, and writes to streams.

use std::fs::{self, File};
use std::os::unix::process::ExitStatusExt as _;
use std::process::{Command, Output};

use rustix::fs::{FlockOperation, fcntl_lock};

use crate::support::sample::{healthy, tar, zip, zstd};
use crate::support::sandbox::Sandbox;

/// Runs a script in which `$0` is cib-lint.
fn shell(sandbox: &Sandbox, script: &str) -> Output {
    let mut bash = Command::new("bash");
    bash.args(["-c", script, env!("CARGO_BIN_EXE_cib-lint")]);
    bash.current_dir(sandbox.path(".")).output().unwrap()
}

fn with_cluster() -> Sandbox {
    Sandbox::new(&[("cib.xml", healthy().as_bytes())])
}

#[test]
fn report_replaces_no_archive_or_undecodable_file() {
    let cib = healthy();
    let files = [("sos/cib.xml", cib.as_bytes())];
    let commands = "primitive vip IPaddr2 params ip=192.0.2.1\n".repeat(60_000);
    let sandbox = with_cluster();
    for bytes in [
        tar(&files),
        zip(&files),
        zstd(&tar(&files)),
        zstd(b"an old log\n"),
        [cib.as_bytes(), b"<!-- r\xe9seau -->"].concat(),
        format!("[root@n1 ~]# cibadmin -Q\n{cib}").into_bytes(),
        commands.into_bytes(),
        b"\x7fELF\0".to_vec(),
    ] {
        sandbox.write("saved", &bytes);
        for arguments in [["check", "missing.xml"], ["fencing", "cib.xml"]] {
            let result = sandbox.run(&[&arguments[..], &["-o", "saved"]].concat());
            assert_eq!(result.code, 2, "{}", result.stderr);
            result.assert_stderr_has("that would overwrite");
            assert!(fs::read(sandbox.path("saved")).unwrap() == bytes);
        }
    }
}

#[test]
#[ignore = "slow: large input"]
fn report_replaces_empty_files_and_long_reports() {
    let sandbox = with_cluster();
    sandbox.write("off.crm", "property stonith-enabled=false\n");
    let report = sandbox.run(&["--format=text", "--commands=pcs", "off.crm"]);
    let long = report.stdout.repeat(3_000_000 / report.stdout.len());
    for text in ["", "\n", &long] {
        sandbox.write("report", text);
        let result = sandbox.run(&["--format=json", "-o", "report", "missing.xml"]);
        assert_eq!(result.code, 2);
        assert!(sandbox.read("report").starts_with('{'), "{}", result.stderr);
    }
}

#[test]
fn streams_keep_their_earlier_lines() {
    for output in [
        "-o json:/dev/stderr 2>>log",
        "-o json:/dev/fd/3 3>>log",
        "-o json:link 3>>log",
        "-o json:/dev/fd/1 >>log",
        "-o json:/dev/stderr 2>&1 | cat >>log",
        "-o json:>(cat >>log); wait $!",
    ] {
        let sandbox = with_cluster();
        // A log need not be valid text.
        sandbox.write("log", b"d\xe9but\n");
        let script = format!("set -eo pipefail; ln -s /dev/fd/3 link; $0 cib.xml {output}");
        let ran = shell(&sandbox, &script);
        let log = fs::read(sandbox.path("log")).unwrap();
        assert!(ran.status.success(), "{output}: {ran:?}");
        assert!(log.starts_with(b"d\xe9but\n"), "{output}");
        assert!(
            String::from_utf8_lossy(&log).contains("\"outcome\""),
            "{output}"
        );
    }
    assert_eq!(with_cluster().run(&["-o", "/dev/null", "cib.xml"]).code, 0);
}

#[test]
fn stream_that_is_open_for_reading_is_not_written() {
    let sandbox = with_cluster();
    sandbox.write("notes", "mine\n");
    let ran = shell(&sandbox, "$0 cib.xml -o /dev/fd/3 3<notes");
    assert_eq!(
        (ran.status.code(), &*sandbox.read("notes")),
        (Some(2), "mine\n")
    );
}

#[test]
#[ignore = "slow: waits for a lock"]
fn wait_for_a_lock_ends_and_leaves_no_file() {
    let sandbox = with_cluster();
    sandbox.write("report", "");
    let locked = File::open(sandbox.path("report")).unwrap();
    fcntl_lock(&locked, FlockOperation::LockShared).unwrap();

    // The command has the report open for writing while it waits.
    let script = "$0 -o report cib.xml &
        until ls -l /proc/$!/fd | grep -q '^l-w.*/report$'; do sleep 0.05; done
        kill $!; wait $!; kill -$(($? - 128)) $$";
    assert_eq!(shell(&sandbox, script).status.signal(), Some(15));

    let result = sandbox.run(&["-o", "report", "cib.xml"]);
    assert_eq!(result.code, 2, "{}", result.stderr);
    result.assert_stderr_has("another program has locked it");
    assert_eq!(sandbox.names(), ["cib.xml", "report"]);

    drop(locked);
    assert_eq!(sandbox.run(&["-o", "report", "cib.xml"]).code, 0);
}
