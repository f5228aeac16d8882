//! Adds fencing to live clusters with which something is already wrong, and follows the advice of each refusal.

use std::time::Duration;

use cib_tests::cluster::{Containers, Site};

use super::user::{apply_spec, crash, shell, wait_for, wait_for_all};
use crate::common::CIB_GEN;

const SPEC: &str =
    "no-quorum-policy = 'stop'\n[[hypervisor]]\nuri = 'lxc+tcp://10.77.0.1/'\nguests = ['a', 'b']";
const COROSYNC_CONF: &str = "/run/cib-tests/corosync.conf";

/// Starts a pair without fencing, whose service `db` runs on `b`.
fn pair() -> Option<Containers> {
    let site = Site::new(&[&["a", "b"]]).with_token(Duration::from_secs(5));
    let cluster = Containers::require_site("the refusals of cib-gen", site)?;
    run(
        &cluster,
        &format!("mount --bind {COROSYNC_CONF} /etc/corosync/corosync.conf"),
    );
    run(
        &cluster,
        r#"crm_attribute --name stonith-enabled --update false
        cibadmin --create --scope resources --xml-text '<primitive id="db" class="ocf" provider="heartbeat" type="Dummy"/>'
        cibadmin --create --scope constraints --xml-text '<rsc_location id="l" rsc="db" node="b" score="9"/>'"#,
    );
    wait_for_service(&cluster, "b");
    Some(cluster)
}

#[track_caller]
fn run(cluster: &Containers, script: &str) -> String {
    let ran = shell(cluster, "a", &format!("set -e; {script}"), SPEC);
    assert_eq!(ran.code, 0, "{script}: {ran:?}");
    ran.stdout + &ran.stderr
}

fn wait_for_service(cluster: &Containers, node: &str) {
    wait_for(cluster, "the service runs", |cluster| {
        run(cluster, "crm_resource --locate --resource db").contains(&format!("running on: {node}"))
    });
    cluster.settle().unwrap();
}

/// Asserts that cib-gen refuses with these words, and returns its message.
#[track_caller]
fn refusal(cluster: &Containers, words: &str) -> String {
    let ran = shell(
        cluster,
        "a",
        &format!("{CIB_GEN} --live --allow-insecure -"),
        SPEC,
    );
    assert!(ran.code == 2 && ran.stderr.contains(words), "{ran:?}");
    ran.stderr
}

/// Runs the commands in a message that call this program.
#[track_caller]
fn follow(cluster: &Containers, message: &str, program: &str) {
    let commands: Vec<_> = message
        .split('`')
        .filter(|part| part.starts_with(program))
        .collect();
    assert!(!commands.is_empty(), "{message}");
    run(cluster, &commands.join("; "));
}

fn apply_and_fence(cluster: &Containers) {
    wait_for_service(cluster, "b");
    apply_spec(cluster, "a", SPEC);
    crash(cluster, "b", "a", 2);
}

#[test]
#[ignore = "live: needs a cluster"]
fn pair_needs_two_node_before_the_policy_changes() {
    let Some(cluster) = pair() else { return };
    let set_two_node = |value| {
        let script = format!(
            r#"text=$(sed 's/two_node: ./two_node: {value}/' {COROSYNC_CONF}); echo "$text" >{COROSYNC_CONF}"#
        );
        for node in ["a", "b"] {
            assert_eq!(shell(&cluster, node, &script, "").code, 0);
        }
        run(
            &cluster,
            "corosync-cfgtool -R; sleep 2; corosync-quorumtool -s",
        )
        .contains("2Node")
    };
    run(
        &cluster,
        "crm_attribute --name no-quorum-policy --update ignore",
    );
    assert!(!set_two_node(0));
    refusal(&cluster, "`two_node: 1`");
    assert!(set_two_node(1));
    apply_and_fence(&cluster);
}

#[test]
#[ignore = "live: needs a cluster"]
fn leftover_node_is_removed_first() {
    let Some(cluster) = pair() else { return };
    run(
        &cluster,
        r#"cibadmin --create --scope nodes --xml-text '<node id="9" uname="old"/>'"#,
    );
    follow(
        &cluster,
        &refusal(&cluster, "no device can fence it"),
        "crm_node ",
    );
    apply_and_fence(&cluster);
}

#[test]
#[ignore = "live: needs a cluster"]
fn lost_node_is_started_first() {
    let Some(cluster) = pair() else { return };
    shell(&cluster, "b", "pkill -KILL 'corosync|pacemaker'", "");
    wait_for_service(&cluster, "a");
    refusal(&cluster, "start the cluster on `b` first");
    cluster.restart("b").unwrap();
    apply_and_fence(&cluster);
}

#[test]
#[ignore = "live: needs a cluster"]
fn failed_stop_is_cleaned_up_before_the_maintenance_ends() {
    const AGENT: &str = "/usr/lib/ocf/resource.d/heartbeat/Dummy";
    let Some(cluster) = pair() else { return };
    assert_eq!(
        shell(
            &cluster,
            "b",
            &format!("mount --bind /bin/false {AGENT}"),
            ""
        )
        .code,
        0
    );
    run(&cluster, "crm_resource --ban --resource db --node b");
    wait_for(&cluster, "the stop has failed", |cluster| {
        cluster.status("a").unwrap().contains("blocked")
    });
    run(
        &cluster,
        "crm_attribute --name maintenance-mode --update true; crm_resource --clear --resource db",
    );
    refusal(&cluster, "`b` is fenced when the maintenance ends");

    assert_eq!(shell(&cluster, "b", &format!("umount {AGENT}"), "").code, 0);
    run(&cluster, "crm_resource --cleanup --resource db");
    wait_for_service(&cluster, "b");
    let life = cluster.life("b").unwrap();
    run(
        &cluster,
        &format!("{CIB_GEN} --live --allow-insecure - | cibadmin --replace --xml-pipe"),
    );
    run(&cluster, "crm_attribute --name maintenance-mode --delete");
    wait_for_all(&cluster, "a", 2);
    assert_eq!(cluster.life("b").unwrap(), life);
    crash(&cluster, "b", "a", 2);
}

#[test]
#[ignore = "live: needs a cluster"]
fn failing_devices_leave_the_service_running() {
    let Some(cluster) = pair() else { return };
    let on_both = |script| {
        for node in ["a", "b"] {
            assert_eq!(shell(&cluster, node, script, "").code, 0);
        }
    };
    run(
        &cluster,
        "crm_attribute --type op_defaults --name on-fail --update standby",
    );
    on_both("mount --bind /bin/false /usr/bin/virsh");
    run(
        &cluster,
        &format!("{CIB_GEN} --live --allow-insecure - | cibadmin --replace --xml-pipe"),
    );
    wait_for(&cluster, "both starts have failed", |cluster| {
        run(cluster, "cibadmin --query")
            .matches(r#"name="fail-count-fence"#)
            .count()
            == 2
    });
    cluster.settle().unwrap();
    assert!(!cluster.status("a").unwrap().contains("standby"));
    wait_for_service(&cluster, "b");

    on_both("umount /usr/bin/virsh");
    let probe = run(&cluster, &format!("{CIB_GEN} probe --allow-insecure -"));
    follow(&cluster, &probe, "crm_resource ");
    wait_for_all(&cluster, "a", 2);
    crash(&cluster, "b", "a", 2);
}
