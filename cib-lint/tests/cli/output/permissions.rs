//! The permissions of the files that `--output` writes.

use std::fs::{self, Permissions};
use std::os::unix::fs::PermissionsExt as _;
use std::process::Command;

use crate::support::sandbox::Sandbox;

const PASSWORD: &str = "Tr0ub4dor";

/// Returns a folder with two versions of a cluster, of which `new.xml` has a resource with a password.
fn cluster() -> Sandbox {
    let cib = |epoch: u32, resources: &str| {
        format!(
            r#"<cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="{epoch}" num_updates="0" have-quorum="1" execution-date="179832636{epoch}">
<configuration><crm_config/><nodes><node id="1" uname="node1"/></nodes><resources>{resources}</resources><constraints/></configuration>
<status><node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member"/></status></cib>"#
        )
    };
    let device = format!(
        r#"<primitive id="bmc" class="stonith" type="fence_ipmilan"><instance_attributes id="bmc-params">
<nvpair id="bmc-ip" name="ip" value="192.0.2.1"/><nvpair id="bmc-password" name="password" value="{PASSWORD}"/>
</instance_attributes></primitive>"#
    );
    let old = cib(1, "");
    let new = cib(2, &device);
    // `TMPDIR` can be private, and so would be all files in it.
    let sandbox = Sandbox(tempfile::tempdir_in("/tmp").unwrap());
    for (name, bytes) in [
        ("old.xml", old.as_bytes()),
        ("new.xml", new.as_bytes()),
        ("history/pe-input-1", old.as_bytes()),
        ("history/pe-input-2", new.as_bytes()),
    ] {
        sandbox.write(name, bytes);
    }
    // The umask of the test must not make them private.
    shell(&sandbox, "chmod -R u=rwX,go=rX .");
    sandbox
}

/// Runs a script in which `$0` is cib-lint, and returns its stderr.
#[track_caller]
fn shell(sandbox: &Sandbox, script: &str) -> String {
    let output = Command::new("/bin/sh")
        .args(["-c", script, env!("CARGO_BIN_EXE_cib-lint")])
        .env_clear()
        .env(
            "PATH",
            format!("{}:/usr/bin:/bin", sandbox.path("bin").display()),
        )
        .current_dir(sandbox.path(""))
        .output()
        .unwrap();
    String::from_utf8_lossy(&output.stderr).into_owned()
}

fn mode_of_output(sandbox: &Sandbox) -> u32 {
    sandbox.path("out").metadata().unwrap().permissions().mode() & 0o777
}

/// Runs a command that writes the file `out`, and returns the permissions of that file.
#[track_caller]
fn written_mode(sandbox: &Sandbox, umask: &str, arguments: &str) -> u32 {
    let stderr = shell(
        sandbox,
        &format!("umask {umask}; exec \"$0\" {arguments} -o out"),
    );
    assert!(sandbox.path("out").exists(), "{arguments}: {stderr}");
    mode_of_output(sandbox)
}

#[test]
fn new_masked_report_follows_the_umask() {
    for arguments in [
        "--format=html new.xml",
        "--format=json new.xml",
        "fencing new.xml",
        "show new.xml",
        "needs new.xml",
        "drill new.xml",
        "status --format=html new.xml",
        "diff old.xml new.xml",
    ] {
        let sandbox = cluster();
        assert_eq!(
            written_mode(&sandbox, "027", arguments),
            0o640,
            "{arguments}"
        );
        assert!(!sandbox.read("out").contains(PASSWORD), "{arguments}");
    }
    assert_eq!(written_mode(&cluster(), "022", "new.xml"), 0o644);
    assert_eq!(written_mode(&cluster(), "077", "new.xml"), 0o600);
}

#[test]
fn output_that_can_hold_secrets_is_private() {
    for arguments in [
        "diff --format=pcs old.xml new.xml",
        "diff --format=crm old.xml new.xml",
        "diff --format=patch old.xml new.xml",
        "export new.xml",
        "status --history history",
    ] {
        assert_eq!(
            written_mode(&cluster(), "000", arguments),
            0o600,
            "{arguments}"
        );
    }
}

#[test]
fn replaced_report_keeps_its_mode() {
    for (arguments, mode) in [
        ("new.xml", 0o600),
        ("drill new.xml", 0o600),
        ("export new.xml", 0o664),
    ] {
        let sandbox = cluster();
        sandbox.write("out", "");
        fs::set_permissions(sandbox.path("out"), Permissions::from_mode(mode)).unwrap();
        assert_eq!(
            written_mode(&sandbox, "022", arguments),
            mode,
            "{arguments}"
        );
        assert_ne!(sandbox.read("out"), "");
    }
}

#[test]
fn report_of_a_private_file_is_private() {
    for (arguments, mode) in [
        ("--format=html new.xml", 0o600),
        ("--format=html .", 0o600),
        ("drill new.xml", 0o600),
        ("status --format=prometheus new.xml", 0o644),
    ] {
        let sandbox = cluster();
        fs::set_permissions(sandbox.path(""), Permissions::from_mode(0o755)).unwrap();
        fs::set_permissions(sandbox.path("new.xml"), Permissions::from_mode(0o600)).unwrap();
        assert_eq!(
            written_mode(&sandbox, "022", arguments),
            mode,
            "{arguments}"
        );
    }
}

#[test]
fn report_is_public_only_if_every_input_is() {
    let commit =
        "git init -q; git add .; git -c user.name=t -c user.email=t@example.org commit -qm old";
    let save = "\"$0\" --format=json old.xml >saved.json";
    let two_folders = "mkdir a b; cp old.xml a; cp new.xml b";
    for (setup, input, arguments) in [
        ("true", ".", "new.xml"),
        ("true", "old.xml", "--baseline old.xml new.xml"),
        (save, "saved.json", "--baseline saved.json new.xml"),
        ("touch cib-lint.toml", "cib-lint.toml", "new.xml"),
        (two_folders, "b/new.xml", "diff a b"),
        (two_folders, "b/new.xml", "show b"),
        (two_folders, "b/new.xml", "status b"),
        ("tar cf all.tar new.xml", "all.tar", "all.tar"),
        (commit, "old.xml", "--baseline HEAD:old.xml new.xml"),
        (commit, "old.xml", "diff HEAD:old.xml new.xml"),
    ] {
        for (change, mode) in [("true", 0o644), ("chmod o=", 0o600)] {
            let sandbox = cluster();
            shell(&sandbox, &format!("umask 022; {setup}; {change} {input}"));
            assert_eq!(
                written_mode(&sandbox, "022", arguments),
                mode,
                "{change} {input}: {arguments}"
            );
        }
    }
}

#[test]
fn unrelated_private_file_leaves_report_public() {
    let sandbox = cluster();
    shell(
        &sandbox,
        "mkdir a; cp new.xml a; echo key >a/id_rsa; chmod -R a+rX a; chmod 600 a/id_rsa",
    );
    assert_eq!(written_mode(&sandbox, "022", "a"), 0o644);
}

#[test]
fn report_of_stdin_or_running_cluster_is_private() {
    for (arguments, mode) in [
        ("- <new.xml", 0o600),
        ("drill - <new.xml", 0o600),
        ("--live", 0o600),
        ("status --live", 0o600),
        ("diff --live new.xml", 0o600),
        ("status --live --format=nagios", 0o644),
    ] {
        let sandbox = cluster();
        sandbox.write("bin/cibadmin", "#!/bin/sh\ncat old.xml\n");
        shell(&sandbox, "chmod +x bin/cibadmin");
        shell(
            &sandbox,
            &format!("umask 022; CIB_file=old.xml \"$0\" {arguments} -o out"),
        );
        assert_eq!(mode_of_output(&sandbox), mode, "{arguments}");
    }
}

#[test]
fn private_input_narrows_a_replaced_file() {
    for (arguments, before, after) in [
        ("new.xml", "644", 0o600),
        ("export new.xml", "664", 0o600),
        ("diff --format=pcs old.xml new.xml", "644", 0o600),
        ("status --history history", "644", 0o600),
        ("new.xml", "640", 0o640),
        ("status --format=prometheus new.xml", "644", 0o644),
    ] {
        let sandbox = cluster();
        let setup = format!("chmod 600 new.xml history/*; touch out; chmod {before} out");
        let stderr = shell(&sandbox, &format!("{setup}; \"$0\" {arguments} -o out"));
        assert_eq!(mode_of_output(&sandbox), after, "{arguments}");
        assert_eq!(stderr.contains("`>out`"), after == 0o600, "{stderr}");
    }
}
