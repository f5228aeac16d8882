//! With a baseline, the text and concise reports end with the headline, and leave out the clusters that are as before.

use cib_tests::text::Assertions as _;

use super::verdicts::{CLUSTER, COROSYNC, disabled, review};
use crate::support::sandbox::Sandbox;

/// Creates three clusters, of which `web` gets this new text.
fn fleet(web: &str) -> Sandbox {
    let sandbox = Sandbox::new(&[]);
    for (number, name) in (3..).zip(["db", "mail", "web"]) {
        let new = if name == "web" { web } else { CLUSTER };
        for (side, text) in [("old", CLUSTER), ("new", new)] {
            let text = text
                .replace("demo", name)
                .replace("192.0.2.", &format!("192.0.{number}."));
            sandbox.write(&format!("{side}/{name}/cib.crm"), text);
            sandbox.write(
                &format!("{side}/{name}/corosync.conf"),
                COROSYNC.replace("demo", name),
            );
        }
    }
    sandbox
}

#[test]
fn text_and_concise_end_with_the_headline() {
    let sandbox = fleet(&CLUSTER.replace("2.10", "2.11"));
    let headline = Some("Passed: `web`: restarts `vip`");
    let text = review(&sandbox, "text").stdout;
    assert_eq!(text.lines().last(), headline, "{text}");
    text.assert_starts("1 of 3 clusters");
    text.assert_lacks("mail");

    for ran in [
        review(&sandbox, "concise"),
        sandbox.run(&["--baseline", "old", "new"]),
    ] {
        assert_eq!(
            (&*ran.stdout, ran.stderr.lines().last()),
            ("", headline),
            "{ran:?}"
        );
    }

    // Without a baseline, every cluster is listed.
    let text = sandbox.run(&["--format", "text", "new"]).stdout;
    text.assert_starts("3 clusters");
    text.assert_has("mail");
}

#[test]
fn caution_is_still_a_warning_for_programs() {
    let sandbox = fleet(&CLUSTER.replace("ip=192.0.2.1 ", "ip=192.0.2.9 "));
    let text = review(&sandbox, "text");
    assert_eq!(text.code, 0, "{text:?}");
    text.assert_stdout_has("caution: ");
    text.assert_stdout_lacks("warning: ");
    let concise = review(&sandbox, "concise");
    assert!(
        concise
            .stdout
            .starts_with("new/web/cib.crm:1:1: warning[regression] "),
        "{concise:?}"
    );
    assert!(
        concise
            .stderr
            .lines()
            .last()
            .unwrap()
            .starts_with("Passed with a caution: `web`: "),
        "{concise:?}"
    );
    review(&sandbox, "json").assert_stdout_lacks("caution");
}

#[test]
fn unchanged_cluster_that_decides_the_result_is_named() {
    let sandbox = fleet(CLUSTER);
    let check = "[[check]]\nid = \"no-password\"\nmessage = \"use a script\"\nagent = \"fence_ipmilan\"\nparams.password = { absent = true }\n";
    for (optional, code, line) in [
        (
            "",
            2,
            "Incomplete: `mail`: `--strict` requires an answer for `own/no-password`, because it selects no resource; if the check is optional, add `where.count = { min = 1 }` to it",
        ),
        (
            "where.count = { min = 1 }\n",
            0,
            "Passed: no services are affected",
        ),
    ] {
        sandbox.write(
            "new/mail/cib-lint.toml",
            format!("strict = true\n{check}{optional}"),
        );
        let ran = review(&sandbox, "text");
        assert_eq!(
            (ran.code, ran.stdout.lines().last()),
            (code, Some(line)),
            "{ran:?}"
        );
    }
}

/// Returns the last line for a change of these clusters, each with its old and its new text.
fn last_line(clusters: &[(&str, &str)], settings: [&str; 2]) -> String {
    let sandbox = Sandbox::new(&[]);
    for (number, (old, new)) in (3..).zip(clusters) {
        let name = format!("c{number}");
        for (side, text) in [("old", old), ("new", new)] {
            let text = text
                .replace("demo", &name)
                .replace("192.0.2.", &format!("192.0.{number}."));
            sandbox.write(&format!("{side}/{name}/cib.crm"), text);
            sandbox.write(
                &format!("{side}/{name}/corosync.conf"),
                COROSYNC.replace("demo", &name),
            );
        }
    }
    sandbox.write("old/cib-lint.toml", settings[0]);
    sandbox.write("new/cib-lint.toml", settings[1]);
    review(&sandbox, "text")
        .stdout
        .lines()
        .last()
        .unwrap()
        .to_owned()
}

#[test]
fn restarts_hide_no_stop_and_no_weaker_settings() {
    let restarted = CLUSTER.replace("2.10", "2.11");
    let stopped = CLUSTER.replace("systemd:job", "systemd:job meta target-role=Stopped");
    let mut clusters = vec![(CLUSTER, &*restarted); 13];
    clusters.push((CLUSTER, &stopped));
    let line = last_line(&clusters, ["strict = true", ""]);
    let start = "Passed with a caution: `new/cib-lint.toml`: drops `strict`; `c16`: stops `job`; ";
    line.assert_starts(start);
    line.assert_ends("restarts `vip`; and 3 more");
}

#[test]
fn outage_hides_no_lost_fencing() {
    let down = format!("{CLUSTER}location nowhere vip rule -inf: defined #uname\n");
    for (new, loses_fencing) in [(disabled(&down), true), (down, false)] {
        let line = last_line(&[(CLUSTER, &new)], [""; 2]);
        line.assert_has("takes down `vip`");
        assert_eq!(line.contains("disables fencing"), loses_fencing, "{line}");
    }
}

#[test]
fn outage_hides_no_demotion() {
    let old = format!(
        "{CLUSTER}primitive data ocf:pacemaker:Stateful\nclone copies data meta promotable=true promoted-max=1\n\
         location first copies role=Promoted 500: a\ncolocation with-data inf: vip copies:Promoted\n"
    );
    let line = last_line(&[(&old, &old.replace("max=1", "max=0"))], [""; 2]);
    line.assert_has("takes down `vip`");
    line.assert_has("`data`");
}

#[test]
fn known_failure_is_no_pass() {
    let unfenced = disabled(CLUSTER);
    let line = last_line(&[(CLUSTER, CLUSTER), (&unfenced, &unfenced)], [""; 2]);
    assert_eq!(
        line,
        "Did not fail: no services are affected; as before, the fencing check fails in `c4`"
    );
    assert_eq!(
        last_line(&[(CLUSTER, CLUSTER)], [""; 2]),
        "Passed: no services are affected"
    );
}
