//! The `explain` and `rules` commands, and the help texts.

mod lookup;
mod rule_texts;

use std::fs;
use std::path::Path;

use cib_tests::text::Assertions as _;

use crate::BROKEN;
use crate::support::sandbox::Sandbox;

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
        "cib-lint: there is no rule, category or area `xml-sintax`; did you mean `xml-syntax`?\n"
    );
    let result = sandbox.run(&["explain", "\u{1b}"]);
    assert_eq!(
        result.stderr,
        "cib-lint: there is no rule, category or area `␛`; `cib-lint rules` lists all, and `cib-lint rules WORD` searches them\n"
    );
}

/// Returns the ids in a table of rules.
fn listed_ids(text: &str) -> Vec<&str> {
    let rows = text.lines().skip_while(|it| !it.starts_with("RULE "));
    let rows = rows.skip(1).take_while(|it| !it.is_empty());
    let ids = rows.map(|row| row.split(' ').next().unwrap());
    ids.filter(|id| !id.is_empty()).collect()
}

#[test]
fn rules_applies_all_filters() {
    let sandbox = Sandbox::new(&[]);
    let list = |args: &str| sandbox.run(&args.split(' ').collect::<Vec<_>>()).stdout;
    let text = list("rules MISSPELT --area operations --category availability --fixable");
    assert_eq!(listed_ids(&text), ["operation-misspelt"]);
    text.assert_has("operation-misspelt * ");
    list("rules fence-race --severity warning,error").assert_has("fence-race");
    for filter in [
        "--fixable",
        "--area acls",
        "--category style",
        "--severity info",
    ] {
        assert_eq!(list(&format!("rules xml-syntax {filter}")), "", "{filter}");
    }
}

#[test]
fn shows_when_a_severity_varies() {
    let sandbox = Sandbox::new(&[]);
    for (rule, default, all) in [
        ("fence-device-without-ban", "info", "info or warning"),
        ("hypervisor-uri-local", "warning", "info, warning or error"),
    ] {
        let page = sandbox.run(&["explain", rule]).stdout;
        page.assert_starts(&format!("{rule}  {all}\n"));
        let list = sandbox.run(&["rules", rule]).stdout;
        list.assert_has(&format!("(severity varies: {all})"));

        let json = sandbox.run(&["rules", "--format=json", rule]).stdout;
        let json: serde_json::Value = serde_json::from_str(&json).unwrap();
        assert_eq!(json["rules"][0]["severity"], default);
        assert_eq!(json["rules"][0]["severities"][1], "warning");
    }
    sandbox
        .run(&["rules", "xml-syntax"])
        .assert_stdout_lacks("varies");
}

#[test]
fn explain_lists_the_rules_of_a_category_or_area() {
    let sandbox = Sandbox::new(&[]);
    for (name, start, rule) in [
        (
            "security",
            "category security\nUnauthorized",
            "acls-not-enforced",
        ),
        ("tickets", "area tickets\nTickets of", "ticket-"),
        ("area:schema", "area schema\n", "xml-syntax"),
    ] {
        let page = sandbox.run(&["explain", name]).stdout;
        page.assert_starts(start);
        let ids = listed_ids(&page);
        assert!(ids.iter().any(|id| id.starts_with(rule)), "{page}");
        assert!(!ids.contains(&"fence-race"), "{page}");
    }
}

#[test]
fn explain_shows_examples_in_the_requested_syntax() {
    let sandbox = Sandbox::new(&[]);
    for (tool, start) in [
        ("crm", "primitive db "),
        ("crmsh", "primitive db "),
        ("pcs", "pcs resource create db "),
    ] {
        let page = sandbox.run(&["explain", "operation-misspelt", "--commands", tool]);
        let example = format!("{start}ocf:example:database op monitr interval=10s\n");
        page.assert_stdout_has(&example);
        page.assert_stdout_has(" ^^^^^^ `db` has an unknown");
        page.assert_stdout_lacks("<primitive");
    }
    // This rule needs a complete configuration, which a text of a few lines usually is not.
    for tool in ["crm", "pcs"] {
        let page = sandbox
            .run(&["explain", "fence-race", "--commands", tool])
            .stdout;
        page.assert_has("^ no fencing delay");
        page.assert_lacks("in XML");
    }
    let page = sandbox.run(&["explain", "duplicate-id", "--commands", "pcs"]);
    page.assert_stdout_has("(in XML: no pcs form");
}

#[test]
fn rules_lists_every_rule_once() {
    let sandbox = Sandbox::new(&[]);
    let result = sandbox.run(&["rules"]);
    assert_eq!(result.code, 0);
    result.stdout.assert_starts("RULE ");
    assert_eq!(result.stdout.lines().find(|it| it.len() > 80), None);
    let ids = listed_ids(&result.stdout).into_iter();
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
fn help_flag_is_short_and_names_all_inputs() {
    let help = Sandbox::new(&[]).run(&["--help"]).stdout;
    assert!(help.lines().count() < 120, "{help}");
    for words in ["Ansible", "node files", "cib-lint help", "cib-lint man"] {
        help.assert_has(words);
    }
}

#[test]
fn help_subcommand_prints_the_details() {
    let sandbox = Sandbox::new(&[("help", BROKEN.as_bytes())]);
    let result = sandbox.run(&["help"]);
    assert_eq!((result.code, &*result.stderr), (0, ""));
    result.assert_stdout_has("A time without an offset is in UTC.");
    let shows_rare_option =
        |arguments: &[&str]| sandbox.run(arguments).stdout.contains("--unpack-limit");
    assert!(shows_rare_option(&["help", "drill"]) && !shows_rare_option(&["drill", "--help"]));
    assert_eq!(sandbox.run(&["./help"]).code, 1);
}
