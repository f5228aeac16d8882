//! Each refusal ends its first line with an id, which the library returns too.

#![expect(
    clippy::unwrap_used,
    reason = "this file has only tests and their helpers"
)]

use std::fs;

use cib_gen::{ClusterContext, Encryption, ReviewOptions, Spec, generate_reviewed};
use cib_model::SourceFile;
use cib_tests::run::{Invocation, RunOutput};

use crate::bases::{URI, merged};
use crate::common::{CIB_GEN, cib_gen};
use crate::takeover::{libvirt, two_nodes};

#[track_caller]
fn assert_refused_as(ran: &RunOutput, id: &str) {
    assert_eq!((ran.code, &*ran.stdout), (2, ""), "{ran:?}");
    let first = ran.stderr.lines().next().unwrap();
    assert!(
        first.starts_with("error: ") && first.ends_with(&format!(" ({id})")),
        "{id}: {ran:?}"
    );
    assert_eq!(first.matches(id).count(), 1, "{ran:?}");
}

#[test]
fn command_and_library_have_the_same_id() {
    let spec = |guests: &str| format!("[[hypervisor]]\nuri = '{URI}'\nguests = [{guests}]\n");
    let both = spec("'web1', 'web2'");
    let empty = two_nodes("");
    let fenced = merged(&empty, &["web1", "web2"]).document;
    let soft_reboot = both.clone() + "parameters = { reset_method = 'reboot' }\n";
    for (text, base, id) in [
        (
            both.replace("guests", "gests"),
            &*empty,
            "gen/invalid-specification",
        ),
        (both.clone(), "<cib>", "gen/invalid-base"),
        (spec("'web1', 'web7'"), &empty, "gen/unknown-node"),
        (
            both.clone(),
            &two_nodes(&libvirt("st1", "web1")),
            "gen/adopt-required",
        ),
        (
            both.clone(),
            &two_nodes(&libvirt("st", "web1 web2")),
            "gen/conflict-with-base",
        ),
        (spec("'web1'"), &fenced, "gen/fencing-lost"),
        (soft_reboot, &empty, "reset-method-reboot"),
    ] {
        let file = tempfile::NamedTempFile::new().unwrap();
        fs::write(&file, base).unwrap();
        let path = file.path().to_str().unwrap();
        for format in ["xml", "json"] {
            let ran = cib_gen(&["--prune", "--format", format, "--base", path, "-"], &text);
            assert_refused_as(&ran, id);
        }

        let source = SourceFile::new("cib.xml", base);
        let result = Spec::from_toml(&text, Encryption::Required).and_then(|spec| {
            generate_reviewed(
                &spec.pruning(),
                &ClusterContext::of(&source),
                ReviewOptions::default(),
            )
        });
        assert_eq!(result.unwrap_err().ids(), [id]);
    }
}

#[test]
fn failures_of_the_command_have_ids() {
    for (arguments, id) in [
        (&["--live", "--uri", URI][..], "gen/cluster-unreachable"),
        (&["--discover", URI], "gen/hypervisor-unreachable"),
        (&["/no/such/file"], "gen/read-failed"),
        (
            &["--uri", URI, "-o", "/no/such/file", "a", "b"],
            "gen/write-failed",
        ),
        (&["--uri", URI, "--check", "a"], "gen/usage"),
        (&["--no-such-flag"], "gen/usage"),
        (&[], "gen/usage"),
    ] {
        // Without programs, nothing is contacted.
        let command = Invocation::new(CIB_GEN).env("PATH", "/no/such/folder");
        assert_refused_as(&command.args(arguments).run().unwrap(), id);
    }
}
