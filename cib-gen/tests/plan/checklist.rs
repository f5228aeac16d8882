//! Compares the checklist for each agent and transport with a snapshot, and checks its files and commands with real
//! tools.

#![expect(
    clippy::unwrap_used,
    reason = "clippy sees tests only in the functions marked so, and this file is nothing else"
)]

use std::fs;
use std::path::Path;

use cib_gen::internal::{checklist, container_xml, corosync_conf};
use cib_gen::{ClusterContext, Encryption, Problem, Spec};
use cib_lint::{Config, Linter, Severity};
use cib_model::SourceFile;
use cib_tests::run::Invocation;
use cib_tests::skip::{require, skip_unless_required};
use cib_tests::text::Assertions as _;
use cib_tests::tools::{self, Tool};

use crate::bases::generate;

/// Named specifications that together cover all variants of the checklist.
const SPECS: [(&str, &str); 14] = [
    (
        "libvirt-lxc-ssh",
        r#"uri = "lxc+ssh://root@192.168.122.1/"
guests = ["mon-conteneur", "web2:mon-conteneur-2"]"#,
    ),
    (
        "libvirt-qemu-ssh-user",
        r#"uri = "qemu+ssh://fence@host1:2222/system?keyfile=/root/.ssh/fence&no_tty=1"
layout = "hypervisor"
guests = ["a", "b", "c:9d1bd1a5-3a3c-4b5e-8f0e-6a1f3c9d2b10"]"#,
    ),
    (
        "libvirt-qemu-tls",
        r#"uri = "qemu+tls://host1:16999/system"
guests = ["a", "b"]"#,
    ),
    (
        "libvirt-lxc-tcp",
        r#"uri = "lxc+tcp://[fd00::1]/"
guests = ["a", "b"]"#,
    ),
    (
        "libvirt-esx",
        r#"uri = "esx://fence@host1/"
guests = ["a", "b"]"#,
    ),
    (
        "virsh-lxc",
        r#"uri = "lxc+ssh://fence@host1/"
agent = "fence_virsh"
guests = ["a", "b"]
parameters = { identity_file = "/root/.ssh/fence key" }"#,
    ),
    (
        "virsh-password",
        r#"uri = "qemu+ssh://root@host1/system"
agent = "fence_virsh"
guests = ["a", "b"]
parameters = { password = "hunter2" }"#,
    ),
    (
        "xvm",
        r#"uri = "qemu+ssh://host1/system"
agent = "fence_xvm"
guests = ["a", "b"]
parameters = { key_file = "/etc/cluster/host1.key", multicast_address = "225.0.0.13" }"#,
    ),
    (
        "virt-tcp",
        r#"uri = "lxc+ssh://host1/"
agent = "fence_virt"
guests = ["a", "b"]
parameters = { ipaddr = "192.0.2.1" }"#,
    ),
    (
        "virt-vsock",
        r#"uri = "qemu+ssh://host1/system"
agent = "fence_virt"
guests = ["a", "b"]
parameters = { vsock = "2" }"#,
    ),
    (
        "virt-serial",
        r#"uri = "qemu+ssh://host1/system"
agent = "fence_virt"
guests = ["a", "b"]
parameters = { serial_device = "/dev/ttyS1" }"#,
    ),
    (
        "second-level",
        r#"uri = "qemu+ssh://host1/system"
guests = ["a", "b"]
second-level = { agent = "fence_ipmilan", parameters = { ip = "192.0.2.9", username = "fence", password = "hunter2" } }
[[hypervisor]]
uri = "qemu+ssh://host2/system"
guests = ["c"]"#,
    ),
    (
        "sbd-watchdog",
        r#"uri = "qemu+ssh://host1/system"
guests = ["a", "b", "c"]
[sbd]
watchdog-timeout = "15s""#,
    ),
    (
        "sbd-disks",
        r#"uri = "qemu+ssh://host1/system"
guests = ["a", "b"]
[sbd]
devices = ["/dev/disk/by-id/one"]"#,
    ),
];

fn spec(hypervisor: &str) -> Spec {
    let text = format!("[[hypervisor]]\n{hypervisor}\n");
    Spec::from_toml(&text, Encryption::Optional).unwrap()
}

fn checklist_text(spec: &Spec, context: &ClusterContext<'_>) -> String {
    checklist(spec, context).unwrap().to_string()
}

#[test]
fn checklists_match_snapshots() {
    for (name, hypervisor) in SPECS {
        let list = checklist_text(&spec(hypervisor), &ClusterContext::default());
        let path =
            Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("tests/plan/checklists/{name}.md"));
        if std::env::var_os("UPDATE").is_some_and(|value| value == "1") {
            fs::create_dir_all(path.parent().unwrap()).unwrap();
            fs::write(&path, &list).unwrap();
        }
        let reviewed = fs::read_to_string(&path).unwrap_or_default();
        let mut lines = list.lines().zip(reviewed.lines());
        let differs = lines.find(|(new, old)| new != old);
        assert!(
            list == reviewed,
            "{name}: {differs:?}; if this is meant, run the test with UPDATE=1"
        );
    }
}

#[test]
fn checklist_names_survivor_and_bans() {
    let shared =
        spec("uri = \"lxc+ssh://host1/\"\nlayout = \"hypervisor\"\nguests = [\"web1\", \"web10\"]");
    let list = checklist_text(&shared, &ClusterContext::default());
    list.assert_has("Expected: no output; `web1` survives every time");
    let two = "uri = \"qemu+ssh://host1/system\"\nguests = [\"a\", \"b\"]\n\
               second-level = { agent = \"fence_ipmilan\", parameters = { ip = \"192.0.2.9\", username = \"fence\" } }\n\
               [[hypervisor]]\nuri = \"qemu+ssh://host2/system\"\nguests = [\"c\", \"d\"]\nlayout = \"hypervisor\"";
    let list = checklist_text(&spec(two), &ClusterContext::default());
    assert_eq!(
        list.matches("stonith_admin --list a\n").count(),
        1,
        "{list}"
    );
    list.assert_has("Expected: `fence-a`, `fence-host-host1`, possibly among others");
    list.assert_has("(not on their own targets: `fence-a`, `fence-b`, `fence-host-host1`)");
    list.assert_has("have no quorum and cannot fence");
}

#[test]
fn checklist_uses_configured_certificates_and_logins() {
    let tls =
        spec("uri = \"qemu+tls://host1/system?pkipath=/etc/cluster/pki\"\nguests = [\"a\", \"b\"]");
    let list = checklist_text(&tls, &ClusterContext::default());
    list.assert_has("`/etc/cluster/pki/clientkey.pem`");
    list.assert_lacks("/etc/pki/libvirt/clientcert.pem");
    let password = spec(
        "uri = \"qemu+ssh://host1/system\"\nagent = \"fence_virsh\"\nguests = [\"a\"]\nparameters = { password_script = \"/p\" }",
    );
    let list = checklist_text(&password, &ClusterContext::default());
    let sudo = spec(
        "uri = \"qemu+ssh://ops@host1/system\"\nagent = \"fence_virsh\"\nguests = [\"a\"]\nparameters = { identity_file = \"/k\", use_sudo = \"1\" }",
    );
    let by_sudo = checklist_text(&sudo, &ClusterContext::default());
    by_sudo.assert_has("ops ALL=(root) NOPASSWD: /usr/bin/virsh");
    by_sudo.assert_has("sudo keeps `LC_ALL`");
    by_sudo.assert_lacks("in the group `libvirt`");
    list.assert_lacks("BatchMode");
    list.assert_lacks("with a key");
}

#[test]
fn checklist_names_known_hosts_of_built_in_ssh() {
    for (uri, file) in [
        (
            "qemu+libssh2://host1/system",
            Some("/root/.config/libvirt/known_hosts"),
        ),
        (
            "qemu+libssh://host1/system?known_hosts=/etc/cluster/hosts",
            Some("/etc/cluster/hosts"),
        ),
        ("qemu+ssh://host1/system", None),
    ] {
        let spec = spec(&format!("uri = \"{uri}\"\nguests = [\"a\", \"b\"]"));
        let list = checklist_text(&spec, &ClusterContext::default());
        let option = list.split_once("UserKnownHostsFile=");
        assert_eq!(
            option.and_then(|(_, rest)| rest.split(' ').next()),
            file,
            "{list}"
        );
    }
}

#[test]
fn checklist_contains_no_secrets() {
    for (name, hypervisor) in SPECS {
        let list = checklist_text(&spec(hypervisor), &ClusterContext::default());
        assert!(!list.contains("hunter2"), "{name}");
    }
}

#[test]
fn checklist_commands_are_valid_shell() {
    for (name, hypervisor) in SPECS {
        let list = checklist(&spec(hypervisor), &ClusterContext::default()).unwrap();
        let sections = list
            .hypervisors
            .iter()
            .chain(&list.nodes)
            .chain(&list.drill);
        let proofs = sections
            .flat_map(|section| &section.items)
            .filter_map(|item| item.proof.as_ref());
        for proof in proofs {
            let ran = Invocation::new("bash")
                .args(["-n", "-c", &proof.command])
                .run()
                .unwrap();
            assert_eq!(
                (ran.code, &*ran.stderr),
                (0, ""),
                "{name}: {}",
                proof.command
            );
            assert!(!proof.command.contains(" & "), "{name}: {}", proof.command);
        }
    }
}

/// Replaces the address placeholders with loopback addresses, starting at 127.0.0.1.
fn fill_addresses(conf: &str) -> String {
    let mut conf = conf.to_owned();
    for (at, node) in ["a", "b", "c"].iter().enumerate() {
        conf = conf.replace(
            &format!("ADDRESS_OF_{node}\n"),
            &format!("127.0.0.{}\n", at + 1),
        );
    }
    conf.assert_lacks("ADDRESS_OF_");
    conf
}

#[test]
fn sample_corosync_conf_is_valid() {
    for nodes in [&["a", "b"][..], &["a", "b", "c"], &["a"]] {
        let conf = fill_addresses(&corosync_conf(nodes.iter().copied()));
        let spec = Spec::new("lxc+ssh://h/", nodes.iter().copied(), Encryption::Required).unwrap();
        let cib = generate(&spec, &ClusterContext::default())
            .unwrap()
            .document;
        let sources = [
            SourceFile::new("cib.xml", cib),
            SourceFile::new("corosync.conf", conf.as_str()),
        ];
        let report = Linter::new(Config::default()).review(&sources).report;
        let findings: Vec<_> = report
            .findings()
            .filter(|finding| finding.severity > Severity::Info)
            .map(|finding| finding.rule.id)
            .collect();
        // A single node has no peer to run its device, as cib-gen warns too.
        let expected = Vec::from_iter((nodes.len() == 1).then_some("node-without-fencing"));
        assert_eq!(findings, expected, "{nodes:?}");
    }
}

#[test]
#[ignore = "offline: needs corosync"]
fn corosync_accepts_sample_conf() {
    if !require(
        "corosync.conf of the checklist with corosync",
        &[Tool::Corosync],
    ) {
        return;
    }
    let key = tempfile::NamedTempFile::new().unwrap();
    fs::write(key.path(), [b'k'; 256]).unwrap();
    for nodes in [&["a", "b"][..], &["a", "b", "c"], &["a"]] {
        let conf = fill_addresses(&corosync_conf(nodes.iter().copied()));
        let with_key = format!("totem {{\n  keyfile: {}\n}}\n{conf}", key.path().display());
        let ran = tools::corosync_test(with_key.as_bytes()).unwrap();
        assert_eq!(ran.code, 0, "{nodes:?}: {ran:?}");
    }
}

#[test]
fn checklist_uses_existing_names_ids_and_addresses() {
    let base = SourceFile::new(
        "cib.xml",
        r#"<cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0"><configuration><crm_config/>
<nodes><node id="7" uname="Web1"/><node id="1" uname="web2"/><node id="3" uname="web3"/></nodes><resources/><constraints/></configuration><status/></cib>"#,
    );
    let guests = spec("uri = \"lxc+ssh://h/\"\nguests = [\"web1\", \"web2\"]");
    let list = checklist_text(&guests, &ClusterContext::of(&base));
    for part in [
        "name: Web1\n              nodeid: 7",
        "name: web2\n              nodeid: 1",
        "name: web3\n              nodeid: 3",
        "Every node: Web1, web2, web3",
        "ADDRESS_OF_web3",
    ] {
        list.assert_has(part);
    }
    let conf = corosync_conf(["web1", "web2"])
        .replace("ADDRESS_OF_web1", "192.0.2.11")
        .replace("ADDRESS_OF_web2", "fd00::12");
    let conf = SourceFile::new("corosync.conf", conf);
    let context = ClusterContext {
        corosync: Some(&conf),
        ..ClusterContext::default()
    };
    let list = checklist_text(&guests, &context);
    list.assert_lacks("totem {");
    list.assert_has(
        "ip saddr { 192.0.2.11 } tcp dport 22 accept\n      ip6 saddr { fd00::12 } tcp",
    );
}

#[test]
fn checklist_rejects_unusable_base() {
    let base = SourceFile::new("cib.xml", "<resources/>");
    let guests = spec("uri = \"lxc+ssh://h/\"\nguests = [\"a\"]");
    let error = checklist(&guests, &ClusterContext::of(&base)).unwrap_err();
    assert_eq!(error.problem, Problem::NotWhole("resources".to_owned()));
}

#[test]
#[ignore = "offline: needs virsh"]
fn libvirt_accepts_sample_container_xml() {
    if !require("XML of a container with virsh", &[Tool::Virsh]) {
        return;
    }
    for domain in ["web1", "9d1bd1a5-3a3c-4b5e-8f0e-6a1f3c9d2b10"] {
        // libvirt's test driver does not support containers, but parses the rest of the XML as all drivers do.
        let xml = container_xml(domain).replace("type='lxc'", "type='test'");
        let ran = tools::define_domain(&xml.replace(">exe<", ">hvm<")).unwrap();
        assert_eq!(ran.code, 0, "{ran:?}");
    }
}

/// A script that creates a CA and a certificate for `host1` in the current folder.
const CERTIFICATES: &str = "set -e
openssl req -x509 -newkey rsa:2048 -nodes -keyout ca.key -out cacert.pem -subj /CN=authority -days 2
openssl req -newkey rsa:2048 -nodes -keyout key -out request -subj /O=x/CN=host1
openssl x509 -req -in request -CA cacert.pem -CAkey ca.key -CAcreateserial -out servercert.pem -days 2";

#[test]
#[ignore = "offline: needs openssl"]
fn certificate_command_verifies_host_name() {
    let folder = tempfile::tempdir().unwrap();
    let run = |script: &str| {
        let script = format!("cd '{}'; {script}", folder.path().display());
        Invocation::new("sh").args(["-c", &script]).run().unwrap()
    };
    if run("command -v openssl").code != 0 {
        skip_unless_required("the certificates of hosts", "openssl");
        return;
    }
    let made = run(CERTIFICATES);
    assert_eq!(made.code, 0, "{made:?}");
    let (_, hypervisor) = SPECS
        .iter()
        .find(|(name, _)| *name == "libvirt-qemu-tls")
        .unwrap();
    let list = checklist_text(&spec(hypervisor), &ClusterContext::default());
    let mut commands = list
        .lines()
        .map(str::trim)
        .filter(|line| line.contains("-verify_hostname"));
    let command = commands.next().unwrap();
    let command = command
        .replace("/etc/pki/CA/", "")
        .replace("/etc/pki/libvirt/", "");
    let right = run(&command);
    assert!(
        right.code == 0 && right.stdout.ends_with("OK\n"),
        "{command}: {right:?}"
    );
    let wrong = run(&command.replace("host1", "host2"));
    assert_ne!(wrong.code, 0, "{wrong:?}");
}
