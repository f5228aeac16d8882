//! Tests that bad input gives a useful error, and never a panic or partial output.

#![expect(
    clippy::unwrap_used,
    reason = "clippy sees tests only in the functions marked so, and this file is nothing else"
)]

use cib_gen::{ClusterContext, Encryption, Spec};
use cib_model::{SourceFile, Version, facts, parse, schema};
use cib_tests::cib_file::CibFile;
use cib_tests::run::{Invocation, RunOutput};
use cib_tests::sample_size::sample_or_full;
use cib_tests::skip::require;
use cib_tests::tools::Tool;
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::{Index, select};

use crate::bases::{ON, cib, generate, nodes};
use crate::common::{CIB_GEN, URI, cib_gen, refused};

const SPEC: &str = "delay = \"5s\"\nno-quorum-policy = \"freeze\"\n[[hypervisor]]\nuri = \"lxc+ssh://root@h1/\"\nguests = [\"a\", { node = \"b\", domain = \"vm-b\", monitor-timeout = \"90s\" }]\n";

const COROSYNC: &str = "totem {\n  version: 2\n}\nnodelist {\n  node {\n    ring0_addr: 10.0.0.1\n    name: a\n    nodeid: 1\n  }\n  node {\n    ring0_addr: 10.0.0.2\n    name: b\n    nodeid: 2\n  }\n}\nquorum {\n  provider: corosync_votequorum\n  two_node: 1\n}\n";

fn base() -> String {
    let dlm = r#"<clone id="c"><primitive id="dlm" class="ocf" provider="pacemaker" type="controld"/></clone>"#;
    cib([ON, &nodes(&["a", "b"]), dlm, ""])
}

fn run(args: &[&str], stdin: impl Into<Vec<u8>>) -> RunOutput {
    let invocation = Invocation::new(CIB_GEN).args(args).stdin(stdin);
    invocation.run().unwrap()
}

/// Asserts that the command fails with these words, and prints no control characters.
#[track_caller]
fn assert_fails(args: &[&str], stdin: impl Into<Vec<u8>>, words: &[&str]) {
    let ran = run(args, stdin);
    assert_eq!((ran.code, &*ran.stdout), (2, ""), "{args:?}: {ran:?}");
    assert!(ran.stderr.starts_with("error: "), "{args:?}: {ran:?}");
    let mut lines = ran.stderr.lines();
    assert!(lines.all(|line| line.len() < 2000 && !line.contains(char::is_control)));
    for word in words {
        assert!(ran.stderr.contains(word), "{args:?}: {word}: {ran:?}");
    }
}

/// Returns arguments that read each of the three input files from stdin.
fn stdin_arguments() -> Vec<Vec<&'static str>> {
    vec![
        vec!["-"],
        vec!["--base", "-", "--uri", URI, "a", "b"],
        vec!["--corosync", "-", "--uri", URI, "a", "b"],
    ]
}

#[test]
fn rejects_binary_or_empty_input_files() {
    for args in stdin_arguments() {
        for (bytes, words) in [
            (&b"a\0b"[..], "binary"),
            (b"\x7fELF\x02\x01\x01\0", "binary"),
            (b"\x1f\x8b\x08\x08", "truncated or damaged"),
            (b"PK\x03\x04", "archive"),
        ] {
            assert_fails(&args, bytes, &["<stdin>", words]);
        }
    }
    assert_fails(&["-"], b"# caf\xe9\n", &["UTF-8 at line 1, column 6"]);
    for args in &stdin_arguments()[1..] {
        assert_fails(args, b"# caf\xe9\n", &["<stdin>"]);
        assert_fails(args, b"<caf\xe9/>\n", &["UTF-8 at line 1, column 5"]);
        assert_fails(args, "", &["is empty"]);
        assert_fails(args, " \n\t\n", &["is empty"]);
    }
    assert_fails(&["-"], " \n", &["no guests"]);
}

#[test]
fn names_unreadable_file() {
    for flag in ["--base", "--corosync"] {
        assert_fails(
            &[flag, "/nonexistent", "--uri", URI, "a"],
            "",
            &["cannot read /nonexistent"],
        );
        assert_fails(&[flag, "/", "--uri", URI, "a"], "", &["cannot read /"]);
    }
    assert_fails(&["/"], "", &["cannot read /"]);
    assert_fails(
        &["--base", "-", "--corosync", "-", "--uri", URI, "a"],
        "",
        &["only one"],
    );
}

#[test]
fn identifies_swapped_input_files() {
    let [spec, base_, corosync] = [0, 1, 2].map(|at| stdin_arguments().swap_remove(at));
    let told = |what, flag| ["<stdin>:1:1", "not a specification", what, flag];
    assert_fails(&spec, base(), &told("a cluster configuration", "`--base`"));
    assert_fails(&spec, COROSYNC, &told("corosync.conf", "`--corosync`"));
    let domain = "<domain type='lxc'><name>a</name></domain>";
    assert_fails(&spec, domain, &told("a libvirt domain", "--domains FILE"));
    assert_fails(&base_, SPEC, &["<stdin>:1:1"]);
    assert_fails(&base_, COROSYNC, &["<stdin>:1:1"]);
    assert_fails(
        &corosync,
        base(),
        &["this is not a corosync.conf", "/etc/corosync/"],
    );
    assert_fails(&corosync, SPEC, &["this is not a corosync.conf"]);
}

#[test]
fn rejects_invalid_guest_names_with_reason() {
    let long = "n".repeat(300);
    for (guest, words) in [
        ("a b", "this is a list"),
        ("é", "without accents"),
        ("узел", "without accents"),
        ("a:b:c", "domain `b:c`"),
        ("a:vm:1", "a colon"),
        ("a:", "name is empty"),
        ("", "name is empty"),
        ("a\u{7}b", "a\\u{7}b"),
        ("a\nb", "by spaces"),
        ("a\u{202e}b", "\\u{202e}"),
        (&long, "255 characters"),
        ("a/b", "letters without accents"),
        ("a&b", "letters without accents"),
        ("a\"b", "letters without accents"),
        ("$(reboot)", "letters without accents"),
    ] {
        assert_fails(&["--uri", URI, "--", guest], "", &[words]);
        let spec = format!("[[hypervisor]]\nuri = \"{URI}\"\nguests = [\"ok\", {guest:?}]\n");
        let spec = spec
            .replace("\\u{", "\\u00")
            .replace("\\u00202e}", "\\u202e")
            .replace("\\u007}", "\\u0007");
        assert_fails(&["-"], spec, &[words, "<stdin>:3:17"]);
    }
}

#[test]
fn guest_names_become_valid_xml_ids() {
    for guest in ["1:one", "42node", "_x", "x.y-z_1", &"n".repeat(255)] {
        let ran = run(&["--uri", URI, guest, "other:vm"], "");
        assert_eq!(ran.code, 0, "{ran:?}");
        let source = SourceFile::new("t", ran.stdout);
        let parsed = parse(&source).unwrap();
        let newest = facts::schema("pacemaker-3.9").unwrap();
        assert!(schema::is_valid(&parsed, newest), "{guest}");
    }
}

#[test]
#[ignore = "slow: many combinations"]
fn huge_inputs_do_not_overflow_stack() {
    let count = sample_or_full(10_000, 100_000);
    let deep = |open: &str, close: &str| open.repeat(100_000) + &close.repeat(100_000);
    let section = |content: &str| {
        format!(
            "<cib validate-with=\"none\"><configuration><crm_config/><nodes/><resources/><constraints/>{content}</configuration></cib>"
        )
    };
    let group = deep("<x>", "</x>");
    for base in [
        section(&group),
        deep("<cib>", "</cib>"),
        deep("<!-- ", ""),
        section(&format!("<x y=\"{}\"/>", "z".repeat(1_000_000))),
        section(&"<x/>".repeat(count)),
    ] {
        let ran = run(&["--base", "-", "--uri", URI, "a", "b"], base);
        assert!([0, 2].contains(&ran.code), "{}", ran.stderr);
        assert_eq!(ran.code == 0, ran.stdout.contains("fence-b"));
    }
    for spec in [
        deep("[", "]"),
        format!("x = {}", deep("[", "]")),
        format!("x = {}", deep("{a=", "}")),
        deep("a.", "b = 1"),
        format!("# {}\n{SPEC}", "x".repeat(1_000_000)),
        SPEC.replace("\"a\"", &vec!["\"a\""; 20_000].join(", ")),
    ] {
        let ran = run(&["-"], spec);
        assert!([0, 2].contains(&ran.code), "{}", ran.stderr);
    }
    for conf in [
        deep("totem {\n", "}\n"),
        format!("{COROSYNC}{}", "# \n".repeat(count)),
        "nodelist {\nnode {\nname: a\n}\n".repeat(count / 5),
    ] {
        let ran = run(&["--corosync", "-", "--uri", URI, "a", "b"], conf);
        assert!([0, 2].contains(&ran.code), "{}", ran.stderr);
    }
}

/// Generates variants of a text with a few bytes deleted or inserted.
fn damaged(text: String) -> impl Strategy<Value = String> {
    let piece = select(vec![
        "<",
        ">",
        "\"",
        "'",
        "&",
        "=",
        "/",
        "{",
        "}",
        "[",
        "]",
        "\n",
        "\u{0}",
        "\u{feff}",
        "é",
        "-->",
        "]]>",
        "<!--",
        "<x/>",
        "&#0;",
        "id=\"a\"",
        "xmlns=\"x\"",
        ":",
        " ",
        "9999999999999999999",
        "INFINITY",
    ]);
    vec((any::<Index>(), 0_usize..12, piece), 1..4).prop_map(move |changes| {
        let mut text = text.clone();
        for (at, taken, piece) in changes {
            let boundary = |at: usize| (at..=text.len()).find(|at| text.is_char_boundary(*at));
            let start = boundary(at.index(text.len())).unwrap_or(0);
            let end = boundary((start + taken).min(text.len())).unwrap_or(start);
            text.replace_range(start..end, piece);
        }
        text
    })
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(sample_or_full(100, 2_000)))]

    #[test]
    #[ignore = "offline: needs cibadmin"]
    fn cibadmin_accepts_output_for_damaged_base(base in damaged(base())) {
        if !require("merges into damaged bases with cibadmin", &[Tool::Cibadmin]) {
            return Ok(());
        }
        let spec = Spec::new(URI, ["a", "b"], Encryption::Required).unwrap();
        let source = SourceFile::new("base", base.as_str());
        let context = ClusterContext { pacemaker: Some(Version::new(2, 1, 5)), ..ClusterContext::of(&source) };
        if let Ok(generated) = generate(&spec, &context) {
            let file = CibFile::empty().unwrap();
            let ran = file.replace(generated.document).unwrap();
            // Exit status 103: the damaged version numbers are older than those of an empty CIB.
            prop_assert!([0, 103].contains(&ran.code), "{} {:?}", base, ran);
        }
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(400))]

    #[test]
    fn damaged_base_is_rejected_or_fully_merged(base in damaged(base())) {
        let spec = Spec::new(URI, ["a", "b"], Encryption::Required).unwrap();
        let source = SourceFile::new("base", base);
        match generate(&spec, &ClusterContext::of(&source)) {
            Err(error) => prop_assert!(!error.to_string().is_empty()),
            Ok(generated) => {
                let result = SourceFile::new("t", generated.document);
                let again = generate(&spec, &ClusterContext::of(&result)).unwrap();
                prop_assert_eq!(again.edits, []);
                prop_assert!(result.text().contains("fence-a") && result.text().contains("fence-b"));
            }
        }
    }

    #[test]
    fn damaged_spec_or_corosync_conf_never_gives_invalid_output(spec in damaged(SPEC.to_owned()), corosync in damaged(COROSYNC.to_owned())) {
        let spec = Spec::from_toml(&spec, Encryption::Required);
        let whole = Spec::from_toml(SPEC, Encryption::Required).unwrap();
        for spec in spec.iter().chain([&whole]) {
            let corosync = SourceFile::new("corosync.conf", corosync.as_str());
            let context = ClusterContext { corosync: Some(&corosync), ..ClusterContext::default() };
            if let Ok(generated) = generate(spec, &context) {
                let source = SourceFile::new("t", generated.document);
                let parsed = parse(&source).unwrap();
                prop_assert!(schema::is_valid(&parsed, facts::schema("pacemaker-3.9").unwrap()));
            }
        }
    }

    #[test]
    fn arbitrary_bytes_never_panic(bytes in vec(any::<u8>(), 0..200)) {
        let whole = Spec::from_toml(SPEC, Encryption::Required).unwrap();
        let text = String::from_utf8_lossy(&bytes);
        let _ = Spec::from_toml(&text, Encryption::Optional);
        let _ = Spec::new(&text, [&*text], Encryption::Optional);
        let source = SourceFile::new("t", text);
        let context = ClusterContext { base: Some(&source), corosync: Some(&source), pacemaker: None };
        prop_assert!(generate(&whole, &context).is_err());
    }
}

#[test]
fn no_break_space_is_named_only_if_it_is_the_mistake() {
    let spec = format!("[[hypervisor]]\nuri = '{URI}'\nguests = ['a', 'b']\n");
    for (old, new, is_named) in [
        ("uri = ", "uri =\u{a0}", true),
        ("uri = ", "\u{a0}\u{a0}uri = ", true),
        ("'b']", "'b']\u{a0}", true),
        ("'b']", "b] # a\u{a0}note", false),
        ("['a', 'b']", "'a\u{a0}b'", false),
    ] {
        let ran = cib_gen(&["-"], &spec.replace(old, new));
        refused(&ran, &[]);
        assert_eq!(ran.stderr.contains("no-break space"), is_named, "{ran:?}");
    }
}
