//! A settings file that hides the checks or `strict` of another is a gap.

use super::extend::{CHECK, EXTEND, OWN, repository};
use crate::support::fleet::cib;
use crate::support::sandbox::Sandbox;

/// Returns the exit status, the outcome and the helps of the gaps, for a run in which no finding fails.
fn gaps(sandbox: &Sandbox, arguments: &[&str]) -> (i32, String, Vec<String>) {
    let (status, report) = sandbox.report(&[&["--fail-on=error"], arguments].concat());
    let entries = report["not_checked"].as_array().unwrap().iter();
    let helps = entries
        .filter(|entry| entry["file"].as_str().unwrap().ends_with("cib-lint.toml"))
        .map(|entry| entry["help"].as_str().unwrap().to_owned());
    let outcome = report["outcome"].as_str().unwrap().to_owned();
    (status, outcome, helps.collect())
}

#[track_caller]
fn assert_no_gap(sandbox: &Sandbox, arguments: &[&str]) {
    assert_eq!(
        gaps(sandbox, arguments),
        (0, "passed".to_owned(), Vec::new())
    );
}

#[test]
fn hidden_checks_and_strict_are_a_gap() {
    for top in [CHECK, "strict = true", "stric = true"] {
        let sandbox = repository(top, "");
        let (status, outcome, helps) = gaps(&sandbox, &["lab"]);
        assert_eq!((status, &*outcome, helps.len()), (0, "unknown", 1), "{top}");
        assert_eq!(gaps(&sandbox, &["--strict", "lab"]).0, 2, "{top}");
    }
}

#[test]
fn each_format_for_people_names_the_gap() {
    let sandbox = repository(CHECK, "");
    sandbox.add_cluster("old/lab", &sandbox.read("lab/cib.crm"));
    for arguments in [
        &["--format=text"][..],
        &["--format=concise"],
        &["--format=markdown"],
        &["--format=markdown", "--baseline=old/lab"],
    ] {
        let result = sandbox.run(&[&["--fail-on=error", "lab"], arguments].concat());
        let text = (result.stdout + &result.stderr)
            .split_whitespace()
            .collect::<Vec<_>>()
            .join(" ");
        assert!(
            text.contains("which this file hides"),
            "{arguments:?}: {text}"
        );
    }
}

#[test]
fn printed_key_closes_the_gap() {
    let sandbox = repository(CHECK, "");
    // The file in between has nothing to hide.
    sandbox.add_cluster("lab/new", &cib("new"));
    sandbox.write("lab/new/cib-lint.toml", "");
    let (.., helps) = gaps(&sandbox, &["lab/new"]);
    let keys: Vec<_> = helps[0]
        .split('`')
        .filter(|code| code.starts_with("extend"))
        .collect();
    assert_eq!(keys.len(), 2);
    for (key, findings) in keys.into_iter().zip([2, 0]) {
        sandbox.write("lab/new/cib-lint.toml", key);
        assert_no_gap(&sandbox, &["lab/new"]);
        assert_eq!(sandbox.lines_of(OWN, &["lab/new"]).len(), findings);
    }

    // Extending the file that hides them does not bring the checks back.
    sandbox.write("lab/new/cib-lint.toml", EXTEND);
    assert_eq!(gaps(&sandbox, &["lab"]).2.len(), 1);
    assert_eq!(gaps(&sandbox, &["lab/new"]).1, "unknown");
}

#[test]
fn file_that_loses_nothing_is_no_gap() {
    for (top, own) in [
        ("ignore = ['style']", ""),
        ("strict = true", "strict = true"),
        (CHECK, &format!("# a copy\n{}", CHECK.replace('\'', "\""))),
        ("checks = ['company.toml']", "checks = ['../company.toml']"),
    ] {
        let sandbox = repository(top, own);
        sandbox.write("company.toml", CHECK);
        assert_no_gap(&sandbox, &["lab"]);
    }
}

#[test]
fn flags_for_the_settings_give_no_gap() {
    let sandbox = repository(CHECK, "");
    assert_no_gap(&sandbox, &["--no-config", "lab"]);
    assert_no_gap(&sandbox, &["--config=lab/cib-lint.toml", "lab"]);
}

#[test]
fn file_outside_the_repository_is_no_gap() {
    let sandbox = repository(CHECK, "");
    sandbox.write("lab/.git", "gitdir: ../.git/modules/lab");
    assert_no_gap(&sandbox, &["lab"]);
}

#[test]
fn strict_of_another_cluster_does_not_apply() {
    let sandbox = repository("strict = true", "");
    sandbox.add_cluster("shop", &cib("shop"));
    let (status, outcome, _) = gaps(&sandbox, &["."]);
    assert_eq!((status, &*outcome), (0, "unknown"));
}

#[test]
fn weaker_copy_of_a_check_is_a_gap() {
    let sandbox = repository(CHECK, &CHECK.replace("'30s'", "'60s'"));
    assert_eq!(gaps(&sandbox, &["lab"]).1, "unknown");
}

#[test]
fn diff_has_the_gap_too() {
    for (own, outcome, strict_status) in [("", "unknown", 2), (EXTEND, "passed", 0)] {
        let sandbox = repository(CHECK, own);
        sandbox.add_cluster("old/lab", &sandbox.read("lab/cib.crm"));
        let diff = |flag| sandbox.run(&["diff", flag, "old/lab", "lab"]);
        let report: serde_json::Value =
            serde_json::from_str(&diff("--format=json").stdout).unwrap();
        assert_eq!(report["outcome"], outcome);
        assert_eq!(diff("--strict").code, strict_status);

        sandbox.write(
            "lab/cib.crm",
            sandbox.read("lab/cib.crm").replace("base=10s", "base=12s"),
        );
        assert_eq!(
            diff("--format=text").stdout.contains("lab/cib-lint.toml"),
            own.is_empty()
        );
    }
}

#[test]
fn extend_that_skips_checks_is_a_gap() {
    let sandbox = repository("", &format!("{EXTEND}{CHECK}"));
    sandbox.add_cluster("lab/new", &cib("new"));
    let skipping = "extend = '../../cib-lint.toml'\n";
    sandbox.write("lab/new/cib-lint.toml", skipping);
    let (_, outcome, helps) = gaps(&sandbox, &["lab/new"]);
    assert_eq!(outcome, "unknown");

    let keys: Vec<_> = helps[0]
        .split('`')
        .filter(|code| code.contains(" = "))
        .collect();
    for (text, findings) in [(keys[0].to_owned(), 2), ([skipping, keys[1]].concat(), 0)] {
        sandbox.write("lab/new/cib-lint.toml", text);
        assert_no_gap(&sandbox, &["lab/new"]);
        assert_eq!(sandbox.lines_of(OWN, &["lab/new"]).len(), findings);
    }

    sandbox.write("lab/cib-lint.toml", format!("{EXTEND}ignore = ['style']"));
    sandbox.write("lab/new/cib-lint.toml", skipping);
    assert_no_gap(&sandbox, &["lab/new"]);
}

#[test]
fn broken_link_is_an_error() {
    let sandbox = Sandbox::new(&[("cib-lint.toml", b"")]);
    sandbox.add_cluster("lab", &cib("lab"));
    std::os::unix::fs::symlink("../policy/cib-lint.toml", sandbox.path("lab/cib-lint.toml"))
        .unwrap();
    for input in ["lab", "."] {
        let ran = sandbox.run(&[input]);
        assert_eq!(ran.code, 2, "{ran:?}");
        ran.assert_stderr_has("is a link to ../policy/cib-lint.toml");
    }

    sandbox.write("policy/cib-lint.toml", "");
    assert_no_gap(&sandbox, &["lab"]);
}
