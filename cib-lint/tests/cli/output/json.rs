//! The JSON of each command carries its whole answer as values.

use serde_json::{Value, json};

use crate::support::sandbox::Sandbox;
use crate::support::small_cluster::{files, nodes, with_bmcs};

const VIP: &str = "primitive vip IPaddr2 params ip=192.0.2.100 op monitor interval=10s\n";
const FILES: [&str; 2] = ["cib.crm", "corosync.conf"];

/// Runs a command on both files, and returns its exit status and its report, which must match its schema.
fn report(sandbox: &Sandbox, arguments: &[&str]) -> (i32, Value) {
    report_on(sandbox, arguments, &FILES)
}

fn report_on(sandbox: &Sandbox, arguments: &[&str], paths: &[&str]) -> (i32, Value) {
    let ran = sandbox.run(&[arguments, &["--format=json"], paths].concat());
    let report = serde_json::from_str(&ran.stdout).unwrap();
    let name = arguments[0].replace("check", "report");
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../docs/reference/schemas");
    let schema = std::fs::read(format!("{folder}/{name}-v1.schema.json")).unwrap();
    jsonschema::validate(&serde_json::from_slice(&schema).unwrap(), &report).unwrap();
    (ran.code, report)
}

/// Returns the exit status and the outcome, which `--exit-zero` must not change.
fn outcome(sandbox: &Sandbox, arguments: &[&str], paths: &[&str]) -> (i32, String) {
    let (status, enforced) = report_on(sandbox, arguments, paths);
    let (tolerant_status, tolerant) =
        report_on(sandbox, &[arguments, &["--exit-zero"]].concat(), paths);
    assert_eq!(tolerant["outcome"], enforced["outcome"], "{arguments:?}");
    assert_eq!(tolerant_status, if status == 1 { 0 } else { status });
    (status, enforced["outcome"].as_str().unwrap().to_owned())
}

#[test]
#[ignore = "slow: many combinations"]
fn each_report_has_its_outcome() {
    let healthy = with_bmcs(3, "") + VIP;
    let sandbox = files(&healthy, 3, "");
    sandbox.write("off.crm", with_bmcs(3, "stonith-enabled=false") + VIP);
    sandbox.write(
        "stopped.crm",
        healthy.replace("interval=10s", "interval=10s meta target-role=Stopped"),
    );
    sandbox.write(
        "pinned.crm",
        healthy.clone() + "location only vip rule -inf: #uname ne n1\n",
    );
    sandbox.write(
        "ours.crm",
        healthy
            .replace("fence_ipmilan", "fence_ours")
            .replace("IPaddr2", "ocf:site:ours"),
    );
    let shared = |path: &str| format!("{}/{path}", env!("CARGO_MANIFEST_DIR"));
    let [needs, up, down] = [
        "../docs/examples/needs.xml",
        "tests/status/healthy.xml",
        "tests/status/stop-failed.xml",
    ]
    .map(shared);
    let cases: &[(&[&str], &[&str], i32, &str)] = &[
        (&["check"], &FILES, 0, "passed"),
        (&["check"], &["cib.crm"], 0, "unknown"),
        (&["check", "--strict"], &["cib.crm"], 2, "incomplete"),
        (&["check", "--fail-on=info"], &FILES, 1, "failed"),
        (&["check"], &["off.crm"], 1, "failed"),
        (&["check"], &["cib.crm", "missing.xml"], 2, "incomplete"),
        (&["diff"], &["cib.crm", "cib.crm"], 0, "passed"),
        (&["diff"], &["cib.crm", "stopped.crm"], 1, "failed"),
        (
            &["diff", "--fail-on=regression"],
            &["cib.crm", "stopped.crm"],
            0,
            "passed",
        ),
        (&["drill"], &["pinned.crm"], 0, "passed"),
        (&["drill", "--fail-on=outage"], &["pinned.crm"], 1, "failed"),
        (&["drill", "--event=n1 fails"], &["pinned.crm"], 1, "failed"),
        (&["drill", "--event=n1 fails"], &["ours.crm"], 0, "unknown"),
        (&["needs"], &["cib.crm"], 0, "passed"),
        (&["needs"], &["ours.crm"], 0, "unknown"),
        (&["needs"], &[&needs], 1, "failed"),
        (&["status"], &[&up], 0, "passed"),
        (&["status"], &[&down], 1, "failed"),
    ];
    for (arguments, paths, status, expected) in cases {
        let actual = outcome(&sandbox, arguments, paths);
        assert_eq!(
            actual,
            (*status, (*expected).to_owned()),
            "{arguments:?} {paths:?}"
        );
    }
    assert_eq!(
        report_on(&sandbox, &["drill"], &["pinned.crm"]).1["worst"],
        "outage"
    );
}

#[test]
fn warning_that_breaks_a_node_counts_as_an_error() {
    let (_, report) = report(&files(&with_bmcs(2, ""), 2, ""), &["check"]);
    assert_eq!(report["summary"]["errors"], 0);
    assert_eq!(report["effective_summary"]["errors"], 1);
}

#[test]
fn core_check_names_its_nodes_devices_and_causes() {
    let device = |node, transport| {
        format!(
            "primitive st-{node} stonith:external/libvirt params hostlist={node} hypervisor_uri=qemu+{transport}://kvm/system\n"
        )
    };
    let cib = [nodes(2, ""), device("n1", "ssh"), device("n2", "shh")].concat();
    let (_, report) = report(&files(&cib, 2, "two_node: 1"), &["check"]);
    let [fencing, connections] = [0, 2].map(|index| &report["core_checks"][index]);
    assert_eq!(fencing["nodes"], json!(["n2"]));
    for check in [fencing, connections] {
        assert_eq!(check["devices"], json!(["st-n2"]));
        assert_eq!(check["causes"], json!(["hypervisor-uri-unknown-transport"]));
    }
}

#[test]
fn disabled_fencing_concerns_all_nodes() {
    let sandbox = files(&with_bmcs(3, "stonith-enabled=false"), 3, "");
    let (_, report) = report(&sandbox, &["check"]);
    assert_eq!(report["core_checks"][0]["nodes"], json!(["n1", "n2", "n3"]));
}

#[test]
fn nothing_works_for_a_broken_node() {
    for (options, quorum, works) in [
        ("", "two_node: 1", true),
        ("", "", false),
        ("stonith-enabled=false", "two_node: 1", false),
    ] {
        let sandbox = files(&with_bmcs(2, options), 2, quorum);
        let (_, fencing) = report(&sandbox, &["fencing"]);
        assert_eq!(fencing["verdicts"][0]["verdict"] == "fenceable", works);
        let way = &fencing["nodes"][0]["ways"][0];
        assert_eq!([&way["works"], &way["devices"][0]["usable"]], [works; 2]);
        let export = sandbox.run(&["export", "cib.crm", "corosync.conf"]).stdout;
        let export: Value = serde_json::from_str(&export).unwrap();
        assert_eq!(export["fencing"][0]["devices"][0]["usable"], works);
    }
}

#[test]
fn fix_lists_what_it_applies_and_refuses() {
    let sandbox = files(
        &(with_bmcs(3, "") + &VIP.replace(" op ", " cidr_netmsk=24 op ")),
        3,
        "",
    );
    assert_eq!(report(&sandbox, &["check"]).1.get("fixes"), None);

    let fixes = report(&sandbox, &["check", "--fix", "--unsafe-fixes"]).1["fixes"].take();
    assert_eq!(fixes[0]["changed"], true, "{fixes}");
    assert_eq!(fixes[0]["applied"][0]["rule"], "parameter-unknown");
    assert_eq!(fixes[0]["effect"], "disruptive");
    let action = &fixes[0]["predicted_effect"]["actions"][0];
    assert_eq!([&action["action"], &action["resource"]], ["restart", "vip"]);
    assert_eq!(report(&sandbox, &["check", "--fix"]).1["fixes"], json!([]));

    // A fix changes only literal values of a crm file.
    sandbox.write("cib.crm", with_bmcs(2, ""));
    let fixes = report_on(
        &sandbox,
        &["check", "--fix", "--unsafe-fixes"],
        &["cib.crm"],
    )
    .1["fixes"]
        .take();
    assert_eq!(fixes[0]["changed"], false, "{fixes}");
    assert_eq!(fixes[0]["refused"][0]["reason"], "not-literal");
}

#[test]
fn regression_names_its_node_and_rule() {
    let sandbox = files(
        &with_bmcs(3, "").replace("list=n2", "list=n2.example.com"),
        3,
        "",
    );
    sandbox.write("old.crm", with_bmcs(3, ""));

    let (_, diff) = report_on(&sandbox, &["diff"], &["old.crm", "cib.crm"]);
    assert_eq!(diff["worse"][0]["kind"], "fencing");
    assert_eq!(diff["worse"][0]["nodes"], json!(["n2"]));
    assert_eq!(diff["worse"][0]["rules"], json!(["node-without-fencing"]));

    let arguments = [
        "check",
        "--baseline=old.crm",
        "--ignore=node-without-fencing,fence-target-unknown",
    ];
    let (_, lint) = report_on(&sandbox, &arguments, &["cib.crm"]);
    let mut entries = lint["not_checked"].as_array().unwrap().iter();
    let regression = entries
        .find(|entry| entry["cause"] == "regression")
        .unwrap();
    assert_eq!(regression["nodes"], json!(["n2"]));
    assert_eq!(regression["rule"], "node-without-fencing");
}

#[test]
fn change_that_hides_the_fencing_does_not_pass() {
    let device = "primitive st stonith:fence_xvm op monitor interval=60s";
    let listed = device.replace(" op ", " params pcmk_host_list=\"n1 n2 n3\" op ");
    let sandbox = files(&(nodes(3, "") + device), 3, "");
    sandbox.write("old.crm", nodes(3, "") + &listed);
    let (status, diff) = report_on(
        &sandbox,
        &["diff", "--fail-on=regression"],
        &["old.crm", "cib.crm"],
    );
    assert_eq!((status, &diff["outcome"]), (0, &json!("unknown")), "{diff}");
    assert_eq!(diff["unknown_fencing"], json!(["n1", "n2", "n3"]));
}

#[test]
fn report_can_go_to_standard_output() {
    let sandbox = files(&with_bmcs(3, ""), 3, "");
    let expected = report(&sandbox, &["check"]);
    for path in ["-", "/dev/stdout", "json:-"] {
        assert_eq!(report(&sandbox, &["check", "-o", path]), expected);
    }
    assert_eq!(sandbox.names(), FILES);

    let mixed = sandbox.feed(&["--fix", "-o", "-", "-"], with_bmcs(3, "").as_bytes());
    assert_eq!((mixed.code, &*mixed.stdout), (2, ""));
}
