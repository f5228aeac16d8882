//! The summary of a change, as the command and the library write it.

use cib_lint::{Config, Gate, Linter, ReviewedChange, SourceFile, render};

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
        "### cib-lint: failed. `db` gets worse; `web` stops, restarts or moves 1 resource\n",
        "#### db (new/db/cib.crm)",
        "| fencing | passed | **FAILED** | no fence device can fence the node `b`",
        "**New:** error, line 2: no fence device can fence the node `b`",
        "(the node loses `fence-b`)",
        "stop fence-b on ",
        "#### web (new/web/cib.crm)",
        "The four checks pass, as before.",
        "**Solved:** 1 finding",
        "restart vip on ",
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
fn restart_is_only_information() {
    let ran = review(
        &change(CLUSTER, &CLUSTER.replace("2.10", "2.11")),
        "markdown",
    );
    assert!(
        ran.code == 0 && ran.stdout.starts_with("### cib-lint: passed."),
        "{ran:?}"
    );
    assert!(
        ran.stdout.contains("**When you apply this:** restart vip"),
        "{ran:?}"
    );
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
