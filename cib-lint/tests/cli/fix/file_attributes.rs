//! Checks that `--fix` preserves ownership, permissions and extended attributes.

use std::collections::BTreeMap;
use std::ffi::OsString;
use std::fs::{self, Permissions};
use std::os::unix::fs::{MetadataExt as _, PermissionsExt as _, chown};
use std::os::unix::process::CommandExt as _;
use std::path::Path;
use std::process::Command;

use cib_tests::skip;
use cib_tests::text::Assertions as _;

use crate::fix::device;
use crate::support::sandbox::{RunOutput, Sandbox};

const ACCESS: &str = "system.posix_acl_access";
const DEFAULT: &str = "system.posix_acl_default";

fn sandbox_with_fixable_cib() -> Sandbox {
    Sandbox::new(&[("cib.xml", device("node1:vm1 node1:vm1").as_bytes())])
}

/// Returns an ACL in the kernel's format (`linux/posix_acl_xattr.h`) with the given mask: the owner may read and write,
/// user 34 may read, and the group has no access.
fn access_list(mask: u16) -> Vec<u8> {
    const UNDEFINED_ID: u32 = u32::MAX;
    let entries = [
        (1, 6, UNDEFINED_ID),
        (2, 4, 34),
        (4, 0, UNDEFINED_ID),
        (16, mask, UNDEFINED_ID),
        (32, 0, UNDEFINED_ID),
    ];
    let mut bytes = 2_u32.to_le_bytes().to_vec();
    for (tag, permissions, id) in entries {
        bytes.extend(u16::to_le_bytes(tag));
        bytes.extend(u16::to_le_bytes(permissions));
        bytes.extend(u32::to_le_bytes(id));
    }
    bytes
}

/// Returns the owner, group, mode and extended attributes of a file.
fn file_metadata(path: &Path) -> ([u32; 3], BTreeMap<OsString, Vec<u8>>) {
    let file = fs::metadata(path).unwrap();
    let attributes = xattr::list(path).unwrap().map(|name| {
        let value = xattr::get(path, &name).unwrap().unwrap();
        (name, value)
    });
    ([file.uid(), file.gid(), file.mode()], attributes.collect())
}

/// Sets an extended attribute. If the file system or the user cannot, reports a skip and returns false.
fn try_set_xattr(path: &Path, name: &str, value: &[u8]) -> bool {
    let set = xattr::set(path, name, value);
    if let Err(error) = &set {
        let what = format!("whether `--fix` keeps {name}");
        skip::announce(
            &what,
            &format!("a file system and a user that can set it: {error}"),
        );
    }
    set.is_ok()
}

#[test]
fn preserves_acls_labels_and_user_attributes() {
    let sandbox = sandbox_with_fixable_cib();
    let path = sandbox.path("cib.xml");
    fs::set_permissions(&path, Permissions::from_mode(0o640)).unwrap();
    // Only root can change the owner.
    let _ = chown(&path, Some(1234), Some(2345));
    let set = [
        try_set_xattr(&path, ACCESS, &access_list(4)),
        try_set_xattr(&path, "user.note", b"ours"),
        try_set_xattr(
            &path,
            "security.selinux",
            b"system_u:object_r:cluster_var_lib_t:s0\0",
        ),
    ];
    let before = file_metadata(&path);
    sandbox.run(&["--fix", "cib.xml"]);
    assert_eq!(sandbox.read("cib.xml"), device("node1:vm1"));
    assert_eq!(file_metadata(&path), before);
    assert!(before.1.len() >= set.iter().filter(|set| **set).count());
}

#[test]
fn does_not_inherit_default_acl_of_folder() {
    let sandbox = sandbox_with_fixable_cib();
    let path = sandbox.path("cib.xml");
    fs::set_permissions(&path, Permissions::from_mode(0o640)).unwrap();
    if try_set_xattr(sandbox.0.path(), DEFAULT, &access_list(7)) {
        let before = file_metadata(&path);
        sandbox.run(&["--fix", "cib.xml"]);
        assert_eq!(sandbox.read("cib.xml"), device("node1:vm1"));
        assert_eq!(file_metadata(&path), before);
    }
}

/// Runs `--fix` as user 1234, who has no supplementary groups, on a file in that user's folder.
fn fix_as_1234(sandbox: &Sandbox) -> RunOutput {
    // Other users may have no access to the build directory.
    let program = sandbox.path("cib-lint");
    // Copy in another process: a program that is open for writing cannot run, and a parallel test could pass the open
    // file on to a child.
    let mut copy = Command::new("cp");
    copy.arg(env!("CARGO_BIN_EXE_cib-lint")).arg(&program);
    assert!(copy.status().unwrap().success());
    let mut command = Command::new(&program);
    command.args(["--fix", "cib.xml"]).env_clear();
    command.current_dir(sandbox.0.path()).uid(1234).gid(1234);
    let result = command.output().unwrap().into();
    fs::remove_file(program).unwrap();
    result
}

/// Creates a folder and a fixable file that user 1234 owns. Returns `None` unless the test runs as root.
fn sandbox_owned_by_1234(group: u32, mode: u32) -> Option<Sandbox> {
    let sandbox = sandbox_with_fixable_cib();
    let path = sandbox.path("cib.xml");
    let given = chown(sandbox.0.path(), Some(1234), Some(1234))
        .and_then(|()| chown(&path, Some(1234), Some(group)));
    if given.is_err() {
        skip::announce("what `--fix` refuses to lose", "root");
        return None;
    }
    fs::set_permissions(path, Permissions::from_mode(mode)).unwrap();
    Some(sandbox)
}

#[test]
#[ignore = "offline: needs root"]
fn refuses_to_write_if_metadata_would_be_lost() {
    let refused = |sandbox: &Sandbox, what: &str| {
        let path = sandbox.path("cib.xml");
        let before = (file_metadata(&path), fs::metadata(&path).unwrap().ino());
        let result = fix_as_1234(sandbox);
        assert_eq!((result.code, &*result.stdout), (2, ""), "{}", result.stderr);
        let expected = format!("cib-lint: cannot write cib.xml: its {what} would be lost: ");
        result.stderr.assert_starts(&expected);
        assert!(
            result.other_messages().ends_with("; nothing was written\n"),
            "{}",
            result.stderr
        );
        assert_eq!(
            (file_metadata(&path), fs::metadata(&path).unwrap().ino()),
            before
        );
        assert_eq!(sandbox.read("cib.xml"), device("node1:vm1 node1:vm1"));
        assert_eq!(sandbox.names(), ["cib.xml"]);
    };
    if let Some(sandbox) = sandbox_owned_by_1234(1234, 0o640)
        && try_set_xattr(&sandbox.path("cib.xml"), "security.note", b"ours")
    {
        refused(&sandbox, "attribute `security.note`");
    }
    if let Some(sandbox) = sandbox_owned_by_1234(2345, 0o640) {
        refused(&sandbox, "group 2345");
    }
}

#[test]
#[ignore = "offline: needs root"]
fn allows_losing_group_without_extra_permissions() {
    if let Some(sandbox) = sandbox_owned_by_1234(2345, 0o644) {
        let result = fix_as_1234(&sandbox);
        assert_eq!(
            sandbox.read("cib.xml"),
            device("node1:vm1"),
            "{}",
            result.stderr
        );
        assert_eq!(file_metadata(&sandbox.path("cib.xml")).0[2] & 0o777, 0o644);
    }
}

#[test]
fn another_hard_link_keeps_the_old_text() {
    let sandbox = sandbox_with_fixable_cib();
    fs::hard_link(sandbox.path("cib.xml"), sandbox.path("snapshot.xml")).unwrap();
    sandbox.run(&["--fix", "cib.xml"]);
    assert_eq!(sandbox.read("cib.xml"), device("node1:vm1"));
    assert_eq!(sandbox.read("snapshot.xml"), device("node1:vm1 node1:vm1"));
}
