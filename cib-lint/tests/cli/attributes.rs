//! What `--fix` keeps of a file beside its text.

use std::collections::BTreeMap;
use std::ffi::OsString;
use std::fs::{self, Permissions};
use std::os::unix::fs::{MetadataExt as _, PermissionsExt as _, chown};
use std::os::unix::process::CommandExt as _;
use std::path::Path;
use std::process::Command;

use cib_tests::skip;

use crate::fix::device;
use crate::place::{Place, Said};

const ACCESS: &str = "system.posix_acl_access";
const DEFAULT: &str = "system.posix_acl_default";

fn faulty() -> Place {
    Place::new(&[("cib.xml", device("node1:vm1 node1:vm1").as_bytes())])
}

/// An access list as the kernel has it (`linux/posix_acl_xattr.h`): its owner may read and write, user 34 may read, the
/// group nothing, within that mask.
fn access_list(mask: u16) -> Vec<u8> {
    const NOBODY: u32 = u32::MAX;
    let entries = [
        (1, 6, NOBODY),
        (2, 4, 34),
        (4, 0, NOBODY),
        (16, mask, NOBODY),
        (32, 0, NOBODY),
    ];
    let mut bytes = 2_u32.to_le_bytes().to_vec();
    for (tag, permissions, who) in entries {
        bytes.extend(u16::to_le_bytes(tag));
        bytes.extend(u16::to_le_bytes(permissions));
        bytes.extend(u32::to_le_bytes(who));
    }
    bytes
}

/// Owner, group, mode and all attributes.
fn kept(path: &Path) -> ([u32; 3], BTreeMap<OsString, Vec<u8>>) {
    let file = fs::metadata(path).unwrap();
    let attributes = xattr::list(path).unwrap().map(|name| {
        let value = xattr::get(path, &name).unwrap().unwrap();
        (name, value)
    });
    ([file.uid(), file.gid(), file.mode()], attributes.collect())
}

/// Sets an attribute, where the file system and the user can.
fn set(path: &Path, name: &str, value: &[u8]) -> bool {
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
fn access_lists_labels_and_notes_stay() {
    let place = faulty();
    let path = place.path("cib.xml");
    fs::set_permissions(&path, Permissions::from_mode(0o640)).unwrap();
    // Only root may give a file away.
    let _ = chown(&path, Some(1234), Some(2345));
    let set = [
        set(&path, ACCESS, &access_list(4)),
        set(&path, "user.note", b"ours"),
        set(
            &path,
            "security.selinux",
            b"system_u:object_r:cluster_var_lib_t:s0\0",
        ),
    ];
    let before = kept(&path);
    place.run(&["--fix", "cib.xml"]);
    assert_eq!(place.read("cib.xml"), device("node1:vm1"));
    assert_eq!(kept(&path), before);
    assert!(before.1.len() >= set.iter().filter(|set| **set).count());
}

#[test]
fn the_default_access_list_of_a_folder_opens_nothing() {
    let place = faulty();
    let path = place.path("cib.xml");
    fs::set_permissions(&path, Permissions::from_mode(0o640)).unwrap();
    if set(place.0.path(), DEFAULT, &access_list(7)) {
        let before = kept(&path);
        place.run(&["--fix", "cib.xml"]);
        assert_eq!(place.read("cib.xml"), device("node1:vm1"));
        assert_eq!(kept(&path), before);
    }
}

/// Runs `--fix` as a user who is not root and in no group but their own, on a file in their folder.
fn fix_as_1234(place: &Place) -> Said {
    // The way to the command may be closed to others.
    let program = place.path("cib-lint");
    // Another process copies it: a program that this one has open for writing cannot run, and a test beside this one may
    // hand the open file on to a child.
    let mut copy = Command::new("cp");
    copy.arg(env!("CARGO_BIN_EXE_cib-lint")).arg(&program);
    assert!(copy.status().unwrap().success());
    let mut command = Command::new(&program);
    command.args(["--fix", "cib.xml"]).env_clear();
    command.current_dir(place.0.path()).uid(1234).gid(1234);
    let said = command.output().unwrap().into();
    fs::remove_file(program).unwrap();
    said
}

/// A file of user 1234, in a folder of theirs, if this is root.
fn of_1234(group: u32, mode: u32) -> Option<Place> {
    let place = faulty();
    let path = place.path("cib.xml");
    let given = chown(place.0.path(), Some(1234), Some(1234))
        .and_then(|()| chown(&path, Some(1234), Some(group)));
    if given.is_err() {
        skip::announce("what `--fix` refuses to lose", "root");
        return None;
    }
    fs::set_permissions(path, Permissions::from_mode(mode)).unwrap();
    Some(place)
}

#[test]
fn what_would_be_lost_is_named_and_nothing_is_written() {
    let refused = |place: &Place, what: &str| {
        let path = place.path("cib.xml");
        let before = (kept(&path), fs::metadata(&path).unwrap().ino());
        let said = fix_as_1234(place);
        assert_eq!((said.code, &*said.stdout), (2, ""), "{}", said.stderr);
        let expected = format!("cib-lint: cannot write cib.xml: its {what} would be lost: ");
        assert!(said.stderr.starts_with(&expected), "{}", said.stderr);
        assert!(
            said.stderr.ends_with("; nothing was written\n"),
            "{}",
            said.stderr
        );
        assert_eq!((kept(&path), fs::metadata(&path).unwrap().ino()), before);
        assert_eq!(place.read("cib.xml"), device("node1:vm1 node1:vm1"));
        assert_eq!(place.names(), ["cib.xml"]);
    };
    if let Some(place) = of_1234(1234, 0o640)
        && set(&place.path("cib.xml"), "security.note", b"ours")
    {
        refused(&place, "attribute `security.note`");
    }
    if let Some(place) = of_1234(2345, 0o640) {
        refused(&place, "group 2345");
    }
}

#[test]
fn a_group_that_may_do_no_more_than_others_is_no_loss() {
    if let Some(place) = of_1234(2345, 0o644) {
        let said = fix_as_1234(&place);
        assert_eq!(
            place.read("cib.xml"),
            device("node1:vm1"),
            "{}",
            said.stderr
        );
        assert_eq!(kept(&place.path("cib.xml")).0[2] & 0o777, 0o644);
    }
}

#[test]
fn another_hard_link_keeps_the_old_text() {
    let place = faulty();
    fs::hard_link(place.path("cib.xml"), place.path("snapshot.xml")).unwrap();
    place.run(&["--fix", "cib.xml"]);
    assert_eq!(place.read("cib.xml"), device("node1:vm1"));
    assert_eq!(place.read("snapshot.xml"), device("node1:vm1 node1:vm1"));
}
