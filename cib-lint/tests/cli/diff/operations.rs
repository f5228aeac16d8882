//! Everyday commands whose result depends on the running cluster.

use super::{OLD, actions, edited, fields, report, run};

const MOVED: [&str; 3] = [
    "move fs pg1 pg2",
    "move postgres pg1 pg2",
    "move vip pg1 pg2",
];

/// Returns the sorted actions on services, and those on nodes.
fn effects(old: &str, script: &str) -> (Vec<String>, Vec<String>) {
    let report = report(old, script);
    assert_eq!(report["known"], true, "{script}: {report:#}");
    let mut actions = actions(&report);
    actions.retain(|it| !it.contains(" fence"));
    actions.sort();
    (actions, fields(&report["fencing"], &["action", "node"]))
}

#[test]
fn resource_leaves_the_node_on_which_it_runs() {
    for script in [
        "pcs resource move db",
        "pcs resource ban db lifetime=PT1H",
        "crm resource move db force",
        "crm resource move db pg2 PT5M force",
        "crm_resource --quiet -B -r db",
        "crm_resource --move --resource=db --lifetime PT5M",
    ] {
        assert_eq!(effects(OLD, script).0, MOVED, "{script}");
    }
    let twice = report(
        OLD,
        "crm resource move db pg2\ncrm resource move db force\n",
    );
    assert_eq!(
        fields(&twice["changes"], &["id"]),
        ["cli-prefer-db", "cli-ban-db-on-pg2"]
    );
}

#[test]
fn ban_can_be_limited_to_the_promoted_role() {
    let old = format!("{OLD}primitive s ocf:pacemaker:Stateful\nclone c s meta promotable=true\n");
    let verbs = |script| fields(&report(&old, script)["actions"], &["action"]);
    let mut promoted = verbs("pcs resource ban c --promoted");
    promoted.sort();
    assert_eq!(promoted, ["demote", "promote"]);
    assert!(verbs("pcs resource ban c").contains(&"stop".to_owned()));
}

#[test]
fn transient_standby_moves_resources_without_a_change() {
    for script in [
        "crm node standby pg1 reboot",
        "ssh root@pg1 crm node standby reboot",
        "crm_standby -N pg1 -v on -l reboot",
    ] {
        assert_eq!(effects(OLD, script).0, MOVED, "{script}");
        assert_eq!(report(OLD, script)["changes"], serde_json::json!([]));
    }
}

#[test]
fn transient_standby_in_the_status_can_end() {
    let old = r#"<cib validate-with="pacemaker-3.9" have-quorum="1" dc-uuid="1"><configuration>
        <crm_config><cluster_property_set id="o"><nvpair id="f" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
        <nodes><node id="1" uname="a"/></nodes><resources><primitive id="web" class="systemd" type="nginx"/></resources>
        <constraints/></configuration><status><node_state id="1" uname="a" in_ccm="true" crmd="online" join="member" expected="member">
        <transient_attributes id="1"><instance_attributes id="s"><nvpair id="s1" name="standby" value="on"/></instance_attributes>
        </transient_attributes><lrm id="1"><lrm_resources><lrm_resource id="web" class="systemd" type="nginx">
        <lrm_rsc_op id="web_last_0" operation="monitor" interval="0" call-id="1" rc-code="7" op-status="0" transition-key="1:1:7:x"/>
        </lrm_resource></lrm_resources></lrm></node_state></status></cib>"#;
    for script in [
        "crm_attribute --node a --name standby --delete --lifetime reboot",
        "crm node online a",
    ] {
        assert_eq!(effects(old, script).0, ["start web a"], "{script}");
    }
    assert_eq!(effects(old, "pcs node unstandby a").0, [""; 0]);
}

#[test]
fn stopped_node_is_emptied_and_listed() {
    for script in ["pcs cluster stop pg1", "ssh pg1 systemctl stop pacemaker"] {
        let (actions, nodes) = effects(OLD, script);
        assert_eq!(actions, MOVED, "{script}");
        assert_eq!(nodes, ["stop pg1"]);
    }
    let (restarted, nodes) = effects(OLD, "crm cluster restart --all");
    assert_eq!((restarted.len(), nodes.len()), (6, 0));
    let three = edited("node 2: pg2", "node 2: pg2\nnode 3: pg3");
    for (old, script, reason) in [
        (&*three, "pcs cluster stop pg1 pg2", "quorum"),
        (
            OLD,
            "crm maintenance on\ncrm cluster stop pg1",
            "does not manage",
        ),
        (OLD, "pcs stonith confirm pg1", "really is"),
    ] {
        let report = report(old, script);
        assert!(
            report["reason"].as_str().unwrap().contains(reason),
            "{report:#}"
        );
    }
}

#[test]
fn fenced_node_comes_first_and_is_a_regression() {
    let remote = "pcs resource create far ocf:pacemaker:remote --disabled";
    for (script, node) in [("stonith_admin --reboot pg1", "pg1"), (remote, "far")] {
        assert_eq!(effects(OLD, script).1, [format!("fence {node}")]);
        let result = run(OLD, script, &["--fail-on", "regression"]);
        assert_eq!(result.code, 1);
        assert!(
            result.stdout.contains(&format!("):\n  fence    {node}"))
                || result
                    .stdout
                    .contains(&format!("Line 1: {script}\n  fence    {node}")),
            "{}",
            result.stdout
        );
    }
    let connected_first = "pcs resource create far ocf:pacemaker:remote\npcs resource disable far";
    assert_eq!(effects(OLD, connected_first).1, [""; 0]);
}

#[test]
fn ticket_starts_and_stops_its_resources() {
    let old = format!("{OLD}rsc_ticket needs site: vip loss-policy=stop\n");
    let grant = "crm --force site ticket grant site\n";
    assert_eq!(effects(&old, grant).0, ["start vip pg1"]);
    let revoked = format!("{grant}crm_ticket --ticket site --revoke --force\n");
    assert_eq!(effects(&old, &revoked).0, ["start vip pg1", "stop vip pg1"]);
    assert_eq!(
        effects(&old.replace("policy=stop", "policy=fence"), &revoked).1,
        ["fence pg1"]
    );
}

#[test]
fn cibadmin_changes_one_element() {
    let script =
        r#"cibadmin --modify --xml-text '<rsc_location id="db-on-pg1" score="-INFINITY"/>'"#;
    assert_eq!(effects(OLD, script).0, MOVED);
}

#[test]
fn tag_stands_for_its_resources() {
    let old = format!("{OLD}tag front: vip\n");
    for script in ["crm resource stop front", "pcs resource disable front"] {
        assert_eq!(effects(&old, script).0, ["stop vip pg1"], "{script}");
    }
}
