//! The record of what was not checked, in every command and format.

mod acls;
mod fencing;
mod fragments;
mod limits;
mod never_silent;
mod unknown_values;

use cib_tests::text::Assertions as _;
use serde_json::Value;

use crate::support::parsed_output::FORMATS;
use crate::support::sample::{healthy, unfenced};
use crate::support::sandbox::Sandbox;

fn truncated() -> String {
    unfenced().split("<resources>").next().unwrap().to_owned()
}

const UNCLOSED_QUOTE: &str =
    "node 1: a\nnode 2: b\nprimitive f stonith:fence_xvm\nproperty stonith-enabled=\"false\n";

fn with_failure() -> String {
    let db = r#"<primitive id="db" class="systemd" type="db"><operations><op id="m" name="monitor" interval="30s" timeout="100s"/></operations></primitive></resources>"#;
    let status = r#"<status><node_state id="1" uname="alpha1" in_ccm="true" crmd="online" join="member"><lrm id="1"><lrm_resources>
<lrm_resource id="db" class="systemd" type="db"><lrm_rsc_op id="db_last_failure_0" operation_key="db_start_0" operation="start"
 call-id="9" rc-code="1" op-status="0" interval="0" transition-key="4:2:0:x"/></lrm_resource></lrm_resources></lrm></node_state></status></cib>"#;
    healthy()
        .replace("</resources>", db)
        .replace("</cib>", status)
}

fn json(sandbox: &Sandbox, args: &[&str]) -> Value {
    serde_json::from_str(&sandbox.run(args).stdout).unwrap()
}

fn assert_valid(report: &Value, schema: &str) {
    let schema = std::fs::read_to_string(format!("{}/{schema}", env!("CARGO_MANIFEST_DIR")));
    // One pattern in the schema of SARIF is not a valid regular expression.
    let schema = schema.unwrap().replace("{2}]?$", "{2}$");
    let schema: Value = serde_json::from_str(&schema).unwrap();
    assert!(jsonschema::is_valid(&schema, report), "{report}");
}

#[test]
fn unread_input_fails_despite_any_suppression() {
    for (name, text, rule) in [
        ("cib.xml", &*truncated(), "xml-syntax"),
        ("cluster.crm", UNCLOSED_QUOTE, "line-unreadable"),
        (
            "cluster.crm",
            "primitive p Dummy \\\n\tparams \\",
            "line-unreadable",
        ),
        (
            "corosync.conf",
            "totem {\n  version: 2\n",
            "corosync-malformed",
        ),
    ] {
        let allow = format!("[[allow]]\nrule = \"{rule}\"\nsubject = \"*\"\nreason = \"x\"\n");
        let sandbox = Sandbox::new(&[(name, text.as_bytes()), ("allow.toml", allow.as_bytes())]);
        sandbox.run(&[name, "--output", "json:known.json"]);
        for options in [
            &["--select", "fence-race"][..],
            &["--target", "3.0"],
            &["--exit-zero"],
            &["--baseline", "known.json"],
            &["--config", "allow.toml", "--select", rule],
            &["--severity", &format!("{rule}=info"), "--select", rule],
        ] {
            let result = sandbox.run(&[&[name, "--format", "fancy"], options].concat());
            assert_eq!(result.code, 2, "{name} {options:?}: {}", result.stdout);
            result.assert_stdout_lacks("No problems");
            let result = sandbox.run(&[&[name], options].concat());
            assert!(
                result.stderr.contains("could not be read: "),
                "{name} {options:?}"
            );
        }
        assert_eq!(sandbox.run(&[name, "--diff"]).code, 2);
        assert_eq!(sandbox.run(&["init", name]).code, 2);
    }
}

#[test]
fn every_format_lists_unchecked_input() {
    let sandbox = Sandbox::new(&[
        ("cut.xml", truncated().as_bytes()),
        ("failed.xml", with_failure().as_bytes()),
    ]);
    for format in FORMATS.iter().map(|(name, _)| *name).chain(["fancy"]) {
        let result = sandbox.run(&[
            "--format",
            format,
            "--select",
            "fence-race",
            "cut.xml",
            "failed.xml",
            "none.xml",
        ]);
        let shown = if format == "concise" {
            &result.stderr
        } else {
            &result.stdout
        };
        for words in [
            "it is incomplete",
            "cannot read none.xml",
            "cib-lint status",
        ] {
            // A terminal shows both streams, so the report does not repeat a read error.
            let is_read_error = format == "fancy" && words.starts_with("cannot read");
            let shown = if is_read_error { &result.stderr } else { shown };
            assert!(shown.contains(words), "{format}, {words}: {shown}");
        }
        assert!(
            !result.stdout.contains("No problems") && !result.stdout.contains("No errors"),
            "{format}"
        );
        assert_eq!(result.code, 2, "{format}");
    }
}

#[test]
fn json_and_sarif_follow_their_schemas() {
    let sandbox = Sandbox::new(&[
        ("cut.xml", truncated().as_bytes()),
        ("failed.xml", with_failure().as_bytes()),
    ]);
    let report = json(
        &sandbox,
        &["--format", "json", "none.xml", "cut.xml", "failed.xml"],
    );
    assert_valid(&report, "../docs/reference/schemas/report-v1.schema.json");
    let entries = report["not_checked"].as_array().unwrap().iter();
    let entries: Vec<_> = entries
        .map(|it| ["kind", "cause", "file"].map(|key| it[key].as_str().unwrap()))
        .collect();
    let expected = [
        ["unread", "input", "none.xml"],
        ["unread", "syntax", "cut.xml"],
        ["unjudged", "status", "failed.xml"],
    ];
    assert_eq!(entries, expected);
    let log = json(&sandbox, &["--format", "sarif", "cut.xml", "failed.xml"]);
    assert_valid(&log, "tests/library/schemas/sarif-2.1.0.json");
    let invocation = &log["runs"][0]["invocations"][0];
    assert_eq!(invocation["executionSuccessful"], false);
    assert_eq!(invocation["toolExecutionNotifications"][1]["level"], "note");
    for command in ["fencing", "needs"] {
        let report = json(&sandbox, &[command, "--format", "json", "failed.xml"]);
        assert_valid(
            &report,
            &format!("../docs/reference/schemas/{command}-v1.schema.json"),
        );
        assert_eq!(report["not_checked"][0]["cause"], "status");
    }
}

#[test]
fn healthy_cib_leaves_only_quorum_unchecked() {
    let sandbox = Sandbox::new(&[("cib.xml", healthy().as_bytes())]);
    let result = sandbox.run(&["--format", "fancy", "cib.xml"]);
    let summary = "\
fencing       passed          both nodes can be fenced; `alpha1` survives a split
self-fencing  passed          each device is banned from its target
connections   passed          the settings of 2 devices are valid
quorum        partly checked  safe with `two_node` or a quorum device; add corosync.conf to check

No errors or warnings in cib.xml, but the votes were not checked.
";
    let expected = (0, summary, "");
    assert_eq!((result.code, &*result.stdout, &*result.stderr), expected);
    for command in [&[][..], &["needs"], &["drill"]] {
        let report = json(
            &sandbox,
            &[command, &["--format", "json", "cib.xml"]].concat(),
        );
        assert_eq!(report["not_checked"], Value::Array(Vec::new()));
    }
    let fencing = json(&sandbox, &["fencing", "--format", "json", "cib.xml"]);
    let notes = fencing["not_checked"].as_array().unwrap();
    assert!(matches!(&notes[..], [note] if note["help"] == "also pass corosync.conf"));
}

#[test]
fn skipped_failures_are_named_without_failing() {
    let sandbox = Sandbox::new(&[("cib.xml", with_failure().as_bytes())]);
    let result = sandbox.run(&["cib.xml", "--fail-on", "error"]);
    let expected = "cib-lint: cib.xml: not checked: the status section, with failures of `db`; \
                    see what is down and why with `cib-lint status`";
    assert!(
        result.code == 0 && result.stderr.starts_with(expected),
        "{result:?}"
    );
    let result = sandbox.run(&["cib.xml", "--category", "state"]);
    assert_eq!(result.code, 1, "{result:?}");
    result.assert_stderr_lacks("status section");
}

#[test]
fn many_clusters_share_their_notes() {
    let unknown = with_failure().replace("class=\"systemd\"", "class=\"ocf\" provider=\"own\"");
    let start = unknown.find("<nodes>").unwrap();
    let end = unknown.find("<resources>").unwrap();
    let cib = [&unknown[..start], "<nodes/>", &unknown[end..]].concat();
    let sandbox = Sandbox::new(&[("a.xml", cib.as_bytes()), ("b.xml", cib.as_bytes())]);
    let result = sandbox.run(&["--format=concise", "a.xml", "b.xml"]);
    assert_eq!(result.stderr.lines().count(), 3, "{}", result.stderr);
    assert_eq!(result.stderr.matches("(also in 1 more file)").count(), 2);
}

#[test]
fn other_commands_refuse_an_unread_line() {
    let sandbox = Sandbox::new(&[("cluster.crm", UNCLOSED_QUOTE.as_bytes())]);
    for command in ["fencing", "needs", "drill"] {
        let result = sandbox.run(&[command, "cluster.crm"]);
        assert_eq!((result.code, &*result.stdout), (2, ""), "{command}");
        result.stderr.assert_starts("cib-lint: cluster.crm:4:");
    }
}

#[test]
fn not_checked_notes_contain_no_secret() {
    let text = "primitive f stonith:fence_ipmilan params passwd=Lion88 ip=\"x\n";
    let sandbox = Sandbox::new(&[("cluster.crm", text.as_bytes())]);
    for format in ["json", "concise"] {
        let result = sandbox.run(&["cluster.crm", "--select", "fence-race", "--format", format]);
        assert!(
            !(result.stdout + &result.stderr).contains("Lion88"),
            "{format}"
        );
    }
}

#[test]
fn empty_diff_prints_explanation() {
    let sandbox = Sandbox::new(&[
        ("a.xml", healthy().as_bytes()),
        ("b.xml", healthy().as_bytes()),
    ]);
    let result = sandbox.run(&["--diff", "a.xml", "b.xml"]);
    assert_eq!((result.code, &*result.stdout), (0, ""));
    for words in ["nothing to fix", "`cib-lint diff OLD NEW`"] {
        result.assert_stderr_has(words);
    }
}

#[test]
fn own_reports_are_not_input() {
    let sandbox = Sandbox::new(&[(
        "c/cluster.crm",
        b"primitive db pgsql params pgdata=/srv/pg\n",
    )]);
    let alone = sandbox.run(&["c"]);
    for format in FORMATS.iter().map(|(name, _)| *name).chain(["fancy"]) {
        let (file, output) = (format!("c/{format}"), format!("{format}:c/{format}"));
        for _ in 0..2 {
            let result = sandbox.run(&["c", "--output", &output]);
            assert_eq!(
                (result.code, &result.stdout, &result.stderr),
                (1, &alone.stdout, &alone.stderr),
                "{format}"
            );
        }
        let result = sandbox.run(&[&file]);
        assert_eq!(result.code, 2, "{format}");
        result.assert_stderr_has("is a report");
    }
}

#[test]
fn output_never_replaces_an_unread_input() {
    let cib = healthy();
    let files = [
        ("binary.xml", &b"\0\0"[..]),
        (
            "empty.zip",
            &crate::support::sample::zip(&[("notes", b"x")]),
        ),
        ("c/cib.xml", cib.as_bytes()),
        ("c/cib.xml.bak", cib.as_bytes()),
        (
            "c/setup.sh",
            b"#!/bin/sh\npcs property set stonith-enabled=true\n",
        ),
    ];
    let sandbox = Sandbox::new(&files);
    for (name, bytes) in files {
        let input = name.split('/').next().unwrap();
        let result = sandbox.run(&[input, "--output", &format!("json:{name}")]);
        assert!(result.stderr.contains("this run reads that file"), "{name}");
        assert_eq!(std::fs::read(sandbox.path(name)).unwrap(), bytes);
    }
    if cfg!(unix) {
        let mut command = sandbox.command(&["-", "--output", "json:c/cib.xml"]);
        command.stdin(std::fs::File::open(sandbox.path("c/cib.xml")).unwrap());
        assert_eq!(command.output().unwrap().status.code(), Some(2));
        assert_eq!(sandbox.read("c/cib.xml"), cib);
    }
}

#[test]
fn giving_up_on_broken_devices_is_noted() {
    for (devices, gives_up) in [(3, false), (40, true)] {
        let device = |index| {
            format!("primitive f{index} stonith:fence_xvm params pcmk_reboot_action=monitor\n")
        };
        let devices: String = (0..devices).map(device).collect();
        let text = format!(
            "node 1: a\nnode 2: b\n{devices}property cib-bootstrap-options: stonith-enabled=true\n"
        );
        let sandbox = Sandbox::new(&[("cib.crm", text.as_bytes())]);

        let report = json(&sandbox, &["--format", "json", "cib.crm"]);
        let names_rule = |key: &str| report[key].to_string().contains("node-without-fencing");
        assert_eq!(names_rule("not_checked"), gives_up);
        assert_eq!(names_rule("findings"), !gives_up);
        assert_eq!(report["core_checks"][0]["result"], "failed");
    }
}
