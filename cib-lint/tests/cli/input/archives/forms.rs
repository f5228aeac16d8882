//! Archives in other formats, and archives that are nested, damaged or contain several clusters.

use crate::input::encodings::{bzip2, gzip};
use crate::support::sample::{ha_text, healthy, tar, unfenced, with_other_nodes, zip, zstd};
use crate::support::sandbox::{RunOutput, Sandbox};

fn lint(archive: &[u8]) -> RunOutput {
    Sandbox::new(&[("x", archive)]).run(&["x"])
}

/// Rewrites the path `r/cib.xml` in a zip file with a backslash, as some Windows tools do.
fn with_backslashes(mut zip: Vec<u8>) -> Vec<u8> {
    while let Some(at) = zip.windows(5).position(|it| it == b"r/cib") {
        zip[at + 1] = b'\\';
    }
    zip
}

#[track_caller]
fn assert_unfenced(result: &RunOutput, file: &str) {
    let mut lines = result.stdout.lines();
    let is_found = lines.any(|it| it.starts_with(file) && it.contains("[fencing-disabled]"));
    assert!(
        is_found && result.code == 1,
        "{file}: {}{}",
        result.stdout,
        result.stderr
    );
}

#[test]
fn reads_zip_zstd_and_nested_archives() {
    let cib = unfenced();
    let member = [("r/cib.xml", cib.as_bytes())];
    let packed = gzip(&tar(&member));
    for (archive, file) in [
        (zip(&member), "x!cib.xml"),
        (with_backslashes(zip(&member)), "x!cib.xml"),
        (zstd(&tar(&member)), "x!cib.xml"),
        (zstd(cib.as_bytes()), "x:"),
        (bzip2(&packed), "x!cib.xml"),
        (gzip(&zip(&member)), "x!cib.xml"),
        ([&*packed, &[0; 2000]].concat(), "x!cib.xml"),
        ([tar(&member), vec![0; 2 << 20]].concat(), "x!cib.xml"),
        (zip(&[("in.tgz", &packed)]), "x!in.tgz!cib.xml"),
        (
            tar(&[("a.zip", &zip(&[("b.tgz", &packed)]))]),
            "x!a.zip!b.tgz!cib.xml",
        ),
    ] {
        assert_unfenced(&lint(&archive), file);
        crate::input::in_memory::assert_library_matches_command(&[("x", &archive)]);
    }
}

#[test]
fn reports_archive_nested_too_deeply() {
    let cib = healthy();
    let mut archive = tar(&[("cib.xml", cib.as_bytes())]);
    for _ in 0..4 {
        archive = tar(&[("cib.xml", cib.as_bytes()), ("in.tar", &archive)]);
    }
    let result = lint(&archive);
    assert_eq!(result.code, 2);
    result.assert_stderr_has("x!in.tar!in.tar!in.tar!in.tar is");
}

#[test]
fn checks_every_cluster_of_an_archive() {
    let (good, same_nodes) = (healthy(), unfenced());
    let other = with_other_nodes(&same_nodes);
    let inner = tar(&[("cib.xml", other.as_bytes())]);
    for (name, bytes) in [
        ("cib-test.xml", other.as_bytes()),
        ("cib-test.xml", same_nodes.as_bytes()),
        ("test/cib.xml", same_nodes.as_bytes()),
        ("test.xml", other.as_bytes()),
        ("cib.xml.bak", other.as_bytes()),
        (
            "test.crm",
            b"node 1: beta1\nnode 2: beta2\nproperty stonith-enabled=false\n",
        ),
        ("report.tar", &inner),
    ] {
        let result = lint(&tar(&[("cib.xml", good.as_bytes()), (name, bytes)]));
        assert_unfenced(&result, &format!("x!{name}"));
    }
    let appended = [tar(&[("a/cib.xml", good.as_bytes())]), inner].concat();
    assert_unfenced(&lint(&appended), "x!cib.xml");
}

#[test]
fn corosync_conf_stays_with_its_cluster() {
    let conf = |node: &str| {
        let member = |id| {
            format!(
                "  node {{\n    name: {node}{id}\n    nodeid: {id}\n    ring0_addr: 192.0.2.{id}\n  }}\n"
            )
        };
        format!(
            "totem {{\n  version: 2\n}}\nnodelist {{\n{}{}}}\n",
            member(1),
            member(2)
        )
    };
    let archive = |second: &str| {
        tar(&[
            ("a/cib.xml", healthy().as_bytes()),
            ("a/etc/corosync.conf", conf("alpha").as_bytes()),
            ("b/cib.xml", with_other_nodes(&healthy()).as_bytes()),
            ("b/corosync.conf", conf(second).as_bytes()),
        ])
    };
    lint(&archive("beta")).assert_stdout_lacks("-not-in-c");
    lint(&archive("gamma")).assert_stdout_has("-not-in-c");
}

#[test]
fn reports_broken_member_next_to_valid_one() {
    let (good, live) = (healthy(), unfenced());
    for (name, text) in [
        ("cib.xml.live", &live[..400]),
        ("cib.xml.live", &format!("Warning: no known hosts\n{live}")),
        ("cib.xml.live", ""),
        ("corosync.conf", ""),
        ("corosync.conf", "tot"),
    ] {
        let name = format!("alpha1/{name}");
        let files = [
            ("alpha1/RUNNING", &b""[..]),
            ("alpha1/cib.xml", good.as_bytes()),
            (&name, text.as_bytes()),
        ];
        let result = lint(&tar(&files));
        assert_ne!(result.code, 0, "{name}: {text}");
        assert!(
            (result.stdout + &result.stderr).contains(&name[7..]),
            "{name}"
        );
    }
}

#[test]
fn accepts_stopped_node_and_unrelated_files() {
    let result = lint(&tar(&[
        ("alpha1/STOPPED", b""),
        ("alpha1/cib.xml", healthy().as_bytes()),
        ("alpha1/cib.xml.live", b"Signon to CIB failed\n"),
        ("usr/lib/tmpfiles.d/corosync.conf", b"d /run/corosync\n"),
        (
            "etc/dbus-1/system.d/corosync-signals.conf",
            b"<busconfig/>\n",
        ),
        ("etc/libvirt/qemu/vm.xml", b"<domain type='kvm'/>\n"),
    ]));
    assert_eq!(result.code, 0, "{}", result.stderr);
}

#[test]
fn reports_missing_end_and_wrong_checksum() {
    let cib = healthy();
    let member = [("cib.xml", cib.as_bytes())];
    let whole = tar(&member);
    let flipped = |mut bytes: Vec<u8>, at: fn(&[u8]) -> usize| {
        let at = at(&bytes);
        bytes[at] ^= 1;
        bytes
    };
    let zip_checksum = |bytes: &[u8]| {
        bytes
            .windows(4)
            .rposition(|it| it == b"PK\x01\x02")
            .unwrap()
            + 16
    };
    let outer = zip(&[("in.zip", &zip(&member))]);
    for archive in [
        outer[..outer.len() - 30].to_vec(),
        whole[..whole.len() - 1024].to_vec(),
        flipped(gzip(&whole), |it| it.len() - 6),
        flipped(zstd(&whole), |it| it.len() - 1),
        flipped(zip(&member), zip_checksum),
    ] {
        let result = lint(&archive);
        assert_eq!(result.code, 2, "{}", result.stderr);
        result.assert_stderr_has("truncated or damaged");
    }
}

#[test]
fn ha_txt_may_contain_binary_data_outside_cib() {
    let text = ha_text(&unfenced());
    let log = b"#==[ Log File ]====#\n# /var/log/messages\n\0\0\0\xff\n";
    let utf16: Vec<_> = format!("\u{feff}{text}")
        .encode_utf16()
        .flat_map(u16::to_le_bytes)
        .collect();
    for bytes in [
        [text.as_bytes(), log].concat(),
        [log, text.as_bytes()].concat(),
        format!("\u{feff}{text}").into_bytes(),
        utf16,
    ] {
        assert_unfenced(&lint(&bytes), "x:");
        assert_unfenced(&lint(&tar(&[("ha.txt", &bytes)])), "x!ha.txt");
    }
    let result = lint(ha_text(&healthy().replace("alpha2", "\0\0")).as_bytes());
    result.assert_stdout_has("[xml-syntax]");
}
