//! The machine of a node, as its fence device reports it.

use cib_model::facts::Through;
use cib_model::libvirt::{is_readable_uuid, same_uuid};
use cib_model::text::shell_word;

use super::check::Check;
use super::obstacle::Obstacle;

/// The remedy if `fence_virsh` reports a running domain as off, as it does for any output that it does not know.
pub(super) const VIRSH_REPORTS_OFF: &str = "log in to the hypervisor as the agent does, and check that `virsh` is installed, \
    is permitted (also by sudo), and answers in English; `LC_ALL=C` in `ssh_options` sets its language";

/// The machine of a node, as its fence device sees it.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Machine {
    /// The power state.
    pub power: Power,
    /// The state in the words of libvirt or the agent, such as `running`.
    pub state: String,
    /// The UUID of the domain, if it is known.
    pub uuid: Option<String>,
    /// Whether libvirt keeps the domain after a stop, if that is known.
    pub is_persistent: Option<bool>,
    /// Whether details are missing because `virsh` is not installed on this node.
    pub lacks_virsh: bool,
    /// Whether libvirt reports a managed save image, which the next start of the domain resumes.
    pub(super) is_saved: bool,
}

/// The power state that a fence device reports.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Power {
    /// The machine runs, or has access to its disks.
    On,
    /// The device considers the machine fenced.
    Off,
    /// The machine does not exist there, which the device treats as off.
    Missing,
    /// The device answers and serves this node, but reports no state.
    Unreported,
}

impl Machine {
    pub(super) fn new(power: Power, state: &str) -> Self {
        Self {
            power,
            state: state.to_owned(),
            uuid: None,
            is_persistent: None,
            lacks_virsh: false,
            is_saved: false,
        }
    }

    /// Explains a device that considers a node fenced, although the node is online.
    pub fn contradiction(&self, check: &Check) -> Obstacle {
        let is_storage = check.known.is_some_and(|agent| agent.storage);
        let help = match check.through() {
            // `fence_scsi` and `fence_mpath` report whether the key of the node is registered.
            Some(Through::Disk) if is_storage => {
                "check the key and the disks of the device, and unfence the node, which registers its key"
            }
            // `fence_sbd` reports the message in the slot of the node.
            Some(Through::Disk) => {
                "check that SBD runs on the node and uses this disk: it has not acted on the message in its slot"
            }
            _ if check.agent == "fence_virsh"
                && self.is_persistent.is_none()
                && self.power == Power::Off =>
            {
                &format!(
                    "check that the guest runs in this domain on this hypervisor; if it does, {VIRSH_REPORTS_OFF}"
                )
            }
            _ if check.is_for_libvirt() => {
                "correct the domain or the hypervisor of the device: the guest may have moved"
            }
            _ => {
                "correct the address or the plug of the device: it seems to control another machine"
            }
        };
        let name = machine_name(check);
        let state = &self.state;
        Obstacle::false_success(
            format!(
                "the node is online, but the device reports that {name} is {state}: fencing would succeed without stopping the node"
            ),
            help,
        )
    }

    /// Fails if libvirt would forget the domain when it stops, so that a reboot cannot start it again.
    pub fn require_persistent(&self, check: &Check) -> Result<(), Obstacle> {
        if self.is_persistent != Some(false) {
            return Ok(());
        }
        let name = check.mask(&check.machine);
        let word = shell_word(&name);
        let file = shell_word(&format!("{name}.xml"));
        Err(Obstacle::failure(
            format!("the domain `{name}` is transient: it cannot be started again after a stop"),
            format!(
                "on the hypervisor, run `virsh dumpxml {word} > {file}` and `virsh define {file}`"
            ),
        ))
    }

    /// Fails if a reboot would resume the saved memory of the domain, in which the node still runs its services.
    pub fn require_fresh_boot(&self, check: &Check) -> Result<(), Obstacle> {
        if !self.is_saved {
            return Ok(());
        }
        let name = check.mask(&check.machine);
        Err(Obstacle::false_success(
            format!(
                "the domain `{name}` has a managed save image: a reboot would resume the node with its old services"
            ),
            format!(
                "on the hypervisor, run `virsh managedsave-remove {}`, and set `ON_SHUTDOWN=shutdown` for libvirt-guests",
                shell_word(&name)
            ),
        ))
    }

    /// Returns the UUID of the domain, if libvirt has reported it or the device names the domain by it.
    pub(crate) fn known_uuid<'m>(&'m self, check: &'m Check) -> Option<&'m str> {
        let configured = is_readable_uuid(&check.machine).then_some(check.machine.as_str());
        self.uuid
            .as_deref()
            .or(configured)
            .filter(|_| check.is_for_libvirt())
    }

    /// Fails unless the domain has the UUID of this machine exactly if the check is about this node.
    pub fn require_identity(
        &self,
        check: &Check,
        this_node: &str,
        own_uuid: &str,
    ) -> Result<(), Obstacle> {
        let Some(uuid) = self.known_uuid(check) else {
            return Ok(());
        };

        let is_this_machine = same_uuid(uuid, own_uuid) || same_uuid(uuid, &swap_bytes(own_uuid));
        let domain = check.quote(&check.machine);
        let node = check.quote(&check.node);
        match (check.node.eq_ignore_ascii_case(this_node), is_this_machine) {
            (true, false) if self.power == Power::On => Err(Obstacle::false_success(
                format!(
                    "the domain {domain} is another machine than this node: fencing {node} would stop that machine"
                ),
                format!("name the domain with the UUID {own_uuid}, on the hypervisor that runs it"),
            )),
            (false, true) => Err(Obstacle::false_success(
                format!(
                    "the domain {domain} is this node: fencing {node} would stop the wrong machine"
                ),
                format!("name the domain in which {node} runs"),
            )),
            _ => Ok(()),
        }
    }
}

/// Reverses the bytes in each of the first three fields of a UUID, as firmware before SMBIOS 2.6 reports them.
fn swap_bytes(uuid: &str) -> String {
    let mut swapped = Vec::new();
    for (at, field) in uuid.split('-').enumerate() {
        let mut bytes: Vec<_> = field.as_bytes().chunks(2).collect();
        if at < 3 {
            bytes.reverse();
        }
        swapped.push(String::from_utf8_lossy(&bytes.concat()).into_owned());
    }
    swapped.join("-")
}

/// Returns the words for the machine of a check, such as "the domain `vm1`".
pub(super) fn machine_name(check: &Check) -> String {
    let name = check.quote(&check.machine);
    match check.through() {
        _ if check.is_for_libvirt() => format!("the domain {name}"),
        Some(Through::Board) => "the machine".to_owned(),
        Some(Through::Switch) => format!("the plug {name}"),
        Some(Through::Disk) => format!("the entry for {name} on the disk"),
        _ => format!("the machine {name}"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn swaps_only_the_first_three_fields() {
        assert_eq!(
            swap_bytes("00112233-4455-6677-8899-aabbccddeeff"),
            "33221100-5544-7766-8899-aabbccddeeff"
        );
    }
}
