//! Tests of the queries that the manual shows: nodes, parameters, constraints and fence targets.

#![expect(
    clippy::unwrap_used,
    reason = "clippy sees tests only in the functions marked so, and this file is nothing else"
)]

use cib_model::cluster::{
    ClusterConstraint, ClusterNode, ClusterResource, ConstraintElement, Target, Targets,
};
use cib_model::input::Translation;
use cib_model::value::Score;
use cib_model::{Cluster, SourceFile, parse};

const RESOURCES: &str = r#"<resources>
<template id="address" class="ocf" provider="heartbeat" type="IPaddr2"><instance_attributes id="address-p">
  <nvpair id="address-nic" name="nic" value="eth0"/>
</instance_attributes></template>
<primitive id="vip" template="address">
  <instance_attributes id="vip-p">
    <nvpair id="vip-ip" name="ip" value="192.0.2.1"/><nvpair id="vip-key" name="key" value="lrm://"/>
  </instance_attributes>
  <instance_attributes id="vip-b" score="9">
    <rule id="on-b" score="0"><expression id="is-b" attribute="site" operation="eq" value="b"/></rule>
    <nvpair id="vip-b-ip" name="ip" value="192.0.2.2"/>
  </instance_attributes>
</primitive>
<group id="site"><primitive id="web" class="systemd" type="nginx"/></group>
<primitive id="db" class="systemd" type="postgresql"/>
<primitive id="listed" class="stonith" type="fence_xvm"><instance_attributes id="listed-p">
  <nvpair id="listed-map" name="pcmk_host_map" value="a:vm-a;b:vm-b"/>
</instance_attributes></primitive>
<primitive id="dynamic" class="stonith" type="fence_xvm"/>
</resources>"#;

fn with_xml(xml: &str, check: impl FnOnce(&Cluster<'_>)) {
    let source = SourceFile::new("cib.xml", xml);
    check(&Cluster::new(&parse(&source).unwrap(), None));
}

fn with_constraints(constraints: &str, check: impl FnOnce(&Cluster<'_>)) {
    let xml = format!(
        r#"<configuration><crm_config/><nodes><node id="1" uname="a"/><node id="2" uname="b"/></nodes>{RESOURCES}
        <constraints>{constraints}</constraints>
        <tags><tag id="both"><obj_ref id="vip"/><obj_ref id="db"/></tag></tags></configuration>"#
    );
    with_xml(&xml, check);
}

fn ids(constraints: Option<Vec<ClusterConstraint<'_>>>) -> Vec<&str> {
    constraints
        .unwrap()
        .iter()
        .map(ClusterConstraint::id)
        .collect()
}

/// Returns the ids of the resources of the first constraint.
fn resource_ids(cluster: &Cluster<'_>) -> Option<String> {
    let resources = cluster.resources_of(&cluster.constraints().unwrap()[0])?;
    let ids: Vec<_> = resources.into_iter().map(ClusterResource::id).collect();
    Some(ids.join(" "))
}

/// Returns the pairs of the first colocation.
fn pairs(cluster: &Cluster<'_>) -> Option<Vec<String>> {
    let pairs = cluster.pairs_of(cluster.cib.colocations().next().unwrap())?;
    let described = pairs.iter().map(|pair| {
        let (dependent, primary) = (pair.dependent.resource, pair.primary.resource);
        format!("{} with {}: {:?}", dependent.id(), primary.id(), pair.score)
    });
    Some(described.collect())
}

#[test]
fn lists_all_kinds_of_constraint_in_document_order() {
    let constraints = r#"<rsc_ticket id="t" rsc="db" ticket="east"/>
        <rsc_order id="o" first="db" then="site"/>
        <rsc_location id="l" rsc="db" node="a" score="50"/>
        <rsc_colocation id="c" rsc="site" with-rsc="vip" score="INFINITY"/>"#;
    with_constraints(constraints, |cluster| {
        let all = cluster.constraints().unwrap();
        let answers: Vec<_> = all
            .iter()
            .map(|it| (it.id(), it.kind(), it.score(), it.node(), it.ticket()))
            .collect();
        assert_eq!(
            answers,
            [
                ("t", "ticket", None, None, Some("east")),
                ("o", "order", None, None, None),
                ("l", "location", Some(Score::new(50)), Some("a"), None),
                ("c", "colocation", Some(Score::INFINITY), None, None),
            ]
        );
        assert!(matches!(all[1].element, ConstraintElement::Order(_)));
        assert_eq!(ids(cluster.locations()), ["l"]);
        assert_eq!(ids(cluster.colocations()), ["c"]);
        assert_eq!(ids(cluster.orders()), ["o"]);
        assert_eq!(ids(cluster.tickets()), ["t"]);
    });
}

#[test]
fn missing_constraints_are_unknown_not_empty() {
    let excerpt = r#"<rsc_location id="l" rsc="db" node="a" score="50"/>"#;
    for fragment in [RESOURCES, excerpt] {
        with_xml(fragment, |cluster| {
            assert!(cluster.constraints().is_none() && cluster.locations().is_none());
            assert!(cluster.orders().is_none() && cluster.tickets().is_none());
            assert!(cluster.colocations().is_none());
        });
    }
    with_xml("<constraints/>", |cluster| {
        assert!(cluster.constraints().unwrap().is_empty());
    });
}

#[test]
fn resolves_sets_tags_templates_and_patterns() {
    let set =
        r#"<resource_set id="s"><resource_ref id="site"/><resource_ref id="both"/></resource_set>"#;
    for (constraint, expected) in [
        (
            r#"<rsc_order id="o" first="db" then="site"/>"#,
            Some("db site"),
        ),
        (
            &format!(r#"<rsc_ticket id="t">{set}</rsc_ticket>"#),
            Some("site vip db"),
        ),
        (r#"<rsc_location id="l" rsc="address"/>"#, Some("vip")),
        (
            r#"<rsc_location id="l" rsc-pattern="^d"/>"#,
            Some("db dynamic"),
        ),
        // A pattern matches only top-level resources.
        (r#"<rsc_location id="l" rsc-pattern="^web$"/>"#, Some("")),
        (r#"<rsc_location id="l" rsc-pattern="("/>"#, None),
        (r#"<rsc_order id="o" first="db" then="gone"/>"#, None),
        (
            r#"<rsc_order id="o"><resource_set id-ref="gone"/></rsc_order>"#,
            None,
        ),
    ] {
        with_constraints(constraint, |cluster| {
            assert_eq!(resource_ids(cluster).as_deref(), expected, "{constraint}");
        });
    }
}

#[test]
fn selected_resources_are_unknown_without_their_section() {
    for selector in [r#"rsc="db""#, r#"rsc="both""#, r#"rsc-pattern=".*""#] {
        let xml = format!(
            r#"<configuration><constraints><rsc_location id="l" {selector}/></constraints>
            <tags><tag id="both"><obj_ref id="db"/></tag></tags></configuration>"#
        );
        with_xml(&xml, |cluster| assert_eq!(resource_ids(cluster), None));
    }
}

#[test]
fn score_is_unknown_unless_it_always_applies() {
    let rule = r#"<rule id="r" score="9"><expression id="e" attribute="site" operation="defined"/></rule>"#;
    let set = r#"<resource_set id="s" score="9"><resource_ref id="db"/></resource_set>"#;
    for (attributes, children, expected) in [
        (r#"node="a" score="0""#, "", Some(Score::ZERO)),
        (r#"node="a" score="high""#, "", None),
        (r#"node="a" score="yellow""#, "", None),
        (r#"score="5""#, rule, None),
        (r#"node="a" score="5""#, set, None),
        (
            r#"node="a" score="5""#,
            &format!("<lifetime>{rule}</lifetime>"),
            None,
        ),
    ] {
        let location = format!(r#"<rsc_location id="l" {attributes}>{children}</rsc_location>"#);
        with_constraints(&location, |cluster| {
            assert_eq!(
                cluster.locations().unwrap()[0].score(),
                expected,
                "{location}"
            );
        });
    }
}

#[test]
fn placeholder_is_not_a_score_of_zero() {
    for (written, expected) in [("{{score}}", None), ("50", Some(Score::new(50)))] {
        let text = format!(
            "node 1: a
primitive web systemd:nginx
primitive db systemd:postgresql
location l web {written}: a
colocation c {written}: web db
property cib-bootstrap-options: dc-version=2.1.5 cluster-infrastructure=corosync
"
        );
        let translation = Translation::of(&SourceFile::new("cib.crm", text)).unwrap();
        let parsed = translation.parse().unwrap();
        let cluster = Cluster::new(&parsed, None);
        assert_eq!(cluster.locations().unwrap()[0].score(), expected);
        assert_eq!(
            pairs(&cluster).unwrap(),
            [format!("web with db: {expected:?}")]
        );
    }
}

#[test]
fn pairs_are_unknown_without_their_resources() {
    let colocation = r#"<rsc_colocation id="c" rsc="both" with-rsc="site" score="5"/>"#;
    with_constraints(colocation, |cluster| {
        let expected = ["vip with site: Some(5)", "db with site: Some(5)"];
        assert_eq!(pairs(cluster).unwrap(), expected);
    });
    with_xml(
        &format!("<constraints>{colocation}</constraints>"),
        |cluster| {
            assert_eq!(pairs(cluster), None);
        },
    );
}

#[test]
fn conditional_and_hidden_values_are_not_known() {
    with_constraints("", |cluster| {
        let vip = cluster.primitive("vip").unwrap();
        let value = |name| vip.parameter(name).map(|setting| setting.known_value());
        assert_eq!(value("nic"), Some(Some("eth0")));
        assert_eq!([value("ip"), value("key")], [Some(None); 2]);
        assert_eq!(value("cidr_netmask"), None);
        assert_eq!(vip.parameters().len(), 4);
        assert!(cluster.knows_parameters(vip));
        assert!(cluster.primitive("site").is_none());
    });
}

#[test]
fn excerpt_may_lack_inherited_parameters() {
    with_xml(r#"<primitive id="vip" template="address"/>"#, |cluster| {
        assert!(!cluster.knows_parameters(cluster.primitive("vip").unwrap()));
    });
}

#[test]
fn dynamic_targets_are_unknown_not_empty() {
    with_constraints("", |cluster| {
        let listed = cluster.fence_device("listed").unwrap();
        let targets: Vec<_> = listed.known_targets().iter().map(Target::name).collect();
        let nodes: Vec<_> = cluster
            .nodes()
            .unwrap()
            .iter()
            .map(ClusterNode::name)
            .collect();
        assert_eq!((targets, nodes), (vec!["a", "b"], vec!["a", "b"]));
        assert!(matches!(listed.targets(), Targets::Known(_)));
        let map = listed.parameter("pcmk_host_map").unwrap();
        assert_eq!(map.known_value(), Some("a:vm-a;b:vm-b"));
        assert_eq!(listed.parameters().len(), 1);

        let dynamic = cluster.fence_device("dynamic").unwrap();
        assert_eq!(dynamic.targets(), &Targets::Unknown);
    });
}
