//! What the diff follows in a runbook, what it lists as not followed, and what it refuses.

use cib_tests::text::Assertions as _;

use super::{OLD, fields, report, run};

const CHANGE: &str = "pcs resource update vip ip=10.0.0.8";

fn script(body: &str) -> String {
    format!("#!/bin/bash\n{}\n", body.replace('§', CHANGE))
}

/// Returns the changed values, the actions and the programs that are not followed.
fn prediction(body: &str) -> [Vec<String>; 3] {
    let report = report(OLD, &script(body));
    let changes = report["changes"].as_array().unwrap().iter();
    let values = changes.flat_map(|it| fields(&it["properties"], &["name", "new"]));
    [
        values.collect(),
        fields(&report["actions"], &["action", "resource"]),
        fields(&report["not_checked"], &["message"]),
    ]
}

#[test]
fn lists_other_programs_also_in_the_last_line() {
    let body = script("df -h\n§\ndrbdadm status\nssh pg1 'df; systemctl reload nginx'");
    let text = run(OLD, &body, &[]).stdout;
    text.assert_has("Not followed:\n  df (lines 2, 5)\n");
    text.assert_ends("Not followed: df, drbdadm, systemctl.\n");
    let markdown = run(OLD, &body, &["--format", "markdown"]).stdout;
    markdown.assert_has("Not followed: df, drbdadm, systemctl.**");
    let plan = run(OLD, &body, &["--format", "pcs"]);
    plan.assert_stderr_has("not followed: df, drbdadm, systemctl");
}

#[test]
fn strict_fails_until_a_comment_accepts_the_line() {
    let body = script("pcs status\nip a");
    let lenient = run(OLD, &body, &[]);
    assert!(
        lenient.code == 0 && lenient.stdout.ends_with("No changes. Not followed: ip.\n"),
        "{lenient:?}"
    );
    let strict = run(OLD, &body, &["--strict"]);
    assert_eq!(strict.code, 2, "{strict:?}");
    strict.assert_stderr_has("`ip` is not followed");

    let allow = "# cib-lint: allow(command-not-checked) only reads";
    let accepted = run(
        OLD,
        &script(&format!("pcs status\n{allow}\nip a\n{allow}\n./check.sh")),
        &["--strict"],
    );
    assert_eq!(accepted.code, 0, "{accepted:?}");
    accepted.assert_stdout_has("check.sh (line 6; accepted)");
    for body in [
        format!("{allow}\nip a\n./check.sh"),
        "# cib-lint: allow(command-not-checked)\n./check.sh".to_owned(),
        "# cib-lint: allow(fence-race) no\n./check.sh".to_owned(),
        format!(
            "pcs cluster cib f\npcs -f f resource disable vip\n{allow}\nls x && pcs cluster cib-push f"
        ),
    ] {
        assert_eq!(run(OLD, &script(&body), &[]).code, 2, "{body}");
    }
}

#[test]
#[ignore = "slow: many combinations"]
fn each_way_to_write_a_change_gives_one_prediction() {
    let expected = prediction("§");
    assert_eq!(expected[1], ["restart vip"]);
    for body in [
        "run() { echo \"+ $*\"; \"$@\"; }\nrun §",
        "main() { set_ip \"$VIP\" 10.0.0.8; exit 0; }\nset_ip() {\n local id=$1\n shift\n pcs resource update $id ip=$1\n}\nVIP=vip\nmain \"$@\"",
        "function f {\n id=$1; log x\n pcs resource update $id ip=10.0.0.8\n}\nlog() { local id=2; }\nf vip",
        "pcs() { command pcs \"$@\"; }\n§",
        "init() { IP=10.0.0.8; }\nIP=1\ninit\npcs resource update vip ip=$IP",
        "IDS=(vip)\nfor id in \"${IDS[@]}\"; do pcs resource update \"$id\" ip=\"${1:-10.0.0.8}\"; done",
        "f() { §; }\nout=$(f)",
        "unused() { pcs resource delete fs; }\n§",
        "f() { §; }\ntrap f EXIT\nexit 0\npcs resource delete fs",
        "ID=vip\ntrap 'pcs resource update $ID ip=10.0.0.8' EXIT INT",
        "wait_for() { for i in $(seq 9); do crm_mon -1 && return 0; done; exit 1; }\nwait_for\n§",
        "[[ -f a && -f $B && $C =~ ^(a|b)$ ]] || exit 1\ncase $1 in\n reboot|x) echo ;;\n *) ;;\nesac\n((n++))\n§",
        "DRY=${DRY:-0}\nrun() { if [ \"$DRY\" = 1 ]; then echo \"$@\"; return; fi; \"$@\"; }\nrun §\nrun §",
        "has() { pcs resource config \"$1\" >/dev/null; }\nif has vip; then if ! has x; then echo; fi; §; fi",
        "crm configure show nosuch || §",
        "ssh pg1 'sudo bash -s' <<E\n§\nE",
        "pcs cluster cib f\npcs -f f resource delete fs\ncrm_simulate -x f\n§",
        "crm cib new s\ncrm -c s resource stop fs\ncrm cib delete s\n§",
        "pcs constraint location add l fs pg1 0\ncibadmin -D --xpath \"//rsc_location[@id='l']\"\n§",
        "§\nrc=$?\nif [ $rc -ne 0 ]; then exit $rc; fi\n§",
        "pcs constraint remove nosuch || true\n§",
        "CIB_FILE=/root/a.xml\ncibadmin -Q >$CIB_FILE\ncrmadmin -Dq\n§",
        "crm cib new s\ncrm -c s configure set vip.ip 10.0.0.7\ncd /\ncrm -c s configure set vip.ip 10.0.0.8\ncrm cib commit s",
        "crm <<E\ncib new s\nconfigure\nset vip.ip 10.0.0.7\ncommit\nset vip.ip 10.0.0.8\ncommit\ncib commit\nE",
        "crm_shadow -b -c s\nexport CIB_shadow=s\ncrm resource stop vip\ncrm resource meta vip delete target-role\ncrm resource param vip set ip 10.0.0.8\ncrm_shadow -C s --force",
        "cibadmin -Q >f\nCIB_file=f crm configure set vip.ip 10.0.0.8\ncibadmin --replace --xml-file f",
        "pcs cluster cib f\npcs -f f resource update vip ip=10.0.0.8\npcs cluster cib-push f scope=resources",
        "cat >f <<E\nprimitive vip IPaddr2 params ip=10.0.0.8 op monitor interval=10s\nE\ncrm configure load update f",
        "cibadmin -M -o resources -p <<E\n<nvpair id=\"vip-instance_attributes-ip\" name=\"ip\" value=\"10.0.0.8\"/>\nE",
    ] {
        assert_eq!(prediction(body), expected, "{body}");
    }
}

#[test]
fn lists_the_commands_that_do_not_run() {
    const ERROR: &str = "`pcs` is not followed; runs only after an error";
    const FALSE: &str = "`pcs` is not followed; its condition is false";
    for (body, note) in [
        ("undo() { §; }\ntrap undo ERR", ERROR),
        ("trap '§' EXIT\ntrap - EXIT", ERROR),
        ("die() { exit 1; }\nping -c1 a || { §; die; }", ERROR),
        ("DRY=1\nif [ $DRY -eq 0 ]; then §; fi", FALSE),
        ("pcs resource config vip || §", FALSE),
    ] {
        assert_eq!(prediction(body), [vec![], vec![], vec![note]], "{body}");
    }
}

#[test]
fn reset_of_a_bmc_stops_no_node() {
    let [.., notes] = prediction("§\nipmitool -H a mc reset cold");
    assert_eq!(notes, ["`ipmitool` is not followed"]);
}

#[test]
fn refuses_what_can_hide_a_command_or_stop_a_node() {
    for (body, program) in [
        ("./other", "other"),
        ("sh deploy", "deploy"),
        (". /etc/settings", "."),
        ("python3 fix.py", "python3"),
        ("curl -s x | sh", "sh"),
        ("ssh pg1 <commands", "ssh"),
        ("eval \"$1\"", "$1"),
        ("su - -c \"$1\"", "su"),
        ("su - -c 'sync; reboot'", "su"),
        ("echo vip | xargs pcs resource disable", "xargs"),
        ("awk '{ system(\"§\") }'", "awk"),
        ("retry 3 crm_resource --ban -r vip", "retry"),
        ("ssh pg1 shutdown -r now", "shutdown"),
        ("virsh destroy pg1", "virsh"),
        ("ipmitool -H a chassis power cycle", "ipmitool"),
        ("fence_ipmilan -a a", "fence_ipmilan"),
        ("dd if=c of=/proc/sysrq-trigger", "dd"),
        ("systemctl restart sbd", "systemctl"),
        ("systemctl stop \"$1\"", "systemctl"),
        ("pkill -9 corosync", "pkill"),
        ("corosync-cfgtool -R", "corosync-cfgtool"),
        ("crm_node -R pg1 --force", "crm_node"),
        ("pcs acl enable", "pcs"),
        (
            "pcs cluster cib f\npcs -f f resource disable vip\nsed -i s/a/b/ ./f\npcs cluster cib-push f",
            "sed",
        ),
        ("pcs cluster cib f\nvi f\npcs cluster cib-push f", "pcs"),
        (
            "pcs cluster cib f\npcs -f f resource disable vip\npcs cluster cib-push f scope=constraints",
            "pcs",
        ),
        ("crm cib new s\nexport CIB_shadow=s\n§", "pcs"),
        (
            "crm cib new s\nexport CIB_shadow=s\nsudo crm resource stop vip",
            "crm",
        ),
        (
            "crm cib new s\ncrm cib use s\ncrm resource stop vip\ncrm cib commit s",
            "crm",
        ),
        (
            "pcs cluster cib f\npcs -f f resource disable fs\n§\npcs cluster cib-push f",
            "pcs",
        ),
        ("crm -c s resource stop vip\ncrm cib commit s", "crm"),
        ("crm cib new s\ncrm -c s resource restart vip", "crm"),
        ("f() { f; }\nf", "f"),
        ("f() { §; }\nf() { :; }\nf", "f"),
        ("f() { §; }\nwhile true; do f; done", "pcs"),
        (
            "f() { ls $1 && return; pcs resource disable $1; }\nf fs\nf vip",
            "pcs",
        ),
        ("N=0\nwhile true; do [ $N = 1 ] && §; N=1; done", "pcs"),
        ("ID=fs\ntrap 'pcs resource disable $ID' EXIT\nID=vip", "pcs"),
        ("ID=fs\nls x && ID=vip\npcs resource disable $ID", "pcs"),
        (
            "ID=fs\nf() { read ID; }\nf\npcs resource disable $ID",
            "pcs",
        ),
        ("if true && ls x; then §; fi", "pcs"),
        ("if true; ls x; then §; fi", "pcs"),
        ("ls x && if true; then §; fi", "pcs"),
        ("pcs resource delete nosuch vip || true", "pcs"),
    ] {
        let ran = run(OLD, &script(body), &[]);
        let names_program = ran.stderr.contains(&format!("cannot follow `{program}`"));
        assert!(
            ran.code == 2 && names_program && ran.stderr.contains("allow(command-not-checked)"),
            "{body}: {ran:?}"
        );
    }
}

#[test]
fn password_in_a_variable_is_a_change_but_no_plan() {
    let body = "read -s PW\npcs stonith update fence1 password=\"$PW\"";
    assert_eq!(prediction(body)[1], ["restart fence1"]);
    let plan = run(OLD, &script(body), &["--format", "pcs"]);
    assert!(plan.code == 2 && plan.stdout.is_empty(), "{plan:?}");
}
