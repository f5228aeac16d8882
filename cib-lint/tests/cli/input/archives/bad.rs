//! Damaged, oversized and malicious archives.

use super::layouts::{SECRET, cib, crm_report, tar};
use crate::input::encodings::gzip;
use crate::support::sandbox::{RunOutput, Sandbox};

fn lint(archive: &[u8]) -> RunOutput {
    Sandbox::new(&[("x.tar", archive)]).run(&["x.tar"])
}

fn file(path: &str, text: &str) -> (String, Vec<u8>) {
    (path.to_owned(), text.as_bytes().to_vec())
}

#[test]
fn truncated_archive_with_complete_cib_is_checked() {
    let mut files = crm_report("x");
    let log: Vec<_> = (0..20_000).map(|line| (line * 7919).to_string()).collect();
    files.push(file("x/node2/messages", &log.join("\n")));
    let whole = tar(&files);
    for cut in [
        &whole[..whole.len() - 50_000],
        &gzip(&whole)[..gzip(&whole).len() - 20_000],
    ] {
        let result = lint(cut);
        assert_eq!(result.code, 2, "something may be missing");
        result.assert_stdout_has("[fencing-disabled]");
        let words = "x.tar is truncated or damaged: only its first part is read";
        result.assert_stderr_has(words);
        result.assert_stderr_has("checked `x.tar!node1/cib.xml.live`");
    }
}

#[test]
fn reports_truncation_at_any_offset() {
    let whole = tar(&vec![file("x/cib.xml", &cib(5))]);
    let packed = gzip(&whole);
    for end in (600..1200).step_by(99) {
        for result in [
            lint(&whole[..end]),
            lint(&packed[..packed.len() * end / 1500]),
        ] {
            assert_eq!((result.code, &*result.stdout), (2, ""), "{end}");
            result.assert_stderr_has("truncated");
        }
    }
}

#[test]
fn does_not_follow_links_out_of_archive() {
    let sandbox = Sandbox::new(&[("cib.xml", cib(5).as_bytes())]);
    let outside = sandbox.path("cib.xml");
    let mut archive = tar::Builder::new(Vec::new());
    for target in [outside.to_str().unwrap(), "../../../cib.xml"] {
        let mut header = tar::Header::new_gnu();
        header.set_entry_type(tar::EntryType::Symlink);
        header.set_size(0);
        archive
            .append_link(&mut header, "x/node1/cib.xml", target)
            .unwrap();
    }
    std::fs::write(sandbox.path("x.tar"), archive.into_inner().unwrap()).unwrap();
    let result = sandbox.run(&["x.tar"]);
    assert_eq!((result.code, &*result.stdout), (2, ""));
    let words = "x.tar!node1/cib.xml is not read: it leads out of the archive";
    result.assert_stderr_has(words);
    result.assert_stderr_has("found no CIB in x.tar");
}

#[cfg(unix)]
#[test]
fn does_not_follow_links_out_of_unpacked_archive() {
    use std::os::unix::fs::symlink;
    let sandbox = Sandbox::new(&[("cib.xml", cib(5).as_bytes())]);
    let node = sandbox.path("x/node1");
    std::fs::create_dir_all(&node).unwrap();
    std::fs::write(node.join("RUNNING"), "").unwrap();
    symlink(sandbox.path("cib.xml"), node.join("cib.xml")).unwrap();
    let result = sandbox.run(&["x"]);
    assert_eq!((result.code, &*result.stdout), (2, ""));
    result.assert_stderr_has("x/node1/cib.xml is not read");
}

#[test]
fn follows_link_within_archive() {
    let mut archive = tar::Builder::new(Vec::new());
    let text = cib(5);
    let mut header = tar::Header::new_gnu();
    header.set_size(text.len() as u64);
    archive
        .append_data(&mut header, "x/cib.xml", text.as_bytes())
        .unwrap();
    let mut header = tar::Header::new_gnu();
    header.set_size(0);
    archive
        .append_data(&mut header, "x/node1/RUNNING", &b""[..])
        .unwrap();
    let mut header = tar::Header::new_gnu();
    header.set_entry_type(tar::EntryType::Symlink);
    header.set_size(0);
    archive
        .append_link(&mut header, "x/node1/cib.xml", "../cib.xml")
        .unwrap();
    let result = lint(&archive.into_inner().unwrap());
    assert_eq!(result.code, 1, "{}", result.stderr);
    result.assert_stderr_has("checked `x.tar!node1/cib.xml`: the CIB of the running");
}

#[test]
fn archive_without_cib_exits_2() {
    for files in [
        vec![],
        vec![file("x/notes", "x"), file("x/authkey", SECRET)],
    ] {
        let result = lint(&tar(&files));
        assert_eq!((result.code, &*result.stdout), (2, ""));
        result.assert_stderr_has("x.tar");
        result.assert_stderr_lacks(SECRET);
    }
    // The CIB of a node without a cluster is an empty file.
    let result = lint(&tar(&vec![file("x/node1/cib.xml", "")]));
    result.assert_stderr_has("x.tar!node1/cib.xml is empty");
}

#[test]
fn falls_back_to_pcs_output_without_xml() {
    let text = "Cluster Name: web\nCorosync Nodes:\n node1\nPacemaker Nodes:\n node1\n\nResources:\n  \
                Resource: vip (class=ocf provider=heartbeat type=IPaddr2)\n";
    let result = lint(&tar(&vec![file(
        "x/sos_commands/pacemaker/pcs_config",
        text,
    )]));
    let expected =
        "x.tar!sos_commands/pacemaker/pcs_config:8:13: warning[resource-without-monitor]";
    result.assert_stdout_has(expected);
    result.assert_stderr_has("there is no CIB in XML");
}

#[test]
fn unpack_limit_can_be_raised() {
    let sandbox = Sandbox::new(&[("cib.xml", cib(5).as_bytes())]);
    let result = sandbox.run(&["--unpack-limit", "0", "cib.xml"]);
    assert_eq!(result.code, 2, "{}", result.stderr);
    let result = sandbox.run(&["--unpack-limit", "99999999999999", "cib.xml"]);
    assert_eq!(result.code, 1, "{}", result.stderr);
}
