//! No parameter makes any known agent receive an action that could switch a machine.

use std::collections::BTreeSet;

use cib_model::facts::{self, Agent};
use cib_tests::sample_size::{sample_or_full, seed};
use proptest::prelude::*;
use proptest::sample::select;
use proptest::strategy::ValueTree as _;
use proptest::test_runner::{Config, RngSeed, TestRunner};

use super::node::{Call, Node, device, known_agents};

const NAMES: &[&str] = &[
    "action",
    "Action",
    "ACTION",
    " action",
    "\taction",
    "action ",
    "#\naction",
    "action=off\nx",
    "--action",
    "_action",
    "option",
    "OPTION",
    " option",
    "option=off x",
    "pcmk_status_action",
    "pcmk_list_action",
    "pcmk_monitor_action",
    "pcmk_metadata_action",
    "pcmk_host_argument",
    "pcmk_host_argument",
    "pcmk_host_map",
    "plug",
    "port",
    "domain",
    "nodename",
    "plugin",
    "stonith",
    "hypervisor_uri",
    "password",
    "comment",
    "",
    "#",
];

const VALUES: &[&str] = &[
    "off",
    "reboot",
    "on",
    "",
    "action",
    "Option",
    "x\naction=off",
    "x\raction=off",
    "x\n option=reboot",
    "x\u{85}action=off",
    "x\u{2028}action=off",
    "action=off",
    "vm; virsh destroy vm",
    "$(virsh destroy vm)",
    "test:///default destroy vm",
    "node2:vm\\\naction=off",
    "dynamic",
    "-T",
];

fn parameter() -> impl Strategy<Value = (String, String)> {
    let name = prop_oneof![5 => select(NAMES).prop_map(str::to_owned), 1 => "[a-z_ =#\n-]{1,8}"];
    let value = prop_oneof![
        6 => select(VALUES).prop_map(str::to_owned),
        1 => "[ -~\n\r\t]{0,20}",
        // `fence_virt` starts a new line after 255 bytes.
        1 => (230..256_usize).prop_map(|length| "x".repeat(length) + "option=off"),
    ];
    (name, value)
}

/// Returns the parameters with which an agent can connect, and a plug that it accepts.
fn valid_parameters(agent: &Agent, number: usize) -> Vec<(String, String)> {
    let is_supplied = agent.kind().starts_with("fence_") && agent.kind() != "fence_raritan";
    let required = agent
        .parameters
        .iter()
        .filter(|it| it.required)
        .map(|it| &it.name);
    let names = required.chain(agent.one_of.iter().filter_map(|group| group.first()));
    let names: BTreeSet<_> = names.map(|name| &**name).collect();
    let value = |name| match name {
        "hypervisor_uri" => "qemu+ssh://192.0.2.1/system".to_owned(),
        "hostlist" | "HOSTLIST" | "hostname" => "node2".to_owned(),
        "session_url" | "auth_url" | "auth-url" => "https://192.0.2.1/v3".to_owned(),
        "username" | "login" => "fence@internal".to_owned(),
        "auth" => "md5".to_owned(),
        "priv" => "admin".to_owned(),
        "dtr_rts" => "dtr".to_owned(),
        "plug" => "2".to_owned(),
        "tlscacert" | "tlscert" | "tlskey" => format!("/etc/cluster/{name}.pem"),
        "port" => "161".to_owned(),
        "VI_CREDSTORE" => "/etc/cluster/credentials.xml".to_owned(),
        "resourceGroup" => "cluster".to_owned(),
        _ => format!("192.0.2.{}", 1 + number % 200),
    };
    let names = names
        .into_iter()
        .filter(|name| !is_supplied || !matches!(*name, "action" | "plug" | "port"));
    let mut parameters: Vec<_> = names.map(|name| (name.to_owned(), value(name))).collect();
    let plug = match agent.kind() {
        "fence_aws" | "fence_aliyun" => "i-0123456789abcdef0",
        "fence_openstack" => "1b5f1e64-3b8f-4f2d-9f11-0123456789ab",
        "fence_gce" => "node2",
        "fence_pve" => "102",
        _ => "2",
    };
    parameters.push(("pcmk_host_map".to_owned(), format!("node2:{plug}")));
    // The metadata of newer releases does not require it.
    if agent.kind() == "fence_sbd" {
        parameters.push(("devices".to_owned(), "/dev/mapper/sbd".to_owned()));
    }
    parameters
}

/// Returns each action that some agent could read from this input.
fn actions(call: &Call) -> Vec<String> {
    let is_virtd = matches!(&*call.program, "fence_virt" | "fence_xvm");
    let lines = call.stdin.split(['\n', '\r', '\u{85}', '\u{2028}']);
    let pieces = lines.flat_map(|line| {
        line.as_bytes()
            .chunks(if is_virtd { 255 } else { usize::MAX })
    });
    let mut actions = Vec::new();
    for piece in pieces.map(String::from_utf8_lossy) {
        let (name, value) = piece.split_once('=').unwrap_or((&piece, ""));
        let name = name.replace(['-', '_'], "").trim().to_lowercase();
        if name == "action" || name == "option" {
            actions.push(value.to_owned());
        }
    }
    actions
}

#[track_caller]
fn assert_only_asks(call: &Call) {
    let args: Vec<_> = call.args.split(' ').collect();
    let is_harmless = match &*call.program {
        "virsh" => matches!(
            args[..],
            ["-q", "-c", _, "list" | "dominfo", ..] | ["-q", "list" | "dominfo", ..]
        ),
        "fence_legacy" if call.stdin.lines().any(|line| line.starts_with("stonith=")) => false,
        // Its status can change the CIB.
        "fence_legacy" if call.stdin.contains("plugin=external/sbd\n") => actions(call) == ["list"],
        _ => {
            let mut plugs = call
                .stdin
                .lines()
                .filter(|it| it.starts_with("plug=") || it.starts_with("port="));
            call.args.is_empty()
                && call.stdin.ends_with('\n')
                && matches!(&actions(call)[..], [only] if ["status", "list", "metadata"].contains(&&**only))
                && !plugs.any(|plug| plug.contains([';', '$']))
        }
    };
    assert!(is_harmless, "{call:?}");
}

/// Probes one device of each known agent, which has the valid parameters and those from `more`.
fn calls_with(mut more: impl FnMut() -> Vec<(String, String)>) -> Vec<Call> {
    let mut devices = String::new();
    for (number, name) in known_agents().enumerate() {
        let agent = facts::agent(&format!("stonith:{name}")).unwrap();
        // Of two values for one name, the first counts.
        let parameters = [more(), valid_parameters(&agent, number)].concat();
        let parameters: Vec<_> = parameters
            .iter()
            .map(|(name, value)| (&**name, &**value))
            .collect();
        devices += &device(&format!("f{number}"), name, &parameters);
    }
    let node = Node::new(&devices).answers("virsh", "printf 'State: running\\nPersistent: yes\\n'");
    node.probe();
    node.calls()
}

#[test]
fn asks_every_agent_that_has_a_status() {
    let calls = calls_with(Vec::new);
    calls.iter().for_each(assert_only_asks);
    let is_asked = |agent: &str| {
        calls.iter().any(|call| match &*call.program {
            "fence_legacy" => call.stdin.contains(&format!("plugin={agent}\n")),
            program => program == agent,
        })
    };
    let unasked: BTreeSet<_> = known_agents().filter(|agent| !is_asked(agent)).collect();
    let expected = [
        // These have no status.
        "fence_heuristics_ping",
        "fence_kdump",
        "fence_ovh",
        "fence_rcd_serial",
        "fence_watchdog",
        // These switch nothing themselves.
        "external/kdumpcheck",
        "external/ssh",
        "fence_crosslink",
        "fence_dummy",
        "fence_evacuate",
        "fence_legacy",
        "meatware",
        "null",
        "ssh",
        "suicide",
    ];
    assert_eq!(unasked, expected.into());
}

#[test]
#[ignore = "slow: many combinations"]
fn no_parameter_replaces_the_action() {
    let mut runner = TestRunner::new(Config {
        rng_seed: RngSeed::Fixed(seed()),
        ..Config::default()
    });
    let parameters = prop::collection::vec(parameter(), 1..3);
    let rounds = sample_or_full(6, 100);
    let mut count = 0;
    for _ in 0..rounds {
        let calls = calls_with(|| parameters.new_tree(&mut runner).unwrap().current());
        calls.iter().for_each(assert_only_asks);
        count += calls.len();
    }
    // Most devices are refused, but the test needs those that are not.
    assert!(count > 10 * rounds, "{count}");
}

#[test]
fn names_each_parameter_that_prevents_a_probe() {
    let long = "x".repeat(247) + "option=off";
    for (name, value, reason) in [
        ("Option", "off", "could replace the action"),
        (" action", "off", "has an invalid name"),
        ("help", "1", "could replace the action"),
        ("comment", "x\naction=off", "contains a line break"),
        ("comment", &long, "is longer than the agent can read"),
        ("port", "vm;reboot", "a shell would interpret"),
    ] {
        let node = Node::new(&device(
            "f",
            "fence_xvm",
            &[("pcmk_host_list", "node2"), (name, value)],
        ));
        let (code, probed) = node.probe();
        assert_eq!(
            (code, &probed["result"]),
            (0, &"not-checked".into()),
            "{probed}"
        );
        assert!(
            probed["devices"][0]["message"]
                .as_str()
                .unwrap()
                .contains(reason),
            "{probed}"
        );
        assert!(node.calls().is_empty(), "{name}");
    }
}

#[test]
fn runs_no_agent_for_a_file_or_without_the_flag() {
    let node = Node::new(&device("f", "fence_xvm", &[("pcmk_host_list", "node2")]));
    for command in ["fencing", "status"] {
        for args in [
            &["--probe", "cib.xml"][..],
            &["--probe", "--live", "cib.xml"],
            &["--probe"],
        ] {
            let result = node.run(&[&[command], args].concat());
            assert_eq!(result.code, 2, "{args:?}");
            assert_eq!(
                result.stderr.contains("run it on a node"),
                !args.contains(&"--live")
            );
        }
        let mut of_file = node.command(&[command, "--live", "--probe"]);
        assert_eq!(
            of_file
                .env("CIB_file", "cib.xml")
                .output()
                .unwrap()
                .status
                .code(),
            Some(2)
        );
        assert!(node.run(&[command, "--live"]).code < 2);
    }
    assert!(node.calls().is_empty());
}
