//! Adds fencing to live clusters with which something is already wrong, and follows the advice of each refusal.

use cib_tests::cluster::{Containers, Site};
use cib_tests::text::Assertions as _;

use super::advice::{
    DEVICE, assert_fails_over, copy_conf, edit_conf, follow, run, run_on, start, start_qnetd,
    wait_for_service, with_quorum, without_node,
};
use super::user::{crash, shell, wait_for, wait_for_all};
use crate::common::CIB_GEN;

pub(super) const SPEC: &str =
    "no-quorum-policy = 'stop'\n[[hypervisor]]\nuri = 'lxc+tcp://10.77.0.1/'\nguests = ['a', 'b']";
const IGNORE_QUORUM: &str = "crm_attribute --name no-quorum-policy --update ignore";

fn pair() -> Option<Containers> {
    start(Site::new(&[&["a", "b"]]))
}

fn trio() -> Option<Containers> {
    start(Site::new(&[&["a", "b", "c"]]).with_quorum(""))
}

pub(super) fn spec_with(node: &str) -> String {
    SPEC.replace("'b'", &format!("'b', '{node}'"))
}

/// Asserts that cib-gen refuses with these words, and returns its help.
#[track_caller]
fn refusal(cluster: &Containers, spec: &str, words: &str) -> String {
    let ran = shell(
        cluster,
        "a",
        &format!("{CIB_GEN} --live --allow-insecure -"),
        spec,
    );
    assert!(ran.code == 2 && ran.stderr.contains(words), "{ran:?}");
    ran.stderr.split_once("help: ").unwrap().1.to_owned()
}

#[track_caller]
pub(super) fn apply(cluster: &Containers, spec: &str) {
    let script = format!(
        "document=$({CIB_GEN} --live --allow-insecure -); echo \"$document\" | cibadmin --replace --xml-pipe"
    );
    run_on(cluster, "a", &script, spec);
}

#[track_caller]
fn apply_and_crash(cluster: &Containers, spec: &str) {
    wait_for_service(cluster, "b");
    apply(cluster, spec);
    assert_fails_over(cluster);
}

/// Switches a node off, and waits until the others have noticed.
fn lose(cluster: &Containers, node: &str) {
    shell(cluster, node, "pkill -KILL 'corosync|pacemaker'", "");
    cluster.virsh("destroy", node).unwrap();
    wait_for(cluster, "the node is offline", |cluster| {
        let status = cluster.status("a").unwrap();
        status.contains(&format!("OFFLINE: [ {node} ]")) && !status.contains("DC: NONE")
    });
    cluster.settle().unwrap();
}

#[test]
#[ignore = "live: needs a cluster"]
fn pair_needs_two_node_before_the_policy_changes() {
    let Some(cluster) = start(Site::new(&[&["a", "b"]]).with_quorum("")) else {
        return;
    };
    run(&cluster, IGNORE_QUORUM);
    follow(&cluster, &refusal(&cluster, SPEC, "`two_node: 1`"), None);
    apply_and_crash(&cluster, SPEC);
}

#[test]
#[ignore = "live: needs a cluster"]
fn edited_file_is_reloaded_before_the_policy_changes() {
    let Some(cluster) = start(Site::new(&[&["a", "b"]]).with_quorum("")) else {
        return;
    };
    run(&cluster, IGNORE_QUORUM);
    edit_conf(&cluster, |conf| with_quorum(&conf, "two_node: 1"));
    follow(&cluster, &refusal(&cluster, SPEC, "has no quorum"), None);
    apply_and_crash(&cluster, SPEC);
}

#[test]
#[ignore = "live: needs a cluster"]
fn quorum_device_is_started_before_the_policy_changes() {
    let Some(cluster) = start(Site::new(&[&["a", "b"]]).with_quorum(DEVICE)) else {
        return;
    };
    start_qnetd(&cluster);
    run(&cluster, IGNORE_QUORUM);
    follow(&cluster, &refusal(&cluster, SPEC, "has no quorum"), None);
    apply_and_crash(&cluster, SPEC);
}

#[test]
#[ignore = "live: needs a cluster"]
fn offline_node_is_started_before_the_policy_changes() {
    let Some(cluster) = trio() else { return };
    let spec = spec_with("c");
    run(&cluster, IGNORE_QUORUM);
    cluster.stop_pacemaker("c").unwrap();
    lose(&cluster, "c");
    follow(
        &cluster,
        &refusal(&cluster, &spec, "no quorum without `c`"),
        None,
    );
    apply_and_crash(&cluster, &spec);
}

#[test]
#[ignore = "live: needs a cluster"]
fn leftover_node_is_removed_first() {
    let Some(cluster) = pair() else { return };
    run(
        &cluster,
        r#"cibadmin --create --scope nodes --xml-text '<node id="9" uname="old"/>'"#,
    );
    let help = refusal(&cluster, SPEC, "no device can fence it");
    assert_eq!(
        refusal(&cluster, &spec_with("old"), "not in corosync.conf"),
        help
    );
    follow(&cluster, &help, Some("old"));
    apply_and_crash(&cluster, SPEC);
}

#[test]
#[ignore = "live: needs a cluster"]
fn lost_node_is_started_first() {
    let Some(cluster) = pair() else { return };
    lose(&cluster, "b");
    follow(
        &cluster,
        &refusal(&cluster, SPEC, "the lost node `b`"),
        None,
    );
    apply_and_crash(&cluster, SPEC);
}

#[test]
#[ignore = "live: needs a cluster"]
fn node_that_is_gone_is_confirmed_and_removed() {
    let Some(cluster) = trio() else { return };
    lose(&cluster, "c");
    follow(
        &cluster,
        &refusal(&cluster, SPEC, "no device can fence it"),
        Some("c"),
    );
    apply_and_crash(&cluster, SPEC);
}

#[test]
#[ignore = "live: needs a cluster"]
fn lost_node_that_corosync_lacks_is_confirmed_and_removed() {
    let Some(cluster) = trio() else { return };
    lose(&cluster, "c");
    edit_conf(&cluster, |conf| {
        with_quorum(&without_node(&conf, "c"), "two_node: 1")
    });
    copy_conf(&cluster);
    run(&cluster, "corosync-cfgtool -R; sleep 2");
    follow(&cluster, &refusal(&cluster, SPEC, "--confirm c"), Some("c"));
    apply_and_crash(&cluster, SPEC);
    let nodes = run(&cluster, "cibadmin --query --scope nodes");
    nodes.assert_lacks(r#"uname="c""#);
}

#[test]
#[ignore = "live: needs a cluster"]
fn lost_remote_node_is_connected_first() {
    let site = Site::new(&[&["a", "b", "remote"]]).with_remote_node("remote");
    let Some(cluster) = start(site) else { return };
    let is_online = |cluster: &Containers| cluster.status("a").unwrap().contains("RemoteOnline");
    run(
        &cluster,
        r#"cibadmin --create --scope resources --xml-text '<primitive id="remote" class="ocf" provider="pacemaker" type="remote">
          <instance_attributes id="p"><nvpair id="s" name="server" value="10.77.0.13"/>
            <nvpair id="r" name="reconnect_interval" value="600s"/>
          </instance_attributes>
          <operations><op id="m" name="monitor" interval="2s" timeout="5s"/></operations>
        </primitive>'"#,
    );
    wait_for(&cluster, "the remote node is online", is_online);
    // `crm_mon` shows the node as online while its connection still starts.
    cluster.settle().unwrap();
    lose(&cluster, "remote");

    follow(
        &cluster,
        &refusal(&cluster, SPEC, "`remote` must be fenced"),
        None,
    );
    wait_for(&cluster, "the remote node is online", is_online);
    apply_and_crash(&cluster, &spec_with("remote"));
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
    refusal(&cluster, SPEC, "`b` is fenced when the maintenance ends");

    assert_eq!(shell(&cluster, "b", &format!("umount {AGENT}"), "").code, 0);
    run(&cluster, "crm_resource --cleanup --resource db");
    wait_for_service(&cluster, "b");
    let life = cluster.life("b").unwrap();
    apply(&cluster, SPEC);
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
    apply(&cluster, SPEC);
    wait_for(&cluster, "both starts have failed", |cluster| {
        run(cluster, "cibadmin --query")
            .matches(r#"name="fail-count-fence"#)
            .count()
            == 2
    });
    cluster.settle().unwrap();
    cluster.status("a").unwrap().assert_lacks("standby");
    wait_for_service(&cluster, "b");

    on_both("umount /usr/bin/virsh");
    let probe = run_on(
        &cluster,
        "a",
        &format!("{CIB_GEN} probe --allow-insecure -"),
        SPEC,
    );
    let mut commands = probe
        .split('`')
        .filter(|part| part.starts_with("crm_resource "));
    run(&cluster, commands.next().unwrap());
    for command in commands {
        run(&cluster, command);
    }
    wait_for_all(&cluster, "a", 2);
    crash(&cluster, "b", "a", 2);
}
