//! Compares what a real cluster does with a fencing configuration to what cib-lint predicts from the files.
//!
//! The nodes are containers that `external/libvirt` stops and starts, and a fenced container gets a new domain id. Each
//! case has one configuration, the cluster's behavior, and the rules that report it, both for the CIB alone and with
//! the related files.

use std::collections::BTreeSet;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::thread;
use std::time::Duration;

use cib_lint::{Config, Linter, Severity};
use cib_model::cluster::SplitOutcome;
use cib_model::{Cluster, SourceFile, Version, parse};
use cib_tests::cluster::{ClusterError, Containers, NODES, companions};
use cib_tests::lint::ReportOnly as _;
use cib_tests::xml::{PrimitiveXml, nvpairs};

/// The Pacemaker release in Debian 12.
const INSTALLED_VERSION: Version = Version::new(2, 1, 5);

/// The rules that apply to every case, because the test hypervisor uses plain TCP without authentication on a private
/// network.
const TRANSPORT: [&str; 2] = [
    "hypervisor-uri-unencrypted",
    "libvirtd-tcp-without-authentication",
];

/// The timeout for a transition or a fencing action. The slowest takes 15 seconds.
const LIMIT: Duration = Duration::from_mins(15);

/// A configuration with two devices. Each fences one node and is banned from it.
struct Case {
    name: &'static str,
    /// The cluster options other than `stonith-enabled`.
    options: &'static [(&'static str, &'static str)],
    /// The parameters of the devices that fence `node1` and `node2`.
    devices: [&'static [(&'static str, &'static str)]; 2],
    trigger: Trigger,
    expected_outcome: Outcome,
    /// The rules, other than [`TRANSPORT`], that report an error or a warning for the CIB alone.
    rules: &'static [&'static str],
    /// The further rules that report one when the corosync, libvirtd and domain files are included.
    cross_file_rules: &'static [&'static str],
}

/// The event that triggers fencing.
#[derive(Debug, Clone, Copy)]
enum Trigger {
    /// `stonith_admin --reboot node2` is run on `node1`.
    Request,
    /// corosync is killed on `node2`.
    Crash,
    /// The network between the nodes is partitioned.
    Split,
}

/// The observed result of fencing.
#[derive(Debug, Clone, PartialEq, Eq)]
enum Outcome {
    /// These containers were restarted, and Pacemaker reports success.
    Restarted(&'static [&'static str]),
    /// One of the two containers was restarted.
    EitherRestarted,
    /// `node2` is shut off and stays off.
    ShutOff,
    /// Pacemaker reports success, but no container was restarted.
    FalseSuccess,
    /// Pacemaker reports a failure.
    Failed,
}

const URI: (&str, &str) = ("hypervisor_uri", "lxc+tcp://10.77.0.1/");
const DELAY: (&str, &str) = ("pcmk_delay_base", "4s");
const ONE: &[(&str, &str)] = &[("hostlist", "node1:node1"), URI, DELAY];
const TWO: &[(&str, &str)] = &[("hostlist", "node2:node2"), URI];

/// The correct configuration. Each other case differs from it in one respect.
const GOOD: Case = Case {
    name: "a delay on the device that fences node1",
    options: &[],
    devices: [ONE, TWO],
    trigger: Trigger::Request,
    expected_outcome: Outcome::Restarted(&["node2"]),
    rules: &[],
    cross_file_rules: &[],
};

const CASES: [Case; 14] = [
    GOOD,
    Case {
        name: "a split in which only one side waits",
        trigger: Trigger::Split,
        ..GOOD
    },
    Case {
        name: "a split in which nobody waits",
        devices: [&[("hostlist", "node1:node1"), URI], TWO],
        trigger: Trigger::Split,
        expected_outcome: Outcome::EitherRestarted,
        rules: &["fence-race"],
        ..GOOD
    },
    Case {
        name: "off instead of reboot",
        options: &[("stonith-action", "off")],
        trigger: Trigger::Crash,
        expected_outcome: Outcome::ShutOff,
        // It works in this case, because the domain exists.
        rules: &["libvirt-off-unverified"],
        ..GOOD
    },
    Case {
        name: "a reboot that a container ignores",
        devices: [
            ONE,
            &[("hostlist", "node2:node2"), URI, ("reset_method", "reboot")],
        ],
        expected_outcome: Outcome::FalseSuccess,
        rules: &["reset-method-reboot"],
        ..GOOD
    },
    Case {
        // The device starts, and its monitor succeeds.
        name: "a domain that does not exist",
        devices: [ONE, &[("hostlist", "node2:nosuch"), URI]],
        expected_outcome: Outcome::Failed,
        cross_file_rules: &["fence-domain-unknown"],
        ..GOOD
    },
    Case {
        name: "an upper-case letter in hostlist",
        devices: [ONE, &[("hostlist", "Node2:node2"), URI]],
        expected_outcome: Outcome::Failed,
        rules: &["hostlist-upper-case"],
        ..GOOD
    },
    Case {
        name: "a host map to another domain, which the agent does not read",
        devices: [
            ONE,
            &[
                ("hostlist", "node2:node2"),
                URI,
                ("pcmk_host_map", "node2:whatever"),
            ],
        ],
        rules: &["host-map-ignored"],
        ..GOOD
    },
    Case {
        name: "a host map to a name that only hostlist knows",
        devices: [
            ONE,
            &[
                ("hostlist", "vm2:node2"),
                URI,
                ("pcmk_host_map", "node2:vm2"),
            ],
        ],
        expected_outcome: Outcome::Failed,
        rules: &[
            "fence-target-not-in-hostlist",
            "host-map-ignored",
            "node-without-fencing",
        ],
        ..GOOD
    },
    Case {
        name: "a host list with a node that hostlist lacks",
        devices: [
            ONE,
            &[
                ("hostlist", "node2"),
                URI,
                ("pcmk_host_list", "node1 node2"),
            ],
        ],
        rules: &["fence-target-not-in-hostlist"],
        ..GOOD
    },
    Case {
        name: "the libvirt of the node itself",
        devices: [
            ONE,
            &[("hostlist", "node2:node2"), ("hypervisor_uri", "lxc:///")],
        ],
        expected_outcome: Outcome::Failed,
        rules: &["hypervisor-uri-local"],
        ..GOOD
    },
    Case {
        name: "a port on which nobody listens",
        devices: [
            ONE,
            &[
                ("hostlist", "node2:node2"),
                ("hypervisor_uri", "lxc+tcp://10.77.0.1:1/"),
            ],
        ],
        expected_outcome: Outcome::Failed,
        cross_file_rules: &["libvirtd-port-mismatch"],
        ..GOOD
    },
    Case {
        name: "TLS, for which there is no certificate",
        devices: [
            ONE,
            &[
                ("hostlist", "node2:node2"),
                ("hypervisor_uri", "lxc://10.77.0.1/"),
            ],
        ],
        expected_outcome: Outcome::Failed,
        cross_file_rules: &["libvirtd-not-listening"],
        ..GOOD
    },
    Case {
        name: "libvirt's mock",
        devices: [
            ONE,
            &[
                ("hostlist", "node2:test"),
                ("hypervisor_uri", "test:///default"),
            ],
        ],
        expected_outcome: Outcome::FalseSuccess,
        rules: &["hypervisor-uri-test-driver", "node-without-fencing"],
        ..GOOD
    },
];

impl Case {
    fn cib(&self) -> String {
        let options = nvpairs("cib-bootstrap-options", self.options);
        let [one, two] = [0, 1].map(|at| device(NODES[at], self.devices[at]));
        format!(
            r#"<cib validate-with="pacemaker-3.9" admin_epoch="1" epoch="0" num_updates="0"><configuration>
<crm_config><cluster_property_set id="cib-bootstrap-options">{options}
<nvpair id="enabled" name="stonith-enabled" value="true"/></cluster_property_set></crm_config>
<nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
<resources>{one}{two}</resources>
<constraints><rsc_location id="l1" rsc="fence-node1" node="node1" score="-INFINITY"/>
<rsc_location id="l2" rsc="fence-node2" node="node2" score="-INFINITY"/></constraints>
</configuration><status/></cib>"#
        )
    }
}

fn device(node: &str, parameters: &[(&str, &str)]) -> String {
    PrimitiveXml::new(&format!("fence-{node}"), "stonith:external/libvirt")
        .parameters(parameters)
        .monitor(r#"interval="60s" timeout="20s""#)
        .to_string()
}

#[test]
fn findings_match_each_case() {
    for case in &CASES {
        let mut sources = vec![SourceFile::new("cib.xml", case.cib())];
        let in_cib = reporting_rules(&sources);
        assert_eq!(
            in_cib,
            case.rules.iter().copied().collect(),
            "{}",
            case.name
        );
        let beside = companions().into_iter();
        sources.extend(beside.map(|(name, text)| SourceFile::new(name, text)));
        let across = &reporting_rules(&sources) - &in_cib;
        let expected = case.cross_file_rules.iter().copied().collect();
        assert_eq!(across, expected, "{}", case.name);
    }
}

/// Returns the rules, other than [`TRANSPORT`], that report an error or a warning.
fn reporting_rules(sources: &[SourceFile]) -> BTreeSet<&'static str> {
    let mut config = Config::default();
    config.pacemaker = Some(INSTALLED_VERSION);
    Linter::new(config)
        .report_only(sources)
        .findings()
        .filter(|finding| finding.severity >= Severity::Warning)
        .map(|finding| finding.rule.id)
        .filter(|rule| !TRANSPORT.contains(rule))
        .collect()
}

#[test]
fn model_predicts_survivor_of_split() {
    for case in &CASES {
        let source = SourceFile::new("cib.xml", case.cib());
        let parsed = parse(&source).unwrap();
        let cluster = Cluster::new(&parsed, Some(INSTALLED_VERSION));
        let nodes = cluster.nodes().unwrap();
        let split = cluster.split(&[&nodes[0]]).unwrap();
        let expected = match (case.trigger, &case.expected_outcome) {
            (Trigger::Split, Outcome::Restarted(["node2"])) => SplitOutcome::FirstWins(0),
            (Trigger::Split, Outcome::EitherRestarted) => SplitOutcome::Either,
            _ => continue,
        };
        assert_eq!(split.outcome, expected, "{}", case.name);
    }
}

/// An empty configuration to load between cases. The fencer compares devices case-insensitively, so it would keep an
/// old device that differs from the new one only in case.
const IDLE: &str =
    "<cib><configuration><crm_config/><resources/><constraints/></configuration></cib>";

/// The number of clusters that share the cases. Most of the time is spent waiting.
const CLUSTERS: usize = 2;

#[test]
#[ignore = "live: needs a cluster"]
fn live_cluster_matches_each_case() {
    let next = AtomicUsize::new(0);
    let work = || {
        let what = "configurations of fencing against what a live cluster does with them";
        let Some(cluster) = Containers::require(what) else {
            return Vec::new();
        };
        let mut wrong = Vec::new();
        while let Some(case) = CASES.get(next.fetch_add(1, Ordering::Relaxed)) {
            let seen = observe(&cluster, case);
            let lost = match &seen {
                Ok(Outcome::Restarted(_) | Outcome::EitherRestarted | Outcome::Failed) => &[][..],
                // After a false success the container keeps running, but leaves the cluster because it was told that it
                // was fenced.
                Ok(Outcome::FalseSuccess | Outcome::ShutOff) => &NODES[1..],
                Err(_) => &NODES,
            };
            match seen {
                Ok(outcome) if case.expected_outcome.allows(&outcome) => {}
                Ok(outcome) => wrong.push(format!("{}: {outcome:?}", case.name)),
                Err(error) => wrong.push(format!("{}: {error}", case.name)),
            }
            if let Err(error) = recover(&cluster, lost) {
                panic!("after {}: {error}", case.name);
            }
        }
        wrong
    };
    let wrong: Vec<_> = thread::scope(|scope| {
        let workers: Vec<_> = (0..CLUSTERS).map(|_| scope.spawn(work)).collect();
        workers
            .into_iter()
            .flat_map(|worker| worker.join().unwrap())
            .collect()
    });
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// Configures the cluster for a case, triggers fencing, and returns the result.
fn observe(cluster: &Containers, case: &Case) -> Result<Outcome, ClusterError> {
    cluster.configure(&case.cib())?;
    cluster.settle()?;
    let before = domain_ids(cluster)?;
    let is_success = trigger_fencing(cluster, case.trigger, &before)?;
    let now = domain_ids(cluster)?;
    let restarted = [0, 1].map(|at| now[at] != before[at]);
    Ok(match (is_success, now[1], restarted) {
        (true, None, [false, true]) => Outcome::ShutOff,
        (true, _, [true, true]) => Outcome::Restarted(&["node1", "node2"]),
        (true, _, [true, false]) => Outcome::Restarted(&["node1"]),
        (true, _, [false, true]) => Outcome::Restarted(&["node2"]),
        (true, _, [false, false]) => Outcome::FalseSuccess,
        (false, ..) => {
            assert_eq!(restarted, [false, false], "{}", case.name);
            Outcome::Failed
        }
    })
}

/// Triggers fencing, and returns whether Pacemaker reports success.
fn trigger_fencing(
    cluster: &Containers,
    trigger: Trigger,
    before: &[Option<u32>; 2],
) -> Result<bool, ClusterError> {
    Ok(match trigger {
        Trigger::Request => {
            let ran = cluster
                .on("node1", "stonith_admin")
                .args(["--reboot", "node2", "--timeout", "30"])
                .run()?;
            ran.code == 0
        }
        Trigger::Crash => {
            cluster
                .on("node2", "pkill")
                .args(["-KILL", "--exact", "corosync"])
                .run()?;
            cluster.wait_until("node2 is fenced", LIMIT, |cluster| {
                Ok(cluster.status("node1")?.contains("OFFLINE: [ node2 ]"))
            })?;
            true
        }
        Trigger::Split => {
            cluster.split()?;
            cluster.wait_until("a container has another life", LIMIT, |cluster| {
                let now = domain_ids(cluster)?;
                Ok(now != *before && now.iter().all(Option::is_some))
            })?;
            true
        }
    })
}

/// Brings both nodes back online and removes all devices. The nodes in `lost` do not come back by themselves.
fn recover(cluster: &Containers, lost: &[&str]) -> Result<(), ClusterError> {
    cluster.join()?;
    for node in lost {
        cluster.restart(node)?;
    }
    let what = "both nodes are online again";
    let soon = Duration::from_secs(20);
    if cluster
        .wait_until(what, soon, Containers::is_whole)
        .is_err()
    {
        for node in NODES {
            cluster.restart(node)?;
        }
        cluster.wait_until(what, LIMIT, Containers::is_whole)?;
    }
    cluster.on("node1", "crm_resource").arg("--cleanup").run()?;
    cluster.configure(IDLE)
}

fn domain_ids(cluster: &Containers) -> Result<[Option<u32>; 2], ClusterError> {
    Ok([cluster.life("node1")?, cluster.life("node2")?])
}

impl Outcome {
    fn allows(&self, seen: &Self) -> bool {
        match (self, seen) {
            (Self::EitherRestarted, Self::Restarted(_)) => true,
            _ => self == seen,
        }
    }
}
