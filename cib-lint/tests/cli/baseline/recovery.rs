//! The failures that recovery settings decide: a resource that fails once, and a failed promotion, demotion or migration.

use super::summary::headline;
use super::verdicts::{CLUSTER, change, diff};

/// `app` can run only on `a`.
const PINNED: &str = "primitive app systemd:app op monitor interval=10s\nlocation only-a app rule -inf: #uname ne a\n";
const PROMOTABLE: &str = "primitive db ocf:pacemaker:Stateful op monitor interval=10s role=Promoted op monitor interval=20s role=Unpromoted
clone copies db meta promotable=true\n";
const MIGRATES: &str = "primitive vm ocf:pacemaker:Dummy op monitor interval=10s meta allow-migrate=true\nlocation vm-on-a vm 100: a\n";
const GUEST: &str = "primitive vm VirtualDomain params config=/etc/vm.xml op monitor interval=30s meta remote-node=guest
primitive app systemd:app op monitor interval=10s\nlocation in-guest app rule -inf: #uname ne guest\n";

/// Checks that a change of the services fails with this line.
#[track_caller]
fn assert_worse(old: &str, new: &str, line: &str) {
    let [old, new] = [old, new].map(|services| format!("{CLUSTER}{services}"));
    let ran = diff(&change(&old, &new));
    let (_, worse) = ran
        .stdout
        .split_once("Worse than before:")
        .unwrap_or_default();
    let worse = worse.split("Better than before").next().unwrap();
    assert!(ran.code == 1 && worse.contains(line), "{ran:?}");
}

#[test]
fn threshold_of_one_leaves_a_pinned_service_down() {
    let line = "if app fails once, it stays down instead of running on a";
    let template = PINNED.replace("systemd:app", "@unit") + "rsc_template unit systemd:app\n";
    let grouped = format!("{PINNED}group all app\n");
    assert_worse(
        PINNED,
        &PINNED.replace("10s", "10s meta migration-threshold=1"),
        line,
    );
    assert_worse(
        PINNED,
        &format!("{PINNED}rsc_defaults migration-threshold=1\n"),
        line,
    );
    assert_worse(
        &template,
        &template.replace("systemd:app", "systemd:app meta migration-threshold=1"),
        line,
    );
    assert_worse(
        &grouped,
        &grouped.replace("all app", "all app meta migration-threshold=1"),
        line,
    );
    assert_worse(PINNED, &PINNED.replace("10s", "10s on-fail=stop"), line);

    let expires = PINNED.replace("10s", "10s meta migration-threshold=1 failure-timeout=60s");
    assert_worse(PINNED, &expires, "it stays down until the failure expires");
}

#[test]
fn review_warns_of_a_single_failure() {
    let old = format!("{CLUSTER}{PINNED}");
    let new = format!("{old}rsc_defaults migration-threshold=1\n");
    assert_eq!(
        headline(&change(&old, &new)),
        "passed with a caution: `demo`: `app` stays down if it fails once"
    );

    let repair = diff(&change(
        &new,
        &old.replace(
            "2.10 op monitor interval=10s",
            "2.10 op monitor interval=10s meta migration-threshold=1",
        ),
    ));
    repair.assert_stdout_lacks("if app keeps failing");
}

#[test]
fn threshold_that_leaves_a_recovery_passes() {
    let old = format!("{CLUSTER}{PINNED}");
    for new in [
        // `vip` has other nodes.
        old.replace(
            "2.10 op monitor interval=10s",
            "2.10 op monitor interval=10s meta migration-threshold=1",
        ),
        format!("{old}rsc_defaults migration-threshold=3 failure-timeout=600s\n"),
    ] {
        let ran = diff(&change(&old, &new));
        assert_eq!(ran.code, 0, "{ran:?}");
        ran.assert_stdout_lacks("fails once, it stays");
    }
}

#[test]
fn failed_promotion_and_demotion_are_compared() {
    for (operation, line) in [
        (
            "promote on-fail=block",
            "if a promotion of db fails, it is no longer recovered",
        ),
        (
            "promote on-fail=stop",
            "if a promotion of db fails, it stays down",
        ),
        ("promote on-fail=fence", "is fenced"),
        (
            "demote on-fail=block",
            "if a demotion of db fails, it is no longer recovered",
        ),
    ] {
        assert_worse(
            PROMOTABLE,
            &PROMOTABLE.replace(
                "Unpromoted",
                &format!("Unpromoted op {operation} interval=0"),
            ),
            line,
        );
    }

    let demotes = PROMOTABLE.replace(
        "Unpromoted",
        "Unpromoted op promote on-fail=demote interval=0",
    );
    let ran = diff(&change(
        &format!("{CLUSTER}{PROMOTABLE}"),
        &format!("{CLUSTER}{demotes}"),
    ));
    assert_eq!(ran.code, 0, "{ran:?}");
}

#[test]
fn failed_migration_is_compared() {
    let fences =
        |action| MIGRATES.replace("10s", &format!("10s op {action} interval=0 on-fail=fence"));
    assert_worse(
        MIGRATES,
        &fences("migrate_to"),
        "if a migration of vm fails, a is fenced",
    );
    assert_worse(
        MIGRATES,
        &fences("migrate_from"),
        "fails on the target node, a is fenced",
    );

    let stays = |services: &str| services.replace("allow-migrate=true", "allow-migrate=false");
    assert_worse(
        &stays(&fences("migrate_to")),
        &fences("migrate_to"),
        "a is fenced",
    );
    let [old, new] =
        [MIGRATES, &fences("migrate_to")].map(|services| format!("{CLUSTER}{}", stays(services)));
    let ran = diff(&change(&old, &new));
    ran.assert_stdout_lacks("if a migration");
}

#[test]
fn fenced_guest_counts_like_a_fenced_node() {
    assert_worse(
        GUEST,
        &GUEST.replace("10s", "10s on-fail=fence"),
        "if app fails, guest is fenced",
    );
}

#[test]
fn harsher_reaction_is_not_better() {
    for (services, reaction) in [(GUEST, "fence"), (PINNED, "block")] {
        let old = format!("{CLUSTER}{services}");
        let new = format!(
            "{CLUSTER}{}",
            services.replace("10s", &format!("10s on-fail={reaction}"))
        );
        let ran = diff(&change(&old, &new));
        assert!(ran.code == 1 && !ran.stdout.contains("Better"), "{ran:?}");
        assert_eq!(diff(&change(&new, &old)).code, 0, "{reaction}");
    }
}
