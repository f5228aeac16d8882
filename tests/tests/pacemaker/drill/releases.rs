//! Small clusters that Pacemaker's releases place differently. The drill must give each release's answer, and the
//! installed `crm_simulate` must confirm its own.

use cib_model::drill::{Drill, Event};
use cib_model::value::Version;
use cib_model::{Cluster, SourceFile, parse};
use cib_tests::skip::require;
use cib_tests::text::Assertions as _;
use cib_tests::tools::Tool;

use super::entries;
use super::prepared::{release, without_status};
use super::simulation::{Entry, Simulation};

/// A cluster of the nodes `n1` and `n2`, and its placement after an event. `-` means stopped.
struct Case {
    name: &'static str,
    resources: &'static str,
    constraints: &'static str,
    event: Event<'static>,
    before: &'static str,
    since: Version,
    after: &'static str,
}

const CASES: [Case; 5] = [
    Case {
        name: "a dependent that is not critical",
        resources: r#"<primitive id="a"/>
            <primitive id="b"><meta_attributes id="m"><nvpair id="v" name="critical" value="false"/></meta_attributes></primitive>"#,
        constraints: r#"<rsc_colocation id="c1" rsc="b" with-rsc="a" score="INFINITY"/>"#,
        event: Event::ResourceFails {
            resource: "b",
            instance: None,
            node: "n1",
        },
        before: "a n2, b n2",
        since: Version::new(2, 1, 0),
        after: "a n1, b -",
    },
    Case {
        name: "a mandatory colocation against an optional one",
        resources: r#"<primitive id="a"/><primitive id="b"/><primitive id="c"/>"#,
        constraints: r#"<rsc_location id="l1" rsc="b" node="n1" score="-INFINITY"/>
            <rsc_location id="l2" rsc="c" node="n1" score="-INFINITY"/>
            <rsc_colocation id="c1" rsc="b" with-rsc="a" score="INFINITY"/>
            <rsc_colocation id="c2" rsc="a" with-rsc="c" score="-100"/>"#,
        event: Event::Start,
        before: "a n1, b -, c n2",
        since: Version::new(2, 1, 6),
        after: "a n2, b n2, c n2",
    },
    Case {
        name: "a preference behind an optional colocation",
        resources: r#"<primitive id="a"/><primitive id="b"/><primitive id="c"/>"#,
        constraints: r#"<rsc_location id="l1" rsc="a" node="n1" score="100"/>
            <rsc_location id="l2" rsc="c" node="n2" score="5000"/>
            <rsc_colocation id="c1" rsc="b" with-rsc="a" score="1000"/>
            <rsc_colocation id="c2" rsc="c" with-rsc="b" score="INFINITY"/>"#,
        event: Event::Start,
        before: "a n2, b n2, c n2",
        since: Version::new(2, 1, 6),
        after: "a n1, b n2, c n2",
    },
    MEMBER_COLOCATION,
    Case {
        name: "an anti-colocated dependent with one node left",
        resources: r#"<primitive id="a"/><primitive id="b"/>"#,
        constraints: r#"<rsc_location id="l1" rsc="a" node="n1" score="100"/>
            <rsc_location id="l2" rsc="b" node="n2" score="-INFINITY"/>
            <rsc_colocation id="c1" rsc="b" with-rsc="a" score="-INFINITY"/>"#,
        event: Event::Start,
        before: "a n1, b -",
        since: Version::new(2, 1, 7),
        after: "a n2, b n1",
    },
];

const MEMBER_COLOCATION: Case = Case {
    name: "a colocation of a later group member",
    resources: r#"<group id="g"><primitive id="a"/><primitive id="b"/></group><primitive id="c"/>"#,
    constraints: r#"<rsc_location id="l1" rsc="g" node="n1" score="100"/>
        <rsc_location id="l2" rsc="c" node="n1" score="-INFINITY"/>
        <rsc_colocation id="c1" rsc="b" with-rsc="c" score="INFINITY"/>"#,
    event: Event::Start,
    before: "a n1, b -, c n2",
    since: Version::new(2, 1, 7),
    after: "a n2, b n2, c n2",
};

impl Case {
    fn cib(&self) -> String {
        let primitive = r#"<primitive class="ocf" provider="pacemaker" type="Dummy" "#;
        format!(
            r#"<cib validate-with="pacemaker-3.5" admin_epoch="0" epoch="1" num_updates="0"><configuration>
            <crm_config><cluster_property_set id="o"><nvpair id="f" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
            <nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes>
            <resources>{}</resources><constraints>{}</constraints></configuration><status/></cib>"#,
            self.resources.replace("<primitive ", primitive),
            self.constraints
        )
    }

    fn expected(&self, release: Version) -> &'static str {
        if release < self.since {
            self.before
        } else {
            self.after
        }
    }

    /// Returns the drill's placement for a release, or the reason why it is not known.
    fn drill(&self, release: Version) -> Result<String, String> {
        let source = SourceFile::new("cib.xml", self.cib());
        let parsed = parse(&source).map_err(|error| error.to_string())?;
        let cluster = Cluster::new(&parsed, Some(release));
        let placement = Drill::new(&cluster).placement_after(&self.event);
        placement
            .map(|it| describe(&entries(&it)))
            .map_err(|why| why.reason)
    }
}

fn describe(placement: &[Entry]) -> String {
    let entries = placement
        .iter()
        .map(|(id, _, node, _)| format!("{id} {}", node.as_deref().unwrap_or("-")));
    entries.collect::<Vec<_>>().join(", ")
}

#[test]
fn drill_follows_the_release() {
    for case in CASES {
        for release in [(2, 0, 5), (2, 1, 5), (2, 1, 7), (3, 0, 0)] {
            let release = Version::new(release.0, release.1, release.2);
            assert_eq!(
                case.drill(release).as_deref(),
                Ok(case.expected(release)),
                "{} in {release}",
                case.name
            );
        }
    }
}

#[test]
fn partly_changed_release_is_known_only_where_both_neighbors_agree() {
    let release = Version::new(2, 1, 6);
    let reason = MEMBER_COLOCATION.drill(release).unwrap_err();
    reason.assert_has("before and after Pacemaker 2.1.6");
    for case in CASES.iter().filter(|it| it.name != MEMBER_COLOCATION.name) {
        assert_eq!(
            case.drill(release).as_deref(),
            Ok(case.expected(release)),
            "{}",
            case.name
        );
    }
}

#[test]
#[ignore = "offline: needs cibadmin and crm_simulate"]
fn scheduler_confirms_the_differences() {
    if !require(
        "the differences between releases",
        &[Tool::CrmSimulate, Tool::Cibadmin],
    ) {
        return;
    }
    for case in CASES {
        let simulation = Simulation::start(&without_status(&case.cib()).unwrap()).unwrap();
        let placement = match case.event {
            Event::Start => simulation.started().to_vec(),
            ref event => simulation.after(event).unwrap(),
        };
        assert_eq!(
            describe(&placement),
            case.expected(release()),
            "{}",
            case.name
        );
    }
}
