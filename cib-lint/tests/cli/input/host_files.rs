//! The files of the nodes: where they are found, what is masked, and the chain of timeouts.

use cib_tests::text::Assertions as _;
use serde_json::Value;

use crate::support::sandbox::Sandbox;

pub(crate) const CIB: &str = include_str!("../../../../docs/examples/sbd/cib.xml");
pub(crate) const FSTAB: &str = include_str!("../../../../docs/examples/sbd/fstab");
pub(crate) const DUMP: &str = include_str!("../../../../docs/examples/sbd/sbd-dump.txt");
const COROSYNC: &str = include_str!("../../../../docs/examples/sbd/corosync.conf");
const MOUNTED: &str = "fstab:2:20: warning[host-starts-cluster-resource]";

fn sandbox(files: &[(&str, &str)]) -> Sandbox {
    let files: Vec<_> = files
        .iter()
        .map(|(name, text)| (*name, text.as_bytes()))
        .collect();
    Sandbox::new(&files)
}

#[test]
fn finds_host_files_in_folders_of_nodes() {
    let sandbox = sandbox(&[
        ("prod/cib.xml", CIB),
        ("prod/node2/etc/fstab", FSTAB),
        ("prod/node1/sbd", "SBD_DEVICE=/dev/mapper/a\n"),
        ("prod/node2/etc/sysconfig/sbd", "SBD_DEVICE=/dev/mapper/b\n"),
    ]);
    for paths in [
        &["prod"][..],
        &["."],
        &["prod/cib.xml", "prod/node1", "prod/node2"],
    ] {
        let result = sandbox.run(paths);
        assert_eq!(
            result.stdout.matches(MOUNTED).count(),
            1,
            "{}",
            result.stdout
        );
        result.assert_stdout_has("sysconfig/sbd:1:12: warning[host-files-differ]");
        result.other_messages().assert_lacks("not checked");
    }
}

#[test]
fn ignores_unrelated_files_and_templates() {
    let expected = sandbox(&[("prod/cib.xml", CIB)]).run(&["."]);
    let result = sandbox(&[
        ("prod/cib.xml", CIB),
        ("prod/fstab.bak", FSTAB),
        ("prod/mtab", FSTAB),
        ("prod/fstab.j2", FSTAB),
        ("prod/override.conf", "[Service]\nRestart=always\n"),
        ("prod/laptop/etc/fstab", FSTAB),
        ("fstab", FSTAB),
        ("images/lvm.conf", "global {\n"),
        ("web/sbd.service.d/a.conf", "[Unit]\nTimeoutSec=5\n"),
    ])
    .run(&["."]);
    assert_eq!(
        (result.code, result.stdout, result.stderr),
        (expected.code, expected.stdout, expected.stderr)
    );
}

#[test]
fn reads_files_as_editors_save_them() {
    let windows = format!("\u{feff}{}", FSTAB.replace('\n', "\r\n"));
    let utf16: Vec<_> = windows.encode_utf16().flat_map(u16::to_le_bytes).collect();
    for bytes in [windows.as_bytes(), &utf16] {
        let result = Sandbox::new(&[("cib.xml", CIB.as_bytes()), ("fstab", bytes)])
            .run(&["cib.xml", "fstab"]);
        result.assert_stdout_has(MOUNTED);
    }
}

#[test]
fn reads_packaged_system_conf_without_settings() {
    let packaged = "[Manager]\n#RuntimeWatchdogSec=off\n";
    let expected = sandbox(&[("cib.xml", CIB)]).run(&["cib.xml"]);
    let result =
        sandbox(&[("cib.xml", CIB), ("system.conf", packaged)]).run(&["cib.xml", "system.conf"]);
    assert_eq!(result.code, expected.code, "{}", result.stderr);
    result.assert_stdout_lacks("system.conf");
}

#[test]
#[ignore = "slow: large input"]
fn unread_host_file_never_passes() {
    let large = FSTAB.repeat(30_000);
    let deep = format!(
        "resource r0 {{\n  meta-disk internal;\n{}",
        "a {".repeat(10_000)
    );
    for (name, text, reason) in [
        ("fstab", &*large, "larger than 2 MiB"),
        ("r0.res", &*deep, "nested too deeply"),
        (
            "override.conf",
            "[Service]\nRestart=always\n",
            "does not tell the unit",
        ),
    ] {
        let result = sandbox(&[(name, text)]).run(&["--exit-zero", name]);
        assert_eq!(result.code, 2, "{name}");
        assert!(
            result.stdout.contains(reason) || result.stderr.contains(reason),
            "{}",
            result.stderr
        );
    }
}

#[test]
fn masks_secrets_of_host_files() {
    let drbd = "resource r0 {\n  # shared-secret \"hunter2a\";\n  net { shared-secret\n    \"hunter2b;c\"; fencing none; }\n  meta-disk internal;\n}\n";
    let fstab = "//nas/a /srv cifs username=u,password=hunter2d,uid=1 0 0\n//nas/b /srv/b cifs user=u%hunter2e 0 0\n\
                 curlftpfs#u:hunter2f@nas /srv/c fuse defaults 0 0\n";
    let unit = "[Service]\nEnvironment=A=hunter2g \\\n  B=hunter2h\nTimeoutSec=soon\nExecStartPre=/bin/login -w hunter2i\n";
    let sandbox = sandbox(&[
        ("cib.xml", CIB),
        ("r0.res", drbd),
        ("fstab", fstab),
        ("sbd.service", unit),
    ]);
    for format in ["fancy", "json", "sarif", "html", "markdown"] {
        let output = sandbox.run(&[".", "--format", format]).stdout;
        assert!(
            ["r0.res", "fstab", "sbd.service"]
                .iter()
                .all(|it| output.contains(it)),
            "{output}"
        );
        assert!(!output.contains("hunter2"), "{format}: {output}");
    }
}

#[test]
fn fencing_reports_chain_and_worst_failover() {
    let sandbox = sandbox(&[
        ("cib.xml", CIB),
        ("corosync.conf", COROSYNC),
        ("dump.txt", DUMP),
        ("short", &DUMP.replace("120", "70")),
    ]);
    let timeouts = |paths: &[&str]| {
        let result = sandbox.run(&[&["fencing", "--format", "json"], paths].concat());
        let report: Value = serde_json::from_str(&result.stdout).unwrap();
        let schema = include_str!("../../../../docs/reference/schemas/fencing-v1.schema.json");
        jsonschema::validate(&serde_json::from_str(schema).unwrap(), &report).unwrap();
        report["timeouts"].clone()
    };
    let whole = timeouts(&["cib.xml", "corosync.conf", "dump.txt"]);
    // Fencing times out before `msgwait` has passed, so the failover has no end.
    assert_eq!(whole["failover"]["total_ms"], Value::Null);
    // 5s token and 6s consensus, 15s delay and 90s timeout, 60s start.
    let repaired = timeouts(&["cib.xml", "corosync.conf", "short"]);
    assert_eq!(repaired["failover"]["total_ms"], 176_000);
    assert_eq!(whole["missing"][0], "/etc/sysconfig/sbd");
    let fencing = whole["chain"].as_array().unwrap().last().unwrap();
    assert_eq!(fencing["requirements"][0]["needed_ms"], 144_000);
    assert_eq!(fencing["requirements"][0]["holds"], false);
    assert_eq!(timeouts(&["cib.xml"])["failover"]["total_ms"], Value::Null);
}

#[test]
fn recovery_adds_ordered_resources_but_not_parallel_ones() {
    let resource = |id: &str, seconds: u32| {
        format!(
            r#"<primitive id="{id}" class="systemd" type="{id}"><operations>
                 <op id="{id}-start" name="start" interval="0" timeout="{seconds}"/></operations></primitive>"#
        )
    };
    let resources = format!(
        r#"<group id="g">{}{}</group>{}</resources>"#,
        resource("a", 1),
        resource("b", 2),
        resource("c", 50)
    );
    let order = r#"<constraints><rsc_order id="o" first="files" then="a"/></constraints>"#;
    let cib = CIB
        .replace("</resources>", &resources)
        .replace("<constraints/>", order);
    let table = sandbox(&[("cib.xml", &cib)])
        .run(&["fencing", "cib.xml"])
        .stdout
        .replace('\n', " ");
    table.assert_has(" 63s  start its resources");
}

#[test]
fn fencing_fails_where_sbd_cannot_fence() {
    let nodes = "node 1: a\nnode 2: b\nnode 3: c\nproperty have-watchdog=true";
    let automatic =
        format!("{nodes} stonith-watchdog-timeout=-1\nprimitive ip IPaddr2 params ip=192.0.2.1\n");
    let device =
        |list| format!("{nodes}\nprimitive f stonith:fence_sbd params devices=\"{list}\"\n");
    for (cib, sbd, fenced) in [
        (&automatic, "SBD_WATCHDOG_TIMEOUT=5", "3 of 3"),
        (&automatic, "SBD_PACEMAKER=yes", "3 nodes is unknown"),
        (
            &device("/dev/a,/dev/b"),
            "SBD_DEVICE=\"/dev/a;/dev/b\"",
            "3 of 3",
        ),
        (
            &device("/dev/a;/dev/b"),
            "SBD_DEVICE=\"/dev/a;/dev/b\"",
            "\nFailed: ",
        ),
    ] {
        let result = sandbox(&[("cib.crm", cib), ("sbd", sbd)]).run(&["fencing", "cib.crm", "sbd"]);
        result.assert_stdout_has(fenced);
    }
}
