//! A cluster of two containers with a service, and a third container that can join it.

use std::fs;
use std::time::Duration;

use cib_tests::cluster::Site;
use cib_tests::run::RunOutput;
use cib_tests::text::Assertions as _;
use cib_tests::tools::Tool;

use crate::agents::site::{HOST, TestSite};
use crate::containers::user::{require_cib_lint, shell, wait_for};

pub(super) const FIRST: &str = "node1";
pub(super) const SECOND: &str = "node2";
pub(super) const NEW: &str = "node3";
const ALL: [&str; 3] = [FIRST, SECOND, NEW];

const COROSYNC_CONF: &str = "/etc/corosync/corosync.conf";

/// Gives a node the usual `corosync.conf`, and a key of its own that the hypervisor accepts.
const SET_UP_NODE: &str = "mount --bind /run/cib-tests/corosync.conf /etc/corosync/corosync.conf
    mount -t tmpfs -o mode=700 cib-tests home/.ssh
    ssh-keygen -q -t ed25519 -N '' -f home/.ssh/fence
    cat home/.ssh/fence.pub >>node_keys
    ssh-keyscan $hypervisor >home/.ssh/known_hosts";

/// A service that stays where it is, and a device that the user has written for the first node.
const CONFIGURE: &str = r#"crm_attribute --name stonith-enabled --update false
    crm_attribute --type rsc_defaults --name resource-stickiness --update 100
    cibadmin --create --scope resources --xml-text '<primitive id="db" class="ocf" provider="heartbeat" type="Dummy"/>'
    cibadmin --create --scope resources --xml-text '<primitive id="st-node1" class="stonith" type="external/libvirt">
      <instance_attributes id="p"><nvpair id="l" name="hostlist" value="node1"/>
        <nvpair id="u" name="hypervisor_uri" value="@URI@"/>
      </instance_attributes></primitive>'
    crm_resource --wait
    cib-gen --live --adopt --format patch cluster.toml | cibadmin --patch --xml-pipe"#;

pub(super) struct Lab {
    pub(super) site: TestSite,
    /// The nodes that a recipe means by "each node".
    pub(super) members: Vec<&'static str>,
    programs: String,
}

impl Lab {
    pub(super) fn start() -> Option<Self> {
        // A container that is not in `corosync.conf` starts as a remote node.
        Self::with_members(Site::new(&[&ALL]).with_remote_node(NEW), &[FIRST, SECOND])
    }

    /// Starts a cluster that the third container has already joined.
    pub(super) fn start_three_nodes() -> Option<Self> {
        Self::with_members(Site::new(&[&ALL]), &ALL)
    }

    fn with_members(layout: Site, members: &[&'static str]) -> Option<Self> {
        let programs = require_cib_lint()?.parent()?.display().to_string();
        let layout = layout.with_token(Duration::from_secs(10));
        let site = TestSite::with_layout("the recipes", &[Tool::FenceVirsh], layout)?;
        Some(Self {
            site,
            members: members.to_vec(),
            programs,
        })
    }

    /// Gives the cluster its service and the fencing of this specification.
    pub(super) fn set_up(&self, specification: &str) {
        let folder = self.site.folder();
        fs::write(format!("{folder}/cluster.toml"), specification).unwrap();
        fs::write(format!("{folder}/systemctl"), include_str!("systemctl.sh")).unwrap();
        if !self.members.contains(&NEW) {
            self.site.on_node(NEW, "pkill --exact pacemaker-remot");
        }
        for node in ALL {
            self.site.on_node(node, SET_UP_NODE);
        }
        self.site
            .on_hypervisor("chmod +x systemctl; cp node_keys home/.ssh/authorized_keys");

        let uri = format!("lxc+ssh://root@{HOST}/");
        self.run(FIRST, &CONFIGURE.replace("@URI@", &uri));
        self.wait_until_idle();
    }

    /// Runs commands on a node, in the shared folder, until one fails.
    pub(super) fn try_run(&self, node: &str, commands: &str) -> RunOutput {
        let (folder, programs) = (self.site.folder(), &self.programs);
        let script = format!(
            "cd {folder}; PATH={folder}:{programs}:$PATH; exec bash -eo pipefail -c \"$(cat)\""
        );
        shell(&self.site.cluster, node, &script, commands)
    }

    /// Runs commands that must succeed, and returns their output. After a start of the cluster, waits for the node.
    #[track_caller]
    pub(super) fn run(&self, node: &str, commands: &str) -> String {
        let ran = self.try_run(node, commands);
        assert_eq!(ran.code, 0, "{node}: {commands}: {ran:?}");
        if commands.starts_with("systemctl") {
            self.wait_until_idle();
        }
        ran.stdout + &ran.stderr
    }

    /// Replaces a part of `corosync.conf` or of the specification, for all members.
    pub(super) fn edit(&self, file: &str, old: &str, new: &str) {
        let path = match file {
            "corosync.conf" => COROSYNC_CONF,
            _ => file,
        };
        let text = self.run(FIRST, &format!("cat {path}"));
        text.assert_has(old);
        let text = text.replacen(old, new, 1);
        for node in &self.members {
            self.run(node, &format!("cat >{path} <<'END'\n{text}END"));
        }
    }

    /// Waits until all nodes that run Pacemaker see each other, and have nothing left to do.
    pub(super) fn wait_until_idle(&self) {
        let cluster = &self.site.cluster;
        wait_for(cluster, "the running nodes are online", |cluster| {
            let runs = |node: &&str| shell(cluster, node, "pgrep --exact pacemakerd", "").code == 0;
            let running: Vec<_> = ALL.into_iter().filter(runs).collect();
            let online = format!("Online: [ {} ]", running.join(" "));
            running.len() >= 2
                && running.iter().all(|node| {
                    let status = cluster.status(node).unwrap();
                    status.contains(&online) && !status.contains("DC: NONE")
                })
        });
        cluster.settle().unwrap();
    }

    pub(super) fn move_service(&self, node: &str) {
        let script = format!(
            "crm_resource --locate --resource db | grep 'on: {node}' || crm_resource --move --resource db --node {node}
            crm_resource --wait; crm_resource --clear --resource db; crm_resource --wait"
        );
        self.run(FIRST, &script);
    }

    /// Returns the time at which the service has started on each node, which is empty where it does not run.
    pub(super) fn service_starts(&self) -> [String; 3] {
        let script = "stat --format %y /run/resource-agents/Dummy-db.state";
        ALL.map(|node| shell(&self.site.cluster, node, script, "").stdout)
    }

    /// Returns the domain id of each node, which changes when the node is reset.
    pub(super) fn lives(&self) -> [Option<u32>; 3] {
        ALL.map(|node| self.site.cluster.life(node).unwrap())
    }
}
