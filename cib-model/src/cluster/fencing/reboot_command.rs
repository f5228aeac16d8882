//! The command with which an administrator fences a node.

use crate::cluster::Cluster;
use crate::value::{Duration, Scalar as _};

/// The default of `--timeout` (`tools/stonith_admin.c`). `pcs stonith fence` cannot change it.
const DEFAULT_TIMEOUT: Duration = Duration::from_seconds(120);

/// `stonith_admin --reboot`, with as much time as the cluster would allow.
///
/// The tool does not read `stonith-timeout`. The timeout and the delay of a device need no flag: the fencer applies them to
/// any request (`get_device_timeout` in `daemons/fenced/fenced_remote.c`).
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct RebootCommand {
    timeout: Option<Duration>,
}

impl RebootCommand {
    /// Returns the command for a cluster. A timeout that depends on a rule is assumed to apply.
    pub fn of(cluster: &Cluster<'_>) -> Self {
        let setting = cluster.option("fencing-timeout");
        setting.map_or_else(Self::default, |setting| {
            Self::for_option(setting.value.as_str())
        })
    }

    /// Returns the command for this value of `stonith-timeout`.
    pub fn for_option(value: &str) -> Self {
        let timeout = Duration::read(value).ok();
        Self {
            timeout: timeout.filter(|timeout| *timeout > DEFAULT_TIMEOUT),
        }
    }

    /// Returns whether the default of the tool is too short.
    pub fn needs_timeout(self) -> bool {
        self.timeout.is_some()
    }

    /// Returns the command line for a node, whose name must be quoted for the shell.
    pub fn for_node(self, node: &str) -> String {
        let command = format!("stonith_admin --reboot {node}");
        match self.timeout {
            Some(timeout) => format!("{command} --timeout {}", timeout.seconds_rounded_up()),
            None => command,
        }
    }
}
