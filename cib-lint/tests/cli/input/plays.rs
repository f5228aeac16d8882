//! An Ansible playbook or role is checked as one cluster.

mod ansible;
mod clusters;
mod conditions;
mod layout;
mod limits;
mod system_role;
mod variables;

use cib_tests::text::Assertions as _;
use serde_json::Value;

use crate::support::sandbox::Sandbox;

const TASKS: &str = "\
- command: pcs cluster setup shop {{ groups['web'] | join(' ') }} --start
  run_once: true
- import_tasks: pause.yml
- command: pcs property set stonith-enabled={{ fencing }}
- shell: >
    pcs stonith create off-{{ item }} fence_ipmilan pcmk_host_list={{ item }} ip={{ hostvars[item].board }}
    username=admin password={{ word }} {% if delay %}pcmk_delay_max={{ delay }}{% endif %}
  loop: '{{ fenced }}'
  when: fencing | bool
- command: pcs resource create vip IPaddr2 ip={{ ansible_default_ipv4.address }}
- command: pcs property set maintenance-mode=false
";

fn repository(more: &[(&str, &str)]) -> Sandbox {
    let sandbox = Sandbox::new(&[]);
    let usual = [
        ("site.yml", "- hosts: web\n  roles: [ha]\n"),
        ("hosts", "[web]\nn1 board=192.0.2.1\nn2 board=192.0.2.2\n"),
        ("roles/ha/tasks/main.yml", TASKS),
        (
            "roles/ha/tasks/pause.yml",
            "- command: pcs property set maintenance-mode=true\n",
        ),
        (
            "roles/ha/defaults/main.yml",
            "fencing: true\nword: Kq81zzp\ndelay: 15\nfenced: '{{ groups.web }}'\n",
        ),
    ];
    for (name, text) in usual.iter().chain(more) {
        sandbox.write(name, text);
    }
    sandbox
}

/// Returns the JSON report.
fn report(sandbox: &Sandbox, arguments: &[&str]) -> Value {
    let ran = sandbox.run(&[&["--format", "json"], arguments].concat());
    serde_json::from_str(&ran.stdout).unwrap()
}

#[test]
fn runs_the_core_checks_with_the_variables() {
    for (file, text, rule) in [
        ("group_vars/all.yml", "other: 1", ""),
        ("group_vars/web.yml", "fencing: no", "fencing-disabled"),
        ("group_vars/all/a.yml", "fenced: []", "no-fence-device"),
        ("group_vars/all", "fenced: [n1]", "node-without-fencing"),
        ("roles/ha/vars/main.yml", "delay: 0", "fence-race"),
        ("host_vars/n2.yml", "board: 192.0.2.1", "fence-board-shared"),
        (
            "group_vars/all.yml",
            "fenced: \"{{ lookup('env', 'A') }}\"",
            "",
        ),
        ("group_vars/all.yml", "fencing: '{{ fencing }}'", ""),
        (
            "site.yml",
            "- hosts: web\n  vars: {fenced: []}\n  roles: [ha, elsewhere]",
            "",
        ),
    ] {
        for path in [".", "site.yml"] {
            let ran = repository(&[(file, text)]).run(&[path]);
            assert!(
                ran.stdout.contains(rule) && !ran.stdout.contains("maintenance"),
                "{text}: {ran:?}"
            );
            assert_eq!(ran.code == 0, rule.is_empty(), "{text}: {ran:?}");
        }
    }
}

#[test]
fn points_at_the_task_and_the_variable_without_secrets() {
    let sandbox = repository(&[("group_vars/all.yml", "a: Kq81zzp\nfencing: false\n")]);
    sandbox
        .run(&["."])
        .assert_stdout_has("roles/ha/tasks/main.yml:4:45: error[fencing-disabled]");
    for format in ["text", "json", "html", "sarif"] {
        let report = sandbox.run(&["--format", format, "."]).stdout;
        report.assert_has("group_vars/all.yml");
        report.assert_lacks("Kq81");
        repository(&[])
            .run(&["-v", "--format", format, "."])
            .assert_stdout_lacks("Kq81");
    }
}

#[test]
fn findings_can_be_accepted() {
    let sandbox = repository(&[("group_vars/all.yml", "fencing: false\n")]);
    sandbox.run(&["-o", "json:known.json", "."]);
    assert_eq!(sandbox.run(&["--baseline", "known.json", "."]).code, 0);
    sandbox.write("roles/ha/tasks/main.yml", "# cib-lint: allow(fencing-disabled) a lab\n- command: pcs property set stonith-enabled={{ fencing }}\n");
    sandbox.run(&["."]).assert_stdout_lacks("fencing-disabled");
}

#[test]
fn excludes_found_files_only() {
    let sandbox = repository(&[(
        "tests/lab/off.sh",
        "pcs property set stonith-enabled=false\n",
    )]);
    assert_eq!(sandbox.run(&["."]).code, 1);
    assert_eq!(sandbox.run(&["--exclude", "*.sh", "."]).code, 0);
    sandbox.write("cib-lint.toml", "exclude = ['/tests/']");
    assert_eq!(sandbox.run(&["."]).code, 0);
    assert_eq!(sandbox.run(&["tests"]).code, 1);
}

#[test]
fn other_files_are_no_alarm() {
    let ran = repository(&[
        ("NOTICE.md", "<!-- generated -->\n\nSend us your configuration.\n"),
        ("a.xml.j2", "<constraints>\n{% for n in all %}\n<rsc_location id='{{ n }}' rsc='a' node='{{ n }}' score='1'/>\n{% endfor %}\n</constraints>\n"),
        ("test.yml", "- vars:\n    a: \"{{\n      b\n    }}\"\n    wanted:\n      - ' Resource: a (class=ocf provider=heartbeat type=IPaddr2)'\n  command: pcs status\n"),
        ("agents/IPaddr3", "#!/bin/sh\necho '<resource-agent/>'\n"),
        ("logback.xml", "<configuration><appender name='a'/></configuration>"),
        ("own.sh", "pcs resource create a ocf:heartbeat:IPaddr3\n"),
    ]).run(&["."]);
    assert_eq!(ran.code, 0, "{ran:?}");
}

#[test]
fn follows_what_ansible_runs() {
    const OFF: &str = "- command: pcs property set stonith-enabled=false\n";
    const SETUP: &str = "- command: pcs cluster setup shop n1 n2\n";
    const BY_VARIABLE: &str = "- command: pcs property set stonith-enabled={{ fencing }}\n";
    let handler = (
        "roles/ha/handlers/main.yml",
        "- name: done\n  command: pcs property set stonith-enabled=true\n",
    );
    let lookup = (
        "group_vars/all.yml",
        "fencing: \"{{ lookup('env', 'A') }}\"",
    );
    let notifies = format!("{OFF}  notify: done\n");
    for (tasks, file, code, expected) in [
        (&*notifies, handler, 0, ""),
        (
            &format!("{notifies}  changed_when: false\n"),
            handler,
            1,
            "fencing-disabled",
        ),
        (&format!("{OFF}  tags: [never]\n"), handler, 0, "do not run"),
        (
            "- include_tasks: f_{{ delay }}.yml\n",
            ("roles/ha/tasks/f_0.yml", OFF),
            0,
            "do not run",
        ),
        (
            BY_VARIABLE,
            (
                "hosts",
                "web:\n  hosts:\n    n1: {fencing: false}\n    n2:\n",
            ),
            1,
            "fencing-disabled",
        ),
        (
            &format!("{BY_VARIABLE}- command: pcs cluster stop --all\n"),
            lookup,
            0,
            "which a variable decides",
        ),
        (SETUP, lookup, 0, "defines no device"),
    ] {
        let ran = repository(&[
            ("roles/ha/tasks/main.yml", tasks),
            ("roles/ha/tasks/pause.yml", ""),
            ("roles/ha/tasks/f_15.yml", ""),
            file,
        ])
        .run(&["."]);
        assert!(
            ran.code == code && (ran.stdout.contains(expected) || ran.stderr.contains(expected)),
            "{tasks}: {ran:?}"
        );
    }
}
