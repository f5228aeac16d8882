//! Tests of events with bundles, guest and remote nodes and node health, with expected results from `crm_simulate`
//! (Pacemaker 2.1.5).

#![expect(
    clippy::unwrap_used,
    reason = "the helpers of tests fail like the tests"
)]

use cib_model::diff::{Diff, DiffOptions};
use cib_model::drill::{Drill, Event};
use cib_model::value::Version;
use cib_model::{Cluster, SourceFile, parse};

use super::status::{FENCED, UNFENCED, document};
use super::{fails, format_placement};

const BUNDLE: &str = r#"<bundle id="b"><podman image="db" replicas="2" promoted-max="1"/><network control-port="3121"/><primitive id="db"/></bundle>"#;

fn after_in(release: Version, text: &str, event: &Event<'static>) -> String {
    let source = SourceFile::new("cib.xml", text);
    let parsed = parse(&source).unwrap();
    let cluster = Cluster::new(&parsed, Some(release));
    format_placement(&Drill::new(&cluster).placement_after(event).unwrap())
}

fn after(text: &str, event: &Event<'static>) -> String {
    after_in(Version::new(2, 1, 5), text, event)
}

#[test]
fn resource_follows_the_promoted_replica() {
    let colocation = r#"<rsc_colocation id="k" rsc="vip" with-rsc="b" with-rsc-role="Promoted" score="INFINITY"/>"#;
    let text = document(
        UNFENCED,
        &format!(r#"{BUNDLE}<primitive id="vip"/>"#),
        colocation,
        &[],
    );
    assert_eq!(
        after(&text, &Event::Start),
        "b-0:0 n1, b-1:1 n2, b-podman-0:0 n1, b-podman-1:1 n2, db:0 b-0*, db:1 b-1, vip n1"
    );
    assert_eq!(
        after(&text, &Event::NodeFails("n1")),
        "b-0 -, b-1:1 n2, b-podman-0 -, b-podman-1:1 n2, db:1 b-1*, vip n2"
    );

    // Since Pacemaker 2.1.7, the dependent also influences which replica is promoted.
    let text = text.replace(
        "</constraints>",
        r#"<rsc_location id="l" rsc="vip" node="n1" score="-INFINITY"/></constraints>"#,
    );
    assert!(after(&text, &Event::Start).ends_with("vip -"));
    assert!(after_in(Version::new(3, 0, 0), &text, &Event::Start).ends_with("vip n2"));
}

#[test]
fn address_moves_with_its_container() {
    let bundle =
        r#"<bundle id="b"><docker image="web"/><network ip-range-start="192.0.2.1"/></bundle>"#;
    let text = document(UNFENCED, bundle, "", &[]);
    assert_eq!(
        after(&text, &Event::Start),
        "b-docker-0:0 n1, b-ip-192.0.2.1:0 n1"
    );
    assert_eq!(
        after(&text, &fails("b-docker-0", "n1")),
        "b-docker-0:0 n2, b-ip-192.0.2.1:0 n2"
    );
}

#[test]
fn guest_moves_with_its_machine() {
    let resources = r#"<primitive id="vm"><meta_attributes id="m"><nvpair id="v" name="remote-node" value="guest"/></meta_attributes></primitive><primitive id="a"/>"#;
    let text = document(
        UNFENCED,
        resources,
        r#"<rsc_location id="l" rsc="a" node="guest" score="100"/>"#,
        &[],
    );
    assert_eq!(after(&text, &Event::Start), "a guest, guest n1, vm n1");
    for event in [
        Event::NodeStandby("n1"),
        fails("vm", "n1"),
        fails("guest", "n1"),
    ] {
        assert_eq!(
            after(&text, &event),
            "a guest, guest n2, vm n2",
            "{event:?}"
        );
    }
}

#[test]
fn only_a_failed_connection_fences_a_remote_node() {
    let source = SourceFile::new(
        "cib.xml",
        document(FENCED, r#"<remote id="r"/><device id="f"/>"#, "", &[]),
    );
    let parsed = parse(&source).unwrap();
    let cluster = Cluster::new(&parsed, None);
    let drill = Drill::new(&cluster);
    assert_eq!(drill.simulate(&fails("r", "n1")).to_fence, Some("r"));
    assert_eq!(drill.simulate(&fails("f", "n2")).to_fence, None);
}

#[test]
fn health_strategy_decides_which_colors_ban() {
    for (strategy, color, expected) in [
        ("migrate-on-red", "red", "a n2"),
        ("migrate-on-red", "yellow", "a n1"),
        ("only-green", "yellow", "a n2"),
        ("none", "red", "a n1"),
    ] {
        let options =
            format!(r#"{UNFENCED}<nvpair id="h" name="node-health-strategy" value="{strategy}"/>"#);
        let node = format!(
            r##"<node id="n1" uname="n1"><instance_attributes id="i"><nvpair id="v" name="#health-disk" value="{color}"/></instance_attributes></node>"##
        );
        let text = document(&options, r#"<primitive id="a"/>"#, "", &[])
            .replace(r#"<node id="n1" uname="n1"/>"#, &node);
        assert_eq!(after(&text, &Event::Start), expected, "{strategy} {color}");
    }
}

#[test]
fn new_image_restarts_a_bundle() {
    let old = document(
        UNFENCED,
        &BUNDLE.replace(r#"replicas="2" promoted-max="1""#, ""),
        "",
        &[],
    );
    for (image, expected) in [("db:2", &["b-0", "b-podman-0", "db"][..]), ("db", &[])] {
        let new = SourceFile::new(
            "new.xml",
            old.replace(r#"image="db""#, &format!(r#"image="{image}""#)),
        );
        let old = SourceFile::new("old.xml", old.as_str());
        let diff = Diff::new(
            &parse(&old).unwrap(),
            &parse(&new).unwrap(),
            &DiffOptions::default(),
        )
        .unwrap();
        let actions = diff.effects.unwrap().actions;
        assert!(
            actions
                .iter()
                .all(|it| it.kind.name() == "restart" && !it.causes.is_empty()),
            "{actions:?}"
        );
        let mut restarted: Vec<_> = actions.iter().map(|it| &it.resource).collect();
        restarted.sort();
        assert_eq!(restarted, expected);
    }
}
