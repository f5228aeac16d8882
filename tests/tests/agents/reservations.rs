//! Compares the claims about reservation keys with `fence_mpath` and `fence_scsi`. A script stands in for the disk.

use std::fs;
use std::os::unix::fs::PermissionsExt as _;

use cib_model::internal::plug_defect;
use cib_model::{Cluster, SourceFile, Version, parse};
use cib_tests::run::Invocation;
use cib_tests::skip::require;
use cib_tests::tools::Tool;

const DISK: &str = include_str!("reservations.sh");

/// Runs the agent in its own namespaces, because it stores the key below `/run`. The block device is never opened.
const SETUP: &str = "mount -t tmpfs run /run && mknod disk b 7 200 && touch keys && exec $0";

/// Returns whether the agent finds a key again after it has registered it.
fn finds_key(agent: &str, key: &str) -> bool {
    let folder = tempfile::tempdir().unwrap();
    let tool = folder.path().join("tool");
    fs::write(&tool, format!("#!/bin/sh\n{DISK}")).unwrap();
    fs::set_permissions(&tool, fs::Permissions::from_mode(0o755)).unwrap();
    let input = format!(
        "action=on\nkey={key}\ndevices=disk\nretry_on=0\npower_timeout=1\n\
         mpathpersist_path=./tool\nsg_persist_path=./tool\nsg_turs_path=./tool\n"
    );
    let ran = Invocation::new("unshare")
        .args(["--net", "--mount", "sh", "-c", SETUP, agent])
        .current_dir(folder.path())
        .stdin(input)
        .run()
        .unwrap();
    ran.code == 0
}

fn has_defect(agent: &str, key: &str) -> bool {
    let xml = format!(
        r#"<resources><primitive id="f" class="stonith" type="{agent}"><instance_attributes id="p">
<nvpair id="k" name="key" value="{key}"/></instance_attributes></primitive></resources>"#
    );
    let source = SourceFile::new("cib.xml", xml);
    let parsed = parse(&source).unwrap();
    let cluster = Cluster::new(&parsed, Some(Version::new(2, 1, 5)));
    plug_defect(&cluster, &cluster.fence_devices()[0], "node1").is_some()
}

#[test]
#[ignore = "live: needs fence-agents"]
fn agents_fail_exactly_with_reported_keys() {
    if !require(
        "the keys of fence_mpath and fence_scsi",
        &[Tool::FenceVirsh],
    ) {
        return;
    }
    for agent in ["fence_mpath", "fence_scsi"] {
        for key in ["1", "a1", "A1", "01", "0x1", "web1", "1234567890abcdef"] {
            assert_eq!(
                finds_key(agent, key),
                !has_defect(agent, key),
                "{agent} {key}"
            );
        }
    }
}
