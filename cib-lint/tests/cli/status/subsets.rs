//! Fewer files give a shorter history, never another one.
//!
//! A recording is a folder with one folder for each node, and beside it a later CIB, `NAME.after.xml`.

use std::fs;
use std::path::{Path, PathBuf};

use cib_model::value::{Date, Scalar as _};
use cib_tests::sample_size::sweep;
use cib_tests::text::Assertions as _;
use serde_json::Value;

use crate::support::sandbox::Sandbox;

const RECORDINGS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../tests/fixtures/recordings");

fn files_in(folder: &Path) -> Vec<PathBuf> {
    let mut files = Vec::new();
    for entry in fs::read_dir(folder).unwrap() {
        match entry.unwrap().path() {
            path if path.is_dir() => files.extend(files_in(&path)),
            path => files.push(path),
        }
    }
    files.sort();
    files
}

/// Returns the arguments for each part that can be missing: the inputs of a node, its logs, the later CIB, and the history of
/// the fencer.
fn parts(recording: &Path) -> Vec<Vec<String>> {
    let text = |path: &Path| path.to_str().unwrap().to_owned();
    let mut parts = Vec::new();
    for entry in fs::read_dir(recording).unwrap() {
        let path = entry.unwrap().path();
        if path.is_dir() {
            let files = files_in(&path).into_iter().map(|file| text(&file));
            let (inputs, logs): (Vec<_>, Vec<_>) = files.partition(|file| file.contains("/pe-"));
            parts.extend([inputs, logs]);
        } else if path.ends_with("crm_mon.xml") {
            parts.push(vec!["--fencing-history".to_owned(), text(&path)]);
        }
    }
    parts.push(vec![text(&recording.with_extension("after.xml"))]);
    parts.retain(|part| !part.is_empty());
    parts
}

fn incidents(arguments: &[String]) -> Vec<Value> {
    let arguments = ["status", "--history", "--format=json"]
        .into_iter()
        .chain(arguments.iter().map(String::as_str));
    let run = Sandbox::new(&[]).run(&arguments.collect::<Vec<_>>());
    // Too few files give no report.
    let report: Value = serde_json::from_str(&run.stdout).unwrap_or_default();
    report["incidents"].as_array().cloned().unwrap_or_default()
}

fn events(incident: &Value) -> &[Value] {
    incident["events"].as_array().unwrap()
}

/// Returns whether two events are the same. A move is a start if the file with the stop is missing.
fn is_same(one: &Value, other: &Value) -> bool {
    let kind = |event: &Value| match event["kind"].as_str().unwrap() {
        "move" | "restart" => "start".to_owned(),
        kind => kind.to_owned(),
    };
    let seconds = |event: &Value| {
        Some(
            Date::read(event["time"].as_str()?)
                .ok()?
                .in_zone(0)
                .epoch_seconds(),
        )
    };
    let is_close = seconds(one)
        .zip(seconds(other))
        .is_none_or(|(one, other)| one.abs_diff(other) <= 30);
    kind(one) == kind(other)
        && one["resource"] == other["resource"]
        && one["node"] == other["node"]
        && is_close
}

/// Returns the fencings and moves of an incident that did not happen, or that had another trigger.
fn contradictions(incident: &Value, truth: &[Value]) -> Vec<String> {
    let trigger = events(incident)
        .first()
        .filter(|first| first["message"] == incident["trigger"]);
    let mut found = Vec::new();
    for event in events(incident) {
        if event["certainty"] == "planned"
            || !["fenced", "move", "start", "promote"]
                .iter()
                .any(|kind| event["kind"] == *kind)
        {
            continue;
        }
        let mut real = truth
            .iter()
            .filter(|real| events(real).iter().any(|other| is_same(event, other)))
            .peekable();
        let has_trigger = |real: &Value| {
            trigger.is_none_or(|trigger| events(real).iter().any(|other| is_same(trigger, other)))
        };
        if real.peek().is_none() {
            found.push(format!("{} did not happen", event["message"]));
        } else if !real.any(has_trigger) {
            found.push(format!(
                "{} does not follow from {}",
                event["message"], incident["trigger"]
            ));
        }
    }
    found
}

#[test]
#[ignore = "slow: many combinations"]
fn no_subset_contradicts_all_files() {
    let (mut subsets, mut wrong) = (0, Vec::new());
    for entry in fs::read_dir(RECORDINGS).unwrap() {
        let recording = entry.unwrap().path();
        if !recording.is_dir() || !recording.with_extension("after.xml").exists() {
            continue;
        }
        let parts = parts(&recording);
        let truth = incidents(&parts.concat());
        assert!(!truth.is_empty(), "{}", recording.display());
        let name = recording.file_name().unwrap().display();
        for subset in sweep(1..(1_usize << parts.len()) - 1, |subset| {
            format!("{name} {subset}")
        }) {
            let chosen = parts
                .iter()
                .enumerate()
                .filter(|(index, _)| subset & (1 << index) != 0);
            let arguments: Vec<_> = chosen.flat_map(|(_, part)| part.clone()).collect();
            subsets += 1;
            let incidents = incidents(&arguments);
            if let Some(first) = incidents
                .iter()
                .flat_map(|incident| contradictions(incident, &truth))
                .next()
            {
                wrong.push(format!("{name} ({subset:b}): {first}"));
            }
        }
    }
    assert!(
        subsets > 0 && wrong.is_empty(),
        "{} of {subsets}:\n{}",
        wrong.len(),
        wrong.join("\n")
    );
}

/// Returns the text of the history of a crashed DC from these files, since shortly before the crash.
fn dc_crash(files: &[&str], options: &[&str]) -> String {
    let files: Vec<_> = files
        .iter()
        .map(|file| format!("{RECORDINGS}/dc-crash{file}"))
        .collect();
    let mut arguments = vec!["status", "--history", "--since", "2026-12-30T07:04:30"];
    arguments.extend(
        options
            .iter()
            .copied()
            .chain(files.iter().map(String::as_str)),
    );
    let text = Sandbox::new(&[]).run(&arguments).stdout;
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

fn assert_contains(text: &str, parts: &[&str]) {
    let mut rest = text;
    for part in parts {
        assert!(rest.contains(part), "no `{part}` in its place: {text}");
        rest = rest.split_once(part).unwrap().1;
    }
}

#[test]
fn survivor_blames_the_crash_and_names_the_gap() {
    assert_contains(
        &dc_crash(&["/node2", ".after.xml"], &[]),
        &[
            "add the files of node1",
            "07:06:20 node1 was fenced; web was down for up to 19s",
            "07:05:56 log of node2: corosync: [TOTEM ] A processor failed",
            "07:06:02 trigger: node1 left the cluster unexpectedly",
            "07:06:20 node1 was fenced by node2",
            "07:06:20 web moved from node1 to node2",
        ],
    );
}

#[test]
fn fenced_node_learns_of_its_fencing() {
    let history = format!("{RECORDINGS}/dc-crash/crm_mon.xml");
    for files in [&["/node1", ".after.xml"][..], &[".after.xml"]] {
        assert_contains(
            &dc_crash(files, &["--fencing-history", &history]),
            &[
                "add the files of node2",
                "07:06:20 node1 was fenced by node2",
            ],
        );
    }
    assert_contains(
        &dc_crash(&["/node1", ".after.xml"], &[]),
        &["07:04:45 web restarted on node1"],
    );
}

#[test]
fn loss_in_a_log_gives_no_downtime() {
    let text = dc_crash(&["/node2/syslog", "/node1", ".after.xml"], &[]);
    assert_contains(
        &text,
        &["node1 was fenced", "trigger: node1 left the cluster"],
    );
    text.assert_lacks("from the detection");
}

#[test]
fn failover_belongs_to_the_crash() {
    let text = dc_crash(&["/node1", "/node2", ".after.xml"], &[]);
    assert_eq!(text.matches("web moved").count(), 1, "{text}");
    assert_contains(
        &text,
        &[
            "trigger: node1 left the cluster",
            "web moved from node1 to node2",
        ],
    );
}

#[test]
fn page_is_titled_after_the_incident() {
    let page = dc_crash(&["/node1", "/node2", ".after.xml"], &["--format=html"]);
    assert_contains(
        &page,
        &[
            "<title>",
            "2026-12-30 07:06:20 UTC: node1 was fenced",
            "</title>",
            "07:06:20 node1 fenced",
        ],
    );
}
