//! The layout of nodes on hypervisors, and the configuration files for it.

use std::fmt::Write as _;
use std::os::unix::fs::symlink;
use std::path::Path;
use std::time::Duration;
use std::{env, fs, io};

use tempfile::TempDir;

use super::super::{ClusterError, seed};
use crate::cib_file::CibFile;
use crate::release;

/// The nodes of [`Site::two_nodes`].
pub const NODES: [&str; 2] = ["node1", "node2"];

const COROSYNC_CONF: &str = include_str!("corosync.conf");
const DOMAIN: &str = include_str!("domain.xml");
const LIBVIRTD_CONF: &str = include_str!("libvirtd.conf");

/// The layout of a container cluster: which nodes run on which hypervisors.
///
/// Everything is on one network. The first hypervisor is `h1` at 10.77.0.1, the second is at 10.77.0.2, and so on. The
/// nodes have addresses from 10.77.0.11 upwards, in the order given.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Site {
    hypervisors: Vec<Vec<String>>,
    remote_node: Option<String>,
    token: Duration,
    quorum: Option<String>,
}

impl Site {
    /// Creates a site from one list of node names per hypervisor. Each domain has the name of its node.
    pub fn new(hypervisors: &[&[&str]]) -> Self {
        let owned = |nodes: &&[&str]| nodes.iter().map(|node| (*node).to_owned()).collect();
        Self {
            hypervisors: hypervisors.iter().map(owned).collect(),
            remote_node: None,
            token: Duration::from_secs(1),
            quorum: None,
        }
    }

    /// Sets the token timeout of corosync, which is one second by default. A longer one tolerates a loaded machine.
    #[must_use]
    pub fn with_token(self, token: Duration) -> Self {
        Self { token, ..self }
    }

    /// Replaces the default settings in the section `quorum` of `corosync.conf`.
    #[must_use]
    pub fn with_quorum(mut self, settings: &str) -> Self {
        self.quorum = Some(settings.to_owned());
        self
    }

    /// Makes one of the nodes a remote node, which joins once the test configures its connection.
    #[must_use]
    pub fn with_remote_node(mut self, node: &str) -> Self {
        self.remote_node = Some(node.to_owned());
        self
    }

    /// Returns a site with [`NODES`] on one hypervisor.
    pub fn two_nodes() -> Self {
        Self::new(&[&NODES])
    }

    /// Returns the node names in the order of their ids.
    pub fn nodes(&self) -> impl Iterator<Item = &str> {
        self.hypervisors.iter().flatten().map(String::as_str)
    }

    /// Returns the nodes that run corosync, each with its id.
    pub(super) fn members(&self) -> impl Iterator<Item = (&str, u32)> {
        let nodes = self.nodes().zip(1..);
        nodes.filter(|(node, _)| self.remote_node.as_deref() != Some(node))
    }

    /// Returns the name of the hypervisor that hosts a node.
    ///
    /// # Panics
    ///
    /// If there is no such node, which is a bug in the test.
    pub fn hypervisor_of(&self, node: &str) -> String {
        let has = |nodes: &Vec<String>| nodes.iter().any(|own| own == node);
        let at = self.hypervisors.iter().position(has);
        hypervisor_name(at.expect("a node of the site"))
    }

    /// Returns the input for `site.sh`, with one line per hypervisor.
    fn lines(&self) -> String {
        let mut text = String::new();
        let mut addresses = (1..).map(node_address);
        for (at, nodes) in self.hypervisors.iter().enumerate() {
            let _ = write!(text, "{} {}", hypervisor_name(at), hypervisor_address(at));
            for (node, address) in nodes.iter().zip(&mut addresses) {
                let _ = write!(text, " {node}={address}");
            }
            text.push('\n');
        }
        text
    }

    /// Returns the `corosync.conf`. After a split, both nodes of a two-node cluster keep quorum; in larger clusters,
    /// the half with the last node does.
    fn corosync_conf(&self) -> String {
        let mut nodes = String::new();
        for (node, id) in self.members() {
            let address = node_address(id);
            let _ = write!(
                nodes,
                "  node {{\n    ring0_addr: {address}\n    name: {node}\n    nodeid: {id}\n  }}\n"
            );
        }
        let quorum = match (&self.quorum, self.members().count()) {
            (Some(settings), _) => settings,
            (None, 2) => "two_node: 1",
            _ => "auto_tie_breaker: 1\n  auto_tie_breaker_node: highest",
        };
        COROSYNC_CONF
            .replace("@NODES@", &nodes)
            .replace("@TOKEN@", &self.token.as_millis().to_string())
            .replace("@QUORUM@", quorum)
    }

    /// Creates a folder with all files that `site.sh` and its children read.
    pub(super) fn folder(&self) -> Result<TempDir, ClusterError> {
        let dir = tempfile::Builder::new().prefix("cib-tests-").tempdir()?;
        let write =
            |name: &str, text: &str| -> io::Result<()> { fs::write(dir.path().join(name), text) };
        let cib = seed::with_quick_start(&CibFile::empty()?.text()?);
        write("cib.xml", &cib)?;
        write("container.sh", include_str!("container.sh"))?;
        write("corosync.conf", &self.corosync_conf())?;
        write("domain.xml", DOMAIN)?;
        write("fence_ipmilan", include_str!("fence_ipmilan"))?;
        write("hypervisor.sh", include_str!("hypervisor.sh"))?;
        write("libvirtd.conf", LIBVIRTD_CONF)?;
        write("site", &self.lines())?;
        write("site.sh", include_str!("site.sh"))?;
        if let Some(release) = env::var_os(release::LOCATION) {
            symlink(Path::new(&release).join("usr"), dir.path().join("usr"))?;
        }
        Ok(dir)
    }
}

/// Returns the related files of [`Site::two_nodes`] as name and content: both domains, `corosync.conf` and
/// `libvirtd.conf`.
pub fn companions() -> Vec<(String, String)> {
    let domain = |node: &&str| (format!("{node}.xml"), DOMAIN.replace("@NODE@", node));
    let mut files: Vec<_> = NODES.iter().map(domain).collect();
    let corosync_conf = Site::two_nodes().corosync_conf();
    let libvirtd_conf = LIBVIRTD_CONF.replace("@ADDRESS@", &hypervisor_address(0));
    files.push(("corosync.conf".to_owned(), corosync_conf));
    files.push(("libvirtd.conf".to_owned(), libvirtd_conf));
    files
}

pub(super) fn hypervisor_name(at: usize) -> String {
    format!("h{}", at + 1)
}

fn hypervisor_address(at: usize) -> String {
    format!("10.77.0.{}", at + 1)
}

fn node_address(id: u32) -> String {
    format!("10.77.0.{}", 10 + id)
}

#[cfg(test)]
mod tests {
    use super::Site;

    #[test]
    fn site_file_has_one_line_per_hypervisor() {
        let site = Site::new(&[&["a1", "a2"], &["b1"]]);
        assert_eq!(
            site.lines(),
            "h1 10.77.0.1 a1=10.77.0.11 a2=10.77.0.12\nh2 10.77.0.2 b1=10.77.0.13\n"
        );
        assert_eq!(site.hypervisor_of("b1"), "h2");
    }
}
