//! Several clusters in a tree of folders: how they are found, and which settings each one gets.

use crate::encodings::{bzip2, gzip};
use crate::place::{Place, Said};
use crate::sample::{healthy, tar, unfenced, zip};

const ALLOW: &[u8] = b"[[allow]]\nrule = \"fencing-disabled\"\nsubject = \"*\"\nreason = \"lab\"\n";

/// Returns the file of each finding.
fn files(said: &Said) -> Vec<&str> {
    said.stdout
        .lines()
        .filter_map(|line| line.split(':').next())
        .collect()
}

#[test]
fn folder_without_a_cib_is_searched() {
    let cib = unfenced();
    let cib = cib.as_bytes();
    let place = Place::new(&[
        (".gitignore", b"build/\n"),
        ("build/cib.xml", cib),
        (".git/cib.xml", cib),
        ("sites/a/cib.xml", cib),
        ("sites/a/dr/cib.xml", cib),
        ("sites/b/.gitignore", b"draft.xml\n"),
        ("sites/b/draft.xml", cib),
        ("sites/c/report.zip", &zip(&[("cib.xml", cib)])),
        (
            "app/logback.xml",
            b"<configuration><appender name=\"a\"/></configuration>",
        ),
        ("app/index.php", b"<?php echo 1;"),
        ("app/vendor.tar", &tar(&[("README", b"x")])),
    ]);
    let said = place.run(&["."]);
    let expected = [
        "./sites/a/cib.xml",
        "./sites/a/dr/cib.xml",
        "./sites/c/report.zip!cib.xml",
    ];
    assert_eq!(
        (said.code, files(&said)),
        (1, expected.to_vec()),
        "{}",
        said.stderr
    );
    let said = place.run(&["sites/a"]);
    assert_eq!(files(&said), ["sites/a/cib.xml"]);
    assert!(
        said.stderr
            .contains("the folder `sites/a/dr` may have another cluster"),
        "{}",
        said.stderr
    );
    assert_eq!(files(&place.run(&["build"])), ["build/cib.xml"]);
}

#[test]
fn skipped_files_get_three_lines() {
    let place = Place::new(&[("c/cib.xml", healthy().as_bytes())]);
    for number in 0..9 {
        place.write(
            &format!("bin/{number}.sh"),
            "#!/bin/sh\npcs property set stonith-enabled=false\n",
        );
    }
    let said = place.run(&["."]);
    assert_eq!(
        (said.code, said.stderr.lines().count()),
        (0, 3),
        "{}",
        said.stderr
    );
    assert!(said.stderr.contains("6 more skipped"), "{}", said.stderr);
}

#[test]
fn unreadable_archive_in_a_folder_is_2() {
    let good = tar(&[("cib.xml", healthy().as_bytes())]);
    for (name, bytes) in [
        ("b.tar.bz2", &bzip2(&good)[..300]),
        ("b.zip", b"PK\x03\x04\0\0"),
        ("b.7z", b"7z\xbc\xaf\x27\x1c\0"),
        ("deep/b.tgz", &gzip(&good)[..20]),
    ] {
        let said = Place::new(&[("a.tar", &good), (name, bytes)]).run(&["."]);
        assert_eq!(said.code, 2, "{name}");
        assert!(said.stderr.contains(name), "{}", said.stderr);
    }
}

#[test]
fn archive_beside_corosync_conf_is_checked() {
    let archive = tar(&[("cib.xml", unfenced().as_bytes())]);
    let place = Place::new(&[
        ("corosync.conf", b"totem {\n  version: 2\n}\n"),
        ("a.tar", &archive),
    ]);
    assert!(place.run(&["."]).stdout.contains("[fencing-disabled]"));
}

#[test]
fn leftovers_beside_a_cib_are_skipped() {
    let cib = healthy();
    let files = [
        ("cib.xml", cib.as_bytes()),
        ("._cib.xml", b"\0\x05\x16\x07\0\x02\0\0Mac OS X"),
        ("._corosync.conf", b"\0\x05\x16\x07\0\x02\0\0Mac OS X"),
        (".cib.xml.swp", b"b0VIM 9.0\0\0"),
        ("cib.xml:Zone.Identifier", b"[ZoneTransfer]\nZoneId=3\n"),
        ("cib.xml.sha256", b"0123abcd  cib.xml\n"),
    ];
    let said = Place::new(&files).run(&["."]);
    assert_eq!((said.code, &*said.stderr), (0, ""));
    let said = Place::new(&[]).feed(&["-"], &tar(&files));
    assert_eq!(
        (said.code, said.stderr.lines().count()),
        (0, 1),
        "{}",
        said.stderr
    );
}

#[test]
fn each_cluster_has_its_own_settings() {
    let cib = unfenced();
    let place = Place::new(&[
        ("lab/cib.xml", cib.as_bytes()),
        ("lab/cib-lint.toml", ALLOW),
        ("prod/cib.xml", cib.as_bytes()),
    ]);
    for paths in [
        &["lab", "prod"][..],
        &["prod", "lab"],
        &["lab/cib.xml", "prod/cib.xml"],
        &["."],
    ] {
        let said = place.run(paths);
        assert!(
            matches!(files(&said)[..], [file] if file.ends_with("prod/cib.xml")),
            "{}",
            said.stdout
        );
        assert_eq!(said.code, 1);
    }
    assert_eq!(place.run(&[".", "--config", "lab/cib-lint.toml"]).code, 0);
}

#[test]
fn fail_on_applies_to_its_own_cluster() {
    let warning = healthy()
        .replace("name=\"monitor\"", "name=\"start\"")
        .replace("interval=\"60s\"", "interval=\"0\"");
    let place = Place::new(&[
        ("lab/cib.xml", warning.as_bytes()),
        ("lab/cib-lint.toml", b"fail-on = \"error\"\n"),
        ("prod/cib.xml", healthy().as_bytes()),
    ]);
    assert_eq!(place.run(&["prod", "lab"]).code, 0);
    place.write("prod/cib.xml", warning);
    assert_eq!(place.run(&["lab", "prod"]).code, 1);
}

#[test]
fn init_writes_settings_for_each_cluster() {
    let place = Place::new(&[
        ("lab/cib.xml", unfenced().as_bytes()),
        ("prod/cib.xml", healthy().as_bytes()),
    ]);
    assert_eq!(place.run(&["init", "."]).code, 0);
    assert!(place.read("lab/cib-lint.toml").contains("fencing-disabled"));
    assert!(!place.read("prod/cib-lint.toml").contains("[[allow]]"));
    assert_eq!(place.names(), ["lab", "prod"]);
}

#[cfg(unix)]
#[test]
fn init_leaves_no_partial_file() {
    let place = Place::new(&[("cib.xml", unfenced().as_bytes())]);
    let mut shell = std::process::Command::new("sh");
    shell.args([
        "-c",
        "ulimit -f 0; exec \"$0\" init cib.xml",
        env!("CARGO_BIN_EXE_cib-lint"),
    ]);
    let output = shell.current_dir(place.0.path()).output().unwrap();
    assert_eq!(output.status.code(), Some(2));
    assert_eq!(place.names(), ["cib.xml"]);
}

#[test]
fn settings_may_be_latin_1() {
    let settings = [b"# f\xfcr das Labor\n", ALLOW].concat();
    let place = Place::new(&[
        ("cib.xml", unfenced().as_bytes()),
        ("cib-lint.toml", &settings),
    ]);
    let said = place.run(&["cib.xml"]);
    assert_eq!((said.code, &*said.stderr), (0, ""));
}
