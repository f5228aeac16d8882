//! The role `ha_cluster` gets its nodes and variables from the inventory.

use cib_tests::text::Assertions as _;

use super::layout::VAULT;
use super::report;
use crate::support::sandbox::Sandbox;

const PLAY: &str = "- hosts: proxy\n  roles: [redhat.rhel_system_roles.ha_cluster]\n";
const VARIABLES: &str = "ha_cluster_cluster_name: proxy
ha_cluster_hacluster_password: Kq81zzp
ha_cluster_resource_primitives:
  - {id: st, agent: 'stonith:fence_xvm', instance_attrs: [attrs: [{name: pcmk_host_list, value: p1 p2 p3}]]}
";
const FILE: &str = "group_vars/proxy/main.yml";
const FOUR_HOSTS: (&str, &str) = ("hosts", "[proxy]\np[1:3]\np4 word=Kq81zzp\n[web]\nw1\n");

fn repository(more: &[(&str, &str)]) -> Sandbox {
    let sandbox = Sandbox::new(&[]);
    let usual = [
        ("site.yml", PLAY),
        ("hosts", "[proxy]\np[1:3]\n"),
        (FILE, VARIABLES),
        ("group_vars/proxy/vault.yml", VAULT),
    ];
    for (name, text) in usual.iter().chain(more) {
        sandbox.write(name, text);
    }
    sandbox
}

/// Returns the result of the check of fencing for each cluster.
fn fencing(sandbox: &Sandbox, paths: &[&str]) -> Vec<serde_json::Value> {
    let report = report(sandbox, paths);
    let checks = report["core_checks"].as_array().unwrap().iter().step_by(4);
    checks.map(|check| check["result"].clone()).collect()
}

#[test]
fn reports_a_host_without_fencing() {
    let (healthy, broken) = (repository(&[]), repository(&[FOUR_HOSTS]));
    for paths in [&["."][..], &["site.yml"], &[FILE], &["site.yml", FILE]] {
        assert_eq!(fencing(&healthy, paths), ["passed"], "{paths:?}");
        assert_eq!(fencing(&broken, paths), ["failed"], "{paths:?}");
    }
    let old = healthy.0.path().to_str().unwrap();
    for command in [
        &["--format", "text", "."][..],
        &["--format", "html", "."],
        &["--baseline", old, "."],
        &["diff", "--fail-on=regression", old, "."],
        &["fencing", FILE],
        &["fencing", "site.yml"],
    ] {
        let ran = broken.run(command);
        assert!(
            ran.code == 1 && ran.stdout.contains("p4") && !ran.stdout.contains("Kq81"),
            "{command:?}: {ran:?}"
        );
    }
}

#[test]
fn combines_the_variables_as_ansible_does() {
    let off = "ha_cluster_cluster_properties: [attrs: [{name: stonith-enabled, value: 'false'}]]";
    let two_plays = PLAY.to_owned() + &PLAY.replace("proxy", "web");
    for (files, expected) in [
        (&[FOUR_HOSTS, ("site.yml", "")][..], &["failed"][..]),
        (&[("group_vars/all.yml", off)], &["failed"]),
        (
            &[("inventory.yml", "plugin: aws_ec2")],
            &["passed", "not-checked"],
        ),
        (&[("host_vars/p2.yml", off)], &["passed", "failed"]),
        (
            &[("host_vars/p3.yml", "ha_cluster: {node_name: other}")],
            &["failed"],
        ),
        (
            &[
                ("hosts", "[proxy]\np1\np2\nthird\n"),
                ("host_vars/third.yml", "ha_cluster: {node_name: p3}"),
            ],
            &["passed"],
        ),
        (
            &[
                FOUR_HOSTS,
                ("host_vars/p4.yml", "ha_cluster_cluster_present: false"),
            ],
            &["passed"],
        ),
        (&[("hosts-new", FOUR_HOSTS.1)], &["passed", "failed"]),
        (&[("group_vars/proxy/more.yml", VAULT)], &["not-checked"]),
        (
            &[
                ("hosts", "[proxy]\np[1:3]\n[web]\nw[1:3]\n"),
                ("site.yml", &two_plays),
                ("group_vars/web.yml", VARIABLES),
            ],
            &["passed", "failed"],
        ),
        (
            &[
                (
                    "roles/ha_cluster/defaults/main.yml",
                    "ha_cluster_cluster_present: true\nha_cluster_cluster_name: a",
                ),
                (
                    "roles/ha_cluster/tasks/main.yml",
                    "- command: pcs resource create a Dummy",
                ),
            ],
            &["passed"],
        ),
    ] {
        assert_eq!(fencing(&repository(files), &["."]), expected, "{files:?}");
    }
}

#[test]
fn baseline_of_the_variables_alone_still_applies() {
    let text = format!("{VARIABLES}ha_cluster_totem: {{optoins: []}}\n");
    let saved = report(&repository(&[(FILE, &text), ("hosts", "")]), &["."]).to_string();
    let sandbox = repository(&[(FILE, &text), ("known.json", &saved)]);
    assert_eq!(sandbox.run(&["."]).code, 1);
    assert_eq!(sandbox.run(&["--baseline", "known.json", "."]).code, 0);
}

#[test]
fn fills_in_values_but_no_secrets() {
    let text = VARIABLES.replace(
        "p1 p2 p3}",
        "'{{ fenced }}'}, {name: passwd, value: '{{ word }}'}",
    ) + "fenced: p1 p2\nword: Kq81zzp\n";
    let sandbox = repository(&[(FILE, &text)]);
    for command in [&["--format", "html", "."][..], &["export", "site.yml"]] {
        let output = sandbox.run(command).stdout;
        output.assert_has("p3");
        output.assert_lacks("Kq81");
    }
    sandbox
        .run(&["."])
        .assert_stdout_has("[node-without-fencing] `p3`");
}

#[test]
fn settings_beside_the_variables_apply() {
    let settings = (
        "group_vars/cib-lint.toml",
        "ignore = ['node-without-fencing']",
    );
    let ran = repository(&[FOUR_HOSTS, ("cib-lint.toml", ""), settings]).run(&["."]);
    assert_eq!(ran.code, 0, "{ran:?}");
}

#[test]
fn unrelated_tasks_hide_no_missing_fencing() {
    let variables = "ha_cluster_resource_primitives: [{id: a, agent: 'systemd:a'}]";
    let device = "pcs stonith create f fence_xvm";
    for (hosts, command, is_missing) in [
        ("proxy", "pcs resource defaults update priority=1", true),
        ("web", device, true),
        ("proxy", device, false),
    ] {
        let play = format!("{PLAY}- hosts: {hosts}\n  tasks: [command: {command}]\n");
        let ran = repository(&[FOUR_HOSTS, (FILE, variables), ("site.yml", &play)]).run(&["."]);
        assert_eq!(
            ran.stdout.contains("error[no-fence-device]"),
            is_missing,
            "{play}: {ran:?}"
        );
    }
}
