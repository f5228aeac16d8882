//! `--fix`, `--unsafe-fixes` and `--diff`.

mod budget;
mod fence_advice;
#[cfg(target_os = "linux")]
mod file_attributes;
mod manual_edits;
mod previews;
pub(crate) mod repair;

use std::fs;
use std::os::unix::fs::{MetadataExt as _, PermissionsExt as _, symlink};
use std::process::Stdio;

use cib_tests::text::Assertions as _;

use crate::support::sandbox::{RunOutput, Sandbox};
use crate::{BROKEN, CLEAN};

/// Returns a fence device with the given host list, a password, and one mistake that has no fix.
pub(crate) fn device(hosts: &str) -> String {
    format!(
        "<resources>
  <primitive id=\"f\" class=\"stonith\" type=\"external/libvirt\">
    <instance_attributes id=\"f-params\">
      <nvpair id=\"f-hosts\" name=\"hostlist\" value=\"{hosts}\"/>
      <nvpair id=\"f-passwd\" name=\"passwd\" value=\"hunter2\"/>
      <nvpair id=\"f-uri\" name=\"hypervisor_uri\" value=\"kvmhost1\"/>
    </instance_attributes>
    <operations><op id=\"f-monitor\" name=\"monitor\" interval=\"60s\"/></operations>
  </primitive>
</resources>
"
    )
}

fn sandbox_with_cib(text: &str) -> Sandbox {
    Sandbox::new(&[("cib.xml", text.as_bytes())])
}

#[test]
fn fix_applies_safe_fixes_and_reports_what_remains() {
    let sandbox = sandbox_with_cib(&device("node1:vm1,Node2:vm2 node1:vm1"));
    let result = sandbox.run(&["--fix", "cib.xml"]);
    assert_eq!(result.code, 1);
    assert_eq!(sandbox.read("cib.xml"), device("node1:vm1,Node2:vm2"));
    assert_eq!(
        result.other_messages(),
        "cib-lint: fixed cib.xml:4: remove the second entry in `f` (hostlist-duplicate)\n\
         cib-lint: cib.xml: the effect was not simulated, because the configuration lists no nodes\n\
         cib-lint: cib.xml: fixed 1 finding; --unsafe-fixes has fixes for 1 more\n"
    );
    let rules = ["hostlist-upper-case", "hypervisor-uri-alias"];
    for rule in rules {
        result.assert_stdout_has(rule);
    }
    result.assert_stdout_lacks("duplicate");
    assert_eq!(sandbox.names(), ["cib.xml"]);
}

#[test]
fn applies_unsafe_fixes_on_request() {
    let sandbox = sandbox_with_cib(&device("node1:vm1,Node2:vm2 node1:vm1"));
    let result = sandbox.run(&["--fix", "--unsafe-fixes", "cib.xml"]);
    assert_eq!(result.code, 1, "the alias remains");
    assert_eq!(sandbox.read("cib.xml"), device("node1:vm1,node2:vm2"));
    // One fix repairs the whole list.
    assert_eq!(
        result.other_messages().lines().count(),
        3,
        "{}",
        result.stderr
    );
}

#[test]
fn rejected_fix_is_not_recommended_again() {
    // Without quorum, removing the policy would stop the service.
    let text = r#"<cib have-quorum="0"><configuration><crm_config><cluster_property_set id="o">
<nvpair id="q" name="no-quorum-policy" value="ignore"/>
</cluster_property_set></crm_config>
<nodes><node id="1" uname="n1"/><node id="2" uname="n2"/><node id="3" uname="n3"/></nodes>
<resources><primitive id="f" class="stonith" type="fence_xvm"/>
<primitive id="web" class="systemd" type="nginx"/></resources><constraints/></configuration>
<status><node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member">
<lrm id="1"><lrm_resources><lrm_resource id="web" class="systemd" type="nginx">
<lrm_rsc_op id="web_last_0" operation="start" call-id="1" rc-code="0" op-status="0" interval="0" transition-key="1:0:0:x"/>
</lrm_resource></lrm_resources></lrm></node_state></status></cib>"#;
    let sandbox = sandbox_with_cib(text);
    let before = sandbox.run(&["--statistics", "cib.xml"]);
    before.assert_stdout_has("1        1  error");
    let after = sandbox.run(&["--fix", "--unsafe-fixes", "--statistics", "cib.xml"]);
    after.assert_stderr_has("not fixed");
    let mut rows = after
        .stdout
        .lines()
        .skip(1)
        .take_while(|row| !row.is_empty());
    assert!(
        rows.all(|row| row.split_whitespace().nth(1) == Some("0")),
        "{after:?}"
    );
}

#[test]
fn fixes_no_op_device_despite_new_fence_race() {
    let text = r#"<cib><configuration>
<crm_config><cluster_property_set id="o">
<nvpair id="o-f" name="stonith-enabled" value="true"/>
</cluster_property_set></crm_config>
<nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes>
<resources><primitive id="f" class="stonith" type="fence_vmware_rest">
<instance_attributes id="f-p">
<nvpair id="f-ip" name="ip" value="vcenter.example.com"/>
<nvpair id="f-user" name="username" value="fencer"/>
<nvpair id="f-script" name="password_script" value="/root/password"/>
<nvpair id="f-map" name="pcmk_host_map" value="n1:vm1;n2:vm2"/>
<nvpair id="f-action" name="pcmk_reboot_action" value="status"/>
</instance_attributes>
</primitive></resources>
</configuration></cib>
"#;
    let sandbox = sandbox_with_cib(text);
    let result = sandbox.run(&["--fix", "--unsafe-fixes", "cib.xml"]);
    result.assert_stderr_lacks("not fixed");
    sandbox.read("cib.xml").assert_lacks("status");
    // The next round fixes the race.
    sandbox.read("cib.xml").assert_has("pcmk_delay_max");
}

#[test]
fn exit_code_after_fix_reflects_remaining_findings() {
    let text = device("node1:vm1 node1:vm1").replace("kvmhost1", "lxc+ssh://root@host/");
    // The agent has no such parameter.
    let secret = "      <nvpair id=\"f-passwd\" name=\"passwd\" value=\"hunter2\"/>\n";
    let sandbox = sandbox_with_cib(&text.replace(secret, ""));
    assert_eq!(sandbox.run(&["cib.xml"]).code, 1);
    let result = sandbox.run(&["--fix", "cib.xml"]);
    assert_eq!((result.code, &*result.stdout), (0, ""));
}

#[test]
fn never_applies_manual_fixes() {
    let text = "<crm_config><cluster_property_set id=\"o\">
  <nvpair id=\"o-1\" name=\"stonith-enabled\" value=\"false\"/>
</cluster_property_set></crm_config>
";
    let sandbox = sandbox_with_cib(text);
    let result = sandbox.run(&["--fix", "--unsafe-fixes", "--format", "fancy", "cib.xml"]);
    assert_eq!((result.code, sandbox.read("cib.xml")), (1, text.to_owned()));
    result.assert_stdout_lacks("[*]");
    result.assert_stdout_lacks("--diff");
    result.stdout.assert_ends("\nFailed: 1 error in cib.xml\n");
}

#[test]
fn diff_redacts_secrets_and_writes_nothing() {
    let text = device("node1:vm1 node1:vm1");
    let sandbox = sandbox_with_cib(&text);
    let before = fs::metadata(sandbox.path("cib.xml")).unwrap();
    let result = sandbox.run(&["--diff", "cib.xml"]);
    let effect = "cib-lint: cib.xml: the effect was not simulated, because the configuration lists no nodes\n";
    assert_eq!((result.code, &*result.stderr), (1, effect));
    let expected = "--- cib.xml
+++ cib.xml
@@ -1,7 +1,7 @@
 <resources>
   <primitive id=\"f\" class=\"stonith\" type=\"external/libvirt\">
     <instance_attributes id=\"f-params\">
-      <nvpair id=\"f-hosts\" name=\"hostlist\" value=\"node1:vm1 node1:vm1\"/>
+      <nvpair id=\"f-hosts\" name=\"hostlist\" value=\"node1:vm1\"/>
       <nvpair id=\"f-passwd\" name=\"passwd\" value=\"****\"/>
       <nvpair id=\"f-uri\" name=\"hypervisor_uri\" value=\"kvmhost1\"/>
     </instance_attributes>
";
    assert_eq!(result.stdout, expected);
    assert_eq!(sandbox.read("cib.xml"), text);
    let after = fs::metadata(sandbox.path("cib.xml")).unwrap();
    assert_eq!(before.ino(), after.ino());
}

#[test]
fn diff_exits_1_only_if_something_would_change() {
    let sandbox = sandbox_with_cib(&device("Node1:vm1"));
    let result = sandbox.run(&["--diff", "cib.xml"]);
    assert_eq!(
        (result.code, &*result.stdout),
        (0, ""),
        "findings, but no safe fix"
    );
    let result = sandbox.run(&["--diff", "--unsafe-fixes", "cib.xml"]);
    assert_eq!(result.code, 1);
    result.assert_stdout_has("value=\"node1:vm1\"");
    let result = sandbox.run(&["--diff", "none.xml", "cib.xml"]);
    assert_eq!((result.code, &*result.stdout), (2, ""));
}

#[test]
fn fixes_files_independently() {
    let twice = device("node1:vm1 node1:vm1");
    let files = [("a.xml", &*twice), ("b.xml", BROKEN), ("c.xml", &*twice)];
    let sandbox = Sandbox::new(&files.map(|(name, text)| (name, text.as_bytes())));
    let result = sandbox.run(&["--diff", "a.xml", "c.xml"]);
    assert_eq!(
        result.stdout.matches("+++ ").count(),
        2,
        "{}",
        result.stdout
    );
    let result = sandbox.run(&["--fix", "a.xml", "none.xml", "b.xml", "c.xml"]);
    assert_eq!(result.code, 2, "{}", result.stderr);
    assert_eq!(sandbox.read("a.xml"), device("node1:vm1"));
    assert_eq!(sandbox.read("b.xml"), BROKEN);
    assert_eq!(sandbox.read("c.xml"), device("node1:vm1"));
}

#[test]
fn fix_with_diff_only_prints_the_diff() {
    let text = device("node1:vm1 node1:vm1");
    let sandbox = sandbox_with_cib(&text);
    let result = sandbox.run(&["--fix", "--diff", "cib.xml"]);
    assert_eq!(result.code, 1, "{}", result.stderr);
    assert_eq!(result.stdout, sandbox.run(&["--diff", "cib.xml"]).stdout);
    assert_eq!(sandbox.read("cib.xml"), text);
}

#[test]
fn usage_error_exits_2_and_changes_nothing() {
    let text = device("node1:vm1 node1:vm1");
    let sandbox = sandbox_with_cib(&text);
    for (args, words) in [
        (&["--unsafe-fixes", "cib.xml"][..], "<--fix|--diff>"),
        (
            &["--diff", "--format", "json", "cib.xml"],
            "cannot be used with",
        ),
        (&["--fix"], "name a file"),
        (
            &["--fix", "--live"],
            "--live --diff shows what it would fix",
        ),
    ] {
        let result = sandbox.run(args);
        assert_eq!((result.code, &*result.stdout), (2, ""), "{args:?}");
        assert!(result.stderr.contains(words), "{args:?}: {}", result.stderr);
    }
    assert_eq!(sandbox.read("cib.xml"), text);
}

#[test]
fn diff_works_on_live_cluster() {
    let sandbox = sandbox_with_cib(&device("node1:vm1 node1:vm1"));
    fs::write(
        sandbox.path("cibadmin"),
        "#!/bin/sh\ntest \"$*\" = --query && exec cat cib.xml\n",
    )
    .unwrap();
    fs::set_permissions(sandbox.path("cibadmin"), fs::Permissions::from_mode(0o755)).unwrap();
    let mut command = sandbox.command(&["--live", "--diff"]);
    command.env(
        "PATH",
        format!("{}:/bin:/usr/bin", sandbox.0.path().display()),
    );
    let result: RunOutput = command.output().unwrap().into();
    let effect = "cib-lint: <live>: the effect was not simulated, because the configuration lists no nodes\n";
    assert_eq!((result.code, &*result.stderr), (1, effect));
    result.stdout.assert_starts("--- <live>\n+++ <live>\n");
}

#[test]
fn fixing_stdin_prints_text_and_reports_on_stderr() {
    let sandbox = Sandbox::new(&[]);
    let result = sandbox.feed(&["--fix", "-"], device("node1:vm1 node1:vm1").as_bytes());
    assert_eq!((result.code, result.stdout), (1, device("node1:vm1")));
    assert!(
        result
            .stderr
            .contains("<stdin>:6:55: warning[hypervisor-uri-alias] "),
        "{}",
        result.stderr
    );
    let twice = device("node1:vm1 node1:vm1");
    let result = sandbox.feed(&["--fix", "-", "--format", "json"], twice.as_bytes());
    let report: serde_json::Value = serde_json::from_str(&result.stderr).unwrap();
    assert_eq!(report["files"][0]["name"], "<stdin>");
    let result = sandbox.feed(&["--fix", "-"], CLEAN.as_bytes());
    assert_eq!(
        (result.code, &*result.stdout, &*result.other_messages()),
        (0, CLEAN, "")
    );
    let result = sandbox.feed(&["--fix", "-"], BROKEN.as_bytes());
    assert_eq!((result.code, &*result.stdout), (1, BROKEN));
    let result = sandbox.feed(&["--fix", "-"], b"<network/>");
    assert_eq!((result.code, &*result.stdout), (2, ""));
}

#[test]
fn preserves_bom_line_endings_and_layout() {
    let odd = |hosts: &str| {
        let text = device(hosts).replace("  <", "\t<").replace('\n', "\r\n");
        let text = text
            .replace("id=\"f\"", "id = 'f'")
            .replace("stonith", "ston&#105;th");
        format!(
            "\u{feff}<?xml version=\"1.0\" encoding='UTF-8'?>\r\n<!-- é   -->{}",
            text.trim_end()
        )
    };
    let sandbox = sandbox_with_cib(&odd("node1:vm1, node1:vm1"));
    let result = sandbox.run(&["--fix", "cib.xml"]);
    result.assert_stderr_has("fixed cib.xml:5: ");
    assert_eq!(sandbox.read("cib.xml"), odd("node1:vm1"));
}

#[test]
fn preserves_configuration_version() {
    let whole = |hosts: &str| {
        let version = "admin_epoch=\"1\" epoch=\"2\" num_updates=\"3\"";
        format!(
            "<cib {version}><configuration>{}</configuration></cib>",
            device(hosts)
        )
    };
    let sandbox = sandbox_with_cib(&whole("node1:vm1 node1:vm1"));
    sandbox.run(&["--fix", "cib.xml"]);
    assert_eq!(sandbox.read("cib.xml"), whole("node1:vm1"));
}

#[test]
fn a_file_without_fixes_is_not_touched() {
    for text in [CLEAN, BROKEN, &device("Node1:vm1")] {
        let sandbox = sandbox_with_cib(text);
        let before = fs::metadata(sandbox.path("cib.xml")).unwrap();
        sandbox.run(&["--fix", "cib.xml"]);
        let after = fs::metadata(sandbox.path("cib.xml")).unwrap();
        let identity = |file: &fs::Metadata| (file.ino(), file.mtime(), file.mtime_nsec());
        assert_eq!(identity(&before), identity(&after), "{text}");
    }
}

#[test]
fn preserves_symlink_permissions_and_owner() {
    let sandbox = Sandbox::new(&[]);
    fs::create_dir(sandbox.path("real")).unwrap();
    fs::write(sandbox.path("real/cib.xml"), device("node1:vm1 node1:vm1")).unwrap();
    symlink("real/cib.xml", sandbox.path("cib.xml")).unwrap();
    fs::set_permissions(
        sandbox.path("real/cib.xml"),
        fs::Permissions::from_mode(0o640),
    )
    .unwrap();
    // Only root can change the owner.
    let given =
        std::os::unix::fs::chown(sandbox.path("real/cib.xml"), Some(1234), Some(2345)).is_ok();
    sandbox.run(&["--fix", "cib.xml"]);
    assert!(
        fs::symlink_metadata(sandbox.path("cib.xml"))
            .unwrap()
            .is_symlink()
    );
    assert_eq!(sandbox.read("real/cib.xml"), device("node1:vm1"));
    let file = fs::metadata(sandbox.path("real/cib.xml")).unwrap();
    assert_eq!(file.mode() & 0o7777, 0o640);
    assert!(!given || (file.uid(), file.gid()) == (1234, 2345));
    assert_eq!(fs::read_dir(sandbox.path("real")).unwrap().count(), 1);
}

#[test]
fn failed_write_exits_2_and_keeps_file() {
    let text = device("node1:vm1 node1:vm1");
    let sandbox = sandbox_with_cib(&text);
    // A file size limit of zero makes the write fail, even for root.
    let line = format!(
        "trap '' XFSZ; ulimit -f 0; exec {} --fix cib.xml",
        env!("CARGO_BIN_EXE_cib-lint")
    );
    let mut shell = std::process::Command::new("/bin/sh");
    shell.args(["-c", &line]).current_dir(sandbox.0.path());
    let result: RunOutput = shell.stdin(Stdio::null()).output().unwrap().into();
    assert_eq!((result.code, &*result.stdout), (2, ""));
    result
        .stderr
        .assert_starts("cib-lint: cannot write cib.xml: ");
    result
        .stderr
        .assert_ends("; nothing was written\nIncomplete: cib.xml could not be fixed\n");
    assert_eq!(sandbox.read("cib.xml"), text);
    assert_eq!(sandbox.names(), ["cib.xml"], "nothing is left over");
}

#[test]
fn refuses_to_replace_special_file() {
    let text = device("node1:vm1 node1:vm1");
    let result = Sandbox::new(&[]).feed(&["--fix", "/dev/stdin"], text.as_bytes());
    assert_eq!((result.code, &*result.stdout), (2, ""));
    result
        .stderr
        .assert_starts("cib-lint: cannot write /dev/stdin: ");
}

#[test]
fn only_text_format_advises_the_fixes() {
    let advice = |hosts: &str, rule| {
        let result = sandbox_with_cib(&device(hosts))
            .run(&["--format", "text", "--select", rule, "cib.xml"]);
        result
            .stdout
            .lines()
            .find(|line| line.contains("--diff"))
            .unwrap_or_default()
            .to_owned()
    };
    assert_eq!(
        advice("Node1:vm1", "hostlist-upper-case"),
        "1 finding has a fix [*]. Preview with `--diff --unsafe-fixes`, which changes nothing."
    );
    assert_eq!(advice("node1:vm1", "hostlist-upper-case"), "");
    let sandbox = sandbox_with_cib(&device("node1:vm1,node1:vm1"));
    let result = sandbox.run(&["cib.xml"]);
    assert_eq!(result.stdout.lines().count(), 4, "{}", result.stdout);
}
