//! `drill`, `fencing` and `status` on a folder of clusters, and on the folder of a playbook.

use cib_tests::text::Assertions as _;
use serde_json::Value;

use crate::support::fleet::cib;
use crate::support::running_cib::running;
use crate::support::sandbox::{RunOutput, Sandbox};

const COMMANDS: [&str; 3] = ["drill", "fencing", "status"];
const WEB: &str = "primitive web systemd:web op monitor interval=10s\n";
const FRAGMENT: &str = "<resources><primitive id=\"a\" class=\"systemd\" type=\"a\"/></resources>";
const PLAYBOOK: &str = "- hosts: all
  tasks:
    - command: pcs cluster setup shop n1 n2
    - command: pcs stonith create st fence_xvm pcmk_host_list=n1,n2 pcmk_delay_max=10
    - command: pcs resource create web systemd:web
    - import_tasks: more.yml
";

fn healthy() -> String {
    running(WEB, &[("n1", "sbd web"), ("n2", "")])
}

/// Returns the running clusters `a` and `b`.
fn fleet() -> Sandbox {
    let sandbox = Sandbox::new(&[]);
    sandbox.write("a/cib.xml", healthy());
    sandbox.write("b/cib.xml", healthy());
    sandbox
}

fn playbook(more_tasks: &str) -> Sandbox {
    Sandbox::new(&[
        ("site.yml", PLAYBOOK.as_bytes()),
        ("more.yml", more_tasks.as_bytes()),
        ("inventory/hosts", b"n1\nn2\n"),
    ])
}

fn summary(result: &RunOutput) -> Vec<&str> {
    let (_, lines) = result
        .stdout
        .split_once("==> Summary <==\n\n")
        .unwrap_or_default();
    lines.lines().collect()
}

fn documents(result: &RunOutput) -> Vec<Value> {
    let lines = result.stdout.lines();
    lines
        .map(|line| serde_json::from_str(line).unwrap())
        .collect()
}

#[test]
fn text_has_each_report_and_a_summary() {
    let sandbox = fleet();
    for command in COMMANDS {
        let result = sandbox.run(&[command, "."]);
        assert_eq!((result.code, summary(&result).len()), (0, 2), "{result:?}");
        for (name, line) in ["a", "b"].into_iter().zip(summary(&result)) {
            let alone = sandbox.run(&[command, name]).stdout;
            let section = format!("==> {name}/cib.xml <==\n\n{alone}");
            result.assert_stdout_has(&section);
            line.assert_starts(&format!("{name}/cib.xml  "));
        }
    }
}

#[test]
fn json_has_one_line_for_each_cluster() {
    let sandbox = fleet();
    for command in COMMANDS {
        let documents = documents(&sandbox.run(&[command, "--format=json", "a", "b"]));
        assert_eq!(documents.len(), 2);
        for (name, document) in ["a", "b"].into_iter().zip(documents) {
            let alone = sandbox.run(&[command, "--format=json", name]).stdout;
            let mut expected: Value = serde_json::from_str(&alone).unwrap();
            expected["input"] = format!("{name}/cib.xml").into();
            assert_eq!(document, expected);
        }
    }
}

#[test]
fn exit_status_is_the_worst() {
    let sandbox = fleet();
    let failed = running(
        &format!(
            "{WEB}location no1 web -inf: n1\nlocation no2 web -inf: n2\nlocation no3 sbd -inf: n1\nlocation no4 sbd -inf: n2\n"
        ),
        &[("n1", ""), ("n2", "")],
    );
    sandbox.write("a/cib.xml", failed.replace("external/sbd", "fence_xvm"));
    for command in COMMANDS {
        let result = sandbox.run(&[command, "."]);
        assert_eq!(result.code, 1, "{result:?}");
        assert_eq!(sandbox.run(&[command, "--exit-zero", "."]).code, 0);
    }
}

#[test]
fn unreadable_cluster_fails_and_others_are_reported() {
    let truncated = healthy().replace("</cib>", "");
    for (file, text) in [
        ("c/cib.xml", &*truncated),
        ("c/cib.crm", "primitive a systemd:a params\nlocation (\n"),
        ("c/cib.crm", ""),
        ("c/cib.crm", "ssh: connect to host c1: No route to host\n"),
        ("c/cib.xml", ""),
        ("b/corosync.conf", "totem {\n"),
        ("b/cib-lint.toml", "pacemaker = \"x\""),
    ] {
        let sandbox = fleet();
        sandbox.write(file, text);
        for command in COMMANDS {
            let result = sandbox.run(&[command, "--exit-zero", "."]);
            assert_eq!(result.code, 2, "{file}: {result:?}");
            result.assert_stdout_has("==> a/cib.xml <==");
            let last = *summary(&result).last().unwrap();
            assert!(
                last.starts_with(&file[..2]) && last.contains("  Incomplete: "),
                "{result:?}"
            );
        }
        let documents = documents(&sandbox.run(&["drill", "--format=json", "."]));
        assert_ne!(documents[0]["outcome"], "incomplete");
        assert_eq!(documents.last().unwrap()["outcome"], "incomplete");
    }
}

#[test]
fn cluster_without_status_fails_only_status() {
    let sandbox = fleet();
    sandbox.add_cluster("c", &cib("c"));
    let result = sandbox.run(&["status", "."]);
    assert!(
        result.code == 2 && summary(&result)[2].contains("no status section"),
        "{result:?}"
    );
    assert_eq!(sandbox.run(&["fencing", "."]).code, 0);
}

#[test]
fn fragments_and_guides_are_named_and_skipped() {
    let guide =
        "# Setup\n\n```sh\npcs cluster setup x n1 n2\npcs resource create a systemd:a\n```\n";
    for (file, text) in [
        ("parts/resources.xml", FRAGMENT),
        ("parts/web.crm", WEB),
        ("README.md", guide),
        (
            "move.sh",
            "#!/bin/sh\npcs constraint location web prefers n2\n",
        ),
    ] {
        let (sandbox, alone) = (fleet(), Sandbox::new(&[]));
        sandbox.write(file, text);
        alone.write(file, text);
        for command in COMMANDS {
            let result = sandbox.run(&[command, "."]);
            assert_eq!((result.code, summary(&result).len()), (0, 2), "{result:?}");
            result.assert_stderr_has(&format!("not checked: `./{file}`"));
        }
        let result = alone.run(&["drill", "."]);
        assert_eq!(result.code, 2, "{result:?}");
        result.assert_stderr_has(file);
    }
}

#[test]
fn setup_script_and_crm_with_nodes_are_clusters() {
    let script = "#!/bin/sh\npcs cluster setup x n1 n2\npcs resource create a systemd:a\n";
    let crm = format!("node 1: n1\nnode 2: n2\n{WEB}");
    for (file, text) in [("c/setup.sh", script), ("c/cib.crm", &crm)] {
        let sandbox = fleet();
        sandbox.write(file, text);
        let result = sandbox.run(&["fencing", "."]);
        let lines = summary(&result);
        let line = lines.iter().find(|line| line.starts_with(file));
        assert!(
            line.is_some_and(|line| !line.contains("Passed")),
            "{result:?}"
        );
    }
}

#[test]
fn cluster_quotes_only_its_own_logs() {
    let sandbox = Sandbox::new(&[]);
    for name in ["a", "b"] {
        let failed = running(WEB, &[("n1", "sbd web!"), ("n2", "web!")]);
        sandbox.write(&format!("{name}/cib.xml"), failed);
    }
    let line = "2026-06-01T08:00:00Z n1 nginx(web)[2]: ERROR: the disk is gone\n";
    sandbox.write("b/messages", line);
    let documents = documents(&sandbox.run(&["status", "--format=json", "."]));
    let quotes_log = |index: usize| documents[index].to_string().contains("the disk is gone");
    assert_eq!([0, 1].map(quotes_log), [false, true], "{documents:?}");
}

#[test]
fn folder_with_only_fragments_exits_2() {
    let sandbox = Sandbox::new(&[
        ("a/x.xml", FRAGMENT.as_bytes()),
        ("b/y.xml", FRAGMENT.as_bytes()),
    ]);
    for command in COMMANDS {
        let result = sandbox.run(&[command, "."]);
        assert_eq!((result.code, &*result.stdout), (2, ""));
        result.assert_stderr_has("`./b/y.xml`");
    }
}

#[test]
fn each_cluster_has_its_own_settings() {
    let sandbox = Sandbox::new(&[]);
    for name in ["a", "b", "old"] {
        sandbox.add_cluster(
            name,
            &format!("{}{WEB}location pin web -inf: {name}2\n", cib(name)),
        );
    }
    sandbox.write("cib-lint.toml", "exclude = [\"old\"]");
    sandbox.write(
        "a/cib-lint.toml",
        "[[drill.allow]]\nevent = \"*\"\nsubject = \"web\"\nreason = \"can wait\"",
    );
    let result = sandbox.run(&["drill", "--fail-on=outage", "."]);
    let lines = summary(&result);
    assert_eq!((result.code, lines.len()), (1, 2), "{result:?}");
    assert!(
        !lines[0].contains("Failed") && lines[1].ends_with("Failed: an outage of web"),
        "{result:?}"
    );
    result.assert_stderr_has("b/cib.crm: b1 fails");
}

#[test]
fn playbook_with_one_inventory_is_one_cluster() {
    let sandbox = playbook("- command: pcs resource create db systemd:db\n");
    let result = sandbox.run(&["drill", "--event", "db fails", "."]);
    assert!(
        result.code == 0 && summary(&result).is_empty(),
        "{result:?}"
    );
    assert_eq!(sandbox.run(&["fencing", "--format=svg", "."]).code, 0);
    assert_eq!(sandbox.run(&["fencing", "-o", "more.yml", "."]).code, 2);
}

#[test]
fn each_inventory_is_a_cluster() {
    let sandbox = Sandbox::new(&[
        (
            "site.yml",
            b"- hosts: all\n  roles: [fedora.linux_system_roles.ha_cluster]\n",
        ),
        ("group_vars/all.yml", b"ha_cluster_cluster_name: shop\nha_cluster_resource_primitives:\n  - {id: web, agent: 'systemd:web'}\n"),
        ("inventories/live/hosts", b"l1\nl2\n"),
        ("inventories/test/hosts", b"t1\nt2\n"),
    ]);
    let result = sandbox.run(&["fencing", "."]);
    let lines = summary(&result);
    assert_eq!((result.code, lines.len()), (1, 2), "{result:?}");
    assert!(
        lines[1].starts_with("site.yml with inventories/test/hosts  Failed"),
        "{result:?}"
    );
}

#[test]
fn unfollowed_tasks_are_no_all_clear() {
    let sandbox = playbook("- include_tasks: \"{{ cluster_tasks }}\"\n");
    for command in ["drill", "fencing"] {
        let result = sandbox.run(&[command, "."]);
        let text = result.stdout.to_lowercase();
        assert!(
            result.code == 2 || text.contains("not fully checked"),
            "{result:?}"
        );
        result.assert_stderr_has("more.yml:1");
    }
}

#[test]
fn questions_and_other_formats_need_one_cluster() {
    let sandbox = fleet();
    for arguments in [
        &["drill", "--event", "n1 fails"][..],
        &["drill", "--why", "web"],
        &["fencing", "--format=svg"],
        &["fencing", "-o", "dot:graph.dot"],
        &["status", "web"],
        &["status", "n1"],
        &["status", "--format=html"],
    ] {
        let result = sandbox.run(&[arguments, &["."]].concat());
        assert_eq!((result.code, &*result.stdout), (2, ""), "{arguments:?}");
        let advice = "needs one cluster, but found several; name one, such as `./a`";
        result.assert_stderr_has(advice);
        assert_eq!(sandbox.run(&[arguments, &["a"]].concat()).code, 0);
    }

    let nagios = sandbox.run(&["status", "--format=nagios", "."]);
    assert_eq!(nagios.code, 3, "{nagios:?}");
    nagios.assert_stdout_has("needs one cluster");
    let metrics = sandbox.run(&["status", "--format=prometheus", "."]);
    assert_eq!(metrics.code, 2, "{metrics:?}");
    metrics.assert_stderr_has("needs one cluster");
}

#[test]
fn one_cluster_keeps_its_output() {
    let sandbox = fleet();
    sandbox.write("top/only/cib.xml", healthy());
    sandbox.write("a/below/cib.xml", healthy());
    for command in COMMANDS {
        for (folder, file) in [("top", "top/only/cib.xml"), ("a", "a/cib.xml")] {
            let [of_folder, of_file] = [folder, file].map(|path| sandbox.run(&[command, path]));
            assert_eq!((of_folder.code, of_folder.stdout), (0, of_file.stdout));
        }
        let json = sandbox.run(&[command, "--format=json", "top"]).stdout;
        json.assert_starts("{\n");
        json.assert_lacks("\"input\":");
    }
}

#[test]
fn history_reads_a_folder_as_one_series() {
    let result = fleet().run(&["status", "--history", "."]);
    assert_eq!((result.code, &*result.stdout), (2, ""));
    assert!(
        result
            .stderr
            .starts_with("cib-lint: a history needs at least two"),
        "{result:?}"
    );
}
