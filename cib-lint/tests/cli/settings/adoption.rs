//! The adoption workflow for a ten-year-old cluster, from the first run to the first fix.

use std::fs;

use cib_tests::text::Assertions as _;

use crate::support::parsed_output::FORMATS;
use crate::support::sandbox::Sandbox;

/// A healthy cluster, based on a more recent guide.
const GUIDE: &str = include_str!("../../../../tests/fixtures/healthy/postgresql-pgsql.xml");

/// Options that were once recommended or used as workarounds.
const OPTIONS: &str = r#"        <nvpair id="old-1" name="stonith-enabled" value="false"/>
        <nvpair id="old-2" name="no-quorum-policy" value="ignore"/>
        <nvpair id="old-3" name="default-resource-stickiness" value="100"/>
        <nvpair id="old-4" name="is-managed-default" value="true"/>
        <nvpair id="old-5" name="default-action-timeout" value="60"/>
        <nvpair id="old-6" name="maintenance-mode" value="flase"/>
        <nvpair id="old-7" name="expected-quorum-votes" value="2"/>
        <nvpair id="old-8" name="stop-orphan-resources" value="yess"/>
"#;
const CONSTRAINTS: &str = r#"      <rsc_location id="cli-prefer-pgsql" rsc="pgsql" node="alder" score="INFINITY"/>
      <rsc_location id="cli-ban-vip-rep-on-birch" rsc="vip-rep" node="birch" score="-INFINITY"/>
"#;
const LOCATION_ON_REMOVED_NODE: &str =
    "      <rsc_location id=\"l-old\" rsc=\"master-group\" node=\"cedar\" score=\"100\"/>\n";

fn old_cluster() -> String {
    let options = "<cluster_property_set id=\"cib-bootstrap-options\">\n";
    let lines = GUIDE.split_inclusive('\n');
    let unmonitored: String = lines
        .filter(|line| !line.contains("name=\"monitor\""))
        .collect();
    unmonitored
        .replace(options, &format!("{options}{OPTIONS}"))
        .replace(
            "    <constraints>\n",
            &format!("    <constraints>\n{CONSTRAINTS}{LOCATION_ON_REMOVED_NODE}"),
        )
}

#[test]
#[ignore = "slow: many combinations"]
fn legacy_cluster_reports_only_changes_after_init() {
    let cib = old_cluster();
    let sandbox = Sandbox::new(&[("cib.xml", cib.as_bytes())]);
    let found = sandbox.run(&["cib.xml"]).stdout.lines().count();
    assert!((20..35).contains(&found), "{found}");
    assert_eq!(sandbox.run(&["init", "cib.xml"]).code, 0);
    let settings = sandbox.read("cib-lint.toml");
    let reasoned = settings.replace("reason = \"\"", "reason = \"as it was\"");
    fs::write(sandbox.path("cib-lint.toml"), reasoned).unwrap();
    let result = sandbox.run(&["cib.xml", "--fail-on", "info"]);
    assert_eq!((result.code, &*result.stdout, &*result.stderr), (0, "", ""));

    let nic = "id=\"vip-rep-instance_attributes-nic\" name=\"nic\"";
    let mistaken = cib.replace(nic, &nic.replace("\"nic\"", "\"nick\""));
    fs::write(sandbox.path("cib.xml"), mistaken).unwrap();
    for (format, read) in FORMATS {
        let result = sandbox.run(&["cib.xml", "--format", format]);
        let parsed = read(&result.stdout);
        let [(_, rule, message)] = &parsed[..] else {
            panic!("{format}: {parsed:?}");
        };
        assert_eq!((result.code, &**rule), (1, "parameter-unknown"), "{format}");
        assert!(
            message.starts_with("vip-rep ") && message.contains(" nick"),
            "{format}: {message}"
        );
    }
    let result = sandbox.run(&["cib.xml", "--format", "fancy"]);
    result.assert_stdout_has("\nFailed: 1 warning in cib.xml\n");
    let left_out = format!("\nnot shown: {found} accepted\n");
    result.assert_stdout_has(&left_out);

    fs::write(
        sandbox.path("cib.xml"),
        cib.replace(LOCATION_ON_REMOVED_NODE, ""),
    )
    .unwrap();
    let result = sandbox.run(&["cib.xml"]);
    let expected = "info[allow-without-effect] the setting allows `location-node-unknown` for `l-old`, but there is no such problem\n";
    assert_eq!(result.code, 0);
    result.stdout.assert_ends(expected);
    assert_eq!(result.stdout.lines().count(), 1, "{}", result.stdout);
}

#[test]
fn pacemaker_1_1_12_reads_meta_attributes_among_parameters() {
    let text = b"primitive a ocf:pacemaker:Dummy params target-role=Stopped\n";
    let sandbox = Sandbox::new(&[("cib.crm", text)]);
    for (release, severity) in [("1.1.12", "info"), ("1.1.13", "warning")] {
        let found = sandbox.run(&["--pacemaker", release, "cib.crm"]).stdout;
        let expected = format!("{severity}[setting-in-wrong-set]");
        found.assert_has(&expected);
    }
}
