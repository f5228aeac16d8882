//! `drill --why`. Each case is a small cluster, an event, and the resource to explain.

use std::fmt::Write as _;
use std::fs;

use super::{is_updating, run_drill_on, stderr, stdout, workspace};

/// A title, the cluster in crm syntax, the event, and the resource to explain. Primitives get a monitor, and default to
/// the `Dummy` agent.
type Case = (&'static str, &'static str, &'static str, &'static str);

const CASES: &[Case] = &[
    (
        "a group follows a resource that failed",
        "primitive registry
primitive confd
primitive search
primitive web
group storage registry confd
group console search web
colocation console-with-storage inf: console storage
location storage-n1 storage 50: n1",
        "console fails",
        "storage",
    ),
    (
        "a member of a group, whose neighbour failed",
        "primitive ip
primitive fs
primitive site
group web ip fs site",
        "site fails",
        "fs",
    ),
    (
        "colocations over two steps",
        "primitive db
primitive vip
primitive shop
colocation vip-with-db inf: vip db
colocation shop-with-vip inf: shop vip
location shop-on-n2 shop 100: n2
location db-not-on-n1 db -inf: n1",
        "start",
        "shop",
    ),
    (
        "wishes that can be outweighed",
        "primitive db
primitive mail
primitive backup
colocation mail-near-db 500: mail db
colocation mail-apart-from-backup -200: mail backup
location backup-on-n1 backup 100: n1
location mail-on-n3 mail 20: n3",
        "start",
        "mail",
    ),
    (
        "a clone that needs another",
        "primitive dlm
primitive fs
clone dlm-clone dlm meta interleave=true
clone fs-clone fs meta interleave=true
colocation fs-with-dlm inf: fs-clone dlm-clone
location dlm-not-on-n1 dlm-clone -inf: n1",
        "dlm fails on n2",
        "fs",
    ),
    (
        "a clone with fewer instances than nodes",
        "primitive cache
clone cache-clone cache meta clone-max=2
location cache-on-n3 cache-clone 50: n3",
        "start",
        "cache",
    ),
    (
        "an address takes the promoted instance along",
        "primitive db
primitive vip
clone db-clone db meta promotable=true
colocation vip-with-db inf: vip db-clone:Master
location db-on-n2 db-clone role=Master 100: n2",
        "vip fails",
        "db",
    ),
    (
        "who runs with the promoted instance",
        "primitive db
primitive vip
clone db-clone db meta promotable=true
colocation vip-with-db inf: vip db-clone:Master
location db-on-n2 db-clone role=Master 100: n2",
        "n2 returns",
        "vip",
    ),
    (
        "a node in standby",
        "primitive db
location db-on-n2 db 100: n2",
        "n2 standby",
        "db",
    ),
    (
        "nothing keeps a resource on its node",
        "primitive a
primitive b
primitive c",
        "n1 returns",
        "c",
    ),
    (
        "stickiness outweighs a preference",
        "primitive db meta resource-stickiness=200
location db-on-n2 db 100: n2",
        "n2 returns",
        "db",
    ),
    (
        "a resource that is tried again on its node",
        "primitive ip
primitive db meta migration-threshold=0
group service ip db",
        "db fails",
        "service",
    ),
    (
        "a rule that asks for what another resource sets",
        "primitive ping ocf:pacemaker:ping
primitive web
clone ping-clone ping
location web-needs-network web rule -inf: not_defined pingd or pingd lte 0",
        "ping fails on n1",
        "web",
    ),
    (
        "an order keeps a resource from starting",
        "primitive key meta target-role=Stopped
primitive disk
primitive db
order key-first key disk
colocation db-with-disk inf: db disk",
        "start",
        "db",
    ),
    (
        "a clone that waits for all instances of another",
        "primitive dlm
primitive fs
primitive web
clone dlm-clone dlm
clone fs-clone fs
order dlm-first dlm-clone fs-clone
order fs-first fs-clone web
location web-on-n2 web 100: n2",
        "n1 returns",
        "web",
    ),
    (
        "one of two that run with the promoted instance fails",
        "primitive db
primitive fs
primitive ip meta resource-stickiness=200
clone db-clone db meta promotable=true
colocation fs-with-db inf: fs db-clone:Master
colocation ip-with-db inf: ip db-clone:Master",
        "fs fails",
        "db",
    ),
];

#[test]
fn explanations_match_golden_file() {
    let mut answers = String::new();
    for (name, resources, event, resource) in CASES {
        let cluster = format!(
            "node 1: n1\nnode 2: n2\nnode 3: n3\n{}\nproperty cib-bootstrap-options: stonith-enabled=false\n",
            with_agents(resources)
        );
        let output = run_drill_on(&cluster, &["--event", event, "--why", resource]);
        assert_eq!(stderr(&output), "", "{name}");
        write!(
            answers,
            "## {name}\n\n{resources}\n\n$ --event '{event}' --why {resource}\n{}\n",
            stdout(&output)
        )
        .unwrap();
    }
    let path = workspace().join("cib-lint/tests/golden/drill-why.txt");
    if is_updating() {
        fs::write(&path, &answers).unwrap();
    }
    let reviewed = fs::read_to_string(&path).unwrap_or_default();
    assert_eq!(
        answers, reviewed,
        "if this is meant, run the test with UPDATE=1"
    );
}

/// Expands shorthand such as `primitive db` by adding an agent and a monitor.
fn with_agents(resources: &str) -> String {
    let lines = resources.lines().map(|line| {
        let Some(primitive) = line.strip_prefix("primitive ") else {
            return line.to_owned();
        };
        let (id, rest) = primitive.split_once(' ').unwrap_or((primitive, ""));
        let agent = if rest.starts_with("ocf:") {
            ""
        } else {
            "ocf:pacemaker:Dummy"
        };
        format!("primitive {id} {agent} {rest} op monitor interval=10s")
    });
    lines.collect::<Vec<_>>().join("\n")
}
