//! Hand-written crm files take their nodes from `corosync.conf`, and can be declared whole.

use super::verdicts::{CLUSTER, COROSYNC, change, review, without};
use crate::support::sandbox::Sandbox;

const WHOLE: &str = "whole-cluster = true";

/// Returns the cluster as people type it: without nodes, and without an id for its options.
pub(super) fn typed() -> String {
    without(CLUSTER, "node ").replace(
        "cib-bootstrap-options: dc-version=2.1.5",
        "stonith-enabled=true",
    )
}

/// Writes the devices and the rest into two files of a folder.
pub(super) fn write_split(sandbox: &Sandbox, folder: &str, text: &str) {
    let devices = text
        .split_inclusive('\n')
        .filter(|line| line.contains("fence-"));
    sandbox.write(&format!("{folder}/1-services.crm"), without(text, "fence-"));
    sandbox.write(
        &format!("{folder}/2-fencing.crm"),
        devices.collect::<String>(),
    );
    sandbox.write(&format!("{folder}/corosync.conf"), COROSYNC);
}

#[test]
fn last_device_of_a_fragment_is_a_regression() {
    let sandbox = change(&typed(), &without(&typed(), "fence-b"));
    let ran = review(&sandbox, "concise");
    assert_eq!(ran.code, 1, "{ran:?}");
    ran.assert_stdout_has("`b` will have no fence device: it loses `fence-b`");
    let ran = sandbox.run(&["diff", "old", "new"]);
    ran.assert_stdout_has("b will have no fence device");
    ran.assert_stdout_lacks("fallback");

    for settings in [
        "ignore = ['node-without-fencing']",
        "[[allow]]\nrule = 'node-without-fencing'\nsubject = 'b'\nreason = 'in another file'",
    ] {
        sandbox.write("cib-lint.toml", settings);
        let ran = review(&sandbox, "concise");
        assert_eq!(ran.code, 0, "{ran:?}");
        ran.assert_stdout_has("warning[regression]");
    }
}

#[test]
fn node_that_disappears_with_its_device_gets_a_warning() {
    let sandbox = change(&typed(), &without(&typed(), "fence-b"));
    let ran = sandbox.run(&["--baseline", "old/cib.crm", "new/cib.crm"]);
    assert_eq!(ran.code, 0, "{ran:?}");
    ran.assert_stdout_has("do not show the fencing of `b`");
}

#[test]
fn advice_names_the_setting_that_ends_it() {
    let sandbox = change("", &typed());
    let ran = sandbox.run(&["--format=text", "new"]);
    ran.assert_stdout_has(WHOLE);
    sandbox.write("cib-lint.toml", WHOLE);
    let ran = sandbox.run(&["--format=text", "new"]);
    assert_eq!(ran.stdout.matches("  passed  ").count(), 4, "{ran:?}");
}

#[test]
fn whole_cluster_needs_no_property_line() {
    let text = without(&typed(), "property");
    let sandbox = change("", &text);
    sandbox.write("cib-lint.toml", WHOLE);
    let ran = sandbox.run(&["--format=text", "new"]);
    assert_eq!(ran.stdout.matches("  passed  ").count(), 4, "{ran:?}");
}

#[test]
fn node_of_corosync_needs_a_device() {
    let sandbox = change("", &without(&typed(), "fence-b"));
    sandbox.write("cib-lint.toml", WHOLE);
    let ran = sandbox.run(&["new"]);
    ran.assert_stdout_has("new/corosync.conf:14:8: error[node-without-fencing]");
    assert_eq!(sandbox.run(&["fencing", "new"]).code, 1);
}

#[test]
fn files_of_a_folder_are_one_cluster() {
    let sandbox = Sandbox::new(&[("cib-lint.toml", WHOLE.as_bytes())]);
    let slow = typed().replace("list=b", "list=b pcmk_reboot_timeout=3s");
    write_split(&sandbox, "site/db", &slow);
    sandbox.write(
        "site/db/2-fencing.crm.bak",
        "property stonith-enabled=false\n",
    );

    let parts = ["site/db/1-services.crm", "site/db/2-fencing.crm"];
    for paths in [&["."][..], &["site/db"], &parts, &parts[..1], &parts[1..]] {
        let ran = sandbox.run(
            &[
                &[
                    "--select",
                    "fence-timeout-too-short,node-without-fencing,fencing-disabled",
                ],
                paths,
            ]
            .concat(),
        );
        let lines: Vec<_> = ran.stdout.lines().collect();
        assert!(
            matches!(lines[..], [line] if line.contains("site/db/2-fencing.crm:2:")),
            "{paths:?}: {ran:?}"
        );
    }
    let ran = sandbox.run(&["fencing", "site/db"]);
    ran.assert_stdout_has("2 of 3 nodes can be fenced");
}

#[test]
fn allow_comment_works_in_any_part() {
    let sandbox = Sandbox::new(&[("cib-lint.toml", WHOLE.as_bytes())]);
    let accepted = "# cib-lint: allow(resource-without-monitor) runs once\nprimitive job";
    write_split(&sandbox, "db", &typed().replace("primitive job", accepted));
    std::fs::rename(
        sandbox.path("db/1-services.crm"),
        sandbox.path("db/3-services.crm"),
    )
    .unwrap();
    let ran = sandbox.run(&["db"]);
    assert_eq!(ran.code, 0, "{ran:?}");
}

#[test]
fn nodes_of_corosync_hide_no_attribute_of_an_export() {
    let sandbox = change("", &typed());
    sandbox.write("cib-lint.toml", WHOLE);
    let dump = cib_model::SourceFile::new(
        "cib.crm",
        CLUSTER.replace("node 1: a", "node 1: a attributes rack=7"),
    );
    let translation = cib_model::input::Translation::of(&dump).unwrap();
    sandbox.write("old.xml", translation.source().text());
    let ran = sandbox.run(&["diff", "old.xml", "new"]);
    assert!(ran.code <= 1 && !ran.stdout.contains("rack"), "{ran:?}");
}

#[test]
fn two_parts_of_a_cluster_are_not_two_sides() {
    let sandbox = Sandbox::new(&[("cib-lint.toml", WHOLE.as_bytes())]);
    write_split(&sandbox, "db", &typed());
    for command in ["diff", "--baseline"] {
        let ran = sandbox.run(&[command, "db/1-services.crm", "db/2-fencing.crm"]);
        assert_eq!(ran.code, 2, "{ran:?}");
        ran.assert_stderr_has("another folder");
    }
}

#[test]
fn fragment_shows_no_outcome_of_a_split() {
    let pair = COROSYNC
        .replace(
            " node {\n name: c\n nodeid: 3\n ring0_addr: 198.51.100.3\n }\n",
            "",
        )
        .replace("votequorum", "votequorum\n two_node: 1");
    let sandbox = change("", &without(&typed(), "fence-"));
    sandbox.write("new/corosync.conf", pair);
    let ran = sandbox.run(&["fencing", "new"]);
    ran.assert_stdout_has("2 nodes is unknown");
    ran.assert_stdout_has("unknown  fence the node");
    ran.assert_stdout_lacks("neither");
}

#[test]
fn unfollowed_command_in_named_part_is_incomplete() {
    let sandbox = Sandbox::new(&[("cib-lint.toml", WHOLE.as_bytes())]);
    write_split(&sandbox, "web", &without(&typed(), "job"));
    sandbox.write(
        "web/3-more.crm",
        "primitive app systemd:app op monitor interval=60 timeout=100\nmodgroup other add vip\n",
    );
    assert_eq!(sandbox.run(&["web/3-more.crm"]).code, 2);
    assert_eq!(sandbox.run(&["web"]).code, 0);
}

#[test]
fn fix_only_checks_a_named_part() {
    let sandbox = Sandbox::new(&[("cib-lint.toml", WHOLE.as_bytes())]);
    write_split(&sandbox, "web", &typed());
    let before = sandbox.read("web/1-services.crm");
    assert_eq!(sandbox.run(&["--fix", "web/1-services.crm"]).code, 1);
    assert_eq!(sandbox.read("web/1-services.crm"), before);
}

#[test]
fn finds_part_with_only_an_option() {
    let sandbox = Sandbox::new(&[("cib-lint.toml", WHOLE.as_bytes())]);
    write_split(&sandbox, "web", &typed());
    sandbox.write("web/3-options.crm", "property maintenance-mode=true\n");
    let ran = sandbox.run(&["web"]);
    ran.assert_stdout_has("maintenance-mode-left-on");
}
