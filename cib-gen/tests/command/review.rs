//! The command prints nothing that harms the cluster, unless it is forced to.

use std::fs;

use cib_gen::Format;

use crate::bases::{ON, WEB, cib, history, nodes, online, pending, with_status};
use crate::common::{URI, cib_gen, generated, refused};

fn pair() -> String {
    cib([&ON.replace("true", "false"), &nodes(&["a", "b"]), WEB, ""])
        .replace("<cib ", r#"<cib have-quorum="1" "#)
}

#[test]
fn every_format_refuses_harm_and_preview_shows_it() {
    let base = with_status(
        &pair(),
        &(online(0, "a", &history("stop", 1)) + &online(1, "b", "")),
    );
    let run = |flags: &[&str]| {
        cib_gen(
            &[&["--base", "-", "--hypervisor-uri", URI], flags].concat(),
            &base,
        )
    };
    let harm = "the online node `a` is fenced at once";
    for format in Format::ALL {
        refused(
            &run(&["--format", format.name()]),
            &[harm, "`--force=gen/online-node-fenced"],
        );
    }
    for flag in ["--force", "--diff"] {
        let ran = run(&[flag]);
        assert!(ran.code == 0 && ran.stdout.contains("fence-a"), "{ran:?}");
        ran.assert_stderr_has(&format!("warning: {harm}"));
        ran.assert_stderr_lacks("nothing stops");
        assert_eq!(ran.stderr.contains("refuses this change"), flag == "--diff");
    }
}

#[test]
fn only_replacement_is_refused_during_action() {
    let run = |status: &str, flags: &[&str]| {
        let base = with_status(&pair(), &(online(0, "a", status) + &online(1, "b", "")));
        cib_gen(&[&["--base", "-", "--uri", URI], flags].concat(), &base)
    };
    let harm = "`start` action on `web` is in progress";

    for format in Format::ALL {
        let ran = run(&pending("start"), &["--format", format.name()]);
        if matches!(format, Format::Xml | Format::Configuration) {
            refused(&ran, &[harm, "`--format patch`"]);
        } else {
            assert!(ran.code == 0 && !ran.stderr.contains(harm), "{ran:?}");
        }
    }
    for flag in ["--force", "--diff"] {
        let ran = run(&pending("start"), &[flag]);
        assert!(ran.code == 0 && ran.stderr.contains(harm), "{ran:?}");
        assert_eq!(ran.stderr.contains("refuses this change"), flag == "--diff");
    }
    assert_eq!(run(&pending("monitor"), &[]).code, 0);
}

#[test]
fn spec_reads_base_like_from() {
    let base = generated(&["--base", "-"], &pair());
    let [of_base, from] =
        ["--base", "--from"].map(|flag| cib_gen(&["spec", flag, "-"], &base).stdout);
    assert!(of_base == from && from.contains(URI), "{of_base}");
}

#[test]
fn output_never_replaces_signed_file() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("cib.xml");
    let link = folder.path().join("link.xml");
    fs::write(&path, pair()).unwrap();
    fs::write(folder.path().join("cib.xml.sig"), "digest").unwrap();
    std::os::unix::fs::symlink(&path, &link).unwrap();

    for name in [&path, &link].map(|path| path.to_str().unwrap()) {
        refused(
            &cib_gen(&["--base", name, "-o", name, "--uri", URI], ""),
            &["`.sig`"],
        );
    }
    assert_eq!(fs::read_to_string(path).unwrap(), pair());
}
