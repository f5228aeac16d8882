//! The identity of this machine and of this process.

use std::fs;
use std::os::unix::fs::MetadataExt as _;
use std::time::Duration;

use cib_model::libvirt::is_uuid;

use crate::system::process;

/// Timeout for the cluster, which normally answers within a second.
const TIMEOUT: Duration = Duration::from_secs(10);

/// The warning for a probe that does not run as root.
pub const NOT_ROOT: &str = "this probe does not run as root: the cluster fences as root, with root's keys, and may get other results";

/// Returns whether this process runs as root. Assumes so if `/proc` is unavailable.
pub fn is_root() -> bool {
    fs::metadata("/proc/self").map_or(true, |process| process.uid() == 0)
}

/// Returns the name of this machine in its cluster, as `crm_node` reports it.
pub fn node_name() -> Option<String> {
    output_of("crm_node", &["--name"])
}

/// Returns the name of the user that runs this process.
#[cfg(feature = "cli")]
pub(crate) fn user_name() -> Option<String> {
    output_of("id", &["-un"])
}

/// Returns the names of the groups of a user.
#[cfg(feature = "cli")]
pub(crate) fn groups_of(user: &str) -> Option<Vec<String>> {
    let names = output_of("id", &["-Gn", "--", user])?;
    Some(names.split_whitespace().map(str::to_owned).collect())
}

fn output_of(program: &str, args: &[&str]) -> Option<String> {
    let answer = process::run(program, args, TIMEOUT).ok()??;
    answer
        .status
        .success()
        .then(|| String::from_utf8_lossy(&answer.stdout).trim().to_owned())
}

/// Returns the UUID of the libvirt container or the virtual machine that this process runs in. Only root can read it.
pub fn uuid() -> Option<String> {
    let environment = fs::read("/proc/1/environ").ok()?;
    let environment = String::from_utf8_lossy(&environment);
    let variable = |prefix| {
        environment
            .split('\0')
            .find_map(|it| it.strip_prefix(prefix))
    };
    let uuid = match variable("LIBVIRT_LXC_UUID=") {
        Some(uuid) => uuid.to_owned(),
        // Any other container sees the firmware of its host.
        None if variable("container=").is_some() => return None,
        None => fs::read_to_string("/sys/class/dmi/id/product_uuid").ok()?,
    };
    is_uuid(uuid.trim()).then(|| uuid.trim().to_ascii_lowercase())
}
