//! A review shows each prediction and file that it skips, and finds the old version of each file.

use cib_tests::text::Assertions as _;
use serde_json::Value;

use super::verdicts::{CLUSTER, COROSYNC, change, review, without};
use crate::support::parsed_output::FORMATS;
use crate::support::sample::{healthy, unfenced};
use crate::support::sandbox::{RunOutput, Sandbox};

const SETUP: &str = "#!/bin/sh
pcs cluster setup demo a b c
pcs stonith create st fence_xvm pcmk_host_list='a b c'
./storage.sh
pcs resource create data systemd:data --group app
pcs resource create web systemd:nginx --group app
";
const STOP: &str = "pcs resource disable data\n";
const ACCEPT: &str = "# cib-lint: allow(command-not-checked) only formats a disk\n./storage.sh";

const TWO_NODES: &str = "totem {\n version: 2\n}\nnodelist {
 node {\n name: alpha1\n nodeid: 1\n ring0_addr: 192.0.2.1\n }
 node {\n name: alpha2\n nodeid: 2\n ring0_addr: 192.0.2.2\n }
}\nquorum {\n provider: corosync_votequorum\n two_node: 1\n}\n";

fn json(run: &RunOutput) -> Value {
    serde_json::from_str(&run.stdout).unwrap()
}

fn outcome(sandbox: &Sandbox) -> String {
    let report = json(&review(sandbox, "json"));
    report["outcome"].as_str().unwrap().to_owned()
}

fn strict_status(sandbox: &Sandbox) -> i32 {
    sandbox.run(&["--strict", "--baseline=old", "new"]).code
}

/// Checks that each format has this text, and that none reads as a pass.
#[track_caller]
fn assert_omitted(sandbox: &Sandbox, text: &str) {
    for format in FORMATS.iter().map(|(name, _)| *name).chain(["text"]) {
        let run = review(sandbox, format);
        let mut output = run.stdout.clone();
        if format == "concise" {
            output.push_str(&run.stderr);
        }
        let words = output.split_whitespace().collect::<Vec<_>>().join(" ");
        assert!(run.code == 0 && words.contains(text), "{format}: {run:?}");
        assert!(!words.contains("no services are affected"), "{run:?}");
    }
    assert_eq!(outcome(sandbox), "unknown");
}

/// Creates the folders `old` and `new` with the same healthy XML.
fn exports() -> Sandbox {
    let sandbox = Sandbox::new(&[]);
    for folder in ["old", "new"] {
        sandbox.write(&format!("{folder}/cib.xml"), healthy());
        sandbox.write(&format!("{folder}/corosync.conf"), TWO_NODES);
    }
    sandbox
}

fn scripts(old: &str, new: &str) -> Sandbox {
    Sandbox::new(&[
        ("old/setup.sh", old.as_bytes()),
        ("new/setup.sh", new.as_bytes()),
    ])
}

/// The drill does not cover this meta-attribute, although all core checks can be made.
fn unpredictable() -> String {
    format!("{CLUSTER}primitive old Dummy meta isolation-wrapper=docker op monitor interval=10s\n")
}

/// Returns a cluster with too many instances for a prediction.
fn large() -> String {
    format!("{CLUSTER}clone jobs job meta clone-max=1000000 clone-node-max=9\n")
}

#[test]
#[ignore = "slow: many combinations"]
fn shows_a_missing_prediction_in_each_format() {
    let old = unpredictable();
    let sandbox = change(&old, &old.replace("192.0.2.10", "192.0.2.11"));
    assert_omitted(&sandbox, "the effect of this change, because");
    assert_eq!(strict_status(&sandbox), 0);
}

#[test]
fn keeps_the_outcome_if_nothing_needs_a_prediction() {
    for old in [unpredictable(), large()] {
        let sandbox = change(&old, &old);
        let plain = json(&sandbox.run(&["--format=json", "new"]));
        let omissions = |run: &RunOutput| run.stdout.matches("the effect of this change").count();
        assert_eq!(omissions(&review(&sandbox, "json")), 0);
        let expected = outcome(&sandbox);

        let token = COROSYNC.replace("version: 2", "version: 2\n token: 5000");
        sandbox.write("new/corosync.conf", token);
        assert_eq!(omissions(&review(&sandbox, "json")), 0);
        assert_eq!(outcome(&sandbox), expected);

        sandbox.write("saved.json", plain.to_string());
        sandbox.write("new/cib.crm", old.replace("192.0.2.10", "192.0.2.11"));
        let run = sandbox.run(&["--format=json", "--baseline=saved.json", "new"]);
        assert_eq!(
            (omissions(&run), &json(&run)["outcome"]),
            (0, &expected.into())
        );
    }

    let old = unpredictable();
    assert_eq!(
        outcome(&change(&old, &format!("# a comment\n{old}"))),
        "passed"
    );
}

#[test]
fn strict_fails_beyond_the_budget() {
    let sandbox = change(&large(), &large().replace("192.0.2.10", "192.0.2.11"));
    // Rules that simulate have their own budget.
    sandbox.write("cib-lint.toml", "select = ['fencing', 'quorum']\n");
    assert_omitted(
        &sandbox,
        "the effect of this change, because the cluster is too large",
    );
    assert_eq!(strict_status(&sandbox), 2);

    sandbox.write("new/cib.crm", large());
    assert_eq!(strict_status(&sandbox), 0);
}

#[test]
#[ignore = "slow: many combinations"]
fn names_the_line_that_prevents_a_prediction() {
    let sandbox = scripts(SETUP, &format!("{SETUP}{STOP}"));
    assert_omitted(&sandbox, "if this line does not change the cluster");
    let headline = super::summary::headline(&sandbox);
    headline.assert_has("`data` is disabled");
    headline.assert_has("not predicted");
    let report = json(&review(&sandbox, "json"));
    let mut entries = report["not_checked"].as_array().unwrap().iter();
    assert_eq!(entries.find(|it| it["cause"] == "rule").unwrap()["line"], 4);
}

#[test]
fn names_the_setting_that_allows_a_prediction() {
    let old = without(&without(CLUSTER, "node "), "property");
    let sandbox = change(&old, &old.replace("192.0.2.10", "192.0.2.11"));
    let summary = review(&sandbox, "markdown").stdout;
    summary.assert_has("set `whole-cluster = true`");

    sandbox.write("cib-lint.toml", "whole-cluster = true\n");
    let summary = review(&sandbox, "markdown").stdout;
    summary.assert_has("restarts `vip`");
}

#[test]
fn allow_comment_restores_the_prediction() {
    let accepted = SETUP.replace("./storage.sh", ACCEPT);
    let at_end = SETUP.replace("./storage.sh\n", "");
    for (old, new) in [
        (accepted.clone(), format!("{accepted}{STOP}")),
        (SETUP.to_owned(), format!("{accepted}{STOP}")),
        (at_end.clone(), format!("{at_end}{STOP}{ACCEPT}\n")),
    ] {
        let run = review(&scripts(&old, &new), "concise");
        run.assert_stdout_has("takes down `web`");
        run.assert_stdout_lacks("allow-without-effect");
    }
}

#[test]
fn allow_comment_covers_only_its_own_line() {
    let second = SETUP.replace("./storage.sh", &format!("{ACCEPT}\n./more.sh"));
    let other_rule = SETUP.replace(
        "./storage.sh",
        &ACCEPT.replace("command-not-checked", "fence-race"),
    );
    let no_reason = SETUP.replace("./storage.sh", &ACCEPT.replace(" only formats a disk", ""));
    for old in [second, other_rule, no_reason] {
        let run = review(&scripts(&old, &format!("{old}{STOP}")), "concise");
        run.assert_stderr_has("not checked: the effect of this change");
    }

    // Above a command that is read, the comment still has no effect.
    let stale = SETUP.replace("./storage.sh", ACCEPT.lines().next().unwrap());
    let run = scripts(&stale, &stale).run(&["new"]);
    run.assert_stdout_has("allow-without-effect");
}

#[test]
fn shows_a_changed_copy() {
    let sandbox = exports();
    sandbox.write("new/cib-2027-01-04.xml", unfenced());
    assert_omitted(&sandbox, "which this change adds or edits");
    assert_eq!(strict_status(&sandbox), 0);

    let summary = review(&sandbox, "markdown").stdout;
    let (_, command) = summary.split_once("run `cib-lint ").unwrap();
    let arguments: Vec<_> = command.split_once('`').unwrap().0.split(' ').collect();
    sandbox
        .run(&arguments)
        .assert_stdout_has("error[fencing-disabled]");

    sandbox.write("old/cib-2027-01-04.xml", healthy());
    assert_eq!(outcome(&sandbox), "unknown");
}

#[test]
fn passes_a_copy_that_shows_nothing_new() {
    let sandbox = exports();
    sandbox.write("old/cib-2026-01-04.xml", unfenced());
    sandbox.write("new/cib-2026-01-04.xml", unfenced().replace('\n', "\r\n"));
    assert_eq!(outcome(&sandbox), "passed");

    // The change keeps a backup of the old file, and a copy of the new one.
    let new = healthy().replace("10s", "15s");
    sandbox.write("new/cib.xml.bak", healthy());
    sandbox.write("new/cib-2027-01-04.xml", format!("{new}\n"));
    sandbox.write("new/cib.xml", new);
    assert_eq!(outcome(&sandbox), "passed");
}

#[test]
fn equal_copy_does_not_hide_the_old_version() {
    let services = r#"<group id="app"><primitive id="data" class="systemd" type="data"/>
        <primitive id="web" class="systemd" type="nginx"/></group></resources>"#;
    let stop = r#"type="data"><meta_attributes id="m"><nvpair id="r" name="target-role" value="Stopped"/></meta_attributes></primitive>"#;
    let old = healthy().replace("</resources>", services);
    for keeps_copy in [true, false] {
        let sandbox = exports();
        sandbox.write("old/cib.xml", &old);
        sandbox.write("old/cib-initial.xml", &old);
        sandbox.write("new/cib.xml", old.replace(r#"type="data"/>"#, stop));
        if keeps_copy {
            sandbox.write("new/cib-initial.xml", &old);
        }
        let run = review(&sandbox, "concise");
        run.assert_stdout_has("takes down `web`");

        // Without a change, the copy stays one.
        sandbox.write("new/cib.xml", &old);
        assert_eq!(outcome(&sandbox), "passed");
    }
}

#[test]
#[ignore = "slow: many combinations"]
fn shows_a_failed_export() {
    for (name, text, status) in [
        ("db.crm", "", 2),
        ("db.cib", "\u{feff}\r\n", 2),
        ("db.crm", "ERROR: Cannot connect to the CIB\n", 0),
    ] {
        let sandbox = exports();
        sandbox.write(&format!("new/db/{name}"), text);
        assert_omitted(&sandbox, &format!("new/db/{name}"));
        assert_eq!(strict_status(&sandbox), status, "{text}");
        assert_eq!(sandbox.run(&["--strict", "new"]).code, status, "{text}");
        assert_eq!(sandbox.run(&[&format!("new/db/{name}")]).code, 2, "{text}");
    }
}

#[test]
fn passes_files_that_promise_no_configuration() {
    let sandbox = exports();
    sandbox.write("new/db/db.crm", "# The database comes later.\n\n");
    sandbox.write("new/db/db.cib", "<!-- later -->\n");
    sandbox.write("new/db/._db.crm", "");
    sandbox.write("new/db/notes.txt", "");
    assert_eq!(
        (&*outcome(&sandbox), strict_status(&sandbox)),
        ("passed", 0)
    );

    sandbox.write("new/db/old.crm", "");
    let run = sandbox.run(&["--strict", "--exclude=old.crm", "new"]);
    assert_eq!(run.code, 0, "{run:?}");
}

#[test]
fn named_backup_does_not_hide_the_old_version() {
    let old = format!("{CLUSTER}group app vip job\n");
    let new = old.replace("192.0.2.10", "192.0.2.10 meta target-role=Stopped");
    let sandbox = change(&old, &new);
    sandbox.write("new/cib.crm.bak", &old);
    let run = sandbox.run(&["--baseline=old", "new/cib.crm", "new/cib.crm.bak"]);
    run.assert_stdout_has("takes down `job`");

    // Under two new names, either can be the new version.
    sandbox.write("new/a.crm", &new);
    sandbox.write("new/b.crm", &old);
    let review = || {
        sandbox
            .run(&[
                "--format=markdown",
                "--baseline=old",
                "new/a.crm",
                "new/b.crm",
            ])
            .stdout
    };
    review().assert_has("cannot be paired");
    review().assert_lacks("is a new cluster");

    // Other clusters are simply new.
    sandbox.write("new/a.crm", old.replace("demo", "lab"));
    sandbox.write("new/b.crm", old.replace("demo", "test"));
    review().assert_lacks("cannot be paired");
}

#[test]
fn predicts_for_each_file_with_the_same_old_version() {
    let old = format!("{CLUSTER}group app vip job\n");
    let sandbox = change(&old, &old);
    sandbox.write(
        "next/cib.crm",
        old.replace("192.0.2.10", "192.0.2.10 meta target-role=Stopped"),
    );
    let run = sandbox.run(&["--baseline=old", "new/cib.crm", "next/cib.crm"]);
    run.assert_stdout_has("takes down `job`");
}
