//! Accepting findings with `init`, allows and baselines, so that later runs report only new ones.

use serde_json::Value;

use crate::support::sandbox::{RunOutput, Sandbox};

const CIB: &str = r#"<configuration>
  <crm_config>
    <cluster_property_set id="cib-bootstrap-options">
      <nvpair id="fencing" name="stonith-enabled" value="false"/>
    </cluster_property_set>
  </crm_config>
  <nodes>
    <node id="1" uname="node1"/>
    <node id="2" uname="node2"/>
  </nodes>
  <resources>
    <primitive id="batch" class="ocf" provider="pacemaker" type="Dummy"/>
    <primitive id="web" class="ocf" provider="pacemaker" type="Dummy"/>
  </resources>
</configuration>
"#;

const FENCING_OFF: &str = r#"[[allow]]
rule = "fencing-disabled"
subject = "*"
reason = "lab cluster"
"#;

fn rules(result: &RunOutput) -> Vec<&str> {
    let rules = result.stdout.lines().filter_map(|line| {
        let (_, rest) = line.split_once('[')?;
        rest.split_once(']').map(|(rule, _)| rule)
    });
    rules.collect()
}

#[test]
fn after_init_only_new_findings_are_reported() {
    let sandbox = Sandbox::new(&[("cib.xml", CIB.as_bytes())]);
    let before = sandbox.run(&["cib.xml", "--fail-on", "info"]);
    assert_eq!(before.code, 1);
    let result = sandbox.run(&["init", "cib.xml"]);
    assert_eq!(result.code, 0, "{}", result.stderr);
    let settings = sandbox.read("cib-lint.toml");
    assert_eq!(settings.matches("[[allow]]").count(), rules(&before).len());

    let result = sandbox.run(&["cib.xml"]);
    assert_eq!(result.code, 2);
    let missing = result.stderr.matches("add the reason for accepting");
    assert!(rules(&before).len() > 1);
    assert_eq!(missing.count(), rules(&before).len(), "{}", result.stderr);

    let reasoned = settings.replace("reason = \"\"", "reason = \"as it was\"");
    std::fs::write(sandbox.path("cib-lint.toml"), reasoned).unwrap();
    let result = sandbox.run(&["cib.xml", "--fail-on", "info"]);
    assert_eq!(
        (result.code, &*result.stdout, &*result.other_messages()),
        (0, "", "")
    );

    let changed = CIB.replace("uname=\"node2\"", "uname=\"node1\"");
    std::fs::write(sandbox.path("cib.xml"), changed).unwrap();
    let result = sandbox.run(&["cib.xml"]);
    assert_eq!(
        (result.code, rules(&result)),
        (1, vec!["node-name-repeated"])
    );

    // `init` does not overwrite existing reasons.
    let result = sandbox.run(&["init", "cib.xml"]);
    assert_eq!(result.code, 2);
    result.assert_stderr_has("already exists");
}

#[test]
fn unused_allow_is_reported_in_settings_file() {
    let files = [
        ("cib.xml", b"<nodes/>\n".as_slice()),
        ("cib-lint.toml", FENCING_OFF.as_bytes()),
    ];
    let result = Sandbox::new(&files).run(&["cib.xml", "--fail-on", "info"]);
    let expected = "cib-lint.toml:2:8: info[allow-without-effect] the setting allows `fencing-disabled` for `*`, but there is \
                    no such problem\n";
    assert_eq!((result.code, &*result.stdout), (1, expected));
    // The rule did not run, so it is unknown whether the allow is needed.
    let result = Sandbox::new(&files).run(&[
        "cib.xml",
        "--fail-on",
        "info",
        "--ignore",
        "fencing-disabled",
    ]);
    assert_eq!((result.code, &*result.stdout), (0, ""));
}

#[test]
fn allow_comment_applies_to_next_element() {
    let allow = "<!-- cib-lint: allow(resource-without-monitor) a batch job -->\n    ";
    let before = "<primitive id=\"batch\"";
    let text = CIB.replace(before, &format!("{allow}{before}"));
    let sandbox = Sandbox::new(&[("cib.xml", text.as_bytes())]);
    let result = sandbox.run(&[
        "cib.xml",
        "--select",
        "resource-without-monitor",
        "--fail-on",
        "info",
    ]);
    assert_eq!(result.stdout.lines().count(), 1, "{}", result.stdout);
    result.assert_stdout_has("`web`");

    let unused = text.replace("type=\"Dummy\"/>", "type=\"Dummy\"><operations><op id=\"m\" name=\"monitor\" interval=\"10s\"/></operations></primitive>");
    let sandbox = Sandbox::new(&[("cib.xml", unused.as_bytes())]);
    let select = "resource-without-monitor,allow-without-effect";
    let result = sandbox.run(&["cib.xml", "--select", select]);
    assert_eq!(
        (result.code, rules(&result)),
        (1, vec!["allow-without-effect"])
    );
}

#[test]
fn only_json_lists_allowed_findings() {
    let files = [
        ("cib.xml", CIB.as_bytes()),
        ("cib-lint.toml", FENCING_OFF.as_bytes()),
    ];
    let sandbox = Sandbox::new(&files);
    let json = |args: &[&str]| -> Value {
        let result = sandbox.run(&[&["cib.xml", "--select", "fencing-disabled"], args].concat());
        serde_json::from_str(&result.stdout).unwrap()
    };
    let report = json(&["--format", "json"]);
    assert_eq!(report["findings"].as_array().unwrap().len(), 0);
    assert_eq!(report["summary"]["errors"], 0);
    assert_eq!(report["allowed"][0]["rule"], "fencing-disabled");
    assert_eq!(report["allowed"][0]["reason"], "lab cluster");
    let report = json(&["--format", "sarif"]);
    assert_eq!(report["runs"][0]["results"], serde_json::json!([]));
    let report = json(&["--format", "json", "--no-config"]);
    assert_eq!(report["summary"]["errors"], 1);
}

#[test]
fn baseline_hides_known_findings() {
    let sandbox = Sandbox::new(&[("old.xml", CIB.as_bytes())]);
    let report = sandbox.run(&["old.xml", "--format", "json"]);
    std::fs::write(sandbox.path("report.json"), report.stdout).unwrap();
    // The baseline still matches after lines move and elements are reordered.
    let batch =
        "    <primitive id=\"batch\" class=\"ocf\" provider=\"pacemaker\" type=\"Dummy\"/>\n";
    let moved = CIB
        .replace(batch, "")
        .replace("  </resources>", &format!("\n\n{batch}  </resources>"));
    std::fs::write(sandbox.path("cib.xml"), &moved).unwrap();
    for baseline in ["report.json", "old.xml"] {
        let result = sandbox.run(&["cib.xml", "--baseline", baseline, "--fail-on", "info"]);
        assert_eq!((result.code, &*result.stdout), (0, ""), "{baseline}");
    }
    let worse = moved.replace("uname=\"node2\"", "uname=\"node1\"");
    std::fs::write(sandbox.path("cib.xml"), worse).unwrap();
    // Only the old CIB shows that the change also removes `node2`.
    for (baseline, expected) in [
        ("report.json", vec!["node-name-repeated"]),
        ("old.xml", vec!["node-name-repeated", "regression"]),
    ] {
        let result = sandbox.run(&["cib.xml", "--baseline", baseline]);
        assert_eq!((result.code, rules(&result)), (1, expected));
    }
    // A baseline also covers findings about unused allows.
    std::fs::write(
        sandbox.path("cib-lint.toml"),
        FENCING_OFF.replace("fencing-disabled", "fence-race"),
    )
    .unwrap();
    let report = sandbox.run(&["cib.xml", "--format", "json"]);
    std::fs::write(sandbox.path("report.json"), report.stdout).unwrap();
    let result = sandbox.run(&["cib.xml", "--baseline", "report.json", "--fail-on", "info"]);
    assert_eq!((result.code, &*result.stdout), (0, ""));
    std::fs::write(sandbox.path("report.json"), "{}").unwrap();
    let result = sandbox.run(&["cib.xml", "--baseline", "report.json"]);
    assert_eq!(result.code, 2);
    result.assert_stderr_has("the baseline report.json is not a JSON report of cib-lint");
}

#[test]
fn findings_about_allow_comments_are_configurable() {
    let text = CIB.replace(
        "<nodes>",
        "<!-- cib-lint: allow(fence-race) old -->\n  <nodes>",
    );
    let sandbox = Sandbox::new(&[("cib.xml", text.as_bytes())]);
    let result = sandbox.run(&["cib.xml", "--severity", "allow-without-effect=info"]);
    result.assert_stdout_has(" info[allow-without-effect] ");
    assert_eq!(sandbox.run(&["init", "cib.xml"]).code, 0);
    let settings = sandbox.read("cib-lint.toml");
    let reasoned = settings.replace("reason = \"\"", "reason = \"as it was\"");
    std::fs::write(sandbox.path("cib-lint.toml"), reasoned).unwrap();
    let result = sandbox.run(&["cib.xml", "--fail-on", "info"]);
    assert_eq!((result.code, &*result.stdout), (0, ""));
}

#[test]
fn init_refuses_malformed_xml() {
    let sandbox = Sandbox::new(&[("cib.xml", crate::BROKEN.as_bytes())]);
    let result = sandbox.run(&["init", "cib.xml"]);
    let expected = "cib-lint: cannot accept `xml-syntax` in cib.xml: correct the file first; `cib-lint cib.xml` shows where\n";
    assert_eq!((result.code, &*result.stderr), (2, expected));
    assert_eq!(sandbox.names(), ["cib.xml"]);
}

#[test]
fn redacts_passwords_in_allow_reasons() {
    const DEVICE: &str = r#"<primitive id="f" class="stonith" type="fence_ipmilan">
      <instance_attributes id="f-i"><nvpair id="f-p" name="password" value="Zebra77"/></instance_attributes>
    </primitive>"#;
    let comment = "<!-- cib-lint: allow(resource-without-monitor) log in with password=Lion88 -->";
    let text = CIB
        .replace(
            "<primitive id=\"web\"",
            &format!("{DEVICE}<primitive id=\"web\""),
        )
        .replace(
            "<primitive id=\"batch\"",
            &format!("{comment}<primitive id=\"batch\""),
        );
    let settings = FENCING_OFF.replace("lab cluster", "log in as root, Zebra77");
    let sandbox = Sandbox::new(&[
        ("cib.xml", text.as_bytes()),
        ("cib-lint.toml", settings.as_bytes()),
    ]);
    for format in ["json", "sarif"] {
        let result = sandbox.run(&["cib.xml", "--format", format]);
        for reason in ["log in as root, ****", "log in with password=***"] {
            assert_eq!(result.stdout.contains(reason), format == "json", "{reason}");
        }
        assert!(
            !result.stdout.contains("Zebra77") && !result.stdout.contains("Lion88"),
            "{format}"
        );
    }
}

#[test]
fn accepted_findings_are_not_fixed() {
    const DEVICE: &str = r#"  <primitive id="ID" class="stonith" type="external/libvirt">
    <instance_attributes id="ID-i">
      <nvpair id="ID-h" name="hostlist" value="n1:vm1, n1:vm1"/>
    </instance_attributes>
  </primitive>
"#;
    let comment = "  <!-- cib-lint: allow(hostlist-duplicate) an example -->\n";
    let [first, second, third] = ["a", "b", "c"].map(|id| DEVICE.replace("ID", id));
    let text = format!("<resources>\n{first}{comment}{second}{third}</resources>\n");
    let settings = FENCING_OFF.replace("fencing-disabled", "hostlist-duplicate");
    let settings = settings.replace('*', "a");
    let sandbox = Sandbox::new(&[
        ("cib.xml", text.as_bytes()),
        ("cib-lint.toml", settings.as_bytes()),
    ]);
    sandbox.run(&["cib.xml", "--fix"]);
    let expected = text.replace(&third, &third.replace(", n1:vm1", ""));
    assert_eq!(sandbox.read("cib.xml"), expected);
}

#[test]
fn xml_baseline_is_linted_with_same_related_files() {
    let corosync = b"nodelist {\n  node {\n    name: node1\n    nodeid: 1\n  }\n}\n".as_slice();
    let sandbox = Sandbox::new(&[
        ("old.xml", CIB.as_bytes()),
        ("cib.xml", CIB.as_bytes()),
        ("corosync.conf", corosync),
    ]);
    let result = sandbox.run(&["cib.xml", "corosync.conf"]);
    assert!(
        rules(&result).contains(&"node-not-in-corosync"),
        "{}",
        result.stdout
    );
    let result = sandbox.run(&["cib.xml", "corosync.conf", "--baseline", "old.xml"]);
    result.assert_stdout_lacks("cib.xml:");
}

#[test]
fn rejects_baseline_of_unknown_format() {
    let sandbox = Sandbox::new(&[
        ("cib.xml", CIB.as_bytes()),
        ("notes", b"as it was".as_slice()),
    ]);
    let result = sandbox.run(&["cib.xml", "--baseline", "notes"]);
    let expected = "cib-lint: the baseline notes is neither a JSON report of cib-lint nor a cluster configuration\n";
    assert_eq!(
        (result.code, &*result.stdout, &*result.stderr),
        (2, "", expected)
    );
}

#[test]
fn allow_comment_accepts_colon_and_line_breaks() {
    let comment = "<!--\n cib-lint: allow(resource-without-monitor): a batch\n  job -->";
    let text = CIB.replace(
        "<primitive id=\"batch\"",
        &format!("{comment}<primitive id=\"batch\""),
    );
    let sandbox = Sandbox::new(&[("cib.xml", text.as_bytes())]);
    let result = sandbox.run(&["cib.xml", "--format", "json"]);
    let report: Value = serde_json::from_str(&result.stdout).unwrap();
    assert_eq!(report["allowed"][0]["reason"], "a batch job");
    let text = text.replace("(resource-without-monitor)", "( )");
    std::fs::write(sandbox.path("cib.xml"), text).unwrap();
    let result = sandbox.run(&["cib.xml"]);
    result.assert_stdout_has("] cib-lint does not understand this comment\n");
}

#[test]
fn finding_stays_known_when_similar_ones_disappear() {
    let device = |node: &str| {
        format!(
            r#"<primitive id="f-{node}" class="stonith" type="fence_ipmilan"><instance_attributes id="p-{node}">
<nvpair id="h-{node}" name="pcmk_host_list" value="{node}"/><nvpair id="a-{node}" name="ip" value="bmc-{node}"/>
</instance_attributes></primitive>"#
        )
    };
    let cib = |nodes: &[&str]| {
        let devices: String = nodes.iter().map(|node| device(node)).collect();
        let nodes = nodes.iter().zip(1..);
        let nodes = nodes.map(|(node, id)| format!("<node id=\"{id}\" uname=\"{node}\"/>"));
        let nodes: String = nodes.collect();
        format!(
            "<configuration><nodes>{nodes}</nodes><resources>{devices}</resources></configuration>"
        )
    };
    let (old, new) = (cib(&["n1", "n2", "n3"]), cib(&["n1", "n2"]));
    let sandbox = Sandbox::new(&[("old.xml", old.as_bytes()), ("cib.xml", new.as_bytes())]);
    let select = ["--select", "fenced-by-own-board-only", "--fail-on", "info"];
    let run = |arguments: &[&str]| sandbox.run(&[&["cib.xml"], &select[..], arguments].concat());
    assert_eq!(run(&[]).code, 1);
    let result = run(&["--baseline", "old.xml"]);
    assert_eq!((result.code, rules(&result)), (0, vec!["regression"]));
    result.assert_stdout_has("removes node `n3`");
}

/// GitHub merges results that share a fingerprint, which would hide the open finding.
#[test]
fn sarif_keeps_open_finding_beside_an_allowed_one() {
    let cib = r#"<resources>
  <primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
    <instance_attributes id="p">
      <nvpair id="p-ip" name="ip" value="192.0.2.1"/>
      <!-- cib-lint: allow(parameter-unknown) a patched agent -->
      <nvpair id="p-1" name="colour" value="red"/>
      <nvpair id="p-2" name="taste" value="sweet"/>
    </instance_attributes>
  </primitive>
</resources>
"#;
    let sandbox = Sandbox::new(&[("cib.xml", cib.as_bytes())]);
    let result = sandbox.run(&[
        "cib.xml",
        "--select",
        "parameter-unknown",
        "--format",
        "sarif",
    ]);
    let report: Value = serde_json::from_str(&result.stdout).unwrap();
    let results = report["runs"][0]["results"].as_array().unwrap();
    assert_eq!(results.len(), 1, "{}", result.stdout);
}
