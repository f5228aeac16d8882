//! All trials of a report share one budget, and what it leaves out is neither suggested nor applied.

use std::fmt::Write as _;

use cib_tests::text::Assertions as _;
use serde_json::Value;

use crate::support::sandbox::Sandbox;

/// Returns a cluster with this many misspelt parameters.
fn cluster(mistakes: usize) -> String {
    let mut text =
        "node 1: a\nnode 2: b\nnode 3: c\nprimitive sbd stonith:fence_sbd op monitor interval=60s
property cib-bootstrap-options: dc-version=2.1.5 cluster-infrastructure=corosync\n"
            .to_owned();
    for host in 1..=mistakes {
        writeln!(text, "primitive ip{host} IPaddr2 params ip=192.0.2.{host} cidr_netmsk=24 op monitor interval=10s").unwrap();
    }
    text
}

fn json(text: &str, flags: &[&str]) -> Vec<Value> {
    let sandbox = Sandbox::new(&[]);
    sandbox.write("cib.crm", text);
    let arguments = [
        &[
            "--format",
            "json",
            "--select",
            "parameter-unknown",
            "cib.crm",
        ],
        flags,
    ]
    .concat();
    let report: Value = serde_json::from_str(&sandbox.run(&arguments).stdout).unwrap();
    report["findings"].as_array().unwrap().clone()
}

#[test]
#[ignore = "slow: large input"]
fn command_beyond_the_budget_is_withheld_until_drill() {
    // Each trial places all these instances.
    let text = cluster(70) + "primitive job Dummy\nclone jobs job meta clone-max=600\n";
    let findings = json(&text, &[]);
    assert!(findings[0]["command"].is_string());
    let last = findings.last().unwrap();
    assert!(
        last["command"].is_null() && last["help"].as_str().unwrap().contains("not verified"),
        "{last}"
    );

    assert!(
        json(&text, &["--drill"])
            .iter()
            .all(|finding| finding["command"].is_string())
    );
}

#[test]
fn huge_clone_is_not_simulated_and_not_fixed() {
    let text = cluster(1) + "primitive job Dummy\nclone jobs job meta clone-max=1000000\n";
    assert!(json(&text, &[])[0]["command"].is_null());

    let sandbox = Sandbox::new(&[]);
    sandbox.write("cib.crm", &text);
    let ran = sandbox.run(&["--fix", "--unsafe-fixes", "cib.crm"]);
    ran.assert_stderr_has("not verified");
    ran.assert_stderr_has("fixed 0 findings");
}

#[test]
fn fix_that_was_not_tried_is_marked() {
    let cib = |instances: usize| {
        format!(
            r#"<cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0"><configuration><crm_config/>
<nodes><node id="1" uname="a"/><node id="2" uname="b"/></nodes><resources>
<primitive id="sbd" class="stonith" type="fence_xvm"/>
<primitive id="ip" class="ocf" provider="heartbeat" type="IPaddr2"><instance_attributes id="p">
<nvpair id="i" name="ip" value="192.0.2.1"/><nvpair id="n" name="cidr_netmsk" value="24"/></instance_attributes></primitive>
<clone id="jobs"><meta_attributes id="m"><nvpair id="max" name="clone-max" value="{instances}"/></meta_attributes>
<primitive id="job" class="ocf" provider="heartbeat" type="Dummy"/></clone></resources><constraints/></configuration><status/></cib>"#
        )
    };
    let sandbox = Sandbox::new(&[]);
    let report = |format: &str| -> Value {
        let arguments = ["--select=parameter-unknown", "--format", format, "cib.xml"];
        serde_json::from_str(&sandbox.run(&arguments).stdout).unwrap()
    };
    let sarif_fixes = || report("sarif")["runs"][0]["results"][0]["fixes"].take();

    sandbox.write("cib.xml", cib(1_000_000));
    assert_eq!(report("json")["findings"][0]["fix"]["unverified"], true);
    let fix = &sarif_fixes()[0];
    assert_eq!(fix["properties"]["unverified"], true);
    fix["description"]["text"]
        .as_str()
        .unwrap()
        .assert_has("not verified");

    sandbox.write("cib.xml", cib(2));
    assert!(report("json")["findings"][0]["fix"]["unverified"].is_null());
    assert_eq!(
        sarif_fixes()[0]["properties"],
        serde_json::json!({"safety": "unsafe"})
    );

    let allow =
        "[[allow]]\nrule = 'parameter-unknown'\nsubject = 'ip'\nreason = 'our agent has it'\n";
    sandbox.write("cib-lint.toml", allow);
    assert_eq!(report("json")["allowed"][0]["fix"]["unverified"], true);
}
