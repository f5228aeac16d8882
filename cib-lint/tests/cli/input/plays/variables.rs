//! A variable has the value that Ansible gives it, or is unknown with a note.

use std::os::unix::fs::symlink;

use super::layout::VAULT;
use crate::support::sandbox::{RunOutput, Sandbox};

const OFF: &str = "fencing: false\n";
const ON: &str = "fencing: true\n";
const TASKS: &str = "roles/ha/tasks/main.yml";
const SWITCH: &str = "- command: pcs property set stonith-enabled={{ fencing }}\n";

/// Returns a repository in which the role enables fencing by default.
fn repository(more: &[(&str, &str)]) -> Sandbox {
    let sandbox = Sandbox::new(&[]);
    let usual = [
        ("site.yml", "- hosts: web\n  roles: [ha]\n"),
        ("hosts", "[web]\nn1\nn2\n"),
        (TASKS, SWITCH),
        ("roles/ha/defaults/main.yml", ON),
    ];
    for (name, text) in usual.iter().chain(more) {
        sandbox.write(name, text);
    }
    sandbox
}

fn lint(sandbox: &Sandbox, path: &str) -> RunOutput {
    sandbox.run(&["--format", "json", path])
}

fn is_disabled(ran: &RunOutput) -> bool {
    ran.stdout.contains("fencing is disabled (")
}

#[track_caller]
fn assert_unknown(ran: &RunOutput, note: &str) {
    assert!(!is_disabled(ran), "{ran:?}");
    assert!(ran.stdout.contains(note), "{note}: {ran:?}");
    ran.assert_stdout_has("which a variable decides");
}

#[test]
fn takes_the_value_that_ansible_takes() {
    let include = "- hosts: web\n  tasks:\n    - include_role: {name: other}\n    - import_role: {name: ha}\n";
    let priority = "[web]\nn1\n[a]\nn1\n[a:vars]\nansible_group_priority=9\nfencing=False\n[web:vars]\nfencing=True\n";
    let by_system = format!("- include_vars: Debian.yml\n{SWITCH}");
    for files in [
        &[
            ("group_vars/web/a.yml", OFF),
            ("group_vars/web/a.yml.bak", ON),
            ("group_vars/web/b~", ON),
        ][..],
        &[("group_vars/web/a.yml", OFF), ("group_vars/web.yml", ON)],
        &[("hosts", "[web]\nn1 fencing=false # it's not fencing=true\n")],
        &[("hosts", "[web]\nn1\n[web:vars]\nfencing=False # for now\n")],
        &[("hosts", priority)],
        &[
            ("site.yml", include),
            ("roles/other/vars/main.yml", ON),
            ("group_vars/web.yml", OFF),
        ],
        &[
            ("site.yml", "- import_playbook: a/b.yml\n"),
            ("a/b.yml", "- hosts: web\n  roles: [ha]\n"),
            ("a/group_vars/web.yml", OFF),
        ],
        &[
            ("ansible.cfg", "[defaults]\ninventory = env/lab\n"),
            ("env/lab/all", "[web]\nn1 fencing=no\n"),
        ],
        &[
            ("ansible.cfg", "[defaults]\ninventory = sites/live/hosts\n"),
            ("sites/live/hosts", "[web]\nn1\n"),
            ("sites/test/hosts", "[web]\nt1 fencing=no\n"),
        ],
        &[
            ("environments/lab/hosts", "[web]\nt1\n"),
            ("environments/lab/group_vars/web.yml", OFF),
        ],
        &[
            (TASKS, &by_system),
            ("roles/ha/tasks/Debian.yml", "[]\n"),
            ("roles/ha/vars/Debian.yml", OFF),
        ],
        &[(
            "group_vars/web.yml",
            "text: 'one\ntwo'\nlist: [\na,\nb]\nfencing:\tfalse\n",
        )],
    ] {
        for path in [".", "site.yml"] {
            let ran = lint(&repository(files), path);
            assert!(is_disabled(&ran), "{files:?}: {ran:?}");
        }
    }
}

#[test]
fn follows_links_within_the_folder_only() {
    let outside = Sandbox::new(&[("all.yml", OFF.as_bytes())]);
    let sandbox = repository(&[("shared/all.yml", OFF)]);
    symlink("shared", sandbox.path("group_vars")).unwrap();
    symlink(".", sandbox.path("shared/cycle")).unwrap();
    assert!(is_disabled(&lint(&sandbox, ".")));
    let sandbox = repository(&[]);
    symlink(outside.0.path(), sandbox.path("group_vars")).unwrap();
    assert_unknown(
        &lint(&sandbox, "."),
        "group_vars` (a link out of the folder)",
    );
}

#[test]
fn unread_source_hides_only_what_it_overrides() {
    let large = format!("{OFF}#{}\n", "x".repeat(1 << 20));
    let plays = |more: &str| format!("- hosts: web\n  {more}\n  roles: [ha]\n");
    let (missing, dynamic) = (
        plays("vars_files: [local.yml]"),
        plays("pre_tasks: [include_vars: '{{ ansible_distribution }}.yml']"),
    );
    for (files, note) in [
        (&[("group_vars/web.yml", VAULT)][..], "web.yml` (encrypted)"),
        (
            &[("group_vars/web.yml", &large)],
            "web.yml` (larger than 1 MiB)",
        ),
        (
            &[("group_vars/web.yml", OFF), (".gitignore", "group_vars\n")],
            "web.yml` (excluded or ignored)",
        ),
        (
            &[("group_vars/web.yml", "fencing: false\nlist:\n\t- a\n")],
            "invalid YAML",
        ),
        (&[("hosts", VAULT)], "hosts` (encrypted)"),
        (&[("site.yml", &missing)], "`local.yml` (not found)"),
        (
            &[("site.yml", &dynamic), ("vars/Debian.yml", OFF)],
            "Debian.yml` (may or may not apply)",
        ),
        (
            &[
                ("hosts", ""),
                ("inventory/a", "[web]\nn1\n"),
                ("inventory/b", "[all:vars]\nfencing=no\n"),
            ],
            "inventory/b` (may",
        ),
        (
            &[
                ("hosts", ""),
                ("inventory/a", "[web]\nn1\n"),
                ("inventory/b.yml", "plugin: aws_ec2\n"),
            ],
            "(decided at run time)",
        ),
    ] {
        let sandbox = repository(files);
        for path in [".", "site.yml"] {
            let ran = lint(&sandbox, path);
            assert_unknown(&ran, note);
            assert_eq!(
                ran.code,
                if note == "invalid YAML" { 2 } else { 0 },
                "{ran:?}"
            );
        }
        sandbox.write(TASKS, format!("{SWITCH}  vars: {{fencing: false}}\n"));
        // Only an included file overrides the variables of a task.
        assert_eq!(
            is_disabled(&lint(&sandbox, ".")),
            !note.contains("Debian"),
            "{note}"
        );
    }
}

#[test]
fn task_that_needs_an_override_is_no_pass_and_no_alarm() {
    let task = "- command: pcs property set stonith-enabled=false\n  when: not fencing\n";
    let ran = lint(
        &repository(&[(TASKS, task), ("group_vars/all.yml", VAULT)]),
        ".",
    );
    assert!(
        ran.code == 0
            && !is_disabled(&ran)
            && ran.stdout.contains("cannot follow")
            && ran.stdout.contains("(encrypted)"),
        "{ran:?}"
    );
}

#[test]
fn names_its_assumptions() {
    let ran = lint(
        &repository(&[
            ("hosts", ""),
            ("site.yml", "- hosts: web\n  roles: [ha, galaxy.ntp]\n"),
        ]),
        ".",
    );
    let note = "no variable is overridden by `galaxy.ntp` (not followed), an inventory (not found)";
    ran.assert_stdout_has(note);
}

#[test]
fn compares_numbers_as_numbers() {
    let task = |condition| {
        format!("- command: pcs property set stonith-enabled=true\n  when: {condition}\n")
    };
    for (file, text, condition, is_idle) in [
        ("hosts", "[web]\nn1\n[web:vars]\nsize=0\n", "size > 0", true),
        ("hosts", "[web]\nn1 size=2\n", "size == 2", false),
        ("hosts", "[web]\nn1 size=2\n", "size != 2", true),
        ("group_vars/all.yml", "size: 0.5\n", "size >= 1", true),
        // This is an error in Ansible, so it is unknown.
        ("group_vars/all.yml", "size: '0'\n", "size < 1", false),
        (
            "group_vars/all.yml",
            "size: '{% if true %}False{% endif %}'\n",
            "size",
            true,
        ),
    ] {
        let ran = lint(&repository(&[(file, text), (TASKS, &task(condition))]), ".");
        assert_eq!(
            ran.stdout.contains("do not run"),
            is_idle,
            "{text}: {ran:?}"
        );
    }
}

#[test]
#[ignore = "slow: large input"]
fn deep_expression_is_unknown() {
    for (start, repeated) in [
        ("1", " + 1"),
        ("a", ".b"),
        ("1", " | int"),
        ("1", " and 1"),
        ("1", " if 1 else 1"),
    ] {
        for count in [240, if repeated == " + 1" { 50_000 } else { 3000 }] {
            let code = format!("{start}{}", repeated.repeat(count));
            let tasks = format!(
                "- command: pcs property set a={{{{ {code} }}}} b={{{{ c }}}}\n  when: {code}\n{SWITCH}"
            );
            let variables = format!("c: 'x{{{{ {code} }}}}'\n{OFF}");
            let ran = lint(
                &repository(&[(TASKS, &tasks), ("group_vars/all.yml", &variables)]),
                ".",
            );
            assert!(is_disabled(&ran), "{repeated}: {}", ran.stderr);
        }
    }
}

#[test]
fn output_never_replaces_a_file_of_the_play() {
    let files = [
        ("group_vars/all.yml", VAULT),
        ("ansible.cfg", "[defaults]\n"),
    ];
    for name in [
        "hosts",
        "roles/ha/defaults/main.yml",
        "group_vars/all.yml",
        "ansible.cfg",
    ] {
        for path in [".", "site.yml"] {
            let sandbox = repository(&files);
            let before = sandbox.read(name);
            assert_eq!(sandbox.run(&["-o", name, path]).code, 2, "{name}");
            assert_eq!(sandbox.read(name), before);
        }
    }
    let sandbox = repository(&files);
    for _ in 0..2 {
        assert_eq!(
            sandbox
                .run(&["-o", "report", "-o", "json:report.json", "."])
                .code,
            0
        );
    }
}
