//! The text says each fact once, and no shorter sentence is used where it would be false.

use cib_tests::text::Assertions as _;

use super::{OLD, edited, fields, report, run};

const BAN: &str = "location cli-ban-db-on-pg1 db -inf: pg1\n";

/// Returns a cluster whose only service is the group `db`, with three members.
fn grouped() -> String {
    edited("group db fs postgres", "group db fs vip postgres")
        .replace("colocation vip-with-db inf: vip db\n", "")
        .replace("order db-then-vip Mandatory: db vip\n", "")
}

/// Returns the text report, with single spaces in place of line breaks and padding.
fn text(old: &str, new: &str) -> String {
    let stdout = run(old, new, &[]).stdout;
    stdout.split_whitespace().collect::<Vec<_>>().join(" ")
}

#[track_caller]
fn assert_has(text: &str, parts: &[&str]) {
    for part in parts {
        text.assert_has(part);
    }
}

#[test]
fn banned_group_has_one_line_for_each_fact() {
    let (old, new) = (grouped(), grouped() + BAN);
    let text = text(&old, &new);
    assert_has(
        &text,
        &[
            "move fs, vip, postgres from pg1 to pg2",
            "if pg2 fails, db stays down instead of failing over to pg1",
            "if fs, vip or postgres cannot restart, it and the members after it in group db stay down instead of failing over Undo these later",
            "[location-left-by-move, service-without-failover]",
            "3 moves. 2 failure scenarios get worse. 1 new warning about",
        ],
    );
    assert_eq!(text.matches("cannot fail over").count(), 1, "{text}");
    text.assert_lacks("# moves");
}

#[test]
fn json_keeps_each_consequence() {
    let (old, new) = (grouped(), grouped() + BAN);
    let worse = fields(&report(&old, &new)["worse"], &["message"]);
    assert_eq!(
        worse,
        [
            "if pg2 fails, db stays down instead of failing over to pg1",
            "if fs cannot restart, db stays down instead of failing over",
            "if postgres cannot restart, it stays down instead of failing over",
            "if vip cannot restart, vip and postgres stay down instead of failing over",
            "`db` cannot fail over: it can run only on `pg2`",
        ]
    );
}

#[test]
fn line_for_group_names_other_dependents() {
    let old = grouped() + "primitive web systemd:web\ncolocation web-with-db inf: web db\n";
    assert_has(
        &text(&old, &(old.clone() + BAN)),
        &["it, the members after it in group db and web stay down"],
    );
}

#[test]
fn finding_that_fails_the_diff_keeps_its_line() {
    let old = grouped() + "primitive web systemd:web\ncolocation db-with-web inf: db web\n";
    let text = text(
        &old,
        &(old.clone() + "location cli-ban-web-on-pg1 web -inf: pg1\n"),
    );
    assert_has(
        &text,
        &["[service-without-failover]", "[location-left-by-move]"],
    );
}

#[test]
fn failure_without_restart_is_not_called_a_lost_failover() {
    let monitor = "systemd:postgresql op monitor interval=60s";
    let new = grouped().replace(monitor, &format!("{monitor} on-fail=stop"));
    let text = text(&grouped(), &new);
    assert_has(&text, &["if postgres fails, it stays down"]);
    text.assert_lacks("restart");
    text.assert_lacks("failing over");
}

#[test]
fn members_with_different_triggers_keep_their_lines() {
    let old = grouped().replace("ip=10.0.0.9", "ip=10.0.0.9 meta migration-threshold=1");
    let text = text(&old, &(old.clone() + BAN));
    assert_has(
        &text,
        &[
            "if vip fails, vip and postgres stay down",
            "if fs cannot restart, db stays",
        ],
    );
}

#[test]
fn clone_is_not_said_to_fail_over() {
    let old = format!("{OLD}primitive ping systemd:ping\nclone pings ping\n");
    let text = text(&old, &format!("{old}location off pings -inf: pg1\n"));
    assert_has(
        &text,
        &["if pg2 fails, ping stays down instead of running on pg1"],
    );
}

#[test]
fn actions_with_different_reasons_keep_their_rows() {
    assert_has(
        &text(&grouped(), "crm resource stop vip\n"),
        &["stop postgres on pg1 needs vip (group db) stop vip on pg1"],
    );
}

#[test]
fn several_changes_show_their_effects() {
    let new = edited("noatime", "ro").replace("10.0.0.9", "10.0.0.8");
    assert_has(&text(OLD, &new), &["# restarts fs", "# restarts vip"]);
}

#[test]
fn resource_in_maintenance_may_already_run() {
    let with = |meta: &str| edited("ip=10.0.0.9", &format!("ip=10.0.0.9 meta {meta}"));
    for meta in ["maintenance=true", "is-managed=false"] {
        assert_has(
            &text(&with(meta), OLD),
            &["start vip", "unless already running"],
        );
    }
    let text = text(&with("target-role=Stopped"), OLD);
    text.assert_has("start vip");
    text.assert_lacks("already");
}

#[test]
fn other_machine_names_the_plug_only_if_needed() {
    let with = |params: &str| {
        edited(
            "fence_ipmilan params ip=10.0.0.1",
            &format!("fence_apc params {params}"),
        )
    };
    for (old, new, note) in [
        ("ip=a", "ip=b", "through `b` (was `a`)"),
        (
            "ip=a plug=1",
            "ip=b plug=1",
            "as plug `1` through `b` (was `a`)",
        ),
        (
            "ip=a plug=1",
            "ip=a plug=2",
            "as plug `2` through `a` (was plug `1`)",
        ),
        (
            "ip=a plug=1",
            "ip=b plug=2",
            "as plug `2` through `b` (was plug `1` through `a`)",
        ),
    ] {
        assert_has(
            &text(&with(old), &with(new)),
            &[&format!("`pg1` is now fenced {note}")],
        );
    }
}
