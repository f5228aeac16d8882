//! A dependency that disappears while both resources remain reaches the headline.

use cib_tests::text::Assertions as _;

use super::summary::headline;
use super::verdicts::{CLUSTER, change, diff, review};

const SHARE: &str = "\
primitive fs Filesystem params device=/dev/vg/share directory=/srv/share fstype=xfs op monitor interval=20s timeout=40s
primitive home exportfs params directory=/srv/share/home clientspec=192.0.2.0/24 fsid=1 op monitor interval=20s
group share fs home
";

#[test]
fn typo_in_a_mount_point_is_a_warning() {
    let old = format!("{CLUSTER}{SHARE}");
    let sandbox = change(&old, &old.replace("/srv/share ", "/srv/shared "));
    let text = headline(&sandbox);
    let expected = "passed with a caution: `demo`: `home` no longer gets the file system mounted on /srv/share from `fs`";
    text.assert_starts(expected);
    assert_eq!((review(&sandbox, "text").code, diff(&sandbox).code), (0, 1));
}

#[test]
fn dependency_may_move_or_go_with_its_resource() {
    let other = "primitive data Filesystem params device=/dev/vg/data directory=/srv/data fstype=xfs op monitor interval=20s timeout=40s\n";
    let old = format!(
        "{CLUSTER}{other}{}",
        SHARE.replace("share fs", "share data fs")
    );
    let without_fs = old.lines().filter(|line| !line.starts_with("primitive fs"));
    for new in [
        old.replace("/srv/share", "/srv/files"),
        old.replace("/srv/share/home", "/srv/data/home"),
        without_fs
            .collect::<Vec<_>>()
            .join("\n")
            .replace("data fs", "data"),
    ] {
        let ran = diff(&change(&old, &new));
        ran.assert_stdout_has("restart");
        ran.assert_stdout_lacks("no longer gets");
    }
}

#[test]
fn device_may_be_named_by_its_uuid() {
    let volume = "primitive lvm LVM-activate params vgname=vg vg_access_mode=system_id op monitor interval=30s\n";
    let old = format!(
        "{CLUSTER}{volume}{}",
        SHARE.replace("share fs", "share lvm fs")
    );
    for (device, code) in [
        ("UUID=0a3407de", 0),
        ("/dev/disk/by-uuid/0a3407de", 0),
        ("/dev/gv/share", 1),
    ] {
        let ran = diff(&change(&old, &old.replace("/dev/vg/share", device)));
        assert_eq!(ran.code, code, "{ran:?}");
    }
}
