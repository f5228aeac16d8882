//! Runs `cib-gen --live cluster.toml | cibadmin --replace --xml-pipe` on clusters in many states. No service may be
//! touched, the state must be the same afterwards, and a node is then really fenced.
//!
//! Tested with Pacemaker 2.1.5 and 3.0.0.

mod files;
mod scenario;

use std::thread;
use std::time::Duration;

use cib_tests::cluster::Site;

use self::scenario::{Scenario, primitive};
use super::user::wait_for;
use crate::live::OLD;

const WEB_RUNS: &str = "web (ocf:pacemaker:Dummy): Started a";
const WEB_IS_STOPPED: &str = "web (ocf:pacemaker:Dummy): Stopped";

const WEB_NEEDS_TICKET: &str =
    r#"<rsc_ticket id="web-ticket" rsc="web" ticket="site" loss-policy="stop"/>"#;
const GRANT_TICKET: &str = "crm_ticket --ticket site --grant --force";

/// Sets a transient attribute, and waits until it is in the CIB.
fn set_attribute(scenario: &Scenario, value: &str) {
    scenario.run(&format!("attrd_updater --name load --update {value}"));
    scenario.wait_for_status(&format!("load : {value}"));
}

/// Stops Pacemaker and corosync on a node cleanly.
fn stop_node(scenario: &Scenario, node: &str) {
    scenario.cluster.stop_pacemaker(node).unwrap();
    scenario.run_on(node, "corosync-cfgtool -H");
    scenario.wait_for_status(&format!("OFFLINE: [ {node} ]"));
}

/// Sets a meta-attribute of `web`.
fn set_meta(scenario: &Scenario, name: &str, value: &str) {
    scenario.run(&format!(
        "crm_resource --resource web --meta --set-parameter {name} --parameter-value {value}"
    ));
}

/// Runs the pipe while an action of `web` is pending on `a`, and then applies the patch that its refusal advises. `trigger`
/// causes that action.
fn apply_during(scenario: &Scenario, action: &str, trigger: impl FnOnce()) {
    scenario.clear_actions();
    scenario.run(&format!("touch /run/hold-{action}"));
    trigger();
    wait_for(&scenario.cluster, "the action is pending", |_| {
        scenario.actions().contains(&format!("{action} web on a"))
    });
    // The node records the action at about the time at which its agent starts.
    wait_for(&scenario.cluster, "the action is recorded", |_| {
        scenario
            .run("cibadmin --query")
            .contains(r#"op-status="-1""#)
    });

    let ran = scenario.pipe();
    assert_eq!(ran.code, 2, "{ran:?}");
    ran.assert_stderr_has("is in progress");
    scenario.patch();

    // Give the cluster time to react. It cannot settle before the action ends.
    thread::sleep(Duration::from_secs(5));
    scenario.run(&format!("rm /run/hold-{action}"));
    scenario.settle();
}

/// Asserts that `web` starts exactly once if the pipe runs during its start.
fn assert_pipe_keeps_start(scenario: &Scenario) {
    set_meta(scenario, "target-role", "Stopped");
    scenario.wait_for_status(WEB_IS_STOPPED);
    apply_during(scenario, "start", || {
        set_meta(scenario, "target-role", "Started");
    });
    assert_eq!(
        scenario.actions(),
        ["start web on a"],
        "{}",
        scenario.logs()
    );
    scenario.wait_for_status(WEB_RUNS);
}

/// Asserts that `web` is not restarted if the pipe runs during its live migration.
fn assert_pipe_keeps_migration(scenario: &Scenario) {
    set_meta(scenario, "allow-migrate", "true");
    scenario.settle();
    apply_during(scenario, "migrate_to", || {
        scenario.run("crm_resource --resource web --move --node b");
    });
    let expected = [
        "migrate_to web on a",
        "stop web on a",
        "migrate_from web on b",
    ];
    assert_eq!(scenario.actions(), expected, "{}", scenario.logs());
}

#[test]
#[ignore = "main-job: needs a cluster of containers"]
fn keeps_granted_tickets() {
    let constraints = format!(
        r#"{WEB_NEEDS_TICKET}
        <rsc_ticket id="db-ticket" rsc="db" ticket="site" loss-policy="fence"/>
        <rsc_location id="db-home" rsc="db" node="b" score="100"/>"#
    );
    let scenario = Scenario::start(&primitive("db", "Dummy", &[]), &constraints)
        .expect("the main job is never skipped");
    scenario.run(GRANT_TICKET);
    scenario.wait_for_status(WEB_RUNS);
    scenario.assert_pipe_keeps_state();
    // `loss-policy="fence"` takes effect only now that fencing is enabled. This run has nothing to change.
    scenario.assert_pipe_keeps_state();
    scenario.assert_fences("b");
}

#[test]
#[ignore = "main-job: needs a cluster of containers"]
fn keeps_dampened_attribute_after_standby() {
    // Pacemaker does not write the attribute while its delay runs, and this delay outlasts the test.
    let parameters = [
        ("host_list", "10.77.0.1"),
        ("attempts", "1"),
        ("dampen", "3600s"),
    ];
    let ping = primitive("ping", "ping", &parameters);
    let clone = format!(r#"<clone id="pings">{ping}</clone>"#);
    let rule = r#"<rsc_location id="connected" rsc="web"><rule id="no-ping" score="-INFINITY" boolean-op="or">
        <expression id="ping-missing" attribute="pingd" operation="not_defined"/>
        <expression id="ping-failed" attribute="pingd" operation="lt" value="1"/>
    </rule></rsc_location>"#;
    let scenario = Scenario::start(&clone, rule).expect("the main job is never skipped");
    // Write the first values without the delay.
    scenario.run("attrd_updater --refresh");
    scenario.wait_for_status(WEB_RUNS);
    for standby in ["on", "off"] {
        scenario.run(&format!(
            "crm_attribute --node b --name standby --update {standby}"
        ));
        scenario.settle();
    }
    scenario.assert_pipe_keeps_state();
    scenario.assert_fences("b");
}

#[test]
#[ignore = "live: needs a cluster of containers"]
fn keeps_changes_made_during_the_pipe() {
    let Some(scenario) = Scenario::start("", WEB_NEEDS_TICKET) else {
        return;
    };
    scenario.run(GRANT_TICKET);
    scenario.wait_for_status(WEB_RUNS);
    let change_option = || {
        scenario.run("crm_attribute --name batch-limit --update 7");
    };
    assert_eq!(scenario.pipe_around(change_option), OLD);
    assert_eq!(scenario.pipe_around(|| set_attribute(&scenario, "1")), OLD);
    let revoke_ticket = || {
        scenario.run("crm_ticket --ticket site --revoke --force");
        scenario.wait_for_status(WEB_IS_STOPPED);
    };
    assert_eq!(scenario.pipe_around(revoke_ticket), OLD);
    scenario.assert_pipe_keeps_state();
    scenario.assert_fences("b");
}

#[test]
#[ignore = "live: needs a cluster of containers"]
fn keeps_concurrent_changes_on_cluster_without_state() {
    let Some(scenario) = Scenario::start("", "") else {
        return;
    };
    let change_option = || {
        scenario.run("crm_attribute --name batch-limit --update 7");
    };
    assert_eq!(scenario.pipe_around(change_option), OLD);
    assert_eq!(scenario.pipe_around(|| set_attribute(&scenario, "1")), OLD);
    scenario.assert_pipe_keeps_state();
    scenario.assert_fences("b");
}

#[test]
#[ignore = "live: needs a cluster of containers"]
fn keeps_services_on_three_nodes() {
    let site = Site::new(&[&["a", "b", "c"]]);
    let Some(scenario) = Scenario::start_site(site, "", "") else {
        return;
    };
    scenario.assert_pipe_keeps_state();
    set_attribute(&scenario, "1");
    scenario.assert_pipe_keeps_state();
    scenario.assert_fences("c");
}

#[test]
#[ignore = "live: needs a cluster of containers"]
fn runs_twice_in_a_row_without_state() {
    let Some(scenario) = Scenario::start("", "") else {
        return;
    };
    let before = scenario.state();
    scenario.apply();
    scenario.apply();
    scenario.assert_state(&before);
    scenario.assert_fences("b");
}

#[test]
#[ignore = "live: needs a cluster of containers"]
fn runs_twice_in_a_row_with_ticket() {
    let Some(scenario) = Scenario::start("", WEB_NEEDS_TICKET) else {
        return;
    };
    scenario.run(GRANT_TICKET);
    scenario.wait_for_status(WEB_RUNS);
    let before = scenario.state();
    scenario.apply();
    scenario.apply();
    scenario.assert_state(&before);
    scenario.assert_fences("b");
}

#[test]
#[ignore = "live: needs a cluster of containers"]
fn keeps_promoted_clone() {
    let db = primitive("db", "Stateful", &[]);
    let clone = format!(
        r#"<clone id="dbs">
          <meta_attributes id="dbs-meta"><nvpair id="promotable" name="promotable" value="true"/></meta_attributes>{db}
        </clone>"#
    );
    let Some(scenario) = Scenario::start(&clone, "") else {
        return;
    };
    scenario.wait_for_status("* Promoted:");
    scenario.assert_pipe_keeps_state();
    scenario.assert_fences("b");
}

#[test]
#[ignore = "live: needs a cluster of containers"]
fn keeps_fail_counts() {
    let Some(scenario) = Scenario::start("", "") else {
        return;
    };
    // Only the fail count keeps `web` from returning to `a`.
    set_meta(&scenario, "migration-threshold", "1");
    scenario.run("rm /run/Dummy-web.state");
    scenario.wait_for_status("web (ocf:pacemaker:Dummy): Started b");
    scenario.assert_pipe_keeps_state();
    scenario.assert_fences("b");
}

#[test]
#[ignore = "live: needs a cluster of containers"]
fn keeps_shutdown_lock() {
    let home = r#"<rsc_location id="db-home" rsc="db" node="b" score="100"/>"#;
    let Some(scenario) = Scenario::start(&primitive("db", "Dummy", &[]), home) else {
        return;
    };
    scenario.run("crm_attribute --name shutdown-lock --update true");
    scenario.settle();
    stop_node(&scenario, "b");
    scenario.wait_for_status("LOCKED");
    scenario.assert_pipe_keeps_state();
    scenario.assert_fences("b");
}

#[test]
#[ignore = "live: needs a cluster of containers"]
fn leaves_cleanly_stopped_node_alone() {
    let Some(scenario) = Scenario::start("", "") else {
        return;
    };
    stop_node(&scenario, "b");
    scenario.assert_pipe_keeps_state();
    set_attribute(&scenario, "1");
    scenario.assert_pipe_keeps_state();
    scenario.assert_fences("b");
}

#[test]
#[ignore = "live: needs a cluster of containers"]
fn keeps_remote_node() {
    let site = Site::new(&[&["a", "b", "remote"]]).with_remote_node("remote");
    let connection = primitive("remote", "remote", &[("server", "10.77.0.13")]);
    let home = r#"<rsc_location id="remote-home" rsc="remote" node="a" score="100"/>"#;
    let Some(scenario) = Scenario::start_site(site, &connection, home) else {
        return;
    };
    scenario.wait_for_status("Started: [ a b remote ]");
    scenario.assert_pipe_keeps_state();
    scenario.assert_fences("remote");
}

#[test]
#[ignore = "live: needs a cluster of containers"]
fn keeps_pending_start_without_other_state() {
    let Some(scenario) = Scenario::start("", "") else {
        return;
    };
    assert_pipe_keeps_start(&scenario);
    scenario.assert_fences("b");
}

#[test]
#[ignore = "live: needs a cluster of containers"]
fn keeps_pending_start_beside_attribute() {
    let Some(scenario) = Scenario::start("", "") else {
        return;
    };
    set_attribute(&scenario, "1");
    assert_pipe_keeps_start(&scenario);
    scenario.assert_fences("b");
}

#[test]
#[ignore = "live: needs a cluster of containers"]
fn keeps_pending_migration_without_other_state() {
    let Some(scenario) = Scenario::start("", "") else {
        return;
    };
    assert_pipe_keeps_migration(&scenario);
    scenario.assert_fences("b");
}

#[test]
#[ignore = "live: needs a cluster of containers"]
fn keeps_pending_migration_beside_attribute() {
    let Some(scenario) = Scenario::start("", "") else {
        return;
    };
    set_attribute(&scenario, "1");
    assert_pipe_keeps_migration(&scenario);
    scenario.assert_fences("b");
}

#[test]
#[ignore = "live: needs a cluster of containers"]
fn leaves_unmanaged_services_alone() {
    let Some(scenario) = Scenario::start("", "") else {
        return;
    };
    // `web` would stop if it were managed.
    set_meta(&scenario, "is-managed", "false");
    set_meta(&scenario, "target-role", "Stopped");
    let before = scenario.state();
    scenario.run("crm_attribute --name maintenance-mode --update true");
    scenario.assert_pipe_keeps_state();
    scenario.run("crm_attribute --name maintenance-mode --delete");
    scenario.assert_state(&before);
    scenario.assert_pipe_keeps_state();
    scenario.assert_fences("b");
}

#[test]
#[ignore = "live: needs a cluster of containers"]
fn refuses_to_enable_fencing_after_failed_stop() {
    let Some(scenario) = Scenario::start("", "") else {
        return;
    };
    scenario.run_on("b", "touch /run/fail-stop");
    scenario.run("crm_resource --resource storage --ban --node b");
    scenario.wait_for_status("FAILED b (blocked)");
    let (state, configuration) = (scenario.state(), scenario.configuration());
    let ran = scenario.pipe();
    assert_eq!(ran.code, 2, "{ran:?}");
    ran.assert_stderr_has("--force");
    scenario.assert_state(&state);
    assert_eq!(scenario.configuration(), configuration);

    scenario.run_on("b", "rm /run/fail-stop");
    scenario.run("crm_resource --resource storage --cleanup");
    scenario.wait_for_status("Stopped: [ b ]");
    scenario.assert_pipe_keeps_state();
    scenario.assert_fences("b");
}
