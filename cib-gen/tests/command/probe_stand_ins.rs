//! Tests `cib-gen probe` on a running cluster, with stand-ins for all programs.

#![expect(
    clippy::unwrap_used,
    reason = "clippy sees tests only in the functions marked so, and this file is nothing else"
)]

use std::fs;
use std::os::unix::fs::PermissionsExt as _;

use cib_gen::{ClusterContext, Encryption, Spec};
use cib_model::SourceFile;
use cib_tests::run::{Invocation, RunOutput, as_root};

use crate::bases::generate;
use crate::common::CIB_GEN;

const SPEC: &str =
    "[[hypervisor]]\nuri = 'qemu+ssh://root@192.0.2.1/system?keyfile=/k'\nguests = ['a', 'b']\n";
const WITH_VIRSH: &str = "agent = 'fence_virsh'\n";
const ALLOW: &str = "--allow-differences";

/// A cluster with two online nodes, and no fencing.
const BASE: &str = r#"<cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0"><configuration>
  <crm_config/><nodes><node id="1" uname="a"/><node id="2" uname="b"/></nodes><resources/><constraints/>
</configuration><status>
  <node_state id="1" uname="a" in_ccm="true" crmd="online" join="member" expected="member"/>
  <node_state id="2" uname="b" in_ccm="true" crmd="online" join="member" expected="member"/>
</status></cib>"#;

/// Returns the cluster after a specification was applied to it.
fn applied(spec: &str) -> String {
    let spec = Spec::from_toml(spec, Encryption::Required).unwrap();
    let base = SourceFile::new("cib.xml", BASE);
    generate(&spec, &ClusterContext::of(&base))
        .unwrap()
        .configuration
}

/// Probes a specification. All programs succeed, except those for which `scripts` has other commands.
fn probe(spec: &str, cib: &str, scripts: &[(&str, &str)]) -> RunOutput {
    probe_with(&[], spec, cib, scripts)
}

fn probe_with(flags: &[&str], spec: &str, cib: &str, scripts: &[(&str, &str)]) -> RunOutput {
    probe_in(&[], flags, spec, cib, scripts)
}

/// Each of the `variables` has the form `NAME=VALUE`.
fn probe_in(
    variables: &[&str],
    flags: &[&str],
    spec: &str,
    cib: &str,
    scripts: &[(&str, &str)],
) -> RunOutput {
    let folder = tempfile::tempdir().unwrap();
    fs::write(folder.path().join("cib.xml"), cib).unwrap();
    let defaults = [
        ("cibadmin", "cat cib.xml"),
        ("crm_node", "echo a"),
        ("virsh", "printf 'State: running\\nPersistent: yes\\n'"),
        ("fence_legacy", ""),
        ("fence_virsh", ""),
        ("fence_ipmilan", ""),
    ];
    for (name, script) in defaults.iter().chain(scripts) {
        let path = folder.path().join(name);
        fs::write(&path, format!("#!/bin/sh\n{script}\n")).unwrap();
        fs::set_permissions(path, fs::Permissions::from_mode(0o755)).unwrap();
    }
    let probe = Invocation::new("/usr/bin/env")
        .args(variables)
        .args(as_root())
        .args([CIB_GEN, "probe", "-"])
        .args(flags)
        .stdin(spec);
    let probe = probe.env("PATH", format!("{}:/bin:/usr/bin", folder.path().display()));
    probe.current_dir(folder.path()).run().unwrap()
}

#[track_caller]
fn assert_result(ran: &RunOutput, code: i32, text: &str) {
    assert!(
        ran.code == code && ran.stdout.contains(text),
        "{text}: {ran:?}"
    );
}

#[test]
fn passes_before_and_after_the_first_merge() {
    for spec in [SPEC.to_owned(), format!("{WITH_VIRSH}{SPEC}")] {
        assert_result(
            &probe(&spec, BASE, &[]),
            0,
            "(running); the cluster does not have this device yet\n",
        );
        assert_result(
            &probe(&spec, &applied(&spec), &[]),
            0,
            "fence-b  can be fenced (running)\n",
        );
    }
}

#[test]
fn names_a_key_file_that_this_node_lacks() {
    let refused = ("virsh", "echo 'Permission denied (publickey)' >&2; exit 1");
    let with_key = |key| probe(&SPEC.replace("/k'", &format!("{key}'")), BASE, &[refused]);
    assert_result(
        &with_key("/no/key"),
        1,
        "key file `/no/key` does not exist on this node",
    );
    assert_result(&with_key("/bin/sh"), 1, "without a password is refused");
}

#[test]
fn fails_if_the_agent_reports_a_running_domain_as_off() {
    let spec = format!("{WITH_VIRSH}{SPEC}");
    let off = ("fence_virsh", "echo 'Status: OFF'; exit 2");
    let ran = probe(&spec, BASE, &[off]);
    assert_result(&ran, 1, "as off, but libvirt reports it as running");
    let lines: Vec<_> = ran.stdout.lines().collect();
    assert!(
        lines[2].starts_with("  help: ") && lines[2].contains("`LC_ALL=C`"),
        "{ran:?}"
    );
    assert_eq!(lines.last(), Some(&"Failed for 2 of 2 guests: `a`, `b`"));
    assert_result(
        &probe(&spec, BASE, &[off, ("virsh", "exit 1")]),
        1,
        "the node is online",
    );
}

#[test]
fn fails_if_the_devices_of_the_cluster_differ() {
    let spec = format!("{WITH_VIRSH}{SPEC}");
    for (cib, difference) in [
        (
            applied(&spec.replace("'b'", "'b:b-old'")),
            "`fence-b` names another domain, `b-old`",
        ),
        (
            applied(&spec.replace("=/k", "=/old")),
            "fence-b  differs from the specification: the cluster's device `fence-b` differs in `identity_file`",
        ),
        (applied(&spec.replace("2.1/", "2.2/")), "differs in `ip`"),
        (applied(SPEC), "uses another agent, `external/libvirt`"),
    ] {
        assert_result(&probe(&spec, &cib, &[]), 1, difference);
        let allowed = |scripts| probe_with(&[ALLOW], &spec, &cib, scripts);
        assert_result(&allowed(&[]), 0, "(running); the cluster's device");
        assert_result(
            &allowed(&[("fence_virsh", "exit 1")]),
            1,
            "CANNOT be fenced",
        );
    }
}

#[test]
fn allowed_differences_keep_agent_and_password_of_the_cluster() {
    let enterprise_linux = r#"<crm_config><cluster_property_set id="o"><nvpair id="v" name="dc-version" value="2.1.7-5.el9-0f7f88312"/></cluster_property_set></crm_config>"#;
    let cib = BASE.replace("<crm_config/>", enterprise_linux);
    let broken = [("fence_legacy", "exit 1")];
    assert_result(&probe_with(&[ALLOW], SPEC, &cib, &broken), 0, "Passed");

    let spec = format!("{WITH_VIRSH}{SPEC}parameters = {{ password = 'S3cret' }}\n")
        .replace("?keyfile=/k", "");
    let changed = spec.replace("S3cret", "****").replace("root@", "fence@");
    let needs_password = [("fence_virsh", "grep -q password=S3cret")];
    let ran = probe_with(&[ALLOW], &changed, &applied(&spec), &needs_password);
    assert_result(&ran, 0, "differs in `username`");
}

#[test]
fn names_parameters_that_were_added_by_hand() {
    let spec = format!("{WITH_VIRSH}{SPEC}");
    let added = r#"<nvpair id="own" name="ssh_path" value="/opt/ssh"/><nvpair id="fence-b-"#;
    let cib = applied(&spec).replacen(r#"<nvpair id="fence-b-"#, added, 1);
    assert_result(
        &probe(&spec, &cib, &[]),
        0,
        "not tested with `ssh_path` of the cluster's device",
    );
}

#[test]
fn prints_the_device_ids_of_the_cluster() {
    let cib = applied(SPEC).replace("fence-b", "stonith-b");
    assert_result(&probe(SPEC, &cib, &[]), 0, "stonith-b  can be fenced");
}

#[test]
fn names_the_nodes_that_it_has_not_tested() {
    let ran = probe(&SPEC.replace(", 'b'", ""), &applied(SPEC), &[]);
    let warning = ran.stderr.split_whitespace().collect::<Vec<_>>().join(" ");
    assert!(
        warning.contains("not tested: the specification has no guest for `b`"),
        "{ran:?}"
    );
}

#[test]
fn second_level_must_not_be_off_under_an_online_node() {
    let spec = "[[hypervisor]]\nuri = 'qemu+ssh://root@192.0.2.1/system'\nguests = ['a']\n\
                second-level = { agent = 'fence_ipmilan', parameters = { ip = '192.0.2.9', username = 'u', password = 'hunter2' } }\n\
                [[hypervisor]]\nuri = 'qemu+ssh://root@192.0.2.2/system'\nguests = ['b']\n";
    assert_result(&probe(spec, &applied(spec), &[]), 0, "can be fenced");
    let ran = probe(spec, &applied(spec), &[("fence_ipmilan", "exit 2")]);
    assert_result(&ran, 1, "the second level FAILS: the node is online");
}

#[test]
fn device_of_the_old_agent_fails_only_for_another_domain() {
    let spec = format!("{WITH_VIRSH}{SPEC}");
    let with_old_device = |hostlist: &str| {
        let uri = ("hypervisor_uri", "qemu+ssh://root@192.0.2.1/system");
        let old = crate::bases::device("st-b", &[("hostlist", hostlist), uri], "");
        applied(&spec).replace("<resources>", &format!("<resources>{old}"))
    };
    assert_result(
        &probe(&spec, &with_old_device("b"), &[]),
        0,
        "fence-b  can be fenced (running); `st-b` (`external/libvirt`) can also fence it, and was not tested",
    );

    let wrong = probe(&spec, &with_old_device("b:other"), &[]);
    assert_result(&wrong, 1, "`st-b` names another domain, `other`");
    assert_result(&wrong, 1, "correct or remove it");
}

#[test]
fn warns_that_it_compares_with_a_shadow() {
    for (variables, is_named) in [(&["CIB_shadow=try"][..], true), (&[], false)] {
        let ran = probe_in(variables, &[], SPEC, &applied(SPEC), &[]);
        assert_eq!(
            ran.stderr.contains("the shadow CIB `try`"),
            is_named,
            "{ran:?}"
        );
    }
}
