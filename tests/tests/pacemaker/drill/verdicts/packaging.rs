//! The same damage gives the same state, whether a service runs on cluster nodes, on remote nodes or in a bundle.

use cib_tests::skip::require;
use cib_tests::tools::Tool;

use super::answers::Build;
use super::state::{State, node_of};
use crate::drill::simulation::{with_attribute, without_attribute};

const DATABASE: &str = "\
primitive db redis op monitor interval=10s role=Promoted op monitor interval=11s
primitive vip IPaddr2 params ip=192.0.2.10 op monitor interval=10s
location db-nodes main rule -inf: #uname ne r1 and #uname ne r2
location vip-nodes vip rule -inf: #uname ne r1 and #uname ne r2
colocation vip-with-db inf: vip main:Promoted
";
const REMOTES: &str = "\
primitive r1 ocf:pacemaker:remote op monitor interval=10s
primitive r2 ocf:pacemaker:remote op monitor interval=10s
";

/// The transient attributes that damage a node. `None` deletes one.
const DAMAGE: [(&str, Option<&str>); 7] = [
    ("master-db", Some("-INFINITY")),
    ("master-db", None),
    ("fail-count-db#start_0", Some("INFINITY")),
    ("fail-count-db#monitor_10000", Some("1")),
    ("fail-count-vip#start_0", Some("INFINITY")),
    ("standby", Some("on")),
    ("#health-disk", Some("red")),
];

/// Returns whether the address runs, and the state of monitoring, after some machines were damaged.
fn state_after(
    healthy: &State,
    machines: &[&str],
    (name, value): (&str, Option<&str>),
) -> (bool, String) {
    let mut cib = healthy.cib.clone();
    for machine in machines {
        // The failures of a bundle's primitive are recorded for the node that its container provides.
        let mut replicas = healthy.layout.bundle_nodes.iter().map(String::as_str);
        let replica = replicas.find(|node| {
            name.starts_with("fail-count-db")
                && node_of(&healthy.placement, &node.replace('-', "-podman-")) == Some(machine)
        });
        let node = replica.unwrap_or(machine);
        cib = match value {
            Some(value) => with_attribute(&cib, node, name, value).unwrap(),
            None => without_attribute(&cib, node, name).unwrap(),
        };
    }
    let settled = State::without_failures(&cib, &healthy.layout).unwrap();
    let has_address = node_of(&settled.placement, "vip").is_some();
    (
        has_address,
        Build::This.check(&settled.cib).state().to_owned(),
    )
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn state_does_not_depend_on_the_packaging() {
    if !require("the verdicts for each packaging", &[Tool::CrmSimulate]) {
        return;
    }
    let mut different = Vec::new();
    for promoted in [1, 2] {
        let clone = format!(
            "{DATABASE}clone main db meta promotable=true clone-max=2 promoted-max={promoted}\n"
        );
        let bundle = format!(
            "{DATABASE}bundle main podman image=redis replicas=2 promoted-max={promoted} network control-port=3123 primitive db\n"
        );
        let bundle = bundle.replace("=11s", "=11s meta container-attribute-target=host");
        let members = ["n1", "n2", "r1", "r2"];
        let clusters = [
            State::healthy(&clone, &members),
            State::healthy(&bundle, &members),
            State::healthy(&(clone.clone() + REMOTES), &members[..2]),
        ];
        for cluster in &clusters {
            let check = Build::This.check(&cluster.cib);
            assert_eq!(check.state(), "OK", "{}", check.0);
        }
        for damage in DAMAGE {
            for machines in [&["r1"][..], &["r2"], &["r1", "r2"]] {
                let states = clusters
                    .each_ref()
                    .map(|cluster| state_after(cluster, machines, damage));
                // Before 2.1.7, Pacemaker does not move the promotion of a bundle for an address that has failed.
                let is_comparable = |state: &&(bool, String)| state.0 == states[0].0;
                if states
                    .iter()
                    .filter(is_comparable)
                    .any(|state| *state != states[0])
                {
                    different.push(format!(
                        "{promoted} promoted, {damage:?} on {machines:?}: {states:?}"
                    ));
                }
            }
        }
    }
    assert!(different.is_empty(), "{different:#?}");
}
