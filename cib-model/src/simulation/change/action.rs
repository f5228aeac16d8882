//! Generates the commands that act on a running cluster, rather than on its configuration.

use super::{Commands, pcs};
use crate::cluster::fencing::reboot_command::RebootCommand;
use crate::text::Language::{Crm, Pcs, Xml};
use crate::text::shell_word;

/// An action on a resource, node or ticket of a running cluster.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Action<'a> {
    /// Clears the failures of a resource.
    Cleanup,
    /// Probes a resource again.
    Refresh,
    /// Removes the constraints that manual bans and moves of a resource have left.
    Clear,
    /// Removes the transient attribute with this name from a node.
    RemoveTransient(&'a str),
    /// Reboots a node through its fence device.
    Fence,
    /// Tells the cluster that a node is switched off.
    ConfirmFenced,
    /// Grants a ticket without booth.
    GrantTicket,
    /// Ends the standby of a ticket.
    ActivateTicket,
}

impl Commands<'_, '_> {
    /// Returns the command for an action on the resource, node or ticket `name`. Uses Pacemaker's own tools for XML, and
    /// if crm or pcs has no such command.
    pub fn action(&self, action: Action<'_>, name: &str) -> String {
        let noun = pcs::noun(self, name).word();
        let name = shell_word(name);
        match (action, self.language()) {
            (Action::Cleanup, Xml) => format!("crm_resource --cleanup --resource {name}"),
            (Action::Cleanup, Crm) => format!("crm resource cleanup {name}"),
            (Action::Cleanup, Pcs) => format!("pcs {noun} cleanup {name}"),
            (Action::Refresh, Xml) => format!("crm_resource --refresh --resource {name}"),
            (Action::Refresh, Crm) => format!("crm resource refresh {name}"),
            (Action::Refresh, Pcs) => format!("pcs {noun} refresh {name}"),
            (Action::Clear, Xml) => format!("crm_resource --clear --resource {name}"),
            (Action::Clear, Crm) => format!("crm resource clear {name}"),
            (Action::Clear, Pcs) => format!("pcs resource clear {name}"),
            (Action::RemoveTransient(attribute), _) => {
                let attribute = shell_word(attribute);
                format!("crm_attribute --node {name} --name {attribute} --delete --lifetime reboot")
            }
            (Action::Fence, language) => match RebootCommand::of(self.cluster) {
                reboot if language == Pcs && !reboot.needs_timeout() => {
                    format!("pcs stonith fence {name}")
                }
                reboot => reboot.for_node(&name),
            },
            (Action::ConfirmFenced, Xml) => format!("stonith_admin --confirm {name}"),
            (Action::ConfirmFenced, Crm) => format!("crm node clearstate {name}"),
            (Action::ConfirmFenced, Pcs) => format!("pcs stonith confirm {name}"),
            (Action::GrantTicket, Xml | Pcs) => {
                format!("crm_ticket --ticket {name} --grant --force")
            }
            (Action::GrantTicket, Crm) => format!("crm --force site ticket grant {name}"),
            (Action::ActivateTicket, Xml | Pcs) => format!("crm_ticket --ticket {name} --activate"),
            (Action::ActivateTicket, Crm) => format!("crm site ticket activate {name}"),
        }
    }

    /// Returns the command that starts the cluster on nodes. Only that of pcs names them; the others run on each node.
    pub fn start_cluster(&self, nodes: &[&str]) -> String {
        let nodes: Vec<_> = nodes.iter().map(|node| shell_word(node)).collect();
        match self.language() {
            Xml => "systemctl start pacemaker".to_owned(),
            Crm => "crm cluster start".to_owned(),
            Pcs => format!("pcs cluster start {}", nodes.join(" ")),
        }
    }
}
