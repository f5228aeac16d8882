//! Tests `--domains` and `--discover`, using domain files and a fake `virsh`.

#![expect(
    clippy::unwrap_used,
    reason = "clippy sees tests only in the functions marked so, and this file is nothing else"
)]

use std::fs;
use std::os::unix::fs::PermissionsExt as _;
use std::path::Path;

use cib_tests::run::{Invocation, RunOutput, SEARCH_PATH};
use cib_tests::xml::CibXml;
use tempfile::TempDir;

use crate::common::{CIB_GEN, URI, refused};

const QEMU: &str = "qemu+ssh://root@h2/system";
const XEN: &str = "xen+ssh://root@h3/";
const UUID: &str = "4dea22b3-1d52-d8f3-2516-782e98ab3fa0";

/// Returns a shortened domain definition in the format of `virsh dumpxml`.
fn domain(kind: &str, name: &str) -> String {
    format!(
        "<domain type='{kind}' id='7'>\n  <name>{name}</name>\n  <uuid>{UUID}</uuid>\n  <memory unit='KiB'>65536</memory>\n\
         </domain>\n"
    )
}

/// Returns a definition like [`domain`], with a different UUID.
fn other_domain(kind: &str, name: &str) -> String {
    domain(kind, name).replace(UUID, &UUID.replace('4', "5"))
}

fn base(nodes: &[&str]) -> String {
    CibXml::with_nodes(nodes).to_string()
}

/// Creates a temporary folder with these files.
fn folder(files: &[(&str, &str)]) -> TempDir {
    let folder = tempfile::tempdir().unwrap();
    for (name, text) in files {
        fs::write(folder.path().join(name), text).unwrap();
    }
    folder
}

/// Runs `cib-gen` in a folder, which also comes first in `PATH`.
fn run(folder: &Path, args: &[&str]) -> RunOutput {
    let path = format!("{}:{SEARCH_PATH}", folder.display());
    Invocation::new(CIB_GEN)
        .args(args)
        .current_dir(folder)
        .env("PATH", path)
        .run()
        .unwrap()
}

/// Returns all values of a parameter in the printed configuration, in order.
#[track_caller]
fn values<'r>(ran: &'r RunOutput, name: &str) -> Vec<&'r str> {
    assert_eq!(ran.code, 0, "{ran:?}");
    let name = format!("name=\"{name}\" value=\"");
    let behind = ran.stdout.split(&name).skip(1);
    behind.map(|rest| rest.split('"').next().unwrap()).collect()
}

#[test]
fn reads_guests_from_domain_files() {
    for (uri, kind) in [(URI, "lxc"), (QEMU, "kvm"), (QEMU, "qemu"), (XEN, "xen")] {
        let files = folder(&[
            ("web.xml", &domain(kind, "web")),
            ("db.xml", &other_domain(kind, "db")),
        ]);
        let args = [
            "-q",
            "--uri",
            uri,
            "db1:db",
            "--domains",
            "web.xml",
            "db.xml",
        ];
        let ran = run(files.path(), &args);
        assert_eq!(values(&ran, "hostlist"), ["web", "db1:db"], "{kind}");
        assert_eq!(values(&ran, "hypervisor_uri"), [uri, uri]);
        assert_eq!(ran.stderr, "");
        let args = ["--uuid", "--uri", uri, "--domains", "web.xml"];
        let ran = run(files.path(), &args);
        assert_eq!(values(&ran, "hostlist"), [format!("web:{UUID}")]);
    }
}

#[test]
fn skips_domains_that_are_not_nodes() {
    let nodes = base(&["WEB", "away"]);
    let corosync = "totem {\n version: 2\n cluster_name: c\n}\nnodelist {\n node {\n  ring0_addr: 10.0.0.1\n  name: WEB\n  nodeid: 1\n }\n \
                    node {\n  ring0_addr: 10.0.0.2\n  name: away\n  nodeid: 2\n }\n}\n";
    let files = folder(&[
        ("cib.xml", &nodes),
        ("corosync.conf", corosync),
        ("web.xml", &domain("lxc", "web")),
        ("printer.xml", &other_domain("lxc", "printer")),
    ]);
    for known in [["--base", "cib.xml"], ["--corosync", "corosync.conf"]] {
        let args = [
            &known[..],
            &["--uri", URI, "--domains", "web.xml", "printer.xml"],
        ]
        .concat();
        let ran = run(files.path(), &args);
        assert_eq!(values(&ran, "hostlist"), ["web"], "{known:?}");
        for said in [
            "note: skipped domains that do not match a cluster node name: `printer`\n",
            "warning: no fence device can fence `away`\n",
        ] {
            assert!(ran.stderr.contains(said), "{known:?}: {}", ran.stderr);
        }
        let args = [&known[..], &["--uri", URI, "--domains", "printer.xml"]].concat();
        refused(
            &run(files.path(), &args),
            &[
                "no domain name matches a cluster node",
                "`WEB`, `away`",
                "`printer`",
            ],
        );
    }
}

#[test]
fn invalid_domain_file_error_shows_location() {
    let files = folder(&[
        ("web.xml", &domain("lxc", "web")),
        ("again.xml", &domain("lxc", "web")),
        ("vm.xml", &other_domain("kvm", "vm")),
        (
            "state.xml",
            &format!("<domstatus>\n{}</domstatus>", domain("lxc", "a")),
        ),
        ("nameless.xml", "<domain type='lxc'>\n</domain>"),
        ("blank.xml", &other_domain("lxc", "two words")),
        ("broken.xml", "<domain type='lxc'>\n<name>a</nam></domain>"),
        ("cib.xml", "<cib/>"),
        ("empty.xml", ""),
        ("text.xml", "web"),
    ]);
    for (file, reasons) in [
        (
            "vm.xml",
            &[
                "type `kvm`, which the URI's `lxc` driver",
                "vm.xml:1:15",
                "`qemu` or `ch`",
            ][..],
        ),
        ("state.xml", &["state.xml:2:2", "--inactive"]),
        ("nameless.xml", &["has no name", "nameless.xml:1:2"]),
        (
            "blank.xml",
            &["`two words` cannot be fenced", "blank.xml:2:9", "NODE:UUID"],
        ),
        ("broken.xml", &["broken.xml:2:"]),
        (
            "cib.xml",
            &[
                "does not describe a libvirt domain",
                "cib.xml:1:1",
                "virsh dumpxml",
            ],
        ),
        ("empty.xml", &["empty.xml is empty"]),
        (
            "text.xml",
            &["does not describe a libvirt domain", "text.xml:1:1"],
        ),
        ("again.xml", &["`web` is listed twice", "again.xml:2:9"]),
        ("missing.xml", &["cannot read missing.xml"]),
        ("web:web", &["is read as a file"]),
    ] {
        let args = ["--uri", URI, "--domains", "web.xml", file];
        refused(&run(files.path(), &args), reasons);
    }
    let uuid = UUID.replace('4', "5");
    let blank = [&*format!("web:{uuid}"), "--domains", "blank.xml"];
    let ran = run(files.path(), &[&["--uri", URI], &blank[..]].concat());
    assert_eq!(values(&ran, "hostlist"), [format!("web:{uuid}")]);
}

#[test]
fn mapping_to_missing_domain_suggests_name() {
    let files = folder(&[("web.xml", &domain("lxc", "vm-web"))]);
    let with = |word: &str| run(files.path(), &["--uri", URI, word, "--domains", "web.xml"]);
    refused(
        &with("web:vm-wbe"),
        &[
            "domain `vm-wbe` for node `web` does not exist",
            "did you mean `vm-web`?",
        ],
    );
    refused(
        &with("web:x"),
        &["use one of the existing domains: `vm-web`"],
    );
    refused(
        &with("web"),
        &["`web` does not assign a domain", "`NODE:DOMAIN`"],
    );
    refused(&with("web:"), &["domain `` for node `web`"]);
}

#[test]
fn rejects_conflicting_flags() {
    let files = folder(&[("web.xml", &domain("lxc", "web")), ("s.toml", "")]);
    for args in [
        &["--domains", "web.xml"][..],
        &["--uri", URI, "web.xml"],
        &["--uri", URI, "--uuid", "a"],
        &["--uri", URI, "--match", "a*", "a"],
        &["--uri", URI, "--discover", URI],
        &["--discover", URI, "--domains", "web.xml"],
        &["--agent", "fence_virsh", "s.toml"],
        &["--layout", "guest", "s.toml"],
        &["--uuid", "s.toml"],
        &["--uri", URI, "--agent", "fence_ipmilan", "a"],
        &["--uri", URI, "--layout", "node", "a"],
        &["--uri", URI, "--base", "-", "--domains", "-"],
    ] {
        let ran = run(files.path(), args);
        refused(&ran, &["error: "]);
    }
}

#[test]
fn an_agent_and_a_layout_can_be_chosen() {
    let files = folder(&[]);
    let uri = format!("{URI}?keyfile=/root/.ssh/fence");
    let args = [
        "--uri",
        &uri,
        "--agent",
        "fence_virsh",
        "--layout",
        "hypervisor",
        "a",
        "b:vm-b",
    ];
    let ran = run(files.path(), &args);
    assert_eq!(values(&ran, "pcmk_host_map"), ["a:a;b:vm-b"]);
    assert_eq!(values(&ran, "identity_file"), ["/root/.ssh/fence"]);
    let ran = run(
        files.path(),
        &["--uri", URI, "--layout", "hypervisor", "a", "b"],
    );
    assert_eq!(values(&ran, "hostlist"), ["a,b"]);
}

/// Creates a folder with a fake `virsh` that runs this script.
fn fake_virsh(script: &str) -> TempDir {
    let folder = folder(&[(
        "virsh",
        &format!("#!/bin/sh\n# --quiet --connect URI QUESTION\n{script}"),
    )]);
    let program = folder.path().join("virsh");
    fs::set_permissions(program, fs::Permissions::from_mode(0o755)).unwrap();
    folder
}

/// A fake `virsh` script for two hypervisors; the first also has a transient domain.
const TWO: &str = "case $3 in
lxc*) echo '11111111-1111-1111-1111-111111111111 web2'
      echo '22222222-2222-2222-2222-222222222222 web1'
      echo '---'
      echo '33333333-3333-3333-3333-333333333333 web3' ;;
*)    echo '44444444-4444-4444-4444-444444444444 db'
      echo '---' ;;
esac
";

#[test]
fn discovers_sorted_guests_on_several_hypervisors() {
    let folder = fake_virsh(TWO);
    let both = ["--discover", URI, "--discover", QEMU];
    let ran = run(folder.path(), &both);
    assert_eq!(values(&ran, "hostlist"), ["web1", "web2", "db"]);
    assert_eq!(values(&ran, "hypervisor_uri"), [URI, URI, QEMU]);
    let warning =
        "warning: skipped transient domains, which cannot be restarted once stopped: `web3`";
    ran.assert_stderr_has(warning);
    let matching = [&both[..], &["--match", "web[12]", "--uuid", "-q"]].concat();
    let ran = run(folder.path(), &matching);
    let ids = [
        "web1:22222222-2222-2222-2222-222222222222",
        "web2:11111111-1111-1111-1111-111111111111",
    ];
    assert_eq!(values(&ran, "hostlist"), ids);
    assert_eq!(ran.stderr, "");
    let nothing = [&both[..], &["--match", "wbe*"]].concat();
    let reasons = ["no domain matches `wbe*`", "`web1`, `web2`, `web3`, `db`"];
    refused(&run(folder.path(), &nothing), &reasons);
    let transient = [&both[..], &["w:web3"]].concat();
    refused(
        &run(folder.path(), &transient),
        &["`web3` for node `w` is transient"],
    );
}

#[test]
fn discovery_can_be_saved_as_spec() {
    let folder = fake_virsh(TWO);
    fs::write(
        folder.path().join("cib.xml"),
        base(&["web1", "web2", "db1"]),
    )
    .unwrap();
    let both = [
        "--discover",
        URI,
        "--discover",
        QEMU,
        "--uuid",
        "db1:db",
        "--layout",
        "hypervisor",
    ];
    let known = ["--base", "cib.xml"];
    let spec = run(folder.path(), &[&["spec"], &both[..], &known[..]].concat());
    assert_eq!((spec.code, &*spec.stderr), (0, ""), "{spec:?}");
    fs::write(folder.path().join("s.toml"), &spec.stdout).unwrap();
    let written = run(folder.path(), &[&known[..], &["s.toml"]].concat());
    let found = run(folder.path(), &[&known[..], &both[..]].concat());
    assert_eq!((written.code, &written.stdout), (found.code, &found.stdout));
    assert_eq!(values(&found, "hostlist").len(), 2);

    // Without a node list, the specification names each domain explicitly, in libvirt's spelling.
    let text = |one: &str, other: &str| {
        format!("[[hypervisor]]\nuri = \"{URI}\"\nguests = [\n  \"{one}\",\n  \"{other}\",\n]\n")
    };
    let plain = run(folder.path(), &["spec", "--discover", URI]);
    assert_eq!(plain.stdout, text("web1:web1", "web2:web2"));
    let certain = run(
        folder.path(),
        &["spec", "--discover", URI, "--base", "cib.xml"],
    );
    assert_eq!(certain.stdout, text("web1", "web2"));
    let transient =
        "warning: skipped transient domains, which cannot be restarted once stopped: `web3`";
    assert!(plain.stderr.starts_with(transient), "{plain:?}");
    for args in [
        &["spec"][..],
        &["spec", "--from", "cib.xml", "--discover", URI],
        &["spec", "--from", "cib.xml", "a:b"],
        &["spec", "--match", "a*", "--uri", URI, "a"],
        &["spec", "--agent", "fence_virsh", "--from", "cib.xml"],
    ] {
        refused(&run(folder.path(), args), &["error: "]);
    }
}

#[test]
fn rejects_domain_on_two_hypervisors() {
    let folder = fake_virsh("echo '11111111-1111-1111-1111-111111111111 web'\necho '---'\n");
    let ran = run(folder.path(), &["--discover", URI, "--discover", QEMU]);
    refused(
        &ran,
        &[
            "`web` for node `web` exists on",
            URI,
            QEMU,
            "virsh undefine",
        ],
    );
    let ran = run(
        folder.path(),
        &["--discover", URI, "--discover", "lxc+ssh://192.168.122.1"],
    );
    refused(&ran, &["is listed twice"]);
}

#[test]
fn discovery_error_quotes_virsh() {
    let failing = "case $3 in lxc*) echo 'error: failed to connect' >&2; echo 'error: no key' >&2; exit 1 ;; esac\necho ---\n";
    let folder = fake_virsh(failing);
    let both = ["--discover", URI, "--discover", QEMU];
    let reasons = [
        URI,
        "failed to connect; no key",
        "list --all` work without a password prompt",
    ];
    refused(&run(folder.path(), &both), &reasons);
    let ran = run(folder.path(), &["--discover", QEMU]);
    refused(&ran, &["no domain is defined", QEMU]);
    for odd in ["echo Welcome\n", "printf '\\033[2Jx\\n---\\n'\n", ":\n"] {
        let ran = run(fake_virsh(odd).path(), &["--discover", URI]);
        refused(&ran, &["instead of a list"]);
        assert!(!ran.stderr.contains('\u{1b}'), "{ran:?}");
    }
}

#[test]
fn validates_uri_before_running_virsh() {
    let folder = fake_virsh("touch asked\n");
    for (uri, reason) in [
        ("lxc+tcp://h/", "--allow-insecure"),
        ("lxc+ext://h/?command=/tmp/x", "cannot tell"),
        ("lxc:///", "is local"),
        ("lxc+ssh://root:hunter2@h/", "contains a password"),
        ("test+ssh://h/default", "only simulates"),
    ] {
        let ran = run(folder.path(), &["--discover", uri]);
        refused(&ran, &[reason]);
        ran.assert_stderr_lacks("hunter2");
    }
    assert!(!folder.path().join("asked").exists());
}

#[test]
fn missing_virsh_names_package_to_install() {
    let ran = Invocation::new(CIB_GEN)
        .args(["--discover", URI])
        .env("PATH", "/nonexistent")
        .run()
        .unwrap();
    refused(
        &ran,
        &["cannot run `virsh`", "libvirt-clients", "--domains"],
    );
}

#[test]
fn termination_also_kills_virsh() {
    let folder = fake_virsh("echo $$ >new.$$; mv new.$$ asked; sleep 100 & wait\n");
    let script = format!(
        "{CIB_GEN} --discover {URI} & until test -e asked; do sleep 0.01; done
         kill -TERM $!; wait $!; echo $?
         while grep -qs '^State:.[^Z]' /proc/$(cat asked)/status; do sleep 0.01; done"
    );
    let path = format!("{}:{SEARCH_PATH}", folder.path().display());
    let shell = Invocation::new("sh").args(["-c", &script]);
    let ran = shell.env("PATH", path).current_dir(folder.path()).run();
    let ran = ran.unwrap();
    assert_eq!((ran.code, &*ran.stdout), (0, "143\n"), "{ran:?}");
}
