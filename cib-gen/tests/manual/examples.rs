//! Runs the examples for Python and Ansible on healthy and on broken clusters.

use cib_tests::skip::{require, skip_unless_required};
use cib_tests::text::Assertions as _;
use cib_tests::tools::Tool;

use crate::pages::read;
use crate::shell::Shell;

const SPECIFICATION: &str =
    "[[hypervisor]]\nuri = \"qemu+ssh://root@kvm/system\"\nguests = [\"n1\", \"n2\", \"n3\"]\n";

fn pair(options: &str, parameters: &str) -> String {
    format!(
        "property cib-bootstrap-options: dc-version=2.1.5 cluster-infrastructure=corosync {options}
node 1: n1
node 2: n2
primitive st stonith:fence_xvm params pcmk_host_list=\"n1 n2\" pcmk_delay_max=15s {parameters} op monitor interval=60s
"
    )
}

fn corosync_conf(quorum: &str) -> String {
    let node = |id| format!("node {{\nring0_addr: 192.0.2.{id}\nname: n{id}\nnodeid: {id}\n}}\n");
    let nodes = [1, 2].map(node).concat();
    format!(
        "totem {{\nversion: 2\ncluster_name: lab\n}}\nnodelist {{\n{nodes}}}\nquorum {{\nprovider: corosync_votequorum\n{quorum}\n}}\n"
    )
}

fn python_shell() -> Option<Shell> {
    let mut shell = Shell::new()?;
    if shell.run("command -v python3 || true").is_empty() {
        skip_unless_required("the Python examples", "python3");
        return None;
    }
    Some(shell)
}

#[test]
fn library_page_shows_whole_python_example() {
    assert!(read("docs/library.md").contains(&read("docs/examples/findings.py")));
}

#[test]
fn python_examples_tell_broken_clusters_from_healthy_ones() {
    let Some(mut shell) = python_shell() else {
        return;
    };
    for (cib, quorum, is_healthy) in [
        (pair("", ""), "two_node: 1", true),
        (pair("", ""), "", false),
        (pair("stonith-enabled=false", ""), "two_node: 1", false),
        (pair("", "pcmk_reboot_action=status"), "two_node: 1", false),
    ] {
        shell.write("cib.crm", &cib);
        shell.write("corosync.conf", &corosync_conf(quorum));
        let (verdict, fencers, ending) = if is_healthy {
            ("fenceable", "['n1']", "passed\n0\n")
        } else {
            ("broken", "[]", "failed\n1\n")
        };
        for (script, line) in [
            ("findings", format!("n2 {verdict}")),
            ("fencers", format!("n2 {verdict} {fencers}")),
        ] {
            let output = shell.run(&format!(
                "python3 docs/examples/{script}.py cib.crm corosync.conf; echo $?"
            ));
            assert!(
                output.ends_with(&format!("{line}\n{ending}")),
                "{cib}{output}"
            );
        }
    }
}

#[test]
fn python_example_fails_for_a_broken_cluster_despite_ignored_rules() {
    let Some(mut shell) = python_shell() else {
        return;
    };
    shell.write("cib.crm", &pair("stonith-enabled=false", ""));
    shell.write("corosync.conf", &corosync_conf("two_node: 1"));
    shell.write("cib-lint.toml", "ignore = [\"fencing-disabled\"]\n");
    let output = shell.run("python3 docs/examples/findings.py cib.crm corosync.conf; echo $?");
    output.assert_ends("passed, but these checks have not passed: fencing\n1\n");

    shell.write("cib-lint.toml", "select = [\"area:location\"]\n");
    let output = shell.run("python3 docs/examples/findings.py cib.crm corosync.conf; echo $?");
    output.assert_has("have not passed: fencing");
    output.assert_ends("\n1\n");
}

/// Runs the playbook on the file `cib.xml`, and returns its output.
fn play(shell: &mut Shell, arguments: &str) -> String {
    let environment = "PATH=$PWD:$PATH HOME=$PWD LC_ALL=C.UTF-8 CIB_file=$PWD/cib.xml";
    let inventory = "--inventory localhost, --connection local";
    shell.run(&format!("{environment} unshare --net --map-root-user ansible-playbook {inventory} {arguments} site.yml || true"))
}

#[test]
#[ignore = "offline: needs ansible-playbook and cibadmin"]
fn ansible_example_applies_only_changes_without_new_warnings() {
    if !require(
        "the Ansible example",
        &[Tool::Ansible, Tool::Cibadmin, Tool::Unshare],
    ) {
        return;
    }
    let Some(mut shell) = Shell::new() else {
        return;
    };
    let tasks = "import_tasks: docs/examples/apply-fencing.yml";
    let variables = "{fencing_spec: cluster.toml, fencing_accepted: [fence-shared-hypervisor, quorum-depends-on-one-hypervisor]}";
    shell.write(
        "site.yml",
        &format!(
            "- {{hosts: all, gather_facts: false, vars: {variables}, tasks: [{{{tasks}}}]}}\n"
        ),
    );
    shell.write("cluster.toml", SPECIFICATION);
    // Stand-ins for the probe.
    shell.write(
        "virsh",
        "#!/bin/sh\nprintf 'State: running\\nPersistent: yes\\n'\n",
    );
    shell.write("fence_legacy", "#!/bin/sh\n! grep -q bad-key\n");
    shell.run("chmod +x virsh fence_legacy");
    shell.write(
        "bad.toml",
        &SPECIFICATION.replace("/system", "/system?keyfile=/bad-key"),
    );
    let base = |policy| {
        format!(
            r#"<cib validate-with="pacemaker-3.0" admin_epoch="0" epoch="5" num_updates="0"><configuration>
<crm_config><cluster_property_set id="o"><nvpair id="q" name="no-quorum-policy" value="{policy}"/></cluster_property_set></crm_config>
<nodes><node id="1" uname="n1"/><node id="2" uname="n2"/><node id="3" uname="n3"/></nodes><resources/><constraints/>
</configuration><status/></cib>"#
        )
    };

    for (policy, arguments, expected, is_applied) in [
        (Some("ignore"), "", ["no-quorum-ignored", "failed=1"], false),
        (
            Some("stop"),
            "--extra-vars fencing_spec=missing.toml",
            ["non-zero return code", "\"changed\": false"],
            false,
        ),
        (
            None,
            "--extra-vars fencing_spec=bad.toml",
            ["CANNOT be fenced", "failed=1"],
            false,
        ),
        (None, "--check", ["changed=1", "failed=0"], false),
        (None, "", ["changed=1", "failed=0"], true),
        (None, "", ["changed=0", "failed=0"], true),
    ] {
        if let Some(policy) = policy {
            shell.write("cib.xml", &base(policy));
        }
        let output = play(&mut shell, arguments);
        assert!(
            expected.iter().all(|part| output.contains(part)),
            "{output}"
        );
        assert_eq!(
            shell.run("cat cib.xml").contains("fence-n1"),
            is_applied,
            "{output}"
        );
    }

    // Only the first node is online.
    let states = [(1, "true", "online", "member"), (2, "false", "offline", "down"), (3, "false", "offline", "down")].map(|(id, is_member, controller, state)| {
        format!(r#"<node_state id="{id}" uname="n{id}" in_ccm="{is_member}" crmd="{controller}" join="{state}" expected="{state}"/>"#)
    });
    let isolated = base("stop")
        .replace("<cib ", r#"<cib have-quorum="0" "#)
        .replace(
            "<status/>",
            &format!("<status>{}</status>", states.concat()),
        );
    shell.write("cib.xml", &isolated);
    for (ids, is_applied) in [
        ("gen/fence-race", false),
        ("gen/fence-race, gen/no-quorum", true),
    ] {
        let output = play(
            &mut shell,
            &format!("--extra-vars '{{fencing_forced: [{ids}]}}'"),
        );
        let cib = shell.run("cat cib.xml");
        assert_eq!(cib.contains("fence-n1"), is_applied, "{output}");
    }
}
