//! Applies changes to a live two-node cluster, and compares the operations that its agents run with the prediction of the diff.

use std::collections::BTreeSet;
use std::time::Duration;

use cib_model::diff::{ActionKind, Diff, DiffOptions};
use cib_model::{SourceFile, parse};
use cib_tests::cluster::{Containers, NODES};

const RESOURCES: &str = r#"<group id="g">DUMMY(a)DUMMY(b)DUMMY(c)</group>DUMMY(d)DUMMY(e)
<clone id="db-clone"><meta_attributes id="db-meta"><nvpair id="db-promotable" name="promotable" value="true"/></meta_attributes>
<primitive id="db" class="ocf" provider="pacemaker" type="Stateful"/></clone>"#;

const CONSTRAINTS: &str = r#"<rsc_order id="g-then-d" first="g" then="d"/><rsc_colocation id="d-with-g" rsc="d" with-rsc="g" score="INFINITY"/>
<rsc_location id="g-place" rsc="g" node="node1" score="10"/><rsc_location id="e-place" rsc-pattern="^e$" node="node1" score="10"/>
<rsc_location id="db-place" rsc="db-clone" role="Promoted" node="node1" score="50"/>"#;

/// Each change replaces a part of the configuration that the previous ones left.
const CHANGES: [(&str, &str, &str); 10] = [
    (
        "a reloadable parameter",
        r#"id="a-fake" name="fake" value="1""#,
        r#"id="a-fake" name="fake" value="2""#,
    ),
    (
        "a parameter that needs a restart",
        "/run/b.state",
        "/run/b2.state",
    ),
    (
        "a new group member",
        r#"<primitive id="c""#,
        r#"DUMMY(x)<primitive id="c""#,
    ),
    (
        "a monitor interval",
        r#"id="d-monitor" name="monitor" interval="60s""#,
        r#"id="d-monitor" name="monitor" interval="70s""#,
    ),
    (
        "a ban",
        r#"rsc="g" node="node1" score="10""#,
        r#"rsc="g" node="node1" score="-INFINITY""#,
    ),
    (
        "a migration",
        r#"rsc-pattern="^e$" node="node1" score="10""#,
        r#"rsc-pattern="^e$" node="node2" score="INFINITY""#,
    ),
    (
        "a ban of the promoted role",
        r#"node="node1" score="50""#,
        r#"node="node1" score="-INFINITY""#,
    ),
    (
        "a stopped group member",
        r#"id="x-role" name="target-role" value="Started""#,
        r#"id="x-role" name="target-role" value="Stopped""#,
    ),
    ("a removed resource", "DUMMY(e)", ""),
    (
        "a stopped clone",
        r#"<nvpair id="db-promotable""#,
        r#"<nvpair id="db-role" name="target-role" value="Stopped"/><nvpair id="db-promotable""#,
    ),
];

fn dummy(id: &str) -> String {
    let migrates = id == "e";
    format!(
        r#"<primitive id="{id}" class="ocf" provider="pacemaker" type="Dummy"><instance_attributes id="{id}-params"><nvpair id="{id}-fake" name="fake" value="1"/><nvpair id="{id}-state" name="state" value="/run/{id}.state"/></instance_attributes><meta_attributes id="{id}-meta"><nvpair id="{id}-role" name="target-role" value="Started"/><nvpair id="{id}-migrate" name="allow-migrate" value="{migrates}"/></meta_attributes><operations><op id="{id}-monitor" name="monitor" interval="60s"/></operations></primitive>"#
    )
}

fn expand(text: &str) -> String {
    ["a", "b", "c", "d", "e", "x"]
        .iter()
        .fold(text.to_owned(), |text, id| {
            text.replace(&format!("DUMMY({id})"), &dummy(id))
        })
}

fn configuration(resources: &str) -> String {
    format!(
        r#"<configuration><crm_config><cluster_property_set id="cib-bootstrap-options"><nvpair id="no-fencing" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
<nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes><resources>{resources}</resources><constraints>{CONSTRAINTS}</constraints>
<rsc_defaults><meta_attributes id="defaults"><nvpair id="stickiness" name="resource-stickiness" value="100"/></meta_attributes></rsc_defaults></configuration>"#
    )
}

fn apply(cluster: &Containers, configuration: &str) {
    let replace = cluster.on(NODES[0], "cibadmin").args([
        "--replace",
        "--scope",
        "configuration",
        "--xml-pipe",
    ]);
    let ran = replace.stdin(configuration).run().unwrap();
    assert_eq!(ran.code, 0, "{ran:?}");
    // An agent's new promotion score starts another transition, which the first wait can miss.
    cluster.settle().unwrap();
    std::thread::sleep(Duration::from_secs(1));
    cluster.settle().unwrap();
}

/// Returns the operations in the log of each node, such as `start a node1`, without probes and monitors.
fn logged(cluster: &Containers) -> [Vec<String>; 2] {
    NODES.map(|node| {
        let log = cluster
            .on(node, "cat")
            .arg("/run/cib-tests/pacemaker.log")
            .run()
            .unwrap()
            .stdout;
        let operations = log.lines().filter_map(|line| {
            let (operation, rest) = line
                .split_once("Result of ")?
                .1
                .split_once(" operation for ")?;
            let resource = rest.split(' ').next()?;
            (!matches!(operation, "probe" | "monitor"))
                .then(|| format!("{operation} {resource} {node}"))
        });
        operations.collect()
    })
}

/// Returns the operations that the predicted actions consist of.
fn predicted(old: &str, new: &str) -> BTreeSet<String> {
    let (old, new) = (SourceFile::new("live", old), SourceFile::new("new", new));
    let diff = Diff::new(
        &parse(&old).unwrap(),
        &parse(&new).unwrap(),
        &DiffOptions::default(),
    )
    .unwrap();
    let effects = diff.effects.unwrap();
    assert!(effects.is_from_status);
    let mut operations = BTreeSet::new();
    for action in effects.actions {
        let (at_source, at_target): (&[&str], &[&str]) = match action.kind {
            ActionKind::Migrate => (&["migrate_to", "stop"], &["migrate_from"]),
            ActionKind::Reload => (&["reload-agent"], &[]),
            ActionKind::Promote => (&["promote"], &[]),
            ActionKind::Demote => (&["demote"], &[]),
            _ => (&["stop"], &["start"]),
        };
        for (names, node) in [(at_source, &action.from), (at_target, &action.to)] {
            operations.extend(
                names.iter().filter_map(|name| {
                    Some(format!("{name} {} {}", action.resource, node.as_ref()?))
                }),
            );
        }
    }
    operations
}

#[test]
#[expect(clippy::print_stdout, reason = "the operations, with `--nocapture`")]
#[ignore = "live: needs a cluster"]
fn live_cluster_does_what_diff_predicts() {
    let Some(cluster) = Containers::require("the diff against a live cluster") else {
        return;
    };
    let mut current = configuration(&expand(RESOURCES));
    apply(&cluster, &current);
    let mut differences = Vec::new();
    for (title, from, to) in CHANGES {
        assert!(current.contains(&expand(from)), "{title}");
        current = current.replace(&expand(from), &expand(to));
        let live = cluster
            .on(NODES[0], "cibadmin")
            .arg("--query")
            .run()
            .unwrap()
            .stdout;
        let (predicted, before) = (predicted(&live, &current), logged(&cluster));
        apply(&cluster, &current);
        let new = logged(&cluster)
            .into_iter()
            .zip(before)
            .flat_map(|(after, before)| after.into_iter().skip(before.len()));
        let real: BTreeSet<_> = new.collect();
        println!("{title}: {real:?}");
        if predicted != real {
            differences.push(format!("{title}: predicted {predicted:?}, real {real:?}"));
        }
    }
    assert_eq!(differences, [""; 0]);
}
