//! Several healthy clusters of two libvirt guests, each in its own folder.

use serde_json::Value;

use super::sandbox::Sandbox;

/// Returns a cluster of the nodes `NAME1` and `NAME2`, whose domains are named like them.
pub(crate) fn cib(name: &str) -> String {
    format!(
        "node 1: {name}1
node 2: {name}2
primitive fence-a stonith:external/libvirt params hostlist={name}1:vm-{name}1 hypervisor_uri=\"qemu+ssh://root@kvm1.example.net/system\" pcmk_delay_base=10s op monitor interval=60s timeout=60s
primitive fence-b stonith:external/libvirt params hostlist={name}2:vm-{name}2 hypervisor_uri=\"qemu+ssh://root@kvm1.example.net/system\" op monitor interval=60s timeout=60s
location ban-a fence-a -inf: {name}1
location ban-b fence-b -inf: {name}2
property cib-bootstrap-options: dc-version=2.1.5 cluster-infrastructure=corosync cluster-name={name}
"
    )
}

/// Returns a cluster whose resource `job` has the warning `resource-without-monitor`.
pub(crate) fn cib_with_job(name: &str) -> String {
    cib(name) + "primitive job systemd:job\n"
}

pub(crate) fn corosync(name: &str) -> String {
    format!(
        "totem {{\n version: 2\n cluster_name: {name}\n crypto_cipher: aes256\n crypto_hash: sha256\n}}
nodelist {{
 node {{\n name: {name}1\n nodeid: 1\n ring0_addr: 192.0.2.1\n }}
 node {{\n name: {name}2\n nodeid: 2\n ring0_addr: 192.0.2.2\n }}
}}
quorum {{\n provider: corosync_votequorum\n two_node: 1\n}}\n"
    )
}

impl Sandbox {
    /// Writes a CIB and the `corosync.conf` of the cluster with the name of the last part of `folder`.
    pub(crate) fn add_cluster(&self, folder: &str, cib: &str) {
        let name = folder.rsplit('/').next().unwrap();
        self.write(&format!("{folder}/cib.crm"), cib);
        self.write(&format!("{folder}/corosync.conf"), corosync(name));
    }

    /// Returns the exit status and the JSON report of a lint.
    pub(crate) fn report(&self, arguments: &[&str]) -> (i32, Value) {
        let result = self.run(&[&["--format=json"], arguments].concat());
        let report = serde_json::from_str(&result.stdout);
        assert!(report.is_ok(), "{result:?}");
        (result.code, report.unwrap())
    }

    /// Returns the lines of a concise report that have a rule.
    pub(crate) fn lines_of(&self, rule: &str, arguments: &[&str]) -> Vec<String> {
        let result = self.run(&[&["--format=concise"], arguments].concat());
        assert!(result.code < 2, "{result:?}");
        let lines = result.stdout.lines();
        let tag = format!("[{rule}]");
        lines
            .filter(|line| line.contains(&tag))
            .map(str::to_owned)
            .collect()
    }
}
