//! The exit code for each kind of input, with one test for each row of the documented table.

use cib_tests::text::Assertions as _;

use crate::support::sandbox::{RunOutput, Sandbox};
use crate::{BROKEN, CLEAN};

/// Lints one file with this content.
#[track_caller]
fn lint(bytes: &[u8]) -> RunOutput {
    Sandbox::new(&[("cib.xml", bytes)]).run(&["cib.xml"])
}

#[track_caller]
fn assert_refused(bytes: &[u8], why: &str) {
    let result = lint(bytes);
    assert_eq!((result.code, &*result.stdout), (2, ""), "{}", result.stderr);
    result.stderr.assert_starts("cib-lint: cib.xml ");
    result.assert_stderr_has(why);
}

#[track_caller]
fn assert_syntax_error(bytes: &[u8]) -> String {
    let result = lint(bytes);
    assert_eq!(
        (result.code, &*result.other_messages()),
        (1, ""),
        "{}",
        result.stdout
    );
    result.assert_stdout_has(": error[xml-syntax] ");
    assert_eq!(result.stdout.lines().count(), 1);
    result.stdout
}

#[test]
fn clean_file_exits_0() {
    let result = lint(CLEAN.as_bytes());
    assert_eq!(
        (result.code, &*result.stdout, &*result.other_messages()),
        (0, "", "")
    );
}

#[test]
fn findings_exit_1_in_every_format() {
    let sandbox = Sandbox::new(&[("cib.xml", BROKEN.as_bytes())]);
    for format in ["fancy", "concise", "json", "sarif"] {
        let result = sandbox.run(&["--format", format, "cib.xml"]);
        assert_eq!(
            (result.code, &*result.other_messages()),
            (1, ""),
            "{format}"
        );
        assert!(result.stdout.contains("xml-syntax"), "{format}");
    }
}

#[test]
fn clean_file_exits_0_in_every_format() {
    let sandbox = Sandbox::new(&[("cib.xml", CLEAN.as_bytes())]);
    for format in ["fancy", "concise", "json", "sarif"] {
        let result = sandbox.run(&["--format", format, "cib.xml"]);
        assert_eq!(
            (result.code, &*result.other_messages()),
            (0, ""),
            "{format}"
        );
    }
}

#[test]
fn error_exits_1_at_every_fail_on_level() {
    let sandbox = Sandbox::new(&[("cib.xml", BROKEN.as_bytes())]);
    for severity in ["error", "warning", "info"] {
        assert_eq!(sandbox.run(&["--fail-on", severity, "cib.xml"]).code, 1);
    }
}

#[test]
fn no_input_exits_2() {
    let result = Sandbox::new(&[]).run(&[]);
    assert_eq!((result.code, &*result.stdout), (2, ""));
    result.assert_stderr_has("name a file");
}

#[test]
fn invalid_options_exit_2() {
    let sandbox = Sandbox::new(&[("cib.xml", CLEAN.as_bytes())]);
    for args in [
        &["--no-such-option", "cib.xml"][..],
        &["--format", "xml", "cib.xml"],
        &["--fail-on", "never", "cib.xml"],
        &["--pacemaker", "new", "cib.xml"],
        &["--color", "red", "cib.xml"],
        &["explain"],
    ] {
        let result = sandbox.run(args);
        assert_eq!((result.code, &*result.stdout), (2, ""), "{args:?}");
        assert!(!result.stderr.is_empty());
    }
}

#[test]
fn accepts_pacemaker_version_formats() {
    let sandbox = Sandbox::new(&[("cib.xml", CLEAN.as_bytes())]);
    for version in ["2.1.5", "3", "2.1.5-1.el9"] {
        assert_eq!(sandbox.run(&["--pacemaker", version, "cib.xml"]).code, 0);
    }
}

#[test]
fn missing_file_exits_2() {
    let result = Sandbox::new(&[]).run(&["none.xml"]);
    assert_eq!((result.code, &*result.stdout), (2, ""));
    result
        .stderr
        .assert_starts("cib-lint: cannot read none.xml: ");
}

#[test]
fn directory_without_configuration_exits_2() {
    let result = Sandbox::new(&[("notes.txt", b"node1 first\n")]).run(&["."]);
    assert_eq!((result.code, &*result.stdout), (2, ""));
    let start = "cib-lint: found nothing to check (expected: the XML of a CIB";
    result.stderr.assert_starts(start);
}

#[test]
fn non_configuration_exits_2_and_names_expected_input() {
    assert_refused(b"", "is empty (expected: the XML of a CIB");
    assert_refused(b" \n\t\n", "is empty");
    assert_refused(b"\xef\xbb\xbf", "is empty");
    assert_refused(
        b"\x7fELF\0\0",
        "is a binary file: it has NUL bytes; if it is UTF-16 text, save it as UTF-8 (expected: the XML of a CIB",
    );
    assert_refused(
        b"7z\xbc\xaf\x27\x1c",
        "is an archive of several files; unpack it",
    );
    assert_refused(
        b"<a>\xe9</a>",
        "is not valid UTF-8 at line 1, column 4; save it as UTF-8",
    );
    assert_refused(b"node1 first\n", "(expected: the XML of a CIB");
    assert_refused(
        b"<network/>",
        "is not a cluster configuration: this is a libvirt definition; name the CIB",
    );
    assert_refused(
        b"<other/>",
        "is not a cluster configuration: the file starts with `other`",
    );
}

#[test]
fn malformed_xml_is_a_finding_with_position() {
    assert_syntax_error(BROKEN.as_bytes()).assert_starts("cib.xml:3:1: ");
    assert_syntax_error(b"\xef\xbb\xbf <a").assert_starts("cib.xml:1:");
    assert_syntax_error(b"<");
    assert_syntax_error(b"<!-- nothing -->");
}

#[test]
fn reports_doctype_without_expanding_entities() {
    let result = assert_syntax_error(
        b"<!DOCTYPE cib [<!ENTITY e SYSTEM \"/etc/passwd\">]>\n<cib>&e;</cib>\n",
    );
    result.assert_starts("cib.xml:1:1: ");
    let laughs: Vec<String> = (1..40)
        .map(|n| format!("<!ENTITY l{n} \"&l{};&l{};\">", n - 1, n - 1))
        .collect();
    let laughs = laughs.concat();
    assert_syntax_error(
        format!("<!DOCTYPE cib [<!ENTITY l0 \"ha\">{laughs}]><cib>&l39;</cib>").as_bytes(),
    );
}

#[test]
fn accepts_byte_order_mark() {
    assert_eq!(lint(b"\xef\xbb\xbf<resources/>").code, 0);
    assert_eq!(
        lint(b"\xef\xbb\xbf<?xml version=\"1.0\"?>\r\n<resources/>\r\n").code,
        0
    );
}

#[test]
fn dash_reads_stdin() {
    let sandbox = Sandbox::new(&[]);
    assert_eq!(sandbox.feed(&["-"], CLEAN.as_bytes()).code, 0);
    let result = sandbox.feed(&["-"], BROKEN.as_bytes());
    assert_eq!(result.code, 1);
    result
        .stdout
        .assert_starts("<stdin>:3:1: error[xml-syntax] ");
    assert_eq!(sandbox.feed(&["-"], b"").code, 2);
}

#[test]
fn unreadable_file_does_not_stop_other_files() {
    let sandbox = Sandbox::new(&[("a.xml", BROKEN.as_bytes()), ("c.xml", BROKEN.as_bytes())]);
    let result = sandbox.run(&["a.xml", "b.xml", "c.xml"]);
    assert_eq!(result.code, 2);
    assert_eq!(result.stdout.lines().count(), 2);
    assert_eq!(result.other_messages().lines().count(), 1);
    let result = sandbox.run(&["--format", "json", "a.xml", "b.xml", "c.xml"]);
    let report: serde_json::Value = serde_json::from_str(&result.stdout).unwrap();
    assert_eq!(report["files"][1]["name"], "c.xml");
}

#[test]
fn usage_error_is_unknown_only_for_the_nagios_format() {
    let status = |arguments: &[&str]| Sandbox::new(&[]).run(arguments).code;
    assert_eq!(status(&["--exclude", "nagios", "--stict", "."]), 2);
    assert_eq!(status(&["status", "--format", "nagios", "--stict", "."]), 3);
}
