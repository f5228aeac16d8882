//! Starts and stops the daemons of a single node.

use std::ffi::OsStr;
use std::os::unix::fs::MetadataExt as _;
use std::process::Command;
use std::time::Duration;
use std::{fs, io};

use tempfile::TempDir;

use super::ClusterError;
use super::enclosure::{Enclosure, NAMESPACES};
use crate::run::Invocation;
use crate::tools::Tool;

const SCRIPT: &str = include_str!("node.sh");
const COROSYNC_CONF: &str = include_str!("corosync.conf");

/// The script's first steps, which a container may not be allowed to perform.
const PROBE: &str = "mount -t proc proc /proc && mount -t tmpfs none /run && ip link set lo up";

/// The timeout for starting corosync, which normally takes half a second.
const START_LIMIT: Duration = Duration::from_secs(200);
/// The timeout for another test's cluster to finish, if only one can run at a time.
const LOCK_WAIT_LIMIT: Duration = Duration::from_mins(50);

/// The way in which a node is run.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum RunMode {
    /// In its own namespaces.
    Isolated,
    /// Directly on the host.
    Direct,
}

/// A running node. It stops when this value is dropped or the test process dies.
#[derive(Debug)]
pub(super) struct Node {
    mode: RunMode,
    enclosure: Enclosure,
}

impl Node {
    /// Starts the daemons, without waiting until they are ready.
    pub(super) fn start(mode: RunMode, cib: &str) -> Result<Self, ClusterError> {
        let limit = match mode {
            RunMode::Isolated => START_LIMIT,
            RunMode::Direct => LOCK_WAIT_LIMIT + START_LIMIT,
        };
        let enclosure = Enclosure::start("corosync", command(mode), create_work_dir(cib)?, limit)?;
        Ok(Self { mode, enclosure })
    }

    /// Prepares to run a program on the node.
    pub(super) fn invocation(&self, program: &OsStr) -> Invocation {
        match self.mode {
            RunMode::Direct => Invocation::new(program),
            RunMode::Isolated => self.enclosure.invocation(program),
        }
    }

    pub(super) fn is_isolated(&self) -> bool {
        self.mode == RunMode::Isolated
    }
}

/// Determines how this machine can run a node, or returns an error if it cannot.
pub(super) fn detect_mode() -> Result<RunMode, ClusterError> {
    check_root()?;
    let needed = [
        Tool::Cibadmin,
        Tool::Pacemakerd,
        Tool::Corosync,
        Tool::Ip,
        Tool::Nsenter,
    ];
    if let Some(missing) = needed.into_iter().find(|tool| !tool.is_present()) {
        return Err(ClusterError::Unavailable(missing.package().to_owned()));
    }
    Ok(if can_isolate()? {
        RunMode::Isolated
    } else {
        RunMode::Direct
    })
}

/// Returns an error unless the process runs as root.
pub(super) fn check_root() -> Result<(), ClusterError> {
    // `/proc/self` is owned by the effective user of this process.
    if fs::metadata("/proc/self")?.uid() == 0 {
        Ok(())
    } else {
        Err(ClusterError::Unavailable("root".to_owned()))
    }
}

/// Returns whether this machine allows creating and using namespaces.
pub(super) fn can_isolate() -> Result<bool, ClusterError> {
    let probe = Invocation::new("unshare")
        .args(NAMESPACES)
        .args(["sh", "-c", PROBE])
        .run()?;
    Ok(probe.code == 0)
}

fn create_work_dir(cib: &str) -> io::Result<TempDir> {
    let dir = tempfile::Builder::new().prefix("cib-tests-").tempdir()?;
    fs::write(dir.path().join("cib.xml"), cib)?;
    fs::write(dir.path().join("corosync.conf"), COROSYNC_CONF)?;
    Ok(dir)
}

fn command(mode: RunMode) -> Command {
    let (mut command, mode) = match mode {
        RunMode::Direct => (Command::new("sh"), "direct"),
        RunMode::Isolated => {
            let mut command = Command::new("unshare");
            command.args(NAMESPACES).arg("sh");
            (command, "isolated")
        }
    };
    command.args(["-c", SCRIPT, "node.sh", mode]);
    command
}
