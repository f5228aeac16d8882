//! Checklist items for SBD on every node.
//!
//! Sources: `sbd(8)`; Pacemaker waits for `stonith-watchdog-timeout` before it assumes that a lost node has stopped, and
//! rejects a value shorter than the timeout of the watchdog (`SBD_WATCHDOG_TIMEOUT`).

use super::item::Item;
use super::situation::ChecklistInput;
use crate::probe::command::quoted;
use crate::spec::Sbd;

const FILES: &str = "/etc/default/sbd /etc/sysconfig/sbd";

pub(super) fn sbd_items(input: &ChecklistInput<'_>) -> Vec<Item> {
    let Some(sbd) = &input.spec.sbd else {
        return Vec::new();
    };

    let watchdog = "The node has a watchdog, which resets it when SBD no longer responds. A virtual machine of QEMU needs `<watchdog model='i6300esb' action='reset'/>`. A container has no watchdog: `softdog` would stop the hypervisor with all its containers.";
    let mut items = vec![
        Item::new(watchdog).verified_by("sbd query-watchdog", "a device other than `softdog`"),
        Item::new("SBD starts with corosync.").verified_by("systemctl is-enabled sbd", "`enabled`"),
    ];
    match sbd {
        Sbd::Watchdog { timeout } => {
            let text = format!(
                "The timeout of the watchdog is at most half of the {timeout} that the other nodes wait."
            );
            items.push(Item::new(text).verified_by(
                format!("grep -hs ^SBD_WATCHDOG_TIMEOUT= {FILES}"),
                format!("at most half of {timeout}, in seconds"),
            ));
        }
        Sbd::Disks { devices, .. } => {
            let text = "SBD uses the same disks on every node.";
            let joined = devices.join(";");
            items.push(Item::new(text).verified_by(
                format!("grep -hs ^SBD_DEVICE= {FILES}"),
                format!("`{joined}`, possibly in quotes"),
            ));
            items.extend(devices.iter().map(|disk| {
                let text = format!("Every node has a slot on `{disk}`, without a message.");
                Item::new(text).verified_by(
                    format!("sbd -d {} list", quoted(disk)),
                    "one line per node, with `clear`",
                )
            }));
        }
    }
    items
}
