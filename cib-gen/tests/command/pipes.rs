//! A pipe into `cibadmin` is judged by the CIB that it will replace.

#![expect(
    clippy::unwrap_used,
    reason = "this file has only tests and their helpers"
)]

mod further_down;
mod other_base;

use std::fs;

use cib_tests::run::{Invocation, RunOutput, as_root};
use cib_tests::skip::{require, skip_unless_required};
use cib_tests::text::Assertions as _;
use cib_tests::tools::Tool;

use crate::bases::{ON, WEB, cib, nodes, online, option, with_section, with_status};
use crate::common::{CIB_GEN, URI};

const REPLACE: &str = "CIB_file=target.xml cibadmin --replace --xml-pipe";
const TICKET: &str = r#"<rsc_ticket id="t" rsc="web" ticket="site"/>"#;
const GRANTED: &str = r#"<tickets><ticket_state id="site" granted="true"/></tickets>"#;

fn has_cibadmin() -> bool {
    require("pipes into cibadmin", &[Tool::Cibadmin])
}

/// Builds a CIB that accepts a new configuration.
fn young(resources: &str) -> String {
    cib([ON, &nodes(&["a", "b"]), resources, ""]).replace(
        r#"epoch="5" num_updates="7""#,
        r#"epoch="1" num_updates="0""#,
    )
}

fn with_ticket() -> String {
    cib([ON, &nodes(&["a", "b"]), WEB, TICKET])
}

/// Runs a script in which `gen` is cib-gen, in a folder with `base.xml` and `target.xml`. Returns the latter too.
fn run(script: &str, base: &str, target: &str) -> (RunOutput, String) {
    let folder = tempfile::tempdir().unwrap();
    fs::write(folder.path().join("base.xml"), base).unwrap();
    fs::write(folder.path().join("target.xml"), target).unwrap();
    let script = format!("gen() {{ {CIB_GEN} --quiet --uri {URI} a b \"$@\"; }}; {script}");
    let shell = Invocation::new("bash").args(["-o", "pipefail", "-c", &script]);
    let ran = shell.current_dir(folder.path()).run().unwrap();
    (
        ran,
        fs::read_to_string(folder.path().join("target.xml")).unwrap(),
    )
}

#[track_caller]
fn assert_refused(script: &str, base: &str, target: &str, reason: &str) {
    let (ran, after) = run(script, base, target);
    assert!(
        ran.code != 0 && ran.stderr.contains(reason),
        "{script}: {ran:?}"
    );
    assert_eq!(after, target, "{script}");
}

#[track_caller]
fn assert_applied(script: &str, base: &str, target: &str) -> String {
    let (ran, after) = run(script, base, target);
    assert!(
        ran.code == 0 && after.contains("fence-a"),
        "{script}: {ran:?}"
    );
    after
}

#[test]
#[ignore = "offline: needs cibadmin"]
fn new_configuration_spares_the_file_of_the_reader() {
    if !has_cibadmin() {
        return;
    }
    for script in [
        format!("gen | {REPLACE}"),
        format!("CIB_file=base.xml gen | env {REPLACE}"),
        format!("mkdir other; (cd other; gen) | {REPLACE}"),
        // The reader starts after cib-gen has its result.
        format!("gen | {{ for ((i = 0; i < 20000; i++)); do :; done; {REPLACE}; }}"),
    ] {
        assert_refused(
            &script,
            &young(""),
            &young(WEB),
            "(gen/deletes-configuration)",
        );
    }
}

#[test]
#[ignore = "offline: needs cibadmin"]
fn new_configuration_goes_to_empty_cib_and_other_programs() {
    if !has_cibadmin() {
        return;
    }
    assert_applied(&format!("gen | {REPLACE}"), "", &young(""));
    assert_applied(
        &format!("CIB_file=base.xml gen | {REPLACE}"),
        &young(WEB),
        &young(""),
    );
    assert_applied(&format!("gen --new | {REPLACE}"), "", &young(WEB));
    assert_applied("gen | CIB_file=base.xml cat >target.xml", &young(WEB), "");
}

#[test]
#[ignore = "offline: needs cibadmin"]
fn base_without_status_erases_no_state() {
    if !has_cibadmin() {
        return;
    }
    let base = with_ticket();
    let script = format!("gen --base base.xml | {REPLACE}");
    let locked = r#"<lrm id="l"><lrm_resources><lrm_resource id="web" class="ocf" provider="pacemaker" type="Dummy" shutdown-lock="7"/></lrm_resources></lrm>"#;
    for (status, reason) in [
        (GRANTED, "ticket `site`"),
        (&online(0, "a", locked), "shutdown locks of `a`"),
        (
            r#"<node_state id="r" uname="r" remote_node="true"/>"#,
            "remote node `r`",
        ),
        (
            r#"<node_state id="1" uname="b" in_ccm="false" crmd="offline"/>"#,
            "offline node `b`",
        ),
    ] {
        assert_refused(&script, &base, &with_status(&base, status), reason);
    }
    assert_refused(&script, &base, "not XML", "`--format patch`");

    let granted = with_status(&base, GRANTED);
    let patch =
        "gen --base base.xml --format patch | CIB_file=target.xml cibadmin --patch --xml-pipe";
    assert_applied(patch, &base, &granted).assert_has("granted");
    let forced = format!("gen --base base.xml --force=gen/status-missing | {REPLACE}");
    assert_applied(&forced, &base, &granted).assert_lacks("granted");
}

#[test]
#[ignore = "offline: needs cibadmin"]
fn base_without_status_goes_to_its_copy_and_elsewhere() {
    if !has_cibadmin() {
        return;
    }
    let granted = with_status(&with_ticket(), GRANTED);
    for base in [&with_ticket(), &granted] {
        assert_applied(&format!("gen --base base.xml | {REPLACE}"), base, base);
    }
    for output in ["-o new.xml", "| cat >new.xml"] {
        let script = format!(
            "export CIB_file=target.xml; gen --base base.xml {output}; cp new.xml target.xml"
        );
        assert_applied(&script, &with_ticket(), &granted);
    }
}

#[test]
#[ignore = "offline: needs cibadmin"]
fn cibadmin_that_keeps_the_rest_is_not_refused() {
    if !has_cibadmin() {
        return;
    }
    let granted = with_status(&with_ticket(), GRANTED);
    let scoped = |scope| format!("gen --base base.xml | {REPLACE} {scope}");
    for scope in ["--scope configuration", "--scope=resources", "-o resources"] {
        assert_applied(&scoped(scope), &with_ticket(), &granted).assert_has("granted");
    }
    let id = "(gen/status-missing)";
    assert_refused(&scoped("--scope status"), &with_ticket(), &granted, id);

    let merging = "gen --format configuration | CIB_file=target.xml cibadmin --modify --allow-create -o configuration -p";
    assert_applied(merging, "", &young(WEB)).assert_has("Dummy");
    let short = "gen | CIB_file=target.xml cibadmin -Rp";
    assert_refused(short, "", &young(WEB), "(gen/deletes-configuration)");
}

/// This is `cib-gen | sudo cibadmin`.
#[test]
#[ignore = "offline: needs cibadmin and root"]
fn cibadmin_of_another_user_cannot_be_read() {
    if !as_root().is_empty() {
        return skip_unless_required("pipes into the cibadmin of another user", "root");
    }
    if !has_cibadmin() {
        return;
    }
    // Another user may not be allowed into the folder of the build.
    let script = |flags: &str, reader: &str| {
        format!(
            "chmod 755 .; cp {CIB_GEN} .; setpriv --reuid 65534 ./cib-gen --uri {URI} a b {flags} | {reader}"
        )
    };
    assert_refused(&script("", REPLACE), "", &young(WEB), "cannot read");
    assert_applied(&script("--new", REPLACE), "", &young(WEB));
    assert_applied(&script("", "cat >target.xml"), "", "");
}

#[test]
#[ignore = "offline: needs cibadmin"]
fn base_that_acls_have_filtered_is_refused() {
    if !has_cibadmin() {
        return;
    }
    let acls = r#"<acl_role id="role"><acl_permission id="all" kind="write" xpath="/cib"/>
        <acl_permission id="hide" kind="deny" reference="web"/></acl_role>
        <acl_target id="nobody"><role id="role"/></acl_target>"#;
    let enabled = option("options", "enable-acl", "true");
    let target = with_section(&cib([&enabled, &nodes(&["a", "b"]), WEB, ""]), "acls", acls);
    let script = |user| format!("CIB_user={user} CIB_file=target.xml gen --live | {REPLACE}");
    assert_refused(&script("nobody"), "", &target, "ACLs may hide");
    assert_applied(&script("root"), "", &target).assert_has("Dummy");
}
