//! Linting several files and directories.

use cib_tests::text::Assertions as _;

use crate::support::sandbox::Sandbox;
use crate::{BROKEN, CLEAN};

const COROSYNC: &str = "quorum {\n    provider: corosync_votequorum\n}\n";

/// Runs the command, and returns the file names in its JSON report.
fn reported_files(sandbox: &Sandbox, arguments: &[&str]) -> Vec<String> {
    let mut all = vec!["--format", "json"];
    all.extend(arguments);
    let result = sandbox.run(&all);
    let report: serde_json::Value = serde_json::from_str(&result.stdout).unwrap();
    let files = report["files"].as_array().unwrap().iter();
    files
        .map(|file| file["name"].as_str().unwrap().to_owned())
        .collect()
}

#[test]
fn lints_recognized_files_of_directory_in_name_order() {
    let sandbox = Sandbox::new(&[
        ("corosync.conf", COROSYNC.as_bytes()),
        ("cib.xml", CLEAN.as_bytes()),
        ("network.xml", b"<network/>"),
        ("notes.txt", b"node1 first\n"),
        ("picture.png", b"\x89PNG\0"),
        ("empty", b""),
    ]);
    assert_eq!(
        reported_files(&sandbox, &["."]),
        ["./cib.xml", "./corosync.conf"]
    );
}

#[test]
fn corosync_conf_may_be_latin1_but_not_utf16() {
    let latin1 = b"# r\xe9seau\nquorum {\n}\n";
    let sandbox = Sandbox::new(&[("corosync.conf", latin1), ("picture.png", b"\x89PNG\0")]);
    assert_eq!(reported_files(&sandbox, &["."]), ["./corosync.conf"]);
    assert_eq!(&*sandbox.run(&["."]).other_messages(), "");
    for mark in ["", "\u{feff}"] {
        let text = format!("{mark}{COROSYNC}");
        let utf16: Vec<u8> = text.encode_utf16().flat_map(u16::to_le_bytes).collect();
        let result = Sandbox::new(&[("corosync.conf", &utf16)]).run(&["."]);
        if mark.is_empty() {
            assert_eq!(result.code, 2);
            result.assert_stderr_has("corosync.conf is a binary file");
            continue;
        }
        let error = "./corosync.conf:1:1: error[corosync-malformed] the file is in UTF-16 instead of UTF-8: corosync refuses to start\n";
        assert_eq!((result.code, &*result.other_messages()), (1, ""));
        result.stdout.assert_starts(error);
    }
}

#[test]
fn reports_files_in_argument_order() {
    let sandbox = Sandbox::new(&[
        ("cib.xml", CLEAN.as_bytes()),
        ("corosync.conf", COROSYNC.as_bytes()),
    ]);
    for order in [["cib.xml", "corosync.conf"], ["corosync.conf", "cib.xml"]] {
        assert_eq!(reported_files(&sandbox, &order), order);
    }
}

#[test]
fn notes_that_several_cibs_are_checked_separately() {
    let sandbox = Sandbox::new(&[
        ("a.xml", CLEAN.as_bytes()),
        ("b.xml", BROKEN.as_bytes()),
        ("corosync.conf", COROSYNC.as_bytes()),
    ]);
    let result = sandbox.run(&["a.xml", "b.xml", "corosync.conf"]);
    assert_eq!(result.code, 1);
    result.stdout.assert_starts("b.xml:3:1: error[xml-syntax] ");
    let note = "found 2 CIBs: each file is checked on its own";
    result.assert_stderr_has(note);
    let result = sandbox.run(&["a.xml", "b.xml"]);
    assert_eq!(&*result.other_messages(), "");
}

#[test]
fn single_element_is_linted_like_query_result() {
    for element in [
        "<primitive id=\"vip\" class=\"ocf\" provider=\"heartbeat\" type=\"IPaddr\"/>",
        "<group id=\"g\"><primitive id=\"vip\" class=\"ocf\" provider=\"heartbeat\" type=\"IPaddr\"/></group>",
        "<clone id=\"c\"><primitive id=\"vip\" class=\"ocf\" provider=\"heartbeat\" type=\"IPaddr\"/></clone>",
        "<template id=\"t\" class=\"ocf\" provider=\"heartbeat\" type=\"IPaddr\"/>",
        "<rsc_location id=\"l\" rsc=\"vip\" node=\"a\" score=\"much\"/>",
        "<rsc_order id=\"o\" first=\"a\" then=\"b\" kind=\"Perhaps\"/>",
    ] {
        let lint = |text: String| {
            let sandbox = Sandbox::new(&[("found.xml", text.as_bytes())]);
            let result = sandbox.run(&["found.xml"]);
            assert_eq!(result.other_messages(), "", "{text}");
            result.stdout
        };
        let alone = lint(format!("\n{element}\n"));
        assert!(alone.contains("found.xml:2:"), "{element}: {alone}");
        let among = lint(format!("<xpath-query>\n{element}\n</xpath-query>\n"));
        assert_eq!(alone, among);
    }
    let other = "<group id=\"g\"><user>a</user></group>";
    let result = Sandbox::new(&[("found.xml", other.as_bytes())]).run(&["found.xml"]);
    assert_eq!(result.code, 2, "{}", result.stdout);
}
