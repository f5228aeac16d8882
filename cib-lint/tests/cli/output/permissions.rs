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
    let sandbox = Sandbox::new(&[
        ("old.xml", old.as_bytes()),
        ("new.xml", new.as_bytes()),
        ("history/pe-input-1", old.as_bytes()),
        ("history/pe-input-2", new.as_bytes()),
    ]);
    // The umask of the test must not make them private.
    for name in ["old.xml", "new.xml"] {
        fs::set_permissions(sandbox.path(name), Permissions::from_mode(0o644)).unwrap();
    }
    sandbox
}

/// Runs a command that writes the file `out`, and returns the permissions of that file.
#[track_caller]
fn written_mode(sandbox: &Sandbox, umask: &str, arguments: &str) -> u32 {
    let output = Command::new("/bin/sh")
        .arg("-c")
        .arg(format!("umask {umask}; exec \"$0\" {arguments} -o out"))
        .arg(env!("CARGO_BIN_EXE_cib-lint"))
        .env_clear()
        .current_dir(sandbox.path(""))
        .output()
        .unwrap();
    let file = sandbox.path("out");
    assert!(file.exists(), "{arguments}: {output:?}");
    file.metadata().unwrap().permissions().mode() & 0o777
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
