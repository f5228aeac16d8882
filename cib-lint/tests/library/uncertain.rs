//! A mistake is reported wherever it is written, also if a correction follows that need not run.

use cib_lint::{Config, Linter};
use cib_model::SourceFile;
use proptest::sample::select;
use proptest::test_runner::{RngAlgorithm, TestRng, TestRunner};

/// A mistake, its correction, and the rule that reports it. `vip` exists.
const MISTAKES: [(&str, &str, &str); 7] = [
    (
        "pcs property set stonith-enabled=false",
        "pcs property set stonith-enabled=true",
        "fencing-disabled",
    ),
    (
        "pcs property set stonith-enabled=false",
        "pcs property unset stonith-enabled",
        "fencing-disabled",
    ),
    (
        "crm configure property stonith-enabled=false",
        "crm configure property stonith-enabled=true",
        "fencing-disabled",
    ),
    (
        "pcs resource create vip IPaddr2 ip=192.0.2.3 meta migration-threshold=many",
        "pcs resource meta vip migration-threshold=3",
        "meta-attribute-value-invalid",
    ),
    (
        "pcs resource create vip IPaddr2 ip=192.0.2.3 meta migration-threshold=many",
        "pcs resource delete vip",
        "meta-attribute-value-invalid",
    ),
    (
        "pcs resource create vip IPaddr2 ip=192.0.2.3 meta is-managed=false",
        "pcs resource manage vip",
        "resource-unmanaged",
    ),
    (
        "crm configure primitive vip IPaddr2 params ip=192.0.2.3 meta is-managed=false",
        "crm resource manage vip",
        "resource-unmanaged",
    ),
];

/// Ways to write a call that runs it here and now.
const WRAPPERS: [&str; 6] = [
    "CALL",
    "sudo CALL",
    "timeout 60 CALL",
    "bash -c 'CALL'",
    "out=$(CALL)",
    "CALL || exit 1",
];

const CERTAIN_IN_SCRIPT: [&str; 7] = [
    "CALL",
    "cd /tmp && CALL",
    "{ CALL; }",
    "step() {\n  CALL\n}\nstep",
    "for try in 1 2; do CALL; done",
    "if CALL; then echo done; fi",
    "test -x /usr/sbin/corosync || exit 1\nCALL",
];

const UNCERTAIN_IN_SCRIPT: [&str; 17] = [
    "if [ -n \"$A\" ]; then CALL; fi",
    "if [ -n \"$A\" ]; then\n  :\nelse\n  CALL\nfi",
    "if a; then :; elif b; then CALL; fi",
    "case $A in\n  a) : ;;\n  b) CALL ;;\nesac",
    "[ -n \"$A\" ] && CALL",
    "[ -n \"$A\" ] &&\n  CALL",
    "[ -n \"$A\" ] && { sleep 1; CALL; }",
    "[ -n \"$A\" ] && ( sleep 1; CALL )",
    "is_lab || CALL",
    "unused_N() {\n  CALL\n}",
    "maybe_N() { CALL; }\nif a; then maybe_N; fi",
    "early_N() {\n  a && return\n  CALL\n}\nearly_N",
    "cat <<'END'\nCALL\nEND",
    "cat > undo.sh <<'END'\n#!/bin/sh\nCALL\nEND",
    "ssh host-N <<'END'\nCALL\nEND",
    "[ -z \"$A\" ] && exit 0\nCALL",
    "{% if lab_N %}\nCALL\n{% endif %}",
];

const CERTAIN_IN_PLAYBOOK: [&str; 4] = [
    "- shell: CALL",
    "- ansible.builtin.shell:\n    cmd: CALL",
    "- block:\n    - raw: CALL",
    "- shell: \"{{ item }}\"\n  loop:\n    - CALL",
];

const UNCERTAIN_IN_PLAYBOOK: [&str; 8] = [
    "- shell: CALL\n  when: lab_N",
    "- when: [a, lab_N]\n  block:\n    - shell: CALL",
    "- block:\n    - ping:\n  rescue:\n    - shell: CALL",
    "- shell: CALL\n  tags: [never, tag_N]",
    "- hosts: group_N\n  tasks:\n    - shell: CALL",
    "- hosts: all\n  handlers:\n    - shell: CALL",
    "- copy:\n    dest: /root/undo\n    content: |\n      #!/bin/sh\n      CALL",
    "- state_N:\n    cmd.run:\n      - name: CALL\n      - onlyif: test -e /a",
];

/// Places that no reader follows, so that a call there is reported as not checked.
const UNREAD: [(&str, &str); 6] = [
    (
        "a.yml",
        "- shell: pcs property set maintenance-mode=false\n- shell: \"{{ item.a }} {{ item.b | trim }}\"\n  loop:\n    - {a: sudo, b: CALL}",
    ),
    (
        "a.yml",
        "- shell: pcs property set maintenance-mode=false\n- debug:\n    msg: \"{{ lookup('pipe', 'CALL') }}\"",
    ),
    ("a.sls", "CALL:\n  cmd.run:\n    - runas: root"),
    ("a.sls", "a:\n  cmd.wait:\n    - name: CALL"),
    ("a.sh.j2", "{% set step = \"CALL\" %}\n{{ step }}"),
    ("a.adoc", "= Guide\n\n////\n\n----\nCALL\n----"),
];

fn rules(name: &str, text: &str) -> Vec<&'static str> {
    let report = Linter::new(Config::default()).lint(&SourceFile::new(name, text));
    report.findings().map(|it| it.rule.id).collect()
}

/// Returns whether the mistake is reported. In text that is only printed or saved, `$(...)` is reported as not checked.
fn is_reported(name: &str, text: &str, rule: &str) -> bool {
    let found = rules(name, text);
    found.contains(&rule) || text.contains("$(") && found.contains(&"command-not-checked")
}

/// Puts a call into a place. The number makes its condition differ from that of the other call.
fn place(form: &str, call: &str, number: u8) -> String {
    let form = form
        .replace("_N", &format!("_{number}"))
        .replace("-N", &format!("-{number}"));
    form.replace("step", &format!("step{number}"))
        .replace("CALL", call)
        + "\n"
}

fn formats() -> [(
    &'static str,
    &'static [&'static str],
    &'static [&'static str],
); 2] {
    [
        ("setup.sh", &CERTAIN_IN_SCRIPT, &UNCERTAIN_IN_SCRIPT),
        ("site.yml", &CERTAIN_IN_PLAYBOOK, &UNCERTAIN_IN_PLAYBOOK),
    ]
}

#[test]
fn mistake_is_reported_in_every_place() {
    for (name, certain, uncertain) in formats() {
        for form in certain.iter().chain(uncertain) {
            for (wrapper, (mistake, _, rule)) in WRAPPERS.iter().zip(MISTAKES.iter().cycle()) {
                let text = place(form, &wrapper.replace("CALL", mistake), 1);
                assert!(is_reported(name, &text, rule), "{text}");
            }
        }
    }
}

#[test]
fn correction_that_need_not_run_hides_nothing() {
    for (name, certain, uncertain) in formats() {
        let config = proptest::test_runner::Config {
            cases: 400,
            failure_persistence: None,
            ..Default::default()
        };
        let mut runner =
            TestRunner::new_with_rng(config, TestRng::deterministic_rng(RngAlgorithm::ChaCha));
        let wrapper = || select(&WRAPPERS[..]);
        let cases = (
            select([certain, uncertain].concat()),
            select(uncertain),
            wrapper(),
            wrapper(),
            select(&MISTAKES[..]),
        );
        let result = runner.run(
            &cases,
            |(first, second, one, other, (mistake, correction, rule))| {
                let text = place(first, &one.replace("CALL", mistake), 1)
                    + &place(second, &other.replace("CALL", correction), 2);
                assert!(is_reported(name, &text, rule), "{text}");
                Ok(())
            },
        );
        result.unwrap();
    }
}

#[test]
fn correction_that_certainly_runs_removes_the_finding() {
    for (name, certain, uncertain) in formats() {
        for (mistake, correction, rule) in MISTAKES {
            for form in certain {
                let text = place(certain[0], mistake, 1) + &place(form, correction, 2);
                assert!(!rules(name, &text).contains(&rule), "{text}");
            }
            let together = match name {
                "setup.sh" => place(uncertain[0], &format!("{mistake}; {correction}"), 1),
                _ => place(uncertain[0], mistake, 1) + &place(uncertain[0], correction, 1),
            };
            assert!(!rules(name, &together).contains(&rule), "{together}");
        }
    }
}

#[test]
fn only_the_trap_for_exit_certainly_runs() {
    let (mistake, correction, rule) = MISTAKES[0];
    for (signal, is_reported) in [("ERR", true), ("EXIT", false)] {
        let text = format!("{mistake}\ntrap '{correction}' {signal}\n");
        assert_eq!(rules("a.sh", &text).contains(&rule), is_reported, "{text}");
    }
}

#[test]
fn loop_may_not_run() {
    let (mistake, fix, rule) = MISTAKES[0];
    for head in [
        "while read -r a",
        "until test -e a",
        "while for i in 1; do :; done; test -e a",
        "for a in $ALL",
        "for a in $(cat list)",
        "for a in {{ all }}",
        "for a",
        "for ((a = 0; a < n; a++))",
        "select a in 1 2",
    ] {
        let script = format!("{mistake}\n{head}; do {fix}; done\n");
        assert!(rules("a.sh", &script).contains(&rule), "{head}");
    }
    // The test of a loop runs at least once.
    for head in ["until", "while !"] {
        let script = format!("{mistake}\n{head} {fix}; do sleep 1; done\n");
        assert!(!rules("a.sh", &script).contains(&rule), "{head}");
    }
    let playbook = format!("- shell: {mistake}\n- shell: {fix}\n  loop: '{{{{ all }}}}'\n");
    assert!(rules("a.yml", &playbook).contains(&rule));
}

#[test]
fn call_outside_the_known_places_is_checked_or_reported() {
    for (name, form) in UNREAD {
        let text = place(form, MISTAKES[0].0, 1);
        let found = rules(name, &text);
        assert!(
            found.contains(&"fencing-disabled") || found.contains(&"command-not-checked"),
            "{text}"
        );
    }
}

#[test]
fn task_beside_the_role_is_checked() {
    let role = "- hosts: all\n  vars:\n    ha_cluster_cluster_name: shop\n  roles: [ha_cluster]\n  post_tasks:\n";
    for form in CERTAIN_IN_PLAYBOOK {
        let task = place(form, MISTAKES[0].0, 1).replace('\n', "\n    ");
        let text = format!("{role}    {task}");
        assert!(
            rules("site.yml", &text).contains(&"fencing-disabled"),
            "{text}"
        );
    }
    let query = format!("{role}    - command: crm_resource --wait\n");
    assert_eq!(rules("site.yml", &query), [""; 0]);
}
