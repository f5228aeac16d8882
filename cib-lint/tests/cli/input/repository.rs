//! Discovery of several clusters in a folder tree, and the settings that apply to each.

use cib_tests::text::Assertions as _;

use crate::input::encodings::{bzip2, gzip};
use crate::support::sample::{healthy, tar, unfenced, zip};
use crate::support::sandbox::{RunOutput, Sandbox};

const ALLOW: &[u8] = b"[[allow]]\nrule = \"fencing-disabled\"\nsubject = \"*\"\nreason = \"lab\"\n";

/// Returns the file of each finding.
fn files(result: &RunOutput) -> Vec<&str> {
    result
        .stdout
        .lines()
        .filter_map(|line| line.split(':').next())
        .collect()
}

#[test]
fn folder_without_cib_is_searched_recursively() {
    let cib = unfenced();
    let cib = cib.as_bytes();
    let sandbox = Sandbox::new(&[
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
    let result = sandbox.run(&["."]);
    let expected = [
        "./sites/a/cib.xml",
        "./sites/a/dr/cib.xml",
        "./sites/c/report.zip!cib.xml",
    ];
    assert_eq!(
        (result.code, files(&result)),
        (1, expected.to_vec()),
        "{}",
        result.stderr
    );
    let result = sandbox.run(&["sites/a"]);
    assert_eq!(files(&result), ["sites/a/cib.xml", "sites/a/dr/cib.xml"]);
    let result = sandbox.run(&["fencing", "sites/a"]);
    result.assert_stderr_has("the folder `sites/a/dr` may have another cluster");
    assert_eq!(files(&sandbox.run(&["build"])), ["build/cib.xml"]);
}

#[test]
fn notes_about_skipped_files_take_three_lines() {
    let sandbox = Sandbox::new(&[("c/cib.xml", healthy().as_bytes())]);
    for number in 0..9 {
        sandbox.write(
            &format!("bin/{number}.py"),
            "run('pcs property set stonith-enabled=false')\n",
        );
    }
    let result = sandbox.run(&["."]);
    assert_eq!(
        (result.code, result.other_messages().lines().count()),
        (0, 3),
        "{}",
        result.other_messages()
    );
    result.assert_stderr_has("6 more skipped");
}

#[test]
fn unreadable_archive_in_folder_exits_2_if_named_like_a_report() {
    let good = tar(&[("cib.xml", healthy().as_bytes())]);
    for (name, bytes) in [
        ("b.tar.bz2", &bzip2(&good)[..300]),
        ("b.zip", b"PK\x03\x04\0\0"),
        ("b.7z", b"7z\xbc\xaf\x27\x1c\0"),
        ("deep/b.tgz", &gzip(&good)[..20]),
    ] {
        let result = Sandbox::new(&[("a.tar", &good), (name, bytes)]).run(&["."]);
        assert_eq!(result.code, 0, "{result:?}");
        result.assert_stderr_has(name);
        let name = name.replace("b.", "sosreport.");
        let result = Sandbox::new(&[("a.tar", &good), (&name, bytes)]).run(&["."]);
        assert_eq!(result.code, 2, "{result:?}");
        result.assert_stderr_has(&name);
    }
}

#[test]
fn archive_beside_corosync_conf_is_checked() {
    let archive = tar(&[("cib.xml", unfenced().as_bytes())]);
    let sandbox = Sandbox::new(&[
        ("corosync.conf", b"totem {\n  version: 2\n}\n"),
        ("a.tar", &archive),
    ]);
    sandbox.run(&["."]).assert_stdout_has("[fencing-disabled]");
}

#[test]
fn skips_editor_and_os_leftovers() {
    let cib = healthy();
    let files = [
        ("cib.xml", cib.as_bytes()),
        ("._cib.xml", b"\0\x05\x16\x07\0\x02\0\0Mac OS X"),
        ("._corosync.conf", b"\0\x05\x16\x07\0\x02\0\0Mac OS X"),
        (".cib.xml.swp", b"b0VIM 9.0\0\0"),
        ("cib.xml:Zone.Identifier", b"[ZoneTransfer]\nZoneId=3\n"),
        ("cib.xml.sha256", b"0123abcd  cib.xml\n"),
    ];
    let result = Sandbox::new(&files).run(&["."]);
    assert_eq!((result.code, &*result.other_messages()), (0, ""));
    let result = Sandbox::new(&[]).feed(&["-"], &tar(&files));
    assert_eq!(
        (result.code, result.other_messages().lines().count()),
        (0, 1),
        "{}",
        result.stderr
    );
}

#[test]
fn each_cluster_has_its_own_settings() {
    let cib = unfenced();
    let sandbox = Sandbox::new(&[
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
        let result = sandbox.run(paths);
        assert!(
            matches!(files(&result)[..], [file] if file.ends_with("prod/cib.xml")),
            "{}",
            result.stdout
        );
        assert_eq!(result.code, 1);
    }
    assert_eq!(sandbox.run(&[".", "--config", "lab/cib-lint.toml"]).code, 0);
}

#[test]
fn fail_on_applies_to_its_own_cluster() {
    let warning = healthy()
        .replace("name=\"monitor\"", "name=\"start\"")
        .replace("interval=\"60s\"", "interval=\"0\"");
    let sandbox = Sandbox::new(&[
        ("lab/cib.xml", warning.as_bytes()),
        ("lab/cib-lint.toml", b"fail-on = \"error\"\n"),
        ("prod/cib.xml", healthy().as_bytes()),
    ]);
    assert_eq!(sandbox.run(&["prod", "lab"]).code, 0);
    sandbox.write("prod/cib.xml", warning);
    assert_eq!(sandbox.run(&["lab", "prod"]).code, 1);
}

#[test]
fn init_writes_settings_for_each_cluster() {
    let sandbox = Sandbox::new(&[
        ("lab/cib.xml", unfenced().as_bytes()),
        ("prod/cib.xml", healthy().as_bytes()),
    ]);
    assert_eq!(sandbox.run(&["init", "."]).code, 0);
    sandbox
        .read("lab/cib-lint.toml")
        .assert_has("fencing-disabled");
    sandbox.read("prod/cib-lint.toml").assert_lacks("[[allow]]");
    assert_eq!(sandbox.names(), ["lab", "prod"]);
}

#[cfg(unix)]
#[test]
fn init_leaves_no_partial_file() {
    let sandbox = Sandbox::new(&[("cib.xml", unfenced().as_bytes())]);
    let mut shell = std::process::Command::new("sh");
    shell.args([
        "-c",
        "ulimit -f 0; exec \"$0\" init cib.xml",
        env!("CARGO_BIN_EXE_cib-lint"),
    ]);
    let output = shell.current_dir(sandbox.0.path()).output().unwrap();
    assert_eq!(output.status.code(), Some(2));
    assert_eq!(sandbox.names(), ["cib.xml"]);
}

#[test]
fn settings_may_be_latin_1() {
    let settings = [b"# f\xfcr das Labor\n", ALLOW].concat();
    let sandbox = Sandbox::new(&[
        ("cib.xml", unfenced().as_bytes()),
        ("cib-lint.toml", &settings),
    ]);
    let result = sandbox.run(&["cib.xml"]);
    assert_eq!((result.code, &*result.other_messages()), (0, ""));
}
