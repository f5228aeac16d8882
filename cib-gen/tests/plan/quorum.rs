//! Tests how `corosync.conf` and quorum affect the plan and its notes.

#![expect(
    clippy::unwrap_used,
    reason = "clippy sees tests only in the functions marked so, and this file is nothing else"
)]

use cib_gen::{ClusterContext, Encryption, Error, Generated, Input, Note, Problem, Spec};
use cib_model::{SourceFile, Version};
use cib_tests::run::Invocation;
use cib_tests::skip::require;
use cib_tests::text::Assertions as _;
use cib_tests::tools::Tool;

use crate::bases::{self, ON, cib, edits, generate, nodes, option, pairs, spec};

const PROVIDER: &str = "quorum {\n  provider: corosync_votequorum\n}\n";
const TWO_NODE: &str = "quorum {\n  provider: corosync_votequorum\n  two_node: 1\n}\n";
const DEVICE: &str = "quorum {\n  provider: corosync_votequorum\n  device {\n    model: net\n    net {\n      host: qnetd\n      algorithm: ffsplit\n    }\n  }\n}\n";

/// Builds a `corosync.conf` with these nodes. `""` gives a node without a name.
fn conf(names: &[&str], quorum: &str) -> String {
    let node = |(at, name): (usize, &&str)| {
        let name = match *name {
            "" => String::new(),
            name => format!("    name: {name}\n"),
        };
        let id = at + 1;
        format!("  node {{\n    ring0_addr: 10.0.0.{id}\n{name}    nodeid: {id}\n  }}\n")
    };
    let nodes: String = names.iter().enumerate().map(node).collect();
    format!("totem {{\n  version: 2\n}}\nnodelist {{\n{nodes}}}\n{quorum}")
}

fn generate_with_corosync(
    spec: &Spec,
    base: Option<&str>,
    corosync: &str,
) -> Result<Generated, Error> {
    let base = base.map(|base| SourceFile::new("base", base));
    let corosync = SourceFile::new("corosync.conf", corosync);
    let context = ClusterContext {
        base: base.as_ref(),
        corosync: Some(&corosync),
        ..ClusterContext::default()
    };
    generate(spec, &context)
}

/// Returns the notes of the plan, without those of the review.
fn planned_notes(spec: &Spec, corosync: Option<&str>) -> Vec<Note> {
    let corosync = corosync.map(|text| SourceFile::new("corosync.conf", text));
    let context = ClusterContext {
        corosync: corosync.as_ref(),
        ..ClusterContext::default()
    };
    cib_gen::plan(spec, &context).unwrap().notes
}

fn toml(text: &str) -> Spec {
    Spec::from_toml(text, Encryption::Required).unwrap()
}

/// Parses a two-guest specification that starts with this line.
fn policy(line: &str) -> Result<Spec, Error> {
    let text = format!("{line}\n[[hypervisor]]\nuri = \"lxc+ssh://h/\"\nguests = [\"a\", \"b\"]\n");
    Spec::from_toml(&text, Encryption::Required)
}

fn delays(generated: &Generated) -> Vec<Option<&str>> {
    let devices = generated.plan.devices.iter();
    devices
        .map(|device| device.parameter("pcmk_delay_base"))
        .collect()
}

/// Returns the planned value of `no-quorum-policy`.
fn planned_policy(generated: &Generated) -> Option<&str> {
    let mut options = generated.plan.options.iter();
    let option = options.find(|option| option.name == "no-quorum-policy")?;
    Some(&option.value)
}

const DLM: &str = r#"<primitive id="dlm" class="ocf" provider="pacemaker" type="controld"/>"#;

#[test]
fn uses_node_spelling_of_corosync_without_base() {
    let corosync = conf(&["Web1", "web2"], TWO_NODE);
    let empty = cib([ON, "", "", ""]);
    for base in [None, Some(empty.as_str())] {
        let generated =
            generate_with_corosync(&spec(&["web1", "WEB2:vm"]), base, &corosync).unwrap();
        let devices = &generated.plan.devices;
        assert_eq!(devices[0].id, "fence-Web1");
        assert_eq!(devices[0].parameter("hostlist"), Some("web1:Web1"));
        assert_eq!(devices[1].bans, ["web2"]);
        assert_eq!(devices[1].parameter("hostlist"), Some("web2:vm"));
    }
    let listed = cib([ON, &nodes(&["WEB1", "WEB2"]), "", ""]);
    let generated =
        generate_with_corosync(&spec(&["web1", "web2"]), Some(&listed), &corosync).unwrap();
    assert_eq!(generated.plan.devices[0].id, "fence-WEB1");
}

#[test]
fn rejects_guest_missing_from_nodelist() {
    let text = "[[hypervisor]]\nuri = \"lxc+ssh://h/\"\nguests = [\"a\", \"c\"]\n";
    let error =
        generate_with_corosync(&toml(text), None, &conf(&["a", "b"], TWO_NODE)).unwrap_err();
    let known = vec!["a".to_owned(), "b".to_owned()];
    let name = "c".to_owned();
    assert_eq!(error.problem, Problem::NotInNodelist { name, known });
    let place = error.place.unwrap();
    assert_eq!(place.input, Input::Spec);
    assert_eq!(&text[place.span.range()], "\"c\"");
    // A remote node is defined by its connection resource and is not in `corosync.conf`.
    let remote = r#"<primitive id="Far" class="ocf" provider="pacemaker" type="remote"/>"#;
    let base = cib([ON, "", remote, ""]);
    let generated = generate_with_corosync(
        &spec(&["a", "far"]),
        Some(&base),
        &conf(&["a", "b"], TWO_NODE),
    );
    assert_eq!(generated.unwrap().plan.devices[1].id, "fence-Far");
}

#[test]
fn notes_corosync_nodes_without_device() {
    let generated =
        generate_with_corosync(&spec(&["a"]), None, &conf(&["a", "b", "c"], PROVIDER)).unwrap();
    let nodes = vec!["b".to_owned(), "c".to_owned()];
    assert_eq!(generated.plan.notes, [Note::Uncovered { nodes }]);
}

#[test]
fn delay_requires_exactly_two_members() {
    let wait = |guests: &[&str], names: &[&str]| {
        let generated =
            generate_with_corosync(&spec(guests), None, &conf(names, TWO_NODE)).unwrap();
        delays(&generated).iter().flatten().count()
    };
    assert_eq!(wait(&["a", "b"], &["a", "b"]), 1);
    assert_eq!(wait(&["a"], &["a", "b"]), 1);
    assert_eq!(wait(&["a", "b"], &["a", "b", "c"]), 0);
    // Nodes without names are still counted.
    assert_eq!(wait(&["a", "b"], &["", ""]), 1);
    assert_eq!(wait(&["a", "b"], &["", "", "c"]), 0);
}

#[test]
fn quorum_device_replaces_default_delay() {
    let corosync = conf(&["a", "b"], DEVICE);
    let generated = generate_with_corosync(&spec(&["a", "b"]), None, &corosync).unwrap();
    assert_eq!(delays(&generated), [None, None]);
    assert_eq!(
        planned_notes(&spec(&["a", "b"]), Some(&corosync)),
        [Note::QuorumDeviceDecides]
    );
    // A cluster that ignores quorum also ignores the quorum device.
    let ignored = option("cib-bootstrap-options", "no-quorum-policy", "ignore");
    let base = cib([&ignored, "", "", ""]);
    let generated = generate_with_corosync(&spec(&["a", "b"]), Some(&base), &corosync).unwrap();
    assert_eq!(delays(&generated), [Some("10s"), None]);
    let asked = toml(
        "[[hypervisor]]\nuri = \"lxc+ssh://h/\"\nguests = [\"a\", { node = \"b\", delay = \"5s\" }]\n",
    );
    let generated = generate_with_corosync(&asked, None, &corosync).unwrap();
    assert_eq!(delays(&generated), [None, Some("5s")]);
}

#[test]
fn two_nodes_get_no_policy() {
    for quorum in [TWO_NODE, PROVIDER, DEVICE] {
        let generated =
            generate_with_corosync(&spec(&["a", "b"]), None, &conf(&["a", "b"], quorum)).unwrap();
        assert_eq!(planned_policy(&generated), None);
        generated.document.assert_lacks("no-quorum-policy");
    }
    let ignored = option("cib-bootstrap-options", "no-quorum-policy", "ignore");
    let base = cib([&ignored, "", "", ""]);
    let generated = generate_with_corosync(
        &spec(&["a", "b"]),
        Some(&base),
        &conf(&["a", "b"], TWO_NODE),
    )
    .unwrap();
    generated.document.assert_has("value=\"ignore\"");
}

#[test]
fn dlm_sets_freeze_policy() {
    let group = format!(r#"<clone id="c"><group id="g">{DLM}</group></clone>"#);
    let template = r#"<template id="t" class="ocf" provider="pacemaker" type="controld"/><clone id="c"><primitive id="dlm" template="t"/></clone>"#;
    for resources in [DLM, group.as_str(), template] {
        let generated = bases::merged(&cib([ON, "", resources, ""]), &["a"]);
        assert_eq!(planned_policy(&generated), Some("freeze"), "{resources}");
        let resource = "dlm".to_owned();
        assert_eq!(
            generated.plan.notes,
            [Note::FrozenForDlm { resource }, bases::only_node()]
        );
        let again = bases::merged(&generated.document, &["a"]);
        assert_eq!(again.edits, []);
    }
    for value in ["stop", "freeze", "ignore", "nonsense"] {
        let options = [ON, &option("x", "no-quorum-policy", value)].concat();
        let generated = bases::merged(&cib([&options, "", DLM, ""]), &["a"]);
        assert_eq!(planned_policy(&generated), None, "{value}");
    }
}

#[test]
fn writes_requested_quorum_policy() {
    for value in ["stop", "freeze", "ignore", "demote", "suicide", "Freeze"] {
        let spec = policy(&format!("no-quorum-policy = \"{value}\"")).unwrap();
        let generated = generate(&spec, &ClusterContext::default()).unwrap();
        assert_eq!(
            planned_policy(&generated),
            Some(&*value.to_ascii_lowercase())
        );
        let base = SourceFile::new("t", generated.document);
        let again = generate(&spec, &ClusterContext::of(&base)).unwrap();
        assert_eq!(again.edits, []);
    }
    let spec = policy("no-quorum-policy = \"freeze\"").unwrap();
    let stop = ON.replace(
        "</cluster",
        r#"<nvpair id="q" name="no-quorum-policy" value="stop"/></cluster"#,
    );
    let base = cib([&stop, "", DLM, ""]);
    let source = SourceFile::new("t", base.as_str());
    let generated = generate(&spec, &ClusterContext::of(&source)).unwrap();
    assert_eq!(edits(&base, &generated)[0], pairs([("stop", "freeze")])[0]);
    // A value that differs only in case is equivalent, and is not rewritten.
    let spec = policy("no-quorum-policy = \"stop\"").unwrap();
    let capital = cib([&stop.replace("\"stop\"", "\"STOP\""), "", "", ""]);
    let source = SourceFile::new("t", capital);
    let generated = generate(&spec, &ClusterContext::of(&source)).unwrap();
    assert_eq!(planned_policy(&generated), None);
}

#[test]
fn quorum_policy_name_follows_release() {
    let for_release = |value: &str, release: &str| {
        let spec = policy(&format!("no-quorum-policy = \"{value}\"")).unwrap();
        let context = ClusterContext {
            pacemaker: release.parse::<Version>().ok(),
            ..ClusterContext::default()
        };
        generate(&spec, &context).map(|generated| planned_policy(&generated).unwrap().to_owned())
    };
    assert_eq!(for_release("fence", "2.1.5").unwrap(), "suicide");
    assert_eq!(for_release("fence", "2.1.9").unwrap(), "fence");
    assert_eq!(for_release("suicide", "3.0.2").unwrap(), "suicide");
    let error = for_release("demote", "2.0.4").unwrap_err();
    assert_eq!(
        error.to_string(),
        "Pacemaker 2.0.4 does not support `demote` for `no-quorum-policy`"
    );
    let known = "`stop`, `freeze`, `ignore`, `suicide`";
    error.problem.help().unwrap().assert_has(known);
    assert!(error.place.is_some());

    let line = "no-quorum-policy = \"frezee\"";
    let error = policy(line).unwrap_err();
    assert_eq!(&line[error.place.unwrap().span.range()], "\"frezee\"");
    error.problem.help().unwrap().assert_has("`freeze`");
}

#[test]
fn notes_host_with_half_the_members() {
    let four = |quorum: Option<&str>| {
        let spec = toml(
            "[[hypervisor]]\nuri = \"lxc+ssh://h1/\"\nguests = [\"a\", \"b\"]\n[[hypervisor]]\nuri = \"lxc+ssh://h2/\"\nguests = [\"c\", \"d\"]\n",
        );
        let corosync = quorum.map(|quorum| conf(&["a", "b", "c", "d"], quorum));
        planned_notes(&spec, corosync.as_deref())
    };
    let hosts = vec!["h1".to_owned(), "h2".to_owned()];
    let said = [Note::NoMajorityWithout { hosts, members: 4 }];
    assert_eq!(four(None), said);
    assert_eq!(four(Some(PROVIDER)), said);
    assert_eq!(four(Some(DEVICE)), []);
    let tie_breaker = PROVIDER.replace("}\n", "  auto_tie_breaker: 1\n}\n");
    assert_eq!(four(Some(&tie_breaker)), []);
    assert_eq!(
        said[0].to_string(),
        "this 4-node cluster loses quorum if `h1` or `h2` fails: spread the nodes evenly across the hosts, and run a quorum device on a separate host"
    );
}

#[test]
fn rejects_invalid_corosync_conf_with_span() {
    let refused = |text: &str| {
        let error = generate_with_corosync(&spec(&["a"]), None, text).unwrap_err();
        let place = error.place.unwrap();
        assert_eq!(place.input, Input::Corosync);
        let source = SourceFile::new("t", text);
        (error.problem, source.position(place.span.start()).line)
    };
    for text in ["<cib/>", "[[hypervisor]]", "listen_tcp = 1\n", "x"] {
        assert_eq!(refused(text), (Problem::NotCorosync, 1), "{text}");
    }
    let (problem, line) =
        refused("totem {\n  version: 2\n}\nnodelist {\n  node {\n    name: a\n  }\n");
    assert!(matches!(problem, Problem::Corosync(_)), "{problem:?}");
    assert_eq!(line, 4);
}

/// Simulates the loss of `b`, with or without quorum. Returns whether `b` is fenced, and where the service of `a` ends
/// up.
fn simulate_loss_of_b(policy: &str, quorum: &str) -> (bool, &'static str) {
    let service = r#"<primitive id="service" class="ocf" provider="heartbeat" type="Dummy"/>"#;
    let prefers = r#"<rsc_location id="l" rsc="service" node="a" score="100"/>"#;
    let base = cib(["", &nodes(&["a", "b"]), service, prefers]);
    let source = SourceFile::new("base", base);
    let spec = self::policy(policy).unwrap();
    let document = generate(&spec, &ClusterContext::of(&source))
        .unwrap()
        .document;
    let folder = tempfile::tempdir().unwrap();
    let [before, running] = ["before.xml", "running.xml"].map(|name| folder.path().join(name));
    std::fs::write(&before, document).unwrap();
    let [before, running] = [&before, &running].map(|path| path.to_str().unwrap());
    let both_up = ["--node-up", "a", "--node-up", "b", "--quorum", "1"];
    let started = [&["-S", "-x", before, "-O", running], &both_up[..]].concat();
    assert_eq!(
        Invocation::new("crm_simulate")
            .args(&started)
            .run()
            .unwrap()
            .code,
        0
    );
    let lost = ["-S", "-x", running, "--quorum", quorum, "--node-fail", "b"];
    let ran = Invocation::new("crm_simulate").args(lost).run().unwrap();
    let (_, after) = ran.stdout.split_once("Revised Cluster Status").unwrap();
    let service = after
        .lines()
        .find(|line| line.contains("* service\t"))
        .unwrap();
    let place = if service.ends_with("Started a") {
        "on a"
    } else {
        "stopped"
    };
    (ran.stdout.contains("Fencing b"), place)
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn documented_quorum_policies_match_scheduler() {
    if !require("what policies do without quorum", &[Tool::CrmSimulate]) {
        return;
    }
    // With `two_node`, the surviving node keeps quorum, so no policy is needed.
    assert_eq!(simulate_loss_of_b("", "1"), (true, "on a"));
    for (policy, outcome) in [
        ("", (false, "stopped")),
        ("no-quorum-policy = \"stop\"", (false, "stopped")),
        ("no-quorum-policy = \"freeze\"", (false, "on a")),
        ("no-quorum-policy = \"ignore\"", (true, "on a")),
    ] {
        assert_eq!(simulate_loss_of_b(policy, "0"), outcome, "{policy}");
    }
}
