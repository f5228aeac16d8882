//! The agents for libvirt, whose monitors stay green for most failures.

use std::fs;
use std::process::Command;

use cib_tests::skip::require;
use cib_tests::text::Assertions as _;
use cib_tests::tools::Tool;
use serde_json::{Value, json};

use super::node::{Node, device, levels};
use super::{OFF, assert_failed};
use crate::support::sandbox::RunOutput;

const UUID: &str = "00000000-0000-4000-8000-00000000000";

/// A hypervisor on which `node1`, `node2` and `web` run.
const VIRSH: &str = r#"case "$*" in
    *' list '*) printf '%s\n' node1 node2 web ;;
    *' node1') n=1 ;; *' node2') n=2 ;; *' web') n=3 ;;
    *) echo "error: failed to get domain" >&2; exit 1 ;;
esac
[ -z "$n" ] || printf 'UUID: 00000000-0000-4000-8000-00000000000%s\nState: running\nPersistent: yes\n' $n"#;

fn external(id: &str, hostlist: &str) -> String {
    let uri = ("hypervisor_uri", "qemu+ssh://root@192.0.2.1/system");
    device(id, "external/libvirt", &[("hostlist", hostlist), uri])
}

fn virsh(id: &str, ip: &str, login: (&str, &str)) -> String {
    let parameters = [
        ("ip", ip),
        ("username", "root"),
        login,
        ("pcmk_host_list", "node2"),
    ];
    device(id, "fence_virsh", &parameters)
}

const KEY: (&str, &str) = ("identity_file", "/etc/cluster/fence.key");
/// Stands for a key that this node has. No stand-in reads it.
const EXISTING_FILE: &str = "/bin/sh";

#[test]
fn believes_the_agent_instead_of_virsh() {
    let node = Node::new(&virsh("f", "192.0.2.1", KEY)).answers("virsh", VIRSH);
    assert_eq!(node.probe().1["result"], "passed");
    let (code, probed) = node.answers("fence_virsh", OFF).probe();
    assert_eq!(code, 1);
    assert_failed(
        &probed,
        "as off, but libvirt reports it as running",
        "`LC_ALL=C`",
    );
}

#[test]
fn finds_domain_under_the_default_driver_of_the_hypervisor() {
    let only_lxc = format!(
        "case \"$*\" in *lxc+ssh://*) ;; *) echo 'error: failed to get domain' >&2; exit 1 ;; esac\n{}",
        VIRSH.replace(": yes", ": no")
    );
    let node = Node::new(&virsh("f", "192.0.2.1", KEY)).answers("virsh", &only_lxc);
    assert_failed(&node.probe().1, "is transient", "virsh define");
}

#[test]
fn off_for_an_online_node_fails_without_virsh() {
    let node =
        Node::new(&virsh("f", "192.0.2.1", ("password", "hunter2"))).answers("fence_virsh", OFF);
    assert_failed(&node.probe().1, "the node is online", "answers in English");
    assert!(
        node.calls()
            .iter()
            .all(|call| call.program == "fence_virsh")
    );
}

#[test]
fn virsh_tells_why_the_agent_fails() {
    let no_domain = "Failed: You have to enter existing name/UUID of virtual machine!";
    let no_login = "Unable to connect/login to fencing device";
    for (agent, virsh_says, cause, help) in [
        (
            no_domain,
            "Failed to connect socket to libvirt-sock",
            "libvirt is not running",
            "start `libvirtd`",
        ),
        (
            no_login,
            "REMOTE HOST IDENTIFICATION HAS CHANGED! Host key verification failed.",
            "has changed",
            "`known_hosts`",
        ),
        (
            no_login,
            "Permission denied (publickey)",
            "is refused",
            "`authorized_keys`",
        ),
    ] {
        let node = Node::new(&virsh("f", "192.0.2.1", ("identity_file", EXISTING_FILE)))
            .answers("fence_virsh", &format!("echo '{agent}' >&2; exit 1"))
            .answers("virsh", &format!("echo '{virsh_says}' >&2; exit 1"));
        assert_failed(&node.probe().1, cause, help);
    }
}

/// Probes both agents that log in with this key, while `virsh` fails with this message.
fn probe_with_key(key: &str, virsh_says: &str) -> [Value; 2] {
    let in_uri = format!("/system?keyfile={}", key.replace('s', "%73"));
    let devices = [
        external("f", "node2").replace("/system", &in_uri),
        virsh("f", "192.0.2.1", ("identity_file", key)),
    ];
    devices.map(|device| {
        let node = Node::new(&device)
            .answers("fence_virsh", "echo 'Unable to connect/login' >&2; exit 1")
            .answers("virsh", &format!("echo '{virsh_says}' >&2; exit 1"));
        node.probe().1
    })
}

#[test]
fn refused_login_names_a_missing_key_file() {
    for virsh_says in [
        "Permission denied (publickey)",
        "authentication failed: Unable to open private key file",
        "client socket is closed",
    ] {
        for probed in probe_with_key("/no/such/key", virsh_says) {
            let cause = "key file `/no/such/key` does not exist on this node";
            assert_failed(&probed, cause, "create the key");
        }
    }
}

#[test]
fn other_failures_do_not_blame_the_key_file() {
    for (key, virsh_says, cause, help) in [
        (
            EXISTING_FILE,
            "Permission denied (publickey)",
            "is refused",
            "`authorized_keys`",
        ),
        (
            "/no/such/key",
            "No route to host",
            "cannot reach",
            "network",
        ),
    ] {
        for probed in probe_with_key(key, virsh_says) {
            assert_failed(&probed, cause, help);
        }
    }
    // The fencer has another working directory.
    let [external, _] = probe_with_key("relative", "Permission denied (publickey)");
    assert_failed(&external, "is refused", "`authorized_keys`");
}

#[test]
fn external_libvirt_needs_a_persistent_domain() {
    let probe = |hostlist, virsh: &str| {
        Node::new(&external("f", hostlist))
            .answers("virsh", virsh)
            .probe()
            .1
    };
    assert_eq!(probe("node2", VIRSH)["result"], "passed");
    assert_failed(
        &probe("node2:Node2", VIRSH),
        "has no domain `Node2`",
        "did you mean `node2`",
    );
    assert_failed(
        &probe("node2", &VIRSH.replace(": yes", ": no")),
        "is transient",
        "virsh define",
    );
    assert_failed(
        &probe("node2", &VIRSH.replace("running", "shut off")),
        "the node is online",
        "moved",
    );
}

#[test]
fn managed_save_image_fails_a_reboot() {
    let probe = |device: &str, saved: &str| {
        let virsh = format!("{VIRSH}\necho 'Managed save:   {saved}'");
        Node::new(device).answers("virsh", &virsh).probe().1
    };
    for device in [external("f", "node2"), virsh("f", "192.0.2.1", KEY)] {
        assert_eq!(probe(&device, "no")["result"], "passed");
        assert_failed(
            &probe(&device, "yes"),
            "has a managed save image",
            "virsh managedsave-remove",
        );
    }

    let only_stops = device(
        "f",
        "external/libvirt",
        &[
            ("hostlist", "node2"),
            ("hypervisor_uri", "qemu+ssh://root@192.0.2.1/system"),
            ("pcmk_reboot_action", "off"),
        ],
    );
    assert_eq!(probe(&only_stops, "yes")["result"], "passed");
}

#[test]
fn fence_xvm_names_a_missing_domain_and_the_key() {
    let xvm = device(
        "f",
        "fence_xvm",
        &[("pcmk_host_list", "node2"), ("port", "vm2")],
    );
    let probe = |script: &str| Node::new(&xvm).answers("fence_xvm", script).probe().1;
    let list = format!("if has action=list; then echo 'other {UUID}1 on'; else {OFF}; fi");
    assert_failed(&probe(&list), "has no domain `vm2`", "may have moved");
    let silent = "echo Timed out waiting for response; exit 1";
    assert_failed(&probe(silent), "does not answer", "compare the key file");
}

#[test]
fn migrating_guest_runs_on_one_of_its_hypervisors() {
    let login = ("password", "hunter2");
    let devices = virsh("a", "192.0.2.1", login) + &virsh("b", "192.0.2.2", login);
    let probe = |script: &str| {
        Node::with(&devices, &levels(&["a,b"]))
            .answers("fence_virsh", script)
            .probe()
            .1
    };
    assert_eq!(
        probe(&format!("has ip=192.0.2.2 || {{ {OFF}; }}"))["result"],
        "passed"
    );
    assert_eq!(probe(OFF)["result"], "failed");
    assert_eq!(probe("has ip=192.0.2.2")["result"], "failed");
}

/// Probes from `node1`, which has only these devices. Returns the exit status, and the result for `node1` if there is one.
fn probe_own_domain(devices: &str, sections: &str, virsh: &str) -> (i32, Option<Value>) {
    let node = Node::with(&(external("f2", "node2") + devices), sections).answers("virsh", virsh);
    let cib = fs::read_to_string(node.0.path("cib.xml")).unwrap();
    node.0
        .write("cib.xml", cib.replace("node1:1;node3:3", "node3:3"));

    let ran = node.run(&["fencing", "--live", "--probe", "--format=json"]);
    let report: Value = serde_json::from_str(&ran.stdout).unwrap();
    let mut nodes = report["probe"]["nodes"].as_array().unwrap().iter();
    let own = nodes.find(|node| node["name"] == "node1").cloned();
    let monitoring = node
        .run(&["status", "--live", "--probe", "--format=nagios"])
        .stdout;
    assert_eq!(
        monitoring.contains("probe_devices_failed=0"),
        ran.code == 0,
        "{monitoring}"
    );
    (ran.code, own)
}

#[test]
fn missing_domain_of_this_node_fails() {
    let own = external("f1", "node1:old");
    let (code, probed) = probe_own_domain(&own, "<constraints/>", VIRSH);
    assert_eq!(code, 1);
    assert_failed(
        &probed.unwrap(),
        "has no domain `old`",
        "did you mean `node1`",
    );

    // The node may still be fenced, but not by this device.
    let parameters = [
        ("ip", "192.0.2.9"),
        ("username", "fence"),
        ("password", "hunter2"),
        ("pcmk_host_map", "node1:1"),
    ];
    let fallback = own + &device("pdu", "fence_apc", &parameters);
    let topology = levels(&["f1", "pdu"]).replace("node2", "node1");
    let (code, probed) = probe_own_domain(&fallback, &topology, VIRSH);
    assert_eq!(
        (code, &probed.unwrap()["result"]),
        (1, &json!("not-checked"))
    );
}

#[test]
fn own_domain_must_be_missing_on_every_hypervisor() {
    const REFUSED: &str = "echo 'Permission denied (publickey)' >&2; exit 1";
    const MISSING: &str =
        "case \"$*\" in *' list '*) exit 0 ;; esac; echo 'error: failed to get domain' >&2; exit 1";
    let on = |id, host| external(id, "node1").replace("192.0.2.1", host);
    let devices = on("a", "192.0.2.2") + &on("b", "192.0.2.3");
    let topology = levels(&["a", "b"]).replace("node2", "node1");

    // An empty answer stands for a hypervisor that runs the domain.
    for (first, second, code) in [
        (MISSING, MISSING, 1),
        (MISSING, ":", 0),
        (MISSING, REFUSED, 0),
        (REFUSED, REFUSED, 0),
    ] {
        let virsh = format!(
            "case \"$*\" in *192.0.2.2*) {first} ;; *192.0.2.3*) {second} ;; esac\n{VIRSH}"
        );
        assert_eq!(
            probe_own_domain(&devices, &topology, &virsh).0,
            code,
            "{first}, {second}"
        );
    }
}

#[test]
#[ignore = "live: needs unshare"]
fn compares_the_uuid_of_this_node_with_each_domain() {
    if !require("a probe in a container", &[Tool::Unshare]) {
        return;
    }
    let probe = |own: &str, other: &str| {
        let node =
            Node::new(&(external("f1", own) + &external("f2", other))).answers("virsh", VIRSH);
        let mut unshare = Command::new("unshare");
        unshare.args([
            "--map-root-user",
            "--net",
            "--pid",
            "--fork",
            "--mount-proc",
        ]);
        unshare.args([
            env!("CARGO_BIN_EXE_cib-lint"),
            "fencing",
            "--live",
            "--probe",
        ]);
        unshare
            .env("PATH", node.path_variable())
            .env("LIBVIRT_LXC_UUID", format!("{UUID}1"));
        let ran = RunOutput::from(unshare.current_dir(node.0.path("")).output().unwrap());
        (
            ran.code,
            ran.stdout.split_whitespace().collect::<Vec<_>>().join(" "),
        )
    };
    for (own, other, code, expected) in [
        (
            "node1",
            "node2",
            0,
            "node1 passed (the domain of this node)",
        ),
        (
            "node1:web",
            "node2",
            1,
            "the domain `web` is another machine than this node",
        ),
        ("node1", "node2:node1", 1, "the domain `node1` is this node"),
    ] {
        let ran = probe(own, other);
        assert!(ran.0 == code && ran.1.contains(expected), "{ran:?}");
    }
}

#[test]
fn passing_probe_does_not_resolve_an_earlier_failure() {
    let node = Node::new(&external("f", "node2")).answers("virsh", VIRSH);
    let failure = r#"<fence_event action="reboot" target="node2" status="failed" completed="2026-06-01 10:00:10Z"/>"#;
    let fencer = fs::read_to_string(node.0.path("bin/stonith_admin")).unwrap();
    node.0.write(
        "bin/stonith_admin",
        fencer.replace("<fence_history/>", failure),
    );
    assert_eq!(node.probe().1["result"], "passed");

    let report = |command| {
        node.run(&[command, "--live", "--probe", "--format=json"])
            .stdout
    };
    let fencing = report("fencing");
    fencing.assert_has(r#""disputed""#);
    fencing.assert_has(r#""outcome": "unknown""#);
    for report in [fencing, report("status")] {
        report.assert_has("pass the probe now");
        report.assert_has("--reboot node2");
    }
}

/// Returns a node whose attempt to fence the lost `node2` has failed.
fn after_failed_fencing(virsh: &str, have_quorum: &str) -> Node {
    let node = Node::new(&external("f", "node2")).answers("virsh", virsh);
    let edit = |file: &str, old: &str, new: &str| {
        let text = fs::read_to_string(node.0.path(file)).unwrap();
        node.0.write(file, text.replace(old, new));
    };
    let failure = r#"<fence_event action="reboot" target="node2" status="failed" client="pacemaker-controld.7" completed="2026-06-01 10:00:10Z"/>"#;
    edit("bin/stonith_admin", "<fence_history/>", failure);
    edit(
        "cib.xml",
        r#""node2" in_ccm="true" crmd="online" join="member""#,
        r#""node2" in_ccm="false" crmd="offline" join="down""#,
    );
    edit(
        "cib.xml",
        r#"have-quorum="1""#,
        &format!(r#"have-quorum="{have_quorum}""#),
    );
    node
}

#[test]
fn probe_passes_while_the_node_still_waits() {
    const ANSWER: &str = "the devices for `node2` answer now, but it is not fenced yet: ";
    for (have_quorum, advice) in [
        ("1", "retry with `stonith_admin --reboot node2`"),
        ("0", "`node2` may still be running the services"),
    ] {
        let node = after_failed_fencing(VIRSH, have_quorum);
        let (code, probed) = node.probe();
        assert_eq!((code, &probed["result"]), (1, &json!("passed")));
        for command in ["fencing", "status"] {
            let report = node
                .run(&[command, "--live", "--probe", "--format=json"])
                .stdout;
            report.assert_has(&format!("{ANSWER}{advice}"));
            assert_eq!(report.contains("--reboot"), have_quorum == "1", "{report}");
        }
        let text = node.run(&["fencing", "--live", "--probe"]).stdout;
        text.assert_lacks("fails the probe");
    }
}

#[test]
fn probe_fails_until_the_cause_is_fixed() {
    let node = after_failed_fencing("exit 1", "1");
    assert_eq!(node.probe().1["result"], "failed");
    let text = node.run(&["fencing", "--live", "--probe"]).stdout;
    text.assert_lacks("answer now");
}
