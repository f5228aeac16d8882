//! A playbook that reaches a limit says so.

use super::{report, repository};

#[test]
fn reads_roles_beside_many_other_files() {
    let sandbox = repository(&[("group_vars/all.yml", "fencing: false")]);
    for number in 0..10_000 {
        sandbox.write(&format!("collections/{number}"), "");
    }
    let ran = sandbox.run(&["site.yml"]);
    assert!(
        ran.code == 1 && ran.stdout.contains("fencing-disabled"),
        "{ran:?}"
    );

    std::fs::rename(sandbox.path("roles"), sandbox.path("lib")).unwrap();
    sandbox.write("ansible.cfg", "[defaults]\nroles_path = lib\n");
    let ran = sandbox.run(&["site.yml"]);
    assert!(
        ran.code == 2 && ran.stderr.contains("more than 10000 files"),
        "{ran:?}"
    );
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
            assert!(notes.contains(note), "{notes}");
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
