//! `cib-lint.toml`, and the matching command-line options.

mod accepted;
mod adoption;
mod expiry;
mod extend;
mod external_rules;
mod hidden;
pub(crate) mod own_checks;
mod selection;

use cib_tests::text::Assertions as _;
use serde_json::Value;

use crate::support::sandbox::{RunOutput, Sandbox};

const CIB: &str = r#"<crm_config>
  <cluster_property_set id="cib-bootstrap-options">
    <nvpair id="fencing" name="stonith-enabled" value="false"/>
  </cluster_property_set>
</crm_config>
"#;

const FOUND: &str = "[fencing-disabled]";

fn lint(settings: &str, arguments: &[&str]) -> RunOutput {
    let files = [
        ("cib.xml", CIB.as_bytes()),
        ("cib-lint.toml", settings.as_bytes()),
    ];
    Sandbox::new(&files).run(&[&["cib.xml"], arguments].concat())
}

#[test]
fn selects_rules_by_name_category_and_area() {
    for (arguments, is_found) in [
        (vec!["--select", "fencing-disabled"], true),
        (vec!["--select", "safety"], true),
        (vec!["--select", "area:fencing,style"], true),
        (vec!["--select", "area:quorum"], false),
        (vec!["--ignore", "area:fencing"], false),
        (
            vec!["--ignore", "area:fencing", "--select", "fencing-disabled"],
            true,
        ),
        (vec!["--ignore", "fencing-disabled"], false),
    ] {
        let result = lint("", &arguments);
        assert_eq!(
            result.stdout.contains(FOUND),
            is_found,
            "{arguments:?}: {}",
            result.stdout
        );
        assert_eq!(result.code, i32::from(is_found), "{arguments:?}");
    }
}

#[test]
fn unknown_rule_name_fails_with_suggestion() {
    for (name, nearest) in [
        ("fencing-disabeld", "did you mean `fencing-disabled`?"),
        ("colocation", "did you mean `area:colocation`?"),
        ("self-fencng", "did you mean `self-fencing`?"),
        ("area:fencin", "did you mean `area:fencing`?"),
        ("safetyy", "did you mean `safety`?"),
    ] {
        let result = lint("", &["--select", name]);
        assert_eq!(result.code, 2);
        assert!(result.stderr.contains(nearest), "{name}: {}", result.stderr);
    }
}

#[test]
fn severities_can_be_changed() {
    let result = lint("", &["--severity", "safety=info"]);
    assert_eq!(result.code, 0);
    result.assert_stdout_has("info[fencing-disabled]");
    // A setting for one rule overrides a setting for its category.
    let settings = "[severity]\nfencing-disabled = \"warning\"\nsafety = \"info\"\n";
    let result = lint(settings, &[]);
    result.assert_stdout_has("warning[fencing-disabled]");
    let result = lint(settings, &["--severity", "fencing-disabled=error"]);
    result.assert_stdout_has("error[fencing-disabled]");
}

#[test]
fn options_override_settings() {
    let settings = "ignore = [\"fencing-disabled\"]\nfail-on = \"error\"\n";
    assert_eq!(lint(settings, &[]).stdout, "");
    lint(settings, &["--ignore", "style"]).assert_stdout_has(FOUND);
    lint(settings, &["--no-config"]).assert_stdout_has(FOUND);
    assert_eq!(lint("", &["--exit-zero"]).code, 0);
}

#[test]
fn uses_nearest_settings_file_above_input() {
    let sandbox = Sandbox::new(&[("cib-lint.toml", b"ignore = [\"safety\"]")]);
    let folder = sandbox.path("prod/web");
    std::fs::create_dir_all(&folder).unwrap();
    std::fs::write(folder.join("cib.xml"), CIB).unwrap();
    assert_eq!(sandbox.run(&["prod/web/cib.xml"]).stdout, "");
    // The nearest file is used alone, not merged with those further up.
    std::fs::write(sandbox.path("prod/cib-lint.toml"), "").unwrap();
    sandbox.run(&["prod/web/cib.xml"]).assert_stdout_has(FOUND);
    let result = sandbox.run(&["prod/web/cib.xml", "--config", "cib-lint.toml"]);
    assert_eq!(result.stdout, "");
    // Stdin uses the settings of the current folder.
    assert_eq!(sandbox.feed(&["-"], CIB.as_bytes()).stdout, "");
}

#[test]
fn invalid_settings_are_reported_with_position() {
    for (settings, expected) in [
        (
            "select = [\"safty\"]",
            "cib-lint.toml:1:11: there is no rule, category or area `safty`; did you mean `safety`?",
        ),
        (
            "\nfail-on = \"fatal\"",
            "cib-lint.toml:2:11: `fatal` is not a severity; write `info`, `warning` or `error`",
        ),
        (
            "[[allow]]\nrule = \"safety\"\nsubject = \"*\"\nreason = \"x\"",
            "cib-lint.toml:2:8: name one rule; `ignore` is for categories and areas",
        ),
        (
            "[[allow]]\nrule = \"fence-race\"\nsubject = \"*\"",
            "cib-lint.toml:1:1: missing field `reason`",
        ),
        (
            "[allow]\nrule = \"fence-race\"",
            "cib-lint.toml:1:1: invalid type: table, expected an array",
        ),
        ("colour = true", "cib-lint.toml:1:1: unknown field `colour`"),
        ("a = ", "cib-lint.toml:1:5: "),
        (
            "fail-on =\u{a0}\"info\"",
            "cib-lint.toml:1:10: TOML does not allow the no-break space",
        ),
        (
            "colour = \"a\u{a0}b\"",
            "cib-lint.toml:1:1: unknown field `colour`",
        ),
    ] {
        let result = lint(settings, &[]);
        assert_eq!(result.code, 2, "{settings}");
        assert!(
            result.stderr.starts_with(&format!("cib-lint: {expected}")),
            "{settings}: {}",
            result.stderr
        );
    }
}

#[test]
fn settings_schema_matches_accepted_keys() {
    let path = concat!(
        env!("CARGO_MANIFEST_DIR"),
        "/../docs/reference/schemas/settings.schema.json"
    );
    let schema: Value = serde_json::from_str(&std::fs::read_to_string(path).unwrap()).unwrap();
    let result = lint("no-such-key = 1", &[]);
    let (_, known) = result.stderr.split_once("expected one of ").unwrap();
    let mut known: Vec<&str> = known
        .trim()
        .split(", ")
        .map(|name| name.trim_matches('`'))
        .collect();
    known.sort_unstable();
    let described: Vec<_> = schema["properties"].as_object().unwrap().keys().collect();
    assert_eq!(described, known);
    let severities = schema["$defs"]["severity"]["enum"].as_array().unwrap();
    for severity in severities {
        let severity = severity.as_str().unwrap();
        let result = lint(&format!("fail-on = \"{severity}\""), &[]);
        assert_ne!(result.code, 2, "{severity}: {}", result.stderr);
    }
}

#[test]
fn output_option_writes_report_files() {
    let sandbox = Sandbox::new(&[("cib.xml", CIB.as_bytes())]);
    let result = sandbox.run(&[
        "cib.xml",
        "--output",
        "json:a.json",
        "--output",
        "markdown:a.md",
    ]);
    result.assert_stdout_has(FOUND);
    sandbox.read("a.json").assert_has("fencing-disabled");
    sandbox.read("a.md").assert_has("fencing-disabled");
    let result = sandbox.run(&["cib.xml", "--output", "pdf:a.pdf"]);
    assert_eq!(result.code, 2);
    let result = sandbox.run(&["cib.xml", "--output", "json:no/such/folder.json"]);
    assert_eq!(result.code, 2);
    result.assert_stderr_has("cannot write the report to no/such/folder.json");
}

#[test]
fn report_never_overwrites_an_input() {
    let files = [
        ("cib.xml", CIB),
        ("cib-lint.toml", "baseline = \"old.xml\""),
        ("old.xml", CIB),
    ];
    let sandbox = Sandbox::new(&files.map(|(name, text)| (name, text.as_bytes())));
    for (name, text) in files {
        let result = sandbox.run(&["cib.xml", "--output", &format!("json:./{name}")]);
        let expected =
            format!("cib-lint: cannot write the report to ./{name}: this run reads that file\n");
        assert_eq!((result.code, &*result.stderr), (2, &*expected));
        assert_eq!(sandbox.read(name), text);
    }
    let result = sandbox.run(&["cib.xml", "--diff", "--output", "json:a.json"]);
    assert_eq!(result.code, 2);
}

#[test]
fn reports_in_folder_are_not_linted() {
    let sandbox = Sandbox::new(&[("cib.xml", CIB.as_bytes())]);
    for _ in 0..2 {
        let result = sandbox.run(&[
            ".",
            "--output",
            "junit:cib-lint.xml",
            "--output",
            "checkstyle:cib-check.xml",
            "--output",
            "html:cib-lint.html",
        ]);
        assert_eq!((result.code, &*result.other_messages()), (1, ""));
        assert_eq!(result.stdout.lines().count(), 1, "{}", result.stdout);
    }
}

#[test]
fn ignore_option_overrides_select_setting() {
    let settings = "select = [\"fencing-disabled\", \"safety\"]";
    assert_eq!(lint(settings, &["--ignore", "fencing-disabled"]).stdout, "");
    let settings = format!("ignore = [\"safety\"]\n{settings}");
    lint(&settings, &[]).assert_stdout_has(FOUND);
}

#[test]
fn run_without_rules_is_an_error() {
    // `--target` overrides the `select` setting, which is meant for routine runs.
    let old = CIB.replace("stonith-enabled", "default-action-timeout");
    let files = [
        ("cib.xml", old.as_bytes()),
        ("cib-lint.toml", b"select = [\"safety\"]".as_slice()),
    ];
    let result = Sandbox::new(&files).run(&["cib.xml", "--target", "3.0.0"]);
    assert!(
        result.stdout.contains("[option-moved]"),
        "{}{}",
        result.stdout,
        result.stderr
    );
    let result = lint("", &["--select", "safety", "--ignore", "safety"]);
    let expected = "cib-lint: nothing to check: the options and settings leave no rule\n";
    assert_eq!((result.code, &*result.stderr), (2, expected));
}

#[test]
fn help_shows_commands_for_selected_tool() {
    for (settings, arguments, expected) in [
        ("", &[][..], None),
        ("commands = \"pcs\"", &[], Some("pcs stonith create")),
        (
            "commands = \"pcs\"",
            &["--commands", "crm"],
            Some("crm configure primitive"),
        ),
        ("commands = \"pcs\"", &["--commands", "xml"], None),
    ] {
        let result = lint(settings, &[&["--format", "fancy"], arguments].concat());
        let mut lines = result.stdout.lines();
        let command = lines.find_map(|line| line.strip_prefix("  run: "));
        let is_expected = match (command, expected) {
            (Some(command), Some(start)) => command.starts_with(start),
            (command, expected) => command == expected,
        };
        assert!(is_expected, "{settings} {arguments:?}: {}", result.stdout);
    }
    let result = lint("commands = \"yum\"", &[]);
    let expected = "cib-lint: cib-lint.toml:1:12: `yum` is not a tool; write `crm`, `pcs` or `xml`";
    assert_eq!((result.code, result.stderr.trim_end()), (2, expected));
}
