//! `--live --probe`, with stand-ins for Pacemaker's tools and for every agent.

mod actions;
mod fencer;
mod inputs;
mod libvirt;
mod node;
mod remedies;
mod service;

use cib_tests::text::Assertions as _;
use node::{Node, device, levels};
use serde_json::Value;

const LOGIN: [(&str, &str); 3] = [
    ("ip", "192.0.2.1"),
    ("username", "fence"),
    ("password", "hunter2"),
];
/// The answer of an agent for a machine that is off.
const OFF: &str = "echo 'Status: OFF'; exit 2";

/// Builds a power switch for `node2`. `first` overrides its parameters.
fn pdu(id: &str, first: &[(&str, &str)]) -> String {
    device(
        id,
        "fence_apc",
        &[first, &LOGIN, &[("pcmk_host_map", "node2:2")]].concat(),
    )
}

fn bmc(id: &str) -> String {
    device(
        id,
        "fence_ipmilan",
        &[
            &[("ip", "192.0.2.9"), ("pcmk_host_list", "node2")],
            &LOGIN[1..],
        ]
        .concat(),
    )
}

#[track_caller]
fn assert_failed(node: &Value, cause: &str, help: &str) {
    let has = |key: &str, text| {
        node["devices"][0][key]
            .as_str()
            .is_some_and(|it| it.contains(text))
    };
    assert!(
        node["result"] == "failed" && has("message", cause) && has("help", help),
        "{node}"
    );
}

#[test]
fn combines_devices_by_level() {
    let kdump = device("kdump", "fence_kdump", &[("pcmk_host_list", "node2")]);
    let ping = device(
        "ping",
        "fence_heuristics_ping",
        &[("ping_targets", "192.0.2.7"), ("pcmk_host_list", "node2")],
    );
    let devices = [bmc("bmc"), pdu("pdu", &[]), kdump, ping].concat();
    for (topology, bmc_answer, code, result) in [
        (&["bmc", "pdu"][..], "true", 0, "passed"),
        // The fallback works, but the failure is still reported.
        (&["bmc", "pdu"], "exit 1", 1, "passed"),
        // The fencer takes "already off" for success, and never tries the second level.
        (&["bmc", "pdu"], OFF, 1, "failed"),
        (&["pdu", "bmc"], OFF, 1, "passed"),
        (&["bmc,pdu"], "exit 1", 1, "failed"),
        (&["kdump", "bmc"], "true", 0, "passed"),
        (&["kdump", "bmc"], "exit 1", 1, "failed"),
        (&["ping,bmc"], "true", 0, "not-checked"),
        (&["ping", "bmc"], "true", 1, "failed"),
        (&["missing", "bmc"], "true", 1, "passed"),
    ] {
        let node = Node::with(&devices, &levels(topology)).answers("fence_ipmilan", bmc_answer);
        let probed = node.probe();
        assert_eq!(
            (probed.0, &probed.1["result"]),
            (code, &result.into()),
            "{topology:?}: {}",
            probed.1
        );
    }
}

#[test]
fn without_levels_any_device_may_be_used() {
    let result = |answer| {
        Node::new(&(pdu("pdu", &[]) + &bmc("bmc")))
            .answers("fence_ipmilan", answer)
            .probe()
            .1
    };
    assert_eq!(result("exit 1")["result"], "passed");
    assert_eq!(result(OFF)["result"], "failed");
}

#[test]
fn off_is_right_for_an_offline_node() {
    let node = Node::new(&bmc("f")).answers("fence_wti", OFF);
    assert_eq!(node.probe().0, 0);
}

#[test]
fn device_that_is_banned_here_is_not_run() {
    let ban = r#"<constraints><rsc_location id="ban" rsc="f" node="node1" score="-INFINITY"/></constraints>"#;
    let node = Node::with(&bmc("f"), ban);
    let (code, probed) = node.probe();
    assert_eq!((code, &probed["result"]), (0, &"elsewhere".into()));
    assert!(node.calls().is_empty());
}

#[test]
fn device_that_cannot_be_probed_never_passes() {
    let switch = [
        ("ipaddr", "192.0.2.1"),
        ("login", "fence"),
        ("password", "hunter2"),
        ("pcmk_host_list", "node2"),
    ];
    for (device, reason) in [
        (
            device(
                "f",
                "fence_rcd_serial",
                &[("serial_port", "/dev/ttyS0"), switch[3]],
            ),
            "has no `status` action",
        ),
        (device("f", "apcmaster", &switch), "cannot report the state"),
        (
            device("f", "fence_ipmilan", &LOGIN),
            "does not say which node",
        ),
    ] {
        let (_, probed) = Node::new(&device).probe();
        assert_eq!(probed["result"], "not-checked", "{probed}");
        assert!(
            probed["devices"][0]["message"]
                .as_str()
                .unwrap()
                .contains(reason),
            "{probed}"
        );
    }
}

#[test]
fn answer_does_not_refute_a_finding() {
    let node = Node::new(&pdu("f", &[("pcmk_host_map", "node2:2;node3:2")]));
    let (code, probed) = node.probe();
    assert_eq!(probed["devices"][0]["result"], "passed");
    assert_eq!((code, &probed["result"]), (1, &"failed".into()));
}

#[test]
fn decides_node_without_host_list() {
    for (listed, summary, broken) in [("node2", "3 of 3", 0), ("other", "2 of 3", 1)] {
        let script = format!("has action=list && echo {listed},; true");
        let node = Node::new(&device("f", "fence_vbox", &LOGIN)).answers("fence_vbox", &script);

        let text = node.run(&["fencing", "--live", "--probe"]).stdout;
        text.assert_has(&format!("{summary} nodes can be fenced"));

        let line = node
            .run(&["status", "--live", "--probe", "--format=nagios"])
            .stdout;
        line.assert_has(&format!(" nodes_unfenceable={broken};"));
        line.assert_lacks("does not show");
    }
}

#[test]
fn explains_off_for_agents_that_use_disks() {
    for (agent, help) in [
        ("fence_scsi", "registers its key"),
        ("fence_sbd", "SBD runs"),
    ] {
        let disk = device(
            "f",
            agent,
            &[
                ("devices", "/dev/disk/by-id/a"),
                ("pcmk_host_list", "node2"),
            ],
        );
        assert_failed(
            &Node::new(&disk).answers(agent, OFF).probe().1,
            "on the disk",
            help,
        );
    }
}

#[test]
fn text_has_cause_and_remedy() {
    let node = Node::with(&(bmc("bmc") + &pdu("pdu", &[])), &levels(&["bmc", "pdu"]))
        .answers("fence_ipmilan", OFF);
    let ran = node.run(&["fencing", "--live", "--probe"]);
    let text = ran.stdout.split_whitespace().collect::<Vec<_>>().join(" ");
    for part in [
        "Probe from node1 node2 FAILED level 1, bmc: FAILED: the node is online, but",
        "help: correct the address or the plug of the device",
        "level 2, pdu: passed: the plug `2` is on",
        "2 of 3 nodes can be fenced, 1 CANNOT BE FENCED (node2)",
        "The probe FAILED for node2; passed for 1 of 2 nodes",
    ] {
        assert!(text.contains(part), "{part}: {}", ran.stdout);
    }
}

/// Makes a cluster that monitoring reports as OK: all nodes are online, and all devices run.
fn healthy(device: &str) -> Node {
    let node = Node::new(device);
    let history = |id: &str, node: u8, code: u8| {
        format!(
            r#"<lrm_resource id="{id}" class="stonith" type="{}"><lrm_rsc_op id="{id}_last_0" operation="{}" call-id="1" rc-code="{code}" op-status="0" interval="0" transition-key="1:1:{code}:{node}"/></lrm_resource>"#,
            if id == "f" {
                device.split('"').nth(5).unwrap()
            } else {
                "fence_wti"
            },
            if code == 0 { "start" } else { "monitor" },
        )
    };
    let states = [(1, 0), (2, 7), (3, 7)].map(|(id, code)| {
        format!(
            r#"<node_state id="{id}" uname="node{id}" in_ccm="true" crmd="online" join="member" expected="member"><lrm id="{id}"><lrm_resources>{}{}</lrm_resources></lrm></node_state>"#,
            history("f", id, code),
            history("others", id, code),
        )
    });
    let cib = node.0.read("cib.xml");
    let (configuration, _) = cib.split_once("<status>").unwrap();
    node.0.write(
        "cib.xml",
        format!("{configuration}<status>{}</status></cib>", states.concat()),
    );
    node
}

#[test]
fn monitoring_reports_the_probe() {
    let serial = device(
        "f",
        "fence_rcd_serial",
        &[("serial_port", "/dev/ttyS0"), ("pcmk_host_list", "node2")],
    );
    for (device, answer, state, text, metric) in [
        (bmc("f"), "true", 0, "OK", "nodes_failed 0"),
        (
            bmc("f"),
            "exit 1",
            1,
            "but node1 cannot fence node2 with f: ",
            "nodes_failed 1",
        ),
        (
            serial,
            "true",
            3,
            "cannot check the fencing of node2",
            "nodes_unchecked 1",
        ),
    ] {
        let node = healthy(&device).answers("fence_ipmilan", answer);
        let without = node.run(&["status", "--live", "--format", "nagios"]);
        assert_eq!(without.code, 0, "{without:?}");
        without.assert_stdout_lacks("probe_");
        let nagios = node.run(&["status", "--live", "--probe", "--format", "nagios"]);
        assert_eq!(nagios.code, state, "{nagios:?}");
        nagios.assert_stdout_has(text);
        let metrics = node
            .run(&["status", "--live", "--probe", "--format", "prometheus"])
            .stdout;
        for line in [
            format!("\ncib_lint_state {state}\n"),
            format!("\ncib_lint_probe_{metric}\n"),
        ] {
            metrics.assert_has(&line);
        }
    }
}

#[test]
fn failed_start_does_not_hide_the_probe() {
    let node = healthy(&bmc("f")).answers("fence_ipmilan", "exit 1");
    let cib = node.0.read("cib.xml");
    let failed = cib.replacen(r#"rc-code="0""#, r#"rc-code="1""#, 1);
    node.0.write("cib.xml", failed);
    let line = node
        .run(&["status", "--live", "--probe", "--format", "nagios"])
        .stdout;
    line.assert_has("; node1 cannot fence node2 with f: ");
}

#[test]
fn json_matches_the_schemas() {
    let node = Node::with(&(bmc("bmc") + &pdu("pdu", &[])), &levels(&["bmc", "pdu"]))
        .answers("fence_ipmilan", OFF);
    for (command, schema) in [
        (
            "fencing",
            include_str!("../../../docs/reference/schemas/fencing-v1.schema.json"),
        ),
        (
            "status",
            include_str!("../../../docs/reference/schemas/status-v1.schema.json"),
        ),
    ] {
        let schema: Value = serde_json::from_str(schema).unwrap();
        let ran = node.run(&[command, "--live", "--probe", "--format", "json"]);
        let report: Value = serde_json::from_str(&ran.stdout).unwrap();
        assert!(report["probe"].is_object() && schema["properties"]["probe"].is_object());
        jsonschema::validate(&schema, &report).unwrap();
    }
}
