//! `extend` inherits the settings of another file.

use cib_lint::{Linter, Settings, SourceFile};
use cib_tests::text::Assertions as _;

use crate::support::fleet::{cib, cib_with_job};
use crate::support::sandbox::Sandbox;

pub(super) const CHECK: &str = "[[check]]
id = 'fence-monitor'
message = 'monitor fence devices every 30 seconds'
agent = 'stonith:*'
operations.monitor.interval = { max = '30s' }
";
pub(super) const OWN: &str = "own/fence-monitor";
pub(super) const EXTEND: &str = "extend = '../cib-lint.toml'\n";
const MONITOR: &str = "resource-without-monitor";
const ALLOW: &str =
    "[[allow]]\nrule = 'resource-without-monitor'\nsubject = 'job'\nreason = 'cron'\n";

/// Creates a repository with the cluster `lab`, and a settings file at each level.
pub(super) fn repository(top: &str, lab: &str) -> Sandbox {
    let sandbox = Sandbox::new(&[(".git/HEAD", b"")]);
    sandbox.add_cluster("lab", &cib_with_job("lab"));
    sandbox.write("cib-lint.toml", top);
    sandbox.write("lab/cib-lint.toml", lab);
    sandbox
}

#[test]
fn adds_the_entries_of_both_files() {
    let sandbox = repository(CHECK, &format!("{EXTEND}{ALLOW}"));
    assert_eq!(sandbox.lines_of(OWN, &["lab"]).len(), 2);
    assert!(sandbox.lines_of(MONITOR, &["lab"]).is_empty());

    // The entry belongs to `lab` alone.
    sandbox.add_cluster("shop", &cib_with_job("shop"));
    let lines = sandbox.lines_of(MONITOR, &["."]);
    assert!(
        matches!(&lines[..], [line] if line.starts_with("./shop/")),
        "{lines:?}"
    );
}

#[test]
fn files_without_extend_are_not_merged() {
    for own in ["", "extend = false"] {
        let sandbox = repository(&format!("{CHECK}{ALLOW}"), own);
        assert!(sandbox.lines_of(OWN, &["lab"]).is_empty());
        assert_eq!(sandbox.lines_of(MONITOR, &["lab"]).len(), 1);
    }
}

#[test]
fn replaces_keys_and_merges_tables() {
    let top = format!(
        "ignore = ['{MONITOR}']\n[severity]\n'{OWN}' = 'error'\n{MONITOR} = 'error'\n{CHECK}"
    );
    let inherited = repository(&top, EXTEND);
    assert!(inherited.lines_of(MONITOR, &["lab"]).is_empty());

    let own = format!("{EXTEND}ignore = []\n[severity]\n{MONITOR} = 'info'\n");
    let sandbox = repository(&top, &own);
    sandbox.lines_of(MONITOR, &["lab"])[0].assert_has(" info[");
    sandbox.lines_of(OWN, &["lab"])[0].assert_has(" error[");
}

#[test]
fn strict_is_inherited_unless_replaced() {
    for (own, status) in [("", 2), ("strict = false\n", 0)] {
        let sandbox = repository("strict = true", &format!("{EXTEND}{own}{ALLOW}"));
        std::fs::remove_file(sandbox.path("lab/corosync.conf")).unwrap();
        assert_eq!(
            sandbox.run(&["--fail-on=error", "lab"]).code,
            status,
            "{own}"
        );
    }
}

#[test]
fn inherited_select_keeps_the_added_checks() {
    let added = CHECK.replace("fence-monitor", "lab");
    let top = format!("select = ['{OWN}']\n{CHECK}");
    let sandbox = repository(&top, &format!("{EXTEND}{added}"));
    assert_eq!(sandbox.lines_of("own/lab", &["lab"]).len(), 2);
    assert!(sandbox.lines_of(MONITOR, &["lab"]).is_empty());

    sandbox.write(
        "lab/cib-lint.toml",
        format!("{EXTEND}select = ['{OWN}']\n{added}"),
    );
    assert!(sandbox.lines_of("own/lab", &["lab"]).is_empty());
}

#[test]
fn paths_are_relative_to_their_own_file() {
    let sandbox = repository(
        "checks = ['policy/checks.toml']\nexclude = ['/lab/old']",
        EXTEND,
    );
    sandbox.write("policy/checks.toml", CHECK);
    sandbox.write("lab/old/cib.crm", cib("old"));
    assert_eq!(sandbox.lines_of(OWN, &["."]).len(), 2);

    let from_lab = sandbox
        .command(&["."])
        .current_dir(sandbox.path("lab"))
        .output();
    let stdout = String::from_utf8(from_lab.unwrap().stdout).unwrap();
    stdout.assert_has(OWN);
    stdout.assert_lacks("old/");
}

#[test]
fn reads_a_shared_file_once() {
    let sandbox = repository(
        "checks = ['company.toml']",
        &format!("{EXTEND}checks = ['../company.toml']"),
    );
    sandbox.write("company.toml", CHECK);
    assert_eq!(sandbox.lines_of(OWN, &["lab"]).len(), 2);
}

#[test]
fn errors_name_both_files() {
    for (top, own, message) in [
        (
            "extend = 'lab/cib-lint.toml'",
            EXTEND.to_owned(),
            "cib-lint.toml:1:10: `cib-lint.toml` cannot extend `lab/cib-lint.toml`, which already extends it",
        ),
        (
            CHECK,
            format!("{EXTEND}{CHECK}"),
            "lab/cib-lint.toml:3:6: there is already a check `own/fence-monitor` in `cib-lint.toml`",
        ),
        (
            "",
            "extend = 'cib-lint.toml'".to_owned(),
            "`lab/cib-lint.toml` cannot extend itself",
        ),
        (
            "",
            "extend = '../gone.toml'".to_owned(),
            "lab/cib-lint.toml:1:10: cannot read gone.toml",
        ),
        (
            "",
            "extend = true".to_owned(),
            "write the path of a settings file",
        ),
        (
            "",
            format!("{ALLOW}{EXTEND}"),
            "5:1: write `extend` once, at the top",
        ),
        (
            "fail-on = 'eror'",
            format!("{EXTEND}fail-on = 'error'"),
            " cib-lint.toml:1:11: `eror`",
        ),
    ] {
        let result = repository(top, &own).run(&["lab"]);
        assert_eq!(result.code, 2, "{result:?}");
        result.assert_stderr_has(message);
    }
}

#[test]
fn inherited_entry_is_never_unused() {
    const UNUSED: &str = "allow-without-effect";
    let sandbox = repository(
        ALLOW,
        &format!("{EXTEND}{}", ALLOW.replace("'job'", "'gone'")),
    );
    // `shop` uses the top file directly, and does not need its entry.
    sandbox.add_cluster("shop", &cib("shop"));
    let lines = sandbox.lines_of(UNUSED, &["."]);
    assert!(
        matches!(&lines[..], [line] if line.starts_with("lab/cib-lint.toml:3:")),
        "{lines:?}"
    );

    sandbox.add_cluster("lab", &cib("lab"));
    assert_eq!(sandbox.lines_of(UNUSED, &["lab"]).len(), 1);
}

#[test]
fn library_follows_extend() {
    let sandbox = repository(
        &format!("strict = true\n{CHECK}"),
        &format!("{EXTEND}{ALLOW}"),
    );
    let settings = Settings::read(sandbox.path("lab/cib-lint.toml")).unwrap();
    assert!(settings.gate().strict);

    let linter = Linter::new(settings.config().unwrap());
    let review = linter.review(&[SourceFile::new("cib.crm", cib_with_job("lab"))]);
    let rules: Vec<_> = review.report.findings().map(|it| it.rule.id).collect();
    assert!(
        rules.contains(&OWN) && !rules.contains(&MONITOR),
        "{rules:?}"
    );
}

#[test]
fn init_extends_the_file_above() {
    let sandbox = Sandbox::new(&[]);
    sandbox.write("cib-lint.toml", format!("{CHECK}{ALLOW}"));
    sandbox.add_cluster("sites/lab", &cib_with_job("lab"));
    assert_eq!(sandbox.run(&["init", "sites/lab"]).code, 0);

    let written = sandbox.read("sites/lab/cib-lint.toml");
    written.assert_starts("extend = \"../../cib-lint.toml\"\n");
    written.assert_has(OWN);
    written.assert_lacks(MONITOR);
    sandbox.write(
        "sites/lab/cib-lint.toml",
        written.replace("reason = \"\"", "reason = 'old'"),
    );
    let (status, report) = sandbox.report(&["sites"]);
    assert_eq!((status, &report["outcome"]), (0, &"passed".into()));
}
