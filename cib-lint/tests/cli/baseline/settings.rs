//! A change that weakens the settings is a caution.

use cib_tests::text::Assertions as _;

use super::verdicts::{CLUSTER, COROSYNC, change, review};
use crate::ci::Runner;
use crate::ci::pull_requests::shell;

const CHECK: &str = "[[check]]\nid = \"monitor\"\nmessage = \"monitor often\"\nagent = \"stonith:*\"\noperations.monitor.interval = { max = \"60s\" }\n";

fn allow(expires: &str) -> String {
    format!(
        "[[allow]]\nrule = \"resource-without-monitor\"\nsubject = \"job\"\nreason = \"a batch\"\n{expires}\n"
    )
}

fn last_line(old: &str, new: &str) -> String {
    let sandbox = change(CLUSTER, CLUSTER);
    sandbox.write("old/cib-lint.toml", old);
    sandbox.write("new/cib-lint.toml", new);
    let ran = review(&sandbox, "text");
    assert_eq!(ran.code, 0, "{ran:?}");
    ran.stdout.lines().last().unwrap().to_owned()
}

#[test]
fn weaker_settings_are_named_and_stricter_ones_pass() {
    let [march, later, always] = ["expires = 2027-03-31", "expires = 2037-03-31", ""].map(allow);
    for (strong, weak, words) in [
        (
            "",
            "ignore = [\"area:fencing\"]",
            "ignores `area:fencing`, which switches off ",
        ),
        ("", "ignore = [\"fence-race\"]", "switches off `fence-race`"),
        (
            "",
            "select = [\"quorum\"]",
            "changes `select`, which switches off ",
        ),
        ("strict = true", "", "drops `strict`"),
        ("", "fail-on = \"error\"", "no longer fails for warnings"),
        (
            "",
            "severity = { fence-race = \"info\" }",
            "lowers the severity of `fence-race`",
        ),
        ("", "exclude = [\"lab\"]", "excludes `lab`"),
        ("", "baseline = \"HEAD\"", "sets another `baseline`"),
        (CHECK, "", "no longer runs `own/monitor`"),
        ("", &always, "accepts `resource-without-monitor` for `job`"),
        (
            &march,
            &later,
            "accepts `resource-without-monitor` for `job` until 2037-03-31 instead of 2027-03-31",
        ),
        (
            &march,
            &always,
            "accepts `resource-without-monitor` for `job` beyond 2027-03-31",
        ),
    ] {
        let line = last_line(strong, weak);
        line.assert_has(&format!("a caution: `new/cib-lint.toml`: {words}"));
        for (old, new) in [(weak, strong), (weak, weak)] {
            let line = last_line(old, new);
            assert!(!line.contains("caution"), "{old} to {new}: {line}");
        }
    }

    // Whether a changed check demands less is not known.
    last_line(CHECK, &CHECK.replace("60s", "90s"))
        .assert_ends("changes the custom check `own/monitor`");
    last_line(CHECK, &format!("# Since 2026.\n{CHECK}")).assert_lacks("caution");
}

/// Creates a repository with the cluster `shop` and these settings at the top, and runs a script in it.
fn in_repository(settings: &str, script: &str) -> Runner {
    let runner = Runner::new("");
    std::fs::remove_file(runner.0.path("cib.xml")).unwrap();
    runner.0.write(".gitignore", "bin\nscript.sh\n");
    runner.0.write("shop/cib.crm", CLUSTER);
    runner.0.write("shop/corosync.conf", COROSYNC);
    runner.0.write("company.toml", CHECK);
    runner.0.write("cib-lint.toml", settings);
    let commit = "git init -qb main; git add -A; git -c user.name=t -c user.email=t@example.org commit -qm base";
    shell(&runner, &format!("{commit}\n{script}"));
    runner
}

#[test]
fn revision_has_its_own_settings() {
    for (script, words) in [
        (
            "rm cib-lint.toml",
            Some("no longer runs `own/monitor`; drops `strict`"),
        ),
        (
            "echo 'extend = false' >shop/cib-lint.toml",
            Some("no longer runs `own/monitor`; drops `strict`"),
        ),
        (
            "sed -i s/60s/90s/ company.toml",
            Some("changes the custom check `own/monitor`"),
        ),
        (
            "echo 'extend = \"../cib-lint.toml\"' >shop/cib-lint.toml",
            None,
        ),
        ("echo '# A comment.' >>cib-lint.toml", None),
    ] {
        let runner = in_repository("strict = true\nchecks = [\"company.toml\"]\n", script);
        for paths in [&["."][..], &["shop/cib.crm", "shop/corosync.conf"]] {
            let ran = runner
                .0
                .run(&[&["--format=text", "--baseline=main"], paths].concat());
            let line = ran.stdout.lines().last().unwrap();
            assert!(
                ran.code == 0 && line.ends_with(words.unwrap_or("no services are affected")),
                "{script}: {ran:?}"
            );
        }
    }
}

#[test]
fn setting_takes_a_revision_from_any_folder() {
    for baseline in ["main...", "main:shop"] {
        let runner = in_repository(
            &format!("baseline = \"{baseline}\"\n"),
            "sed -i s/2.10/2.11/ shop/cib.crm",
        );
        for (folder, path) in [(".", "shop"), ("shop", ".")] {
            let mut command = runner.0.command(&["--format=text", path]);
            let output = command.current_dir(runner.0.path(folder)).output().unwrap();
            let stdout = String::from_utf8_lossy(&output.stdout);
            assert!(
                stdout.ends_with("`demo`: restarts `vip`\n"),
                "{baseline} in {folder}: {output:?}"
            );
        }
    }
}

#[test]
fn expiry_is_shown_and_announced() {
    let sandbox = change(CLUSTER, CLUSTER);
    sandbox.write("cib-lint.toml", allow("expires = 2027-03-31"));
    for (today, is_near) in [
        ("2027-03-17", false),
        ("2027-03-18", true),
        ("2027-03-31", true),
    ] {
        for args in [
            &["--format=text"][..],
            &["--format=markdown", "--baseline=old"],
            &["--format=concise"],
        ] {
            let ran = sandbox.run(&[args, &["--now", today, "--strict", "new"]].concat());
            let words = Vec::from_iter(
                ran.stdout
                    .split_whitespace()
                    .chain(ran.stderr.split_whitespace()),
            );
            let has_note = words.join(" ").contains("for `job` expires on 2027-03-31");
            assert_eq!((ran.code, has_note), (0, is_near), "{ran:?}");
        }
    }

    // A second entry without an end keeps the finding accepted.
    for (further, expires) in [(String::new(), Some("2027-03-31")), (allow(""), None)] {
        sandbox.write("cib-lint.toml", allow("expires = 2027-03-31") + &further);
        let report = sandbox
            .run(&["--format=json", "--now=2027-03-30", "new"])
            .stdout;
        assert_eq!(report.contains("expires on"), expires.is_some(), "{report}");
        let report: serde_json::Value = serde_json::from_str(&report).unwrap();
        assert_eq!(report["allowed"][0]["expires"].as_str(), expires);
    }
}
