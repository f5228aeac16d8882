//! Scripts, playbooks, guides and templates in folders, and the commands in them that are not followed.

use cib_tests::text::Assertions as _;

use crate::support::sample::{healthy, unfenced, zip};
use crate::support::sandbox::Sandbox;

const DISABLE: &[u8] = b"#!/bin/sh\npcs property set stonith-enabled=false\n";
const UNFOLLOWED: &str = "#!/bin/sh\npcs resource create vip IPaddr2 $OPTIONS\n";

fn corosync(name: &str) -> String {
    let node = |id| {
        format!(
            "  node {{\n    name: {name}{id}\n    nodeid: {id}\n    ring0_addr: {name}{id}\n  }}\n"
        )
    };
    format!(
        "totem {{\n  version: 2\n  cluster_name: {name}\n}}\nnodelist {{\n{}{}}}\nquorum {{\n  provider: corosync_votequorum\n  two_node: 1\n}}\n",
        node(1),
        node(2)
    )
}

#[test]
fn folder_run_checks_every_document_and_counts_the_files() {
    let sandbox = Sandbox::new(&[
        ("cib.xml", healthy().as_bytes()),
        ("cib.xml.bak", healthy().as_bytes()),
        ("scripts/setup.sh", DISABLE),
        (
            "scripts/latin.sh",
            b"#!/bin/sh\n# f\xfcr das Labor\npcs property set stonith-enabled=false\n",
        ),
        ("scripts/vip.sh", UNFOLLOWED.as_bytes()),
        (
            "notes/guide.md",
            b"# Lab\n\n```\npcs property set stonith-enabled=false\n```\n",
        ),
        (
            "tasks/main.yml",
            b"- pcs_property: name=stonith-enabled value=false\n",
        ),
        (
            "editor.php",
            b"<?php echo 1; ?>\n<!DOCTYPE html><html><cib a=\"b\">",
        ),
        ("checks/corosync.conf", b"check_service corosync\n"),
        ("tasks/packages.yml", b"packages:\n  - pcs\n  - corosync\n"),
        (
            "lib/build.py",
            b"def build():\n    run('pcs property set stonith-enabled=false')\n",
        ),
    ]);
    let result = sandbox.run(&["."]);
    assert_eq!(
        result.stdout.matches("[fencing-disabled]").count(),
        4,
        "{result:?}"
    );
    let summary = "checked 6 files fully; 1 in part (`./scripts/vip.sh`); could not check 3";
    result.assert_stderr_has(summary);
    assert_eq!(result.code, 1);
    assert_eq!(sandbox.run(&["--fix", "--exit-zero", "."]).code, 0);
}

#[test]
fn unfollowed_command_fails_a_named_file_until_it_is_accepted() {
    let sandbox = Sandbox::new(&[("vip.sh", UNFOLLOWED.as_bytes())]);
    let result = sandbox.run(&["vip.sh"]);
    assert_eq!(result.code, 2);
    let printed = result.stdout + &result.stderr;
    assert_eq!(printed.matches("this placeholder").count(), 1, "{printed}");
    assert_eq!(
        sandbox
            .run(&["--select", "fencing-disabled", "vip.sh"])
            .code,
        2
    );
    assert_eq!(sandbox.run(&["."]).code, 0);
    let report = sandbox.run(&["--format", "json", "vip.sh"]).stdout;
    for rule in ["command-not-checked", "line-unreadable"] {
        let selected = sandbox.run(&["--select", rule, "vip.sh"]);
        selected.assert_stdout_has("info[command-not-checked]");
        assert_eq!(sandbox.run(&["--ignore", rule, "vip.sh"]).code, 0);
        let comment = format!("\n# cib-lint: allow({rule}) reviewed\npcs");
        sandbox.write("comment.sh", UNFOLLOWED.replace("\npcs", &comment));
        assert_eq!(sandbox.run(&["comment.sh"]).code, 0);
        sandbox.write("old.json", report.replace("command-not-checked", rule));
        assert_eq!(sandbox.run(&["--baseline", "old.json", "vip.sh"]).code, 0);
        let allow =
            format!("[[allow]]\nrule = \"{rule}\"\nsubject = \"*\"\nreason = \"reviewed\"\n");
        sandbox.write("own.toml", allow);
        assert_eq!(sandbox.run(&["--config", "own.toml", "vip.sh"]).code, 0);
    }
}

#[test]
fn accepting_unfollowed_commands_does_not_accept_wrong_ones() {
    let script = "#!/bin/sh\npcs constraint location vip prefer web1\n";
    let allow =
        "[[allow]]\nrule = \"command-not-checked\"\nsubject = \"*\"\nreason = \"reviewed\"\n";
    let sandbox = Sandbox::new(&[
        ("a.sh", script.as_bytes()),
        ("cib-lint.toml", allow.as_bytes()),
    ]);
    let result = sandbox.run(&["a.sh"]);
    let expected = "error[line-unreadable] pcs rejects `prefer`; did you mean `prefers`?";
    result.assert_stdout_has(expected);
    assert_eq!(result.code, 1);
}

#[test]
fn guide_with_drbd_settings_is_checked_in_part() {
    let guide = "```\nresource r0 {\n  meta-disk internal;\n}\n```\n\n```\npcs property set no-quorum-policy=stop\n```\n";
    let result = Sandbox::new(&[("a.md", guide.as_bytes())]).run(&["a.md"]);
    result.assert_stderr_has("read in part: the libvirt, DRBD");
}

#[test]
fn reports_are_written_if_nothing_is_found() {
    let sandbox = Sandbox::new(&[("notes.txt", b"nothing")]);
    let result = sandbox.run(&["--format", "json", "--output", "sarif:r.sarif", "."]);
    assert_eq!(result.code, 2);
    for report in [result.stdout, sandbox.read("r.sarif")] {
        report.assert_has("found nothing to check");
    }
}

#[test]
fn files_of_several_clusters_are_not_compared() {
    let (web, db) = (corosync("web"), corosync("db"));
    let changed = web.replace("two_node: 1", "two_node: 0");
    let sandbox = Sandbox::new(&[
        ("web/corosync.conf", web.as_bytes()),
        ("web/corosync.conf.example", changed.as_bytes()),
        ("web2/corosync.conf", changed.as_bytes()),
        ("db/corosync.conf", db.as_bytes()),
        ("db/cib.xml", unfenced().as_bytes()),
        ("lab/cib.xml", unfenced().as_bytes()),
    ]);
    let reports = |rule: &str, args: &[&str]| sandbox.run(args).stdout.contains(rule);
    assert!(!reports(
        "corosync-files-differ",
        &["web/corosync.conf", "db/corosync.conf"]
    ));
    assert!(!reports("corosync-files-differ", &["web"]));
    assert!(reports(
        "corosync-files-differ",
        &["web/corosync.conf", "web2/corosync.conf"]
    ));
    let own = sandbox.run(&["db/cib.xml", "db/corosync.conf"]).stdout;
    let all = sandbox
        .run(&["db/cib.xml", "db/corosync.conf", "lab/cib.xml"])
        .stdout;
    all.assert_starts(&own);
    let apart = sandbox.run(&["lab/cib.xml"]).stdout + &sandbox.run(&["db/corosync.conf"]).stdout;
    assert_eq!(
        sandbox.run(&["lab/cib.xml", "db/corosync.conf"]).stdout,
        apart
    );
}

#[test]
fn file_of_another_node_stays_with_the_named_cib() {
    let conf = corosync("alpha");
    let sandbox = Sandbox::new(&[
        ("alpha1/cib.xml", healthy().as_bytes()),
        ("alpha1/corosync.conf", conf.as_bytes()),
        ("alpha2/cib.xml", healthy().as_bytes()),
        (
            "alpha2/corosync.conf",
            conf.replace("two_node: 1", "two_node: 0").as_bytes(),
        ),
    ]);
    let result = sandbox.run(&[
        "alpha1/cib.xml",
        "alpha1/corosync.conf",
        "alpha2/corosync.conf",
    ]);
    result.assert_stdout_has("corosync-files-differ");
}

#[test]
fn archive_names_the_documents_that_it_leaves_out() {
    let archive = zip(&[
        ("prod/cib.xml", healthy().as_bytes()),
        ("lab/setup.sh", DISABLE),
    ]);
    let result = Sandbox::new(&[("r.zip", &archive)]).run(&["r.zip"]);
    result.assert_stderr_has("lab/setup.sh is not checked");
}

#[test]
fn host_file_with_a_damaged_first_line_is_read() {
    for (name, text) in [
        ("r0.res", &b"resouce r0 {\n  meta-disk internal;\n}\n"[..]),
        ("sbd", b"SBD_DEVICE /dev/sdb\nSBD_PACEMAKER=no\n"),
        ("sbd", b"#!/bin/sh\nSBD_DEVICE=/dev/sdb\nSBD_PACEMAKER=no\n"),
        ("fstab", b"Welcome to node1\n/dev/sda1 / xfs defaults 0 0\n"),
        ("fstab", b"# f\xfcr Daten\n/dev/sda1 / xfs defaults 0 0\n"),
        ("shop.service", b"[service]\nExecStart=/usr/bin/shop\n"),
    ] {
        let sandbox = Sandbox::new(&[("cib.xml", healthy().as_bytes()), (name, text)]);
        let report = sandbox.run(&["--format", "json", "."]).stdout;
        report.assert_has(&format!("\"./{name}\""));
    }
}

#[test]
fn text_that_was_not_read_is_not_shown() {
    let call = "pcs property set stonith-enabled=false";
    for (name, text) in [
        ("a.sh", format!("#!/bin/sh\n./remote.exp node1 root HUNTER2 \"{call}\"\n")),
        ("a.md", format!("# Lab\n\n```\nvmrun -gp HUNTER2 sudo {call}\n{call}\n```\n")),
        ("a.yml", "- command:\n    argv:\n      - pcs\n      # or HUNTER2\n      - property\n      - set\n      - stonith-enabled=false\n".to_owned()),
        ("b.sh", format!("#!/bin/sh\npcs resource create f Filesystem fstype=cifs options=username=u%HUNTER2\n{call}\n")),
        ("b.md", format!("```\n{call}\n```\n\n```\nha_cluster_cluster_name: a\nha_cluster_hacluster_password: HUNTER2\n```\n")),
        ("b.yml", "- pcs_resource:\n    name: f\n    resource_class: stonith\n    resource_type: fence_ipmilan\n    options: password=HUNTER2 ipp=1\n".to_owned()),
        ("sbd", "# the login is root HUNTER2\nSBD_DEVICE=/dev/sdb\nSBD_PACEMAKER=no # HUNTER2\n".to_owned()),
    ] {
        let sandbox = Sandbox::new(&[(name, text.as_bytes())]);
        for format in ["fancy", "html"] {
            let result = sandbox.run(&["--format", format, name]);
            assert_eq!(result.code, 1, "{result:?}");
            assert!(!result.stdout.contains("HUNTER2"), "{text}");
        }
    }
}
