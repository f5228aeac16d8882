//! Compares the claims about IPMI and Redfish with the real agents. Each run has its own simulated board, on loopback in
//! a new network namespace.

use cib_model::connection::defects;
use cib_tests::boards::SIMULATORS;
use cib_tests::run::Invocation;
use cib_tests::skip::{announce, require};
use cib_tests::tools::Tool;

const IPMI: &str = include_str!("boards/ipmi.sh");
const REDFISH: &str = include_str!("boards/redfish.sh");
const NAMESPACES: [&str; 4] = ["--net", "--pid", "--fork", "--kill-child"];
const IPMI_LOGIN: &str = "ip=127.0.0.1 username=fence password=secret power_wait=0 power_timeout=1";

fn can_simulate(what: &str, tools: &[Tool]) -> bool {
    if !require(what, tools) {
        return false;
    }
    let probe = Invocation::new("unshare")
        .args(NAMESPACES)
        .arg("true")
        .run();
    let has_namespaces = probe.is_ok_and(|ran| ran.code == 0);
    if !has_namespaces {
        announce(what, "root, and namespaces");
    }
    has_namespaces
}

/// Runs an agent as the fencer does, and returns its result and the power state afterwards, such as "success off".
fn run(board: &str, agent: &str, action: &str, parameters: &str) -> String {
    let folder = tempfile::tempdir().unwrap();
    let (program, plugin) = if agent.starts_with("fence_") {
        (agent, String::new())
    } else {
        ("fence_legacy", format!("plugin={agent} "))
    };
    let input = format!("{plugin}action={action} nodename=db1 {parameters} ");
    let ran = Invocation::new("unshare")
        .args(NAMESPACES)
        .args(["sh", "-c", &[SIMULATORS, board].concat(), "board", program])
        .current_dir(folder.path())
        .stdin(input.replace(' ', "\n"))
        .run()
        .unwrap();
    assert_eq!(ran.code, 0, "{}", ran.stderr);
    ran.stdout.trim().to_owned()
}

/// Checks that the agent switches the machine off exactly if the model finds no defect.
fn compare(board: &str, agent: &str, login: &str, settings: &[&str]) {
    for setting in settings {
        let parameters = format!("{login} {setting}");
        let pairs: Vec<_> = parameters
            .split(' ')
            .filter_map(|word| word.split_once('='))
            .collect();
        let expected = if defects(agent, &pairs).is_empty() {
            "success off"
        } else {
            "failure on"
        };
        assert_eq!(
            run(board, agent, "off", &parameters),
            expected,
            "{agent} {setting}"
        );
    }
}

#[test]
#[ignore = "live: needs ipmitool and ipmi_sim"]
fn ipmi_agents_fail_exactly_with_reported_settings() {
    let tools = [
        Tool::FenceVirsh,
        Tool::Stonith,
        Tool::Pacemakerd,
        Tool::Ip,
        Tool::Ipmitool,
        Tool::IpmiSim,
    ];
    if !can_simulate("IPMI agents against a simulated board", &tools) {
        return;
    }
    let settings = [
        "privlvl=administrator",
        "privlvl=OPERATOR",
        "privlvl=user",
        "privlvl=callback",
        "lanplus=1 cipher=3",
        "lanplus=1 cipher=3 privlvl=user",
        "lanplus=1 cipher=aes",
    ];
    compare(IPMI, "fence_ipmilan", IPMI_LOGIN, &settings);
    let login = "hostname=db1 ipaddr=127.0.0.1 userid=fence passwd=secret";
    compare(
        IPMI,
        "external/ipmi",
        login,
        &["priv=operator", "priv=USER", "priv=admin", "interface=eth0"],
    );
}

#[test]
#[ignore = "live: needs ipmitool and ipmi_sim"]
fn ipmi_board_hides_low_privilege_and_wrong_target() {
    let tools = [Tool::FenceVirsh, Tool::Ip, Tool::Ipmitool, Tool::IpmiSim];
    if !can_simulate("fence_ipmilan against a simulated board", &tools) {
        return;
    }
    for (action, setting, expected) in [
        ("monitor", "privlvl=user", "success on"),
        // The board switches its own machine, whichever node must be fenced.
        ("off", "nodename=db2 port=db2", "success off"),
        // The plug replaces the address.
        (
            "off",
            "ip=127.0.0.2 port_as_ip=1 port=127.0.0.1",
            "success off",
        ),
        ("poweroff", "privlvl=operator", "failure on"),
    ] {
        let parameters = format!("{IPMI_LOGIN} {setting}");
        assert_eq!(
            run(IPMI, "fence_ipmilan", action, &parameters),
            expected,
            "{action} {setting}"
        );
    }
}

#[test]
#[ignore = "live: needs sushy-emulator"]
fn redfish_agent_fails_exactly_with_reported_settings() {
    let tools = [
        Tool::FenceVirsh,
        Tool::Ip,
        Tool::Openssl,
        Tool::SushyEmulator,
    ];
    if !can_simulate("fence_redfish against a simulated board", &tools) {
        return;
    }
    // This agent accepts a port after the host, and ignores the plug.
    let login = "ip=127.0.0.1:8443 username=fence password=secret ssl_insecure=1";
    let settings = [
        "port=db2",
        "systems_uri=/redfish/v1/Systems/1 redfish_uri=/redfish",
        "systems_uri=/redfish/v1/Systems",
        "systems_uri=/redfish/v1/Chassis/1",
        "redfish_uri=/redfish/v1/Systems/1",
    ];
    compare(REDFISH, "fence_redfish", login, &settings);
}
