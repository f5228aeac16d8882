//! Tests of the judgement of an event's result.

use cib_model::drill::{Drill, Event};
use cib_model::{Cluster, SourceFile, parse};

use super::fails;

const START_FAILS: Event<'static> = Event::StartFailsOnce {
    resource: "a",
    instance: None,
    node: "n1",
};
const KEEPS_FAILING: Event<'static> = Event::ResourceKeepsFailing {
    resource: "a",
    instance: None,
    node: "n1",
};
const PREFERS: &str = r#"<rsc_location id="prefers" rsc="a" node="n1" score="50"/>"#;
const BANNED: &str = r#"<rsc_location id="ban" rsc="a" node="n2" score="-INFINITY"/>"#;

fn meta(id: &str, name: &str, value: &str) -> String {
    format!(
        r#"<meta_attributes id="{id}-m"><nvpair id="{id}-v" name="{name}" value="{value}"/></meta_attributes>"#
    )
}

fn primitive(id: &str, contents: &str) -> String {
    format!(
        r#"<primitive id="{id}" class="ocf" provider="pacemaker" type="Dummy">{contents}</primitive>"#
    )
}

/// Returns the harms of an event in a cluster of two nodes, each with its cause.
#[expect(clippy::unwrap_used, reason = "an invalid document fails the test")]
fn harms(resources: &str, constraints: &str, event: &Event<'static>) -> Vec<String> {
    let text = format!(
        r#"<configuration><crm_config/><nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes>
<resources>{resources}<primitive id="fence" class="stonith" type="fence_xvm"/></resources><constraints>{constraints}</constraints></configuration>"#
    );
    let source = SourceFile::new("cib.xml", text);
    let parsed = parse(&source).unwrap();
    let cluster = Cluster::new(&parsed, None);
    let drill = Drill::new(&cluster);
    let mut harms = drill.simulate(event).harms;
    drill.find_causes(None, event, &mut harms);
    let cause = |harm: &cib_model::drill::Harm<'_>| harm.cause.map_or_default(|it| it.to_string());
    harms
        .iter()
        .map(|it| format!("{:?} {}: {}", it.kind, it.subject, cause(it)))
        .collect()
}

#[test]
fn connection_that_waits_to_reconnect_is_no_outage() {
    let remote = r#"<primitive id="r1" class="ocf" provider="pacemaker" type="remote">
<instance_attributes id="p"><nvpair id="p1" name="reconnect_interval" value="60s"/></instance_attributes>
<operations><op id="m" name="monitor" interval="20s"/></operations></primitive>"#;
    let resources = format!("{remote}{}", primitive("a", ""));
    let event = Event::NodeFails("r1");
    assert_eq!(harms(&resources, PREFERS, &event), [""; 0]);

    let pinned =
        format!(r#"{BANNED}<rsc_location id="ban-n1" rsc="a" node="n1" score="-INFINITY"/>"#);
    let found = harms(&resources, &pinned, &event);
    assert!(
        matches!(&found[..], [only] if only.starts_with("RunsNowhere a")),
        "{found:?}"
    );
}

#[test]
fn outage_names_the_ban() {
    assert_eq!(
        harms(&primitive("a", ""), BANNED, &Event::NodeFails("n1")),
        ["RunsNowhere a: `ban`"]
    );
}

#[test]
fn only_a_threshold_ends_repeated_failures() {
    assert_eq!(
        harms(&primitive("a", ""), PREFERS, &KEEPS_FAILING),
        ["NeverMoves a: no `migration-threshold`"]
    );
    let with = |value| {
        harms(
            &primitive("a", &meta("a", "migration-threshold", value)),
            PREFERS,
            &KEEPS_FAILING,
        )
    };
    assert_eq!(with("INFINITY"), ["NeverMoves a: `migration-threshold`"]);
    assert_eq!(with("3"), [""; 0]);
}

#[test]
fn failed_start_lasts_until_it_expires() {
    assert_eq!(
        harms(&primitive("a", ""), BANNED, &START_FAILS),
        [
            "RunsNowhere a: `ban`",
            "NeedsCleanup a: no `failure-timeout`"
        ]
    );
    let expires = primitive("a", &meta("a", "failure-timeout", "5min"));
    assert_eq!(harms(&expires, BANNED, &START_FAILS), [""; 0]);
    assert_eq!(
        harms(&expires, PREFERS, &START_FAILS),
        ["MovesAgain a: `failure-timeout`"]
    );
}

#[test]
fn preference_moves_a_service_again() {
    let with = |value| {
        harms(
            &primitive("a", &meta("a", "resource-stickiness", value)),
            PREFERS,
            &Event::NodeReturns("n1"),
        )
    };
    assert_eq!(with("10"), ["MovesAgain a: `prefers`"]);
    assert_eq!(with("100"), [""; 0]);
}

#[test]
fn on_fail_harms_the_node() {
    let with = |value| {
        let monitor = format!(
            r#"<operations><op id="m" name="monitor" interval="10s" on-fail="{value}"/></operations>"#
        );
        let constraints = PREFERS.to_owned()
            + &PREFERS
                .replace("prefers", "too")
                .replace(r#""a""#, r#""b""#);
        harms(
            &(primitive("a", &monitor) + &primitive("b", "")),
            &constraints,
            &fails("a", "n1"),
        )
    };
    assert_eq!(with("fence"), ["NodeFenced n1: `on-fail`"]);
    assert_eq!(
        with("standby"),
        ["Interrupted b: `on-fail`", "NeedsCleanup a: `on-fail`"]
    );
    assert_eq!(with("restart"), [""; 0]);
}

#[test]
fn only_needless_restarts_of_clones_are_harm() {
    let with = |interleave, actions, event| {
        let clone = |id| {
            format!(
                r#"<clone id="{id}s">{}{}</clone>"#,
                meta(id, "interleave", interleave),
                primitive(id, "")
            )
        };
        let order = format!(r#"<rsc_order id="o" first="as" then="bs" {actions}/>"#);
        harms(&(clone("a") + &clone("b")), &order, &event)
    };
    let stops = r#"first-action="stop" then-action="stop""#;
    assert_eq!(
        with("false", "", Event::NodeReturns("n1")),
        ["Interrupted b: no `interleave` for `bs`"]
    );
    assert_eq!(with("true", "", Event::NodeReturns("n1")), [""; 0]);
    assert_eq!(
        with("true", stops, fails("a", "n1")),
        ["Interrupted b: the stop order `o`"]
    );
    assert_eq!(with("true", stops, Event::NodeFails("n1")), [""; 0]);
}
