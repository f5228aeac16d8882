//! Tests of the drill's initial state for various status sections, with expected results from `crm_simulate` (Pacemaker
//! 2.1.5).

use std::fmt::Write as _;

use cib_model::drill::{Drill, Event};
use cib_model::{Cluster, SourceFile, parse};

use super::format_placement;

/// A two-node test cluster with a status section.
struct Case {
    name: &'static str,
    options: &'static str,
    /// The resources as XML. Primitives get the agent `Dummy`, `<remote` is a remote connection, and `<device` is a
    /// fence device for all nodes.
    resources: &'static str,
    constraints: &'static str,
    /// Each node with its state and the resources that it last ran. `*` means promoted, `!` a failed monitor, `?` a
    /// failed stop, `#` a failed start, `=` a start with a fatal error, and `~` a start in progress.
    states: &'static [(&'static str, State, &'static str)],
    /// The placement once the cluster is idle, or the reason why it cannot be determined.
    expected: Result<&'static str, &'static str>,
}

#[derive(Clone, Copy)]
pub(super) enum State {
    Online,
    Joining,
    /// Shut down cleanly.
    Offline,
    /// Left the cluster unexpectedly.
    Lost,
    Remote,
}

impl State {
    fn attributes(self) -> &'static str {
        match self {
            Self::Online => r#"in_ccm="true" crmd="online" join="member" expected="member""#,
            Self::Joining => r#"in_ccm="true" crmd="online" join="pending" expected="member""#,
            Self::Offline => r#"in_ccm="false" crmd="offline" join="down" expected="down""#,
            Self::Lost => r#"in_ccm="false" crmd="offline" join="member" expected="member""#,
            Self::Remote => r#"remote_node="true" in_ccm="true""#,
        }
    }
}

pub(super) const FENCED: &str = r#"<nvpair id="fencing" name="stonith-enabled" value="true"/>"#;
pub(super) const UNFENCED: &str = r#"<nvpair id="fencing" name="stonith-enabled" value="false"/>"#;
const LOCK: &str = r#"<nvpair id="fencing" name="stonith-enabled" value="false"/><nvpair id="lock" name="shutdown-lock" value="true"/>"#;
const LOCK_WITH_LIMIT: &str = r#"<nvpair id="fencing" name="stonith-enabled" value="false"/><nvpair id="lock" name="shutdown-lock" value="true"/><nvpair id="limit" name="shutdown-lock-limit" value="5min"/>"#;
/// The digest that Pacemaker records for an agent without parameters.
const NO_PARAMETERS: &str = "f2317cad3d54cec5d7d7aa7d0bf35cf8";
const CONTROLLER: &str = "00000000-0000-0000-0000-000000000000";
const TICKETS: &str = r#"<tickets><ticket_state id="granted" granted="true"/><ticket_state id="resting" granted="true" standby="true"/></tickets>"#;
const PROMOTABLE: &str = r#"
    <clone id="c"><meta_attributes id="c-m"><nvpair id="c-p" name="promotable" value="true"/></meta_attributes><primitive id="a"/></clone>"#;

const CASES: &[Case] = &[
    Case {
        name: "a remote node runs what it ran",
        options: UNFENCED,
        resources: r#"<remote id="r"/><primitive id="a"/><primitive id="b"/><primitive id="c"/>"#,
        constraints: "",
        states: &[
            ("n1", State::Online, "r a"),
            ("n2", State::Online, "b"),
            ("r", State::Remote, "c"),
        ],
        expected: Ok("a n2, b r, c r, r n1"),
    },
    Case {
        name: "the connection to a remote node moves, and what runs there stays",
        options: FENCED,
        resources: r#"<device id="f"/><remote id="r"/><primitive id="a"/><primitive id="b"/>"#,
        constraints: "",
        states: &[
            ("n1", State::Online, "a f"),
            ("n2", State::Lost, "r"),
            ("r", State::Remote, "b"),
        ],
        expected: Ok("a r, b r, f n1, r n1"),
    },
    Case {
        name: "without fencing, what ran on a remote node is lost with the connection",
        options: UNFENCED,
        resources: r#"<remote id="r"/><primitive id="a"/><primitive id="b"/>"#,
        constraints: "",
        states: &[
            ("n1", State::Online, "a"),
            ("n2", State::Offline, "r"),
            ("r", State::Remote, "b"),
        ],
        expected: Ok("a r, b n1, r n1"),
    },
    Case {
        name: "a node that joins may start and stop others",
        options: UNFENCED,
        resources: r#"<primitive id="a"/>"#,
        constraints: "",
        states: &[("n1", State::Online, "a"), ("n2", State::Joining, "")],
        expected: Err("the node `n2` is joining the cluster"),
    },
    Case {
        name: "what ran unmanaged on a node that is off may run there still",
        options: FENCED,
        resources: r#"<device id="f"/><primitive id="a"><meta_attributes id="a-m"><nvpair id="a-i" name="is-managed" value="false"/></meta_attributes></primitive>"#,
        constraints: "",
        states: &[("n1", State::Online, "f"), ("n2", State::Offline, "a")],
        expected: Ok("a n2, f n1"),
    },
    Case {
        name: "without fencing, what ran on a node that is off does not run",
        options: UNFENCED,
        resources: r#"<primitive id="a"><meta_attributes id="a-m"><nvpair id="a-i" name="is-managed" value="false"/></meta_attributes></primitive>"#,
        constraints: "",
        states: &[("n1", State::Online, ""), ("n2", State::Offline, "a")],
        expected: Ok("a -"),
    },
    Case {
        name: "a resource waits for the node that was shut down",
        options: LOCK,
        resources: r#"<primitive id="a"/>"#,
        constraints: "",
        states: &[
            ("n1", State::Online, ""),
            ("n2", State::Offline, "a-locked"),
        ],
        expected: Ok("a -"),
    },
    Case {
        name: "a resource does not wait for ever",
        options: LOCK_WITH_LIMIT,
        resources: r#"<primitive id="a"/>"#,
        constraints: "",
        states: &[
            ("n1", State::Online, ""),
            ("n2", State::Offline, "a-locked"),
        ],
        expected: Ok("a n1"),
    },
    Case {
        name: "a resource that runs without its ticket may stay",
        options: UNFENCED,
        resources: r#"<primitive id="a"/>"#,
        constraints: r#"<rsc_ticket id="t" rsc="a" ticket="site" loss-policy="freeze"/>"#,
        states: &[("n1", State::Online, "a"), ("n2", State::Online, "")],
        expected: Ok("a n1"),
    },
    Case {
        name: "a resource that does not run gets no node without its ticket",
        options: UNFENCED,
        resources: r#"<primitive id="a"/>"#,
        constraints: r#"<rsc_ticket id="t" rsc="a" ticket="site" loss-policy="freeze"/>"#,
        states: &[("n1", State::Online, ""), ("n2", State::Online, "")],
        expected: Ok("a -"),
    },
    Case {
        name: "a resource that runs without its ticket stops",
        options: UNFENCED,
        resources: r#"<primitive id="a"/>"#,
        constraints: r#"<rsc_ticket id="t" rsc="a" ticket="site"/>"#,
        states: &[("n1", State::Online, "a"), ("n2", State::Online, "")],
        expected: Ok("a -"),
    },
    Case {
        name: "only the promoted instance needs the ticket",
        options: UNFENCED,
        resources: PROMOTABLE,
        constraints: r#"<rsc_ticket id="t" rsc="c" rsc-role="Promoted" ticket="site" loss-policy="freeze"/>"#,
        states: &[("n1", State::Online, "a"), ("n2", State::Online, "a")],
        expected: Ok("a n1 n2"),
    },
    Case {
        name: "a resource stops as its ticket is in standby, whatever its loss means",
        options: UNFENCED,
        resources: r#"<primitive id="a"/><primitive id="b"/>"#,
        constraints: r#"
            <rsc_ticket id="t" rsc="a" ticket="resting" loss-policy="freeze"/>
            <rsc_ticket id="u" rsc="b" ticket="granted" loss-policy="freeze"/>"#,
        states: &[("n1", State::Online, "a"), ("n2", State::Online, "b")],
        expected: Ok("a -, b n2"),
    },
    Case {
        name: "a resource that stopped working starts again",
        options: UNFENCED,
        resources: r#"<primitive id="a"/><primitive id="b"/>"#,
        constraints: "",
        states: &[("n1", State::Online, "a!"), ("n2", State::Online, "b")],
        expected: Ok("a n1, b n2"),
    },
    Case {
        name: "a connection that stopped working starts again",
        options: UNFENCED,
        resources: r#"<remote id="r"/><primitive id="a"/>"#,
        constraints: "",
        states: &[("n1", State::Online, "r!"), ("n2", State::Online, "a")],
        expected: Ok("a n2, r n1"),
    },
    Case {
        name: "a resource that did not stop",
        options: UNFENCED,
        resources: r#"<primitive id="a"/>"#,
        constraints: "",
        states: &[("n1", State::Online, "a?"), ("n2", State::Online, "")],
        expected: Ok("a n1"),
    },
    Case {
        name: "two instances are promoted where one should be",
        options: UNFENCED,
        resources: PROMOTABLE,
        constraints: r#"<rsc_location id="l" rsc="c" role="Promoted" node="n1" score="10"/>"#,
        states: &[("n1", State::Online, "a*"), ("n2", State::Online, "a*")],
        expected: Ok("a n1* n2"),
    },
];

fn node_state_xml((node, state, ran): (&str, State, &str)) -> String {
    let (mut resources, mut counts) = (String::new(), String::new());
    for ran in ran.split_whitespace() {
        let id = ran
            .trim_end_matches("-locked")
            .trim_end_matches(['*', '!', '?', '#', '=', '~']);
        let lock = if ran.ends_with("-locked") {
            r#" shutdown-lock="1700000000""#
        } else {
            ""
        };
        let (task, interval, code) = match &ran[id.len()..] {
            "*" => ("promote", 0, 0),
            "!" => ("monitor", 10_000, 7),
            "?" => ("stop", 0, 1),
            "#" => ("start", 0, 1),
            "=" => ("start", 0, 6),
            "-locked" => ("stop", 0, 0),
            _ => ("start", 0, 0),
        };
        let record = if code == 0 { "last" } else { "last_failure" };
        let status = if ran.ends_with('~') { -1 } else { 0 };
        if ran.ends_with('#') {
            let _ = write!(
                counts,
                r#"<nvpair id="{node}-{id}-count" name="fail-count-{id}#start_0" value="INFINITY"/><nvpair id="{node}-{id}-last" name="last-failure-{id}#start_0" value="1700000000"/>"#
            );
        }
        let agent = match id {
            "f" => r#"class="stonith" type="fence_xvm""#,
            "r" | "guest" => r#"class="ocf" provider="pacemaker" type="remote""#,
            "p" => r#"class="ocf" provider="pacemaker" type="ping""#,
            _ => r#"class="ocf" provider="heartbeat" type="Dummy""#,
        };
        let _ = write!(
            resources,
            r#"<lrm_resource id="{id}" {agent}{lock}><lrm_rsc_op id="{id}_{record}_0" operation_key="{id}_{task}_{interval}" operation="{task}" interval="{interval}" call-id="5" rc-code="{code}" op-status="{status}" last-rc-change="1700000000" op-digest="{NO_PARAMETERS}" transition-key="1:1:0:{CONTROLLER}" transition-magic="0:{code};1:1:0:{CONTROLLER}"/></lrm_resource>"#
        );
    }
    format!(
        r#"<node_state id="{node}" uname="{node}" {}><lrm id="{node}"><lrm_resources>{resources}</lrm_resources></lrm><transient_attributes id="{node}"><instance_attributes id="status-{node}">{counts}</instance_attributes></transient_attributes></node_state>"#,
        state.attributes()
    )
}

pub(super) fn document(
    options: &str,
    resources: &str,
    constraints: &str,
    states: &[(&str, State, &str)],
) -> String {
    let resources = resources
        .replace(
            "<primitive ",
            r#"<primitive class="ocf" provider="heartbeat" type="Dummy" "#,
        )
        .replace(
            "<device ",
            r#"<primitive class="stonith" type="fence_xvm" "#,
        )
        .replace(
            "<ping ",
            r#"<primitive class="ocf" provider="pacemaker" type="ping" "#,
        )
        .replace(
            "<remote ",
            r#"<primitive class="ocf" provider="pacemaker" type="remote" "#,
        );
    let states: String = states.iter().map(|it| node_state_xml(*it)).collect();
    format!(
        r#"<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1" have-quorum="1"><configuration><crm_config><cluster_property_set id="options">{options}</cluster_property_set></crm_config>
<nodes><node id="n1" uname="n1"/><node id="n2" uname="n2"/></nodes><resources>{resources}</resources>
<constraints>{constraints}</constraints></configuration><status>{TICKETS}{states}</status></cib>"#
    )
}

#[test]
fn initial_placement_follows_status_section() {
    for case in CASES {
        let text = document(case.options, case.resources, case.constraints, case.states);
        let source = SourceFile::new("cib.xml", text.as_str());
        let parsed = parse(&source).unwrap();
        let cluster = Cluster::new(&parsed, None);
        let drill = Drill::new(&cluster);
        let outcome = drill.simulate(&Event::NodeFails("n1"));
        match case.expected {
            Ok(expected) => {
                assert_eq!(format_placement(&outcome.before), expected, "{}", case.name);
            }
            Err(reason) => assert_eq!(outcome.after.unwrap_err().reason, reason, "{}", case.name),
        }
    }
}
