//! What an agent receives, and how often.

use cib_tests::text::Assertions as _;

use super::node::{Node, device};
use super::{LOGIN, assert_failed, pdu};

fn inputs(agent: &str, parameters: &[(&str, &str)]) -> Vec<String> {
    let node = Node::new(&device("f", agent, parameters))
        .answers(agent, "has action=list && echo vm2,; true");
    let (_, probed) = node.probe();
    assert_eq!(probed["devices"][0]["result"], "passed", "{probed}");
    node.calls()
        .into_iter()
        .map(|call| call.stdin.trim().replace('\n', " "))
        .collect()
}

#[test]
fn passes_what_the_fencer_passes() {
    let login = "ip=192.0.2.1 password=hunter2 username=fence";
    let with = |more: &[(&str, &str)]| inputs("fence_vbox", &[&LOGIN[..], more].concat());
    let mapped = ("pcmk_host_map", "node2:vm2");
    let own = [
        ("pcmk_delay_max", "5"),
        ("action", "off"),
        ("pcmk_status_action", "off"),
        mapped,
    ];
    assert_eq!(
        with(&own),
        [format!("nodename=node2 port=vm2 {login} action=status")]
    );
    assert_eq!(
        with(&[mapped, ("pcmk_host_argument", "plug")]),
        [format!("nodename=node2 {login} plug=vm2 action=status")]
    );
    assert_eq!(
        with(&[mapped, ("plug", "fixed")]),
        [format!(
            "nodename=node2 port=vm2 {login} plug=fixed action=status"
        )]
    );
    assert_eq!(
        with(&[("pcmk_host_map", r"node2:my\ vm")]),
        [format!("nodename=node2 port=my vm {login} action=status")]
    );
}

#[test]
fn device_without_host_list_must_list_the_node() {
    let listing = |names: &str| {
        let script = format!("has action=list && echo {names}; true");
        Node::new(&device("f", "fence_vbox", &LOGIN))
            .answers("fence_vbox", &script)
            .probe()
            .1
    };
    assert_eq!(listing("NODE2,")["result"], "passed");
    assert_failed(&listing("vm2,"), "does not list `node2`", "`pcmk_host_map`");
}

#[test]
fn unknown_agent_is_asked_only_if_its_metadata_has_a_status() {
    let with = |action: &str| {
        let metadata = format!(
            r#"<resource-agent name="fence_own"><parameters><parameter name="plug"/></parameters><actions><action name="{action}"/></actions></resource-agent>"#
        );
        let own = device(
            "f",
            "fence_own",
            &[("pcmk_host_list", "node2"), ("ip", "192.0.2.1")],
        );
        let node = Node::new(&own).answers(
            "fence_own",
            &format!("has action=metadata && echo '{metadata}'; true"),
        );
        let result = node.probe().1["result"].clone();
        (
            result,
            node.calls()
                .into_iter()
                .map(|call| call.stdin)
                .collect::<String>(),
        )
    };
    let status = "action=metadata\nnodename=node2\nip=192.0.2.1\nplug=node2\naction=status\n";
    assert_eq!(with("status"), ("passed".into(), status.to_owned()));
    assert_eq!(
        with("off"),
        ("not-checked".into(), "action=metadata\n".to_owned())
    );
}

#[test]
fn starts_no_agent_with_incomplete_input() {
    let without_address = device(
        "f",
        "fence_apc",
        &[LOGIN[1], LOGIN[2], ("pcmk_host_map", "node2:2")],
    );
    let long = "x".repeat(5000);
    for (device, result) in [
        (without_address, "failed"),
        (pdu("f", &[("password", "****")]), "not-checked"),
        (pdu("f", &[("password", &long)]), "not-checked"),
    ] {
        let node = Node::new(&device);
        assert_eq!(node.probe().1["result"], result, "{device}");
        assert!(node.calls().is_empty(), "{device}");
    }
}

#[test]
fn no_output_or_command_line_has_a_secret() {
    let glue = [
        ("hostname", "node2"),
        ("ipaddr", "192.0.2.2"),
        ("userid", "fence"),
        ("passwd", "swordfish"),
    ];
    let uri = [
        ("hostlist", "node2"),
        ("hypervisor_uri", "esx://root:opensesame@192.0.2.3/"),
    ];
    let devices = [
        pdu("f", &[]),
        device("g", "external/ipmi", &glue),
        device("h", "external/libvirt", &uri),
    ];
    let node = Node::new(&devices.concat())
        .answers("fence_apc", "echo refused $input >&2; exit 1")
        .answers(
            "fence_legacy",
            r#"echo refused $(echo "$input" | sed -n s/^passwd=//p) >&2; exit 1"#,
        )
        .answers("virsh", "echo refused $LIBVIRT_DEFAULT_URI >&2; exit 1");
    let mut printed = String::new();
    for (command, formats) in [
        ("fencing", "text json svg"),
        ("status", "text json html nagios prometheus"),
    ] {
        for format in formats.split(' ') {
            let ran = node.run(&[command, "--live", "--probe", "--debug", "--format", format]);
            printed.extend([ran.stdout, ran.stderr]);
        }
    }
    printed.assert_has("debug: running ");
    printed.assert_has("refused ****");
    printed.extend(node.calls().into_iter().map(|call| call.args));
    for secret in ["hunter2", "swordfish", "opensesame"] {
        printed.assert_lacks(secret);
    }
}

#[test]
fn refused_login_is_not_repeated() {
    let devices = [pdu("f", &[]), pdu("g", &[("pcmk_host_map", "node2:7")])];
    let refusal = "echo 'ERROR: Unable to connect/login to fencing device' >&2; exit 1";
    let node = Node::new(&devices.concat()).answers("fence_apc", refusal);
    let (_, probed) = node.probe();
    assert_eq!(probed["devices"][1]["result"], "failed");
    assert_eq!(node.calls().len(), 1);
}

#[test]
fn endpoints_run_in_parallel_with_one_login_each() {
    let mut devices = String::new();
    for host in 1..=3 {
        for plug in 1..=3 {
            let (ip, map) = (format!("192.0.2.{host}"), format!("node2:{plug}"));
            devices += &pdu(
                &format!("f{host}{plug}"),
                &[("ip", &ip), ("pcmk_host_map", &map)],
            );
        }
    }
    // Each call holds the lock of its endpoint until all endpoints have been called.
    let script = r#"ip=$(echo "$input" | grep ^ip=)
        mkdir "lock-$ip" || exit 1
        touch "seen-$ip"
        until [ "$(ls -d seen-* | wc -l)" = 3 ]; do sleep 0.05; done
        sleep 0.05
        rmdir "lock-$ip""#;
    let node = Node::new(&devices).answers("fence_apc", script);
    let (code, probed) = node.probe();
    assert_eq!((code, node.calls().len()), (0, 9), "{probed}");
}

#[test]
fn agent_that_hangs_fails() {
    let node =
        Node::new(&pdu("f", &[("pcmk_status_timeout", "1")])).answers("fence_apc", "sleep 10000");
    assert_failed(
        &node.probe().1,
        "does not answer within 1 second",
        "firewall",
    );
}
