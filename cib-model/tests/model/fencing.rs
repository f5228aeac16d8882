//! Tests of the fencing analysis: verdicts, levels, weaknesses and splits.

#![expect(
    clippy::unwrap_used,
    reason = "clippy sees tests only in the functions marked so, and this file is nothing else"
)]

use cib_model::cluster::{
    ClusterNode, Connection, FencingVerdict, SplitOutcome, WatchdogTimeout, Weakness,
};
use cib_model::value::Duration;
use cib_model::{Cluster, SourceFile, Version, parse};

/// The nodes `a`, `b` and `c`.
const THREE_NODES: &str =
    r#"<node id="1" uname="a"/><node id="2" uname="b"/><node id="3" uname="c"/>"#;
const TWO_NODES: &str = r#"<node id="1" uname="a"/><node id="2" uname="b"/>"#;

/// The sections of a test CIB, with helpers to query its fencing.
#[derive(Clone, Copy)]
struct TestCib<'t> {
    options: &'t str,
    nodes: &'t str,
    resources: &'t str,
    constraints: &'t str,
    topology: &'t str,
}

const EMPTY: TestCib<'_> = TestCib {
    options: "",
    nodes: THREE_NODES,
    resources: "",
    constraints: "",
    topology: "",
};

impl TestCib<'_> {
    fn query_cluster<T>(&self, query: impl FnOnce(&Cluster<'_>) -> T) -> T {
        self.query_cluster_for_version(None, query)
    }

    fn query_cluster_for_version<T>(
        &self,
        version: Option<Version>,
        query: impl FnOnce(&Cluster<'_>) -> T,
    ) -> T {
        let text = format!(
            r#"<cib><configuration><crm_config><cluster_property_set id="o">{}</cluster_property_set></crm_config><nodes>{}</nodes><resources>{}</resources><constraints>{}</constraints><fencing-topology>{}</fencing-topology></configuration></cib>"#,
            self.options, self.nodes, self.resources, self.constraints, self.topology
        );
        let source = SourceFile::new("cib.xml", text);
        let parsed = parse(&source).unwrap();
        query(&Cluster::new(&parsed, version))
    }

    fn verdict(&self, node: &str) -> FencingVerdict {
        self.query_cluster(|cluster| {
            let mut all = cluster.fencing().unwrap();
            all.find(|own| own.node.is_named(node)).unwrap().verdict
        })
    }

    /// Returns the device names of each fencing step for `node`, joined by `+`.
    fn steps(&self, node: &str) -> Vec<String> {
        self.query_cluster(|cluster| {
            let fencing = cluster.fencing_of(cluster.node(node).unwrap());
            let names = fencing.steps.iter().map(|step| {
                let devices: Vec<_> = step.devices.iter().map(|device| device.name).collect();
                devices.join("+")
            });
            names.collect()
        })
    }

    fn weaknesses(&self, node: &str) -> Vec<String> {
        self.query_cluster(|cluster| {
            let fencing = cluster.fencing_of(cluster.node(node).unwrap());
            fencing.weaknesses.iter().map(describe_weakness).collect()
        })
    }

    fn outcome(&self, half: &[&str]) -> SplitOutcome {
        self.query_cluster(|cluster| {
            let half: Vec<&ClusterNode<'_>> = half
                .iter()
                .map(|name| cluster.node(name).unwrap())
                .collect();
            cluster.split(&half).unwrap().outcome
        })
    }
}

fn describe_weakness(weakness: &Weakness<'_, '_>) -> String {
    match weakness {
        Weakness::FencesNothing(device) => format!("{} fences nothing", device.id()),
        Weakness::ForTestsOnly(device) => format!("{} is for tests", device.id()),
        Weakness::EndpointIsTarget(endpoint) => format!("through itself, {}", endpoint.host),
        Weakness::EndpointIsClusterResource(endpoint, holder) => {
            format!("through {} of {}", endpoint.host, holder.id())
        }
        Weakness::StepFails(device) => format!("{} fails", device.name),
        Weakness::OnlyOneNodeMayRun(node) => format!("only {} may", node.name),
        Weakness::OnlyOnboard(endpoint) => format!("onboard {}", endpoint.host),
        Weakness::SharedEndpoint(endpoint) => format!("all through {}", endpoint.host),
    }
}

fn parameters(id: &str, pairs: &[(&str, &str)]) -> String {
    let pairs = pairs.iter().enumerate().map(|(at, (name, value))| {
        format!(r#"<nvpair id="{id}-{at}" name="{name}" value="{value}"/>"#)
    });
    let pairs: String = pairs.collect();
    format!(r#"<instance_attributes id="{id}-p">{pairs}</instance_attributes>"#)
}

fn device(id: &str, agent: &str, pairs: &[(&str, &str)]) -> String {
    let parameters = parameters(id, pairs);
    format!(r#"<primitive id="{id}" class="stonith" type="{agent}">{parameters}</primitive>"#)
}

/// Builds a fence device with an address, login parameters and a host list.
fn device_with_login(id: &str, agent: &str, ip: &str, hosts: &str) -> String {
    let login = [("username", "root"), ("identity_file", "/key")];
    device(
        id,
        agent,
        &[login, [("ip", ip), ("pcmk_host_list", hosts)]].concat(),
    )
}

fn simple_device(id: &str, hosts: &str) -> String {
    device(id, "fence_xvm", &[("pcmk_host_list", hosts)])
}

fn stopped_device(id: &str, hosts: &str) -> String {
    let meta = format!(
        r#"<meta_attributes id="{id}-m"><nvpair id="{id}-r" name="target-role" value="Stopped"/></meta_attributes></primitive>"#
    );
    simple_device(id, hosts).replace("</primitive>", &meta)
}

fn ban(device: &str, node: &str) -> String {
    format!(
        r#"<rsc_location id="{device}-not-{node}" rsc="{device}" node="{node}" score="-INFINITY"/>"#
    )
}

fn level(id: &str, target: &str, index: &str, devices: &str) -> String {
    format!(r#"<fencing-level id="{id}" {target} index="{index}" devices="{devices}"/>"#)
}

fn option(name: &str, value: &str) -> String {
    format!(r#"<nvpair id="o-{name}" name="{name}" value="{value}"/>"#)
}

#[test]
fn node_needs_device_usable_by_another_node() {
    let resources =
        simple_device("f", "a") + &stopped_device("s", "b") + &simple_device("own", "c");
    let constraints = ban("own", "a") + &ban("own", "b");
    let document = TestCib {
        resources: &resources,
        constraints: &constraints,
        ..EMPTY
    };
    assert_eq!(document.verdict("a"), FencingVerdict::Covered);
    assert_eq!(document.verdict("b"), FencingVerdict::Uncovered);
    assert_eq!(document.verdict("c"), FencingVerdict::OnlyByItself);
    let off = option("stonith-enabled", "false");
    let disabled = TestCib {
        options: &off,
        ..document
    };
    assert_eq!(disabled.verdict("a"), FencingVerdict::Disabled);
}

#[test]
fn device_without_host_list_is_undecided() {
    let resources = device("f", "fence_xvm", &[]);
    let document = TestCib {
        resources: &resources,
        ..EMPTY
    };
    assert_eq!(document.verdict("a"), FencingVerdict::Undecided);
}

#[test]
fn guest_node_is_fenced_with_its_host() {
    let resources = r#"<primitive id="vm" class="ocf" provider="heartbeat" type="VirtualDomain"><meta_attributes id="m"><nvpair id="n" name="remote-node" value="guest"/></meta_attributes></primitive>"#;
    let document = TestCib { resources, ..EMPTY };
    assert_eq!(document.verdict("guest"), FencingVerdict::WithItsHost);
    assert!(document.steps("guest").is_empty());
}

#[test]
fn reachable_bundle_replicas_are_guest_nodes() {
    let bundle = |network| {
        format!(
            r#"<bundle id="web"><podman image="i" replicas="2"/>{network}<primitive id="p" class="ocf" provider="heartbeat" type="apache"/></bundle>"#
        )
    };
    for (network, guests) in [
        ("", 0),
        (r#"<network host-interface="eth0"/>"#, 0),
        (r#"<network ip-range-start="10.0.0.1"/>"#, 2),
        (r#"<network control-port="3121"/>"#, 2),
    ] {
        let resources = bundle(network);
        let document = TestCib {
            resources: &resources,
            ..EMPTY
        };
        let nodes = document.query_cluster(|cluster| cluster.nodes().unwrap().len());
        assert_eq!(nodes, 3 + guests, "{network}");
    }
}

#[test]
fn watchdog_covers_nodes_without_device() {
    let options = option("have-watchdog", "true") + &option("stonith-watchdog-timeout", "-1");
    let resources = simple_device("f", "a");
    let document = TestCib {
        options: &options,
        resources: &resources,
        ..EMPTY
    };
    assert_eq!(document.verdict("a"), FencingVerdict::Covered);
    assert_eq!(document.verdict("b"), FencingVerdict::ByWatchdog);
    let only_a =
        simple_device("f", "a") + &device("w", "fence_watchdog", &[("pcmk_host_list", "a")]);
    let limited = TestCib {
        resources: &only_a,
        ..document
    };
    assert_eq!(limited.verdict("b"), FencingVerdict::Uncovered);
    let topology = level("l", r#"target="b""#, "1", "watchdog");
    let level = TestCib {
        topology: &topology,
        ..document
    };
    assert_eq!(level.verdict("b"), FencingVerdict::Covered);
}

#[test]
fn level_by_name_overrides_pattern() {
    let resources = simple_device("f", "a b c") + &simple_device("g", "a b c");
    let topology = level("l1", r#"target="A""#, "2", "f")
        + &level("l2", r#"target="a""#, "1", "g,f")
        + &level("l3", r#"target-pattern="^[ab]$""#, "1", "g");
    let document = TestCib {
        resources: &resources,
        topology: &topology,
        ..EMPTY
    };
    assert_eq!(document.steps("a"), ["g+f", "f"]);
    assert_eq!(document.steps("b"), ["g"]);
    assert_eq!(document.steps("c"), ["f+g"], "any of all devices");
}

#[test]
fn level_matches_node_attribute() {
    let nodes = r#"<node id="1" uname="a"><instance_attributes id="i"><nvpair id="r" name="rack" value="1"/></instance_attributes></node><node id="2" uname="b"/>"#;
    let resources = simple_device("f", "a b");
    let topology = level("l", r#"target-attribute="rack" target-value="1""#, "1", "f");
    let document = TestCib {
        nodes,
        resources: &resources,
        topology: &topology,
        ..EMPTY
    };
    document.query_cluster(|cluster| {
        let levels = |name| {
            cluster
                .levels_for(cluster.node(name).unwrap())
                .unwrap()
                .len()
        };
        assert_eq!((levels("a"), levels("b")), (1, 0));
    });
}

#[test]
fn several_matching_patterns_are_undecided() {
    let resources = simple_device("f", "a");
    let topology = level("l1", r#"target-pattern="a""#, "1", "f")
        + &level("l2", r#"target-pattern=".""#, "1", "nothing");
    let document = TestCib {
        resources: &resources,
        topology: &topology,
        ..EMPTY
    };
    assert_eq!(document.verdict("a"), FencingVerdict::Undecided);
    assert_eq!(document.verdict("b"), FencingVerdict::Uncovered);
}

#[test]
fn level_needs_all_its_devices() {
    let resources = simple_device("f", "a") + &stopped_device("s", "a");
    let fails = [
        level("l", r#"target="a""#, "1", "f,s"),
        level("l", r#"target="a""#, "1", "f,nothing"),
    ];
    for topology in fails {
        let document = TestCib {
            resources: &resources,
            topology: &topology,
            ..EMPTY
        };
        assert_eq!(
            document.verdict("a"),
            FencingVerdict::Uncovered,
            "{topology}"
        );
        let second = topology.clone() + &level("m", r#"target="a""#, "2", "f");
        let document = TestCib {
            topology: &second,
            ..document
        };
        assert_eq!(document.verdict("a"), FencingVerdict::Covered, "{second}");
    }
}

#[test]
fn ignores_level_with_invalid_index() {
    let resources = simple_device("f", "a");
    for index in ["0", "10", "-1", "x"] {
        let topology = level("l", r#"target="a""#, index, "nothing");
        let document = TestCib {
            resources: &resources,
            topology: &topology,
            ..EMPTY
        };
        assert_eq!(document.verdict("a"), FencingVerdict::Covered, "{index}");
    }
}

#[test]
fn multi_device_level_uses_off_action() {
    let resources = simple_device("f", "a")
        + &device(
            "g",
            "fence_xvm",
            &[
                ("pcmk_host_list", "a"),
                ("pcmk_off_action", "poweroff"),
                ("pcmk_reboot_timeout", "90s"),
            ],
        )
        + &device("k", "fence_kdump", &[("pcmk_host_list", "a")]);
    let topology = level("l", r#"target="a""#, "1", "f,g")
        + &level("m", r#"target="a""#, "2", "g")
        + &level("n", r#"target="a""#, "3", "k");
    let document = TestCib {
        resources: &resources,
        topology: &topology,
        ..EMPTY
    };
    document.query_cluster(|cluster| {
        let fencing = cluster.fencing_of(cluster.node("a").unwrap());
        let devices = fencing.steps.iter().flat_map(|step| &step.devices);
        let told = devices.map(|device| {
            let (action, timeout) = (device.action.as_ref(), device.timeout);
            (action.unwrap().as_str(), timeout.unwrap())
        });
        let minute = Duration::from_seconds(60);
        assert_eq!(
            told.collect::<Vec<_>>(),
            [
                ("off", minute),
                ("poweroff", minute),
                ("reboot", Duration::from_seconds(90)),
                ("off", minute)
            ]
        );
    });
}

#[test]
fn kdump_alone_does_not_cover_node() {
    let kdump = device("f", "fence_kdump", &[("pcmk_host_list", "a")]);
    let document = TestCib {
        resources: &kdump,
        ..EMPTY
    };
    assert_eq!(document.verdict("a"), FencingVerdict::Uncovered);
    let resources = kdump.clone() + &simple_device("g", "a");
    let document = TestCib {
        resources: &resources,
        ..EMPTY
    };
    assert_eq!(document.verdict("a"), FencingVerdict::Covered);
}

#[test]
fn reports_each_kind_of_weakness() {
    let virsh = |id, ip, host| device_with_login(id, "fence_virsh", ip, host);
    let address = format!(
        r#"<primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2">{}</primitive>"#,
        parameters("vip", &[("ip", "10.0.0.9")])
    );
    let cases = [
        (
            device("f", "null", &[("hostlist", "a")]),
            "",
            "f is for tests",
        ),
        (
            device_with_login("f", "fence_apc_snmp", "A", "a"),
            "",
            "through itself, a",
        ),
        (
            virsh("f", "10.0.0.9", "a") + &address,
            "",
            "through 10.0.0.9 of vip",
        ),
        (
            device(
                "f",
                "fence_idrac",
                &[("ip", "bmc-a"), ("pcmk_host_list", "a")],
            ),
            "",
            "onboard bmc-a",
        ),
        (simple_device("f", "a"), "f", "only c may"),
        (virsh("f", "hv", "a b c"), "", "all through hv"),
    ];
    for (resources, banned, weakness) in cases {
        let constraints = if banned.is_empty() {
            String::new()
        } else {
            ban(banned, "b")
        };
        let document = TestCib {
            resources: &resources,
            constraints: &constraints,
            ..EMPTY
        };
        assert_eq!(
            document.verdict("a"),
            FencingVerdict::Covered,
            "{resources}"
        );
        assert_eq!(document.weaknesses("a"), [weakness], "{resources}");
    }
}

#[test]
fn second_device_removes_weakness() {
    let onboard = device(
        "f",
        "fence_idrac",
        &[("ip", "bmc"), ("pcmk_host_list", "a")],
    );
    let resources = onboard + &device_with_login("g", "fence_apc_snmp", "pdu", "a");
    let document = TestCib {
        resources: &resources,
        ..EMPTY
    };
    assert!(document.weaknesses("a").is_empty());
    let topology =
        level("l", r#"target="a""#, "1", "f") + &level("m", r#"target="a""#, "2", "gone");
    let document = TestCib {
        topology: &topology,
        ..document
    };
    assert_eq!(document.weaknesses("a"), ["gone fails", "onboard bmc"]);
}

#[test]
fn delays_decide_two_node_split() {
    let delayed = |id, host, delay| {
        device(
            id,
            "fence_xvm",
            &[("pcmk_host_list", host), ("pcmk_delay_base", delay)],
        )
    };
    let cases = [
        (
            delayed("f", "a", "0") + &delayed("g", "b", "0"),
            SplitOutcome::Either,
        ),
        (
            delayed("f", "a", "5") + &delayed("g", "b", "0"),
            SplitOutcome::FirstWins(0),
        ),
        (
            delayed("f", "a", "0") + &delayed("g", "b", "5"),
            SplitOutcome::FirstWins(1),
        ),
        (delayed("f", "a b", "a:9;b:1"), SplitOutcome::FirstWins(0)),
        // The agent's own `delay` parameter counts too.
        (
            device("f", "fence_xvm", &[("pcmk_host_list", "a"), ("delay", "5")])
                + &simple_device("g", "b"),
            SplitOutcome::FirstWins(0),
        ),
        (simple_device("g", "b"), SplitOutcome::OnlyOne(0)),
        (String::new(), SplitOutcome::NobodyFences),
        (device("f", "fence_xvm", &[]), SplitOutcome::Undecided),
    ];
    for (resources, outcome) in cases {
        let document = TestCib {
            nodes: TWO_NODES,
            resources: &resources,
            ..EMPTY
        };
        assert_eq!(document.outcome(&["a"]), outcome, "{resources}");
    }
    let resources = simple_device("f", "a b");
    let options = option("priority-fencing-delay", "15s");
    let document = TestCib {
        nodes: TWO_NODES,
        resources: &resources,
        options: &options,
        ..EMPTY
    };
    assert_eq!(document.outcome(&["a"]), SplitOutcome::ByPriority);
}

#[test]
fn delays_within_level_add_up() {
    let delayed = |id, host, delay| {
        let pairs = [("pcmk_host_list", host), ("pcmk_delay_base", delay)];
        device(id, "fence_xvm", &pairs)
    };
    let resources = delayed("f", "a", "2s") + &delayed("g", "a", "3s") + &delayed("h", "b", "4s");
    let topology = level("l", r#"target="a""#, "1", "f,g");
    let document = TestCib {
        nodes: TWO_NODES,
        resources: &resources,
        topology: &topology,
        ..EMPTY
    };
    assert_eq!(document.outcome(&["a"]), SplitOutcome::FirstWins(0));
}

#[test]
fn partition_without_quorum_cannot_fence() {
    let resources = simple_device("f", "a b c");
    let document = TestCib {
        resources: &resources,
        ..EMPTY
    };
    assert_eq!(document.outcome(&["a"]), SplitOutcome::OnlyOne(1));
    let options = option("no-quorum-policy", "ignore");
    let document = TestCib {
        options: &options,
        ..document
    };
    assert_eq!(document.outcome(&["a"]), SplitOutcome::Either);
}

#[test]
fn partition_uses_only_devices_of_its_nodes() {
    let resources = simple_device("f", "a b c");
    let constraints = ban("f", "b") + &ban("f", "c");
    let document = TestCib {
        resources: &resources,
        constraints: &constraints,
        ..EMPTY
    };
    assert_eq!(document.outcome(&["b", "c"]), SplitOutcome::NobodyFences);
}

#[test]
fn resolves_target_nodes_of_level() {
    let topology = r#"<fencing-level id="l1" target="B" index="1" devices="f"/>
        <fencing-level id="l2" target-pattern="[ab]" index="1" devices="f"/>
        <fencing-level id="l3" target="d" index="1" devices="f"/>"#;
    let document = TestCib { topology, ..EMPTY };
    let meant = document.query_cluster(|cluster| {
        let levels = cluster.cib.fencing_levels();
        let meant = levels.map(|level| {
            let nodes = cluster.meant_by(level).unwrap().into_iter();
            nodes.map(|node| node.name.to_string()).collect::<Vec<_>>()
        });
        meant.collect::<Vec<_>>()
    });
    assert_eq!(meant, [vec!["b"], vec!["a", "b"], vec![]]);
}

#[test]
fn device_sharing_all_its_levels_gets_off_action() {
    let resources = simple_device("f", "a") + &simple_device("g", "a b");
    let told = |topology: &str, id: &str| {
        let document = TestCib {
            resources: &resources,
            topology,
            ..EMPTY
        };
        document.query_cluster(|cluster| {
            let device = cluster.fence_device(id).unwrap();
            cluster
                .uniform_requested_action(device)
                .map(|told| told.action)
        })
    };
    let shared = r#"<fencing-level id="l1" target="a" index="1" devices="f,g"/>"#;
    assert_eq!(told("", "f").as_deref(), Some("reboot"));
    assert_eq!(told(shared, "f").as_deref(), Some("off"));
    // For b, which has no level, g gets `reboot`, so it has no single action.
    assert_eq!(told(shared, "g"), None);
}

#[test]
fn device_with_harmless_action_does_not_fence() {
    let told = |id: &str, parameter, action| {
        let parameters = [("ip", id), ("pcmk_host_list", "a"), (parameter, action)];
        device(id, "fence_ipmilan", &parameters)
    };
    let document = TestCib {
        nodes: TWO_NODES,
        ..EMPTY
    };
    let cases = [
        ("action", "monitor", FencingVerdict::Uncovered),
        ("action", "on", FencingVerdict::Uncovered),
        ("pcmk_reboot_action", "status", FencingVerdict::Uncovered),
        // The `off` action is never requested here.
        ("pcmk_off_action", "status", FencingVerdict::Covered),
        ("action", "off", FencingVerdict::Covered),
        ("action", "reboot", FencingVerdict::Covered),
    ];
    for (parameter, action, verdict) in cases {
        let resources = told("f", parameter, action) + &simple_device("g", "b");
        let document = TestCib {
            resources: &resources,
            ..document
        };
        assert_eq!(document.verdict("a"), verdict, "{parameter}={action}");
        let is_fenced = verdict == FencingVerdict::Covered;
        let weaknesses = document.weaknesses("a");
        assert_eq!(
            weaknesses.contains(&"f fences nothing".to_owned()),
            !is_fenced,
            "{parameter}={action}"
        );
        let outcome = if is_fenced {
            SplitOutcome::Either
        } else {
            SplitOutcome::OnlyOne(0)
        };
        assert_eq!(document.outcome(&["a"]), outcome, "{parameter}={action}");
    }
    // The fencer may try either device first, and stops after the first success.
    let resources = told("f", "action", "monitor") + &simple_device("g", "a");
    let both = TestCib {
        resources: &resources,
        ..document
    };
    assert_eq!(both.verdict("a"), FencingVerdict::Undecided);
    let first = TestCib {
        topology: r#"<fencing-level id="l1" target="a" index="1" devices="f"/>
            <fencing-level id="l2" target="a" index="2" devices="g"/>"#,
        ..both
    };
    assert_eq!(first.verdict("a"), FencingVerdict::Uncovered);
    let together = TestCib {
        topology: r#"<fencing-level id="l1" target="a" index="1" devices="f,g"/>"#,
        ..both
    };
    assert_eq!(together.verdict("a"), FencingVerdict::Covered);
}

#[test]
fn device_address_decides_connection_and_verdict() {
    let uri = |uri| ("external/libvirt", "hypervisor_uri", uri);
    for ((agent, parameter, value), connection) in [
        (uri("lxc+ssh://root@hv/"), Connection::Possible),
        (uri("esx://root@hv/?no_verify=1"), Connection::Possible),
        (uri("hv-alias"), Connection::Possible),
        (uri("esx+ssh://root@hv/"), Connection::Refused),
        (uri("lxc+shh://root@hv/"), Connection::Refused),
        (uri("LXC+ssh://root@hv/"), Connection::Refused),
        (uri("phyp://root@hv/"), Connection::Refused),
        (uri("lxc+ssh//root@hv/"), Connection::Refused),
        (uri("lxc+ssh:///"), Connection::Refused),
        (uri("lxc+ext://hv/"), Connection::Refused),
        (uri("qemu+ssh://root@hv/"), Connection::Refused),
        (uri("qemu+ssh://joe@hv/session"), Connection::OfOneUser),
        (uri("qemu+ssh://root@hv/session"), Connection::Possible),
        (uri("qemu+ssh://hv/session"), Connection::Possible),
        (uri("qemu+ssh://root@hv/system "), Connection::Possible),
        (uri("qemu+ssh://root@hv /system"), Connection::Refused),
        (uri("test:///default"), Connection::Pretended),
        (uri("lxc://hv/?name=test:///default"), Connection::Pretended),
        (("fence_virt", "ipaddr", "hv"), Connection::Refused),
        (("fence_virt", "ipaddr", "fd00::1"), Connection::Possible),
        (
            ("fence_xvm", "multicast_address", "10.0.0.1"),
            Connection::Refused,
        ),
        (
            ("fence_xvm", "multicast_address", "225.0.0.12"),
            Connection::Possible,
        ),
        // Unlike the fence-virt agents, this one resolves host names.
        (("fence_ipmilan", "ip", "bmc"), Connection::Possible),
        (("fence_ipmilan", "ip", "bmc:623"), Connection::Refused),
        (
            ("fence_ipmilan", "username", "no host"),
            Connection::Refused,
        ),
        (uri("lxc+ssh://root@hv/?no_tty=yes"), Connection::Refused),
        (
            uri("lxc+ssh://root@hv/?key_file=/key"),
            Connection::Possible,
        ),
    ] {
        let targets = ("pcmk_host_list", "a");
        let resources = device(
            "f",
            agent,
            &[targets, ("hostlist", "a"), (parameter, value)],
        );
        let document = TestCib {
            resources: &resources,
            ..EMPTY
        };
        let found =
            document.query_cluster(|cluster| cluster.connection(&cluster.fence_devices()[0]));
        assert_eq!(found, connection, "{value}");
        let verdict = match connection {
            Connection::Possible => FencingVerdict::Covered,
            Connection::OfOneUser => FencingVerdict::Undecided,
            _ => FencingVerdict::Uncovered,
        };
        assert_eq!(document.verdict("a"), verdict, "{value}");
    }
}

#[test]
fn action_parameter_applies_before_pacemaker_3() {
    let resources = device("f", "fence_ipmilan", &[("action", "off")]);
    let document = TestCib {
        resources: &resources,
        ..EMPTY
    };
    let told = |version: Option<Version>| {
        document.query_cluster_for_version(version, |cluster| {
            let device = cluster.fence_device("f").unwrap();
            cluster.uniform_requested_action(device).unwrap().action
        })
    };
    assert_eq!(told(None), "off");
    assert_eq!(told(Some(Version::new(2, 1, 11))), "off");
    assert_eq!(told(Some(Version::new(3, 0, 0))), "reboot");
}

#[test]
fn finds_device_unused_by_topology() {
    let resources = simple_device("f", "a") + &simple_device("g", "a") + &simple_device("h", "a b");
    let topology = r#"<fencing-level id="l1" target="a" index="1" devices="f"/>"#;
    let document = TestCib {
        resources: &resources,
        topology,
        ..EMPTY
    };
    let outside = document.query_cluster(|cluster| {
        let devices = cluster.fence_devices().iter();
        let outside = devices.filter(|device| cluster.is_outside_topology(device));
        let ids = outside.map(|device| device.id().to_owned());
        ids.collect::<Vec<_>>()
    });
    assert_eq!(outside, ["g"]);
}

#[test]
fn first_usable_level_is_tried_first() {
    let resources = simple_device("f", "a") + &simple_device("g", "a");
    let topology = r#"<fencing-level id="l1" target="a" index="1" devices="nobody"/>
        <fencing-level id="l2" target="a" index="2" devices="g"/>"#;
    let first = |topology: &str| {
        let document = TestCib {
            resources: &resources,
            topology,
            ..EMPTY
        };
        document.query_cluster(|cluster| {
            let fencing = cluster.fencing_of(cluster.node("a").unwrap());
            let first = fencing.tried_first().unwrap().into_iter();
            first
                .map(|device| device.name.to_owned())
                .collect::<Vec<_>>()
        })
    };
    assert_eq!(first(topology), ["g"]);
    assert_eq!(first(""), ["f", "g"]);
}

#[test]
fn heuristic_levels_do_not_fence() {
    let looks = |agent| {
        device(
            "look",
            agent,
            &[("pcmk_host_list", "a b"), ("ping_targets", "192.0.2.1")],
        )
    };
    let topology = r#"<fencing-level id="l1" target="a" index="1" devices="look"/>
        <fencing-level id="l2" target="a" index="2" devices="f"/>"#;
    let slow = device(
        "f",
        "fence_xvm",
        &[("pcmk_host_list", "a"), ("pcmk_delay_base", "5s")],
    );
    let cases = [
        // A live node sends no crash message, so the next level is tried.
        ("fence_kdump", ["f"].as_slice(), SplitOutcome::FirstWins(0)),
        // A successful ping counts as successful fencing, so no further level is tried.
        ("fence_heuristics_ping", &[], SplitOutcome::OnlyOne(0)),
    ];
    for (agent, first, outcome) in cases {
        let resources = looks(agent) + &slow + &simple_device("g", "b");
        let document = TestCib {
            nodes: TWO_NODES,
            resources: &resources,
            topology,
            ..EMPTY
        };
        let tried = document.query_cluster(|cluster| {
            let fencing = cluster.fencing_of(cluster.node("a").unwrap());
            let tried = fencing.tried_first().unwrap().into_iter();
            tried
                .map(|device| device.name.to_owned())
                .collect::<Vec<_>>()
        });
        assert_eq!(tried, first, "{agent}");
        assert_eq!(document.outcome(&["a"]), outcome, "{agent}");
    }
}

#[test]
fn invalid_watchdog_timeout_is_automatic() {
    let read = |value: &str| {
        let options = option("stonith-watchdog-timeout", value);
        let document = TestCib {
            options: &options,
            ..EMPTY
        };
        document.query_cluster(|cluster| cluster.watchdog_timeout().map(|(timeout, _)| timeout))
    };
    let fixed = WatchdogTimeout::Fixed(Duration::from_seconds(10));
    assert_eq!(read("10s"), Some(fixed));
    assert_eq!(read("-1"), Some(WatchdogTimeout::Automatic));
    assert_eq!(read("ten"), Some(WatchdogTimeout::Automatic));
    assert_eq!(read("0"), None);
}

#[test]
fn finds_only_node_allowed_to_run_device() {
    let nodes = [1, 2, 3, 4, 5, 6].map(|at| format!(r#"<node id="{at}" uname="n{at}"/>"#));
    let nodes = nodes.concat();
    let only = |banned: &[u8]| {
        let constraints: String = banned
            .iter()
            .map(|node| ban("f", &format!("n{node}")))
            .collect();
        let document = TestCib {
            nodes: &nodes,
            resources: &simple_device("f", "n1"),
            constraints: &constraints,
            ..EMPTY
        };
        document.query_cluster(|cluster| {
            let device = &cluster.fence_devices()[0];
            let only = cluster.only_other_executor(device, cluster.node("n1").unwrap());
            only.map(|node| node.name.to_string())
        })
    };
    assert_eq!(only(&[]), None);
    assert_eq!(only(&[2, 3]), None);
    assert_eq!(only(&[2, 3, 4]), None);
    assert_eq!(only(&[2, 3, 4, 6]).as_deref(), Some("n5"));
    assert_eq!(only(&[2, 3, 4, 5, 6]), None);
}

#[test]
fn groups_levels_by_target_specification() {
    let topology = r#"<fencing-level id="l1" target="a" index="1" devices="f"/>
        <fencing-level id="l2" target="A" index="2" devices="f,f"/>
        <fencing-level id="l3" target="b" index="1" devices="f"/>
        <fencing-level id="l4" target-pattern="a" index="1" devices="f"/>"#;
    let document = TestCib { topology, ..EMPTY };
    let alike = document.query_cluster(|cluster| {
        let levels = cluster.cib.fencing_levels();
        let alike = levels.map(|level| cluster.levels_like(level).len());
        alike.collect::<Vec<_>>()
    });
    assert_eq!(alike, [2, 2, 1, 1]);
}
