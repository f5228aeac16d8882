//! `--output` neither publishes a private input nor overwrites a concurrent change.

#![expect(
    clippy::unwrap_used,
    reason = "this file has only tests and their helpers"
)]

use std::fs;
use std::os::unix::fs::PermissionsExt as _;

use cib_tests::run::{Invocation, RunOutput};
use cib_tests::text::Assertions as _;
use tempfile::TempDir;

use crate::bases::{ON, cib, nodes};
use crate::common::{CIB_GEN, URI, refused};

/// Runs a script in which `gen` is cib-gen, in a public folder with a public `base.xml` and `spec.toml`.
fn run(script: &str) -> (RunOutput, TempDir) {
    // `TMPDIR` can be private, and so would be all files in it.
    let folder = TempDir::new_in("/tmp").unwrap();
    let spec = format!("[[hypervisor]]\nuri = '{URI}'\nguests = ['a', 'b']\n");
    fs::write(folder.path().join("spec.toml"), spec).unwrap();
    fs::write(
        folder.path().join("base.xml"),
        cib([ON, &nodes(&["a", "b"]), "", ""]),
    )
    .unwrap();
    let script = format!(
        "gen() {{ {CIB_GEN} --quiet \"$@\"; }}; umask 022; chmod 755 .; chmod 644 *; {script}"
    );
    let shell = Invocation::new("sh").args(["-c", &script]);
    (shell.current_dir(folder.path()).run().unwrap(), folder)
}

fn mode(folder: &TempDir, name: &str) -> u32 {
    let metadata = folder.path().join(name).metadata().unwrap();
    metadata.permissions().mode() & 0o777
}

#[test]
fn private_input_narrows_a_public_output() {
    for (before, base, expected) in [
        ("chmod 600 base.xml", "base.xml", 0o600),
        ("chmod 600 spec.toml", "base.xml", 0o600),
        ("chmod 700 .", "base.xml", 0o600),
        ("true", "- <base.xml", 0o600),
        ("true", "base.xml", 0o644),
        ("chmod 640 base.xml out.xml", "base.xml", 0o640),
    ] {
        let (ran, folder) = run(&format!(
            "touch out.xml; {before}; gen spec.toml -o out.xml --base {base}"
        ));
        assert_eq!(
            (ran.code, mode(&folder, "out.xml")),
            (0, expected),
            "{before}"
        );
        assert_eq!(
            ran.stderr.contains("`>out.xml`"),
            expected == 0o600,
            "{ran:?}"
        );
    }
}

#[test]
fn base_that_is_edited_in_place_keeps_its_mode() {
    for base in ["base.xml", "- <base.xml"] {
        let (ran, folder) = run(&format!(
            "chmod 600 spec.toml; gen spec.toml -o base.xml --base {base}"
        ));
        assert_eq!((ran.code, mode(&folder, "base.xml")), (0, 0o644), "{ran:?}");
        assert_eq!(fs::read_dir(&folder).unwrap().count(), 2);
    }
}

#[test]
fn base_that_changes_meanwhile_is_not_replaced() {
    // cib-gen opens the specification after it has read the base.
    let (ran, folder) = run("mkfifo late.toml
        { echo '<!-- edited -->' >>base.xml; cat spec.toml; } >late.toml &
        gen --base base.xml -o base.xml late.toml");
    refused(&ran, &["changed in the meantime", "(gen/write-failed)"]);
    let text = fs::read_to_string(folder.path().join("base.xml")).unwrap();
    text.assert_has("edited");
    text.assert_lacks("fence-a");
}

#[test]
fn refusal_names_a_broken_link() {
    let (ran, _) = run("ln -s gone.xml out.xml; gen -o out.xml spec.toml");
    refused(&ran, &["a link to gone.xml, which does not exist"]);
}

#[test]
fn only_a_whole_cib_replaces_its_base() {
    for base in ["base.xml", "- <base.xml"] {
        for format in ["patch", "pcs", "configuration"] {
            let (ran, _) = run(&format!(
                "gen spec.toml --format {format} -o base.xml --base {base}"
            ));
            refused(&ran, &["would overwrite an input file"]);
        }
    }
    for script in [
        "gen --base base.xml -o spec.toml - <spec.toml",
        "cat base.xml | gen --base - --format configuration -o base.xml spec.toml",
    ] {
        refused(&run(script).0, &["would overwrite an input file"]);
    }
}

#[test]
fn streams_keep_their_earlier_lines() {
    for output in [
        "/dev/stdout >>log",
        "/dev/stderr 2>>log",
        "/dev/fd/3 3>>log",
    ] {
        let (ran, folder) = run(&format!(
            "echo earlier >log; gen --base base.xml spec.toml -o {output}"
        ));
        let log = fs::read_to_string(folder.path().join("log")).unwrap();
        assert!(
            ran.code == 0 && log.starts_with("earlier\n<cib "),
            "{output}: {ran:?}"
        );
    }
}

#[test]
fn rotation_keeps_the_backup_that_is_the_base() {
    let (ran, folder) = run("mkdir .cib-gen-backups
        for n in $(seq 21); do cp base.xml .cib-gen-backups/out.xml.~$n~; done
        sed 's/<configuration>/&<!-- edited -->/' base.xml >out.xml
        gen --base .cib-gen-backups/out.xml.~1~ -o out.xml spec.toml");
    assert_eq!(ran.code, 0, "{ran:?}");
    let exists = |number| {
        folder
            .path()
            .join(format!(".cib-gen-backups/out.xml.~{number}~"))
            .exists()
    };
    assert_eq!([1, 2, 3, 22].map(exists), [true, false, true, true]);
}

#[test]
#[ignore = "offline: needs root"]
fn refusal_names_the_owner_of_the_backups() {
    if !cib_tests::run::as_root().is_empty() {
        return cib_tests::skip::skip_unless_required("the backups of another user", "root");
    }
    let (ran, _) = run(&format!(
        "chmod 1777 .; mkdir -m 700 .cib-gen-backups; cp {CIB_GEN} .
         sed 's/<configuration>/&<!-- edited -->/' base.xml >out.xml; chown 65534 out.xml
         setpriv --reuid 65534 ./cib-gen --base base.xml -o out.xml spec.toml"
    ));
    refused(&ran, &["belongs to the user with id 0"]);
}
