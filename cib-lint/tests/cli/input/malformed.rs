//! Malformed files: the cause is reported, and the readable part is linted.

use cib_tests::text::Assertions as _;

use crate::support::sandbox::Sandbox;

/// Well-formed XML with one invalid value and one secret.
const WELL_FORMED: &str = r#"<configuration>
  <crm_config>
    <cluster_property_set id="o">
      <nvpair id="o1" name="no-quorum-policy" value="nonsense"/>
    </cluster_property_set>
  </crm_config>
  <resources>
    <primitive id="f" class="stonith" type="fence_ipmilan">
      <instance_attributes id="p">
        <nvpair id="p1" name="passwd" value="HUNTER2"/>
      </instance_attributes>
    </primitive>
  </resources>
</configuration>
"#;

const FORMATS: [&str; 4] = ["fancy", "concise", "json", "sarif"];

#[test]
fn lints_past_syntax_errors_with_correct_positions() {
    let all = [
        (
            "“nonsense”",
            "4:54",
            "4:53: error[xml-syntax] typographic quote",
        ),
        (
            "\"nonsense”",
            "4:54",
            "4:62: error[xml-syntax] typographic quote",
        ),
    ];
    for (value, position, syntax_error) in all {
        let text = WELL_FORMED.replace("\"nonsense\"", value);
        let result = Sandbox::new(&[("cib.xml", text.as_bytes())]).run(&["cib.xml"]);
        assert_eq!(result.code, 1, "{}", result.stderr);
        let found = format!("cib.xml:{position}: warning[no-quorum-policy-invalid] ");
        result.assert_stdout_has(&found);
        result.assert_stdout_has(&format!("cib.xml:{syntax_error}"));
    }
    let text = format!("[root@n1 ~]# cibadmin -Q\n{WELL_FORMED}[root@n1 ~]# ");
    let result = Sandbox::new(&[("cib.xml", text.as_bytes())]).run(&["cib.xml"]);
    result.assert_stdout_has("cib.xml:5:54: warning[no-quorum-policy-invalid] ");
    result.assert_stdout_has("cib.xml:1:1: error[xml-syntax] text before");
    result.assert_stdout_has("cib.xml:16:1: error[xml-syntax] text after");
}

#[test]
fn malformed_file_is_never_rewritten() {
    let hosts = r#"<resources>
  <primitive id="f" class="stonith" type="external/libvirt">
    <instance_attributes id="p">
      <nvpair id="p1" name="hostlist" value="a:b, a:b"/>
    </instance_attributes>
  </primitive>
</resources>
"#;
    let sound = Sandbox::new(&[("cib.xml", hosts.as_bytes())]);
    assert!(
        !sound.run(&["--diff", "cib.xml"]).stdout.is_empty(),
        "there is something to fix"
    );
    for text in [
        format!("{hosts}$ "),
        hosts.replace("id=\"p1\"", "id=“p1”"),
        format!("<pacemaker-result><output><![CDATA[{hosts}]]></output></pacemaker-result>"),
    ] {
        let sandbox = Sandbox::new(&[("cib.xml", text.as_bytes())]);
        assert_eq!(
            sandbox.run(&["--diff", "--unsafe-fixes", "cib.xml"]).stdout,
            ""
        );
        let result = sandbox.run(&["--fix", "--unsafe-fixes", "cib.xml"]);
        result.assert_stdout_has("hostlist-duplicate");
        let json = sandbox.run(&["--format", "json", "cib.xml"]).stdout;
        json.assert_lacks("\"edits\"");
        assert_eq!(
            std::fs::read_to_string(sandbox.0.path().join("cib.xml")).unwrap(),
            text
        );
    }
}

#[test]
#[ignore = "slow: many combinations"]
fn redacts_secrets_in_malformed_xml() {
    let escaped = WELL_FORMED.replace('<', "&lt;").replace('"', "&quot;");
    for text in [
        WELL_FORMED.replace("\"HUNTER2\"", "“HUNTER2”"),
        WELL_FORMED.replace("\"HUNTER2\"", "\"HUNTER2”"),
        WELL_FORMED.replace("\"HUNTER2\"", "HUNTER2"),
        WELL_FORMED.replace("\"HUNTER2\"", "\"HUNTER2"),
        WELL_FORMED.replace("\"HUNTER2\"", "\"HUNTER2\"x=\"1\""),
        WELL_FORMED.replace("\"HUNTER2\"", "\"HUN\"TER2\""),
        WELL_FORMED.replace("HUNTER2", "&HUNTER2"),
        WELL_FORMED.replace("HUNTER2", "&HUNTER2;"),
        WELL_FORMED.replace("name=\"passwd\"", "name=“passwd”"),
        WELL_FORMED.replace("name=\"passwd\" ", "name=\"passwd\""),
        WELL_FORMED.replace("name=\"passwd\" ", "name=\"passwd\"\u{a0}"),
        WELL_FORMED.replace('"', "”"),
        WELL_FORMED.replace('"', "\\\""),
        format!("{WELL_FORMED}{WELL_FORMED}"),
        format!("$ x\n{WELL_FORMED}$ crm_attribute --name passwd=HUNTER2\n"),
        format!("> {}", WELL_FORMED.replace('\n', "\n> ")),
        format!("<pacemaker-result><output><![CDATA[{WELL_FORMED}]]></output></pacemaker-result>"),
        escaped,
        "primitive f stonith:fence_ipmilan params passwd=HUNTER2\n".to_owned(),
    ] {
        let sandbox = Sandbox::new(&[("cib.xml", text.as_bytes())]);
        for format in FORMATS {
            let result = sandbox.run(&["--format", format, "cib.xml"]);
            assert_ne!(result.stdout.len() + result.stderr.len(), 0);
            assert!(
                !(result.stdout + &result.stderr).contains("HUNTER2"),
                "{format}: {text}"
            );
        }
    }
}

#[test]
fn query_results_are_partial_configurations() {
    let pieces = r#"<xpath-query>
  <primitive id="a" class="ocf" provider="heartbeat" type="IPaddr2" typo="1"/>
  <primitive id="b" class="ocf" provider="linbit" type="drbd">
    <operations><op id="b-m" name="monitor" interval="9s" role="Promoted"/></operations>
  </primitive>
  <rsc_location id="l" rsc="elsewhere" node="n" score="1"/>
  <cluster_property_set id="o"><nvpair id="o1" name="stonith-enabled" value="true"/></cluster_property_set>
</xpath-query>
"#;
    let result = Sandbox::new(&[("cib.xml", pieces.as_bytes())]).run(&["cib.xml"]);
    result.assert_stdout_has("`typo`");
    result.assert_stdout_has("resource-without-monitor");
    // Missing parts may exist elsewhere: other resources, fence devices, or a clone around `b`.
    for absent in ["elsewhere", "no-fence-device", "monitor-role-never-held"] {
        result.assert_stdout_lacks(absent);
    }
    let pairs = "<xpath-query><nvpair id=\"a\" name=\"b\" value=\"c\"/></xpath-query>";
    let result = Sandbox::new(&[("cib.xml", pairs.as_bytes())]).run(&["cib.xml"]);
    assert!(
        result.stdout.contains("foreign-document"),
        "{}{}",
        result.stdout,
        result.stderr
    );
}

#[test]
fn suggests_cibadmin_for_status_output() {
    for (text, name, command) in [
        (
            "Stack: corosync\nCurrent DC: a\n",
            "the status of a cluster",
            "cibadmin --query > cib.xml",
        ),
        (
            "<crm_mon version=\"1.1.18\"/>",
            "`crm_mon`",
            "cibadmin --query > cib.xml",
        ),
    ] {
        let result = Sandbox::new(&[("file", text.as_bytes())]).run(&["file"]);
        assert_eq!(result.code, 2, "{}", result.stdout);
        result.assert_stderr_has(name);
        result.assert_stderr_has(command);
    }
}

const CIB: &str = "<cib validate-with=\"pacemaker-3.9\" epoch=\"1\">
  <configuration>
    <crm_config/>
    <nodes/>
    <resources>
      <primitive id=\"vip\" class=\"ocf\" provider=\"heartbeat\" type=\"IPaddr\"/>
    </resources>
    <constraints/>
  </configuration>
</cib>
";

#[test]
fn reads_html_with_and_without_doctype() {
    let escaped = CIB.replace('<', "&lt;").replace('>', "&gt;");
    for cib in [CIB, &escaped] {
        let lint = |start: &str| {
            let page = format!("{start}\n<html><body><pre>\n{cib}</pre></body></html>\n");
            Sandbox::new(&[("page.html", page.as_bytes())]).run(&["page.html"])
        };
        let with = lint("<!DOCTYPE html>");
        with.assert_stdout_has("`vip`");
        let without = lint("");
        without.assert_stdout_has("`vip`");
        assert_eq!(with.stdout.lines().count(), without.stdout.lines().count());
    }
}

#[test]
fn lints_cib_in_concatenated_files() {
    let corosync = "totem {\n  version: 2\n}\nquorum {\n  provider: corosync_votequorum\n}\n";
    for text in [
        format!("# corosync.conf\n{corosync}\n# cibadmin -Q\n{CIB}"),
        format!("# cibadmin -Q\n{CIB}\n# corosync.conf\n{corosync}"),
    ] {
        let result = Sandbox::new(&[("all.txt", text.as_bytes())]).run(&["all.txt"]);
        result.assert_stdout_has("`vip`");
        result.assert_stdout_has("[xml-syntax]");
        result.assert_stdout_lacks("[corosync-");
    }
}
