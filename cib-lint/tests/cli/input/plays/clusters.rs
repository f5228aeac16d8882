//! Each playbook and inventory gets the results that it gets alone.

use serde_json::{Value, json};

use super::{report, repository};
use crate::support::sandbox::Sandbox;

/// Variables that leave the cluster healthy, or break one thing each.
const VARIANTS: [&str; 6] = [
    "other: 1",
    "fencing: false",
    "fenced: []",
    "fenced: [n1]",
    "delay: 0",
    "fenced: \"{{ lookup('env', 'A') }}\"",
];
const HEALTHY: &str = VARIANTS[0];
const DISABLED: &str = VARIANTS[1];

/// How the clusters of a repository differ.
#[derive(Debug, Clone, Copy)]
enum Layout {
    Playbooks,
    Inventories,
}

impl Layout {
    const ALL: [Self; 2] = [Self::Playbooks, Self::Inventories];

    /// Creates a repository in which one role builds clusters with these names and variables.
    fn repository(self, clusters: &[(&str, &str)]) -> Sandbox {
        let sandbox = repository(&[]);
        let hosts = sandbox.read("hosts");
        for (name, variables) in clusters {
            match self {
                Self::Playbooks => {
                    sandbox.write("site.yml", "");
                    sandbox.write(
                        &format!("{name}.yml"),
                        format!("- hosts: web\n  vars: {{{variables}}}\n  roles: [ha]\n"),
                    );
                }
                Self::Inventories => {
                    sandbox.write("hosts", "");
                    sandbox.write(&format!("inventories/{name}/hosts"), &hosts);
                    sandbox.write(&format!("inventories/{name}/group_vars/web.yml"), variables);
                }
            }
        }
        sandbox
    }

    fn title(self, name: &str) -> String {
        match self {
            Self::Playbooks => format!("./{name}.yml with hosts"),
            Self::Inventories => format!("./site.yml with inventories/{name}/hosts"),
        }
    }
}

/// Returns the description, the checks and the findings of one cluster of a report.
fn results(report: &Value, cluster: usize) -> Value {
    let mut findings = Vec::new();
    for finding in report["findings"].as_array().unwrap() {
        if finding["clusters"]
            .as_array()
            .unwrap()
            .contains(&json!(cluster))
        {
            findings.push(
                [
                    "file",
                    "rule",
                    "effective_severity",
                    "message",
                    "help",
                    "primary",
                ]
                .map(|key| finding[key].to_string()),
            );
        }
    }
    findings.sort();
    let checks = &report["core_checks"].as_array().unwrap()[4 * cluster..][..4];
    json!([report["clusters"][cluster], checks, findings])
}

#[test]
#[ignore = "slow: many combinations"]
fn any_two_clusters_get_their_own_results() {
    for layout in Layout::ALL {
        let lint = |clusters: &[(&str, &str)]| report(&layout.repository(clusters), &["."]);
        let [first, second] = ["a", "b"].map(|name| {
            VARIANTS.map(|variables| (variables, results(&lint(&[(name, variables)]), 0)))
        });
        for (one, of_one) in &first {
            for (other, of_other) in &second {
                let both = lint(&[("a", one), ("b", other)]);
                assert_eq!(
                    [&results(&both, 0), &results(&both, 1)],
                    [of_one, of_other],
                    "{layout:?}: {one}, {other}"
                );
            }
        }
    }
}

#[test]
fn named_playbook_gets_the_results_of_its_folder() {
    let alone = "- hosts: db\n  tasks:\n    - command: pcs property set stonith-enabled=false\n      when: false\n";
    let nested = repository(&[
        ("site.yml", ""),
        ("playbooks/roles/other/tasks/main.yml", "[]"),
        ("playbooks/a.yml", "- hosts: web\n  roles: [ha]\n"),
    ]);
    for (sandbox, path) in [
        (Sandbox::new(&[("a.yml", alone.as_bytes())]), "./a.yml"),
        (nested, "./playbooks/a.yml"),
        (
            repository(&[
                ("site.yml", ""),
                ("roles/ha/tests/a.yml", "- hosts: web\n  roles: [ha]\n"),
            ]),
            "./roles/ha/tests/a.yml",
        ),
    ] {
        let [named, found] = [path, "."].map(|path| results(&report(&sandbox, &[path]), 0));
        assert_eq!(named, found);
    }
}

#[test]
fn shows_a_shared_finding_once_with_its_clusters() {
    for layout in Layout::ALL {
        let ran = layout
            .repository(&[("a", HEALTHY), ("b", DISABLED), ("c", DISABLED)])
            .run(&["."]);
        let titles = format!("{}, {}", layout.title("b"), layout.title("c"));
        assert_eq!(ran.stdout.matches("[fencing-disabled]").count(), 1);
        ran.assert_stdout_has(&format!("at once (in {titles})"));
        ran.assert_stderr_has(&format!("in 2 of 3 clusters ({titles})"));
    }
}

#[test]
fn inventory_without_the_hosts_is_no_cluster() {
    let report = report(&repository(&[("hosts-mail", "[mail]\nm1\n")]), &["."]);
    assert_eq!(report["clusters"].as_array().unwrap().len(), 1);
}

#[test]
#[ignore = "slow: many combinations"]
fn baseline_knows_a_finding_only_for_its_cluster() {
    let states = [
        [DISABLED, HEALTHY],
        [HEALTHY, DISABLED],
        [DISABLED, DISABLED],
    ];
    for layout in Layout::ALL {
        for before in states {
            let old = layout.repository(&[("a", before[0]), ("b", before[1])]);
            let saved = report(&old, &["."]).to_string();
            for after in states {
                let new = layout.repository(&[("a", after[0]), ("b", after[1])]);
                new.write("known.json", &saved);
                let is_worse = before != after && before != [DISABLED; 2];
                for baseline in ["known.json", old.0.path().to_str().unwrap()] {
                    let ran = new.run(&["--baseline", baseline, "."]);
                    assert_eq!(
                        ran.code,
                        i32::from(is_worse),
                        "{layout:?} {before:?} {after:?} {baseline}: {ran:?}"
                    );
                }
            }
        }
    }
}

#[test]
fn older_baseline_covers_all_plays_of_a_role() {
    for layout in Layout::ALL {
        let sandbox = layout.repository(&[("a", DISABLED), ("b", DISABLED)]);
        let mut saved = report(&sandbox, &["."]);
        for list in ["clusters", "findings", "core_checks"] {
            for item in saved[list].as_array_mut().unwrap() {
                item.as_object_mut()
                    .unwrap()
                    .retain(|key, _| !matches!(&**key, "clusters" | "inventory" | "verdicts"));
            }
        }
        sandbox.write("known.json", saved.to_string());
        let ran = sandbox.run(&["--baseline", "known.json", "."]);
        assert!(
            ran.code == 0
                && ran.stdout.lines().count() == 1
                && ran.stdout.contains("save the baseline again"),
            "{ran:?}"
        );
    }
}

#[test]
fn importing_two_playbooks_keeps_their_clusters_apart() {
    let play = |group: &str, fenced: &str| {
        format!(
            "- hosts: {group}[0]\n  tasks:
  - command: pcs cluster setup {group} {group}1 {group}2 {group}3\n- hosts: {group}\n  tasks:
  - command: pcs stonith create f fence_xvm pcmk_host_list={fenced}\n"
        )
    };
    for hosts in ["[db]\ndb[1:3]\n[web]\nweb[1:3]\n", "[web]\nweb[1:3]\n", ""] {
        let sandbox = Sandbox::new(&[("hosts", hosts.as_bytes())]);
        sandbox.write("db.yml", play("db", "db1,db2"));
        sandbox.write("web.yml", play("web", "web1,web2,web3"));
        sandbox.write("site.yml", "- hosts: all\n  tasks: [{command: date, register: now}]\n- import_playbook: db.yml\n- import_playbook: web.yml\n");
        let checks = &report(&sandbox, &["."])["core_checks"];
        assert_eq!(
            [&checks[0]["result"], &checks[4]["result"]],
            ["failed", "passed"],
            "{checks}"
        );
    }
}

#[test]
fn allow_needs_an_effect_in_only_one_cluster() {
    const ALLOW: &str =
        "# cib-lint: allow(fencing-disabled) a lab\n- command: pcs property set stonith-enabled=";
    let switched = format!("{ALLOW}false\n  when: not fencing\n");
    for (tasks, second, rule) in [
        (format!("{ALLOW}{{{{ fencing }}}}\n"), DISABLED, None),
        (
            format!("{ALLOW}{{{{ fencing }}}}\n"),
            HEALTHY,
            Some("allow-without-effect"),
        ),
        (switched.clone(), HEALTHY, None),
        (
            switched + "- command: pcs property set stonith-enabled=false\n",
            HEALTHY,
            Some("fencing-disabled"),
        ),
    ] {
        let sandbox = Layout::Inventories.repository(&[("a", HEALTHY), ("b", second)]);
        sandbox.write("roles/ha/tasks/main.yml", &tasks);
        sandbox.write("roles/ha/tasks/pause.yml", "");
        let findings = &report(&sandbox, &["."])["findings"];
        assert_eq!(
            [0, 1].map(|at| findings[at]["rule"].as_str()),
            [rule, None],
            "{tasks}"
        );
    }
}

#[test]
fn task_acts_on_the_cluster_of_its_host() {
    let play = |group: &str| {
        format!(
            "- hosts: {group}\n  tasks:
  - command: pcs cluster setup {group} {group}1 {group}2 {group}3
  - command: pcs property set stonith-enabled=false
  - command: pcs stonith create f fence_xvm pcmk_host_list={group}1,{group}2,{group}3\n"
        )
    };
    for (hosts, keyword, expected) in [
        ("all", "become: true", ["passed", "passed"]),
        ("db:web", "run_once: true", ["passed", "failed"]),
        ("web", "delegate_to: db1", ["passed", "failed"]),
        ("localhost", "delegate_to: web1", ["failed", "passed"]),
    ] {
        let sandbox = Sandbox::new(&[("hosts", b"[db]\ndb[1:3]\n[web]\nweb[1:3]\n")]);
        let last = format!(
            "- hosts: {hosts}\n  tasks:\n  - command: pcs property set stonith-enabled=true\n    {keyword}\n"
        );
        sandbox.write("site.yml", [play("db"), play("web"), last].concat());
        let checks = &report(&sandbox, &["."])["core_checks"];
        assert_eq!(
            [&checks[0]["result"], &checks[4]["result"]],
            expected,
            "{hosts}: {checks}"
        );
    }
}

#[test]
fn diff_of_named_playbooks_uses_their_variables() {
    let sandbox = Sandbox::new(&[]);
    for (name, last) in [("old.yml", 1), ("new.yml", 2)] {
        sandbox.write(name, format!("- hosts: db\n  vars: {{ip: 192.0.2.{last}}}\n  tasks:
  - command: pcs cluster setup db a b c\n  - command: pcs resource create vip IPaddr2 ip={{{{ ip }}}}\n"));
    }
    let ran = sandbox.run(&["diff", "old.yml", "new.yml"]);
    ran.assert_stdout_has("192.0.2.2");
}

#[test]
fn import_with_other_variables_hides_no_playbook() {
    for importer in [
        (
            "lab.yml",
            "- import_playbook: site.yml\n  vars: {fencing: true}\n",
        ),
        (
            "molecule/default/converge.yml",
            "- import_playbook: ../../site.yml\n",
        ),
    ] {
        let ran = repository(&[importer, ("hosts", "[web]\nn[1:2] fencing=False\n")]).run(&["."]);
        ran.assert_stdout_has("at once (in ./site.yml with hosts)");
    }
}
