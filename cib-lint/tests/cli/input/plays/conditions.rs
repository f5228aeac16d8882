//! A condition is true, false or unknown, and a command that may not run decides nothing.

use cib_tests::text::Assertions as _;

use crate::support::sandbox::{RunOutput, Sandbox};

const SETUP: &str = "pcs cluster setup db a b c";
const DEVICE: &str = "pcs stonith create fence fence_xvm pcmk_host_list=a,b,c";
const SERVICE: &str = "pcs resource create vip IPaddr2 ip=192.0.2.1";
const DISABLE: &str = "pcs property set stonith-enabled=false";
const ENABLE: &str = "pcs property set stonith-enabled=true";

/// Lints a playbook without an inventory. Each task is a command and its condition.
fn lint(tasks: &[(&str, &str)]) -> RunOutput {
    let tasks = tasks.iter().map(|(command, condition)| {
        format!("    - shell: \"{command}\"\n      when: \"{condition}\"\n")
    });
    let variables =
        format!("{{up: true, down: false, both: '{{{{ fact and down }}}}', call: {DISABLE}}}");
    let text = format!(
        "- hosts: db\n  vars: {variables}\n  tasks:\n{}",
        tasks.collect::<Vec<_>>().concat()
    );
    Sandbox::new(&[("site.yml", text.as_bytes())]).run(&["site.yml"])
}

#[test]
fn conditions_have_three_values() {
    for (condition, value) in [
        ("fact and down", Some(false)),
        ("fact or up", Some(true)),
        ("fact and up", None),
        ("fact or down", None),
        ("fact and down or up", Some(true)),
        ("fact or up and down", None),
        ("(fact or up)and(fact or not down)", Some(true)),
        ("not (fact or up)", Some(false)),
        ("not down and fact", None),
        ("fact == 'é and down'", None),
        ("fact and down if fact else up", None),
        ("both | bool", Some(false)),
    ] {
        let is_disabled = |tasks: &[_]| lint(tasks).stdout.contains("error[fencing-disabled]");
        let may_run = is_disabled(&[(DISABLE, condition)]);
        let may_not_run = is_disabled(&[(DISABLE, "up"), (ENABLE, condition)]);
        assert_eq!(
            (may_run, may_not_run),
            (value != Some(false), value != Some(true)),
            "{condition}"
        );
    }
}

#[test]
fn unset_switch_is_named_and_no_error() {
    for switch in [
        "lab | default(false)",
        "not lab | d(false) | bool",
        "lab is defined",
        "ansible_virtual and lab | default(false)",
    ] {
        for guarded in [
            &[(DEVICE, switch)][..],
            &[(DEVICE, "up"), (DISABLE, switch)],
        ] {
            let ran = lint(&[&[(SETUP, "up"), (SERVICE, "up")], guarded].concat());
            assert!(
                ran.code == 0 && ran.stderr.contains("no file sets `lab`"),
                "{guarded:?}: {ran:?}"
            );
            let has_device = guarded.len() == 1 && switch.starts_with("not");
            assert_eq!(
                ran.stderr.contains("Passed"),
                has_device,
                "{guarded:?}: {ran:?}"
            );
        }
    }
}

#[test]
fn mistakes_that_no_switch_chooses_are_reported() {
    let wrong = "pcs resource create vip IPaddr2 ip=192.0.2.300";
    for task in [
        (wrong, "vip is defined"),
        (wrong, "create | default(false)"),
        (wrong, "create | default(true)"),
        (DISABLE, "inventory_hostname == first"),
        (DISABLE, "groups.db is defined"),
    ] {
        assert_eq!(lint(&[task]).code, 1, "{task:?}");
    }
}

#[test]
fn skipped_tasks_are_only_named() {
    for command in [DISABLE, "{{ call }}"] {
        let ran = lint(&[(SERVICE, "up"), (command, "down")]);
        assert!(
            ran.stdout.is_empty()
                && ran
                    .stderr
                    .contains("do not run with these variables: site.yml:6"),
            "{ran:?}"
        );
    }
}

#[test]
fn only_a_certain_setup_tells_the_release() {
    const OLD_SETUP: &str = "pcs cluster setup --name db a b c";
    const OLD: &str = "pcs cluster auth a b c";
    const NEW: &str = "pcs host auth a b c";
    for (tasks, is_rejected) in [
        ([(OLD, "up"), (SETUP, "up")], true),
        ([(NEW, "up"), (OLD_SETUP, "up")], true),
        ([(OLD, "fact"), (SETUP, "fact")], true),
        ([(OLD, "fact"), (SETUP, "not fact")], false),
        ([(NEW, "fact"), (OLD_SETUP, "not fact")], false),
        (
            [
                (NEW, "up"),
                (
                    "pcs cluster setup {% if fact %}--name{% endif %} db a b",
                    "up",
                ),
            ],
            false,
        ),
        (
            [(OLD, "up"), ("pcs cluster setup {{ flag }} db a b", "up")],
            false,
        ),
        (
            [
                ("pcs cluster auth a || pcs host auth a", "up"),
                (SETUP, "up"),
            ],
            false,
        ),
    ] {
        let ran = lint(&tasks);
        assert_eq!(
            ran.stdout.contains("command-unsupported"),
            is_rejected,
            "{tasks:?}: {ran:?}"
        );
    }
}

/// Returns the lines of the report about commands that pcs rejects.
fn rejections(tasks: &[(&str, &str)]) -> Vec<String> {
    let ran = lint(tasks);
    let lines = ran
        .stdout
        .lines()
        .filter(|line| line.contains("[command-unsupported]"));
    lines.map(str::to_owned).collect()
}

#[test]
fn old_setup_among_new_commands_is_the_mistake() {
    let found = rejections(&[
        ("pcs host auth a b c", "up"),
        ("pcs cluster setup --name db a b c", "up"),
        ("pcs resource defaults update resource-stickiness=100", "up"),
    ]);
    let message = "reject this use of `--name`, but other commands here need such a release";
    assert!(found.len() == 1 && found[0].contains(message), "{found:?}");
}

#[test]
fn new_command_in_an_old_script_is_the_mistake() {
    let setup = ("pcs cluster setup --name db a b c", "up");
    let new = "pcs resource defaults update resource-stickiness=100";
    for tasks in [
        &[("pcs cluster auth a b c", "up"), setup, (new, "up")][..],
        &[setup, (new, "fact")],
    ] {
        let found = rejections(tasks);
        assert!(
            found.len() == 1 && found[0].contains("`update`"),
            "{found:?}"
        );
    }
}

#[test]
fn follows_standby_and_its_end() {
    for end in [
        "pcs node unstandby a",
        "pcs node unstandby --all",
        "pcs status",
    ] {
        let ran = lint(
            &[SETUP, DEVICE, SERVICE, "pcs node standby a", end].map(|command| (command, "up")),
        );
        ran.assert_stdout_lacks("command-not-checked");
        assert_eq!(
            ran.stdout.contains("standby"),
            end == "pcs status",
            "{ran:?}"
        );
    }
}

#[test]
fn follows_standby_that_depends_on_a_fact() {
    let fact = "ansible_os_family == 'RedHat'";
    let ran = lint(&[
        (SETUP, "up"),
        ("pcs node standby a", fact),
        (DEVICE, "up"),
        ("pcs node unstandby a", fact),
    ]);
    assert_eq!(ran.code, 0, "{ran:?}");
}

#[test]
fn unrelated_switch_hides_no_missing_fencing() {
    for command in ["pcs status", "pcs property set maintenance-mode=true"] {
        let ran = lint(&[
            (SETUP, "up"),
            (SERVICE, "up"),
            (command, "debug | default(false)"),
        ]);
        ran.assert_stdout_has("error[no-fence-device]");
        ran.assert_stdout_lacks("maintenance");
    }
}

/// Lints a playbook that sets up a cluster, registers `state`, and then has these tasks from line 8 on.
fn lint_after_setup(tasks: &str) -> RunOutput {
    let text = format!(
        "- hosts: db\n  tasks:\n    - shell: {SETUP}\n    - shell: {DEVICE}\n    - shell: {SERVICE}
    - shell: pcs property config\n      register: state\n    {}\n",
        tasks.replace('\n', "\n    ")
    );
    Sandbox::new(&[("site.yml", text.as_bytes())]).run(&["--format", "json", "site.yml"])
}

/// Returns the severity and message of a rule's finding, and the status of the fencing check.
fn verdict(ran: &RunOutput, rule: &str) -> [String; 3] {
    let report: serde_json::Value = serde_json::from_str(&ran.stdout).unwrap();
    let mut findings = report["findings"].as_array().unwrap().iter();
    let finding = findings.find(|finding| finding["rule"] == rule).unwrap();
    let fencing = &report["core_checks"][0];
    [
        &finding["severity"],
        &finding["message"],
        &fencing["result"],
    ]
    .map(|value| value.as_str().unwrap().to_owned())
}

#[test]
fn undo_that_the_run_decides_gives_an_info() {
    let pause = "pcs property set maintenance-mode=true";
    let resume = "pcs property set maintenance-mode=false";
    for (set, undo, rule) in [
        (DISABLE, ENABLE, "fencing-disabled"),
        (pause, resume, "maintenance-mode-left-on"),
    ] {
        for condition in [
            "\"'true' in state.stdout\"",
            "(state.stdout | trim) != ''",
            "state is changed or force",
            "inventory_hostname == first",
            "[ansible_os_family == 'RedHat', state.rc == 0]",
        ] {
            // The last task is uncertain too, but undoes something else.
            let ran = lint_after_setup(&format!(
                "- shell: {set}\n- shell: {undo}\n  when: {condition}
- shell: pcs property set batch-limit=5\n  when: state.rc == 0"
            ));
            let [severity, message, fencing] = verdict(&ran, rule);
            assert_eq!(
                (ran.code, &*severity, &*fencing),
                (0, "info", "not-checked"),
                "{ran:?}"
            );
            message.assert_ends("(if the task at site.yml:9 does not run)");
        }
    }
}

#[test]
fn undo_that_a_variable_decides_keeps_the_finding() {
    let undo =
        |condition: &str| format!("- shell: {DISABLE}\n- shell: {ENABLE}\n  when: {condition}");
    let behind_switch =
        "- command: date\n  register: today\n  when: enable_fencing | default(false)";
    for tasks in [
        undo("enable_fencing | default(false)"),
        undo("enable_fencing"),
        undo("state.rc == 0 and enable_fencing"),
        undo("not (state.failed or lab)"),
        undo("hostvars[inventory_hostname].enable_fencing"),
        undo("options.state == 'state'"),
        format!("{behind_switch}\n{}", undo("today is changed")),
        // These tasks undo something else, or set the harmful value.
        format!(
            "{}\n- shell: pcs property set batch-limit=5\n  when: state.rc == 0",
            undo("enable_fencing")
        ),
        format!("- shell: {ENABLE}\n- shell: {DISABLE}\n  when: state.rc == 0"),
    ] {
        let ran = lint_after_setup(&tasks);
        let [severity, _, fencing] = verdict(&ran, "fencing-disabled");
        assert_eq!(
            (ran.code, &*severity, &*fencing),
            (1, "error", "failed"),
            "{tasks}"
        );
    }
}
