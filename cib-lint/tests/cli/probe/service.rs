//! An agent runs under the conditions that the fencer gives it.

use cib_tests::skip::require;
use cib_tests::tools::Tool;

use super::node::{Node, device};
use super::{assert_failed, pdu};
use crate::support::sandbox::RunOutput;

const PROBE: [&str; 3] = ["fencing", "--live", "--probe"];

fn glue_bmc() -> Node {
    let parameters = [
        ("hostname", "node2"),
        ("ipaddr", "192.0.2.2"),
        ("userid", "fence"),
        ("passwd", "swordfish"),
    ];
    Node::new(&device("f", "external/ipmi", &parameters))
}

#[test]
fn agent_lacks_the_variables_of_the_caller() {
    let node = Node::new(&pdu("f", &[])).answers("fence_apc", r#"[ "$https_proxy" ]"#);
    let ran = node
        .command(&PROBE)
        .env("https_proxy", "http://192.0.2.8")
        .output();
    assert_eq!(ran.unwrap().status.code(), Some(1));
}

#[test]
#[ignore = "offline: needs unshare"]
fn agent_has_the_variables_of_the_service() {
    if !require("the environment of a probe", &[Tool::Unshare]) {
        return;
    }
    let node =
        Node::new(&pdu("f", &[])).answers("fence_apc", "echo $SBD_DEVICE $https_proxy >&2; exit 1");
    node.0
        .write("default/sbd", "SBD_DEVICE=\"/dev/from-file\"\n");
    node.0.write(
        "default/pacemaker",
        "https_proxy=http://user:opensesame@192.0.2.8\n",
    );

    let fencer = "cp /bin/sh pacemaker-fenced; mkfifo up
        OLDPWD=/dev SBD_DEVICE=/dev/from-fencer ./pacemaker-fenced -c 'echo >up; sleep 600; :' & read _ <up";
    for (before, device) in [(":", "/dev/from-file"), (fencer, "/dev/from-fencer")] {
        let script = format!(r#"mount --bind default /etc/default; {before}; "$@""#);
        let wrapper = [
            "unshare",
            "--map-root-user",
            "--pid",
            "--fork",
            "--mount-proc",
            "sh",
            "-ec",
            &script,
            "-",
        ];
        let ran = RunOutput::from(node.command_through(&wrapper, &PROBE).output().unwrap());
        ran.assert_stdout_has(device);
        ran.assert_stdout_lacks("opensesame");
    }
}

#[test]
#[ignore = "offline: needs unshare"]
fn failure_without_root_is_unknown_and_names_sudo() {
    if !require("a probe without root", &[Tool::Unshare]) {
        return;
    }
    let node = Node::new(&pdu("f", &[])).answers("fence_apc", "exit 1");
    let offline = r#"in_ccm="false" crmd="offline" join="down" expected="down""#;
    let online = r#"in_ccm="true" crmd="online" join="member" expected="member""#;
    let cib = std::fs::read_to_string(node.0.path("cib.xml")).unwrap();
    node.0
        .write("cib.xml", cib.replace(offline, online).as_str());

    let run = |args: &[&str]| {
        RunOutput::from(
            node.command_through(&["unshare", "--user"], args)
                .output()
                .unwrap(),
        )
    };

    let ran = run(&["status", "--live", "--probe", "--format", "nagios"]);
    assert!(ran.code == 3 && ran.stdout.contains("sudo"), "{ran:?}");

    let ran = run(&PROBE);
    assert_eq!(ran.code, 0, "{ran:?}");
    ran.assert_stdout_has("f: not checked");
    ran.assert_stdout_has("sudo");
}

#[test]
fn broken_fence_legacy_fails() {
    let error = r#"echo "ModuleNotFoundError: No module named 'pacemaker'" >&2; exit 1"#;
    let (_, probed) = glue_bmc().answers("fence_legacy", error).probe();
    assert_failed(&probed, "`fence_legacy`", "`python3-pacemaker`");
}

#[test]
fn bmc_without_a_power_state_is_not_checked() {
    assert_eq!(glue_bmc().probe().1["result"], "not-checked");
}

#[test]
fn device_that_the_fencer_lacks_fails() {
    let (_, probed) = Node::new(&pdu("unregistered", &[])).probe();
    assert_failed(&probed, "has not registered", "clean up");
}

#[test]
fn agent_has_the_time_limit_of_fencing() {
    let node =
        Node::new(&pdu("f", &[("pcmk_reboot_timeout", "1")])).answers("fence_apc", "sleep 10000");
    assert_failed(&node.probe().1, "within 1 second", "firewall");
}

#[test]
fn overall_limit_leaves_a_slow_device_unchecked() {
    let node = Node::new(&pdu("f", &[])).answers("fence_apc", "sleep 10000");
    let ran = node.run(&[&PROBE[..], &["--probe-timeout", "1"]].concat());
    assert_eq!(ran.code, 0, "{ran:?}");
    ran.assert_stdout_has("f: not checked");
}
