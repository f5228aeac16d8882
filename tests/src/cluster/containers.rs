//! Clusters of LXC containers, with access to their nodes and hypervisors.

mod site;

use std::collections::BTreeMap;
use std::ffi::OsStr;
use std::fs;
use std::process::Command;
use std::time::Duration;

pub use site::{NODES, Site, companions};

use super::enclosure::{Enclosure, NAMESPACES};
use super::{ClusterError, node, seed};
use crate::run::{Invocation, RunError, RunOutput, poll};
use crate::skip;
use crate::tools::Tool;

/// The tools that a container cluster needs.
const TOOLS: [Tool; 11] = [
    Tool::Cibadmin,
    Tool::Pacemakerd,
    Tool::Corosync,
    Tool::Ip,
    Tool::Nsenter,
    Tool::Pgrep,
    Tool::Stonith,
    Tool::StonithAdmin,
    Tool::Libvirtd,
    Tool::LibvirtLxc,
    Tool::Virsh,
];

/// The timeout for starting the hypervisors. Each normally takes a second.
const HYPERVISOR_START_LIMIT: Duration = Duration::from_secs(600);
/// The timeout for the nodes to form a cluster, which normally takes four seconds.
const START_LIMIT: Duration = Duration::from_secs(600);

/// A script that runs a command on a hypervisor, given the PID file of its init process.
const ENTER_HYPERVISOR: &str = concat!(
    r#"pid=$(cat "$1") && shift && "#,
    r#"exec nsenter --target="$pid" --mount --net --uts --ipc --pid -- "$@""#
);

/// A script that runs a command in a container. The container's init process is the only child of its libvirt
/// controller.
const ENTER_CONTAINER: &str = concat!(
    r#"pid=$(pgrep --parent "$(cat "/run/libvirt/lxc/$1.pid")") && shift && "#,
    r#"exec nsenter --target="$pid" --mount --net --uts --ipc --pid -- "$@""#
);

/// A script that switches isolation of the bridge ports on or off. Isolated nodes reach the bridge, but not each other.
const ISOLATE: &str = concat!(
    r"for port in $(ip -brief link show master br0 | sed 's/[@ ].*//'); do ",
    r#"ip link set "$port" type bridge_slave isolated "$1" || exit 1; done"#
);

/// A live cluster whose nodes can really be fenced. It runs until it is dropped.
///
/// The nodes are LXC containers. Each hypervisor has its own namespaces, libvirtd and bridge. An `external/libvirt`
/// device with the URI `lxc+tcp://10.77.0.1/` stops and starts the nodes on the first hypervisor. Inside a node,
/// `fence_ipmilan` with a hypervisor's name (`h1`) as `ip` switches the power of that hypervisor. Nothing is left on
/// the host: all processes, domains and networks end with the namespaces, however the test ends.
///
/// The nodes run the [release](crate::release) under test, and the hypervisors always the installed libvirt.
#[derive(Debug)]
pub struct Containers {
    site: Site,
    enclosure: Enclosure,
    /// The present hypervisor of each node that was moved.
    moved: BTreeMap<String, String>,
}

impl Containers {
    /// Starts the cluster with an empty configuration, and waits until all nodes are online.
    ///
    /// Returns [`ClusterError::Unavailable`] if the machine lacks root, namespaces or containers, but not if it lacks a
    /// package.
    pub fn start(site: Site) -> Result<Self, ClusterError> {
        node::check_root()?;
        if !node::can_isolate()? {
            return Err(ClusterError::Unavailable("namespaces".to_owned()));
        }
        let mut command = Command::new("sh");
        command.args(["site.sh", "outside"]).args(NAMESPACES);
        let enclosure = Enclosure::start(
            "the hypervisors",
            command,
            site.folder()?,
            HYPERVISOR_START_LIMIT,
        )?;
        let cluster = Self {
            site,
            enclosure,
            moved: BTreeMap::new(),
        };
        cluster.wait_until("all nodes are online", START_LIMIT, Self::is_whole)?;
        Ok(cluster)
    }

    /// Calls [`start`](Self::start) for a test with two nodes on one hypervisor, or returns `None` if the machine
    /// cannot run that.
    ///
    /// `what` completes the sentence "not checked: ...". If real tools are required, a missing package fails the test.
    /// A machine that denies containers does not, because no installation would fix that.
    ///
    /// # Panics
    ///
    /// If the cluster does not start on a machine that can run one.
    pub fn require(what: &str) -> Option<Self> {
        Self::require_site(what, Site::two_nodes())
    }

    /// Works like [`require`](Self::require), with a custom layout of nodes and hypervisors.
    ///
    /// # Panics
    ///
    /// If the cluster does not start on a machine that can run one.
    pub fn require_site(what: &str, site: Site) -> Option<Self> {
        if !skip::require(what, &TOOLS) {
            return None;
        }
        match Self::start(site) {
            Ok(cluster) => Some(cluster),
            Err(ClusterError::Unavailable(needs)) => {
                skip::announce(what, &needs);
                None
            }
            Err(error) => super::fail(&error),
        }
    }

    /// Prepares to run a program on the first hypervisor.
    pub fn on_hypervisor(&self, program: impl AsRef<OsStr>) -> Invocation {
        self.on_host(&site::hypervisor_name(0), program)
    }

    /// Prepares to run a program on the named hypervisor, such as `h1`. The exit code is not 0 if the hypervisor is
    /// down.
    pub fn on_host(&self, hypervisor: &str, program: impl AsRef<OsStr>) -> Invocation {
        let pid = self.enclosure.dir().join(format!("{hypervisor}.pid"));
        self.enclosure
            .invocation("sh")
            .args(["-c", ENTER_HYPERVISOR, "enter"])
            .arg(pid)
            .arg(program)
    }

    /// Prepares to run a program on a node. The exit code is not 0 if the node is down.
    pub fn on(&self, node: &str, program: impl AsRef<OsStr>) -> Invocation {
        self.on_host(&self.hypervisor_of(node), "sh")
            .args(["-c", ENTER_CONTAINER, "enter", node])
            .arg(program)
    }

    /// Runs `virsh -c lxc:/// COMMAND NODE` on the node's hypervisor.
    pub fn virsh(&self, command: &str, node: &str) -> Result<RunOutput, RunError> {
        self.on_host(&self.hypervisor_of(node), "virsh")
            .args(["--quiet", "--connect", "lxc:///", command, node])
            .run()
    }

    /// Returns the node's libvirt domain id, which changes with each boot, or `None` while the node is shut off.
    pub fn life(&self, node: &str) -> Result<Option<u32>, RunError> {
        Ok(self.virsh("domid", node)?.stdout.trim().parse().ok())
    }

    /// Returns the node names in the order of their ids.
    pub fn nodes(&self) -> impl Iterator<Item = &str> {
        self.site.nodes()
    }

    /// Returns the name of the hypervisor that hosts a node, such as `h1`.
    pub fn hypervisor_of(&self, node: &str) -> String {
        self.moved
            .get(node)
            .cloned()
            .unwrap_or_else(|| self.site.hypervisor_of(node))
    }

    /// Returns whether every cluster node sees all cluster nodes as online.
    pub fn is_whole(&self) -> Result<bool, ClusterError> {
        let members: Vec<_> = self.site.members().map(|(node, _)| node).collect();
        let all = format!("Online: [ {} ]", members.join(" "));
        for node in members {
            if !self.status(node)?.contains(&all) {
                return Ok(false);
            }
        }
        Ok(true)
    }

    /// Returns the output of `crm_mon` on a node, which is empty while the node is down.
    pub fn status(&self, node: &str) -> Result<String, RunError> {
        let asked = self
            .on(node, "crm_mon")
            .args(["--one-shot", "--inactive"])
            .limit(Duration::from_secs(5))
            .run();
        match asked {
            Ok(ran) => Ok(ran.stdout),
            // A cluster that is still starting may not respond.
            Err(RunError::TimedOut { .. }) => Ok(String::new()),
            Err(error) => Err(error),
        }
    }

    /// Replaces the options, resources and constraints with those of this document, regardless of its version.
    ///
    /// The sections are replaced one by one on the first node, because replacing the whole CIB makes the nodes rejoin,
    /// which takes many seconds.
    pub fn configure(&self, cib: &str) -> Result<(), ClusterError> {
        let cib = &*seed::with_quick_start(cib);
        // Constraints refer to resources, so remove them first and add them afterwards.
        for (section, text) in [
            ("constraints", "<constraints/>"),
            ("resources", cib),
            ("constraints", cib),
            ("crm_config", cib),
        ] {
            let ran = self
                .on(self.first(), "cibadmin")
                .args(["--replace", "--scope", section, "--xml-pipe"])
                .stdin(text)
                .run()?;
            if ran.code != 0 {
                return Err(self.error_with_logs(format!("cibadmin --replace: {ran:?}")));
            }
        }
        Ok(())
    }

    fn first(&self) -> &str {
        self.nodes().next().unwrap_or_default()
    }

    /// Waits until the cluster has no pending actions.
    pub fn settle(&self) -> Result<(), ClusterError> {
        let ran = self
            .on(self.first(), "crm_resource")
            .args(["--wait", "--timeout=500s"])
            .run()?;
        match ran.code {
            0 => Ok(()),
            _ => Err(self.error_with_logs(format!("crm_resource --wait: {ran:?}"))),
        }
    }

    /// Partitions the network: the nodes of the first hypervisor can reach only that hypervisor. A container that
    /// starts later is not isolated.
    pub fn split(&self) -> Result<(), ClusterError> {
        self.isolate("on")
    }

    /// Undoes [`split`](Self::split).
    pub fn join(&self) -> Result<(), ClusterError> {
        self.isolate("off")
    }

    fn isolate(&self, switch: &str) -> Result<(), ClusterError> {
        let ran = self
            .on_hypervisor("sh")
            .args(["-c", ISOLATE, "isolate", switch])
            .run()?;
        match ran.code {
            0 => Ok(()),
            _ => Err(self.error_with_logs(format!("ip link: {ran:?}"))),
        }
    }

    /// Forcibly restarts a node.
    pub fn restart(&self, node: &str) -> Result<(), ClusterError> {
        // This has no effect if the node is already shut off.
        self.virsh("destroy", node)?;
        let ran = self.virsh("start", node)?;
        match ran.code {
            0 => Ok(()),
            _ => Err(self.error_with_logs(format!("virsh start: {ran:?}"))),
        }
    }

    /// Stops Pacemaker on a node cleanly if it runs. The container keeps running.
    pub fn stop_pacemaker(&self, node: &str) -> Result<(), RunError> {
        let shutdown = "pkill -x pacemakerd; while pgrep -x pacemakerd; do sleep 0.2; done";
        self.on(node, "sh").args(["-c", shutdown]).run()?;
        Ok(())
    }

    /// Shuts a node down cleanly if it runs, and starts it on another hypervisor. The old one keeps its definition.
    pub fn move_node(&mut self, node: &str, hypervisor: &str) -> Result<(), ClusterError> {
        self.stop_pacemaker(node)?;
        self.virsh("destroy", node)?;
        let definition = self.virsh("dumpxml", node)?.stdout;
        let define = self.on_host(hypervisor, "virsh").args([
            "--connect",
            "lxc:///",
            "define",
            "/dev/stdin",
        ]);
        define.stdin(definition).run()?;
        self.moved.insert(node.to_owned(), hypervisor.to_owned());
        self.restart(node)
    }

    /// Polls until `condition` is true. On timeout, returns an error with `what` and the logs.
    pub fn wait_until(
        &self,
        what: &str,
        limit: Duration,
        mut condition: impl FnMut(&Self) -> Result<bool, ClusterError>,
    ) -> Result<(), ClusterError> {
        let held = poll(limit, Duration::from_millis(100), || {
            condition(self).map(|held| held.then_some(()))
        })?;
        held.ok_or_else(|| self.error_with_logs(format!("within {limit:?}, not so: {what}")))
    }

    fn error_with_logs(&self, what: String) -> ClusterError {
        ClusterError::Failed {
            what,
            logs: self.logs(),
        }
    }

    /// Cuts the power of a hypervisor. Its BMC still responds and can switch it back on.
    pub fn cut_power(&self, hypervisor: &str) -> Result<(), ClusterError> {
        let pid = self.enclosure.dir().join(format!("{hypervisor}.pid"));
        let kill = self.enclosure.invocation("sh");
        let ran = kill
            .args(["-c", r#"kill -KILL "$(cat "$1")""#, "kill"])
            .arg(pid)
            .run()?;
        match ran.code {
            0 => Ok(()),
            _ => Err(self.error_with_logs(format!("kill: {ran:?}"))),
        }
    }

    /// Returns the log of the hypervisors' BMCs, with one line for each command received.
    pub fn boards(&self) -> String {
        fs::read_to_string(self.enclosure.dir().join("boards.log")).unwrap_or_default()
    }

    /// Returns the last lines of each hypervisor and node log.
    fn logs(&self) -> String {
        let mut files: Vec<_> = fs::read_dir(self.enclosure.dir())
            .into_iter()
            .flatten()
            .flatten()
            .map(|entry| entry.path())
            .filter(|path| path.extension().is_some_and(|end| end == "log"))
            .collect();
        files.sort();
        let mut logs = String::new();
        for file in files {
            let text = fs::read_to_string(&file).unwrap_or_default();
            // libvirt repeats this message constantly when it is configured to run without cgroup controllers.
            let lines = text
                .lines()
                .filter(|line| !line.contains("cgroup.controllers"));
            let lines: Vec<_> = lines.collect();
            let end = &lines[lines.len().saturating_sub(60)..];
            logs = format!("{logs}--- {}\n{}\n", file.display(), end.join("\n"));
        }
        logs
    }
}
