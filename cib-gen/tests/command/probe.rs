//! Tests `cib-gen probe` against a real libvirt: its verdicts and its time limits.

#![expect(
    clippy::unwrap_used,
    reason = "clippy sees tests only in the functions marked so, and this file is nothing else"
)]

use std::fs;
use std::time::Duration;

use cib_gen::internal::{Reply, Subject, checklist, verdicts};
use cib_gen::{ClusterContext, Encryption, Spec, plan};
use cib_tests::libvirt_host::{LibvirtHost, Login};
use cib_tests::run::{Invocation, RunOutput};
use cib_tests::skip::require;
use cib_tests::text::Assertions as _;
use cib_tests::tools::Tool;

use crate::common::{CIB_GEN, cib_gen};

/// The result for a domain that does not run, where no cluster answers.
const SHUT_OFF: &str = "can be fenced (shut off); not checked whether the node runs elsewhere: its state in the cluster is unknown";

/// Builds a `[[hypervisor]]` table.
fn hypervisor(uri: &str, guests: &str) -> String {
    format!("[[hypervisor]]\nuri = \"{uri}\"\nguests = [{guests}]\n")
}

fn probe(host: &LibvirtHost, spec: &str) -> RunOutput {
    let probe = host.invocation(CIB_GEN);
    let probe = probe.args(["probe", "--allow-insecure", "-"]).stdin(spec);
    probe.limit(Duration::from_secs(1000)).run().unwrap()
}

/// Returns the verdict column of a node's row in the probe's output.
#[track_caller]
fn verdict<'t>(ran: &'t RunOutput, node: &str) -> &'t str {
    let mut lines = ran.stdout.lines();
    let line = lines.find(|line| line.split_whitespace().next() == Some(node));
    let line = line.unwrap_or_default().trim_end();
    let at = line.find("can be").or_else(|| line.find("CANNOT"));
    &line[at.unwrap_or(0)..]
}

#[test]
#[ignore = "live: needs libvirtd"]
fn probe_reports_reason_for_each_failure() {
    let what = "cib-gen probe with libvirtd";
    if !require(what, &[Tool::Stonith, Tool::Ssh]) {
        return;
    }
    let Some(host) = LibvirtHost::require(what, &["a", "vm-b", "vm-c"]) else {
        return;
    };
    let spec = [
        hypervisor(
            "lxc+tcp://192.0.2.1/",
            r#""a", "b:vm-b", "c:VM-C", "d:other""#,
        ),
        hypervisor("lxc+tcp://192.0.2.1:1/", r#""e""#),
        hypervisor("xen+tcp://192.0.2.2/", r#""f""#),
        hypervisor("lxc+tls://192.0.2.2/", r#""g""#),
        hypervisor("lxc+ssh://root@192.0.2.2/", r#""h""#),
        hypervisor("lxc+tcp://198.51.100.1/", r#""i""#),
        hypervisor("lxc+tcp://no-such-host.invalid/", r#""j""#),
    ];
    let ran = probe(&host, &spec.concat());
    assert_eq!(ran.code, 1, "{ran:?}");
    for (node, expected) in [
        ("a", SHUT_OFF),
        ("b", SHUT_OFF),
        (
            "c",
            "CANNOT be fenced: `lxc+tcp://192.0.2.1/` has no domain `VM-C`",
        ),
        (
            "d",
            "CANNOT be fenced: `lxc+tcp://192.0.2.1/` has no domain `other`",
        ),
        (
            "e",
            "CANNOT be fenced: nothing listens on this port (`lxc+tcp://192.0.2.1:1/`)",
        ),
        (
            "f",
            "CANNOT be fenced: libvirt on the hypervisor does not support this driver (`xen+tcp://192.0.2.2/`)",
        ),
        (
            "g",
            "CANNOT be fenced: the TLS certificates are missing on this node (`lxc+tls://192.0.2.2/`)",
        ),
        (
            "i",
            "CANNOT be fenced: this node has no route to the host (`lxc+tcp://198.51.100.1/`)",
        ),
        (
            "j",
            "CANNOT be fenced: this node cannot resolve the host name (`lxc+tcp://no-such-host.invalid/`)",
        ),
    ] {
        assert_eq!(verdict(&ran, node), expected, "{ran:?}");
    }
    // On a busy machine, virsh can exit before it has read the error message of ssh.
    let told = [
        "nothing listens on this port",
        "the connection ends before libvirt answers",
    ];
    let told =
        told.map(|reason| format!("CANNOT be fenced: {reason} (`lxc+ssh://root@192.0.2.2/`)"));
    assert!(
        told.iter().any(|told| told == verdict(&ran, "h")),
        "{ran:?}"
    );
    for help in [
        "did you mean `vm-c`?",
        "in which `d` runs",
        "`virtproxyd-tcp.socket`",
        "`sshd`",
    ] {
        assert!(ran.stdout.contains(help), "{help}: {ran:?}");
    }
}

#[test]
#[ignore = "live: needs libvirtd"]
fn harmless_checklist_commands_print_expected_output() {
    let what = "the drill with libvirtd";
    if !require(what, &[Tool::Stonith]) {
        return;
    }
    let Some(host) = LibvirtHost::require(what, &["a", "vm-b"]) else {
        return;
    };
    let text = hypervisor("lxc+tcp://192.0.2.1/", r#""A:a", "b:vm-b""#);
    let ran = probe(&host, &text);
    let table = "NODE  DOMAIN  DEVICE   FROM THIS NODE\n\
                 A     a       fence-A  can be fenced (shut off); not checked whether the node runs elsewhere: its state in the cluster is unknown\n\
                 b     vm-b    fence-b  can be fenced (shut off); not checked whether the node runs elsewhere: its state in the cluster is unknown\n\n\
                 Passed: this node can fence 2 guests\n";
    assert_eq!((ran.code, &*ran.stdout), (0, table), "{ran:?}");
    let spec = Spec::from_toml(&text, Encryption::Optional).unwrap();
    let list = checklist(&spec, &ClusterContext::default()).unwrap();
    let drill = list.drill[0].items.iter();
    let drill = drill.filter_map(|item| item.proof.as_ref());
    let drill = drill.filter(|proof| !proof.command.starts_with("cib-gen"));
    let own = list.hypervisors[0].items.iter();
    let own = own.filter_map(|item| item.proof.as_ref());
    let own = own.filter(|proof| proof.command.starts_with("virsh -c lxc:/// list"));
    let mut tried = 0;
    for proof in drill.chain(own) {
        let command = &*proof.command;
        let ran = host.invocation("sh").args(["-c", command]).run().unwrap();
        assert_eq!(ran.code, 0, "{command}: {ran:?}");
        let printed: &[&str] = match command {
            command if command.ends_with("list --all") => &[" a ", " vm-b "],
            command if command.ends_with("--persistent --name") => &["a\n", "vm-b\n"],
            // No domain has autostart enabled.
            command if command.ends_with("--autostart --name") => &[],
            command if command.contains("dominfo") => &["Persistent:     yes"],
            command if command.ends_with("-S") => &[],
            command if command.contains("hostlist=a ") => &["a\n"],
            _ => &["b\n"],
        };
        let nothing = ran.stdout.trim().is_empty();
        assert_eq!(printed.is_empty(), nothing, "{command}: {ran:?}");
        for part in printed {
            assert!(ran.stdout.contains(part), "{command}: {part}: {ran:?}");
        }
        tried += 1;
    }
    assert_eq!(tried, 9);
}

#[test]
#[ignore = "live: needs libvirtd"]
fn probe_checks_time_out_in_parallel() {
    let what = "cib-gen probe with a libvirtd that hangs";
    let Some(host) = LibvirtHost::require(what, &["a"]) else {
        return;
    };
    assert_eq!(host.freeze().unwrap().code, 0);
    let uris = [
        "lxc+tcp://192.0.2.1/",
        "lxc+tcp://192.0.2.2/",
        "lxc+tcp://192.0.2.1:16509/system",
    ];
    let guests = ["a", "b", "c"];
    let spec = uris.iter().zip(guests);
    let spec: String = spec
        .map(|(uri, guest)| hypervisor(uri, &format!("{guest:?}")))
        .collect();
    let (ran, at_once) = host.with_peak_process_count("virsh", || probe(&host, &spec));
    assert_eq!(ran.code, 1, "{ran:?}");
    for (node, uri) in guests.iter().zip(uris) {
        let expected = format!("CANNOT be fenced: `{uri}` does not answer within 60 seconds");
        assert_eq!(verdict(&ran, node), expected);
    }
    assert_eq!(at_once, uris.len());
    let left = host.invocation("pgrep").args(["-x", "virsh"]).run();
    let left = left.unwrap();
    assert_eq!((left.code, &*left.stdout), (1, ""));
}

const SSH: &str = "lxc+ssh://root@192.0.2.1/";

#[test]
#[ignore = "live: needs libvirtd"]
fn probe_uses_ssh_without_prompting() {
    let what = "cib-gen probe through ssh";
    let tools = [
        Tool::Stonith,
        Tool::Ssh,
        Tool::Sshd,
        Tool::Script,
        Tool::FenceVirsh,
    ];
    if !require(what, &tools) {
        return;
    }
    let Some(host) = LibvirtHost::require(what, &["a", "vm-b"]) else {
        return;
    };
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("spec.toml");
    let agent = "agent = \"fence_virsh\"\n\
                 parameters = { identity_file = \"/run/home/.ssh/id_ed25519\" }\n";
    let spec = [
        &hypervisor(SSH, r#""a", "x:other""#),
        &hypervisor(SSH, r#""b:vm-b", "c:no-such""#),
        agent,
    ];
    fs::write(&path, spec.concat()).unwrap();
    let command = format!("{CIB_GEN} probe {}", path.display());
    for (step, expected) in [
        (
            Login::Listening,
            "CANNOT be fenced: root's ssh does not know the host key",
        ),
        (
            Login::Known,
            "CANNOT be fenced: SSH login without a password is refused",
        ),
        (Login::Open, SHUT_OFF),
    ] {
        let ran = host.login(step).unwrap();
        assert_eq!(ran.code, 0, "{ran:?}");
        // Run with a terminal, so that ssh could prompt for a password.
        let script = host.invocation("script");
        let ran = script.args(["-qec", &command, "/dev/null"]).run().unwrap();
        assert_eq!(ran.code, 1, "{ran:?}");
        assert!(verdict(&ran, "a").starts_with(expected), "{ran:?}");
        ran.assert_stdout_lacks("password:");
        let through_agent = verdict(&ran, "b");
        if step == Login::Open {
            assert_eq!(through_agent, expected, "{ran:?}");
            verdict(&ran, "x").assert_ends("has no domain `other`");
            assert!(
                verdict(&ran, "c").contains("does not find the domain"),
                "{ran:?}"
            );
        } else {
            // Only the last step creates the key.
            let cause = "CANNOT be fenced: key file `/run/home/.ssh/id_ed25519` does not exist";
            assert!(through_agent.starts_with(cause), "{ran:?}");
        }
    }
}

#[test]
#[ignore = "live: needs libvirtd"]
fn probe_reports_failing_second_level_without_password() {
    let what = "cib-gen probe of a second level";
    if !require(what, &[Tool::Stonith, Tool::FenceVirsh]) {
        return;
    }
    let Some(host) = LibvirtHost::require(what, &["a", "vm-b"]) else {
        return;
    };
    // `fence_apc` is in the same package as `fence_virsh`, and logs in the same way.
    let second = "second-level = { agent = \"fence_apc\", parameters = \
                  { ip = \"192.0.2.1\", username = \"x\", password = \"hunter2\" }, plug = \"3\" }\n";
    let both = [
        &hypervisor("lxc+tcp://192.0.2.1/", r#""a""#),
        second,
        &hypervisor("lxc+tcp://192.0.2.2/", r#""b:vm-b""#),
    ];
    let ran = probe(&host, &both.concat());
    assert_eq!(ran.code, 1, "{ran:?}");
    let first_level = SHUT_OFF;
    assert_eq!(verdict(&ran, "b"), first_level, "{ran:?}");
    let expected = "can be fenced (shut off); the second level FAILS: ";
    let told = verdict(&ran, "a");
    assert!(
        told.starts_with(expected) && told.contains("`fence_apc`"),
        "{ran:?}"
    );
    let all = format!("{}{}", ran.stdout, ran.stderr);
    assert!(!all.contains("hunter2"), "{ran:?}");
}

/// Returns the replies for a reachable hypervisor with one guest, `a`, whose domain check gives `reply`.
fn replies_with(reply: Reply) -> [(Subject, Reply); 2] {
    let names = Reply::Ended {
        code: Some(0),
        stdout: "a\n".to_owned(),
        stderr: String::new(),
    };
    [(Subject::Hypervisor(0), names), (Subject::Domain(0), reply)]
}

#[test]
fn probe_matches_uuid_in_any_notation() {
    let text = "agent = \"fence_xvm\"\n[[hypervisor]]\nuri = \"lxc+ssh://h/\"\n\
                guests = [\"a:1B5F1E643B8F4F2D9F110123456789AB\"]\n";
    let spec = Spec::from_toml(text, Encryption::Required).unwrap();
    let plan = plan(&spec, &ClusterContext::default()).unwrap();
    let list = Reply::Ended {
        code: Some(0),
        stdout: "vm-a  1b5f1e64-3b8f-4f2d-9f11-0123456789ab on\n".to_owned(),
        stderr: String::new(),
    };
    let verdicts = verdicts(&spec, &plan, &[(Subject::Device(0), list)]);
    assert_eq!(verdicts[0].problem, None);
}

const TRANSIENT: &str =
    "<domain type='test'><name>a</name><memory>1024</memory><os><type>hvm</type></os></domain>";

#[test]
#[ignore = "offline: needs virsh"]
fn probe_rejects_transient_domain() {
    if !require("a transient domain with virsh", &[Tool::Virsh]) {
        return;
    }
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("a.xml");
    fs::write(&path, TRANSIENT).unwrap();
    let script = format!("create {}; dominfo a", path.display());
    let virsh = Invocation::new("virsh").args(["-q", "-c", "test:///default", &script]);
    let ran = virsh.run().unwrap();
    assert_eq!(ran.code, 0, "{ran:?}");
    let replies = replies_with(Reply::Ended {
        code: Some(0),
        stdout: ran.stdout,
        stderr: ran.stderr,
    });
    let spec = Spec::new("lxc+ssh://h/", ["a"], Encryption::Required).unwrap();
    let plan = plan(&spec, &ClusterContext::default()).unwrap();
    let verdicts = verdicts(&spec, &plan, &replies);
    let problem = verdicts[0].problem.as_ref().unwrap();
    let expected = "the domain `a` is transient";
    assert!(problem.says.starts_with(expected), "{problem:?}");
    let help = problem.help.as_deref().unwrap();
    help.assert_has("virsh define a.xml");
}

#[test]
fn probe_and_checklist_reject_invalid_spec() {
    let local = "[[hypervisor]]\nuri = \"lxc:///\"\nguests = [\"a\"]\n";
    for (args, stdin, reason) in [
        (&["probe", "-"][..], "", "no guest"),
        (&["probe", "-"], local, "is local"),
        (&["probe", "/nonexistent/s.toml"], "", "cannot read"),
        (&["probe"], "", "a specification or `--uri`"),
        (&["probe", "a", "b"], "", "several arguments"),
        (
            &["probe", "--uri", "lxc+tcp://h/", "a"],
            "",
            "is not encrypted",
        ),
        (&["checklist", "-"], "[[", "<stdin>:1:"),
        (
            &["checklist", "--base", "-", "-"],
            "",
            "only one file can be read from stdin",
        ),
        (&["checklist"], "", "a specification or `--uri`"),
    ] {
        let ran = cib_gen(args, stdin);
        assert_eq!((ran.code, &*ran.stdout), (2, ""), "{args:?}: {ran:?}");
        assert!(ran.stderr.contains(reason), "{args:?}: {ran:?}");
    }
}

#[test]
fn checklist_command_matches_library() {
    let text = hypervisor("lxc+tcp://h/", r#""a", "b""#);
    let spec = Spec::from_toml(&text, Encryption::Optional).unwrap();
    let ran = cib_gen(&["checklist", "--allow-insecure", "-"], &text);
    assert_eq!(ran.code, 0);
    let list = checklist(&spec, &ClusterContext::default()).unwrap();
    assert_eq!(ran.stdout, list.to_string());
    let warning = "warning: `lxc+tcp://h/` is not encrypted";
    assert!(ran.stderr.starts_with(warning), "{ran:?}");
}

/// A script that starts `fence_virtd` with the checklist's configuration, read from stdin.
const VIRTD: &str = "set -eu
mkdir -p /run/cluster
ip link set lo multicast on
ip route add 224.0.0.0/4 dev lo
head -c 64 /dev/urandom >/run/cluster/key
cat >/run/fence_virt.conf
fence_virtd -f /run/fence_virt.conf -p /run/fence_virtd.pid </dev/null >/run/fence_virtd.log 2>&1
for try in 1 2 3 4 5 6 7 8 9 10; do
    if ss -lun | grep -q :1229; then exit 0; fi
    sleep 0.3
done
cat /run/fence_virtd.log >&2
exit 1
";

#[test]
#[ignore = "live: needs libvirtd"]
fn fence_virtd_works_with_checklist_configuration() {
    let what = "fence_xvm with fence_virtd";
    if !require(what, &[Tool::FenceXvm, Tool::FenceVirtd]) {
        return;
    }
    let Some(host) = LibvirtHost::require(what, &["a", "vm-b"]) else {
        return;
    };
    let agent = "agent = \"fence_xvm\"\nparameters = { key_file = \"/run/cluster/key\" }\n";
    let text = hypervisor("lxc+ssh://192.0.2.1/", r#""a", "b:vm-b", "c:no-such""#) + agent;
    let ran = probe(&host, &text);
    assert_eq!(ran.code, 1, "{ran:?}");
    let expected =
        "CANNOT be fenced: this node does not have the key of `fence_virtd` (`fence_xvm`)";
    assert_eq!(verdict(&ran, "a"), expected, "{ran:?}");
    let spec = Spec::from_toml(&text, Encryption::Required).unwrap();
    let list = checklist(&spec, &ClusterContext::default()).unwrap();
    let mut items = list.hypervisors[0].items.iter();
    let conf = items.find_map(|item| item.file.as_ref()).unwrap();
    assert_eq!(conf.place, "/etc/fence_virt.conf");
    let conf = conf.text.replace("BRIDGE_OF_THE_NODES", "lo");
    let virtd = host.invocation("sh").args(["-c", VIRTD]).stdin(conf);
    let ran = virtd.run().unwrap();
    assert_eq!(ran.code, 0, "{ran:?}");
    let ran = probe(&host, &text);
    assert_eq!(ran.code, 1, "{ran:?}");
    for node in ["a", "b"] {
        assert!(
            verdict(&ran, node).starts_with("can be fenced (off); "),
            "{ran:?}"
        );
    }
    let expected = "CANNOT be fenced: `fence_virtd` has no domain `no-such`";
    assert_eq!(verdict(&ran, "c"), expected, "{ran:?}");
}
