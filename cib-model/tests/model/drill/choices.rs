//! Tests of outcomes that depend on the promotion scores that an agent sets.

use cib_model::drill::{Drill, Event, Harm, HarmKind};
use cib_model::internal::count_runs;
use cib_model::{Cluster, SourceFile, parse};

/// Builds a two-node cluster whose IP address is colocated with the promoted database at `score`.
fn document(score: &str) -> String {
    format!(
        r#"<cib validate-with="pacemaker-3.9"><configuration><crm_config><cluster_property_set id="o"><nvpair id="o-s" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
<nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes>
<resources><clone id="c"><meta_attributes id="c-m"><nvpair id="c-p" name="promotable" value="true"/></meta_attributes>
<primitive id="db" class="ocf" provider="suse" type="SAPHana"/></clone><primitive id="ip" class="ocf" provider="heartbeat" type="IPaddr2"/></resources>
<constraints><rsc_colocation id="k" rsc="ip" with-rsc="c" with-rsc-role="Promoted" score="{score}"/></constraints>
<rsc_defaults><meta_attributes id="d"><nvpair id="d-s" name="resource-stickiness" value="1000"/></meta_attributes></rsc_defaults></configuration></cib>"#
    )
}

/// SAP's agent sets the promotion scores 150 for the primary and 100 for the secondary. With these, `crm_simulate`
/// keeps the database in place when an address colocated at 30 fails, and moves it at 2000. With the scores 10 and 5 it
/// always moves.
#[test]
fn promotion_score_outweighs_only_weak_colocation() {
    for (score, can_stay) in [("30", true), ("2000", false), ("INFINITY", false)] {
        let source = SourceFile::new("cib.xml", document(score));
        let parsed = parse(&source).unwrap();
        let cluster = Cluster::new(&parsed, None);
        let drill = Drill::new(&cluster);
        let start = drill.simulate(&Event::Start);
        let [choice] = &start.alternatives[..] else {
            panic!("{score}: {start:?}");
        };
        let (there, elsewhere) = (choice.node, choice.others.clone());
        assert_ne!(elsewhere, [there], "{score}");
        let outcome = drill.simulate(&Event::ResourceFails {
            resource: "ip",
            instance: None,
            node: there,
        });
        let choices = outcome.alternatives.iter();
        let choices: Vec<_> = choices.map(|it| (it.node, it.others.clone())).collect();
        let expected: &[_] = if can_stay {
            &[(elsewhere[0], vec![there])]
        } else {
            &[]
        };
        assert_eq!(choices, expected, "{score}");
        // After a node failure, only one instance is left to promote.
        assert!(
            drill
                .simulate(&Event::NodeFails(there))
                .alternatives
                .is_empty()
        );
    }
}

/// The cluster has an IP address, a resource that uses it, and a file system that needs the database and the address.
/// DRBD's agent sets the score 10000 for both replicas, so `crm_simulate` moves everything when the file system fails.
/// With the scores 10 and 5, the other resources keep the database in place.
#[test]
fn other_promotion_scores_can_rescue_stopped_resource() {
    let primitive = |id: &str| {
        format!(r#"<primitive id="{id}" class="ocf" provider="pacemaker" type="Dummy"/>"#)
    };
    let with = |rsc: &str, other: &str| {
        format!(
            r#"<rsc_colocation id="{rsc}-{other}" rsc="{rsc}" with-rsc="{other}" score="INFINITY"/>"#
        )
    };
    let with_database = with("fs", "c").replace("/>", r#" with-rsc-role="Promoted"/>"#);
    let constraints = with("source", "ip") + &with_database + &with("fs", "ip");
    let text = document("INFINITY")
        .replace(
            "</resources>",
            &(primitive("source") + &primitive("fs") + "</resources>"),
        )
        .replace("</constraints>", &(constraints + "</constraints>"));
    let source = SourceFile::new("cib.xml", text);
    let parsed = parse(&source).unwrap();
    let cluster = Cluster::new(&parsed, None);
    let drill = Drill::new(&cluster);
    let node = drill.simulate(&Event::Start).alternatives[0].node;
    let fails = |resource| {
        let instance = None;
        let event = Event::ResourceFails {
            resource,
            instance,
            node,
        };
        let choices = drill.simulate(&event).alternatives.into_iter();
        choices.map(|it| it.rescued).collect::<Vec<_>>()
    };
    assert_eq!(fails("fs"), [["fs"]]);
    assert!(fails("ip").is_empty());

    let event = Event::ResourceFails {
        resource: "fs",
        instance: None,
        node,
    };
    let loses_fs = |harms: &[Harm<'_>]| {
        harms
            .iter()
            .any(|harm| (harm.kind, harm.subject) == (HarmKind::RunsNowhere, "fs"))
    };
    assert!(loses_fs(&drill.simulate(&event).harms));
    assert!(!loses_fs(
        &drill.certain_harms(&event, HarmKind::RunsNowhere).unwrap()
    ));
}

#[test]
fn outcome_is_unknown_if_promotion_scores_matter() {
    for (score, is_known) in [("30", false), ("2000", true), ("INFINITY", true)] {
        let source = SourceFile::new("cib.xml", document(score));
        let parsed = parse(&source).unwrap();
        let cluster = Cluster::new(&parsed, None);
        let drill = Drill::new(&cluster);
        let outcome = drill.simulate(&Event::ResourceFails {
            resource: "ip",
            instance: None,
            node: drill.simulate(&Event::Start).alternatives[0].node,
        });
        assert_eq!(outcome.known().is_ok(), is_known, "{score}");
        assert_eq!(outcome.otherwise.is_empty(), is_known, "{score}");
    }
}

/// Matches `crm_simulate --show-scores` of Pacemaker 2.1.5.
#[test]
fn a_negative_stickiness_is_ignored() {
    let start = |stickiness| {
        let source = SourceFile::new("cib.xml", document("0").replace("1000", stickiness));
        let parsed = parse(&source).unwrap();
        let cluster = Cluster::new(&parsed, None);
        format!(
            "{:?}",
            Drill::new(&cluster).placement_after(&Event::Start).unwrap()
        )
    };
    assert_eq!(start("-10"), start("0"));
}

#[test]
fn other_scores_are_tried_only_for_an_assumed_harm() {
    let ban = r#"<rsc_location id="ban" rsc="ip" node="n2" score="-INFINITY"/></constraints>"#;
    let source = SourceFile::new(
        "cib.xml",
        document("INFINITY").replace("</constraints>", ban),
    );
    let parsed = parse(&source).unwrap();
    let cluster = Cluster::new(&parsed, None);
    let drill = Drill::new(&cluster);
    let event = Event::NodeFails("n1");
    let certain = drill.certain_harms(&event, HarmKind::RunsNowhere).unwrap();
    assert!(
        certain.iter().any(|harm| harm.subject == "ip"),
        "{certain:?}"
    );

    let runs = count_runs(&drill);
    assert_eq!(
        drill.certain_harms(&event, HarmKind::NodeFenced),
        Ok(Vec::new())
    );
    assert_eq!(count_runs(&drill), runs + 1);
}
