//! Breaks the votes of live clusters that have fencing, and follows the advice of `cib-lint --live`.

use std::path::Path;

use cib_tests::cluster::{Containers, Site};
use cib_tests::text::Assertions as _;
use serde_json::Value;

use super::advice::{
    DEVICE, assert_fails_over, copy_conf, edit_conf, follow, follow_on, restart_software, run,
    run_on, start, start_qdevice, start_qnetd, wait_for_service, with_quorum, without_node,
};
use super::refusals::{SPEC, apply, spec_with};
use super::user::{fence, require_cib_lint, shell, wait_for, wait_for_all};
use crate::common::CIB_GEN;

/// The rules about the test site itself: plain TCP, one hypervisor, and a service without a monitor.
const LINT: &str = "--live --format json --ignore hypervisor-uri-unencrypted,fence-shared-hypervisor,resource-without-monitor";

/// A cluster with fencing, and the program that checks it.
struct Lab {
    cluster: Containers,
    cib_lint: String,
}

impl Lab {
    fn start(nodes: &[&str], quorum: &str, spec: &str) -> Option<Self> {
        let cib_lint = require_cib_lint()?.display().to_string();
        let cluster = start(Site::new(&[nodes]).with_quorum(quorum))?;
        apply(&cluster, spec);
        wait_for_service(&cluster, "b");
        Some(Self { cluster, cib_lint })
    }

    fn pair(quorum: &str) -> Option<Self> {
        Self::start(&["a", "b"], quorum, SPEC)
    }

    /// Returns the rule and the help of each warning and error that has no other cause.
    fn alarms(&self) -> Vec<[String; 2]> {
        self.alarms_on("a")
    }

    fn alarms_on(&self, node: &str) -> Vec<[String; 2]> {
        let ran = shell(
            &self.cluster,
            node,
            &format!("{} {LINT}", self.cib_lint),
            "",
        );
        let report: Value = serde_json::from_str(&ran.stdout).unwrap();
        let findings = report["findings"].as_array().unwrap().iter();
        findings
            .filter(|finding| finding["severity"] != "info" && finding["cause"].is_null())
            .map(|finding| ["rule", "help"].map(|key| finding[key].as_str().unwrap().to_owned()))
            .collect()
    }

    /// Follows the advice of the one finding, which must have this rule, and then crashes a node.
    #[track_caller]
    fn assert_advice_works(&self, rule: &str, gone: Option<&str>) {
        let alarms = self.alarms();
        let [[found, help]] = &alarms[..] else {
            panic!("expected only {rule}: {alarms:?}");
        };
        assert_eq!(found, rule);
        follow(&self.cluster, help, gone);
        wait_for_service(&self.cluster, "b");
        assert_eq!(self.alarms(), [[""; 2]; 0], "after: {help}");
        assert_fails_over(&self.cluster);
    }

    /// Changes `corosync.conf` on all nodes, and reloads it.
    fn reconfigure(&self, edit: impl FnOnce(String) -> String) {
        edit_conf(&self.cluster, edit);
        copy_conf(&self.cluster);
        run(&self.cluster, "corosync-cfgtool -R; sleep 2");
    }

    /// Asserts that both commands, run through `prefix`, neither warn nor refuse. Returns what they print on stderr.
    #[track_caller]
    fn assert_quiet(&self, prefix: &str) -> String {
        // Another user may not be allowed into the folder of the build.
        let [cib_lint, cib_gen] = [&*self.cib_lint, CIB_GEN].map(|program| {
            let name = Path::new(program).file_name().unwrap().display();
            run(&self.cluster, &format!("cp {program} /run/{name}"));
            format!("{prefix} /run/{name}")
        });
        let lint = LINT.replace("json", "concise");
        let script = format!(
            "cd /; {cib_lint} {lint} >&2; {cib_lint} fencing --live >&2; {cib_gen} --live --allow-insecure - >/dev/null"
        );
        let changed = format!("monitor-interval = '90s'\n{SPEC}");
        let text = run_on(&self.cluster, "a", &script, &changed);
        text.assert_lacks("corosync-not-reloaded");
        text.assert_lacks("qdevice-not-voting");
        text
    }
}

#[test]
#[ignore = "live: needs a cluster"]
fn missing_two_node_is_set_and_loaded() {
    let Some(lab) = Lab::pair("") else { return };
    lab.assert_advice_works("two-node-missing", None);
}

#[test]
#[ignore = "live: needs a cluster"]
fn two_node_only_in_the_file_is_loaded() {
    let Some(lab) = Lab::pair("") else { return };
    edit_conf(&lab.cluster, |conf| with_quorum(&conf, "two_node: 1"));
    lab.assert_advice_works("corosync-not-reloaded", None);
}

#[test]
#[ignore = "live: needs a cluster"]
fn expected_votes_of_a_removed_device_are_corrected() {
    let Some(lab) = Lab::pair("expected_votes: 3") else {
        return;
    };
    lab.assert_advice_works("expected-votes-differ", None);
}

#[test]
#[ignore = "live: needs a cluster"]
fn weighted_node_of_a_pair_gets_one_vote() {
    let Some(lab) = Lab::pair("") else { return };
    lab.reconfigure(|conf| conf.replace("nodeid: 2\n", "nodeid: 2\nquorum_votes: 2\n"));
    lab.assert_advice_works("quorum-depends-on-one-node", None);
}

#[test]
#[ignore = "live: needs a cluster"]
fn tie_breaker_of_a_pair_is_replaced_with_a_restart() {
    let Some(lab) = Lab::pair("auto_tie_breaker: 1\nauto_tie_breaker_node: highest") else {
        return;
    };
    lab.assert_advice_works("quorum-depends-on-one-node", None);
}

#[test]
#[ignore = "live: needs a cluster"]
fn stale_entry_is_removed_from_the_nodelist() {
    let Some(lab) = Lab::pair("") else { return };
    let entry = "node {\nring0_addr: 10.77.0.19\nname: old\nnodeid: 9\n}\n}\nquorum {";
    lab.reconfigure(|conf| conf.replace("}\nquorum {", entry));
    lab.assert_advice_works("corosync-node-not-in-cib", Some("old"));
}

#[test]
#[ignore = "live: needs a cluster"]
fn node_removed_only_from_the_file_is_unloaded() {
    let Some(lab) = Lab::start(&["a", "b", "c"], "", SPEC) else {
        return;
    };
    lab.cluster.stop_pacemaker("c").unwrap();
    lab.cluster.virsh("destroy", "c").unwrap();
    wait_for(&lab.cluster, "`c` has left", |cluster| {
        run(cluster, "crm_node --list").contains("c lost")
    });
    run(&lab.cluster, "crm_node --force --remove c");
    edit_conf(&lab.cluster, |conf| {
        with_quorum(&without_node(&conf, "c"), "two_node: 1")
    });
    apply(&lab.cluster, SPEC);
    // With Pacemaker 2.1, replacing the CIB can bring the node back. A restart would prevent that, but also load the file.
    wait_for_service(&lab.cluster, "b");
    run(&lab.cluster, "crm_node --force --remove c");
    lab.assert_advice_works("corosync-not-reloaded", None);
}

#[test]
#[ignore = "live: needs a cluster"]
fn two_node_is_removed_from_three_nodes() {
    let Some(lab) = Lab::start(&["a", "b", "c"], "two_node: 1", &spec_with("c")) else {
        return;
    };
    lab.assert_advice_works("two-node-in-other-cluster", None);
}

#[test]
#[ignore = "live: needs a cluster"]
fn quorum_device_is_started_on_the_survivor() {
    let Some(lab) = Lab::pair(DEVICE) else { return };
    start_qnetd(&lab.cluster);
    start_qdevice(&lab.cluster, &["b"]);
    lab.assert_advice_works("qdevice-not-voting", None);
}

#[test]
#[ignore = "live: needs a cluster"]
fn quorum_device_only_in_the_file_is_loaded_and_started() {
    let Some(lab) = Lab::pair("two_node: 1") else {
        return;
    };
    start_qnetd(&lab.cluster);
    edit_conf(&lab.cluster, |conf| with_quorum(&conf, DEVICE));
    lab.assert_advice_works("corosync-not-reloaded", None);
}

#[test]
#[ignore = "live: needs a cluster"]
fn expired_ban_of_a_shared_device_is_removed() {
    let spec = format!("layout = 'hypervisor'\n{SPEC}");
    let Some(lab) = Lab::start(&["a", "b"], "two_node: 1", &spec) else {
        return;
    };
    let stickiness =
        "crm_resource --resource fence-10.77.0.1 --meta --set-parameter resource-stickiness";
    run(
        &lab.cluster,
        &format!(
            "{stickiness} --parameter-value 100
            crm_resource --ban --resource fence-10.77.0.1 --node a --lifetime PT10S; sleep 12"
        ),
    );
    run(&lab.cluster, "stonith_admin --list-registered").assert_lacks("fence-10.77.0.1");
    let probe = shell(
        &lab.cluster,
        "a",
        &format!("{} fencing --live --probe", lab.cib_lint),
        "",
    );
    probe.assert_stdout_has("`crm_resource --clear --expired`");
    lab.assert_advice_works("rule-expired", None);
}

#[test]
#[ignore = "live: needs a cluster"]
fn healthy_votes_cause_no_warning_or_refusal() {
    let Some(lab) = Lab::pair("two_node: 1") else {
        return;
    };
    lab.assert_quiet("").assert_lacks("assumed");
    let text = lab.assert_quiet("setpriv --reuid=65534 --regid=65534 --groups=haclient");
    text.assert_has("assumed: the running corosync has loaded");
    for command in [
        "cib-lint status --live --format nagios",
        "cib-lint status --live --format prometheus",
        "cib-gen --quiet --live --check --allow-insecure -",
    ] {
        let script =
            format!("cd /; setpriv --reuid=65534 --regid=65534 --groups=haclient /run/{command}");
        let ran = shell(&lab.cluster, "a", &script, SPEC);
        assert!(ran.code < 2 && !ran.stderr.contains("assumed"), "{ran:?}");
    }
    run(&lab.cluster, "cibadmin --query >/run/saved.xml");
    lab.assert_quiet("CIB_file=/run/saved.xml");

    start_qnetd(&lab.cluster);
    lab.reconfigure(|conf| with_quorum(&conf, DEVICE));
    start_qdevice(&lab.cluster, &["a", "b"]);
    lab.assert_quiet("");

    lab.cluster.stop_pacemaker("b").unwrap();
    lab.cluster.virsh("destroy", "b").unwrap();
    wait_for(&lab.cluster, "`b` has left", |cluster| {
        run(cluster, "crm_node --list").contains("b lost")
    });
    wait_for_service(&lab.cluster, "a");
    lab.assert_quiet("");

    lab.reconfigure(|conf| with_quorum(&conf, "two_node: 1"));
    lab.assert_quiet("");
}

#[test]
#[ignore = "live: needs a cluster"]
fn lone_node_cancels_the_wait_and_fences_its_peer() {
    let Some(lab) = Lab::pair("two_node: 1") else {
        return;
    };
    run(
        &lab.cluster,
        "crm_attribute --type rsc_defaults --name resource-stickiness --update 100",
    );
    restart_software(&lab.cluster, &["b", "a"], &["a"]);
    lab.cluster.virsh("destroy", "b").unwrap();

    let alarms = lab.alarms();
    let [_, help] = alarms
        .iter()
        .find(|[rule, _]| rule == "quorum-lost")
        .unwrap();
    help.assert_has("on `a` only: Pacemaker then fences `b`");
    follow(&lab.cluster, help, Some("b"));
    wait_for_service(&lab.cluster, "a");
    assert!(
        lab.cluster.life("b").unwrap().is_some(),
        "`b` was not rebooted"
    );
}

#[test]
#[ignore = "live: needs a cluster"]
fn lone_node_confirms_a_peer_that_cannot_start() {
    let Some(lab) = Lab::pair("two_node: 1") else {
        return;
    };
    let cluster = &lab.cluster;
    restart_software(cluster, &["b", "a"], &["a"]);
    break_domain(cluster, "b");

    let alarms = lab.alarms();
    let [_, help] = alarms
        .iter()
        .find(|[rule, _]| rule == "quorum-lost")
        .unwrap();
    follow(cluster, help, Some("b"));
    wait_for_service(cluster, "a");
    assert_eq!(cluster.life("b").unwrap(), None);
}

#[test]
#[ignore = "live: needs a cluster"]
fn power_off_succeeds_for_a_guest_that_cannot_start() {
    let spec = format!("{SPEC}\nparameters = {{ pcmk_reboot_action = 'off' }}");
    let Some(lab) = Lab::start(&["a", "b"], "two_node: 1", &spec) else {
        return;
    };
    shell(&lab.cluster, "b", "pkill -KILL 'corosync|pacemaker'", "");
    break_domain(&lab.cluster, "b");
    wait_for_service(&lab.cluster, "a");
}

/// Switches a node off, and connects its domain to a bridge that does not exist, so that it cannot start.
fn break_domain(cluster: &Containers, node: &str) {
    let script = format!(
        "virsh -c lxc:/// dumpxml --inactive {node} | sed s/br0/missing/ | virsh -c lxc:/// define /dev/stdin"
    );
    let ran = cluster.on_hypervisor("sh").args(["-c", &script]).run();
    assert_eq!(ran.unwrap().code, 0);
    cluster.virsh("destroy", node).unwrap();
}

/// Checks that a plan runs on `a`, and on `b`, which has no quorum, only if its user vouches for the missing node.
fn assert_plan_needs_quorum(cluster: &Containers) {
    let programs = Path::new(CIB_GEN).parent().unwrap().display();
    let start = format!("PATH={programs}:$PATH; cd /run");
    let write_plan = format!(
        "{start}; cibadmin --query | sed 's/score=\"9\"/score=\"8\"/' >new.xml; cib-lint diff --live --format pcs -o plan.sh new.xml"
    );
    let has_change = |node| {
        run_on(cluster, node, "cibadmin --query --scope constraints", "").contains("score=\"8\"")
    };
    for (node, lacks_quorum) in [("b", true), ("a", false)] {
        let messages = run_on(cluster, node, &write_plan, "");
        assert_eq!(
            messages.contains("has no quorum"),
            lacks_quorum,
            "{messages}"
        );
        let ran = shell(cluster, node, &format!("{start}; sh plan.sh"), "");
        assert_eq!(
            ran.stderr.contains("this node has no quorum"),
            lacks_quorum,
            "{ran:?}"
        );
        assert_eq!(
            (ran.code, has_change(node)),
            (i32::from(lacks_quorum), !lacks_quorum),
            "{ran:?}"
        );
    }
    run_on(
        cluster,
        "b",
        &format!("{start}; sh plan.sh --missing-nodes-are-off"),
        "",
    );
    assert!(has_change("b"));
}

#[test]
#[ignore = "live: needs a cluster"]
fn advice_in_a_lasting_split_spares_the_serving_node() {
    let Some(lab) = Lab::pair("two_node: 1") else {
        return;
    };
    let cluster = &lab.cluster;
    assert_fails_over(cluster);
    wait_for_all(cluster, "a", 2);
    wait_for_service(cluster, "b");

    // The route is on `a`, which the delay protects, so it outlasts the reboot of `b`.
    let [serving, before] = ["a", "b"].map(|node| cluster.life(node).unwrap());
    let peer = "$(corosync-cmapctl -g nodelist.node.1.ring0_addr | sed 's/.* = //')";
    run(cluster, &format!("ip route add blackhole {peer}"));
    wait_for(cluster, "`b` is back, without quorum", |cluster| {
        cluster
            .life("b")
            .unwrap()
            .is_some_and(|life| Some(life) != before)
            && cluster
                .status("b")
                .is_ok_and(|status| status.contains("WITHOUT quorum"))
    });
    wait_for_service(cluster, "a");
    // Unlike a real node, a container loses its CIB in a reboot.
    let configuration = run(cluster, "cibadmin --query --scope configuration");
    run_on(
        cluster,
        "b",
        "cibadmin --replace --scope configuration --xml-pipe",
        &configuration,
    );

    let status = shell(cluster, "b", &format!("{} status --live", lab.cib_lint), "").stdout;
    status.assert_starts("The only service is not running on b: ");
    let on_rebooted = lab.alarms_on("b");
    assert!(
        on_rebooted.iter().any(|[rule, _]| rule == "quorum-lost"),
        "{on_rebooted:?}"
    );
    for [_, help] in on_rebooted {
        help.assert_starts("`a` may still be running the services");
        follow_on(cluster, "b", &help, None);
    }
    // The serving node at most advises to start the cluster on `b`, where it already runs.
    assert_eq!(lab.alarms(), Vec::<[String; 2]>::new());
    let status = shell(cluster, "a", &format!("{} status --live", lab.cib_lint), "").stdout;
    status.assert_has("offline");
    status.assert_lacks("stonith_admin");
    status.assert_lacks("cmapctl");
    run_on(cluster, "b", "pgrep --exact pacemakerd", "");

    // A change on this side would later replace those of the serving one, or be lost.
    let changed = format!("monitor-interval = '90s'\n{SPEC}");
    let pipe = format!("{CIB_GEN} --live --allow-insecure - | cibadmin --replace --xml-pipe");
    let interval =
        |node| run_on(cluster, node, "cibadmin --query --scope resources", "").contains("90s");
    let refused = shell(cluster, "b", &pipe, &changed);
    assert!(
        refused.stderr.contains("(gen/no-quorum") && !interval("b"),
        "{refused:?}"
    );
    let applied = shell(cluster, "a", &pipe, &changed);
    assert!(applied.code == 0 && interval("a"), "{applied:?}");
    assert_plan_needs_quorum(cluster);

    // A fencing would take the delay of 10 seconds.
    run(cluster, "sleep 20");
    assert_eq!(cluster.life("a").unwrap(), serving);
    run(cluster, &format!("ip route delete blackhole {peer}"));
    wait_for_all(cluster, "a", 2);
    assert_eq!(cluster.life("a").unwrap(), serving);
}

#[test]
#[ignore = "live: needs a cluster"]
fn failing_fencing_is_reported_until_it_is_repaired() {
    let Some(lab) = Lab::pair("two_node: 1") else {
        return;
    };
    let cluster = &lab.cluster;
    apply(cluster, &SPEC.replace("'b'", "'b:renamed'"));
    wait_for_service(cluster, "b");
    run_on(cluster, "b", "pkill -KILL --exact corosync", "");
    let report = || {
        shell(
            cluster,
            "a",
            &format!("{} fencing --live", lab.cib_lint),
            "",
        )
    };
    wait_for(cluster, "the report fails", |_| report().code == 1);
    assert!(
        report().stdout.contains("CANNOT BE FENCED (b)"),
        "{:?}",
        report()
    );

    apply(cluster, &SPEC.replace("'b'", "'b:b'"));
    wait_for_all(cluster, "a", 2);
    assert_eq!(report().code, 0, "{:?}", report());
}

#[test]
#[ignore = "live: needs a cluster"]
fn failed_test_is_disputed_until_it_is_cleared() {
    let Some(lab) = Lab::pair("two_node: 1") else {
        return;
    };
    let cluster = &lab.cluster;
    let outcome = |flags: &str| {
        let command = format!("{} fencing --live --format json {flags}", lab.cib_lint);
        let ran = shell(cluster, "a", &command, "");
        serde_json::from_str::<Value>(&ran.stdout).unwrap()["outcome"].clone()
    };
    assert_eq!(outcome(""), "passed");
    apply(cluster, &SPEC.replace("'b'", "'b:renamed'"));
    cluster.settle().unwrap();
    assert_ne!(shell(cluster, "a", "stonith_admin --reboot b", "").code, 0);
    assert_eq!(outcome(""), "unknown");

    apply(cluster, &SPEC.replace("'b'", "'b:b'"));
    cluster.settle().unwrap();
    assert_eq!(outcome("--probe"), "unknown");

    run_on(cluster, "b", "stonith_admin --history b --cleanup", "");
    wait_for(cluster, "the report passes", |_| outcome("") == "passed");
}

#[test]
#[ignore = "live: needs a cluster"]
fn retry_after_a_standby_brings_the_node_back() {
    let Some(lab) = Lab::pair("two_node: 1") else {
        return;
    };
    let page = include_str!("../../../../docs/troubleshooting.md");
    let mut commands = page.split('`');
    let standby = commands.find(|part| part.starts_with("crm_standby "));
    run(&lab.cluster, &standby.unwrap().replace("NODE", "b"));
    wait_for_service(&lab.cluster, "a");
    fence(&lab.cluster, "a", "b", 2);
    wait_for_service(&lab.cluster, "b");
}

#[test]
#[ignore = "live: needs a cluster"]
fn failed_device_is_probed_and_cleaned_up() {
    let Some(lab) = Lab::pair("two_node: 1") else {
        return;
    };
    let fencing_check = || {
        let ran = shell(&lab.cluster, "a", &format!("{} {LINT}", lab.cib_lint), "");
        serde_json::from_str::<Value>(&ran.stdout).unwrap()["core_checks"][0]["result"].clone()
    };
    run(
        &lab.cluster,
        "mount --bind /bin/false /usr/bin/virsh; crm_resource --fail --resource fence-b --node a",
    );
    wait_for(&lab.cluster, "the start has failed", |_| {
        fencing_check() == "not-checked"
    });
    lab.cluster.settle().unwrap();

    let [_, help] = &lab.alarms()[0];
    help.assert_starts("run `cib-lint fencing --live --probe` on `a`");
    let probe = format!("{} fencing --live --probe", lab.cib_lint);
    assert_eq!(shell(&lab.cluster, "a", &probe, "").code, 1);
    run(&lab.cluster, &format!("umount /usr/bin/virsh; {probe}"));
    lab.assert_advice_works("resource-failed", None);
    assert_eq!(fencing_check(), "passed");
}
