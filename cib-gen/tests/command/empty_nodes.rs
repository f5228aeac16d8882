//! For a CIB with an empty `<nodes/>`, both tools take the nodes from `corosync.conf`.

use std::fs;

use cib_gen::internal::corosync_conf;
use cib_lint::{Config, CoreStatus, Linter};
use cib_model::SourceFile;

use crate::bases::nodes;
use crate::common::{URI, cib_gen, generated};

fn conf(names: &[&str]) -> String {
    let mut conf = corosync_conf(names.iter().copied());
    for (number, name) in (1..).zip(names) {
        conf = conf.replace(
            &format!("ADDRESS_OF_{name}\n"),
            &format!("192.0.2.{number}\n"),
        );
    }
    conf
}

fn fencing_check(cib: &str, conf: &str) -> CoreStatus {
    let sources = [
        SourceFile::new("cib.xml", cib),
        SourceFile::new("corosync.conf", conf),
    ];
    let linter = Linter::new(Config::default());
    linter.review(&sources).core_checks()[0].outcome.status
}

#[test]
fn both_tools_count_the_nodes_of_corosync() {
    for (names, summary, status) in [
        (
            &["a", "b"][..],
            "2 of 2 nodes can be fenced",
            CoreStatus::Passed,
        ),
        (
            &["a", "b", "c"],
            "2 of 3 nodes can be fenced",
            CoreStatus::Failed,
        ),
    ] {
        let file = tempfile::NamedTempFile::new().unwrap();
        fs::write(&file, conf(names)).unwrap();
        let path = file.path().to_str().unwrap();
        let ran = cib_gen(&["--new", "--corosync", path, "--uri", URI, "a", "b"], "");
        ran.assert_stderr_has(summary);
        assert_eq!(fencing_check(&ran.stdout, &conf(names)), status);

        // A base without nodes has never run, so nothing in it can be harmed.
        let base = ran.stdout.replace(r#"value="true""#, r#"value="false""#);
        let ran = cib_gen(
            &["--base=-", "--corosync", path, "--uri", URI, "a", "b"],
            &base,
        );
        assert!(ran.code == 0 && ran.stderr.contains(summary), "{ran:?}");
    }
}

#[test]
fn nodes_stay_unknown_unless_corosync_names_all() {
    let cib = generated(&["--new", "a", "b"], "");
    let unnamed = conf(&["a", "b"]).replace("name: b\n", "\n");
    assert_eq!(fencing_check(&cib, &unnamed), CoreStatus::NotChecked);
}

#[test]
fn listed_nodes_are_not_replaced() {
    let listed = format!("<nodes>{}</nodes>", nodes(&["a", "b", "c"]));
    let cib = generated(&["--new", "a", "b"], "").replace("<nodes/>", &listed);
    assert_eq!(fencing_check(&cib, &conf(&["a", "b"])), CoreStatus::Failed);
}
