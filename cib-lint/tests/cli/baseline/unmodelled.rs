//! A changed setting that nothing reads is not checked, and never an all-clear.

use cib_tests::text::Assertions as _;
use serde_json::Value;

use super::summary::headline;
use super::verdicts::{CLUSTER, change, diff, review};

const ALL_CLEAR: &str = "passed: no services are affected";

/// Returns the cluster with more words in the definition of `vip`, after its monitor.
fn with_vip(words: &str) -> String {
    CLUSTER.replace("interval=10s", &format!("interval=10s {words}"))
}

fn with_option(option: &str) -> String {
    CLUSTER.replace("cluster-name", &format!("{option} cluster-name"))
}

#[test]
fn unmodelled_setting_is_not_checked() {
    for (new, name) in [
        (
            with_vip("meta multiple-active=block"),
            "`multiple-active` in `vip`",
        ),
        (with_vip("meta owner=shop"), "`owner` in `vip`"),
        (
            with_vip("op monitor interval=30s role=Stopped on-fail=block"),
            "`on-fail` of `monitor` in `vip`",
        ),
        (
            with_vip("op stop interval=0 on-fail=restart"),
            "`on-fail` of `stop` in `vip`",
        ),
        (with_option("shutdown-lock=true"), "`shutdown-lock`"),
        (
            format!("{CLUSTER}rsc_defaults multiple-active=stop_only\n"),
            "`multiple-active` in",
        ),
    ] {
        let sandbox = change(CLUSTER, &new);
        let text = headline(&sandbox);
        text.assert_starts("did not fail");
        text.assert_has(name);

        let report: Value = serde_json::from_str(&review(&sandbox, "json").stdout).unwrap();
        assert!(report["not_checked"].to_string().contains(name), "{report}");
        let ran = diff(&sandbox);
        assert_eq!(ran.code, 0, "{ran:?}");
        ran.assert_stdout_has("not modelled");
    }
}

#[test]
fn disabled_monitor_is_not_checked() {
    let ran = diff(&change(CLUSTER, &with_vip("enabled=false")));
    ran.assert_stdout_has("changing `enabled` of `monitor`");
}

#[test]
fn setting_that_acts_at_once_is_not_predicted() {
    let on_failures = "location flee vip rule -inf: fail-count-vip#monitor_10000 gt 0\n";
    let unfenced = "primitive db systemd:db op monitor interval=10s meta requires=unfencing\n";
    for new in [
        with_vip("meta requires=quorum"),
        format!("{CLUSTER}group all vip meta requires=nothing\n"),
        format!("{CLUSTER}{on_failures}"),
        format!("{CLUSTER}{unfenced}"),
    ] {
        let sandbox = change(CLUSTER, &new);
        let ran = diff(&sandbox);
        assert_eq!(ran.code, 1, "{ran:?}");
        ran.assert_stdout_has("actions not known");
        assert!(headline(&sandbox).contains("not predicted"), "{new}");
    }
}

#[test]
fn unmodelled_setting_hides_no_outage() {
    let old = format!("{CLUSTER}colocation together inf: vip job\n");
    let new = old.replace(
        "systemd:job",
        "systemd:job meta target-role=Stopped requires=quorum",
    );
    let text = headline(&change(&old, &new));
    text.assert_starts("failed: `demo`: takes down `vip`");
}

#[test]
fn harmless_edits_stay_all_clear() {
    let blocks = with_vip("meta multiple-active=block");
    for (old, new) in [
        (
            CLUSTER.to_owned(),
            CLUSTER.replace("vip IPaddr2", "vip IPaddr2 description=shop"),
        ),
        (CLUSTER.to_owned(), with_vip("meta description=shop")),
        (CLUSTER.to_owned(), with_vip("timeout=40s")),
        (
            CLUSTER.to_owned(),
            CLUSTER.replace("interval=10s", "interval=15s"),
        ),
        (
            CLUSTER.to_owned(),
            with_option("stonith-timeout=120s batch-limit=20"),
        ),
        // These spell out a default.
        (
            CLUSTER.to_owned(),
            with_vip("meta requires=fencing multiple-active=stop_start"),
        ),
        (
            blocks.clone(),
            blocks.replace("interval=10s", "interval=15s"),
        ),
        (
            with_vip("meta migration-treshold=3"),
            with_vip("meta migration-threshold=3"),
        ),
        (
            with_option("stonith-timout=120s"),
            with_option("stonith-timeout=120s"),
        ),
        (with_vip("meta multiple_active=block"), blocks.clone()),
        // An agent writes this.
        (
            CLUSTER.to_owned(),
            with_option("hana_prd_site_srHook_east=SOK"),
        ),
    ] {
        let text = headline(&change(&old, &new));
        assert!(
            text.starts_with("passed") && text.ends_with("no services are affected"),
            "{text}\n{new}"
        );
    }
}

#[test]
fn new_service_has_no_unmodelled_settings() {
    let new = format!(
        "{CLUSTER}primitive db systemd:db op monitor interval=10s meta multiple-active=block requires=quorum\n"
    );
    assert_eq!(
        headline(&change(CLUSTER, &new)),
        "passed: `demo`: starts `db`"
    );
}

#[test]
fn ignored_setting_is_no_gap() {
    let sandbox = change(CLUSTER, &with_vip("meta owner=shop multiple-active=block"));
    assert_ne!(headline(&sandbox), ALL_CLEAR);
    sandbox.write(
        "cib-lint.toml",
        "[diff]\nignore = ['owner', 'vip/multiple-active']\n",
    );
    assert_eq!(headline(&sandbox), ALL_CLEAR);
}

#[test]
fn script_may_write_the_state_of_an_agent() {
    let sandbox = change(CLUSTER, CLUSTER);
    sandbox.write(
        "hook.sh",
        "crm_attribute --type crm_config --name hana_prd_site_srHook_east --update SOK\n",
    );
    let ran = sandbox.run(&["diff", "old", "hook.sh"]);
    assert_eq!(ran.code, 0, "{ran:?}");
    ran.assert_stdout_lacks("not modelled");
}
