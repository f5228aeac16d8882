//! The summary of a change, as the command and the library write it.

use cib_lint::{Config, Gate, Linter, ReviewedChange, SourceFile, render};
use cib_tests::text::Assertions as _;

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
        "### cib-lint failed: `db`: `b` cannot be fenced; `web`: restarts `vip`\n",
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
            "passed: `demo`: restarts `vip`",
        ),
        (stop(&old, &["cache"]), "passed: `demo`: stops `cache`"),
        (
            CLUSTER.to_owned(),
            "passed: `demo`: deletes `cache` and `shop` (2 resources)",
        ),
        (
            shop() + "location away vip -inf: c\n",
            "passed: `demo`: may move `vip` and `job`",
        ),
        (
            without(&old, "colocation"),
            "passed with a caution: `demo`: lets `cache` run apart from `db`",
        ),
        (stop(&old, &["shop"]), "failed: `demo`: takes down `cache`"),
        (
            shop() + "property stonith-enabled=false\n",
            "failed: `demo`: disables fencing",
        ),
        (
            shop() + "property no-quorum-policy=ignore\n",
            "failed: `demo`: breaks quorum (quorum loss is ignored in this 3-node cluster)",
        ),
    ] {
        assert_eq!(headline(&change(&old, &new)), expected);
    }
}

pub(super) fn headline(sandbox: &Sandbox) -> String {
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
    assert_eq!(headline(&sandbox), "passed: `demo`: effects not predicted");
}

#[test]
fn lent_corosync_conf_is_no_change() {
    let sandbox = change(CLUSTER, &CLUSTER.replace("2.10", "2.11"));
    let ran = sandbox.run(&["--format=markdown", "--baseline=old/cib.crm", "new"]);
    ran.assert_stdout_has("! primitive vip");
    ran.assert_stdout_lacks(" file ");
}

#[test]
#[ignore = "slow: large input"]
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
        ran.assert_stdout_has("formats have all findings");
    }
}

#[test]
#[ignore = "slow: large input"]
fn summary_says_what_is_not_predicted() {
    let with_remotes = |count: usize| {
        let remotes = (0..count).map(|number| {
            format!("primitive r{number} ocf:pacemaker:remote op monitor interval=60s\n")
        });
        CLUSTER.to_owned() + &remotes.collect::<Vec<_>>().concat()
    };
    for (old, text) in [
        // This exceeds the budget of a report, but not that of a change.
        (with_remotes(200), "restarts `vip`"),
        (
            with_remotes(400),
            "the effect of this change, because the cluster is too large",
        ),
        (
            super::hand_written::typed(),
            "the effect of this change, because the input may lack",
        ),
    ] {
        let ran = review(&change(&old, &old.replace("2.10", "2.11")), "markdown");
        ran.assert_stdout_has(text);
    }

    let sandbox = change(CLUSTER, &without(CLUSTER, "fence-b"));
    sandbox.write("old.json", sandbox.run(&["--format=json", "old"]).stdout);
    let ran = sandbox.run(&["--format=markdown", "--baseline=old.json", "new"]);
    ran.assert_stdout_has("| fencing | passed | **FAILED** |");
    ran.assert_stdout_has(
        "**Not checked:** the effect of a change, because the baseline is a saved report",
    );
}

#[test]
#[ignore = "slow: many combinations"]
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
        "passed: `demo`: may move `vip`"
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
    text.assert_starts("failed: ");
    text.assert_has("stops `vip`");
}

#[test]
fn headline_states_the_consequence_of_a_finding() {
    let pinned = shop() + "location not-c shop -inf: c\nlocation not-b shop -inf: b\n";
    let free = without(&pinned, "not-b");
    for (old, new, expected) in [
        (
            &free,
            pinned.replace("not-b", "cli-ban-shop-on-b"),
            "`shop` cannot fail over",
        ),
        // This ban costs no failover.
        (
            &shop(),
            shop() + "location cli-ban-vip-on-b vip -inf: b\n",
            "constraint `cli-ban-vip-on-b` is left over",
        ),
        (
            &shop(),
            shop().replace("1: a", "1: a attributes standby=on"),
            "failed: `demo`: `a` is in standby",
        ),
        (
            &shop(),
            shop() + "primitive web systemd:web\n",
            "failed: `demo`: `web` ",
        ),
    ] {
        let text = headline(&change(old, &new));
        text.assert_has(expected);
        text.assert_lacks("a new cluster");
    }
}

#[test]
fn headline_names_added_and_removed_nodes() {
    let without_c = without(&without(CLUSTER, "fence-c"), "node 3");
    let two_nodes = COROSYNC.replace(
        " node {\n name: c\n nodeid: 3\n ring0_addr: 198.51.100.3\n }\n",
        "",
    );
    let sandbox = change(&without_c, CLUSTER);
    sandbox.write("old/corosync.conf", two_nodes);
    let text = headline(&sandbox);
    text.assert_starts("passed with a caution: `demo`: adds node `c`");
    text.assert_lacks("fenced");

    let sandbox = change(&format!("node 4: d\n{CLUSTER}"), CLUSTER);
    headline(&sandbox).assert_has("removes node `d`");

    // The nodes were in `corosync.conf` all along.
    let sandbox = change(&without(CLUSTER, "node "), CLUSTER);
    sandbox.write("cib-lint.toml", "whole-cluster = true\n");
    headline(&sandbox).assert_lacks("adds node");
}

#[test]
fn headline_tells_a_switchover_from_a_demotion() {
    let old = format!(
        "{CLUSTER}primitive data ocf:pacemaker:Stateful\nclone copies data meta promotable=true\n\
         location first copies role=Promoted 500: a\n"
    );
    let text = headline(&change(&old, &old.replace("500: a", "500: b")));
    text.assert_has("may move the promoted role of `data`");
    let demoted = old.replace("promotable=true", "promotable=true target-role=Unpromoted");
    headline(&change(&old, &demoted)).assert_has("demotes `data`");
}

#[test]
fn new_script_is_no_new_cluster() {
    let sandbox = change(CLUSTER, CLUSTER);
    sandbox.write(
        "new/changes/stop.sh",
        "#!/bin/sh\npcs resource disable vip\n",
    );
    let text = headline(&sandbox);
    text.assert_ends("its effects are not predicted");

    let copy = CLUSTER
        .replace("demo", "web")
        .replace("systemd:job", "systemd:job op monitor interval=60s");
    sandbox.write("new/web/cib.crm", &copy);
    let text = headline(&sandbox);
    text.assert_has("are both fenced through BMC `192.0.2.1`");

    sandbox.write("new/web/cib.crm", copy.replace("192.0.2.", "203.0.113."));
    headline(&sandbox).assert_has("`web`: is a new cluster");
}

/// Writes the `[[allow]]` entries that the summary prints, and returns the exit status with them.
pub(super) fn accept_as_printed(sandbox: &Sandbox) -> i32 {
    let ran = review(sandbox, "markdown");
    assert_eq!(ran.code, 1, "{ran:?}");
    let mut settings = String::new();
    for code in ran.stdout.split('`') {
        if code.starts_with("rule = ") {
            settings.extend(["[[allow]]\nreason = 'planned'\n", code, "\n"]);
        } else if code.starts_with("subject = ") || code.starts_with("expires = ") {
            settings.extend([code, "\n"]);
        }
    }
    // That is a week after the time of the review.
    assert!(settings.contains("expires = 2027-01-12\n"), "{ran:?}");
    sandbox.write("cib-lint.toml", settings);
    review(sandbox, "markdown").code
}

#[test]
#[ignore = "slow: many combinations"]
fn printed_entry_accepts_a_planned_state() {
    for new in [
        CLUSTER.replace("1: a", "1: a attributes standby=on"),
        CLUSTER.replace("1: a", "1: a attributes maintenance=on"),
        CLUSTER.replace("cluster-name", "maintenance-mode=true cluster-name"),
        CLUSTER.replace("cluster-name", "stop-all-resources=true cluster-name"),
        CLUSTER.replace("2.10", "2.10 meta is-managed=false"),
        format!("{CLUSTER}rsc_defaults maintenance=true\n"),
        format!("{CLUSTER}location cli-prefer-vip vip role=Started inf: b\n"),
    ] {
        let sandbox = change(CLUSTER, &new);
        assert!(
            review(&sandbox, "text").stdout.contains("[[allow]]"),
            "{new}"
        );
        // An audit looks for forgotten states.
        sandbox.run(&["new"]).assert_stdout_lacks("to accept this");
        assert_eq!(accept_as_printed(&sandbox), 0, "{new}");
    }
}

#[test]
fn constraint_of_drbd_is_no_planned_state() {
    let new =
        format!("{CLUSTER}location drbd-fence-by-handler-r0-vip vip rule -inf: #uname ne a\n");
    let summary = review(&change(CLUSTER, &new), "markdown").stdout;
    summary.assert_has("location-left-by-move");
    summary.assert_lacks("[[allow]]");
}
