//! Scripts and text get the findings of the CIB that the real tool makes of them.

use crate::support::fleet::cib;
use crate::support::sandbox::Sandbox;

fn count(rule: &str, name: &str, text: &str, flags: &[&str]) -> usize {
    let sandbox = Sandbox::new(&[(name, text.as_bytes())]);
    sandbox.lines_of(rule, &[flags, &[name]].concat()).len()
}

#[test]
fn crm_text_has_retired_options() {
    let text = |release| {
        format!(
            "node 1: a\nproperty options: dc-version={release} default-resource-stickiness=100\n"
        )
    };
    assert_eq!(count("option-moved", "cib.crm", &text("3.0.0"), &[]), 1);
    assert_eq!(count("option-moved", "cib.crm", &text("1.1.12"), &[]), 0);
    // A later release rewrites the old schema in memory, so the option still has its effect.
    let later = ["--pacemaker=2.1.5"];
    assert_eq!(count("option-moved", "cib.crm", &text("1.1.12"), &later), 0);

    let sandbox = Sandbox::new(&[("cib.crm", b"property default-resource-stickiness=100\n")]);
    let lines = sandbox.lines_of("option-moved", &["cib.crm"]);
    assert!(
        lines[0].contains("info[") && lines[0].ends_with("(if the cluster runs such a release)"),
        "{lines:?}"
    );
}

#[test]
fn pcs_ignores_case_only_in_short_agent_names() {
    for (agent, misspelt, unknown) in [
        ("ipaddr2", 0, 1),
        ("ocf:heartbeat:ipaddr2", 1, 0),
        ("ipadr2", 1, 0),
    ] {
        let script = format!("pcs resource create vip {agent} ip=192.0.2.81 colour=red\n");
        let found = ["agent-misspelt", "parameter-unknown"]
            .map(|rule| count(rule, "setup.sh", &script, &[]));
        assert_eq!(found, [misspelt, unknown], "{agent}");
    }
}

#[test]
fn crm_moves_only_earlier_typed_constraints_to_clone() {
    let [web, vip] = ["primitive web systemd:nginx", "primitive vip Dummy"];
    let [together, clone] = ["colocation together inf: vip web", "clone web-clone web"];
    let script = |commands: [&str; 4]| {
        commands
            .map(|command| format!("crm configure {command}\n"))
            .concat()
    };
    let inside = |name, text: &str| count("constraint-inside-clone", name, text, &[]);
    assert_eq!(inside("setup.sh", &script([web, vip, together, clone])), 0);
    assert_eq!(inside("setup.sh", &script([web, vip, clone, together])), 1);
    assert_eq!(
        inside("cib.crm", &[web, vip, together, clone].join("\n")),
        1
    );
}

#[test]
fn crmsh_4_5_completes_clones() {
    let script = "crm configure primitive db ocf:pacemaker:Stateful op monitor interval=10 role=Promoted op monitor interval=11 role=Unpromoted\n\
                  crm configure clone db-clone db\n";
    for (platform, findings) in [
        ("sles-15-sp4", 1),
        ("sles-15-sp5", 0),
        ("debian-12", 1),
        ("ubuntu-24.04", 0),
    ] {
        let found = count(
            "monitor-role-never-held",
            "setup.sh",
            script,
            &["--platform", platform],
        );
        assert_eq!(found, findings, "{platform}");
    }
}

#[test]
fn pcs_adds_each_default_monitor_once() {
    let sandbox = Sandbox::new(&[
        ("cib.crm", cib("lab").as_bytes()),
        ("change.sh", b"pcs resource create db MySQL\n"),
    ]);
    let ran = sandbox.run(&["diff", "cib.crm", "change.sh"]);
    let monitors = ran
        .stdout
        .lines()
        .map(str::trim)
        .filter(|line| line.starts_with("op monitor"));
    assert_eq!(
        monitors.collect::<Vec<_>>(),
        [
            r#"op monitor: "interval=20s timeout=30s""#,
            r#"op monitor role=Promoted: "interval=10s timeout=30s""#,
            r#"op monitor role=Unpromoted: "interval=30s timeout=30s""#,
        ],
        "{ran:?}"
    );
}

const PLAY: &str =
    "- hosts: all\n  vars:\n    fencing: false\n    uri: qemu+ssh://kvm1/system\n  tasks:\n";

fn play(tasks: &[&str]) -> String {
    let tasks: Vec<_> = tasks
        .iter()
        .map(|task| format!("    - command: {task}\n"))
        .collect();
    PLAY.to_owned() + &tasks.concat()
}

#[test]
fn playbook_is_recognized_by_content() {
    let text = play(&["pcs property set stonith-enabled={{ fencing }}"]);
    for name in ["site.YML", "site.yml.txt", "site"] {
        assert_eq!(count("fencing-disabled", name, &text, &[]), 1, "{name}");
        let sandbox = Sandbox::new(&[(name, text.as_bytes())]);
        assert_eq!(
            sandbox.lines_of("fencing-disabled", &["."]).len(),
            1,
            "{name}"
        );
    }
    let ran = Sandbox::new(&[]).feed(&["-"], text.as_bytes());
    assert_eq!(ran.code, 1, "{ran:?}");
    ran.assert_stdout_has("fencing-disabled");
}

#[test]
fn quote_leaves_safe_text_alone() {
    let text = play(&[
        r#"pcs stonith create f external/libvirt hostlist=a hypervisor_uri="{{ uri | quote }}""#,
    ]);
    assert_eq!(count("hypervisor-uri-malformed", "site.yml", &text, &[]), 0);
    let unsafe_text = text.replace("/system", "/system?no_tty=1");
    assert_eq!(
        count("hypervisor-uri-malformed", "site.yml", &unsafe_text, &[]),
        1
    );
}

#[test]
fn tasks_conflict_unless_their_conditions_differ() {
    let when = |command: &str, condition: &str| match condition {
        "" => command.to_owned(),
        _ => format!("{command}\n      when: {condition}"),
    };
    for (rule, commands) in [
        (
            "line-unreadable",
            [
                "crm configure group first vip",
                "crm configure group second vip",
            ],
        ),
        (
            "ordering-loop",
            [
                "pcs constraint order first then second",
                "pcs constraint order second then first",
            ],
        ),
    ] {
        for (conditions, findings) in [
            (["on_aws", "on_azure"], 0),
            (["on_aws", "on_aws"], 1),
            (["on_aws | bool", "on_aws"], 1),
            (["cloud == \"aws\"", "cloud=='aws'"], 1),
            (["cloud == 'aws'", "cloud == 'azure'"], 0),
            (["[ha, on_aws]", "[on_aws, ha]"], 1),
            (["ha", "[ha, on_aws]"], 1),
            (["", "on_aws"], 1),
            (["", ""], 1),
        ] {
            let [first, second] = [0, 1].map(|at| when(commands[at], conditions[at]));
            let text = play(&[
                "crm configure primitive vip Dummy",
                "pcs resource create first systemd:a",
                "pcs resource create second systemd:b",
                &first,
                &second,
            ]);
            let ran = Sandbox::new(&[("site.yml", text.as_bytes())])
                .run(&["--format=concise", "site.yml"]);
            assert_eq!(
                ran.stdout.matches(rule).count(),
                findings,
                "{conditions:?}: {ran:?}"
            );
        }
    }
}

#[test]
fn computed_quorum_command_hides_only_quorum() {
    let setup = ["pcs cluster setup lab a b", "pcs resource create vip Dummy"];
    for (command, findings, quorum) in [
        ("pcs quorum status", 1, "passed"),
        ("pcs quorum {{ action }}", 1, "not checked"),
        ("pcs quorum update {{ options }}", 1, "not checked"),
        ("pcs stonith {{ action }}", 0, "not checked"),
    ] {
        let sandbox =
            Sandbox::new(&[("site.yml", play(&[setup[0], setup[1], command]).as_bytes())]);
        let ran = sandbox.run(&["--format=text", "site.yml"]);
        assert_eq!(
            ran.stdout.matches("[no-fence-device]").count(),
            findings,
            "{command}"
        );
        let row = ran
            .stdout
            .lines()
            .find_map(|line| line.strip_prefix("quorum "));
        assert!(
            row.is_some_and(|row| row.trim_start().starts_with(quorum)),
            "{command}: {ran:?}"
        );
    }
}

#[test]
fn equal_conditions_on_other_values_differ() {
    let [forward, back] = ["a then b", "b then a"].map(|order| {
        format!("    - command: pcs constraint order {order}\n      when: site == wanted\n")
    });
    let start = play(&["pcs resource create a Dummy", "pcs resource create b Dummy"]);
    let fact = |value| format!("    - set_fact: {{wanted: \"{{{{ {value} }}}}\"}}\n");
    for (tasks, loops) in [
        (
            format!("{forward}      vars: {{wanted: east}}\n{back}      vars: {{wanted: west}}\n"),
            0,
        ),
        (
            format!("{}{forward}{}{back}", fact("east"), fact("west")),
            0,
        ),
        (format!("{}{forward}{back}", fact("east")), 1),
    ] {
        assert_eq!(
            count("ordering-loop", "site.yml", &format!("{start}{tasks}"), &[]),
            loops,
            "{tasks}"
        );
    }
}

#[test]
fn bans_leave_a_node_only_if_variables_choose() {
    let setup = ["pcs cluster setup lab a b", "pcs resource create vip Dummy"];
    let ban = |node| format!("pcs constraint location vip avoids {node}");
    for (conditions, findings) in [
        (["site == 'east'", "site == 'west'"], 0),
        (["site == 'east'", "site == 'east'"], 1),
        (["a_ban not in out.stdout", "b_ban not in out.stdout"], 1),
    ] {
        let text = play(&[
            setup[0],
            setup[1],
            "pcs constraint\n      register: out",
            &format!("{}\n      when: {}", ban("a"), conditions[0]),
            &format!("{}\n      when: {}", ban("b"), conditions[1]),
        ]);
        let found = count("resource-without-node", "site.yml", &text, &[]);
        assert_eq!(found, findings, "{text}");
    }

    let guarded = |node| format!("if ! grep -q {node} done.txt; then\n{}\nfi\n", ban(node));
    let script = format!("{}\n{}{}", setup.join("\n"), guarded("a"), guarded("b"));
    assert_eq!(count("resource-without-node", "setup.sh", &script, &[]), 1);
}
