//! A cluster with services that log their actions, and the steps that all tests of states share.

use std::time::Duration;

use cib_tests::cluster::{Containers, Site};
use cib_tests::run::RunOutput;
use cib_tests::xml::PrimitiveXml;

use crate::common::{CIB_GEN, configuration};
use crate::containers::user::{boot_identity, shell, wait_for};
use crate::live::OLD;

/// A script that puts its standard input in place of two agents, in this container only.
const WRAP_AGENTS: &str = "set -e; cd /run; mkdir agents; : >actions; cat >wrapper; chmod +x wrapper
    for agent in /usr/lib/ocf/resource.d/pacemaker/Dummy /usr/lib/ocf/resource.d/pacemaker/Stateful; do
        cp $agent agents; mount --bind wrapper $agent
    done";

/// The number of times that the pipe is tried while the cluster rejects the document as outdated.
const ATTEMPTS: usize = 5;

/// Returns a monitored primitive with an agent of `ocf:pacemaker`.
pub(super) fn primitive(id: &str, agent: &str, parameters: &[(&str, &str)]) -> String {
    PrimitiveXml::new(id, &format!("ocf:pacemaker:{agent}"))
        .parameters(parameters)
        .monitor(r#"interval="10s""#)
        .to_string()
}

/// The facts that the pipe must not change.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct State {
    /// The lines of `crm_mon` about nodes, services, attributes, failures and tickets.
    status: Vec<String>,
    /// All actions on services so far.
    actions: Vec<String>,
    boots: Vec<Option<[String; 2]>>,
}

/// A cluster that starts without fencing. The service `web` prefers node `a`, and the clone `storage` runs everywhere.
///
/// Commands run on `a`.
pub(super) struct Scenario {
    pub(super) cluster: Containers,
}

impl Scenario {
    /// Starts the nodes `a` and `b`, with these further resources and constraints.
    pub(super) fn start(resources: &str, constraints: &str) -> Option<Self> {
        Self::start_site(Site::new(&[&["a", "b"]]), resources, constraints)
    }

    /// Works like [`start`](Self::start), with other nodes.
    pub(super) fn start_site(site: Site, resources: &str, constraints: &str) -> Option<Self> {
        let site = site.with_token(Duration::from_secs(5));
        let cluster = Containers::require_site("the pipe on a cluster with services", site)?;
        for node in cluster.nodes() {
            let ran = shell(&cluster, node, WRAP_AGENTS, include_str!("agent.sh"));
            assert_eq!(ran.code, 0, "{ran:?}");
        }
        let scenario = Self { cluster };
        let guests: Vec<_> = scenario.cluster.nodes().collect();
        let spec = format!("[[hypervisor]]\nuri = \"lxc+tcp://10.77.0.1/\"\nguests = {guests:?}");
        scenario.run(&format!("echo '{spec}' >/run/cluster.toml"));
        let [web, disk] = ["web", "disk"].map(|id| primitive(id, "Dummy", &[]));
        scenario.run(&format!(
            r#"cibadmin --modify --xml-text '<configuration>
              <crm_config><cluster_property_set id="cib-bootstrap-options">
                <nvpair id="fencing" name="stonith-enabled" value="false"/>
              </cluster_property_set></crm_config>
              <resources>{web}<clone id="storage">{disk}</clone>{resources}</resources>
              <constraints><rsc_location id="home" rsc="web" node="a" score="100"/>{constraints}</constraints>
              <op_defaults><meta_attributes id="slow"><nvpair id="timeout" name="timeout" value="300s"/></meta_attributes></op_defaults>
            </configuration>'"#
        ));
        scenario.settle();
        Some(scenario)
    }

    /// Runs a script that must succeed, and returns its stdout.
    #[track_caller]
    pub(super) fn run(&self, script: &str) -> String {
        self.run_on("a", script)
    }

    /// Works like [`run`](Self::run), on another node.
    #[track_caller]
    pub(super) fn run_on(&self, node: &str, script: &str) -> String {
        let ran = shell(&self.cluster, node, script, "");
        assert_eq!(ran.code, 0, "{script}: {ran:?}");
        ran.stdout
    }

    /// Waits until no election, join or action is pending. A replace can cause all three.
    pub(super) fn settle(&self) {
        // `crmadmin --quiet` prints to stdout or stderr, depending on the release.
        let query = r#"crmadmin --timeout 2s --status "$(crmadmin --timeout 2s --quiet --dc_lookup 2>&1)" 2>&1"#;
        let is_idle =
            |cluster: &Containers| shell(cluster, "a", query, "").stdout.contains("S_IDLE");
        wait_for(&self.cluster, "the DC is idle", is_idle);
        self.cluster.settle().unwrap();
        wait_for(&self.cluster, "the DC is idle", is_idle);
    }

    /// Waits until `crm_mon` prints this text, and the cluster has settled.
    pub(super) fn wait_for_status(&self, text: &str) {
        wait_for(&self.cluster, text, |_| {
            self.status().iter().any(|line| line.contains(text))
        });
        self.settle();
    }

    fn status(&self) -> Vec<String> {
        let sections = "nodes,resources,attributes,failcounts,failures,tickets";
        let status = self.run(&format!(
            "crm_mon --one-shot --inactive --exclude=all --include={sections}"
        ));
        let mut lines = Vec::new();
        let mut heading = "";
        for line in status.lines() {
            // Pacemaker 2.1.5 prints the time of the query, even without the summary.
            if line.is_empty() || line.contains("(stonith:") || line.contains("last updated") {
                continue;
            }
            // A nested line starts with its heading: `* Node: a: * pingd : 1`.
            let line = if line.starts_with("    ") {
                format!("{heading}{line}")
            } else {
                heading = line;
                line.to_owned()
            };
            lines.push(line.split_whitespace().collect::<Vec<_>>().join(" "));
        }
        // The order of clone instances follows that in which the nodes report their state.
        lines.sort();
        lines
    }

    /// Returns the actions on services, node by node, such as `start web on a`.
    pub(super) fn actions(&self) -> Vec<String> {
        let mut actions = Vec::new();
        for node in self.cluster.nodes() {
            // A fenced node has lost its log.
            let log = shell(&self.cluster, node, "cat /run/actions", "").stdout;
            actions.extend(log.lines().map(str::to_owned));
        }
        actions
    }

    /// Empties the logs of actions.
    pub(super) fn clear_actions(&self) {
        for node in self.cluster.nodes() {
            self.run_on(node, ": >/run/actions");
        }
    }

    /// Returns the state once the cluster has settled.
    pub(super) fn state(&self) -> State {
        self.settle();
        let nodes = self.cluster.nodes();
        State {
            status: self.status(),
            actions: self.actions(),
            boots: nodes
                .map(|node| boot_identity(&self.cluster, node))
                .collect(),
        }
    }

    /// Asserts that the cluster settles in this state.
    #[track_caller]
    pub(super) fn assert_state(&self, expected: &State) {
        assert_eq!(&self.state(), expected, "{}", self.logs());
    }

    /// Returns the latest messages of Pacemaker on each node.
    pub(super) fn logs(&self) -> String {
        let tail = "grep -v 'info:' /run/cib-tests/pacemaker.log | tail -n 80";
        let nodes = self.cluster.nodes();
        nodes
            .map(|node| shell(&self.cluster, node, tail, "").stdout)
            .collect()
    }

    /// Returns the configuration section of the CIB.
    pub(super) fn configuration(&self) -> String {
        configuration(&self.run("cibadmin --query")).to_owned()
    }

    /// Runs the pipe once. The exit code is that of cib-gen if it fails, and otherwise that of `cibadmin`.
    pub(super) fn pipe(&self) -> RunOutput {
        let pipe = format!(
            "{} | cibadmin --replace --xml-pipe; exit $((PIPESTATUS[0] ? PIPESTATUS[0] : PIPESTATUS[1]))",
            generator()
        );
        self.cluster
            .on("a", "bash")
            .args(["-c", &pipe])
            .run()
            .unwrap()
    }

    /// Applies the specification as a patch.
    pub(super) fn patch(&self) {
        self.run(&format!(
            "{} --format patch | cibadmin --patch --xml-pipe",
            generator()
        ));
    }

    /// Runs the two halves of the pipe with an event between them, and returns the exit code of `cibadmin`. Asserts
    /// that the state remains as the event left it, and the configuration too if `cibadmin` fails.
    pub(super) fn pipe_around(&self, event: impl FnOnce()) -> i32 {
        let document = self.run(&generator());
        event();
        let (state, configuration) = (self.state(), self.configuration());
        let ran = shell(
            &self.cluster,
            "a",
            "cibadmin --replace --xml-pipe",
            &document,
        );
        self.assert_state(&state);
        if ran.code != 0 {
            assert_eq!(self.configuration(), configuration);
        }
        ran.code
    }

    /// Runs the pipe, and repeats it if the cluster has changed in between.
    #[expect(
        clippy::print_stderr,
        reason = "shows how often users must repeat the pipe"
    )]
    pub(super) fn apply(&self) {
        for attempt in 1..=ATTEMPTS {
            let ran = self.pipe();
            eprintln!("attempt {attempt}: exit {}\n{}", ran.code, ran.stderr);
            if ran.code != OLD || attempt == ATTEMPTS {
                assert_eq!(ran.code, 0, "{ran:?}");
                return;
            }
            std::thread::sleep(Duration::from_secs(3));
        }
    }

    /// Applies the specification, and asserts that the state is the same afterwards.
    #[track_caller]
    pub(super) fn assert_pipe_keeps_state(&self) {
        let before = self.state();
        self.apply();
        self.assert_state(&before);
    }

    /// Asserts that fencing is enabled, and that it restarts the container of `target`.
    #[track_caller]
    pub(super) fn assert_fences(self, target: &str) {
        let enabled = self.run("crm_attribute --name stonith-enabled --query --quiet");
        assert_eq!(enabled.trim(), "true");
        let before = boot_identity(&self.cluster, target).unwrap();
        self.run(&format!("stonith_admin --reboot {target}"));
        assert_ne!(boot_identity(&self.cluster, target).unwrap(), before);
    }
}

/// Returns the first half of the pipe. The test hypervisor is reached over plain TCP.
fn generator() -> String {
    format!("{CIB_GEN} --live --allow-insecure /run/cluster.toml")
}
