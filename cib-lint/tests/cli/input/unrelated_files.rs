//! What is no configuration gets no finding, and what looks relevant gets a note.

use cib_tests::text::Assertions as _;

use crate::support::sandbox::{RunOutput, Sandbox};

const SCRIPT: &str =
    "#!/bin/sh\npcs resource create vip ocf:heartbeat:IPaddr2 ip=192.0.2.1 cidr_netmask=24\n";
const STATUS: &str = "Cluster name: shop\nCluster Summary:\n  * Stack: corosync\n  * Current DC: n1 - partition with quorum\n";
const CIB: &str = "<cib validate-with='pacemaker-3.9' epoch='1' num_updates='0' admin_epoch='0'>\n<configuration><crm_config/><nodes/>\n\
    <resources>\n@\n</resources><constraints/></configuration></cib>\n";

fn lint(name: &str, text: &str, more: &[&str]) -> RunOutput {
    let arguments = [&["--format", "text", "--verbose", name], more].concat();
    let mut ran = Sandbox::new(&[(name, text.as_bytes())]).run(&arguments);
    ran.stdout = ran.stdout.split_whitespace().collect::<Vec<_>>().join(" ");
    ran
}

fn lint_folder(name: &str, text: &str) -> RunOutput {
    Sandbox::new(&[(name, text.as_bytes()), ("setup.sh", SCRIPT.as_bytes())]).run(&["."])
}

#[test]
fn skips_program_source() {
    let xml = format!("CIB = \"\"\"\n{CIB}\"\"\"\n");
    for (name, text) in [
        ("parse_cib_xml.py", "def status(cib):\n    pass\n"),
        ("cib.xml.rb", "puts 1\n"),
        ("test_cib.py", &xml),
        ("Test.java.j2", &xml),
        (
            "conf.py",
            "CONF = \"\"\"\ntotem {\n  version: 2\n}\n\"\"\"\n",
        ),
    ] {
        let ran = lint_folder(name, text);
        assert_eq!((ran.code, &*ran.stdout), (0, ""), "{ran:?}");
        let ran = lint(name, text, &[]);
        assert_eq!(ran.code, 2, "{ran:?}");
        ran.assert_stderr_has("program source");
    }
}

#[test]
fn omission_mark_makes_an_excerpt() {
    for mark in ["...", "[...]", "…", "(snip)"] {
        let conf = format!(
            "totem {{\n version: 2\n {mark}\n}}\n{mark}\nnodelist {{\n node {{\n  id: 1\n }}\n}}\n"
        );
        let ran = lint("paste.txt", &conf, &[]);
        ran.assert_stdout_lacks("corosync-malformed");
        ran.assert_stdout_has("`id`");
        let pcs = format!(
            "Resources:\n Resource: vip (class=ocf provider=heartbeat type=IPaddr2)\n  {mark}\n{mark}\n"
        );
        for text in [pcs, CIB.replace('@', mark)] {
            let ran = lint("paste.txt", &text, &[]);
            assert_eq!(ran.code, 0, "{ran:?}");
            ran.assert_stdout_has("only a part");
        }
    }
}

#[test]
fn comment_can_mark_an_omission_in_a_guide() {
    for (comment, is_checked) in [("parameters omitted", false), ("the address", true)] {
        let guide = format!(
            "# Guide\n\n```xml\n<primitive id='vip' class='ocf' provider='heartbeat' type='IPaddr2'>\n\
             <!-- {comment} -->\n</primitive>\n```\n"
        );
        let ran = lint("README.md", &guide, &[]);
        assert_eq!(
            ran.stdout.contains("parameter-missing"),
            is_checked,
            "{ran:?}"
        );
    }
}

#[test]
fn redaction_is_an_unknown_value() {
    let crm = "node 1: n1\nprimitive f stonith:fence_ipmilan params ip=<ip> username=<user> op monitor interval=60s\n\
        property cib-bootstrap-options: dc-version=2.1.5 cluster-infrastructure=corosync\n";
    let ran = lint("paste.txt", crm, &[]);
    ran.assert_stdout_lacks("placeholder");
    ran.assert_stdout_has("`username` is not known");
    let node = |id| format!(" node {{\n  ring0_addr: 10.0.x.x\n  nodeid: {id}\n }}\n");
    let ran = lint(
        "paste.txt",
        &format!("nodelist {{\n{}{}}}\n", node(1), node(2)),
        &[],
    );
    ran.assert_stdout_lacks("corosync-address-repeated");
}

#[test]
fn prompt_is_no_mistake_in_a_session() {
    let session = format!(
        "[root@n1 ~]# cibadmin -Q\n{}[root@n1 ~]#\n",
        CIB.replace('@', "")
    );
    let ran = lint("paste.txt", &session, &[]);
    ran.assert_stdout_lacks("xml-syntax");
    ran.assert_stdout_has("no-fence-device");
    ran.assert_stdout_has("terminal session");
}

#[test]
fn accepts_the_forms_of_an_old_release() {
    let script = |setup| {
        format!(
            "#!/bin/sh\npcs cluster setup {setup} n1 n2 n3\npcs resource create vip IPaddr2 params ip=192.0.2.1\n\
             pcs stonith create f fence_pve inet4_only=true\n"
        )
    };
    let ran = lint("a.sh", &script("--name shop"), &[]);
    ran.assert_stdout_lacks("line-unreadable");
    ran.assert_stdout_lacks("parameter-unknown");
    lint("a.sh", &script("shop"), &[]).assert_stdout_has("line-unreadable");
}

#[test]
fn old_form_is_an_info_if_the_release_is_unknown() {
    let ran = lint_folder(
        "a.sh",
        "pcs resource create vip IPaddr2 params ip=192.0.2.1\n",
    );
    assert_eq!(ran.code, 0, "{ran:?}");
    ran.assert_stdout_has("only early releases of pcs 0.9");
}

#[test]
fn synopsis_and_template_are_no_mistakes() {
    let guide = "```\npcs resource create resource_id standard:provider:type|type [options]\n\
        pcs resource meta resource_id meta_options\n- pcs resource create: adds one resource\n```\n";
    let drbd = "resource <NAME> {\n  volume 0 {\n    meta-disk internal;\n  }<HOSTS>\n}\n";
    for (name, text) in [("a.md", guide), ("r0.res_template", drbd)] {
        let ran = lint_folder(name, text);
        assert_eq!(ran.code, 0, "{ran:?}");
    }
}

#[test]
fn accepts_the_yaml_of_ansible() {
    for value in ["'one\n        two'", "\"{{\n  a\n}}\"", "[\n  a,\nb]"] {
        let play = format!(
            "- hosts: db\n  tasks:\n    - debug:\n        msg: {value}\n    - command: pcs property set stonith-enabled=false\n"
        );
        let ran = lint("a.yml", &play, &[]);
        ran.assert_stdout_lacks("invalid YAML");
        ran.assert_stdout_has("fencing-disabled");
    }
}

#[test]
fn notes_what_looks_relevant() {
    let session = format!(
        "[root@n1 ~]# pcs property set maintenance-mode=false\n[root@n1 ~]# pcs status\n{STATUS}"
    );
    lint("paste.txt", &session, &[]).assert_stdout_has("the status output around line 6");
    lint_folder("status.txt", STATUS).assert_stderr_has("status.txt` shows the status");
    for (name, text) in [
        (
            "tasks.yml",
            "- shell: \"{{ runtime }} exec a crm_attribute -n no-quorum-policy -v ignore\"\n",
        ),
        (
            "a.sh",
            "$RUNTIME exec a crm_attribute -n no-quorum-policy -v ignore\n",
        ),
        ("a.sh", "$CRM_ATTRIBUTE -n no-quorum-policy -v ignore\n"),
    ] {
        let ran = lint_folder(name, text);
        assert!(
            ran.code == 0 && ran.stdout.contains("command-not-checked"),
            "{text}: {ran:?}"
        );
    }
}

#[test]
fn target_names_the_agents_without_a_list() {
    let crm = "primitive a ocf:linbit:drbd\nprimitive b ocf:own:app\nprimitive c IPaddr2\nprimitive d ocf:pacemaker:ping\n\
        primitive e stonith:fence_xvm\nprimitive f systemd:nginx\n";
    let report = |target| lint("a.crm", crm, &["--target", target]).stdout;
    report("rhel-10").assert_has("Linux 10 has `ocf:linbit:drbd` and `ocf:own:app`;");
    report("debian-13").assert_has("has `ocf:heartbeat:IPaddr2`, `ocf:linbit:drbd`");
    report("3.0").assert_lacks("whether");
}
