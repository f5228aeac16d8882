//! cib-gen writes no value that it may have misread, or that Pacemaker may misread.

use std::fs;

use cib_tests::run::RunOutput;

use crate::bases::{ON, cib, nodes};
use crate::common::{URI, cib_gen};

const COROSYNC: &str = "totem {\n  version: 2\n}\nnodelist {\n  node {\n    ring0_addr: 10.0.0.1\n    name: a\n    nodeid: 1\n  }\n  node {\n    ring0_addr: 10.0.0.2\n    name: b\n    nodeid: 2\n  }\n}\nquorum {\n  provider: corosync_votequorum\n  two_node: 1\n}\n";

/// Runs the command with a file of these bytes as its last argument.
fn run(args: &[&str], bytes: &[u8], stdin: &str) -> std::io::Result<RunOutput> {
    let file = tempfile::NamedTempFile::new()?;
    fs::write(&file, bytes)?;
    let path = file.path().to_string_lossy();
    Ok(cib_gen(&[args, &[&path]].concat(), stdin))
}

#[test]
fn only_comments_of_corosync_conf_may_be_latin1() {
    let args = ["--uri", URI, "a", "b", "--corosync"];
    let plain = run(&args, COROSYNC.as_bytes(), "").unwrap();
    let commented = [b"# r\xe9seau\n", COROSYNC.as_bytes()].concat();
    let ran = run(&args, &commented, "").unwrap();
    assert_eq!((ran.code, ran.stdout), (0, plain.stdout));

    let (before, after) = COROSYNC.split_once("name: b").unwrap();
    let misread = [before.as_bytes(), b"name: b\xe9", after.as_bytes()].concat();
    let ran = run(&args, &misread, "").unwrap();
    assert_eq!((ran.code, &*ran.stdout), (2, ""));
    ran.assert_stderr_has("not valid UTF-8 at line 12");
}

#[test]
fn adds_only_ascii_to_a_file_in_latin1() {
    let folder = tempfile::tempdir().unwrap();
    let output = folder.path().join("new.xml");
    let spec = "[[hypervisor]]\nuri = 'qemu+ssh://root@h1/system'\nguests = ['a', 'b']\n\
                agent = 'fence_virsh'\nparameters = { password = 'cl\u{e9}' }\n";
    let base = |label| {
        let cib = cib([ON, &nodes(&["a", "b"]), "", ""]);
        format!("<?xml version='1.0' encoding='{label}'?>{cib}")
    };
    let args = ["-", "-o", output.to_str().unwrap(), "--base"];

    let ran = run(&args, base("ISO-8859-1").as_bytes(), spec).unwrap();
    assert_eq!(ran.code, 2, "{ran:?}");
    ran.assert_stderr_has("not ASCII");
    assert!(!output.exists());

    let ran = run(&args, base("UTF-8").as_bytes(), spec).unwrap();
    assert_eq!(ran.code, 0, "{ran:?}");

    // Standard output is UTF-8.
    let ran = run(&["-", "--base"], base("US-ASCII").as_bytes(), spec).unwrap();
    ran.assert_stdout_has("cl\u{e9}");
}

#[test]
fn rejects_base_that_declares_ascii_wrongly() {
    let cib = cib([ON, &nodes(&["a", "b"]), "", ""]);
    let base = format!("<?xml version='1.0' encoding='US-ASCII'?><!-- \u{e9} -->{cib}");
    let ran = cib_gen(&["--uri", URI, "a", "b", "--base", "-"], &base);
    assert_eq!((ran.code, &*ran.stdout), (2, ""));
    ran.assert_stderr_has("ASCII");
}

#[test]
fn converts_no_character_that_pacemaker_reads_differently() {
    let cib = cib([ON, &nodes(&["a", "b"]), "", ""]);
    for (label, letter, is_refused) in [
        ("ISO-8859-1", 0x80, true),
        ("latin5", 0x93, true),
        ("Shift_JIS", b'~', true),
        ("ISO-8859-1", 0xe9, false),
        ("windows-1252", 0x80, false),
        ("ISO-8859-15", 0xa4, false),
    ] {
        let start = format!("<?xml version='1.0' encoding='{label}'?><!-- ");
        let base = [start.as_bytes(), &[letter], b" -->", cib.as_bytes()].concat();
        let ran = run(&["--uri", URI, "--base"], &base, "").unwrap();
        assert_eq!(
            ran.stderr.contains("gen/format-unsuitable"),
            is_refused,
            "{label}: {ran:?}"
        );

        let folder = tempfile::tempdir().unwrap();
        let output = folder.path().join("new.xml");
        for flags in [["--format", "patch"], ["-o", output.to_str().unwrap()]] {
            let args = [&flags[..], &["--uri", URI, "--base"]].concat();
            assert_eq!(run(&args, &base, "").unwrap().code, 0, "{label}");
        }
    }
}
