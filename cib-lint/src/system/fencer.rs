//! The fencer of this node: its environment, and the devices that it has registered.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;
use std::time::Duration;

use cib_model::internal::{decode_lossy, environment_file};

use crate::system::process;

/// Timeout for the fencer, which normally answers within a second.
const TIMEOUT: Duration = Duration::from_secs(10);
/// The `PATH` that systemd gives to a service.
const SERVICE_PATH: &str = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";
/// The files that `pacemaker.service` loads. A distribution uses one of the two folders.
const SERVICE_FILES: [&str; 4] = [
    "/etc/default/pacemaker",
    "/etc/default/sbd",
    "/etc/sysconfig/pacemaker",
    "/etc/sysconfig/sbd",
];

/// Returns the variables that agents inherit: those of the running fencer, or else those that it would start with.
pub(crate) fn environment() -> Vec<(String, String)> {
    let mut variables = vec![("PATH".to_owned(), SERVICE_PATH.to_owned())];
    if let Some(running) = running_environment() {
        variables.extend(running);
        return variables;
    }

    for path in SERVICE_FILES {
        let bytes = fs::read(path).unwrap_or_default();
        variables.extend(environment_file(&decode_lossy(path, &bytes)));
    }
    variables
}

/// Returns whether an agent certainly does not find this file. A relative path depends on its working directory.
pub(crate) fn lacks_file(path: &str) -> bool {
    let path = Path::new(path);
    path.is_absolute() && matches!(path.try_exists(), Ok(false))
}

fn running_environment() -> Option<Vec<(String, String)>> {
    let mut processes = fs::read_dir("/proc")
        .ok()?
        .flatten()
        .map(|entry| entry.path());
    let fencer = processes.find(|process| is_fencer(process))?;

    let bytes = fs::read(fencer.join("environ")).ok()?;
    let text = String::from_utf8_lossy(&bytes);
    let pairs = text.split('\0').filter_map(|pair| pair.split_once('='));
    Some(
        pairs
            .map(|(name, value)| (name.to_owned(), value.to_owned()))
            .collect(),
    )
}

/// Returns whether a folder in `/proc` is that of this node's fencer, and not of one in a container or of another user.
fn is_fencer(process: &Path) -> bool {
    // After an update, the link ends with " (deleted)".
    let program = fs::read_link(process.join("exe")).unwrap_or_default();
    if !program
        .to_string_lossy()
        .trim_end_matches(" (deleted)")
        .ends_with("/pacemaker-fenced")
    {
        return false;
    }

    let status = fs::read_to_string(process.join("status")).unwrap_or_default();
    let namespace = |process: &Path| fs::read_link(process.join("ns/pid")).ok();
    status.contains("\nUid:\t0\t0\t") && namespace(process) == namespace(Path::new("/proc/self"))
}

/// Returns the ids of the devices that the fencer can use on this node, or `None` if it does not answer.
pub(crate) fn registered_devices() -> Option<BTreeSet<String>> {
    let answer = process::run("stonith_admin", ["--list-registered"], TIMEOUT).ok()??;
    let printed = [answer.stdout, answer.stderr].concat();
    let printed = String::from_utf8_lossy(&printed);

    // The list ends with a line such as "2 fence devices found".
    let is_count = |line: &str| line.ends_with("device found") || line.ends_with("devices found");
    if !printed.lines().any(is_count) {
        return None;
    }

    // An instance of a clone can have its number after a colon.
    let ids = printed.lines().filter(|line| !is_count(line));
    Some(
        ids.filter_map(|id| id.trim().split(':').next())
            .map(str::to_owned)
            .collect(),
    )
}
