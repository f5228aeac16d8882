//! The `explain` and `rules` commands, and the help texts.

use std::fs;
use std::path::Path;

use crate::BROKEN;
use crate::sandbox::Sandbox;

#[test]
fn explain_prints_the_page_of_a_rule() {
    let result = Sandbox::new(&[]).run(&["explain", "xml-syntax"]);
    assert_eq!((result.code, &*result.stderr), (0, ""));
    for part in [
        "xml-syntax  error\n",
        "\nWhy\n",
        "\nWhat to do\n",
        "\nReported\n",
        " ^ expected `</primitive>`",
        "\nReferences\n",
    ] {
        assert!(result.stdout.contains(part), "{part}: {}", result.stdout);
    }
}

#[test]
fn explain_suggests_similar_rule() {
    let sandbox = Sandbox::new(&[]);
    let result = sandbox.run(&["explain", "xml-sintax"]);
    assert_eq!((result.code, &*result.stdout), (2, ""));
    assert_eq!(
        result.stderr,
        "cib-lint: there is no rule `xml-sintax`; did you mean `xml-syntax`?\n"
    );
    let result = sandbox.run(&["explain", "\u{1b}"]);
    assert_eq!(
        result.stderr,
        "cib-lint: there is no rule `␛`; `cib-lint rules` lists all\n"
    );
}

#[test]
fn rules_lists_every_rule_once() {
    let sandbox = Sandbox::new(&[]);
    let result = sandbox.run(&["rules"]);
    assert_eq!(result.code, 0);
    let ids = result
        .stdout
        .lines()
        .map(|line| line.split(' ').next().unwrap());
    let known = cib_rules::ALL.iter().map(|rule| rule.id);
    assert!(ids.eq(known.clone()), "{}", result.stdout);
    let result = sandbox.run(&["rules", "--format", "json"]);
    let list: serde_json::Value = serde_json::from_str(&result.stdout).unwrap();
    let ids = list["rules"]
        .as_array()
        .unwrap()
        .iter()
        .map(|rule| rule["id"].as_str().unwrap());
    assert!(ids.eq(known));
}

#[test]
fn subcommand_takes_precedence_over_file_name() {
    let sandbox = Sandbox::new(&[("rules", BROKEN.as_bytes())]);
    assert_eq!(sandbox.run(&["rules"]).code, 0);
    assert_eq!(sandbox.run(&["./rules"]).code, 1);
    assert_eq!(sandbox.run(&["--format", "concise", "rules"]).code, 1);
}

#[test]
fn help_matches_golden_files() {
    let sandbox = Sandbox::new(&[]);
    for (args, name) in [
        (&["--help"][..], "help.txt"),
        (&["drill", "--help"], "help-drill.txt"),
        (&["explain", "--help"], "help-explain.txt"),
        (&["fencing", "--help"], "help-fencing.txt"),
        (&["init", "--help"], "help-init.txt"),
        (&["needs", "--help"], "help-needs.txt"),
        (&["rules", "--help"], "help-rules.txt"),
    ] {
        let result = sandbox.run(args);
        assert_eq!((result.code, &*result.stderr), (0, ""));
        let path = Path::new(env!("CARGO_MANIFEST_DIR"))
            .join("tests/golden")
            .join(name);
        if std::env::var_os("UPDATE").is_some_and(|value| value == "1") {
            fs::write(&path, &result.stdout).unwrap();
        }
        let reviewed = fs::read_to_string(&path).unwrap_or_default();
        assert_eq!(
            result.stdout, reviewed,
            "if this is meant, run the test with UPDATE=1"
        );
    }
}

#[test]
fn help_subcommand_matches_help_flag() {
    let sandbox = Sandbox::new(&[("help", BROKEN.as_bytes())]);
    for (args, same) in [
        (&["help"][..], &["--help"][..]),
        (&["help", "explain"], &["explain", "--help"]),
    ] {
        let result = sandbox.run(args);
        assert_eq!((result.code, &*result.stderr), (0, ""));
        assert_eq!(result.stdout, sandbox.run(same).stdout);
    }
    assert_eq!(sandbox.run(&["./help"]).code, 1);
}

#[test]
fn version_flag_prints_package_version() {
    let result = Sandbox::new(&[]).run(&["--version"]);
    assert_eq!(
        result.stdout,
        format!("cib-lint {}\n", env!("CARGO_PKG_VERSION"))
    );
}
