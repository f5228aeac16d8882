//! The lint and `diff` read a script in the same way, for the release of its tools.

mod maintenance;

use cib_tests::text::Assertions as _;

use crate::support::sandbox::{RunOutput, Sandbox};

const CLUSTER: &str = "node 1: n1\nnode 2: n2\nprimitive st stonith:fence_xvm params pcmk_host_list=n1,n2\n\
    primitive vip IPaddr2 params ip=192.0.2.10\nlocation home vip 10: n1\nproperty cib-bootstrap-options: dc-version=2.1.5\n";

fn run(arguments: &str, script: &str) -> RunOutput {
    let script = format!("#!/bin/bash\n{script}\n");
    let arguments: Vec<_> = arguments.split(' ').chain(["a.sh"]).collect();
    Sandbox::new(&[("old.crm", CLUSTER.as_bytes()), ("a.sh", script.as_bytes())]).run(&arguments)
}

fn assert_all(arguments: &str, cases: &[(&str, i32, &str)]) {
    let mut wrong = Vec::new();
    for (script, code, text) in cases {
        let result = run(arguments, script);
        let output = result.stdout + &result.stderr;
        if result.code != *code
            || !output
                .split_whitespace()
                .collect::<Vec<_>>()
                .join(" ")
                .contains(text)
        {
            wrong.push(format!("{script} => {} {output}", result.code));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
#[ignore = "slow: many combinations"]
fn no_wrapper_hides_a_change() {
    let wrappers = [
        "@",
        "sudo -u root @",
        "LANG=C timeout 5 /usr/sbin/@",
        "ssh -o A=b root@n1 @",
        "ssh n1 \"@\"",
        "ssh n1 'sudo @'",
        "bash -c '@'",
        "eval \"@\"",
        "out=$(@ 2>&1)",
        "echo `@`",
        "echo \"$(ssh n1 @)\"",
        ": ${X:-$(@)}",
        "for x in $(@); do :; done",
        "ssh n1 <<E\n@\nE",
        "echo '@' | sh",
        "if @; then :; fi",
        "test -f x && @",
        "(exit 0); @",
        "for i in 1 2; do @; done",
        "f() { @; }\nf",
        "with_log() { \"$@\" >>log; }\nwith_log @",
        "retry 3 @",
        "su -c '@'",
        "trap '@' EXIT\nexit 0",
        "C='@'\n$C",
        "cat <(@)",
    ];
    let commands = [
        "pcs property set stonith-enabled=false",
        "crm configure property stonith-enabled=false",
        "crm_attribute -n stonith-enabled -v false",
        "pcs resource update vip ip=192.0.2.20",
        "crm_resource --ban -r vip -N n1",
        "pcs cluster stop --all",
        "crm resource restart vip",
        "stonith_admin --reboot n1",
        "cibadmin --erase --force",
    ];
    let mut silent = Vec::new();
    for wrapper in wrappers {
        for command in commands {
            let (before, after) = wrapper.rsplit_once('@').unwrap();
            let script = format!("pcs property set batch-limit=5\n{before}{command}{after}");
            let lint = run("--format json", &script);
            let report: serde_json::Value = serde_json::from_str(&lint.stdout).unwrap();
            if lint.code == 0
                && report["not_checked"][0].is_null()
                && !lint.stdout.contains("cli-ban")
            {
                silent.push(format!("lint: {before}{command}{after}"));
            }
            if run("diff old.crm", &script).code == 0 {
                silent.push(format!("diff: {before}{command}{after}"));
            }
        }
    }
    assert!(silent.is_empty(), "{silent:#?}");
}

#[test]
fn lint_follows_variables_functions_and_other_tools() {
    assert_all(
        "--format concise",
        &[
            (
                "# Set FENCING in production.\nFENCING=false\npcs property set stonith-enabled=$FENCING",
                1,
                "fencing-disabled",
            ),
            ("pcs status; ssh n2 reboot", 0, "on the running cluster"),
            (
                "enabled=false\npcs property set stonith-enabled=$enabled",
                1,
                "fencing-disabled",
            ),
            (
                "if a; then F=true; fi\npcs property set stonith-enabled=$F",
                0,
                "a variable decides",
            ),
            (
                "pcs property set stonith-enabled=false\npcs property set stonith-enabled=$1",
                0,
                "a variable decides",
            ),
            (
                "pcs property set stonith-enabled=false\npcs -f w property set stonith-enabled=true\npcs cluster cib-push w scope=resources",
                1,
                "fencing-disabled",
            ),
            (
                "pcs property set stonith-enabled=false\npcs -f w property set stonith-enabled=true\npcs cluster cib-push w scope=crm_config",
                0,
                "",
            ),
            (
                "with_log() { \"$@\" >>log; }\nwith_log pcs property set stonith-enabled=false",
                1,
                "fencing-disabled",
            ),
            (
                "pcs property set stonith-enabled=false\ncrm_attribute --name stonith-enabled --update true",
                0,
                "",
            ),
            (
                "crm configure property stonith-enabled=false\ncrm_attribute -n stonith-enabled -v true",
                0,
                "",
            ),
            (
                "crm_attribute --type crm_config --name stonith-enabled --update false",
                1,
                "fencing-disabled",
            ),
        ],
    );
}

#[test]
fn lint_accepts_and_rejects_arguments_as_the_tools_do() {
    assert_all(
        "--format concise --category schema",
        &[
            (
                "pcs resource create a systemd:a op monitor interval=10s cidr_netmask=24",
                1,
                "no option `cidr_netmask`",
            ),
            (
                "pcs resource create b systemd:b --after a",
                1,
                "needs a group",
            ),
            ("pcs stonith level add 1 n1", 1, "no device"),
            ("crm configure <<E\nlocation l a inf:\nE", 1, "a node"),
            (
                "crm configure <<E\norder o Mandatory: a b )\nE",
                1,
                "bracket",
            ),
            ("pcs constraint order a then b symmetrical=False", 0, ""),
            (
                "pcs resource bundle create b container podman image=i replicas=2\npcs resource bundle update b container replicas=",
                0,
                "",
            ),
            (
                "pcs stonith create f fence_xvm\npcs stonith update f fence_xvm pcmk_host_list=n1",
                0,
                "",
            ),
        ],
    );
}

#[test]
fn diff_refuses_order_within_group_as_pcs_does() {
    let script = |order: &str| {
        format!(
            "for id in a b; do pcs resource create $id systemd:$id --group g; done\npcs constraint order {order}"
        )
    };
    let problem = "two members of one group";
    assert_all(
        "diff --fail-on never old.crm",
        &[
            (&script("a then b"), 2, problem),
            (&script("set vip a set b --force"), 2, problem),
            (&script("vip then b"), 0, ""),
        ],
    );
}

#[test]
fn diff_follows_constants_and_literal_loops() {
    assert_all(
        "diff old.crm",
        &[
            ("N=n1\npcs node standby \"$N\"", 1, "vip from n1 to n2"),
            (
                "ALL='n1 n2'\nfor n in $ALL; do\n ssh $n \"crm node standby\"\ndone",
                1,
                "vip runs nowhere",
            ),
            (
                "for a in x y; do for n in n1 n2; do pcs node attribute $n $a=1; done; done",
                0,
                "node n2 x: (not set) -> \"1\" y:",
            ),
            (
                "for n in n{1..2}; do pcs node standby $n; done",
                1,
                "vip runs nowhere",
            ),
            (
                "for a in x{a,b} y{09..10}; do pcs node attribute n1 $a=1; done",
                0,
                "xb: (not set) -> \"1\" y09: (not set) -> \"1\" y10:",
            ),
            ("for n in n{1..$1}; do pcs node standby n1; done", 2, "loop"),
            ("for n in n1 $1; do pcs node standby n1; done", 2, "loop"),
            ("N=n1\nread N\npcs node standby $N", 2, "variable"),
            (
                "pcs cluster stop n1\nssh n1 dnf -y update\nssh n1 reboot\npcs cluster start n1",
                1,
                "package commands are skipped",
            ),
            ("ssh n1 reboot", 2, "running cluster"),
            ("dnf -y remove pacemaker", 2, "`dnf`: it may stop"),
            (
                "pcs cluster cib a; cat b >a; pcs cluster cib-push a",
                2,
                "unknown or outdated",
            ),
            (
                "pcs cluster cib a; cd b; pcs cluster cib-push a",
                2,
                "unknown or outdated",
            ),
            (
                "pcs cluster cib a; ssh n1 pcs cluster cib-push a",
                2,
                "unknown or outdated",
            ),
            ("systemctl stop corosync", 2, "`systemctl`: it may stop"),
            ("echo c >/proc/sysrq-trigger", 2, "may stop a node"),
            (
                "pcs resource ban vip n2\npcs constraint location vip avoids n2\npcs resource move vip n2",
                2,
                "would not move",
            ),
            (
                "pcs resource disable vip\npcs resource restart vip",
                2,
                "does not run",
            ),
        ],
    );
    let there_and_back = run(
        "diff old.crm",
        "crm resource stop vip\ncrm resource start vip",
    )
    .stdout;
    there_and_back.assert_lacks("one step");
    there_and_back.assert_lacks("# stops");
}

#[test]
fn platform_selects_the_release_of_the_tools() {
    let (old, new) = (
        "pcs resource defaults priority=1",
        "pcs resource move-with-constraint vip n2",
    );
    assert_all("--format text", &[(old, 0, "")]);
    assert_all("--format text --platform rhel-9.4", &[(old, 0, "")]);
    assert_all(
        "--format text --target el-10",
        &[
            (old, 1, "defaults update"),
            ("pcs property list", 1, "`config`"),
            (
                "pcs stonith create f fence_xvm\npcs resource delete f",
                1,
                "use `pcs stonith`",
            ),
            (
                "pcs stonith create f fence_xvm\npcs resource group add g a f",
                1,
                "leave the fence device out",
            ),
            (
                "pcs stonith create f fence_xvm\npcs resource clone f",
                1,
                "without a clone",
            ),
            (
                "pcs stonith create f fence_xvm\npcs resource unmanage a f",
                1,
                "is-managed=false",
            ),
        ],
    );
    assert_all(
        "diff --platform rhel-8.6 old.crm",
        &[
            ("pcs resource move vip", 1, "+ location cli-ban-vip-on-n1"),
            (new, 2, "before pcs 0.11"),
        ],
    );
    assert_all(
        "--platform sles-15-sp6 --target sles-16.0",
        &[("crm configure ms m a", 1, "rolling upgrade is not possible")],
    );
    assert_all(
        "--platform rhel-9.2 --target rhel-9.4",
        &[(old, 0, "allow a rolling upgrade")],
    );
}
