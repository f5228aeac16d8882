//! Tests of clone instance placement and colocations, with expected results from `crm_simulate` (Pacemaker 2.1.5).

use cib_model::drill::{Drill, Event};
use cib_model::{Cluster, SourceFile, parse};

use super::{Case, document, fails, format_placement};

pub(super) const CASES: &[Case] = &[
    Case {
        name: "instances that have to leave get their nodes last",
        resources: r#"<clone id="c"><meta_attributes id="c-m"><nvpair id="c-globally_unique" name="globally-unique" value="true"/><nvpair id="c-clone_max" name="clone-max" value="4"/><nvpair id="c-clone_node_max" name="clone-node-max" value="2"/></meta_attributes><primitive id="a"/></clone>"#,
        constraints: "",
        events: &[
            (fails("a", "n2"), "a:0 n1, a:1 n3, a:2 n3, a:3 n1"),
            (fails("a", "n3"), "a:0 n1, a:1 n2, a:2 n2, a:3 n1"),
        ],
    },
    Case {
        name: "an instance that does not run replaces one that has failed",
        resources: r#"<clone id="c"><meta_attributes id="c-m"><nvpair id="c-globally_unique" name="globally-unique" value="true"/><nvpair id="c-clone_max" name="clone-max" value="4"/></meta_attributes><primitive id="a"/></clone>"#,
        constraints: r#"
            <rsc_location id="l" rsc="c" node="n1" score="50"/>
            <rsc_location id="m" rsc="c" node="n3" score="10"/>"#,
        events: &[
            (fails("a", "n1"), "a:1 n1, a:2 n3, a:3 n2"),
            (Event::NodeStandby("n1"), "a:1 n3, a:2 n2"),
        ],
    },
    Case {
        name: "a group of which a member has failed gets its node last",
        resources: r#"<clone id="c"><meta_attributes id="c-m"><nvpair id="c-globally_unique" name="globally-unique" value="true"/><nvpair id="c-clone_max" name="clone-max" value="2"/></meta_attributes><group id="g"><primitive id="a"/><primitive id="b"/></group></clone>"#,
        constraints: r#"<rsc_location id="l" rsc="c" node="n3" score="-INFINITY"/>"#,
        events: &[
            (fails("a", "n1"), "a:1 n2, b:1 n2"),
            (fails("b", "n1"), "a:0 n2, a:1 n1, b:0 n2, b:1 n1"),
        ],
    },
    Case {
        name: "what has no influence has one when the other is lost",
        resources: r#"
            <primitive id="db"/>
            <primitive id="tool"/>"#,
        constraints: r#"
            <rsc_location id="l" rsc="db" node="n2" score="100"/>
            <rsc_location id="m" rsc="tool" node="n3" score="INFINITY"/>
            <rsc_colocation id="k" rsc="tool" with-rsc="db" score="100" influence="false"/>"#,
        events: &[
            (Event::NodeFails("n2"), "db n3, tool n3"),
            (Event::NodeStandby("n2"), "db n1, tool n3"),
        ],
    },
    Case {
        name: "each instance nearby draws the promoted one",
        resources: r#"
            <clone id="c"><primitive id="a"/></clone>
            <clone id="d"><meta_attributes id="d-m"><nvpair id="d-promotable" name="promotable" value="true"/><nvpair id="d-clone_max" name="clone-max" value="2"/></meta_attributes><primitive id="b"/></clone>"#,
        constraints: r#"<rsc_colocation id="k" rsc="d" with-rsc="c" score="100" rsc-role="Promoted" node-attribute="site"/>"#,
        events: &[(Event::Start, "a n1 n2 n3, b n1 n2*")],
    },
    Case {
        name: "a clone that keeps away from a resource forbids no promotion there",
        resources: r#"
            <primitive id="x"/>
            <clone id="c"><primitive id="a"/></clone>
            <clone id="d"><meta_attributes id="d-m"><nvpair id="d-promotable" name="promotable" value="true"/></meta_attributes><primitive id="b"/></clone>"#,
        constraints: r#"
            <rsc_location id="l" rsc="x" node="n2" score="100"/>
            <rsc_location id="m" rsc="d" node="n2" score="20"/>
            <rsc_colocation id="j" rsc="c" with-rsc="x" score="-INFINITY"/>
            <rsc_colocation id="k" rsc="d" with-rsc="c" score="INFINITY" rsc-role="Promoted"/>"#,
        events: &[(Event::Start, "a n1 n3, b n1 n2* n3, x n2")],
    },
    Case {
        name: "of equals the one beside the other clone is promoted",
        resources: r#"
            <primitive id="x"/>
            <clone id="c"><meta_attributes id="c-m"><nvpair id="c-clone_max" name="clone-max" value="1"/></meta_attributes><primitive id="a"/></clone>
            <clone id="d"><meta_attributes id="d-m"><nvpair id="d-promotable" name="promotable" value="true"/></meta_attributes><primitive id="b"/></clone>"#,
        constraints: r#"<rsc_colocation id="k" rsc="d" with-rsc="c" score="INFINITY" rsc-role="Promoted"/>"#,
        events: &[
            (Event::Start, "a n2, b n1 n2* n3, x n1"),
            (Event::NodeFails("n2"), "a n3, b n1 n3*, x n1"),
            (Event::NodeFails("n3"), "a n2, b n1 n2*, x n1"),
        ],
    },
    Case {
        name: "one of few instances goes beside the clone that the promoted one needs",
        resources: r#"
            <primitive id="x"/>
            <clone id="c"><meta_attributes id="c-m"><nvpair id="c-clone_max" name="clone-max" value="1"/></meta_attributes><primitive id="a"/></clone>
            <clone id="d"><meta_attributes id="d-m"><nvpair id="d-promotable" name="promotable" value="true"/><nvpair id="d-clone_max" name="clone-max" value="2"/></meta_attributes><primitive id="b"/></clone>"#,
        constraints: r#"<rsc_colocation id="k" rsc="d" with-rsc="c" score="INFINITY" rsc-role="Promoted"/>"#,
        events: &[(Event::Start, "a n2, b n2* n3, x n1")],
    },
    Case {
        name: "an interleaved instance stops without the neighbour that it would be promoted with",
        resources: r#"
            <primitive id="x"/>
            <clone id="c"><primitive id="a"/></clone>
            <clone id="d"><meta_attributes id="d-m"><nvpair id="d-promotable" name="promotable" value="true"/><nvpair id="d-interleave" name="interleave" value="true"/></meta_attributes><primitive id="b"/></clone>"#,
        constraints: r#"
            <rsc_location id="l" rsc="x" node="n1" score="100"/>
            <rsc_location id="m" rsc="d" node="n1" score="200"/>
            <rsc_colocation id="j" rsc="c" with-rsc="x" score="-INFINITY"/>
            <rsc_colocation id="k" rsc="d" with-rsc="c" score="INFINITY" rsc-role="Promoted"/>"#,
        events: &[
            (Event::Start, "a n1 n3, b n1* n3, x n2"),
            (Event::NodeStandby("n3"), "a n1, b n1*, x n2"),
        ],
    },
    Case {
        name: "interleaved instances are neighbours on a node, not on a site",
        resources: r#"
            <clone id="c"><primitive id="a"/></clone>
            <clone id="d"><meta_attributes id="d-m"><nvpair id="d-interleave" name="interleave" value="true"/></meta_attributes><primitive id="b"/></clone>"#,
        constraints: r#"
            <rsc_location id="l" rsc="c" node="n3" score="-INFINITY"/>
            <rsc_colocation id="k" rsc="d" with-rsc="c" score="INFINITY" node-attribute="site"/>"#,
        events: &[(Event::Start, "a n1 n2, b n1 n2")],
    },
    Case {
        name: "two promoted instances meet on a node, not on a site",
        resources: r#"
            <clone id="c"><meta_attributes id="c-m"><nvpair id="c-promotable" name="promotable" value="true"/></meta_attributes><primitive id="a"/></clone>
            <clone id="d"><meta_attributes id="d-m"><nvpair id="d-promotable" name="promotable" value="true"/></meta_attributes><primitive id="b"/></clone>"#,
        constraints: r#"
            <rsc_location id="l" rsc="c" node="n3" score="20"/>
            <rsc_location id="m" rsc="d" node="n2" score="30"/>
            <rsc_colocation id="k" rsc="d" with-rsc="c" score="INFINITY" rsc-role="Promoted" with-rsc-role="Promoted" node-attribute="site"/>"#,
        events: &[(Event::Start, "a n1 n2 n3*, b n1 n2 n3*")],
    },
    Case {
        name: "promoted instances that cannot all be avoided are not avoided",
        resources: r#"
            <clone id="c"><meta_attributes id="c-m"><nvpair id="c-promotable" name="promotable" value="true"/><nvpair id="c-promoted_max" name="promoted-max" value="2"/></meta_attributes><primitive id="a"/></clone>
            <primitive id="b"/>"#,
        constraints: r#"
            <rsc_location id="l" rsc="c" node="n1" score="10"/>
            <rsc_location id="m" rsc="b" node="n3" score="3"/>
            <rsc_colocation id="k" rsc="b" with-rsc="c" score="-100" with-rsc-role="Promoted"/>"#,
        events: &[(Event::NodeFails("n3"), "a n1* n2*, b n1")],
    },
    Case {
        name: "a resource is heard through one that cannot follow",
        resources: r#"
            <primitive id="a"/>
            <primitive id="b"/>
            <clone id="c"><group id="g"><primitive id="d"/></group></clone>"#,
        constraints: r#"
            <rsc_location id="l" rsc="c" node="n3" score="300"/>
            <rsc_location id="m" rsc="a" node="n3" score="10"/>
            <rsc_colocation id="j" rsc="b" with-rsc="c" score="800"/>
            <rsc_colocation id="k" rsc="a" with-rsc="b" score="800"/>"#,
        events: &[(fails("b", "n3"), "a n1, b n1, d n1 n2 n3")],
    },
    Case {
        name: "a loop of colocations starts nothing",
        resources: r#"
            <clone id="c"><meta_attributes id="c-m"><nvpair id="c-clone_max" name="clone-max" value="1"/><nvpair id="c-priority" name="priority" value="9"/></meta_attributes><primitive id="a"/></clone>
            <clone id="d"><meta_attributes id="d-m"><nvpair id="d-priority" name="priority" value="9"/></meta_attributes><primitive id="b"/></clone>
            <clone id="e"><meta_attributes id="e-m"><nvpair id="e-priority" name="priority" value="12"/></meta_attributes><primitive id="f"/></clone>
            <clone id="h"><primitive id="i"/></clone>"#,
        constraints: r#"
            <rsc_location id="l" rsc="d" node="n2" score="100"/>
            <rsc_colocation id="j" rsc="e" with-rsc="d" score="INFINITY"/>
            <rsc_colocation id="k" rsc="d" with-rsc="h" score="-INFINITY"/>
            <rsc_colocation id="m" rsc="d" with-rsc="c" score="INFINITY"/>
            <rsc_colocation id="n" rsc="c" with-rsc="e" score="INFINITY"/>"#,
        events: &[(Event::Start, "a -, b -, f -, i n1 n2 n3")],
    },
];

#[test]
fn resource_on_lost_node_is_active_until_fenced() {
    let mut cases = CASES.iter();
    let case = cases.find(|it| it.constraints.contains("influence"));
    let text = document(case.unwrap())
        .replace(
            r#"name="stonith-enabled" value="false""#,
            r#"name="stonith-enabled" value="true""#,
        )
        .replace(
            "<resources>",
            r#"<resources><primitive id="f" class="stonith" type="fence_virsh"/>"#,
        )
        .replace(
            "<constraints>",
            r#"<constraints><rsc_location id="n" rsc="f" node="n3" score="INFINITY"/>"#,
        );
    let source = SourceFile::new("cib.xml", text.as_str());
    let parsed = parse(&source).unwrap();
    let cluster = Cluster::new(&parsed, None);
    let after = Drill::new(&cluster).simulate(&Event::NodeFails("n2")).after;
    assert_eq!(format_placement(&after.unwrap()), "db n1, f n3, tool n3");
}
