//! What `--fail-on regression` accepts: steps of scripts, maintenance, attributes, and actions that are not known.

use super::{OLD, run};
use crate::status::verdicts::assert_says;
use crate::support::running_cib::running;

const VIP: &str = "primitive vip IPaddr2 params ip=192.0.2.10 op monitor interval=10s\n";
const PROMOTABLE: &str =
    "clone main db meta promotable=true\ncolocation with-db inf: vip main:Promoted\n";

#[track_caller]
fn assert_gate(old: &str, new: &str, code: i32, text: &str) {
    assert_says(&run(old, new, &["--fail-on", "regression"]), code, text);
}

/// Returns a cluster in which `vip` needs an attribute that the clone of a primitive sets to 1.
fn with_setter(primitive: &str, attribute: &str) -> String {
    let services = format!(
        "{VIP}primitive setter {primitive}\nclone setters setter\n\
         location needs vip rule -inf: not_defined {attribute} or {attribute} lt 1\n"
    );
    let n2 = format!("setter {attribute}=1");
    running(&services, &[("n1", &format!("sbd vip {n2}")), ("n2", &n2)])
}

#[test]
fn outage_between_steps_is_a_regression() {
    let rolling = "pcs node standby pg2\npcs node unstandby pg2\npcs node standby pg1\npcs node unstandby pg1\n";
    assert_gate(OLD, rolling, 0, "No lasting change");
    let overlapping = "pcs node standby pg2\npcs node standby pg1\npcs node unstandby pg1\npcs node unstandby pg2\n";
    assert_gate(
        OLD,
        overlapping,
        1,
        "from line 2 until line 3, vip, fs and postgres run nowhere",
    );
    let looped = "for n in pg1 pg2; do pcs node standby $n; done\npcs node unstandby --all\n";
    assert_gate(OLD, looped, 1, "from line 1 until line 2");
    let dependent = "pcs resource disable db\npcs resource enable db\n";
    assert_gate(
        OLD,
        dependent,
        1,
        "from line 1 until line 2, vip runs nowhere",
    );
}

#[test]
fn requested_outage_between_steps_passes() {
    for script in [
        "pcs resource disable vip\npcs resource enable vip\n",
        "pcs resource disable db\npcs resource disable vip\npcs resource enable vip\npcs resource enable db\n",
        "pcs resource restart fs\n",
        "pcs property set stop-all-resources=true\npcs property set stop-all-resources=false\n",
        "pcs cluster stop --all\npcs cluster start --all\n",
    ] {
        assert_gate(OLD, script, 0, "No lasting change");
    }
}

#[test]
fn ending_unmanaged_is_a_regression() {
    for (script, text) in [
        (
            "pcs property set maintenance-mode=true\n",
            "fs, postgres and vip are left unmanaged",
        ),
        (
            "pcs resource unmanage db\n",
            "fs and postgres are left unmanaged",
        ),
        (
            "pcs node maintenance pg2\n",
            "pg2 is left in maintenance mode",
        ),
    ] {
        assert_gate(OLD, script, 1, text);
    }
    let undone =
        "pcs property set maintenance-mode=true\npcs property set maintenance-mode=false\n";
    assert_gate(OLD, undone, 0, "");
}

#[test]
fn attribute_disappears_with_its_setter() {
    let lost = "Afterwards: vip runs nowhere, as a side effect";
    let ping = with_setter("ocf:pacemaker:ping params host_list=192.0.2.1", "pingd");
    let link = with_setter("ethmonitor params interface=eth0", "ethmonitor-eth0");
    let flag = with_setter("ocf:pacemaker:attribute params name=ready", "ready");
    for cib in [&ping, &link, &flag] {
        assert_gate(cib, "pcs resource delete setters\n", 1, lost);
    }
    assert_gate(
        &link,
        "pcs resource update setter interface=eth1\n",
        1,
        lost,
    );
    assert_gate(&ping, "pcs resource update setter multiplier=0\n", 1, lost);
    assert_gate(&ping, "pcs resource update setter name=uplink\n", 1, lost);
    assert_gate(&ping, "pcs resource update setter multiplier=1000\n", 0, "");
}

#[test]
fn attribute_that_a_script_writes_is_used() {
    let ping = with_setter("ocf:pacemaker:ping params host_list=192.0.2.1", "pingd");
    for change in ["--update 0", "--delete"] {
        let script = format!("crm_attribute --node n1 --name pingd --lifetime reboot {change}\n");
        assert_gate(&ping, &script, 1, "move vip from n1 to n2");
    }
}

#[test]
fn changed_promotion_scores_are_used() {
    let cluster = |attributes: &str| {
        let services = format!("{VIP}primitive db pgsqlms\n{PROMOTABLE}{attributes}");
        running(&services, &[("n1", "sbd vip db+"), ("n2", "db")])
    };
    let old =
        cluster("node 1: n1 attributes master-db=1001\nnode 2: n2 attributes master-db=1000\n");
    assert_gate(
        &old,
        "crm_attribute --node n2 --name master-db --update 5000\n",
        1,
        "promote db on n2",
    );
    assert_gate(
        &old,
        &cluster(""),
        1,
        "overwriting the state causes: 1 stop, 1 demotion",
    );
    assert_eq!(run(&old, &cluster(""), &["--fail-on", "change"]).code, 0);
}

#[test]
fn changed_promotion_score_is_compared_with_permanent_ones_without_status() {
    let old = "\
node 1: n1 attributes master-db=1001
node 2: n2 attributes master-db=1000
node 3: n3 attributes master-db=990
primitive sbd stonith:external/sbd
primitive db ocf:pacemaker:Stateful
clone main db meta promotable=true
property cib-bootstrap-options: dc-version=2.1.5 cluster-infrastructure=corosync
";
    for (node, score, text) in [
        ("n1", 900, "promote db on n2"),
        ("n2", 980, "no resource starts"),
        ("n2", -1, "no resource starts"),
    ] {
        let script = format!("crm_attribute --node {node} --name master-db --update={score}\n");
        assert_gate(old, &script, 0, text);
    }
}

#[test]
fn missing_score_attribute_bans_before_pacemaker_3() {
    let cluster = |attributes: &str| {
        let services =
            format!("{VIP}location health vip rule #health-azure: defined #uname\n{attributes}");
        running(&services, &[("n1", "sbd vip"), ("n2", "")])
    };
    let old =
        cluster("node 1: n1 attributes #health-azure=0\nnode 2: n2 attributes #health-azure=0\n");
    assert_gate(&old, &cluster(""), 1, "vip runs nowhere");
    assert_eq!(run(&old, &cluster(""), &["--pacemaker", "3.0.0"]).code, 0);
}

#[test]
fn promotion_of_a_disconnected_replica_is_a_regression() {
    let services =
        format!("{VIP}primitive db ocf:linbit:drbd params drbd_resource=r0\n{PROMOTABLE}");
    for (score, code, text) in [
        (10_000, 0, "promote db on n2"),
        (1000, 1, "can have old data"),
    ] {
        let n2 = format!("db master-db={score}");
        let cib = running(
            &services,
            &[("n1", "sbd vip db+ master-db=10000"), ("n2", &n2)],
        );
        assert_gate(
            &cib,
            "pcs node standby n1\npcs node unstandby n1\n",
            code,
            text,
        );
    }
}

#[test]
fn losing_the_spare_remote_node_is_a_regression() {
    let services = format!(
        "{VIP}primitive r1 ocf:pacemaker:remote\nprimitive r2 ocf:pacemaker:remote\n\
         location on-remotes vip rule -inf: #kind ne remote\n"
    );
    let cib = running(
        &services,
        &[("n1", "sbd r1"), ("n2", "r2"), ("r1", "vip"), ("r2", "")],
    );
    assert_gate(
        &cib,
        "pcs constraint location vip avoids r2\n",
        1,
        "if r1 fails, vip stays down",
    );
}

#[test]
fn no_gate_passes_unknown_actions() {
    let old = OLD.replace(
        "group db fs postgres",
        "group db fs postgres meta ordered=false",
    );
    for (gate, code) in [
        ("regression", 1),
        ("disruption", 1),
        ("change", 1),
        ("never", 0),
    ] {
        let result = run(
            &old,
            "pcs node standby pg1\npcs node unstandby pg1\n",
            &["--fail-on", gate],
        );
        assert_says(&result, code, "actions not known");
    }
}
