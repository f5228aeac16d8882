//! Tests of the drill on small clusters, one per kind of decision, with expected results from `crm_simulate` (Pacemaker
//! 2.1.5).

mod capacity;
mod choices;
mod clones;
mod guests;
mod harm;
mod plan;
mod restarts;
mod status;

use std::fmt::Write as _;

use cib_model::drill::{Drill, Event, InstanceRole, Placement};
use cib_model::internal::count_runs;
use cib_model::value::Version;
use cib_model::{Cluster, SourceFile, parse};

/// A test cluster with three nodes: `n1` at the site `west`, `n2` and `n3` at `east`.
struct Case {
    name: &'static str,
    /// The resources as XML. All primitives get the agent `Dummy`.
    resources: &'static str,
    constraints: &'static str,
    /// Each event with the expected placement after it. `-` means stopped, and `*` promoted.
    events: &'static [(Event<'static>, &'static str)],
}

const fn fails(resource: &'static str, node: &'static str) -> Event<'static> {
    Event::ResourceFails {
        resource,
        instance: None,
        node,
    }
}

const CASES: &[Case] = &[
    Case {
        name: "resources spread over the nodes",
        resources: r#"<primitive id="a"/><primitive id="b"/><primitive id="c"/>"#,
        constraints: "",
        events: &[
            (Event::Start, "a n1, b n2, c n3"),
            (Event::NodeFails("n1"), "a n2, b n3, c n3"),
        ],
    },
    Case {
        name: "a location constraint decides",
        resources: r#"<primitive id="a"/>"#,
        constraints: r#"<rsc_location id="l" rsc="a" node="n2" score="100"/>"#,
        events: &[
            (Event::Start, "a n2"),
            (Event::NodeFails("n2"), "a n1"),
            (Event::NodeReturns("n2"), "a n2"),
        ],
    },
    Case {
        name: "stickiness keeps a resource where it is",
        resources: r#"
            <primitive id="a"><meta_attributes id="a-m"><nvpair id="a-resource_stickiness" name="resource-stickiness" value="200"/></meta_attributes></primitive>"#,
        constraints: r#"<rsc_location id="l" rsc="a" node="n2" score="100"/>"#,
        events: &[(Event::NodeReturns("n2"), "a n1")],
    },
    Case {
        name: "a ban holds whatever else is said",
        resources: r#"<primitive id="a"/>"#,
        constraints: r#"
            <rsc_location id="l" rsc="a" node="n1" score="-INFINITY"/>
            <rsc_location id="k" rsc="a" node="n1" score="INFINITY"/>
            <rsc_location id="j" rsc="a" node="n2" score="-INFINITY"/>"#,
        events: &[(Event::Start, "a n3"), (Event::NodeFails("n3"), "a -")],
    },
    Case {
        name: "a rule compares attributes",
        resources: r#"<primitive id="a"/>"#,
        constraints: r#"
            <rsc_location id="l" rsc="a"><rule id="r" score="-INFINITY"><expression id="e" attribute="site" operation="ne" value="east"/></rule></rsc_location>"#,
        events: &[(Event::Start, "a n2"), (Event::NodeFails("n3"), "a n2")],
    },
    Case {
        name: "a rule compares whole numbers",
        resources: r#"<primitive id="a"/>"#,
        constraints: r#"
            <rsc_location id="l" rsc="a"><rule id="r" score="-INFINITY"><expression id="e" attribute="load" operation="eq" type="integer" value="3.9"/></rule></rsc_location>"#,
        events: &[(Event::Start, "a n3")],
    },
    Case {
        name: "a rule asks for what no node has",
        resources: r#"<primitive id="a"/><primitive id="b"/>"#,
        constraints: r#"
            <rsc_location id="l" rsc="a"><rule id="r" score="-INFINITY" boolean-op="or"><expression id="e" attribute="pingd" operation="not_defined"/><expression id="f" attribute="pingd" operation="lte" value="0" type="number"/></rule></rsc_location>"#,
        events: &[(Event::Start, "a -, b n1")],
    },
    Case {
        name: "a group runs together",
        resources: r#"<primitive id="a"/><group id="g"><primitive id="b"/><primitive id="c"/></group>"#,
        constraints: r#"<rsc_location id="l" rsc="g" node="n3" score="50"/>"#,
        events: &[
            (Event::Start, "a n1, b n3, c n3"),
            (fails("c", "n3"), "a n1, b n2, c n2"),
            (Event::NodeStandby("n3"), "a n1, b n2, c n2"),
        ],
    },
    Case {
        name: "a colocation moves the other resource",
        resources: r#"
            <primitive id="db"/>
            <primitive id="tool"><meta_attributes id="tool-m"><nvpair id="tool-migration_threshold" name="migration-threshold" value="1"/></meta_attributes></primitive>"#,
        constraints: r#"<rsc_colocation id="k" rsc="tool" with-rsc="db" score="INFINITY"/>"#,
        events: &[
            (Event::Start, "db n1, tool n1"),
            (fails("tool", "n1"), "db n2, tool n2"),
        ],
    },
    Case {
        name: "without influence the other one stays",
        resources: r#"<primitive id="db"/><primitive id="tool"/>"#,
        constraints: r#"<rsc_colocation id="k" rsc="tool" with-rsc="db" score="INFINITY" influence="false"/>"#,
        events: &[(fails("tool", "n1"), "db n1, tool -")],
    },
    Case {
        name: "resources are kept apart",
        resources: r#"<primitive id="a"/><primitive id="b"/><primitive id="c"/><primitive id="d"/>"#,
        constraints: r#"
            <rsc_colocation id="k" score="-INFINITY"><resource_set id="s"><resource_ref id="a"/><resource_ref id="b"/><resource_ref id="c"/><resource_ref id="d"/></resource_set></rsc_colocation>"#,
        events: &[(Event::Start, "a n1, b n2, c n3, d -")],
    },
    Case {
        name: "a colocation by an attribute",
        resources: r#"<primitive id="a"/><primitive id="b"/>"#,
        constraints: r#"
            <rsc_location id="l" rsc="a" node="n3" score="10"/>
            <rsc_location id="m" rsc="b" node="n2" score="5"/>
            <rsc_colocation id="k" rsc="b" with-rsc="a" score="INFINITY" node-attribute="site"/>"#,
        events: &[(Event::Start, "a n3, b n2")],
    },
    Case {
        name: "a clone runs everywhere",
        resources: r#"<clone id="c"><primitive id="a"/></clone>"#,
        constraints: "",
        events: &[
            (Event::Start, "a n1 n2 n3"),
            (Event::NodeFails("n2"), "a n1 n3"),
            (Event::NodeReturns("n2"), "a n1 n2 n3"),
        ],
    },
    Case {
        name: "a clone has as many instances as it is told",
        resources: r#"
            <clone id="c"><meta_attributes id="c-m"><nvpair id="c-clone_max" name="clone-max" value="2"/></meta_attributes><primitive id="a"/></clone>
            <primitive id="b"/>"#,
        constraints: r#"<rsc_location id="l" rsc="c" node="n3" score="7"/>"#,
        events: &[
            (Event::Start, "a n1 n3, b n2"),
            (Event::NodeFails("n3"), "a n1 n2, b n2"),
        ],
    },
    Case {
        name: "instances that differ can share a node",
        resources: r#"
            <clone id="c"><meta_attributes id="c-m"><nvpair id="c-globally_unique" name="globally-unique" value="true"/><nvpair id="c-clone_max" name="clone-max" value="4"/><nvpair id="c-clone_node_max" name="clone-node-max" value="2"/></meta_attributes><primitive id="a"/></clone>"#,
        constraints: "",
        events: &[
            (Event::Start, "a:0 n1, a:1 n2, a:2 n3, a:3 n1"),
            (Event::NodeFails("n1"), "a:0 n2, a:1 n2, a:2 n3, a:3 n3"),
        ],
    },
    Case {
        name: "one instance is promoted",
        resources: r#"
            <clone id="c"><meta_attributes id="c-m"><nvpair id="c-promotable" name="promotable" value="true"/></meta_attributes><primitive id="a"/></clone>
            <primitive id="ip"/>"#,
        constraints: r#"
            <rsc_location id="l" rsc="c" node="n2" score="50" role="Promoted"/>
            <rsc_colocation id="k" rsc="ip" with-rsc="c" score="INFINITY" with-rsc-role="Promoted"/>"#,
        events: &[
            (Event::Start, "a n1 n2* n3, ip n2"),
            (Event::NodeFails("n2"), "a n1* n3, ip n1"),
            (Event::NodeReturns("n2"), "a n1 n2* n3, ip n2"),
            (fails("a", "n2"), "a n1* n3, ip n1"),
        ],
    },
    Case {
        name: "nothing starts before what it needs",
        resources: r#"
            <primitive id="a"><meta_attributes id="a-m"><nvpair id="a-target_role" name="target-role" value="Stopped"/></meta_attributes></primitive>
            <primitive id="b"/>
            <clone id="c"><primitive id="d"/></clone>
            <primitive id="e"/>"#,
        constraints: r#"<rsc_order id="o" first="a" then="b"/><rsc_order id="q" first="c" then="e"/>"#,
        events: &[(Event::Start, "a -, b -, d n1 n2 n3, e n2")],
    },
    Case {
        name: "an order that is not symmetrical stops nothing",
        resources: r#"
            <clone id="c"><primitive id="a"/></clone>
            <clone id="d"><meta_attributes id="d-m"><nvpair id="d-interleave" name="interleave" value="true"/></meta_attributes><primitive id="b"/></clone>"#,
        constraints: r#"<rsc_order id="o" first="c" then="d" symmetrical="false"/>"#,
        events: &[(fails("a", "n1"), "a n2 n3, b n1 n2 n3")],
    },
    Case {
        name: "an interleaved clone needs its neighbour",
        resources: r#"
            <clone id="c"><primitive id="a"/></clone>
            <clone id="d"><meta_attributes id="d-m"><nvpair id="d-interleave" name="interleave" value="true"/></meta_attributes><primitive id="b"/></clone>"#,
        constraints: r#"<rsc_location id="l" rsc="c" node="n1" score="-INFINITY"/><rsc_order id="o" first="c" then="d"/>"#,
        events: &[(Event::Start, "a n2 n3, b n2 n3")],
    },
    Case {
        name: "the more important resource chooses first",
        resources: r#"
            <primitive id="a"/>
            <primitive id="b"><meta_attributes id="b-m"><nvpair id="b-priority" name="priority" value="5"/></meta_attributes></primitive>"#,
        constraints: r#"
            <rsc_colocation id="k" rsc="a" with-rsc="b" score="-INFINITY"/>
            <rsc_location id="l" rsc="b" node="n2" score="-INFINITY"/>
            <rsc_location id="m" rsc="b" node="n3" score="-INFINITY"/>
            <rsc_location id="n" rsc="a" node="n1" score="10"/>"#,
        events: &[
            (Event::Start, "a n2, b n1"),
            (Event::NodeFails("n1"), "a n2, b -"),
        ],
    },
    Case {
        name: "a resource without a ticket stays stopped",
        resources: r#"<primitive id="a"/><primitive id="b"/>"#,
        constraints: r#"<rsc_ticket id="t" rsc="a" ticket="site"/>"#,
        events: &[(Event::Start, "a -, b n1")],
    },
    Case {
        name: "where constraints allow only listed nodes",
        resources: r#"<primitive id="a"/><primitive id="b"/>"#,
        constraints: r#"<rsc_location id="l" rsc="a" node="n2" score="0"/>"#,
        events: &[(Event::Start, "a n2, b -")],
    },
];

/// Builds the CIB for a case, adding the `Dummy` agent to each primitive.
fn document(case: &Case) -> String {
    let resources = case.resources.replace(
        "<primitive ",
        r#"<primitive class="ocf" provider="heartbeat" type="Dummy" "#,
    );
    let opt_in = case.name.contains("allow only listed nodes");
    let mut nodes = String::new();
    for (node, site, load) in [
        ("n1", "west", "3.4"),
        ("n2", "east", "3.6"),
        ("n3", "east", "4"),
    ] {
        let _ = write!(
            nodes,
            r#"<node id="{node}" uname="{node}"><instance_attributes id="{node}-a"><nvpair id="{node}-s" name="site" value="{site}"/><nvpair id="{node}-l" name="load" value="{load}"/></instance_attributes></node>"#
        );
    }
    format!(
        r#"<cib validate-with="pacemaker-3.9"><configuration><crm_config><cluster_property_set id="options">
<nvpair id="fencing" name="stonith-enabled" value="false"/><nvpair id="opt-in" name="symmetric-cluster" value="{}"/>
</cluster_property_set></crm_config><nodes>{nodes}</nodes><resources>{resources}</resources>
<constraints>{}</constraints></configuration></cib>"#,
        !opt_in, case.constraints
    )
}

/// Formats a placement, as in `a n1, b n2* n3`.
fn format_placement(placement: &Placement<'_>) -> String {
    let mut text = String::new();
    let mut last = None;
    for it in &placement.instances {
        if last != Some((it.resource, it.instance)) {
            let comma = if text.is_empty() { "" } else { ", " };
            let number = it.instance.map_or_default(|it| format!(":{it}"));
            let _ = write!(text, "{comma}{}{number}", it.resource);
        }
        last = Some((it.resource, it.instance));
        let star = if it.role == InstanceRole::Promoted {
            "*"
        } else {
            ""
        };
        let _ = write!(text, " {}{star}", it.node.unwrap_or("-"));
    }
    text
}

#[test]
fn placements_match_crm_simulate() {
    for case in CASES.iter().chain(clones::CASES) {
        let text = document(case);
        let source = SourceFile::new("cib.xml", text.as_str());
        let parsed = parse(&source).unwrap();
        let cluster = Cluster::new(&parsed, Some(Version::new(2, 1, 5)));
        let drill = Drill::new(&cluster);
        for (event, expected) in case.events {
            let after = drill.simulate(event).after.unwrap();
            assert_eq!(
                format_placement(&after),
                *expected,
                "{}: {event:?}",
                case.name
            );
        }
    }
}

/// Two nodes with a fence device each, a promotable database, and a shop that follows the promoted instance.
const SHOP: &str = r#"<cib validate-with="pacemaker-3.9"><configuration><crm_config/>
<nodes><node id="1" uname="web1"/><node id="2" uname="web2"/></nodes><resources>
<primitive id="fence-web1" class="stonith" type="fence_ipmilan"><instance_attributes id="f1"><nvpair id="f1-l" name="pcmk_host_list" value="web1"/><nvpair id="f1-ip" name="ip" value="bmc-web1"/></instance_attributes></primitive>
<primitive id="fence-web2" class="stonith" type="fence_ipmilan"><instance_attributes id="f2"><nvpair id="f2-l" name="pcmk_host_list" value="web2"/><nvpair id="f2-ip" name="ip" value="bmc-web2"/></instance_attributes></primitive>
<clone id="db-clone"><meta_attributes id="c-m"><nvpair id="c-p" name="promotable" value="true"/></meta_attributes><primitive id="db" class="ocf" provider="heartbeat" type="pgsql"/></clone>
<primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2"/>
<primitive id="shop" class="systemd" type="shop">OPERATIONS</primitive>
</resources><constraints>
<rsc_location id="shop-on-web2" rsc="shop" node="web2" score="10"/>
<rsc_colocation id="vip-with-db" rsc="vip" with-rsc="db-clone" with-rsc-role="Promoted" score="INFINITY"/>
<rsc_colocation id="shop-with-vip" rsc="shop" with-rsc="vip" score="INFINITY"/>
</constraints><rsc_defaults><meta_attributes id="d"><nvpair id="d-s" name="resource-stickiness" value="100"/></meta_attributes></rsc_defaults>
</configuration>STATUS</cib>"#;

/// Runs `check` on a drill of the `SHOP` cluster with the given operations and status section.
#[expect(clippy::unwrap_used, reason = "this is how a test fails")]
fn with_shop_drill(operations: &str, status: &str, check: impl Fn(&Drill<'_, '_>)) {
    let text = SHOP
        .replace("OPERATIONS", operations)
        .replace("STATUS", status);
    let source = SourceFile::new("cib.xml", text.as_str());
    let parsed = parse(&source).unwrap();
    let cluster = Cluster::new(&parsed, None);
    check(&Drill::new(&cluster));
}

#[test]
fn failed_node_is_fenced_by_its_device() {
    with_shop_drill("", "", |drill| {
        assert_eq!(
            drill.simulate(&Event::NodeFails("web1")).fenced_by,
            ["fence-web1"]
        );
        let standby = drill.simulate(&Event::NodeStandby("web1"));
        assert!(standby.fenced_by.is_empty());
    });
}

#[test]
fn explains_node_scores() {
    with_shop_drill("", "", |drill| {
        let why = |event, resource| {
            let scores = drill.explainer(None, event).scores(resource).unwrap();
            let words = scores.iter().map(|node| {
                let parts = node.parts.iter().map(|part| part.words.as_str());
                (node.node, node.score, parts.collect::<Vec<_>>().join(", "))
            });
            words
                .map(|(node, score, parts)| format!("{node} {score}: {parts}"))
                .collect::<Vec<_>>()
        };
        let event = fails("shop", "web2");
        let started = drill.simulate(&Event::Start).after.unwrap();
        assert!(
            format_placement(&started).contains("shop web2"),
            "{}",
            format_placement(&started)
        );
        let shop = why(&event, "shop");
        assert!(
            shop[1].starts_with("web2 -1000000: it has failed there"),
            "{shop:?}"
        );
        let lost = why(&Event::NodeFails("web2"), "shop");
        assert_eq!(lost[1], "web2 -1000000: the node is down");
        // The failed shop pulls the promoted instance to the other node.
        let db = drill.explainer(None, &event).scores("db").unwrap();
        assert!(db[0].score > db[1].score, "{db:?}");
        let shop = &db[1].parts[..];
        let words = "the least score, because `shop`, which must run with its promoted instance, has failed there (`vip-with-db`, `shop-with-vip`)";
        assert!(
            matches!(shop, [part] if part.words == words && part.through == Some("vip")),
            "{shop:?}"
        );
        // The IP address follows the database.
        let vip = drill.explainer(None, &Event::Start).scores("vip").unwrap();
        assert_eq!(vip[0].parts[0].follows, Some("db"), "{vip:?}");
        assert!(drill.explainer(None, &event).scores("nobody").is_err());
    });
}

#[test]
fn further_resources_are_explained_without_a_simulation() {
    with_shop_drill("", "", |drill| {
        let event = fails("shop", "web2");
        let explainer = drill.explainer(None, &event);
        explainer.scores("db").unwrap();
        for resource in ["shop", "vip", "db", "fence-web1"] {
            let runs = count_runs(drill);
            let scores = explainer.scores(resource);
            assert_eq!(count_runs(drill), runs, "{resource}");
            assert_eq!(scores, drill.explainer(None, &event).scores(resource));
        }
    });
}

#[test]
fn on_fail_decides_recovery() {
    let cases = [
        ("ignore", "shop web2", true),
        ("restart", "shop web1", false),
        ("stop", "shop -", false),
        ("standby", "shop web1", false),
        ("fence", "shop web1", false),
    ];
    for (answer, expected, is_left_alone) in cases {
        let operations = format!(
            r#"<operations><op id="m" name="monitor" interval="10s" on-fail="{answer}"/></operations>"#
        );
        with_shop_drill(&operations, "", |drill| {
            let outcome = drill.simulate(&fails("shop", "web2"));
            let after = format_placement(&outcome.after.unwrap());
            assert!(after.contains(expected), "{answer}: {after}");
            assert_eq!(outcome.is_left_alone, is_left_alone, "{answer}");
            let is_enough = ["stop", "standby", "fence"].contains(&answer);
            assert_eq!(outcome.is_at_once, is_enough, "{answer}");
            let fenced_by: &[&str] = if answer == "fence" {
                &["fence-web2"]
            } else {
                &[]
            };
            assert_eq!(outcome.fenced_by, fenced_by, "{answer}");
        });
    }
    // With `on-fail="block"`, the resource stays on its node.
    let blocking =
        r#"<operations><op id="m" name="monitor" interval="10s" on-fail="block"/></operations>"#;
    with_shop_drill(blocking, "", |drill| {
        let after = drill.simulate(&fails("shop", "web2")).after.unwrap();
        let blocked = after.instances.iter().filter(|it| it.is_blocked);
        let blocked: Vec<_> = blocked.map(|it| (it.resource, it.node)).collect();
        assert_eq!(blocked, [("shop", Some("web2"))]);
    });
}

#[test]
fn drill_starts_from_status_section() {
    let ran = |node: &str, id: &str, operation: &str| {
        format!(
            r#"<lrm_resource id="{id}" class="ocf" provider="heartbeat" type="x"><lrm_rsc_op id="{node}-{id}" operation="{operation}" interval="0" call-id="5" rc-code="0" op-status="0"/></lrm_resource>"#
        )
    };
    let state = |node: &str, id: &str, resources: String| {
        format!(
            r#"<node_state id="{id}" uname="{node}" in_ccm="true" crmd="online" join="member" expected="member"><lrm id="{id}"><lrm_resources>{resources}</lrm_resources></lrm><transient_attributes><instance_attributes><nvpair name="master-db" value="10"/></instance_attributes></transient_attributes></node_state>"#
        )
    };
    let web1 =
        ran("web1", "db", "promote") + &ran("web1", "vip", "start") + &ran("web1", "shop", "start");
    let web2 = ran("web2", "db", "start") + &ran("web2", "fence-web1", "start");
    let status = format!(
        "<status>{}{}</status>",
        state("web1", "1", web1 + &ran("web1", "fence-web2", "start")),
        state("web2", "2", web2)
    );
    with_shop_drill("", &status, |drill| {
        let outcome = drill.simulate(&Event::NodeFails("web2"));
        let before = format_placement(&outcome.before);
        assert!(before.contains("db web1* web2"), "{before}");
    });
}
