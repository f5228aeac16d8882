//! Checks which files in a folder are linted, which are mentioned in a note, and which are skipped.

use cib_tests::text::Assertions as _;

use crate::input::encodings::gzip;
use crate::support::sandbox::{RunOutput, Sandbox};

const COROSYNC: &str = "totem {
  version: 2
  cluster_name: web
}
nodelist {
  node {
    ring0_addr: 10.0.0.1
    name: a
    nodeid: 1
  }
  node {
    ring0_addr: 10.0.0.2
    name: other
    nodeid: 2
  }
}
quorum {
  provider: corosync_votequorum
}
";

/// Returns a CIB with two nodes: `a`, and one whose name depends on `node`.
fn cib(epoch: u32, node: &str, resources: &str) -> String {
    format!(
        "<cib validate-with=\"pacemaker-3.9\" admin_epoch=\"0\" epoch=\"{epoch}\" num_updates=\"0\">
  <configuration>
    <crm_config/>
    <nodes><node id=\"1\" uname=\"a{node}\"/><node id=\"2\" uname=\"b{node}\"/></nodes>
    <resources>{resources}</resources>
    <constraints/>
  </configuration>
  <status/>
</cib>
"
    )
}

const DUMMY: &str = "<primitive id=\"d\" class=\"ocf\" provider=\"pacemaker\" type=\"Dummy\"/>";

fn lint(files: &[(&str, &[u8])]) -> RunOutput {
    Sandbox::new(files).run(&["."])
}

/// Returns the names of the files that have findings.
fn files_with_findings(result: &RunOutput) -> Vec<&str> {
    let names = result
        .stdout
        .lines()
        .filter_map(|line| line.split(':').next());
    let mut names: Vec<_> = names.collect();
    names.dedup();
    names
}

#[test]
fn copy_of_cib_is_noted_and_skipped() {
    let text = cib(5, "", "");
    let corosync = ("corosync.conf", COROSYNC.as_bytes());
    let alone = lint(&[("cib.xml", text.as_bytes()), corosync]);
    alone.assert_stdout_has("[corosync-node-");
    assert_eq!(alone.other_messages(), "");
    let older = cib(3, "", DUMMY);
    let newer = cib(8, "", DUMMY);
    for (name, copy) in [
        ("cib.xml.bak", &older),
        ("cib.xml~", &older),
        ("cib (1).xml", &newer),
        ("cib-0.raw", &older),
        ("cib-2024-01-31.xml", &older),
        // An identical configuration with another epoch is a copy, whatever its name.
        ("export.xml", &cib(4, "", "")),
    ] {
        let result = lint(&[
            ("cib.xml", text.as_bytes()),
            (name, copy.as_bytes()),
            corosync,
        ]);
        assert_eq!(
            (result.code, &result.stdout),
            (alone.code, &alone.stdout),
            "{name}"
        );
        let expected = format!(
            "cib-lint: not checked: `./{name}` is a copy or another version of `./cib.xml`; name a file to check it\n"
        );
        assert_eq!(result.other_messages(), expected);
    }
    let sandbox = Sandbox::new(&[
        ("cib.xml", text.as_bytes()),
        ("cib.xml.bak", older.as_bytes()),
    ]);
    let result = sandbox.run(&["cib.xml", "cib.xml.bak"]);
    assert_eq!(files_with_findings(&result), ["cib.xml", "cib.xml.bak"]);
}

#[test]
fn corosync_conf_backup_is_not_another_node() {
    let other = COROSYNC.replace("version: 2", "version: 2\n  token: 5000");
    let files = [
        ("corosync.conf", COROSYNC.as_bytes()),
        ("corosync.conf.bak", other.as_bytes()),
    ];
    let result = lint(&files);
    result.assert_stderr_has("`./corosync.conf.bak` is a copy");
    assert_eq!(result.stdout, lint(&files[..1]).stdout);
}

#[test]
fn several_clusters_in_a_folder_are_all_linted() {
    let (one, two) = (cib(5, "", ""), cib(6, "", DUMMY));
    let other = cib(3, "-other", "");
    for [(first, text), (second, with)] in [
        // Many clusters use the same node names.
        [("prod.xml", &one), ("staging.xml", &two)],
        [("cib-1.xml", &one), ("cib-2.xml", &two)],
        [("cib.xml", &one), ("old-cib.xml", &other)],
    ] {
        let result = lint(&[(first, text.as_bytes()), (second, with.as_bytes())]);
        assert_eq!(
            files_with_findings(&result),
            [format!("./{first}"), format!("./{second}")]
        );
        assert_eq!(&*result.other_messages(), "");
    }
}

#[test]
fn lints_newest_of_several_versions() {
    let [one, two, three] = [(3, ""), (9, DUMMY), (5, "")].map(|(epoch, own)| cib(epoch, "", own));
    let result = lint(&[
        ("cib-1.raw", one.as_bytes()),
        ("cib-2.raw", two.as_bytes()),
        ("cib-3.raw", three.as_bytes()),
        ("cib-3.raw.sig", b"0123456789abcdef0123456789abcdef"),
        ("cib.last", b"4"),
    ]);
    assert_eq!(files_with_findings(&result), ["./cib-2.raw"]);
    assert_eq!(
        result.other_messages(),
        "cib-lint: not checked: `./cib-1.raw`, `./cib-3.raw` are copies or other versions of `./cib-2.raw`; \
         name a file to check it\n"
    );
}

#[test]
fn reads_only_newest_scheduler_input() {
    let text = cib(5, "", "");
    let file_names: Vec<_> = (0..30).map(|number| format!("pe-input-{number}")).collect();
    let files = file_names
        .iter()
        .map(|name| (name.as_str(), text.as_bytes()));
    let result = lint(&files.collect::<Vec<_>>());
    assert_eq!(files_with_findings(&result).len(), 1);
    result.assert_stderr_has(" and 24 more are copies or other versions of ");
}

#[test]
fn never_skips_files_resembling_a_cib() {
    let text = cib(5, "", "");
    let corosync = ("corosync.conf", COROSYNC.as_bytes());
    let escaped = format!("<html><pre>{}</pre></html>", text.replace('<', "&lt;"));
    let quoted = format!("> {}", text.replace('\n', "\n> "));
    let numbered: Vec<_> = text
        .lines()
        .zip(1..)
        .map(|(line, number)| format!("{number:4}\t{line}"))
        .collect();
    for (name, content) in [
        ("saved", format!("Warning: no known hosts\n{text}")),
        ("page.html", escaped),
        ("mail.txt", quoted),
        ("numbered.txt", numbered.join("\n")),
    ] {
        let result = lint(&[(name, content.as_bytes()), corosync]);
        assert_ne!(result.code, 0, "{name}");
        assert!(result.stdout.contains(name), "{name}: {}", result.stdout);
    }
    for (name, content, words) in [
        ("cib.xml", &b""[..], "is empty"),
        ("cib-prod.xml", b"\x7fELF\0", "is a binary file"),
        (
            "cib.xml",
            b"Could not connect",
            "is not a file that cib-lint can check",
        ),
        ("cib.xml", b"<html/>", "is not a cluster configuration"),
        ("pe-input-3.bz2", b"BZh91AY&SYxx", "is truncated or damaged"),
        ("corosync-a.conf", b"", "is empty"),
        (
            "export.xml",
            b"<cib epoch='1'><!-- \xe9 --></cib>",
            "is not valid UTF-8 at line 1, column 21",
        ),
    ] {
        let result = lint(&[(name, content), corosync]);
        assert_eq!(result.code, 2, "{name}");
        let expected = format!("cib-lint: ./{name} {words}");
        result.stderr.assert_starts(&expected);
        assert_eq!(
            files_with_findings(&result),
            ["./corosync.conf"],
            "the rest is linted"
        );
    }
}

#[test]
fn silently_skips_unrelated_files() {
    let corosync = ("corosync.conf", COROSYNC.as_bytes());
    let result = lint(&[
        corosync,
        ("deploy.sh", b"#!/bin/sh\ncat <<E\n<cib epoch=\"1\">\nE\n"),
        ("README.md", b"Save the `<cib>` here.\n"),
        ("mysql.cnf", b"[mysqld]\nport = 3306\n"),
        ("picture.png", b"\x89PNG\r\n\x1a\n\0\0"),
        (
            "photos.zip",
            &crate::support::sample::zip(&[("a.png", b"\x89PNG")]),
        ),
        ("backup.gz", b"\x1f\x8b\x08\0truncated"),
        ("latin1.txt", b"caf\xe9\n"),
        (
            "pacemaker.log",
            b"Oct 10 12:00:01 a cib: - <cib epoch=\"3\">\n",
        ),
    ]);
    assert_eq!(
        (&*result.other_messages(), files_with_findings(&result)),
        ("", vec!["./corosync.conf"])
    );
}

#[test]
fn unreadable_file_is_not_treated_as_copy() {
    let text = cib(5, "", "");
    let cut = |text: &str| {
        let mut packed = gzip(text.as_bytes());
        packed.truncate(packed.len() - 12);
        packed
    };
    let alone = lint(&[("cib.xml", text.as_bytes())]);
    for (name, content, words) in [
        (
            "pe-input-9.bz2",
            b"BZh91AY&SYxx".to_vec(),
            "is truncated or damaged",
        ),
        ("cib-2.xml.gz", cut(&text), "is truncated or damaged"),
        (
            "cib-old.xml",
            b"<cib epoch='1'><!-- \xe9 --></cib>".to_vec(),
            "is not valid UTF-8",
        ),
        ("corosync.conf.gz", cut(COROSYNC), "is truncated or damaged"),
        ("shop.gz", cut(&text), "is truncated or damaged"),
        (
            "shop.xml.bz2",
            b"BZh91AY&SYxx".to_vec(),
            "is truncated or damaged",
        ),
        (
            "cib-2.xml.lz4",
            b"\x04\x22\x4d\x18\0".to_vec(),
            "is compressed with lz4, which is not supported; unpack it first with `unlz4`",
        ),
    ] {
        let result = lint(&[("cib.xml", text.as_bytes()), (name, &content)]);
        assert_eq!((result.code, &result.stdout), (2, &alone.stdout), "{name}");
        let expected = format!("cib-lint: ./{name} {words}");
        result.stderr.assert_starts(&expected);
    }
}

#[cfg(unix)]
#[test]
fn reports_dangling_symlink_named_like_configuration() {
    let text = cib(5, "", "");
    let sandbox = Sandbox::new(&[("cib.xml", text.as_bytes())]);
    let link = |name| std::os::unix::fs::symlink("gone", sandbox.0.path().join(name)).unwrap();
    link("notes.txt");
    link(".#cib.xml");
    assert_eq!(&*sandbox.run(&["."]).other_messages(), "");
    link("cib-new.xml");
    let result = sandbox.run(&["."]);
    let expected = "cib-lint: cannot read ./cib-new.xml: ";
    result.stderr.assert_starts(expected);
    assert_eq!(
        (result.code, files_with_findings(&result)),
        (2, vec!["./cib.xml"])
    );
}

#[cfg(unix)]
#[test]
fn reports_dangling_crm_symlink_in_subfolder() {
    let text = cib(5, "", "");
    let sandbox = Sandbox::new(&[("shop/cib.xml", text.as_bytes()), ("lab/notes.txt", b"x")]);
    let link = |name| std::os::unix::fs::symlink("gone", sandbox.path(name)).unwrap();
    let json = || sandbox.run(&["--format", "json", "."]).stdout;
    link("lab/latest.log");
    link("lab/.#lab.crm");
    json().assert_lacks("lab/");
    link("lab/lab.crm");
    json().assert_has("cannot read ./lab/lab.crm");
}

#[test]
fn reports_configuration_with_trailing_nul_bytes() {
    let text = cib(5, "", "");
    let is_recorded = |name: &str, start: &str| {
        let bytes = [start.as_bytes(), &[0; 512]].concat();
        let sandbox = Sandbox::new(&[("shop/cib.xml", text.as_bytes()), (name, &bytes)]);
        let json = sandbox.run(&["--format", "json", "."]).stdout;
        json.contains(name)
    };
    assert!(is_recorded("lab/lab.xml", &text));
    assert!(is_recorded(
        "lab/setup.sh",
        "#!/bin/sh\npcs property set stonith-enabled=false\n"
    ));
    assert!(!is_recorded(
        "lab/pom.xml",
        "<project><name>a</name></project>\n"
    ));
    assert!(!is_recorded("lab/notes.txt", "Buy disks.\n"));
    assert!(!is_recorded(
        "lab/core",
        &format!("\u{7f}ELF\u{2}\u{1}\0\0\n{text}")
    ));
}

#[test]
fn crm_or_pcs_text_beside_a_cib_is_checked_on_its_own() {
    let crm = b"node 1: a\nprimitive vip IPaddr2 \\\n\tparams ip=192.0.2.1\n";
    let pcs = b"pcs resource create vip IPaddr2 ip=192.0.2.1 op monitor interval=0\n";
    for commands in [&crm[..], pcs] {
        let corosync = ("corosync.conf", COROSYNC.as_bytes());
        let other = ("cluster.txt", commands);
        let alone = lint(&[corosync, other]);
        alone.assert_stdout_has("resource-without-monitor");
        assert_eq!(alone.other_messages(), "");
        let text = cib(5, "", "");
        let cib = ("cib.xml", text.as_bytes());
        let beside = lint(&[cib, corosync, other]);
        let apart = lint(&[cib, corosync]).stdout + &lint(&[other]).stdout;
        assert_eq!(beside.stdout, apart);
    }
}

#[test]
fn different_query_results_are_not_copies() {
    let found = |value| {
        format!("<xpath-query><nvpair id=\"{value}\" name=\"ip\" value=\"{value}\"/></xpath-query>")
    };
    let result = lint(&[
        ("one.xml", found("a").as_bytes()),
        ("two.xml", found("b").as_bytes()),
    ]);
    assert_eq!(files_with_findings(&result), ["./one.xml", "./two.xml"]);
}

#[test]
fn each_folder_with_cib_is_a_cluster() {
    let sandbox = Sandbox::new(&[("libvirtd.conf", b"listen_tls = 0\n")]);
    for folder in ["one", "two"] {
        std::fs::create_dir(sandbox.path(folder)).unwrap();
        std::fs::write(sandbox.path(folder).join("cib.xml"), cib(5, "", "")).unwrap();
        std::fs::write(sandbox.path(folder).join("corosync.conf"), COROSYNC).unwrap();
    }
    let findings = |args: &[&str]| {
        let result = sandbox.run(args);
        assert_eq!(result.other_messages(), "");
        let lines = result
            .stdout
            .lines()
            .map(|line| line.split_once(':').unwrap().1.to_owned());
        lines.collect::<Vec<_>>()
    };
    let one = findings(&["one"]);
    assert!(
        one.iter().any(|line| line.contains("[corosync-node-")),
        "{one:?}"
    );
    assert_eq!(findings(&["one", "two"]), [&one[..], &one].concat());
    // If there is no other CIB, a loose file belongs to the folder's cluster.
    assert_eq!(findings(&["one", "libvirtd.conf"]), one);
}
