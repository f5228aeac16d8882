//! Bases in which a plain fence device would not work: opt-in clusters, resources that are stopped or unmanaged by
//! default, nodes in standby, and levels by pattern or attribute.

#![expect(
    clippy::unwrap_used,
    reason = "clippy sees tests only in the functions marked so, and this file is nothing else"
)]

use cib_gen::{
    ClusterContext, Generated, Note, Problem, ReviewOptions, Spec, generate_reviewed, recover,
};
use cib_model::cib::Attr;
use cib_model::value::DateTime;
use cib_model::{SourceFile, parse};
use cib_tests::skip::require;
use cib_tests::text::Assertions as _;
use cib_tests::tools::{self, Tool};

use crate::bases::{
    KDUMP, KDUMP_LEVEL, MONITOR, ON, URI, ban, cib, device, findings, forced, generate, merged,
    meta, nodes, option, refused, spec, with_section, with_status,
};

const ABC: [&str; 3] = ["a", "b", "c"];
const SERVICE: &str = r#"<primitive id="web" class="ocf" provider="pacemaker" type="Dummy"/>"#;

fn with_option(name: &str, value: &str, rest: [&str; 3]) -> String {
    let options = ON.to_owned() + &option("x", name, value);
    cib([&options, rest[0], rest[1], rest[2]])
}

pub(crate) fn opt_in(names: &[&str], resources: &str, constraints: &str) -> String {
    with_option(
        "symmetric-cluster",
        "false",
        [&nodes(names), resources, constraints],
    )
}

pub(crate) fn with_default(base: &str, name: &str, value: &str) -> String {
    with_section(base, "rsc_defaults", &meta("defaults", name, value))
}

pub(crate) fn kdump_by_pattern() -> String {
    let base = cib([ON, &nodes(&ABC), KDUMP, ""]);
    with_section(&base, "fencing-topology", KDUMP_LEVEL)
}

fn plain(resources: &str) -> String {
    cib([ON, &nodes(&ABC), resources, ""])
}

/// Builds a complete device for the node `a`.
fn device_of_a(id: &str, rest: &str) -> String {
    let parameters = [("hostlist", "a"), ("hypervisor_uri", URI)];
    device(id, &parameters, &format!("{rest}{MONITOR}"))
}

/// Merges, and asserts that a second merge changes nothing, even with pruning.
#[track_caller]
fn settled(base: &str, spec: Spec) -> Generated {
    let once = generate(&spec, &ClusterContext::of(&SourceFile::new("base", base))).unwrap();
    let result = SourceFile::new("result", once.document.as_str());
    let twice = generate(&spec.pruning(), &ClusterContext::of(&result)).unwrap();
    assert_eq!(twice.edits, [], "{}", once.document);
    once
}

/// Returns the ids of the constraints that allow a device.
fn opt_ins(generated: &Generated) -> Vec<String> {
    let source = SourceFile::new("result", generated.document.as_str());
    let parsed = parse(&source).unwrap();
    let ids = parsed.cib.locations().filter_map(|it| it.id.as_ref());
    let ids = ids.map(Attr::as_str).filter(|id| id.contains("-on-"));
    ids.map(|id| id.replace("fence-", "")).collect()
}

fn warnings(base: &str, guests: &[&str]) -> Vec<String> {
    let notes = merged(base, guests).plan.notes;
    let notes = notes
        .iter()
        .filter(|note| matches!(note, Note::StaysStopped { .. }));
    notes.map(ToString::to_string).collect()
}

#[test]
fn allows_devices_on_other_nodes_of_opt_in_cluster() {
    let all = ["a-on-b", "a-on-c", "b-on-a", "b-on-c", "c-on-a", "c-on-b"];
    for names in [&ABC[..], &[]] {
        let generated = settled(&opt_in(names, "", ""), spec(&ABC));
        assert_eq!(opt_ins(&generated), all);
        assert_eq!(findings(&generated.document), [""; 0]);
    }
    assert_eq!(opt_ins(&merged(&plain(""), &ABC)), [""; 0]);
}

#[test]
fn keeps_nodes_that_the_user_chose() {
    let pattern = |node: &str, score: &str| {
        format!(
            r#"<rsc_location id="{node}" rsc-pattern="^fence-" node="{node}" score="{score}"/>"#
        )
    };
    let with = |constraints: &str| opt_ins(&settled(&opt_in(&ABC, "", constraints), spec(&ABC)));
    assert_eq!(with(&(pattern("a", "0") + &pattern("b", "0"))), [""; 0]);
    // `a` is not enough for its own device.
    assert_eq!(with(&pattern("a", "0")), ["a-on-b", "a-on-c"]);
    assert_eq!(
        with(&pattern("c", "-INFINITY")),
        ["a-on-b", "b-on-a", "c-on-a", "c-on-b"]
    );
}

#[test]
fn opt_ins_follow_joining_and_leaving_nodes() {
    let two = merged(&opt_in(&["a", "b"], "", ""), &["a", "b"]).document;
    let joined = two.replace(&nodes(&["a", "b"]), &nodes(&ABC));
    let three = settled(&joined, spec(&ABC));
    assert_eq!(opt_ins(&three).len(), 6);
    let left = three.document.replace(&nodes(&ABC), &nodes(&["a", "b"]));
    let id = "fence-a-on-c".to_owned();
    assert!(
        merged(&left, &["a", "b"])
            .plan
            .notes
            .contains(&Note::LeftBehind { id })
    );
    let pruned = settled(&left, spec(&["a", "b"]).pruning());
    assert_eq!(opt_ins(&pruned), ["a-on-b", "b-on-a"]);
}

#[test]
fn does_not_prune_ban_with_similar_id() {
    let own = ban("fence-a", "a", "-INFINITY").replace("fence-a-l", "fence-a-on-a");
    let base = opt_in(&ABC, &device_of_a("fence-a", ""), &own);
    settled(&base, spec(&ABC).pruning())
        .document
        .assert_has(&own);
}

#[test]
fn foreign_device_is_enabled_only_with_adopt() {
    let (theirs, banned) = (device_of_a("st", ""), ban("st", "a", "-INFINITY"));
    let stopped = cib([ON, &nodes(&ABC), &theirs, &banned]);
    for (base, missing) in [
        (
            opt_in(&ABC, &theirs, &banned),
            "a location constraint for `b`",
        ),
        (
            with_default(&stopped, "target-role", "Stopped"),
            "`target-role`",
        ),
    ] {
        let (problem, _) = refused(&base, &ABC);
        assert!(problem.help().unwrap().contains(missing), "{problem:?}");
        let adopted = settled(&base, spec(&ABC).adopting());
        assert_eq!(findings(&adopted.document), [""; 0]);
    }
}

#[test]
fn overrides_stopped_default_only_in_devices() {
    let count = |base: &str| {
        settled(base, spec(&ABC))
            .document
            .matches("\"Started\"")
            .count()
    };
    let own = device_of_a("fence-a", &meta("own", "priority", "1"));
    for resources in ["", &device_of_a("fence-a", ""), &own] {
        assert_eq!(
            count(&with_default(&plain(resources), "target-role", "stopped")),
            3
        );
    }
    let (problem, _) = refused(&with_default(&plain(""), "target-role", "Promoted"), &ABC);
    assert_eq!(problem.ids(), ["target-role-not-promotable"]);
    assert_eq!(count(&plain("")), 0);
}

#[test]
fn default_with_rule_leaves_foreign_device_alone() {
    let base = cib([
        ON,
        &nodes(&ABC),
        &device_of_a("st", ""),
        &ban("st", "a", "-INFINITY"),
    ]);
    let rule = r#"<rule id="r" score="0"><date_expression id="e" operation="gt" start="2030-01-01"/></rule><nvpair"#;
    let defaults = meta("defaults", "target-role", "Stopped").replace("<nvpair", rule);
    let generated = settled(&with_section(&base, "rsc_defaults", &defaults), spec(&ABC));
    assert_eq!(generated.document.matches("\"Started\"").count(), 2);
}

#[test]
fn does_not_start_device_that_the_user_stopped() {
    let own = device_of_a("fence-a", &meta("own", "target-role", "Stopped"));
    let (problem, _) = refused(&with_default(&plain(&own), "target-role", "Stopped"), &ABC);
    assert!(matches!(problem, Problem::Unfenceable { .. }));
    assert_eq!(
        problem.help().unwrap(),
        "set `target-role=Started` on `fence-a`"
    );
}

#[test]
fn copied_levels_are_recovered_and_pruned() {
    let generated = settled(&kdump_by_pattern(), spec(&ABC));
    let before = findings(&kdump_by_pattern());
    let mut added = findings(&generated.document);
    added.retain(|finding| !before.contains(finding));
    assert_eq!(added, [""; 0]);
    let result = SourceFile::new("result", generated.document.as_str());
    let recovered = recover(&result, None).unwrap();
    assert_eq!((recovered.spec, recovered.notes), (spec(&ABC), Vec::new()));
    // `c` is still a node, and loses its fencing.
    let prune = |base: &str| {
        let spec = spec(&["a", "b"]).pruning();
        let pruned = forced(&spec, base).unwrap().generated.document;
        assert_eq!(forced(&spec, &pruned).unwrap().generated.edits, []);
        pruned
    };
    let pruned = prune(&generated.document);
    pruned.assert_has(KDUMP_LEVEL);
    pruned.assert_has("fence-a-level-1-copy");
    pruned.assert_lacks("fence-c");
    // Without the copy, the user's own level would no longer follow kdump.
    let own = r#"<fencing-level id="own" target="c" index="3" devices="kd"/></fencing-topology>"#;
    let extended = generated.document.replace("</fencing-topology>", own);
    let pruned = prune(&extended);
    pruned.assert_has("fence-c-level-1-copy");
}

/// Returns `a`, `b` and `c`, with this attribute turned on for `b` and `c`.
fn nodes_with(attribute: &str) -> String {
    ["b", "c"].iter().fold(nodes(&ABC), |nodes, name| {
        let set =
            option(name, attribute, "on").replace("cluster_property_set", "instance_attributes");
        nodes.replace(
            &format!("\"{name}\"/>"),
            &format!("\"{name}\">{set}</node>"),
        )
    })
}

/// Returns bases, each with the devices that stay stopped, and the reason.
fn startup_cases() -> Vec<(String, &'static [&'static str], &'static str)> {
    const ALL: &[&str] = &["fence-a", "fence-b", "fence-c"];
    let base = plain(SERVICE);
    let switch = |name, value| with_option(name, value, [&nodes(&ABC), SERVICE, ""]);
    let peers = |attribute| cib([ON, &nodes_with(attribute), SERVICE, ""]);
    let managed = plain(&device_of_a("fence-a", &meta("own", "is-managed", "true")));
    vec![
        (opt_in(&ABC, SERVICE, ""), &[], ""),
        (with_default(&base, "target-role", "Stopped"), &[], ""),
        (with_default(&base, "is-managed", "true"), &[], ""),
        (
            with_default(&base, "is-managed", "false"),
            ALL,
            "`is-managed` is `false`",
        ),
        (
            with_default(&managed, "is-managed", "false"),
            &ALL[1..],
            "`is-managed` is `false`",
        ),
        (
            with_default(&base, "maintenance", "true"),
            ALL,
            "`maintenance` is `true`",
        ),
        (switch("maintenance-mode", "false"), &[], ""),
        (
            switch("maintenance-mode", "true"),
            ALL,
            "`maintenance-mode` is `true`",
        ),
        (
            switch("stop-all-resources", "true"),
            ALL,
            "`stop-all-resources` is `true`",
        ),
        (peers("standby"), &ALL[..1], "`b`, `c` are in standby mode"),
        (
            peers("maintenance"),
            &ALL[..1],
            "`b`, `c` are in maintenance mode",
        ),
        (
            peers("standby").replacen("value=\"on\"", "value=\"off\"", 1),
            &[],
            "",
        ),
        (kdump_by_pattern(), &[], ""),
    ]
}

#[test]
fn warns_about_devices_that_stay_stopped() {
    for (base, stopped, reason) in startup_cases() {
        let told = warnings(&base, &ABC).concat();
        let expected = format!(
            "`{}` will stay stopped and unmonitored: {reason}",
            stopped.join("`, `")
        );
        assert_eq!(told.is_empty(), stopped.is_empty(), "{told}\n{base}");
        assert!(stopped.is_empty() || told.starts_with(&expected), "{told}");
    }
}

#[test]
fn warning_depends_on_the_status() {
    let state = |content: &str| {
        format!(
            r#"<node_state id="1" uname="b" in_ccm="true" crmd="online" join="member" expected="member">{content}</node_state>"#
        )
    };
    let standby = r#"<transient_attributes id="1"><instance_attributes id="s"><nvpair id="s1" name="standby" value="on"/></instance_attributes></transient_attributes>"#;
    let base = with_status(&cib([ON, &nodes(&["a", "b"]), "", ""]), &state(standby));
    warnings(&base, &["a", "b"])
        .concat()
        .assert_has("`b` is in standby mode");
    let running = r#"<lrm id="1"><lrm_resources><lrm_resource id="fence-a" class="stonith" type="external/libvirt"><lrm_rsc_op id="fence-a_last_0" operation="start" call-id="2" rc-code="0" op-status="0" interval="0" transition-key="1:1:0:x"/></lrm_resource></lrm_resources></lrm>"#;
    let base = with_default(&plain(&device_of_a("fence-a", "")), "is-managed", "false");
    let told = warnings(&with_status(&base, &state(running)), &ABC).concat();
    told.assert_starts("`fence-b`, `fence-c` will stay");
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn scheduler_starts_exactly_the_devices_without_warning() {
    if !require("restrictive bases with crm_simulate", &[Tool::CrmSimulate]) {
        return;
    }
    let up = [
        "--quorum",
        "1",
        "--node-up",
        "a",
        "--node-up",
        "b",
        "--node-up",
        "c",
    ];
    for (base, stopped, _) in startup_cases() {
        let ran = tools::crm_simulate(merged(&base, &ABC).document, &up).unwrap();
        assert_eq!(ran.code, 0, "{ran:?}");
        let (_, after) = ran.stdout.rsplit_once("Revised Cluster Status").unwrap();
        let is_started = |id: &str| {
            let mut lines = after.lines();
            lines.any(|line| line.contains(&format!("{id}\t")) && line.contains("Started"))
        };
        for id in ["fence-a", "fence-b", "fence-c"] {
            assert_eq!(
                is_started(id),
                !stopped.contains(&id),
                "{id}\n{base}\n{after}"
            );
        }
        let is_held = base.contains("Stopped") || base.contains("symmetric-cluster");
        assert!(!(is_held && is_started("web")), "{after}");
    }
}

#[test]
fn timed_ban_is_refused_until_it_ends() {
    let ban = r##"<rsc_location id="timed" rsc="fence-a"><rule id="r" score="-INFINITY"><expression id="e" attribute="#uname" operation="eq" value="b"/><date_expression id="d" operation="lt" end="2030-01-01"/></rule></rsc_location>"##;
    let own = device(
        "fence-a",
        &[("hostlist", "a"), ("hypervisor_uri", URI)],
        MONITOR,
    );
    let base = SourceFile::new("base", cib([ON, &nodes(&["a", "b"]), &own, ban]));
    for (year, is_refused) in [(2029, true), (2031, false)] {
        let mut options = ReviewOptions::default();
        options.now = Some(DateTime::utc(year, 1, 1));
        let result = generate_reviewed(&spec(&["a", "b"]), &ClusterContext::of(&base), options);
        let problem = result.err().map(|error| error.problem);
        assert_eq!(problem.is_some(), is_refused, "{problem:?}");
        assert!(problem.is_none_or(|problem| matches!(problem, Problem::NobodyMayRun { .. })));
    }
}
