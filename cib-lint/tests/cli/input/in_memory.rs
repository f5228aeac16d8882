//! Compares the library on in-memory files, as the web page uses it, with the command on the same files.

use cib_lint::{Area, Config, Linter, input, render};

use crate::support::sandbox::Sandbox;

/// Asserts that the library and the command report the same findings and notes for these files.
pub(crate) fn assert_library_matches_command(files: &[(&str, &[u8])]) {
    let names: Vec<_> = files.iter().map(|(name, _)| *name).collect();
    let result =
        Sandbox::new(files).run(&[&["--no-config", "--format", "concise"], &*names].concat());

    let files = files.iter();
    let files = files.map(|(name, bytes)| ((*name).to_owned(), bytes.to_vec()));
    let inputs = input::read(files.collect());
    let mut config = Config::default();
    config.rules.retain(|rule| rule.area != Area::Status);
    let review = Linter::new(config).review(&inputs.sources);
    let mut found = Vec::new();
    if !inputs.sources.is_empty() {
        render::concise_review(&review, &mut found).unwrap();
    }

    let printed = result.stdout.lines();
    assert_eq!(
        String::from_utf8(found)
            .unwrap()
            .lines()
            .collect::<Vec<_>>(),
        printed.collect::<Vec<_>>(),
        "{names:?}"
    );
    let notes = inputs
        .notes
        .iter()
        .map(|note| format!("cib-lint: {note}\n"));
    assert_eq!(
        notes.collect::<String>(),
        result.other_messages(),
        "{names:?}"
    );
}

#[test]
fn library_and_command_agree_on_single_files() {
    let latin = b"<?xml version=\"1.0\" encoding=\"ISO-8859-1\"?>\n<resources><primitive id=\"\xfc\"/></resources>";
    for (name, bytes) in [
        ("cib.xml", &b"<resources></resource>"[..]),
        ("latin.xml", latin),
        ("crm.txt", b"node n1\nprimitive p Dummy\n"),
        ("corosync.conf", b"totem {\n  version: 1\n}\n"),
        ("photo.png", b"\x89PNG\r\n\x1a\n\0\0\0"),
        ("empty.xml", b""),
        ("notes.txt", b"Call Kim about the cluster.\n"),
        ("page.xml", b"<html><body/></html>"),
        ("pcs.sh", b"pcs resource create a ocf:heartbeat:Dummy\n"),
        ("cut.xml.gz", b"\x1f\x8b\x08\0\0\0\0\0"),
    ] {
        assert_library_matches_command(&[(name, bytes)]);
    }
}

#[test]
fn files_of_one_cluster_are_checked_together() {
    let cib: &[u8] = b"<cib><configuration><crm_config/><nodes><node id=\"1\" uname=\"a\"/></nodes><resources/><constraints/></configuration></cib>";
    let conf: &[u8] =
        b"totem {\n  version: 2\n}\nnodelist {\n  node {\n    name: b\n    nodeid: 1\n  }\n}\n";
    assert_library_matches_command(&[("cib.xml", cib), ("corosync.conf", conf)]);
    assert_library_matches_command(&[("a.xml", cib), ("b.xml", cib), ("corosync.conf", conf)]);
}

#[test]
fn rejects_archive_among_other_files() {
    let archive = include_bytes!("../../../../tests/fixtures/shown/cib.xml");
    let mut tar = tar::Builder::new(Vec::new());
    let mut header = tar::Header::new_gnu();
    header.set_size(archive.len() as u64);
    tar.append_data(&mut header, "node1/cib.xml", &archive[..])
        .unwrap();
    let files = vec![
        ("report.tar".to_owned(), tar.into_inner().unwrap()),
        ("cib.xml".to_owned(), b"<resources/>".to_vec()),
    ];
    let inputs = input::read(files);
    assert_eq!(inputs.notes, ["report.tar is an archive: open it alone"]);
    assert_eq!(inputs.sources.len(), 1);
}
