//! The summary of a change, as the command and the library write it.

use cib_lint::{Config, Gate, Linter, ReviewedChange, SourceFile, render};

use super::outages::{shop, stop};
use super::verdicts::{CLUSTER, COROSYNC, change, review, without};
use crate::support::sandbox::Sandbox;

#[test]
fn summary_has_only_the_touched_clusters() {
    let sandbox = Sandbox::new(&[]);
    for (name, new) in [
        ("db", without(CLUSTER, "fence-b")),
        ("mail", CLUSTER.to_owned()),
        (
            "web",
            CLUSTER
                .replace("2.10", "2.11")
                .replace("systemd:job", "systemd:job op monitor interval=60s"),
        ),
    ] {
        for (side, text) in [("old", CLUSTER), ("new", &new)] {
            sandbox.write(
                &format!("{side}/{name}/cib.crm"),
                text.replace("demo", name),
            );
            sandbox.write(
                &format!("{side}/{name}/corosync.conf"),
                COROSYNC.replace("demo", name),
            );
        }
    }

    let ran = review(&sandbox, "markdown");
    let mut rest = ran.stdout.as_str();
    for part in [
        "### cib-lint failed: `b` cannot be fenced in `db`; restarts `vip` in `web`\n",
        "#### db (new/db/cib.crm)",
        "**New:** error, line 2: `b` has no fence device",
        "(the node loses `fence-b`)",
        "| fencing | passed | **FAILED** |\n",
        "stop `fence-b`: ",
        "#### web (new/web/cib.crm)",
        "**Solved:** 1 finding",
        "restart `vip`: ",
        "<details>",
    ] {
        rest = rest
            .split_once(part)
            .unwrap_or_else(|| panic!("{part}: {ran:?}"))
            .1;
    }
    assert!(ran.code == 1 && !ran.stdout.contains("mail"), "{ran:?}");
}

#[test]
fn headline_has_a_verb_and_a_name() {
    let old = shop();
    for (new, expected) in [
        (
            old.replace("fence-a", "power-a"),
            "passed: no services are affected",
        ),
        (
            old.replace("2.10", "2.11"),
            "passed: restarts `vip` in `demo`",
        ),
        (stop(&old, &["cache"]), "passed: stops `cache` in `demo`"),
        (
            CLUSTER.to_owned(),
            "passed: deletes `cache` and `shop` (2 resources) in `demo`",
        ),
        (
            shop() + "location away vip -inf: c\n",
            "passed: may move `vip` and `job` in `demo`",
        ),
        (
            without(&old, "colocation"),
            "passed with a warning: lets `cache` run apart from `db` in `demo`",
        ),
        (
            stop(&old, &["shop"]),
            "failed: takes down `cache` in `demo`",
        ),
        (
            shop() + "property stonith-enabled=false\n",
            "failed: disables fencing in `demo`",
        ),
        (
            shop() + "property no-quorum-policy=ignore\n",
            "failed: breaks quorum in `demo`",
        ),
    ] {
        assert_eq!(headline(&change(&old, &new)), expected);
    }
}

fn headline(sandbox: &Sandbox) -> String {
    let summary = review(sandbox, "markdown").stdout;
    summary.lines().next().unwrap().replace("### cib-lint ", "")
}

#[test]
fn change_to_corosync_is_not_predicted() {
    let unnamed = CLUSTER.replace("cluster-name=demo", "");
    let sandbox = change(&unnamed, &unnamed);
    sandbox.write(
        "new/corosync.conf",
        COROSYNC.replace("totem {", "totem {\n token: 5000"),
    );
    assert_eq!(
        headline(&sandbox),
        "passed: effects not predicted for `demo`"
    );
}

#[test]
fn lent_corosync_conf_is_no_change() {
    let sandbox = change(CLUSTER, &CLUSTER.replace("2.10", "2.11"));
    let ran = sandbox.run(&["--format=markdown", "--baseline=old/cib.crm", "new"]);
    assert!(
        ran.stdout.contains("! primitive vip") && !ran.stdout.contains(" file "),
        "{ran:?}"
    );
}

#[test]
fn summary_fits_in_a_comment() {
    let sandbox = Sandbox::new(&[]);
    let name = "x".repeat(50);
    let mistakes: Vec<_> = (0..40)
        .map(|number| format!("location {name}{number} vip 1: {name}{number}\n"))
        .collect();
    for number in 0..10 {
        sandbox.write(&format!("old/{number}/cib.crm"), CLUSTER);
        sandbox.write(
            &format!("new/{number}/cib.crm"),
            CLUSTER.to_owned() + &mistakes.concat(),
        );
    }
    for ran in [
        review(&sandbox, "markdown"),
        sandbox.run(&["--format=markdown", "new"]),
    ] {
        assert!(ran.stdout.len() < 65_536, "{}", ran.stdout.len());
        assert!(ran.stdout.contains("formats have all findings"), "{ran:?}");
    }
}

#[test]
fn summary_says_what_is_not_predicted() {
    let remotes = (0..200).map(|number| {
        format!("primitive r{number} ocf:pacemaker:remote op monitor interval=60s\n")
    });
    let large = CLUSTER.to_owned() + &remotes.collect::<Vec<_>>().concat();
    let typed = super::hand_written::typed();
    for (old, reason) in [
        (&large, "the cluster is too large"),
        (&typed, "the input may lack"),
    ] {
        let ran = review(&change(old, &old.replace("2.10", "2.11")), "markdown");
        assert!(
            ran.stdout
                .contains(&format!("not predicted, because {reason}")),
            "{ran:?}"
        );
    }

    let sandbox = change(CLUSTER, &without(CLUSTER, "fence-b"));
    sandbox.write("old.json", sandbox.run(&["--format=json", "old"]).stdout);
    let ran = sandbox.run(&["--format=markdown", "--baseline=old.json", "new"]);
    assert!(
        ran.stdout.contains("| fencing | passed | **FAILED** |"),
        "{ran:?}"
    );
    assert!(
        ran.stdout
            .contains("not predicted, because the baseline is a saved report"),
        "{ran:?}"
    );
}

#[test]
fn library_gives_the_review_of_the_command() {
    let with_fourth_node = format!("node 4: d\n{CLUSTER}");
    for (old, new) in [
        (CLUSTER, &*without(CLUSTER, "fence-b")),
        (
            CLUSTER,
            &CLUSTER.replace("primitive job", "primitive nightly"),
        ),
        (&shop(), &stop(&shop(), &["db"])),
        // The finding about the node that corosync lacks needs both files.
        (&with_fourth_node, &with_fourth_node),
    ] {
        let sandbox = change(old, new);
        let read = |names: &[&str]| -> Vec<_> {
            names
                .iter()
                .map(|name| SourceFile::new(*name, sandbox.read(name)))
                .collect()
        };
        let new = ["new/cib.crm", "new/corosync.conf"];
        for (baseline, old) in [
            ("old", &["old/cib.crm", "old/corosync.conf"][..]),
            ("old/cib.crm", &["old/cib.crm"]),
        ] {
            let ran = sandbox.run(&["--format=markdown", "--baseline", baseline, new[0], new[1]]);
            let change =
                ReviewedChange::new(&read(old), &read(&new), &Linter::new(Config::standard()))
                    .unwrap();
            let mut summary = Vec::new();
            render::markdown_change(&change, Gate::default(), &mut summary).unwrap();
            assert_eq!(String::from_utf8(summary).unwrap(), ran.stdout);
            assert_eq!(
                i32::from(change.review.outcome(Gate::default()).exit_status()),
                ran.code
            );
            assert_eq!(
                change.review.verdicts(1).len(),
                sandbox.read(new[0]).matches("node ").count()
            );
        }
    }
}

#[test]
fn guessed_placement_gives_no_all_clear() {
    let sticky = |score| CLUSTER.replace("2.10", &format!("2.10 meta resource-stickiness={score}"));
    assert_eq!(
        headline(&change(&sticky(100), &sticky(10))),
        "passed: may move `vip` in `demo`"
    );
    assert_eq!(
        headline(&change(&sticky(10), &sticky(100))),
        "passed: no services are affected"
    );
}

#[test]
fn failed_headline_also_names_what_stops() {
    let text = headline(&change(
        CLUSTER,
        &format!("{CLUSTER}property stop-all-resources=true\n"),
    ));
    assert!(
        text.starts_with("failed: ") && text.contains("stops `vip`"),
        "{text}"
    );
}
