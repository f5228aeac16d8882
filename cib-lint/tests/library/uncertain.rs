//! A mistake is reported wherever it is written, also if a correction follows that need not run.

use cib_lint::{Config, Linter};
use cib_model::SourceFile;
use cib_tests::sample_size::sweep_size;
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

const UNCERTAIN_IN_PLAYBOOK: [&str; 17] = [
    "- shell: CALL\n  when: lab_N",
    "- meta: end_host\n  when: lab\n- shell: CALL",
    "- stat: path=/file_N\n  register: result\n- shell: CALL\n  when: result.stat.exists",
    "- shell: CALL\n  args:\n    creates: /file_N",
    "- shell: removes=/file_N CALL",
    "- shell: CALL\n  with_dict: '{{ all_N }}'",
    "- shell: CALL\n  loop: []",
    "- shell: CALL\n  delegate_to: host-N",
    "- shell: CALL\n  with_fileglob: [/dir_N/*]",
    "- state_N:\n    cmd.run:\n      - name: CALL\n      - onchanges_any: [a]",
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
    let report = Linter::new(Config::default())
        .review(&[SourceFile::new(name, text)])
        .report;
    report.findings().map(|it| it.rule.id).collect()
}

/// Returns whether the mistake is reported. In text that is only printed or saved, `$(...)` is reported as not checked.
fn is_reported(name: &str, text: &str, rule: &str) -> bool {
    let found = rules(name, text);
    found.contains(&rule) || (text.contains("$(") && found.contains(&"command-not-checked"))
}

/// Replaces `OFF` and `ON` with commands that disable and enable fencing.
pub(crate) fn with_calls(form: &str) -> String {
    let (mistake, correction, _) = MISTAKES[0];
    form.replace("OFF", mistake).replace("ON", correction)
}

pub(crate) fn is_fencing_reported(name: &str, form: &str) -> bool {
    rules(name, &with_calls(form)).contains(&"fencing-disabled")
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
#[ignore = "slow: many combinations"]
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
            cases: sweep_size(400),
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
    assert!(is_fencing_reported("a.sh", "trap 'OFF' EXIT\nON"));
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
fn skipped_correction_hides_nothing() {
    for script in [
        "OFF\nfor n in a b; do test -e $n || continue; ON; done",
        "for n in a b; do\nOFF\nif t; then\nbreak\nfi\nON\ndone",
        "for n in a b; do\nt && exit 0\nOFF\ndone\nON",
        "OFF\nt && exit $STATUS\nON",
        "OFF\nt && exec ./other.sh\nON",
        "OFF\n( t || exit 1; ON )",
        "OFF\n( t ) && ON",
        "OFF\n$DRY ON",
        "OFF\nxargs -r ON",
        "OFF\nCIB_file=new.xml ON",
        "OFF\nON -f new.xml",
        "OFF\nON -f new.xml\necho now run pcs cluster cib-push new.xml",
        "OFF\nON -f new.xml\ncrm_diff -o old.xml -n new.xml",
        "OFF -f new.xml\nON\npcs cluster cib-push new.xml --config",
        "f() { OFF; }\nf\nON\nretry 3 f",
        "f() { OFF; }\nf\nON\nout=$(f)",
        "OFF\nON -f new.xml\npcs cluster cib-push old.xml",
        "( trap 'ON' EXIT )\nOFF",
        "OFF\nON -f new.xml\nt && pcs cluster cib-push new.xml",
        "crm configure property stonith-enabled=false\ncrm -c new configure property stonith-enabled=true",
        "trap 'ON' EXIT\nOFF\ntrap - EXIT",
        "OFF\nt && ( if t; then :; fi; ON )",
        "OFF\n[ $TOOL = pcs ] && ON",
        "OFF\nf() { t || return 1; ON; }\nf\necho done",
        "set -e\nOFF\nf() { t || return 1; ON; }\nf || true",
        "f() { OFF; }\nf\nON\nf",
        "f() { t && exit 0; }\nf\nOFF\nf\nON",
        "f() { ON; }\nf() { :; }\nOFF\nf",
        "f() { g() { ON; }; }\nOFF\nf",
        "OFF\nf (){\nON\n}",
        "OFF\nif t\nthen\nON\nfi",
        "OFF\nif t\nthen echo\nON\nfi",
        "OFF\nwhile t\ndo sleep 1\nON\ndone",
        "if t; then\nOFF\nelse\nON\nfi",
        "case $A in\na)\nOFF\n;;\nb)\nON\n;;\nesac",
    ] {
        assert!(is_fencing_reported("a.sh", script), "{script}");
        let guide = format!("```sh\n{script}\n```\n");
        assert!(is_fencing_reported("a.md", &guide), "{guide}");
    }
    assert!(is_fencing_reported(
        "a.yml",
        "- shell: OFF\n- shell: ON\n  check_mode: true"
    ));
}

#[test]
fn correction_that_nothing_skips_removes_the_finding() {
    for script in [
        "OFF\nfor n in a b; do t || continue; echo $n; done\nON",
        "for n in a b; do t || continue; OFF; ON; done",
        "OFF\nwhile true; do ON && break; sleep 1; done",
        "OFF\n( t && exit 0; echo )\nON",
        "OFF\ncd /tmp || exit\nON",
        "OFF\nt || exit $?\nON",
        "OFF\nt &&\necho\nON",
        "OFF\nf() { t || return 1; ON; }\nf || exit 1\necho done",
        "set -eu\nOFF\nf() { t || return 1; ON; }\nf\necho done",
        "f() { ON; }\nf\nOFF\nf",
        "OFF -f new.xml\nON -f new.xml",
        "OFF\nON -f new.xml\npcs cluster cib-push new.xml",
        "f() { OFF; }\nf\nretry 3 f\nON\necho f",
        "f() ( ON )\nOFF\nf",
    ] {
        assert!(!is_fencing_reported("a.sh", script), "{script}");
        let guide = format!("```sh\n{script}\n```\n");
        assert!(!is_fencing_reported("a.md", &guide), "{guide}");
    }
    for (name, text) in [
        ("a.sh", "trap 'ON' EXIT\nOFF\nt && exit 0"),
        ("a.sh", "f() { ON; }\ntrap f EXIT\nOFF"),
        ("a.sh", "$DRY OFF\n$DRY ON"),
        ("a.sh", "OFF\nretry 3 ON"),
        (
            "a.yml",
            "- shell: OFF\n- hosts: [all]\n  tasks:\n    - shell: ON",
        ),
        ("a.sh", "main() { OFF; t || return 1; ON; }\nmain"),
        ("a.md", "```\n$ OFF\n$ exit\n$ ON\n```"),
        (
            "a.yml",
            "- meta: end_host\n  when: lab\n- shell: OFF\n- shell: ON",
        ),
        (
            "a.yml",
            "- ping:\n  register: a\n- {shell: OFF, when: a}\n- {shell: ON, when: a}",
        ),
    ] {
        assert!(!is_fencing_reported(name, text), "{text}");
    }
}

#[test]
fn second_call_repeats_no_finding() {
    for body in [
        "pcs resource create vip IPaddr2 ip=192.0.2.3 --group g; pcs constraint location g prefers a",
        "crm configure primitive vip IPaddr2 params ip=192.0.2.3; crm configure location l vip 1: a",
        "pcs resource craete vip; pcs resource meta $1 priority=1",
    ] {
        let once = format!("f() {{ {body}; }}\nf\n");
        assert_eq!(rules("a.sh", &format!("{once}f\n")), rules("a.sh", &once));
    }
}

#[test]
#[ignore = "slow: large input"]
fn exceeded_limits_are_reported() {
    let calls = |name: &str| format!("{name}; ").repeat(20);
    let repeated = format!(
        "a() {{ pcs status; }}\nb() {{ {} }}\nc() {{ {} }}\nd() {{ {} }}\nON\n{}",
        calls("a"),
        calls("b"),
        calls("c"),
        calls("d")
    );
    for script in [repeated, "t && ON\n".repeat(102) + "t && OFF\nt && ON"] {
        assert!(rules("a.sh", &with_calls(&script)).contains(&"line-unreadable"));
    }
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
