//! Compressed files, and encodings other than UTF-8.

use std::fs;
use std::io::Write as _;
use std::process::{Command, Stdio};

use cib_tests::text::Assertions as _;

use crate::support::sandbox::{RunOutput, Sandbox};

/// Returns a fence device with the given host list. A duplicate entry in the list has a safe fix.
fn device(declaration: &str, hosts: &str) -> String {
    format!(
        "{declaration}<resources>\r
  <!-- salle de r\u{e9}union -->\r
  <primitive id=\"f\" class=\"stonith\" type=\"external/libvirt\">\r
    <instance_attributes id=\"f-params\">\r
      <nvpair id=\"f-hosts\" name=\"hostlist\" value=\"{hosts}\"/>\r
      <nvpair id=\"f-uri\" name=\"hypervisor_uri\" value=\"lxc+ssh://root@host/\"/>\r
    </instance_attributes>\r
    <operations><op id=\"f-monitor\" name=\"monitor\" interval=\"60s\"/></operations>\r
  </primitive>\r
</resources>\r\n"
    )
}

const BEFORE: &str = "node1:vm1 node1:vm1";
const AFTER: &str = "node1:vm1";

type Encode = fn(&str) -> Vec<u8>;

fn utf16le(text: &str) -> Vec<u8> {
    text.encode_utf16().flat_map(u16::to_le_bytes).collect()
}

fn utf16be(text: &str) -> Vec<u8> {
    text.encode_utf16().flat_map(u16::to_be_bytes).collect()
}

fn latin1(text: &str) -> Vec<u8> {
    let bytes = text.chars().map(|c| u8::try_from(c).unwrap());
    bytes.collect()
}

pub(crate) fn bzip2(text: &[u8]) -> Vec<u8> {
    let mut writer = bzip2::write::BzEncoder::new(Vec::new(), bzip2::Compression::best());
    writer.write_all(text).unwrap();
    writer.finish().unwrap()
}

pub(crate) fn gzip(text: &[u8]) -> Vec<u8> {
    let mut writer = flate2::write::GzEncoder::new(Vec::new(), flate2::Compression::best());
    writer.write_all(text).unwrap();
    writer.finish().unwrap()
}

/// Pipes `stdin` through the command, and returns the raw bytes of stdout.
fn pipe_through(sandbox: &Sandbox, args: &[&str], stdin: &[u8]) -> Vec<u8> {
    let mut command: Command = sandbox.command(args);
    command.stdin(Stdio::piped()).stdout(Stdio::piped());
    let mut child = command.stderr(Stdio::null()).spawn().unwrap();
    child.stdin.take().unwrap().write_all(stdin).unwrap();
    child.wait_with_output().unwrap().stdout
}

#[test]
fn fix_preserves_other_bytes_in_every_encoding() {
    let declared = "<?xml version=\"1.0\" encoding=\"ISO-8859-1\"?>\r\n";
    let cases: [(&str, Encode); 5] = [
        ("\u{feff}", utf16le),
        ("\u{feff}", utf16be),
        (declared, latin1),
        ("<?xml version=\"1.0\" encoding=\"windows-1252\"?>", latin1),
        ("\u{feff}", |text| text.as_bytes().to_vec()),
    ];
    for (declaration, encode) in cases {
        let [before, after] = [BEFORE, AFTER].map(|hosts| encode(&device(declaration, hosts)));
        let sandbox = Sandbox::new(&[("cib.xml", &before)]);
        let result = sandbox.run(&["--diff", "cib.xml"]);
        let effect = "cib-lint: cib.xml: the effect was not simulated, because the configuration lists no nodes\n";
        assert_eq!((result.code, &*result.stderr), (1, effect));
        result.assert_stdout_has("salle de r\u{e9}union");
        let result = sandbox.run(&["--fix", "cib.xml"]);
        result.assert_stderr_has("fixed cib.xml:");
        assert_eq!(fs::read(sandbox.0.path().join("cib.xml")).unwrap(), after);
        assert_eq!(pipe_through(&sandbox, &["--fix", "-"], &before), after);
    }
}

#[test]
fn positions_do_not_depend_on_encoding() {
    let text = "<?xml version='1.0'?><resources>\n<!-- é漢🦀 --><primitive>\n</resources>\n";
    let lint = |bytes: &[u8]| Sandbox::new(&[("cib.xml", bytes)]).run(&["cib.xml"]);
    let expected = lint(text.as_bytes());
    assert_eq!(expected.code, 1);
    let marked = format!("\u{feff}{text}");
    for bytes in [
        utf16le(&marked),
        utf16be(&marked),
        bzip2(text.as_bytes()),
        gzip(&utf16le(&marked)),
    ] {
        let result = lint(&bytes);
        assert_eq!((result.code, result.stdout), (1, expected.stdout.clone()));
    }
}

#[test]
fn wrong_encoding_exits_2_with_position_and_advice() {
    let lint =
        |bytes: &[u8]| -> RunOutput { Sandbox::new(&[("cib.xml", bytes)]).run(&["cib.xml"]) };
    let utf8 = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\r\n";
    let result = lint(&latin1(&device(utf8, AFTER)));
    assert_eq!((result.code, &*result.stdout), (2, ""));
    assert_eq!(
        result.other_messages(),
        "cib-lint: cib.xml is not valid UTF-8 at line 3, column 18; save it as UTF-8\n"
    );
    let result = lint(&latin1(&device(
        "<?xml version='1.0' encoding='cp850'?>",
        AFTER,
    )));
    assert_eq!(result.code, 2);
    let words = "is not valid UTF-8 at line 2, column 18; save it as UTF-8";
    result.assert_stderr_has(words);

    // Without a byte order mark, UTF-16 is a text with NUL characters.
    for text in ["<resources/>", "<?xml version=\"1.0\"?><resources/>"] {
        let result = lint(&utf16le(text));
        assert_eq!(result.code, 2);
        result.assert_stderr_has("binary");
    }
}

#[test]
fn compressed_file_is_linted_but_not_fixed() {
    let text = device("", BEFORE);
    let [bz2, gz] = [bzip2(text.as_bytes()), gzip(text.as_bytes())];
    let sandbox = Sandbox::new(&[("pe-input-0.bz2", &bz2), ("my cib", &gz)]);
    let result = sandbox.run(&["pe-input-0.bz2"]);
    assert_eq!((result.code, &*result.other_messages()), (1, ""));
    result.stdout.assert_starts("pe-input-0.bz2:5:");
    assert_eq!(sandbox.feed(&["-"], &gz).code, 1);
    for (name, command) in [
        (
            "pe-input-0.bz2",
            "bunzip2 < pe-input-0.bz2 | cib-lint --fix - > fixed.xml",
        ),
        ("my cib", "gunzip < 'my cib' | cib-lint --fix - > fixed.xml"),
    ] {
        let result = sandbox.run(&["--fix", name]);
        assert_eq!((result.code, &*result.stdout), (2, ""));
        let expected = format!("cib-lint: cannot fix {name}: it is compressed; run `{command}`\n");
        assert_eq!(result.other_messages(), expected);
    }
    assert_eq!(
        fs::read(sandbox.0.path().join("pe-input-0.bz2")).unwrap(),
        bz2
    );
    let result = sandbox.feed(&["--fix", "-"], &gz);
    assert_eq!((result.code, &*result.stdout), (2, ""));
    result.assert_stderr_has("run `gunzip | cib-lint --fix -`");
}

#[test]
#[ignore = "slow: large input"]
fn compressed_non_text_exits_2_with_reason() {
    let text = device("", AFTER);
    let packed = bzip2(text.as_bytes());
    for (bytes, words) in [
        (
            &packed[..packed.len() - 9],
            "is truncated or damaged: its bzip2 data",
        ),
        (
            &*gzip(b"7z\xbc\xaf\x27\x1c"),
            "is an archive of several files",
        ),
        (&*gzip(&[0; 100]), "is a binary file"),
        (&*gzip(b""), "is empty"),
        (
            &*bzip2(" ".repeat(1 << 20).as_bytes()).repeat(129),
            "unpacks to more than 128 MiB",
        ),
    ] {
        let sandbox = Sandbox::new(&[("cib.xml", bytes)]);
        for result in [sandbox.run(&["cib.xml"]), sandbox.run(&["."])] {
            assert_eq!((result.code, &*result.stdout), (2, ""));
            result.assert_stderr_has(words);
        }
    }
}

#[test]
fn folder_ignores_only_unrelated_files_in_latin1() {
    let sandbox = Sandbox::new(&[
        ("cib.xml", device("", AFTER).as_bytes()),
        ("index.php", b"<?php\necho \"caf\xe9\";\n"),
        (
            "strings.res",
            b"<resources><string>caf\xe9</string></resources>",
        ),
    ]);
    sandbox.run(&["."]).assert_stderr_lacks("UTF-8");

    sandbox.write("saved", latin1(&device("", AFTER)));
    sandbox.run(&["."]).assert_stderr_has("UTF-8");
}
