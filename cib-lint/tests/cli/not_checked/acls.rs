//! cibadmin omits what ACLs hide, and does not say so. Such a reply neither passes, nor fails for what it lacks.

use std::fs;
use std::os::unix::fs::PermissionsExt as _;

use cib_tests::skip::require;
use cib_tests::tools::Tool;
use serde_json::Value;

use crate::support::running_cib::running;
use crate::support::sandbox::{RunOutput, Sandbox};

const ON: &str = "property enable-acl=true\n";
const READ: &str = r#"<acl_permission id="all" kind="read" xpath="/cib"/>"#;
const DENY: &str =
    r#"<acl_permission id="secrets" kind="deny" xpath="//nvpair[@name='password']"/>"#;
const TARGET: &str = r#"<acl_target id="nobody"><role id="monitor"/></acl_target>"#;

/// Returns a running pair whose role `monitor` has these permissions.
fn cib(options: &str, permissions: &str, subjects: &str) -> String {
    let services = format!("primitive vip Dummy op monitor interval=10s\n{options}");
    let acls = format!(
        r#"<acls><acl_role id="monitor">{permissions}</acl_role>{subjects}</acls></configuration>"#
    );
    running(&services, &[("n1", "sbd"), ("n2", "vip")]).replace("</configuration>", &acls)
}

/// Runs a command as `user` on a CIB file. `cibadmin` is the script that reads it.
fn run_through(cibadmin: &str, cib: &str, user: &str, args: &[&str]) -> RunOutput {
    run_with_file(cibadmin, "live.txt", cib, user, args)
}

fn run_with_file(cibadmin: &str, file: &str, cib: &str, user: &str, args: &[&str]) -> RunOutput {
    let script = format!("#!/bin/sh\n{cibadmin}\n");
    let sandbox = Sandbox::new(&[
        ("live.txt", cib.as_bytes()),
        ("cibadmin", script.as_bytes()),
    ]);
    fs::set_permissions(sandbox.path("cibadmin"), fs::Permissions::from_mode(0o755)).unwrap();
    let mut command = sandbox.command(&[args, &["--live"]].concat());
    command.env(
        "PATH",
        format!("{}:/bin:/usr/bin", sandbox.0.path().display()),
    );
    command
        .env("CIB_file", sandbox.path(file))
        .env("CIB_user", user);
    command.output().unwrap().into()
}

/// Runs a command with `reply` as the output of cibadmin. As on a cluster, the stored CIB cannot be read.
fn run(reply: &str, user: &str, args: &[&str]) -> RunOutput {
    run_with_file("cat live.txt", "unreadable.xml", reply, user, args)
}

fn outcome(ran: &RunOutput) -> Value {
    serde_json::from_str::<Value>(&ran.stdout).unwrap()["outcome"].clone()
}

/// Returns a CIB without the first element that has this tag.
fn without(cib: &str, tag: &str) -> String {
    let (before, rest) = cib.split_once(&format!("<{tag}")).unwrap();
    let (_, after) = rest.split_once(&format!("</{tag}>")).unwrap();
    [before, after].concat()
}

fn assert_not_checked(run: impl Fn(&[&str]) -> RunOutput) {
    for command in ["check", "fencing", "drill", "status"] {
        let ran = run(&[command, "--format=json"]);
        assert!(
            ran.code == 0 && outcome(&ran) == "unknown",
            "{command}: {ran:?}"
        );
        assert!(ran.stdout.contains("ACLs may hide"), "{command}: {ran:?}");
        let ran = run(&[command]);
        assert!(
            [&ran.stdout, &ran.stderr]
                .iter()
                .any(|text| text.contains("ACLs may hide")),
            "{command}: {ran:?}"
        );
    }
    assert_eq!(run(&["--strict"]).code, 2);
    let ran = run(&["status", "--format=nagios"]);
    assert_eq!(ran.code, 3, "{ran:?}");
    ran.assert_stdout_has("ACLs may hide");
}

#[test]
#[ignore = "slow: many combinations"]
fn reply_that_may_be_filtered_is_not_checked() {
    let denying = cib(ON, &[DENY, READ].concat(), TARGET);
    let only_configuration = READ.replace("/cib", "/cib/configuration");
    let unknown_group = r#"<acl_group id="no-such-group"><role id="monitor"/></acl_group>"#;
    for reply in [
        without(&denying, "crm_config"),
        without(&denying, "cluster_property_set"),
        without(&denying, "acls"),
        without(&denying, "acl_role"),
        cib(ON, &only_configuration, TARGET),
        cib(ON, READ, &TARGET.replace("nobody", "alice")),
        cib(ON, READ, unknown_group),
        denying,
    ] {
        assert_not_checked(|args| run(&reply, "nobody", args));
    }
}

#[test]
fn complete_reply_passes() {
    let denying = [DENY, READ].concat();
    let by_name = TARGET.replace(r#"id="nobody""#, r#"id="t" name="nobody""#);
    for (reply, user) in [
        (cib(ON, &denying, TARGET), "root"),
        (cib(ON, &denying, TARGET), "hacluster"),
        (cib("", &denying, TARGET), "nobody"),
        (
            cib("property enable-acl=false\n", &denying, TARGET),
            "nobody",
        ),
        (cib(ON, READ, TARGET), "nobody"),
        (cib(ON, &READ.replace("read", "write"), &by_name), "nobody"),
        (
            cib(
                ON,
                READ,
                r#"<acl_group id="daemon"><role id="monitor"/></acl_group>"#,
            ),
            "daemon",
        ),
    ] {
        let ran = run(&reply, user, &["fencing", "--format=json"]);
        assert_eq!(outcome(&ran), "passed", "{user}: {reply}");
        assert_eq!(run(&reply, user, &["status", "--format=nagios"]).code, 0);
    }
}

#[test]
fn reply_without_dc_version_may_be_filtered() {
    let without_version = |options| {
        cib(options, READ, TARGET)
            .replace(r#"name="dc-version""#, r#"name="cluster-infrastructure""#)
    };
    let reply = without_version("");
    assert_not_checked(|args| run(&reply, "nobody", args));

    let fencing = ["fencing", "--format=json"];
    for ran in [
        run(&reply, "root", &fencing),
        run(&reply, "hacluster", &fencing),
        run(
            &without_version("property enable-acl=false\n"),
            "nobody",
            &fencing,
        ),
        run_through("cat live.txt", &reply, "nobody", &fencing),
    ] {
        assert_eq!(outcome(&ran), "passed", "{ran:?}");
    }
}

#[test]
fn visible_problems_still_count() {
    let denying = cib(ON, &[DENY, READ].concat(), TARGET);
    let (configuration, _) = denying.split_once("<status>").unwrap();
    let failed = running(
        "primitive vip Dummy\n",
        &[("n1", "sbd vip!"), ("n2", "vip!")],
    );
    let down = format!(
        "{configuration}<status>{}",
        failed.split_once("<status>").unwrap().1
    );
    for reply in [without(&down, "crm_config"), down] {
        let ran = run(&reply, "nobody", &["status", "--format=nagios"]);
        assert!(ran.stdout.starts_with("PACEMAKER CRITICAL"), "{ran:?}");
    }

    let disabled = cib(
        "property enable-acl=true stonith-enabled=false\n",
        &[DENY, READ].concat(),
        TARGET,
    );
    for command in ["check", "fencing"] {
        assert_eq!(run(&disabled, "nobody", &[command]).code, 1);
    }
}

#[test]
#[ignore = "offline: needs cibadmin"]
fn what_real_acls_hide_is_no_alarm() {
    if !require("a query with ACLs", &[Tool::Cibadmin]) {
        return;
    }
    let device = "primitive pdu stonith:fence_apc params ip=192.0.2.9 username=fence password=Tr0ub4dor \
                  pcmk_host_map=\"n1:1;n2:2\" pcmk_delay_max=15 op monitor interval=600s\n";
    let pair = |permissions: &str| {
        let cib = cib(&[ON, device].concat(), permissions, TARGET);
        without(&cib, "primitive")
            .replace(
                r#"class="stonith" type="external/sbd""#,
                r#"class="stonith" type="fence_apc""#,
            )
            .replace(r#"id="sbd"#, r#"id="pdu"#)
            .replace("sbd_start_0", "pdu_start_0")
    };
    let real = |cib: &str, args: &[&str]| {
        run_through(r#"exec /usr/sbin/cibadmin "$@""#, cib, "nobody", args)
    };

    assert_eq!(
        outcome(&real(&pair(READ), &["fencing", "--format=json"])),
        "passed"
    );
    for hidden in [
        "//nvpair[@name='password']",
        "//crm_config",
        "//primitive[@class='stonith']",
        "//acls",
    ] {
        let denial = format!(r#"<acl_permission id="hidden" kind="deny" xpath="{hidden}"/>"#);
        let cib = pair(&[&denial, READ].concat());
        assert_not_checked(|args| real(&cib, args));
    }
}

#[test]
fn diff_needs_the_complete_reply() {
    for (permissions, code) in [([READ, DENY].concat(), 2), (READ.to_owned(), 0)] {
        let ran = run(
            &cib(ON, &permissions, TARGET),
            "nobody",
            &["diff", "live.txt"],
        );
        assert_eq!(ran.code, code, "{ran:?}");
        assert_eq!(ran.stderr.contains("ACLs may hide"), code == 2, "{ran:?}");
    }
}
