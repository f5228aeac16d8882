//! A service that a change adds, but that does not start, reaches the headline.

use cib_tests::text::Assertions as _;

use super::summary::{accept_as_printed, headline};
use super::verdicts::{CLUSTER, change, diff};
use crate::support::running_cib::running;
use crate::support::sandbox::Sandbox;

const NEW: &str = "primitive db systemd:db op monitor interval=10s\n";
const WITH_VIP: &str = "colocation with-vip inf: db vip\n";
const ON_C: &str = "location only-c db rule -inf: #uname ne c\n";

#[test]
fn service_that_no_node_can_run_fails() {
    let sized = CLUSTER.replace(
        "cluster-name",
        "placement-strategy=utilization cluster-name",
    );
    let sized = ["a", "b", "c"].iter().fold(sized, |text, node| {
        text.replace(
            &format!(": {node}\nn"),
            &format!(": {node} utilization memory=4\nn"),
        )
    });
    let kept_apart = format!("{CLUSTER}location vip-on-c vip rule -inf: #uname ne c\n");
    let in_maintenance = sized.replace("cluster-name", "maintenance-mode=true cluster-name");
    let too_large = NEW.replace("10s", "10s utilization memory=8");
    for (old, more) in [
        (&sized, too_large.clone()),
        (&in_maintenance, too_large),
        (
            &kept_apart,
            format!("{NEW}{ON_C}colocation apart -inf: db vip\n"),
        ),
    ] {
        let sandbox = change(old, &format!("{old}{more}"));
        assert_eq!(
            headline(&sandbox),
            "failed: `demo`: adds `db`, which no node can run"
        );
        let ran = diff(&sandbox);
        assert_eq!(ran.code, 1, "{ran:?}");
        ran.assert_stdout_has("no node can run the new `db`");
    }

    let new = format!("{kept_apart}{NEW}{ON_C}colocation apart -inf: db vip\n");
    assert_eq!(accept_as_printed(&change(&kept_apart, &new)), 0);
}

#[test]
fn service_that_a_state_holds_is_a_warning() {
    let standby = CLUSTER.replace("3: c", "3: c attributes standby=on");
    let disabled = CLUSTER.replace("interval=10s", "interval=10s meta target-role=Stopped");
    for (old, constraint, clause) in [
        (standby, ON_C, "does not start while `c` is in standby"),
        (
            disabled,
            WITH_VIP,
            "does not start while `target-role` holds back a needed resource",
        ),
    ] {
        let sandbox = change(&old, &format!("{old}{NEW}{constraint}"));
        let text = headline(&sandbox);
        text.assert_starts("passed with a caution");
        text.assert_has(clause);
        let ran = diff(&sandbox);
        assert_eq!(ran.code, 0, "{ran:?}");
        ran.assert_stdout_has("does not start yet");
    }
}

#[test]
fn service_in_maintenance_starts_when_it_ends() {
    let old = CLUSTER.replace("cluster-name", "maintenance-mode=true cluster-name");
    let text = headline(&change(&old, &format!("{old}{NEW}")));
    assert_eq!(
        text,
        "did not fail: `demo`: starts `db` when the maintenance ends"
    );
}

#[test]
fn newer_status_shows_that_a_service_runs() {
    let pinned = format!("{NEW}location only-n2 db rule -inf: #uname ne n2\n");
    let old = running("", &[("n1", "sbd"), ("n2", "standby=on")]);
    for (on_n2, warns) in [("standby=on", true), ("db", false)] {
        let new = running(&pinned, &[("n1", "sbd"), ("n2", on_n2)]);
        let sandbox = Sandbox::new(&[("old.xml", old.as_bytes()), ("new.xml", new.as_bytes())]);
        let ran = sandbox.run(&["diff", "old.xml", "new.xml"]);
        assert_eq!(
            (ran.code, ran.stdout.contains("does not start")),
            (0, warns),
            "{ran:?}"
        );
    }
}

#[test]
fn service_that_is_meant_to_wait_passes() {
    for more in [
        NEW.replace("10s", "10s meta target-role=Stopped"),
        NEW.replace("10s", "10s meta is-managed=false"),
        format!("{NEW}rsc_ticket with-site site: db\n"),
        format!("{NEW}location from-march db rule -inf: date lt 2027-03-01\n"),
        format!("{NEW}location when-ready db rule -inf: not_defined ready or ready ne 1\n"),
    ] {
        let ran = diff(&change(CLUSTER, &format!("{CLUSTER}{more}")));
        ran.assert_stdout_has("+ primitive db");
        ran.assert_stdout_lacks("the new `db`");
    }
}

#[test]
fn fragment_has_no_unstarted_service() {
    let old = "primitive vip IPaddr2 params ip=192.0.2.10 op monitor interval=10s\n";
    let new = format!("{old}{NEW}{ON_C}");
    let sandbox = Sandbox::new(&[("old.crm", old.as_bytes()), ("new.crm", new.as_bytes())]);
    let ran = sandbox.run(&["--format=markdown", "--baseline=old.crm", "new.crm"]);
    assert_eq!(ran.code, 0, "{ran:?}");
    ran.assert_stdout_lacks("no node can run");
}
