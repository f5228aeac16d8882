//! Two containers whose hypervisor runs the services that the fence agents need.

use std::fs;
use std::time::Duration;

use cib_tests::boards::SIMULATORS;
use cib_tests::cluster::{Containers, NODES, Site};
use cib_tests::run::Invocation;
use cib_tests::skip::require;
use cib_tests::tools::Tool;
use tempfile::TempDir;

const SERVICES: &str = include_str!("services.sh");

/// The address of the hypervisor that runs the nodes.
pub(crate) const HOST: &str = "10.77.0.1";

/// The agents and simulators load the machine, which must not look like a lost node.
const TOKEN: Duration = Duration::from_secs(4);

/// A cluster of two containers on the hypervisor `h1`, the empty hypervisor `h2`, and a folder that all share.
pub(crate) struct TestSite {
    pub(crate) cluster: Containers,
    folder: TempDir,
}

impl TestSite {
    /// Starts the cluster, and sshd on the hypervisor. Returns `None` if the machine lacks one of the tools.
    pub(crate) fn require(what: &str, tools: &[Tool]) -> Option<Self> {
        Self::with_layout(what, tools, Site::new(&[&NODES, &[]]).with_token(TOKEN))
    }

    /// Like [`require`](Self::require), with other nodes and hypervisors.
    pub(crate) fn with_layout(what: &str, tools: &[Tool], layout: Site) -> Option<Self> {
        let tools = [tools, &[Tool::Ssh, Tool::Sshd, Tool::Openssl]].concat();
        if !require(what, &tools) {
            return None;
        }
        let site = Self {
            cluster: Containers::require_site(what, layout)?,
            folder: TempDir::new().unwrap(),
        };
        site.on_hypervisor(&format!("set_up_sshd {HOST}"));
        for node in site.cluster.nodes() {
            site.on_node(node, "use_users");
        }
        Some(site)
    }

    /// Returns the path of the shared folder.
    pub(crate) fn folder(&self) -> &str {
        self.folder.path().to_str().unwrap()
    }

    /// Runs a script on `h1`, in the shared folder and with the functions of `services.sh`.
    #[track_caller]
    pub(crate) fn on_hypervisor(&self, script: &str) {
        run_script(self.cluster.on_hypervisor("sh"), self.folder(), script);
    }

    /// Runs a script on a node, in the shared folder and with the functions of `services.sh`.
    #[track_caller]
    pub(crate) fn on_node(&self, node: &str, script: &str) {
        run_script(self.cluster.on(node, "sh"), self.folder(), script);
    }

    /// Returns a page of the manual with the names, addresses and paths of this site.
    pub(crate) fn adapted_page(&self, path: &str) -> String {
        fs::read_to_string(format!("{}/../{path}", env!("CARGO_MANIFEST_DIR")))
            .unwrap()
            .replace("192.168.122.1", HOST)
            .replace("/root/", &format!("{}/home/", self.folder()))
            .replace("qemu+ssh", "lxc+ssh")
            .replace("vm-node", "node")
    }

    pub(crate) fn uuid(&self, node: &str) -> String {
        let ran = self.cluster.virsh("domuuid", node).unwrap();
        ran.stdout.trim().to_owned()
    }
}

/// Runs a script with this shell, in a folder and with the functions of `services.sh`.
#[track_caller]
pub(crate) fn run_script(shell: Invocation, folder: &str, script: &str) {
    // Daemons inherit these streams, so they must not be the pipes of the test.
    let start = r#"cd "$1" && exec </dev/null >>services.log 2>&1"#;
    let whole = [start, SIMULATORS, SERVICES, script].join("\n");
    let ran = shell.args(["-c", &whole, "sh", folder]).run();
    let log = fs::read_to_string(format!("{folder}/services.log"));
    assert_eq!(ran.unwrap().code, 0, "{script}\n{}", log.unwrap());
}
