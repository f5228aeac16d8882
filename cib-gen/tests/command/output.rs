//! Tests `--format` and `--output`.

#![expect(
    clippy::unwrap_used,
    reason = "clippy sees tests only in the functions marked so, and this file is nothing else"
)]

use std::fs;
use std::io::Write as _;
use std::os::unix::fs::{PermissionsExt as _, symlink};
use std::path::Path;

use cib_tests::cib_file::CibFile;
use cib_tests::run::RunOutput;
use cib_tests::skip::require;
use cib_tests::text::Assertions as _;
use cib_tests::tools::Tool;

use crate::common::{URI, cib_gen, generated};

fn run(args: &[&str], path: &Path) -> RunOutput {
    let path = path.to_str().unwrap();
    let args = [&["--uri", URI], args, &["--output", path, "a", "b"]].concat();
    cib_gen(&args, "")
}

fn mode(path: &Path) -> u32 {
    fs::metadata(path).unwrap().permissions().mode() & 0o777
}

#[test]
fn output_goes_to_file_instead_of_stdout() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("new file.xml");
    let ran = run(&[], &path);
    assert_eq!((ran.code, &*ran.stdout), (0, ""), "{ran:?}");
    assert_eq!(
        fs::read_to_string(&path).unwrap(),
        generated(&["a", "b"], "")
    );
    assert_eq!(mode(&path), 0o600);

    // Overwriting keeps the file's permissions and follows symbolic links.
    fs::set_permissions(&path, fs::Permissions::from_mode(0o640)).unwrap();
    let link = folder.path().join("link");
    symlink(&path, &link).unwrap();
    assert_eq!(run(&["--format", "crmsh"], &link).code, 0);
    assert!(fs::symlink_metadata(&link).unwrap().is_symlink());
    let text = fs::read_to_string(&path).unwrap();
    assert_eq!(text, generated(&["--format", "crmsh", "a", "b"], ""));
    assert_eq!(mode(&path), 0o640);
    assert_eq!(fs::read_dir(&folder).unwrap().count(), 2);
}

#[test]
fn failure_leaves_output_file_unchanged() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("f");
    fs::write(&path, "theirs").unwrap();
    for args in [&["--pacemaker", "x"][..], &["a"], &["--base", "/nosuch"]] {
        let ran = run(args, &path);
        assert_eq!((ran.code, &*ran.stdout), (2, ""), "{ran:?}");
        assert_eq!(fs::read_to_string(&path).unwrap(), "theirs");
    }
    let dangling = folder.path().join("dangling");
    symlink("/nosuch/file", &dangling).unwrap();
    let nowhere = folder.path().join("no/such/folder");
    for path in [folder.path(), &dangling, &nowhere, Path::new("/dev/full")] {
        let ran = run(&[], path);
        assert_eq!((ran.code, &*ran.stdout), (2, ""), "{ran:?}");
        let expected = format!("error: cannot write {}: ", path.display());
        ran.assert_stderr_has(&expected);
        ran.assert_stderr_has("remove `--output` to write to stdout");
    }
    assert_eq!(fs::read_dir(&folder).unwrap().count(), 2);
}

#[test]
fn never_overwrites_input_files() {
    let folder = tempfile::tempdir().unwrap();
    let [spec, base, link] = ["s.toml", "b.xml", "l"].map(|name| folder.path().join(name));
    let text = format!("[[hypervisor]]\nuri = \"{URI}\"\nguests = [\"a\", \"b\"]\n");
    fs::write(&spec, &text).unwrap();
    fs::write(&base, generated(&["a"], "")).unwrap();
    symlink(&spec, &link).unwrap();
    let [spec, base, link] = [&spec, &base, &link].map(|path| path.to_str().unwrap());
    for args in [
        &["--output", spec, spec][..],
        &["--output", link, spec],
        &["--base", base, "--format", "patch", "--output", base, spec],
    ] {
        let ran = cib_gen(args, "");
        assert_eq!((ran.code, &*ran.stdout), (2, ""), "{ran:?}");
        ran.assert_stderr_has("would overwrite");
    }
    assert_eq!(fs::read_to_string(spec).unwrap(), text);
    // The base may be updated in place.
    let ran = cib_gen(&["--base", base, "--output", base, spec], "");
    assert_eq!(ran.code, 0, "{ran:?}");
    fs::read_to_string(base).unwrap().assert_has("fence-b");
}

fn with_service(id: &str) -> String {
    let service = format!(
        r#"<primitive id="{id}" class="ocf" provider="heartbeat" type="Dummy"/></resources>"#
    );
    generated(&["a", "b"], "").replace("</resources>", &service)
}

#[test]
fn foreign_content_is_overwritten_only_with_new() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("cib.xml");
    let own = generated(&["a", "b"], "");
    for text in [
        with_service("db"),
        own.replace("<nodes/>", r#"<nodes><node id="1" uname="a"/></nodes>"#),
        own.replace("<nodes/>", "<nodes/><!-- approved -->"),
        own.replace("stonith-enabled", "maintenance-mode"),
        own.replace("fence-a-hostlist", "mine"),
        own.replace("fence-a-ban", "mine"),
        generated(&["--format", "crm", "a"], "") + "primitive db Dummy\n",
        generated(&["--format", "pcs", "a"], "") + "pcs resource create db Dummy\n",
        "<cib><configuration>".to_owned(),
        "notes".to_owned(),
        own.replace(r#" epoch="1""#, r#" epoch="2""#),
        generated(&["--format", "pcs", "a"], "") + "systemctl enable pacemaker\n",
    ] {
        fs::write(&path, &text).unwrap();
        let ran = run(&["--quiet"], &path);
        assert!(
            ran.code == 2 && ran.stderr.contains("`--base "),
            "{text}: {ran:?}"
        );
        assert_eq!(fs::read_to_string(&path).unwrap(), text);
        assert_eq!(run(&["--new"], &path).code, 0);
        assert_eq!(fs::read_to_string(&path).unwrap(), own);
    }
}

#[test]
fn own_output_is_regenerated_in_every_format() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("out");
    for format in ["xml", "configuration", "patch", "crm", "pcs", "json"] {
        fs::write(&path, generated(&["--format", format, "c", "d"], "")).unwrap();
        let ran = run(&[], &path);
        assert_eq!(ran.code, 0, "{format}: {ran:?}");
    }
}

#[test]
fn merge_never_loses_unread_content() {
    const FURTHER: &str = r#"<primitive id="draft" class="systemd" type="draft"/></resources>"#;
    let folder = tempfile::tempdir().unwrap();
    let [base, path, backup] = ["base.xml", "out.xml", ".cib-gen-backups/out.xml.~1~"]
        .map(|name| folder.path().join(name));
    let db = with_service("db");
    fs::write(&base, &db).unwrap();
    let other_nodes = r#"<nodes><node id="1" uname="c"/></nodes>"#;
    for (text, format, code) in [
        (db.clone(), "xml", 0),
        (with_service("web"), "xml", 0),
        (db.replace("fence-a", "vcenter"), "xml", 0),
        (db.replace("</resources>", FURTHER), "xml", 0),
        (db.replace(r#" epoch="1""#, r#" epoch="2""#), "xml", 2),
        (db.replace("<nodes/>", other_nodes), "xml", 2),
        (db.clone(), "patch", 2),
        ("pcs cluster setup web a b\n".to_owned(), "pcs", 2),
    ] {
        fs::write(&path, &text).unwrap();
        let ran = run(
            &["--base", base.to_str().unwrap(), "--format", format],
            &path,
        );
        assert_eq!(ran.code, code, "{ran:?}");
        let has_backup = code == 0 && text != db;
        assert_eq!(backup.exists(), has_backup, "{ran:?}");
        if has_backup {
            assert_eq!(fs::read_to_string(&backup).unwrap(), text);
            fs::remove_file(&backup).unwrap();
        } else if code == 2 {
            assert_eq!(fs::read_to_string(&path).unwrap(), text);
        }
    }
    for format in ["xml", "configuration", "patch", "crm", "pcs", "json"] {
        fs::remove_file(&path).unwrap();
        for _ in 0..2 {
            let ran = run(
                &["--base", base.to_str().unwrap(), "--format", format, "c"],
                &path,
            );
            assert_eq!(ran.code, 0, "{format}: {ran:?}");
        }
    }
}

#[test]
fn rejects_invalid_output_and_format_flags() {
    for args in [
        &["--output", "-"][..],
        &["--diff", "--output", "x"],
        &["--diff", "--format", "patch"],
        &["--format", "yaml"],
        &["--format", ""],
    ] {
        let args = [&["--uri", URI], args, &["a"]].concat();
        let ran = cib_gen(&args, "");
        assert_eq!((ran.code, &*ran.stdout), (2, ""), "{ran:?}");
    }
    assert!(!Path::new("x").exists());
}

#[test]
fn configuration_format_warns_about_missing_version_check() {
    let args = [
        "--base",
        "-",
        "--uri",
        URI,
        "--format",
        "configuration",
        "a",
    ];
    let ran = cib_gen(&args, &generated(&["a"], ""));
    assert_eq!(ran.code, 0, "{ran:?}");
    ran.assert_stderr_has("warning: `cibadmin --scope configuration` does not compare versions");
    assert!(ran.stdout.starts_with("<configuration>\n"), "{ran:?}");
    assert!(ran.stdout.ends_with("</configuration>\n"), "{ran:?}");
}

#[test]
fn inexpressible_change_fails_without_output() {
    let base = r#"<cib validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0"><configuration><crm_config/><nodes/><resources>
<primitive id="fence-a" class="stonith" type="external/libvirt" description="é">
<instance_attributes id="i"><nvpair id="h" name="hostlist" value="a"/><nvpair id="u" name="hypervisor_uri" value="lxc+ssh://old/"/></instance_attributes>
<operations><op id="m" name="monitor" interval="60s" timeout="60s"/></operations></primitive></resources><constraints/></configuration><status/></cib>"#;
    let args = ["--uri", URI, "--base", "-", "--format", "crmsh", "a", "b"];
    let ran = cib_gen(&args, base);
    assert_eq!((ran.code, &*ran.stdout), (2, ""), "{ran:?}");
    for words in [
        "error: the `crmsh` format cannot express",
        "in `primitive` `fence-a`",
        "help: use the format `patch`, `xml` or `configuration`",
    ] {
        ran.assert_stderr_has(words);
    }
}

type Encode = fn(&str) -> Vec<u8>;

/// Builds a base with a non-ASCII comment, after the given XML declaration.
fn base(declaration: &str) -> String {
    let option = "<nvpair id=\"o-1\" name=\"stonith-enabled\" value=\"true\"/>";
    format!(
        "{declaration}<cib validate-with=\"pacemaker-3.0\" epoch=\"1\" num_updates=\"0\" admin_epoch=\"0\"><configuration>
  <crm_config><cluster_property_set id=\"o\">{option}</cluster_property_set></crm_config>
  <!-- r\u{e9}union --><nodes/><resources/><constraints/>
</configuration><status/></cib>\r\n"
    )
}

#[test]
fn a_configuration_keeps_the_encoding_of_its_base() {
    let folder = tempfile::tempdir().unwrap();
    let [path, output] = ["b.xml", "new.xml"].map(|name| folder.path().join(name));
    let latin1 = "<?xml version=\"1.0\" encoding=\"ISO-8859-1\"?>\n";
    let cases: [(&str, Encode); 2] = [
        (latin1, |text| {
            text.chars().map(|c| u8::try_from(c).unwrap()).collect()
        }),
        ("\u{feff}", |text| {
            text.encode_utf16().flat_map(u16::to_le_bytes).collect()
        }),
    ];
    for (declaration, encode) in cases {
        let text = base(declaration);
        fs::write(&path, encode(&text)).unwrap();
        let args = ["--base", path.to_str().unwrap()];
        let ran = run(&args, &output);
        assert_eq!((ran.code, &*ran.stdout), (0, ""), "{ran:?}");
        let expected = generated(&["--base", "-", "a", "b"], &base(""));
        expected.assert_has("r\u{e9}union");
        expected.assert_has("fence-a");
        assert_eq!(
            fs::read(&output).unwrap(),
            encode(&format!("{declaration}{expected}"))
        );
        // A patch is a separate document, so it is always UTF-8.
        assert_eq!(
            run(&[&args[..], &["--format", "patch"]].concat(), &output).code,
            0
        );
        fs::read_to_string(&output).unwrap().assert_starts("<diff");
    }
}

/// `cibadmin` 2.1 ignores the declaration in a pipe.
#[test]
fn base_in_any_declared_encoding_is_printed_as_utf_8() {
    let declared = |name: &str| base(&format!("<?xml version='1.0' encoding='{name}'?>\n"));
    let expected = generated(&["--base", "-", "a", "b"], &declared("UTF-8"));
    let latin1 = |text: String| text.chars().map(|c| u8::try_from(c).unwrap()).collect();
    let file = tempfile::NamedTempFile::new().unwrap();
    for bytes in [
        latin1(declared("ISO-8859-1")),
        latin1(declared("windows-1252")),
        declared("utf-16").into_bytes(),
    ] {
        fs::write(&file, bytes).unwrap();
        let path = file.path().to_str().unwrap();
        assert_eq!(generated(&["--base", path, "a", "b"], ""), expected);
    }
}

/// `cibadmin --replace --xml-pipe` cannot read UTF-16.
#[test]
fn utf_16_base_is_printed_as_utf_8() {
    check_output_for_utf_16_base();
}

#[test]
#[ignore = "offline: needs cibadmin"]
fn cibadmin_accepts_output_for_utf_16_base() {
    if !require("what is made from UTF-16 in a pipe", &[Tool::Cibadmin]) {
        return;
    }
    let document = check_output_for_utf_16_base();
    assert_eq!(CibFile::empty().unwrap().replace(document).unwrap().code, 0);
}

/// Asserts that the output for a UTF-16 base is UTF-8, and returns it.
fn check_output_for_utf_16_base() -> String {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("b.xml");
    let text = base("\u{feff}<?xml version=\"1.0\" encoding=\"UTF-16\"?>\n");
    let bytes: Vec<u8> = text.encode_utf16().flat_map(u16::to_le_bytes).collect();
    fs::write(&path, bytes).unwrap();
    let ran = cib_gen(
        &["--base", path.to_str().unwrap(), "--uri", URI, "a", "b"],
        "",
    );
    let utf8 = base("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n");
    assert_eq!(ran.stdout, generated(&["--base", "-", "a", "b"], &utf8));
    ran.stdout
}

#[test]
fn a_compressed_base_is_read_and_not_replaced() {
    let folder = tempfile::tempdir().unwrap();
    let [path, output] = ["pe-input-0.bz2", "new.xml"].map(|name| folder.path().join(name));
    let mut packed = bzip2::write::BzEncoder::new(Vec::new(), bzip2::Compression::best());
    packed.write_all(base("").as_bytes()).unwrap();
    let packed = packed.finish().unwrap();
    fs::write(&path, &packed).unwrap();
    let args = ["--base", path.to_str().unwrap()];
    assert_eq!(run(&args, &output).code, 0);
    let expected = generated(&["--base", "-", "a", "b"], &base(""));
    assert_eq!(fs::read_to_string(&output).unwrap(), expected);
    let ran = run(&args, &path);
    assert_eq!(ran.code, 2);
    ran.assert_stderr_has("replace the compressed base");
    assert_eq!(fs::read(&path).unwrap(), packed);
}

#[test]
fn check_fails_if_base_differs_and_writes_nothing() {
    let base = generated(&["a", "b", "c"], "");
    let other_host = "qemu+ssh://root@other.example.net/system";
    for (uri, guests, code) in [
        (URI, &["a", "b", "c"][..], 0),
        (other_host, &["a", "b", "c"], 1),
        (URI, &["a", "b", "c", "d"], 1),
        // Without `--prune`, cib-gen would keep the device of `c`.
        (URI, &["a", "b"], 1),
        ("qemu+shh://kvm/system", &["a"], 2),
    ] {
        let ran = cib_gen(
            &[&["--check", "--base=-", "--uri", uri], guests].concat(),
            &base,
        );
        assert_eq!((ran.code, &*ran.stdout), (code, ""), "{ran:?}");
    }
    assert_eq!(cib_gen(&["--check", "--uri", URI, "a"], "").code, 2);
}
