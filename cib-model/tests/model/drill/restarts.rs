//! Tests of resources that restart without moving.

use cib_model::drill::{Drill, Event};
use cib_model::{Cluster, SourceFile, parse};

use super::fails;

/// Checks which resources restart after each event, for a database, a mount that stops after it, and an application
/// ordered after the mount (checked with `crm_simulate`).
#[test]
fn order_constraint_restarts_dependents_in_place() {
    let dummy = |id: &str| {
        format!(r#"<primitive id="{id}" class="ocf" provider="heartbeat" type="Dummy"/>"#)
    };
    let prefers = |id: &str, node: &str| {
        format!(r#"<rsc_location id="{id}-{node}" rsc="{id}" node="{node}" score="100"/>"#)
    };
    let text = format!(
        r#"<cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0"><configuration><crm_config><cluster_property_set id="o"><nvpair id="o-s" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
<nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes><resources>{}{}{}</resources><constraints>{}{}{}
<rsc_order id="x" first="db" first-action="stop" then="mount" then-action="stop"/><rsc_order id="y" first="mount" then="app"/>
</constraints></configuration><status/></cib>"#,
        dummy("db"),
        dummy("mount"),
        dummy("app"),
        prefers("db", "n1"),
        prefers("mount", "n2"),
        prefers("app", "n2")
    );
    let source = SourceFile::new("cib.xml", text);
    let parsed = parse(&source).unwrap();
    let cluster = Cluster::new(&parsed, None);
    let drill = Drill::new(&cluster);
    for (event, restarted) in [
        (fails("db", "n1"), &["app", "mount"][..]),
        // Without fencing, nothing is stopped.
        (Event::NodeFails("n1"), &[]),
        (Event::NodeReturns("n1"), &["app", "mount"]),
        (fails("app", "n2"), &[]),
    ] {
        assert_eq!(drill.simulate(&event).restarted, restarted, "{event:?}");
    }
}

/// A service ordered after a clone with two instances restarts only if an instance starts on its own node (checked with
/// `crm_simulate`).
#[test]
fn only_local_clone_instance_restarts_dependent() {
    let cluster = |prefers: &str| {
        format!(
            r#"<cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0"><configuration><crm_config><cluster_property_set id="o"><nvpair id="o-s" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
<nodes><node id="1" uname="n1"/><node id="2" uname="n2"/><node id="3" uname="n3"/></nodes><resources><clone id="c"><meta_attributes id="m"><nvpair id="m-m" name="clone-max" value="2"/></meta_attributes><primitive id="lock" class="ocf" provider="pacemaker" type="Dummy"/></clone>
<primitive id="app" class="ocf" provider="pacemaker" type="Dummy"/></resources><constraints><rsc_location id="l" rsc="app" node="{prefers}" score="100"/><rsc_order id="x" first="c" then="app"/></constraints></configuration><status/></cib>"#
        )
    };
    for (node, event, reason) in [
        // The instance from the lost node moves to the service's node.
        (
            "n3",
            Event::NodeFails("n1"),
            Some("`lock` starts on n3 (`x`)"),
        ),
        (
            "n3",
            Event::NodeStandby("n2"),
            Some("`lock` starts on n3 (`x`)"),
        ),
        ("n3", fails("lock", "n1"), Some("`lock` starts on n3 (`x`)")),
        ("n1", Event::NodeFails("n2"), None),
        ("n1", fails("lock", "n2"), None),
    ] {
        let source = SourceFile::new("cib.xml", cluster(node));
        let parsed = parse(&source).unwrap();
        let cluster = Cluster::new(&parsed, None);
        let outcome = Drill::new(&cluster).simulate(&event);
        let mut restarts = outcome.restarts.iter().filter(|it| it.resource == "app");
        let found = restarts.next().map(|it| it.reason.as_deref().unwrap());
        assert_eq!(found, reason, "{event:?} with the service on {node}");
    }
}
