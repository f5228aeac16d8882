//! Live test clusters with the real corosync, Pacemaker and fencer.
//!
//! Most tests need only [`OneNodeCluster`]. [`Containers`] has nodes that can really be fenced.
//!
//! The single node runs in its own mount, network, PID, UTS and IPC namespaces. It writes to tmpfs mounts over
//! `/var/lib/pacemaker`, `/var/log`, `/run` and `/dev/shm`, sees only its loopback interface and its own processes, and
//! cannot reboot the host. Clusters therefore affect neither the host nor each other, and tests may start any number in
//! parallel. The rest of the file system is shared with the host, so a test can run its own programs inside.
//!
//! If the host denies namespaces, as most containers do, the node runs directly on the host, provided that
//! `/var/lib/pacemaker` is empty and no cluster is running. Clusters then run one at a time and share the host's
//! network, so a fence device in the CIB could reach its hypervisor.

mod containers;
pub(crate) mod enclosure;
mod node;
mod seed;

use std::ffi::OsStr;
use std::io;
use std::time::Duration;

pub use containers::{Containers, NODES, Site, companions};
use node::Node;

use crate::cib_file::CibFile;
use crate::run::{Invocation, RunError, RunOutput, poll};
use crate::skip;

/// The name of the single node, regardless of the host name.
pub const NODE: &str = "node-a";

/// The timeout for a new cluster to become idle. It normally takes 5 seconds, or 25 if the seed sets `dc-deadtime` to
/// its default.
const START_LIMIT: Duration = Duration::from_secs(600);

/// An error while starting or operating a test cluster.
#[derive(Debug, thiserror::Error)]
pub enum ClusterError {
    /// This machine cannot run a cluster. The text names the missing requirement.
    #[error("a live cluster needs {0}")]
    Unavailable(String),
    /// The machine can run a cluster, but an operation failed.
    #[error("{what}\n{logs}")]
    Failed {
        /// A description of the failure.
        what: String,
        /// The logs of the daemons.
        logs: String,
    },
    /// A tool could not be run or timed out.
    #[error(transparent)]
    Run(#[from] RunError),
    /// A file or process operation failed.
    #[error(transparent)]
    Io(#[from] io::Error),
}

/// A live single-node cluster that runs until it is dropped.
#[derive(Debug)]
pub struct OneNodeCluster(Node);

impl OneNodeCluster {
    /// Starts a cluster and waits until it is idle: [`NODE`] is online, is the DC, and has no pending actions.
    ///
    /// The initial CIB is `seed_cib`, which must validate, or an empty one. Unless it sets `dc-deadtime`, a property
    /// set with a value of 1 second is added, because the start would otherwise take 25 seconds.
    pub fn start(seed_cib: Option<&str>) -> Result<Self, ClusterError> {
        let mode = node::detect_mode()?;
        let seed = match seed_cib {
            Some(cib) => cib.to_owned(),
            None => CibFile::empty()?.text()?,
        };
        let seed = seed::with_quick_start(&seed);
        validate_seed(&seed)?;
        let cluster = Self(Node::start(mode, &seed)?);
        cluster.wait_until("the cluster is at rest", START_LIMIT, Self::is_idle)?;
        Ok(cluster)
    }

    /// Calls [`start`](Self::start) for a test, or returns `None` if the machine cannot run a cluster.
    ///
    /// `what` completes the sentence "not checked: ...", see [`skip::skip_unless_required`].
    ///
    /// # Panics
    ///
    /// If the cluster fails to start on a machine that can run one, or is required to.
    pub fn require(what: &str, seed_cib: Option<&str>) -> Option<Self> {
        skip::assert_ignored();
        match Self::start(seed_cib) {
            Ok(cluster) => Some(cluster),
            Err(ClusterError::Unavailable(needs)) => {
                skip::skip_unless_required(what, &needs);
                None
            }
            Err(error) => fail(&error),
        }
    }

    /// Runs a program on the node with the given `stdin`. See [`invocation`](Self::invocation).
    pub fn run(
        &self,
        program: impl AsRef<OsStr>,
        args: &[&str],
        stdin: impl Into<Vec<u8>>,
    ) -> Result<RunOutput, RunError> {
        self.invocation(program).args(args).stdin(stdin).run()
    }

    /// Prepares to run a program on the node. `program` is a tool's name or an absolute path.
    ///
    /// Its working directory is `/`.
    pub fn invocation(&self, program: impl AsRef<OsStr>) -> Invocation {
        self.0.invocation(program.as_ref())
    }

    /// Returns whether the node runs in its own namespaces rather than directly on the host.
    pub fn is_isolated(&self) -> bool {
        self.0.is_isolated()
    }

    /// Returns the live CIB from `cibadmin --query`.
    pub fn cib(&self) -> Result<String, ClusterError> {
        let ran = self.run("cibadmin", &["--query"], "")?;
        if ran.code == 0 {
            Ok(ran.stdout)
        } else {
            Err(self.error_with_logs(format!("cibadmin --query: {ran:?}")))
        }
    }

    /// Returns whether the cluster has a DC in state `S_IDLE`.
    pub fn is_idle(&self) -> Result<bool, ClusterError> {
        let asked = self
            .invocation("crmadmin")
            .args(["--status", NODE])
            .limit(Duration::from_secs(5))
            .run();
        match asked {
            Ok(ran) => Ok(ran.stdout.contains("S_IDLE")),
            // A controller that is still starting may not respond.
            Err(RunError::TimedOut { .. }) => Ok(false),
            Err(error) => Err(error.into()),
        }
    }

    /// Polls until `condition` is true. On timeout, returns an error with `what` and the logs.
    pub fn wait_until(
        &self,
        what: &str,
        limit: Duration,
        mut condition: impl FnMut(&Self) -> Result<bool, ClusterError>,
    ) -> Result<(), ClusterError> {
        let held = poll(limit, Duration::from_millis(50), || {
            condition(self).map(|held| held.then_some(()))
        })?;
        held.ok_or_else(|| self.error_with_logs(format!("within {limit:?}, not so: {what}")))
    }

    /// Returns the logs of corosync and Pacemaker.
    pub fn logs(&self) -> Result<String, RunError> {
        self.run("sh", &["-c", "tail -n +1 /run/cib-tests/*.log"], "")
            .map(|ran| ran.stdout)
    }

    fn error_with_logs(&self, what: String) -> ClusterError {
        let logs = self.logs().unwrap_or_else(|error| error.to_string());
        ClusterError::Failed { what, logs }
    }
}

/// Validates the seed CIB first, because with an invalid one Pacemaker neither starts nor fails promptly.
fn validate_seed(seed: &str) -> Result<(), ClusterError> {
    let ran = CibFile::with(seed.as_bytes())?.cibadmin(&["--query"], "")?;
    if ran.code == 0 {
        return Ok(());
    }
    Err(ClusterError::Failed {
        what: "Pacemaker does not accept the seed".to_owned(),
        logs: ran.stderr,
    })
}

fn fail(error: &ClusterError) -> ! {
    panic!("{error}");
}
