//! A playbook that reaches a limit says so.

use cib_tests::text::Assertions as _;

use super::{report, repository};

#[test]
fn reads_roles_beside_many_other_files() {
    let sandbox = repository(&[("group_vars/all.yml", "fencing: false")]);
    for number in 0..10_000 {
        sandbox.write(&format!("collections/{number}"), "");
    }
    let ran = sandbox.run(&["site.yml"]);
    assert_eq!(ran.code, 1, "{ran:?}");
    ran.assert_stdout_has("fencing-disabled");

    std::fs::rename(sandbox.path("roles"), sandbox.path("lib")).unwrap();
    sandbox.write("ansible.cfg", "[defaults]\nroles_path = lib\n");
    let ran = sandbox.run(&["site.yml"]);
    assert_eq!(ran.code, 2, "{ran:?}");
    ran.assert_stderr_has("more than 10000 files");
}

#[test]
fn names_each_limit() {
    let items =
        "- command: pcs resource create s{{ item }} Dummy\n  loop: '{{ range(2000) | list }}'\n";
    let steps = format!(
        "- debug:\n  vars: {{many: [{}]}}\n  when: many\n  loop: '{{{{ range(900) | list }}}}'\n",
        "a,".repeat(900)
    );
    for (file, note) in [
        (("hosts", "[web]\nn[1:40]\n"), "limit of 32 hosts"),
        (("roles/ha/tasks/pause.yml", items), "limit of 1000 items"),
        (("roles/ha/tasks/pause.yml", &steps), "exceeds the limit"),
    ] {
        for path in [".", "site.yml"] {
            let notes = report(&repository(&[file]), &[path])["not_checked"].to_string();
            notes.assert_has(note);
        }
    }
}

#[test]
fn checks_any_number_of_inventories() {
    let sandbox = repository(&[]);
    for number in 0..10 {
        sandbox.write(&format!("hosts-{number}"), sandbox.read("hosts"));
    }
    assert_eq!(
        report(&sandbox, &["."])["clusters"]
            .as_array()
            .unwrap()
            .len(),
        11
    );
}

#[test]
fn names_limits_of_templates_and_values() {
    let (variables, tasks) = ("group_vars/all.yml", "roles/ha/tasks/pause.yml");
    let off = "pcs property set stonith-enabled=false";
    let references: Vec<_> = (0..16)
        .map(|at| format!("v{at}: '{{{{ v{} }}}}'\n", at + 1))
        .collect();
    let groups: Vec<_> = (0..32)
        .map(|at| format!("[g{at}:children]\ng{}\n", at + 1))
        .collect();
    for (file, text, note) in [
        (
            variables,
            format!("fencing: '{{{{ false{} }}}}'", " or false".repeat(501)),
            "500 operators",
        ),
        (
            variables,
            format!("fencing: '{{{{ v0 }}}}'\n{}v16: false", references.concat()),
            "16 nested variables",
        ),
        (
            variables,
            "fencing: '{% for i in range(9000) %}{% set a = i %}{% endfor %}no'".to_owned(),
            "20000 steps",
        ),
        (
            variables,
            format!("fencing: {}", "a".repeat(66_000)),
            "65536 bytes",
        ),
        (
            tasks,
            format!("- command: {off} a={}", "{{ delay }}".repeat(251)),
            "250 tags",
        ),
        (
            tasks,
            format!(
                "- shell: '{{% if ansible_a %}}{}{off}{{% endif %}}'",
                "true{% elif ansible_b %}".repeat(32)
            ),
            "32 branches",
        ),
        (
            tasks,
            format!(
                "- set_fact:\n    fencing: {}{}",
                "[".repeat(34),
                "]".repeat(34)
            ),
            "32 levels",
        ),
        (
            tasks,
            format!("- set_fact:\n    fencing: [{}]", "a,".repeat(20_001)),
            "20000 items",
        ),
        (
            "hosts",
            format!("[web]\nn1\nn2\n[g32:children]\nweb\n{}", groups.concat()),
            "32 nested groups",
        ),
    ] {
        let notes = report(&repository(&[(file, &text)]), &["site.yml"])["not_checked"].to_string();
        notes.assert_has(note);
    }
}
