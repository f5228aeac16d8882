//! Checks that the model finds exactly the ordering loops that make the real scheduler's transition stall.
//!
//! `CIB_FULL=1` tests more documents, and `CIB_SEED` selects different ones.

use std::fmt::Write as _;
use std::{fs, thread};

use cib_model::analysis;
use cib_model::{Cluster, SourceFile, Version, parse};
use cib_tests::random::Random;
use cib_tests::run::Invocation;
use cib_tests::sample_size::{sample_or_full, seed};
use cib_tests::skip::require;
use cib_tests::tools::{self, Tool};

/// The Pacemaker release in Debian 12.
const INSTALLED_VERSION: Version = Version::new(2, 1, 5);

/// Primitives, an ordered and an unordered group, clones (two of them with one promoted instance), a bundle, a template
/// and a tag.
const RESOURCES: &str = r#"
<template id="T" class="ocf" provider="pacemaker" type="Dummy"/>
<primitive id="A" class="ocf" provider="pacemaker" type="Dummy"/>
<primitive id="B" class="ocf" provider="pacemaker" type="Dummy"/>
<primitive id="P" template="T"/>
<primitive id="Q" template="T"/>
<group id="G">
  <primitive id="G1" class="ocf" provider="pacemaker" type="Dummy"/>
  <primitive id="G2" class="ocf" provider="pacemaker" type="Dummy"/>
  <primitive id="G3" class="ocf" provider="pacemaker" type="Dummy"/>
</group>
<group id="U">
  <meta_attributes id="u"><nvpair id="u-1" name="ordered" value="false"/></meta_attributes>
  <primitive id="U1" class="ocf" provider="pacemaker" type="Dummy"/>
  <primitive id="U2" class="ocf" provider="pacemaker" type="Dummy"/>
</group>
<clone id="C">
  <meta_attributes id="c"><nvpair id="c-1" name="interleave" value="true"/></meta_attributes>
  <primitive id="C1" class="ocf" provider="pacemaker" type="Dummy"/>
</clone>
<clone id="D"><group id="D0">
  <primitive id="D1" class="ocf" provider="pacemaker" type="Dummy"/>
</group></clone>
<clone id="M">
  <meta_attributes id="m"><nvpair id="m-1" name="promotable" value="true"/></meta_attributes>
  <primitive id="M1" class="ocf" provider="pacemaker" type="Stateful"/>
</clone>
<clone id="N">
  <meta_attributes id="n"><nvpair id="n-1" name="promotable" value="true"/></meta_attributes>
  <primitive id="N1" class="ocf" provider="pacemaker" type="Stateful"/>
</clone>"#;

const TAGS: &str = r#"<tags><tag id="X"><obj_ref id="A"/><obj_ref id="G2"/></tag></tags>"#;

/// Constraints that give the promotable clones a node to be promoted on.
const PROMOTED: &str = r#"
<rsc_location id="on-m" rsc="M" node="node1" role="Promoted" score="100"/>
<rsc_location id="on-n" rsc="N" node="node1" role="Promoted" score="100"/>
<rsc_location id="on-m2" rsc="M" node="node2" role="Promoted" score="50"/>
<rsc_location id="on-n2" rsc="N" node="node2" role="Promoted" score="50"/>"#;

const NAMES: [&str; 16] = [
    "A", "B", "A", "B", "P", "T", "G", "G1", "G2", "G3", "U", "U1", "C", "D", "M", "X",
];

/// The resources whose actions may include promotion.
const PROMOTABLE: [&str; 2] = ["M", "N"];

/// The transition that the cluster is asked to perform.
#[derive(Debug, Clone, Copy)]
enum Task {
    /// Start all resources.
    Start,
    /// Stop all resources.
    Stop,
    /// Move all resources from one node to the other.
    Move,
}

fn document(constraints: &str, status: &str, task: Task) -> String {
    let stop = match task {
        Task::Stop => r#"<nvpair id="o-stop" name="stop-all-resources" value="true"/>"#,
        Task::Start | Task::Move => "",
    };
    let standby = match task {
        Task::Move => {
            r#"<instance_attributes id="s"><nvpair id="s-1" name="standby" value="true"/></instance_attributes>"#
        }
        Task::Start | Task::Stop => "",
    };
    format!(
        r#"<cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0" have-quorum="1"><configuration>
<crm_config><cluster_property_set id="o"><nvpair id="o-fencing" name="stonith-enabled" value="false"/>{stop}</cluster_property_set></crm_config>
<nodes><node id="1" uname="node1">{standby}</node><node id="2" uname="node2"/></nodes>
<resources>{RESOURCES}</resources><constraints>{PROMOTED}{constraints}</constraints>{TAGS}
</configuration>{status}</cib>"#
    )
}

fn online_status(names: &[&str]) -> String {
    let mut status = String::from("<status>");
    for (at, name) in ["node1", "node2"].into_iter().enumerate() {
        if names.contains(&name) {
            let id = at + 1;
            write!(status, r#"<node_state id="{id}" uname="{name}" in_ccm="true" crmd="online" join="member" expected="member"/>"#).unwrap();
        }
    }
    status + "</status>"
}

/// Returns the status of a cluster that has started everything on these nodes without any order.
fn started_status(nodes: &[&str]) -> String {
    let file = tempfile::NamedTempFile::new().unwrap();
    let text = document("", &online_status(nodes), Task::Start);
    let ran = Invocation::new("crm_simulate")
        .args(["-S", "-p", "-O"])
        .arg(file.path())
        .stdin(text)
        .run()
        .unwrap();
    assert_eq!(ran.code, 0, "{ran:?}");
    let text = fs::read_to_string(file.path()).unwrap();
    let start = text.find("<status>").unwrap();
    let end = text.find("</cib>").unwrap();
    let mut status = text[start..end].to_owned();
    if nodes == ["node1"] {
        let other = online_status(&["node2"]);
        let other = &other["<status>".len()..];
        status = status.replace("</status>", other);
    }
    status
}

/// Returns the tasks on which the real scheduler stalls or aborts, each with whether the cause is a loop. With
/// `kind="Serialize"`, 2.1.5 may also wait for an action that is not scheduled, which is not a loop.
fn stalled_tasks(constraints: &str, everywhere: &str, on_one: &str) -> Vec<(Task, bool)> {
    let tasks = [
        (Task::Start, online_status(&["node1", "node2"])),
        (Task::Stop, everywhere.to_owned()),
        (Task::Move, on_one.to_owned()),
    ];
    let mut stuck = Vec::new();
    for (task, status) in tasks {
        let ran = tools::crm_simulate(document(constraints, &status, task), &["-VV"]).unwrap();
        assert!(matches!(ran.code, 0 | 1 | 134), "{constraints}: {ran:?}");
        if ran.code != 0 {
            stuck.push((task, !ran.stderr.contains("Unresolved dependency")));
        }
    }
    stuck
}

/// Returns whether the model finds a loop, and whether it finds an action ordered before itself.
fn detected_loops(constraints: &str) -> (bool, bool) {
    let text = document(constraints, "", Task::Start);
    let source = SourceFile::new("cib", text);
    let parsed = parse(&source).unwrap();
    let cluster = Cluster::new(&parsed, Some(INSTALLED_VERSION));
    let orderings = cluster.orderings();
    let with_itself = orderings.iter().any(|it| it.with_itself().is_some());
    (!analysis::ordering_loops(&cluster).is_empty(), with_itself)
}

/// Generates a few order constraints, with or without sets.
fn random_orders(random: &mut Random) -> String {
    let mut text = String::new();
    for number in 0..=random.below(4) {
        let kind = *random.pick(&["", "", "", " kind=\"Optional\"", " kind=\"Serialize\""]);
        let symmetrical = *random.pick(&["", "", "", " symmetrical=\"false\""]);
        let is_serial = kind.contains("Serialize");
        let symmetrical = if is_serial { "" } else { symmetrical };
        write!(text, r#"<rsc_order id="o{number}"{kind}{symmetrical}"#).unwrap();
        if random.once_in(3) {
            text.push('>');
            let action = *random.pick(&["start", "start", "start", "stop"]);
            for set in 0..=random.below(3) {
                resource_set(&mut text, &format!("o{number}-{set}"), action, random);
            }
            text.push_str("</rsc_order>");
        } else {
            let (first, first_action) = random_action(random);
            let (then, then_action) = random_action(random);
            // A stop that waits for a start may wait forever even without a loop, so avoid that.
            let is_up = |action: &str| matches!(action, "start" | "promote");
            let turns = is_up(first_action) && !is_up(then_action);
            let then_action = if turns || is_serial {
                first_action
            } else {
                then_action
            };
            write!(text, r#" first="{first}" then="{then}" first-action="{first_action}" then-action="{then_action}"/>"#).unwrap();
        }
    }
    text
}

fn random_action(random: &mut Random) -> (&'static str, &'static str) {
    if random.once_in(5) {
        let action = random.pick(&["start", "promote", "promote", "demote", "stop"]);
        (*random.pick(&PROMOTABLE), *action)
    } else {
        let action = random.pick(&["start", "start", "start", "start", "start", "stop"]);
        (*random.pick(&NAMES), *action)
    }
}

fn resource_set(text: &mut String, id: &str, action: &str, random: &mut Random) {
    let attributes = [
        "",
        "",
        r#" sequential="false""#,
        r#" sequential="false" require-all="false""#,
        r#" require-all="false""#,
        r#" kind="Optional""#,
    ];
    write!(
        text,
        r#"<resource_set id="{id}" action="{action}"{}>"#,
        random.pick(&attributes)
    )
    .unwrap();
    for _ in 0..=random.below(3) {
        write!(text, r#"<resource_ref id="{}"/>"#, random.pick(&NAMES)).unwrap();
    }
    text.push_str("</resource_set>");
}

#[test]
#[expect(
    clippy::print_stdout,
    reason = "what was compared is told to whoever asks with --nocapture"
)]
#[ignore = "offline: needs crm_simulate"]
fn scheduler_stalls_exactly_on_detected_loops() {
    if !require("loops of orders", &[Tool::CrmSimulate]) {
        return;
    }
    let documents = sample_or_full(100, 5_000);
    let seed = seed();
    let everywhere = started_status(&["node1", "node2"]);
    let on_one = started_status(&["node1"]);
    let check = |at: u64| {
        let constraints = random_orders(&mut Random::new(
            seed.wrapping_mul(1_000_003).wrapping_add(at),
        ));
        let (has_loop, with_itself) = detected_loops(&constraints);
        let stuck = stalled_tasks(&constraints, &everywhere, &on_one);
        let wrong = if has_loop || with_itself {
            stuck.is_empty()
        } else {
            stuck.iter().any(|(_, in_loop)| *in_loop)
        };
        let report =
            format!("{at}: loop {has_loop}, itself {with_itself}, stuck {stuck:?}\n{constraints}");
        (wrong.then_some(report), !stuck.is_empty())
    };
    let threads = 2;
    let results: Vec<_> = thread::scope(|scope| {
        let check = &check;
        let workers: Vec<_> = (0..threads)
            .map(|first| {
                let own = (first..documents).step_by(usize::try_from(threads).unwrap());
                scope.spawn(move || own.map(check).collect::<Vec<_>>())
            })
            .collect();
        let results = workers.into_iter();
        results.flat_map(|worker| worker.join().unwrap()).collect()
    });
    let stuck = results.iter().filter(|(_, stuck)| *stuck).count();
    println!("{documents} documents, {stuck} of them stuck, seed {seed}");
    let wrong: Vec<_> = results.into_iter().filter_map(|(wrong, _)| wrong).collect();
    assert!(
        wrong.is_empty(),
        "{} wrong\n{}",
        wrong.len(),
        wrong.join("\n")
    );
    assert!(stuck > 0);
}
